//! スタイルシートから、書き手のためのコメントを取り除き、古いブラウザのための規則を足す。
//!
//! コメントは、圧縮して送っても、スタイルシートの 2 割を占める。
//! 読者に送るのは、ここで作る `FOLDER` のほうである。

use std::path::Path;

use anyhow::Result;
use regex::Regex;

use crate::system::files;

/// コメントのないスタイルシートの置き場所。book.toml の `additional-css` がここを指す。
pub(crate) const FOLDER: &str = "target/theme";

/// `root` のスタイルシートを、コメントを除いて [`FOLDER`] に置く。
///
/// # Errors
/// 読めないとき、書けないとき。
pub(crate) fn write(root: &Path) -> Result<()> {
    let theme = root.join("theme");
    for name in files::names(&theme)?.iter().filter(|name| name.ends_with(".css")) {
        let css = without_comments(&files::read(&theme.join(name))?)?;
        files::replace(&root.join(FOLDER).join(name), &with_fallbacks(&css)?)?;
    }
    Ok(())
}

/// コメントと、それだけの行を除く。
fn without_comments(css: &str) -> Result<String> {
    let css = Regex::new(r"(?s)/\*.*?\*/")?.replace_all(css, "");
    let written = css.lines().filter(|line| !line.trim().is_empty());
    Ok(written.flat_map(|line| [line, "\n"]).collect())
}

/// Safari 17.4 までが読めない `light-dark()` と `content` の代替テキストに、代わりの書き方を添える。
///
/// # Errors
/// 中の正規表現が誤っているとき。
pub fn with_fallbacks(css: &str) -> Result<String> {
    let css = Regex::new(r#"(content: "[^"]*") / "[^"]*";"#)?.replace_all(css, "$1; $0");
    let (mut light, mut dark) = (String::new(), String::new());
    for colour in Regex::new(r"(--[a-z-]+): light-dark\((.+), (.+)\);")?.captures_iter(&css) {
        colour.expand("$1:$2;", &mut light);
        colour.expand("$1:$3;", &mut dark);
    }
    if light.is_empty() {
        return Ok(css.into_owned());
    }
    Ok(format!(
        "{css}@supports not (color: light-dark(red, red)) {{\n\
         :root {{{light}}}\n\
         @media screen {{ :root[data-theme=dark] {{{dark}}} }}\n\
         @media screen and (prefers-color-scheme: dark) {{\n\
         :root:not([data-theme=light]) {{{dark}}} }}\n}}\n"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_the_lines_they_leave_are_dropped() {
        let css = "/* 1 行 */\na { b: c; /* 中 */ }\n\n/* 二\n   行 */\nd { e: f; }\n";
        assert_eq!(without_comments(css).unwrap(), "a { b: c;  }\nd { e: f; }\n");
    }
}
