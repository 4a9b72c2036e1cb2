//! ページに置く演習。番号は、図や表と同じく、ページに置かれた順で決まる。

use std::path::Path;

use anyhow::{Context as _, Result, ensure};

use crate::exercise::catalog::{Catalog, Kind};
use crate::preprocess::directives::{self, Directive};
use crate::preprocess::numbering::Places;

/// 問題の文に続く、コマンド、畳んだヒント、解答へのリンク。
///
/// # Errors
/// その名前の演習がないとき、ヒントを読めないとき。
pub(super) fn render(root: &Path, key: &str) -> Result<String> {
    let catalog = Catalog::open(root)?;
    let hints = catalog.hints(catalog.find(key)?)?;
    let mut out = format!(
        "<div class=\"typed\">\n\n```console\ncargo run -- exercise {key}\n```\n\n</div>\n\n"
    );
    for (stage, hint) in (1..).zip(hints) {
        out += &format!(
            "<details data-unsearched>\n<summary>ヒント {stage}</summary>\n\n\
             {hint}\n\n</details>\n\n"
        );
    }
    Ok(out + &format!("[解答を見る](solutions.md#{})", key.replace('/', "-")))
}

/// `### 題` から `{{#exercise …}}` までを枠で囲み、題の上に番号と種類を置く。
/// 見出しには手を入れないので、id は変わらない。
///
/// # Errors
/// 演習の前に、その演習だけの `### 題` がないとき。
pub(super) fn frame(root: &Path, markdown: &str, places: &Places) -> Result<String> {
    let mut out = String::new();
    // `markdown` のうち、`out` に書き終えたところ。
    let mut done = 0;
    for found in directives::scan(markdown)? {
        let Directive::Exercise { key } = found.directive else { continue };
        let untitled =
            || format!("{} の前に見出しがない。「### 題」と、問題を述べる文を書く。", found.text);
        // この書き方にいちばん近い `### ` から後ろが、演習になる。
        let pending = &markdown[done..found.range.end];
        let (above, exercise) = pending.rsplit_once("\n### ").with_context(untitled)?;
        // 間に節の見出しがあれば、その `### ` は前の節のものである。
        ensure!(!exercise.contains("\n## "), untitled());
        // 番号は差し込みの前の原稿から数えるので、差し込まれた演習には番号がない。
        let label = places.exercises.get(key).with_context(|| {
            format!(
                "{} は、{{{{#include}}}} するファイルではなく、ページの原稿に書く。",
                found.text
            )
        })?;
        let Kind { label: kind, task } = Catalog::open(root)?.kind(key);
        out.push_str(&format!(
            "{above}\n<div class=\"exercise\" role=\"group\" aria-label=\"{label}\">\n\
             <p class=\"exercise-no\" data-unsearched>{label}・{kind}({task})</p>\n\n\
             ### {exercise}\n\n</div>\n"
        ));
        done = found.range.end;
    }
    Ok(out + &markdown[done..])
}

/// 解答のページで、`<details id="章-名前">` の題の前に、その演習の番号を置く。
pub(super) fn number_solutions(mut markdown: String, places: &Places) -> String {
    for (key, label) in &places.exercises {
        let details = format!("<details id=\"{}\"", key.replace('/', "-"));
        let opening = format!("{details}>\n<summary>");
        // 障害を調べている人の検索の結果に、解答のコードを混ぜない。
        let numbered = format!(
            "{details} data-unsearched>\n<summary><span class=\"exercise-no\">{label}</span> "
        );
        markdown = markdown.replace(&opening, &numbered);
    }
    markdown
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::preprocess::numbering::Page;

    const TWO: &str =
        "## 演習\n\n### 甲\n\n文\n\n{{#exercise a/x}}\n\n### 乙\n\n{{#exercise a/y}}\n\n## 次\n";

    fn places(number: &str, markdown: &str) -> Places {
        let page = Page::sample("a", number);
        Places::collect(&[(page, markdown.to_owned())], &crate::library::of_this_book()).unwrap()
    }

    fn framed(markdown: &str) -> Result<String> {
        frame(&crate::system::root::find()?, markdown, &places("2", markdown))
    }

    #[test]
    fn the_frame_holds_the_number_the_title_and_the_statement() {
        let [first, second] = ["演習 2-1", "演習 2-2"].map(|label| {
            format!(
                "<div class=\"exercise\" role=\"group\" aria-label=\"{label}\">\n\
                 <p class=\"exercise-no\" data-unsearched>{label}"
            )
        });
        let kind = "Rust(関数の中身を書く)";
        let expected = format!(
            "## 演習\n\n{first}・{kind}</p>\n\n### 甲\n\n文\n\n{{{{#exercise a/x}}}}\n\n</div>\n\n\n\
             {second}・{kind}</p>\n\n### 乙\n\n{{{{#exercise a/y}}}}\n\n</div>\n\n\n## 次\n"
        );
        assert_eq!(framed(TWO).unwrap(), expected);
    }

    #[test]
    fn the_page_tells_what_the_reader_writes() {
        for (key, kind) in [
            ("fencing/last-token", "2-1・筋書き"),
            ("idempotency/key", "2-1・穴埋め"),
            ("consensus/vote", "2-1・Rust"),
        ] {
            assert!(framed(&TWO.replace("a/x", key)).unwrap().contains(kind), "{key}");
        }
    }

    #[test]
    fn a_solution_has_the_number_of_its_exercise() {
        let solution = || "<details id=\"a-y\">\n<summary>乙</summary>".to_owned();
        assert!(number_solutions(solution(), &places("2", TWO)).contains(">演習 2-2</span> 乙"));
    }

    #[test]
    fn an_exercise_on_a_sub_page_is_numbered_by_its_chapter() {
        assert_eq!(places("8.6", TWO).exercises["a/y"], "演習 8-2");
    }

    #[test]
    fn an_exercise_without_its_own_title_is_an_error() {
        for markdown in [TWO.replace("### 乙", "乙"), TWO.replace("文", "## 別の節")] {
            let error = framed(&markdown).unwrap_err().to_string();
            assert!(error.contains("の前に見出しがない。"), "{error}");
        }
    }
}
