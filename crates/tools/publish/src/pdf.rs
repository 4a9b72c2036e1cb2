//! 本を、Chromium で B5 判の PDF にする。
//!
//! Chromium には、リンクの行き先のページ番号を書く機能がない。そこで 2 回組み、1 回目の
//! PDF から読んだ番号を 2 回目に書く。番号の欄は幅を決めてあるので、書いてもページは動かない。

use std::collections::HashMap;

use anyhow::{Result, ensure};

use crate::book::{Book, Link, Role, Section};
use crate::browser::Browser;
use crate::markup::anchor;

/// 要る書体と、その Debian のパッケージ。どれも TrueType である。Noto CJK のような CFF の書体は、
/// Chromium が数千の小さな書体に分けて埋め込むので、PDF が何倍にもなる。
const FONTS: [(&str, &str); 4] = [
    ("BIZ UDMincho", "fonts-morisawa-bizud-mincho"),
    ("BIZ UDGothic", "fonts-morisawa-bizud-gothic"),
    ("Liberation Sans", "fonts-liberation"),
    ("DejaVu Sans", "fonts-dejavu-core"),
];

/// 紙の上の位置。
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Folio {
    /// ページ番号
    pub page: usize,
    /// 紙の下端からの高さ
    pub height: f64,
}

/// リンクの行き先の名前から、その位置を引く表。
pub type Folios = HashMap<String, Folio>;

