//! 原稿の文字を、日本語の本の組み方に合わせる。コード、図、英文は変えない。

use std::collections::BTreeMap;

use crate::markup::escape;

/// 文の途中に入るタグ。ほかのタグは、文の切れ目である。
const INLINE: [&str; 11] =
    ["a", "b", "dfn", "em", "i", "ref", "small", "span", "strong", "sup", "wbr"];
/// 中身を変えないタグ。
const VERBATIM: [&str; 4] = ["code", "kbd", "pre", "svg"];
/// 文中のコードのうち、これより長い語は途中で行を変えてよい。丸ごと次の行へ送ると、前の行の字間が空く。
const LONG_WORD: usize = 12;
/// 切れ目のないままこれより長い名前があれば、その段落は行末をそろえない。
const RAGGED: usize = 20;
/// 前の数と同じ行に置く文字。
const COUNTERS: &str = "つ回人個秒分章部節件行本倍手日年枚";
/// 後ろの数と同じ行に置く文字。
const PREFIXES: &str = "第図表手";
/// コロンの前後のこの字数に和文がなければ、英語の題の一部とみなす。
const NEARBY: usize = 12;
/// 図にする文字の図の、行数の上限。これより長いと、リーダーの 1 ページに入らない。
const TALLEST: usize = 24;

/// HTML の中の、目に見える 1 文字。
#[derive(Clone, Copy)]
struct Letter {
    /// HTML の先頭からのバイト数
    offset: usize,
    value: char,
}

/// HTML の中の位置と、そこにある ASCII の 1 文字の代わりに書くもの。
type Edits = BTreeMap<usize, &'static str>;

