//! `book/files` のプログラムを、専用のプロキシを通して起動する。
//! 見るのは、終了コード、出力、送ったリクエストだけである。

use std::fs::{self, File};
use std::io::{PipeWriter, Write as _};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::{Address, Process, Proxy, Trap};

use crate::server::{Database, Server};

/// プロキシの宛先のうち、データベースの番号。倉庫の API があれば、その次である。
pub(crate) const DATABASE: usize = 0;

/// 本文のタブ。
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Language {
    Python,
    Go,
    Typescript,
    Rust,
    /// Python で、MySQL につなぐ
    PythonOnMysql,
}

/// 起動できるプログラム。
#[derive(Clone, Debug)]
pub(crate) struct Program {
    pub database: Database,
    /// 実行ファイルと、その引数
    pub command: Vec<String>,
    /// `DATABASE_URL` の後ろに足す設定
    pub settings: &'static str,
    /// 環境変数 `FIRST_DAY`。空なら渡さない
    pub first_day: String,
}

impl Program {
    /// `book/files/<name>.*` のうち、`language` のものをビルドする。
    pub(crate) fn build(name: &str, language: Language) -> Result<Program> {
        let python = |file: String| {
            let out = install("python")?;
            anyhow::Ok(vec![format!("{out}/.venv/bin/python"), format!("{out}/{file}")])
        };
        let command = match language {
            Language::Python => python(format!("{name}.py"))?,
            Language::PythonOnMysql => python(format!("{name}_mysql.py"))?,
            Language::Go => vec![format!("{}/bin/{name}", install("go")?)],
            Language::Typescript => {
                vec!["node".to_owned(), format!("{}/{name}.js", install("typescript")?)]
            }
            Language::Rust => {
                let beside = Path::new(env!("CARGO_BIN_EXE_orders")).with_file_name(name);
                vec![beside.display().to_string()]
            }
        };
        let is_mysql = language == Language::PythonOnMysql;
        let database = if is_mysql { Database::Mysql } else { Database::Postgres };
        // 本文が、PgBouncer を通すときに足すよう述べている設定。
        let settings = if language == Language::Go { "&default_query_exec_mode=exec" } else { "" };
        Ok(Program { database, command, settings, first_day: String::new() })
    }

    /// Python のプログラムの `defence` を、`instead` に書き換えたもの。
    pub(crate) fn without(&self, defence: &str, instead: &str) -> Result<Program> {
        let source = fs::read_to_string(&self.command[1])?;
        ensure!(source.contains(defence), "{} に {defence} がない", self.command[1]);
        let command =
            vec![self.command[0].clone(), "-c".to_owned(), source.replace(defence, instead)];
        Ok(Program { command, ..self.clone() })
    }

    /// 起動する。`api` は倉庫の API の場所である。`trap` があれば、そのリクエストを捕まえる。
    pub(crate) fn start(
        &self,
        server: &Server,
        api: Option<&Address>,
        trap: Option<(&Request, Trap)>,
    ) -> Result<Run> {
        let nodes: Vec<_> = [&server.address].into_iter().chain(api).cloned().collect();
        let proxy = Proxy::open(&nodes)?;
        if let Some((request, trap)) = trap {
            proxy.arm_node(request.node, request.nth, trap);
        }
        let port = proxy.ports()[DATABASE];
        let mut command = Command::new(&self.command[0]);
        command.args(&self.command[1..]).env("LC_ALL", "C.UTF-8").env("no_proxy", "127.0.0.1");
        let settings = if server.is_pooled { self.settings } else { "" };
        command.env("DATABASE_URL", self.database.url(port) + settings);
        if !self.first_day.is_empty() {
            command.env("FIRST_DAY", &self.first_day);
        }
        if let Some(port) = proxy.ports().get(DATABASE + 1) {
            command.env("WAREHOUSE_URL", format!("http://127.0.0.1:{port}/shipments"));
        }

        // プロキシのポートは、動いているプロセスごとに違うので、ログの名前に使う。
        let log = server.sandbox.directory().join(format!("{port}.log"));
        let output = File::create(&log)?;
        let (stdin, keyboard) = std::io::pipe()?;
        command.stdin(stdin).stdout(output.try_clone()?).stderr(output);
        let process = server.sandbox.spawn(&mut command)?;
        Ok(Run { process, proxy, keyboard, log, requests: Vec::new() })
    }
}

/// `apps/install` で `language` のプログラムをビルドし、そのディレクトリを返す。
pub(crate) fn install(language: &str) -> Result<String> {
    let out = format!("{}/recipes-{language}", env!("CARGO_TARGET_TMPDIR"));
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/apps/install");
    let built = Command::new(script).args([language, &out]).output()?;
    let said = String::from_utf8_lossy(&[built.stdout, built.stderr].concat()).into_owned();
    ensure!(built.status.success(), "{language} のプログラムをビルドできない。\n{said}");
    Ok(out)
}

/// プログラムの送った、1 つのリクエスト。
#[derive(Clone, Debug)]
pub(crate) struct Request {
    /// プロキシの宛先の番号
    pub node: usize,
    /// その宛先への何番目か。1 から数える
    pub nth: usize,
    /// 中身のうち、読める文字
    pub text: String,
    /// プロキシが捕まえたか
    pub is_trapped: bool,
}

/// 1 台のサーバーでの、1 回の実行。
pub(crate) struct Run {
    pub process: Process,
    pub proxy: Proxy,
    /// 標準入力
    keyboard: PipeWriter,
    /// 標準出力と標準エラー出力を書くファイル
    log: PathBuf,
    requests: Vec<Request>,
}

impl Run {
    /// ここまでに送ったリクエスト。
    pub(crate) fn requests(&mut self) -> &[Request] {
        for heard in self.proxy.take_heard() {
            let nth = self.requests.iter().filter(|it| it.node == heard.node).count() + 1;
            let readable = heard.bytes.iter().filter(|it| (b' '..=b'~').contains(it));
            let text = readable.map(|&it| char::from(it)).collect();
            let is_trapped = heard.trap.is_some();
            self.requests.push(Request { node: heard.node, nth, text, is_trapped });
        }
        &self.requests
    }

    /// リクエストが捕まるか、プロセスが終わるまで待つ。捕まったかを返す。
    pub(crate) fn wait_for_trap(&mut self, server: &mut Server) -> Result<bool> {
        let is_trapped = |run: &mut Run| run.requests().iter().any(|it| it.is_trapped);
        server
            .wait_until("リクエスト", |_| Ok(self.process.has_exited() || is_trapped(self)))?;
        Ok(is_trapped(self))
    }

    /// 終わるまで待ち、終了コードが 0 だったかを返す。
    pub(crate) fn succeeds(&mut self, server: &mut Server) -> Result<bool> {
        let ended =
            server.wait_until("プログラムの終了", |_| Ok(self.process.has_exited()));
        ended.with_context(|| self.output())?;
        Ok(self.process.wait()?.success())
    }

    /// ここまでの出力。
    pub(crate) fn output(&self) -> String {
        String::from_utf8_lossy(&fs::read(&self.log).unwrap_or_default()).into_owned()
    }

    /// Enter を押す。もう終わっていれば、何も起きない。
    pub(crate) fn press_enter(&mut self) {
        let _ = self.keyboard.write_all(b"\n");
    }
}
