//! `book/comparison.md` の、PostgreSQL のレプリカを昇格させる実験。
//!
//! A はプライマリで、B は昇格したレプリカで、リースを取得して在庫を読む。
//! B が書いたあと、A も昇格したレプリカに書く。

use std::thread;

use anyhow::{Context as _, Result};
use chart::Status;
use harness::sandbox::{POSTGRES_PORT, Sandbox};
use postgres::{Client, Row};

use super::postgres::client;

/// レプリカが待ち受けるポート。プライマリは [`POSTGRES_PORT`] を使う。
const REPLICA_PORT: u16 = 5433;

/// すでに失効しているリースと、100 個の在庫。
const SCHEMA: &str = "
    CREATE TABLE leases AS SELECT 0 AS token, now() AS expires_at;
    CREATE TABLE stock AS SELECT 100 AS amount, 0 AS shipped, 0 AS token, 0 AS version";

/// 取得、登録、読み取り。レプリカを待つコミットを 1 回にするために、1 文にまとめてある。
const TAKE: &str = "
    WITH lease AS (
        UPDATE leases SET token = token + 1, expires_at = now() + '1 h'
        WHERE expires_at <= now() RETURNING token)
    UPDATE stock SET token = lease.token FROM lease RETURNING stock.*";

/// 在庫を $1 にする。$2 は引いた数で、$3 のトークンと、$5 が真なら $4 のバージョンも比べる。
/// `shipped` は、受理された書き込みが引いた数の合計で、正しい在庫を求めるのに使う。
const WRITE: &str = "
    UPDATE stock SET amount = $1, shipped = shipped + $2, version = version + 1
    WHERE token = $3 AND (version = $4 OR NOT $5) RETURNING *";

/// 既定の設定で、レプリケーションが途切れ、トークンだけを比べる実験からの違い。
#[derive(Clone, Copy, PartialEq)]
enum Variant {
    /// バージョンも比べる
    Version,
    /// A が、昇格の前に別の注文を 1 件書き込む
    EarlierWrite,
    /// `synchronous_standby_names` を設定する
    Synchronous,
    /// レプリケーションが、昇格まで途切れない
    Connected,
    /// レプリカを待っている A の文を、キャンセルする
    Cancel,
}

use Variant::{Cancel, Connected, EarlierWrite, Synchronous, Version};

/// 表の行の名前と、その実験の条件。
const CASES: [(&str, &[Variant]); 6] = [
    ("非同期", &[]),
    ("非同期、バージョンも比較", &[Version]),
    ("同上、A の前の更新も消える", &[Version, EarlierWrite]),
    ("同期", &[Synchronous]),
    ("同期、途切れる前に取得", &[Synchronous, Connected]),
    ("同期、待ちをキャンセル", &[Synchronous, Cancel]),
];

/// サーバーの設定を変え、再読み込みさせる。
fn set(server: &mut Client, setting: &str) -> Result<()> {
    server.batch_execute(&format!("ALTER SYSTEM SET {setting}"))?;
    Ok(server.batch_execute("SELECT pg_reload_conf()")?)
}

/// レプリケーションを用意し、レプリカへの接続を返す。
fn replicate(sandbox: &mut Sandbox, twists: &[Variant]) -> Result<Client> {
    sandbox.start_postgres()?;
    let mut primary = client(sandbox, POSTGRES_PORT)?;
    primary.batch_execute(SCHEMA)?;
    sandbox.start_postgres_replica(REPLICA_PORT)?;
    let mut replica = client(sandbox, REPLICA_PORT)?;
    if twists.contains(&Synchronous) {
        set(&mut primary, "synchronous_standby_names = '*'")?;
        // この設定を有効にするのはチェックポインターなので、それが読み終えるのを待つ。
        client(sandbox, POSTGRES_PORT)?.batch_execute("CHECKPOINT")?;
    }

    // `execute` は行数を返す。ここでは、接続しているレプリカの数になる。
    let mut senders = || anyhow::Ok(primary.execute("TABLE pg_stat_replication", &[])?);
    sandbox.wait_until("レプリカの接続", |_| senders().map(|it| it > 0))?;
    if !twists.contains(&Connected) {
        // 接続先を空にして、レプリケーションを途切れさせる。
        set(&mut replica, "primary_conninfo = ''")?;
        sandbox.wait_until("レプリカの切断", |_| senders().map(|it| it == 0))?;
    }
    Ok(replica)
}

