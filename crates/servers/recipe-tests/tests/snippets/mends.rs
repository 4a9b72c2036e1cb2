//! 障害のカードの直し方を、症状のあるコードに字句どおりに当てる。
//!
//! どのテストも、条件を省いた直し方では壊れ、守れば直ることを確かめる。

use std::process::Command;
use std::thread;

use anyhow::{Context as _, Result};
use harness::sandbox::{Options, PGBOUNCER_PORT, POSTGRES_PORT, Sandbox};
use postgres::Client;
use postgres::error::SqlState;
use redis::{Connection, cmd};

use super::{LONG, bind, connect, has_waiter, number, start_postgres, values};

const TABLES: &str = "DROP TABLE IF EXISTS stock, shipments;
    CREATE TABLE stock AS SELECT 100::bigint AS amount, 0 AS token;
    CREATE TABLE shipments (count int)";
const READ: &str = "SELECT amount FROM stock";
const WRITE: &str = "UPDATE stock SET amount = :read - :count";
const LOCK: &str = "SELECT pg_advisory_lock(7)";
const UNLOCK: &str = "SELECT pg_advisory_unlock(7)";
const XACT_LOCK: &str = "SELECT pg_advisory_xact_lock(7)";
const REPEATABLE_READ: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ";

/// 文を 1 つずつ送り、最後の文が返した数(なければ 0)を返す。まとめて送ると、1 つのトランザクションになる。
fn send(db: &mut Client, statements: &[&str], parameters: &[(&str, i64)]) -> Result<i64> {
    let mut last = None;
    for sql in statements {
        last = values(db, &bind(sql, parameters))?.pop();
    }
    Ok(last.and_then(|it| it.parse().ok()).unwrap_or(0))
}

/// 3 個の注文 A の `read` と `write` の間に、5 個の注文 B を、終わるか待たされるまで進める。残った在庫を返す。
fn race([a, b]: &mut [Client; 2], read: &[&str], write: &[&str]) -> Result<i64> {
    a.batch_execute(TABLES)?;
    let seen = send(a, read, &[])?;
    thread::scope(|scope| {
        let rival = scope.spawn(|| {
            let seen = send(b, read, &[])?;
            send(b, write, &[(":read", seen), (":count", 5)])
        });
        while !rival.is_finished() && !has_waiter(a)? {}
        send(a, write, &[(":read", seen), (":count", 3)])?;
        rival.join().ok().context("B がパニックした")?
    })?;
    send(a, &[READ], &[])
}

/// `begin` に続けて、出荷がまだなければ作る処理を 2 つ重ね、できた出荷の数を返す。
fn shipments_after(clients: &mut [Client; 2], begin: &[&str]) -> Result<i64> {
    let check = [begin, &["SELECT count(*) FROM shipments"]].concat();
    race(clients, &check, &["INSERT INTO shipments SELECT :count WHERE :read = 0", "COMMIT"])?;
    number(&mut clients[0], "SELECT count(*) FROM shipments")
}

