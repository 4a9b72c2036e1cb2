//! 差し込んだコードの、アンカーの検査とファイルの名前。
//!
//! `{{#include ファイル:アンカー}}` は、mdBook が前処理より先に置き換える。
//! ないファイルには警告を出すが、ないアンカーは黙って空にし、
//! どのファイルから差し込んだかも残さない。どちらも、置き換える前の原稿から調べる。

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Result, ensure};
use regex::Regex;
use scaffold::solutions;

use crate::preprocess::code::FILE;
use crate::system::paths::resolve;

/// 読者がダウンロードして使うファイルのあるディレクトリ。サブディレクトリのものは、ページから貼る。
const DOWNLOADS: &str = "book/files";

/// 読者の手元にあるファイルを差し込んだ囲みに、手元での名前を書き足す。コードの上に見せるためである。
/// 原稿が名前を書いた囲みには、触らない。
///
/// `raw` は置き換える前の原稿、`folder` はその置き場所である。
/// 囲みは、2 つの原稿に同じ順に並んでいる。
///
/// # Errors
/// 差し込んだファイルに、囲みを閉じてしまう行があるとき。
pub(super) fn name_files(markdown: &str, raw: &str, folder: &Path) -> Result<String> {
    let written = fences(raw);
    let expanded = fences(markdown);
    ensure!(
        written.len() == expanded.len(),
        "差し込んだファイルに、``` で始まる行がある。囲みが途中で終わる。"
    );
    let mut lines: Vec<String> = markdown.lines().map(str::to_owned).collect();
    for (written, expanded) in written.into_iter().zip(expanded) {
        let opening = &mut lines[expanded.opening];
        if opening.contains(FILE) {
            continue;
        }
        if let Some(name) = readers_name(&written.inside, folder) {
            *opening += &format!(",{FILE}{name}");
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

/// 読者の手元にある 1 つのファイルからの差し込みだけなら、手元での名前。
fn readers_name(inside: &[&str], folder: &Path) -> Option<String> {
    // 差し込みでない行が 1 つでもあれば、`None` になる。
    let files = inside.iter().copied().map(included_file).collect::<Option<BTreeSet<_>>>()?;
    if files.len() > 1 {
        return None;
    }
    let path = resolve(folder, files.first()?)?;
    if path.parent() == Some(Path::new(DOWNLOADS)) {
        return Some(path.file_name()?.display().to_string());
    }
    solutions::name_in_project(&path)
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
pub(super) fn check(markdown: &str, folder: &Path) -> Result<()> {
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

    /// `opening` で始まり、`files` を差し込む囲みの、名前を書き足したあとの 1 行目。
    fn named(opening: &str, files: &[&str]) -> String {
        let includes: String = files.iter().map(|it| format!("{{{{#include {it}}}}}\n")).collect();
        let raw = format!("{opening}\n{includes}```\n");
        let expanded = format!("{opening}\nf();\n```\n");
        let named = name_files(&expanded, &raw, Path::new("book")).unwrap();
        named.lines().next().unwrap().to_owned()
    }

    #[test]
    fn a_listing_is_named_as_the_reader_has_it() {
        for (file, name) in [
            ("files/lease.py:write", "lease.py"),
            ("../crates/chapters/04-fencing/src/store.rs:write", "src/store.rs"),
            ("../crates/chapters/12-postgres-lease/src/postgres.sql", "postgres.sql"),
            ("../crates/kit/track/languages/rust/project/src/redis.lua", "redis.lua"),
            ("../crates/kit/track/languages/go/solutions/4/store.go", "store.go"),
            ("../crates/kit/track/languages/python/solutions/4/store.py", "src/store.py"),
            ("../crates/kit/track/languages/go/exam1/worker.go", "exam1/worker.go"),
        ] {
            assert_eq!(named("```text", &[file]), format!("```text,file={name}"));
        }
    }

    #[test]
    fn a_file_that_the_reader_does_not_have_gets_no_name() {
        // ステップのある章の、解答でないファイルと、ステップのない章の、解答と同じ名前のファイル。
        for file in ["04-fencing/src/lib.rs", "15-redlock/src/lock.rs"] {
            assert_eq!(named("```rust", &[&format!("../crates/chapters/{file}")]), "```rust");
        }
        assert_eq!(named("```sql", &["files/a.sql", "files/b.sql"]), "```sql");
        assert_eq!(named("```sh", &["files/incident/redis.sh:holder"]), "```sh");
    }

    #[test]
    fn a_name_in_the_manuscript_is_kept() {
        assert_eq!(named("```sql,file=a.sql", &["files/b.sql"]), "```sql,file=a.sql");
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
