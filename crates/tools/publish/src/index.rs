//! 用語を説明しているページの索引を作る。

use std::collections::BTreeMap;

use scraper::ElementRef;

use crate::appendix::Appendix;
use crate::markup::{all, anchor, escape, paged_reference, text};

/// 五十音の行の、最初の文字。
const ROWS: &str = "あかさたなはまやらわ";

/// 英語の名前をアルファベット順に並べ、そのあとに用語を、用語集と同じ五十音順に並べる。
pub(crate) fn html(glossary: ElementRef, appendix: &Appendix) -> String {
    let mut english = BTreeMap::new();
    let mut japanese: BTreeMap<char, String> = BTreeMap::new();
    for row in all(glossary, "tr") {
        // 表の見出しの行と、説明へのリンクのない用語は、載せない。
        let Some(term) = all(row, "dfn").next() else { continue };
        let Some((page, id)) = explanation(row) else { continue };
        // Web 版にだけあるページには、ページ番号がない。
        if appendix.web_page(page).is_some() {
            continue;
        }
        // 英語の名前は、用語の次の欄にある。
        // 欄の先頭には、列の見出しが隠して置かれることがあるので、最後の要素を取る。
        let in_english = all(row, "td").next().and_then(|cell| cell.child_elements().last());
        for name in in_english.into_iter().chain([term]).map(text) {
            let link = paged_reference(&anchor(page, id), &escape(&name));
            let line = format!("<p>{link}</p>");
            if name.starts_with(|it: char| it.is_ascii_alphanumeric()) {
                // 大文字と小文字を区別せずに並べる。同じ名前でも、行き先が違えば両方を載せる。
                english.insert((name.to_lowercase(), page, id), line);
            } else {
                // 読みの指定がない用語は、表記をそのまま読みとする。
                let kana = kana_row(term.attr("data-yomi").unwrap_or(&name));
                japanese.entry(kana).or_default().push_str(&line);
            }
        }
    }

    let mut html = r#"<div class="index"><p class="label">英数字</p>"#.to_owned();
    html.extend(english.into_values());
    for (kana, lines) in japanese {
        html += &format!(r#"<p class="label">{kana}行</p>{lines}"#);
    }
    html + "</div>"
}

/// 用語集の行 `row` の用語を説明している、ページの名前と `id`。行の最後のリンクが、そこを指す。
fn explanation(row: ElementRef<'_>) -> Option<(&str, &str)> {
    all(row, "a").last()?.attr("href")?.split_once(".html#")
}

/// `reading` の入る、五十音の行の最初の文字。
fn kana_row(reading: &str) -> char {
    let first = reading.chars().next().map_or(0, u32::from);
    // カタカナは、ひらがなと同じ順に 0x60 だけ後ろに並んでいる。
    let first = if first >= u32::from('ァ') { first - 0x60 } else { first };
    ROWS.chars().rfind(|it| u32::from(*it) <= first).unwrap_or('あ')
}
