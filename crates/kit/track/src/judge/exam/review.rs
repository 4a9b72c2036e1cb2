//! 修了課題 1。読者が 1 行に 1 手ずつ書いた筋書きを、実行する。

use std::collections::HashSet;

use crate::engine::{Delivery, Lane, Move, Properties, Property, Run, Setup, Subject, What};
use crate::io::Order;
use crate::judge::verdict::Verdict;
use crate::protocol::{INITIAL_STOCK, Ms};

/// 筋書きの実行の期限。読者がどれだけ待たせても、届かない長さにする。
const HOUR: Ms = 60 * 60 * 1_000;

/// エラーは、読者に見せる文である。
type Played<T = ()> = Result<T, String>;

/// `script` の手を順に実行し、残りは故障なしで最後まで進める。
///
/// # Errors
///
/// 実行できない行がある。エラーは、そこまでの時系列と、わけを述べる文である。
pub fn play(subject: &dyn Subject, script: &str) -> Played<Verdict> {
    let title = "在庫は 100 個、リース期間は 10 秒である。検品は 2 秒、タイムアウトは 3 秒かかる。";
    let mut run = Run::new(subject, Setup { limit: HOUR, ..Setup::STORY }, &[]);
    for (number, line) in (1..).zip(script.lines()) {
        // `#` から行末までは、コメントである。
        let code = line.split('#').next().unwrap_or_default();
        let words: Vec<&str> = code.split_whitespace().collect();
        if let Err(sentence) = play_line(&mut run, &words) {
            let so_far = run.story(title).transcript(None);
            return Err(format!("{so_far}\n{number} 行目の「{}」: {sentence}", code.trim()));
        }
    }
    run.finish();
    let properties = Properties::of(&[Property::Books, Property::Progress]);
    Ok(Verdict::of_harm(run.story(title), properties))
}

/// 1 行の手を実行する。
/// 進めるだけの `before` と `wait` はその場で済ませ、ほかは 1 つの [`Move`] にして起こす。
fn play_line(run: &mut Run, words: &[&str]) -> Played {
    let chosen = match *words {
        [] => return Ok(()),
        ["order", name, quantity] => new_order(run, parse_lane(name)?, parse_number(quantity)?)?,
        ["before", name, call] => {
            advance_to_call(run, name, call)?;
            return Ok(());
        }
        ["after", name, call] => {
            let lane = advance_to_call(run, name, call)?;
            Move::Call(lane, Delivery::Prompt)
        }
        ["lose" | "hold", _, call @ ("INSPECT" | "SLEEP" | "NOW" | "RANDOM")] => {
            return Err(format!("{call} は、ネットワークを通らない。"));
        }
        ["lose", name, call] => {
            let lane = advance_to_call(run, name, call)?;
            Move::Call(lane, Delivery::ReplyLost)
        }
        ["hold", name, call] => {
            let lane = advance_to_call(run, name, call)?;
            Move::Call(lane, Delivery::Held)
        }
        // いちばん古くから滞っているものが届く。
        ["land"] => Move::Land(0),
        ["pause", name] => Move::Pause(parse_lane(name)?),
        ["resume", name] => Move::Resume(parse_lane(name)?),
        // 落ちたワーカーの注文は、起動し直した同じワーカーに届く。
        ["crash", name] => {
            let lane = parse_lane(name)?;
            Move::Crash(lane, Some(lane))
        }
        ["wait", seconds] => {
            wait(run, parse_number(seconds)?);
            return Ok(());
        }
        _ => return Err("この形の手はない。書ける手は、ファイルの先頭にある。".into()),
    };

    // 起こせない手は何も変えないので、出来事が増えたかで見分ける。
    let events_before = run.events().len();
    run.play(chosen);
    if run.events().len() == events_before {
        return Err("いまは起こせない手である。注文は空いているワーカーにだけ渡せ、\
            ほかの手には相手が要る。"
            .into());
    }
    Ok(())
}

/// 新しい ID の注文を、`lane` に渡す手。ID は、本の話の A の注文から続ける。
fn new_order(run: &Run, lane: Lane, quantity: u64) -> Played<Move> {
    let started = run.events().iter().filter(|event| event.what == What::Started);
    // もう一度届いた注文は、1 件と数える。
    let earlier: HashSet<Order> = started.filter_map(|event| event.order).collect();
    let total = quantity + earlier.iter().map(|order| order.quantity).sum::<u64>();
    if total > INITIAL_STOCK {
        return Err(format!(
            "注文の合計が {total} 個になり、在庫の {INITIAL_STOCK} 個を超える。\
             在庫切れは修了課題 2 で扱うので、ここでは在庫の足りる注文で壊す。"
        ));
    }
    let id = run.setup().order(Lane::A).id + earlier.len() as u64;
    Ok(Move::Start(lane, Order { id, quantity, ..run.setup().order(lane) }))
}

/// `name` のワーカーが、`call` を呼ぶ直前まで進めて、そのレーンを返す。
/// 筋書きには引数を書かないので、`call` は呼び出しの行の最初の語と比べる。
fn advance_to_call(run: &mut Run, name: &str, call: &str) -> Played<Lane> {
    let lane = parse_lane(name)?;
    loop {
        let world = run.world();
        if let Some(upcoming) = world.next_call(lane)
            && world.can_call(lane)
            && upcoming.to_string().split(' ').next() == Some(call)
        {
            return Ok(lane);
        }
        let missed =
            format!("{lane} は、{call} を呼ばなかった。綴りと、止めたままでないかを確かめる。");
        let next = prepare_next_move(run).ok_or(missed)?;
        run.play(next);
    }
}

/// `seconds` 秒の間、動けるワーカーを進める。
fn wait(run: &mut Run, seconds: u64) {
    let end = run.world().now() + seconds * 1_000;
    while let Some(next) = prepare_next_move(run) {
        if matches!(next, Move::WaitUntil(at) if at > end) {
            break;
        }
        run.play(next);
    }
    // 動けるワーカーがいなくなっても、指定の時刻までは時計を進める。
    run.play(Move::WaitUntil(end));
}

/// 止まっているワーカーを止め直してから、ふつうなら次に起きる手を返す。
/// 再開と到着は筋書きが指示するので、次の手がそのどちらかなら、`None` を返す。
fn prepare_next_move(run: &mut Run) -> Option<Move> {
    // 止め直しておかないと、ほかのワーカーが注文を終えたところで動き出す。
    for lane in Lane::ALL {
        if run.world().is_paused(lane) {
            run.play(Move::Pause(lane));
        }
    }
    run.world().next_move().filter(|next| !matches!(next, Move::Resume(_) | Move::Land(_)))
}

/// 筋書きに書かれた、ワーカーの名前を読む。
fn parse_lane(name: &str) -> Played<Lane> {
    let found = [Lane::A, Lane::B, Lane::C].into_iter().find(|lane| lane.label() == name);
    found.ok_or("ワーカーは、A、B、C のどれかである。".into())
}

/// 筋書きに書かれた、個数か秒数を読む。
fn parse_number(word: &str) -> Played<u64> {
    let found = word.parse().ok().filter(|number| (1..=30).contains(number));
    found.ok_or("個数と秒数は、1 から 30 の整数で書く。".into())
}
