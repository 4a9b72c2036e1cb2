// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 成功したノードを、集合ではなく配列で数える。
fn validity(attempt: &Attempt, replies: &[Reply]) -> Option<u64> {
    let mut placed = vec![0; attempt.nodes];
    for reply in replies.iter().filter(|reply| reply.status == Status::Yes) {
        placed[reply.node] = 1;
    }
    let left = attempt.ttl.checked_sub(attempt.elapsed)?.checked_sub(attempt.drift)?;
    Some(left).filter(|&left| left > 0 && 2 * placed.iter().sum::<usize>() > attempt.nodes)
}
