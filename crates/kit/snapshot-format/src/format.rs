//! 図と表を、スナップショットの文字列にし、読み戻す。

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use chart::{Drawing, Table, Timeline};
use serde::{Deserialize, Serialize};

use crate::error::Error;
use crate::provenance::Provenance;

/// ファイルの中で、1 つの図や表の始まりを示す行の先頭。続きは、[`Entry`] の JSON である。
const HEADING: &str = "=== ";

/// 図や表の種類。
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ContentKind {
    /// 時系列の図
    Timeline,
    /// 結果の表
    Table,
    /// グラフのような、時系列でない絵
    Drawing,
}

/// 図や表の見出し。中身を解釈しなくても、本に何があるかが分かる。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// `章::名前` の後ろの部分
    pub name: String,
    /// どの形式で読むか
    pub kind: ContentKind,
    /// どんな実行から得たか
    pub provenance: Provenance,
    /// 固定したテストの関数の名前。手で描いた概念図にはない
    pub test: Option<String>,
}

/// 図や表の中身。
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// 時系列の図
    Timeline(Timeline),
    /// 結果の表
    Table(Table),
    /// 時系列でない絵
    Drawing(Drawing),
}

impl Content {
    /// 中身の種類。
    #[must_use]
    pub fn kind(&self) -> ContentKind {
        match self {
            Content::Timeline(_) => ContentKind::Timeline,
            Content::Table(_) => ContentKind::Table,
            Content::Drawing(_) => ContentKind::Drawing,
        }
    }

    /// 端末と差分で読むための文字。
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Content::Timeline(timeline) => timeline.text(),
            Content::Table(table) => table.text(),
            Content::Drawing(drawing) => {
                format!("{}\n\n{}\n", drawing.title, drawing.words.join("\n"))
            }
        }
    }

    /// スナップショットに書くデータ。[`Content::parse`] で読み戻せる。
    fn data(&self) -> Result<String, String> {
        match self {
            Content::Timeline(timeline) => timeline.to_json().map_err(explain),
            Content::Table(Table { header, rows }) => {
                // 見出しを、最初の行にする。
                let all: Vec<_> = std::iter::once(header).chain(rows).collect();
                lines(&all).map_err(explain)
            }
            Content::Drawing(Drawing { title, words, svg }) => {
                // 題、説明、SVG を空行で区切る。SVG は最後なので、空行を含んでよい。
                Ok(format!("{title}\n\n{}\n\n{svg}", words.join("\n")))
            }
        }
    }

    /// [`Content::data`] の書いたデータを、`kind` の形式で読む。
    fn parse(kind: ContentKind, data: &str) -> Result<Content, String> {
        match kind {
            ContentKind::Timeline => {
                Timeline::from_json(data).map(Content::Timeline).map_err(explain)
            }
            ContentKind::Table => {
                let mut rows = serde_json::from_str::<Vec<_>>(data).map_err(explain)?.into_iter();
                let header = rows.next().ok_or("見出しの行がない")?;
                Ok(Content::Table(Table { header, rows: rows.collect() }))
            }
            ContentKind::Drawing => {
                let (title, rest) = data.split_once("\n\n").ok_or("説明がない")?;
                let (words, svg) = rest.split_once("\n\n").ok_or("SVG がない")?;
                let words = words.lines().map(str::to_owned).collect();
                Ok(Content::Drawing(Drawing {
                    title: title.to_owned(),
                    words,
                    svg: svg.to_owned(),
                }))
            }
        }
    }
}

/// エラーを、[`Error`] に添える理由の文にする。
fn explain(error: impl ToString) -> String {
    error.to_string()
}

/// 1 項目を 1 行に書いた JSON の配列。差分が、変わった項目の行だけになる。
///
/// # Errors
/// JSON にできないとき。
pub fn lines<T: Serialize>(all: &[T]) -> serde_json::Result<String> {
    let lines = all.iter().map(serde_json::to_string).collect::<Result<Vec<_>, _>>()?;
    Ok(format!("[\n  {}\n]\n", lines.join(",\n  ")))
}

