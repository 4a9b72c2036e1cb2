//! 成績表を作れない理由。どのメッセージも、起きたことと対処を 1 文で述べる。

use std::io;

use harness::sandbox;

/// エラーメッセージに引く長さの上限(文字)。例外の文が収まるよう、`chart::escape_for_display` より長い。
const LONGEST_QUOTE: usize = 180;

pub(crate) type Result<T> = std::result::Result<T, Error>;

/// 成績表を作れない理由。引用する文字列は、どれも [`printable`] を通してある。
///
/// 以下で「出力」と書いたフィールドは、最後のログか応答の `msg` で、なければ空である。
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error(transparent)]
    Sandbox(#[from] sandbox::Error),
    /// コマンドの名前と、OS のエラー
    #[error(
        "アダプター「{0}」を起動できない({1})ので、-- のあとのコマンドと、その実行権限を確かめる。"
    )]
    Spawn(String, String),
    /// アダプターの出力
    #[error(
        "アダプターが ready を書く前に終了した{}ので、\
         起動のエラーを直し、標準入力が閉じるまでフォアグラウンドで動かす。",
        aside(.0)
    )]
    ExitedEarly(String),
    /// 待った秒数と、アダプターの出力
    #[error(
        "アダプターが {0} 秒たっても ready を書かない{output}ので、\
         ready の行を標準出力に書いて flush するか、起動が遅いだけなら --patience で延ばす。",
        output = aside(.1)
    )]
    NeverReady(u64, String),
    /// アダプターの出力
    #[error(
        "アダプターの出力が多すぎる{}ので、\
         ログは減らすかファイルに書き、lost はロックを失うたびに 1 回だけ書く。",
        aside(.0)
    )]
    Flood(String),
    /// プロトコルに合わない行と、その直し方
    #[error("アダプターの書いた行「{0}」がプロトコルに合わないので、{1}。")]
    Malformed(String, &'static str),
    /// 応答に書かれていた ID
    #[error(
        "アダプターの応答の id {0} に当たるリクエストがないので、\
         受け取った id をそのまま使い、1 回だけ応答する。"
    )]
    WrongId(u64),
    /// アダプターの出力
    #[error(
        "故障を起こす前から、アダプターが取得に応答しない{}ので、\
         リクエストごとに id と r のある 1 行を書いて flush するか、遅いだけなら --ttl を延ばす。",
        aside(.0)
    )]
    NoReply(String),
    #[error(
        "アダプターが、使用中のロックを待ち続けるので、\
         wait_ms が 0 の取得は TTL の 4 分の 1 までであきらめて no を返すか、\
         遅いだけなら --ttl を延ばす。"
    )]
    Blocks,
    /// 応答の `r` と、アダプターの出力
    #[error(
        "誰も持っていないロックの取得が {0} になる{output}ので、\
         LOCK_ADDRS と LOCK_NAME(wrap では、コマンドと {{addr}} と {{name}})の使い方を確かめる。",
        output = aside(.1)
    )]
    CannotAcquire(String, String),
    /// アダプターの出力
    #[error(
        "使用中のロックの取得が no ではなく unknown になる{}ので、\
         使用中を表す例外は捕まえて no を返す。",
        aside(.0)
    )]
    NoRefusal(String),
    /// `can` に書かれていた名前
    #[error(
        "アダプターが can の {0} を実行していないので、\
         実装するか、can から除くか、遅いだけなら --ttl を延ばす。"
    )]
    Undone(String),
    #[error(
        "クライアントの通信がプロキシを通っていないので、\
         LOCK_ADDRS(wrap では {{addr}})だけに接続し、ノードの自動検出は切る。"
    )]
    Bypass,
    #[error(
        "SIGSTOP を送ってもアダプターが止まらないので、\
         setsid や timeout を挟まず、同じプロセスグループで動かす。"
    )]
    Escaped,
    /// `--scenario` に書かれていた名前
    #[error("{0} という場合は、このロックにはないので、成績表に出た名前をそのまま書く。")]
    NoSuchCase(String),
    /// サーバーの出力
    #[error(
        "--start のサーバーが終了した{}ので、コマンドを直し、フォアグラウンドで動かす。",
        aside(.0)
    )]
    ServerExited(String),
    #[error("--target の「{0}」が分からないので、127.0.0.1:6379 のようにホストとポートを書く。")]
    BadTarget(String),
    #[error(
        "--target の {0} は localhost ではないので、\
         壊してよいテスト用のサーバーであることを確かめて、--allow-remote をつける。"
    )]
    Remote(String),
    /// アドレスと、OS のエラー
    #[error("--target の {0} に接続できない({1})ので、サーバーを起動するか、アドレスを直す。")]
    Unreachable(String, String),
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Error {
        Error::Sandbox(error.into())
    }
}

/// アダプターの出力があれば、文の途中に挟む形にする。
fn aside(output: &str) -> String {
    if output.is_empty() { String::new() } else { format!("(最後の出力は「{output}」)") }
}

/// `text` を端末に出せる形にする。[`LONGEST_QUOTE`] を超える分は省く。
pub(crate) fn printable(text: &str) -> String {
    let mut quoted = String::new();
    // `escape_for_display` は長い文字列を切り詰めるので、1 文字ずつ渡す。
    for character in text.chars() {
        if quoted.chars().count() >= LONGEST_QUOTE {
            return quoted + "…";
        }
        quoted += &chart::escape_for_display(&character.to_string());
    }
    quoted
}

/// OS のエラーの文から、番号を除く。
pub(crate) fn cause(error: &io::Error) -> String {
    error.to_string().split(" (os error").next().unwrap_or_default().to_owned()
}
