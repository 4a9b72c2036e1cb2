//! サーバーの役を、何が受け持つか。

use std::path::Path;

use super::postgres::OnPostgres;
use super::redis::OnRedis;
use super::remote::Processes;
use crate::engine::Subject;

/// ロックサーバーとストアを、何で動かすか。ワーカーは、いつも読者のプログラムである。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Backend {
    /// どちらも、読者のプログラム
    Own,
    /// ロックサーバーは、Redis と [`Backend::LUA`]
    Redis,
    /// どちらも、1 つの PostgreSQL と [`Backend::SQL`]
    Postgres,
}

impl Backend {
    /// Redis で実行するスクリプトの、ファイルの名前。
    pub const LUA: &str = "redis.lua";
    /// PostgreSQL で実行する SQL の、ファイルの名前。
    pub const SQL: &str = "postgres.sql";

    /// `command` で起動するプログラムを、本物のプロセスで動かす。
    /// `source` は、読者のファイルのあるディレクトリである。
    ///
    /// # Errors
    ///
    /// サーバーを起動できない。エラーは、読者に見せる文である。
    pub fn launch(self, source: &Path, command: Vec<String>) -> Result<Box<dyn Subject>, String> {
        let processes = Processes(command);
        Ok(match self {
            Backend::Own => Box::new(processes),
            Backend::Redis => Box::new(OnRedis { script: source.join(Self::LUA), processes }),
            Backend::Postgres => Box::new(OnPostgres::launch(&source.join(Self::SQL), processes)?),
        })
    }
}
