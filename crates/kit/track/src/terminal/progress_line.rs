//! 長引いている処理が、何をどこまでしたのかを、標準エラー出力で知らせる。

use std::io::{self, IsTerminal as _, Write as _};
use std::sync::{Mutex, MutexGuard, Once, PoisonError};
use std::time::{Duration, Instant};
use std::{env, thread};

/// これより早く終わる処理は、何も言わない。
const DELAY: Duration = Duration::from_millis(1_500);
/// 行を書き直す間隔。
const TICK: Duration = Duration::from_millis(250);

/// いま知らせている処理。
struct Status {
    doing: String,
    percent: Option<usize>,
    started: Instant,
    is_shown: bool,
}

/// 端末の最後の行は 1 つしかないので、プロセスに 1 つだけ持つ。
fn status() -> MutexGuard<'static, Option<Status>> {
    static STATUS: Mutex<Option<Status>> = Mutex::new(None);
    STATUS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// 処理の間だけ持っておく。端末では 1 行を書き直し続け、捨てると消す。パイプには 1 回だけ書く。
/// 入れ子にすると、外側だけが知らせる。
#[must_use]
pub struct ProgressLine {
    is_outermost: bool,
}

impl ProgressLine {
    /// `doing` は、「ビルドしている。」のような文である。
    pub fn new(doing: &str) -> ProgressLine {
        static TICKER: Once = Once::new();
        TICKER.call_once(|| drop(thread::spawn(keep_showing)));
        let mut status = status();
        let is_outermost = status.is_none();
        let doing = doing.to_owned();
        let started = Instant::now();
        status.get_or_insert(Status { doing, percent: None, started, is_shown: false });
        ProgressLine { is_outermost }
    }

    /// 全体の `percent` パーセントまで進んだことにする。
    pub fn advance(&self, percent: usize) {
        if let Some(status) = status().as_mut().filter(|_| self.is_outermost) {
            status.percent = Some(percent);
        }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.is_outermost {
            erase(status().take().as_ref());
        }
    }
}

/// 知らせの行と混ざらないように、`print` を実行する。
pub(super) fn above(print: impl FnOnce()) {
    let status = status();
    erase(status.as_ref());
    print();
}

/// `[###-------]` のような、`total` のうちの `done` を示す棒。
pub fn bar(done: usize, total: usize) -> String {
    format!("[{:-<total$}]", "#".repeat(done))
}

fn keep_showing() {
    loop {
        thread::sleep(TICK);
        let mut status = status();
        let Some(status) = status.as_mut().filter(|it| it.started.elapsed() > DELAY) else {
            continue;
        };
        if can_rewrite() {
            let bar = status.percent.map(|it| bar(it / 5, 20)).unwrap_or_default();
            let seconds = status.started.elapsed().as_secs();
            // 折り返した行は消せないので、書く間だけ折り返しを止める。
            write(&format!("\x1b[K\x1b[?7l… {}{bar} {seconds} 秒\x1b[?7h\r", status.doing));
        } else if !status.is_shown {
            write(&format!("… {}\n", status.doing));
        }
        status.is_shown = true;
    }
}

fn erase(status: Option<&Status>) {
    if status.is_some_and(|it| it.is_shown) && can_rewrite() {
        write("\x1b[K");
    }
}

fn can_rewrite() -> bool {
    io::stderr().is_terminal() && env::var("TERM").is_ok_and(|it| it != "dumb")
}

fn write(text: &str) {
    // 知らせを書けなくても、処理は続ける。
    let _ = io::stderr().write_all(text.as_bytes());
}