/// 1 つのテストが固定する、`名前.snap.data` の中身。表には、セルの実行が続く。
///
/// # Errors
/// データから同じものを読み戻せないとき。
pub fn write(items: &[(Entry, Content)]) -> Result<String, Error> {
    let mut file = String::new();
    for (entry, content) in items {
        let unpinnable = |reason| Error::Unpinnable { name: entry.name.clone(), reason };
        let heading = serde_json::to_string(entry).map_err(explain).map_err(unpinnable)?;
        let data = lossless(entry.kind, content).map_err(unpinnable)?;
        file += &format!("{HEADING}{heading}\n{data}\n");
    }
    Ok(file)
}

/// 表のセルごとの実行につける、`表_行_列` の形の名前か。
#[must_use]
pub fn is_cell_run(name: &str) -> bool {
    // 末尾の 2 つ(列と行)が、どちらも数であればよい。
    name.rsplit('_').take(2).all(|part| part.parse::<usize>().is_ok())
}

/// `content` のデータ。本はデータしか読まないので、読み戻して変わるものは固定しない。
fn lossless(kind: ContentKind, content: &Content) -> Result<String, String> {
    let data = content.data()?;
    if Content::parse(kind, &data)? != *content {
        return Err("読み戻すと中身が変わる".to_owned());
    }
    Ok(data)
}

/// 固定された 1 つの図か表。中身は、使うときに解釈する。
#[derive(Clone, Debug)]
pub struct Pinned {
    /// 名前、種類、出どころ、固定したテスト
    pub entry: Entry,
    /// スナップショットのファイル
    pub path: PathBuf,
    data: String,
}

impl Pinned {
    /// ディレクトリ `chapter` のクレートが固定した図と表。まだ何も固定していなければ空である。
    ///
    /// # Errors
    /// スナップショットを読めないか、見出しが壊れているとき。
    pub fn all(chapter: &Path) -> Result<Vec<Pinned>, Error> {
        let files = fs::read_dir(chapter.join("tests/snapshots")).into_iter().flatten().flatten();
        let files = files.filter(|file| !file.file_name().to_string_lossy().starts_with('.'));
        let mut paths: Vec<PathBuf> = files.map(|file| file.path()).collect();
        paths.retain(|path| path.to_string_lossy().ends_with(".snap.data"));
        paths.sort();

        let mut all = Vec::new();
        for path in paths {
            all.extend(Pinned::in_file(&path)?);
        }
        Ok(share_runs(all))
    }

    /// [`write()`] の書いたファイルを、見出しの行で分ける。
    ///
    /// # Errors
    /// [`Pinned::all`] と同じ。ファイルがないときも含む。
    pub fn in_file(path: &Path) -> Result<Vec<Pinned>, Error> {
        let malformed = |reason| Error::Malformed(path.to_owned(), reason);
        let file = read(path)?.unwrap_or_default();
        let body = file.strip_prefix(HEADING).and_then(|it| it.strip_suffix('\n'));
        let body = body.ok_or_else(|| malformed("見出しの行がない".to_owned()))?;

        let mut all = Vec::new();
        for section in body.split(&format!("\n{HEADING}")) {
            let (heading, data) = section.split_once('\n').unwrap_or_default();
            let entry = serde_json::from_str(heading).map_err(explain).map_err(malformed)?;
            all.push(Pinned { entry, path: path.to_owned(), data: data.to_owned() });
        }
        Ok(all)
    }

    /// 図や表の中身。
    ///
    /// # Errors
    /// データが壊れているとき。
    pub fn content(&self) -> Result<Content, Error> {
        Content::parse(self.entry.kind, &self.data)
            .map_err(|reason| Error::Malformed(self.path.clone(), reason))
    }

    /// 時系列のデータのうち、題と結末を除いた、レーンと手の部分。
    fn run(&self) -> Option<&str> {
        self.data.split_once("\"lanes\":").map(|(_, run)| run)
    }
}

