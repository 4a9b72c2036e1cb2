//! 読者の SQL のファイル。初めにテーブルを作る文があり、`-- ACQUIRE` のような見出しの下に、
//! そのリクエストの文が続く。

use std::collections::VecDeque;
use std::fs;
use std::path::Path;

use crate::api::protocol::Request;

/// 見出しになる言葉。
const VERBS: [&str; 7] = ["ACQUIRE", "RENEW", "RELEASE", "READ", "WRITE", "REGISTER", "APPLY"];

/// 見出しで分けた、読者の SQL。
pub(super) struct Script {
    /// 最初の見出しより前にある、テーブルを作る文
    pub(super) schema: String,
    /// 見出しと、その行番号と、そこからのコメントを除いた SQL
    sections: Vec<(String, usize, String)>,
}

/// 判定が一度に実行する単位。どの 2 つの間にも、ほかのセッションが割り込める。
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Statement {
    /// `BEGIN` から、`COMMIT` か `ROLLBACK` までの文
    Inside(String),
    /// トランザクションの外の文。直後の [`Statement::AutoCommit`] までは、コミットしない
    Alone(String),
    /// 自動コミット。文の実行からコミットまでの、本番では一瞬の隙間を、判定が広げられるようにする
    AutoCommit,
}

impl Statement {
    /// コミットで外れるロックを、トランザクションの外で取る `SELECT` か。
    pub(crate) fn locks_in_autocommit(&self) -> bool {
        let Statement::Alone(sql) = self else { return false };
        let sql = sql.split_whitespace().collect::<Vec<_>>().join(" ").to_uppercase();
        let locks = ["FOR UPDATE", "FOR NO KEY UPDATE", "FOR SHARE", "ADVISORY_XACT_LOCK"];
        begins_with(&sql, &["SELECT"]) && locks.iter().any(|it| sql.contains(it))
    }

    /// 読者の書いた SQL。
    pub(crate) fn sql(&self) -> &str {
        match self {
            Statement::Inside(sql) | Statement::Alone(sql) => sql,
            Statement::AutoCommit => "COMMIT",
        }
    }
}

/// `sql` の、コメントでない最初の語。
pub(super) fn first_word(sql: &str) -> &str {
    match sql.trim_start().strip_prefix("/*").and_then(|it| it.split_once("*/")) {
        Some((_, rest)) => first_word(rest),
        None => sql.split_whitespace().next().unwrap_or_default(),
    }
}

/// `sql` が、`keywords` のどれかで始まるか。
pub(super) fn begins_with(sql: &str, keywords: &[&str]) -> bool {
    keywords.iter().any(|keyword| first_word(sql).eq_ignore_ascii_case(keyword))
}

/// `sql` のあとが、トランザクションの外になるか。`ROLLBACK TO` と `AND CHAIN` では、ならない。
fn ends_transaction(sql: &str) -> bool {
    let has = |keyword| sql.split_whitespace().any(|word| word.eq_ignore_ascii_case(keyword));
    let continues = has("TO") || (has("CHAIN") && !has("NO"));
    begins_with(sql, &["COMMIT", "END", "ROLLBACK", "ABORT"]) && !continues
}

/// `sql` に、閉じていない `'` か `$$` があるか。
fn has_open_quote(sql: &str) -> bool {
    ["'", "$$"].into_iter().any(|quote| sql.matches(quote).count() % 2 == 1)
}

/// 読者のファイルの `number` 行目についての文。
pub(super) fn at_line(number: usize, sentence: &str) -> String {
    format!("postgres.sql:{number}: {sentence}")
}

/// `number` 行目から始まる `text` の中の文と、それが始まる行の番号。
fn split(text: &str, mut number: usize) -> Vec<(usize, &str)> {
    let mut statements = Vec::new();
    for piece in text.split(';') {
        if let Some(offset) = piece.lines().position(|line| !line.trim().is_empty()) {
            statements.push((number + offset, piece.trim()));
        }
        number += piece.matches('\n').count();
    }
    statements
}

impl Script {
    /// `path` を読んで、見出しで分ける。エラーは、読者に見せる文である。
    pub(super) fn read(path: &Path) -> Result<Script, String> {
        let text = fs::read_to_string(path)
            .map_err(|error| format!("{} を読めない({error})。", path.display()))?;
        let mut script = Script { schema: String::new(), sections: Vec::new() };
        for (number, line) in (1..).zip(text.lines()) {
            let (code, comment) = line.split_once("--").unwrap_or((line, ""));
            // メタコマンドは、判定と `psql` のやりとりを乱す。`\gset` などは、文の末尾にも書ける。
            if code.trim_start().starts_with('\\') || code.contains("\\g") {
                return Err(at_line(number, "psql のメタコマンドは使えない。SQL だけで書く。"));
            }
            // 見出しは、行頭の `--` に、`VERBS` の 1 語だけが続く行である。
            if code.is_empty() && VERBS.contains(&comment.trim()) {
                script.sections.push((comment.trim().to_owned(), number, String::new()));
            }
            // 見出しの下は、あとで `;` で分けて先頭の語を調べるので、コメントを除いておく。
            match script.sections.last_mut() {
                // `psql` は空の行を捨てるので、行番号がずれないように空白を足す。
                Some((.., sql)) => *sql += &format!("{code} \n"),
                None => script.schema += &format!("{line}\n"),
            }
        }
        Ok(script)
    }

    /// `request` のために実行する文と、それが始まる行の番号。エラーは、読者に見せる文である。
    pub(super) fn statements(
        &self,
        request: Request,
    ) -> Result<VecDeque<(usize, Statement)>, String> {
        // 見出しは、リクエストの行の最初の語と同じである。
        let line = request.to_string();
        let verb = line.split(' ').next().unwrap_or_default();
        let found: Vec<_> = self.sections.iter().filter(|(heading, ..)| heading == verb).collect();
        // 見出しがないのも、同じ見出しが 2 つあるのも、誤りである。
        let [(_, first, text)] = found[..] else {
            return Err(format!("「-- {verb}」だけの行を 1 つ置き、その下に SQL を書く。"));
        };

        // `;` で文に分け、トランザクションの中か外かで種類を決める。
        let mut statements = VecDeque::new();
        let mut is_in_transaction = false;
        for (number, sql) in split(text, *first) {
            // `;` と `--` では文字列の中でも切るので、途中で切れた文は、実行せずに知らせる。
            if has_open_quote(sql) {
                return Err(at_line(
                    number,
                    "この文の引用符が閉じていない。文字列に ; と -- は書けない。\
                     DO ブロックは関数にして、最初の見出しより前で定義する。",
                ));
            }
            is_in_transaction |= begins_with(sql, &["BEGIN", "START"]);
            if is_in_transaction {
                is_in_transaction = !ends_transaction(sql);
                statements.push_back((number, Statement::Inside(sql.to_owned())));
            } else {
                statements.extend([
                    (number, Statement::Alone(sql.to_owned())),
                    (number, Statement::AutoCommit),
                ]);
            }
        }
        if is_in_transaction {
            return Err(at_line(*first, &format!("{verb} の BEGIN に、対応する COMMIT がない。")));
        }
        Ok(statements)
    }
}
