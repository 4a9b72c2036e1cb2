//! 囲みのコードを、色のついた HTML にする。
//!
//! 読むときに色をつけるスクリプトは、ページの残りの全部より重い。ビルドするときに色をつければ、
//! ページは軽く、スクリプトが動かなくても色がつく。Rust の字句は rustc の字句解析器で切り分け、
//! ほかの言語は [`highlight`] に任せる。
//!
//! コードの行は、狭いところでは折り返し、続きを字下げする。桁をそろえた出力は折り返さない。

use ra_ap_rustc_lexer::{FrontmatterAllowed, LiteralKind, TokenKind, tokenize};
use similar::ChangeTag;
use unicode_width::UnicodeWidthStr as _;

use crate::html::typography::{escape, widen, widen_html};
use crate::preprocess::{commands, highlight};

/// 囲みの言語に `lua,file=write.lua` のように続けて書く、ファイルの名前の印。
/// 読者の手元にあるファイルの差し込みには、[`crate::preprocess::includes`] が書き足す。
pub(crate) const FILE: &str = "file=";
/// スマートフォンの画面でも、字下げの後ろに、折らずに入る桁。
const NARROW: usize = 24;

/// Markdown の中の囲みを、すべて HTML に置き換える。
#[must_use]
pub(crate) fn render(markdown: &str) -> String {
    let mut out = String::new();
    let mut lines = markdown.lines();
    while let Some(line) = lines.next() {
        match line.strip_prefix("```") {
            // ``` だけの行が囲みを閉じる。閉じ忘れは、先に `unclosed::check` が見つけている。
            Some(info) => {
                let inside: Vec<&str> = lines.by_ref().take_while(|line| *line != "```").collect();
                out += &html(info.trim(), &inside);
            }
            None => out += line,
        }
        out.push('\n');
    }
    out
}

