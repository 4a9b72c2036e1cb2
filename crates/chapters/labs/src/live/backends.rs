//! 実験に合う製品のモジュールを選ぶ。

use std::rc::Rc;

use harness::sandbox::Sandbox;
use history::Observation;

use super::client::{Lock, Stock};
use super::error::Result;
use super::setup::Setup;
use super::{etcd, postgres, redis, redlock, sqlite, zookeeper};
use crate::lab::{self, Lab, Server, Store};

/// 1 つのプロセスが使う接続。
pub(super) struct Clients {
    /// ロックを使わない実験では `None`
    pub(super) lock: Option<Box<dyn Lock>>,
    pub(super) stock: Box<dyn Stock>,
}

/// `lab` のサーバーを起動して、在庫を用意する。サーバーの名前とバージョンも返す。
pub(super) fn start(sandbox: &mut Sandbox, lab: &'static Lab) -> Result<(Setup, String)> {
    let mut setup = Setup::new(lab, sandbox.directory().to_owned(), Vec::new());
    sqlite::create(&setup)?;
    let software = match lab.server() {
        Server::Sqlite => format!("SQLite {}", rusqlite::version()),
        Server::Etcd => etcd::start(sandbox, &mut setup)?,
        Server::Zookeeper => zookeeper::start(sandbox, &mut setup)?,
        Server::Redis => redis::start(sandbox, &mut setup)?,
        Server::Redlock => redlock::start(sandbox, &mut setup)?,
        Server::Postgres | Server::Pgbouncer => postgres::start(sandbox, &setup)?,
    };
    Ok((setup, software))
}

/// ほかの誰かが起動したサーバーに、[`Setup::scope`] の在庫を用意する。もうあれば、何も変えない。
pub(super) fn prepare(setup: &Setup) -> Result<()> {
    if setup.lab.store == Store::File {
        sqlite::create(setup)?;
    }
    match setup.lab.server() {
        Server::Sqlite | Server::Redlock => Ok(()),
        Server::Etcd => etcd::create_stock(setup),
        Server::Zookeeper => zookeeper::create_root(setup),
        Server::Redis => redis::create_stock(setup),
        Server::Postgres | Server::Pgbouncer => postgres::create_database(setup),
    }
}

pub(super) fn connect(setup: &Setup) -> Result<Clients> {
    let (lab, held) = (setup.lab, Rc::default());
    let postgres = || Box::new(postgres::Postgres { setup: setup.clone(), held: Rc::clone(&held) });
    let lock: Option<Box<dyn Lock>> = match lab.server() {
        _ if lab.lock == lab::Lock::None => None,
        Server::Sqlite => Some(Box::new(sqlite::Sqlite::open(setup.clone())?)),
        Server::Etcd => Some(Box::new(etcd::Etcd::new(setup.clone()))),
        Server::Zookeeper => Some(Box::new(zookeeper::Zookeeper::new(setup.clone())?)),
        Server::Redis => Some(Box::new(redis::Redis(setup.clone()))),
        Server::Redlock => Some(Box::new(redlock::Redlock { setup: setup.clone() })),
        Server::Postgres | Server::Pgbouncer => Some(postgres()),
    };
    let stock: Box<dyn Stock> = match (lab.store, lab.server()) {
        (Store::File, _) => Box::new(sqlite::Sqlite::open(setup.clone())?),
        (_, Server::Etcd) => Box::new(etcd::Etcd::new(setup.clone())),
        (_, Server::Redis) => Box::new(redis::Redis(setup.clone())),
        _ => postgres(),
    };
    Ok(Clients { lock, stock })
}

/// ロックと在庫を、ワーカーとは別の接続から見る。
pub(super) fn observe(setup: &Setup) -> Result<Observation> {
    let Clients { lock, mut stock } = connect(setup)?;
    let lock_states = lock.map(|mut lock| lock.lock_states()).transpose()?.unwrap_or_default();
    let (stock, fence) = stock.observe()?;
    Ok(Observation { lock_states, stock, fence })
}
