//! べき等性の章の SQL。章のテストが SQLite で行う検査を、PostgreSQL と MariaDB でも行う。

use anyhow::Result;
use harness::sandbox::Sandbox;
use postgres::error::SqlState;

use super::{number, overlap, start_mariadb, start_postgres, values};

#[path = "../../../../chapters/idempotency/tests/recipes/mod.rs"]
mod idempotency;

/// レシピが在庫を引く、商品 42 の行。`super::ITEMS` とはカラムが違うので、テーブルを作り直す。
const ITEMS: &str = "
    DROP TABLE IF EXISTS items;
    CREATE TABLE items (id BIGINT PRIMARY KEY, stock BIGINT);
    INSERT INTO items VALUES (42, 10);";

#[test]
fn boxes_and_runs_work_on_postgres_as_printed() -> Result<()> {
    let (_sandbox, [mut db, _]) = start_postgres()?;
    idempotency::an_offset_advances_once(|sql| values(&mut db, sql))?;
    db.batch_execute(ITEMS)?;
    idempotency::an_order_is_consumed_once(|sql| values(&mut db, sql))?;
    idempotency::each_run_counts_once(|sql| values(&mut db, sql))
}

/// サーバーが返したエラーの SQLSTATE。成功なら `None`。
fn sql_state<T>(result: &Result<T, postgres::Error>) -> Option<&SqlState> {
    result.as_ref().err()?.code()
}

#[test]
fn a_concurrent_duplicate_on_postgres_waits_and_changes_nothing() -> Result<()> {
    let (_sandbox, [mut a, mut b]) = start_postgres()?;
    let conflict = &SqlState::T_R_SERIALIZATION_FAILURE;
    let duplicate = &SqlState::UNIQUE_VIOLATION;
    // テーブル、レシピの文、2 つ目の実行のエラー、残る在庫。
    // エラーは、READ COMMITTED と REPEATABLE READ の順に並べる。
    // 在庫は 10 個で、`CONSUME` は 3 個を、`RUN_ONCE` は 8 個を 1 回だけ引く。
    let recipes = [
        (idempotency::BOXES, idempotency::CONSUME, [None, Some(conflict)], 7),
        (idempotency::RUNS, idempotency::RUN_ONCE, [Some(duplicate); 2], 2),
    ];
    for (tables, sql, [read_committed, repeatable_read], left) in recipes {
        for (level, error) in
            [("READ COMMITTED", read_committed), ("REPEATABLE READ", repeatable_read)]
        {
            a.batch_execute(&format!(
                "DROP TABLE IF EXISTS inbox, outbox, scheduled_runs;{ITEMS}{tables}"
            ))?;
            b.batch_execute(&format!("SET default_transaction_isolation = '{level}'"))?;

            // A の文からはコミットを除き、トランザクションを開いたままにする。
            let second = overlap([&mut a, &mut b], &sql.replace("COMMIT;", ""), sql)?;
            assert_eq!(sql_state(&second), error, "{level}");
            // エラーになったトランザクションは開いたまま残るので、ロールバックする。
            b.batch_execute("ROLLBACK")?;

            // リトライは誰とも重ならないので、分離レベルによらず READ COMMITTED と同じ結果になる。
            let retried = b.batch_execute(sql);
            assert_eq!(sql_state(&retried), read_committed, "{level}");
            b.batch_execute("ROLLBACK")?;
            assert_eq!(number(&mut a, "SELECT stock FROM items")?, left, "{level}");
        }
    }
    Ok(())
}

/// 本文が MySQL について述べる書き換えをして、実行する。
///
/// `column` は、重複したときに自分自身を代入するカラムである。各行の最初のカラムを返す。
fn on_mariadb(sandbox: &mut Sandbox, column: &str, sql: &str) -> Result<Vec<String>> {
    let ignore = format!("ON DUPLICATE KEY UPDATE {column} = {column}");
    let rows = sandbox.execute_on_mariadb(&sql.replace("ON CONFLICT DO NOTHING", &ignore))?;
    // 行は、カラムをタブで区切った文字列である。
    Ok(rows.iter().filter_map(|row| row.split('\t').next()).map(str::to_owned).collect())
}

#[test]
fn boxes_and_runs_work_on_mariadb_with_the_described_changes() -> Result<()> {
    let mut sandbox = start_mariadb()?;
    idempotency::an_offset_advances_once(|sql| on_mariadb(&mut sandbox, "topic", sql))?;
    sandbox.execute_on_mariadb(ITEMS)?;
    idempotency::an_order_is_consumed_once(|sql| on_mariadb(&mut sandbox, "id", sql))?;
    idempotency::each_run_counts_once(|sql| on_mariadb(&mut sandbox, "job", sql))
}
