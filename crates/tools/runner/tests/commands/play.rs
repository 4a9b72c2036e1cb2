//! コマンド `play` に入力を渡し、パズルの進み方と、誤った入力の扱いを確かめる。

use std::io::{Seek as _, Write as _};
use std::process::Command;

use anyhow::Result;

use crate::{Finished, run};

/// `play` を起動し、標準入力から `typed` を打つ。
fn play(arguments: &[&str], typed: impl AsRef<[u8]>) -> Result<Finished> {
    // 入力は、先に一時ファイルへ書いておく。読み切られなくても、書く側が失敗しない。
    let mut input = tempfile::tempfile()?;
    input.write_all(typed.as_ref())?;
    input.rewind()?;
    let mut command = Command::new(env!("CARGO_BIN_EXE_runner"));
    command.current_dir(std::env::temp_dir()).arg("play").args(arguments).stdin(input);
    run(&mut command)
}

/// エラーなく終わったゲームの出力。`typed` には、1 行ずつの入力を空白で区切って並べる。
fn game(address: &str, typed: &str) -> Result<String> {
    let Finished { code, stdout, stderr } = play(&[address], typed.replace(' ', "\n"))?;
    assert_eq!((code, stderr.as_str()), (Some(0), ""));
    Ok(stdout)
}

#[test]
fn without_a_name_every_level_is_listed() -> Result<()> {
    let list = play(&[], "")?.stdout;
    for level in playground::LEVELS {
        let names_level = |line: &str| line.starts_with(level.id) && line.ends_with(level.title);
        assert!(list.lines().any(names_level), "{}", level.id);
    }
    Ok(())
}

/// 1 手戻し、行き止まりから引き返し、誤って「壊せない」と答え、ヒントを読んで勝つ。
#[test]
fn a_game_is_played_to_its_win() -> Result<()> {
    // 番号は、順に、A の再開、A の書き込み、引き返し、B の取得、読み取り、書き込みを選ぶ。
    // 最後の 1 は、A の書き込みである。
    insta::assert_snapshot!(game(
        "zombie/acquire-A.read-A.pause-A.wait.acquire-B",
        "u 2 1 3 2 2 2 n h h h 1"
    )?);
    Ok(())
}

#[test]
fn a_defender_is_attacked_until_the_design_holds() -> Result<()> {
    // 既定の設計を攻撃させ、2 番の「取得ごとに違う値」に変えて、もう一度攻撃させる。
    insta::assert_snapshot!(game("release-check", "n 2 n")?);
    Ok(())
}

#[test]
fn unbreakable_is_the_right_answer_where_it_is_true() -> Result<()> {
    // 更新を消してから答える。`n` で正解すれば終わるので、続く `h` は読まれない。
    let lost = "fenced/acquire-A.read-A.pause-A.wait.acquire-B.read-B.resume-A.write-A.write-B";
    let shown = game(lost, "n h")?;
    assert!(shown.contains("詳しくは book/read-modify-write.md で扱う。"), "{shown}");
    assert!(
        shown.contains("「新しい持ち主の値は上書きされない」という保証は壊せない。"),
        "{shown}"
    );
    assert_eq!(shown.matches("\n> ").count(), 1, "正解したら終わる");
    Ok(())
}

#[test]
fn the_url_of_a_page_opens_the_same_position() -> Result<()> {
    let url = "file:///book/fencing.html#play=release-check%7Erelease%3Dtoken/acquire-A";
    assert!(game(url, "")?.contains("アドレス: release-check~release=token/acquire-A\n"));
    Ok(())
}

#[test]
fn restarting_goes_back_to_the_start_and_quitting_reads_no_further() -> Result<()> {
    let shown = game("zombie/acquire-A.pause-A", "r q 1")?;
    let addresses: Vec<_> = shown.lines().filter_map(|it| it.strip_prefix("アドレス: ")).collect();
    assert_eq!(addresses, ["zombie/acquire-A.pause-A", "zombie"]);
    Ok(())
}

#[test]
fn full_width_keys_are_read_as_narrow_ones() -> Result<()> {
    // U+FF11 は全角の 1、U+FF55 は全角の u である。大文字と小文字も区別しない。
    assert_eq!(game("zombie", "1 U")?, game("zombie", "\u{ff11} \u{ff55}")?);
    Ok(())
}

#[test]
fn bad_input_is_refused_and_never_echoed() -> Result<()> {
    // エスケープシーケンス、UTF-8 でないバイト、範囲の外の 3 つの番号、空行の 6 行である。
    let typed = b"\x1b[2J\n\xff\n0\n99\n99999999999999999999999\n\n";
    let Finished { code, stdout, .. } = play(&["zombie/acquire-A.\u{1b}[2J"], typed)?;
    assert_eq!((code, stdout.matches("その番号やコマンドはない。").count()), (Some(0), 6));

    // アドレスの 2 手目に混ぜたエスケープシーケンスも、表示されない。
    assert!(stdout.contains("手 2 からあとは実行できない"), "{stdout}");
    assert!(!stdout.contains('\u{1b}'), "{stdout}");
    Ok(())
}

#[test]
fn an_overlong_line_is_refused() -> Result<()> {
    // 改行のないまま、1 行の上限(4096 バイト)を超える。
    let Finished { code, stderr, .. } = play(&["zombie"], [0; 10_000])?;
    assert_eq!(code, Some(1));
    assert!(stderr.contains("長すぎる"), "{stderr}");
    Ok(())
}

#[test]
fn an_unknown_level_is_escaped_and_shows_a_near_name() -> Result<()> {
    let Finished { code, stderr, .. } = play(&["zombi\u{1b}/acquire-A"], "")?;
    assert_eq!(code, Some(1));
    assert!(stderr.contains("zombi\\u{1b} というパズルはない。近い名前は zombie"), "{stderr}");
    Ok(())
}
