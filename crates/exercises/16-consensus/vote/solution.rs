/// 先にタームを進めてから、票とログを見る。応答の前に、ディスクへ書く。
fn vote(node: &mut Node, log: LogEnd, request: Request) -> bool {
    let ballot = &mut node.memory;
    if request.term > ballot.term {
        *ballot = Ballot { term: request.term, voted_for: None };
    }
    let grants = request.term == ballot.term
        && ballot.voted_for.is_none_or(|chosen| chosen == request.candidate)
        && (request.log.term, request.log.length) >= (log.term, log.length);
    if grants {
        ballot.voted_for = Some(request.candidate);
    }
    // 拒否するときも、タームは進んでいることがある。
    node.disk = node.memory;
    grants
}