/// 全角の文字か。
fn is_wide(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// 和文の丸括弧とコロンを全角にし、数と助数詞の間で行が変わらないようにする。
pub fn japanese(html: &str) -> String {
    let mut edits = Edits::new();
    for run in runs(html).iter().filter(|run| run.iter().any(|it| is_wide(it.value))) {
        edit(run, &mut edits);
    }
    let mut written = String::new();
    let mut from = 0;
    for (at, replacement) in edits {
        written.extend([&html[from..at], replacement]);
        from = at + 1;
    }
    written + &html[from..]
}

/// 段落やセルごとの、目に見える文字。中身を変えない要素は、英字の 1 文字として数える。
fn runs(html: &str) -> Vec<Vec<Letter>> {
    let mut runs = Vec::new();
    let mut run = Vec::new();
    let mut at = 0;
    while let Some(letter) = html[at..].chars().next() {
        let rest = &html[at..];
        if letter != '<' {
            let value = if rest.starts_with("&quot;") { '"' } else { letter };
            run.push(Letter { offset: at, value });
            at += letter.len_utf8();
            continue;
        }
        let name = rest.trim_start_matches(['<', '/']).split([' ', '/', '>']).next();
        let name = name.unwrap_or_default();
        let mut end = ">".to_owned();
        if VERBATIM.contains(&name) {
            run.push(Letter { offset: at, value: 'x' });
            end = format!("</{name}>");
        } else if !INLINE.contains(&name) {
            runs.push(std::mem::take(&mut run));
        }
        at += rest.find(&end).map_or(rest.len(), |it| it + end.len());
    }
    runs.push(run);
    runs
}

/// 和文を含む 1 つの段落 `run` の、書き換えるところを `edits` に足す。
fn edit(run: &[Letter], edits: &mut Edits) {
    // 段落の外は、改行とみなす。
    let letter = |at: usize| run.get(at).map_or('\n', |it| it.value);
    let before = |at: usize| at.checked_sub(1).map_or('\n', letter);
    let is_near_japanese =
        |at: usize| (at.saturating_sub(NEARBY)..=at + NEARBY).map(letter).any(is_wide);
    let mut opened = Vec::new();
    let mut is_quoted = false;
    for (at, &Letter { offset, value }) in run.iter().enumerate() {
        let after = letter(at + 1);
        match value {
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '(' => opened.push(at),
            ')' => {
                let Some(open) = opened.pop() else { continue };
                if !is_aside(before(open), &run[open + 1..at], after) {
                    continue;
                }
                edits.insert(run[open].offset, "（");
                edits.insert(offset, "）");
                // 全角の約物は、字の中に空きを持つので、隣の空白は除く。
                if before(open) == ' ' {
                    edits.insert(run[open - 1].offset, "");
                }
            }
            ':' if after == ' ' && is_near_japanese(at) => {
                edits.insert(offset, "：");
                edits.insert(run[at + 1].offset, "");
            }
            ' ' if is_counted(before(at), after) => {
                edits.insert(offset, "\u{a0}");
            }
            _ => {}
        }
    }
}

/// 空白をはさむ 2 文字が、「3 回」や「第 3」のように、離せない組か。
fn is_counted(before: char, after: char) -> bool {
    (before.is_ascii_digit() && COUNTERS.contains(after))
        || (PREFIXES.contains(before) && after.is_ascii_digit())
}

/// 括弧が和文の補足か。`flock(2)` のような名前、SQL の値、式の括弧は違う。
fn is_aside(before: char, inside: &[Letter], after: char) -> bool {
    let is_name =
        before.is_ascii_alphabetic() && matches!(inside, [] | [Letter { value: '0'..='9', .. }]);
    let is_formula = after == ' ' || inside.iter().any(|it| it.value == '\'');
    let has_japanese = inside.iter().any(|it| is_wide(it.value));
    let is_among_japanese = is_wide(before) || (before != ' ' && is_wide(after));
    !is_name && !is_formula && (has_japanese || is_among_japanese)
}

/// コードの文字 `words` を、`--test` のようなオプションの途中で行が変わらない HTML にする。
pub fn code(words: &str) -> String {
    // タブの位置は行の左端から数えるので、折り返しのために字下げした行では幅がそろわない。
    with_options_whole(&words.replace('\t', "    "), escape)
}

/// 文中のコード。長い名前は、区切りの記号のあとで行を変えられる。
pub fn inline_code(words: &str) -> String {
    with_options_whole(words, |word| {
        if word.len() <= LONG_WORD {
            return escape(word);
        }
        let is_joint = |a: char, b: char| "_.:/(=".contains(a) && b.is_ascii_alphabetic();
        let letters: Vec<_> = word.chars().collect();
        let parts = letters.chunk_by(|a, b| !is_joint(*a, *b)).map(|part| {
            let html = escape(&String::from_iter(part));
            if part.len() > RAGGED { format!(r#"<span class="long">{html}</span>"#) } else { html }
        });
        parts.collect::<Vec<_>>().join("<wbr/>")
    })
}

/// 文の文字 `words` を、2026-12-27 のような日付の途中で行が変わらない HTML にする。
pub fn prose(words: &str) -> String {
    let is_numeric = |it: &char| it.is_ascii_digit() || *it == '-';
    let letters: Vec<_> = words.chars().collect();
    let pieces = letters.chunk_by(|a, b| is_numeric(a) == is_numeric(b)).map(String::from_iter);
    let is_date = |it: &str| it.split('-').map(str::len).eq([4, 2, 2]);
    pieces.map(|it| if is_date(&it) { unbroken(&escape(&it)) } else { escape(&it) }).collect()
}

/// `words` のうち、`--test` のようなオプションは途中で行が変わらないようにし、ほかの語は `write` で書く。
fn with_options_whole(words: &str, write: impl Fn(&str) -> String) -> String {
    let mut html = String::new();
    for piece in words.split_inclusive([' ', '\n']) {
        let word = piece.trim_end();
        let name = word.trim_start_matches('-');
        if name != word && name.starts_with(|it: char| it.is_ascii_alphabetic()) {
            html += &unbroken(&escape(word));
            html += &piece[word.len()..];
        } else {
            html += &write(piece);
        }
    }
    html
}

/// 途中で行を変えない `html`。
pub fn unbroken(html: &str) -> String {
    format!(r#"<span class="unbroken">{html}</span>"#)
}

/// 空白で桁をそろえた、文字の図か表か。続く空白が 3 行以上にあれば、そうみなす。
pub fn is_aligned(block: &str) -> bool {
    let padded = block.lines().filter(|line| line.trim().contains("  "));
    padded.count() >= 3 && block.lines().count() <= TALLEST
}

/// 文字の図を、折り返されない SVG にする。書体によらず桁がそろうように、語ごとに位置を決める。
pub fn drawn(block: &str) -> String {
    /// 1 桁の幅と、1 行の高さ。
    const COLUMN: usize = 6;
    const LINE: usize = 15;

    let is_same_word =
        |a: &char, b: &char| is_wide(*a) == is_wide(*b) && (*a == ' ') == (*b == ' ');
    let mut texts = String::new();
    let mut width = 0;
    let mut y = 0;
    for line in block.lines() {
        let letters: Vec<_> = line.chars().collect();
        let mut x = COLUMN;
        y += LINE;
        for word in letters.chunk_by(is_same_word) {
            // 等幅の書体の 1 桁は、文字の大きさの 0.6 倍である。全角の文字は、大きくして 2 桁に合わせる。
            let (advance, size) = if is_wide(word[0]) { (2 * COLUMN, 12) } else { (COLUMN, 10) };
            if word[0] != ' ' {
                let word = escape(&String::from_iter(word));
                texts += &format!(r#"<text x="{x}" y="{y}" font-size="{size}">{word}</text>"#);
            }
            x += word.len() * advance;
        }
        width = width.max(x + COLUMN);
    }
    let height = y + LINE.div_ceil(2);
    format!(
        "<div class=\"art\"><svg xmlns=\"http://www.w3.org/2000/svg\" \
         viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" \
         font-family=\"monospace\"><rect width=\"{width}\" height=\"{height}\" fill=\"#fff\"/>\
         {texts}</svg></div>"
    )
}
