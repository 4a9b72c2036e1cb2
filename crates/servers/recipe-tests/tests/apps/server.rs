//! 使い捨てのデータベースと、テストがそれを調べるための接続。

use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::{
    Address, MYSQL_SOCKET, Options, PGBOUNCER_PORT, POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER,
    Proxy, Sandbox,
};
use mysql::prelude::Queryable as _;
use postgres::SimpleQueryMessage;

/// サーバーやプログラムを待つ時間の上限。
const PATIENCE: Duration = Duration::from_secs(180);
/// PgBouncer に、順に貸させる接続の数。
const POOLED: usize = 7;

/// レシピを試すデータベース。
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Database {
    Postgres,
    Mysql,
}

impl Database {
    /// 2 つのうち、このデータベースのためのもの。
    pub(crate) fn choose<T>(self, postgres: T, mysql: T) -> T {
        if self == Database::Postgres { postgres } else { mysql }
    }

    /// 127.0.0.1 の `port` につなぐ URL。
    pub(crate) fn url(self, port: u16) -> String {
        match self {
            Database::Postgres => {
                format!("postgresql://{POSTGRES_USER}@127.0.0.1:{port}/postgres?sslmode=disable")
            }
            Database::Mysql => format!("mysql://root@127.0.0.1:{port}/test"),
        }
    }
}

/// テストが、プログラムを通さずに使う接続。
pub(crate) enum Connection {
    Postgres(Box<postgres::Client>),
    Mysql(mysql::Conn),
}

impl Connection {
    /// `;` で区切った文を実行し、最後の文の行を返す。
    pub(crate) fn execute(&mut self, script: &str) -> Result<Vec<Vec<String>>> {
        let mut rows = Vec::new();
        for sql in script.split(';').filter(|it| !it.trim().is_empty()) {
            rows = match self {
                Connection::Mysql(db) => db.query_map(sql, mysql_fields)?,
                Connection::Postgres(db) => {
                    db.simple_query(sql)?.iter().filter_map(postgres_fields).collect()
                }
            };
        }
        Ok(rows)
    }

    /// `sql` が返す値を、すべて整数として読む。
    pub(crate) fn numbers(&mut self, sql: &str) -> Result<Vec<i64>> {
        self.execute(sql)?.concat().iter().map(|it| Ok(it.parse()?)).collect()
    }

    /// `sql` が返す最初の値を、整数として読む。
    pub(crate) fn number(&mut self, sql: &str) -> Result<i64> {
        Ok(self.execute(sql)?.concat().first().context("行がない")?.parse()?)
    }
}

/// 行のメッセージなら、そのカラムの値。NULL は空文字列にする。
fn postgres_fields(message: &SimpleQueryMessage) -> Option<Vec<String>> {
    let SimpleQueryMessage::Row(row) = message else { return None };
    Some((0..row.len()).map(|column| row.get(column).unwrap_or_default().to_owned()).collect())
}

/// 行のカラムの値。NULL は空文字列にする。
fn mysql_fields(row: mysql::Row) -> Vec<String> {
    (0..row.len()).map(|column| row.get(column).flatten().unwrap_or_default()).collect()
}

/// 起動したデータベース。
pub(crate) struct Server {
    pub database: Database,
    /// テストが、状態を調べたり変えたりするための接続
    pub db: Connection,
    /// プログラムの接続先
    pub address: Address,
    /// `address` が PgBouncer か
    pub is_pooled: bool,
    /// テストの接続を、TCP からサーバーのソケットへ中継する。故障は起こさない
    proxy: Proxy,
    pub sandbox: Sandbox,
}

impl Server {
    /// サーバーを起動し、`schema` を実行する。
    pub(crate) fn start(database: Database, schema: &str) -> Result<Server> {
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
        configure(database, &mut db)?;
        db.execute(schema)?;
        Ok(Server { database, db, address, is_pooled: false, proxy, sandbox })
    }

    /// `db` とは別の接続を開く。
    pub(crate) fn connect(&self) -> Result<Connection> {
        connect(self.database, &self.proxy)
    }

    /// これから起動するプログラムを、トランザクションモードの PgBouncer につなぐ。
    pub(crate) fn put_behind_pgbouncer(&mut self) -> Result<()> {
        self.sandbox.start_pgbouncer()?;
        let socket = format!("{POSTGRES_SOCKETS}/.s.PGSQL.{PGBOUNCER_PORT}");
        self.address = Address::Unix(self.sandbox.directory().join(socket));
        self.is_pooled = true;
        // すいている PgBouncer は同じ接続ばかりを貸すので、接続に状態を残す誤りが隠れる。
        self.connect_to_pgbouncer("pgbouncer")?.batch_execute("SET server_round_robin = 1")?;
        let mut clients = Vec::new();
        for _ in 0..POOLED {
            let mut client = self.connect_to_pgbouncer(POSTGRES_USER)?;
            client.batch_execute("BEGIN")?;
            clients.push(client);
        }
        clients.iter_mut().try_for_each(|it| Ok(it.batch_execute("COMMIT")?))
    }

