// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// メモリを使わず、ディスクだけを読み書きする。
fn vote(node: &mut Node, log: LogEnd, request: Request) -> bool {
    let Ballot { term, voted_for } = node.disk;
    if request.term < term {
        return false;
    }
    let mut voted_for = if request.term == term { voted_for } else { None };
    let is_behind = (request.log.term, request.log.length) < (log.term, log.length);
    if voted_for.is_none() && !is_behind {
        voted_for = Some(request.candidate);
    }
    node.disk = Ballot { term: request.term, voted_for };
    voted_for == Some(request.candidate)
}
