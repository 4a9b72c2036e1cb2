//! 成績表を作れない理由。どのメッセージも、起きたことと対処を 1 文で述べる。

use harness::sandbox;

pub(crate) type Result<T> = std::result::Result<T, Error>;

/// 引用する文字列は、どれも `chart::harmless` を通してある。
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error(transparent)]
    Sandbox(#[from] sandbox::Error),
    #[error("アダプター {0} を起動できない({1})ので、-- のあとのコマンドと実行の権限を確かめる。")]
    Spawn(String, std::io::Error),
    #[error("アダプターが ready を書く前に終了したので、最後の出力「{0}」が示す箇所を直す。")]
    ExitedEarly(String),
    #[error(
        "アダプターが {0} 秒たっても ready を書かない(最後の出力は「{1}」)ので、接続したら ready の行を標準出力に書いて flush する。"
    )]
    NeverReady(u64, String),
    #[error("アダプターの出力が多すぎる(最後の出力は「{0}」)ので、ログを減らすかファイルに書く。")]
    Flood(String),
    #[error("アダプターの行「{0}」を読めないので、{1}。")]
    Malformed(String, &'static str),
    #[error(
        "アダプターが、待っていない id {0} に応答したので、受け取った id をそのまま、1 回だけ返す。"
    )]
    WrongId(u64),
    #[error(
        "故障を起こす前から、アダプターが{0}に応答しないので、応答を 1 行ずつ flush し、wait_ms が 0 の取得は TTL の 4 分の 1 までで no を返す。"
    )]
    NoReply(&'static str),
    #[error(
        "新しい名前のロックを取得できない(応答は「{0}」)ので、LOCK_ADDRS に接続し、LOCK_NAME を使っているかを確かめる。"
    )]
    CannotAcquire(String),
    #[error(
        "使用中のロックの取得が no ではなく unknown になった(「{0}」)ので、使用中を表す例外は no にして返す。"
    )]
    NoRefusal(String),
    #[error(
        "クライアントの通信がプロキシを通っていないので、LOCK_ADDRS のアドレスだけに接続し、ノードの自動検出は切る。"
    )]
    Bypass,
    #[error("--target の {0} を読めないので、127.0.0.1:6379 のようにホストとポートを書く。")]
    BadTarget(String),
    #[error(
        "--target の {0} はこのマシンではないので、壊してよいテスト用のサーバーなら --allow-remote をつける。"
    )]
    Remote(String),
    #[error("--target の {0} に接続できない({1})ので、サーバーを起動するか、アドレスを直す。")]
    Unreachable(String, std::io::Error),
}

impl From<std::io::Error> for Error {
    fn from(error: std::io::Error) -> Error {
        Error::Sandbox(error.into())
    }
}
