//! スタイルシートから、書き手のためのコメントを取り除く。
//!
//! コメントは、圧縮して送っても、スタイルシートの 2 割を占める。
//! 読者に送るのは、ここで作る [`FOLDER`] のほうである。

use std::path::Path;

use anyhow::Result;
use regex::Regex;

use crate::system::files;

/// コメントのないスタイルシートの置き場所。book.toml の `additional-css` がここを指す。
pub const FOLDER: &str = "target/theme";

/// `root` のスタイルシートを、コメントを除いて [`FOLDER`] に置く。
///
/// # Errors
/// 読めないとき、書けないとき。
pub fn write(root: &Path) -> Result<()> {
    let theme = root.join("theme");
    for name in files::names(&theme)?.iter().filter(|name| name.ends_with(".css")) {
        let css = without_comments(&files::read(&theme.join(name))?)?;
        files::replace(&root.join(FOLDER).join(name), &css)?;
    }
    Ok(())
}

/// コメントと、それだけの行を除く。
fn without_comments(css: &str) -> Result<String> {
    let css = Regex::new(r"(?s)/\*.*?\*/")?.replace_all(css, "");
    let written = css.lines().filter(|line| !line.trim().is_empty());
    Ok(written.flat_map(|line| [line, "\n"]).collect())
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
