//! 「自分のコードをテストする」のページのテストを、載せたとおりに、各言語のランナーで動かす。

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use chart::Status;
use harness::sandbox::Proxy;

use crate::program::install;
use crate::server::{Database, Server};
use crate::{Row, pin};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");
const HERE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/apps/own_test");

/// ページのファイルを貼ったフォルダーと、そのためのサーバー。
struct Folder {
    path: PathBuf,
    /// テストを動かすコマンド
    runner: String,
    /// `ship` のあるファイル
    file: &'static str,
    redis: u16,
    proxy: Proxy,
    _server: Server,
}

impl Folder {
    /// `language` のファイルを貼る。`setup` は、ライブラリを用意するコマンドである。
    fn paste(language: &str, file: &'static str, setup: &str, runner: &str) -> Result<Folder> {
        let mut server = Server::start(Database::Postgres, "")?;
        let redis = server.sandbox.start_redis(&[])?;
        let proxy = Proxy::open(std::slice::from_ref(&server.address))?;
        let path = server.sandbox.directory().join("shop");
        fs::create_dir(&path)?;
        let folder = Folder { path, runner: runner.into(), file, redis, proxy, _server: server };
        let files = format!("'{ROOT}/book/files/own-test'");
        let paste = format!("cp -R {files}/*.sql {files}/{language}/* . && {setup}");
        assert_eq!(folder.failure(&paste)?, None);
        Ok(folder)
    }

    fn python() -> Result<Folder> {
        let pytest =
            format!("PYTHONPATH='{0}' '{0}/.venv/bin/pytest' --tb=line", install("python")?);
        let setup = format!("cp '{HERE}'/*.py '{ROOT}'/book/files/*.sql .");
        Folder::paste("python", "shipping.py", &setup, &pytest)
    }

    /// `script` が失敗したら、その出力。
    fn failure(&self, script: &str) -> Result<Option<String>> {
        let mut shell = Command::new("sh");
        shell.args(["-c", script]).current_dir(&self.path).env("PYTHONDONTWRITEBYTECODE", "1");
        shell.env("RACE_DATABASE_URL", Database::Postgres.url(self.proxy.ports()[0]));
        shell.env("RACE_REDIS_URL", format!("redis://127.0.0.1:{}", self.redis));
        let output = shell.env("NODE_DISABLE_COMPILE_CACHE", "1").output()?;
        let printed = String::from_utf8([output.stdout, output.stderr].concat())?;
        Ok((!output.status.success()).then_some(printed))
    }

    fn read(&self, file: &str) -> Result<String> {
        Ok(fs::read_to_string(self.path.join(file))?)
    }

    /// `ship` のファイルを `source` にすると、`sentences` を述べて落ちる。空なら、通る。
    fn expect(&self, source: &str, sentences: &[&str]) -> Result<()> {
        fs::write(self.path.join(self.file), source)?;
        let printed = self.failure(&self.runner)?.unwrap_or_default();
        let is_told = sentences.iter().all(|it| printed.contains(it));
        ensure!(is_told && printed.is_empty() == sentences.is_empty(), "{sentences:?}\n{printed}");
        Ok(())
    }

    /// どの言語でも同じ、赤と緑と、準備を誤ったときの文。
    fn check(&self) -> Result<()> {
        let plain = self.read(self.file)?;
        let mended = self.read(&format!("mended/{}", self.file))?;
        self.expect(&plain, &LOST)?;
        self.expect(&mended, &[])?;
        let read = "FROM demo_items WHERE id = 42";
        self.expect(&plain.replace(read, &format!("{read} FOR UPDATE")), &[])?;
        self.expect(&mended.replace("42 AND", "0 AND"), &["何も出荷されていない"])?;
        self.expect(&plain.replace("INTO demo", "INTO no"), &["想定外のエラー"])?;
        let unstopped = plain.replace("SET stock", "SET version").replace("pausing::pause()", "()");
        self.expect(&unstopped, &["A が書き込みの直前まで来ない"])?;
        let unset = self.failure(&format!("unset RACE_DATABASE_URL; {}", self.runner))?;
        ensure!(unset.is_some_and(|it| it.contains("RACE_DATABASE_URL")));
        Ok(())
    }

    /// Python の `source` を両方の順序で試した、表の行。
    fn row(&self, name: &str, source: &str) -> Result<Row> {
        fs::write(self.path.join(self.file), source)?;
        let mut row = vec![name.to_owned()];
        for first in ["B", "A"] {
            let Some(printed) = self.failure(&format!("{} -k '[{first}]'", self.runner))? else {
                row.push(Status::Safe.cell("通る").to_string());
                continue;
            };
            let (_, stock) =
                printed.split_once("8 個出荷して、在庫が ").context(printed.clone())?;
            row.push(Status::of(true).cell(&format!("在庫が {}", &stock[..2])).to_string());
        }
        Ok(row)
    }
}

const LOST: [&str; 2] = ["8 個出荷して、在庫が 97", "8 個出荷して、在庫が 95"];

fn design(name: &str) -> String {
    format!("from designs import {name} as ship")
}

