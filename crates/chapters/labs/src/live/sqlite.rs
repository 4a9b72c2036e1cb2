//! SQLite。ロックの行と、在庫の行。在庫の行は、ほかの製品の実験でも使う。

use history::{Fence, LockState, WriteResult};
use rusqlite::{Connection, OptionalExtension as _, TransactionBehavior};
use sim::Client;

use super::client::{Grant, Lock, Reply, Stock};
use super::error::Result;
use super::setup::Setup;
use crate::lab::Guard;

const CREATE_STOCK: &str = include_str!("sql/stock.sql");
const CREATE_LOCKS: &str = include_str!("sql/locks.sql");
const ACQUIRE: &str = include_str!("sql/sqlite/acquire.sql");
const RELEASE: &str = include_str!("sql/sqlite/release.sql");
const REGISTER: &str = include_str!("sql/sqlite/register.sql");
const WRITE: &str = include_str!("sql/sqlite/write.sql");
const WRITE_VERSION: &str = include_str!("sql/sqlite/write_version.sql");
const MARK: &str = include_str!("sql/sqlite/mark.sql");
const WRITE_MARKED: &str = include_str!("sql/sqlite/write_marked.sql");

pub(super) fn create(setup: &Setup) -> Result<()> {
    let Sqlite { mut db, .. } = Sqlite::open(setup.clone())?;
    let creating = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    if !creating.prepare("SELECT 1 FROM sqlite_schema")?.exists(())? {
        creating.execute_batch(CREATE_LOCKS)?;
        creating.execute_batch(CREATE_STOCK)?;
    }
    Ok(creating.commit()?)
}

pub(super) struct Sqlite {
    setup: Setup,
    db: Connection,
    /// 読んだときのバージョン
    version: i64,
}

impl Sqlite {
    pub(super) fn open(setup: Setup) -> Result<Sqlite> {
        let db = Connection::open(setup.directory.join(setup.scoped("shop.db")))?;
        // 落とすのはプロセスだけなので、ディスクに届くのは待たない。
        db.execute_batch("PRAGMA synchronous = OFF")?;
        Ok(Sqlite { setup, db, version: 0 })
    }
}

impl Lock for Sqlite {
    fn acquire(&mut self, random: &str) -> Result<Reply> {
        // RETURNING の返したトークンは、コミットが済んでから使う。
        let taking = self.db.transaction()?;
        let asked = (random, self.setup.lease_millis().cast_signed());
        let token = taking.query_row(ACQUIRE, asked, |row| row.get(0)).optional()?;
        taking.commit()?;
        Ok(Reply::of(token))
    }

    fn release(&mut self, random: &str) -> Result<()> {
        self.db.execute(RELEASE, [random])?;
        Ok(())
    }

    fn lock_states(&mut self) -> Result<Vec<LockState>> {
        let is_held = "SELECT expiry > unixepoch('subsec') * 1000 FROM locks";
        Ok(vec![LockState::of(self.db.query_row(is_held, (), |row| row.get(0))?)])
    }
}

impl Stock for Sqlite {
    fn read(&mut self, grant: &Grant) -> Result<i64> {
        let reading = self.db.transaction()?;
        let amount = match self.setup.lab.guard {
            Guard::Token => reading.query_row(REGISTER, [grant.token], |row| row.get(0))?,
            Guard::Random => reading.query_row(MARK, [&grant.random], |row| row.get(0))?,
            _ => reading.query_row("SELECT amount FROM stock", (), |row| row.get(0))?,
        };
        self.version = reading.query_row("SELECT version FROM stock", (), |row| row.get(0))?;
        reading.commit()?;
        Ok(amount)
    }

    fn write(&mut self, grant: &Grant, left: i64) -> Result<WriteResult> {
        let changed = match self.setup.lab.guard {
            Guard::Token => self.db.execute(WRITE, (grant.token, left))?,
            Guard::Version => self.db.execute(WRITE_VERSION, (self.version, left))?,
            Guard::Random => self.db.execute(WRITE_MARKED, (&grant.random, left))?,
            _ => self.db.execute("UPDATE stock SET amount = ?1 WHERE id = 1", [left])?,
        };
        Ok(WriteResult::of(changed == 1))
    }

    fn observe(&mut self) -> Result<(i64, Option<Fence>)> {
        let all = "SELECT amount, token, version, mark FROM stock";
        let (amount, token, version, random): (i64, i64, i64, Option<String>) =
            self.db.query_row(all, (), |row| row.try_into())?;
        let by = |random: String| if random.starts_with('A') { Client::A } else { Client::B };
        let fence = match self.setup.lab.guard {
            Guard::Token => (token > 0).then_some(Fence::Token(token)),
            Guard::Version => Some(Fence::Version(version)),
            _ => random.map(by).map(Fence::Random),
        };
        Ok((amount, fence))
    }
}