/// 書体がそろっていることを、試しに 1 枚組んで確かめる。
/// 使われた書体の名前は、空白を除いて PDF に残る。
fn check_fonts(browser: &Browser) -> Result<()> {
    let sample = FONTS.map(|(font, _)| format!(r#"<p style="font-family:'{font}',monospace">A"#));
    let pdf = browser.print(&sample.concat(), "--disable-pdf-tagging")?;
    let pdf = String::from_utf8_lossy(&pdf);

    let missing = FONTS.iter().filter(|(font, _)| !pdf.contains(&font.replace(' ', "")));
    let (fonts, packages): (Vec<_>, Vec<_>) = missing.copied().unzip();
    ensure!(
        fonts.is_empty(),
        "PDF を作るには書体 {} が要るので、パッケージ {} を入れる。",
        fonts.join("、"),
        packages.join(" ")
    );
    Ok(())
}

/// PDF のファイルの中身。
pub fn write(book: &Book, browser: &Browser) -> Result<Vec<u8>> {
    check_fonts(browser)?;
    eprintln!("PDF を組んでいる。数分かかる。");
    // 1 回目はページ番号を読むだけなので、読み上げのためのタグを省く。
    let draft = browser.print(&html(book, &Folios::new()), "--disable-pdf-tagging")?;
    let drafted = folios(&draft);
    ensure!(!drafted.is_empty(), "Chromium の作った PDF から、ページ番号を読めない。");

    // 2 回目は番号を書き込み、しおりもつける。
    let pdf = browser.print(&html(book, &drafted), "--generate-pdf-document-outline")?;

    // 行き先が 1 回目と違うページに動いていれば、書き込んだ番号は誤りである。
    for (id, folio) in folios(&pdf) {
        let has_stayed = drafted.get(&id).is_some_and(|it| it.page == folio.page);
        ensure!(has_stayed, "ページ番号を書いたら、ページが動いた。publish.css の .folio を直す。");
    }
    Ok(pdf)
}

/// 本の全体を並べた 1 枚の HTML。1 回目は `folios` が空で、番号の欄には仮に 0 を書く。
pub fn html(book: &Book, folios: &Folios) -> String {
    let Book { title, cover, title_page, colophon, css, .. } = book;
    let contents = book.contents(&|section| contents_line(section, folios));
    let heads = all_running_heads(book);
    // 目次の `<section>` は `main` の先頭で閉じる。下の `</section>` は、最後の章を閉じる。
    let main = tightened(with_folios(&main_text(book), folios));
    format!(
        "<!DOCTYPE html><html lang=\"ja\"><meta charset=\"utf-8\"><title>{title}</title>\
         <style>{css}{heads}</style>\n\
         <div class=\"cover\">{cover}</div>{title_page}<section class=\"contents\">\
         <h1 class=\"chapter-title\">目次</h1>{contents}{main}</section>{colophon}"
    )
}

/// 章と部の扉ごとに `<section>` を改めた本文。目次の `<section>` の中から始まり、最後は閉じない。
fn main_text(book: &Book) -> String {
    // ページ番号を添えるリンクには `<folio 行き先>` を続けておく。`with_folios` が番号に替える。
    let bodies = book.linked(&|&Link { id, is_paged, words, .. }| {
        let link = format!(r##"<a href="#{id}">{words}</a>"##);
        if is_paged { format!("{link}<folio {id}>") } else { link }
    });

    let mut html = String::new();
    for (at, (Section { name, role, .. }, body)) in book.sections.iter().zip(bodies).enumerate() {
        match role {
            Role::Part => html += r#"</section><section class="part">"#,
            // 章ごとにページの名前を変えると、`all_running_heads` の柱が切り替わる。
            Role::Chapter => {
                html +=
                    &format!(r#"</section><section class="text at-{name}" style="page:p{at}">"#);
            }
            Role::Sequel => {}
        }
        html += &body;
    }
    html
}

/// 閉じ括弧と、続く約物の間を詰める。本文の書体には、その機能がない。
fn tightened(mut html: String) -> String {
    for next in ["。", "、", "：", "」"] {
        html =
            html.replace(&format!("）{next}"), &format!(r#"<span class="tight">）</span>{next}"#));
    }
    html
}

/// 目次の 1 行。
fn contents_line(section: &Section, folios: &Folios) -> String {
    let Section { name, role, number, title, .. } = section;
    let id = anchor(name, "");
    let class = if *role == Role::Part { "to-part" } else { "to-page" };
    let page = folios.get(&id).map_or(0, |folio| folio.page);
    format!(
        r##"<a class="{class}" href="#{id}"><b>{number}</b><span>{title}</span><i>{page}</i></a>"##
    )
}

/// 目次と、すべての章の柱。章のページの名前は、[`main_text`] と同じく、節の番号からつける。
fn all_running_heads(book: &Book) -> String {
    let mut css = running_heads("contents", &book.title, "目次");
    // 左のページの柱。部の中では部の題、外では書名になる。
    let mut left = book.title.clone();
    for (at, section) in book.sections.iter().enumerate() {
        if section.role == Role::Part {
            left = section.name_in_full();
        } else if section.depth == 0 {
            left.clone_from(&book.title);
        }
        if section.role == Role::Chapter {
            css += &running_heads(&format!("p{at}"), &left, &section.name_in_full());
        }
    }
    css
}

/// 名前が `page` のページの、左右の柱を決める CSS。
fn running_heads(page: &str, left: &str, right: &str) -> String {
    // 題はエスケープしてあるが、CSS の文字列では文字参照が解釈されない。
    let [left, right] = [left, right].map(|it| it.replace("&amp;", "&"));
    format!(
        "@page {page}:left {{ @top-left {{ content: \"{left}\" }} }} \
         @page {page}:right {{ @top-right {{ content: \"{right}\" }} }}"
    )
}

/// `<folio 行き先>` を、ページ番号にする。
fn with_folios(html: &str, folios: &Folios) -> String {
    let mut pieces = html.split("<folio ");
    // 先頭の断片は、最初の印より前の本文である。
    let mut written = pieces.next().unwrap_or_default().to_owned();
    let mut hidden_links = String::new();
    // 印は `main_text` が必ず閉じるので、あとの断片は、どれも `行き先>続き` の形をしている。
    for (at, (target, rest)) in pieces.filter_map(|it| it.split_once('>')).enumerate() {
        // 欄そのものにも名前をつけ、行き先と同じページかどうかを 2 回目に比べる。
        let own_id = format!("x-{at}");
        let (digits, words) = folio_words(folios.get(&own_id), folios.get(target));

        // 欄はリンクの直後とは限らないので、その手前までの本文を先に書く。
        let (before, after) = rest.split_at(place_of_folio(rest));
        written += before;

        // 括弧の中の番号には、括弧を重ねない。直前の括弧が開き括弧なら、その中にいる。
        let is_aside = written.rmatches(['（', '）']).next() == Some("（");
        let class = format!("folio d{digits}{}", if is_aside { " bare" } else { "" });
        written += &format!(r#"<span class="{class}" id="{own_id}">{words}</span>{after}"#);

        // Chromium が位置を書き出すのは、リンクされている要素だけである。
        hidden_links += &format!(r##"<a href="#{own_id}"></a>"##);
    }
    format!("{written}<div hidden>{hidden_links}</div>")
}

/// `from` から `to` を指す欄の、(桁で数えた幅, 中身)。同じページなら、番号の代わりに上下を示す。
fn folio_words(from: Option<&Folio>, to: Option<&Folio>) -> (usize, String) {
    if let (Some(from), Some(to)) = (from, to)
        && from.page == to.page
    {
        let side = if to.height < from.height { '下' } else { '上' };
        // 「上記」と「下記」には、2 桁の番号と同じ幅の欄を使う。
        return (2, format!("<b>{side}記</b>"));
    }
    // 行き先の位置がまだ分からない 1 回目は、仮に 0 と書く。
    let number = to.map_or(0, |folio| folio.page).to_string();
    (number.len(), format!("<i>{number}</i>"))
}

/// リンクに続く `rest` の中の、番号を置く位置。
/// 題を囲むかぎ括弧の外か、すぐあとの補足の括弧の中に置く。
fn place_of_folio(rest: &str) -> usize {
    // 補足の括弧は、次のタグより前で閉じるものだけを見る。
    let plain = rest.split('<').next().unwrap_or_default();
    if plain.starts_with('（')
        && let Some(end) = plain.find('）')
    {
        return end;
    }
    // 補足がなければ、続く閉じかぎ括弧の後ろに置く。
    rest.len() - rest.trim_start_matches('」').len()
}

/// Chromium の書いた PDF から、行き先のページ番号を読む。
///
/// Chromium は、辞書を圧縮せずに書く。ページは `7 0 obj` と `<</Type /Page` で始まってページの順に
/// 並び、行き先は `/名前 [7 0 R /XYZ 横 縦 0]` の形をしている。
pub fn folios(pdf: &[u8]) -> Folios {
    let pdf = String::from_utf8_lossy(pdf);
    // オブジェクトの番号から、ページ番号を引く表。
    let mut pages = HashMap::new();
    for (page, (at, _)) in (1..).zip(pdf.match_indices(" 0 obj\n<</Type /Page\n")) {
        pages.insert(last_line(&pdf[..at]), page);
    }

    pdf.match_indices(" 0 R /XYZ")
        .filter_map(|(at, mark)| destination(&pdf[..at], &pdf[at + mark.len()..], &pages))
        .collect()
}

/// 行き先を 1 つ読む。`before` は名前とオブジェクトの番号で終わり、`after` は座標で始まる。
fn destination(before: &str, after: &str, pages: &HashMap<&str, usize>) -> Option<(String, Folio)> {
    // この本のつけた名前は、どれも x で始まる。ほかの行き先は、読み飛ばす。
    let (name, object) = last_line(before).strip_prefix("/x")?.split_once(" [")?;
    // `after` は ` 横 縦` と空白で始まるので、空白で分けた 3 つ目が縦の座標である。
    let height = after.split(' ').nth(2)?.parse().ok()?;
    Some((format!("x{name}"), Folio { page: *pages.get(object)?, height }))
}

/// `text` の最後の行。行の途中で辞書が始まっていれば、その中だけを返す。
fn last_line(text: &str) -> &str {
    text.rsplit(['\n', '<']).next().unwrap_or_default()
}