#[test]
#[ignore = "サーバーが要る"]
fn the_test_tells_the_designs_apart() -> Result<()> {
    let folder = Folder::python()?;
    let designs = [
        ("何も足さない", folder.read("shipping.py")?),
        ("自動で延長する", design("renewed")),
        ("書く前に持ち主か確かめる", design("checked")),
        ("トークンを比べる(登録なし)", design("token")),
        ("トークンを登録して比べる", design("registered")),
        ("バージョンを比べる", folder.read("mended/shipping.py")?),
        ("FOR UPDATE で読む", design("for_update")),
    ];
    let rows = designs.iter().map(|(name, source)| folder.row(name, source));
    let header = ["Redis のロックに足す対策", "B が先に書く", "A が先に書く"];
    pin("22-calling-code", "designs", &header, rows.collect::<Result<_>>()?)?;
    Ok(pinning::renew_sources("crates/chapters/22-calling-code/recorded/designs.sources")?)
}

#[test]
#[ignore = "サーバーが要る"]
fn pytest_is_red_and_then_green() -> Result<()> {
    let folder = Folder::python()?;
    let plain = folder.read("shipping.py")?;
    folder.check()?;
    folder.expect(&design("orm"), &LOST)?;
    folder.expect(&design("nowait"), &[])?;
    folder.expect(&plain.replace("lock:", "other:"), &["ロックのキーがない"])?;
    // A だけのエラーは、失ったロックの解放の例外に隠れる。
    folder.expect(&format!("{plain}        assert quantity == 5"), &["想定外のエラー"])
}

#[test]
#[ignore = "サーバーが要る"]
fn the_page_shows_why_the_test_fails() -> Result<()> {
    let pytest = format!("COLUMNS=56 '{}/.venv/bin/pytest'", install("python")?);
    let printed = Folder::python()?.failure(&pytest)?.context("テストが通った")?;
    let reasons: Vec<_> = printed.lines().filter(|it| it.starts_with(['_', 'E'])).collect();
    insta::assert_snapshot!("failure", reasons.join("\n"));
    Ok(())
}

/// `file` の場面を、載せたヘルパーの隣で動かす。どの場面も、赤になるはずの設計では赤を確かめる。
fn scenes_pass(file: &str) -> Result<()> {
    let folder = Folder::python()?;
    let failure = folder.failure(&format!("{} --tb=short {file}", folder.runner))?;
    ensure!(failure.is_none(), failure.unwrap_or_default());
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn each_shape_is_red_until_it_is_rightly_mended() -> Result<()> {
    scenes_pass("shapes.py")
}

#[test]
#[ignore = "サーバーが要る"]
fn a_false_green_turns_red_as_the_page_tells() -> Result<()> {
    scenes_pass("false_greens.py")
}

#[test]
#[ignore = "サーバーが要る"]
fn a_lock_of_any_kind_is_taken_away() -> Result<()> {
    scenes_pass("locks.py")
}

#[test]
#[ignore = "サーバーが要る"]
fn a_stop_before_the_commit_finds_what_the_first_stop_passes() -> Result<()> {
    scenes_pass("before_commit.py")
}

#[test]
#[ignore = "サーバーが要る"]
fn racy_async_code_does_not_pass() -> Result<()> {
    scenes_pass("event_loop.py")
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_the_django_hook_fires_on_mysql() -> Result<()> {
    let folder = Folder::python()?;
    let mysql = Server::start(Database::Mysql, "")?;
    let proxy = Proxy::open(std::slice::from_ref(&mysql.address))?;
    let command = format!("MYSQL_PORT={} {} on_mysql.py", proxy.ports()[0], folder.runner);
    assert_eq!(folder.failure(&command)?, None);
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_a_worker_that_never_ends_fails_the_test() -> Result<()> {
    let folder = Folder::python()?;
    let endless =
        folder.read("shipping.py")? + "    __import__('time').sleep(999 * (quantity - 3))";
    folder.expect(&endless, &["ワーカーが終わらない"])
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_go_test_is_red_and_then_green() -> Result<()> {
    let setup = format!("cp '{ROOT}'/crates/chapters/22-calling-code/programs/go/go.* .");
    Folder::paste("go", "shipping.go", &setup, "go test")?.check()
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_node_test_is_red_and_then_green() -> Result<()> {
    let setup = format!(
        "ln -s '{0}/node_modules' '{0}/package.json' . && npx tsc --noEmit --strict \
         --skipLibCheck --module nodenext --types node --allowImportingTsExtensions *.ts",
        install("typescript")?
    );
    Folder::paste(
        "typescript",
        "shipping.ts",
        &setup,
        "node --test --test-force-exit shipping.test.ts",
    )?
    .check()
}

#[test]
#[ignore = "サーバーが要る"]
fn weekly_cargo_test_is_red_and_then_green() -> Result<()> {
    let setup = format!("cp '{HERE}/Cargo.toml.in' Cargo.toml && cp '{ROOT}/Cargo.lock' .");
    let runner = format!("cargo test --target-dir '{}/own-test'", env!("CARGO_TARGET_TMPDIR"));
    Folder::paste("rust", "lib.rs", &setup, &runner)?.check()
}
