//! レシピ 5 の契約を確かめる。
//!
//! 1. ロックを持つ実行があれば、あとの実行はジョブを始めずに、終了コード 0 で終わる。
//! 2. ジョブの SQL は重ならない。ロックを失った実行が、0 で終わることはない。
//! 3. ロックは、接続と一緒に外れる。
//! 4. ロックを持っているだけなら、VACUUM を妨げない。
//!
//! ジョブは Enter を押すまで終わらないので、その長さはテストが決められる。

use anyhow::{Context as _, Result, ensure};
use chart::Status;
use harness::sandbox::Trap;
use rustix::process::{Signal, kill_process};

use crate::everyday::schema;
use crate::program::{DATABASE, Language, Program, Request, Run};
use crate::server::{Database, Server};
use crate::sweep::promise;
use crate::{Row, pin};

/// A がジョブを実行している間に起動した B と、A の結末。
#[derive(Debug, PartialEq)]
struct Outcome {
    b: Second,
    has_a_succeeded: bool,
}

/// あとから起動した B がしたこと。
#[derive(Clone, Copy, Debug, PartialEq)]
enum Second {
    Skips,
    Fails,
    Follows,
    Overlaps,
}

/// レシピ 5 を試すサーバー。
pub(crate) struct Hosts {
    server: Server,
    pub program: Program,
}

/// すべての場面を試し、どの言語でも同じ表になることを確かめる。
pub(crate) fn check(language: Language) -> Result<()> {
    let mut hosts = Hosts::open(Program::build("exclusive", language)?)?;
    let killed = hosts.signal(Signal::KILL)?;
    ensure!(hosts.signal(Signal::TERM)? == killed, "SIGTERM の結末が、SIGKILL と違う");
    let rows = vec![
        row("ジョブが長引く", hosts.no_fault()?),
        row("A が SIGTERM や SIGKILL で終わる", killed),
        row("A が応答しなくなり、接続は残る", hosts.silence()?),
        row("データベースが落ちる", hosts.outage()?),
        row("A の知らないうちに、接続が消える", hosts.failover()?),
    ];
    ensure!(hosts.timed_out()? == hosts.failover()?, "タイムアウトの結末が、接続の消失と違う");
    hosts.at_each_request()?;
    hosts.killed_in_a_query()?;
    if hosts.server.database == Database::Postgres {
        hosts.vacuum_is_not_held_back()?;
        hosts.server.put_behind_pgbouncer()?;
        for _ in 0..2 {
            let outcome = hosts.no_fault()?;
            ensure!(outcome == Outcome { b: Second::Skips, has_a_succeeded: true }, "{outcome:?}");
        }
    }
    pin(
        "21-recipes",
        "overlap",
        &["A の実行中に起きること", "そのあとで起動した B", "A の終了コード"],
        rows,
    )
}

fn row(name: &str, outcome: Outcome) -> Row {
    let words = match outcome.b {
        Second::Skips => "見送る",
        Second::Fails => "始めずに失敗する",
        Second::Follows => "A のあとで動く",
        Second::Overlaps => "A の SQL 以外の処理と重なる",
    };
    let b = Status::of(outcome.b == Second::Overlaps).cell(words).to_string();
    vec![name.to_owned(), b, if outcome.has_a_succeeded { "0" } else { "0 以外" }.to_owned()]
}

fn has_begun(run: &Run) -> bool {
    run.output().contains("実行中")
}

/// ジョブの SQL を実行している接続の ID。
fn counting(server: &mut Server) -> Result<Vec<i64>> {
    server.db.numbers(server.database.choose(
        "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
        "SELECT id FROM performance_schema.processlist WHERE state = 'User sleep'",
    ))
}

impl Hosts {
    pub(crate) fn open(program: Program) -> Result<Hosts> {
        Ok(Hosts { server: Server::start(program.database, &schema(program.database))?, program })
    }

    fn no_fault(&mut self) -> Result<Outcome> {
        let a = self.begin()?;
        self.conclude(a, self.start(None)?)
    }

    fn signal(&mut self, signal: Signal) -> Result<Outcome> {
        let a = self.begin()?;
        kill_process(a.process.pid(), signal)?;
        self.conclude_once_free(a)
    }

    fn silence(&mut self) -> Result<Outcome> {
        let a = self.begin()?;
        a.proxy.blackhole();
        a.process.pause()?;
        self.conclude(a, self.start(None)?)
    }

    fn outage(&mut self) -> Result<Outcome> {
        let a = self.begin()?;
        self.server.crash();
        a.proxy.cut();
        let outcome = self.conclude(a, self.start(None)?)?;
        self.server.restart()?;
        Ok(outcome)
    }

    /// フェイルオーバーと同じく、A には何も届かないまま、ロックだけがなくなる。
    fn failover(&mut self) -> Result<Outcome> {
        let a = self.begin()?;
        a.proxy.blackhole();
        self.server.end_sessions()?;
        self.conclude(a, self.start(None)?)
    }

    /// 止まった A の接続を、サーバーに設定したタイムアウトが切る。
    fn timed_out(&mut self) -> Result<Outcome> {
        self.server.limit_idling(true)?;
        let a = self.begin()?;
        self.server.limit_idling(false)?;
        a.process.pause()?;
        self.server.wait_for_no_sessions()?;
        self.conclude(a, self.start(None)?)
    }

