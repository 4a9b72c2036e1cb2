//! 章のテストが固定した図と表を、`章::名前` で引く。本に載る実行結果は、すべてここを通る。
//! 手で描いた概念図も、同じ名前で引く。

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use anyhow::{Context as _, Result, anyhow, bail};
use chart::{Drawing, Table, Timeline};
use snapshot_format::{CHAPTERS, Content, ContentKind, Entry, Pinned, Provenance};

use crate::diagram;
use crate::system::files;
use crate::system::suggest::{near, no_such};

/// 1 つの図か表。中身は、初めて使うときに読む。
#[derive(Debug)]
pub struct Item {
    /// 固定した章の名前
    pub chapter: String,
    /// 名前、種類、出どころ、固定したテスト
    pub entry: Entry,
    origin: Origin,
    content: OnceLock<Content>,
}

/// 中身を読むところ。
#[derive(Debug)]
enum Origin {
    /// 章のスナップショット
    Pinned(Pinned),
    /// 手で描いた概念図のファイル
    Svg(PathBuf),
}

impl Item {
    fn new(chapter: String, entry: Entry, origin: Origin) -> Item {
        Item { chapter, entry, origin, content: OnceLock::new() }
    }

    /// `章::名前`。
    #[must_use]
    pub fn key(&self) -> String {
        format!("{}::{}", self.chapter, self.entry.name)
    }

    /// ページに置くときの HTML の id。
    #[must_use]
    pub fn id(&self) -> String {
        let prefix = if self.entry.kind == ContentKind::Table { "tbl" } else { "fig" };
        format!("{prefix}-{}-{}", self.chapter, self.entry.name)
    }

    /// この図や表を実行して、端末に表示するコマンド。概念図にはない。
    #[must_use]
    pub fn command(&self) -> Option<String> {
        let test =
            self.entry.test.as_ref().filter(|_| self.entry.provenance != Provenance::Concept)?;
        Some(test_command(&self.chapter, test))
    }

    /// 原稿に置くときの書き方の名前。`{{#timeline …}}` なら `timeline` である。
    #[must_use]
    pub fn directive(&self) -> &'static str {
        match self.entry.kind {
            ContentKind::Timeline => "timeline",
            ContentKind::Table => "table",
            ContentKind::Drawing if self.is_diagram() => "diagram",
            ContentKind::Drawing => "drawing",
        }
    }

    /// 概念図として検査し、`{{#diagram}}` で置く絵か。
    ///
    /// 実行の結果を概念図の部品で描いた絵は、出どころからは分からないので、
    /// SVG の書き出しで見分ける。そのままページに置ける絵は `<svg class` で始まり、
    /// [`diagram::prepare`] に通す絵は `<svg viewBox` で始まる。
    fn is_diagram(&self) -> bool {
        // 手で描いたファイルは、どれも概念図である。
        let Origin::Pinned(pinned) = &self.origin else { return true };
        // 読めないときは、出どころだけで決める。エラーは、中身を使うときに `read` が返す。
        let content = pinned.content();
        self.entry.provenance == Provenance::Concept
            || matches!(content, Ok(Content::Drawing(it)) if it.svg.starts_with("<svg viewBox"))
    }

    /// 固定された中身。
    ///
    /// # Errors
    /// スナップショットが壊れているとき。概念図が検査を通らないとき。
    pub fn content(&self) -> Result<&Content> {
        if let Some(content) = self.content.get() {
            return Ok(content);
        }
        let content = self.read()?;
        Ok(self.content.get_or_init(|| content))
    }

    /// 中身を読む。概念図は、どこから読んだものも検査に通す。
    fn read(&self) -> Result<Content> {
        let pinned = match &self.origin {
            Origin::Pinned(pinned) => pinned,
            Origin::Svg(path) => return read_svg(path, diagram_file(&self.key())),
        };
        let content = pinned.content().map_err(|error| broken(&self.chapter, error))?;
        match content {
            Content::Drawing(source) if self.is_diagram() => {
                diagram::prepare(source).map(Content::Drawing).context(self.key())
            }
            _ => Ok(content),
        }
    }

    /// 時系列としての中身。
    ///
    /// # Errors
    /// 時系列でないとき。中身を読めないとき。
    pub fn timeline(&self) -> Result<&Timeline> {
        let Content::Timeline(timeline) = self.content()? else {
            bail!(self.wrong_kind(ContentKind::Timeline))
        };
        Ok(timeline)
    }

    /// 表としての中身。
    ///
    /// # Errors
    /// 表でないとき。中身を読めないとき。
    pub fn table(&self) -> Result<&Table> {
        let Content::Table(table) = self.content()? else {
            bail!(self.wrong_kind(ContentKind::Table))
        };
        Ok(table)
    }

    /// 絵としての中身。
    ///
    /// # Errors
    /// 絵でないとき。中身を読めないとき。
    pub fn drawing(&self) -> Result<&Drawing> {
        let Content::Drawing(drawing) = self.content()? else {
            bail!(self.wrong_kind(ContentKind::Drawing))
        };
        Ok(drawing)
    }

    /// 種類が `wanted` でないことと、正しい置き方を述べる文。
    fn wrong_kind(&self, wanted: ContentKind) -> String {
        let key = self.key();
        let directive = self.directive();
        format!(
            "{key} は{}ではなく{}である。{{{{#{directive}}}}} で置く。",
            noun(wanted),
            noun(self.entry.kind)
        )
    }
}

