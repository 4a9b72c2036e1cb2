//! Chromium を動かす。

use std::ffi::OsString;
use std::path::Path;
use std::process::{Command, Output};

use anyhow::{Context as _, Result};
use tempfile::TempDir;

/// 探すブラウザ。環境変数 `CHROMIUM` があれば、それだけを使う。
const BROWSERS: [&str; 6] = [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
];

/// 画面を開かずに動かすブラウザ。
pub(crate) struct Browser {
    program: OsString,
    /// ブラウザに渡す HTML と、できた PDF を置くところ
    work: TempDir,
}

impl Browser {
    /// 候補のうち、ファイルがあるか、`PATH` から起動できる最初のブラウザ。
    pub(crate) fn find() -> Result<Browser> {
        let candidates = match std::env::var_os("CHROMIUM") {
            Some(named) => vec![named],
            None => BROWSERS.map(OsString::from).into(),
        };
        let is_there = |program: &OsString| {
            Path::new(program).is_file() || Command::new(program).arg("--version").output().is_ok()
        };
        let program = candidates.into_iter().find(is_there).context(
            "EPUB と PDF を作るには Chromium が要るので、\
             パッケージ chromium を入れるか、環境変数 CHROMIUM で場所を指す。",
        )?;
        Ok(Browser { program, work: tempfile::tempdir()? })
    }

    /// `html` のスクリプトを動かしたあとの HTML。
    pub(crate) fn evaluate(&self, html: &str) -> Result<String> {
        Ok(String::from_utf8(self.open(html, &["--dump-dom"])?.stdout)?)
    }

    /// `html` を、オプション `option` を足して PDF にする。
    pub(crate) fn print(&self, html: &str, option: &str) -> Result<Vec<u8>> {
        let pdf = self.work.path().join("book.pdf");
        let target = format!("--print-to-pdf={}", pdf.display());
        let output = self.open(html, &[&target, "--no-pdf-header-footer", option])?;

        // 成否は、終了コードではなく、PDF ができたかどうかで決める。
        let errors = String::from_utf8_lossy(&output.stderr);
        let bytes = std::fs::read(&pdf)
            .with_context(|| format!("Chromium が PDF を作らなかった。{errors}"))?;
        // 次の回が失敗したときに、この PDF を読まないように消す。
        std::fs::remove_file(pdf)?;
        Ok(bytes)
    }

    /// `html` を開き、ブラウザが終わるのを待つ。
    fn open(&self, html: &str, options: &[&str]) -> Result<Output> {
        let work = self.work.path();
        let page = work.join("book.html");
        std::fs::write(&page, html)?;
        // コンテナーの中や root では、サンドボックスを使えない。読ませるのは、自分のページだけである。
        Command::new(&self.program)
            .args(["--headless", "--no-sandbox", "--disable-gpu"])
            .args(["--disable-background-networking", "--font-render-hinting=none"])
            .args(options)
            .arg(format!("--user-data-dir={}", work.join("profile").display()))
            .arg(&page)
            .output()
            .context("Chromium を動かせない")
    }
}
