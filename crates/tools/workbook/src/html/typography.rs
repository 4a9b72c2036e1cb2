//! 原稿を HTML にするときの、文字の扱い。日本語は、文節の切れ目でだけ折れるようにする。

use chart::{PHRASE_BREAK, mark_phrases, phrases};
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

/// 狭い画面の見出しの 1 行に入らない複合語と、継ぎ目で折れるようにしたもの。
const COMPOUND: [&str; 2] = ["リーダーレスレプリケーション", "リーダーレス<wbr>レプリケーション"];

/// [`mark_phrases`] の置いた印を、`<wbr>` にする。
fn with_breaks(marked: &str) -> String {
    marked.replace(PHRASE_BREAK, "<wbr>").replace(COMPOUND[0], COMPOUND[1])
}

/// 文節の切れ目でだけ折れる HTML にする。スタイルシートの `word-break: keep-all` と合わせて使う。
pub(crate) fn breakable(text: &str) -> String {
    with_breaks(&escape(&mark_phrases(text)))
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
    phrases(text).iter().map(|phrase| phrase.trim_end().width()).max().unwrap_or(0)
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
                out.replace(range, &with_breaks(&mark_phrases(&text)));
            }
            _ => {}
        }
    }
    out.finish()
}

/// 全角文字の並びを `<span class="w">` で包む。スタイルシートが、全角を半角 2 つの幅にそろえる。
///
/// 空行で HTML ブロックが終わらないように、改行は文字参照にする。
pub(crate) fn widen(text: &str) -> String {
    widen_html(&escape(text))
}

/// エスケープの済んだ `html` の、[`widen`]。
pub(crate) fn widen_html(html: &str) -> String {
    let characters: Vec<char> = html.chars().collect();
    let mut out = String::new();
    for run in characters.chunk_by(|a, b| is_wide(*a) == is_wide(*b)) {
        let html = String::from_iter(run);
        if is_wide(run[0]) {
            out += &format!(r#"<span class="w">{html}</span>"#);
        } else {
            out += &html;
        }
    }
    out.replace('\n', "&#10;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_wide_runs_are_wrapped() {
        assert_eq!(widen("A 取得 #1"), r#"A <span class="w">取得</span> #1"#);
        assert_eq!(widen("1 < 2"), "1 &lt; 2");
        assert_eq!(widen("全角"), r#"<span class="w">全角</span>"#);
    }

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
        assert_eq!(breakable("A < B の書き込み"), "A\u{a0}&lt;\u{a0}B\u{a0}の<wbr>書き込み");
    }
}
