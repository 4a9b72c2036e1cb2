//! レシピと短い SQL を、小さな店のアプリケーション(`shop/`)に組み込んで動かす。
//! 場面はそこに書いてあり、ここではサーバーを用意する。

use std::process::Command;

use anyhow::{Result, ensure};
use harness::sandbox::Proxy;

use crate::everyday::schema;
use crate::program::install;
use crate::server::{Database, Server};

const HERE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/apps");

/// `command` を `server` につないで動かし、成功することを確かめる。
fn run(server: &Server, command: &mut Command) -> Result<()> {
    let proxy = Proxy::open(std::slice::from_ref(&server.address))?;
    let output = command.env("DATABASE_URL", server.database.url(proxy.ports()[0])).output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}

/// どちらのデータベースでも動く場面。
const SHARED: [&str; 2] = ["shop.test_requests", "shop.test_jobs"];

/// `modules` の場面を実行するコマンド。
fn unittest(modules: &[&str]) -> Result<Command> {
    let installed = install("python")?;
    let mut python = Command::new(format!("{installed}/.venv/bin/python"));
    python.args(["-B", "-m", "unittest", "--buffer"]).args(modules);
    python.current_dir(HERE).env("PYTHONPATH", installed);
    Ok(python)
}

#[test]
#[ignore = "サーバーが要る"]
fn the_recipes_hold_in_a_shop_on_postgres() -> Result<()> {
    let mut server = Server::start(Database::Postgres, "")?;
    let redis = server.sandbox.start_redis(&[])?.to_string();
    run(&server, unittest(&SHARED)?.arg("shop.test_postgres").env("REDIS_PORT", redis))
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_the_recipes_hold_in_a_shop_on_mysql() -> Result<()> {
    run(&Server::start(Database::Mysql, "")?, &mut unittest(&SHARED)?)
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_celery_loses_and_repeats_jobs_and_the_recipes_hold() -> Result<()> {
    let mut server = Server::start(Database::Postgres, "")?;
    let redis = server.sandbox.start_redis(&[])?.to_string();
    run(&server, unittest(&["shop.test_celery"])?.env("REDIS_PORT", redis))
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_the_typescript_recipes_share_a_pool_of_one() -> Result<()> {
    let server = Server::start(Database::Postgres, &schema(Database::Postgres))?;
    let script = format!("{}/pool.mjs", install("typescript")?);
    std::fs::copy(format!("{HERE}/shop/pool.mjs"), &script)?;
    run(&server, Command::new("node").arg(script))
}
