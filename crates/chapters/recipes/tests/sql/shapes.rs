//! 「したいこと」の表と 5 つの問いの行き先にある短いコードを、載せたとおりに動かす。
//! 競合するものは、対策を外すと事故が起きることまで確かめる。

use std::process::Command;

use anyhow::{Context as _, Result, bail, ensure};
use harness::sandbox::{Options, Proxy, Sandbox};
use postgres::error::SqlState;

use crate::everyday::schema;
use crate::printed;
use crate::program::install;
use crate::server::Database::Postgres;
use crate::server::{Connection, Server};
use crate::statements::{behind_a_lock, changes, statements};
use crate::stock::{REQUESTS, race};

const SQL: &str = include_str!("../../apps/shapes.sql");
/// 全員が成功したときの数。
const EVERYONE: u64 = REQUESTS.unsigned_abs();

fn open() -> Result<Server> {
    Server::start(Postgres, &schema(Postgres))
}

/// `sql` を同時に送ったとき、行を変更できた接続の数。
fn winners(server: &mut Server, sql: &str) -> Result<u64> {
    let request = |db: &mut Connection| {
        db.execute("BEGIN")?;
        changes(db, sql, &[])
    };
    Ok(race(server, request)?.iter().sum())
}

/// PostgreSQL が返したエラーのコード。
fn code<T>(result: Result<T>) -> Option<SqlState> {
    result.err()?.downcast_ref::<postgres::Error>()?.code().cloned()
}

#[test]
fn a_coupon_is_used_once() -> Result<()> {
    let server = &mut open()?;
    let sql = statements(SQL, "once")?[0];
    assert_eq!(winners(server, sql)?, 1);
    assert_eq!(winners(server, &sql.replace(" AND used_by IS NULL", ""))?, EVERYONE);
    Ok(())
}

#[test]
fn a_tenant_has_one_unfinished_export() -> Result<()> {
    let server = &mut open()?;
    let sql = statements(SQL, "unique")?;
    assert_eq!(winners(server, sql[1])?, EVERYONE);
    server.db.execute(&format!("UPDATE exports SET done = true; {}", sql[0]))?;
    assert_eq!(winners(server, sql[1])?, 1);
    Ok(())
}

#[test]
fn bookings_of_a_room_may_touch_but_not_overlap() -> Result<()> {
    let server = &mut open()?;
    let sql = statements(SQL, "slot")?;
    assert_eq!(winners(server, sql[2])?, EVERYONE);
    server.db.execute(&format!("DELETE FROM bookings; {}; {}", sql[0], sql[1]))?;
    assert_eq!(winners(server, sql[2])?, 1);

    let db = &mut server.db;
    assert_eq!(changes(db, sql[2], &[(":00+", ":30+")])?, 0);
    assert_eq!(changes(db, sql[2], &[("11:00", "12:00"), ("10:00", "11:00")])?, 1);
    assert_eq!(changes(db, sql[2], &[("(1,", "(2,")])?, 1);
    Ok(())
}

/// 送金 `sql` が片方の口座を更新したところへ、逆向きの送金を割り込ませる。
fn cross(server: &mut Server, sql: &str) -> Result<()> {
    let reverse = sql.replace("id = 1", "id = 3 - 1").replace("id = 2", "id = 3 - 2");
    let (first, rest) = sql.split_at(sql.rfind("UPDATE accounts").context("UPDATE がない")?);
    behind_a_lock(server, first, |db| db.execute(&reverse), rest).map(drop)
}

#[test]
fn opposite_transfers_do_not_deadlock() -> Result<()> {
    let server = &mut open()?;
    let sql = printed(SQL, "transfer")?;
    cross(server, sql)?;
    assert_eq!(server.db.numbers("SELECT balance FROM accounts")?, [100, 100]);

    let overdrawn = server.connect()?.execute(&sql.replace("30", "101"));
    assert_eq!(code(overdrawn), Some(SqlState::CHECK_VIOLATION));
    let unlocked = cross(server, &sql.replace(" FOR UPDATE", ""));
    assert_eq!(code(unlocked), Some(SqlState::T_R_DEADLOCK_DETECTED));
    Ok(())
}

/// 発行 `sql` を 1 回ロールバックしてから同時に送ったときの、請求書の番号。
fn numbers_after_a_rollback(server: &mut Server, sql: &str) -> Result<Vec<i64>> {
    server.db.execute(&format!("DELETE FROM invoices; BEGIN; {sql}; ROLLBACK"))?;
    winners(server, sql)?;
    server.db.numbers("SELECT number FROM invoices ORDER BY number")
}

#[test]
fn invoice_numbers_have_no_gap() -> Result<()> {
    let server = &mut open()?;
    let gapless = Vec::from_iter(1..=REQUESTS);
    assert_eq!(numbers_after_a_rollback(server, statements(SQL, "number")?[0])?, gapless);

    server.db.execute("CREATE SEQUENCE numbers")?;
    let sequence = "INSERT INTO invoices VALUES (nextval('numbers'))";
    assert_ne!(numbers_after_a_rollback(server, sequence)?, gapless);
    Ok(())
}

