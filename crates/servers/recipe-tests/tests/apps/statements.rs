//! レシピ 6 と、「障害のとき」のページの SQL を、1 文ずつ実行する。

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::{POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER};
use mysql::prelude::Queryable as _;

use crate::printed;
use crate::server::Database::{self, Mysql, Postgres};
use crate::server::{Connection, Server};

pub(crate) const POSTGRES: &str =
    include_str!("../../../../../book/files/sql/lease-statements.sql");
const MYSQL: &str = include_str!("../../../../../book/files/sql/lease-statements-mysql.sql");
pub(crate) const LEASES: &str = include_str!("../../../../../book/files/lease.sql");
const ITEMS: &str = "CREATE TABLE items (sku CHAR(1) PRIMARY KEY, stock BIGINT,
    fence_token BIGINT DEFAULT 0, version BIGINT DEFAULT 0);
    INSERT INTO items (sku, stock) VALUES ('X', 100)";

/// `:名前` に入れる値。
type Values<'a> = [(&'a str, &'a str)];

/// 残ったリースを調べる文(`inspect`)か、外す文(`release`)。
pub(crate) fn incident(database: Database, name: &str) -> Result<&'static str> {
    let postgres = include_str!("../../../../../book/files/incident/postgres.sql");
    printed(
        database.choose(postgres, include_str!("../../../../../book/files/incident/mysql.sql")),
        name,
    )
}

