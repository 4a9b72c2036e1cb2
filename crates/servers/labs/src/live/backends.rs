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
    let mut setup = Setup { lab, directory, ports: Vec::new(), link: None };
    // 在庫をサーバーに置く実験では、このファイルは使われない。
    sqlite::create(&setup)?;
    let start_servers = match lab.product() {
        Product::Redis if is_redlock(lab) => redlock::start,
        Product::Redis => redis::start,
        Product::Postgresql => postgres::start,
        Product::Mysql => mysql::start,
        Product::Etcd => etcd::start,
        Product::Zookeeper => zookeeper::start,
        Product::Consul => consul::start,
        Product::S3 => s3::start,
    };
    let software = start_servers(sandbox, &mut setup)?;
    Ok((setup, software))
}

/// Redlock の実験か。製品は Redis だが、5 ノードを使うので、モジュールが別である。
fn is_redlock(lab: &Lab) -> bool {
    matches!(lab.lock, Redlock | RedlockFsync)
}

/// 起動済みのサーバーの、ロックと在庫のクライアントを作る。
pub(super) fn connect(setup: &Setup) -> Result<Clients> {
    let lab = setup.lab;
    // クライアントは、それぞれが自分の `Setup` を持つ。
    let own = setup.clone();
    Ok(match lab.product() {
        Product::Redis if is_redlock(lab) => with_sqlite(redlock::Redlock(own), setup)?,
        Product::Redis if lab.store == Store::File => with_sqlite(redis::Redis(own), setup)?,
        Product::Redis => both(redis::Redis(own)),
        Product::Postgresql => both(postgres::Postgres::new(own)),
        Product::Mysql => both(mysql::Mysql::new(own)),
        Product::Etcd if lab.store == Store::File => with_sqlite(etcd::Etcd::new(own), setup)?,
        Product::Etcd => both(etcd::Etcd::new(own)),
        Product::Zookeeper => with_sqlite(zookeeper::Zookeeper::new(own)?, setup)?,
        Product::Consul => with_sqlite(consul::Consul::new(own), setup)?,
        Product::S3 => {
            Clients { lock: Box::new(s3::lock(setup)), stock: Box::new(s3::Object::new(own)) }
        }
    })
}

/// ロックと在庫が、同じサーバーにある場合。
fn both(client: impl Lock + Stock + Clone + 'static) -> Clients {
    Clients { lock: Box::new(client.clone()), stock: Box::new(client) }
}

/// 在庫が、ロックのサーバーの外の SQLite にある場合。
fn with_sqlite(lock: impl Lock + 'static, setup: &Setup) -> Result<Clients> {
    let stock = sqlite::Sqlite::open(setup)?;
    Ok(Clients { lock: Box::new(lock), stock: Box::new(stock) })
}

/// ロックと在庫を、ワーカーとは別の接続から見る。
pub(super) fn observe(setup: &Setup) -> Result<Observation> {
    let mut clients = connect(setup)?;
    let lock_states = clients.lock.lock_states()?;
    let (stock, fence) = clients.stock.observe()?;
    Ok(Observation { lock_states, stock, fence })
}
