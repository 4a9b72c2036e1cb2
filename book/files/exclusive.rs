//! レシピ 5: ジョブが動いている間、同じジョブの起動を見送る。

use anyhow::{Context, Result};
use postgres::types::Type;
use postgres::{Client, NoTls, Transaction};

const TRY_LOCK: &str = "SELECT 1 WHERE pg_try_advisory_xact_lock($1)";
// プロセスが落ちたら、実行中の SQL も止めさせる。TRY_LOCK のあとに送ると、
// VACUUM を妨げる TRY_LOCK のスナップショットも消える
const WATCH: &str = "SET LOCAL client_connection_check_interval = '1s'";

/// ジョブごとの番号 `lock` をロックできたら `work` を呼ぶ。呼んだかを返す。
pub(crate) fn run_exclusive(
    db: &mut Client,
    lock: i64,
    work: impl FnOnce(&mut Transaction) -> Result<()>,
) -> Result<bool> {
    let mut tx = db.transaction()?;
    if tx.execute_typed(TRY_LOCK, &[(&lock, Type::INT8)])? == 0 {
        return Ok(false);
    }
    tx.batch_execute(WATCH)?;
    work(&mut tx)?; // ロックは、このトランザクションが終わるまで外れない
    tx.batch_execute("SELECT 1")?; // work が握りつぶした SQL のエラーに気づく
    tx.commit()?;
    Ok(true)
}

// ここを自分の処理にする。全体が 1 つのトランザクションなので、中でコミットしない。
// 重ならないのは tx で送った SQL だけで、ほかの処理はロックが外れても続く
fn report(tx: &mut Transaction) -> Result<()> {
    println!("実行中。Enter で集計して終わる");
    std::io::stdin().read_line(&mut String::new())?;
    let count: i64 = tx.query_typed_one("SELECT count(*) FROM orders", &[])?.get(0);
    println!("{count}");
    Ok(())
}

fn main() -> Result<()> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    if !run_exclusive(&mut Client::connect(&url, NoTls)?, 1001, report)? {
        println!("ほかで動いているので、今回は見送る");
    }
    Ok(())
}