    fn connect_to_pgbouncer(&self, database: &str) -> Result<postgres::Client> {
        let mut config = postgres::Config::new();
        config.host_path(self.sandbox.directory().join(POSTGRES_SOCKETS)).port(PGBOUNCER_PORT);
        Ok(config.user(POSTGRES_USER).dbname(database).connect(postgres::NoTls)?)
    }

    /// これから開く接続を、5 秒何も送らなければ切るかを決める。運用する人が、サーバーに置く設定である。
    pub(crate) fn limit_idling(&mut self, is_limited: bool) -> Result<()> {
        let (setting, limit) = self.database.choose(
            ("ALTER ROLE ALL SET idle_in_transaction_session_timeout", "'5s'"),
            ("SET GLOBAL wait_timeout", "5"),
        );
        let value = if is_limited { limit } else { "DEFAULT" };
        self.db.execute(&format!("{setting} = {value}")).map(drop)
    }

    /// サーバーを SIGKILL で落とす。
    pub(crate) fn crash(&mut self) {
        self.sandbox.kill(0);
    }

    /// 同じデータで起動し直す。
    pub(crate) fn restart(&mut self) -> Result<()> {
        // 開いたままの接続があると、古い PostgreSQL の子プロセスが残ることがある。
        self.proxy.cut();
        self.proxy.heal();
        self.sandbox.restart(0)?;
        self.db = self.connect()?;
        configure(self.database, &mut self.db)
    }

    /// ロックを持っているかもしれない、ほかの接続の ID。
    /// タイムアウトで切られるのも、この接続である。
    pub(crate) fn sessions(&mut self) -> Result<Vec<i64>> {
        self.db.numbers(self.database.choose(
            "SELECT pid FROM pg_stat_activity WHERE xact_start IS NOT NULL
             AND backend_type = 'client backend' AND pid <> pg_backend_pid()",
            "SELECT id FROM performance_schema.processlist
             WHERE user = 'root' AND id <> connection_id()",
        ))
    }

    /// [`Server::sessions`] を、タイムアウトを待たずにサーバーの側から切る。
    pub(crate) fn end_sessions(&mut self) -> Result<()> {
        for id in self.sessions()? {
            let postgres = format!("SELECT pg_terminate_backend({id})");
            // MySQL では、先に切れていた接続がエラーになる。切れたことは、下で確かめる。
            let _ = self.db.execute(&self.database.choose(postgres, format!("KILL {id}")));
        }
        self.wait_for_no_sessions()
    }

    /// [`Server::sessions`] がなくなるまで待つ。
    pub(crate) fn wait_for_no_sessions(&mut self) -> Result<()> {
        self.wait_until("残った接続の切断", |server| Ok(server.sessions()?.is_empty()))
    }

    /// ロックを待っている接続の数。
    pub(crate) fn waiting(&mut self) -> Result<i64> {
        self.db.number(self.database.choose(
            "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'",
            "SELECT count(DISTINCT requesting_engine_transaction_id)
             FROM performance_schema.data_lock_waits",
        ))
    }

    /// `condition` が成り立つまで待つ。`what` は、タイムアウトのメッセージに入る名詞句である。
    pub(crate) fn wait_until(
        &mut self,
        what: &str,
        mut condition: impl FnMut(&mut Server) -> Result<bool>,
    ) -> Result<()> {
        let since = Instant::now();
        while !condition(self)? {
            self.sandbox.check()?;
            ensure!(since.elapsed() < PATIENCE, "{what}を待ちきれなかった");
            std::thread::sleep(Duration::from_millis(20));
        }
        Ok(())
    }
}

/// 起動のたびに入れる設定。`--no-defaults` の MySQL は、`SET PERSIST` の値も読み直さない。
fn configure(database: Database, db: &mut Connection) -> Result<()> {
    if database == Database::Mysql {
        // PyMySQL は使えれば TLS を使うが、それではプロキシがリクエストを見分けられない。
        db.execute("SET GLOBAL tls_version = ''; ALTER INSTANCE RELOAD TLS NO ROLLBACK ON ERROR")?;
    }
    // マネージドのデータベースの既定と同じく、UTC で動かす。
    db.execute(database.choose(
        "ALTER ROLE ALL SET TimeZone = 'UTC'; SET TimeZone = 'UTC'",
        "SET GLOBAL time_zone = '+00:00'; SET time_zone = '+00:00'",
    ))?;
    Ok(())
}

/// `proxy` を通して、サーバーに接続する。
fn connect(database: Database, proxy: &Proxy) -> Result<Connection> {
    let port = proxy.ports()[0];
    if database == Database::Mysql {
        // 既定では、プロキシを離れてサーバーのソケットにつなぎ直す。
        let url = database.url(port) + "?prefer_socket=false";
        return Ok(Connection::Mysql(mysql::Conn::new(url.as_str())?));
    }
    let mut config = postgres::Config::new();
    config.host("127.0.0.1").port(port).user(POSTGRES_USER);
    Ok(Connection::Postgres(Box::new(config.connect(postgres::NoTls)?)))
}
