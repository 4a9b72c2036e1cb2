//! `postgres` クレートと `mysql` クレートの違いを吸収する。
use mysql::prelude::{Queryable, ToValue};
use postgres::types::ToSql;

pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

pub trait Arg: ToSql + ToValue + Sync {}
impl<T: ToSql + ToValue + Sync> Arg for T {}

pub trait Db {
    /// 1 行を更新したかを返す。
    fn update(&mut self, sql: &str, args: &[&dyn Arg]) -> Result<bool>;
    fn select(&mut self, sql: &str, args: &[&dyn Arg]) -> Result<Option<i64>>;
}

impl Db for postgres::Client {
    fn update(&mut self, sql: &str, args: &[&dyn Arg]) -> Result<bool> {
        let args: Vec<_> = args.iter().map(|it| *it as _).collect();
        Ok(self.execute(sql, &args)? == 1)
    }

    fn select(&mut self, sql: &str, args: &[&dyn Arg]) -> Result<Option<i64>> {
        let args: Vec<_> = args.iter().map(|it| *it as _).collect();
        Ok(self.query_opt(sql, &args)?.map(|row| row.get(0)))
    }
}

impl Db for mysql::Conn {
    fn update(&mut self, sql: &str, args: &[&dyn Arg]) -> Result<bool> {
        let args: Vec<_> = args.iter().map(|it| it.to_value()).collect();
        self.exec_drop(sql, args)?;
        Ok(self.affected_rows() == 1)
    }

    fn select(&mut self, sql: &str, args: &[&dyn Arg]) -> Result<Option<i64>> {
        let args: Vec<_> = args.iter().map(|it| it.to_value()).collect();
        Ok(self.exec_first(sql, args)?)
    }
}
