//! 測った停止の上で動かした、固定長のリース。

use chart::{Status, Table};

use crate::trace::{Millis, Trace};

/// 長さの 3 分の 1 ごとに延長するリースの、誤失効と引き継ぎ時間。
#[must_use]
pub fn fixed_table(trace: &Trace, lengths: &[Millis]) -> Table {
    let rows = lengths.iter().map(|&length| {
        let interval = length / 3;
        let expiries = count(trace.false_expiries(length, interval), trace.gaps(interval).len());
        // クラッシュは、平均すると延長と延長の真ん中で起きる。
        [seconds(length), seconds(length - interval), expiries, seconds(length - interval / 2)]
    });
    Table::of(["リース", "耐えられる停止", "誤失効", "引き継ぎ時間"], rows)
}

/// `renewals` 回の延長のうちの、誤失効の回数のセル。延長がなければ、0 回でも何も確かめていない。
pub(crate) fn count(expiries: usize, renewals: usize) -> String {
    match renewals {
        0 => Status::Harmful.cell("延長が 1 回もない").to_string(),
        _ => Status::of(expiries > 0).cell(&format!("{expiries} 回")).to_string(),
    }
}

fn seconds(length: Millis) -> String {
    format!("{} 秒", length as f64 / 1_000.0)
}
