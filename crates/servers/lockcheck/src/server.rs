//! 試すロックの相手になるサーバー。使い捨てのものか読者のコマンドで起動するか、動いているものを使う。

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use harness::sandbox::{
    Address, MYSQL_SOCKET, Options, POSTGRES_PORT, POSTGRES_SOCKETS, Product, RedisPair, Sandbox,
};

use crate::custom::Custom;
use crate::error::{Error, Result, cause, printable};
use crate::mutex::locked;

/// ZooKeeper に認めさせるセッションの長さの上限。
const LONGEST_SESSION: Duration = Duration::from_secs(3600);
/// 書き込みのたびに fsync させる、Redis の引数。
const DURABLE: [&str; 4] = ["--appendonly", "yes", "--appendfsync", "always"];

/// `--server` に書ける製品。
#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
pub(crate) enum Kind {
    Redis,
    #[value(name = "redis:3")]
    Redlock,
    Etcd,
    Zookeeper,
    Postgres,
    Mysql,
    Mariadb,
    Memcached,
    Consul,
    None,
}

/// どのサーバーを使うか。
pub(crate) enum Choice {
    /// 使い捨てのサーバー
    Private(Kind),
    /// ノードごとの、起動するシェルのコマンド
    Commands(Vec<String>),
    /// すでに動いているノード
    Target(Vec<SocketAddr>),
}

impl Choice {
    /// `ホスト:ポート` の形の `targets` で動いているサーバー。
    pub(crate) fn target(targets: &[String], allows_remote: bool) -> Result<Choice> {
        let nodes = targets.iter().map(|it| locate(it, allows_remote));
        Ok(Choice::Target(nodes.collect::<Result<_>>()?))
    }

    /// 動いていたサーバーが、まだ接続を受け付けることを確かめる。
    pub(crate) fn check(&self) -> Result<()> {
        let Choice::Target(nodes) = self else { return Ok(()) };
        nodes.iter().try_for_each(|it| reach(*it))
    }

    /// 成績表の合格が頼っている、サーバーの設定。
    pub(crate) fn settings(&self) -> &'static str {
        match self {
            Choice::Target(_) => "そのサーバーのいまの設定。再起動に耐えるかは分からない",
            Choice::Commands(_) => "--start のコマンドでの設定",
            Choice::Private(Kind::Redis | Kind::Redlock) => {
                "キーを追い出さない(maxmemory 0)。restart では appendfsync always"
            }
            Choice::Private(Kind::Postgres) => "read committed、PgBouncer なし、レプリカなし",
            Choice::Private(Kind::Mysql | Kind::Mariadb) => "repeatable read、レプリカなし",
            Choice::Private(Kind::Memcached) => "メモリに空きがあり、キーを追い出さない",
            Choice::Private(Kind::Etcd) => "1 ノード",
            Choice::Private(Kind::Zookeeper) => "1 ノード、tickTime=200",
            Choice::Private(Kind::Consul) => "1 ノード、session_ttl_min=1s",
            Choice::Private(Kind::None) => "TMPDIR のファイルシステム",
        }
    }

    /// 使い捨てのサーバーなら、その製品。
    pub(crate) fn private(&self) -> Option<Kind> {
        let Choice::Private(kind) = self else { return None };
        Some(*kind)
    }
}

/// `target` のアドレスのうち、接続できるもの。本番のサーバーを誤って指さないよう、ほかのマシンは拒否する。
fn locate(target: &str, allows_remote: bool) -> Result<SocketAddr> {
    let mut failure = Error::BadTarget(printable(target));
    let addresses: Vec<_> = target.to_socket_addrs().into_iter().flatten().collect();
    if !allows_remote && !addresses.iter().all(|it| it.ip().is_loopback()) {
        return Err(Error::Remote(printable(target)));
    }
    for address in addresses {
        match reach(address) {
            Ok(()) => return Ok(address),
            Err(error) => failure = error,
        }
    }
    Err(failure)
}

