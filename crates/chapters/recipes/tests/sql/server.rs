//! 本文のとおりにテーブルを作ったサーバーと、テストがそれを調べるための接続。

use std::net::TcpStream;

use anyhow::{Context as _, Result};
use harness::mysql;
use harness::sandbox::{
    Address, MYSQL_SOCKET, Options, POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER, Proxy, Sandbox,
};
use postgres::SimpleQueryMessage;

use crate::client::PATIENCE;
use crate::printed;

/// 本文に載せた SQL。[`printed`] で、名前を指定して取り出す。
pub const PRINTED: &str = include_str!("../../apps/printed.sql");
/// アウトボックスのレシピ。テーブルを作る SQL も、この中にある。
const OUTBOX: &str = include_str!("../../../../../book/files/outbox.py");

/// レシピを試すデータベース。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Database {
    Postgres,
    Mysql,
}

impl Database {
    /// 2 つのうち、このデータベースのためのもの。
    pub fn choose<T>(self, postgres: T, mysql: T) -> T {
        if self == Database::Postgres { postgres } else { mysql }
    }

    /// 環境変数や、本文の SQL の名前に使う表記。
    pub fn name(self) -> &'static str {
        self.choose("postgres", "mysql")
    }

    /// テーブル `leases` と `job_runs` を作る SQL。
    pub fn leases(self) -> &'static str {
        let postgres = include_str!("../../../../../book/files/lease-postgres.sql");
        self.choose(postgres, include_str!("../../../../../book/files/lease-mysql.sql"))
    }

    /// 残ったリースを調べる SQL(`inspect`)か、外す SQL(`release`)。
    pub fn incident(self, name: &str) -> Result<&'static str> {
        let postgres = include_str!("../../incident/postgres.sql");
        printed(self.choose(postgres, include_str!("../../incident/mysql.sql")), name)
    }

    /// セッションのタイムゾーンを、`+09:00` のような `offset` にする SQL。
    pub fn time_zone(self, offset: &str) -> String {
        format!("SET {} '{offset}'", self.choose("TIME ZONE INTERVAL", "time_zone ="))
    }

    /// もとからある `items` に、本文の手順でカラムとテーブルを足す SQL。
    fn schema(self) -> Result<String> {
        Ok(format!(
            "CREATE TABLE items (sku VARCHAR(200) PRIMARY KEY, stock BIGINT NOT NULL);{}{}{}",
            printed(PRINTED, "columns")?,
            self.leases(),
            printed(OUTBOX, self.name())?,
        ))
    }
}

/// テストが、アプリケーションを通さずに使う接続。
pub enum Connection {
    Postgres(Box<postgres::Client>),
    Mysql(mysql::Client<TcpStream>),
}

impl Connection {
    /// `;` で区切った文を実行し、最後の文の行を返す。
    pub fn execute(&mut self, script: &str) -> Result<Vec<Vec<String>>> {
        let mut rows = Vec::new();
        for sql in script.split(';').filter(|it| !it.trim().is_empty()) {
            rows = match self {
                Connection::Mysql(db) => db.execute(sql)?.0,
                Connection::Postgres(db) => {
                    db.simple_query(sql)?.iter().filter_map(fields).collect()
                }
            };
        }
        Ok(rows)
    }

    /// `sql` が返す最初の値を、整数として読む。
    pub fn number(&mut self, sql: &str) -> Result<i64> {
        Ok(self.execute(sql)?.concat().first().context("行がない")?.parse()?)
    }
}

/// 行のメッセージなら、そのカラムの値。NULL は空文字列にする。
fn fields(message: &SimpleQueryMessage) -> Option<Vec<String>> {
    let SimpleQueryMessage::Row(row) = message else { return None };
    Some((0..row.len()).map(|column| row.get(column).unwrap_or_default().to_owned()).collect())
}

