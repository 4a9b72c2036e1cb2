//! レシピ 2〜4(定期実行、注文の手分け、リレー)を、[`crate::sweep`] にかける。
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

pub(crate) const RELAY: Recipe = Recipe {
    schema,
    seed: |database, count| {
        let row = |n| format!(r#"('ship-{n:02}', {n}, '{{"order": {n}}}')"#);
        let insert = |n| format!("INSERT INTO outbox (id, order_id, payload) VALUES {}", row(n));
        (ORDERS.seed)(database, count) + ";" + &for_each(count, insert)
    },
    applied: shipped_and_recorded,
    in_hand: 1,
    commit: "COMMIT",
    expire: "UPDATE outbox SET last_tried_at = last_tried_at - INTERVAL '2' MINUTE",
    spoil: [
        "UPDATE outbox SET payload = replace(payload, '1', '-1') WHERE id = 'ship-01'",
        "UPDATE outbox SET payload = replace(payload, '-1', '1')",
    ],
    name: "SELECT 'ship-01'",
    occupy: "SELECT id FROM outbox WHERE id = 'ship-01' FOR UPDATE",
};

/// 注文ごとの、読者の関数が出荷を記録した回数。倉庫の出荷が 2 回以上なら、その回数にする。
fn shipped_and_recorded(stage: &mut Stage, count: i64) -> Result<Vec<i64>> {
    let recorded = stage.server.db.numbers("SELECT item_id FROM shipments")?;
    let shipped = &stage.api.ledger().shipped;
    let times = |list: &[i64], order| list.iter().filter(|&&it| it == order).count() as i64;
    promise(recorded.iter().all(|order| shipped.contains(order)), "出荷せずに記録する")?;
    let applied = |order| match times(shipped, order) {
        0 | 1 => times(&recorded, order),
        repeated => repeated,
    };
    Ok((1..=count).map(applied).collect())
}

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

/// 倉庫が `reply` を返す間に 2 回起動し、2 回とも成功したかを返す。
fn launch_twice(stage: &mut Stage, reply: (i64, &'static str)) -> Result<bool> {
    stage.begin(1)?;
    stage.api.ledger().reply = Some(reply);
    let first = stage.start(None)?.succeeds(&mut stage.server)?;
    stage.server.db.execute(RELAY.expire)?;
    Ok(stage.start(None)?.succeeds(&mut stage.server)? && first)
}

const SAVED: &str = "SELECT status, response FROM outbox";

/// 受け付けたという応答は、本文ごと記録して、もう送らない。
fn an_acceptance_is_recorded(stage: &mut Stage) -> Result<()> {
    let body = r#"{"status": "accepted", "slip": 7}"#;
    assert!(launch_twice(stage, (202, body))?);
    assert_eq!(stage.api.ledger().deliveries, 1);
    assert_eq!(stage.server.db.execute(SAVED)?, [["202", body]]);
    Ok(())
}

/// 知らない応答は、200 でも記録せず、失敗を知らせて再送する。
fn an_unknown_reply_is_resent(stage: &mut Stage) -> Result<()> {
    let accepted = r#"{"status": "accepted"}"#;
    for reply in [(200, "<html>"), (200, r#"{"status": "new"}"#), (200, "{}"), (409, accepted)] {
        assert!(!launch_twice(stage, reply)?, "{reply:?}");
        assert_eq!(stage.api.ledger().deliveries, 2);
        assert_eq!(stage.server.db.execute(SAVED)?, [["", ""]]);
        assert_eq!(stage.applied()?, [0]);
    }
    Ok(())
}

/// ほかの宛先の行は、送りも、試したことにもしない。
fn rows_for_other_destinations_are_left(stage: &mut Stage) -> Result<()> {
    stage.begin(1)?;
    for key in ["charge-order-1-1", "mail-ship-1", "Ship-1"] {
        let row = format!(r#"('{key}', '{{"order": 9}}')"#);
        stage.server.db.execute(&format!("INSERT INTO outbox (id, payload) VALUES {row}"))?;
    }
    launch(stage)?;
    assert_eq!(stage.api.ledger().shipped, [1]);
    assert_eq!(stage.server.db.number("SELECT count(first_tried_at) FROM outbox")?, 1);
    Ok(())
}

/// 倉庫への `nth` 番目のリクエスト。
fn shipment(nth: usize) -> Request {
    Request { node: DATABASE + 1, nth, text: String::new(), is_trapped: false }
}

/// 応答のない行で待つ間に、制限時間で打ち切られる。次の起動は、その行を後ろに回す。
pub(crate) fn stuck_rows_go_to_the_back(stage: &mut Stage) -> Result<()> {
    stage.begin(2)?;
    let mut cut_short = stage.start(Some((&shipment(1), Trap::Hold)))?;
    ensure!(cut_short.wait_for_trap(&mut stage.server)?, cut_short.output());
    cut_short.proxy.cut();
    drop(cut_short);
    stage.finish()?;
    promise(stage.api.ledger().shipped == [2, 1], "後続の処理が進まない")
}

/// 打ち切られる実行も、そこまでの失敗は出力してある。
fn a_failure_is_logged_when_it_happens(stage: &mut Stage) -> Result<()> {
    stage.begin(2)?;
    stage.server.db.execute(RELAY.spoil[0])?;
    let mut run = stage.start(Some((&shipment(2), Trap::Hold)))?;
    ensure!(run.wait_for_trap(&mut stage.server)?, run.output());
    run.proxy.cut();
    promise(run.output().contains("ship-01"), "失敗した件が分からない")
}

/// 一度も送っていない行は、どれだけ古くても送る。
fn old_rows_never_tried_are_sent(stage: &mut Stage) -> Result<()> {
    stage.begin(20)?;
    stage.server.db.execute("UPDATE outbox SET created_at = created_at - INTERVAL '13' HOUR")?;
    stage.finish()
}

/// 依頼は届いたが記録できないまま 1 日がたち、倉庫がキーを忘れる。その行は送らずに知らせ、次を送る。
pub(crate) fn a_day_later(stage: &mut Stage) -> Result<()> {
    stage.begin(2)?;
    let crashed = stage.start(Some((&shipment(1), Trap::HoldReply)))?;
    stage.server.wait_until("出荷", |_| Ok(stage.api.ledger().deliveries > 0))?;
    drop(crashed);
    stage.api.ledger().keys.clear();
    stage
        .server
        .db
        .execute("UPDATE outbox SET first_tried_at = first_tried_at - INTERVAL '1' DAY")?;
    stage.server.db.execute(RELAY.expire)?;
    // 期限を過ぎた行に、先に当たるようにする。
    let tried = "UPDATE outbox SET last_tried_at = created_at - INTERVAL '61' SECOND";
    stage.server.db.execute(&format!("{tried} WHERE id = 'ship-02'"))?;
    let mut run = stage.start(None)?;
    let succeeded = run.succeeds(&mut stage.server)?;
    promise(stage.applied()? == [0, 1], "後続の処理が進まない")?;
    promise(!succeeded && run.output().contains("ship-01"), "失敗した件が分からない")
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

fn relay(language: Language, reach: Reach) -> Result<()> {
    let mut stage = Stage::open(&RELAY, Program::build("relay", language)?)?;
    sample_rows(&mut stage, "SELECT sum(quantity) FROM shipments", 8 + 6)?;
    an_acceptance_is_recorded(&mut stage)?;
    an_unknown_reply_is_resent(&mut stage)?;
    rows_for_other_destinations_are_left(&mut stage)?;
    stuck_rows_go_to_the_back(&mut stage)?;
    a_failure_is_logged_when_it_happens(&mut stage)?;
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
            fn recipe_4_relay() -> Result<()> {
                relay(Language::$language, Reach::$reach)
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
