//! 読者が自分の処理やテーブルを足しても、レシピの契約が破れないことを確かめる。

use anyhow::{Context as _, Result, ensure};

use crate::everyday::{NIGHTLY, ORDERS};
use crate::exclusive::Hosts;
use crate::program::{Language, Program};
use crate::server::Server;
use crate::sweep::{Recipe, Stage, promise};

/// 処理が、SQL のエラーを握りつぶす。そのあとの COMMIT は、エラーを返さずにロールバックする。
fn swallowed_error(recipe: &'static Recipe, name: &str, language: Language) -> Result<()> {
    let (mark, swallowing) = match language {
        Language::Typescript => ("//", r#"await db.query("SELECT 1 / 0").catch(() => {}); //"#),
        _ => ("#", r#"; exec("try: db.execute('SELECT 1 / 0')\nexcept psycopg.Error: pass") #"#),
    };
    let work = format!("{mark} ここを自分の処理にする");
    let mut stage =
        Stage::open(recipe, Program::build(name, language)?.without(&work, swallowing)?)?;
    stage.begin(1)?;
    let mut run = stage.start(None)?;
    stage.judge(&mut run, 0)?;
    ensure!(run.output().contains("transaction is aborted"), run.output());
    Ok(())
}

/// ほかのトランザクションが、注文を外部キーで参照する行を足している。その注文も飛ばさない。
fn referenced_order(language: Language) -> Result<()> {
    let mut stage = Stage::open(&ORDERS, Program::build("orders", language)?)?;
    stage.begin(1)?;
    stage.server.db.execute("CREATE TABLE notes (order_id BIGINT REFERENCES orders)")?;
    let mut other = stage.server.connect()?;
    other.execute("BEGIN; INSERT INTO notes VALUES (1)")?;
    let mut run = stage.start(None)?;
    stage.judge(&mut run, 0)?;
    promise(stage.applied()? == [1], "参照された注文が済まない").with_context(|| run.output())
}

/// ジョブが `sys.exit(0)` で終わる。それでも、重なったことは知らせる。
fn exiting_job(language: Language) -> Result<()> {
    let program = Program::build("exclusive", language)?;
    let exiting = program.without("sys.stdin.readline()", "sys.stdin.readline(); sys.exit(0)")?;
    Hosts::open(exiting)?.overlap_is_reported()
}

#[test]
fn python_reports_a_swallowed_error() -> Result<()> {
    swallowed_error(&ORDERS, "orders", Language::Python)?;
    swallowed_error(&NIGHTLY, "nightly", Language::Python)
}

#[test]
#[ignore = ".ci/weekly が動かす"]
fn typescript_reports_a_swallowed_error() -> Result<()> {
    swallowed_error(&ORDERS, "orders", Language::Typescript)?;
    swallowed_error(&NIGHTLY, "nightly", Language::Typescript)
}

#[test]
fn python_takes_a_referenced_order() -> Result<()> {
    referenced_order(Language::Python)
}

#[test]
#[ignore = ".ci/weekly が動かす"]
fn the_other_languages_take_a_referenced_order() -> Result<()> {
    [Language::Rust, Language::Typescript, Language::Go].into_iter().try_for_each(referenced_order)
}

#[test]
fn python_confirms_after_an_exiting_job() -> Result<()> {
    exiting_job(Language::Python)
}

#[test]
#[ignore = ".ci/weekly が動かす"]
fn mysql_confirms_after_an_exiting_job() -> Result<()> {
    exiting_job(Language::PythonOnMysql)
}

/// ジョブの出力がパイプに入りきらず、読む側が遅い。
#[test]
#[ignore = ".ci/weekly が動かす"]
fn typescript_loses_no_piped_output() -> Result<()> {
    for stream in ["log", "error"] {
        let flood = format!(r#"console.{stream}("x".repeat(2 ** 20) + "\n最後の行");"#);
        let program = Program::build("exclusive", Language::Typescript)?;
        let mut program = program.without(r#"await once(process.stdin, "data");"#, &flood)?;
        let piped = ["sh", "-c", r#""$@" 2>&1 | { read -r _; sleep 3; tail -c 20; }"#, "sh"];
        program.command.splice(..0, piped.map(str::to_owned));
        let mut server = Server::start(program.database, "")?;
        let mut run = program.start(&server, None, None)?;
        run.succeeds(&mut server)?;
        ensure!(run.output().contains("最後の行"), "console.{stream} の出力が欠けた");
    }
    Ok(())
}
