//! ロックサービスの外にある在庫。SQLite の 1 行である。

use history::{Fence, WriteResult};
use rusqlite::Connection;

use super::client::{Grant, STOCK_TABLE, Stock};
use super::error::Result;
use super::setup::Setup;
use crate::lab::Guard;

const REGISTER: &str = "UPDATE stock SET token = ?1 WHERE token <= ?1";
const WRITE: &str = "UPDATE stock SET amount = ?2, token = ?1 WHERE token <= ?1";
const WRITE_VERSION: &str = "UPDATE stock SET amount = ?2, version = ?1 + 1 WHERE version = ?1";

/// 在庫のテーブルと、その 1 行を作る。
pub(super) fn create(setup: &Setup) -> Result<()> {
    Ok(Sqlite::open(setup)?.db.execute_batch(STOCK_TABLE)?)
}

/// 在庫のクライアント。
pub(super) struct Sqlite {
    guard: Guard,
    db: Connection,
    /// 読んだときのバージョン
    version: i64,
}

impl Sqlite {
    pub(super) fn open(setup: &Setup) -> Result<Sqlite> {
        let db = Connection::open(setup.directory.join("shop.db"))?;
        // 落とすのはプロセスだけなので、ディスクに届くのは待たない。
        db.execute_batch("PRAGMA synchronous = OFF")?;
        Ok(Sqlite { guard: setup.lab.guard, db, version: 0 })
    }

    /// 在庫の数、トークン、バージョン。
    fn row(&self) -> Result<(i64, i64, i64)> {
        Ok(self.db.query_row("SELECT amount, token, version FROM stock", (), |it| it.try_into())?)
    }
}

impl Stock for Sqlite {
    fn read(&mut self, grant: &Grant) -> Result<i64> {
        if self.guard == Guard::Token {
            // トークンが古くて登録できなくても、そのまま読む。あとの書き込みが拒否される。
            self.db.execute(REGISTER, [grant.token])?;
        }
        let (amount, _, version) = self.row()?;
        self.version = version;
        Ok(amount)
    }

    fn write(&mut self, grant: &Grant, left: i64) -> Result<WriteResult> {
        let changed = match self.guard {
            Guard::Token => self.db.execute(WRITE, (grant.token, left))?,
            Guard::Version => self.db.execute(WRITE_VERSION, (self.version, left))?,
            _ => self.db.execute("UPDATE stock SET amount = ?1", [left])?,
        };
        // 条件に合わなければ、どの行も更新されない。
        Ok(WriteResult::of(changed == 1))
    }

    fn observe(&mut self) -> Result<(i64, Option<Fence>)> {
        let (amount, token, version) = self.row()?;
        let fence = match self.guard {
            Guard::Version => Some(Fence::Version(version)),
            // 誰も登録していない行のトークンは、0 である。
            _ if token > 0 => Some(Fence::Token(token)),
            _ => None,
        };
        Ok((amount, fence))
    }
}
