//! `recipes` の検査が使う PostgreSQL と、そこで起きたことの時系列。

use std::thread::ScopedJoinHandle;
use std::time::Duration;

use anyhow::{Result, anyhow};
use exercises::feedback;
use harness::sandbox::{POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER, Sandbox};
use postgres::{Client, Config, NoTls};

use crate::process::open_sandbox;

pub(crate) struct Database {
    /// 検査が、テーブルを用意したり見たりする接続
    pub(crate) own: Client,
    config: Config,
    /// 時系列の左に出す値の見出しと、それを文字列で返す文
    watched: (&'static str, &'static str),
    rows: Vec<Vec<String>>,
    _sandbox: Sandbox,
}

impl Database {
    pub(crate) fn start(watched: (&'static str, &'static str)) -> Result<Database> {
        let (mut sandbox, mut config) = (open_sandbox()?, Config::new());
        sandbox.start_postgres()?;
        config.host_path(sandbox.directory().join(POSTGRES_SOCKETS)).port(POSTGRES_PORT);
        let own = config.user(POSTGRES_USER).connect(NoTls)?;
        Ok(Database { own, config, watched, rows: Vec::new(), _sandbox: sandbox })
    }

    pub(crate) fn connect(&self) -> Result<Client> {
        Ok(self.config.connect(NoTls)?)
    }

    /// すべてのテーブルを `schema` で作り直し、時系列を空にする。
    pub(crate) fn reset(&mut self, schema: &str) -> Result<()> {
        self.rows = vec![vec![self.watched.0.to_owned(), "起きること".to_owned()]];
        let sql = format!("DROP SCHEMA public CASCADE; CREATE SCHEMA public; {schema}");
        Ok(self.own.batch_execute(&sql)?)
    }

    pub(crate) fn note(&mut self, what: &str) -> Result<()> {
        let row = self.own.query_opt(self.watched.1, &[])?;
        let value = row.and_then(|it| it.get::<_, Option<String>>(0));
        self.rows.push(vec![value.unwrap_or("-".to_owned()), what.to_owned()]);
        Ok(())
    }

    /// `is_right` でなければ、`told` とそこまでの時系列をエラーにする。
    pub(crate) fn require(&self, is_right: bool, told: &str) -> Result<()> {
        if is_right {
            return Ok(());
        }
        let rows = feedback::marked(&feedback::aligned(&self.rows), Some(self.rows.len() - 1));
        Err(anyhow!("{told}\n\nあなたの答えの時系列(> が、誤りの分かったところ)\n{rows}"))
    }

    /// どのスレッドも、終わるか、データベースのロックを待つところまで進める。
    pub(crate) fn settle<T>(&mut self, threads: &[ScopedJoinHandle<'_, T>]) -> Result<()> {
        loop {
            let waiting = self.own.query("SELECT FROM pg_locks WHERE NOT granted", &[])?.len();
            if waiting >= threads.iter().filter(|it| !it.is_finished()).count() {
                return Ok(());
            }
            std::thread::sleep(Duration::from_millis(5));
        }
    }
}

/// スレッドの結果。答えのパニックは、呼び出し側に伝える。
pub(crate) fn join<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

/// 時系列に出す、エラーの説明。
pub(crate) fn describe(error: &postgres::Error) -> String {
    let told = error.as_db_error().map(|it| format!("{}({})", it.message(), it.code().code()));
    format!("エラー: {}", told.unwrap_or_else(|| error.to_string()))
}
