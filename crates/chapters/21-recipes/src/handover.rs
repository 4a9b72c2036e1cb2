//! ワーカーが途中で落ち、次のワーカーが初めからやり直すまでを、図のデータにする。

use chart::{Effect, Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline};
use model_types::Client::{A, B};
use pinning::{Judged, Progress};
use track::INITIAL_STOCK;

use crate::consumer::End;
use crate::{Shop, Step, Way};

const QUEUE: &str = "キュー";
const DATABASE: &str = "DB";
const PAYMENTS: &str = "決済";
/// 注文の ID。
const ORDER: &str = "注文 41";
/// 注文の個数。
const QUANTITY: i64 = 3;
/// 落ちてから、次のワーカーが引き継ぐまでの秒数。
const TAKEOVER: u64 = 10;

/// A から順に、`limits` の数の手を終えて落ち、次のワーカーが引き継ぐ。最後のワーカーは落ちない。
pub fn play(title: &str, way: Way, limits: &[usize]) -> Judged {
    let mut lanes = vec![A.lane(), B.lane()];
    lanes.extend([QUEUE, DATABASE, PAYMENTS].map(|name| Lane::new(name, LaneKind::Store)));
    let mut pen = Pen::new(title, lanes);
    let mut shop = Shop::default();
    show(&mut pen, shop, 0);
    // 終わりを見届けるまでは、済んだことにしない。
    let mut end = End::CutOff;
    for (nth, crash) in (0..).zip(limits.iter().copied().map(Some).chain([None])) {
        // 狭い画面に収まるように、2 つのワーカーを交互に使う。
        let by = if nth % 2 == 0 { "A" } else { "B" };
        let now = nth * TAKEOVER;
        // 3 人目からは、前に落ちたワーカーのレーンを使う。
        if nth >= 2 {
            pen.mark(by, "再起動", &format!("{by} が再起動した。"));
            pen.set_state(by, State::default());
            pen.end(now);
        }
        if nth > 0 && !shop.acknowledged {
            pen.mark(by, "再送を受信", &format!("ack のない注文が、{by} に再送された。"));
        }
        let life = way.live(shop, crash);
        for (step, is_accepted, after) in life.steps {
            tell(&mut pen, by, step, is_accepted, [shop, after]);
            shop = after;
            show(&mut pen, shop, now);
        }
        end = life.end;
        let End::Crashed = end else { break };
        tell_crash(&mut pen, by, way, shop);
        pen.end(now);
    }
    let timeline = Timeline { unit: TimeUnit::Seconds, outcome: outcome(shop), ..pen.finish() };
    Judged::new(timeline, &progress(shop, end))
}

/// 最後のワーカーが `shop` を残して `end` で終わったとき、注文は済んでいるか。
fn progress(shop: Shop, end: End) -> Progress {
    if let End::CutOff = end {
        let left =
            if shop.acknowledged { "アウトボックスの行" } else { "キューの注文" };
        let Shop { taken, served, .. } = shop;
        return Progress::CutOff(format!(
            "{left}が消えない。在庫の更新は {taken} 回、請求は {served} 回である"
        ));
    }
    match (shop.taken, shop.served) {
        (0, _) | (_, 0) => Progress::stalled("処理漏れ", outcome(shop)),
        _ => Progress::Done,
    }
}

/// ワーカー `by` が、`shop` の状態を残して落ちたことを書く。
fn tell_crash(pen: &mut Pen, by: &str, way: Way, shop: Shop) {
    let label = if shop.acknowledged { "クラッシュ" } else { "ack の前にクラッシュ" };
    pen.fault(by, label, &format!("{by} が落ちた。"));
    pen.set_state(by, State::default().stopped(Some(Stop::Dead)));
    // 落ちなければ請求されたのに、次のワーカーは請求せずに終わるなら、注文はここで消えている。
    let next = way.live(shop, None);
    let unharmed = way.live(Shop::default(), None);
    if let (End::Finished, 0, 1..) = (next.end, next.left.served, unharmed.left.served) {
        // 失われるのは、初めの状態(手 0)でキューにあった注文である。
        pen.effect(Effect::harm(QUEUE, "注文の消失").erasing(0));
    }
}

