//! レシピ 2〜4(定期実行、注文の手分け、決済)を、[`crate::sweep`] にかける。

use anyhow::{Result, ensure};

use crate::program::{Language, Program};
use crate::server::Database;
use crate::sweep::{Recipe, Stage, promise};

/// 読者に配るテーブル。
pub(crate) fn schema(database: Database) -> String {
    let postgres = include_str!("../../../../../book/files/everyday.sql");
    database.choose(postgres, include_str!("../../../../../book/files/everyday-mysql.sql")).into()
}

/// 1 から `count` までの番号について、`sql` を並べる。
fn for_each(count: i64, sql: impl Fn(i64) -> String) -> String {
    (1..=count).map(|n| sql(n) + ";").collect()
}

/// 在庫が 100 個の商品を、`count` 個だけにする SQL。件 n は、商品 n を 1 個引く。
fn items(count: i64) -> String {
    "DELETE FROM orders; DELETE FROM shipments; DELETE FROM items;".to_owned()
        + &for_each(count, |n| format!("INSERT INTO items VALUES ({n}, 100)"))
}

/// 商品ごとの、引かれた数。
fn taken(stage: &mut Stage, _: i64) -> Result<Vec<i64>> {
    stage.server.db.numbers("SELECT 100 - stock FROM items ORDER BY id")
}

pub(crate) const NIGHTLY: Recipe = Recipe {
    schema,
    seed: |database, count| {
        let now = database.choose(
            "date_trunc('second', now() AT TIME ZONE 'Asia/Tokyo')",
            "utc_timestamp() + INTERVAL '9' HOUR",
        );
        // 最後の回を半日前にして、テストの途中で次の回が来ないようにする。
        let origin = format!("{now} - INTERVAL '{}' HOUR", count * 24 + 12);
        let shipment = |n| {
            let day = format!("CAST(scheduled_at + INTERVAL '{}' DAY AS DATE)", n - 1);
            format!("INSERT INTO shipments SELECT {day}, {n}, 1 FROM scheduled_runs")
        };
        items(count)
            + "DELETE FROM scheduled_runs;"
            + &format!("INSERT INTO scheduled_runs VALUES ('shipping', {origin});")
            + &for_each(count, shipment)
    },
    applied: taken,
    in_hand: 0,
    commit: "COMMIT",
    expire: "",
    spoil: [
        "UPDATE shipments SET quantity = 200 WHERE item_id = 1",
        "UPDATE shipments SET quantity = 1",
    ],
    name: "SELECT min(scheduled_at) + INTERVAL '1' DAY FROM scheduled_runs",
    occupy: "SELECT id FROM items WHERE id = 1 FOR UPDATE",
};

pub(crate) const ORDERS: Recipe = Recipe {
    schema,
    seed: |_, count| {
        items(count)
            + &for_each(count, |n| format!("INSERT INTO orders VALUES ({n}, {n}, 1, false)"))
    },
    applied: taken,
    in_hand: 1,
    commit: "COMMIT",
    expire: "",
    spoil: ["UPDATE orders SET quantity = 200 WHERE id = 1", "UPDATE orders SET quantity = 1"],
    name: "SELECT '注文 1 '",
    occupy: "SELECT id FROM items WHERE id = 1 FOR UPDATE",
};

