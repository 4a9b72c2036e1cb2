//! 閉じ忘れを見つける。
//!
//! Markdown は、閉じ忘れた囲みやコメントを誤りとせず、そのあとの見出しや文を飲み込む。
//! そこで、差し込みの前の原稿を調べ、行を示してエラーにする。
//! HTML の要素の閉じ忘れは、mdBook が警告するので、ここでは調べない。

use anyhow::{Result, bail};

/// 1 行の中で閉じる書き方の、始まりと終わり。
const PAIRS: [(&str, &str); 3] = [("{{#", "}}"), ("<!--", "-->"), ("`", "`")];

/// 原稿に閉じ忘れがないかを確かめる。囲みは、`code::render` と同じく、行の頭の ``` だけである。
///
/// # Errors
/// 閉じていない囲み、コード、コメント、書き方があるとき。初めの 1 つの行を言う。
pub(super) fn check(markdown: &str) -> Result<()> {
    let mut fence = None;
    for (number, line) in (1..).zip(markdown.lines()) {
        match (fence, line.strip_prefix("```")) {
            (None, Some(_)) => fence = Some(number),
            (Some(_), Some("")) => fence = None,
            // 終わりを忘れた囲みは、次の囲みの終わりで閉じてしまう。
            (Some(_), Some(_)) => break,
            // コードの中で働くのは、差し込みだけである。
            (Some(_), None) => check_line(number, line, &PAIRS[..1])?,
            (None, None) => check_line(number, line, &PAIRS)?,
        }
    }
    if let Some(start) = fence {
        bail!("{start} 行目の ``` が閉じていない。コードの終わりに ``` の行を足す。");
    }
    Ok(())
}

/// `number` 行目の `line` で始まる `pairs` が、どれもその行で閉じるかを確かめる。
fn check_line(number: usize, line: &str, pairs: &[(&str, &str)]) -> Result<()> {
    let starts = pairs.iter().filter_map(|pair| Some((line.find(pair.0)?, pair)));
    let Some((at, (open, close))) = starts.min() else { return Ok(()) };
    let rest = &line[at + open.len()..];
    if line[..at].ends_with('\\') {
        return check_line(number, rest, pairs);
    }
    let Some((_, after)) = rest.split_once(close) else {
        bail!("{number} 行目の {open} が閉じていない。{close} までを 1 行に書く。");
    };
    check_line(number, after, pairs)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 検査のエラーメッセージ。誤りがなければ「なし」。
    fn told(markdown: &str) -> String {
        check(markdown).map_or_else(|error| error.to_string(), |()| "なし".to_owned())
    }

    #[test]
    fn what_is_closed_passes() {
        for markdown in [
            "# 題\n\n```rust\nfn f() {}\n```\n\n文\n",
            "`<div>` と \\` と `<!--`\n",
            "<details>\n<summary>題</summary>\n\n文 <b>太</b><br>\n\n</details>\n<!-- 注 -->\n",
            "{{#ref a::b}} と \\{{#ref\n",
        ] {
            assert_eq!(told(markdown), "なし", "{markdown}");
        }
    }

    #[test]
    fn what_swallows_the_rest_is_refused_with_its_line() {
        for (markdown, expected) in [
            ("文\n\n```rust\nf();\n\n## 次\n", "3 行目の ``` が閉じていない。"),
            ("```rust\nf();\n\n## 次\n\n```text\n中\n```\n", "1 行目の ``` が閉じていない。"),
            ("一\n\n<!-- 注\n\n## 次\n", "3 行目の <!-- が閉じていない。"),
            ("<!-- 注\n\n## 次\n\n<!-- 注 -->\n", "1 行目の <!-- が閉じていない。"),
            ("一 <!-- 注\n\n二\n", "1 行目の <!-- が閉じていない。"),
            ("一\n\n```text\n{{#include a.rs\n```\n", "4 行目の {{# が閉じていない。"),
            ("一\n二 `コード\n", "2 行目の ` が閉じていない。"),
        ] {
            assert!(told(markdown).starts_with(expected), "{markdown}: {}", told(markdown));
        }
    }
}
