//! 1 回の実行の記録と、それが仕様に合うかの判定。
//!
//! 重なったリクエストは、どれかの順で 1 つずつ処理したのと同じ結果になればよい(線形化可能性)。

use std::collections::BTreeMap;

use crate::api::protocol::{Ms, Reply, Request, Role};
use crate::judge::spec::lock::LockSpec;
use crate::judge::spec::store::StoreSpec;
use crate::judge::step_table::{LAST_PROGRAM_STEP, STEPS};

/// 1 つのリクエストと、その応答。
#[derive(Clone, Copy)]
pub struct Entry {
    /// 判定が進めた時間
    pub now: Ms,
    /// 送ったリクエスト
    pub request: Request,
    /// 応答がないか、問わないなら `None`。実行されていても、いなくてもよい
    pub reply: Option<Reply>,
    /// [`History::lines`] の中での、応答の行の位置
    pub line: usize,
}

/// 1 回の実行の、時系列と応答。
#[derive(Default)]
pub struct History {
    /// 読者に見せる時系列
    pub lines: Vec<String>,
    /// 何とも重ねなかったリクエストの行の位置と、そこで実行した文の行
    pub statements: BTreeMap<usize, Vec<String>>,
    /// 何とも重ねずに試しているリクエストの、行の位置。その前は準備で、あとは結果の確認である
    pub subject: Option<usize>,
    /// 応答の順に並ぶ。ただし、割り込まれたリクエストは除く
    pub entries: Vec<Entry>,
    /// 割り込まれたリクエストと、それを `entries` に差し込める位置
    pub interrupted: Option<(Entry, Vec<usize>)>,
    /// ロックを待った側がコミットする前の `READ`。どちらのリクエストとも重なっている
    pub witness: Option<Entry>,
    /// 割り込みの間に実行した文。大文字にしてある
    pub executed: String,
    /// トランザクションの外の `SELECT` で、ロックを取ったか
    pub locks_in_autocommit: bool,
}

impl History {
    /// どの順でも仕様に合わなければ、いちばん先まで合う順で外れたところを指して、時系列を返す。
    ///
    /// # Errors
    ///
    /// 読者に見せる時系列。
    pub fn check(&self, ttl: Ms) -> Result<(), String> {
        // 仕様に合う順が 1 つでもあれば、合格である。
        let mut flaws = Vec::new();
        for entries in self.serializations() {
            let Some(flaw) = first_flaw(&entries, ttl) else { return Ok(()) };
            flaws.push(flaw);
        }

        // いちばん先まで合った順だけを残す。同じ行を指すものが続けば、1 つにまとめる。
        let furthest = flaws.iter().map(|flaw| flaw.matched).max();
        flaws.retain(|flaw| Some(flaw.matched) == furthest);
        flaws.dedup_by_key(|flaw| flaw.line);
        // どちらの応答が誤りなのかは、どちらが先だと考えるかで変わることがある。
        // 順は、割り込まれた側(セッション 1)を先に置くものから並んでいる。
        if let [first, .., last] = &mut flaws[..] {
            first.sentence.insert_str(0, "1 が先だとすると、");
            last.sentence.insert_str(0, "2 が先だとすると、");
        }

        let notes = flaws.into_iter().map(|flaw| (flaw.line, flaw.sentence)).collect();
        let mut report = self.report(notes);
        if self.interrupted.is_some() {
            report += "\n行頭の 1 と 2 はセッションである。\
                \n1 つずつ処理したのなら、どの順でもこの結果にはならない。\n";
        }
        if self.interrupted.is_some() && self.locks_in_autocommit {
            report += "BEGIN の外の SELECT で取ったロックは、自動コミットですぐに外れる。\
                \n書き終えるまでを、BEGIN と COMMIT で囲む。\n";
        }
        Err(report)
    }

