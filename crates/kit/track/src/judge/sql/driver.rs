//! 2 つのセッションを 1 文ずつ進め、起きたことを記録する。
//!
//! セッションの添字は 0 と 1 だが、読者に見せる時系列では、1 と 2 と書く。

use std::path::Path;
use std::time::{Duration, Instant};

use super::history::{Entry, History, reply_to_check};
use crate::api::protocol::{Ms, Reply, Request, Role};
use crate::engine::seconds;
use crate::process::postgres::{Answer, Database, PATIENCE, STUCK, Session, Statement};

/// 混んだマシンでも、確かめている間には切れないリース期間。
/// 時間の経過は、`expires_at` を縮めて作る。
pub(super) const TTL: Ms = 600_000;
/// 1 回の実行のうちに、本当に過ぎてよい時間。`BUSY` の残りは、これを単位に切り上げて記録する。
const SLACK: Ms = 30_000;

/// 待たされている文に、結果の代わりに添える言葉。
const WAITS: &str = "(ロックを待つ)";
/// 時系列に見せる SQL の文字数。
const SQL_WIDTH: usize = 50;
/// 読んだ行をロックする句。
const ROW_LOCKS: [&str; 3] = ["FOR UPDATE", "FOR NO KEY UPDATE", "FOR SHARE"];

/// 途中で止める側のセッションの添字。
const STALLED: usize = 0;
/// 割り込む側のセッションの添字。
const RIVAL: usize = 1;

/// エラーは、読者に見せる文か、時系列である。
pub(super) type Result<T = (), E = String> = std::result::Result<T, E>;

/// 使い捨ての PostgreSQL への接続と、いまの実行の記録。
pub(super) struct Driver {
    database: Database,
    /// 判定が自分の SQL を送る接続
    pub(super) admin: Session,
    /// 読者の SQL を実行する接続。添字は [`STALLED`] と [`RIVAL`]
    sessions: [Session; 2],
    /// 判定が進めた時間
    now: Ms,
    /// いまの実行を始めた、本当の時刻
    started: Instant,
    /// いまの実行の記録。[`Driver::reset`] で空になる
    pub(super) history: History,
}

impl Driver {
    /// PostgreSQL を起動して、`script` のテーブルを作り、接続を開く。
    pub(super) fn launch(script: &Path) -> Result<Driver> {
        let database = Database::launch(script, TTL)?;
        let admin = database.connect()?;
        let sessions = [database.connect()?, database.connect()?];
        Ok(Driver {
            database,
            admin,
            sessions,
            now: 0,
            started: Instant::now(),
            history: History::default(),
        })
    }

    /// 空のテーブルから、次の実行を始める。
    pub(super) fn reset(&mut self) -> Result {
        self.now = 0;
        self.started = Instant::now();
        self.history = History::default();
        self.database.reset(&mut self.admin)
    }

    /// ここまでの応答を、仕様に照らす。
    pub(super) fn check(&self) -> Result {
        self.history.check(TTL)
    }

    /// ここまでの時系列の最後の行を指す、不合格の報告。
    pub(super) fn blame(&self, sentence: &str) -> String {
        let last = self.history.lines.len().saturating_sub(1);
        self.history.report([(last, sentence.to_owned())].into())
    }

    /// 時系列に 1 行を足す。
    pub(super) fn note(&mut self, line: String) {
        self.history.lines.push(line);
    }

    /// 何とも重ねずに、`request` を処理させる。
    pub(super) fn ask(&mut self, request: Request) -> Result<Reply> {
        // コネクションプールと同じく、続きが同じ接続に届くとは限らない。貸すたびに替える。
        let is_grant = |entry: &&Entry| matches!(entry.reply, Some(Reply::Granted { .. }));
        let grants = self.history.entries.iter().filter(is_grant).count();
        let session = &mut self.sessions[grants % 2];
        self.database.begin(session, request)?;
        let mut lines = Vec::new();
        while let Some(statement) = session.next_statement().cloned() {
            let answer = session.step(PATIENCE).ok_or_else(|| format!("{request}: {STUCK}"))?;
            if statement != Statement::AutoCommit {
                lines.push(show(&statement, Some(&answer)));
            }
        }
        let outcome = session.finish().map(|reply| round_up(reply, self.started));
        self.history.statements.insert(self.history.lines.len(), lines);
        self.note(format!("   {}", exchange(request, &outcome)));
        let reply = outcome.map_err(|sentence| self.blame(&sentence))?;
        self.record(request, Some(reply));
        Ok(reply)
    }

