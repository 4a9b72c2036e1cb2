//! PostgreSQL と MySQL への接続を、同じ形で扱う。

use std::fmt::{self, Display};
use std::net::TcpStream;

use harness::sandbox::{Address, POSTGRES_USER};
use postgres::SimpleQueryMessage;

use super::mysql;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Database {
    Postgres,
    Mysql,
}

impl Database {
    /// 2 つのうち、このデータベースのためのもの。
    pub fn choose<T>(self, postgres: T, mysql: T) -> T {
        if self == Database::Postgres { postgres } else { mysql }
    }
}

/// 文が成功しなかった理由。本文の表「エラーとその扱い」の行に当たる。
#[derive(Debug)]
pub enum Failure {
    Duplicate,
    Conflict,
    Disconnected,
    /// テストがクライアントを落とした
    Killed,
    Unexpected(String),
}

impl Failure {
    /// PostgreSQL の SQLSTATE か、MySQL のエラー番号から決める。
    pub fn of(code: &str, message: &str) -> Failure {
        match code {
            "23505" | "1062" => Failure::Duplicate,
            "40001" | "40P01" | "55P03" | "1213" | "1205" => Failure::Conflict,
            "25P03" | "4031" => Failure::Disconnected,
            _ => Failure::Unexpected(format!("{code} {message}")),
        }
    }
}

impl Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Unexpected(message) => f.write_str(message),
            other => write!(f, "{other:?}"),
        }
    }
}

impl std::error::Error for Failure {}

impl From<std::io::Error> for Failure {
    fn from(_: std::io::Error) -> Failure {
        Failure::Disconnected
    }
}

impl From<mysql::Error> for Failure {
    fn from(error: mysql::Error) -> Failure {
        match error {
            mysql::Error::Disconnected => Failure::Disconnected,
            mysql::Error::Refused(code, message) => Failure::of(&code.to_string(), &message),
            mysql::Error::Unsupported(what) => Failure::Unexpected(what.to_owned()),
        }
    }
}

impl From<postgres::Error> for Failure {
    fn from(error: postgres::Error) -> Failure {
        let refusal = error.as_db_error();
        refusal.map_or(Failure::Disconnected, |it| Failure::of(it.code().code(), it.message()))
    }
}

#[derive(Default)]
pub struct Reply {
    /// NULL は空文字列になる
    pub rows: Vec<Vec<String>>,
    pub affected: usize,
}

impl Reply {
    /// 最初の行の、`column` 番目(0 から数える)の整数。
    pub fn number(&self, column: usize) -> Result<i64, Failure> {
        let number = self.rows.first().and_then(|row| row.get(column)?.parse().ok());
        number.ok_or_else(|| Failure::Unexpected(format!("整数がない: {:?}", self.rows)))
    }
}

pub enum Connection {
    Postgres(Box<postgres::Client>),
    Mysql(mysql::Client<TcpStream>),
}

impl Connection {
    /// 127.0.0.1 の `port` に接続する。
    pub fn open(database: Database, port: u16) -> Result<Connection, Failure> {
        if database == Database::Mysql {
            let stream = Address::local(port).connect()?;
            return Ok(Connection::Mysql(mysql::Client::log_in(stream, false)?));
        }
        let mut config = postgres::Config::new();
        config.host("127.0.0.1").port(port).user(POSTGRES_USER);
        Ok(Connection::Postgres(Box::new(config.connect(postgres::NoTls)?)))
    }

    /// 1 つの文を、1 回の往復で実行する。
    pub fn execute(&mut self, sql: &str) -> Result<Reply, Failure> {
        let client = match self {
            Connection::Mysql(client) => {
                let (rows, affected) = client.execute(sql)?;
                return Ok(Reply { rows, affected });
            }
            Connection::Postgres(client) => client,
        };
        let mut reply = Reply::default();
        for message in client.simple_query(sql)? {
            match message {
                SimpleQueryMessage::Row(row) => {
                    let field = |column| row.get(column).unwrap_or_default().to_owned();
                    reply.rows.push((0..row.len()).map(field).collect());
                }
                SimpleQueryMessage::CommandComplete(rows) => reply.affected = rows as usize,
                _ => {}
            }
        }
        Ok(reply)
    }
}
