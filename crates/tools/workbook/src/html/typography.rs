//! 原稿を HTML にするときの、文字の扱い。日本語は、文節の切れ目でだけ折れるようにする。

use mdbook_markdown::pulldown_cmark::{Event, Parser, Tag, TagEnd};
use mdbook_markdown::{MarkdownOptions, new_cmark_parser};
use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

use crate::html::splicer::Splicer;

/// HTML の文字として読まれるように書き換える。
#[must_use]
pub(crate) fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    // String への書き込みは失敗しない。
    let _ = pulldown_cmark_escape::escape_html(&mut out, text);
    out
}

/// mdBook と同じ読み方をするパーサー。ただし、引用符などの記号は書き換えない。
pub(crate) fn parser(markdown: &str) -> Parser<'_> {
    let mut options = MarkdownOptions::default();
    // 引用符の書き換えは、字の位置を変えないので、ここでは要らない。
    options.smart_punctuation = false;
    new_cmark_parser(markdown, &options)
}

/// 全角か。端末で 2 桁を占める字。
pub(crate) fn is_wide(character: char) -> bool {
    character.width() == Some(2)
}

/// 1 字でも、前の言葉の終わりになる助詞。ほかの 1 字(食い違う、桁あふれ)は、言葉の途中である。
const PARTICLES: &str = "はがをにとのもでへや";
/// 狭い画面の見出しの 1 行に入らない複合語の、前半と後半。
/// 継ぎ目で折らないと、半端なところで折れる。
const COMPOUND_HEAD: &str = "リーダーレス";
const COMPOUND_TAIL: &str = "レプリケーション";

/// `text` を、行を折ってよいところで分ける。空白の後ろは、ブラウザが折るので分けない。
///
/// 平仮名の後ろで、漢字・片仮名・鉤括弧・英数字が始まるところが、文節の切れ目になる。
fn phrases(text: &str) -> Vec<&str> {
    let mut phrases = Vec::new();
    let mut start = 0;
    // 直前まで続いている平仮名。
    let mut kana = Vec::new();
    for (at, character) in text.char_indices() {
        // 平仮名が 2 字以上続くか、1 字の助詞なら、文節はそこで終われる。
        let ends_phrase = match kana[..] {
            [] | [.., 'や', 'り'] => false,
            [one] => PARTICLES.contains(one),
            _ => true,
        };
        let (before, after) = text.split_at(at);
        let is_joint = before.ends_with(COMPOUND_HEAD) && after.starts_with(COMPOUND_TAIL);
        // WebKit は、`keep-all` では句読点の後ろでも折らない。
        let follows_stop = before.ends_with(['、', '。']) && character.is_alphanumeric();
        if is_joint || follows_stop || (ends_phrase && starts_phrase(character)) {
            phrases.push(&text[start..at]);
            start = at;
        }
        match character {
            'ぁ'..='ん' => kana.push(character),
            _ => kana.clear(),
        }
    }
    phrases.push(&text[start..]);
    phrases
}

/// 文節の頭になれる字か。漢字、片仮名、始めの鉤括弧、英数字が当てはまる。
fn starts_phrase(character: char) -> bool {
    matches!(character, '一'..='龠' | '々' | 'ァ'..='ヶ' | '「')
        || character.is_ascii_alphanumeric()
}

/// 文節の切れ目でだけ折れる HTML にする。スタイルシートの `word-break: keep-all` と合わせて使う。
pub(crate) fn breakable(text: &str) -> String {
    let phrases: Vec<String> = phrases(text).into_iter().map(escape).collect();
    phrases.join("<wbr>")
}

/// HTML の中の片仮名の語を、途中で折れないようにする。
/// ブラウザは、文節で折るときも「バー/ジョン」と折る。
pub(crate) fn unbroken(html: &str) -> String {
    let is_katakana = |character: &char| matches!(character, 'ァ'..='ヶ' | 'ー');
    let characters: Vec<char> = html.chars().collect();
    let mut out = String::new();
    let mut in_tag = false;
    // 片仮名は続くかぎりまとめ、ほかの文字は 1 つずつ見る。
    for run in characters.chunk_by(|a, b| is_katakana(a) && is_katakana(b)) {
        match run {
            ['<'] => in_tag = true,
            ['>'] => in_tag = false,
            _ => {}
        }
        // 2 字以上の並びは、片仮名の語だけである。
        if run.len() > 1 && !in_tag {
            out += &format!(r#"<span class="word">{}</span>"#, String::from_iter(run));
        } else {
            out.extend(run);
        }
    }
    out
}

/// [`breakable`] で折ったときの、いちばん長い行の桁。
pub(crate) fn folded_width(text: &str) -> usize {
    let pieces = phrases(text).into_iter().flat_map(|phrase| phrase.split_inclusive([' ', '、']));
    pieces.map(|piece| piece.trim_end().width()).max().unwrap_or(0)
}

/// 見出しを、文節の切れ目でだけ折れるようにする。
#[must_use]
pub(crate) fn soften_headings(markdown: &str) -> String {
    let mut out = Splicer::new(markdown);
    let mut in_heading = false;
    for (event, range) in parser(markdown).into_offset_iter() {
        match event {
            Event::Start(Tag::Heading { .. }) => in_heading = true,
            Event::End(TagEnd::Heading(_)) => in_heading = false,
            // 文字参照のように、原稿と違う文字になるものは、そのままにする。
            Event::Text(text) if in_heading && markdown.get(range.clone()) == Some(&text) => {
                out.replace(range, &phrases(&text).join("<wbr>"));
            }
            _ => {}
        }
    }
    out.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn katakana_is_kept_whole_only_outside_tags() {
        assert_eq!(
            unbroken(r##"<a href="#リース">新しいバージョン</a>が 1 か所"##),
            r##"<a href="#リース">新しい<span class="word">バージョン</span></a>が 1 か所"##
        );
    }

    #[test]
    fn headings_break_between_phrases_only() {
        for (heading, broken) in [
            ("## 境目も桁あふれもテストがある\n", "## 境目も<wbr>桁あふれも<wbr>テストがある\n"),
            ("## 食い違えば、読んで書き戻す\n", "## 食い違えば、<wbr>読んで<wbr>書き戻す\n"),
            ("# リーダーレスレプリケーション\n", "# リーダーレス<wbr>レプリケーション\n"),
            ("## 時計はずれず\n", "## 時計はずれず\n"),
            ("## リースと`リースの`\n", "## リースと`リースの`\n"),
            ("リースの期限\n", "リースの期限\n"),
        ] {
            assert_eq!(soften_headings(heading), broken);
        }
    }

    #[test]
    fn plain_text_is_measured_and_broken_by_phrase() {
        // いちばん長い文節は「クラッシュから」で、全角 7 字である。
        assert_eq!(folded_width("クラッシュから次の取得まで"), 14);
        assert_eq!(breakable("A < B の書き込み"), "A &lt; B の<wbr>書き込み");
    }
}
