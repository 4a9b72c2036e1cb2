//! 図と表の番号。本のどこに何が置かれたかを、先に全ページから集める。

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail};
use mdbook_preprocessor::book::Chapter;
use snapshot_format::{ContentKind, Provenance};

use crate::library::{Item, Library};
use crate::preprocess::directives::{self, Directive};
use crate::system::paths::slashed;

/// 章にもリファレンスにも入らないページの原稿と、図や表の番号の代わりに書く名前。
const UNNUMBERED: [(&str, &str); 2] = [("index.md", "表紙"), ("conclusion.md", "結び")];
/// 番号のない章の、[`Page::number`]。
const NO_NUMBER: &str = "0";
/// ページのデモの、番号を引く名前。デモは 2 つの筋書きを載せるので、筋書きの名前では引かない。
pub(super) const DEMO: &str = "demo";
/// プレイグラウンドのパズルの id と、局面のアドレスの前に置く文字列。
pub(crate) const PLAY_ANCHOR: &str = "play=";

/// 1 つのページ。
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Page {
    /// メッセージに使う原稿の場所(例: `book/lease.md`)
    pub source: String,
    /// 原稿のディレクトリからのパス。リンクを作るのに使う
    pub path: PathBuf,
    /// 省かれた章の名前になる、ファイルの名前。章の続きのページでは、`_` の前まで
    pub stem: String,
    /// 章の番号(例: `4`)。番号のない章では 0
    pub number: String,
}

impl Page {
    /// mdBook の章から作る。原稿のない章では `None`。
    #[must_use]
    pub(crate) fn of(chapter: &Chapter, src: &Path) -> Option<Page> {
        let path = chapter.path.clone()?;
        let written = chapter.source_path.as_ref()?;
        let number = chapter.number.as_ref().map_or(NO_NUMBER.to_owned(), ToString::to_string);
        let name = written.file_stem()?.to_string_lossy();
        Some(Page {
            source: slashed(&src.join(written)),
            // 長い章は、`章_続き.md` の形で、ページを分けてよい。
            stem: name.split('_').next()?.to_owned(),
            number: number.trim_end_matches('.').to_owned(),
            path,
        })
    }

    /// 番号のある章のページか。
    #[must_use]
    pub(crate) fn is_numbered(&self) -> bool {
        self.number != NO_NUMBER
    }

    /// 章を省いた名前を補う。
    #[must_use]
    pub(crate) fn key(&self, name: &str) -> String {
        if name.contains("::") { name.to_owned() } else { format!("{}::{name}", self.stem) }
    }
}

/// 図や表の置かれた場所。
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    /// 置いたページの原稿
    pub source: String,
    /// 置いたページのパス
    pub path: PathBuf,
    /// 筋書きの章のページに置いたか
    pub at_home: bool,
    /// 図や表の id。本の中で重ならない
    pub id: String,
    /// 「図 4-1」
    pub label: String,
    /// キャプションに添える出どころ
    pub provenance: Provenance,
    /// キャプションに添える、テストのコマンド
    pub commands: Vec<String>,
}

/// すべての図と表の場所。
///
/// 図は、その章のページのほかに、導入のような別のページにも置ける。指す先は、章のページを選ぶ。
#[derive(Debug, Default)]
pub(crate) struct Places {
    /// `章::名前` ごとの、置かれた場所
    by_key: BTreeMap<String, Vec<Place>>,
    /// (図、表、演習のどれか, 章の番号) ごとの、これまでに置いた数
    counts: BTreeMap<(&'static str, String), usize>,
    /// 演習の `章/名前` から引く、「演習 2-1」のような番号
    pub(super) exercises: BTreeMap<String, String>,
}

impl Places {
    /// ページの並びから集める。
    ///
    /// # Errors
    /// 同じ図や表が、その章の中か外に 2 つあるとき。知らない名前があるとき。
    pub(crate) fn collect(pages: &[(Page, String)], library: &Library) -> Result<Places> {
        let mut places = Places::default();
        for (page, markdown) in pages {
            places.add_page(page, markdown, library).with_context(|| page.source.clone())?;
        }
        Ok(places)
    }

