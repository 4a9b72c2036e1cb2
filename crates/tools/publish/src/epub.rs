//! 本を EPUB 3 にする。

use std::io::{Cursor, Write as _};
use std::time::SystemTime;

use anyhow::Result;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::book::{AUTHORS, Book, Link, Role};
use crate::cover::VERSION;

/// この本の識別子。改訂しても変えないので、リーダーは同じ本の更新として扱う。
const IDENTIFIER: &str = "urn:uuid:184a738e-5d0f-4199-b857-061e2a741364";
const XML: &str = r#"<?xml version="1.0" encoding="UTF-8"?>"#;
/// リーダーが最初に読むファイル。書誌のある場所を示す。
const CONTAINER: &str = "<container version=\"1.0\" \
    xmlns=\"urn:oasis:names:tc:opendocument:xmlns:container\"><rootfiles>\
    <rootfile full-path=\"book/package.opf\" media-type=\"application/oebps-package+xml\"/>\
    </rootfiles></container>";

/// 1 つの XHTML のファイル。
struct Page<'a> {
    /// 拡張子を除いたファイルの名前
    name: &'a str,
    title: String,
    body: String,
}

/// EPUB のファイルの中身。
pub(crate) fn write(book: &Book) -> Result<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    // 先頭の mimetype は、圧縮しないと決められている。
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    zip.start_file("mimetype", stored)?;
    zip.write_all(b"application/epub+zip")?;
    let deflated = stored.compression_method(CompressionMethod::Deflated);
    for (name, content) in files(book) {
        zip.start_file(name, deflated)?;
        zip.write_all(content.as_bytes())?;
    }
    Ok(zip.finish()?.into_inner())
}

/// コンテナーに入れるファイルの、(パス, 中身)。
pub(crate) fn files(book: &Book) -> Vec<(String, String)> {
    let pages = pages(book);
    // 紙のための規則は、リーダーの検査が読めない書き方を含む。
    // スタイルシートのうち、`@media print` より前だけを入れる。
    let css = book.css.split("@media print").next().unwrap_or_default();
    let mut files = vec![
        ("META-INF/container.xml".to_owned(), format!("{XML}{CONTAINER}")),
        ("book/package.opf".to_owned(), package(book, &pages)),
        ("book/cover.svg".to_owned(), format!("{XML}{}", book.cover)),
        ("book/style.css".to_owned(), css.to_owned()),
    ];
    for Page { name, title, body } in pages {
        let page = format!(
            "{XML}<!DOCTYPE html>\n\
             <html xmlns=\"http://www.w3.org/1999/xhtml\" \
             xmlns:epub=\"http://www.idpf.org/2007/ops\" lang=\"ja\" xml:lang=\"ja\">\n\
             <head><title>{title}</title>\
             <link rel=\"stylesheet\" type=\"text/css\" href=\"style.css\"/></head>\
             <body>{body}</body></html>"
        );
        files.push((format!("book/{name}.xhtml"), page));
    }
    files
}

/// 表紙から奥付までを、読む順に並べる。
fn pages(book: &Book) -> Vec<Page<'_>> {
    let contents =
        book.contents(&|it| format!(r#"<a href="{}.xhtml">{}</a>"#, it.name, it.name_in_full()));
    let nav = format!(
        "<nav epub:type=\"toc\" role=\"doc-toc\" class=\"contents\">\
         <h1 class=\"chapter-title\">目次</h1>{contents}</nav>"
    );
    let cover = format!(r#"<div class="cover"><img src="cover.svg" alt="{}"/></div>"#, book.title);
    let page = |name, title: &str, body| Page { name, title: title.to_owned(), body };
    let mut pages = vec![
        page("cover", "表紙", cover),
        page("title", "扉", book.title_page.clone()),
        page("nav", "目次", nav),
    ];

    // ページ番号がないので、リンクには何も添えない。
    let bodies = book.linked(&|Link { section, id, words, .. }| {
        format!(r#"<a href="{}.xhtml#{id}">{words}</a>"#, section.name)
    });
    // `linked` は、節と同じ順に本文を返す。
    for (section, body) in book.sections.iter().zip(bodies) {
        let class = if section.role == Role::Part { "part" } else { "text" };
        let body = format!(r#"<section class="{class} at-{}">{body}</section>"#, section.name);
        pages.push(page(&section.name, &section.name_in_full(), body));
    }
    pages.push(page("colophon", "奥付", book.colophon.clone()));
    pages
}

/// 書誌と、ファイルの一覧と、読む順序。
fn package(book: &Book, pages: &[Page]) -> String {
    let mut manifest = String::new();
    let mut spine = String::new();
    for Page { name, body, .. } in pages {
        // 目次のページと、SVG を埋め込んだページは、そう宣言すると決められている。
        let properties = match *name {
            "nav" => r#" properties="nav""#,
            _ if body.contains("<svg") => r#" properties="svg""#,
            _ => "",
        };
        manifest += &format!(
            "<item id=\"p-{name}\" href=\"{name}.xhtml\" \
             media-type=\"application/xhtml+xml\"{properties}/>"
        );
        spine += &format!(r#"<itemref idref="p-{name}"/>"#);
    }
    let metadata = metadata(book);
    format!(
        "{XML}\n\
         <package xmlns=\"http://www.idpf.org/2007/opf\" version=\"3.0\" unique-identifier=\"id\" \
         xml:lang=\"ja\">\n\
         {metadata}\n\
         <manifest><item id=\"cover\" href=\"cover.svg\" media-type=\"image/svg+xml\" \
         properties=\"cover-image\"/>\n\
         <item id=\"style\" href=\"style.css\" media-type=\"text/css\"/>{manifest}</manifest>\n\
         <spine page-progression-direction=\"ltr\">{spine}</spine>\n\
         </package>"
    )
}

/// 書誌。
fn metadata(Book { title, description, .. }: &Book) -> String {
    let modified = humantime::format_rfc3339_seconds(SystemTime::now());
    format!(
        "<metadata xmlns:dc=\"http://purl.org/dc/elements/1.1/\">\n\
         <dc:identifier id=\"id\">{IDENTIFIER}</dc:identifier><dc:title>{title}</dc:title>\
         <dc:language>ja</dc:language>\n\
         <dc:creator>{AUTHORS}</dc:creator><dc:description>{description}</dc:description>\
         <dc:rights>MIT OR Apache-2.0</dc:rights>\n\
         <meta property=\"dcterms:modified\">{modified}</meta>\
         <meta property=\"schema:version\">{VERSION}</meta>\
         <meta name=\"cover\" content=\"cover\"/>\n\
         </metadata>"
    )
}
