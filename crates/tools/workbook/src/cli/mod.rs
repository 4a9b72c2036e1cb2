//! コマンドの受け付け。利用者に見せる文は、すべて日本語にする。

mod publish;
pub mod runner;

use std::process::ExitCode;

use anyhow::{Result, anyhow};
use chart::harmless;
use clap::error::{ContextKind, ErrorKind};
use clap::{Args, CommandFactory as _, Parser, Subcommand};

use crate::site::build;
use crate::system::root;
use crate::system::terminal::{self, TEMPLATE, complain, print};
use crate::{exercise, preprocess, serve, track};
use runner::{Request, Runner};

/// オプションしか取らないコマンドの、説明のテンプレート。
const COMMAND_TEMPLATE: &str = "{about}\n\n使い方: {usage}\n\nオプション:\n{options}";
const USAGE: &str = "cargo run -- [コマンド]";

/// 『動かして学ぶ分散ロック』をビルドし、手元で配信し、筋書きを表示する。
#[derive(Debug, Parser)]
#[command(
    name = "workbook",
    help_template = TEMPLATE,
    override_usage = USAGE,
    subcommand_help_heading = "コマンド(省けば serve)",
    next_help_heading = "オプション",
    disable_help_flag = true,
    disable_help_subcommand = true
)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    help: Help,
}

// clap の `--help` は説明が英語なので、無効にして、これに置き換える。
#[derive(Args, Debug)]
struct Help {
    /// この説明を見せる
    #[arg(short, long, global = true, action = clap::ArgAction::HelpShort)]
    help: Option<bool>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_flag = true)]
enum Command {
    /// 本をビルドし、http://127.0.0.1:3000/ で配信する。変更があればビルドし直す
    #[command(
        help_template = COMMAND_TEMPLATE,
        override_usage = "cargo run -- serve [--port 番号] [--open]"
    )]
    Serve {
        /// 待ち受けるポート(0 なら空いている番号)
        #[arg(long, value_name = "番号", default_value_t = serve::PORT, hide_default_value = true)]
        port: u16,
        /// ブラウザで開く
        #[arg(long)]
        open: bool,
    },
    /// 本を target/book にビルドする
    #[command(help_template = COMMAND_TEMPLATE, override_usage = "cargo run -- build")]
    Build,
    /// 本を EPUB にする。Chromium が要る
    #[command(help_template = COMMAND_TEMPLATE, override_usage = "cargo run -- epub")]
    Epub,
    /// 本を B5 判の PDF にする。Chromium が要る
    #[command(help_template = COMMAND_TEMPLATE, override_usage = "cargo run -- pdf")]
    Pdf,
    /// 筋書きや表を文字で見せる。名前を省けば一覧を見せる
    #[command(help_template = TEMPLATE, override_usage = "cargo run -- show [章::名前]")]
    Show(runner::Show),
    /// 自分のロックを書くプロジェクトを作る
    #[command(
        help_template = TEMPLATE,
        override_usage = "cargo run -- track new ディレクトリ\n       \
                          cargo run -- track install ディレクトリ",
        subcommand
    )]
    Track(track::Command),
    /// 演習を確かめる。名前を省けば、どこまで解けたかと、次にすることを表示する
    #[command(
        help_template = TEMPLATE,
        override_usage = "cargo run -- exercise [名前] [--watch]\n       \
                          cargo run -- exercise コマンド"
    )]
    Exercise(exercise::args::Exercise),
    /// プレイグラウンドのパズルを、今のコードで 1 手ずつ動かす。名前を省けば一覧を見せる
    #[command(help_template = TEMPLATE, override_usage = "cargo run -- play [パズル]")]
    Play(runner::Play),
    /// mdBook の前処理として動く。mdbook build が呼ぶ
    #[command(hide = true)]
    Preprocess {
        #[command(subcommand)]
        query: Option<Query>,
    },
}

// mdBook が、前処理を動かす前にする問い合わせ。
#[derive(Debug, Subcommand)]
enum Query {
    /// このレンダラーに使えるかを、終了コードで答える
    Supports {
        /// レンダラーの名前
        renderer: String,
    },
}

/// コマンドを受け付けて動かす。章のコードが要るコマンドは、`runner` に渡す。
#[must_use]
pub fn run(runner: Runner) -> ExitCode {
    let done = match Cli::try_parse() {
        Ok(cli) => {
            let command = cli.command.unwrap_or(Command::Serve { port: serve::PORT, open: false });
            act(command, runner)
        }
        Err(error) => Ok(answer_unparsed(&error)),
    };
    match done {
        // コマンドが成功しても、出力が欠けていれば失敗にする。
        Ok(_) if terminal::has_lost_output() => {
            complain(&anyhow!("出力を終わりまで書けなかった。出力先の空きと権限を確かめる。"));
            ExitCode::FAILURE
        }
        Ok(code) => code,
        Err(error) => {
            complain(&error);
            ExitCode::FAILURE
        }
    }
}

