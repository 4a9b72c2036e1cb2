//! キーの有無、起動からの時間、コマンドの組をすべて試す。

use crate::Verdict;
use crate::judge::case;

/// 1 つの Redis。時間の単位はミリ秒。
#[derive(Clone, Copy, Debug)]
pub struct Node {
    /// ロックのキー。再起動すると消える
    pub key: Option<Key>,
    /// 最後に起動した時刻
    pub started: u64,
    /// クライアントが使う、最長の TTL
    pub max_ttl: u64,
}

/// ロックのキー。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    /// 持ち主の乱数
    pub value: u64,
    /// 期限。この時刻には、もう失効している
    pub expiry: u64,
}

/// ノードに届くコマンド。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// 取得する
    Set {
        /// 今から期限までの長さ
        ttl: u64,
    },
    /// 延長する
    Extend {
        /// 今から期限までの長さ
        ttl: u64,
    },
    /// 解放する
    Release,
}

type Answer = fn(&mut Node, Command, u64, u64) -> bool;

/// 持ち主の乱数。
const HOLDER: u64 = 11;
/// 別のバッチの乱数。
const RIVAL: u64 = 22;

// 不合格の文。どれも、その答えを本番で使うと起きることを述べる。
const EARLY: &str =
    "再起動の直後に受理するので、失ったキーの持ち主がいる間に、別のバッチが過半数を取れてしまう。";
const TAKEN: &str = "有効なキーがあるのに取得を受理するので、2 つのバッチが同じ注文を出荷しうる。";
const ZOMBIE: &str =
    "持ち主でないバッチの延長や解放を受理するので、ゾンビが、失効に気づかずに在庫を書き換える。";
const DENIED: &str = "正当なコマンドを拒否するので、過半数がそろわず、夜間バッチが進まない。";
const MISKEPT: &str = "応答とキーの中身が合わないので、持ち主の思っている期限にキーが消えない。";

/// 答えを確かめる。
pub fn check(handle: Answer) -> Verdict {
    let node = Node { key: None, started: 5_000, max_ttl: 10_000 };
    let held = Node { key: Some(Key { value: HOLDER, expiry: 18_000 }), ..node };
    // 起動のあとの待機が終わる時刻 15,000 の前後と、キーの期限 18,000 の前後を試す。
    let empty = [5_000, 9_000, 14_999, 15_000].map(|now| (node, now));
    let locked = [16_000, 17_999, 18_000, 30_000].map(|now| (held, now));
    let commands = [Command::Set { ttl: 3_000 }, Command::Extend { ttl: 3_000 }, Command::Release];
    for (node, now) in [empty, locked].concat() {
        for command in commands {
            judge(handle, node, command, HOLDER, now)?;
            judge(handle, node, command, RIVAL, now)?;
        }
    }
    Ok(())
}

/// コマンドを 1 つ処理させ、受理したかどうかと、そのあとのキーを確かめる。
fn judge(handle: Answer, mut node: Node, command: Command, value: u64, now: u64) -> Verdict {
    // 失効したキーは、残っていても、ないものとして比べる。
    let live = |node: Node| node.key.filter(|key| now < key.expiry);
    let before = live(node);
    // 起動から最長の TTL がたつまでは、どのコマンドも受理してはならない。
    let is_waiting = now - node.started < node.max_ttl;
    let is_holder = before.is_some_and(|key| key.value == value);
    // 受理してよいか、誤って受理したときの害、受理したあとのキー。
    let (is_allowed, harm, after) = match command {
        Command::Set { ttl } => (before.is_none(), TAKEN, Some(Key { value, expiry: now + ttl })),
        Command::Extend { ttl } => (is_holder, ZOMBIE, Some(Key { value, expiry: now + ttl })),
        Command::Release => (is_holder, ZOMBIE, None),
    };

    // 答えに処理させる。
    let mut case = case!(node, command, value, now);
    let accepted = case.ask(|| handle(&mut node, command, value, now))?;
    case.note(format!("そのあとのキー: {:?}", node.key));

    // 受理の誤りを先に調べる。受理の判断が正しければ、キーがそれに合うかを調べる。
    let expected = if accepted { after } else { before };
    match accepted {
        true if is_waiting => case.fail(EARLY),
        true if !is_allowed => case.fail(harm),
        false if is_allowed && !is_waiting => case.fail(DENIED),
        _ if live(node) != expected => case.fail(MISKEPT),
        _ => Ok(()),
    }
}
