//! ロックの取得と解放にかかる時間を、本物のサーバーで測る。
//!
//! ```console
//! cargo run --release -p comparison --features servers > costs.json
//! ```
//!
//! 出力で `measured/costs.json` を置き換えたら、`tests/review` を動かし、
//! 本文の結論が成り立つかも読み直す。

use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use comparison::Timing;
use harness::sandbox::{Options, POSTGRES_SOCKETS, POSTGRES_USER, Product, Sandbox};
use serde_json::{Value, json};

/// すべてのロックを 1 ラウンドずつ交互に測り、マシンの混み具合がどれにも同じように効くようにする。
const ROUNDS: usize = 41;
/// 1 ラウンドで測る回数。中央値が 1 つに決まるように、奇数にする。
const PAIRS_PER_ROUND: usize = 51;

/// 取得と解放の 1 組。どちらかが成功しなければ、エラーを返す。
type Pair = Box<dyn FnMut() -> Result<()>>;

/// 測るロック。
struct Lock {
    /// 測る操作
    pair: Pair,
    /// ここまでのラウンドの記録
    timing: Timing,
}

impl Lock {
    /// まだ測っていないロック。`server` は、記録に添える製品のバージョンと設定である。
    fn new(name: &str, server: &str, pair: Pair) -> Self {
        let timing =
            Timing { lock: name.to_owned(), server: server.to_owned(), rounds: Vec::new() };
        Self { pair, timing }
    }
}

fn main() -> Result<()> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    let agent = ureq::Agent::new_with_defaults();
    start_postgres(&mut sandbox)?;
    let redis_port = sandbox.start_redis(&[])?;
    let etcd_leader = start_etcd(&mut sandbox, &agent)?;

    let redis_server = format!("{}、永続化なし", sandbox.version(Product::Redis)?);
    let postgres_server = format!("{}、fsync あり", sandbox.version(Product::Postgres)?);
    let etcd_server = format!("{}、3 ノード、fsync あり", sandbox.version(Product::Etcd)?);
    // Redis は比の基準なので、先頭に置く。
    let mut locks = [
        Lock::new("Redis", &redis_server, redis(redis_port)?),
        Lock::new("行ロック", &postgres_server, row_lock(&sandbox)?),
        Lock::new("DB のリース", &postgres_server, lease_table(&sandbox)?),
        Lock::new("合意のリース", &etcd_server, etcd(agent, etcd_leader)?),
    ];

    // ラウンドごとに、すべてのロックを順に測る。
    for _ in 0..ROUNDS {
        for Lock { pair, timing } in &mut locks {
            timing.rounds.push(median_micros(pair)?);
        }
    }
    let timings = locks.map(|lock| lock.timing);
    print!("{}", golden::lines(&timings)?);
    Ok(())
}

/// `pair` を 1 ラウンド測った中央値。単位はマイクロ秒。
fn median_micros(pair: &mut Pair) -> Result<u32> {
    let mut times = Vec::new();
    for _ in 0..PAIRS_PER_ROUND {
        let start = Instant::now();
        pair()?;
        times.push(start.elapsed());
    }
    times.sort();
    Ok(times[PAIRS_PER_ROUND / 2].as_micros().try_into()?)
}

/// `SET NX PX` で取得し、値を比べてから消すスクリプトで解放する。
fn redis(port: u16) -> Result<Pair> {
    const RELEASE: &str =
        "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1])";
    let mut server = redis::Client::open(("127.0.0.1", port))?.get_connection()?;
    Ok(Box::new(move || {
        // 持ち主を A、TTL を 30 秒にして取得する。
        let acquire = ["lock", "A", "NX", "PX", "30000"];
        let is_acquired: bool = redis::cmd("SET").arg(&acquire).query(&mut server)?;
        // `EVAL` の引数は、スクリプト、キーの数、キー、持ち主の順である。
        let is_released: bool =
            redis::cmd("EVAL").arg(&[RELEASE, "1", "lock", "A"]).query(&mut server)?;
        ensure!(is_acquired && is_released, "Redis のロックを取得か解放できない");
        Ok(())
    }))
}

/// サンドボックスの PostgreSQL への、新しい接続。
fn connect(sandbox: &Sandbox) -> Result<postgres::Client> {
    let sockets = sandbox.directory().join(POSTGRES_SOCKETS);
    Ok(postgres::Config::new().host_path(sockets).user(POSTGRES_USER).connect(postgres::NoTls)?)
}