/// `package` のテスト `test` だけを動かし、その出力を見るコマンド。
pub(crate) fn test_command(package: &str, test: &str) -> String {
    format!("cargo test -p {package} {test} -- --nocapture")
}

/// 手で描いた概念図を読み、検査に通す。`file` は、エラーメッセージに書くパスである。
fn read_svg(path: &Path, file: String) -> Result<Content> {
    let svg = std::fs::read_to_string(path)
        .with_context(|| format!("{file} を読めない。UTF-8 で保存する"))?;
    // 題と説明は、SVG の中に書いてある。
    let source = Drawing { title: String::new(), svg, words: Vec::new() };
    diagram::prepare(source).map(Content::Drawing).context(file)
}

/// エラーメッセージでの、種類の呼び名。
fn noun(kind: ContentKind) -> &'static str {
    match kind {
        ContentKind::Timeline => "筋書き",
        ContentKind::Table => "表",
        ContentKind::Drawing => "絵",
    }
}

/// 概念図 `章::名前` を手で描くときの、ルートから見たパス。
fn diagram_file(key: &str) -> String {
    format!("{}/{}.svg", diagram::FOLDER, key.replace("::", "/"))
}

/// `root` の下にある、手で描いた概念図。`章/名前.svg` の形でないファイルは、無視する。
fn hand_drawn(root: &Path) -> Result<Vec<Item>> {
    let mut items = Vec::new();
    for chapter in files::names(&root.join(diagram::FOLDER))? {
        let folder = root.join(diagram::FOLDER).join(&chapter);
        for file in files::names(&folder)? {
            let Some(name) = file.strip_suffix(".svg").map(str::to_owned) else { continue };
            let entry = Entry {
                name,
                kind: ContentKind::Drawing,
                provenance: Provenance::Concept,
                test: None,
            };
            items.push(Item::new(chapter.clone(), entry, Origin::Svg(folder.join(file))));
        }
    }
    Ok(items)
}

/// スナップショットを読めなかったエラーに、直し方を添える。
fn broken(chapter: &str, error: snapshot_format::Error) -> anyhow::Error {
    anyhow!(
        "{error}。git restore で戻すか、INSTA_UPDATE=always cargo test -p {chapter} で固定し直す。"
    )
}

/// すべての章の、図と表。
#[derive(Debug)]
pub struct Library {
    items: BTreeMap<String, Item>,
    /// 章の名前ごとの、ルートから見たフォルダー
    pub(crate) folders: BTreeMap<String, String>,
}

