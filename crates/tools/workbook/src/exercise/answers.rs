//! 読者の答えと、進み具合。
//! 読者のディレクトリに書くのはここだけで、すでにある答えには決して書かない。

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow};
use sha2::{Digest as _, Sha256};

use super::catalog::Catalog;
use crate::progress::ANSWERS;
use crate::system::files::{self, remedy};

/// 合格した答えと、判定した演習の記録。
///
/// 合格は `演習 ハッシュ値`、判定した演習は `opened 演習` の 1 行になる。
/// 1 行ずつ足すだけなので、2 つのコマンドが同時に動いても壊れない。
const PROGRESS: &str = ".progress";

/// エディターの補完のための、答えをまとめたパッケージ。判定には使わない。
/// ここで打たれた `cargo run` には、`directions` が、打つ場所を知らせる。
const MANIFEST: &str = r#"# cargo run -- exercise が作る。このディレクトリをエディターで開くと、補完が効く。
[workspace]

[package]
name = "answers"
edition = "2024"
default-run = "directions"

[dependencies]
exercises.path = ".."

[[bin]]
name = "directions"
path = "../src/main.rs"
"#;

/// 1 つの演習の進み具合。
#[derive(Clone, Copy, PartialEq)]
pub(super) enum State {
    /// 答えがないか、問題のままである
    Untouched,
    /// 書き換えてあるが、今の答えではまだ合格していない
    Begun,
    /// 今の答えで、合格したことがある
    Solved,
}

/// 答えのディレクトリにある、読者の答え。
pub(super) struct Answers {
    pub(super) catalog: Catalog,
}

impl Answers {
    /// 演習 `key` の答えのファイル。まだないこともある。
    pub(super) fn path(&self, key: &str) -> PathBuf {
        self.catalog.root.join(self.catalog.answer_file(key))
    }

    fn folder(&self) -> PathBuf {
        self.catalog.root.join(ANSWERS)
    }

    /// 読者に見せる、答えのパス。本のフォルダーの外や下からも開けるように、そこでは絶対パスにする。
    pub(super) fn shown_path(&self, key: &str) -> String {
        if Path::new(".").canonicalize().is_ok_and(|current| current == self.catalog.root) {
            return self.catalog.answer_file(key);
        }
        self.path(key).display().to_string()
    }

    /// 演習 `key` の答えの中身。
    pub(super) fn read(&self, key: &str) -> Result<String> {
        fs::read_to_string(self.path(key)).map_err(|error| {
            let remedy = if error.kind() == io::ErrorKind::InvalidData {
                "文字コードが UTF-8 でない。エディターで UTF-8 を選んで、保存し直す。"
            } else {
                &format!("直せなければ cargo run -- exercise reset {key} で問題に戻す。")
            };
            anyhow!("{} を読めない。\n{remedy}", self.shown_path(key))
        })
    }

    /// 答えがまだなければ、問題をコピーする。
    pub(super) fn begin(&self, key: &str) -> Result<()> {
        let path = self.path(key);
        if !exists(&path) {
            create(&path, &self.catalog.starter(key)?).map_err(|error| {
                anyhow!("{} を作れない。\n{}", self.shown_path(key), remedy(&error))
            })?;
        }
        // 補完のためのパッケージは、書けなくても判定には困らない。
        let _ = files::replace(&self.folder().join("Cargo.toml"), &self.manifest());
        Ok(())
    }

    /// [`MANIFEST`] に、始めた Rust の演習を 1 つずつバイナリとして足したもの。
    fn manifest(&self) -> String {
        let mut manifest = MANIFEST.to_owned();
        let in_rust = self.catalog.keys.iter().filter(|key| !self.catalog.is_scenario(key));
        for key in in_rust.filter(|key| self.path(key).is_file()) {
            let binary = key.replace('/', "-");
            manifest += &format!("\n[[bin]]\nname = \"{binary}\"\npath = \"{key}.rs\"\n");
        }
        manifest
    }

    /// 答えを問題に戻す。手をつけてあれば、名前を変えて残し、そのパスを返す。
    pub(super) fn reset(&self, key: &str) -> Result<Option<String>> {
        if self.state(key)? == State::Untouched {
            self.begin(key)?;
            return Ok(None);
        }
        let file = self.shown_path(key);
        // 前のバックアップを上書きしないように、空いている名前を探す。
        let mut backup = format!("{file}.bak");
        let mut number = 1;
        while exists(Path::new(&backup)) {
            number += 1;
            backup = format!("{file}.bak.{number}");
        }

        fs::rename(self.path(key), &backup).map_err(|error| {
            anyhow!("{file} をバックアップできないので、戻さなかった。\n{}", remedy(&error))
        })?;
        self.begin(key).map_err(|error| anyhow!("前の答えは {backup} に残した。\n{error}"))?;
        Ok(Some(backup))
    }