    /// `page` に置かれた図、表、演習に、出てくる順で番号をつける。
    fn add_page(&mut self, page: &Page, markdown: &str, library: &Library) -> Result<()> {
        for found in directives::scan(markdown)? {
            let item = |name, kind| library.get(&page.key(name), kind);
            match found.directive {
                Directive::Timeline { name, .. } => {
                    self.add_item(page, item(name, ContentKind::Timeline)?)?
                }
                Directive::Table { name, .. } => {
                    self.add_item(page, item(name, ContentKind::Table)?)?
                }
                Directive::Drawing { name, .. } => {
                    self.add_item(page, item(name, ContentKind::Drawing)?)?
                }
                Directive::Diagram { name, .. } => {
                    self.add_item(page, library.diagram(&page.key(name))?)?;
                }
                Directive::Demo { off, on, .. } => {
                    let sides =
                        [item(off, ContentKind::Timeline)?, item(on, ContentKind::Timeline)?];
                    let id = format!("demo-{}", page.stem);
                    self.add(page, "図", page.key(DEMO), id, &sides)?;
                }
                Directive::Slider { id } => {
                    // 出どころとコマンドは、`sliders::figure` が、固定されたものに替える。
                    let name = slider_name(id);
                    self.add(page, "図", page.key(&name), name, &[])?;
                }
                Directive::Exercise { key } => self.add_exercise(page, key),
                _ => {}
            }
        }
        Ok(())
    }

    /// `item` の種類に応じて、図か表の番号をつける。
    fn add_item(&mut self, page: &Page, item: &Item) -> Result<()> {
        let noun = if item.entry.kind == ContentKind::Table { "表" } else { "図" };
        self.add(page, noun, item.key(), item.id(), &[item])
    }

    /// 演習 `key` に、章の中での次の番号をつける。
    fn add_exercise(&mut self, page: &Page, key: &str) {
        // 演習は章のものなので、続きのページ(8.6)に置いても、章の番号(8)で数える。
        let chapter = page.number.split('.').next().unwrap_or_default();
        let count = self.counts.entry(("演習", chapter.to_owned())).or_default();
        *count += 1;
        self.exercises.insert(key.to_owned(), format!("演習 {chapter}-{count}"));
    }

    /// `page` に置いた図や表に、次の番号をつけて覚える。`noun` は「図」か「表」である。
    fn add(
        &mut self,
        page: &Page,
        noun: &'static str,
        key: String,
        id: String,
        items: &[&Item],
    ) -> Result<()> {
        let label = self.next_label(page, noun);
        let at_home = key.starts_with(&format!("{}::", page.stem));
        let known = self.by_key.entry(key.clone()).or_default();
        // 章のページと、ほかの 1 つのページまで。同じ側に 2 つあれば、読者はどちらを指すか迷う。
        if let Some(first) = known.iter().find(|place| place.at_home == at_home) {
            bail!(
                "{noun} {key} が {} と {} の 2 か所にある。\
                 片方を消して {{{{#ref {key}}}}} で指す。",
                first.source,
                page.source
            );
        }
        // 印刷用のページは全ページをつなぐので、ほかの章に置いたものは id を変える。
        let id = if at_home { id } else { format!("{id}-{}", page.stem) };
        known.push(Place {
            source: page.source.clone(),
            path: page.path.clone(),
            at_home,
            id,
            label,
            provenance: items.last().map_or(Provenance::Model, |it| it.entry.provenance),
            commands: items.iter().filter_map(|item| item.command()).collect(),
        });
        Ok(())
    }

    /// 章のページに置かれた場所。そこになければ、ほかのページの場所。
    #[must_use]
    pub(crate) fn home(&self, key: &str) -> Option<&Place> {
        let known = self.by_key.get(key)?;
        known.iter().find(|place| place.at_home).or(known.first())
    }