#[test]
fn a_late_notice_does_not_replace_a_newer_one() -> Result<()> {
    let mut server = open()?;
    let db = &mut server.db;
    let sql = statements(SQL, "latest")?[0];
    let earlier = ("'delivered', 3", "'shipped', 2");
    assert_eq!(changes(db, sql, &[earlier])?, 1);
    assert_eq!(changes(db, sql, &[])?, 1);
    assert_eq!(changes(db, sql, &[earlier])?, 0);
    assert_eq!(changes(db, sql, &[earlier, ("WHERE p.seq < excluded.seq", "")])?, 1);
    Ok(())
}

/// 移行の前の状態から、全員が `sql` を同時に送る。2 回目の `ALTER TABLE` は、エラーになる。
fn migrate(server: &mut Server, sql: &str) -> Result<i64> {
    server.db.execute("DROP TABLE IF EXISTS migrations; ALTER TABLE orders DROP IF EXISTS note")?;
    // DO の中にも ; があるので、execute のようには区切らずに送る。
    let request = |db: &mut Connection| {
        let Connection::Postgres(db) = db else { bail!("PostgreSQL の接続でない") };
        Ok(db.batch_execute(&format!("BEGIN; {sql}"))?)
    };
    race(server, request)?;
    server.db.number("SELECT count(*) FROM orders WHERE note IS NULL")
}

#[test]
fn a_migration_runs_once() -> Result<()> {
    let server = &mut open()?;
    let sql = printed(SQL, "migrate")?;
    assert_eq!(migrate(server, sql)?, 3);
    // IF NOT EXISTS は、ほかの接続が作っている途中のテーブルを見ない。
    let unlocked = sql.replace("PERFORM pg_advisory_xact_lock(1002);", "");
    assert_eq!(code(migrate(server, &unlocked)), Some(SqlState::UNIQUE_VIOLATION));
    Ok(())
}

#[test]
fn an_order_waits_for_the_earlier_ones_of_its_item() -> Result<()> {
    let server = &mut open()?;
    let program = include_str!("../../../../../book/files/orders.py");
    let next = program.split("\"\"\"").nth(1).context("NEXT がない")?;
    let ordered = next.replace("%s", &format!("0 {}", printed(SQL, "ordered")?));
    server.db.execute("INSERT INTO items VALUES (43, 9); INSERT INTO orders VALUES (4, 43, 1)")?;

    let mut first = server.connect()?;
    assert_eq!(first.number(&format!("BEGIN; {ordered}"))?, 1);
    assert_eq!(server.db.number(&ordered)?, 4);
    assert_eq!(server.db.number(&next.replace("%s", "0"))?, 2);
    first.execute("UPDATE orders SET done = true WHERE id = 1; COMMIT")?;
    assert_eq!(server.db.number(&ordered)?, 2);
    Ok(())
}

#[test]
fn only_one_may_send() -> Result<()> {
    let server = &mut open()?;
    let sql = statements(SQL, "send")?;
    server.db.execute(sql[0])?;
    assert_eq!(winners(server, sql[1])?, 1);
    assert_eq!(changes(&mut server.db, sql[2], &[])?, 1);
    server.db.execute("ALTER TABLE sends DROP CONSTRAINT sends_pkey")?;
    assert_eq!(winners(server, sql[1])?, EVERYONE);
    Ok(())
}

/// `apps/python` の関数を呼ぶコード `scene` の、出力。
fn python(scene: &str, argument: &str) -> Result<String> {
    let installed = install("python")?;
    let output = Command::new(format!("{installed}/.venv/bin/python"))
        .args(["-c", scene, argument])
        .current_dir(installed)
        .env("no_proxy", "127.0.0.1")
        .output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?.trim().to_owned())
}

#[test]
fn one_request_rebuilds_the_cache() -> Result<()> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    let port = sandbox.start_redis(&[])?.to_string();
    let scene = include_str!("scenes/cache.py");
    assert_eq!(python(scene, &port)?, "old new new new");

    let careless = include_str!("../../apps/python/cache.py").replace(" nx=True,", "");
    let scene = scene.replace("from cache import cached", &careless);
    assert_eq!(python(&scene, &port)?, "again new again new");
    Ok(())
}

#[test]
fn a_token_is_refreshed_once() -> Result<()> {
    let server = open()?;
    let proxy = Proxy::open(std::slice::from_ref(&server.address))?;
    let url = Postgres.url(proxy.ports()[0]);
    let scene = include_str!("scenes/refresh.py");
    assert_eq!(python(scene, &url)?, "once new new");

    let careless = include_str!("../../apps/python/refresh.py").replace(" FOR UPDATE", "");
    let scene = scene.replace("from refresh import access_token", &careless);
    assert_eq!(python(&scene, &url)?, "once once new new");
    Ok(())
}

#[test]
fn the_next_sync_mends_a_late_value() -> Result<()> {
    let server = open()?;
    let proxy = Proxy::open(std::slice::from_ref(&server.address))?;
    let seen = python(include_str!("scenes/sync.py"), &Postgres.url(proxy.ports()[0]))?;
    assert_eq!(seen, "100 97 100");
    Ok(())
}