pub(crate) const PAYMENTS: Recipe = Recipe {
    schema,
    seed: |_, count| {
        let row = |n| format!(r#"('charge-{n:02}', '{{"order": {n}, "amount": 3000}}')"#);
        "DELETE FROM outbox;".to_owned()
            + &for_each(count, |n| format!("INSERT INTO outbox (id, payload) VALUES {}", row(n)))
    },
    applied: |stage, count| {
        let charges = &stage.api.ledger().charges;
        Ok((1..=count).map(|n| charges.iter().filter(|&&it| it == n).count() as i64).collect())
    },
    in_hand: 1,
    commit: "COMMIT",
    expire: "",
    spoil: [
        "UPDATE outbox SET payload = replace(payload, '3000', '-1') WHERE id = 'charge-01'",
        "UPDATE outbox SET payload = replace(payload, '-1', '3000')",
    ],
    name: "SELECT 'charge-01'",
    occupy: "SELECT id FROM outbox WHERE id = 'charge-01' FOR UPDATE",
};

/// 起点の行を入れ忘れたら、何もせずに成功するのではなく、そう知らせる。
fn a_missing_origin_is_reported(stage: &mut Stage) -> Result<()> {
    stage.server.db.execute("DELETE FROM scheduled_runs")?;
    let mut run = stage.start(None)?;
    ensure!(!run.succeeds(&mut stage.server)? && run.output().contains("起点"), run.output());
    Ok(())
}

/// カードの拒否は、失敗ではなく結果として記録する。
fn a_declined_card_is_recorded(stage: &mut Stage) -> Result<()> {
    stage.begin(1)?;
    stage.server.db.execute("UPDATE outbox SET payload = replace(payload, '3000', '0')")?;
    let mut run = stage.start(None)?;
    ensure!(run.succeeds(&mut stage.server)?, run.output());
    ensure!(stage.server.db.numbers("SELECT status FROM outbox")? == [402]);
    Ok(())
}

/// 請求は届いたが記録できないまま 1 日がたち、API がキーを忘れる。その行は、送らずに知らせる。
pub(crate) fn a_day_later(stage: &mut Stage) -> Result<()> {
    stage.begin(2)?;
    stage.api.ledger().charges.push(1);
    stage.server.db.execute(
        "UPDATE outbox SET created_at = created_at - INTERVAL '24' HOUR WHERE id = 'charge-01'",
    )?;
    let mut run = stage.start(None)?;
    let succeeded = run.succeeds(&mut stage.server)?;
    promise(stage.applied()? == [1, 1], "後ろの件が進まない")?;
    promise(!succeeded && run.output().contains("charge-01"), "失敗した件が分からない")
}

/// 読者と同じく、配るテーブルに入っている行で動かす。
fn sample_rows(stage: &mut Stage, is_success: bool, sql: &str, wanted: i64) -> Result<()> {
    let mut run = stage.start(None)?;
    ensure!(run.succeeds(&mut stage.server)? == is_success, run.output());
    ensure!(stage.server.db.numbers(sql)? == [wanted], "{sql}");
    Ok(())
}

fn nightly(language: Language) -> Result<()> {
    let mut stage = Stage::open(&NIGHTLY, Program::build("nightly", language)?)?;
    sample_rows(&mut stage, true, "SELECT stock FROM items", 92)?;
    a_missing_origin_is_reported(&mut stage)?;
    stage.sweep()
}

fn orders(language: Language) -> Result<()> {
    let mut stage = Stage::open(&ORDERS, Program::build("orders", language)?)?;
    sample_rows(&mut stage, false, "SELECT stock FROM items", 92)?;
    stage.sweep()
}

fn payments(language: Language) -> Result<()> {
    let mut stage = Stage::open(&PAYMENTS, Program::build("payments", language)?)?;
    sample_rows(&mut stage, true, "SELECT status FROM outbox", 201)?;
    a_declined_card_is_recorded(&mut stage)?;
    a_day_later(&mut stage)?;
    stage.sweep()
}

/// 1 つの言語の、レシピ 2〜5 のテスト。
macro_rules! suite {
    ($(#[$attribute:meta])? $module:ident: $language:ident) => {
        mod $module {
            use super::*;

            #[test]
            $(#[$attribute])?
            fn recipe_2_nightly() -> Result<()> {
                nightly(Language::$language)
            }

            #[test]
            $(#[$attribute])?
            fn recipe_3_orders() -> Result<()> {
                orders(Language::$language)
            }

            #[test]
            $(#[$attribute])?
            fn recipe_4_payments() -> Result<()> {
                payments(Language::$language)
            }

            #[test]
            $(#[$attribute])?
            fn recipe_5_exclusive() -> Result<()> {
                crate::exclusive::check(Language::$language)
            }
        }
    };
}

suite!(python: Python);
suite!(#[ignore = ".ci/weekly が動かす"] go: Go);
suite!(#[ignore = ".ci/weekly が動かす"] typescript: Typescript);
suite!(#[ignore = ".ci/weekly が動かす"] rust: Rust);
suite!(#[ignore = ".ci/weekly が動かす"] mysql: PythonOnMysql);
