//! スタイルシートから、書き手のためのコメントを取り除く。
//!
//! コメントは、圧縮して送っても、スタイルシートの 2 割を占める。
//! 読者に送るのは、ここで作る [`FOLDER`] のほうである。

use std::path::Path;

use anyhow::Result;

use crate::system::files;

/// コメントのないスタイルシートの置き場所。book.toml の `additional-css` がここを指す。
pub const FOLDER: &str = "target/theme";

/// `root` のスタイルシートを、コメントを除いて [`FOLDER`] に置く。
///
/// # Errors
/// 読めないとき、書けないとき。
pub fn write(root: &Path) -> Result<()> {
    for entry in files::entries(&root.join("theme")) {
        let path = entry.path();
        if path.extension().is_some_and(|extension| extension == "css") {
            let css = without_comments(&files::read(&path)?);
            files::replace(&root.join(FOLDER).join(entry.file_name()), &css)?;
        }
    }
    Ok(())
}

/// コメントと、それだけの行を除く。
fn without_comments(css: &str) -> String {
    let mut out = String::with_capacity(css.len());
    let mut rest = css;
    while let Some((before, after)) = rest.split_once("/*") {
        out.push_str(before);
        rest = after.split_once("*/").map_or("", |(_, rest)| rest);
    }
    out.push_str(rest);
    out.lines().filter(|line| !line.trim().is_empty()).flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_the_lines_they_leave_are_dropped() {
        let css = "/* 1 行 */\na { b: c; /* 中 */ }\n\n/* 二\n   行 */\nd { e: f; }\n";
        assert_eq!(without_comments(css), "a { b: c;  }\nd { e: f; }\n");
    }
}