/// 1 つの囲みの HTML。`info` は、囲みの始まりに書かれた言語などである。
fn html(info: &str, lines: &[&str]) -> String {
    let language = info.split(',').next().unwrap_or_default();
    let code = dedent(language, lines);
    let file = info.split(',').find_map(|part| part.strip_prefix(FILE));
    let pre = match language {
        "rust" if info.ends_with(",aligned") => aligned(&rust(&code)),
        "rust" | "rs" => wrapped(&rust(&code)),
        // 横に長い出力を、キーボードでも送れるようにする。
        "text" => format!(r#"<pre tabindex="0"><code>{}</code></pre>"#, widen(&code)),
        _ => wrapped(&highlight::lines(language, &code)),
    };
    let folder = if language == "console" { commands::folder(&code) } else { None };
    labeled(file.or(folder), pre)
}

/// `label` があれば、`pre` の上に置く。ファイルの名前か、コマンドを実行するフォルダーである。
/// 同じものが何度も出るので、検索では拾わない。
pub(super) fn labeled(label: Option<&str>, pre: String) -> String {
    match label.map(escape) {
        Some(label) => {
            format!(r#"<div class="code"><p class="file" data-unsearched>{label}</p>{pre}</div>"#)
        }
        None => pre,
    }
}

/// 桁をそろえた出力を含むコード。折り返さず、全角を半角 2 つの幅にする。
fn aligned(lines: &[String]) -> String {
    let html = widen_html(&lines.join("\n").replace("<wbr>", ""));
    format!(r#"<pre tabindex="0"><code>{html}</code></pre>"#)
}

/// `diff` を当てたあとの `file` の、印のない HTML。
pub(super) fn listed(file: &str, diff: &[(ChangeTag, &str)]) -> String {
    let kept = diff.iter().filter(|(tag, _)| *tag != ChangeTag::Delete);
    let lines: Vec<&str> = kept.map(|(_, line)| *line).collect();
    let extension = file.rsplit('.').next().unwrap_or_default();
    html(&format!("{extension},{FILE}{file}"), &lines)
}

/// `file` の差分の HTML。`diff` は、追加か削除かの印をつけた行の並びである。
pub(super) fn changed(file: &str, diff: &[(ChangeTag, &str)]) -> String {
    // 文字列やコメントは行をまたぐので、全体に色をつけてから、行ごとに印を戻す。
    let lines: Vec<&str> = diff.iter().map(|(_, line)| *line).collect();
    let extension = file.rsplit('.').next().unwrap_or_default();
    let code = dedent(extension, &lines);
    let colored = match extension {
        "rs" => rust(&code),
        _ => highlight::lines(extension, &code),
    };
    let mut out = String::new();
    for ((sign, _), line) in diff.iter().zip(colored) {
        let tag = match sign {
            ChangeTag::Insert => "ins",
            ChangeTag::Delete => "del",
            ChangeTag::Equal => "span",
        };
        // 印と空白の 2 桁に、字下げを足す。
        let indent = 2 + indent_width(&line);
        // `ChangeTag` は、`+`、`-`、空白のどれかとして表示される。
        let gutter = format!(r#"<span class="gutter">{sign} </span>"#);
        out += &format!(r#"<{tag} class="l" style="--i:{indent}">{gutter}{line}&#10;</{tag}>"#);
    }
    labeled(Some(file), format!(r#"<pre class="wraps change"><code>{out}</code></pre>"#))
}

/// 折り返せる行。続きの行は、初めの行の字下げより深くする。
///
/// 字下げの桁は、`--i` でスタイルシートに渡す。
fn wrapped(lines: &[String]) -> String {
    let mut out = String::new();
    for (index, line) in lines.iter().enumerate() {
        let indent = match indent_width(line) {
            0 => String::new(),
            indent => format!(r#" style="--i:{indent}""#),
        };
        // 空行で HTML ブロックが終わらないように、改行は文字参照で書く。
        let end = if index + 1 < lines.len() { "&#10;" } else { "" };
        out += &format!(r#"<span class="l"{indent}>{line}{end}</span>"#);
    }
    format!(r#"<pre class="wraps"><code>{out}</code></pre>"#)
}

/// 行の字下げの桁数。タブは、ページでの表示(`theme/book.css`)に合わせて 2 桁と数える。
fn indent_width(line: &str) -> usize {
    let spaced = line.replace('\t', "  ");
    spaced.len() - spaced.trim_start_matches(' ').len()
}

/// `impl` の中から切り出したコードの、共通の字下げを取り除く。
/// Python では、メソッドがクラスの外に貼られてしまうので、残す。
fn dedent(language: &str, lines: &[&str]) -> String {
    if matches!(language, "py" | "python") {
        return lines.join("\n");
    }
    let written = lines.iter().filter(|line| !line.trim().is_empty());
    let indent = written.map(|line| line.len() - line.trim_start().len()).min().unwrap_or(0);
    // 空行は字下げより短いことがあり、そのときは空のままにする。
    let cut: Vec<_> = lines.iter().map(|line| line.get(indent..).unwrap_or_default()).collect();
    cut.join("\n")
}

/// 空白のない長い続きが、行にあるか。
fn is_long(line: &str) -> bool {
    line.split(' ').any(|word| word.width() > NARROW)
}

/// Rust のコードに色のクラスをつけた、行の並び。
fn rust(code: &str) -> Vec<String> {
    let (kinds, texts) = lex(code);
    // 折る位置の印は、狭い画面に収まらない行にだけ入れる。
    let long_lines: Vec<bool> = code.lines().map(is_long).collect();
    let mut lines = Vec::new();
    let mut line = String::new();
    let mut in_attribute = false;

    for (index, text) in texts.into_iter().enumerate() {
        // この字句から後ろの種類。色と折る位置は、続く字句にもよる。
        let ahead = &kinds[index..];
        // 属性は、`#[` から次の `]` までを 1 色にする。
        if matches!(ahead, [TokenKind::Pound, TokenKind::OpenBracket, ..]) {
            in_attribute = true;
        }
        let class = class(ahead, text, in_attribute);
        // `]` 自身も属性の色なので、色を決めてから戻す。
        if ahead[0] == TokenKind::CloseBracket {
            in_attribute = false;
        }

        // 文字列やコメントは行をまたぐので、行ごとに囲み直す。
        for (number, part) in text.split('\n').enumerate() {
            if number > 0 {
                lines.push(std::mem::take(&mut line));
            }
            if part.is_empty() {
                continue;
            }
            line += &highlight::span(class, part);
            // 書き終えた行の数が、今の行の添字になる。
            if long_lines.get(lines.len()) == Some(&true) && is_joint(ahead, &line) {
                line += "<wbr>";
            }
        }
    }
    lines.push(line);
    lines.iter().map(|line| join_arrows(line)).collect()
}

/// `->` を、コマンドのオプションと同じ、途中で折らないクラスで囲む。
/// ブラウザはハイフンの後ろで折るので、そのままでは矢印が 2 行に分かれてしまう。
fn join_arrows(html: &str) -> String {
    html.replace("-&gt;", r#"<span class="option">-&gt;</span>"#)
}

/// `ahead` の先頭の字句の後ろで、行を折ってよいか。`line` は、その字句までを書いた行である。
///
/// 長い呼び出しは、語の途中ではなく、`::` と `(` の後ろか、`.` の前で折る。
fn is_joint(ahead: &[TokenKind], line: &str) -> bool {
    use TokenKind::{CloseParen, Colon, Dot, OpenParen, Whitespace};
    match ahead {
        // `::` と `()` の途中では折らない。
        [Colon, Colon, ..] | [OpenParen, CloseParen, ..] => false,
        // `::` は 2 つの字句になる。その 2 つ目なら折れるが、型注釈の `:` では折らない。
        [Colon, ..] => line.ends_with("::"),
        [OpenParen, ..] => true,
        // 空白の後ろはブラウザが折る。範囲の `..` の前と途中では折らない。
        [Whitespace | Dot, ..] | [_, Dot, Dot, ..] => false,
        [_, Dot, ..] => true,
        _ => false,
    }
}

/// 字句の種類と、その文字を、同じ順に並べたもの。
fn lex(code: &str) -> (Vec<TokenKind>, Vec<&str>) {
    let mut kinds = Vec::new();
    let mut texts = Vec::new();
    let mut rest = code;
    for token in tokenize(code, FrontmatterAllowed::No) {
        let (text, after) = rest.split_at(token.len as usize);
        kinds.push(token.kind);
        texts.push(text);
        rest = after;
    }
    (kinds, texts)
}

/// `ahead` の先頭の字句の、色のクラス。`text` は、その字句の文字である。
fn class(ahead: &[TokenKind], text: &str, in_attribute: bool) -> Option<&'static str> {
    match ahead.first()? {
        TokenKind::Whitespace => None,
        TokenKind::LineComment { .. } | TokenKind::BlockComment { .. } => Some("hl-c"),
        _ if in_attribute => Some("hl-c"),
        TokenKind::Literal {
            kind: LiteralKind::Int { .. } | LiteralKind::Float { .. }, ..
        } => Some("hl-n"),
        TokenKind::Literal { .. } => Some("hl-s"),
        TokenKind::Ident if KEYWORDS.contains(&text) => Some("hl-k"),
        TokenKind::Ident if text.starts_with(char::is_uppercase) => Some("hl-t"),
        TokenKind::Ident if ahead.get(1) == Some(&TokenKind::OpenParen) => Some("hl-f"),
        _ => None,
    }
}

/// 本に現れうる予約語。
const KEYWORDS: [&str; 34] = [
    "as", "async", "await", "break", "const", "continue", "crate", "else", "enum", "false", "fn",
    "for", "if", "impl", "in", "let", "loop", "match", "mod", "move", "mut", "pub", "ref",
    "return", "self", "static", "struct", "super", "trait", "true", "type", "use", "where",
    "while",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_get_their_classes() {
        let html =
            rust("#[derive(Copy)]\nfn f(x: Token) -> u8 { g(\"a<b\") + 1 } // 終わり").concat();
        for piece in [
            r#"<span class="hl-c">derive</span>"#,
            r#"<span class="hl-k">fn</span>"#,
            r#"<span class="hl-f">f</span>"#,
            r#"<span class="hl-t">Token</span>"#,
            r#"<span class="hl-s">&quot;a&lt;b&quot;</span>"#,
            r#"<span class="hl-n">1</span>"#,
            r#"<span class="hl-c">// 終わり</span>"#,
        ] {
            assert!(html.contains(piece), "{piece}: {html}");
        }
    }

    #[test]
    fn a_token_over_several_lines_is_cut_at_each() {
        let lines = rust("a(\"b\n  c\");");
        assert_eq!(lines.len(), 2, "{lines:?}");
        assert_eq!(lines[1], r#"<span class="hl-s">  c&quot;</span>);"#);
    }

    #[test]
    fn a_long_call_folds_between_its_parts() {
        let long = rust("    checks::fencing_compare::check(accepts).into()").concat();
        let plain = long.replace("<span class=\"hl-f\">", "").replace("</span>", "");
        let folded = "    checks::<wbr>fencing_compare::<wbr>check(<wbr>accepts)<wbr>.into()";
        assert_eq!(plain, folded);
        assert!(!rust("a::b(c).d()").concat().contains("<wbr>"));
    }

    #[test]
    fn no_operator_is_broken() {
        let arrow = rust("fn f() -> u8 {}").concat();
        assert!(arrow.contains(r#"<span class="option">-&gt;</span>"#), "{arrow}");
        let range = rust("for index in begin_of_the_buckets..end_of_the_buckets.len() {}").concat();
        assert!(range.contains("begin_of_the_buckets..end_of_the_buckets<wbr>."), "{range}");
    }

    #[test]
    fn common_indentation_is_removed_and_blank_lines_stay_inside() {
        let html = render("前\n```rust,ignore\n    let a = 1;\n\n        b();\n```\n後\n");
        assert!(
            html.starts_with(
                r#"前
<pre class="wraps"><code><span class="l"><span class="hl-k">let</span> a"#
            ),
            "{html}"
        );
        assert!(html.contains(r#";&#10;</span><span class="l">&#10;</span>"#), "{html}");
        let last = r#"<span class="l" style="--i:4">    <span class="hl-f">b</span>();</span>"#;
        assert!(html.ends_with(&format!("{last}</code></pre>\n後\n")), "{html}");
    }

    #[test]
    fn a_tab_indents_by_two_columns() {
        assert!(render("```go\na\n\t\tb\n```\n").contains("--i:4"));
    }

    #[test]
    fn wide_characters_in_plain_blocks_are_aligned() {
        let html = render("```text\n手 1 < 2\n```\n");
        let body = r#"<pre tabindex="0"><code><span class="w">手</span> 1 &lt; 2"#;
        assert!(html.contains(body), "{html}");
    }

    #[test]
    fn a_folder_is_named_above_its_commands_and_outside_what_is_copied() {
        let html = render("```console\ncargo judge\n```\n");
        assert!(html.contains(">自分のプロジェクトで実行</p><pre "), "{html}");
        assert!(render("```sh\ncargo judge\n```\n").starts_with("<pre "));
    }

    #[test]
    fn a_file_is_named_above_its_code() {
        let html = render("```rust,ignore,file=src/b.rs\nf()\n```\n");
        let name = r#"<p class="file" data-unsearched>src/b.rs</p>"#;
        assert!(html.starts_with(&format!(r#"<div class="code">{name}<pre "#)), "{html}");
        assert!(html.ends_with("</pre></div>\n"), "{html}");
    }
}
