//! 演習の一覧と、それぞれの問題、ヒント、解答のファイルを読む。

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail};
use serde::Deserialize;
use snapshot_format::without_number;
use track::engine::half_width;
use track::judge::{STEPS, Step};

use crate::progress::ANSWERS;
use crate::system::suggest;

/// 演習の置き場所。
pub(super) const FOLDER: &str = "crates/exercises";

/// 読者が何を書く演習か。Rust を知らない読者が、解けるものを選べるようにする。
#[derive(Clone, Copy)]
pub(crate) struct Kind {
    /// 一覧とページに出す呼び名
    pub(crate) label: &'static str,
    /// 呼び名の説明
    pub(crate) task: &'static str,
}

impl Kind {
    const MOVES: Kind = Kind { label: "筋書き", task: "Rust は書かない" };
    const FILL_IN: Kind =
        Kind { label: "穴埋め", task: "値、式、行の順序だけを直す" };
    const RUST: Kind = Kind { label: "Rust", task: "関数の中身を書く" };
    pub(super) const ALL: [Kind; 3] = [Kind::MOVES, Kind::FILL_IN, Kind::RUST];
}

/// すべての演習。
pub(crate) struct Catalog {
    pub(super) root: PathBuf,
    /// `章/名前`。解く順に並ぶ
    pub(super) keys: Vec<String>,
    /// `keys` と同じ順の、`04-fencing/last-token` のようなフォルダー
    folders: Vec<String>,
    /// `keys` のうち、穴埋めのもの
    fill_in: Vec<String>,
}

impl Catalog {
    /// `exercises.toml` から、演習の一覧を読む。
    pub(crate) fn open(root: &Path) -> Result<Catalog> {
        #[derive(Deserialize)]
        struct List {
            exercises: Vec<String>,
            fill_in: Vec<String>,
        }
        let name = format!("{FOLDER}/exercises.toml");
        let List { exercises: folders, fill_in } =
            toml::from_str(&read(root, &name)?).with_context(|| format!("{name} を読めない"))?;
        // 章の番号は改訂で変わるので、演習の名前と答えのパスには入れない。
        let keys = folders.iter().map(|folder| without_number(folder).to_owned()).collect();
        Ok(Catalog { root: root.to_owned(), keys, folders, fill_in })
    }

    /// [`FOLDER`] から見た、演習 `key` のフォルダー。
    pub(super) fn folder<'a>(&'a self, key: &'a str) -> &'a str {
        let found = self.folders.iter().find(|folder| without_number(folder) == key);
        found.map_or(key, String::as_str)
    }

    /// 演習 `key` のある章の番号。
    pub(super) fn chapter(&self, key: &str) -> usize {
        self.folder(key).split('-').next().and_then(|it| it.parse().ok()).unwrap_or(1)
    }

    /// `4-1` のような、ページにある番号。
    pub(super) fn number(&self, key: &str) -> String {
        let chapter = self.chapter(key);
        let earlier = self.keys.iter().take_while(|it| *it != key);
        format!("{chapter}-{}", earlier.filter(|it| self.chapter(it) == chapter).count() + 1)
    }

    /// 番号と題。
    pub(super) fn heading(&self, key: &str) -> Result<String> {
        Ok(format!("演習 {} {}", self.number(key), self.title(key)?))
    }

    /// 打たれた名前の演習。`章/名前` のほかに、番号(`4-1`)と、章の名前か番号でも引ける。
    pub(crate) fn find(&self, name: &str) -> Result<&str> {
        let typed = half_width(name).replace(['ー', '−'], "-");
        for key in &self.keys {
            let names = [key.clone(), self.number(key), self.chapter(key).to_string()];
            if names.contains(&typed) || key.starts_with(&format!("{typed}/")) {
                return Ok(key);
            }
        }
        let is_named = |step: &Step| step.page == typed || step.chapter.to_string() == typed;
        if let Some((step, Step { chapter, .. })) = (1..).zip(STEPS).find(|(_, it)| is_named(it)) {
            bail!(
                "第 {chapter} 章に演習はなく、課題はステップ {step} である。\n\
                 自分のプロジェクトで、cargo judge {step} を実行する。"
            );
        }
        let missing = suggest::no_such("演習", name, &self.keys);
        bail!("{missing}すべての名前は cargo run -- exercise で見られる。")
    }

