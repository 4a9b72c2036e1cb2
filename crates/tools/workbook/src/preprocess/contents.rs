//! `SUMMARY.md` から作る道案内。
//! 目次、題の上に出す部と章の番号、部の前書き、表紙に並べる部の案内がある。
//!
//! mdBook の目次は部ごとに入れ子になっておらず、スクリプトなしでは折り畳めない。そこで前処理が
//! 目次を作り、[`FILE`] に置く。どこを開いておくかは、テンプレートがページごとに決める。
//!
//! Handlebars は `{{…}}` のたびに先頭から行を数えるので、
//! ページごとに条件を並べると、読む時間がページ数の 2 乗で増える。
//! そのため、短いテンプレートの後ろに、目次の中身を 1 つの JSON として置く。

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use mdbook_preprocessor::book::{Book, BookItem};
use serde_json::{Value, json};

use crate::html::typography::{breakable, escape};
use crate::preprocess::numbering::relative;
use crate::system::files;
use crate::system::paths::slashed;

/// 目次の置き場所。mdBook がテンプレートの部品 `header` として読む。
/// ビルドのたびに作るので、Git では管理しない。
pub(super) const FILE: &str = "theme/header.hbs";
const TEMPLATE: &str = include_str!("contents.hbs");

/// 部の前書きの置き場所。原稿のディレクトリの下にあり、部の先頭の章と同じ名前のファイルに書く。
const OPENINGS: &str = "parts";

/// ページ `path` から始まる部の前書き。`src` は原稿のディレクトリである。
///
/// 部の先頭でないページにはファイルがないので、`None` になる。
pub(super) fn opening(src: &Path, path: &Path) -> Result<Option<String>> {
    files::read_if_present(&src.join(OPENINGS).join(path))
}

/// 「第 n 部」の外にあるページから、番号を外す。
/// mdBook は、最初の部より後ろの箇条書きを、すべて章として数える。
pub(super) fn unnumber(book: &mut Book) {
    // 部の題と区切り線が、そこから後ろの章に番号をつけるかを決める。
    let mut is_numbered = true;
    for item in &mut book.items {
        match item {
            BookItem::PartTitle(title) => is_numbered = !Part::named(title).number.is_empty(),
            BookItem::Separator => is_numbered = false,
            BookItem::Chapter(chapter) if !is_numbered => {
                chapter.number = None;
                for page in &mut chapter.sub_items {
                    if let BookItem::Chapter(page) = page {
                        page.number = None;
                    }
                }
            }
            BookItem::Chapter(_) => {}
        }
    }
}

/// 本の構成。
#[derive(Default)]
pub(super) struct Contents {
    /// 最初の部より前のページ
    front: Vec<Entry>,
    parts: Vec<Part>,
}

/// 1 つの部か、リファレンス。区切り線の後ろは、題のない部になる。
struct Part {
    /// 「第 I 部」。リファレンスでは空
    number: String,
    title: String,
    chapters: Vec<Entry>,
}

/// 目次の 1 行。
struct Entry {
    /// 「8」や「8.1」。番号のないページでは空
    number: String,
    title: String,
    path: PathBuf,
    /// 続きのページ
    pages: Vec<Entry>,
}

impl Contents {
    /// mdBook の読んだ `SUMMARY.md` から作る。
    #[must_use]
    pub(super) fn of(book: &Book) -> Contents {
        let mut contents = Contents::default();
        for item in &book.items {
            match (item, contents.parts.last_mut()) {
                (BookItem::PartTitle(title), _) => contents.parts.push(Part::named(title)),
                (BookItem::Separator, _) => contents.parts.push(Part::named("")),
                (_, Some(part)) => part.chapters.extend(Entry::of(item)),
                (_, None) => contents.front.extend(Entry::of(item)),
            }
        }
        contents
    }

    /// 目次を `root` の下の [`FILE`] に置く。
    ///
    /// # Errors
    /// 書けないとき。
    pub(super) fn write(&self, root: &Path) -> Result<()> {
        // 最初の部より前のページは、題のない部として先頭に置く。
        let mut parts = vec![part_value("", &self.front)];
        parts.extend(self.parts.iter().map(|part| part_value(&part.title_html(), &part.chapters)));
        let parts = Value::from(parts).to_string();
        // テンプレートを部品 `part` として定義し、部ごとに呼ぶ。
        let definition = ["{{#*inline \"part\"}}", TEMPLATE, "{{/inline}}"].concat();
        let calls = ["{{#each ", &parts, "}}{{> part}}{{/each}}"].concat();
        files::replace(&root.join(FILE), &(definition + &calls))
    }