/// 起動したデータベースと、いまの場面。
pub struct Server {
    pub database: Database,
    /// テストが、状態を調べたり変えたりするための接続
    pub db: Connection,
    /// サーバーの Unix ドメインソケット
    pub address: Address,
    /// いまの場面の、リースと商品の名前
    pub name: String,
    /// ここまでに始めた場面の数
    scenes: usize,
    /// テストの接続を、TCP からサーバーのソケットへ中継する。故障は起こさない
    proxy: Proxy,
    pub sandbox: Sandbox,
}

impl Server {
    /// サーバーを起動し、テーブルを作る。場面は、[`Server::begin`] で始める。
    pub fn start(database: Database) -> Result<Server> {
        let mut sandbox = Sandbox::open(&Options { patience: PATIENCE, ..Options::default() })?;
        match database {
            Database::Postgres => sandbox.start_postgres()?,
            Database::Mysql => sandbox.start_mysql()?,
        }

        // サーバーは Unix ドメインソケットで待ち受けるので、TCP の接続をそこへ中継する。
        let postgres = format!("{POSTGRES_SOCKETS}/.s.PGSQL.{POSTGRES_PORT}");
        let socket = sandbox.directory().join(database.choose(postgres.as_str(), MYSQL_SOCKET));
        let address = Address::Unix(socket);
        let proxy = Proxy::open(std::slice::from_ref(&address))?;
        let mut db = connect(database, &proxy)?;
        db.execute(&database.schema()?)?;
        Ok(Server { database, db, address, name: String::new(), scenes: 0, proxy, sandbox })
    }

    /// `db` とは別の接続を開く。
    pub fn connect(&self) -> Result<Connection> {
        connect(self.database, &self.proxy)
    }

    /// libpq に渡す、このサーバーの URL。
    pub fn postgres_url(&self) -> String {
        let port = self.proxy.ports()[0];
        format!("postgresql://{POSTGRES_USER}@127.0.0.1:{port}")
    }

    /// 在庫が 100 個の、新しい商品で場面を始める。
    pub fn begin(&mut self) -> Result<()> {
        self.scenes += 1;
        self.name = format!("item-{}", self.scenes);
        self.execute("INSERT INTO items (sku, stock) VALUES ('{name}', 100)")
    }

    /// `sql` の `{name}` を、いまの場面の名前にして実行する。
    pub fn execute(&mut self, sql: &str) -> Result<()> {
        self.db.execute(&sql.replace("{name}", &self.name)).map(drop)
    }

    /// [`Server::execute`] と同じく実行し、最初の値を整数として読む。
    pub fn number(&mut self, sql: &str) -> Result<i64> {
        self.db.number(&sql.replace("{name}", &self.name))
    }

    /// `sql` の返す数が `wanted` になるまで待つ。
    pub fn wait_for(&mut self, sql: &str, wanted: i64) -> Result<()> {
        let sql = sql.replace("{name}", &self.name);
        self.sandbox.wait_until(&sql, |_| anyhow::Ok(self.db.number(&sql)? == wanted))
    }

    /// いまの場面の商品の在庫。
    pub fn stock(&mut self) -> Result<i64> {
        self.number("SELECT stock FROM items WHERE sku = '{name}'")
    }

    /// 持ち主に知らせずに、リースを失効させる。
    /// クライアントの時計の検査を抜けて、SQL の条件を試せる。
    pub fn expire(&mut self) -> Result<()> {
        // `expires_at` の既定値は、過去の時刻である。
        self.execute("UPDATE leases SET expires_at = DEFAULT WHERE name = '{name}'")
    }
}

/// `proxy` を通して、サーバーに接続する。
fn connect(database: Database, proxy: &Proxy) -> Result<Connection> {
    let port = proxy.ports()[0];
    if database == Database::Mysql {
        // 更新件数は使わないので、`found_rows` は指定しない。
        let db = mysql::Client::log_in(Address::local(port).connect()?, false);
        return Ok(Connection::Mysql(db?));
    }
    let mut config = postgres::Config::new();
    config.host("127.0.0.1").port(port).user(POSTGRES_USER);
    Ok(Connection::Postgres(Box::new(config.connect(postgres::NoTls)?)))
}
