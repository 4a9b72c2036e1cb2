//! この章の図と表。`programs/` の誤ったコードと正しいコードを動かした記録から作る。

use anyhow::{Context as _, Result};
use calling_code::Operation;
use chart::{Impact, Status, Table, Timeline};
use pinning::{Figure, Provenance, pin_figure};

/// 記録を取り直すコマンド。Redis、PostgreSQL、Maven、Go が要る。
const RENEW: &str =
    "INSTA_UPDATE=always cargo test -p calling-code --features servers -- --ignored";

/// 「自分のコードをテストする」の表を取り直すコマンド。Redis、PostgreSQL、Python が要る。
const RENEW_DESIGNS: &str =
    "INSTA_UPDATE=always cargo test -p recipe-tests --features servers -- --ignored designs";

#[test]
fn the_java_is_the_recorded_code() -> Result<()> {
    check_sources("spring", &format!("{RENEW} spring"))
}

#[test]
fn the_go_is_the_recorded_code() -> Result<()> {
    check_sources("go", &format!("{RENEW} go_callers"))
}

#[test]
fn the_python_is_the_recorded_code() -> Result<()> {
    check_sources("designs", RENEW_DESIGNS)
}

fn check_sources(record: &str, renewal: &str) -> Result<()> {
    let list = format!("crates/chapters/22-calling-code/recorded/{record}.sources");
    Ok(pinning::check_sources(&list, renewal)?)
}

#[test]
fn releasing_before_the_commit_loses_an_update() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let run = recorded("spring", "commit_wrong", "コミットの前に解放する(誤ったコード)")?;
    pinning::announce(&format!("\n{}\n{}", run.title, run.text()));
    pin_figure!(Figure::timeline("spring__commit_wrong", Provenance::Recording, run));
    Ok(())
}

#[test]
fn locking_in_opposite_orders_deadlocks() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let run = recorded("spring", "order_wrong", "逆の順序で取得する(誤ったコード)")?;
    pin_figure!(Figure::timeline("spring__order_wrong", Provenance::Recording, run));
    Ok(())
}

#[test]
fn each_mistake_does_harm_and_its_mend_does_none() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let mistakes = [
        ("spring", "commit", "コミットの前に解放する"),
        ("spring", "read", "取得の前に読む"),
        ("spring", "ttl", "待ち時間を TTL に渡す"),
        ("go", "cancel", "キャンセルで解放が抜ける"),
        ("go", "error", "エラーを使用中とみなす"),
        ("go", "name", "名前が同じでない"),
        ("go", "pool", "接続が同じでない"),
        ("spring", "order", "逆の順序で取得する"),
    ];
    let mut rows = Vec::new();
    let mut runs = Vec::new();
    for (program, mistake, heading) in mistakes {
        let mut row = vec![heading.to_owned()];
        for (side, code) in [("wrong", "誤ったコード"), ("right", "正しいコード")] {
            let title = format!("{heading}({code})");
            let run = recorded(program, &format!("{mistake}_{side}"), &title)?;
            let name = format!("{program}__{mistake}_{side}");
            row.push(cell(&name, &run));
            runs.push((name, run));
        }
        rows.push(row);
    }

    // 本文に置く 2 つの図は、上のテストが固定する。
    runs.retain(|(name, _)| name != "spring__commit_wrong" && name != "spring__order_wrong");
    let header = ["誤り", "誤ったコード", "正しいコード"].map(str::to_owned).into();
    let table = Table { header, rows };
    pin_figure!(Figure::table("mistakes", Provenance::Recording, table).with_runs(runs));
    Ok(())
}

/// `program` の記録にある、実行 `run` の図。
fn recorded(program: &str, run: &str, title: &str) -> Result<Timeline> {
    let path = format!("{}/recorded/{program}.json", env!("CARGO_MANIFEST_DIR"));
    let json = std::fs::read_to_string(&path).context(path)?;
    let operations: Vec<Operation> =
        pinning::read("crates/chapters/22-calling-code/recorded", &json)?;
    calling_code::timeline(title, &operations, run).with_context(|| format!("{run} の記録がない"))
}

/// `run` の結末を述べ、その図 `name` にリンクするセル。
fn cell(name: &str, run: &Timeline) -> String {
    let status = Status::of(run.impact() == Some(Impact::Harm));
    status.cell(&run.outcome).linked(&format!("::{name}")).to_string()
}

/// 記録は、`recipe-tests` の `the_test_tells_the_designs_apart` が取る。
#[test]
fn only_a_check_at_the_row_passes_both_orders() -> Result<()> {
    pinning::shows_a_record(RENEW_DESIGNS);
    let json = include_str!("../recorded/designs.json");
    let rows: Vec<Vec<String>> = pinning::read("recorded/designs.json", json)?;
    let (header, rows) = rows.split_first().context("見出しの行がない")?;
    let table = Table { header: header.clone(), rows: rows.to_vec() };
    pin_figure!(Figure::table("designs", Provenance::Recording, table));
    Ok(())
}
