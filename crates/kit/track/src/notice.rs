//! 長引いている処理が、何をしているのかを知らせる。

use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::Duration;

/// これより早く終わる処理は、何も言わない。
const DELAY: Duration = Duration::from_millis(1_500);

/// 処理の間だけ持っておく。捨てずに 1.5 秒たつと、標準エラー出力に 1 行を書く。
#[must_use]
pub struct Notice {
    /// 捨てると、待っているスレッドが黙って終わる
    _cancel: Sender<()>,
}

impl Notice {
    /// `doing` は、「ビルドしている。」のような文である。
    pub fn new(doing: &str) -> Notice {
        let line = format!("… {doing}");
        let (_cancel, cancelled) = mpsc::channel();
        thread::spawn(move || {
            if cancelled.recv_timeout(DELAY) == Err(RecvTimeoutError::Timeout) {
                eprintln!("{line}");
            }
        });
        Notice { _cancel }
    }
}
