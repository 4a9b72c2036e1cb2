//! 小さい配置をすべて試す。耐えられる数は、故障の組み合わせを総当たりして求める。

use std::cmp::Ordering;

use crate::Verdict;
use crate::judge::{case, sequences};

const OVER: &str =
    "耐えられる故障を多く見積もるので、想定内のはずの故障で過半数を失い、夜間バッチが止まる。";
const UNDER: &str =
    "耐えられる故障を少なく見積もるので、足りている配置に、不要なノードと費用を足すことになる。";

/// 答えを確かめる。
pub fn check(tolerated: fn(&[usize]) -> usize) -> Verdict {
    let mut placements = sequences(&[1, 2, 3], 7);
    placements.retain(|zones| !zones.is_empty() && zones.iter().rev().is_sorted());
    for zones in placements {
        let mut case = case!(zones);
        let given = case.ask(|| tolerated(&zones))?;
        // 過半数を失う故障の数より、1 つ少ないところまで耐えられる。
        match given.cmp(&(fewest_fatal(&zones) - 1)) {
            Ordering::Greater => return case.fail(OVER),
            Ordering::Less => return case.fail(UNDER),
            Ordering::Equal => {}
        }
    }
    Ok(())
}

/// 半数以上のノードを止めるのに要る、最少の故障の数。
fn fewest_fatal(zones: &[usize]) -> usize {
    let mut fewest = zones.len();
    // 止まるゾーンの組を、ビットの並びで表す。
    for down in 0..1_usize << zones.len() {
        let stopped = (0..zones.len()).filter(|zone| (down >> zone) & 1 == 1);
        if 2 * stopped.map(|zone| zones[zone]).sum::<usize>() >= zones.iter().sum() {
            fewest = fewest.min(down.count_ones() as usize);
        }
    }
    fewest
}