    /// ページ `path` の題の上に置く、部と章の番号。どの部にも入らないページでは空。
    ///
    /// 部の前書き `opening` があれば、部の題と章の番号の間に置く。
    #[must_use]
    pub(super) fn locator(&self, path: &Path, opening: Option<&str>) -> String {
        for part in self.parts.iter().filter(|part| !part.title.is_empty()) {
            if let Some(chapter) = part.chapters.iter().find_map(|it| it.position(path)) {
                return locator_html(part, &chapter, opening);
            }
        }
        String::new()
    }

    /// ページ `path` のある (部の題, 章の番号と題)。どの部にも入らないページでは `None`。
    #[must_use]
    pub(super) fn whereabouts(&self, path: &Path) -> Option<(String, String)> {
        let holds = |chapter: &&Entry| chapter.with_pages().iter().any(|page| page.path == path);
        self.parts.iter().find_map(|part| {
            let Entry { number, title, .. } = part.chapters.iter().find(holds)?;
            // 副題は、一覧には長すぎる。
            let title = escape(title.split(": ").next().unwrap_or_default());
            let chapter =
                if number.is_empty() { title } else { format!("第 {number} 章 {title}") };
            Some((part.title_html(), chapter))
        })
    }

    /// 章 `first` から始まる部の案内。
    /// 部の題、その部が答える問い、章へのリンクを、ページ `from` に置く。
    ///
    /// # Errors
    /// その章から始まる部がないとき。
    pub(super) fn guide(&self, first: &str, question: &str, from: &Path) -> Result<String> {
        let path = PathBuf::from(format!("{first}.md"));
        let starts = |part: &&Part| part.chapters.first().is_some_and(|it| it.path == path);
        let part = self.parts.iter().find(starts).with_context(|| {
            format!("{first} から始まる部はない。SUMMARY.md で部の先頭にある章の名前を書く。")
        })?;
        let item = |chapter: &Entry| {
            let href = relative(from, &chapter.path);
            format!(r#"<li><a href="{href}">{}</a></li>"#, chapter.title_html())
        };
        let chapters: String = part.chapters.iter().map(item).collect();
        let href = relative(from, &path);
        let title = part.title_html();
        let question = breakable(question);
        Ok(format!(
            "<div class=\"part\" data-unsearched><p class=\"part-title\">\
             <a href=\"{href}\">{title}</a></p><p class=\"part-question\">{question}</p>\
             <ol>{chapters}</ol></div>"
        ))
    }
}

impl Part {
    /// 「第 I 部 ロックを作る」を、番号と題に分ける。
    fn named(name: &str) -> Part {
        let (number, title) = match name.split_once("部 ") {
            Some((number, title)) => (format!("{number}部"), title),
            None => (String::new(), name),
        };
        Part { number, title: title.to_owned(), chapters: Vec::new() }
    }

    /// 部の番号と題の HTML。題のない部では空。
    fn title_html(&self) -> String {
        if self.title.is_empty() {
            return String::new();
        }
        numbered(&self.number, &self.title)
    }
}

impl Entry {
    /// 原稿のある章でなければ `None`。
    fn of(item: &BookItem) -> Option<Entry> {
        let BookItem::Chapter(chapter) = item else { return None };
        let number = chapter.number.as_ref().map(ToString::to_string).unwrap_or_default();
        Some(Entry {
            number: number.trim_end_matches('.').to_owned(),
            title: chapter.name.clone(),
            path: chapter.path.clone()?,
            pages: chapter.sub_items.iter().filter_map(Entry::of).collect(),
        })
    }

    /// この行と、その下のすべてのページ。
    fn with_pages(&self) -> Vec<&Entry> {
        [self].into_iter().chain(self.pages.iter().flat_map(Entry::with_pages)).collect()
    }

    /// ページの番号と題の HTML。
    fn title_html(&self) -> String {
        numbered(&self.number, &self.title)
    }

