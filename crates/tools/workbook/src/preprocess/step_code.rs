//! ステップの解答を、そのままか、前のステップからの変更として載せる。

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use scaffold::solutions;
use similar::ChangeTag::{self, Delete, Equal, Insert};
use similar::{Algorithm, capture_diff_slices};
use track::judge::{STEPS, Step};

use crate::preprocess::code;
use crate::system::files;

/// Rust 以外の (言語の名前, 拡張子, ひな型のディレクトリ)。タブは、この順に並ぶ。
const LANGUAGES: [(&str, &str, &str); 3] =
    [("Go", "go", "project"), ("Python", "py", "project/src"), ("TypeScript", "ts", "project/src")];
/// 関数の宣言の、初めの語。
const DECLARING: [&str; 7] = ["fn", "pub", "async", "func", "def", "function", "export"];

/// 関数の名前の代わりに書くと、型の宣言から初期化までを指す。
const STATE: &str = "state";

/// 関数の差分。行ごとに、追加か、削除か、そのままかの印がつく。
type Diff<'a> = Vec<(ChangeTag, &'a str)>;

/// 1 つの言語の、ステップの前とあとのファイル。
struct Revision {
    language: &'static str,
    /// このステップの前に、最後にそのファイルを変えた解答。なければ、ひな型
    old: PathBuf,
    /// このステップの解答
    new: PathBuf,
}

/// ステップ `step` の `file` のうち、`names` に挙げた関数の、言語ごとのタブ。
///
/// Rust のほかは `hidden` にして、検索、EPUB と PDF、スクリプトのないページから外す。
pub(super) fn render(
    root: &Path,
    step: &str,
    file: &str,
    names: &str,
    is_diff: bool,
) -> Result<String> {
    let mut panels = String::new();
    for Revision { language, old, new } in revisions(root, step, file)? {
        let name = solutions::name_in_project(new.strip_prefix(root)?).context(language)?;
        let before = files::read(&old)?;
        let after = files::read(&new)?;
        let diff = changes_of_all(&before, &after, names).context(language)?;
        let listing =
            if is_diff { code::changed(&name, &diff) } else { code::listed(&name, &diff) };
        // `revisions` は Rust を先頭に返すので、最初のタブだけを見せる。
        let hidden = if panels.is_empty() { "" } else { " hidden" };
        panels += &format!(r#"<div data-tab="{language}"{hidden}>{listing}</div>"#);
    }
    Ok(format!(r#"<div data-tabs="language">{panels}</div>"#))
}

/// 言語ごとの、ステップ `step` の前とあとの `file`。
/// 前のどのステップも変えていなければ、ひな型と比べる。
fn revisions(root: &Path, step: &str, file: &str) -> Result<Vec<Revision>> {
    // ステップは 1 から数えるので、`steps` の最後がステップ `step` になる。
    let steps = step.parse().ok().and_then(|step| STEPS.get(..step));
    let steps = steps.context("ステップの番号とファイルの名前を書く")?;
    let mut all = vec![in_rust(root, steps, file)?];
    for (language, extension, starter) in LANGUAGES {
        let home = root.join("crates/kit/track/languages").join(language.to_lowercase());
        let at = |folder: &str| home.join(folder).join(file).with_extension(extension);
        let solved = |step| at(&format!("solutions/{step}"));
        // 解答のディレクトリには、そのステップが変えるファイルだけがある。
        let old = (1..steps.len()).map(solved).rfind(|path| path.exists());
        all.push(Revision { language, old: old.unwrap_or(at(starter)), new: solved(steps.len()) });
    }
    Ok(all)
}

/// `steps` の最後のステップが、Rust の `file` に加える変更。Rust の解答は、章のクレートにある。
fn in_rust(root: &Path, steps: &[Step], file: &str) -> Result<Revision> {
    let solved = |step: &Step| solutions::of(root, step).find(|path| path.ends_with(file));
    let new = steps.last().and_then(solved).context("そのステップは、そのファイルを変えない")?;
    // 1 つ前のステップからさかのぼり、そのファイルを最後に変えた解答を探す。
    let old = steps.iter().rev().skip(1).find_map(solved);
    let starter = root.join("crates/kit/track/languages/rust/project/src").join(file);
    Ok(Revision { language: "Rust", old: old.unwrap_or(starter), new })
}

/// 空白で区切った `names` の関数の差分を、空行を挟んでつなぐ。
fn changes_of_all<'a>(old: &'a str, new: &'a str, names: &str) -> Result<Diff<'a>> {
    let mut diff = Vec::new();
    for name in names.split(' ') {
        if !diff.is_empty() {
            diff.push((Equal, ""));
        }
        diff.extend(changes(old, new, name)?);
    }
    Ok(diff)
}

/// 関数 `name` の差分。`old` になかった関数は、すべての行が追加になる。
fn changes<'a>(old: &'a str, new: &'a str, name: &str) -> Result<Diff<'a>> {
    let old = lines_of(old, name);
    let new = lines_of(new, name);
    ensure!(!new.is_empty(), "「{name}」がない。ファイルの名前のあとに、関数の名前を書く");
    let operations = capture_diff_slices(Algorithm::Patience, &old, &new);
    let lines = operations.iter().flat_map(|operation| operation.iter_changes(&old, &new));
    let diff = lines.map(|line| (line.tag(), line.value())).collect();
    Ok(legible(diff))
}

/// 残る行より消える行の多い関数は、新旧を混ぜると読めないので、新しい形だけにする。
fn legible(diff: Diff<'_>) -> Diff<'_> {
    let count = |wanted| diff.iter().filter(|(tag, _)| *tag == wanted).count();
    if count(Delete) <= count(Equal) {
        return diff;
    }
    // 丸ごと書き直したものとして、残る行にも追加の印をつける。
    diff.iter().filter(|(tag, _)| *tag != Delete).map(|(_, line)| (Insert, *line)).collect()
}

/// 関数 `name` か、[`STATE`] の行。
fn lines_of<'a>(text: &'a str, name: &str) -> Vec<&'a str> {
    if name == STATE { state_lines(text) } else { function_lines(text, name) }
}

/// `handle` より前の、型の宣言と初期化。説明は本文がするので、コメントは除く。
fn state_lines(text: &str) -> Vec<&str> {
    let omitted = ["//", "/**", "\"\"\"", "use ", "import ", "from ", "package "];
    let mut lines: Vec<&str> = Vec::new();
    for line in text.lines().take_while(|line| !declares(line, "handle")) {
        // 公開する型の `derive` は、章のテストのためにある。ほかの型のものは、貼るコードに要る。
        if line.starts_with("pub struct") {
            lines.pop_if(|it| it.starts_with("#["));
        }
        let follows_code = lines.last().is_some_and(|it| !it.is_empty() && !it.ends_with(':'));
        let is_omitted = omitted.iter().any(|it| line.trim_start().starts_with(it));
        if !is_omitted && (follows_code || !line.is_empty()) {
            lines.push(line);
        }
    }
    lines.pop_if(|line| line.is_empty());
    // Rust の `impl` と TypeScript の `class` は、途中で切ったので閉じる。
    if lines.last().is_some_and(|it| it.starts_with(' ') && it.ends_with('}')) {
        lines.push("}");
    }
    lines
}

/// `name` を宣言する行から、空行か、それを囲むブロックの終わりの手前まで。
fn function_lines<'a>(text: &'a str, name: &str) -> Vec<&'a str> {
    let lines = text.lines().skip_while(|line| !declares(line, name));
    let indent = |line: &str| line.find(|letter: char| !letter.is_whitespace());
    let depth = lines.clone().next().and_then(indent);
    // 空行の字下げは `None` で、どの `Some` よりも小さいので、空行でも止まる。
    lines.take_while(|line| indent(line) >= depth).collect()
}