/// A がプライマリで読んだ行。コミットがレプリカを待ち続けるなら `None`。
fn take_on_primary(sandbox: &mut Sandbox, twists: &[Variant]) -> Result<Option<Row>> {
    let mut a = client(sandbox, POSTGRES_PORT)?;
    let mut primary = client(sandbox, POSTGRES_PORT)?;
    // コミットがレプリカを待つと文が返らないので、別のスレッドで実行する。
    let taking = thread::spawn(move || a.query_one(TAKE, &[]));
    let waiting = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    sandbox.wait_until("A のコミット", |_| {
        anyhow::Ok(taking.is_finished() || primary.execute(waiting, &[])? > 0)
    })?;

    // 待ちをキャンセルすると、レプリカに届いていなくても、A には成功が返る。
    if twists.contains(&Cancel) {
        primary.batch_execute(&format!("SELECT pg_cancel_backend(({waiting}))"))?;
    } else if !twists.contains(&Connected) && !taking.is_finished() {
        // レプリケーションが途切れているので、この待ちは終わらない。
        return Ok(None);
    }

    let read = taking.join().ok().context("A がパニックした")??;
    if twists.contains(&EarlierWrite) {
        // 別の注文の 4 個を引く。ほかに書くクライアントはいないので、拒否されることはない。
        return subtract(&mut primary, &read, 4, twists);
    }
    Ok(Some(read))
}

/// 読んだ行 `read` の在庫から `count` 個を引いて書き、書いたあとの行を返す。拒否されたら `None`。
fn subtract(
    server: &mut Client,
    read: &Row,
    count: i32,
    twists: &[Variant],
) -> Result<Option<Row>> {
    let [amount, token, version]: [i32; 3] = ["amount", "token", "version"].map(|it| read.get(it));
    let left = amount - count;
    let compares_version = twists.contains(&Version);
    Ok(server.query_opt(WRITE, &[&left, &count, &token, &version, &compares_version])?)
}

/// 実験を 1 つ動かし、表の行を返す。
fn run(name: &str, twists: &[Variant]) -> Result<[String; 5]> {
    let mut sandbox = Sandbox::open(&crate::options())?;
    let mut replica = replicate(&mut sandbox, twists)?;
    let read_by_a = take_on_primary(&mut sandbox, twists)?;
    replica.batch_execute("SELECT pg_promote(wait_seconds => 300)")?;

    // 昇格したレプリカで、B が 5 個を引き、続いて A が 3 個を引く。読めなかったほうは書かない。
    let read_by_b = replica.query_opt(TAKE, &[])?;
    for (read, count) in [(&read_by_b, 5), (&read_by_a, 3)] {
        if let Some(read) = read {
            subtract(&mut replica, read, count, twists)?;
        }
    }

    // 残った在庫を、受理された書き込みから求めた正しい在庫と比べる。
    let last = replica.query_one("SELECT amount::text, (100 - shipped)::text FROM stock", &[])?;
    let amount: &str = last.get(0);
    let correct: &str = last.get(1);
    let token = |read: Row| read.get::<_, i32>("token").to_string();
    Ok([
        name.to_owned(),
        read_by_a.map_or("応答なし".to_owned(), token),
        read_by_b.map_or("取得できない".to_owned(), token),
        correct.to_string(),
        Status::of(amount != correct).cell(amount).to_string(),
    ])
}

#[test]
#[ignore = "サーバーが要る"]
fn promotions_are_as_recorded() -> Result<()> {
    let header = ["実験", "A のトークン", "B のトークン", "正しい在庫", "残った在庫"];
    // 記録は、表の名前と行の組を並べる。src/sessions.rs は、同じ名前の最初の行を見出しにする。
    let mut rows = vec![("postgres_failover", header.map(str::to_owned))];
    for (name, twists) in CASES {
        rows.push(("postgres_failover", run(name, twists)?));
    }
    let now = pinning::lines(&rows)?;
    // 記録と違ったときに読めるように、今回の結果をエラーに添える。
    pinning::pin(env!("CARGO_MANIFEST_DIR"), "recorded/sessions/failover.json", &now).context(now)
}

#[test]
#[ignore = "サーバーが要る"]
fn a_retry_waits_for_the_standby_only_if_it_writes() -> Result<()> {
    let mut sandbox = Sandbox::open(&crate::options())?;
    let mut replica = replicate(&mut sandbox, &[Synchronous])?;
    let mut primary = client(&sandbox, POSTGRES_PORT)?;
    primary.batch_execute(
        "BEGIN; SET LOCAL synchronous_commit = local;
        CREATE TABLE orders (id int PRIMARY KEY); COMMIT",
    )?;
    // `sql` を送り、レプリカを待ったかを返す。待っていれば、キャンセルする。
    let mut waits = |sql: &'static str| {
        let mut worker = client(&sandbox, POSTGRES_PORT)?;
        let sending = thread::spawn(move || worker.batch_execute(sql));
        let cancel =
            "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
        let mut has_waited = false;
        sandbox.wait_until("コミット", |_| {
            has_waited |= primary.execute(cancel, &[])? > 0;
            anyhow::Ok(sending.is_finished())
        })?;
        sending.join().ok().context("パニックした")??;
        anyhow::Ok(has_waited)
    };

    let record = "INSERT INTO orders (id) VALUES (41) ON CONFLICT DO NOTHING";
    assert!(waits(record)?);
    assert!(!waits(record)?);
    assert!(waits("UPDATE orders SET id = id WHERE id = 41")?);
    assert!(replica.execute("TABLE orders", &[]).is_err());
    Ok(())
}
