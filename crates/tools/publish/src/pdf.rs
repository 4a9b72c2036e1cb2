//! 本を、Chromium で B5 判の PDF にする。
//!
//! Chromium には、リンクの行き先のページ番号を書く機能がない。そこで 2 回組み、1 回目の PDF から読んだ番号を
//! 2 回目に書く。番号の欄は幅を決めてあるので、書いてもページは動かない。

use std::collections::HashMap;
use std::ffi::OsString;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use tempfile::TempDir;

use crate::book::{Book, Role, Section};
use crate::markup::anchor;
use crate::pack::pack;

/// 探すブラウザ。環境変数 `CHROMIUM` があれば、それだけを使う。
const BROWSERS: [&str; 6] = [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
];
/// 要る書体と、その Debian のパッケージ。どれも TrueType である。Noto CJK のような CFF の書体は、Chromium が
/// 数千の小さな書体に分けて埋め込むので、PDF が何倍にもなる。
const FONTS: [(&str, &str); 4] = [
    ("BIZ UDMincho", "fonts-morisawa-bizud-mincho"),
    ("BIZ UDGothic", "fonts-morisawa-bizud-gothic"),
    ("Liberation Sans", "fonts-liberation"),
    ("DejaVu Sans", "fonts-dejavu-core"),
];

/// リンクの行き先の名前と、その (ページ番号, 紙の下端からの高さ)。
pub type Folios = HashMap<String, (usize, f64)>;

/// HTML を PDF にするブラウザ。
pub struct Printer {
    browser: OsString,
    work: TempDir,
}

