//! 本文に載せた SQL の検査。この章は SQLite で、`labs` は PostgreSQL と MariaDB で、
//! 同じものを実行する。
//!
//! どの関数の `run` も、SQL を実行して、結果の各行の最初のカラムを返す。

use anyhow::Result;

const OFFSETS: &str = include_str!("../../sql/offsets_table.sql");
const ADVANCE: &str = include_str!("../../sql/offsets_advance.sql");
pub(super) const BOXES: &str = include_str!("../../sql/boxes_tables.sql");
pub(super) const CONSUME: &str = include_str!("../../sql/consume.sql");
const READ: &str = include_str!("../../sql/relay_read.sql");
const DELETE: &str = include_str!("../../sql/relay_delete.sql");
pub(super) const RUNS: &str = include_str!("../../sql/runs_table.sql");
pub(super) const RUN_ONCE: &str = include_str!("../../sql/run_once.sql");
const MISSING: &str = include_str!("../../sql/missing_runs.sql");

/// 同じ位置からオフセットを進められるのは、1 回だけである。
pub(super) fn an_offset_advances_once(
    mut run: impl FnMut(&str) -> Result<Vec<String>>,
) -> Result<()> {
    run(OFFSETS)?;
    run("INSERT INTO offsets VALUES ('orders', 0, 120), ('orders', 1, 120)")?;
    run(ADVANCE)?;
    // `ADVANCE` は 120 を 121 に進める。同じ 120 から 125 に進める文は、もう何も変えない。
    run(&ADVANCE.replace("121", "125"))?;
    let advanced = run("SELECT topic FROM offsets WHERE next_offset = 121")?;
    assert_eq!(advanced, ["orders"], "自分のパーティションだけが、1 回だけ進む");
    Ok(())
}

/// 何度配信されても、注文は 1 回だけ処理される。商品 42 の行は、呼ぶ側が作っておく。
pub(super) fn an_order_is_consumed_once(
    mut run: impl FnMut(&str) -> Result<Vec<String>>,
) -> Result<()> {
    run(BOXES)?;
    run("UPDATE items SET stock = 100")?;
    // 順に実行する文と、そのあとの在庫と、未送信の依頼。`CONSUME` は、注文 41 の 3 個を引く。
    for (sql, stock, waiting, why) in [
        (CONSUME.replace("COMMIT", "ROLLBACK"), "100", "", "途中で落ちれば、何も残らない"),
        (CONSUME.to_owned(), "97", "ship-41", "再配信で処理される"),
        (CONSUME.to_owned(), "97", "ship-41", "2 回目は何も変えない"),
        (DELETE.to_owned(), "97", "", "送信済みの依頼は消える"),
        (CONSUME.to_owned(), "97", "", "送信のあとの再配信でも、依頼は復活しない"),
        (CONSUME.replace("-41", "-42"), "94", "ship-42", "別の注文は処理される"),
    ] {
        run(&sql)?;
        assert_eq!(run("SELECT stock FROM items")?, [stock], "{why}");
        assert_eq!(run(READ)?.concat(), waiting, "{why}");
    }

    // 在庫が足りない注文は、制約の違反で、依頼ごと取り消される。
    run("DROP TABLE items; CREATE TABLE items (id INT, stock INT CHECK (stock >= 0))")?;
    run("INSERT INTO items VALUES (42, 0)")?;
    let result = run(&CONSUME.replace("-41", "-43"));
    assert!(result.is_err(), "在庫が足りなければエラーになる");
    run("ROLLBACK")?;
    assert_eq!(run(READ)?, ["ship-42"], "在庫のない注文の依頼は残らない");
    Ok(())
}

/// ジョブと実行予定時刻の組ごとに、結果は 1 回だけ反映される。`items` は、呼ぶ側が作っておく。
pub(super) fn each_run_counts_once(mut run: impl FnMut(&str) -> Result<Vec<String>>) -> Result<()> {
    run(RUNS)?;
    // 前の検査が残した行と制約に左右されないように、在庫のテーブルを作り直す。
    run("DROP TABLE items; CREATE TABLE items (id INT, stock INT)")?;
    run("INSERT INTO items VALUES (42, 100)")?;
    // 順に実行する文と、重複でエラーになるかと、そのあとの在庫。1 回の実行で 8 個を引く。
    for (sql, is_repeated, stock, why) in [
        (RUN_ONCE.replace("COMMIT", "ROLLBACK"), false, "100", "途中で落ちた回は、何も残さない"),
        (RUN_ONCE.to_owned(), false, "92", "落ちた回は、再実行できる"),
        (RUN_ONCE.to_owned(), true, "92", "2 回目は反映されない"),
        (RUN_ONCE.replace("12-21", "12-22"), false, "84", "翌日の回は反映される"),
        (RUN_ONCE.replace("shipping", "billing"), false, "76", "同じ時刻の別のジョブも反映される"),
    ] {
        let result = run(&sql);
        assert_eq!(result.is_err(), is_repeated, "{why}");
        if is_repeated {
            run("ROLLBACK")?;
        }
        // SQLite の `run` は文字列しか読めない。MariaDB の CAST には TEXT がないので、CHAR にする。
        let left = run("SELECT CAST(stock AS CHAR(3)) FROM items")?.concat();
        // PostgreSQL は、CHAR の余りを空白で埋める。
        assert_eq!(left.trim(), stock, "{why}");
    }

    // `MISSING` は 20 日から 22 日までを調べる。shipping の記録は 2 日分、billing は 1 日分ある。
    assert_eq!(run(MISSING)?, ["2026-12-20T02:00+09:00"], "記録のない回だけが見つかる");
    assert_eq!(run(&MISSING.replace("shipping", "billing"))?.len(), 2, "記録はジョブごとである");
    Ok(())
}
