//! 検出器に長さを決めさせたリースを、同じ記録の上で、固定長のリースと比べる。

use chart::{Drawing, Plot, Table};

use crate::axes;
use crate::fixed::count;
use crate::phi::Detector;
use crate::trace::{MINUTE, Millis, Trace};

/// グラフの 1 点にまとめる時間。
const WINDOW: Millis = 2_000;

/// 1 回の延長。
struct Renewal {
    /// 記録の始まりからの時刻
    at: Millis,
    /// 延長した時点から期限までの長さ
    length: Millis,
    /// 次の延長が届くまで
    gap: Millis,
}

impl Renewal {
    /// 次の延長が期限に間に合わず、誤失効になるか。
    fn is_late(&self) -> bool {
        self.gap >= self.length
    }
}

/// `interval` ごとのはずの延長が `gaps` の間隔で届いたときに、検出器の決めるリース。
fn replay(gaps: &[Millis], interval: Millis) -> Vec<Renewal> {
    let mut detector = Detector::new(interval);
    let mut now = 0;
    let mut expiry = 0;
    let mut renewals = Vec::new();
    for &gap in gaps {
        // 検出器が短い長さを出しても、すでに伝えた期限は縮めない。
        expiry = Millis::max(expiry, now + detector.length());
        renewals.push(Renewal { at: now, length: expiry - now, gap });
        detector.hear(gap);
        now += gap;
    }
    renewals
}

/// 可変長のリースと、その平均や最長と同じ長さの固定長のリース。`interval` ごとに延長する。
#[must_use]
pub fn adaptive_table(trace: &Trace, interval: Millis) -> Table {
    let gaps = trace.gaps(interval);
    let renewals = replay(&gaps, interval);
    // クラッシュは、どの瞬間にも同じ確率で起きるものとする。だから、回数ではなく、時間で平均する。
    let weighted: Millis = renewals.iter().map(|it| it.length * it.gap).sum();
    // 延長が 1 回もない記録では、平均も最長も 0 とする。
    let mean = weighted / gaps.iter().sum::<Millis>().max(1);
    let longest = renewals.iter().map(|it| it.length).max().unwrap_or(0);
    let late = renewals.iter().filter(|it| it.is_late()).count();

    let row = |name: &str, mean, longest, late| {
        [name.to_owned(), format!("{mean} ms"), format!("{longest} ms"), count(late, gaps.len())]
    };
    // 固定長では、平均も最長もその長さになる。
    let fixed = |name, length| row(name, length, length, trace.false_expiries(length, interval));
    let rows = [
        row("φ accrual", mean, longest, late),
        fixed("短い固定長", mean),
        fixed("長い固定長", longest),
    ];
    Table::of(["決め方", "リースの平均", "リースの最長", "誤失効"], rows)
}

/// 最初の 10 分間の、延長の間隔とリースの長さ。`interval` ごとに延長する。
#[must_use]
pub fn adaptive_graph(trace: &Trace, interval: Millis) -> Drawing {
    let mut renewals = replay(&trace.gaps(interval), interval);
    renewals.retain(|it| (..10 * MINUTE).contains(&it.at));

    // `WINDOW` ごとに、期限にいちばん迫った延長を描く。失効した延長があれば、それが残る。
    // 比は、整数のまま比べるために 1,000 倍する。
    let closest = renewals
        .chunk_by(|a, b| a.at / WINDOW == b.at / WINDOW)
        .filter_map(|window| window.iter().max_by_key(|it| it.gap * 1_000 / it.length));
    // 横軸は分で、縦軸は対数である。
    let point = |at: Millis, value: Millis| (at as f64 / MINUTE as f64, libm::log10(value as f64));
    let (gaps, lengths) = closest.map(|it| (point(it.at, it.gap), point(it.at, it.length))).unzip();

    // 誤失効にはすべて印をつけ、回数の注記は、間隔が最も長かった点に添える。
    let late: Vec<&Renewal> = renewals.iter().filter(|it| it.is_late()).collect();
    let mut notes = Vec::new();
    if let Some(worst) = late.iter().max_by_key(|it| it.gap) {
        notes.push((format!("10 分間で誤失効 {} 回", late.len()), point(worst.at, worst.gap)));
    }

    let plot = Plot {
        title: "延長の間隔を追いかけるリース",
        x: axes::linear("経過時間(分)", &[0.0, 2.0, 4.0, 6.0, 8.0, 10.0]),
        y: axes::log("長さ(ミリ秒)", &[100.0, 300.0, 1_000.0, 3_000.0, 10_000.0]),
        harms: late.iter().map(|it| point(it.at, it.gap)).collect(),
        notes,
        lines: vec![("届いた間隔".to_owned(), gaps), ("リースの長さ".to_owned(), lengths)],
    };
    plot.drawing(by_minute(&renewals).sentences())
}

/// グラフの代わりに読む、1 分ごとの最長の間隔とリース。
fn by_minute(renewals: &[Renewal]) -> Table {
    let row = |minute: &[Renewal]| {
        // `chunk_by` は空の区間を返さないので、最大も先頭も必ずある。
        let gap = minute.iter().map(|it| it.gap).max().unwrap_or(0);
        let length = minute.iter().map(|it| it.length).max().unwrap_or(0);
        [format!("{} 分台", minute[0].at / MINUTE), format!("{gap} ms"), format!("{length} ms")]
    };
    let minutes = renewals.chunk_by(|a, b| a.at / MINUTE == b.at / MINUTE);
    Table::of(["時間", "最長の間隔", "最長のリース"], minutes.map(row))
}