/// `address` に接続できることを確かめる。
fn reach(address: SocketAddr) -> Result<()> {
    let connection = Address::Tcp(address).connect();
    connection.map(drop).map_err(|error| Error::Unreachable(address.to_string(), cause(&error)))
}

/// Redis の動かし方。ほかの製品では、どれも同じである。
pub(crate) enum Mode {
    /// ディスクに何も書かない
    Volatile,
    /// 書き込みのたびに fsync する
    Durable,
    /// レプリカを 1 つつける
    Replicated,
}

/// 動いているサーバーと、アダプターを動かすサンドボックス。
pub(crate) struct Server {
    /// 読者のコマンドで起動したノード。使い捨てのサーバーでは空
    customs: Mutex<Vec<Custom>>,
    sandbox: Mutex<Sandbox>,
    /// ノードのアドレス。再起動やフェイルオーバーで変わることがある
    nodes: Mutex<Vec<Address>>,
    /// フェイルオーバーを試すときだけある
    pub pair: Option<RedisPair>,
    /// サンドボックスの一時ディレクトリ
    pub directory: PathBuf,
}

impl Server {
    /// `choice` のサーバーを起動する。`ttl_ms` は、読者のコマンドに渡す。
    pub(crate) fn start(
        choice: &Choice,
        options: &Options,
        mode: Mode,
        ttl_ms: u64,
    ) -> Result<Server> {
        let mut sandbox = Sandbox::open(options)?;
        let mut pair = None;
        let mut customs = Vec::new();
        let nodes = match (choice, mode) {
            (Choice::Target(nodes), _) => nodes.iter().copied().map(Address::Tcp).collect(),
            (Choice::Commands(lines), _) => {
                for (node, line) in lines.iter().enumerate() {
                    customs.push(Custom::new(&mut sandbox, line, node, ttl_ms)?);
                }
                customs.iter_mut().map(|it| it.launch(&mut sandbox)).collect::<Result<_>>()?
            }
            // フェイルオーバーを試すのは、Redis だけである(`Planner::obstacle`)。
            (_, Mode::Replicated) => {
                let pair = pair.insert(sandbox.start_redis_pair(&DURABLE)?);
                vec![Address::local(pair.primary)]
            }
            (Choice::Private(kind), Mode::Durable) => launch(&mut sandbox, *kind, &DURABLE)?,
            (Choice::Private(kind), Mode::Volatile) => launch(&mut sandbox, *kind, &[])?,
        };
        Ok(Server {
            directory: sandbox.directory().to_owned(),
            customs: Mutex::new(customs),
            sandbox: Mutex::new(sandbox),
            nodes: Mutex::new(nodes),
            pair,
        })
    }

