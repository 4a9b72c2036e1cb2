//! 第 1〜4 章のコードと第 11 章のコマンドを、ビルドしたページから新しいプロジェクトへ、載っている順に貼る。

use std::fs;
use std::process::Command;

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

#[test]
#[ignore = "4 つの言語のプロジェクトをビルドし、Redis を使う"]
fn the_pasted_failover_leaves_both_tokens_on_the_screen() -> Result<()> {
    let page = fs::read_to_string(build::build(&root())?.join("redis-lock.html"))?;
    for language in ["Rust", "Go", "Python", "TypeScript"] {
        let project =
            if language == "Rust" { Project::new()? } else { Project::in_language(language)? };
        project.solve(10)?;
        let mut commands = listings(&page, language)?.into_iter().map(|(_, code)| code);
        let command = commands.find(|it| it.contains("failover")).context(language)?;
        let mut shell = Command::new("sh");
        shell.arg("-c").arg(format!("exec 2>&1; PATH=\"$0:$PATH\"; {command}"));
        shell.arg(root().join("target/debug")).current_dir(&project.directory);
        let printed = String::from_utf8(shell.output()?.stdout)?;

        let screen = &printed[printed.rfind("A の取得が成功した").context(printed.clone())?..];
        assert_eq!(screen.matches("トークンは 1。").count(), 2, "{printed}");
        // 80 桁で折り返す。バイト数は表示の幅より大きいので、行数は多めに出る。
        let rows: usize = screen.lines().map(|line| line.len() / 80 + 1).sum();
        assert!(rows < 24, "{printed}");
    }
    Ok(())
}
