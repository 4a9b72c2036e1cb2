//! `book/labs_mysql.md` の実験。起動が重いので、1 つのサーバーで順に動かす。

use std::os::unix::net::UnixStream;

use anyhow::{Result, anyhow, bail};
use harness::sandbox::{MYSQL_SOCKET, Options, Product, Sandbox};

use super::wire::{Client, Error};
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

/// 文法のエラー。手順の書き誤りを、実験の結果として記録しない。
const SYNTAX: u16 = 1064;
/// アイドル状態の接続を切ったという通知。
const IDLE_TIMEOUT: u16 = 4031;

fn connect<const FOUND_ROWS: bool>(sandbox: &Sandbox) -> Result<Session> {
    let stream = UnixStream::connect(sandbox.directory().join(MYSQL_SOCKET))?;
    stream.set_read_timeout(Some(Options::default().patience))?;
    let mut client = Client::log_in(stream, FOUND_ROWS).map_err(|it| anyhow!("{it:?}"))?;
    Ok(Box::new(move |sql| {
        Ok(match client.execute(sql) {
            Ok((_, affected)) if sql.starts_with("UPDATE") => format!("{affected} 行"),
            Ok((rows, _)) => rows.first().map_or("成功".to_owned(), |row| row.join(" ")),
            // 通知を読むか、閉じたソケットに当たるかは、順序しだいである。
            Err(Error::Disconnected | Error::Refused(IDLE_TIMEOUT, _)) => {
                "エラー 切断済み".to_owned()
            }
            Err(Error::Refused(SYNTAX, message)) => bail!("{sql}: {message}"),
            Err(Error::Refused(code, _)) => format!("エラー {code}"),
            Err(Error::Unsupported(what)) => bail!("{sql}: {what}"),
        })
    }))
}

#[test]
fn get_lock_snapshots_and_row_counts_are_as_recorded() -> Result<()> {
    let mut it = Recorder::new(Product::Mysql, connect::<false>)?;
    it.sandbox.start_mysql()?;
    let defaults =
        connect::<false>(&it.sandbox)?("SELECT @@wait_timeout, @@transaction_isolation")?;
    assert_eq!(defaults, "28800 REPEATABLE-READ", "本文の述べる既定値");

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

    let changed = it.play(STOCK, ROWS, None)?;
    it.connect = connect::<true>;
    let found = it.play(STOCK, ROWS, None)?;
    it.push("mysql_rows", &["手", "文", "指定なし", "指定あり"]);
    for (number, ([name, sql, changed], [.., found])) in (1..).zip(changed.iter().zip(&found)) {
        it.push("mysql_rows", &[&format!("{number}"), &format!("{name}: {sql}"), changed, found]);
    }
    it.pin()
}