/// `file` のアンカー `name` にある文。コメントだけの残りは除く。
fn statements(file: &'static str, name: &str) -> Result<Vec<&'static str>> {
    let mut all: Vec<_> = printed(file, name)?.split(';').collect();
    let rest = all.pop().unwrap_or_default();
    let is_blank = |line: &str| line.trim().is_empty() || line.trim().starts_with("--");
    ensure!(rest.lines().all(is_blank), "{name} に、; で終わらない文がある: {rest}");
    Ok(all)
}

fn bind(sql: &str, values: &Values) -> String {
    values.iter().fold(sql.to_owned(), |sql, (name, value)| sql.replace(name, value))
}

/// `sql` を実行し、変更した行の数を返す。
fn changes(db: &mut Connection, sql: &str, values: &Values) -> Result<u64> {
    let sql = bind(sql, values);
    match db {
        Connection::Postgres(db) => Ok(db.execute(&sql, &[])?),
        Connection::Mysql(db) => Ok(db.query_iter(&sql)?.affected_rows()),
    }
}

/// ページの SQL で、リースを操作する。
struct Leases {
    server: Server,
    /// 取得の文。MySQL では、準備の文が前にある
    acquire: Vec<&'static str>,
    renew: &'static str,
    release: &'static str,
}

impl Leases {
    /// 接続のタイムゾーンは、UTC からずらしておく。
    fn open(database: Database) -> Result<Leases> {
        let tables = database.choose(LEASES, printed(MYSQL, "tables")?);
        let mut server = Server::start(database, &format!("{tables}{ITEMS}"))?;
        let setting = database.choose("TIME ZONE INTERVAL", "time_zone =");
        server.db.execute(&format!("SET {setting} '+09:00'"))?;
        let mut acquire = statements(database.choose(POSTGRES, MYSQL), "lease")?;
        let release = acquire.pop().context("解放の文がない")?;
        let renew = acquire.pop().context("延長の文がない")?;
        Ok(Leases { server, acquire, renew, release })
    }

    /// 取得できれば、トークンを返す。
    fn acquire(&mut self, name: &str) -> Result<Option<i64>> {
        let name = format!("'{name}'");
        let values = [(":name", name.as_str()), (":holder", "'host:1'"), (":ttl", "600")];
        let db = &mut self.server.db;
        if self.server.database == Postgres {
            return Ok(db.numbers(&bind(self.acquire[0], &values))?.pop());
        }
        let token = db.number(&bind(&self.acquire[..3].join(";"), &values))?;
        let sql = self.acquire[3].replace(":token", &token.to_string());
        Ok((changes(db, &sql, &values)? == 1).then_some(token))
    }

    /// リース `a` への文 `sql` が、1 行を変更したか。
    fn send(&mut self, sql: &str, token: i64) -> Result<bool> {
        let token = token.to_string();
        let values =
            [(":name", "'a'"), (":holder", "'host:2'"), (":token", &token), (":ttl", "900")];
        Ok(changes(&mut self.server.db, sql, &values)? == 1)
    }

    fn inspect(&mut self) -> Result<Vec<Vec<String>>> {
        self.server.db.execute(incident(self.server.database, "inspect")?)
    }
}

fn only_the_holder_renews_and_releases(leases: &mut Leases) -> Result<()> {
    let Leases { renew, release, .. } = *leases;
    let first = leases.acquire("a")?.context("空いているのに取得できない")?;
    assert_eq!(leases.acquire("a")?, None);
    assert!(leases.send(renew, first)?);

    leases.server.db.execute("UPDATE leases SET expires_at = DEFAULT")?;
    assert!(!leases.send(renew, first)?, "失効したリースを延長できる");
    assert!(!leases.send(release, first)?, "失効に気づかない");

    let second = leases.acquire("a")?.context("失効しても取得できない")?;
    assert!(!leases.send(renew, first)?, "ほかの持ち主のリースを延長できる");
    assert!(!leases.send(release, first)?, "ほかの持ち主のリースを解放できる");
    assert!(leases.send(release, second)?);

    let other = leases.acquire("b")?.context("別の名前を取得できない")?;
    assert!(first < second && second < other, "{first}、{second}、{other} の順に増えていない");
    leases.server.db.execute("UPDATE leases SET expires_at = DEFAULT").map(drop)
}

fn an_operator_expires_only_the_lease_seen(leases: &mut Leases) -> Result<()> {
    const NONE: &str = "このほかに、期限内のリースはない";
    let release = incident(leases.server.database, "release")?;
    let token = leases.acquire("a")?.context("取得できない")?;
    let rows = leases.inspect()?;
    assert_eq!(rows[0][..3], ["a", "host:1", &token.to_string()]);
    assert!((300..=601).contains(&rows[0][3].parse::<i64>()?), "残りの秒数が違う: {rows:?}");
    assert_eq!(rows[1][0], NONE);

    assert!(leases.send(release, token)?);
    assert_eq!(leases.inspect()?[0][0], NONE);
    assert_eq!(leases.server.db.number("SELECT token FROM leases WHERE name = 'a'")?, token);

    leases.acquire("a")?.context("外しても、取得できない")?;
    assert!(!leases.send(release, token)?, "次の持ち主のリースを外した");
    Ok(())
}

/// A(トークン 1)のあとで ORM が行を読み、B(トークン 2)の登録のあとで、全カラムを保存する。
/// そのあとで、A が読み直して書けるかを返す。`register` は、登録の文である。
fn old_holder_writes_after_an_orm(db: &mut Connection, register: &str) -> Result<bool> {
    let shared = statements(POSTGRES, "shared")?;
    ensure!(shared.len() == 3, "登録、読み取り、書き込みのほかの文がある: {shared:?}");
    let a = [(":sku", "'X'"), (":token", "1"), (":stock", "97")];
    let b = [(":sku", "'X'"), (":token", "2")];
    db.execute("UPDATE items SET stock = 100, fence_token = 0")?;
    changes(db, register, &a)?;
    let loaded = db.numbers(&bind(shared[1], &a))?[0];
    changes(db, register, &b)?;
    let save = "UPDATE items SET stock = 100, fence_token = 1, version = version + 1";
    db.execute(&format!("{save} WHERE version = {loaded}"))?;

    let write = |version: i64| shared[2].replace(":version", &version.to_string());
    ensure!(changes(db, &write(loaded), &a)? == 0, "古いバージョンで書ける");
    changes(db, register, &a)?;
    if let [version] = db.numbers(&bind(shared[1], &a))?[..] {
        return Ok(changes(db, &write(version), &a)? == 1);
    }
    let version = db.numbers(&bind(shared[1], &b))?[0];
    ensure!(changes(db, &write(version).replace(":stock", "95"), &b)? == 1, "B が書けない");
    Ok(false)
}

fn an_orm_cannot_write_an_old_token_back(db: &mut Connection) -> Result<()> {
    let register = statements(POSTGRES, "shared")?[0];
    assert!(!old_holder_writes_after_an_orm(db, register)?);
    let careless = register.replace(", version = version + 1", "");
    assert!(old_holder_writes_after_an_orm(db, &careless)?, "守りを外しても、害が出ない");
    Ok(())
}

/// ほかの接続で `first` を実行して、`second` がそのロックを待つ間に、`end` を実行する。
fn behind_a_lock<T: Send>(
    server: &mut Server,
    first: &str,
    second: impl FnOnce(&mut Connection) -> Result<T> + Send,
    end: &str,
) -> Result<(T, Vec<i64>)> {
    std::thread::scope(|scope| {
        // 途中で失敗しても、先に接続が閉じて、待っているスレッドが終わる。
        let mut holder = server.connect()?;
        let mut waiter = server.connect()?;
        holder.execute(&format!("BEGIN; {first}"))?;
        let waiting = scope.spawn(move || second(&mut waiter));
        server.wait_until("ロック待ち", |server| Ok(server.waiting()? > 0))?;
        let ended = holder.numbers(end)?;
        Ok((waiting.join().ok().context("待つ側が panic した")??, ended))
    })
}

fn on_either_database(database: Database) -> Result<Leases> {
    let mut leases = Leases::open(database)?;
    only_the_holder_renews_and_releases(&mut leases)?;
    an_operator_expires_only_the_lease_seen(&mut leases)?;
    an_orm_cannot_write_an_old_token_back(&mut leases.server.db)?;
    Ok(leases)
}

#[test]
#[ignore = "サーバーが要る"]
fn on_postgres() -> Result<()> {
    let mut leases = on_either_database(Postgres)?;

    // トークンは、行のロックを待ち終えてから取る。待つ間にほかの名前が取った値より大きくなる。
    let server = &mut leases.server;
    let acquire = bind(leases.acquire[0], &[(":name", "'b'"), (":holder", "''"), (":ttl", "1")]);
    let lock = "SELECT FROM leases FOR UPDATE";
    let end = "SELECT nextval('lease_tokens'); ROLLBACK; SELECT currval('lease_tokens')";
    let (token, meanwhile) = behind_a_lock(server, lock, |db| db.number(&acquire), end)?;
    assert!(token > meanwhile[0], "待つ前のトークン {token} を使った");

    // レプリカと、行を読めないユーザーには、「ない」と答えない。
    let inspect = incident(Postgres, "inspect")?;
    server.sandbox.start_postgres_replica(POSTGRES_PORT + 1)?;
    let mut replica = postgres::Config::new();
    replica.host_path(server.sandbox.directory().join(POSTGRES_SOCKETS)).port(POSTGRES_PORT + 1);
    let replica = replica.user(POSTGRES_USER).connect(postgres::NoTls)?;
    let rows = Connection::Postgres(Box::new(replica)).execute(inspect)?;
    assert!(rows.concat().contains(&"見えない: ここはレプリカである".to_owned()), "{rows:?}");
    server.db.execute(
        "CREATE ROLE guest; GRANT SELECT ON leases TO guest;
         ALTER TABLE leases ENABLE ROW LEVEL SECURITY; SET ROLE guest",
    )?;
    assert_eq!(leases.inspect()?[0][0], "見えない: 権限がない");
    Ok(())
}

#[test]
#[ignore = "MySQL の起動に時間がかかる"]
fn weekly_on_mysql() -> Result<()> {
    let mut leases = on_either_database(Mysql)?;

    // 準備のあとで追い越されたトークンでは、リースが空いていても取得できない。
    let overtaken = leases.server.db.number(&leases.acquire[1..3].join(";"))?;
    leases.server.db.execute("UPDATE leases SET expires_at = DEFAULT")?;
    let token = leases.acquire("a")?.context("取得できない")?;
    assert!(leases.send(leases.release, token)?);
    assert!(!leases.send(leases.acquire[3], overtaken)?, "トークンが戻る");

    leases.server.db.execute("SET GLOBAL read_only = ON")?;
    assert_eq!(leases.inspect()?[0][0], "見えない: ここは読み取り専用である");
    Ok(())
}
