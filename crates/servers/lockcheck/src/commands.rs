//! サブコマンドの実行と、終了コード。

use std::io::{self, Write as _};
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Result, anyhow, bail};
use clap::Parser as _;
use clap::error::ErrorKind;
use harness::sandbox::{self, Options};
use report_card::{Card, Mark, Scenario};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use serde::Serialize;
use signal_hook::consts::{SIGHUP, SIGINT, SIGTERM};
use signal_hook::flag;

use crate::campaign::{self, say};
use crate::cli::{self, Check, Command, Terms};
use crate::error::cause;
use crate::files::{load_card, require_writable, save};
use crate::server::Choice;
use crate::trial::Setup;
use crate::{init, junit, wrap};

/// 終了コード。不合格の筋書きがあった。
const FAILED: u8 = 1;
/// 終了コード。成績表を作れなかった。
const COULD_NOT_RUN: u8 = 2;
/// 終了コード。不合格はないが、判定できなかった筋書きがあった。
const UNDECIDED: u8 = 3;
/// 終了コード。中断された。シェルの慣習どおり、128 に SIGINT の番号を足してある。
const INTERRUPTED: u8 = 130;
/// 開けるファイルの数。1 つのクライアントが、接続ごとに 2 つを使う。
const FILES: u64 = 16_384;

/// 引数のコマンドを実行する。
#[must_use]
pub fn main() -> ExitCode {
    let code = execute().unwrap_or_else(|error| {
        say(&error.to_string());
        match error.downcast_ref() {
            Some(sandbox::Error::Interrupted) => INTERRUPTED,
            _ => COULD_NOT_RUN,
        }
    });
    code.into()
}

/// サブコマンドを実行し、終了コードを返す。
fn execute() -> Result<u8> {
    let command = match Command::try_parse() {
        Ok(command) => command,
        Err(error) => return explain(&error).map(|()| 0),
    };
    match command {
        Command::Run(check) => return run(&check, None),
        Command::Wrap { check, terms } => {
            return run(&Check { is_wrapped: true, ..check }, Some(&terms));
        }
        Command::Init { language, directory } => print(&init::write(language, &directory)?)?,
        Command::Scenarios => print(&scenarios())?,
        Command::WrapAdapter { terms, command } => wrap::serve(&terms, &command)?,
        Command::WrapHolder { port } => wrap::hold(port),
    }
    Ok(0)
}

/// 筋書きの名前と題の一覧。
fn scenarios() -> String {
    Scenario::ALL.iter().map(|it| format!("{:10}{}\n", it.name(), it.title())).collect()
}

/// ヘルプかバージョンを求められたなら表示し、読めない引数ならエラーにする。
fn explain(error: &clap::Error) -> Result<()> {
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            print(cli::HELP)
        }
        ErrorKind::DisplayVersion => print(&error.to_string()),
        _ => Err(anyhow!(cli::refusal(error))),
    }
}

/// 成績表を作り、終了コードを返す。`terms` は、`wrap` のときだけある。
fn run(check: &Check, terms: Option<&Terms>) -> Result<u8> {
    // 書けない場所と読めないファイルは、待たせる前に知らせる。
    for path in [&check.json, &check.junit, &check.history].into_iter().flatten() {
        require_writable(path)?;
    }
    let expected = check.expect.as_deref().map(load_card).transpose()?;
    let setup = setup(check, terms)?;
    raise_file_limit();

    let interrupt = catch_signals(&setup.options)?;
    let result = campaign::run(&setup, check, expected.as_ref());
    if interrupt.load(Ordering::Relaxed) {
        // 途中までの成績表は、前に保存したものを上書きしないよう、表示だけにする。
        // 中断のあとのエラーは、中断のせいである。
        if let Ok((card, runs)) = result
            && !runs.is_empty()
        {
            let _ = print(&format!("\n{}", card.summary()));
        }
        bail!(sandbox::Error::Interrupted);
    }
    let (card, runs) = result?;

    if let Some(path) = &check.history {
        save(path, &json(&runs)?)?;
    }
    conclude(&card, check, expected.as_ref())
}

