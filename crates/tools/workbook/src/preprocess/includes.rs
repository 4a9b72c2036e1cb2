//! 差し込んだコードの、アンカーの検査とファイルの名前。
//!
//! `{{#include ファイル:アンカー}}` は、mdBook が前処理より先に置き換える。
//! ないファイルには警告を出すが、ないアンカーは黙って空にし、
//! どのファイルから差し込んだかも残さない。どちらも、置き換える前の原稿から調べる。

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Result, ensure};
use regex::Regex;

use crate::preprocess::code::FILE;
use crate::system::paths::{resolve, slashed};

/// 1 つのファイルからの差し込みだけの囲みに、ルートから数えたファイルの名前を書き足す。
/// コードの上に見せるためである。
///
/// `raw` は置き換える前の原稿、`folder` はその置き場所である。
/// 囲みは、2 つの原稿に同じ順に並んでいる。
///
/// # Errors
/// 差し込んだファイルに、囲みを閉じてしまう行があるとき。
pub fn name_files(markdown: &str, raw: &str, folder: &Path) -> Result<String> {
    let written = fences(raw);
    let expanded = fences(markdown);
    ensure!(
        written.len() == expanded.len(),
        "差し込んだファイルに、``` で始まる行がある。囲みが途中で終わる。"
    );
    let mut lines: Vec<String> = markdown.lines().map(str::to_owned).collect();
    for (written, expanded) in written.into_iter().zip(expanded) {
        if let Some(file) = sole_file(&written.inside, folder) {
            lines[expanded.opening] += &format!(",{FILE}{file}");
        }
    }
    Ok(lines.join("\n") + "\n")
}

/// 1 つの囲み。
struct Fence<'a> {
    /// 始まる行の、0 から数えた番号
    opening: usize,
    /// 中の行
    inside: Vec<&'a str>,
}

/// 原稿の中の囲み。出てくる順に並ぶ。
fn fences(markdown: &str) -> Vec<Fence<'_>> {
    let mut fences = Vec::new();
    let mut lines = markdown.lines().enumerate();
    while let Some((opening, _)) = lines.find(|(_, line)| line.starts_with("```")) {
        // 同じイテレーターを閉じる行まで進めるので、その行を次の囲みの始まりと取り違えない。
        let inside = lines.by_ref().map(|(_, line)| line).take_while(|line| *line != "```");
        fences.push(Fence { opening, inside: inside.collect() });
    }
    fences
}

/// 1 つのファイルからの差し込みだけなら、そのファイル。
/// 端末に打つコマンドには、ファイルの名前は要らない。
fn sole_file(inside: &[&str], folder: &Path) -> Option<String> {
    // 差し込みでない行が 1 つでもあれば、`None` になる。
    let files = inside.iter().copied().map(included_file).collect::<Option<BTreeSet<_>>>()?;
    let file = files.first()?;
    if files.len() > 1 || file.ends_with(".sh") {
        return None;
    }
    Some(slashed(&resolve(folder, file)?))
}

/// `line` が `{{#include ファイル:アンカー}}` なら、そのファイル。アンカーは、なくてもよい。
fn included_file(line: &str) -> Option<&str> {
    let target = line.strip_prefix("{{#include ")?.strip_suffix("}}")?;
    target.split(':').next().map(str::trim)
}

/// 原稿のアンカーがすべてあるかを確かめる。`folder` は原稿のあるディレクトリ。
///
/// # Errors
/// アンカーのないファイルを指しているとき。
pub fn check(markdown: &str, folder: &Path) -> Result<()> {
    let pattern = Regex::new(r"\{\{\s*#include\s+([^\s}:]+):([^\s}:]+)[^}]*\}\}")?;
    for captures in pattern.captures_iter(markdown) {
        let (_, [file, anchor]) = captures.extract();
        // 行の番号での指定には、調べるアンカーがない。
        if anchor.parse::<usize>().is_ok() {
            continue;
        }
        // ファイルがないことは、mdBook の警告が知らせる。
        let Ok(text) = std::fs::read_to_string(folder.join(file)) else { continue };
        check_anchor(&text, file, anchor)?;
    }
    Ok(())
}

/// `file` の中身 `text` に、`anchor` の始まりと終わりの印があることを確かめる。
fn check_anchor(text: &str, file: &str, anchor: &str) -> Result<()> {
    for mark in ["ANCHOR", "ANCHOR_END"] {
        let is_mark = |line: &str| {
            let Some((_, rest)) = line.split_once(&format!("{mark}:")) else { return false };
            rest.split_whitespace().next() == Some(anchor)
        };
        ensure!(
            text.lines().any(is_mark),
            "{file} に {mark}: {anchor} がない。アンカーの名前を直すか、ファイルに足す。"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_from_one_file_gets_its_name() {
        let raw = "```rust,ignore\n{{#include ../crates/a/src/b.rs:c}}\n\
                   {{#include ../crates/a/src/b.rs:d}}\n```\n文\n```console\ncargo run\n```\n\
                   ```text\n{{#include d.txt}}\n```\n";
        let included = raw.replace("{{#include ../crates/a/src/b.rs:c}}", "f();\ng();");
        let included = included.replace("{{#include ../crates/a/src/b.rs:d}}", "");
        let named = name_files(&included, raw, Path::new("book")).unwrap();
        let expected = included.replace("rust,ignore", "rust,ignore,file=crates/a/src/b.rs");
        assert_eq!(named, expected.replace("```text", "```text,file=book/d.txt"));
    }

    #[test]
    fn an_included_fence_is_reported() {
        let raw = "```text\n{{#include a.md}}\n```\n";
        let error = name_files("```text\n```\n中\n```\n```\n", raw, Path::new("")).unwrap_err();
        assert!(error.to_string().contains("``` で始まる行がある"), "{error}");
    }

    #[test]
    fn a_closed_anchor_a_line_and_a_whole_file_pass() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(
            folder.path().join("a.rs"),
            "// ANCHOR: one\nfn f() {}\n// ANCHOR_END: one\n",
        )
        .unwrap();
        check("{{#include a.rs:one}} {{#include a.rs:1}} {{#include a.rs}}", folder.path())
            .unwrap();
    }

    #[test]
    fn an_unclosed_anchor_is_reported() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("a.rs"), "// ANCHOR: one\nfn f() {}\n").unwrap();
        let error = check("{{#include a.rs:one}}", folder.path()).unwrap_err().to_string();
        assert!(error.starts_with("a.rs に ANCHOR_END: one がない。"), "{error}");
    }
}
