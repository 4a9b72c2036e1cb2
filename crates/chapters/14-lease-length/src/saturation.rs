//! リクエストを届いた順に 1 件ずつ処理するサービス(M/M/1)の、利用率と応答時間。

use chart::{Drawing, Plot, Table};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng as _;

use crate::axes;

/// 応答時間。単位はミリ秒。
#[derive(Debug)]
pub struct Responses {
    /// 平均
    pub mean: f64,
    /// 最長
    pub longest: f64,
}

/// 利用率 `percent` % の負荷を `seconds` 秒かけたときの応答時間。
///
/// 1 件の処理は平均 1 ミリ秒で、処理時間も届く間隔も指数分布に従う。乱数の種は固定してある。
#[must_use]
pub fn responses(percent: u32, seconds: u32) -> Responses {
    let mut random = Pcg32::new(1, 0);
    // 平均 1 の指数分布。0.5 を足して、0 の対数を避ける。
    let mut exponential = || {
        let uniform = (f64::from(random.next_u32()) + 0.5) / (f64::from(u32::MAX) + 1.0);
        -libm::log(uniform)
    };

    // 利用率 100% が毎秒 1,000 件に当たる。
    let requests = 10 * u64::from(percent) * u64::from(seconds);
    // 次のリクエストが、処理の始まりを待つ時間。
    let mut wait = 0.0;
    let mut total = 0.0;
    let mut longest = 0.0;
    for _ in 0..requests {
        let response = wait + exponential();
        total += response;
        longest = f64::max(longest, response);
        // 次が届くまでにこのリクエストが終わらなければ、残りの時間だけ次を待たせる。
        let until_next = exponential() * 100.0 / f64::from(percent);
        wait = f64::max(response - until_next, 0.0);
    }
    Responses { mean: total / requests as f64, longest }
}

/// 利用率が `percents` の負荷を `seconds` 秒ずつかけたときの、応答時間のグラフ。
#[must_use]
pub fn response_graph(percents: &[u32], seconds: u32) -> Drawing {
    let mut means = Vec::new();
    let mut longests = Vec::new();
    let mut notes = Vec::new();
    let mut rows = Vec::new();
    for &percent in percents {
        let Responses { mean, longest } = responses(percent, seconds);
        // 縦軸は対数である。
        let point = |millis| (f64::from(percent), libm::log10(millis));
        means.push(point(mean));
        longests.push(point(longest));
        // 値を添えるのは、両端と、飽和の手前の点だけにする。
        if matches!(percent, 50 | 90 | 110) {
            notes.push((format!("{longest:.0} ms"), point(longest)));
        }
        rows.push([format!("{percent}%"), format!("{mean:.0} ms"), format!("{longest:.0} ms")]);
    }
    let plot = Plot {
        title: "利用率と応答時間",
        x: axes::linear("利用率(%)", &[50.0, 70.0, 90.0, 110.0]),
        y: axes::log("応答時間(ミリ秒)", &[1.0, 10.0, 100.0, 1_000.0, 10_000.0]),
        lines: vec![("最長".to_owned(), longests), ("平均".to_owned(), means)],
        harms: Vec::new(),
        notes,
    };
    plot.drawing(Table::of(["利用率", "平均", "最長"], rows).sentences())
}
