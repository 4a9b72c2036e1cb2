//! 端末に出す。どのコマンドも、利用者に見せる文をここから出す。

use std::io::Write as _;
use std::sync::atomic::{AtomicBool, Ordering};

/// 1 行を知らせる。
pub(crate) fn say(text: &str) {
    print(&format!("{text}\n"));
}

/// 標準出力に書けなかったことがあるか。コマンドの終わりに、1 回だけ知らせる。
static LOST: AtomicBool = AtomicBool::new(false);

/// 文字列を、端末なら印に色をつけて出す。`| head` のように読み手が先に閉じることがあるので、それだけは騒がない。
pub(crate) fn print(text: &str) {
    let text = track::terminal::paint(text);
    let mut out = std::io::stdout().lock();
    let written = out.write_all(text.as_bytes()).and_then(|()| out.flush());
    if written.is_err_and(|error| error.kind() != std::io::ErrorKind::BrokenPipe) {
        LOST.store(true, Ordering::Relaxed);
    }
}

/// 誤りを、原因まで 1 行にして知らせる。
pub(crate) fn complain(error: &anyhow::Error) {
    // 標準エラー出力にも書けなければ、知らせる先はもうない。
    let _ = writeln!(std::io::stderr().lock(), "誤り: {error:#}");
}

/// 出力の一部を、書けなかったか。
#[must_use]
pub(crate) fn has_lost_output() -> bool {
    LOST.load(Ordering::Relaxed)
}
