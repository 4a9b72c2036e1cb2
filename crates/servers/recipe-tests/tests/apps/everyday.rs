//! レシピ 2〜4(定期実行、注文の手分け、決済)を、[`crate::sweep`] にかける。
//! その前に、どの言語でも、故障のない日常の場面を試す。

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::Trap;

use crate::program::{DATABASE, Language, Program, Request};
use crate::server::Database;
use crate::sweep::{Reach, Recipe, Stage, promise};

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
    let tables = ["outbox", "order_lines", "orders", "shipments", "items", "scheduled_runs"];
    tables.map(|it| format!("DELETE FROM {it};")).concat()
        + &for_each(count, |n| format!("INSERT INTO items VALUES ({n}, 100)"))
}

/// 商品ごとの、引かれた数。
fn taken(stage: &mut Stage, _: i64) -> Result<Vec<i64>> {
    stage.server.db.numbers("SELECT 100 - stock FROM items ORDER BY id")
}

/// 最初の出荷の、日本時間の日付。
const FIRST_DAY: &str = "SELECT CAST(min(shipped_at) + INTERVAL '9' HOUR AS DATE) FROM shipments";

pub(crate) const NIGHTLY: Recipe = Recipe {
    schema,
    // 26 時間前の出荷は、実行の時刻を過ぎた最後の日に入る。
    seed: |_, count| {
        let shipment = |n| {
            let hours = (count - n) * 24 + 26;
            format!("INSERT INTO shipments VALUES (now() - INTERVAL '{hours}' HOUR, {n}, 1)")
        };
        items(count) + &for_each(count, shipment) + FIRST_DAY
    },
    applied: taken,
    // 実行中のサーバーが、残りの日も受け持つ。
    in_hand: 2,
    commit: "COMMIT",
    expire: "",
    spoil: [
        "UPDATE shipments SET quantity = 200 WHERE item_id = 1",
        "UPDATE shipments SET quantity = 1",
    ],
    name: FIRST_DAY,
    occupy: "SELECT id FROM items WHERE id = 1 FOR UPDATE",
};

pub(crate) const ORDERS: Recipe = Recipe {
    schema,
    seed: |_, count| {
        items(count)
            + &for_each(count, |n| format!("INSERT INTO orders (id) VALUES ({n})"))
            + "INSERT INTO order_lines SELECT id, id, 1 FROM orders"
    },
    applied: taken,
    in_hand: 1,
    commit: "COMMIT",
    expire: "",
    spoil: [
        "UPDATE order_lines SET quantity = 200 WHERE order_id = 1",
        "UPDATE order_lines SET quantity = 1",
    ],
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
    expire: "UPDATE outbox SET last_tried_at = last_tried_at - INTERVAL '2' MINUTE",
    spoil: [
        "UPDATE outbox SET payload = replace(payload, '3000', '-1') WHERE id = 'charge-01'",
        "UPDATE outbox SET payload = replace(payload, '-1', '3000')",
    ],
    name: "SELECT 'charge-01'",
    occupy: "SELECT id FROM outbox WHERE id = 'charge-01' FOR UPDATE",
};

/// 1 回起動し、成功することを確かめる。
fn launch(stage: &mut Stage) -> Result<()> {
    let mut run = stage.start(None)?;
    ensure!(run.succeeds(&mut stage.server)?, run.output());
    Ok(())
}

/// 最初の日を渡し忘れたら、何もせずに成功するのではなく、そう知らせる。
fn a_missing_first_day_is_reported(stage: &mut Stage) -> Result<()> {
    let mut run = stage.start(None)?;
    ensure!(!run.succeeds(&mut stage.server)? && run.output().contains("FIRST_DAY"), run.output());
    Ok(())
}

/// UTC のサーバーに、1 時間に 1 件の出荷がある。日本時間の 3 日分の 72 件を、過不足なく引く。
fn days_end_at_midnight_in_japan(stage: &mut Stage) -> Result<()> {
    stage.begin(3)?;
    let midnight = format!("TIMESTAMP '{} 00:00:00' - INTERVAL '9' HOUR", stage.program.first_day);
    // 商品 1 は前の日の最後の出荷、商品 3 は、実行の時刻がまだ来ていない日の最初の出荷である。
    let shipment = |n| {
        let item = 1 + i32::from(n > 1) + i32::from(n > 73);
        format!("INSERT INTO shipments VALUES ({midnight} + INTERVAL '{}' HOUR, {item}, 1)", n - 2)
    };
    stage.server.db.execute(&format!("DELETE FROM shipments; {}", for_each(74, shipment)))?;
    launch(stage)?;
    let taken = taken(stage, 3)?;
    // テストの途中で 02:00 を過ぎたときだけは、4 日目も済んでよい。
    let fourth = format!("SELECT 1 WHERE now() >= {midnight} + INTERVAL '98' HOUR");
    let is_fourth_due = !stage.server.db.execute(&fourth)?.is_empty();
    ensure!(taken == [0, 72, 0] || is_fourth_due && taken == [0, 72, 1], "引いた数: {taken:?}");
    Ok(())
}

