//! レシピから守りを 1 つずつ外し、契約が破れることを確かめて、本文の表にする。

use anyhow::{Context as _, Result, bail, ensure};
use chart::Status;

use crate::everyday::{NIGHTLY, ORDERS, RELAY, a_day_later, stuck_rows_go_to_the_back};
use crate::exclusive::Hosts;
use crate::program::{Language, Program};
use crate::server::Database;
use crate::sweep::{Breach, Fault, Recipe, Stage};
use crate::{Row, pin, printed, stock};

#[test]
#[ignore = "サーバーが要る"]
fn every_defence_is_needed() -> Result<()> {
    let mut rows = stock_rows()?;

    let mut nightly = open(&NIGHTLY, "nightly")?;
    let harm = first_harm(&mut nightly, [".rowcount == 0", " is None"], Fault::Stop)?;
    rows.push(row("2", "INSERT の行数の確認", "A が止まる", &harm));

    let mut orders = open(&ORDERS, "orders")?;
    let harm = first_harm(&mut orders, [" FOR NO KEY UPDATE SKIP LOCKED", ""], Fault::Stop)?;
    rows.push(row("3", "注文の行のロック", "A が止まる", &harm));
    let harm = harm_in(&mut orders, ["failed.append(order_id)", "raise"], Stage::bad_item)?;
    rows.push(row("3", "1 件ごとの例外の処理", "1 件が失敗し続ける", &harm));

    let mut relay = open(&RELAY, "relay")?;
    let harm = first_harm(&mut relay, [r#""Idempotency-Key": key, "#, ""], Fault::LoseReply)?;
    rows.push(row("4", "Idempotency-Key", "応答が失われる", &harm));
    let harm = harm_in(&mut relay, ["if is_stale:", "if False:"], a_day_later)?;
    rows.push(row("4", "12 時間の期限", "宛先がキーを忘れる", &harm));

    let mut hosts = Hosts::open(Program::build("exclusive", Language::Python)?)?;
    let elsewhere = r#"psycopg.connect(os.environ["DATABASE_URL"]).execute"#;
    hosts.program = hosts.program.without("tx.execute", elsewhere)?;
    let harm = breach(hosts.killed_in_a_query())?.context("別の接続で送っても破れない")?;
    rows.push(row("5", "ロックと同じ接続で送ること", "A が SQL の途中で落ちる", &harm));

    // 表には載せないが、契約の残りの検査も、落ちることを確かめる。
    let harm = harm_in(&mut orders, ["failed.append(order_id)", "pass"], Stage::bad_item)?;
    ensure!(harm == "残したまま成功する", harm);
    let harm = harm_in(&mut orders, ["注文 %s に", "%.0s"], Stage::bad_item)?;
    ensure!(harm == "失敗した件が分からない", harm);
    let oldest_first = ["last_tried_at NULLS FIRST, ", ""];
    let harm = harm_in(&mut relay, oldest_first, stuck_rows_go_to_the_back)?;
    ensure!(harm == "後続の処理が進まない", harm);
    orders.program = orders.program.without(", prepare_threshold=None", "")?;
    breach(orders.pgbouncer())?.context("文をプリペアしても、PgBouncer で破れない")?;

    pin("21-recipes", "defences", &["外した部分", "起こしたこと", "結果"], rows)
}

/// レシピ 1 の行。
fn stock_rows() -> Result<Vec<Row>> {
    let mut server = stock::open(Database::Postgres)?;
    let take = printed(stock::SQL, "take")?;
    assert_eq!(stock::take(&mut server, take)?, 1);
    let left = stock::take(&mut server, &take.replace(" AND stock >= 3", ""))?;

    let limit = printed(stock::SQL, "postgres")?;
    assert_eq!(stock::reserve(&mut server, limit)?, 3);
    let reserved = stock::reserve(&mut server, &limit.replace(" FOR NO KEY UPDATE", ""))?;
    ensure!(left < 0 && reserved > 3, "守りを外しても破れない");
    Ok(vec![
        row(
            "1",
            "在庫の条件と CHECK",
            "在庫 10 個に、同時に 8 件",
            &format!("在庫が {left} になる"),
        ),
        row(
            "1",
            "顧客の行のロック",
            "同じ顧客が、同時に 8 件",
            &format!("予約が {reserved} 件になる"),
        ),
    ])
}

fn open(recipe: &'static Recipe, name: &str) -> Result<Stage> {
    Stage::open(recipe, Program::build(name, Language::Python)?)
}

fn row(recipe: &str, defence: &str, fault: &str, harm: &str) -> Row {
    vec![
        format!("{defence}(レシピ {recipe})"),
        fault.to_owned(),
        Status::of(true).cell(harm).to_string(),
    ]
}

/// 契約の違反なら、その言葉。テストの側の失敗は、エラーのままにする。
fn breach<T>(result: Result<T>) -> Result<Option<String>> {
    let Err(error) = result else { return Ok(None) };
    Ok(Some(error.downcast::<Breach>()?.0))
}

/// プログラムの `edit[0]` を `edit[1]` に書き換えて `scene` を試したときの、違反の言葉。
fn harm_in(
    stage: &mut Stage,
    edit: [&str; 2],
    scene: impl FnOnce(&mut Stage) -> Result<()>,
) -> Result<String> {
    let edited = stage.program.without(edit[0], edit[1])?;
    let original = std::mem::replace(&mut stage.program, edited);
    let result = scene(stage);
    stage.program = original;
    let Some(harm) = breach(result)? else { bail!("{} を外しても破れない", edit[0]) };
    Ok(harm)
}

/// 書き換えたプログラムのリクエストの 1 つずつで `fault` を起こし、最初に見つかった違反の言葉。
fn first_harm(stage: &mut Stage, edit: [&str; 2], fault: Fault) -> Result<String> {
    harm_in(stage, edit, |stage| {
        // 故障がなくても破れる書き換えでは、故障を試したことにならない。
        let requests = stage.rehearse().map_err(|error| anyhow::anyhow!("{error:#}"))?;
        stage.at_each(&requests, fault)
    })
}
