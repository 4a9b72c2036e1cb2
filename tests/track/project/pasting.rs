//! 第 1〜4 章のコードを、ビルドしたページから新しいプロジェクトへ、載っている順に貼る。

use std::fs;

use anyhow::{Context as _, Result, anyhow};
use regex::Regex;
use scraper::{Html, Selector};
use tests::root;
use track::judge::STEPS;
use workbook::site::build;

use super::{Project, SUCCEEDS};

/// `page` にある `language` のタブの、ファイルの名前と、「コピー」で得られるコード。
fn listings(page: &str, language: &str) -> Result<Vec<(String, String)>> {
    let uncopied = Regex::new(r#"(?s)<del .*?</del>|<span class="gutter">..</span>"#)?;
    let page = Html::parse_document(&uncopied.replace_all(page, ""));
    let selector = format!(r#"[data-tab="{language}"] > .code > *"#);
    let selector = Selector::parse(&selector).map_err(|error| anyhow!("{error}"))?;
    let texts: Vec<String> = page.select(&selector).map(|it| it.text().collect()).collect();
    Ok(texts.chunks(2).map(|it| (it[0].clone(), it[1].clone())).collect())
}

/// `file` の中身 `text` に、第 1 章の述べるとおりに `code` を貼る。
fn paste(file: &str, text: &str, code: &str) -> Result<String> {
    let run = Regex::new(r"(?ms)^\w[\w ]* run\(.*?(\n\n\b|\z)")?;
    if run.is_match(code) {
        return Ok(run.replace(text, format!("{code}\n\n")).into_owned());
    }
    if Regex::new(r"\b(struct|class)\b")?.is_match(code) {
        let imports = Regex::new(r"(?s).*\n(use|import|from) [^\n]*")?;
        let imports = imports.find(text).context("import がない")?.as_str();
        return Ok(format!("{imports}\n\n{code}\n"));
    }
    if Regex::new(r"(lock|store)\.(rs|ts)")?.is_match(file) {
        let (body, _) = text.rsplit_once('}').context("型がない")?;
        return Ok(format!("{body}\n{code}\n}}\n"));
    }
    Ok(format!("{text}\n{code}\n"))
}

fn pasted_listings_pass(languages: [&str; 2]) -> Result<()> {
    let book = build::build(&root())?;
    let read = |page| fs::read_to_string(book.join(format!("{page}.html")));
    let pages = STEPS[..4].iter().map(|it| read(it.page)).collect::<Result<Vec<_>, _>>()?;
    for language in languages {
        let project =
            if language == "Rust" { Project::new()? } else { Project::in_language(language)? };
        for (step, page) in (1..).zip(&pages) {
            for (file, code) in listings(page, language)? {
                fs::write(project.path(&file), paste(&file, &project.read(&file)?, &code)?)?;
            }
            project.cargo(&format!("judge {step}"), SUCCEEDS).context(language.to_owned())?;
        }
    }
    Ok(())
}

#[test]
#[ignore = "読者のプロジェクトをビルドする"]
fn the_listings_pass_as_pasted_in_rust_and_python() -> Result<()> {
    pasted_listings_pass(["Rust", "Python"])
}

#[test]
#[ignore = "読者のプロジェクトをビルドする"]
fn weekly_the_listings_pass_as_pasted_in_go_and_typescript() -> Result<()> {
    pasted_listings_pass(["Go", "TypeScript"])
}