/// `command` を、担当のモジュールに渡す。
fn act(command: Command, runner: Runner) -> Result<ExitCode> {
    match command {
        Command::Serve { port, open } => {
            // 配信は、エラーのときにしか戻らない。
            serve::run(&root::find()?, port, open).map(|never| match never {})
        }
        Command::Build => build::run(&root::find()?).map(|()| ExitCode::SUCCESS),
        Command::Epub => publish::run(&root::find()?, "epub"),
        Command::Pdf => publish::run(&root::find()?, "pdf"),
        Command::Exercise(arguments) => exercise::run(&root::find()?, arguments),
        Command::Track(command) => track::run(&root::find()?, command),
        Command::Show(arguments) => runner(Request::Show(arguments)),
        Command::Play(arguments) => runner(Request::Play(arguments)),
        Command::Preprocess { query: Some(Query::Supports { renderer }) } => {
            // HTML を書かないレンダラーでは、図を置けない。
            Ok(if renderer == "html" { ExitCode::SUCCESS } else { ExitCode::FAILURE })
        }
        Command::Preprocess { query: None } => {
            preprocess::pipe()?;
            Ok(ExitCode::SUCCESS)
        }
    }
}

/// `--help` には説明を見せ、読めないコマンドにはエラーを見せる。clap の英語の文は使わない。
fn answer_unparsed(error: &clap::Error) -> ExitCode {
    // clap は、`--help` もエラーとして返す。
    if error.kind() == ErrorKind::DisplayHelp {
        print(&error.to_string());
        return ExitCode::SUCCESS;
    }
    let typed = std::env::args_os().skip(1);
    let typed: Vec<String> = typed.map(|word| word.to_string_lossy().into_owned()).collect();
    complain(&refusal(error, &typed));
    // 使い方の誤りは、慣例どおり 2 で終わる。
    ExitCode::from(2)
}

/// 打たれた語 `typed` に合う、`--help` つきのコマンド。たとえば `cargo run -- serve --help`。
fn help_command(typed: &[String]) -> String {
    let mut command = Cli::command();
    let mut line = "cargo run --".to_owned();
    // 打たれた語を、サブコマンドの名前であるかぎり、先頭からたどる。
    for word in typed {
        let Some(found) = command.find_subcommand(word).filter(|one| !one.is_hide_set()) else {
            break;
        };
        line += &format!(" {word}");
        command = found.clone();
    }
    format!("{line} --help")
}

/// clap のエラーを、何が悪いかと、使い方の見方を述べる文にする。
fn refusal(error: &clap::Error, typed: &[String]) -> anyhow::Error {
    // エラーに添えられた情報を、端末に出せる形で取り出す。その情報がなければ、空になる。
    let of = |kind| harmless(&error.get(kind).map(ToString::to_string).unwrap_or_default());
    let argument = of(ContextKind::InvalidArg);
    let problem = match error.kind() {
        ErrorKind::InvalidSubcommand => {
            format!("{} というコマンドはない。", of(ContextKind::InvalidSubcommand))
        }
        ErrorKind::UnknownArgument => format!("{argument} というオプションや引数はない。"),
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => {
            let value = of(ContextKind::InvalidValue);
            if value.is_empty() {
                format!("{argument} に値がない。")
            } else {
                format!("{argument} に {value} は指定できない。")
            }
        }
        ErrorKind::ArgumentConflict => {
            // 衝突の相手は、サブコマンドか、同じ引数か、別の引数である。
            let command = of(ContextKind::InvalidSubcommand);
            let prior = of(ContextKind::PriorArg);
            if !command.is_empty() {
                format!("コマンド {command} は、名前やオプションより前に書く。")
            } else if prior.is_empty() || prior == argument {
                format!("{argument} は一度しか書けない。")
            } else {
                format!("{argument} と {prior} は、一緒には書けない。")
            }
        }
        ErrorKind::MissingRequiredArgument => format!("{argument} が要る。"),
        _ => "コマンドを読めない。".to_owned(),
    };
    anyhow!("{problem}使い方は {} で見られる。", help_command(typed))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refused(arguments: &[&str]) -> String {
        let typed: Vec<String> = arguments.iter().map(|&word| word.to_owned()).collect();
        let arguments = std::iter::once(&"workbook").chain(arguments);
        refusal(&Cli::try_parse_from(arguments).unwrap_err(), &typed).to_string()
    }

    #[test]
    fn unreadable_arguments_are_refused_in_japanese() {
        for (arguments, problem, help) in [
            (&["serve", "--prot", "1"][..], "--prot というオプションや引数はない。", "serve "),
            (&["serve", "--port", "x"], "--port <番号> に x は指定できない。", "serve "),
            (&["serve", "--port"], "--port <番号> に値がない。", "serve "),
            (&["build", "x"], "x というオプションや引数はない。", "build "),
            (&["exercise", "hint", "--x"], "--x というオプションや引数はない。", "exercise hint "),
        ] {
            let told = format!("{problem}使い方は cargo run -- {help}--help で見られる。");
            assert_eq!(refused(arguments), told);
        }
    }

    /// エラーメッセージが示す説明に、エラーになったオプションが載っている。
    #[test]
    fn every_option_is_listed_by_the_help_it_points_to() {
        for command in Cli::command().get_subcommands().filter(|one| !one.is_hide_set()) {
            let help = command.clone().render_help().to_string();
            let options = command.get_arguments().filter(|one| !one.is_hide_set());
            for long in options.filter_map(|one| one.get_long()) {
                assert!(help.contains(&format!("--{long}")), "{}: {help}", command.get_name());
            }
        }
    }
}