impl Library {
    /// ワークスペースのルート `root` の下にある章の、一覧を読む。
    ///
    /// # Errors
    /// スナップショットが壊れているとき。図や表の名前が重なるとき。
    pub fn read(root: &Path) -> Result<Library> {
        let mut items = BTreeMap::new();
        let folders = chapters(root)?;
        for (chapter, folder) in &folders {
            let all = Pinned::all(&root.join(folder));
            for pinned in all.map_err(|error| broken(chapter, error))? {
                let item = Item::new(chapter.clone(), pinned.entry.clone(), Origin::Pinned(pinned));
                if let Some(twin) = items.insert(item.key(), item) {
                    bail!("{} を、2 つのテストが固定している。片方の名前を変える。", twin.key());
                }
            }
        }
        for item in hand_drawn(root)? {
            // 同じ名前が先にあれば、それは章が固定したものである。
            if let Some(pinned) = items.insert(item.key(), item) {
                let key = pinned.key();
                bail!("{key} は章が固定している。{} の名前を変える。", diagram_file(&key));
            }
        }
        Ok(Library { items, folders })
    }

    /// すべての図と表。`章::名前` の順に並ぶ。
    pub fn items(&self) -> impl Iterator<Item = &Item> {
        self.items.values()
    }

    /// 種類を問わずに引く。
    ///
    /// # Errors
    /// その名前のものがないとき。近い名前を添える。
    pub fn find(&self, key: &str) -> Result<&Item> {
        self.items.get(key).with_context(|| self.unknown("筋書きや表", key))
    }

    /// 種類が `kind` のものを引く。
    ///
    /// # Errors
    /// その名前のものがないか、種類が違うとき。
    pub fn get(&self, key: &str, kind: ContentKind) -> Result<&Item> {
        let item = self.items.get(key).with_context(|| self.unknown(noun(kind), key))?;
        if item.entry.kind != kind {
            bail!(item.wrong_kind(kind));
        }
        Ok(item)
    }

    /// 概念図を引く。
    ///
    /// # Errors
    /// その名前のものがないか、概念図でないとき。
    pub fn diagram(&self, key: &str) -> Result<&Item> {
        let Some(item) = self.items.get(key) else {
            let diagrams = self.items().filter(|it| it.directive() == "diagram");
            let near = near(key, &diagrams.map(Item::key).collect::<Vec<_>>());
            bail!("{key} という概念図はない。{near}新しく描くなら、{} に置く。", diagram_file(key));
        };
        match item.directive() {
            "diagram" => Ok(item),
            other => bail!("{key} は概念図ではない。{{{{#{other}}}}} で置く。"),
        }
    }

    /// `key` が見つからないことと、近い名前を述べる文。
    fn unknown(&self, kind: &str, key: &str) -> String {
        let problem = no_such(kind, key, &self.items.keys().cloned().collect::<Vec<_>>());
        format!("{problem}足したばかりなら、先に章のテストで固定する。")
    }
}

/// 製品のページの図を持つクレート。章と同じように引くが、本物のサーバーのツールの側にある。
const LABS: &str = "crates/servers/labs";

/// `root` の下にある章の名前と、ルートから見たそのフォルダー。
///
/// # Errors
/// 章の並ぶディレクトリを読めないとき。
pub fn chapters(root: &Path) -> Result<BTreeMap<String, String>> {
    let mut folders = BTreeMap::from([("labs".to_owned(), LABS.to_owned())]);
    for name in files::names(&root.join(CHAPTERS))? {
        let folder = format!("{CHAPTERS}/{name}");
        // 番号をつけ直す前のフォルダーは、Git の管理の外のファイルがあると残る。
        if root.join(&folder).join("Cargo.toml").is_file() {
            folders.insert(snapshot_format::without_number(&name).to_owned(), folder);
        }
    }
    folders.retain(|_, folder| root.join(folder).is_dir());
    Ok(folders)
}

/// この本の図と表。
#[cfg(test)]
pub(crate) fn of_this_book() -> Library {
    Library::read(&crate::system::root::find().unwrap()).unwrap()
}