/// セルの実行と同じ図が章にあれば、セルのリンクをその図に向ける。本文の図には、説明がついている。
fn share_runs(all: Vec<Pinned>) -> Vec<Pinned> {
    let (cells, mut figures): (Vec<_>, Vec<_>) =
        all.into_iter().partition(|it| is_cell_run(&it.entry.name));
    let mut unshared = Vec::new();
    for cell in cells {
        let Some(same) = figures.iter().find(|it| it.run() == cell.run()) else {
            unshared.push(cell);
            continue;
        };
        // リンクは、セルの終わりに `[章::名前]` の形で書いてある。
        let [from, to] = [&cell, same].map(|it| format!("::{}]", it.entry.name));
        for table in figures.iter_mut().filter(|it| it.path == cell.path) {
            table.data = table.data.replace(&from, &to);
        }
    }
    figures.extend(unshared);
    figures
}

/// insta のスナップショットの、ヘッダーを除いた中身。ファイルがなければ `None`。
///
/// # Errors
/// あるのに読めないとき。
pub fn read(path: &Path) -> Result<Option<String>, Error> {
    let text = match fs::read_to_string(path) {
        Ok(text) => text.replace("\r\n", "\n"),
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(Error::Io(path.to_owned(), error)),
    };
    // ヘッダーは `---` の行で挟まれている。なければ、全体を中身とする。
    let body = text.strip_prefix("---\n").and_then(|rest| rest.split_once("\n---\n"));
    Ok(Some(body.map_or(text.as_str(), |(_, body)| body).to_owned()))
}

#[cfg(test)]
mod tests {
    use chart::Lane;

    use super::*;

    type Item = (Entry, Content);

    fn item(name: &str, content: Content) -> Item {
        let entry = Entry {
            name: name.to_owned(),
            kind: content.kind(),
            provenance: Provenance::Model,
            test: Some("a_test".to_owned()),
        };
        (entry, content)
    }

    /// 説明が `words` で始まる絵。SVG には、区切りと同じ空行を入れてある。
    fn drawing(words: &str) -> Item {
        let words = vec![words.to_owned(), "次。".to_owned()];
        let drawing = Drawing { title: "題".to_owned(), svg: "<svg>\n\n</svg>".to_owned(), words };
        item("picture", Content::Drawing(drawing))
    }

    fn timeline(name: &str, lane: &str) -> Item {
        let lanes = vec![Lane::new(lane, chart::LaneKind::Service)];
        item(name, Content::Timeline(Timeline::new(name, chart::TimeUnit::Seconds, lanes)))
    }

    fn table(cell: &str) -> Item {
        item("ways", Content::Table(Table::of(["結果"], [[cell.to_owned()]])))
    }

    /// 改行を CRLF にして保存し、読み戻す。
    fn read_back(files: &[&[Item]]) -> Vec<Item> {
        let chapter = tempfile::tempdir().unwrap();
        let folder = chapter.path().join("tests/snapshots");
        fs::create_dir_all(&folder).unwrap();
        for (number, items) in files.iter().enumerate() {
            let text = write(items).unwrap().replace('\n', "\r\n");
            fs::write(folder.join(format!("{number}.snap.data")), text).unwrap();
        }
        let all = Pinned::all(chapter.path()).unwrap();
        all.iter().map(|it| (it.entry.clone(), it.content().unwrap())).collect()
    }

    #[test]
    fn what_is_pinned_is_read_back() {
        let items = [
            timeline("lamp", "灯"),
            drawing("初め。"),
            table("✓ 開く [demo::ways_1_0]"),
            timeline("ways_1_0", "扉"),
        ];
        assert_eq!(read_back(&[&items[..1], &items[1..2], &items[2..]]), items);
    }

    #[test]
    fn a_cell_links_to_the_figure_of_the_same_run() {
        let ways = [table("✓ つく [demo::ways_1_0]"), timeline("ways_1_0", "灯")];
        let read = read_back(&[&ways, &[timeline("lamp", "灯")]]);
        assert_eq!(read, [table("✓ つく [demo::lamp]"), timeline("lamp", "灯")]);
    }

    #[test]
    fn what_cannot_be_read_back_is_not_pinned() {
        // 改行を含む説明は、読み戻すと 2 つに分かれる。
        let refusal = write(&[drawing("1\n2")]).unwrap_err().to_string();
        assert_eq!(refusal, "picture は固定できない(読み戻すと中身が変わる)");
    }
}
