//! コマンドの引数。説明は `help.txt` にある。

use std::path::PathBuf;

use chart::escape_for_display;
use clap::error::ContextKind::{self, InvalidArg, PriorArg};
use clap::error::ErrorKind::*;
use clap::{Args, Parser, value_parser};
use report_card::Scenario;

use crate::case::contains;
use crate::{init, server};

/// `--help` で表示する文。
pub(crate) const HELP: &str = include_str!("help.txt");
/// 既定の TTL。秒に丸めるロックを見逃さないよう、端数をつけてある。
const TTL_MS: u64 = 1400;
/// 値を取るオプションのうち、動かし直すときには要らないもの。
/// `--without` は、同じ手を省いて動かし直すのに要るので、含めない。
const INCIDENTAL: [&str; 6] =
    ["--scenario", "--json", "--junit", "--history", "--expect", "--patience"];

/// サブコマンド。
#[derive(Parser)]
#[command(version)]
pub(crate) enum Command {
    Init {
        language: init::Language,
        #[arg(default_value = ".")]
        directory: PathBuf,
    },
    Run(Check),
    Wrap {
        #[command(flatten)]
        check: Check,
        #[command(flatten)]
        terms: Terms,
    },
    Scenarios,
    /// `wrap` が、アダプターとして起動する
    WrapAdapter {
        #[command(flatten)]
        terms: Terms,
        #[arg(last = true, required = true)]
        command: Vec<String>,
    },
    /// `wrap` が、ロックを持つ間に動かすコマンドとして渡す
    WrapHolder {
        port: u16,
    },
}

/// `run` と `wrap` に共通の引数。
#[derive(Args)]
pub(crate) struct Check {
    #[arg(long, required_unless_present_any = ["start", "target"])]
    pub server: Option<server::Kind>,
    #[arg(long, conflicts_with = "server")]
    pub start: Vec<String>,
    #[arg(long, value_delimiter = ',', conflicts_with_all = ["server", "start"])]
    pub target: Vec<String>,
    #[arg(long, requires = "target")]
    pub allow_remote: bool,
    #[arg(long)]
    pub all: bool,
    #[arg(long, value_delimiter = ',', value_parser = selection)]
    pub scenario: Vec<String>,
    #[arg(long, value_delimiter = ',', requires = "scenario")]
    pub without: Vec<String>,
    #[arg(long, default_value_t = TTL_MS, value_parser = value_parser!(u64).range(300..=60000))]
    pub ttl: u64,
    #[arg(long, default_value_t = 20, value_parser = value_parser!(u8).range(1..=200))]
    pub jobs: u8,
    #[arg(long, default_value_t = 60, value_parser = value_parser!(u64).range(1..=3600))]
    pub patience: u64,
    #[arg(long)]
    pub json: Option<PathBuf>,
    #[arg(long)]
    pub junit: Option<PathBuf>,
    #[arg(long)]
    pub history: Option<PathBuf>,
    #[arg(long)]
    pub expect: Option<PathBuf>,
    #[arg(last = true, required = true)]
    pub command: Vec<String>,
    /// サブコマンドが `wrap` か
    #[arg(skip)]
    pub is_wrapped: bool,
}

/// `wrap` するコマンドの、ロックの申告。
#[derive(Args)]
pub(crate) struct Terms {
    #[arg(long, default_value = "session", value_parser = ["lease", "auto", "session"])]
    pub kind: String,
    #[arg(long, default_value_t = 0, value_parser = value_parser!(u64).range(..=600_000))]
    pub late: u64,
}

/// 筋書きの名前か、`/` に続けて、その中の 1 通りの名前。
fn selection(name: &str) -> Result<String, &'static str> {
    if !Scenario::ALL.iter().any(|it| contains(it.name(), name)) {
        return Err("知らない筋書き");
    }
    Ok(name.to_owned())
}

/// 同じ条件で動かし直すための、サブコマンドのあとの引数。
pub(crate) fn arguments() -> String {
    // 先頭の 2 語は、プログラムとサブコマンドの名前である。
    let mut given = std::env::args_os().skip(2).map(|it| it.to_string_lossy().into_owned());
    let mut kept = Vec::new();
    while let Some(word) = given.next() {
        if word == "--" {
            // ここから先はアダプターのコマンドなので、そのまま残す。
            kept.push(word);
            kept.extend(&mut given);
        } else if INCIDENTAL.contains(&word.as_str()) {
            // 続く値も捨てる。`--json=x` のように 1 語で書いたものは、次の分岐で除く。
            given.next();
        } else if !INCIDENTAL.iter().any(|it| word.starts_with(it)) {
            kept.push(word);
        }
    }
    // 引数に NUL は入らないので、失敗しない。
    shlex::try_join(kept.iter().map(String::as_str)).unwrap_or_default()
}

/// 読めない引数を、日本語の 1 文にする。
pub(crate) fn refusal(error: &clap::Error) -> String {
    // エラーの種類によっては、ない項目がある。ない項目は、空の文字列にする。
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    // clap は `--ttl <TTL>` のように書き、複数あればコンマでつなぐ。最初の名前だけを使う。
    let name =
        |kind| escape_for_display(context(kind).split([' ', ',']).next().unwrap_or_default());
    let value = escape_for_display(&context(ContextKind::InvalidValue));
    let culprit = name(InvalidArg);

    // 英字の名前には、続く助詞との間の空白も含めておく。
    let argument = match culprit.as_str() {
        "<COMMAND>..." => "-- のあとのコマンド".to_owned(),
        "<LANGUAGE>" => "言語".to_owned(),
        other => format!("{other} "),
    };
    let problem = match error.kind() {
        InvalidSubcommand => {
            format!("{} というコマンドはない", name(ContextKind::InvalidSubcommand))
        }
        UnknownArgument if argument.starts_with('-') => {
            format!("{argument}というオプションは、ここには書けない")
        }
        UnknownArgument => format!("{argument}の前に -- がないか、引数が多すぎる"),
        InvalidValue | ValueValidation if value.is_empty() => format!("{argument}に値がない"),
        InvalidValue | ValueValidation | TooManyValues => {
            format!("{argument}に {value} は指定できない")
        }
        ArgumentConflict if name(PriorArg) == culprit => {
            format!("{argument}は 1 回しか書けない")
        }
        ArgumentConflict => format!("{argument}と {} は一緒に書けない", name(PriorArg)),
        MissingRequiredArgument => format!("{argument}が書かれていない"),
        _ => "引数を読めない".to_owned(),
    };

    // 筋書きの名前の一覧は、`scenarios` が表示する。
    let guide = if culprit == "--scenario" { "scenarios" } else { "--help" };
    format!("{problem}ので、lockcheck {guide} で書き方を確かめる。")
}