    /// 集計の SQL が終わらないので、`timeout` コマンドが A を止め、次の回が起動する。
    pub(crate) fn killed_in_a_query(&mut self) -> Result<()> {
        let slow = self.server.database.choose("FROM pg_sleep(300)", "WHERE sleep(300) = 0");
        self.server.db.execute("ALTER TABLE orders RENAME TO kept")?;
        self.server.db.execute(&format!("CREATE VIEW orders AS SELECT 1 AS id {slow}"))?;
        let mut a = self.begin()?;
        a.press_enter();
        self.server.wait_until("A の集計", |server| Ok(!counting(server)?.is_empty()))?;
        let first = counting(&mut self.server)?;
        kill_process(a.process.pid(), Signal::TERM)?;

        let mut b = self.start(None)?;
        b.press_enter();
        self.server.wait_until("B の集計か終了", |server| {
            Ok(b.process.has_exited() || counting(server)?.iter().any(|it| !first.contains(it)))
        })?;
        promise(counting(&mut self.server)?.len() <= 1, "SQL が重なる")?;
        drop(b);
        self.server.wait_for_no_sessions()?;
        self.server.db.execute("DROP VIEW orders; ALTER TABLE kept RENAME TO orders").map(drop)
    }

    /// ジョブの間に削除された行を、VACUUM が回収できる。
    fn vacuum_is_not_held_back(&mut self) -> Result<()> {
        let _a = self.begin()?;
        let db = &mut self.server.db;
        let snapshots = "SELECT count(backend_xmin) FROM pg_stat_activity
            WHERE state = 'idle in transaction'";
        promise(db.number(snapshots)? == 0, "スナップショットを持ち続ける")?;
        db.execute("DELETE FROM shipments")?;
        self.server.wait_until("行の回収", |server| {
            Ok(server.db.number("VACUUM shipments; SELECT pg_relation_size('shipments')")? == 0)
        })
    }

    /// ジョブが始まるまでの、すべてのリクエストを止めるか、応答を失わせる。
    fn at_each_request(&mut self) -> Result<()> {
        let count = self.begin()?.requests().len();
        for nth in 1..=count {
            for trap in [Trap::Hold, Trap::LoseReply] {
                self.server.wait_for_no_sessions()?;
                let mut a = self.start(Some((nth, trap)))?;
                ensure!(a.wait_for_trap(&mut self.server)?, "{nth} 番目がない: {}", a.output());
                let outcome = self.conclude(a, self.start(None)?);
                outcome.with_context(|| format!("{nth} 番目の {trap:?}"))?;
            }
        }
        Ok(())
    }

    fn start(&self, trap: Option<(usize, Trap)>) -> Result<Run> {
        let Some((nth, trap)) = trap else { return self.program.start(&self.server, None, None) };
        let request = Request { node: DATABASE, nth, text: String::new(), is_trapped: false };
        self.program.start(&self.server, None, Some((&request, trap)))
    }

    /// A を起動し、ジョブを始めさせる。
    fn begin(&mut self) -> Result<Run> {
        self.server.wait_for_no_sessions()?;
        let mut a = self.start(None)?;
        ensure!(self.begins(&mut a)?, "ロックは空いているのに、始まらない: {}", a.output());
        Ok(a)
    }

    /// `run` がジョブを始めるか終わるまで待ち、始めたかを返す。
    fn begins(&mut self, run: &mut Run) -> Result<bool> {
        self.server
            .wait_until("ジョブの開始", |_| Ok(run.process.has_exited() || has_begun(run)))?;
        Ok(has_begun(run))
    }

    /// A が終わってロックが外れるのを待ってから、B を起動する。
    fn conclude_once_free(&mut self, mut a: Run) -> Result<Outcome> {
        self.server.wait_until("A の終了", |_| Ok(a.process.has_exited()))?;
        self.server.wait_for_no_sessions()?;
        self.conclude(a, self.start(None)?)
    }

    /// B の出方を見てから、A の故障を直し、A、B の順にジョブを終わらせる。
    fn conclude(&mut self, mut a: Run, mut b: Run) -> Result<Outcome> {
        let has_b_begun = self.begins(&mut b)?;
        let is_a_alive = !a.process.has_exited();
        a.press_enter();
        a.proxy.heal();
        a.process.resume()?;
        let has_a_succeeded = a.succeeds(&mut self.server)?;
        b.press_enter();
        let has_b_succeeded = b.succeeds(&mut self.server)?;

        let second = match (has_b_begun, has_b_succeeded) {
            (true, _) if is_a_alive && has_begun(&a) => Second::Overlaps,
            (true, _) => Second::Follows,
            (false, true) => Second::Skips,
            (false, false) => Second::Fails,
        };
        promise(!(second == Second::Overlaps && has_a_succeeded), "重なったのに成功する")?;
        ensure!(!has_b_begun || has_b_succeeded, "故障のない B が失敗した: {}", b.output());
        Ok(Outcome { b: second, has_a_succeeded })
    }
}
