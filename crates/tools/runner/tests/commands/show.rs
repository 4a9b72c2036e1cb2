//! コマンド `show`。

use std::path::Path;
use std::process::Command;

use anyhow::Result;

const BINARY: &str = env!("CARGO_BIN_EXE_runner");

/// 終了コードと、出力と、拒否した文。
fn shown(arguments: &[&str]) -> Result<(Option<i32>, String, String)> {
    let output = Command::new(BINARY).arg("show").args(arguments).output()?;
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    Ok((output.status.code(), text(&output.stdout), text(&output.stderr)))
}

#[test]
fn every_chapter_crate_is_listed() -> Result<()> {
    let (_, chapters, _) = shown(&[])?;
    let mut listed: Vec<&str> =
        chapters.lines().filter_map(|line| line.split(' ').next()).collect();
    // 最後の行は、使い方の案内である。
    listed.pop();
    listed.sort_unstable();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let remedy = "crates/tools/runner の Cargo.toml と src/chapters.rs に、章を足す";
    assert_eq!(listed, workbook::library::chapters(&root), "{remedy}");
    assert!(chapters.lines().count() <= 24, "1 画面に収まらない:\n{chapters}");
    Ok(())
}

#[test]
fn stories_are_listed_and_shown() -> Result<()> {
    let (_, list, _) = shown(&["fencing"])?;
    assert!(list.lines().all(|line| line.starts_with("fencing::")), "{list}");
    let line = list.lines().find(|line| line.starts_with("fencing::gc_pause "));
    assert!(line.is_some_and(|line| line.contains("  ")), "{list}");
    assert!(!list.contains("実行できない)"), "{list}");
    let (_, story, _) = shown(&["fencing::gc_pause"])?;
    assert!(story.contains("拒否 1 < 2"), "{story}");
    Ok(())
}

#[test]
fn an_unknown_story_shows_near_names() -> Result<()> {
    let (code, _, told) = shown(&["fencing::gc_pouse"])?;
    assert_eq!(code, Some(1));
    assert!(told.contains("近い名前は fencing::gc_pause"), "{told}");
    assert!(told.contains("cargo run -- show で見られる。"), "{told}");
    Ok(())
}

#[test]
fn what_was_typed_reaches_the_terminal_only_in_harmless_form() -> Result<()> {
    let ill = "\u{1b}[31m\n\u{202e}\u{9b}";
    let long = "長".repeat(10_000);
    for argument in [ill, &format!("--{ill}"), &long] {
        let (code, out, err) = shown(&[argument])?;
        assert_ne!(code, Some(0));
        assert_eq!(out, "");
        let line = err.strip_suffix('\n').unwrap_or_default();
        let disturbs = |c: char| c.is_control() || ('\u{2028}'..='\u{202e}').contains(&c);
        assert!(!line.contains(disturbs), "{err:?}");
        assert!(!line.is_empty() && line.chars().count() < 400, "{err}");
    }
    Ok(())
}

#[cfg(target_os = "linux")]
#[test]
fn an_output_that_could_not_be_written_is_a_failure() -> Result<()> {
    for arguments in [&["show"][..], &["show", "fencing::gc_pause"], &["--help"]] {
        let full = std::fs::File::options().write(true).open("/dev/full")?;
        let output = Command::new(BINARY).args(arguments).stdout(full).output()?;
        assert_eq!(output.status.code(), Some(1), "{arguments:?}");
        let told = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(told, "誤り: 出力を終わりまで書けなかった。出力先の空きと権限を確かめる。\n");
    }
    Ok(())
}
