//! ロックサービスが止まってから復旧したあとまでの、有効な持ち主の数のグラフ。

use chart::{Axis, Drawing, Plot, grouped};
use model_types::Time;

use crate::herd::{self, CLIENTS, ONSET, Retry, SECOND, Session};

/// 復旧のあと、グラフに描く秒数。
const PLOTTED: usize = 30;

/// サービスを `outage` 秒止める。`retries` は、線の名前と、そのリトライの仕方である。
#[must_use]
pub fn holders(outage: Time, retries: &[(&str, Retry, Session)]) -> Drawing {
    // 停止と復旧の時刻。単位は秒である。
    let down = (ONSET / SECOND) as usize;
    let back = down + outage as usize;
    let end = back + PLOTTED;

    // リトライの仕方ごとに、1 本の線と、それを述べる文を作る。
    let mut lines = Vec::new();
    let mut words = Vec::new();
    let mut relapse = None;
    for &(name, retry, session) in retries {
        let valid = herd::run(outage, retry, session).valid;
        lines.push((name.to_owned(), (0..=end).map(|at| point(&valid, at)).collect()));
        words.push(sentence(name, &valid, back));
        // 害の印は、復旧のあとで再び減る線のうち、最初の 1 本にだけ置く。
        relapse = relapse.or(first_drop(&valid, back));
    }

    // 横軸の目盛りは両端と停止と復旧に、縦軸の目盛りは全体を 4 等分する位置に置く。
    let events = [(0, ""), (down, " 停止"), (back, " 復旧"), (end, "")];
    let counts = (0..=CLIENTS).step_by(CLIENTS / 4).map(|it| (it as f64, grouped(it)));
    let plot = Plot {
        title: "ロックサービスの復旧と、有効な持ち主の数",
        x: Axis {
            name: "時刻(秒)",
            ticks: events.map(|(at, event)| (at as f64, format!("{at}{event}"))).into(),
        },
        y: Axis { name: "有効な持ち主の数", ticks: counts.collect() },
        lines,
        harms: relapse.into_iter().collect(),
        notes: relapse.map(|at| ("再び失効する".to_owned(), at)).into_iter().collect(),
    };
    plot.drawing(words)
}

/// グラフの、`at` 秒の点。`valid` は、1 秒ごとの有効な持ち主の数である。
fn point(valid: &[usize], at: usize) -> (f64, f64) {
    (at as f64, valid[at] as f64)
}

/// `back` 秒に復旧したあとで、持ち主の数が再び減り始める点。
fn first_drop(valid: &[usize], back: usize) -> Option<(f64, f64)> {
    let drops = |at: &usize| valid[at + 1] < valid[*at];
    // 復旧の前に一度も減っていなければ、再び減ったことにはならない。
    (0..back).find(drops)?;
    let at = (back..back + PLOTTED).find(drops)?;
    Some(point(valid, at))
}

/// グラフの 1 本の線を述べる文。
fn sentence(name: &str, valid: &[usize], back: usize) -> String {
    let soon = grouped(valid[back + 10]);
    let late = grouped(valid[back + PLOTTED]);
    format!("{name}では、復旧の 10 秒後に {soon} 台、{PLOTTED} 秒後に {late} 台になる。")
}
