//! 原稿の文字を、本のページに合わせて組版する。
//!
//! 和文は、約物を全角にする。コードと日付は、行を変えてよい位置を決める。
//! 桁をそろえた文字の図は、折り返されないように SVG にする。

use std::collections::BTreeMap;

use crate::markup::escape;

/// 文の途中に入るタグ。ほかのタグは、文の切れ目である。
const INLINE: [&str; 11] =
    ["a", "b", "dfn", "em", "i", "ref", "small", "span", "strong", "sup", "wbr"];
/// [`japanese`] が中身を変えないタグ。
const VERBATIM: [&str; 3] = ["code", "pre", "svg"];
/// [`escape`] の書く文字参照と、それが表す文字。
const ENTITIES: [(&str, char); 4] = [("&amp;", '&'), ("&lt;", '<'), ("&gt;", '>'), ("&quot;", '"')];
/// 文中のコードのうち、これより長い語は途中で行を変えてよい。
/// 丸ごと次の行へ送ると、前の行の字間が空く。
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
struct VisibleChar {
    /// HTML の先頭からのバイト数
    offset: usize,
    value: char,
}

/// HTML の中の位置と、そこにある ASCII の 1 文字の代わりに書くもの。
type Edits = BTreeMap<usize, &'static str>;

/// 全角の文字か。U+2E80 は、漢字の部首の始まりで、かなも漢字もその後ろにある。
fn is_wide(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// 全角の文字を含むか。
fn has_japanese(letters: &[VisibleChar]) -> bool {
    letters.iter().any(|it| is_wide(it.value))
}

/// 和文の丸括弧とコロンを全角にし、数と助数詞の間で行が変わらないようにする。
/// コード、図、英文は変えない。
pub(crate) fn japanese(html: &str) -> String {
    let mut edits = Edits::new();
    for run in runs(html).iter().filter(|run| has_japanese(run)) {
        widen_parentheses(run, &mut edits);
        widen_colons(run, &mut edits);
        tie_counters(run, &mut edits);
    }

    // 置き換えを、前から順に適用する。置き換えられる文字は、どれも 1 バイトである。
    let mut written = String::new();
    let mut from = 0;
    for (at, replacement) in edits {
        written.extend([&html[from..at], replacement]);
        from = at + 1;
    }
    written + &html[from..]
}

/// 段落やセルごとの、目に見える文字。中身を変えない要素は、英字の 1 文字として数える。
fn runs(html: &str) -> Vec<Vec<VisibleChar>> {
    let mut runs = Vec::new();
    let mut run = Vec::new();
    let mut at = 0;
    while let Some(first) = html[at..].chars().next() {
        let rest = &html[at..];
        if first != '<' {
            let (value, length) = entity(rest).unwrap_or((first, first.len_utf8()));
            run.push(VisibleChar { offset: at, value });
            at += length;
            continue;
        }

        let name = tag_name(rest);
        // 中身を変えない要素は、終了タグまでを `x` の 1 文字で代える。
        if VERBATIM.contains(&name) {
            run.push(VisibleChar { offset: at, value: 'x' });
            at += length_through(rest, &format!("</{name}>"));
            continue;
        }
        // 文の切れ目になるタグで、ここまでの文字を 1 つの並びとして閉じる。
        if !INLINE.contains(&name) {
            runs.push(std::mem::take(&mut run));
        }
        at += length_through(rest, ">");
    }
    runs.push(run);
    runs
}

/// `html` が文字参照で始まれば、それが表す文字と、文字参照のバイト数。
fn entity(html: &str) -> Option<(char, usize)> {
    let (written, value) = ENTITIES.iter().find(|(written, _)| html.starts_with(written))?;
    Some((*value, written.len()))
}

/// `html` の先頭にある、開始タグか終了タグの名前。
fn tag_name(html: &str) -> &str {
    html.trim_start_matches(['<', '/']).split([' ', '/', '>']).next().unwrap_or_default()
}

/// `html` の先頭から、初めの `end` の終わりまでのバイト数。`end` がなければ、全体である。
fn length_through(html: &str, end: &str) -> usize {
    html.find(end).map_or(html.len(), |at| at + end.len())
}

/// `at` 番目の文字の、前の文字。段落の外は、改行とみなす。
fn before(run: &[VisibleChar], at: usize) -> char {
    run[..at].last().map_or('\n', |it| it.value)
}

/// `at` 番目の文字の、次の文字。
fn after(run: &[VisibleChar], at: usize) -> char {
    run.get(at + 1).map_or('\n', |it| it.value)
}

/// `"` で囲まれていない文字と、その番号。囲まれたところは英文の引用なので、変えない。
fn unquoted(run: &[VisibleChar]) -> Vec<(usize, VisibleChar)> {
    let mut letters = Vec::new();
    let mut is_quoted = false;
    for (at, letter) in run.iter().enumerate() {
        if letter.value == '"' {
            is_quoted = !is_quoted;
        } else if !is_quoted {
            letters.push((at, *letter));
        }
    }
    letters
}

/// 和文の補足を囲む丸括弧を、全角にする。
fn widen_parentheses(run: &[VisibleChar], edits: &mut Edits) {
    // まだ閉じていない、開き括弧の番号。
    let mut opened = Vec::new();
    for (at, VisibleChar { offset, value }) in unquoted(run) {
        if value == '(' {
            opened.push(at);
        }
        if value != ')' {
            continue;
        }
        let Some(open) = opened.pop() else { continue };
        if !is_aside(before(run, open), &run[open + 1..at], after(run, at)) {
            continue;
        }
        edits.insert(run[open].offset, "（");
        edits.insert(offset, "）");
        // 全角の約物は、字の中に空きを持つので、隣の空白は除く。
        if before(run, open) == ' ' {
            edits.insert(run[open - 1].offset, "");
        }
    }
}

/// 和文の近くにあるコロンと、続く空白を、全角のコロンにする。
fn widen_colons(run: &[VisibleChar], edits: &mut Edits) {
    for (at, VisibleChar { offset, value }) in unquoted(run) {
        let nearby = at.saturating_sub(NEARBY)..run.len().min(at + NEARBY + 1);
        if value == ':' && after(run, at) == ' ' && has_japanese(&run[nearby]) {
            edits.insert(offset, "：");
            edits.insert(run[at + 1].offset, "");
        }
    }
}

/// 数と助数詞の間の空白を、行を変えない空白にする。
fn tie_counters(run: &[VisibleChar], edits: &mut Edits) {
    for (at, VisibleChar { offset, value }) in unquoted(run) {
        if value == ' ' && is_counted(before(run, at), after(run, at)) {
            edits.insert(offset, "\u{a0}");
        }
    }
}

/// 空白をはさむ 2 文字が、「3 回」や「第 3」のように、離せない組か。
fn is_counted(before: char, after: char) -> bool {
    (before.is_ascii_digit() && COUNTERS.contains(after))
        || (PREFIXES.contains(before) && after.is_ascii_digit())
}

/// 括弧が和文の補足か。`flock(2)` のような名前、SQL の値、式の括弧は違う。
fn is_aside(before: char, inside: &[VisibleChar], after: char) -> bool {
    // 英字に続く `()` や `(2)` は、関数やマニュアルの名前の一部である。
    let is_name = before.is_ascii_alphabetic()
        && matches!(inside, [] | [VisibleChar { value: '0'..='9', .. }]);
    // 式では `(a + 1) × 2` のように空白が続き、SQL の値には引用符がある。
    let is_formula = after == ' ' || inside.iter().any(|it| it.value == '\'');
    // 中身が英語でも、和文に接していれば補足である。
    let is_among_japanese = is_wide(before) || (before != ' ' && is_wide(after));
    !is_name && !is_formula && (has_japanese(inside) || is_among_japanese)
}

/// コードの文字 `words` を、`--test` のようなオプションの途中で行が変わらない HTML にする。
pub(crate) fn code(words: &str) -> String {
    // タブの位置は行の左端から数えるので、折り返しのために字下げした行では幅がそろわない。
    with_options_whole(&words.replace('\t', "    "), escape)
}

/// 文中のコード。長い名前は、区切りの記号のあとで行を変えられる。
pub(crate) fn inline_code(words: &str) -> String {
    with_options_whole(words, breakable)
}

/// `word` が長ければ、区切りの記号のあとに `<wbr/>` を入れる。
fn breakable(word: &str) -> String {
    if word.len() <= LONG_WORD {
        return escape(word);
    }
    // 区切りの記号と、続く英字の間で分ける。`::` の途中では分けない。
    let is_joint = |a: char, b: char| "_.:/(=".contains(a) && b.is_ascii_alphabetic();
    let letters: Vec<_> = word.chars().collect();
    let mut parts = Vec::new();
    for part in letters.chunk_by(|a, b| !is_joint(*a, *b)) {
        let mut html = escape(&String::from_iter(part));
        if part.len() > RAGGED {
            html = format!(r#"<span class="long">{html}</span>"#);
        }
        parts.push(html);
    }
    parts.join("<wbr/>")
}

/// 文の文字 `words` を、2026-12-27 のような日付の途中で行が変わらない HTML にする。
pub(crate) fn prose(words: &str) -> String {
    let is_numeric = |it: &char| it.is_ascii_digit() || *it == '-';
    let letters: Vec<_> = words.chars().collect();
    let mut html = String::new();
    for piece in letters.chunk_by(|a, b| is_numeric(a) == is_numeric(b)) {
        let piece = String::from_iter(piece);
        // 年、月、日の桁数で見分ける。
        let is_date = piece.split('-').map(str::len).eq([4, 2, 2]);
        html += &if is_date { unbroken(&piece) } else { escape(&piece) };
    }
    html
}

/// `words` のうち、`--test` のようなオプションは途中で行が変わらないようにし、
/// ほかの語は `write` で書く。
fn with_options_whole(words: &str, write: impl Fn(&str) -> String) -> String {
    let mut html = String::new();
    for piece in words.split_inclusive([' ', '\n']) {
        let word = piece.trim_end();
        let name = word.trim_start_matches('-');
        // オプションは、1 つ以上の `-` に英字が続く語である。
        if name != word && name.starts_with(|it: char| it.is_ascii_alphabetic()) {
            html += &unbroken(&escape(word));
        } else {
            html += &write(word);
        }
        // 後ろの空白は、語の長さに数えない。そこでは行を変えてよい。
        html += &piece[word.len()..];
    }
    html
}

/// 途中で行を変えない `html`。
pub(crate) fn unbroken(html: &str) -> String {
    format!(r#"<span class="unbroken">{html}</span>"#)
}

/// 空白で桁をそろえた、文字の図か表か。続く空白が 3 行以上にあれば、そうみなす。
/// ただし、`TALLEST` 行を超えるものは除く。
pub(crate) fn is_aligned(block: &str) -> bool {
    let padded = block.lines().filter(|line| line.trim().contains("  "));
    padded.count() >= 3 && block.lines().count() <= TALLEST
}

/// 文字の図を、折り返されない SVG にする。書体によらず桁がそろうように、語ごとに位置を決める。
pub(crate) fn drawn(block: &str) -> String {
    /// 1 桁の幅と、1 行の高さ。
    const COLUMN: usize = 6;
    const LINE: usize = 15;

    // 語は、空白の有無か、全角と半角が替わるところで切れる。
    let is_same_word =
        |a: &char, b: &char| is_wide(*a) == is_wide(*b) && (*a == ' ') == (*b == ' ');
    let mut texts = String::new();
    let mut width = 0;
    let mut y = 0;
    for line in block.lines() {
        let letters: Vec<_> = line.chars().collect();
        // 左右に、1 桁ずつ余白を取る。
        let mut x = COLUMN;
        y += LINE;
        for word in letters.chunk_by(is_same_word) {
            // 半角の幅は文字の大きさの 0.6 倍なので、大きさ 10 で 1 桁になる。
            // 全角の幅は文字の大きさと同じなので、大きさ 12 で 2 桁になる。
            let (advance, size) = if is_wide(word[0]) { (2 * COLUMN, 12) } else { (COLUMN, 10) };
            if word[0] != ' ' {
                let word = escape(&String::from_iter(word));
                texts += &format!(r#"<text x="{x}" y="{y}" font-size="{size}">{word}</text>"#);
            }
            x += word.len() * advance;
        }
        width = width.max(x + COLUMN);
    }
    // `y` は最後の行のベースラインなので、その下に半行の余白を足す。
    let height = y + LINE.div_ceil(2);
    format!(
        "<div class=\"art\"><svg xmlns=\"http://www.w3.org/2000/svg\" \
         viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" \
         font-family=\"monospace\"><rect width=\"{width}\" height=\"{height}\" fill=\"#fff\"/>\
         {texts}</svg></div>"
    )
}