impl Printer {
    /// ブラウザを探し、書体がそろっていることを、試しに 1 枚組んで確かめる。
    pub fn find() -> Result<Printer> {
        let named = std::env::var_os("CHROMIUM").map(|it| vec![it]);
        let runs = |it: &OsString| {
            Path::new(it).is_file() || Command::new(it).arg("--version").output().is_ok()
        };
        let browser =
            named.unwrap_or_else(|| BROWSERS.map(OsString::from).into()).into_iter().find(runs);
        let browser = browser.context(
            "PDF を作るには Chromium が要るので、パッケージ chromium を入れるか、環境変数 CHROMIUM で場所を指す。",
        )?;
        let printer = Printer { browser, work: tempfile::tempdir()? };
        let sample =
            FONTS.map(|(font, _)| format!(r#"<p style="font-family:'{font}',monospace">A"#));
        let pdf = printer.print(&sample.concat(), "--disable-pdf-tagging")?;
        let pdf = String::from_utf8_lossy(&pdf);
        let missing = FONTS.iter().filter(|(font, _)| !pdf.contains(&font.replace(' ', "")));
        let (fonts, packages): (Vec<_>, Vec<_>) = missing.copied().unzip();
        let (fonts, packages) = (fonts.join("、"), packages.join(" "));
        ensure!(
            fonts.is_empty(),
            "PDF を作るには書体 {fonts} が要るので、パッケージ {packages} を入れる。"
        );
        Ok(printer)
    }

    /// PDF のファイルの中身。
    pub fn write(&self, book: &Book) -> Result<Vec<u8>> {
        eprintln!("PDF を組んでいる。数分かかる。");
        let draft = folios(&self.print(&html(book, &Folios::new()), "--disable-pdf-tagging")?);
        ensure!(!draft.is_empty(), "Chromium の作った PDF から、ページ番号を読めない。");
        let pdf = self.print(&html(book, &draft), "--generate-pdf-document-outline")?;
        ensure!(
            folios(&pdf).iter().all(|(id, at)| draft.get(id).is_some_and(|it| it.0 == at.0)),
            "ページ番号を書いたら、ページが動いた。publish.css の .folio を直す。"
        );
        pack(&pdf).context("Chromium の作った PDF を圧縮できない")
    }

    fn print(&self, html: &str, option: &str) -> Result<Vec<u8>> {
        let [page, pdf, profile] =
            ["book.html", "book.pdf", "profile"].map(|it| self.work.path().join(it));
        std::fs::write(&page, html)?;
        // コンテナーの中や root では、サンドボックスを使えない。読ませるのは、スクリプトのない自分のページだけである。
        let output = Command::new(&self.browser)
            .args([
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
            ])
            .args(["--font-render-hinting=none", "--no-pdf-header-footer", option])
            .arg(format!("--user-data-dir={}", profile.display()))
            .arg(format!("--print-to-pdf={}", pdf.display()))
            .arg(&page)
            .output()
            .context("Chromium を動かせない")?;
        let errors = String::from_utf8_lossy(&output.stderr);
        let bytes = std::fs::read(&pdf)
            .with_context(|| format!("Chromium が PDF を作らなかった。{errors}"))?;
        std::fs::remove_file(pdf)?;
        Ok(bytes)
    }
}

/// 本の全体を並べた 1 枚の HTML。柱は、章ごとに名前をつけた `@page` に書く。
pub fn html(book: &Book, folios: &Folios) -> String {
    let folio = |id: &str| folios.get(id).map_or(0, |it| it.0);
    let contents = book.contents(&|it| {
        let (id, Section { number, title, .. }) = (anchor(&it.name, ""), it);
        let class = if it.role == Role::Part { "to-part" } else { "to-page" };
        format!(
            r##"<a class="{class}" href="#{id}"><b>{number}</b><span>{title}</span><i>{}</i></a>"##,
            folio(&id)
        )
    });
    let bodies = book.linked(&|_, id, paged, words| match paged {
        true => format!(r##"<a href="#{id}">{words}</a><folio {id}>"##),
        false => format!(r##"<a href="#{id}">{words}</a>"##),
    });
    let Book { title, cover, title_page, colophon, css, .. } = book;
    let head = |page: &str, left: &str, right: &str| {
        let [left, right] = [left, right].map(|it| it.replace("&amp;", "&"));
        format!(
            r#"@page {page}:left {{ @top-left {{ content: "{left}" }} }} @page {page}:right {{ @top-right {{ content: "{right}" }} }}"#
        )
    };
    let (mut heads, mut main, mut part) =
        (head("contents", title, "目次"), String::new(), title.clone());
    for (at, (section, body)) in book.sections.iter().zip(bodies).enumerate() {
        if section.depth == 0 {
            part = if section.role == Role::Part { section.name_in_full() } else { title.clone() };
        }
        match section.role {
            Role::Part => main += r#"</section><section class="part">"#,
            Role::Chapter => {
                heads += &head(&format!("p{at}"), &part, &section.name_in_full());
                let name = &section.name;
                main +=
                    &format!(r#"</section><section class="text at-{name}" style="page:p{at}">"#);
            }
            Role::Sequel => {}
        }
        main += &body;
    }
    // この書体には、続く約物の間を詰める機能がない。
    let main = ["。", "、", "：", "」"].iter().fold(with_folios(&main, folios), |html, next| {
        html.replace(&format!("）{next}"), &format!(r#"<span class="tight">）</span>{next}"#))
    });
    format!(
        r#"<!DOCTYPE html><html lang="ja"><meta charset="utf-8"><title>{title}</title><style>{css}{heads}</style>
<div class="cover">{cover}</div>{title_page}<section class="contents"><h1 class="chapter-title">目次</h1>{contents}{main}</section>{colophon}"#
    )
}

/// `<folio 行き先>` を、ページ番号にする。行き先が同じページにあれば、番号の代わりに上下を示す。
fn with_folios(html: &str, folios: &Folios) -> String {
    let mut pieces = html.split("<folio ");
    let (mut html, mut marks) = (pieces.next().unwrap_or_default().to_owned(), String::new());
    for (at, (id, rest)) in pieces.filter_map(|it| it.split_once('>')).enumerate() {
        let own = format!("x-{at}");
        let (digits, words) = match (folios.get(id), folios.get(&own)) {
            (Some(to), Some(from)) if to.0 == from.0 => {
                (2, format!("<b>{}記</b>", if to.1 < from.1 { '下' } else { '上' }))
            }
            (to, _) => {
                let number = to.map_or(0, |it| it.0).to_string();
                (number.len(), format!("<i>{number}</i>"))
            }
        };
        let (passed, rest) = rest.split_at(place_of_folio(rest));
        html += passed;
        // 括弧の中の番号には、括弧を重ねない。
        let is_aside = html.rmatches(['（', '）']).next() == Some("（");
        let class = format!("folio d{digits}{}", if is_aside { " bare" } else { "" });
        html += &format!(r#"<span class="{class}" id="{own}">{words}</span>{rest}"#);
        // Chromium が位置を書き出すのは、リンクされている要素だけである。
        marks += &format!(r##"<a href="#{own}"></a>"##);
    }
    format!("{html}<div hidden>{marks}</div>")
}

/// リンクに続く `rest` の中の、番号を置く位置。題を囲むかぎ括弧の外か、すぐあとの補足の括弧の中に置く。
fn place_of_folio(rest: &str) -> usize {
    let aside =
        rest.split('<').next().filter(|it| it.starts_with('（')).and_then(|it| it.find('）'));
    aside.unwrap_or(rest.len() - rest.trim_start_matches('」').len())
}

/// Chromium の書いた PDF から、行き先のページ番号を読む。
///
/// Chromium は、辞書を圧縮せずに書く。ページは `7 0 obj` と `<</Type /Page` で始まってページの順に並び、行き先は
/// `/名前 [7 0 R /XYZ 横 縦 0]` の形をしている。
pub fn folios(pdf: &[u8]) -> Folios {
    let pdf = String::from_utf8_lossy(pdf);
    let before = |mark| {
        pdf.match_indices(mark)
            .map(|(at, _)| pdf[..at].rsplit(['\n', '<']).next().unwrap_or_default())
    };
    let pages: HashMap<&str, usize> = before(" 0 obj\n<</Type /Page\n").zip(1..).collect();
    let folio = |(line, place): (&str, &str)| {
        let height = place.split(' ').nth(2)?.parse().ok()?;
        let (name, object) = line.strip_prefix('/')?.split_once(" [")?;
        name.starts_with('x').then_some((name.to_owned(), (*pages.get(object)?, height)))
    };
    before(" 0 R /XYZ").zip(pdf.split(" 0 R /XYZ").skip(1)).filter_map(folio).collect()
}
