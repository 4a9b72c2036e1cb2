//! φ accrual 故障検出器。出典: Hayashibara ほか 2004。

use std::collections::VecDeque;

use crate::trace::Millis;

/// 覚えておく間隔の数。
const WINDOW: usize = 100;
/// 標準偏差の下限。これがないと、静かな間に、わずかな遅れも許さなくなる。
/// 単位はミリ秒で、Akka の既定と同じ。
const LEAST_DEVIATION: f64 = 100.0;

/// 最近の間隔から、φ が 8 に達するまでの時間を求める検出器。
#[derive(Clone, Debug)]
pub struct Detector {
    gaps: VecDeque<f64>,
}

impl Detector {
    /// 正規分布で、平均より標準偏差のこの倍数以上遅れる確率が 1 億分の 1(φ = 8)になる。
    pub const DEVIATIONS: f64 = 5.612;

    /// 初めは、`interval` ごとに届いていたものとする。
    #[must_use]
    pub fn new(interval: Millis) -> Detector {
        Detector { gaps: [interval as f64; WINDOW].into() }
    }

    /// 前の延長から `gap` だけたって、次の延長が届いた。
    pub fn hear(&mut self, gap: Millis) {
        self.gaps.pop_front();
        self.gaps.push_back(gap as f64);
    }

    /// 次のリースの長さ。
    #[must_use]
    pub fn length(&self) -> Millis {
        let mean = self.gaps.iter().sum::<f64>() / WINDOW as f64;
        let squares: f64 = self.gaps.iter().map(|gap| (gap - mean) * (gap - mean)).sum();
        let deviation = (squares / WINDOW as f64).sqrt().max(LEAST_DEVIATION);
        (mean + Detector::DEVIATIONS * deviation).ceil() as Millis
    }
}
