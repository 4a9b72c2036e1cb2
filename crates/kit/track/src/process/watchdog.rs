//! 応答のないプログラムが、遅いだけなのか、もう戻らないのかを見分ける。
//!
//! 経過時間では見分けられない。混んだマシンや Ctrl-Z では、正しいプログラムも何秒でも黙る。
//! そこで、しばらく待ったあとは、待つ側も CPU を使い続け、自分が実際に動けた時間を数える。
//! OS は、動き続ける 2 つのスレッドに同じだけの CPU を配るので、相手もそれだけは動けている。
//! 相手の CPU 時間を測らないのは、標準ライブラリではできず、デッドロックも見逃すからである。

use std::time::{Duration, Instant};

use crate::engine::Input;

/// 待つ側が、1 回にブロックしてよい時間。過ぎたら、[`Watchdog::has_given_up`] を呼ぶ。
pub(crate) const POLL: Duration = Duration::from_millis(10);
/// CPU を使わずに待つ、経過時間。ほとんどの応答は、このうちに届く。
const GRACE: Duration = Duration::from_secs(1);
/// そのあとで待つ、自分が動けた時間。
const PATIENCE: Duration = Duration::from_secs(2);
/// 起動では、ディスクにある数の 1 つにつき、これだけ長く待つ。
const PER_NUMBER: Duration = Duration::from_micros(5);
/// あきらめるまでの、いちばん短い経過時間。
pub(super) const LEAST_WAIT: Duration = GRACE.saturating_add(PATIENCE);
/// 1 回に CPU を使い続ける経過時間。応答に気づくのは、これだけ遅れうる。
const SPIN: Duration = Duration::from_millis(50);
/// 続けて読んだ時計がこれより進んでいたら、その間は動けていなかった。
const DESCHEDULED: Duration = Duration::from_micros(200);

/// `input` の処理を、ふつうより長く待つ時間。
/// 毎回すべての状態を記録する正しいストアは、読み込みに何秒もかかる。
pub(crate) fn allowance(input: &Input) -> Duration {
    let Input::Boot { records, .. } = input else { return Duration::ZERO };
    let numbers: usize = records.iter().map(Vec::len).sum();
    PER_NUMBER.mul_f64(numbers as f64)
}

/// 1 つの応答を待っている時間。
pub(crate) struct Watchdog {
    started: Instant,
    /// [`GRACE`] のあとで、自分があとこれだけ動けたら、あきらめる
    left: Duration,
}

impl Watchdog {
    /// いまから、ふつうより `allowance` だけ長く待つ。
    pub(crate) fn start(allowance: Duration) -> Watchdog {
        Watchdog { started: Instant::now(), left: PATIENCE + allowance }
    }

    /// まだ応答がないときに、繰り返し呼ぶ。もう十分に待ったかを返す。
    pub(crate) fn has_given_up(&mut self) -> bool {
        if self.started.elapsed() >= GRACE {
            self.left = self.left.saturating_sub(spin());
        }
        self.left.is_zero()
    }
}

/// [`SPIN`] の間 CPU を使い続け、そのうち実際に動けた時間を返す。
fn spin() -> Duration {
    let started = Instant::now();
    let mut last = started;
    let mut running = Duration::ZERO;
    while last - started < SPIN {
        let now = Instant::now();
        running += (now - last).min(DESCHEDULED);
        last = now;
    }
    running
}