    /// Rust の関数ではなく、筋書きを書く演習か。
    pub(super) fn is_scenario(&self, key: &str) -> bool {
        // 片方が消えていても、戻すファイルの名前を正しく知らせる。
        let folder = self.root.join(FOLDER).join(self.folder(key));
        ["starter.txt", "solution.txt"].iter().any(|file| folder.join(file).exists())
    }

    /// 演習 `key` の種類。
    pub(crate) fn kind(&self, key: &str) -> Kind {
        if self.is_scenario(key) {
            Kind::MOVES
        } else if self.fill_in.iter().any(|it| it == key) {
            Kind::FILL_IN
        } else {
            Kind::RUST
        }
    }

    /// 問題、解答、答えのファイルの拡張子。
    fn extension(&self, key: &str) -> &'static str {
        if self.is_scenario(key) { "txt" } else { "rs" }
    }

    /// ルートから見た、読者の答えのパス。
    pub(super) fn answer_file(&self, key: &str) -> String {
        format!("{ANSWERS}/{key}.{}", self.extension(key))
    }

    /// 問題のファイルの中身。
    pub(super) fn starter(&self, key: &str) -> Result<String> {
        self.part(key, &format!("starter.{}", self.extension(key)))
    }

    /// 解答のファイルの中身。
    pub(super) fn solution(&self, key: &str) -> Result<String> {
        self.part(key, &format!("solution.{}", self.extension(key)))
    }

    /// 演習のディレクトリにあるファイルの中身。
    fn part(&self, key: &str, file: &str) -> Result<String> {
        read(&self.root, &format!("{FOLDER}/{}/{file}", self.folder(key)))
    }

    /// 問題の 1 行目にある題。
    pub(super) fn title(&self, key: &str) -> Result<String> {
        let starter = self.starter(key)?;
        let heading = starter.lines().next().and_then(|line| line.split_once(": "));
        Ok(heading.unwrap_or_default().1.to_owned())
    }

    /// 解いて分かることを述べる、1 行の文。
    pub(super) fn lesson(&self, key: &str) -> Result<String> {
        self.part(key, "lesson.txt")
    }

    /// 段階ごとのヒント。`hint.md` に、`---` の行で区切って書いてある。
    pub(crate) fn hints(&self, key: &str) -> Result<Vec<String>> {
        let hints = self.part(key, "hint.md")?;
        Ok(hints.split("\n---").map(|hint| hint.trim().to_owned()).collect())
    }
}

/// ルートからのパス `name` のファイルを読む。読めなければ、戻し方を添える。
fn read(root: &Path, name: &str) -> Result<String> {
    std::fs::read_to_string(root.join(name))
        .with_context(|| format!("{name} を読めない。消えているなら git restore {name} で戻す"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn catalog() -> Catalog {
        Catalog::open(&crate::system::root::find().unwrap()).unwrap()
    }

    #[test]
    fn an_exercise_is_found_by_its_number_or_its_chapter() {
        for name in ["fencing/late-token", "fencing", "4-1", "4", "４ー１"] {
            assert_eq!(catalog().find(name).unwrap(), "fencing/late-token");
        }
        assert_eq!(catalog().find("13-2").unwrap(), "conditional-write/commit");
        for name in ["4-4", "4-0", "0-1", "99-1", ""] {
            assert!(catalog().find(name).unwrap_err().to_string().contains("という演習はない"));
        }
    }

    #[test]
    fn every_lesson_and_every_row_of_the_list_fits_eighty_columns() {
        let catalog = catalog();
        let width =
            |text: String| -> usize { text.trim().chars().map(|it| it.len_utf8().min(2)).sum() };
        for key in &catalog.keys {
            assert!((1..=80).contains(&width(catalog.lesson(key).unwrap())), "{key}");
            assert!((1..=60).contains(&width(catalog.title(key).unwrap())), "{key}");
        }
    }

    #[test]
    fn fill_in_names_only_present_exercises() {
        let Catalog { keys, fill_in, .. } = catalog();
        assert!(fill_in.iter().all(|it| keys.contains(it)), "{fill_in:?}");
    }

    #[test]
    fn a_chapter_with_only_a_step_points_to_it() {
        let refusal = catalog().find(STEPS[10].page).unwrap_err().to_string();
        assert!(refusal.contains("cargo judge 11"), "{refusal}");
    }
}
