//! ステップのある章の形。作る内容は 1 つの囲みに入れ、解答の残りだけを畳む。

use anyhow::{Context as _, Result};
use regex::Regex;
use tests::pages;

/// 囲みの初めの 3 行。判定の文は、この見出しの `#build` を案内する。
const TASK: &str = r#"<div class="spec">\n\n## 作る: ステップ \d+、.*\{#build\}\n"#;
/// 畳んだ解答。グループは、その中身である。
const FOLD: &str = r#"(?s)<details class="solution" id="solution">\n<summary>(.*?)</details>"#;

/// ステップのある章の、(名前, 原稿)。
fn chapters_with_a_step() -> Result<Vec<(String, String)>> {
    let mut chapters = pages()?;
    chapters.retain(|(_, text)| text.contains("## 作る: ステップ"));
    assert_eq!(chapters.len(), 11, "ステップは 1 から 11 まである");
    Ok(chapters)
}

/// 作らない読者は畳みを開かないので、そこに置いた図や用語の説明は届かない。
#[test]
fn a_step_is_one_box_and_one_fold_that_holds_nothing_of_the_argument() -> Result<()> {
    let task = Regex::new(TASK)?;
    let fold = Regex::new(FOLD)?;
    let argument =
        Regex::new(r"\{\{#(timeline|demo|table|drawing|diagram|slider|level) |<dfn|\n#+ ")?;
    for (page, text) in chapters_with_a_step()? {
        let task = task.find(&text).with_context(|| format!("{page}: 「作る」を囲みに入れる"))?;
        let fold = fold.captures(&text[task.end()..]);
        let fold = fold.with_context(|| format!("{page}: 囲みのあとに、解答の残りを畳む"))?;
        let found = argument.find(&fold[1]).map(|it| it.as_str());
        assert_eq!(found, None, "{page}: 図、パズル、用語の説明、見出しは、畳みの外に置く");
    }
    Ok(())
}

#[test]
fn nobody_is_told_to_skip_or_to_stop_reading() -> Result<()> {
    let told = Regex::new("読むのをやめ|読み飛ば|飛ばして(も)?よい|飛ばして、|節は飛ば")?;
    for (page, text) in chapters_with_a_step()? {
        assert_eq!(told.find(&text).map(|it| it.as_str()), None, "{page}");
    }
    Ok(())
}