    /// [`Driver::ask`] と同じだが、この実行が不合格になれば、`request` の文を見せる。
    pub(super) fn examine(&mut self, request: Request) -> Result<Reply> {
        self.history.subject = Some(self.history.lines.len());
        self.ask(request)
    }

    /// 止めてある `request` の続きを実行する。貸したなら、答えた残りを丸めずに返す。
    pub(super) fn resume(&mut self, request: Request) -> Result<Option<Ms>> {
        self.interleave(request, &[])?;
        let Ok(Reply::Granted { left, .. }) = self.sessions[STALLED].finish() else {
            return Ok(None);
        };
        Ok(Some(left))
    }

    /// `duration` がたったことにする。本当には待たず、期限のほうを早める。
    pub(super) fn wait(&mut self, duration: Ms) -> Result {
        self.now += duration;
        self.note(format!("   ({} 秒たつ)", seconds(duration)));
        let sql = format!("UPDATE leases SET expires_at = expires_at - INTERVAL '{duration} ms'");
        self.admin.run(&sql)?;
        Ok(())
    }

    /// PostgreSQL をクラッシュさせて起動し直し、すべての接続を張り直す。
    pub(super) fn restart(&mut self) -> Result {
        self.note("   (PostgreSQL がクラッシュし、再起動する)".to_owned());
        self.database.restart()?;
        self.admin = self.database.connect()?;
        self.sessions = [self.database.connect()?, self.database.connect()?];
        Ok(())
    }

    /// 1 つ目のセッションで、`request` を `count` 文だけ実行する。
    /// ロックを待たされたら、そこで止める。まだ続きがあるかを返す。
    pub(super) fn stall_after(&mut self, request: Request, count: usize) -> Result<bool> {
        self.begin(STALLED, request)?;
        for _ in 0..count {
            let has_advanced = self.advance(STALLED)?;
            if !has_advanced {
                break;
            }
        }
        Ok(self.sessions[STALLED].next_statement().is_some())
    }

    /// 始めてある `request` の接続を切る。
    /// 本当には切らず、コミットしていない変更とセッションの状態を捨てて、同じ結果にする。
    pub(super) fn cut(&mut self, request: Request) -> Result {
        self.sessions[STALLED].return_to_pool();
        self.note("1  (接続が切れる)".to_owned());
        self.record(request, None);
        Ok(())
    }

    /// 始めてある `request` に、2 つ目のセッションの `rivals` を割り込ませる。
    pub(super) fn interleave(&mut self, request: Request, rivals: &[Request]) -> Result {
        let race = [rivals, &[request]].concat();
        // 止めてあるリクエストは、割り込んだどのリクエストの前後で効いたことにしてもよい。
        let mut positions = vec![self.history.entries.len()];
        for &rival in rivals {
            self.begin(RIVAL, rival)?;
            let mut was_blocked = false;
            while self.sessions[RIVAL].next_statement().is_some() {
                // 割り込んだ側がロックを待たされている間だけ、止めてある側を進める。
                // どちらも待たされていれば、PostgreSQL がデッドロックを見つけて、
                // 片方をエラーにする。
                let has_advanced = self.advance(RIVAL)?;
                if !has_advanced {
                    self.advance(STALLED)?;
                } else if was_blocked && request.role() == Role::Store {
                    self.witness()?;
                }
                was_blocked = !has_advanced;
            }
            let reply = self.conclude(RIVAL, rival)?;
            let to_check = reply.and_then(|reply| reply_to_check(rival, reply, &race));
            self.record(rival, to_check);
            positions.push(self.history.entries.len());
        }

        // 割り込みが済んでから、止めてあったリクエストの残りを実行する。
        let reply = self.conclude(STALLED, request)?;
        let to_check = reply.and_then(|reply| reply_to_check(request, reply, &race));
        // この応答は順序が決まらないので、`entries` には入れない。
        self.history.interrupted = Some((self.entry(request, to_check), positions));
        Ok(())
    }

