//! 本文の「共通の準備」のとおりに動くクライアント。

use std::fmt::Display;
use std::time::Duration;

use harness::sandbox::{Address, Proxy};

use super::connection::{Connection, Database, Failure, Reply};

const FRAMES: [&str; 2] = [
    include_str!("../../../sql/transaction/postgres/frame.sql"),
    include_str!("../../../sql/transaction/mysql/frame.sql"),
];
const ATTEMPTS: u32 = 8;

/// `:名前` に渡す値。
pub type Values<'a> = [(&'a str, &'a dyn Display)];

/// 手順の直前に、その名前とプロキシを渡して呼ばれる。テストは、ここで故障を起こす。
pub type Hook<'a> = Box<dyn FnMut(&str, &Proxy) -> Result<(), Failure> + 'a>;

/// ファイルの文を、コメントを除いて並べる。
pub fn statements(file: &str) -> Vec<String> {
    let code: Vec<_> = file.lines().filter_map(|line| line.split("--").next()).collect();
    let code = code.join(" ");
    code.split(';').map(str::trim).filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

/// ファイルにある、ちょうど `N` 個の文。
pub fn exactly<const N: usize>(file: &str) -> Result<[String; N], Failure> {
    statements(file).try_into().map_err(|all| Failure::Unexpected(format!("文の数: {all:?}")))
}

/// 自分だけのプロキシを通して接続し、切れたら次の文でつなぎ直す。
pub struct Client<'a> {
    database: Database,
    /// `None` なら、サーバーの既定の分離レベル
    level: Option<&'static str>,
    connection: Option<Connection>,
    proxy: Proxy,
    pub hook: Option<Hook<'a>>,
}

impl Client<'_> {
    pub fn new(
        database: Database,
        server: &Address,
        level: Option<&'static str>,
    ) -> Result<Self, Failure> {
        let proxy = Proxy::open(std::slice::from_ref(server))?;
        Ok(Client { database, level, connection: None, proxy, hook: None })
    }

    /// 宛先への送信のような、SQL でない手順の直前にも呼ぶ。
    pub fn step(&mut self, name: &str) -> Result<(), Failure> {
        self.hook.as_mut().map_or(Ok(()), |hook| hook(name, &self.proxy))
    }

    pub fn execute(&mut self, sql: &str, values: &Values) -> Result<Reply, Failure> {
        let bind = |sql: String, (name, value): &(&str, &dyn Display)| {
            sql.replace(&format!(":{name}"), &format!("'{value}'"))
        };
        let mut connection = self.connection.take().map_or_else(|| self.connect(), Ok)?;
        self.step(sql.split(' ').next().unwrap_or_default())?;
        let reply = connection.execute(&values.iter().fold(sql.to_owned(), bind));
        if !matches!(reply, Err(Failure::Disconnected)) {
            self.connection = Some(connection);
        }
        reply
    }

    /// `body` を 1 つのトランザクションで実行する。競合と切断では、`BEGIN` からやり直す。
    pub fn transaction<T>(
        &mut self,
        mut body: impl FnMut(&mut Self) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        self.retry(|client| client.attempt(&mut body))
    }

    /// 競合と切断のたびに、間隔を延ばして `attempt` をやり直す。
    pub fn retry<T>(
        &mut self,
        mut attempt: impl FnMut(&mut Self) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        for round in 0..ATTEMPTS {
            match attempt(self) {
                Err(Failure::Conflict | Failure::Disconnected) => {}
                result => return result,
            }
            std::thread::sleep(Duration::from_millis(1 << round));
        }
        Err(Failure::Unexpected("リトライの上限に達した".to_owned()))
    }

    fn attempt<T>(
        &mut self,
        body: impl FnOnce(&mut Self) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let frame = self.database.choose(FRAMES[0], FRAMES[1]);
        let (begin, restore) = frame.split_once("COMMIT;").unwrap_or_default();
        let result = self.execute_file(begin).and_then(|()| body(self));
        let result = result.and_then(|value| self.execute("COMMIT", &[]).map(|_| value));
        if self.connection.is_none() {
            return result;
        }
        if result.is_err() {
            self.execute("ROLLBACK", &[])?;
        }
        self.execute_file(restore).and(result)
    }

    pub fn execute_file(&mut self, file: &str) -> Result<(), Failure> {
        statements(file).iter().try_for_each(|sql| self.execute(sql, &[]).map(drop))
    }

    fn connect(&self) -> Result<Connection, Failure> {
        let mut connection = Connection::open(self.database, self.proxy.ports()[0])?;
        if let Some(level) = self.level {
            let scope = self.database.choose("SESSION CHARACTERISTICS AS", "SESSION");
            connection.execute(&format!("SET {scope} TRANSACTION ISOLATION LEVEL {level}"))?;
        }
        Ok(connection)
    }
}
