//! ステップのある章の形。作る内容は 1 つの囲みに入れ、解答の残りだけを畳む。

use anyhow::{Context as _, Result};
use regex::Regex;
use tests::pages;

/// 囲みの初めの 3 行。判定の文は、この見出しの `#build` を案内する。
const TASK: &str = r#"<div class="spec">\n\n## .*\{#build\}\n"#;
/// 畳んだ解答。グループは、その中身である。
const FOLD: &str = r#"(?s)<details class="solution" id="solution">\n<summary>(.*?)</details>"#;

/// 作らない読者は畳みを開かないので、そこに置いた図や用語の説明は届かない。
#[test]
fn a_step_is_one_box_and_one_fold_that_holds_nothing_of_the_argument() -> Result<()> {
    let task = Regex::new(TASK)?;
    let fold = Regex::new(FOLD)?;
    let argument =
        Regex::new(r"\{\{#(timeline|demo|table|drawing|diagram|slider|level) |<dfn|\n#+ ")?;
    let mut steps = 0;
    for (page, text) in pages()? {
        let Some(task) = task.find(&text) else { continue };
        steps += 1;
        let fold = fold.captures(&text[task.end()..]);
        let fold = fold.with_context(|| format!("{page}: 囲みのあとに、解答の残りを畳む"))?;
        let found = argument.find(&fold[1]).map(|it| it.as_str());
        assert_eq!(found, None, "{page}: 図、パズル、用語の説明、見出しは、畳みの外に置く");
    }
    assert_eq!(steps, 11, "どのステップも、{{#build}} の見出しごと囲みに入れる");
    Ok(())
}