/// 1 件が商品 2 と 1 を引く。商品 1 を先に引いた購入は、続けて商品 2 も引ける。
/// `cart` は、その 1 件を作る SQL である。
fn a_checkout_is_not_deadlocked(stage: &mut Stage, cart: &str) -> Result<()> {
    stage.begin(2)?;
    stage.server.db.execute(cart)?;
    let mut buyer = stage.server.connect()?;
    buyer.execute("BEGIN; SELECT id FROM items WHERE id = 1 FOR UPDATE")?;
    let mut run = stage.start(None)?;
    stage
        .server
        .wait_until("ロック待ち", |it| Ok(run.process.has_exited() || it.waiting()? > 0))?;
    buyer.execute("SELECT id FROM items WHERE id = 2 FOR UPDATE NOWAIT; COMMIT")?;
    stage.judge(&mut run, 0)
}

/// 処理が、SQL を送らずに 16 秒かかる。Python では、[`crate::shop`] が確かめる。
fn long_work_is_committed(stage: &mut Stage) -> Result<()> {
    let requests = stage.rehearse()?;
    let work = requests.iter().find(|it| it.text.contains("UPDATE items")).context("処理がない")?;
    stage.begin(2)?;
    let mut run = stage.start(Some((work, Trap::Hold)))?;
    ensure!(run.wait_for_trap(&mut stage.server)?, run.output());
    std::thread::sleep(Duration::from_secs(16));
    run.proxy.heal();
    ensure!(run.succeeds(&mut stage.server)? && stage.applied()? == [1, 1], run.output());
    Ok(())
}

/// ほかのトランザクションが、注文を外部キーで参照する行を足している。その注文も飛ばさない。
fn a_referenced_order_is_taken(stage: &mut Stage) -> Result<()> {
    stage.begin(1)?;
    let mut other = stage.server.connect()?;
    other.execute("BEGIN; INSERT INTO outbox (id, order_id, payload) VALUES ('', 1, '')")?;
    launch(stage)?;
    promise(stage.applied()? == [1], "参照された注文が済まない")
}

