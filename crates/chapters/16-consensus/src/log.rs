//! Raft のログと、それを適用して決まるロックの状態。

use model_types::{Client, Holder, Token};
use smallvec::SmallVec;

/// 選挙の通し番号。1 つのタームのリーダーは 1 台までである。
pub type Term = u64;

/// ステートマシンに適用する操作。リーダーが受理したものだけをログに書く。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// 取得
    Grant(Client),
    /// 解放。失効したリースも、リーダーがこれで片づける
    Release(Holder),
    /// 何も変えない。前のタームのエントリをコミットするために書く
    Noop,
}

/// ログの 1 件。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// このエントリを作ったリーダーのターム。複製しても変わらない
    pub term: Term,
    /// 操作
    pub command: Command,
}

/// エントリの列。インデックスは 1 から数える。
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    /// 古い順のエントリ
    pub entries: SmallVec<[Entry; 4]>,
}

impl Log {
    // ANCHOR: holder
    /// ログを先頭から適用したときの持ち主。
    pub fn holder(&self) -> Option<Holder> {
        let mut holder = None;
        for (index, entry) in (1..).zip(&self.entries) {
            match entry.command {
                Command::Grant(client) => {
                    // 取得を書いたインデックスを、トークンにする。
                    holder = Some(Holder { client, token: Token(index) });
                }
                Command::Release(_) => holder = None,
                Command::Noop => {}
            }
        }
        holder
    }
    // ANCHOR_END: holder

    /// `index` のエントリのターム。インデックス 0 では 0、エントリがまだなければ `None`。
    #[must_use]
    pub fn term_at(&self, index: usize) -> Option<Term> {
        let Some(offset) = index.checked_sub(1) else { return Some(0) };
        self.entries.get(offset).map(|entry| entry.term)
    }

    /// 最後のエントリの、タームとインデックス。空のログでは `(0, 0)`。
    #[must_use]
    pub fn last(&self) -> (Term, usize) {
        (self.entries.last().map_or(0, |entry| entry.term), self.entries.len())
    }

    /// 直前のエントリが、リーダーのものと同じか。違えば拒否する。
    pub(crate) fn matches(&self, prev_index: usize, prev_term: Term) -> bool {
        self.term_at(prev_index) == Some(prev_term)
    }

    /// `prev_index` の続きに `entries` を書く。食い違うエントリがあれば、そこから先を捨てる。
    pub(crate) fn merge(&mut self, prev_index: usize, entries: &[Entry]) {
        for (index, entry) in (prev_index + 1..).zip(entries) {
            if self.term_at(index) != Some(entry.term) {
                self.entries.truncate(index - 1);
                self.entries.push(*entry);
            }
        }
    }
}
