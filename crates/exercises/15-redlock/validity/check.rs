//! 4 つまでの応答の列をすべて試し、有効時間は 0 の前後を試す。

use crate::Verdict;
use crate::judge::{case, sequences};

/// 1 回の取得。時間の単位はミリ秒。
#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    /// `SET` を送ったノードの数
    pub nodes: usize,
    /// キーの TTL
    pub ttl: u64,
    /// 応答を集めるのにかかった時間
    pub elapsed: u64,
    /// ドリフトに備えるマージン
    pub drift: u64,
}

/// 届いた応答。
#[derive(Clone, Copy, Debug)]
pub struct Reply {
    /// 応答したノードの番号
    pub node: usize,
    /// 応答の中身
    pub status: Status,
}

/// `SET` の結果。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// キーを書いた
    Yes,
    /// すでにキーがあった
    No,
    /// エラーが返った
    Error,
    /// タイムアウトした
    Timeout,
}

type Answer = fn(&Attempt, &[Reply]) -> Option<u64>;

// 不合格の文。誤った答えを本番で使うと起きることを述べる。
const MINORITY: &str =
    "過半数に届かないまま処理を始めるので、残りのノードで取得したバッチと、同じ注文を出荷する。";
const LONG: &str =
    "残っていない時間を有効とみなすので、キーが失効したあとも在庫を書き換えてしまう。";
const WASTED: &str = "まだ使えるロックをあきらめるので、処理できたはずの注文が朝まで残る。";

/// 答えを確かめる。
pub fn check(validity: Answer) -> Verdict {
    use Status::*;
    let attempt = Attempt { nodes: 3, ttl: 10_000, elapsed: 300, drift: 102 };
    // 同じノードの応答が重なる列も含めて、4 つまでの応答を並べる。
    let choices = [(0, Yes), (1, Yes), (2, Yes), (0, No), (1, Timeout), (2, Error)];
    for replies in sequences(&choices.map(|(node, status)| Reply { node, status }), 4) {
        for nodes in [3, 4, 5] {
            judge(validity, Attempt { nodes, ..attempt }, &replies)?;
        }
    }

    // ノードの数の両端で、過半数の境目を試す。
    for (nodes, agreed) in [(1, 1), (2, 1), (100, 50), (100, 51)] {
        let replies: Vec<Reply> = (0..agreed).map(|node| Reply { node, status: Yes }).collect();
        // 9,898 は TTL からマージンを引いた値で、ここで有効時間がちょうど 0 になる。
        for elapsed in [0, 9_897, 9_898, 9_899, 60_000] {
            judge(validity, Attempt { nodes, elapsed, ..attempt }, &replies)?;
        }
    }
    Ok(())
}

/// 1 回の取得を判定させ、過半数と有効時間の両方を確かめる。
fn judge(validity: Answer, attempt: Attempt, replies: &[Reply]) -> Verdict {
    // 同じノードの応答が重なっても 1 つと数えるために、応答ではなくノードを数える。
    let agrees =
        |&node: &usize| replies.iter().any(|it| (it.node, it.status) == (node, Status::Yes));
    let has_majority = 2 * (0..attempt.nodes).filter(agrees).count() > attempt.nodes;
    let left = attempt.ttl.saturating_sub(attempt.elapsed + attempt.drift);

    let mut case = case!(attempt, replies);
    match case.ask(|| validity(&attempt, replies))? {
        Some(_) if !has_majority => case.fail(MINORITY),
        // 有効時間が残っていなければ、`Some(0)` も誤りである。
        Some(given) if given > left || left == 0 => case.fail(LONG),
        // `None` は、有効時間を 0 と答えたものとして比べる。
        given if has_majority && given.unwrap_or(0) < left => case.fail(WASTED),
        _ => Ok(()),
    }
}