    /// この章の中での、ページ `path` の位置。続きのページには、章の先頭へのリンクを添える。
    ///
    /// 部の題に続けて置く HTML を返す。この章のページでなければ `None`。
    fn position(&self, path: &Path) -> Option<String> {
        let page = self.with_pages().into_iter().find(|page| page.path == path)?;
        // 番号のない章では、部の題に何も続けない。
        if self.number.is_empty() {
            return Some(String::new());
        }
        let chapter = format!("第 {} 章", self.number);
        if page.path == self.path {
            return Some(format!(" <b>{chapter}</b>"));
        }
        let href = relative(path, &self.path);
        let chapter = numbered(&chapter, &self.title);
        Some(format!(r#" <a href="{href}">{chapter}</a> <b>{}</b>"#, page.number))
    }

    /// テンプレートに渡す値。
    fn listing(&self) -> Value {
        json!({
            "path": self.path,
            "href": slashed(&self.path.with_extension("html")),
            "number": self.number,
            "words": self.title_html(),
            "pages": self.pages.iter().map(Entry::listing).collect::<Value>(),
            "holds": paths(self.with_pages()),
        })
    }
}

/// 部の題 `part` と章の番号 `chapter` を、題の上に置く形にする。どちらも、もう HTML になっている。
fn locator_html(part: &Part, chapter: &str, opening: Option<&str>) -> String {
    let title = part.title_html();
    // スタイルシートは、`data-part` を見て、部の中で図の向きをそろえる。
    let number = escape(&part.number);
    let tag = format!(r#"<p class="locator" data-part="{number}" data-unsearched>"#);
    match opening {
        None => format!("{tag}<span>{title}</span>{chapter}</p>\n\n"),
        Some(opening) => format!(
            "<div class=\"opening\" role=\"group\" aria-label=\"{number}\" data-unsearched>\
             <p class=\"opening-title\">{title}</p>\n\n\
             {opening}\n\n</div>\n\n{tag}{chapter}</p>\n\n"
        ),
    }
}

/// テンプレートに渡す、1 つの部の値。
fn part_value(title: &str, chapters: &[Entry]) -> Value {
    json!({
        "title": title,
        "chapters": chapters.iter().map(Entry::listing).collect::<Value>(),
        "holds": paths(chapters.iter().flat_map(Entry::with_pages)),
    })
}

/// 原稿のパスの集合。テンプレートは、表示するページがこの中にあるかを `lookup` で調べる。
fn paths<'a>(pages: impl IntoIterator<Item = &'a Entry>) -> Value {
    pages.into_iter().map(|page| (page.path.to_string_lossy(), true)).collect()
}

/// 番号と題の HTML。
fn numbered(number: &str, title: &str) -> String {
    let title = breakable(title);
    match number {
        "" => format!("<span>{title}</span>"),
        _ => format!(r#"<span class="no">{}</span> <span>{title}</span>"#, escape(number)),
    }
}

#[cfg(test)]
mod tests {
    use mdbook_preprocessor::book::{Chapter, SectionNumber};

    use super::*;

    fn chapter(name: &str, path: &str, number: &[u32], sub_items: Vec<BookItem>) -> BookItem {
        let mut chapter = Chapter::new(name, String::new(), path, Vec::new());
        if !number.is_empty() {
            chapter.number = Some(SectionNumber::new(number));
        }
        chapter.sub_items = sub_items;
        BookItem::Chapter(chapter)
    }

    /// 表紙と、2 つの章のある部と、リファレンスからなる本。
    fn contents() -> Contents {
        Contents::of(&Book::new_with_items(vec![
            chapter("表紙", "index.md", &[], vec![]),
            BookItem::PartTitle("第 I 部 内部 構造".into()),
            chapter("甲", "a.md", &[1], vec![chapter("続き", "a_b.md", &[1, 1], vec![])]),
            chapter("<乙>", "c.md", &[2], vec![]),
            BookItem::PartTitle("リファレンス".into()),
            chapter("用語集", "glossary.md", &[], vec![]),
        ]))
    }

    /// `html` の文字を、タグの切れ目に `|` を挟んでつないだもの。
    fn words(html: &str) -> String {
        crate::html::rendered::read(html).texts.join("|")
    }

    #[test]
    fn the_locator_names_the_part_and_the_number_of_a_page() {
        let of = |path: &str| contents().locator(Path::new(path), None);
        assert_eq!(of("index.md"), "");
        assert_eq!(words(&of("c.md")), "第 I 部|内部 構造|第 2 章");
        assert_eq!(words(&of("a_b.md")), "第 I 部|内部 構造|第 1 章|甲|1.1");
        assert!(of("a_b.md").contains(r#"<a href="a.md">"#));
        assert_eq!(words(&of("glossary.md")), "リファレンス");
    }

    #[test]
    fn an_opening_stands_between_the_part_and_its_first_chapter() {
        let html = contents().locator(Path::new("a.md"), Some("前書き。"));
        assert_eq!(words(&html).replace('\n', ""), "第 I 部|内部 構造|前書き。|第 1 章");
    }

    #[test]
    fn a_guide_lists_the_chapters_of_the_part_that_starts_at_the_given_one() {
        let of = |first: &str| contents().guide(first, "なぜか", Path::new("index.md"));
        assert_eq!(words(&of("a").unwrap()), "第 I 部|内部 構造|なぜか|1|甲|2|<乙>");
        let told = "c から始まる部はない。SUMMARY.md で部の先頭にある章の名前を書く。";
        assert_eq!(of("c").unwrap_err().to_string(), told);
    }
}
