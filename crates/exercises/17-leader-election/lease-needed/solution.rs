/// ワーカーが止まるまでを A の遅い時計で足し、B の速い時計に直して、秒に切り上げる。
fn lease_needed(timing: Timing, fast: u64, slow: u64) -> u64 {
    let late = 1000 + timing.renew_deadline;
    let busy = late + timing.retry_period + timing.renew_deadline + timing.stop;
    (busy * fast).div_ceil(slow * 1000) * 1000
}
