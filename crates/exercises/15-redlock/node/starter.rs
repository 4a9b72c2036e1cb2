//! 演習: 再起動しても安全なノードを書く
//!
//! `handle` は、夜間バッチから乱数 `value` とともに届いたコマンドを処理する。
//! 受理したら `true` を返す。拒否するときは `false` を返し、失効していないキーは変更しない。
//!
//! - `Set` は、キーがないときだけ、期限が今から `ttl` 後のキーを書く。
//!   キーがあれば、乱数が同じでも拒否する。
//! - `Extend` は期限を今から `ttl` 後に設定し直し、`Release` はキーを消す。
//!   どちらも、乱数が一致するときに限る。
//! - 期限に達したキーは、ないものとみなす。
//! - 再起動すると `key` は消え、`started` がその時刻になる。初めての起動も同じように扱う。
//!   `started` から `max_ttl` が経過するまではすべてを拒否し、ちょうど経過した時刻から受け付ける。
//! - `ttl` は 1 から `max_ttl` までである。
//! - 時間の単位はミリ秒で、どの値も 2 の 62 乗を超えない。`now` は戻らない。
//!
//! ```text
//! struct Node { key: Option<Key>, started: u64, max_ttl: u64 }
//! struct Key { value: u64, expiry: u64 }
//! enum Command { Set { ttl: u64 }, Extend { ttl: u64 }, Release }
//! ```

use exercises::Verdict;
use exercises::checks::redlock_node::*;

fn handle(node: &mut Node, command: Command, value: u64, now: u64) -> bool {
    // 期限の過ぎたキーは、先に捨てる。
    node.key = node.key.filter(|key| now <= key.expiry);
    match command {
        Command::Set { .. } if node.key.is_some() => false,
        Command::Set { ttl } | Command::Extend { ttl } => {
            node.key = Some(Key { value, expiry: now + ttl });
            true
        }
        Command::Release => node.key.take().is_some(),
    }
}

pub fn main() -> Verdict {
    check(handle)
}
