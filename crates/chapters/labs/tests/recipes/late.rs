//! 載せた文に、遅れた相手や重なった相手の文を割り込ませる。勝つのは、いつも 1 人だけである。

use anyhow::{Context as _, Result};
use harness::sandbox::{Options, Sandbox};
use postgres::Client;
use redis::cmd;

use super::{bind, has_waiter, number, start_postgres};

macro_rules! printed {
    ($path:literal) => {
        include_str!(concat!("../../../", $path))
    };
}

/// `first` をコミットする前に `second` を送り、待たされた `second` の更新件数を返す。
fn overlap([a, b]: &mut [Client; 2], first: &str, second: &str) -> Result<u64> {
    a.batch_execute(&format!("BEGIN; {first}"))?;
    std::thread::scope(|scope| {
        let second = scope.spawn(|| b.simple_query(second));
        while !second.is_finished() && !has_waiter(a)? {
            std::thread::yield_now();
        }
        a.batch_execute("COMMIT")?;
        let mut messages = second.join().ok().context("2 つ目の接続がパニックした")??;
        match messages.pop() {
            Some(postgres::SimpleQueryMessage::CommandComplete(rows)) => Ok(rows),
            other => anyhow::bail!("更新件数がない: {other:?}"),
        }
    })
}

#[test]
fn an_older_token_or_a_skipped_version_changes_no_row() -> Result<()> {
    let (_sandbox, mut both) = start_postgres()?;
    both[0].batch_execute("ALTER TABLE items ADD version BIGINT DEFAULT 7")?;
    let with = |sql, token, version| {
        bind(sql, &[(":id", 1), (":value", 5), (":token", token), (":version", version)])
    };
    let register = printed!("conditional-write/sql/register.sql");
    let write = printed!("conditional-write/sql/token.sql");
    assert_eq!(overlap(&mut both, &with(register, 2, 0), &with(register, 1, 0))?, 0);
    assert_eq!(overlap(&mut both, &with(write, 3, 0), &with(write, 2, 0))?, 0);
    let sequenced = printed!("conditional-write/sql/both.sql");
    for (version, rows) in [(8, 0), (7, 1), (7, 0), (8, 1)] {
        assert_eq!(both[0].execute(&with(sequenced, 3, version), &[])?, rows);
    }
    // 先の更新を待ってから、条件を評価し直す。在庫は 5 個で、バージョンは 9 である。
    let subtract =
        bind(printed!("conditional-write/sql/subtract.sql"), &[(":id", 1), (":count", 3)]);
    assert_eq!(overlap(&mut both, &subtract, &subtract)?, 0);
    let versioned = with(printed!("conditional-write/sql/version.sql"), 0, 10);
    assert_eq!(overlap(&mut both, &versioned, &versioned)?, 0);
    assert_eq!(number(&mut both[0], "SELECT version FROM items")?, 11);
    Ok(())
}

#[test]
fn a_zombie_on_redis_does_not_lower_the_registered_token() -> Result<()> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    let port = sandbox.start_redis(&[])?;
    let mut node = redis::Client::open(("127.0.0.1", port))?.get_connection()?;
    cmd("HSET").arg(("stock", "amount", 10)).exec(&mut node)?;
    let script = printed!("labs/src/live/lua/register.lua");
    for (token, read) in [(2, Some(10)), (1, None), (1, None), (2, Some(10))] {
        assert_eq!(cmd("EVAL").arg((script, 1, "stock", token)).query(&mut node), Ok(read));
    }
    Ok(())
}
