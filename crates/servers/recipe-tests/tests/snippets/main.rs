//! 本に載せた SQL、Lua、関数、コマンドを、載せたとおりに本物のサーバーで実行する。
//! 本文が避けよという書き方も実行し、述べたとおりに壊れることを確かめる。

mod cluster;
mod handover;
mod incident;
mod isolation;
mod late;
mod mends;
mod redlock;
mod transactions;

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::{Options, POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER, Sandbox};
use postgres::{Client, SimpleQueryMessage};

/// レシピが読み書きするテーブル。ID が 1 の行だけがあり、値は 10、トークンは 0 である。
const ITEMS: &str = "
    CREATE TABLE items (id BIGINT PRIMARY KEY, stock BIGINT, token BIGINT);
    INSERT INTO items VALUES (1, 10, 0);";

/// テストの間には失効しない長さ。単位はミリ秒。
const LONG: i64 = 3_600_000;

/// テーブルを作った PostgreSQL と、2 つの接続。
fn start_postgres() -> Result<(Sandbox, [Client; 2])> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    sandbox.start_postgres()?;
    let mut a = connect(&sandbox, POSTGRES_PORT)?;
    let b = connect(&sandbox, POSTGRES_PORT)?;
    a.batch_execute(ITEMS)?;
    Ok((sandbox, [a, b]))
}

/// `port` で待ち受ける、PostgreSQL か PgBouncer への接続。
fn connect(sandbox: &Sandbox, port: u16) -> Result<Client> {
    let mut config = postgres::Config::new();
    config.host_path(sandbox.directory().join(POSTGRES_SOCKETS)).port(port).user(POSTGRES_USER);
    Ok(config.connect(postgres::NoTls)?)
}

/// テーブルを作った MariaDB。
fn start_mariadb() -> Result<Sandbox> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    sandbox.start_mariadb()?;
    sandbox.execute_on_mariadb(ITEMS)?;
    Ok(sandbox)
}

/// `sql` の文が返した、各行の最初のカラム。NULL の行は含めない。
fn values(db: &mut Client, sql: &str) -> Result<Vec<String>> {
    let first_column = |message| match message {
        SimpleQueryMessage::Row(row) => row.get(0).map(str::to_owned),
        _ => None,
    };
    Ok(db.simple_query(sql)?.into_iter().filter_map(first_column).collect())
}

/// ロックが空くのを待っている接続があるか。
fn has_waiter(db: &mut Client) -> Result<bool> {
    // PgBouncer 越しでも尋ねるので、準備済みの文は使わない。
    Ok(!values(db, "SELECT 1 FROM pg_locks WHERE NOT granted")?.is_empty())
}

/// `a` が `first` で始めたトランザクションの途中で、`b` に `second` を実行させて待たせる。
/// `a` をコミットしてから、`b` の結果を返す。
///
/// 外側のエラーはテストの失敗で、内側のエラーは `b` が受け取ったものである。
fn overlap(
    [a, b]: [&mut Client; 2],
    first: &str,
    second: &str,
) -> Result<Result<Vec<SimpleQueryMessage>, postgres::Error>> {
    a.batch_execute(first)?;
    std::thread::scope(|scope| {
        let waiter = scope.spawn(|| b.simple_query(second));
        while !has_waiter(a)? {
            ensure!(!waiter.is_finished(), "2 つ目の接続が、待たずに終わった");
        }
        a.batch_execute("COMMIT")?;
        waiter.join().ok().context("2 つ目の接続がパニックした")
    })
}

/// `sql` の `:名前` を、`parameters` の値で置き換える。名前は、`:` をつけて渡す。
fn bind(sql: &str, parameters: &[(&str, i64)]) -> String {
    let mut sql = sql.to_owned();
    for (name, value) in parameters {
        sql = sql.replace(name, &value.to_string());
    }
    sql
}

/// `sql` が返す、1 つの整数。
fn number(db: &mut Client, sql: &str) -> Result<i64> {
    Ok(db.query_one(sql, &[])?.get(0))
}

#[test]
#[ignore = "サーバーが要る"]
fn a_sequence_grows_across_sessions_only_without_a_cache() -> Result<()> {
    let (_sandbox, [mut a, mut b]) = start_postgres()?;
    let next = |db: &mut Client| number(db, "SELECT nextval('tokens')");

    // レシピは、シーケンスを作って 1 番を取る。続く番号は、どの接続で取っても順に増える。
    a.batch_execute(include_str!("../../../../../book/files/postgresql/advisory_token.sql"))?;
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
