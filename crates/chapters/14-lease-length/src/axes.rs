//! グラフの軸。

use chart::Axis;

/// 目盛りの値を、そのまま位置にする軸。
pub(crate) fn linear(name: &'static str, ticks: &[f64]) -> Axis {
    Axis { name, ticks: ticks.iter().map(|tick| (*tick, tick.to_string())).collect() }
}

/// 対数の軸。点の値にも、常用対数を渡す。
pub(crate) fn log(name: &'static str, ticks: &[f64]) -> Axis {
    Axis { name, ticks: ticks.iter().map(|tick| (libm::log10(*tick), tick.to_string())).collect() }
}
