//! 試すロックの相手になるサーバー。使い捨てのものを起動するか、読者のテスト用のものを指す。

use std::fs::File;
use std::net::{SocketAddr, ToSocketAddrs as _};
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use chart::harmless;
use harness::sandbox::{
    Address, MYSQL_SOCKET, Options, POSTGRES_PORT, POSTGRES_SOCKETS, Product, RedisPair, Sandbox,
};

use crate::error::{Error, Result};
use crate::leftovers;

/// ZooKeeper に認めさせるセッションの長さの上限。
const LONGEST_SESSION: Duration = Duration::from_secs(3600);
const DURABLE: [&str; 4] = ["--appendonly", "yes", "--appendfsync", "always"];

/// `--server` に書ける製品。
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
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
#[derive(Clone, Debug)]
pub(crate) enum Choice {
    /// 使い捨てのサーバー。`is_durable` なら、Redis は書き込みのたびに fsync する
    Private { kind: Kind, is_durable: bool },
    /// 読者のサーバーのノード
    Target(Vec<SocketAddr>),
}

impl Choice {
    /// `ホスト:ポート` をコンマで区切った `targets` を調べ、どれにも接続できることを確かめる。
    pub(crate) fn target(targets: &str, allows_remote: bool) -> Result<Choice> {
        let node = |target: &str| {
            let resolved =
                target.to_socket_addrs().map_err(|_| Error::BadTarget(harmless(target)))?;
            let resolved: Vec<SocketAddr> = resolved.collect();
            if !allows_remote && !resolved.iter().all(|it| it.ip().is_loopback()) {
                return Err(Error::Remote(harmless(target)));
            }
            let mut failure = Error::BadTarget(harmless(target));
            for address in resolved {
                match Address::Tcp(address).connect() {
                    Ok(_) => return Ok(address),
                    Err(error) => failure = Error::Unreachable(harmless(target), error),
                }
            }
            Err(failure)
        };
        targets.split(',').map(node).collect::<Result<_>>().map(Choice::Target)
    }

    /// 読者のサーバーが、まだ接続を受け付けることを確かめる。
    pub(crate) fn check(&self) -> Result<()> {
        let Choice::Target(nodes) = self else { return Ok(()) };
        let lost = nodes.iter().find(|it| Address::Tcp(**it).connect().is_err());
        lost.map_or(Ok(()), |it| Err(Error::TargetLost(*it)))
    }

    /// 使い捨てのサーバーなら、その製品。
    pub(crate) fn private(&self) -> Option<Kind> {
        let Choice::Private { kind, .. } = self else { return None };
        Some(*kind)
    }

    /// SIGKILL のあとに何が残るか。
    pub(crate) fn persistence(&self) -> &'static str {
        let Choice::Private { kind, is_durable } = self else { return "" };
        match kind {
            Kind::Redis | Kind::Redlock if *is_durable => "appendfsync always",
            Kind::Redis | Kind::Redlock | Kind::Memcached => "永続化なし",
            Kind::Etcd
            | Kind::Zookeeper
            | Kind::Postgres
            | Kind::Mysql
            | Kind::Mariadb
            | Kind::Consul => "永続化あり",
            Kind::None => "",
        }
    }
}

/// 動いているサーバーと、アダプターを動かすサンドボックス。
pub(crate) struct Server {
    sandbox: Mutex<Sandbox>,
    /// クライアントの接続するノード
    pub(crate) nodes: Vec<Address>,
    /// フェイルオーバーを試すときだけある
    pub(crate) pair: Option<RedisPair>,
    pub(crate) directory: PathBuf,
    _claim: File,
}

impl Server {
    pub(crate) fn start(choice: &Choice, options: &Options, has_replica: bool) -> Result<Server> {
        let mut sandbox = Sandbox::open(options)?;
        let directory = sandbox.directory().to_owned();
        let (claim, mut pair) = (leftovers::claim(&directory)?, None);
        let nodes = match *choice {
            Choice::Target(ref nodes) => nodes.iter().copied().map(Address::Tcp).collect(),
            Choice::Private { kind, is_durable } => {
                let arguments = if is_durable { &DURABLE[..] } else { &[] };
                pair = has_replica.then(|| sandbox.start_redis_pair(arguments)).transpose()?;
                match &pair {
                    Some(pair) => vec![Address::local(pair.primary)],
                    None => launch(&mut sandbox, kind, arguments)?,
                }
            }
        };
        Ok(Server { sandbox: Mutex::new(sandbox), nodes, pair, directory, _claim: claim })
    }

    pub(crate) fn sandbox(&self) -> MutexGuard<'_, Sandbox> {
        self.sandbox.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// 使い捨てのサーバーが終了していないことを確かめる。時間を測っている筋書きが呼ぶので、ほかが使用中なら待たない。
    pub(crate) fn glance(&self) -> Result<()> {
        Ok(self.sandbox.try_lock().map_or(Ok(()), |mut it| it.check())?)
    }

    /// 成績表に書く、名前とバージョン。
    pub(crate) fn software(&self, choice: &Choice) -> Result<String> {
        let product = match choice.private() {
            None => return Ok("--target で指したもの".to_owned()),
            Some(Kind::None) => return Ok("なし".to_owned()),
            Some(Kind::Redis | Kind::Redlock) => Product::Redis,
            Some(Kind::Etcd) => Product::Etcd,
            Some(Kind::Zookeeper) => Product::Zookeeper,
            Some(Kind::Postgres) => Product::Postgres,
            Some(Kind::Mysql) => Product::Mysql,
            Some(Kind::Mariadb) => Product::Mariadb,
            Some(Kind::Memcached) => Product::Memcached,
            Some(Kind::Consul) => Product::Consul,
        };
        let version = self.sandbox().version(product)?;
        Ok(match self.nodes.len() {
            1 => version,
            count => format!("{version} の {count} ノード"),
        })
    }
}

fn launch(sandbox: &mut Sandbox, kind: Kind, redis: &[&str]) -> Result<Vec<Address>> {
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
