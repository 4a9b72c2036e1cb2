//! コマンドの受け付け。利用者に見せる文は、すべて日本語にする。

mod publish;

use std::process::ExitCode;

use anyhow::{Result, anyhow};
use chart::escape_for_display;
use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, ArgAction, CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

use crate::site::build;
use crate::system::root;
use crate::system::terminal::{self, complain, print};
use crate::{exercise, preprocess, serve, track};

/// 『動かして学ぶ分散ロック』をビルドし、手元で配信する。
#[derive(Debug, Parser)]
#[command(bin_name = "cargo run --")]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// 本をビルドし、http://127.0.0.1:3000/ で配信する。変更があればビルドし直す
    Serve {
        /// 待ち受けるポート(0 なら空いている番号)
        #[arg(long, value_name = "番号", default_value_t = serve::PORT, hide_default_value = true)]
        port: u16,
        /// ブラウザで開く
        #[arg(long)]
        open: bool,
    },
    /// 本を target/book にビルドする
    Build,
    /// 本を EPUB にする。Chromium が要る
    Epub,
    /// 本を B5 判の PDF にする。Chromium が要る
    Pdf,
    /// 読者のプロジェクトが呼ぶ。プロジェクトは cargo track new で作る
    #[command(subcommand, hide = true)]
    Track(track::Command),
    /// 演習を確かめる。名前を省けば、どこまで解けたかと、次にすることを表示する
    Exercise(exercise::args::Exercise),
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

/// コマンドの文法。使い方の説明も、clap がここから作る。
fn grammar() -> clap::Command {
    in_japanese(Cli::command())
        .subcommand_help_heading("コマンド(省けば serve)")
        .after_help("自分のロックを書くプロジェクトは、cargo track new ../my-lock で作る。")
}

/// `command` と、その中のすべてのコマンドの説明を、日本語にする。
fn in_japanese(command: clap::Command) -> clap::Command {
    let help = Arg::new("help").short('h').long("help").action(ArgAction::HelpShort);
    command
        .help_template("{about}\n\n使い方: {usage}\n\n{all-args}{after-help}")
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .arg(help.help("この説明を見せる"))
        .subcommand_help_heading("コマンド")
        .subcommand_value_name("コマンド")
        .mut_args(|argument| {
            let heading = if argument.is_positional() { "引数" } else { "オプション" };
            argument.help_heading(heading)
        })
        .mut_subcommands(in_japanese)
}

/// clap が `--help` に答えた説明。使い方の行の `[OPTIONS]` だけは、設定では替えられない。
fn help(answer: &clap::Error) -> String {
    answer.to_string().replace("[OPTIONS]", "[オプション]")
}

/// コマンドを受け付けて動かす。
#[must_use]
pub fn run() -> ExitCode {
    let parsed = grammar().try_get_matches().and_then(|matches| Cli::from_arg_matches(&matches));
    let done = match parsed {
        Ok(cli) => act(cli.command.unwrap_or(Command::Serve { port: serve::PORT, open: false })),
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
fn act(command: Command) -> Result<ExitCode> {
    match command {
        Command::Serve { port, open } => {
            // 配信は、エラーのときにしか戻らない。
            serve::run(&root::find()?, port, open).map(|never| match never {})
        }
        Command::Build => build::run(&root::find()?).map(|()| ExitCode::SUCCESS),
        Command::Epub => publish::run(&root::find()?, "epub"),
        Command::Pdf => publish::run(&root::find()?, "pdf"),
        Command::Exercise(arguments) => exercise::run(&root::find()?, arguments),
        Command::Track(command) => track::run(command),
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
        print(&help(error));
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
    let of =
        |kind| escape_for_display(&error.get(kind).map(ToString::to_string).unwrap_or_default());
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

    /// `arguments` を、clap が動かさずに返すもの。
    fn unparsed(arguments: &[&str]) -> clap::Error {
        grammar().try_get_matches_from([&["workbook"], arguments].concat()).unwrap_err()
    }

    fn refused(arguments: &[&str]) -> String {
        let typed: Vec<String> = arguments.iter().map(|&word| word.to_owned()).collect();
        refusal(&unparsed(arguments), &typed).to_string()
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

    #[test]
    fn help_is_in_japanese_at_every_depth() {
        for (arguments, usage, listed) in [
            (&["--help"][..], "[コマンド]", "コマンド(省けば serve):\n  serve"),
            (&["serve", "--help"], "serve [オプション]", "オプション:\n      --port <番号>"),
            (&["track", "--help"], "track <コマンド>", "コマンド:\n  draw"),
        ] {
            let help = help(&unparsed(arguments));
            assert!(help.contains(&format!("使い方: cargo run -- {usage}\n\n{listed}")), "{help}");
            assert!(help.contains("この説明を見せる\n"), "{help}");
        }
    }
}
