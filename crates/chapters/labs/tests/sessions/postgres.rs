//! `book/labs_postgres.md` の、分離レベルの実験。

use anyhow::{Context as _, Result};
use harness::sandbox::{POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER, Product, Sandbox};
use postgres::SimpleQueryMessage::{CommandComplete, Row};

use super::{Recorder, STOCK, Session};

const CONFLICT: &str = "
    A BEGIN ISOLATION LEVEL REPEATABLE READ
    A SELECT amount FROM stock
    B UPDATE stock SET amount = amount - 2
    A UPDATE stock SET amount = {read} - 3
    A SELECT amount FROM stock
    A ROLLBACK
    A BEGIN ISOLATION LEVEL REPEATABLE READ
    A SELECT amount FROM stock
    A UPDATE stock SET amount = {read} - 3
    A COMMIT
    B SELECT amount FROM stock";

const SHIPMENTS: &str = "DROP TABLE IF EXISTS shipments; CREATE TABLE shipments (order_id INT)";

const PHANTOM: &str = "
    A BEGIN
    A SELECT * FROM shipments WHERE order_id = 7 FOR UPDATE
    B BEGIN
    B SELECT * FROM shipments WHERE order_id = 7 FOR UPDATE
    A INSERT INTO shipments VALUES (7)
    A COMMIT
    B INSERT INTO shipments VALUES (7)
    B COMMIT
    A SELECT count(*) FROM shipments";

fn connect(sandbox: &Sandbox) -> Result<Session> {
    let mut config = postgres::Config::new();
    config.host_path(sandbox.directory().join(POSTGRES_SOCKETS)).port(POSTGRES_PORT);
    let mut db =
        config.user(POSTGRES_USER).options("-c lock_timeout=30s").connect(postgres::NoTls)?;
    Ok(Box::new(move |sql| {
        let messages = match db.simple_query(sql) {
            Ok(messages) => messages,
            Err(error) => return Ok(format!("エラー {}", error.code().context("切断")?.code())),
        };
        Ok(match &messages[..] {
            [.., Row(row), _] => row.get(0).unwrap_or_default().to_owned(),
            [CommandComplete(0)] if !sql.starts_with("UPDATE") => "成功".to_owned(),
            [.., CommandComplete(count)] => format!("{count} 行"),
            _ => anyhow::bail!("{sql} の応答がない"),
        })
    }))
}

#[test]
fn serialization_failures_and_phantoms_are_as_recorded() -> Result<()> {
    let mut it = Recorder::new(Product::Postgres, connect)?;
    it.sandbox.start_postgres()?;
    let conflict = it.play(STOCK, CONFLICT, Some("5"))?;
    it.transcript("postgres_conflict", &conflict);

    let at = |level: &str| {
        let script = PHANTOM.replace("BEGIN", &format!("BEGIN ISOLATION LEVEL {level}"));
        it.play(SHIPMENTS, &script, Some("1"))
    };
    let runs = [
        ("READ COMMITTED", it.play(SHIPMENTS, PHANTOM, Some("1"))?),
        ("REPEATABLE READ", at("REPEATABLE READ")?),
        ("SERIALIZABLE", at("SERIALIZABLE")?),
        ("一意制約", it.play(&SHIPMENTS.replace("INT", "INT UNIQUE"), PHANTOM, Some("1"))?),
    ];
    it.transcript("postgres_phantom", &runs[0].1);
    it.summary("postgres_phantoms", ["設定", "出荷の行数"], &runs);
    it.pin()
}
