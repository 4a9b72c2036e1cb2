//! 実験に合う製品のモジュールを選ぶ。

use harness::sandbox::Sandbox;
use history::Observation;

use super::client::{Lock, Stock};
use super::error::Result;
use super::setup::Setup;
use super::{consul, etcd, mysql, postgres, redis, redlock, s3, sqlite, zookeeper};
use crate::lab::Lock::{Redlock, RedlockFsync};
use crate::lab::{Lab, Product, Store};

/// 1 つのプロセスが使う接続。
pub(super) struct Clients {
    pub(super) lock: Box<dyn Lock>,
    pub(super) stock: Box<dyn Stock>,
}

/// `lab` のサーバーを起動して、在庫を用意する。サーバーの名前とバージョンも返す。
pub(super) fn start(sandbox: &mut Sandbox, lab: &'static Lab) -> Result<(Setup, String)> {
    let directory = sandbox.directory().to_owned();
    let mut setup = Setup { lab, directory, ports: Vec::new(), replication: None };
    // 在庫をサーバーに置く実験では、このファイルは使われない。
    sqlite::create(&setup)?;
    let start = match lab.product() {
        _ if matches!(lab.lock, Redlock | RedlockFsync) => redlock::start,
        Product::Redis => redis::start,
        Product::Postgresql => postgres::start,
        Product::Mysql => mysql::start,
        Product::Etcd => etcd::start,
        Product::Zookeeper => zookeeper::start,
        Product::Consul => consul::start,
        Product::S3 => s3::start,
    };
    let software = start(sandbox, &mut setup)?;
    Ok((setup, software))
}

/// 起動済みのサーバーの、ロックと在庫のクライアントを作る。
pub(super) fn connect(setup: &Setup) -> Result<Clients> {
    let lab = setup.lab;
    // クライアントは、それぞれが自分の `Setup` を持つ。
    let own = setup.clone();
    let file = || sqlite::Sqlite::open(setup).map(Box::new);
    Ok(match lab.product() {
        _ if matches!(lab.lock, Redlock | RedlockFsync) => {
            Clients { lock: Box::new(redlock::Redlock(own)), stock: file()? }
        }
        Product::Redis if lab.store == Store::File => {
            Clients { lock: Box::new(redis::Redis(own)), stock: file()? }
        }
        Product::Redis => both(redis::Redis(own)),
        Product::Postgresql => both(postgres::Postgres::new(own)),
        Product::Mysql => both(mysql::Mysql::new(own)),
        Product::Etcd if lab.store == Store::File => {
            Clients { lock: Box::new(etcd::Etcd::new(own)), stock: file()? }
        }
        Product::Etcd => both(etcd::Etcd::new(own)),
        Product::Zookeeper => {
            Clients { lock: Box::new(zookeeper::Zookeeper::new(own)?), stock: file()? }
        }
        Product::Consul => Clients { lock: Box::new(consul::Consul::new(own)), stock: file()? },
        Product::S3 => {
            // Redis のクライアントはどのポートも Redis とみなすので、MinIO のポートを除く。
            let lock = redis::Redis(Setup { ports: vec![own.ports[s3::REDIS]], ..own.clone() });
            Clients { lock: Box::new(lock), stock: Box::new(s3::Object::new(own)) }
        }
    })
}

/// ロックと在庫が、同じサーバーにある場合。
fn both(client: impl Lock + Stock + Clone + 'static) -> Clients {
    Clients { lock: Box::new(client.clone()), stock: Box::new(client) }
}

/// ロックと在庫を、ワーカーとは別の接続から見る。
pub(super) fn observe(setup: &Setup) -> Result<Observation> {
    let Clients { mut lock, mut stock } = connect(setup)?;
    let lock_states = lock.lock_states()?;
    let (stock, fence) = stock.observe()?;
    Ok(Observation { lock_states, stock, fence })
}
