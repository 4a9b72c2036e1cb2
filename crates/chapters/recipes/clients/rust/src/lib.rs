//! 拒否されたら `None` か `false` を、成否が不明なら `Err` を返す。
pub mod db;
use db::{Db, Result};

pub struct Lease {
    pub name: String,
    pub holder: String,
    pub token: i64,
}

/// `sql` には、`lease.sql` の中身を渡す。
pub struct Leases<'a> {
    pub db: &'a mut dyn Db,
    pub sql: &'a str,
}

impl<'a> Leases<'a> {
    pub fn acquire(&mut self, name: &str, ttl_ms: i64) -> Result<Option<Lease>> {
        let holder = uuid::Uuid::new_v4().to_string();
        if !self.db.update(self.named("acquire")?, &[&holder, &ttl_ms, &name])? {
            return Ok(None);
        }
        let token = self.db.select(self.named("token")?, &[&name, &holder])?;
        Ok(token.map(|token| Lease { name: name.into(), holder, token }))
    }

    pub fn renew(&mut self, lease: &Lease, ttl_ms: i64) -> Result<bool> {
        let Lease { name, holder, .. } = lease;
        self.db.update(self.named("renew")?, &[&ttl_ms, name, holder])
    }

    pub fn release(&mut self, lease: &Lease) -> Result<bool> {
        self.db.update(self.named("release")?, &[&lease.name, &lease.holder])
    }

    pub fn read(&mut self, lease: &Lease, sku: &str) -> Result<Option<i64>> {
        self.db.update(self.named("register")?, &[&lease.token, &sku])?;
        self.db.select(self.named("read")?, &[&sku, &lease.token])
    }

    pub fn write(&mut self, lease: &Lease, sku: &str, stock: i64) -> Result<bool> {
        self.db.update(self.named("write")?, &[&stock, &sku, &lease.token])
    }

    fn named(&self, name: &str) -> Result<&'a str> {
        let start = self.sql.find(&format!("-- name: {name} "));
        let statement = start.and_then(|at| self.sql[at..].split(';').next());
        Ok(statement.ok_or(format!("lease.sql に {name} がない"))?)
    }
}