    /// `notes` の行に矢印と文をつけた時系列。重なったリクエストが終わるところまでは見せる。
    pub(super) fn report(&self, notes: BTreeMap<usize, String>) -> String {
        // 見せるのは、矢印の行と、割り込まれたリクエストの応答の行のうち、最後のものまでである。
        let overlap_end = self.interrupted.iter().map(|(entry, _)| &entry.line);
        // どちらもないのは `notes` が空のときだけで、そのときは先頭の行だけを見せる。
        let last_line = notes.keys().chain(overlap_end).max().unwrap_or(&0);
        let mut text = String::new();
        for (index, line) in self.lines.iter().enumerate().take(last_line + 1) {
            text += &format!("{line}\n");
            if let Some(sentence) = notes.get(&index) {
                text += &format!("   ↑ {sentence}\n");
            }
            // 1 画面に収めるため、文を見せるのは、原因でありそうなリクエストだけにする。
            let is_suspect_setup = index == 0 && self.subject >= Some(*last_line);
            if is_suspect_setup || self.subject == Some(index) || notes.contains_key(&index) {
                for statement in self.statements.get(&index).into_iter().flatten() {
                    text += &format!("     {statement}\n");
                }
            }
        }
        text
    }

    /// 1 つずつ処理したとみなせる、すべての順。
    fn serializations(&self) -> Vec<Vec<Entry>> {
        let Some((entry, positions)) = &self.interrupted else {
            return vec![self.entries.clone()];
        };
        let insert = |all: &[Entry], at, new: &[Entry]| [&all[..at], new, &all[at..]].concat();
        let mut orders = Vec::new();
        for &at in positions {
            let entries = insert(&self.entries, at, &[*entry]);
            let places = positions[0]..=positions[0] + positions.len();
            orders.extend(places.map(|at| insert(&entries, at, self.witness.as_slice())));
        }
        orders
    }
}

/// 仕様から外れた応答。
struct Flaw {
    /// その前に、仕様に合っていた応答の数
    matched: usize,
    /// [`History::lines`] の中での、応答の行の位置
    line: usize,
    /// どう外れたかを述べる文
    sentence: String,
}

/// `entries` の順に処理したとして、初めて仕様から外れる応答。
fn first_flaw(entries: &[Entry], ttl: Ms) -> Option<Flaw> {
    let rules = STEPS[LAST_PROGRAM_STEP - 1].rules;
    let mut lock = LockSpec::new(rules, ttl);
    let mut store = StoreSpec::new(rules);
    for (matched, &Entry { now, request, reply, line }) in entries.iter().enumerate() {
        let check = match request.role() {
            // 応答のないリースの操作は、ロールバックされたものとする。
            Role::Lock if reply.is_none() => continue,
            Role::Lock => lock.observe(now, request, reply),
            Role::Store => store.observe(request, reply),
        };
        if let Err(sentence) = check {
            let sentence = sentence + &order_remark(&entries[..=matched], &store);
            return Some(Flaw { matched, line, sentence });
        }
    }
    None
}

/// `entries` の最後で読んだ在庫の誤りが、直前の `APPLY` のせいなら、それを述べる文。
fn order_remark(entries: &[Entry], store: &StoreSpec) -> String {
    let [.., write, read] = entries else { return String::new() };
    let (Request::Apply { value, order, .. }, Some(Reply::Ok), Some(Reply::Value(found))) =
        (write.request, write.reply, read.reply)
    else {
        return String::new();
    };
    match (found == value, store.may_hold(value)) {
        (true, false) => format!("\n     OK と答えてあった注文 {order} を、もう一度反映している。"),
        (false, true) => {
            format!("\n     未反映の注文 {order} に OK と答えたが、読んだ在庫に入っていない。")
        }
        _ => String::new(),
    }
}

/// `race` と重なった `request` への `reply` のうち、正しさを問うもの。
/// 問わない応答は `None` にして、応答がなかったのと同じに扱う。
pub fn reply_to_check(request: Request, reply: Reply, race: &[Request]) -> Option<Reply> {
    // トークンのないリクエスト(`None`)は、どのトークンも追い越さない。
    let is_superseded = |token| race.iter().any(|other| other.token() > Some(token));
    match (request, reply) {
        // 競合したら、待たずにあきらめてもよい。ほかの持ち主を知らせる `BUSY` も、同じに扱う。
        (_, Reply::Refused) if request.role() == Role::Lock => None,
        (Request::Acquire { name }, Reply::Busy { holder, .. }) if holder != name => None,
        // 追い越された登録が何を読んでも、その値では書けない。
        (Request::Register { token }, _) if is_superseded(token) => None,
        _ => Some(reply),
    }
}
