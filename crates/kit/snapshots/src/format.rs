//! 図と表を、スナップショットの文字列にし、読み戻す。

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use chart::{Drawing, Table, Timeline};
use serde::{Deserialize, Serialize};

use crate::error::Error;
use crate::provenance::Provenance;

/// 章の一覧を固定するスナップショットの名前。
const INDEX: &str = "index";

/// 図や表の種類。
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// 時系列の図
    Timeline,
    /// 結果の表
    Table,
    /// グラフのような、時系列でない絵
    Drawing,
}

impl Kind {
    /// データを固定するスナップショットの、名前の末尾。
    fn suffix(self) -> &'static str {
        match self {
            Kind::Timeline => "timeline",
            Kind::Table => "cells",
            Kind::Drawing => "drawing",
        }
    }
}

/// 章の一覧の 1 行。中身を読まなくても、本に何があるかが分かる。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// `章::名前` の後ろの部分
    pub name: String,
    /// どの形式で読むか
    pub kind: Kind,
    /// どんな実行から得たか
    pub provenance: Provenance,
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
    fn parse(kind: Kind, data: &str) -> Result<Content, String> {
        match kind {
            Kind::Timeline => Timeline::from_json(data).map(Content::Timeline).map_err(explain),
            Kind::Table => {
                let mut rows = serde_json::from_str::<Vec<_>>(data).map_err(explain)?.into_iter();
                let header = rows.next().ok_or("見出しの行がない")?;
                Ok(Content::Table(Table { header, rows: rows.collect() }))
            }
            Kind::Drawing => {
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

/// 章の図と表を固定するスナップショットの、(名前, 中身)。
///
/// 文字にした時系列と表を先に並べる。規則を壊した読者が初めに見る差分が、時系列の JSON にならない。
/// セルごとの実行は数が多く、変われば表の差分で分かるので、文字にはしない。
///
/// # Errors
/// 名前が重なるとき。データから同じものを読み戻せないとき。
pub fn records(items: &[(Entry, Content)]) -> Result<Vec<(String, String)>, Error> {
    // 人が差分で読むものと、本が読み戻すためだけのものに分けて集める。
    let mut readable = Vec::new();
    let mut raw = Vec::new();
    for (position, (Entry { name, kind, .. }, content)) in items.iter().enumerate() {
        let unpinnable = |reason| Error::Unpinnable { name: name.clone(), reason };
        // 名前はファイル名になるので、重なると上書きしてしまう。
        if items[..position].iter().any(|(earlier, _)| earlier.name == *name) {
            return Err(unpinnable("同じ名前が章に 2 つある".to_owned()));
        }

        let data = lossless(*kind, content).map_err(unpinnable)?;
        let record = (format!("{name}.{}", kind.suffix()), data);
        // 時系列の JSON は読みにくいので、文字にしたものも添える。
        if *kind == Kind::Timeline && !is_cell_run(name) {
            readable.push((format!("{name}.text"), content.text()));
        }
        // 表は、データのままで読める。
        match kind {
            Kind::Table => readable.push(record),
            Kind::Timeline | Kind::Drawing => raw.push(record),
        }
    }

    // 一覧は、最後に置く。
    let entries: Vec<_> = items.iter().map(|(entry, _)| entry).collect();
    let index = lines(&entries)
        .map_err(|error| Error::Unpinnable { name: INDEX.to_owned(), reason: explain(error) })?;
    Ok([readable, raw, vec![(INDEX.to_owned(), index)]].concat())
}

/// 表のセルごとの実行につける、`表_行_列` の形の名前か。
#[must_use]
pub fn is_cell_run(name: &str) -> bool {
    // 末尾の 2 つ(列と行)が、どちらも数であればよい。
    name.rsplit('_').take(2).all(|part| part.parse::<usize>().is_ok())
}

/// `content` のデータ。本はデータしか読まないので、読み戻して変わるものは固定しない。
fn lossless(kind: Kind, content: &Content) -> Result<String, String> {
    let data = content.data()?;
    if Content::parse(kind, &data)? != *content {
        return Err("読み戻すと中身が変わる".to_owned());
    }
    Ok(data)
}

/// 1 つの章が固定した図と表。
#[derive(Clone, Debug)]
pub struct Pinned {
    dir: PathBuf,
}

impl Pinned {
    /// `chapter` は、章のクレートのディレクトリである。
    #[must_use]
    pub fn of(chapter: &Path) -> Pinned {
        Pinned { dir: chapter.join("tests/snapshots") }
    }

    /// [`records`] が `record` と名づけたスナップショットのパス。
    #[must_use]
    pub fn path(&self, record: &str) -> PathBuf {
        self.dir.join(format!("stories__{record}.snap"))
    }

    /// 保存されているスナップショットのパス。名前の順に並ぶ。
    #[must_use]
    pub fn paths(&self) -> Vec<PathBuf> {
        // まだ一度も固定していない章には、ディレクトリがない。読めないものは、ないものとして扱う。
        let files = fs::read_dir(&self.dir).into_iter().flatten().flatten();
        let is_snapshot = |path: &PathBuf| path.extension().is_some_and(|it| it == "snap");
        let mut paths: Vec<PathBuf> = files.map(|file| file.path()).filter(is_snapshot).collect();
        paths.sort();
        paths
    }

    /// 章にある図と表の一覧。まだ一度も固定していない章では空である。
    ///
    /// # Errors
    /// 一覧が壊れているとき。
    pub fn index(&self) -> Result<Vec<Entry>, Error> {
        let path = self.path(INDEX);
        let Some(data) = read(&path)? else { return Ok(Vec::new()) };
        serde_json::from_str(&data).map_err(|error| Error::Malformed(path, explain(error)))
    }

    /// 一覧の 1 行が指す中身。
    ///
    /// # Errors
    /// スナップショットがないか、壊れているとき。
    pub fn content(&self, entry: &Entry) -> Result<Content, Error> {
        let path = self.path(&format!("{}.{}", entry.name, entry.kind.suffix()));
        let Some(data) = read(&path)? else { return Err(Error::Missing(path)) };
        Content::parse(entry.kind, &data).map_err(|reason| Error::Malformed(path, reason))
    }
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

    /// モデルから得た、章の 1 項目。
    fn item(name: &str, kind: Kind, content: Content) -> (Entry, Content) {
        (Entry { name: name.to_owned(), kind, provenance: Provenance::Model }, content)
    }

    /// 説明が `words` で始まる絵。SVG には、区切りと同じ空行を入れてある。
    fn drawing(words: &str) -> (Entry, Content) {
        let words = vec![words.to_owned(), "次。".to_owned()];
        let drawing = Drawing { title: "題".to_owned(), svg: "<svg>\n\n</svg>".to_owned(), words };
        item("picture", Kind::Drawing, Content::Drawing(drawing))
    }

    /// 時系列、表、絵、セルごとの実行をこの順に 1 つずつ持つ章。
    fn chapter() -> Vec<(Entry, Content)> {
        let table = Table::of(["方法", "結果"], [["A  と B".to_owned(), String::new()]]);
        let timeline = Timeline::new("灯", "秒", vec![Lane::new("灯", chart::Kind::Service)]);
        let lamp = item("lamp", Kind::Timeline, Content::Timeline(timeline));
        let cell = item("ways_1_1", Kind::Timeline, lamp.1.clone());
        vec![lamp, item("ways", Kind::Table, Content::Table(table)), drawing("初め。"), cell]
    }

    #[test]
    fn what_is_pinned_is_read_back() {
        let dir = tempfile::tempdir().unwrap();
        let pinned = Pinned::of(dir.path());
        assert_eq!(pinned.index().unwrap(), []);

        // insta と同じヘッダーをつけ、改行は CRLF にして保存する。
        fs::create_dir_all(&pinned.dir).unwrap();
        for (name, text) in records(&chapter()).unwrap() {
            let snapshot = format!("---\nsource: a\n---\n{text}").replace('\n', "\r\n");
            fs::write(pinned.path(&name), snapshot).unwrap();
        }

        let with_content = |entry: Entry| (entry.clone(), pinned.content(&entry).unwrap());
        let restored: Vec<_> = pinned.index().unwrap().into_iter().map(with_content).collect();
        assert_eq!(restored, chapter());
        assert_eq!(pinned.paths().len(), records(&chapter()).unwrap().len());
    }

    #[test]
    fn a_missing_or_malformed_snapshot_is_an_error() {
        let dir = tempfile::tempdir().unwrap();
        let pinned = Pinned::of(dir.path());
        fs::create_dir_all(&pinned.dir).unwrap();

        // 章の 2 番目の項目は、表 `ways` である。まだ保存していない。
        let (table, _) = &chapter()[1];
        assert!(matches!(pinned.content(table), Err(Error::Missing(_))));

        // JSON としては読めるが、見出しの行がない。
        fs::write(pinned.path("ways.cells"), "[]").unwrap();
        assert!(matches!(pinned.content(table), Err(Error::Malformed(..))));
    }

    #[test]
    fn what_people_read_comes_before_the_data() {
        let names: Vec<_> =
            records(&chapter()).unwrap().into_iter().map(|(name, _)| name).collect();
        assert_eq!(
            names,
            [
                "lamp.text",
                "ways.cells",
                "lamp.timeline",
                "picture.drawing",
                "ways_1_1.timeline",
                "index"
            ]
        );
    }

    #[test]
    fn what_cannot_be_read_back_is_not_pinned() {
        let refusal = |items: &[_]| records(items).unwrap_err().to_string();
        // 改行を含む説明は、読み戻すと 2 つに分かれる。
        assert_eq!(refusal(&[drawing("1\n2")]), "picture は固定できない(読み戻すと中身が変わる)");
        let twice = [drawing("1"), drawing("2")];
        assert_eq!(refusal(&twice), "picture は固定できない(同じ名前が章に 2 つある)");
    }
}