/// `line` が関数 `name` の宣言か。`is_held_by` と `isHeldBy` は、同じ名前とみなす。
fn declares(line: &str, name: &str) -> bool {
    // 頭に空白を足すのは、長い名前の後半に当たらないようにするためである。
    let folded = |text: &str| format!(" {}", text.trim().replace('_', "").to_lowercase());
    let line = folded(line);
    let Some((before, _)) = line.split_once(&(folded(name) + "(")) else { return false };
    // 呼び出しと区別するために、行の初めの語を見る。
    match before.split_whitespace().next() {
        Some(word) => DECLARING.contains(&word),
        // TypeScript のメソッドは、名前から始まる。
        None => line.ends_with('{'),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_state_is_what_precedes_the_handler_without_imports_and_comments() {
        let text = "use a;\n\n/// 型\nstruct A;\n\nimpl A {\n  fn new() {}\n\n  fn handle() {}\n}";
        assert_eq!(lines_of(text, STATE), ["struct A;", "", "impl A {", "  fn new() {}", "}"]);
    }

    #[test]
    fn only_the_named_item_is_shown() {
        // `new` の初めの 2 行は `a` の呼び出しで、最後の `}` は外側のブロックの終わりである。
        let old = " fn a(\n b\n }\n}";
        let new = "x = a(\n a()\n\n fn a(\n B\n }\n}";
        let shown = [(Equal, " fn a("), (Delete, " b"), (Insert, " B"), (Equal, " }")];
        assert_eq!(changes(old, new, "a").unwrap(), shown);
        // 名前は、キャメルケースでも見つかる。前になかった関数は、すべて追加になる。
        assert_eq!(changes("", "cD() {", "c_d").unwrap(), [(Insert, "cD() {")]);
        // 宣言されていない名前は、エラーになる。
        assert!(changes(old, new, "b").is_err());
    }
}