    /// 今の答えを、問題と合格の記録に照らして、進み具合を決める。
    pub(super) fn state(&self, key: &str) -> Result<State> {
        let starter = self.catalog.starter(key)?;
        Ok(match self.read(key) {
            Err(_) if !exists(&self.path(key)) => State::Untouched,
            Ok(answer) if answer == starter => State::Untouched,
            Ok(answer) if self.progress()?.contains(&passed(key, &answer)) => State::Solved,
            // あるのに読めない答えも、途中とみなす。`reset` が、バックアップしてから戻せる。
            _ => State::Begun,
        })
    }

    /// 次に解く演習。最後に合格した演習の先から探すので、飛ばした演習に毎回戻されることはない。
    pub(super) fn next(&self) -> Result<Option<&str>> {
        let keys = &self.catalog.keys;
        // 合格の記録は `演習 ハッシュ値` の形なので、行の頭から演習が分かる。
        let position =
            |line: &String| keys.iter().position(|key| line.starts_with(&format!("{key} ")));
        let last = self.progress()?.iter().rev().find_map(position);

        // 初めは、Rust を書かない演習を勧める。
        let first = keys.iter().position(|key| self.catalog.is_scenario(key)).unwrap_or(0);
        // 終わりまで解けていれば、先頭に戻って、飛ばした演習を探す。
        let (before, after) = keys.split_at(last.map_or(first, |last| last + 1));
        for key in after.iter().chain(before) {
            if self.state(key)? != State::Solved {
                return Ok(Some(key));
            }
        }
        Ok(None)
    }

    /// 最後に判定した演習。
    pub(super) fn opened(&self) -> Result<Option<&str>> {
        let progress = self.progress()?;
        let last = progress.iter().rev().find_map(|line| line.strip_prefix("opened "));
        Ok(self.catalog.keys.iter().map(String::as_str).find(|key| Some(*key) == last))
    }

    /// いま解いている演習。最後に判定したものが解けていれば、その次である。
    pub(super) fn current(&self) -> Result<Option<&str>> {
        match self.opened()? {
            Some(key) if self.state(key)? != State::Solved => Ok(Some(key)),
            _ => self.next(),
        }
    }

    /// [`Answers::opened`] の返す値を替える。
    pub(super) fn remember_opened(&self, key: &str) -> Result<()> {
        if self.opened()? == Some(key) {
            return Ok(());
        }
        self.record(&format!("opened {key}"))
    }

    /// 中身が `answer` の答えで合格したことを記録する。
    pub(super) fn remember_pass(&self, key: &str, answer: &str) -> Result<()> {
        self.record(&passed(key, answer))
    }

    /// [`PROGRESS`] の行。初めはファイルがない。壊れた行があっても、ほかの行は使える。
    fn progress(&self) -> Result<Vec<String>> {
        let path = self.folder().join(PROGRESS);
        let bytes = files::if_present(&path, fs::read(&path))?.unwrap_or_default();
        Ok(String::from_utf8_lossy(&bytes).lines().map(str::to_owned).collect())
    }

    /// [`PROGRESS`] に 1 行を足す。
    fn record(&self, line: &str) -> Result<()> {
        let path = self.folder().join(PROGRESS);
        let file = File::options().create(true).append(true).open(path);
        // 前の行が書きかけで終わっていてもつながらないように、改行から書く。
        let written = file.and_then(|mut file| file.write_all(format!("\n{line}\n").as_bytes()));
        written.map_err(|error| {
            anyhow!("進み具合を {ANSWERS}/{PROGRESS} に書けない。\n{}", remedy(&error))
        })
    }
}

/// まだないファイル `path` を作る。直前に現れたファイルも、上書きしない。
fn create(path: &Path, text: &str) -> io::Result<()> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)?;
    }
    let written = File::create_new(path)?.write_all(text.as_bytes());
    // 書きかけを残すと、次からはそれを読者の答えとみなしてしまう。
    if written.is_err() {
        fs::remove_file(path)?;
    }
    written
}

/// 合格の記録の 1 行。答えを書き換えると、合わなくなる。
fn passed(key: &str, answer: &str) -> String {
    let hash: String = Sha256::digest(answer).iter().map(|byte| format!("{byte:02x}")).collect();
    format!("{key} {hash}")
}

/// 指す先のないリンクも、読者の置いたものとして数える。
fn exists(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}
