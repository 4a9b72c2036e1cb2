//! `book/labs_mysql.md` の実験。起動が重いので、1 つのサーバーで順に動かす。

use std::io::{BufRead as _, BufReader, Write as _};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;

use anyhow::{Context as _, Result};
use harness::sandbox::{Options, Product, Sandbox};

use super::{Recorder, STOCK, Session};

/// B の `GET_LOCK` は、何も送らない A1 が切られるまで待つ。
const IDLE: &str = "
    A1 SET wait_timeout = 2
    A1 SELECT GET_LOCK('stock', 0)
    A2 SELECT amount FROM stock
    B SELECT GET_LOCK('stock', 30)
    B SELECT amount FROM stock
    B UPDATE stock SET amount = {read} - 2
    B SELECT RELEASE_LOCK('stock')
    A2 UPDATE stock SET amount = {read} - 3
    A1 SELECT RELEASE_LOCK('stock')
    B SELECT amount FROM stock";

const SNAPSHOT: &str = "
    A BEGIN
    A SELECT count(*) FROM orders
    B SELECT GET_LOCK('stock', 30)
    B SELECT amount FROM stock
    B UPDATE stock SET amount = {read} - 2
    B SELECT RELEASE_LOCK('stock')
    A SELECT GET_LOCK('stock', 30)
    A SELECT amount FROM stock
    A UPDATE stock SET amount = {read} - 3
    A COMMIT
    A SELECT RELEASE_LOCK('stock')
    B SELECT amount FROM stock";

const ORDERS: &str = "
    DROP TABLE IF EXISTS orders, locks;
    CREATE TABLE orders (id INT PRIMARY KEY);
    CREATE TABLE locks (id INT PRIMARY KEY);
    INSERT INTO orders VALUES (7);
    INSERT INTO locks VALUES (1);";

const ROWS: &str = "
    B UPDATE stock SET token = 2 WHERE token <= 2
    B UPDATE stock SET token = 2 WHERE token <= 2
    A UPDATE stock SET token = 1 WHERE token <= 1";

/// 付属のクライアントを起動したままにする。`-vv` をつけると、どの応答も決まった形の行で終わる。
fn connect(sandbox: &Sandbox) -> Result<Session> {
    let (ours, theirs) = UnixStream::pair()?;
    ours.set_read_timeout(Some(Options::default().patience))?;
    let end = || theirs.try_clone().map(OwnedFd::from);
    let mut client = sandbox.mysql_client()?;
    client.args(["-vv", "--force", "--unbuffered", "--skip-reconnect"]);
    let process = sandbox.spawn(client.stdin(end()?).stdout(end()?).stderr(end()?))?;
    let mut lines = BufReader::new(ours.try_clone()?).lines();
    let mut session = move |sql: &str| {
        let _running = &process;
        writeln!(&ours, "{sql};")?;
        let mut previous = String::new();
        loop {
            let line = lines.next().context("クライアントが終了した")??;
            match line.split_whitespace().collect::<Vec<_>>()[..] {
                // 切られた理由の通知を読むか、閉じたソケットに当たるかは、順序しだいである。
                ["ERROR", "2006" | "2013" | "4031", ..] => return Ok("エラー 切断済み".to_owned()),
                ["ERROR", code, ..] => return Ok(format!("エラー {code}")),
                ["1", "row", "in", "set", ..] => return Ok(previous),
                ["Query", "OK,", ..] if !sql.starts_with("UPDATE") => return Ok("成功".to_owned()),
                ["Rows", "matched:", matched, ..] => {
                    let affected = previous.split(' ').nth(2).context("影響行数がない")?;
                    return Ok(format!("一致 {matched}、影響 {affected}"));
                }
                _ => previous = line,
            }
        }
    };
    session("DO 0")?;
    Ok(Box::new(session))
}

#[test]
fn get_lock_snapshots_and_row_counts_are_as_recorded() -> Result<()> {
    let mut it = Recorder::new(Product::Mysql, connect)?;
    it.sandbox.start_mysql()?;
    let defaults = it.sandbox.execute_on_mysql("SELECT @@wait_timeout, @@transaction_isolation")?;
    assert_eq!(defaults, ["28800\tREPEATABLE-READ"], "本文の述べる既定値");

    let apart = it.play(STOCK, IDLE, Some("5"))?;
    // A の書き込みがエラーになれば、引かれるのは B の注文だけである。
    let together = it.play(STOCK, &IDLE.replace("A2", "A1"), Some("8"))?;
    it.transcript("mysql_idle", &apart);
    let runs = [("別の接続", apart), ("ロックと同じ接続", together)];
    it.summary("mysql_connections", ["A が書く接続", "最後の在庫"], &runs);

    let schema = format!("{STOCK}{ORDERS}");
    let with = |old: &str, new: &str| it.play(&schema, &SNAPSHOT.replace(old, new), Some("5"));
    let (lock, read) = ("A SELECT GET_LOCK('stock', 30)", "A SELECT amount FROM stock");
    let level = "A SET TRANSACTION ISOLATION LEVEL READ COMMITTED\nA BEGIN";
    let on_a_row = SNAPSHOT
        .replace("B SELECT GET_LOCK", "B BEGIN\nB SELECT GET_LOCK")
        .replace("GET_LOCK('stock', 30)", "id FROM locks FOR UPDATE")
        .replace("SELECT RELEASE_LOCK('stock')", "COMMIT");
    let runs = [
        ("そのまま", it.play(&schema, SNAPSHOT, Some("5"))?),
        ("ロック用の行を FOR UPDATE", it.play(&schema, &on_a_row, Some("5"))?),
        ("在庫の行を FOR UPDATE", with(read, &format!("{read} FOR UPDATE"))?),
        ("取得してから BEGIN", with(lock, &format!("A COMMIT\n{lock}\nA BEGIN"))?),
        ("READ COMMITTED", with("A BEGIN", level)?),
    ];
    it.transcript("mysql_snapshot", &runs[0].1);
    it.summary("mysql_reads", ["A の書き方", "最後の在庫"], &runs);

    let rows = it.play(STOCK, ROWS, None)?;
    it.transcript("mysql_rows", &rows);
    it.pin()
}
