//! 注文を処理する方式について、すべての時点でワーカーを落としてみる。

use chart::{Status, grouped};
use pinning::{Judged, Progress, RunCell};

use crate::consumer::Step::{
    Acknowledge, Clear, Send, SendWithKey, Take, TakeAndAdvance, TakeAndKeep,
};
use crate::consumer::{End, Life, MOST_STEPS, MOST_TRIES};
use crate::{Endings, Shop, Way, handover};

/// 方式 `way` の注文を、`workers` 個までのワーカーに渡した結果の行。列は、在庫の更新と請求である。
pub fn row(name: &str, way: Way, workers: usize) -> Vec<RunCell> {
    let endings = way.endings(workers);
    let taken = cell(name, way, &endings, |shop| shop.taken);
    let served = cell(name, way, &endings, |shop| shop.served);
    vec![RunCell::text(name), taken, served]
}

/// どの結末でも、`count` が 1 回になるか。漏れと二重の両方があれば、漏れを見せる。
fn cell(name: &str, way: Way, endings: &Endings, count: fn(&Shop) -> u32) -> RunCell {
    // 終わらない順序は結末に現れないので、先に探す。
    if let Some(run) = first_crash(name, way, |next| matches!(next.end, End::CutOff)) {
        return run.cell("終わらない");
    }
    let counts = || endings.shops.iter().map(count);
    let (words, wrong) = match (counts().min(), counts().max()) {
        (Some(0), _) => ("漏れることがある", 0..=0),
        (_, Some(2..)) => ("二重になることがある", 2..=u32::MAX),
        _ => return unbroken(endings),
    };
    // 1 回落ちるだけでは起きない結末には、図をつけない。
    match first_crash(name, way, |next| wrong.contains(&count(&next.left))) {
        Some(run) => run.cell(words),
        None => RunCell::text(Status::Harmful.cell(words)),
    }
}

/// 漏れも二重も見つからなかったときのセル。
fn unbroken(endings: &Endings) -> RunCell {
    if !endings.is_complete {
        let words =
            format!("{} 手で打ち切った(証明ではない。上限は MOST_TRIES)", grouped(MOST_TRIES));
        return RunCell::text(Status::NotApplicable.cell(&words));
    }
    let progress = match endings.shops.first() {
        Some(_) => Progress::Done,
        None => Progress::stalled("誰も終えない", "どの順序でも、注文は済まない"),
    };
    progress.cell("必ず 1 回")
}

/// 1 回落ちるだけで、引き継いだワーカーが `is_bad` になる最初の例。
fn first_crash(name: &str, way: Way, is_bad: impl Fn(&Life) -> bool) -> Option<Judged> {
    // 落ちるまでの手数を 1 つずつ増やし、落ちなくなったらやめる。
    let lives = (0..=MOST_STEPS).map(|limit| way.live(Shop::default(), Some(limit)));
    let mut crashed = lives.take_while(|life| matches!(life.end, End::Crashed));
    let Life { steps, .. } = crashed.find(|life| is_bad(&way.live(life.left, None)))?;
    // 落ちる直前の手を、図の題に入れる。最初の手の前に落ちるのは、落ちないのと同じである。
    let Some((step, ..)) = steps.last() else { return Some(handover::play(name, way, &[])) };
    let last = match step {
        // 英字と、あとに続く和文の間には、空白を置く。
        Acknowledge => "ack ",
        Take | TakeAndAdvance | TakeAndKeep => "コミット",
        Send | SendWithKey => "請求",
        Clear => "削除",
    };
    Some(handover::play(&format!("{name}: {last}の直後に落ちる"), way, &[steps.len()]))
}
