//! サンドボックスのエラー。どのメッセージも、起きたことと対処を 1 文で述べる。

/// エラーが [`Error`] の `Result`。
pub type Result<T> = std::result::Result<T, Error>;

/// 実験を続けられない理由。
/// `--patience` は、`Options` の同じ名前のフィールドを指す。
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// サーバーがインストールされていない
    #[error(
        "{program} が見つからないので、Debian なら apt-get install {packages} で、\
        macOS なら Homebrew で入れるか、入れてある場所を PATH に加える。"
    )]
    NotInstalled {
        /// 探したファイル
        program: String,
        /// Debian のパッケージ名。空白で区切る
        packages: &'static str,
    },
    /// Debian 12 にパッケージのないサーバーが、インストールされていない
    #[error("{0} が見つからないので、conda-forge のパッケージ {0} を入れて、PATH に加える。")]
    NotInDebian(String),
    /// 空いていたポートを、このサーバーが開くまでの間に取られた
    #[error("{0} の使うポートを、ほかのプロセスに先に取られたので、動かし直す。")]
    PortLost(String),
    /// 空いているポートがない
    #[error("127.0.0.1 に空いているポートがないので、ほかのサーバーを止めて、動かし直す。")]
    NoPort,
    /// サーバーが、接続を受け付ける前に終了した
    #[error("{name} が起動できずに終わったので、その出力「{reason}」が示す箇所を直す。")]
    StartFailed {
        /// サーバーの名前
        name: String,
        /// 出力のうち、理由らしい 1 行
        reason: String,
    },
    /// この名前のサーバーかワーカーが、予定にないところで終了した
    #[error("{0} が実験の途中で終わったので、ほかから止められていないかを確かめて、動かし直す。")]
    Died(String),
    /// 待ち時間の上限を過ぎた
    #[error("{what}を {seconds} 秒待ってやめたので、マシンが混んでいれば --patience で延ばす。")]
    TimedOut {
        /// 待っていたもの。「Redis の起動」のような名詞句
        what: String,
        /// 待った秒数
        seconds: u64,
    },
    /// Ctrl-C などで中断された
    #[error("中断したので、起動したプロセスを終了させ、一時ディレクトリを消した。")]
    Interrupted,
    /// `mktemp` が失敗した
    #[error("一時ディレクトリを作れないので、TMPDIR を書き込める場所にする。")]
    NoDirectory,
    /// 一時ディレクトリのパスを、データベースが使えない
    #[error(
        "データベースのソケットを置けないので、\
         TMPDIR を、/tmp のように短く、記号がなく、誰でも通れる場所にする。"
    )]
    BadDirectory,
    /// システムコールが失敗したか、ワーカーとやりとりする JSON の形が違った
    #[error(
        "プロセスかファイルの操作が「{0}」で失敗したので、\
         ディスクとメモリの空きと、ulimit を確かめる。"
    )]
    Io(#[from] std::io::Error),
}

impl From<rustix::io::Errno> for Error {
    fn from(errno: rustix::io::Errno) -> Error {
        Error::Io(errno.into())
    }
}

impl From<serde_json::Error> for Error {
    fn from(error: serde_json::Error) -> Error {
        Error::Io(error.into())
    }
}