    /// 待たされていた側がコミットする前に、在庫を読む。
    /// 読まないと、同じ注文を 2 回書いても、あとのほうだけを書いたのと見分けられない。
    fn witness(&mut self) -> Result {
        self.database.begin(&mut self.admin, Request::Read)?;
        let outcome = self.admin.finish();
        self.note(format!("   {}(2 のコミットの前)", exchange(Request::Read, &outcome)));
        self.history.witness = Some(self.entry(Request::Read, outcome.ok()));
        Ok(())
    }

    /// `index` のセッションのリクエストを最後まで進める。
    /// 競合すればエラーで終わってもよいので、エラーは原因によらず、応答がないのと同じに扱う。
    fn conclude(&mut self, index: usize, request: Request) -> Result<Option<Reply>> {
        while self.sessions[index].next_statement().is_some() {
            self.advance(index)?;
        }
        let outcome = self.sessions[index].finish().map(|reply| round_up(reply, self.started));
        self.note(format!("{}  {}", index + 1, exchange(request, &outcome)));
        Ok(outcome.ok())
    }

    /// `index` のセッションで `request` の処理を始め、そのことを時系列に書く。
    fn begin(&mut self, index: usize, request: Request) -> Result {
        self.note(format!("{}  {request}", index + 1));
        self.database.begin(&mut self.sessions[index], request)
    }

    /// `index` のセッションを 1 文進める。
    /// 文が残っていないか、ロックを待たされていれば、`false` を返す。
    fn advance(&mut self, index: usize) -> Result<bool> {
        let Some(statement) = self.sessions[index].next_statement().cloned() else {
            return Ok(false);
        };
        self.history.locks_in_autocommit |= statement.locks_in_autocommit();
        self.history.executed += &statement.sql().to_uppercase();
        let blocked_query =
            format!("SELECT pg_blocking_pids({}) <> '{{}}'", self.sessions[index].pid);
        let started = Instant::now();
        while started.elapsed() < PATIENCE {
            if let Some(answer) = self.sessions[index].step(Duration::from_millis(1)) {
                self.narrate(index, &statement, Some(&answer));
                return Ok(true);
            }
            // 答えがなければ、ロックを待っているかを調べる。PostgreSQL は、真を t と返す。
            if self.admin.run(&blocked_query)? == "t" {
                self.narrate(index, &statement, None);
                return Ok(false);
            }
        }
        Err(self.blame(STUCK))
    }

    /// `index` のセッションの `statement` と、その結果を、時系列に書く。
    fn narrate(&mut self, index: usize, statement: &Statement, answer: Option<&Answer>) {
        let session = index + 1;
        // 直前の行が待たされている文なら、相手はこのセッションのロックを待っている。
        let is_awaited = self.history.lines.last().is_some_and(|line| line.ends_with(WAITS));
        let line = match statement {
            // 自動コミットは、相手がそれを待っていたときだけ見せる。
            Statement::AutoCommit if !is_awaited => return,
            Statement::AutoCommit => format!("{session}    (自動コミット)"),
            _ => format!("{session}    {}", show(statement, answer)),
        };
        // 待たされている文は何度も様子を見るが、記録は 1 回にする。
        if answer.is_some() || !self.history.lines.contains(&line) {
            self.note(line);
        }
    }

    /// 応答を控える。
    fn record(&mut self, request: Request, reply: Option<Reply>) {
        self.history.entries.push(self.entry(request, reply));
    }

    /// 時系列の最後の行が、その応答の行でなければならない。
    fn entry(&self, request: Request, reply: Option<Reply>) -> Entry {
        Entry { now: self.now, request, reply, line: self.history.lines.len() - 1 }
    }
}

