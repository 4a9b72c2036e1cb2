use std::collections::BTreeSet;

/// 成功したノードを重複なく数えて、全ノードの過半数と比べる。有効時間が残っていることも確かめる。
fn validity(attempt: &Attempt, replies: &[Reply]) -> Option<u64> {
    let placed = replies.iter().filter(|reply| reply.status == Status::Yes);
    let placed: BTreeSet<usize> = placed.map(|reply| reply.node).collect();
    let majority = attempt.nodes / 2 + 1;
    let left = attempt.ttl.saturating_sub(attempt.elapsed + attempt.drift);
    (placed.len() >= majority && left > 0).then_some(left)
}
