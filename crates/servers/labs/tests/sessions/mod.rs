//! 複数の接続に SQL を 1 文ずつ送り、応答を `recorded/sessions` の記録と比べる。
//!
//! 手順は、1 行に「接続の名前 文」を書く。名前の 1 文字目がクライアントで、文の `{read}` は、
//! そのクライアントが最後に読んだ在庫の数になる。

mod failover;
mod mysql;
mod postgres;

use std::collections::BTreeMap;

use anyhow::{Context as _, Result};
use chart::Status;
use harness::sandbox::Sandbox;

/// 在庫が 100 個、トークンが 0 の行を 1 つ持つテーブル。
const STOCK: &str = "
    DROP TABLE IF EXISTS stock;
    CREATE TABLE stock (id INT PRIMARY KEY, amount INT, token INT);
    INSERT INTO stock VALUES (1, 100, 0);";

/// 1 本の接続。文を実行し、応答を表の言葉にする。
type Session = Box<dyn FnMut(&str) -> Result<String>>;

/// 接続の名前、送った文、応答。
type Exchange = [String; 3];

/// サーバーと、記録する表の行。
struct Recorder {
    sandbox: Sandbox,
    /// サーバーへの接続を、1 本開く
    connect: fn(&Sandbox) -> Result<Session>,
    /// 表の名前と、行
    rows: Vec<(String, Vec<String>)>,
}

impl Recorder {
    /// 空のサンドボックスを用意する。サーバーは、呼び出し元が起動する。
    fn new(connect: fn(&Sandbox) -> Result<Session>) -> Result<Recorder> {
        Ok(Recorder { sandbox: Sandbox::open(&crate::options())?, connect, rows: Vec::new() })
    }

    /// `schema` でテーブルを作り直してから、`script` を実行する。
    /// `expected` は、最後の文が返すべき値である。違っても失敗にはせず、応答に正誤の印をつける。
    fn play(&self, schema: &str, script: &str, expected: Option<&str>) -> Result<Vec<Exchange>> {
        let mut setup = (self.connect)(&self.sandbox)?;
        for sql in schema.split_terminator(';') {
            let response = setup(sql.trim())?;
            // SQL のエラーは、`Err` ではなく応答の言葉として返ることがある。
            anyhow::ensure!(!response.starts_with("エラー"), "{sql}: {response}");
        }

        let mut steps = self.run_script(script)?;
        if let Some(expected) = expected
            && let Some([.., last]) = steps.last_mut()
        {
            *last = Status::of(last != expected).cell(last).to_string();
        }
        Ok(steps)
    }

    /// `script` に現れる接続をすべて開いてから、文を上から順に送る。
    fn run_script(&self, script: &str) -> Result<Vec<Exchange>> {
        let mut lines = Vec::new();
        for line in script.lines().map(str::trim).filter(|it| !it.is_empty()) {
            lines.push(line.split_once(' ').with_context(|| format!("接続の名前がない: {line}"))?);
        }
        let mut sessions = BTreeMap::new();
        for (name, _) in &lines {
            if !sessions.contains_key(name) {
                sessions.insert(name, (self.connect)(&self.sandbox)?);
            }
        }

        let mut steps = Vec::new();
        let mut reads = BTreeMap::<&str, String>::new();
        for (name, sql) in &lines {
            // 読んだ在庫は、接続ごとではなくクライアントごとに覚える。
            let read = reads.entry(&name[..1]).or_default();
            let sql = sql.replace("{read}", read);
            let session = sessions.get_mut(name).context("接続がない")?;
            let response = session(&sql)?;
            // この形の文を在庫の読み取りとみなし、応答を次の `{read}` に使う。
            if sql.starts_with("SELECT amount") {
                read.clone_from(&response);
            }
            steps.push([(*name).to_owned(), sql, response]);
        }
        Ok(steps)
    }

    /// 表 `table` に行を足す。
    fn push(&mut self, table: &str, row: &[&str]) {
        self.rows.push((table.to_owned(), row.iter().map(|&it| it.to_owned()).collect()));
    }

    /// 足した行を、`recorded/sessions/<name>.json` に固定する。
    fn pin(self, name: &str) -> Result<()> {
        let file = format!("recorded/sessions/{name}.json");
        let now = pinning::lines(&self.rows)?;
        // 固定できなかったときに今回の結果を読めるように、エラーに添える。
        pinning::pin(env!("CARGO_MANIFEST_DIR"), &file, &now).context(now)
    }
}