/// ワーカー `by` の 1 手を書く。`is_accepted` は宛先の答えで、ほかは手の前後の状態から取る。
fn tell(pen: &mut Pen, by: &str, step: Step, is_accepted: bool, [before, after]: [Shop; 2]) {
    // `count` は、この手が増やすはずの回数である。
    let (to, action, count): (_, _, fn(Shop) -> u32) = match step {
        Step::Acknowledge => (QUEUE, "ack", |_| 0),
        Step::Take | Step::TakeAndAdvance | Step::TakeAndKeep => {
            (DATABASE, "更新", |it| it.taken)
        }
        Step::Send | Step::SendWithKey => (PAYMENTS, "請求", |it| it.served),
        Step::Clear => (DATABASE, "完了", |_| 0),
    };
    pen.mark(by, action, &format!("{by} が{}。", words(step, before, after)));
    if after.taken > before.taken {
        pen.say(&format!("残りは {}。", stock(after)));
    }
    match (is_accepted, count(before), count(after) - count(before)) {
        // まだ済んでいない注文の拒否は、重複を防いだことにならない。
        (false, 0, _) => pen.arrow([by, to], false, "拒否"),
        (false, ..) => {
            pen.arrow([by, to], false, "同じ注文");
            pen.say("済んだ注文なので、何も変わらない。");
            pen.effect(Effect::protection(to, "重複を防止"));
        }
        (true, 1.., 1..) => {
            pen.arrow([by, to], true, "受理");
            pen.effect(Effect::harm(to, &format!("二重の{action}")));
        }
        (true, ..) => pen.arrow([by, to], true, "受理"),
    }
}

/// `step` でしたこと。データベースの更新は、実際に変わったものを述べる。
fn words(step: Step, before: Shop, after: Shop) -> String {
    let has_taken = after.taken > before.taken;
    match (step, has_taken, after) {
        (Step::Acknowledge, ..) => "キューに ack を返した",
        (Step::Send | Step::SendWithKey, ..) => "決済の API に請求を送った",
        (Step::Clear, ..) => "アウトボックスの行を削除した",
        (Step::TakeAndKeep, false, _) if before.inbox => {
            return format!("インボックスに{ORDER} を見つけた");
        }
        (_, false, _) => "在庫を引こうとしたが、在庫は変わらなかった",
        (Step::TakeAndKeep, true, Shop { inbox: true, outbox: true, .. }) => {
            "在庫を引き、インボックスとアウトボックスにも書いた"
        }
        (_, true, _) => "在庫を引いた",
    }
    .to_owned()
}

/// 在庫。引きすぎれば負になる。
fn stock(shop: Shop) -> i64 {
    INITIAL_STOCK as i64 - QUANTITY * i64::from(shop.taken)
}

/// 結末の文。図の結末には、句点をつけない。
fn outcome(shop: Shop) -> String {
    let right = stock(Shop { taken: 1, ..shop });
    let stock = stock(shop);
    // どちらも 1 回ずつが正しい。在庫と請求の両方が違えば、在庫のほうを述べる。
    match (shop.taken, shop.served) {
        (1, 1) => format!("在庫は {stock} で、請求も注文と合っている"),
        (1, charges) => format!("注文は 1 件なのに、請求は {charges} 回だった"),
        (0, _) => format!("在庫は {stock} のままである。正しくは {right} である"),
        _ => format!("在庫は {stock} になった。正しくは {right} である"),
    }
}

/// 各レーンの値を書いて、手を終える。
fn show(pen: &mut Pen, shop: Shop, now: u64) {
    let stock = stock(shop);
    let charges = shop.served;
    // 注文を記録したあとは、インボックスとアウトボックスの行数を在庫に添える。
    let note = if shop.outbox { "請求待ち" } else { "" }.to_owned();
    pen.set_state(QUEUE, State::idle(if shop.acknowledged { "(空)" } else { ORDER }));
    pen.set_state(DATABASE, State { note, ..State::idle(&format!("在庫 {stock}")) });
    pen.set_state(PAYMENTS, State::idle(&format!("請求 {charges} 回")));
    pen.fact("在庫", &stock.to_string());
    pen.fact("請求", &charges.to_string());
    pen.end(now);
}
