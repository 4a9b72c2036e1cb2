//! 本に載せるコマンド。その出力は `tests` のテストが実際に動かして保存する。

use std::path::Path;

use anyhow::{Context as _, Result};

use crate::preprocess::directives::{self, Directive};
use crate::system::files;

/// 読者のプロジェクトのエイリアス。1 行に 1 つを、`judge = …` の形で書いてある。
const PROJECT_ALIASES: &str =
    include_str!("../../../../kit/track/languages/rust/project/.cargo/config.toml");
/// 本のフォルダーでしか動かない `cargo` のコマンドに、現れる文字列。
const BOOK_SIGNS: [&str; 4] = ["cargo track ", "cargo run -- ", " -p ", " crates/"];

/// `commands` を打ち始めるフォルダーが、本のものか読者のプロジェクトなら、そう示す言葉。
pub(super) fn folder(commands: &str) -> Option<&'static str> {
    // `cd` から先は、囲みの中で移った場所で動く。
    commands.lines().take_while(|line| !line.starts_with("cd ")).find_map(|line| {
        if line.starts_with("cargo ") && BOOK_SIGNS.iter().any(|it| line.contains(it)) {
            return Some("本のフォルダーで実行");
        }
        is_for_project(line).then_some("自分のプロジェクトで実行")
    })
}

/// `line` が、プロジェクトのエイリアスか、そこでビルドした判定を使うか。
fn is_for_project(line: &str) -> bool {
    let subcommand = line.strip_prefix("cargo ").and_then(|rest| rest.split(' ').next());
    let mut aliases = PROJECT_ALIASES.lines().filter_map(|it| it.split_once(" = "));
    aliases.any(|(alias, _)| subcommand == Some(alias)) || line.contains("target/debug/track")
}

/// コマンドの記録の名前に使う文字列。英数字と `_` 以外の並びを `-` 1 つにする。
///
/// たとえば `cargo test -p lease` は、`cargo-test-p-lease` になる。
#[must_use]
pub fn slug(line: &str) -> String {
    let mut slug = String::new();
    for character in line.chars() {
        if character.is_ascii_alphanumeric() || character == '_' {
            slug.push(character);
        } else if !slug.ends_with('-') {
            slug.push('-');
        }
    }
    slug
}

/// コマンド `line` の、保存された出力。
///
/// # Errors
/// 保存されていないとき。
pub fn output(root: &Path, line: &str) -> Result<String> {
    let path = format!("tests/snapshots/commands__{}.snap", slug(line));
    snapshot_format::read(&root.join(&path))?.with_context(|| {
        format!(
            "{line} の出力の記録 {path} がない。\
             INSTA_UPDATE=always cargo test -p tests --test commands -- --ignored で固定する。"
        )
    })
}

/// 読者のプロジェクトで打ったコマンドの 1 行と、その出力。
///
/// # Errors
/// 保存されていないとき。
pub fn transcript(root: &Path, name: &str) -> Result<String> {
    let path = format!("tests/snapshots/track__{name}.snap");
    snapshot_format::read(&root.join(&path))?
        .with_context(|| format!("{path} がない。tests/track で固定する。"))
}

/// `book/` の原稿に載っているコマンド。ファイルの名前順、出てくる順で、重なりはない。
///
/// # Errors
/// 原稿を読めないとき、書き方の誤りがあるとき。
pub fn in_book(root: &Path) -> Result<Vec<String>> {
    let mut lines: Vec<String> = Vec::new();
    for path in files::below(&root.join("book"), "md")? {
        let text = files::read(&path)?;
        let found = directives::scan(&text).with_context(|| path.display().to_string())?;
        for one in found {
            let Directive::Command { line } = one.directive else { continue };
            if !lines.iter().any(|known| known == line) {
                lines.push(line.to_owned());
            }
        }
    }
    Ok(lines)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_folder_follows_from_the_commands() {
        let book = Some("本のフォルダーで実行");
        let project = Some("自分のプロジェクトで実行");
        for (commands, expected) in [
            ("cargo run -- exercise lease/predict", book),
            ("cargo install cargo-insta --locked\ncargo insta test --review -p fencing", book),
            ("cargo install --path crates/servers/lockcheck --locked", book),
            ("cargo track new ../my-lock\ncd ../my-lock\ncargo judge", book),
            ("cargo finish --postgres", project),
            ("lockcheck run -- target/debug/track adapter", project),
            ("git clone URL locks\ncd locks\ncargo track new ../my-lock", None),
            ("cargo init --name app\ncargo run\ncargo test", None),
            ("psql -p 5432", None),
        ] {
            assert_eq!(folder(commands), expected, "{commands}");
        }
    }

    #[test]
    fn a_run_of_symbols_becomes_one_dash() {
        assert_eq!(slug("cargo test -p lease -- a_b"), "cargo-test-p-lease-a_b");
    }

    #[test]
    fn commands_in_the_book_are_listed_once() {
        let root = tempfile::tempdir().unwrap();
        let book = root.path().join("book");
        std::fs::create_dir_all(book.join("sub")).unwrap();
        std::fs::write(book.join("b.md"), "{{#command cargo b}}\n\n{{#command cargo a}}\n")
            .unwrap();
        std::fs::write(book.join("sub/c.md"), "{{#command cargo a}}\n").unwrap();
        // コードブロックの中のものは、数えない。
        std::fs::write(book.join("a.md"), "```\n{{#command cargo x}}\n```\n").unwrap();
        assert_eq!(in_book(root.path()).unwrap(), ["cargo b", "cargo a"]);
    }
}
