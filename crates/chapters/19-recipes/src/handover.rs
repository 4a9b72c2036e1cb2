//! ワーカーが途中で落ち、次のワーカーが初めからやり直すまでを、図のデータにする。

use chart::{Effect, Kind, Lane, Pen, State, Stop, Timeline};
use model_types::Client::{A, B};
use track::INITIAL_STOCK;

use crate::{Shop, Step, Way};

const QUEUE: &str = "キュー";
const DATABASE: &str = "DB";
const PAYMENTS: &str = "決済";
/// 注文の ID。
const ORDER: &str = "注文 41";
/// 注文の個数。
const QUANTITY: u64 = 3;
/// 落ちてから、次のワーカーが引き継ぐまでの秒数。
const TAKEOVER: u64 = 10;

/// A から順に、`limits` の数の手を終えて落ち、次のワーカーが引き継ぐ。最後のワーカーは落ちない。
pub fn timeline(title: &str, way: Way, limits: &[usize]) -> Timeline {
    let mut lanes = vec![A.lane(), B.lane()];
    lanes.extend([QUEUE, DATABASE, PAYMENTS].map(|name| Lane::new(name, Kind::Store)));
    let mut pen = Pen::new(title, lanes);
    let mut shop = Shop::default();
    show(&mut pen, shop, 0);
    // 最後のワーカーには、上限のない手数を与える。
    let limits = limits.iter().chain(&[usize::MAX]);
    for (nth, &limit) in (0..).zip(limits) {
        // 狭い画面に収まるように、2 つのワーカーを交互に使う。
        let by = if nth % 2 == 0 { "A" } else { "B" };
        let now = nth * TAKEOVER;
        // 3 人目からは、前に落ちたワーカーのレーンを使う。
        if nth >= 2 {
            pen.mark(by, "再起動", &format!("{by} が再起動した。"));
            pen.look(by, State::default());
            pen.end(now);
        }
        let life = way.live(shop, limit);
        for (step, after) in life.steps {
            tell(&mut pen, by, step, shop, after);
            shop = after;
            show(&mut pen, shop, now);
        }
        if life.has_crashed {
            tell_crash(&mut pen, by, way, shop);
            pen.end(now);
        }
    }
    Timeline { unit: "秒".to_owned(), outcome: outcome(shop), ..pen.finish() }
}

/// ワーカー `by` が、`shop` の状態を残して落ちたことを書く。
fn tell_crash(pen: &mut Pen, by: &str, way: Way, shop: Shop) {
    pen.fault(by, "クラッシュ", &format!("{by} が落ちた。"));
    pen.look(by, State::default().stopped(Some(Stop::Dead)));
    // 次のワーカーが最後まで動いても請求されないなら、注文はここで消えている。
    if way.live(shop, usize::MAX).left.served == 0 {
        // 失われるのは、初めの状態(手 0)でキューにあった注文である。
        pen.effect(Effect::harm(QUEUE, "注文の消失").erasing(0));
    }
}

/// ワーカー `by` の 1 手を書く。何も変わらなかった手は、宛先が重複を見分けたものである。
fn tell(pen: &mut Pen, by: &str, step: Step, before: Shop, after: Shop) {
    let is_ignored = before == after;
    let found = format!("インボックスに{ORDER} を見つけた");
    let (to, action, words) = match step {
        Step::Acknowledge => (QUEUE, "ack", "キューに ack を返した"),
        Step::Take => (DATABASE, "更新", "在庫を引いた"),
        Step::TakeAndAdvance => (DATABASE, "更新", "在庫を引き、オフセットを進めた"),
        Step::TakeAndKeep if is_ignored => (DATABASE, "更新", found.as_str()),
        Step::TakeAndKeep => {
            (DATABASE, "更新", "在庫を引き、インボックスとアウトボックスにも書いた")
        }
        Step::Send | Step::SendWithKey => (PAYMENTS, "請求", "決済の API に請求を送った"),
        Step::Clear => (DATABASE, "完了", "アウトボックスの行を削除した"),
    };
    pen.mark(by, action, &format!("{by} が{words}。"));
    pen.arrow([by, to], !is_ignored, if is_ignored { "同じ注文" } else { "受理" });
    if after.taken > before.taken {
        let (stock, _) = stock_and_charges(after);
        pen.say(&format!("残りは {stock}。"));
    }
    if is_ignored {
        pen.say("済んだ注文なので、何も変わらない。");
        pen.effect(Effect::protection(to, "重複を防止"));
    } else if after.taken > before.taken.max(1) || after.served > before.served.max(1) {
        // この手で回数が増えて、2 回以上になった。
        pen.effect(Effect::harm(to, &format!("二重の{action}")));
    }
}

/// 在庫と、請求した回数。
fn stock_and_charges(shop: Shop) -> (u64, u64) {
    (INITIAL_STOCK - QUANTITY * u64::from(shop.taken), u64::from(shop.served))
}

/// 結末の文。図の結末には、句点をつけない。
fn outcome(shop: Shop) -> String {
    let (stock, charges) = stock_and_charges(shop);
    let right = INITIAL_STOCK - QUANTITY;
    // どちらも 1 回ずつが正しい。在庫と請求の両方が違えば、在庫のほうを述べる。
    match (shop.taken, shop.served) {
        (1, 1) => format!("在庫は {stock} で、請求も注文と合っている"),
        (1, _) => format!("注文は 1 件なのに、請求は {charges} 回だった"),
        (0, _) => format!("在庫は {stock} のままである。正しくは {right} である"),
        _ => format!("在庫は {stock} になった。正しくは {right} である"),
    }
}

/// 各レーンの値を書いて、手を終える。
fn show(pen: &mut Pen, shop: Shop, now: u64) {
    let (stock, charges) = stock_and_charges(shop);
    // 注文を記録したあとは、インボックスとアウトボックスの行数を在庫に添える。
    let note = if shop.outbox { "請求待ち" } else { "" }.to_owned();
    pen.look(QUEUE, State::idle(if shop.acknowledged { "(空)" } else { ORDER }));
    pen.look(DATABASE, State { note, ..State::idle(&format!("在庫 {stock}")) });
    pen.look(PAYMENTS, State::idle(&format!("請求 {charges} 回")));
    pen.fact("在庫", &stock.to_string());
    pen.fact("請求", &charges.to_string());
    pen.end(now);
}
