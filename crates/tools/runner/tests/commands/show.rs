//! コマンド `show` が、一覧と図を見せ、誤った名前を拒否することを確かめる。

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::{Finished, run};

const BINARY: &str = env!("CARGO_BIN_EXE_runner");

/// `runner show` に `arguments` を渡し、終わるまで待つ。
fn show(arguments: &[&str]) -> Result<Finished> {
    run(Command::new(BINARY).arg("show").args(arguments))
}

#[test]
fn every_chapter_crate_is_listed() -> Result<()> {
    let chapters = show(&[])?.stdout;
    // 一覧の各行は、章の名前で始まる。
    let mut listed: Vec<&str> =
        chapters.lines().filter_map(|line| line.split(' ').next()).collect();
    // 最後の行は、使い方の案内である。
    listed.pop();
    listed.sort_unstable();

    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let remedy = "crates/tools/runner の Cargo.toml と src/chapters.rs に、章を足す";
    assert_eq!(listed, workbook::library::chapters(&root), "{remedy}");
    // 標準的な端末の高さは 24 行である。
    assert!(chapters.lines().count() <= 24, "1 画面に収まらない:\n{chapters}");
    Ok(())
}

#[test]
fn the_stories_of_a_chapter_are_listed_with_their_titles() -> Result<()> {
    let list = show(&["fencing"])?.stdout;
    assert!(list.lines().all(|line| line.starts_with("fencing::")), "{list}");
    // 名前の後ろには、2 つ以上の空白を挟んで題が続く。
    let line = list.lines().find(|line| line.starts_with("fencing::gc_pause "));
    assert!(line.is_some_and(|line| line.contains("  ")), "{list}");
    // 実行に失敗した筋書きには、題の代わりに「(今のコードでは実行できない)」と出る。
    assert!(!list.contains("実行できない)"), "{list}");
    Ok(())
}

#[test]
fn a_story_is_shown() -> Result<()> {
    let story = show(&["fencing::gc_pause"])?.stdout;
    // 再開した古い持ち主の書き込みを、ストレージがトークンを比べて拒否する場面である。
    assert!(story.contains("トークン 1 は 2 より古い"), "{story}");
    Ok(())
}

#[test]
fn an_unknown_story_shows_near_names() -> Result<()> {
    let Finished { code, stderr, .. } = show(&["fencing::gc_pouse"])?;
    assert_eq!(code, Some(1));
    assert!(stderr.contains("近い名前は fencing::gc_pause"), "{stderr}");
    assert!(stderr.contains("cargo run -- show で見られる。"), "{stderr}");
    Ok(())
}

#[test]
fn what_was_typed_reaches_the_terminal_only_in_harmless_form() -> Result<()> {
    // 色の指定、改行、文字の向きの上書き、C1 制御文字である。
    let hostile = "\u{1b}[31m\n\u{202e}\u{9b}";
    let long = "長".repeat(10_000);
    for argument in [hostile, &format!("--{hostile}"), &long] {
        let Finished { code, stdout, stderr } = show(&[argument])?;
        assert_ne!(code, Some(0));
        assert_eq!(stdout, "");

        // エラーは改行で終わる 1 行である。改行がなければ `line` は空になり、下で失敗する。
        let line = stderr.strip_suffix('\n').unwrap_or_default();
        // U+2028 から U+202E は、行と段落の区切りと、文字の向きの制御である。
        let disturbs = |c: char| c.is_control() || ('\u{2028}'..='\u{202e}').contains(&c);
        assert!(!line.contains(disturbs), "{stderr:?}");
        // 1 万字の引数も途中で切って引用するので、数行ぶんの長さに収まる。
        assert!(!line.is_empty() && line.chars().count() < 400, "{stderr}");
    }
    Ok(())
}

#[cfg(target_os = "linux")]
#[test]
fn an_output_that_could_not_be_written_is_a_failure() -> Result<()> {
    for arguments in [&["show"][..], &["show", "fencing::gc_pause"], &["--help"]] {
        // /dev/full への書き込みは、必ず容量不足で失敗する。
        let full = std::fs::File::options().write(true).open("/dev/full")?;
        let Finished { code, stderr, .. } = run(Command::new(BINARY).args(arguments).stdout(full))?;
        assert_eq!(code, Some(1), "{arguments:?}");
        assert_eq!(stderr, "誤り: 出力を終わりまで書けなかった。出力先の空きと権限を確かめる。\n");
    }
    Ok(())
}