/// 中断されたら立つフラグを返す。
/// 2 回目の Ctrl-C ではすぐに終了し、片づけはサンドボックスのシェルに任せる。
fn catch_signals(options: &Options) -> Result<Arc<AtomicBool>> {
    // `options.interrupt` はエラーでも立つので、シグナルだけで立つフラグを別に持つ。
    let interrupt = Arc::<AtomicBool>::default();
    // ハンドラーは登録の順に動く。これを先にしないと、1 回目の Ctrl-C で終了してしまう。
    flag::register_conditional_shutdown(SIGINT, INTERRUPTED.into(), Arc::clone(&interrupt))?;
    for signal in [SIGINT, SIGTERM, SIGHUP] {
        flag::register(signal, Arc::clone(&interrupt))?;
        flag::register(signal, Arc::clone(&options.interrupt))?;
    }
    Ok(interrupt)
}

/// 引数から、どの実行にも共通の設定を作る。
fn setup(check: &Check, terms: Option<&Terms>) -> Result<Setup> {
    let server = match check.server {
        Some(kind) => Choice::Private(kind),
        None if check.target.is_empty() => Choice::Commands(check.start.clone()),
        None => Choice::target(&check.target, check.allow_remote)?,
    };
    let command = match terms {
        Some(terms) => wrap::adapter(terms, &check.command)?,
        None => check.command.clone(),
    };
    let patience = Duration::from_secs(check.patience);
    let options = Options { patience, denies_superuser: true, ..Options::default() };
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    Ok(Setup {
        command,
        server,
        options,
        is_thorough: check.all,
        starting: 0.into(),
        cores,
        suspect: None.into(),
    })
}

/// 開けるファイルの数を、ハードリミットの範囲で [`FILES`] まで上げる。
fn raise_file_limit() {
    let limit = getrlimit(Resource::Nofile);
    // どちらのリミットでも、`None` は無制限を表す。
    let wanted = limit.maximum.unwrap_or(FILES).min(FILES);
    // すでに十分に大きければ、下げない。
    let current = limit.current.map(|it| it.max(wanted));
    // 上げられなくても、接続の少ないクライアントなら足りる。
    let _ = setrlimit(Resource::Nofile, Rlimit { current, ..limit });
}

/// 成績表を表示して保存し、終了コードを返す。
fn conclude(card: &Card, check: &Check, expected: Option<&Card>) -> Result<u8> {
    let checks = card.checks(expected);
    // 1 つの場合を再現したときは、未実施ばかりの表で、違反の履歴を画面から押し出さない。
    let is_one_case = matches!(&check.scenario[..], [name] if name.contains('/'));
    let mut text = if is_one_case && !card.causes().is_empty() {
        format!("\n{}", card.failures())
    } else {
        format!("\n{}", card.summary())
    };
    if expected.is_some() {
        text += "\n--expect の成績表と比べた。\n";
        // 不合格か判定できずで、説明のあるものだけを挙げる。
        for row in &checks {
            if row.mark > Mark::NotTried && !row.message.is_empty() {
                text += &format!("  {} {}: {}\n", row.mark.sign(), row.name, row.message);
            }
        }
    }

    // 1 回で書けば、`head` が先に終了しても、たいていは書き終えている。書けなくても、保存はする。
    let printed = print(&text);
    if let Some(path) = &check.json {
        save(path, &json(card)?)?;
    }
    if let Some(path) = &check.junit {
        save(path, &junit::render(card, &checks))?;
    }
    printed?;

    // いちばん悪い判定で、終了コードを決める。
    Ok(match checks.iter().map(|it| it.mark).max() {
        Some(Mark::Failed) => FAILED,
        Some(Mark::Undecided) => UNDECIDED,
        _ => 0,
    })
}

/// 差分を読めるよう、筋書き、違反、操作、リクエストの 1 つごとに行を改めた JSON。
fn json(value: &impl Serialize) -> Result<String> {
    // 文字列の中の引用符はエスケープされているので、この並びは文字列の中には現れない。
    let text = serde_json::to_string(value)?
        .replace("{\"scenario\":", "\n{\"scenario\":")
        .replace("{\"problem\":", "\n {\"problem\":")
        .replace("{\"at\":", "\n  {\"at\":")
        .replace("{\"called\":", "\n  {\"called\":");
    Ok(text + "\n")
}

/// 標準出力に書く。`print!` と違い、閉じられていてもパニックしない。
fn print(text: &str) -> Result<()> {
    io::stdout().write_all(text.as_bytes()).map_err(|error| {
        anyhow!("標準出力に書けない({})ので、パイプかリダイレクトの先を確かめる。", cause(&error))
    })
}
