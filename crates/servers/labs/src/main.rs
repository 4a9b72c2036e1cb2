//! 実験を動かし、起きたことを 1 手ずつ端末に見せる。

use std::io::Write as _;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use clap::Parser;
use clap::error::{ContextKind, ErrorKind};
use harness::sandbox::{self, Options};
use history::{Event, Operation, Outcome, normalized};
use labs::live::{self, Progress};
use labs::{Lab, Product};
use signal_hook::consts::{SIGHUP, SIGINT, SIGTERM};

const COMMAND: &str = "cargo run -p labs --features servers --";
const USAGE: &str = "\
製品の名前ならその実験をすべて、実験の名前ならその 1 つを動かす。
  --patience 秒      1 つの応答を待つ上限(1 から 3600 まで。既定は 60)";
/// Ctrl-C で終わったコマンドの、ふつうの終了コード。
const INTERRUPTED: u8 = 130;

// コマンドの引数。ヘルプは clap に作らせず、`USAGE` を表示する。
#[derive(Parser)]
struct Args {
    name: Option<String>,
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u64).range(1..=3600))]
    patience: u64,
}

fn main() -> ExitCode {
    let Err(error) = run() else { return ExitCode::SUCCESS };
    let _ = writeln!(std::io::stderr(), "{error}");
    match error.downcast_ref() {
        Some(live::Error::Sandbox(sandbox::Error::Interrupted)) => INTERRUPTED.into(),
        _ => ExitCode::FAILURE,
    }
}

/// 引数を読み、選ばれた実験を順に動かす。名前がなければ、一覧を表示する。
fn run() -> Result<()> {
    // ワーカーも同じ実行ファイルである。ワーカーとして起動されたなら、ここから戻らない。
    live::work_if_spawned()?;
    let args = match Args::try_parse() {
        Err(error) if error.kind() == ErrorKind::DisplayHelp => return list(),
        parsed => parsed.map_err(|error| misread(&error))?,
    };
    let Some(name) = args.name else { return list() };
    let chosen = choose(&name)?;
    let patience = Duration::from_secs(args.patience);
    let options = Options { patience, ..Options::default() };
    catch_signals(&options)?;

    for (number, &lab) in (1..).zip(&chosen) {
        say(&format!("[{number}/{}] {}: {}", chosen.len(), lab.name, lab.title))?;
        show(lab, &options)?;
    }
    // 選ばれた実験は、どれも同じ製品のものである。
    say(&format!("解説は book/{}.md にある。", chosen[0].product().name()))
}

/// 終了のシグナルを受けたら、`options` の中断のフラグを立てる。
fn catch_signals(options: &Options) -> Result<()> {
    // 出力が詰まっていても、二度目の Ctrl-C では、すぐに終わる。
    // 片づけは、サンドボックスのシェルが引き継ぐ。
    // ハンドラーは登録した順に動くので、フラグを見るこちらを先にする。
    let interrupt = options.interrupt.clone();
    signal_hook::flag::register_conditional_shutdown(SIGINT, INTERRUPTED.into(), interrupt)?;
    for signal in [SIGINT, SIGTERM, SIGHUP] {
        signal_hook::flag::register(signal, options.interrupt.clone())?;
    }
    Ok(())
}

/// clap の英語のエラーを、対処を添えた 1 文にする。
fn misread(error: &clap::Error) -> anyhow::Error {
    // clap がどの引数かを示さなければ、名前は空のままにする。
    let which = error.get(ContextKind::InvalidArg).map(ToString::to_string).unwrap_or_default();
    // `--patience <PATIENCE>` の形で示されるので、最初の語だけを取る。
    let which = chart::escape_for_display(which.split(' ').next().unwrap_or_default());
    anyhow!("引数 {which} を読めないので、{COMMAND} --help で書き方を見る。")
}

/// 使い方と、実験の一覧を表示する。
fn list() -> Result<()> {
    say(&format!("使い方: {COMMAND} 名前\n{USAGE}"))?;
    for product in Product::ALL {
        say(&format!("\n{}", product.name()))?;
        for lab in product.labs() {
            say(&format!("  {:24}{}", lab.name, lab.title))?;
        }
    }
    Ok(())
}

/// 実験か製品の名前 `name` に当たる実験。少なくとも 1 つを返す。
fn choose(name: &str) -> Result<Vec<&'static Lab>> {
    let wanted = name.to_lowercase();
    let is_chosen = |lab: &&Lab| lab.name == wanted || lab.product().name() == wanted;
    let chosen: Vec<&Lab> = labs::ALL.iter().filter(is_chosen).collect();

    // 入力をエラーメッセージに含めるので、端末に表示しても安全な文字列にする。
    let name = chart::escape_for_display(name);
    let products = Product::ALL.map(Product::name).join("、");
    ensure!(!chosen.is_empty(), "{name} という実験はないので、{products} から選ぶ。");
    Ok(chosen)
}

/// `lab` を動かしながら見せ、終わったら本の記録と比べる。
fn show(lab: &'static Lab, options: &Options) -> Result<()> {
    // ワーカーには、この実行ファイルを使う。
    let program =
        std::env::current_exe().context("自分の実行ファイルが分からないので、ビルドし直す。")?;
    // 途中の表示の失敗は無視する。読む相手がいなくなれば、実験のあとの `say` が気づく。
    let mut report = |progress: Progress<'_>| drop(say(&describe(lab, progress)));
    let operations = live::record(lab, &program, options, &mut report)?;

    // 履歴には、少なくとも起動の 1 行がある。
    let stock = operations.last().map(|it| it.observed.stock).unwrap_or_default();
    say(&format!("結末: {}在庫は {stock} 個である。", Outcome::of(&operations).sentence()))?;

    // 時刻とトークンの値は毎回違うので、正規化してから比べる。
    let saved = lab.recorded()?;
    if normalized(&operations) != normalized(&saved) {
        show_saved(lab, &saved)?;
        bail!("本の記録と違う結果になったので、途中で止めていなければ、上の 2 つを見比べる。");
    }
    say("時刻とトークンの値のほかは、本の記録と同じである。\n")
}

/// 本の記録 `saved` を、動かしたときと同じ形で見せる。
fn show_saved(lab: &Lab, saved: &[Operation]) -> Result<()> {
    say("本の記録:")?;
    for count in 1..=saved.len() {
        say(&describe(lab, Progress::Recorded(&saved[..count])))?;
    }
    Ok(())
}

/// いま起きたことか、これから待つことを述べる 1 行。
fn describe(lab: &Lab, progress: Progress<'_>) -> String {
    match progress {
        Progress::Waiting(what, limit) => {
            format!("  {what}を待っている(最長 {} 秒)。", limit.as_secs())
        }
        Progress::Recorded([Operation { event: Event::Ready(software), .. }]) => {
            format!("  {software} の用意ができた。")
        }
        Progress::Recorded(so_far) => {
            // 図と同じ文を見せるために、ここまでの図の最後の手を使う。
            let last = lab.timeline(so_far).steps.pop().unwrap_or_default();
            format!("  {:>5} ミリ秒  {}", last.time, last.words)
        }
    }
}

/// 1 行を表示する。`println!` と違い、出力の先が閉じていてもパニックしない。
fn say(line: &str) -> Result<()> {
    writeln!(std::io::stdout(), "{line}").context("出力の先が閉じたので、やめた。")
}
