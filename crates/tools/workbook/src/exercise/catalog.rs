//! 演習の一覧と、それぞれの問題、ヒント、解答のファイルを読む。

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use serde::Deserialize;

use crate::system::names;

/// 演習の置き場所。
pub(super) const FOLDER: &str = "crates/exercises";

/// すべての演習。
pub(crate) struct Catalog {
    pub(super) root: PathBuf,
    /// `章/名前`。解く順に並ぶ
    pub(super) keys: Vec<String>,
}

impl Catalog {
    /// `exercises.toml` から、演習の一覧を読む。
    pub(crate) fn open(root: &Path) -> Result<Catalog> {
        #[derive(Deserialize)]
        struct List {
            exercises: Vec<String>,
        }
        let name = format!("{FOLDER}/exercises.toml");
        let list: List =
            toml::from_str(&read(root, &name)?).with_context(|| format!("{name} を読めない"))?;
        Ok(Catalog { root: root.to_owned(), keys: list.exercises })
    }

    /// 打たれた名前の演習。なければ、近い名前を添えたエラーを返す。
    pub(crate) fn find(&self, name: &str) -> Result<&str> {
        self.keys.iter().map(String::as_str).find(|key| *key == name).with_context(|| {
            let missing = names::no_such("演習", name, &self.keys);
            format!("{missing}すべての名前は cargo run -- exercise で見られる。")
        })
    }

    /// 演習のディレクトリにあるファイルの中身。
    pub(super) fn part(&self, key: &str, file: &str) -> Result<String> {
        read(&self.root, &format!("{FOLDER}/{key}/{file}"))
    }

    /// 問題の 1 行目にある題。
    pub(super) fn title(&self, key: &str) -> Result<String> {
        let starter = self.part(key, "starter.rs")?;
        Ok(starter.lines().next().unwrap_or_default().replace("//! 演習: ", ""))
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
