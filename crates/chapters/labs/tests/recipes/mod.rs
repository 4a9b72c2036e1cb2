//! 本に載せた SQL と Lua を、載せたとおりに本物のサーバーで実行する。本文が避けよという書き方も実行し、
//! 述べたとおりに壊れることを確かめる。

mod isolation;
mod late;
mod once;
mod redlock;
mod transactions;

use anyhow::Result;
use harness::sandbox::{Options, POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER, Sandbox};

const ITEMS: &str = "
    CREATE TABLE items (id BIGINT PRIMARY KEY, value BIGINT, token BIGINT);
    INSERT INTO items VALUES (1, 10, 0);";

/// テストの間には失効しない長さ。単位はミリ秒。
const LONG: i64 = 3_600_000;

/// テーブルを作った PostgreSQL と、2 つの接続。
fn start_postgres() -> Result<(Sandbox, [postgres::Client; 2])> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    sandbox.start_postgres()?;
    let mut config = postgres::Config::new();
    config
        .host_path(sandbox.directory().join(POSTGRES_SOCKETS))
        .port(POSTGRES_PORT)
        .user(POSTGRES_USER);
    let mut a = config.connect(postgres::NoTls)?;
    let b = config.connect(postgres::NoTls)?;
    a.batch_execute(ITEMS)?;
    Ok((sandbox, [a, b]))
}

/// `sql` の文が返した、各行の最初のカラム。
fn values(db: &mut postgres::Client, sql: &str) -> Result<Vec<String>> {
    let first = |message| match message {
        postgres::SimpleQueryMessage::Row(row) => row.get(0).map(str::to_owned),
        _ => None,
    };
    Ok(db.simple_query(sql)?.into_iter().filter_map(first).collect())
}

/// ロックが空くのを待っている接続があるか。
fn has_waiter(db: &mut postgres::Client) -> Result<bool> {
    Ok(number(db, "SELECT count(*) FROM pg_locks WHERE NOT granted")? > 0)
}

/// `sql` の `:名前` を、`values` の値で置き換える。
fn bind(sql: &str, values: &[(&str, i64)]) -> String {
    let mut sql = sql.to_owned();
    for (name, value) in values {
        sql = sql.replace(name, &value.to_string());
    }
    sql
}

fn number(db: &mut postgres::Client, sql: &str) -> Result<i64> {
    Ok(db.query_one(sql, &[])?.get(0))
}

#[test]
fn a_sequence_grows_across_sessions_only_without_a_cache() -> Result<()> {
    let (_sandbox, [mut a, mut b]) = start_postgres()?;
    let next = |db: &mut postgres::Client| number(db, "SELECT nextval('tokens')");
    a.batch_execute(include_str!("../../sql/advisory_token.sql"))?;
    assert_eq!(next(&mut b)?, 2);
    assert_eq!(next(&mut a)?, 3);
    assert_eq!(next(&mut b)?, 4);

    // 接続ごとに 20 個ずつ先取りするので、あとから得た番号のほうが小さくなりうる。
    a.batch_execute("DROP SEQUENCE tokens; CREATE SEQUENCE tokens CACHE 20")?;
    assert_eq!(next(&mut a)?, 1);
    assert_eq!(next(&mut b)?, 21);
    assert_eq!(next(&mut a)?, 2);
    Ok(())
}

fn start_mariadb() -> Result<Sandbox> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    sandbox.start_mariadb()?;
    sandbox.execute_on_mariadb(ITEMS)?;
    Ok(sandbox)
}