    /// サンドボックスを借りる。返すまで、ほかの組は待たされる。
    pub(crate) fn sandbox(&self) -> MutexGuard<'_, Sandbox> {
        locked(&self.sandbox)
    }

    /// クライアントの接続するノード。
    pub(crate) fn nodes(&self) -> Vec<Address> {
        locked(&self.nodes).clone()
    }

    /// サーバーが終了していないことを確かめる。
    /// 時間を測っている実行が呼ぶので、ほかが使用中なら待たない。
    pub(crate) fn try_check(&self) -> Result<()> {
        // 確かめられなかった分は、次の呼び出しで確かめる。
        if let Ok(mut customs) = self.customs.try_lock() {
            customs.iter_mut().try_for_each(Custom::check)?;
        }
        if let Ok(mut sandbox) = self.sandbox.try_lock() {
            sandbox.check()?;
        }
        Ok(())
    }

    /// `only` のノード(`None` ならすべて)を SIGKILL で落としてから、起動し直す。
    ///
    /// 読者のコマンドのサーバーでは、`only` によらず、すべてのノードを起動し直す。
    /// コマンドを落としても動き続けるノードがあれば、何も起動せずに `false` を返す。
    pub(crate) fn restart(&self, only: Option<usize>) -> Result<bool> {
        let mut customs = locked(&self.customs);
        let mut sandbox = self.sandbox();
        if !customs.is_empty() {
            for custom in customs.iter_mut() {
                custom.kill();
            }
            if customs.iter().any(Custom::is_listening) {
                return Ok(false);
            }
            *locked(&self.nodes) =
                customs.iter_mut().map(|it| it.launch(&mut sandbox)).collect::<Result<_>>()?;
            return Ok(true);
        }
        // 同時の故障にするため、すべて落としてから起動する。
        let nodes = only.map_or(0..self.nodes().len(), |node| node..node + 1);
        for node in nodes.clone() {
            sandbox.kill(node);
        }
        for node in nodes {
            sandbox.restart(node)?;
        }
        Ok(true)
    }

    /// プライマリを落とし、レプリカを昇格させる。
    pub(crate) fn fail_over(&self) -> Result<()> {
        // レプリカがあるのは、`Mode::Replicated` で起動したときだけである。
        let Some(pair) = &self.pair else { return Ok(()) };
        let mut sandbox = self.sandbox();
        // 最初に起動したノードが、プライマリである。
        sandbox.kill(0);
        *locked(&self.nodes) = vec![Address::local(pair.replica)];
        Ok(sandbox.promote_redis(pair.replica)?)
    }

    /// 成績表に書く、名前とバージョン。
    pub(crate) fn software(&self, choice: &Choice) -> Result<String> {
        let kind = match choice {
            Choice::Private(kind) => kind,
            Choice::Commands(_) => return Ok("--start のサーバー".to_owned()),
            Choice::Target(_) => return Ok("--target のサーバー".to_owned()),
        };
        let product = match kind {
            Kind::None => return Ok("サーバーなし".to_owned()),
            Kind::Redis | Kind::Redlock => Product::Redis,
            Kind::Etcd => Product::Etcd,
            Kind::Zookeeper => Product::Zookeeper,
            Kind::Postgres => Product::Postgres,
            Kind::Mysql => Product::Mysql,
            Kind::Mariadb => Product::Mariadb,
            Kind::Memcached => Product::Memcached,
            Kind::Consul => Product::Consul,
        };
        let version = self.sandbox().version(product)?;
        Ok(match self.nodes().len() {
            1 => version,
            count => format!("{version} の {count} ノード"),
        })
    }
}

/// 使い捨ての `kind` を起動し、ノードのアドレスを返す。`redis` は、Redis に渡す引数である。
fn launch(sandbox: &mut Sandbox, kind: Kind, redis: &[&str]) -> Result<Vec<Address>> {
    // SQL のサーバーには、ポートではなく Unix ドメインソケットで接続する。
    let socket =
        |sandbox: &Sandbox, path: &str| Ok(vec![Address::Unix(sandbox.directory().join(path))]);
    let ports = match kind {
        Kind::Redis => vec![sandbox.start_redis(redis)?],
        Kind::Redlock => (0..3).map(|_| Ok(sandbox.start_redis(redis)?)).collect::<Result<_>>()?,
        Kind::Etcd => sandbox.start_etcd(1)?,
        Kind::Zookeeper => vec![sandbox.start_zookeeper(LONGEST_SESSION, &[])?],
        Kind::Memcached => vec![sandbox.start_memcached()?],
        Kind::Consul => vec![sandbox.start_consul()?],
        Kind::None => Vec::new(),
        Kind::Postgres => {
            sandbox.start_postgres()?;
            return socket(sandbox, &format!("{POSTGRES_SOCKETS}/.s.PGSQL.{POSTGRES_PORT}"));
        }
        Kind::Mysql => {
            sandbox.start_mysql()?;
            return socket(sandbox, MYSQL_SOCKET);
        }
        Kind::Mariadb => {
            sandbox.start_mariadb()?;
            return socket(sandbox, "mariadb/socket");
        }
    };
    Ok(ports.into_iter().map(Address::local).collect())
}
