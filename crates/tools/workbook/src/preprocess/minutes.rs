//! 読むのと作るのにかかる時間の見積もり。原稿の長さと、解答の変わった行数から求める。

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::LazyLock;

use anyhow::{Context as _, Result};
use regex::Regex;
use track::judge::{STEPS, Step};

/// 1 分に読む文字数。
const PACE: usize = 500;
/// 仕様を読み、判定と事故を試す時間(分)。これに、変わる 1 行につき 1 分を足す。
const PER_STEP: usize = 15;

/// 章の題の下に置く、かかる時間と前提。
pub(super) fn about(root: &Path, chapter: &str, needs: &str) -> Result<String> {
    let mut parts = vec![format!("読むのに{}", words(reading(root, chapter)?))];
    parts.extend(building(root, chapter).map(|minutes| format!("作るのに{}", words(minutes))));
    Ok(format!("<p class=\"about\" data-unsearched>{}。{needs}</p>", parts.join("、")))
}

/// 空白で区切った章 `chapters` の合計。`+` のついた章は、作る時間も数える。
pub(super) fn total(root: &Path, chapters: &str) -> Result<String> {
    let minutes = chapters.split_whitespace().map(|word| {
        let built = word.strip_suffix('+').and_then(|chapter| building(root, chapter));
        Ok(reading(root, word.trim_end_matches('+'))? + built.unwrap_or(0))
    });
    minutes.sum::<Result<usize>>().map(words)
}

fn words(minutes: usize) -> String {
    match minutes {
        ..90 => format!("約 {} 分", ((minutes + 2) / 5).max(1) * 5),
        _ => format!("約 {} 時間", (minutes + 30) / 60),
    }
}

/// 章の、続きのページも合わせた長さ。図、表、コードは、1 つにつき 30 秒とする。
fn reading(root: &Path, chapter: &str) -> Result<usize> {
    static UNREAD: LazyLock<Option<Regex>> =
        LazyLock::new(|| Regex::new(r"(?m)\{\{.*?\}\}|\]\(.*?\)|<.*?>|^(もし|説明): .*|\s").ok());
    let unread = UNREAD.as_ref().context("正規表現を作れない")?;
    let mut text = read(&root.join(format!("book/{chapter}.md")))?;
    for line in read(&root.join("book/SUMMARY.md"))?.lines().filter(|it| it.starts_with("  - ")) {
        let page = line.rsplit('(').next().unwrap_or_default().trim_end_matches(')');
        if page.starts_with(&format!("{chapter}_")) {
            text += &read(&root.join("book").join(page))?;
        }
    }
    let blocks = text.lines().filter(|line| line.starts_with("{{#")).count();
    // 隠してあるタブのコードは、見えているものの代わりに読む。
    let blocks = blocks.saturating_sub(text.matches(" hidden>").count());
    Ok(unread.replace_all(&text, "").chars().count() / PACE + blocks / 2)
}

/// ステップのある章なら、それを作る時間。
fn building(root: &Path, chapter: &str) -> Option<usize> {
    let step = STEPS.iter().position(|step| step.page == chapter)?;
    let code = |steps: &[Step]| -> BTreeSet<String> {
        let files = steps.iter().flat_map(|step| crate::track::solution(root, step.page));
        // ひな型に初めからある行は、どちらの側にも入れて、書く行に数えない。
        let files = files.chain(crate::track::starter(root));
        let text: String = files.filter_map(|path| read(&path).ok()).collect();
        text.lines().filter(|line| !line.trim().starts_with("//")).map(str::to_owned).collect()
    };
    Some(PER_STEP + code(&STEPS[step..=step]).difference(&code(&STEPS[..step])).count())
}

fn read(path: &Path) -> Result<String> {
    std::fs::read_to_string(path).with_context(|| format!("{} を読めない", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prose_figures_and_continued_pages_count_but_links_do_not() {
        let root = tempfile::tempdir().unwrap();
        std::fs::create_dir(root.path().join("book")).unwrap();
        let page = format!("{}[](b.md#{})\n", "あ".repeat(2_500), "x".repeat(9_000));
        std::fs::write(root.path().join("book/a.md"), page).unwrap();
        let more = "{{#table a::b}}\n<div hidden>\n{{#include c}}\n".repeat(10);
        std::fs::write(root.path().join("book/a_more.md"), more).unwrap();
        std::fs::write(root.path().join("book/SUMMARY.md"), "  - [続き](a_more.md)").unwrap();
        assert_eq!(total(root.path(), "a").unwrap(), "約 10 分");
        assert_eq!(total(root.path(), &"a ".repeat(12)).unwrap(), "約 2 時間");
    }
}