    /// `page` に置く次の図か表の、「図 4-1」のような呼び名。
    ///
    /// 表紙と「おわりに」は、番号を使わない。章より後ろにあるほかのページは、まとめて A で数える。
    fn next_label(&mut self, page: &Page, noun: &'static str) -> String {
        if let Some((_, name)) = UNNUMBERED.iter().find(|(path, _)| page.path == Path::new(path)) {
            return format!("{name}の{noun}");
        }
        // ページは本の順に来るので、番号のある章をもう数えていれば、ここは章より後ろである。
        let is_at_back =
            !page.is_numbered() && self.counts.keys().any(|(_, number)| number != NO_NUMBER);
        let number = if is_at_back { "A" } else { &page.number };
        let count = self.counts.entry((noun, number.to_owned())).or_default();
        *count += 1;
        format!("{noun} {number}-{count}")
    }

    /// `page` に置かれた場所。そこになければ、章のページ、ほかのページの順に選ぶ。
    ///
    /// # Errors
    /// 本のどこにも置かれていないとき。
    pub(crate) fn get(&self, key: &str, page: &Page, library: &Library) -> Result<&Place> {
        let known = self.by_key.get(key).map_or(&[][..], Vec::as_slice);
        let here = known.iter().find(|place| place.path == page.path);
        if let Some(place) = here.or(self.home(key)) {
            return Ok(place);
        }
        let word = library.find(key)?.directive();
        bail!(
            "{key} は本のどこにも置かれていない。\
             どこかに {{{{#{word} {key} キャプション}}}} を書く。"
        )
    }
}

impl Place {
    /// `from` のページからこの図や表を指す Markdown のリンク。
    #[must_use]
    pub(crate) fn link_from(&self, from: &Page) -> String {
        format!("[{}]({})", self.label, self.address_from(from))
    }

    /// `from` のページから見た、この図や表のアドレス。
    #[must_use]
    pub(crate) fn address_from(&self, from: &Page) -> String {
        if self.path == from.path {
            return format!("#{}", self.id);
        }
        format!("{}#{}", relative(&from.path, &self.path), self.id)
    }
}

/// つまみで動かす図 `id` の、番号を引く名前。
pub(super) fn slider_name(id: &str) -> String {
    format!("slider-{id}")
}

/// ページ `from` から `to` へのパス。どちらも、本のルートからのパスで渡す。
pub(super) fn relative(from: &Path, to: &Path) -> String {
    // `from` のあるディレクトリの深さだけ上がれば、本のルートに着く。
    let depth = from.components().skip(1).count();
    "../".repeat(depth) + &slashed(to)
}

#[cfg(test)]
impl Page {
    /// 原稿が `book/{name}.md` で、章の番号が `number` のページ。
    pub(super) fn sample(name: &str, number: &str) -> Page {
        Page {
            source: format!("book/{name}.md"),
            path: format!("{name}.md").into(),
            stem: name.to_owned(),
            number: number.to_owned(),
        }
    }
}

#[cfg(test)]
impl Place {
    /// フェンシングの章に置いた、モデルの図か表。
    pub(super) fn sample(id: &str, label: &str) -> Place {
        let Page { source, path, .. } = Page::sample("fencing", "4");
        Place {
            source,
            path,
            at_home: true,
            id: id.to_owned(),
            label: label.to_owned(),
            provenance: Provenance::Model,
            commands: Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pages_after_the_chapters_do_not_continue_the_count_of_the_introduction() {
        let mut places = Places::default();
        let pages =
            [("a", "0"), ("a", "0"), ("a", "1"), ("conclusion", "0"), ("a", "0"), ("a", "0")];
        let labels =
            pages.map(|(name, number)| places.next_label(&Page::sample(name, number), "図"));
        assert_eq!(labels, ["図 0-1", "図 0-2", "図 1-1", "結びの図", "図 A-1", "図 A-2"]);
    }

    #[test]
    fn paths_across_folders() {
        assert_eq!(relative(Path::new("a.md"), Path::new("b.md")), "b.md");
        assert_eq!(relative(Path::new("x/a.md"), Path::new("b.md")), "../b.md");
        assert_eq!(relative(Path::new("a.md"), Path::new("x/b.md")), "x/b.md");
    }
}
