//! 日本語の行を折ってよいところ。図の中の言葉も、ページの見出しや結末も、ここで決める。
//!
//! 辞書は持たず、字の種類の変わり目と、空白の前後だけを見る。

/// 数の後ろに、空白をはさんで書く単位。
pub const UNITS: [&str; 24] = [
    "ミリ秒",
    "秒",
    "分",
    "時間",
    "日",
    "年",
    "手",
    "回",
    "度",
    "倍",
    "個",
    "つ",
    "件",
    "行",
    "か所",
    "人",
    // 例外 prh: 「2 台」の助数詞である
    "台",
    "番",
    "通",
    "章",
    "ms",
    "ppm",
    "MB",
    "GB",
];
/// 折ってよいところを示す、幅のない空白。
pub const PHRASE_BREAK: char = '\u{200b}';
/// 1 字でも、文節の終わりになる助詞。ほかの 1 字(食い違う、桁あふれ)は、語の途中である。
const PARTICLES: &str = "はがをにとのもでへや";
/// 両側の数と離さない記号。
const COMPARISONS: [char; 4] = ['<', '>', '=', '≠'];

/// `text` を、行を折ってよいところで分けた文節。空白は前の文節に残るので、つなぐと元に戻る。
///
/// ```
/// let phrases = chart::phrases("92 のはずの在庫が、10 秒の停止で 97 になった");
/// assert_eq!(phrases, ["92 のはずの", "在庫が、", "10 秒の", "停止で ", "97 になった"]);
/// ```
#[must_use]
pub fn phrases(text: &str) -> Vec<&str> {
    let mut phrases = Vec::new();
    let mut start = 0;
    for (at, _) in text.char_indices().skip(1) {
        let (before, after) = text.split_at(at);
        let is_break = match before.strip_suffix(' ') {
            Some(before) => !after.starts_with(' ') && !is_tied(before, after),
            None => starts_phrase(before, after),
        };
        if is_break {
            phrases.push(&text[start..at]);
            start = at;
        }
    }
    phrases.push(&text[start..]);
    phrases
}

/// スタイルシートの `word-break: keep-all` のもとで、文節の切れ目でだけ折れる文字列。
/// 文節の中の空白は折れない空白にし、空白のない切れ目には [`PHRASE_BREAK`] を置く。
#[must_use]
pub fn mark_phrases(text: &str) -> String {
    let mut marked = String::new();
    for phrase in phrases(text) {
        if !marked.is_empty() && !marked.ends_with(' ') {
            marked.push(PHRASE_BREAK);
        }
        let words = phrase.trim_end();
        marked += &words.replace(' ', "\u{a0}");
        marked += &phrase[words.len()..];
    }
    marked
}

/// 空白をはさむ `before` と `after` が、1 つの文節か。
fn is_tied(before: &str, after: &str) -> bool {
    if before.ends_with(COMPARISONS) || after.starts_with(COMPARISONS) || before.ends_with('第') {
        return true;
    }
    // 「92 の」「A を」。「なので」は式の全体を受けるので、行の頭に来てよい。
    if after.starts_with(is_hiragana) {
        let follows_ascii = before.ends_with(|it: char| it.is_ascii_graphic() && it != ':');
        return follows_ascii && !after.starts_with("なので");
    }
    // 「10 秒」。
    if before.ends_with(|it: char| it.is_ascii_digit()) {
        return starts_with_unit(after);
    }
    // 数だけを、最後の行に残さない。
    if after.chars().all(|it| it.is_ascii_digit()) {
        return true;
    }
    // 「図 3」。単位のない数は、前の名詞の値である。
    let follows_noun = before.ends_with(|it: char| it.is_alphabetic() && !is_hiragana(it));
    let has_unit = after.split_once(' ').is_some_and(|(_, rest)| starts_with_unit(rest));
    follows_noun && after.starts_with(|it: char| it.is_ascii_digit()) && !has_unit
}

fn starts_with_unit(text: &str) -> bool {
    UNITS.iter().any(|unit| text.starts_with(unit))
}

/// 空白なしで `before` に続く `after` が、新しい文節を始めるか。
fn starts_phrase(before: &str, after: &str) -> bool {
    // WebKit は、`keep-all` では句読点の後ろでも折らない。
    if before.ends_with(['、', '。']) {
        return after.starts_with(char::is_alphanumeric);
    }
    let kana = &before[before.trim_end_matches(is_hiragana).len()..];
    match after.chars().next() {
        _ if kana.is_empty() => false,
        // 漢字は、前の平仮名と 1 語になる(持ち主、やり直す、べき等)。
        Some(next) if is_kanji(next) && kana.chars().count() == 1 => PARTICLES.contains(kana),
        Some(next) if is_kanji(next) => !kana.ends_with("やり") && !kana.ends_with("べき"),
        Some(next) => matches!(next, 'ァ'..='ヶ' | '「') || next.is_ascii_alphanumeric(),
        None => false,
    }
}

pub(crate) fn is_kanji(letter: char) -> bool {
    matches!(letter, '一'..='龠')
}

/// 漢字に続けば、助詞ではなく送り仮名になる字か。
pub(crate) fn is_okurigana(letter: char) -> bool {
    is_hiragana(letter) && !PARTICLES.contains(letter)
}

fn is_hiragana(letter: char) -> bool {
    matches!(letter, 'ぁ'..='ん')
}
