//! フォルダーの取り違えと移動、OS のエラー、最後の行の案内。

use std::fs;

use anyhow::{Context as _, Result};
use tests::root;

use super::{FAILS, Project, SUCCEEDS, build_the_book_command, in_the_book};

/// 事故が ✗ で終わるのが正しいときの、最後の行。
const AS_PLANNED: &str = "いまは ✗ で予定どおりである。第 2 章のステップ 2 を通すと直る。\n";

impl Project {
    /// サブフォルダー `src` で `cargo <line>` を動かし、出力を返す。
    fn cargo_in_src(&self, line: &str) -> Result<String> {
        let output = self.command(line).current_dir(self.path("src")).output()?;
        Ok(String::from_utf8([output.stdout, output.stderr].concat())?)
    }
}

#[test]
#[ignore = "読者のプロジェクトをビルドする"]
fn a_command_of_the_book_is_answered_with_the_way_there() -> Result<()> {
    let project = Project::beside_the_book()?;
    let book = root().canonicalize()?;
    for line in ["run -- exercise lease/predict", "run", "track new ../second"] {
        let printed = project.cargo_in_src(line)?;
        assert!(
            printed.contains(&format!("cd '{}' && cargo {line}\n", book.display())),
            "{printed}"
        );
    }
    Ok(())
}

#[test]
#[ignore = "読者のプロジェクトをビルドする"]
fn an_accident_is_shown_wherever_the_book_has_gone() -> Result<()> {
    let project = Project::in_language("python")?;
    build_the_book_command()?;
    assert!(project.cargo_in_src("accident 1")?.contains("ステップ 1 までを通す"));
    project.cargo("catch-up 1", SUCCEEDS)?;

    let record = project.read(".cargo/book")?;
    let (book, workbook) = record.split_once('\n').context("控えを読めない")?;
    // 本をまだビルドしていないとき、本のプログラムが動かないとき、本を移したとき。
    for (record, remedy) in [
        (format!("{book}\n./not-built"), "cargo run -- build"),
        (format!("{book}\nfalse"), "cargo run -- build"),
        (format!("{book}-moved\n{workbook}"), "cargo track install"),
    ] {
        fs::write(project.path(".cargo/book"), record)?;
        let printed = project.cargo("accident 1", FAILS)?;
        assert!(printed.contains("ACQUIRE B") && printed.contains(remedy), "{printed}");
        assert!(printed.ends_with(AS_PLANNED), "{printed}");
    }

    // 図を書けないときも、結末は変わらない。
    fs::write(project.path(".cargo/book"), record)?;
    project.solve(2)?;
    fs::remove_file(project.path("accident.html"))?;
    fs::create_dir(project.path("accident.html"))?;
    assert!(project.cargo("accident 2", SUCCEEDS)?.contains("図は描けなかった"));

    // 進み具合は、入れ直しても残る。
    let installed = in_the_book(&["install"], project.directory.path())?;
    assert!(!String::from_utf8(installed.stdout)?.contains("cargo judge"));
    assert_eq!(project.read(".cargo/passed")?, "1");
    Ok(())
}

#[test]
#[ignore = "読者のプロジェクトをビルドする"]
fn nobody_is_sent_to_what_they_have_passed() -> Result<()> {
    let project = Project::in_language("python")?;
    project.solve(1)?;
    project.mark_passed(4)?;
    assert!(project.cargo("judge 1", SUCCEEDS)?.ends_with("ステップ 5 である。\n"));
    assert!(project.cargo("accident 1", FAILS)?.contains("前は直っていた"));

    project.mark_passed(9)?;
    for (passed, next) in [
        (&[][..], "cargo finish に"),
        (&["finish"], "cargo exam 1"),
        (&["exam1", "exam2", "exam3"], "第 11 章のステップ 10"),
        (&["10"], "ステップ 11"),
        (&["11"], "cargo finish --postgres"),
        (&["finish-postgres"], "第 III 部"),
    ] {
        for name in passed {
            fs::write(project.path(format!(".cargo/passed-{name}")), "")?;
        }
        let printed = project.cargo("judge 1", SUCCEEDS)?;
        assert!(printed.contains(next), "{printed}");
    }
    Ok(())
}

#[test]
#[ignore = "読者のプロジェクトをビルドする"]
fn a_chapters_number_is_corrected_to_its_step() -> Result<()> {
    let project = Project::in_language("python")?;
    assert!(project.cargo("judge 12", FAILS)?.ends_with("第 12 章のステップは 11 である。\n"));
    let correction = "第 11 章のステップは 10 である。";
    assert!(project.cargo("hint 11", SUCCEEDS)?.contains(correction));
    fs::write(project.path(".cargo/passed-10"), "")?;
    assert!(!project.cargo("hint 11", SUCCEEDS)?.contains(correction));
    Ok(())
}

#[test]
#[ignore = "読者のプロジェクトをビルドする"]
fn an_error_of_the_system_gets_its_own_remedy_and_costs_no_file() -> Result<()> {
    let project = Project::in_language("python")?;
    let starter = project.read("src/lock.py")?;
    // Shift_JIS の「あ」。
    for (file, line) in [("src/lock.py", "judge"), ("src/redis.lua", "judge 10")] {
        fs::write(project.path(file), b"# \x82\xa0")?;
        assert_eq!(
            project.cargo(line, FAILS)?,
            format!("{file} を読めない。UTF-8 で保存し直す。\n")
        );
    }

    // ビルドの途中で空きがなくなっても、読者のファイルのせいにしない。
    fs::write(project.path("src/lock.py"), &starter)?;
    project.fake("python3", "echo Python 3.12; echo No space left on device >&2; exit 1")?;
    for line in ["judge", "catch-up 1"] {
        assert!(project.cargo(line, FAILS)?.ends_with("空きを作ってから、やり直す。\n"));
    }
    assert_eq!(project.read("src/lock.py")?, starter);

    // 2 つ目のファイルでコピーに失敗しても、欠けたバックアップを残さない。
    fs::remove_file(project.path("src/store.py"))?;
    fs::create_dir(project.path("src/store.py"))?;
    project.cargo("catch-up 1", FAILS)?;
    assert!(!project.path("attic/1").exists());
    Ok(())
}
