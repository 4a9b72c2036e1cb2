//! 本文が勧めるとおりに規則を壊し、載せたコマンドの最後の 1 画面に、
//! 図の結末の変わった差分が出ることを確かめる。

use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use regex::Regex;
use tests::{read, root, whole_book};

/// 端末の 1 画面の行数。
const SCREEN: usize = 50;
/// 本文の誘いの形。ファイル、元のコード、変えたあとのコード、コマンドの引数を取り出す。
const INVITATION: &str = r"`((?:crates|book)/\S+)`[^`\n]+`([^`\n]+)`[^`\n]+`([^`\n]+)`[^`\n]*\n\n```console\ncargo (test .+)\n";

/// ビルドに要るファイルを、ディレクトリ `into` の中にコピーする。
fn copy_sources(into: &Path) -> Result<()> {
    let sources = ["Cargo.toml", "Cargo.lock", ".cargo", "book", "crates", "tests"];
    let status =
        Command::new("cp").arg("-RL").args(sources).arg(into).current_dir(root()).status()?;
    ensure!(status.success(), "コピーできない");
    Ok(())
}

/// `workspace` で cargo を動かす。返すのは、通ったかどうかと、端末に出る順に並んだ出力。
fn cargo(workspace: &Path, arguments: &str) -> Result<(bool, String)> {
    // 順序を保つため、標準出力と標準エラー出力を同じファイルに書かせる。
    let path = workspace.join("printed");
    let file = std::fs::File::create(&path)?;
    let status = Command::new(env!("CARGO"))
        .args(arguments.split(' '))
        .current_dir(workspace)
        .env("CARGO_TARGET_DIR", workspace.join("target"))
        .env_remove("INSTA_UPDATE")
        .env_remove("RUST_BACKTRACE")
        .stdout(file.try_clone()?)
        .stderr(file)
        .status()?;
    Ok((status.success(), std::fs::read_to_string(path)?))
}

/// `text` の誘いに従い、それぞれのコマンドと、最後の 1 画面に出る差分の行を返す。
fn accept_invitations(text: &str) -> Result<String> {
    // 本物のコードは壊さず、コピーで試す。
    let folder = tempfile::tempdir()?;
    let workspace = folder.path();
    copy_sources(workspace)?;
    let mut diffs = String::new();
    let invitations: Vec<_> = Regex::new(INVITATION)?.captures_iter(text).collect();
    ensure!(!invitations.is_empty(), "規則を壊す誘いが、本文に見つからない");
    for (_, [file, from, to, arguments]) in invitations.iter().map(|it| it.extract()) {
        // 壊して動かし、次の誘いのために元に戻す。
        let path = workspace.join(file);
        let original = std::fs::read_to_string(&path)?;
        ensure!(original.matches(from).count() == 1, "{file} の `{from}` が、1 か所に決まらない");
        std::fs::write(&path, original.replace(from, to))?;
        let (passed, printed) = cargo(workspace, arguments)?;
        std::fs::write(&path, original)?;

        ensure!(!passed, "{printed}");
        diffs += &format!("\ncargo {arguments}\n");
        let screen = printed.lines().skip(printed.lines().count().saturating_sub(SCREEN));
        for (_, line) in screen.filter_map(|line| line.split_once('│')) {
            if line.starts_with(['+', '-']) {
                diffs += &format!("{line}\n");
            }
        }
    }
    Ok(diffs)
}

#[test]
#[ignore = "壊すたびにビルドし直す"]
fn the_invited_break_of_fencing_changes_the_outcome_of_its_figure() -> Result<()> {
    let diff = accept_invitations(&read("book/fencing.md")?)?;
    ensure!(diff.contains("-結末: 【保護】") && diff.contains("+結末: 【害】"), diff);
    Ok(())
}

#[test]
#[ignore = "壊すたびにビルドし直す"]
fn weekly_every_invited_experiment_gets_its_answer() -> Result<()> {
    insta::assert_snapshot!("experiments", accept_invitations(&whole_book()?)?);
    Ok(())
}
