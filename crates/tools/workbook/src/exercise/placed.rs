//! ページに置く演習。打つコマンドと、直さずに動かしたときに受け取る理由を見せ、コードと出力は畳む。
//!
//! 出力は、演習のクレートのテストが問題を実際に動かして保存したものである。

use std::path::Path;

use anyhow::{Context as _, Result};

use super::answers::Answers;
use super::catalog::Exercise;
use crate::html::typography::escape;
use crate::preprocess::code::FILE;

/// 答えをコピーし、確かめるコマンド。
#[must_use]
pub fn command(key: &str) -> String {
    format!("cargo run -- exercise {key}")
}

/// 演習 `key` を、Markdown と HTML にする。コードの囲みは、あとで色がつく。
///
/// # Errors
/// その名前の演習がないとき、問題や出力の記録を読めないとき。
pub fn render(root: &Path, key: &str) -> Result<String> {
    let answers = Answers::open(root)?;
    let one = answers.catalog.named(key)?;
    Ok(layout(one, &answers.starter(one)?, &output(root, one)?))
}

fn output(root: &Path, one: &Exercise) -> Result<String> {
    let (path, selection) = (one.path("starter.snap"), selection(one));
    let Exercise { chapter, name, .. } = one;
    snapshots::read(&root.join(&path))?.with_context(|| {
        format!(
            "演習 {chapter}/{name} を直さずに動かした記録 {path} がない。\
             tests/review {selection} で動かして、受け入れる。"
        )
    })
}

/// 演習のクレートを選ぶ、`cargo test` の引数。
fn selection(one: &Exercise) -> String {
    let feature = if one.needs_servers() { " --features servers" } else { "" };
    format!("-p {}{feature}", one.package.name())
}

fn layout(one: &Exercise, starter: &str, output: &str) -> String {
    // 初めの段落が理由の文で、その先は時系列である。
    let (reason, rest) = output.trim().split_once("\n\n").unwrap_or((output.trim(), ""));
    let (target, reason) = (one.target(), escape(reason));
    let file = format!("rust,ignore,{FILE}{}", one.path("starter.rs"));
    let code = folded("問題のコード", &file, starter.trim_end());
    let output = match rest.is_empty() {
        true => String::new(),
        false => folded("そのときの出力", "text", rest).replacen("\n\n", &legend(rest), 1),
    };
    let (command, selection) = (command(&one.key()), selection(one));
    format!(
        "<div class=\"typed\">\n\n```console\n{command}\n```\n\n</div>\n\n\
         <p>直さずに動かすと、次のように不合格になる。</p>\n\
         <p class=\"reason\"><b>不合格:</b> {reason}</p>\n\n{code}{output}\
         上のコマンドが、編集するファイルを作ってその場所を表示する。答えは `cargo test {selection} --test {target}` でも確かめられる。\
         解けたら、[解答](solutions.md#{target})と比べる。\n"
    )
}

/// 1 手を 1 行にした時系列の印と、その意味。
const MARKS: [(&str, &str, &str); 4] = [
    (" |", "|", "持っているつもりの間"),
    (" :", ":", "止まっている間"),
    (" x", "x", "落ちている間"),
    ("!!", "!!", "二重取得の間"),
];

/// 出力に出てくる印だけの凡例。
fn legend(output: &str) -> String {
    let present = MARKS.iter().filter(|(found, ..)| output.contains(found));
    let told: Vec<String> = present.map(|(_, mark, what)| format!("`{mark}` は{what}")).collect();
    match told.join("、") {
        told if told.is_empty() => "\n\n".to_owned(),
        told => format!("\n\n{told}を表す。\n\n"),
    }
}

fn folded(summary: &str, language: &str, text: &str) -> String {
    format!(
        "<details>\n<summary>{summary}</summary>\n\n```{language}\n{text}\n```\n\n</details>\n\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exercise::catalog::Catalog;

    fn listed(servers: &str) -> Exercise {
        let list = format!("exercises = ['lease/expiry']\nservers = [{servers}]");
        Catalog::read(&list).unwrap().exercises.remove(0)
    }

    fn expiry() -> Exercise {
        listed("")
    }

    #[test]
    fn the_reason_is_prose_and_the_rest_is_folded() {
        let text =
            layout(&expiry(), "//! 演習: 境目\n", "期限 < 10 である。\n\n  手  時刻\n  0   0\n");
        for part in [
            "```console\ncargo run -- exercise lease/expiry\n```",
            "<p class=\"reason\"><b>不合格:</b> 期限 &lt; 10 である。</p>",
            "<summary>問題のコード</summary>\n\n```rust,ignore,file=crates/exercises/lease/expiry/starter.rs\n//! 演習: 境目\n```",
            "<summary>そのときの出力</summary>\n\n```text\n  手  時刻\n  0   0\n```",
            "`cargo test -p exercises --test lease-expiry`",
            "(solutions.md#lease-expiry)",
        ] {
            assert!(text.contains(part), "{part} がない:\n{text}");
        }
    }

    #[test]
    fn an_exercise_against_a_server_names_its_feature() {
        let text = layout(&listed("'lease/expiry'"), "", "理由。");
        assert!(
            text.contains("`cargo test -p exercises-heavy --features servers --test "),
            "{text}"
        );
    }

    #[test]
    fn only_the_marks_that_appear_are_explained() {
        assert_eq!(legend("  手  A\n  1   |取得"), "\n\n`|` は持っているつもりの間を表す。\n\n");
        assert_eq!(legend("  判定\n  受理"), "\n\n");
        let told = legend("  1   !!  :  x");
        assert!(
            told.contains("`:` は止まっている間、`x` は落ちている間、`!!` は二重取得の間"),
            "{told}"
        );
    }

    #[test]
    fn an_output_of_one_sentence_has_nothing_to_fold() {
        assert!(!layout(&expiry(), "", "まだ予想していない。\n").contains("そのときの出力"));
    }
}
