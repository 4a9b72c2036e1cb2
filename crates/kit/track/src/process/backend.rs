//! サーバーの役を、何が受け持つか。

use std::env;
use std::path::{Path, PathBuf};

use super::postgres::{OnPostgres, find_programs};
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

    /// サーバーが入っているかを、起動せずに確かめる。
    ///
    /// # Errors
    ///
    /// 入っていない。エラーは、入れ方を述べる文である。
    pub fn require(self) -> Result<(), String> {
        let no_redis = "redis-server がない。\
            Debian や Ubuntu なら sudo apt install redis-server、\
            macOS なら brew install redis で入れる。";
        match self {
            Backend::Own => Ok(()),
            Backend::Redis => find_command("redis-server").map(drop).ok_or(no_redis.to_owned()),
            Backend::Postgres => find_programs().map(drop),
        }
    }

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

/// PATH にある、`name` というコマンド。
pub fn find_command(name: &str) -> Option<PathBuf> {
    let name = format!("{name}{}", env::consts::EXE_SUFFIX);
    let directories = env::var_os("PATH")?;
    env::split_paths(&directories).map(|it| it.join(&name)).find(|path| path.is_file())
}
