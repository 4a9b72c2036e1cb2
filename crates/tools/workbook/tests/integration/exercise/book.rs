//! 3 つの演習だけを一時のディレクトリにコピーした本。

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;

// コピーする演習。この順に解く。
pub(super) const FIRST: &str = "plain-lock/stale-file";
pub(super) const SECOND: &str = "clocks/margin";
pub(super) const THIRD: &str = "idempotency/key";
const FOLDERS: [&str; 3] = ["01-plain-lock/stale-file", "08-clocks/margin", "09-idempotency/key"];

fn folder(key: &str) -> &'static str {
    FOLDERS.iter().find(|folder| folder.ends_with(key)).unwrap()
}

/// 演習のほかには何もない本。捨てると消える。
pub(super) struct Book(TempDir);

impl Book {
    /// まだ 1 題も手をつけていない本。
    pub(super) fn new() -> Book {
        let book = Book(tempfile::tempdir().unwrap());
        // 本のルートの目印にするだけなので、中身は要らない。
        fs::write(book.0.path().join("book.toml"), "").unwrap();
        // 一覧は、目次から部の題を引く。この本に、部はない。
        fs::create_dir(book.0.path().join("book")).unwrap();
        fs::write(book.0.path().join("book/SUMMARY.md"), "").unwrap();
        let real = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../exercises");
        // `src` は、どの演習も使う共通のコードである。
        for folder in FOLDERS.into_iter().chain(["src"]) {
            for file in real.join(folder).read_dir().unwrap() {
                let file = file.unwrap();
                let name = format!("{folder}/{}", file.file_name().display());
                // テキストとして読めないのは、Finder やエディターの残したものである。
                let Ok(text) = fs::read_to_string(file.path()) else { continue };
                book.write(&name, &text);
            }
        }
        let list = fs::read_to_string(real.join("exercises.toml")).unwrap();
        let (_, other_lists) = list.split_once(']').unwrap();
        // 文字列の配列の Debug 出力は、そのまま TOML の配列として読める。
        book.write("exercises.toml", &format!("exercises = {FOLDERS:?}{other_lists}"));
        book
    }

    /// フォルダーの名前を変えた、同じ本。
    pub(super) fn renamed(self) -> Book {
        let folder = tempfile::tempdir().unwrap();
        fs::rename(self.0.path(), folder.path()).unwrap();
        Book(folder)
    }

    /// `crates/exercises` からの相対パス `name` を、絶対パスにする。
    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join("crates/exercises").join(name)
    }

    /// [`Book::path`] の指すファイルを読む。
    pub(super) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    /// [`Book::path`] の指すファイルを、親のディレクトリごと作って書く。
    /// 書いている途中を `--watch` が保存と数えないように、別の名前で書いてから置き換える。
    pub(super) fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        let draft = self.0.path().join("draft");
        fs::write(&draft, text).unwrap();
        fs::rename(draft, self.path(name)).unwrap();
    }

    /// 問題の関数を `function` に書き換えて、保存する。
    pub(super) fn answer(&self, key: &str, function: &str) {
        let starter = self.read(&format!("{}/starter.rs", folder(key)));
        // 問題の関数は、最初の `fn` から `main` の前までである。
        let from = starter.find("\nfn ").unwrap();
        let to = starter.find("\npub fn main").unwrap();
        let answer = format!("{}\n{function}{}", &starter[..from], &starter[to..]);
        self.write(&format!("answers/{key}.rs"), &answer);
    }

    /// 解答を、読者の答えとして保存する。
    pub(super) fn solve(&self, key: &str) {
        self.answer(key, &self.read(&format!("{}/solution.rs", folder(key))));
    }

    /// [`SECOND`] の答えを、`body` を実行するだけの関数にする。
    pub(super) fn misbehave(&self, body: &str) {
        self.answer(SECOND, &format!("fn usable(_: i64, _: i64) -> i64 {{ {body} }}"));
    }

    /// この本で動かす `cargo run -- exercise`。
    pub(super) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_workbook"));
        command.current_dir(self.0.path()).arg("exercise").args(arguments);
        command
    }

    /// 動かして、終了コードと、出るはずの文を確かめる。標準出力と標準エラー出力をつないで返す。
    #[track_caller]
    pub(super) fn expect(&self, arguments: &[&str], code: i32, told: &[&str]) -> String {
        let output = self.command(arguments).output().unwrap();
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert_eq!(output.status.code(), Some(code), "{text}");
        for part in told {
            assert!(text.contains(part), "「{part}」がない:\n{text}");
        }
        text
    }
}
