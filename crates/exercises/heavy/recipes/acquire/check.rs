//! 検査: 答えの文を本物の PostgreSQL で実行する。1 人ずつ取得したあと、2 人の取得を重ねる。

use anyhow::Result;
use postgres::Client;
use postgres::types::Type;

use crate::database::{Database, describe, join};

const SCHEMA: &str = "CREATE TABLE leases (
    name TEXT PRIMARY KEY, holder TEXT NOT NULL, token BIGINT NOT NULL, expires_at TIMESTAMPTZ NOT NULL
)";
const HOLDER: &str = "SELECT holder || ' #' || token FROM leases WHERE name = 'order-7'";
const NAME: &str = "order-7";
/// 検査の間には失効しない長さ。秒に丸めた答えを見分けるために、端数をつける。
const TTL_MS: i64 = 3_600_500;

const DOUBLE: &str =
    "持ち主がいるのに、取得が成功している。2 つのワーカーが、同じ注文を同時に処理する。";
const SHUT_OUT: &str = "空いているリースを取得できない。その注文は、いつまでも処理されない。";
const STALE: &str =
    "トークンが、前の持ち主より大きくない。止まっていた持ち主の書き込みを、拒否できなくなる。";
const UNTRUE: &str =
    "行の持ち主かトークンが、取得の結果と合わない。持ち主が、延長も解放もできなくなる。";
const EXPIRY: &str = "期限が、取得の時刻に TTL を足した時刻になっていない。持ち主の見込みとは違う時刻に、リースが失効する。";
const ERROR: &str =
    "文がエラーになる。呼び出し側は、ほかに持ち主がいるのか、故障なのかを区別できない。";

/// 取得の文の結果。取得できれば、トークンを持つ。
type Reply = Result<Option<i64>, postgres::Error>;

/// 答えを確かめる。
///
/// # Errors
/// 持ち主が 2 人になるか、空いているのに取得できなければ、その理由と時系列を返す。PostgreSQL を起動できないときも、そう知らせる。
pub fn check(sql: &str) -> Result<()> {
    let mut db = Database::start(("持ち主", HOLDER))?;
    db.reset(SCHEMA)?;
    let mut last = 0;
    // 同じ名前のワーカーが取得し直しても、トークンは増えなければならない。
    for holder in ["A", "B", "B"] {
        last = take(&mut db, sql, holder, last)?;
        let reply = acquire(&mut db.own, sql, NAME, "C");
        let token = report(&mut db, "C が取得を試みる", reply)?;
        db.require(token.is_none(), DOUBLE)?;
        require_holder(&mut db, holder, last)?;
        expire(&mut db)?;
    }
    take(&mut db, sql, "A", last)?;
    let reply = acquire(&mut db.own, sql, "order-8", "C");
    let token = report(&mut db, "C が、別の名前のリースの取得を試みる", reply)?;
    db.require(token.is_some(), SHUT_OUT)?;

    db.reset(SCHEMA)?;
    race(&mut db, sql)?;
    expire(&mut db)?;
    race(&mut db, sql)
}

fn acquire(client: &mut Client, sql: &str, name: &str, holder: &str) -> Reply {
    let rows = client
        .query_typed(sql, &[(&name, Type::TEXT), (&holder, Type::TEXT), (&TTL_MS, Type::INT8)])?;
    rows.first().map(|row| row.try_get(0)).transpose()
}

fn report(db: &mut Database, what: &str, reply: Reply) -> Result<Option<i64>> {
    let words = match &reply {
        Ok(Some(token)) => format!("トークン {token}"),
        Ok(None) => "0 行".to_owned(),
        Err(error) => describe(error),
    };
    db.note(&format!("{what}: {words}"))?;
    db.require(reply.is_ok(), ERROR)?;
    Ok(reply?)
}

/// 空いているリースを `holder` に取得させ、トークンを返す。`last` は、前の持ち主のトークンである。
fn take(db: &mut Database, sql: &str, holder: &str, last: i64) -> Result<i64> {
    let before: String = db.own.query_one("SELECT clock_timestamp()::text", &[])?.get(0);
    let reply = acquire(&mut db.own, sql, NAME, holder);
    let token = report(db, &format!("{holder} が取得を試みる"), reply)?;
    db.require(token.is_some(), SHUT_OUT)?;
    let token = token.unwrap_or_default();
    db.require(token > last, STALE)?;
    require_holder(db, holder, token)?;
    let is_exact = format!(
        "SELECT FROM leases
         WHERE expires_at - INTERVAL '{TTL_MS} ms' BETWEEN '{before}' AND clock_timestamp()"
    );
    let is_exact = db.own.query_opt(&is_exact, &[])?.is_some();
    db.require(is_exact, EXPIRY).map(|()| token)
}

fn require_holder(db: &mut Database, holder: &str, token: i64) -> Result<()> {
    let stored = db.own.query_opt(HOLDER, &[])?.map(|row| row.get(0));
    db.require(stored == Some(format!("{holder} #{token}")), UNTRUE)
}

fn expire(db: &mut Database) -> Result<()> {
    db.own.batch_execute("UPDATE leases SET expires_at = now() - INTERVAL '1 ms'")?;
    db.note("(リースが失効する)")
}

/// A の文がコミットされる前に、B の文を始める。
fn race(db: &mut Database, sql: &str) -> Result<()> {
    let (mut a, mut b) = (db.connect()?, db.connect()?);
    a.batch_execute("BEGIN")?;
    let first = report(db, "A が取得を試みる(コミットの前)", acquire(&mut a, sql, NAME, "A"))?;
    db.require(first.is_some(), SHUT_OUT)?;
    let reply = std::thread::scope(|scope| {
        let (mut a, threads) = (a, [scope.spawn(|| acquire(&mut b, sql, NAME, "B"))]);
        db.settle(&threads)?;
        db.note("B の文が始まる")?;
        a.batch_execute("COMMIT")?;
        anyhow::Ok(threads.map(join))
    });
    let [reply] = reply?;
    let second = report(db, "A がコミットし、B の文が終わる", reply)?;
    db.require(second.is_none(), DOUBLE)?;
    require_holder(db, "A", first.unwrap_or_default())
}
