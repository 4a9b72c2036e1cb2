//! 原稿から、2 つの表と、それぞれの行き先に書かれた対策を読む。

use anyhow::{Context as _, Result};

use crate::work::{Answer, NEEDS, QUESTIONS, SCOPE, Work};

/// 対策と、それが効くための条件。
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Defence {
    Lease,
    Token,
    Register,
    EpochInDatabase,
    Version,
    RowLock,
    LockEveryRowRead,
    PeriodicSync,
    NoExpiry,
    RecordBeforeSending,
    Human,
    KeyFromOrder,
    Unique,
    RecordWithResult,
    EveryWriter,
    SyncReplica,
}

/// 原稿が対策を勧める言い回し。原稿を言い換えたら、ここも直す。
pub(crate) const PHRASES: [(&str, &[Defence]); 20] = [
    ("`SET NX PX` のリース", &[Defence::Lease]),
    ("同じデータベースに[リース]", &[Defence::Lease]),
    ("書くときに比べる", &[Defence::Token]),
    ("読む前にトークンを登録", &[Defence::Register]),
    ("エポックをデータベースで発行する", &[Defence::EpochInDatabase]),
    ("読んだときのバージョンを条件にする", &[Defence::Version]),
    ("複数のスレッドも書くなら、バージョンも条件にする", &[Defence::Version]),
    // 1 つの UPDATE は、行ロックの中で読んで書く。
    ("条件を入れた 1 つの `UPDATE`", &[Defence::RowLock]),
    ("行をロックして", &[Defence::RowLock]),
    ("`SKIP LOCKED`", &[Defence::RowLock]),
    ("判断に使う行をすべて `FOR UPDATE` で読み", &[Defence::RowLock, Defence::LockEveryRowRead]),
    ("変更がなくても定期的に送る", &[Defence::PeriodicSync]),
    ("[期限のないロック]", &[Defence::NoExpiry]),
    ("送る前に ID を一意制約のあるテーブルに記録", &[Defence::RecordBeforeSending]),
    ("人が相手の記録を確かめて", &[Defence::Human]),
    ("べき等キーとして添え", &[Defence::KeyFromOrder]),
    ("一意制約をつけて", &[Defence::Unique]),
    ("同じトランザクションで記録する", &[Defence::RecordWithResult]),
    ("同じ方式にそろえる", &[Defence::EveryWriter]),
    ("レプリケーションを同期にする", &[Defence::SyncReplica]),
];

/// 表の 1 行。
struct Row<'a> {
    /// 左の列の文
    reason: &'static str,
    answer: Answer,
    /// 行の全体
    line: &'a str,
}

/// 読者が行き着いた行と、そこで勧められる対策。
pub(crate) struct Advice {
    pub reason: &'static str,
    pub defences: Vec<Defence>,
}

/// 原稿に書かれた選び方。
pub(crate) struct Chooser<'a> {
    page: &'a str,
    needs: Vec<Row<'a>>,
    questions: Vec<Row<'a>>,
}

impl<'a> Chooser<'a> {
    pub(crate) fn read(page: &'a str) -> Result<Chooser<'a>> {
        let needs = rows(section(page, "needs"), &NEEDS)?;
        let questions = rows(section(page, "choose"), &QUESTIONS)?;
        Ok(Chooser { page, needs, questions })
    }

    /// すべての行の、左の列の文。
    pub(crate) fn reasons(&self) -> impl Iterator<Item = &'static str> {
        self.needs.iter().chain(&self.questions).map(|row| row.reason)
    }

    /// `work` の読者が行き着きうる先。表に自分の行を見つける人も、見落として問いに進む人もいる。
    pub(crate) fn advise(&self, work: &Work) -> Vec<Advice> {
        let (scope, is_in_scope) = SCOPE;
        let may_use_needs = is_in_scope(work) || !section(self.page, "needs").contains(scope);
        let needs = self.needs.iter().filter(|row| may_use_needs && (row.answer)(work));
        needs.chain(self.first_yes(work)).map(|row| self.advice(row, work)).collect()
    }

    fn first_yes(&self, work: &Work) -> Option<&Row<'a>> {
        self.questions.iter().find(|row| (row.answer)(work))
    }

    /// `row` と、そのリンクの先、共通の対策の節に書かれている対策。
    fn advice(&self, row: &Row, work: &Work) -> Advice {
        let text = self.follow(row, work) + section(self.page, "always");
        let given = PHRASES.iter().filter(|(phrase, _)| text.contains(phrase));
        let defences = given.flat_map(|(_, defences)| defences.iter().copied()).collect();
        Advice { reason: row.reason, defences }
    }

    /// `row` と、それがリンクする節の文。問いへのリンクなら、問いに答えて進む。
    fn follow(&self, row: &Row, work: &Work) -> String {
        let link = row.line.split_once("](#").and_then(|(_, rest)| rest.split_once(')'));
        let linked = match link {
            Some(("choose", _)) => self.first_yes(work).map(|row| self.follow(row, work)),
            Some((anchor, _)) => Some(section(self.page, anchor).to_owned()),
            None => None,
        };
        format!("{}{}", row.line, linked.unwrap_or_default())
    }
}

/// `{#anchor}` の見出しから、次の見出しまで。その見出しがなければ空である。
pub(crate) fn section<'a>(page: &'a str, anchor: &str) -> &'a str {
    let rest = page.split_once(&format!("{{#{anchor}}}")).map_or("", |(_, rest)| rest);
    rest.split_once("\n#").map_or(rest, |(body, _)| body)
}

/// `section` の表の行。答え方が `known` にない行は、試していない問いなのでエラーにする。
fn rows<'a>(section: &'a str, known: &[(&'static str, Answer)]) -> Result<Vec<Row<'a>>> {
    let mut rows = Vec::new();
    for line in table_rows(section) {
        let (left, _) = line.split_once(" | ").context("列が 1 つしかない")?;
        let found = known.iter().find(|(reason, _)| *reason == bare(left));
        let &(reason, answer) =
            found.with_context(|| format!("「{left}」への答え方を、work.rs に書く"))?;
        rows.push(Row { reason, answer, line });
    }
    Ok(rows)
}

/// `section` にある表の、見出しを除いた行。
pub(crate) fn table_rows(section: &str) -> impl Iterator<Item = &str> {
    let bodies = section.split("|---|\n").skip(1);
    bodies.flat_map(|body| body.lines().map_while(|line| line.strip_prefix("| ")))
}

/// 左の列から、問いの番号とリンクの記法を除いた文。
fn bare(cell: &str) -> &str {
    let text = cell.split_once(". ").map_or(cell, |(_, text)| text);
    let text = text.trim_start_matches('[');
    text.split_once("](").map_or(text, |(text, _)| text)
}