/// `BUSY` の残りを [`SLACK`] の単位に切り上げて、本当に過ぎた時間の分を戻す。
///
/// `now()` を使う SQL は、残りを少し長く答えることがある。
/// それは別に調べるので、ここでは 1 秒を引いてから切り上げ、1 秒までの超過を許す。
/// 正しい残りは [`TTL`] かその半分に近いので、4 分の 1 以下の残りは、丸めずにそのまま見せる。
///
/// `GRANTED` の残りを期限から求める SQL のために、`started` から本当に過ぎた時間までの不足も戻す。
fn round_up(reply: Reply, started: Instant) -> Reply {
    match reply {
        Reply::Granted { token, left }
            if left < TTL && Duration::from_millis(TTL - left) <= started.elapsed() =>
        {
            Reply::Granted { token, left: TTL }
        }
        Reply::Busy { holder, token, left } if left > TTL / 4 => {
            Reply::Busy { holder, token, left: (left - 1_000).next_multiple_of(SLACK) }
        }
        _ => reply,
    }
}

/// リクエストと応答を、時系列の 1 行にする。
fn exchange(request: Request, outcome: &Result<Reply>) -> String {
    let request = request.to_string();
    match outcome {
        Ok(reply) => format!("{request:18} → {reply}"),
        Err(_) => format!("{request:18} (応答がない)"),
    }
}

/// `statement` を 1 行に切り詰めて、その結果 `answer` を添える。待たされている文では、`None` である。
fn show(statement: &Statement, answer: Option<&Answer>) -> String {
    let result = answer.map_or(WAITS.to_owned(), describe);
    let is_empty = answer.is_some_and(|it| it.count == "0" && it.error.is_none());
    let mut sql = statement.sql().split_whitespace().collect::<Vec<_>>().join(" ");
    let (clause, remark) = decisive_clause(&sql.to_uppercase()).unwrap_or_default();
    if sql.chars().count() > SQL_WIDTH {
        sql = format!("{sql:.kept$}…{clause}", kept = SQL_WIDTH - 1 - clause.chars().count());
    }
    // BEGIN や COMMIT のような 1 語の文には、失敗しないかぎり、見せる結果がない。
    if !sql.contains(' ') && is_empty {
        return sql;
    }
    let remark = if is_empty { remark } else { "" };
    format!("{sql:SQL_WIDTH$}  {result}{remark}")
}

/// 競合の結果を左右するので切り詰めても残す句と、`sql` が 0 行で終わったときに添える文。
fn decisive_clause(sql: &str) -> Option<(&'static str, &'static str)> {
    if sql.starts_with("INSERT INTO ORDERS") && sql.contains("DO NOTHING") {
        return Some((
            "DO NOTHING",
            "\n     (注文が重複してもエラーにならず、ロールバックされない)",
        ));
    }
    if sql.starts_with("UPDATE") && sql.contains("EXISTS") {
        return Some(("EXISTS (…)", ""));
    }
    let lock = ROW_LOCKS.into_iter().find(|it| sql.starts_with("SELECT") && sql.contains(it))?;
    Some((lock, "\n     (初めから WHERE に合わない行は、ロックされない)"))
}

/// 1 文の結果を、時系列に添える言葉にする。
fn describe(answer: &Answer) -> String {
    if let Some(error) = &answer.error {
        return format!("エラー: {error}");
    }
    let count = format!("{} 行", answer.count);
    if !answer.skipped.is_empty() {
        let skipped = answer.skipped.join("、");
        return format!("{count}\n     (ここで応答したので、残りの {skipped} は実行しない)");
    }
    match answer.rows.iter().find(|row| is_malformed_reply(row)) {
        Some(row) => {
            format!("{count}\n     (「{row}」は応答の形でない。値の個数と、整数かを確かめる)")
        }
        None => count,
    }
}

/// `row` が、応答の言葉で始まるのに、応答として読めないか。
fn is_malformed_reply(row: &str) -> bool {
    let words = ["GRANTED", "BUSY", "REFUSED", "OK", "VALUE", "STALE"];
    words.iter().any(|word| row.starts_with(word)) && row.parse::<Reply>().is_err()
}