/// PostgreSQL を起動し、測るのに使うテーブルを作る。
/// サンドボックスの PostgreSQL は fsync を省くので、本番と同じ設定に戻す。
fn start_postgres(sandbox: &mut Sandbox) -> Result<()> {
    sandbox.start_postgres()?;
    let mut server = connect(sandbox)?;
    // `ALTER SYSTEM` はトランザクションの中で実行できないので、ほかの文と分けて送る。
    server.batch_execute("ALTER SYSTEM SET fsync = on")?;
    server.batch_execute(
        "SELECT pg_reload_conf();
         CREATE TABLE items AS SELECT 100 AS stock;
         CREATE TABLE leases AS SELECT 0 AS token, now() AS expires_at",
    )?;
    // 設定の再読み込みは非同期なので、反映されるまで待つ。
    sandbox.wait_until("fsync の有効化", |_| {
        Ok(server.query_one("SHOW fsync", &[])?.get::<_, &str>(0) == "on")
    })
}

/// `FOR UPDATE` で取得し、コミットで解放する。
fn row_lock(sandbox: &Sandbox) -> Result<Pair> {
    let mut server = connect(sandbox)?;
    let lock = server.prepare("SELECT stock FROM items FOR UPDATE")?;
    Ok(Box::new(move || {
        let mut transaction = server.transaction()?;
        transaction.query_one(&lock, &[])?;
        Ok(transaction.commit()?)
    }))
}

/// テーブルの 1 行に置いたリースを、`UPDATE` で取得して解放する。
fn lease_table(sandbox: &Sandbox) -> Result<Pair> {
    let mut server = connect(sandbox)?;
    let acquire = server.prepare(
        "UPDATE leases SET token = token + 1, expires_at = now() + INTERVAL '30 s'
         WHERE expires_at <= now() RETURNING token",
    )?;
    let release = server.prepare("UPDATE leases SET expires_at = '-infinity' WHERE token = $1")?;
    Ok(Box::new(move || {
        let token: i32 = server.query_one(&acquire, &[])?.get(0);
        let released_rows = server.execute(&release, &[&token])?;
        ensure!(released_rows == 1, "リースを解放できない");
        Ok(())
    }))
}

/// Go の `concurrency.Mutex` と同じく、リースは使い回し、キーだけを作って消す。
fn etcd(agent: ureq::Agent, leader: u16) -> Result<Pair> {
    /// `lock` の Base64。
    const KEY: &str = "bG9jaw==";

    // リースは、測り終えるまで失効しない長さにする。取得は、キーがないときだけ成功する。
    let lease = post(&agent, leader, "lease/grant", &json!({ "TTL": 3600 }))?;
    let acquire = json!({
        "compare": [{ "key": KEY, "target": "CREATE", "create_revision": 0 }],
        "success": [{ "request_put": { "key": KEY, "lease": lease["ID"] } }],
    });
    Ok(Box::new(move || {
        let creation = post(&agent, leader, "kv/txn", &acquire)?;
        let deletion = post(&agent, leader, "kv/deleterange", &json!({ "key": KEY }))?;
        let is_acquired = creation["succeeded"] == true;
        // etcd の JSON は、64 ビットの整数を文字列で表す。
        let is_released = deletion["deleted"] == "1";
        ensure!(is_acquired && is_released, "etcd のロックを取得か解放できない");
        Ok(())
    }))
}

/// 3 ノードの etcd を起動し、リーダーのポートを返す。
/// フォロワーにつなぐと転送の分だけ遅くなり、測るたびに条件が変わる。
fn start_etcd(sandbox: &mut Sandbox, agent: &ureq::Agent) -> Result<u16> {
    let ports = sandbox.start_etcd(3)?;
    // 応答しないノードは、リーダーでないとみなす。
    let is_leader = |port: &u16| {
        let status = post(agent, *port, "maintenance/status", &json!({}));
        status.is_ok_and(|it| it["leader"] == it["header"]["member_id"])
    };
    sandbox.wait_until("etcd のリーダー", |_| anyhow::Ok(ports.iter().any(is_leader)))?;
    ports.into_iter().find(is_leader).context("etcd のリーダーがいない")
}

/// `port` で待つ etcd の JSON API を呼ぶ。接続は、`agent` が使い回す。
fn post(agent: &ureq::Agent, port: u16, path: &str, body: &Value) -> Result<Value> {
    let mut reply =
        agent.post(format!("http://127.0.0.1:{port}/v3/{path}")).send(body.to_string())?;
    Ok(serde_json::from_str(&reply.body_mut().read_to_string()?)?)
}
