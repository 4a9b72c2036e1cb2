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
/// 前の数と同じ行に置く文字と、後ろの数と同じ行に置く文字。
const COUNTERS: (&str, &str) = ("つ回人個秒分章部節件行本倍手日年枚", "第図表手");

/// HTML の中の位置と、そこにある文字。
type Letter = (usize, char);
/// HTML の中の位置と、そこにある ASCII の 1 文字の代わりに書くもの。
type Edits = BTreeMap<usize, &'static str>;

/// 全角の文字か。
fn is_wide(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// 和文の丸括弧とコロンを全角にし、数と助数詞の間で行が変わらないようにする。
pub fn japanese(html: &str) -> String {
    let mut edits = Edits::new();
    for run in runs(html).iter().filter(|run| run.iter().any(|it| is_wide(it.1))) {
        edit(run, &mut edits);
    }
    let (mut written, mut from) = (String::new(), 0);
    for (at, replacement) in edits {
        written.extend([&html[from..at], replacement]);
        from = at + 1;
    }
    written + &html[from..]
}

/// 段落やセルごとの、目に見える文字。中身を変えない要素は、英字の 1 文字として数える。
fn runs(html: &str) -> Vec<Vec<Letter>> {
    let (mut runs, mut run, mut at) = (Vec::new(), Vec::new(), 0);
    while let Some(letter) = html[at..].chars().next() {
        let rest = &html[at..];
        if letter != '<' {
            run.push((at, if rest.starts_with("&quot;") { '"' } else { letter }));
            at += letter.len_utf8();
            continue;
        }
        let name = rest.trim_start_matches(['<', '/']).split([' ', '/', '>']).next();
        let (name, mut end) = (name.unwrap_or_default(), ">".to_owned());
        if VERBATIM.contains(&name) {
            run.push((at, 'x'));
            end = format!("</{name}>");
        } else if !INLINE.contains(&name) {
            runs.push(std::mem::take(&mut run));
        }
        at += rest.find(&end).map_or(rest.len(), |it| it + end.len());
    }
    runs.push(run);
    runs
}

fn edit(run: &[Letter], edits: &mut Edits) {
    let letter = |at: usize| run.get(at).map_or('\n', |it| it.1);
    let is_near_japanese = |at: usize| (at.saturating_sub(12)..at + 13).map(letter).any(is_wide);
    let (mut opened, mut is_quoted) = (Vec::new(), false);
    for (at, &(place, now)) in run.iter().enumerate() {
        let (before, after) = (letter(at.wrapping_sub(1)), letter(at + 1));
        match now {
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '(' => opened.push(at),
            ')' => {
                let Some(open) = opened.pop() else { continue };
                let lead = letter(open.wrapping_sub(1));
                if is_aside(lead, &run[open + 1..at], after) {
                    edits.extend([(run[open].0, "（"), (place, "）")]);
                    edits.extend((lead == ' ').then(|| (run[open - 1].0, "")));
                }
            }
            // 前後に和文のないコロンは、英語の題の一部である。
            ':' if after == ' ' && is_near_japanese(at) => {
                edits.extend([(place, "："), (run[at + 1].0, "")])
            }
            ' ' if before.is_ascii_digit() && COUNTERS.0.contains(after)
                || after.is_ascii_digit() && COUNTERS.1.contains(before) =>
            {
                edits.insert(place, "\u{a0}");
            }
            _ => {}
        }
    }
}

/// 括弧が和文の補足か。`flock(2)` のような名前、SQL の値、式の括弧は違う。
fn is_aside(before: char, inside: &[Letter], after: char) -> bool {
    let is_name = before.is_ascii_alphabetic() && matches!(inside, [] | [(_, '0'..='9')]);
    let is_formula = after == ' ' || inside.iter().any(|it| it.1 == '\'');
    let has_japanese = inside.iter().any(|it| is_wide(it.1));
    !is_name && !is_formula && (has_japanese || is_wide(before) || before != ' ' && is_wide(after))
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

fn with_options_whole(words: &str, write: impl Fn(&str) -> String) -> String {
    let written = words.split_inclusive([' ', '\n']).map(|piece| {
        let word = piece.trim_end();
        let name = word.trim_start_matches('-');
        match name != word && name.starts_with(|it: char| it.is_ascii_alphabetic()) {
            true => unbroken(&escape(word)) + &piece[word.len()..],
            false => write(piece),
        }
    });
    written.collect()
}

/// 途中で行を変えない `html`。
pub fn unbroken(html: &str) -> String {
    format!(r#"<span class="unbroken">{html}</span>"#)
}

/// 空白で桁をそろえた、文字の図か表か。長い一覧は、図にするとリーダーの 1 ページに入らないので除く。
pub fn is_aligned(block: &str) -> bool {
    block.lines().filter(|line| line.trim().contains("  ")).count() >= 3
        && block.lines().count() <= 24
}

/// 文字の図を、折り返されない SVG にする。書体によらず桁がそろうように、語ごとに位置を決める。
pub fn drawn(block: &str) -> String {
    // 等幅の書体の 1 桁は、文字の大きさの 0.6 倍である。全角の文字は、大きくして 2 桁に合わせる。
    let (mut texts, mut width, mut y) = (String::new(), 0, 0);
    for line in block.lines() {
        let (letters, mut x): (Vec<_>, _) = (line.chars().collect(), 6);
        y += 15;
        for word in
            letters.chunk_by(|a, b| is_wide(*a) == is_wide(*b) && (*a == ' ') == (*b == ' '))
        {
            let (advance, size) = if is_wide(word[0]) { (12, 12) } else { (6, 10) };
            if word[0] != ' ' {
                let word = escape(&String::from_iter(word));
                texts += &format!(r#"<text x="{x}" y="{y}" font-size="{size}">{word}</text>"#);
            }
            x += word.len() * advance;
        }
        width = width.max(x + 6);
    }
    let height = y + 8;
    format!(
        r##"<div class="art"><svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}" font-family="monospace"><rect width="{width}" height="{height}" fill="#fff"/>{texts}</svg></div>"##
    )
}
