//! 再起動をはさむ短いリクエストの列と、ログの末尾の組をすべて試す。見るのは応答だけである。

use crate::Verdict;
use crate::judge::{case, sequences, tuples};

/// ノードが覚えているもの。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Node {
    /// 再起動すると、ディスクの値に戻る
    pub memory: Ballot,
    /// 再起動しても残る
    pub disk: Ballot,
}

/// タームと投票先。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// これまでに見た、最大のターム
    pub term: u64,
    /// そのタームで投票した相手
    pub voted_for: Option<u8>,
}

/// ログの末尾。空なら、どちらも 0 である。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEnd {
    /// 最後のエントリのターム
    pub term: u64,
    /// エントリの数
    pub length: u64,
}

/// 投票のリクエスト。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// 候補者のターム
    pub term: u64,
    /// 候補者の番号
    pub candidate: u8,
    /// 候補者のログの末尾
    pub log: LogEnd,
}

type Answer = fn(&mut Node, LogEnd, Request) -> bool;

// 不合格の文。誤った答えを本番で使うと起きることを述べる。
const OLD: &str =
    "古いタームの候補者に投票するので、すぐに交代するリーダーが選ばれ、取得がやり直しになる。";
const TWICE: &str =
    "同じタームで 2 台に投票するので、リーダーが 2 台でき、A と B の両方にロックを渡しうる。";
const BEHIND: &str =
    "ログの古い候補者に投票するので、A の取得を知らないリーダーが、B にもロックを渡しうる。";
const DENIED: &str =
    "投票してよい候補者を拒否するので、リーダーが決まらず、誰もロックを取得できない。";

/// 答えを確かめる。
pub fn check(vote: Answer) -> Verdict {
    let end = |term, length| LogEnd { term, length };
    let request = |term, candidate, log| Some(Request { term, candidate, log });
    let own = end(1, 2);

    // 再起動(`None`)と、ログが自分と同じ、長い、短い候補者からのリクエストを並べる。
    let mut choices = vec![None];
    // タームを 2 つ使い、新しいタームのあとに古いタームが届く順序も作る。
    for term in [2, 3] {
        choices.extend([
            request(term, 1, own),
            request(term, 2, end(1, 3)),
            request(term, 3, end(1, 1)),
        ]);
    }
    for steps in sequences(&choices, 4) {
        play(vote, own, &steps)?;
    }

    // ログの比べ方は、1 回のリクエストで試す。
    let ends = [end(2, 2), end(1, 3), end(1, 1), end(0, 0), end(1, 1_000_000), end(999, 1)];
    for [own, theirs] in tuples(&ends) {
        // タームを理由に拒否されないように、候補者のタームは最大にする。
        play(vote, own, &[request(1_000, 1, theirs)])?;
    }
    Ok(())
}

/// ログの末尾が `log` のノードに `steps` を順に与え、応答を確かめる。`None` の手は再起動である。
fn play(vote: Answer, log: LogEnd, steps: &[Option<Request>]) -> Verdict {
    let ballot = Ballot { term: log.term, voted_for: None };
    let mut node = Node { memory: ballot, disk: ballot };
    // 答えが `node` に何を書いたかによらずに判定できるように、タームと投票は別に控える。
    let mut newest = log.term;
    let mut votes = Vec::new();
    let mut case = case!(log);
    for &step in steps {
        let Some(request) = step else {
            node.memory = node.disk;
            case.note("再起動する");
            continue;
        };
        newest = newest.max(request.term);
        let objection = objection(request, newest, &votes, log);
        case.note(format!("{request:?}"));
        let is_granted = case.ask(|| vote(&mut node, log, request))?;
        match (is_granted, objection) {
            (true, Some(harm)) => return case.fail(harm),
            (false, None) => return case.fail(DENIED),
            (true, None) => votes.push(request),
            (false, Some(_)) => {}
        }
    }
    Ok(())
}

/// `request` に投票すると起きる害。投票してよければ `None`。
/// `newest` は見た中で最大のターム、`votes` は投票したリクエストである。
fn objection(
    request: Request,
    newest: u64,
    votes: &[Request],
    log: LogEnd,
) -> Option<&'static str> {
    let is_rival = |it: &Request| it.term == request.term && it.candidate != request.candidate;
    if request.term < newest {
        Some(OLD)
    } else if votes.iter().any(is_rival) {
        Some(TWICE)
    } else if (request.log.term, request.log.length) < (log.term, log.length) {
        // ログの新しさは、末尾のタームで比べ、同じなら長さで比べる。
        Some(BEHIND)
    } else {
        None
    }
}
