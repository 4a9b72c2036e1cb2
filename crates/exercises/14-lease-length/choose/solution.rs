/// 長い停止から、許された回数だけを除く。残りのうち、最も長い停止に間に合わせる。
fn choose(pauses: &[u64], plan: &Plan) -> Option<u64> {
    let mut pauses = pauses.to_vec();
    pauses.sort_unstable();
    let longest = pauses.iter().rev().nth(plan.tolerated).unwrap_or(&0);
    // ちょうど同じ長さでは間に合わないので、1 を足す。
    let length = plan.interval + longest + plan.round_trip + plan.margin + 1;
    (length <= plan.limit).then_some(length)
}