#[test]
#[ignore = "サーバーが要る"]
fn a_transaction_lock_guards_only_inside_a_transaction() -> Result<()> {
    let (mut sandbox, mut direct) = start_postgres()?;
    sandbox.start_pgbouncer()?;
    let pooled = [connect(&sandbox, PGBOUNCER_PORT)?, connect(&sandbox, PGBOUNCER_PORT)?];
    assert_eq!(race(&mut direct, &[LOCK, READ], &[WRITE, UNLOCK])?, 92);
    for mut clients in [direct, pooled] {
        assert_eq!(race(&mut clients, &[XACT_LOCK, READ], &[WRITE])?, 97);
        assert_eq!(race(&mut clients, &["BEGIN", XACT_LOCK, READ], &[WRITE, "COMMIT"])?, 92);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_check_made_before_the_lock_must_be_repeated() -> Result<()> {
    let (_sandbox, mut clients) = start_postgres()?;
    let count = "SELECT count(*) FROM shipments";
    for (check, runs) in [(":read", 2), (count, 1)] {
        let work = format!("INSERT INTO shipments SELECT :count WHERE ({check}) = 0");
        race(&mut clients, &[count], &[LOCK, &work, UNLOCK])?;
        assert_eq!(number(&mut clients[0], count)?, runs);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_transaction_must_not_be_split_between_the_read_and_the_write() -> Result<()> {
    let (_sandbox, mut clients) = start_postgres()?;
    let read = "SELECT amount FROM stock FOR UPDATE";
    assert_eq!(race(&mut clients, &[read], &[WRITE])?, 97);
    assert_eq!(race(&mut clients, &["BEGIN", read], &[WRITE, "COMMIT"])?, 92);
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn skip_locked_hands_out_a_job_once_only_inside_a_transaction() -> Result<()> {
    let (_sandbox, [mut a, mut b]) = start_postgres()?;
    let take = "SELECT id FROM items FOR UPDATE SKIP LOCKED";
    for (statements, taken) in [(&[take][..], [1, 1]), (&["BEGIN", take], [1, 0])] {
        assert_eq!([send(&mut a, statements, &[])?, send(&mut b, statements, &[])?], taken);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_join_locks_the_shared_parent_unless_the_table_is_named() -> Result<()> {
    let (_sandbox, [mut a, mut b]) = start_postgres()?;
    a.batch_execute(TABLES)?;
    a.batch_execute("INSERT INTO shipments VALUES (3), (5)")?;
    for (table, is_kept_waiting) in [("", true), ("OF shipments", false)] {
        let join = "SELECT count FROM shipments JOIN stock ON true WHERE count = :count";
        let take = format!("{join} FOR UPDATE {table} NOWAIT");
        send(&mut a, &["BEGIN", &take], &[(":count", 3)])?;
        assert_eq!(send(&mut b, &[&take], &[(":count", 5)]).is_err(), is_kept_waiting);
        a.batch_execute("COMMIT")?;
    }
    Ok(())
}

/// 失効した A(トークン 1)の 97 が、B(トークン 2)の読み取りと書き込みの間に届く。
#[test]
#[ignore = "サーバーが要る"]
fn a_token_guards_only_when_registered_before_the_read() -> Result<()> {
    let (_sandbox, [mut a, mut b]) = start_postgres()?;
    let write = format!("{WRITE}, token = :token WHERE token <= :token RETURNING 1");
    let register = "UPDATE stock SET token = :token WHERE token <= :token RETURNING amount";
    for (read, left) in [(READ, 95), (register, 92)] {
        a.batch_execute(TABLES)?;
        let seen = send(&mut b, &[read], &[(":token", 2)])?;
        let written = send(&mut a, &[&write], &[(":read", 100), (":count", 3), (":token", 1)])?;
        send(&mut b, &[&write], &[(":read", seen), (":count", 5), (":token", 2)])?;
        if written == 0 {
            let seen = send(&mut a, &[read], &[(":token", 3)])?;
            send(&mut a, &[&write], &[(":read", seen), (":count", 3), (":token", 3)])?;
        }
        assert_eq!(number(&mut a, READ)?, left);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_stale_snapshot_under_a_transaction_lock_needs_read_committed() -> Result<()> {
    let (_sandbox, mut clients) = start_postgres()?;
    // 勧告的ロックと、親の行のロック。
    for lock in [XACT_LOCK, "SELECT 1 FROM stock FOR UPDATE"] {
        assert_eq!(shipments_after(&mut clients, &[REPEATABLE_READ, lock])?, 2);
        // トランザクションを取得のあとで始めると、ロックがなくなる。
        assert_eq!(shipments_after(&mut clients, &[lock, REPEATABLE_READ])?, 2);
        assert_eq!(shipments_after(&mut clients, &["BEGIN", lock])?, 1);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_serialization_error_is_retried_only_from_begin() -> Result<()> {
    let (_sandbox, [mut a, mut b]) = start_postgres()?;
    a.batch_execute(TABLES)?;
    send(&mut a, &[REPEATABLE_READ, READ, "SAVEPOINT retry"], &[])?;
    send(&mut b, &[WRITE], &[(":read", 100), (":count", 5)])?;
    let mut retry = |read: &[&str]| {
        let seen = send(&mut a, read, &[])?;
        send(&mut a, &[WRITE, "COMMIT", READ], &[(":read", seen), (":count", 3)])
    };
    assert!(retry(&[READ]).is_err());
    assert!(retry(&["ROLLBACK TO retry", READ]).is_err());
    assert_eq!(retry(&["ROLLBACK", REPEATABLE_READ, READ])?, 92);
    Ok(())
}

/// 1 台目は、予定時刻を記録した直後に落ちる。2 台目は、記録できたら 8 個を引く。
#[test]
#[ignore = "サーバーが要る"]
fn a_run_recorded_apart_from_its_result_is_never_made_up() -> Result<()> {
    let (sandbox, [mut second, _]) = start_postgres()?;
    let record = "INSERT INTO runs VALUES ('02:00') ON CONFLICT DO NOTHING RETURNING 1";
    second.batch_execute("CREATE TABLE runs (scheduled time PRIMARY KEY)")?;
    for (begin, left) in [(&[record][..], 100), (&["BEGIN", record], 92)] {
        send(&mut second, &[TABLES, "DELETE FROM runs"], &[])?;
        send(&mut connect(&sandbox, POSTGRES_PORT)?, begin, &[])?;
        if send(&mut second, begin, &[])? == 1 {
            send(&mut second, &[WRITE, "COMMIT"], &[(":read", 100), (":count", 8)])?;
        }
        assert_eq!(number(&mut second, READ)?, left);
    }
    Ok(())
}

/// 画面が 100 を表示している間に、注文が 3 個を引く。担当者は、入荷の 10 個を足して保存する。
#[test]
#[ignore = "サーバーが要る"]
fn a_conflict_with_a_form_is_shown_and_not_retried() -> Result<()> {
    let (_sandbox, [mut db, _]) = start_postgres()?;
    let save =
        "UPDATE stock SET amount = :amount, token = token + 1 WHERE token = :seen RETURNING 1";
    for (asks_again, left) in [(false, 110), (true, 107)] {
        db.batch_execute(TABLES)?;
        send(&mut db, &[save], &[(":amount", 97), (":seen", 0)])?;
        assert_eq!(send(&mut db, &[save], &[(":amount", 110), (":seen", 0)])?, 0);
        let amount = if asks_again { number(&mut db, READ)? + 10 } else { 110 };
        send(&mut db, &[save], &[(":amount", amount), (":seen", 1)])?;
        assert_eq!(number(&mut db, READ)?, left);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_lock_timeout_lets_reads_past_a_waiting_alter_table() -> Result<()> {
    let (mut sandbox, [mut person, mut reader]) = start_postgres()?;
    person.batch_execute(TABLES)?;
    send(&mut person, &["BEGIN", READ], &[])?;
    for (timeout, patience, can_read) in [("3s", "60s", true), ("0", "3s", false)] {
        let mut migration = connect(&sandbox, POSTGRES_PORT)?;
        migration.batch_execute(&format!("SET lock_timeout = '{timeout}'"))?;
        let altering =
            thread::spawn(move || migration.batch_execute("ALTER TABLE stock ADD x int"));
        sandbox.wait_until("ALTER の待ち", |_| {
            anyhow::Ok(altering.is_finished() || has_waiter(&mut reader)?)
        })?;
        reader.batch_execute(&format!("SET lock_timeout = '{patience}'"))?;
        assert_eq!(reader.batch_execute(READ).is_ok(), can_read);
    }
    Ok(())
}

/// A は商品 1 と 2 を、B は 2 と 1 を、この順に更新する。
#[test]
#[ignore = "サーバーが要る"]
fn locking_in_key_order_first_ends_a_deadlock() -> Result<()> {
    let (_sandbox, mut clients) = start_postgres()?;
    clients[0].batch_execute("CREATE TABLE pair AS SELECT generate_series(1, 2) AS id, 0 AS n")?;
    let update = "UPDATE pair SET n = n + 1 WHERE id = :id";
    let [a, b] = &mut clients;
    for (first, deadlocks) in [("SELECT 1", true), ("TABLE pair ORDER BY id FOR UPDATE", false)] {
        send(a, &["BEGIN", first, update], &[(":id", 1)])?;
        let is_refused = thread::scope(|scope| {
            let rival = scope.spawn(|| {
                send(b, &["BEGIN", first, update], &[(":id", 2)])?;
                send(b, &[update], &[(":id", 1)])
            });
            while !rival.is_finished() && !has_waiter(a)? {}
            let own = send(a, &[update], &[(":id", 2)]);
            a.batch_execute("ROLLBACK")?;
            anyhow::Ok(rival.join().ok().context("B がパニックした")?.and(own).is_err())
        })?;
        b.batch_execute("ROLLBACK")?;
        assert_eq!(is_refused, deadlocks);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_concurrent_index_waits_only_for_a_lock_held_in_a_transaction() -> Result<()> {
    let (_sandbox, [mut lock, mut migration]) = start_postgres()?;
    let index = "CREATE INDEX CONCURRENTLY ON items (stock)";
    send(&mut lock, &[REPEATABLE_READ, XACT_LOCK], &[])?;
    migration.batch_execute("SET lock_timeout = 100")?;
    let error = migration.batch_execute(index).err().context("待たされなかった")?;
    assert_eq!(error.code(), Some(&SqlState::LOCK_NOT_AVAILABLE));

    send(&mut lock, &["ROLLBACK", LOCK], &[])?;
    send(&mut migration, &["SET lock_timeout = '60s'", index], &[])?;
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_ping_keeps_the_lock_of_an_idle_connection() -> Result<()> {
    let (mut sandbox, [mut silent, mut pinging]) = start_postgres()?;
    let mut rival = connect(&sandbox, POSTGRES_PORT)?;
    // 先に設定した接続は、文を送らなければ、先に切られる。
    send(&mut pinging, &["SET idle_session_timeout = '5s'", "SELECT pg_advisory_lock(8)"], &[])?;
    send(&mut silent, &["SET idle_session_timeout = '6s'", LOCK], &[])?;
    sandbox.wait_until("アイドルの接続の切断", |_| {
        pinging.batch_execute("SELECT 1")?;
        anyhow::Ok(values(&mut rival, "SELECT pg_try_advisory_lock(7)")? == ["t"])
    })?;
    assert_eq!(values(&mut rival, "SELECT pg_try_advisory_lock(8)")?, ["f"]);
    Ok(())
}

/// `options` で起動した Redis と、そのデータベース 1 への接続。
fn start_redis(options: &[&str]) -> Result<(Sandbox, Connection)> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    let url = format!("redis://127.0.0.1:{}/1", sandbox.start_redis(options)?);
    Ok((sandbox, redis::Client::open(url)?.get_connection()?))
}

fn acquire(node: &mut Connection, owner: &str, ttl: i64) -> Result<bool> {
    Ok(cmd("SET").arg(("lock", owner, "NX", "PX", ttl)).query(node)?)
}

#[test]
#[ignore = "サーバーが要る"]
fn a_key_needs_an_expiry_that_outlasts_the_job() -> Result<()> {
    let (mut sandbox, mut node) = start_redis(&[])?;
    cmd("SET").arg(("forever", "A", "NX")).exec(&mut node)?;
    assert_eq!(cmd("PTTL").arg("forever").query::<i64>(&mut node)?, -1);

    assert!(acquire(&mut node, "A", 1)?);
    sandbox.wait_until("A の処理中の取得", |_| acquire(&mut node, "B", LONG))?;
    assert!(!acquire(&mut node, "C", LONG)?);
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_release_on_the_refused_path_lets_a_second_holder_in() -> Result<()> {
    for (always_releases, enters) in [(true, true), (false, false)] {
        let (_sandbox, mut node) = start_redis(&[])?;
        acquire(&mut node, "A", LONG)?;
        if acquire(&mut node, "B", LONG)? || always_releases {
            cmd("DEL").arg("lock").exec(&mut node)?;
        }
        assert_eq!(acquire(&mut node, "C", LONG)?, enters);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn another_database_number_does_not_stop_eviction() -> Result<()> {
    for (policy, survives) in [("volatile-lru", false), ("noeviction", true)] {
        let (_sandbox, mut node) =
            start_redis(&["--maxmemory", "4mb", "--maxmemory-policy", policy])?;
        acquire(&mut node, "A", LONG)?;
        cmd("SELECT").arg(0).exec(&mut node)?;
        cmd("SETRANGE").arg(("cache", 8_000_000, "x")).exec(&mut node)?;
        cmd("SELECT").arg(1).exec(&mut node)?;
        assert_eq!(cmd("EXISTS").arg("lock").query::<bool>(&mut node)?, survives);
    }
    Ok(())
}

/// 取得が失敗したときの、Redis のエラー。
fn refusal(node: &mut Connection) -> String {
    acquire(node, "A", LONG).err().map(|it| format!("{it:?}").to_uppercase()).unwrap_or_default()
}

#[test]
#[ignore = "サーバーが要る"]
fn more_memory_cures_oom_but_not_a_demoted_primary() -> Result<()> {
    let (_sandbox, mut node) = start_redis(&["--maxmemory", "1"])?;
    assert!(refusal(&mut node).contains("OOM"));
    cmd("CONFIG").arg(("SET", "maxmemory", "1gb")).exec(&mut node)?;
    assert!(acquire(&mut node, "A", LONG)?);

    cmd("REPLICAOF").arg(("127.0.0.1", 1)).exec(&mut node)?;
    assert!(refusal(&mut node).contains("READONLY"));
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_script_needs_a_permission_and_its_text_once_forgotten() -> Result<()> {
    let (_sandbox, mut node) = start_redis(&[])?;
    let hash: String = cmd("SCRIPT").arg(("LOAD", "return 1")).query(&mut node)?;
    cmd("SCRIPT").arg("FLUSH").exec(&mut node)?;
    let error = cmd("EVALSHA").arg((&hash, 0)).exec(&mut node).err().context("覚えている")?;
    assert_eq!(error.code(), Some("NOSCRIPT"));

    for (rule, code) in [("-@scripting", Some("NOPERM")), ("+@scripting", None)] {
        cmd("ACL").arg(("SETUSER", "default", rule)).exec(&mut node)?;
        let result = cmd("EVAL").arg(("return 1", 0)).exec(&mut node);
        assert_eq!(result.as_ref().err().and_then(|it| it.code()), code);
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn sigterm_releases_only_through_a_handler() -> Result<()> {
    let job = "
import os, signal, socket, sys
redis = socket.create_connection(('127.0.0.1', int(sys.argv[1]))).makefile('rw', 1)
def ask(line): print(line, file=redis); redis.readline()
if sys.argv[2] == 'handler': signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
ask('SET lock A')
try: os.kill(os.getpid(), signal.SIGTERM)
finally: ask('DEL lock')";
    let mut sandbox = Sandbox::open(&Options::default())?;
    let port = sandbox.start_redis(&[])?;
    let mut node = redis::Client::open(("127.0.0.1", port))?.get_connection()?;
    for (mode, remains) in [("plain", true), ("handler", false)] {
        Command::new("python3").args(["-c", job, &port.to_string(), mode]).status()?;
        assert_eq!(cmd("EXISTS").arg("lock").query::<bool>(&mut node)?, remains);
    }
    Ok(())
}
