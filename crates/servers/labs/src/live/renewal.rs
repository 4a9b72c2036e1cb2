//! etcd のリースと Consul のセッションを延長し続けるスレッド。SIGSTOP は、このスレッドも止める。

use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::time::Duration;

/// クローンも含めてすべて drop すると、延長をやめる。
/// `Clone` なのは、これを持つクライアントを、延長するスレッドへコピーするためである。
/// 持ったままコピーすると延長が止まらないので、取得し直す前には必ず解放する。
#[derive(Clone)]
pub(super) struct Renewal {
    /// 何も送らない。チャネルの閉じることが、やめる合図になる
    _stop: Sender<()>,
}

impl Renewal {
    /// `lease` の 3 分の 1 ごとに `renew` を呼ぶ。延長の失敗は、ワーカーには知らせない。
    pub(super) fn start(lease: Duration, renew: impl Fn() + Send + 'static) -> Renewal {
        let (stop, stopped) = channel();
        std::thread::spawn(move || {
            while stopped.recv_timeout(lease / 3) == Err(RecvTimeoutError::Timeout) {
                renew();
            }
        });
        Renewal { _stop: stop }
    }
}
