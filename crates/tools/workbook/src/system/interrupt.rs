//! 中断のシグナルを受けたら、動いている処理を片付けてから終わる。

use anyhow::{Context as _, Result};
use tokio::runtime::{Builder, Runtime};

use crate::system::terminal::say;

/// 途中で止められたときの終了コード。シェルが Ctrl-C に使うのと同じにする。
pub(crate) const CODE: u8 = 130;

/// 終わるか、止められるまで `work` を動かす。
/// 止められたら、していることをやめて片付け、`when_stopped` を返す。
///
/// # Errors
/// `work` がエラーを返したとき。動かす用意ができないとき。
pub(crate) fn until_stopped<T>(
    work: impl Future<Output = Result<T>>,
    when_stopped: T,
) -> Result<T> {
    runtime().context("コマンドを始められない")?.block_on(async {
        tokio::select! {
            // シグナルを受ける用意は、初めて待つときにできる。`work` より先に済ませる。
            biased;
            () = stopped() => {
                say("終わる。");
                Ok(when_stopped)
            }
            result = work => result,
        }
    })
}

/// 呼んだスレッドだけで動くランタイム。
pub(crate) fn runtime() -> std::io::Result<Runtime> {
    Builder::new_current_thread().enable_all().build()
}

/// Ctrl-C か、SIGTERM か、端末が閉じたときの SIGHUP を待つ。
///
/// シグナルを受けずに死ぬと、終わらない答えが親をなくして動き続ける。
#[cfg(unix)]
async fn stopped() {
    use tokio::signal::unix::{SignalKind, signal};
    let kinds = [SignalKind::terminate(), SignalKind::hangup()];
    // ハンドラーを登録できなければ、Ctrl-C だけを待つ。
    let [Ok(mut terminate), Ok(mut hang_up)] = kinds.map(signal) else {
        return interrupted().await;
    };
    tokio::select! {
        _ = terminate.recv() => {}
        _ = hang_up.recv() => {}
        () = interrupted() => {}
    }
}

/// Ctrl-C か、Ctrl-Break か、コンソールが閉じるのを待つ。
#[cfg(windows)]
async fn stopped() {
    use tokio::signal::windows::{ctrl_break, ctrl_close};
    let (Ok(mut stop), Ok(mut close)) = (ctrl_break(), ctrl_close()) else {
        return interrupted().await;
    };
    tokio::select! {
        _ = stop.recv() => {}
        _ = close.recv() => {}
        () = interrupted() => {}
    }
}

/// Ctrl-C を待つ。受け付けられない環境では、待ち続ける。
async fn interrupted() {
    if tokio::signal::ctrl_c().await.is_err() {
        std::future::pending::<()>().await;
    }
}
