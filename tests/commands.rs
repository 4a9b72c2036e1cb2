//! 本文が引くコマンドを、読者が打つとおりに動かし、出力を記録と比べる。

use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use regex::Regex;
use tests::root;
use workbook::preprocess::commands::{in_book, slug};

#[test]
#[ignore = "章のテストをもう一度動かすことになる"]
fn every_quoted_command_prints_what_the_page_shows() -> Result<()> {
    for line in in_book(&root())? {
        let output = run(&line)?;
        insta::assert_snapshot!(slug(&line), output);
    }
    Ok(())
}

/// コマンドを動かし、標準出力を返す。手を加えるのは、`cargo test` の出力だけである。
fn run(line: &str) -> Result<String> {
    let (settings, arguments) = line
        .split_once("cargo ")
        .with_context(|| format!("{line}: 引用できるのは cargo だけである"))?;
    let output = Command::new(env!("CARGO"))
        .envs(settings.split_whitespace().filter_map(|it| it.split_once('=')))
        .args(arguments.split_whitespace())
        .current_dir(root())
        .env("CARGO_TERM_COLOR", "never")
        // スレッドが 1 つだと、テストの名前が、テストの出力より先に出る。
        .env("RUST_TEST_THREADS", "2")
        // 読者の環境にはない設定である。引き継ぐと、大きい探索までやり直してしまう。
        .env_remove("INSTA_UPDATE")
        .output()
        .with_context(|| format!("{line} を起動できない"))?;
    let printed = String::from_utf8(output.stdout)?;
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{line} が失敗した:\n{printed}{errors}");
    if arguments.starts_with("test ") { normalise(&printed) } else { Ok(printed.trim().to_owned()) }
}

/// 毎回変わるもの(かかった時間、遅いテストの知らせ、並行に走るテストの順序)を取り除く。
fn normalise(printed: &str) -> Result<String> {
    let time = Regex::new(r"; finished in [0-9.]+s|test \S+ has been running for over .*\n")?;
    let printed = time.replace_all(printed, "");
    let mut lines: Vec<&str> = printed.trim().lines().collect();
    // 続けて並ぶ「test …」の行ごとに、名前の順にする。
    for tests in lines.chunk_by_mut(|a, b| a.starts_with("test ") && b.starts_with("test ")) {
        tests.sort_unstable();
    }
    Ok(lines.join("\n"))
}

#[test]
fn normalising_drops_the_time_and_sorts_the_tests() -> Result<()> {
    let printed = "\nrunning 2 tests\ntest b ... ok\ntest a has been running for over 60 seconds\n\
                   test a ... ok\n\ntest result: ok; finished in 0.01s\n";
    let expected = "running 2 tests\ntest a ... ok\ntest b ... ok\n\ntest result: ok";
    assert_eq!(normalise(printed)?, expected);
    Ok(())
}