/// 注文 40 の請求に API が `reply` を返す間に 2 回起動し、2 回とも成功したかを返す。
fn launch_twice(stage: &mut Stage, reply: (i64, &'static str)) -> Result<bool> {
    stage.begin(1)?;
    stage.server.db.execute("UPDATE orders SET payment = 'pending'")?;
    stage.server.db.execute("UPDATE outbox SET id = 'charge-order-40-1', order_id = 40")?;
    stage.api.ledger().reply = Some(reply);
    let first = stage.start(None)?.succeeds(&mut stage.server)?;
    stage.server.db.execute(PAYMENTS.expire)?;
    Ok(stage.start(None)?.succeeds(&mut stage.server)? && first)
}

const SAVED: &str = "SELECT status, response, payment FROM outbox, orders WHERE orders.id = 40";

/// 結果の分かる応答は、本文ごと記録して、もう送らない。支払い済みかどうかは、本文が決める。
fn a_known_result_is_recorded(stage: &mut Stage) -> Result<()> {
    for (status, body, payment) in [
        (200, r#"{"status": "succeeded"}"#, "paid"),
        (200, r#"{"status": "requires_action"}"#, "pending"),
        (202, r#"{"status": "processing"}"#, "pending"),
        (402, "card_declined", "declined"),
    ] {
        assert!(launch_twice(stage, (status, body))?, "{body}");
        assert_eq!(stage.api.ledger().deliveries, 1);
        assert_eq!(stage.server.db.execute(SAVED)?, [[&status.to_string(), body, payment]]);
    }
    Ok(())
}

/// 結果の分からない応答は、200 でも注文を変えず、失敗を知らせて再送する。
fn an_unknown_result_is_resent(stage: &mut Stage) -> Result<()> {
    for reply in [(200, "<html>"), (200, r#"{"status": "new"}"#), (409, "")] {
        assert!(!launch_twice(stage, reply)?, "{reply:?}");
        assert_eq!(stage.api.ledger().deliveries, 2);
        assert_eq!(stage.server.db.execute(SAVED)?, [["", "", "pending"]]);
    }
    Ok(())
}

/// 一度も送っていない行は、どれだけ古くても送る。
fn old_rows_never_tried_are_sent(stage: &mut Stage) -> Result<()> {
    stage.begin(20)?;
    stage.server.db.execute("UPDATE outbox SET created_at = created_at - INTERVAL '13' HOUR")?;
    stage.finish()
}

/// 請求は届いたが記録できないまま 1 日がたち、API がキーを忘れる。その行は、送らずに知らせる。
pub(crate) fn a_day_later(stage: &mut Stage) -> Result<()> {
    stage.begin(2)?;
    let charge = Request { node: DATABASE + 1, nth: 1, text: String::new(), is_trapped: false };
    let crashed = stage.start(Some((&charge, Trap::HoldReply)))?;
    stage.server.wait_until("請求", |_| Ok(stage.api.ledger().deliveries > 0))?;
    drop(crashed);
    stage.api.ledger().keys.clear();
    stage
        .server
        .db
        .execute("UPDATE outbox SET first_tried_at = first_tried_at - INTERVAL '1' DAY")?;
    stage.server.db.execute(PAYMENTS.expire)?;
    let mut run = stage.start(None)?;
    let succeeded = run.succeeds(&mut stage.server)?;
    promise(stage.applied()? == [1, 1], "後続の処理が進まない")?;
    promise(!succeeded && run.output().contains("charge-01"), "失敗した件が分からない")
}

/// 読者と同じく、配るテーブルに入っている行で動かす。
fn sample_rows(stage: &mut Stage, sql: &str, wanted: i64) -> Result<()> {
    launch(stage)?;
    ensure!(stage.server.db.numbers(sql)? == [wanted], "{sql}");
    Ok(())
}

fn nightly(language: Language, reach: Reach) -> Result<()> {
    let mut stage = Stage::open(&NIGHTLY, Program::build("nightly", language)?)?;
    a_missing_first_day_is_reported(&mut stage)?;
    stage.program.first_day = stage.server.db.execute(FIRST_DAY)?.concat().concat();
    sample_rows(&mut stage, "SELECT stock FROM items WHERE id = 42", 92)?;
    days_end_at_midnight_in_japan(&mut stage)?;
    let cart = "UPDATE shipments SET shipped_at = shipped_at + INTERVAL '1' DAY WHERE item_id = 1";
    a_checkout_is_not_deadlocked(&mut stage, cart)?;
    if language != Language::Python {
        long_work_is_committed(&mut stage)?;
    }
    stage.sweep(reach)
}

fn orders(language: Language, reach: Reach) -> Result<()> {
    let mut stage = Stage::open(&ORDERS, Program::build("orders", language)?)?;
    sample_rows(&mut stage, "SELECT stock FROM items WHERE id = 42", 92)?;
    let cart = "UPDATE order_lines SET order_id = 2 WHERE item_id = 1";
    a_checkout_is_not_deadlocked(&mut stage, cart)?;
    if stage.server.database == Database::Postgres {
        a_referenced_order_is_taken(&mut stage)?;
    }
    if language != Language::Python {
        long_work_is_committed(&mut stage)?;
    }
    stage.sweep(reach)
}

fn payments(language: Language, reach: Reach) -> Result<()> {
    let mut stage = Stage::open(&PAYMENTS, Program::build("payments", language)?)?;
    sample_rows(&mut stage, "SELECT id FROM orders WHERE payment = 'paid'", 40)?;
    a_known_result_is_recorded(&mut stage)?;
    an_unknown_result_is_resent(&mut stage)?;
    old_rows_never_tried_are_sent(&mut stage)?;
    a_day_later(&mut stage)?;
    stage.sweep(reach)
}

/// 1 つの言語の、レシピ 2〜5 のテスト。
macro_rules! suite {
    ($module:ident: $language:ident, $reach:ident) => {
        mod $module {
            use super::*;

            #[test]
            #[ignore = "サーバーが要る"]
            fn recipe_2_nightly() -> Result<()> {
                nightly(Language::$language, Reach::$reach)
            }

            #[test]
            #[ignore = "サーバーが要る"]
            fn recipe_3_orders() -> Result<()> {
                orders(Language::$language, Reach::$reach)
            }

            #[test]
            #[ignore = "サーバーが要る"]
            fn recipe_4_payments() -> Result<()> {
                payments(Language::$language, Reach::$reach)
            }

            #[test]
            #[ignore = "サーバーが要る"]
            fn recipe_5_exclusive() -> Result<()> {
                crate::exclusive::check(Language::$language)
            }
        }
    };
}

suite!(python: Python, Usual);
suite!(weekly_python: Python, Everywhere);
suite!(weekly_go: Go, Everywhere);
suite!(weekly_typescript: Typescript, Everywhere);
suite!(weekly_rust: Rust, Everywhere);
suite!(weekly_mysql: PythonOnMysql, Everywhere);
