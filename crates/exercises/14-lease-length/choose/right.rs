// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 並べ替えずに、それより長い停止が許された回数に収まる、最短の停止を探す。
fn choose(pauses: &[u64], plan: &Plan) -> Option<u64> {
    let longer = |pause: u64| pauses.iter().filter(|&&other| other > pause).count();
    // 0 を候補に足すのは、停止のないときには必ず間に合わせるためである。
    let covered = pauses.iter().copied().chain([0]).filter(|&it| longer(it) <= plan.tolerated);
    let length = covered.min()? + plan.interval + plan.round_trip + plan.margin + 1;
    Some(length).filter(|&length| length <= plan.limit)
}
