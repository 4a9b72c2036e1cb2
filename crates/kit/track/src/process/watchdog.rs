//! 応答のないプログラムが、遅いだけなのか、もう戻らないのかを見分ける。
//!
//! 経過時間では見分けられない。混んだマシンや Ctrl-Z では、正しいプログラムも何秒でも黙る。
//! そこで、しばらく待ったあとは、待つ側も CPU を使い続け、自分が実際に動けた時間を数える。
//! OS は、動き続ける 2 つのスレッドに同じだけの CPU を配るので、相手もそれだけは動けている。
//! 相手の CPU 時間を測らないのは、標準ライブラリではできず、デッドロックも見逃すからである。
//!
//! 応答はするが、そのたびに本物の時間で待つプログラムには、[`watch_turns`] が気づく。

use std::sync::atomic::{AtomicU8, Ordering};
use std::thread;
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

/// 判定がいま応答を待っている相手。[`NOBODY`]、[`SERVER`]、[`WORKER`] のどれかである。
static TURN: AtomicU8 = AtomicU8::new(NOBODY);
const NOBODY: u8 = 0;
const SERVER: u8 = 1;
const WORKER: u8 = 2;
/// [`TURN`] を調べる間隔。
const SAMPLING: Duration = Duration::from_millis(25);
/// 同じ相手を待ち続けているとみなす点数。待っていれば 1 点なので、5 秒に当たる。
const MOST_POINTS: u32 = 200;
/// 待っていなかったときに引く点数。9 割を超えて待っていなければ、点数は増えない。
const PENALTY: u32 = 9;

/// `input` への応答を、`wait` で待つ。
pub(crate) fn turn_of<T>(input: &Input, wait: impl FnOnce() -> T) -> T {
    let is_worker = matches!(input, Input::Start { .. } | Input::Answer(_));
    TURN.store(if is_worker { WORKER } else { SERVER }, Ordering::Relaxed);
    let output = wait();
    TURN.store(NOBODY, Ordering::Relaxed);
    output
}

/// ワーカーかサーバーの片方が、判定の時間のほとんどを占め続けたら、ワーカーかどうかを `notify` に渡す。
///
/// 見るのは時間の長さでなく、割合である。混んだマシンでは判定もサーバーも同じだけ遅れ、
/// Ctrl-Z ではこのスレッドも止まるので、どちらも割合を変えない。
pub(crate) fn watch_turns(notify: fn(bool)) {
    for who in [SERVER, WORKER] {
        thread::spawn(move || {
            let mut points = 0;
            while points < MOST_POINTS {
                thread::sleep(SAMPLING);
                let is_waiting = TURN.load(Ordering::Relaxed) == who;
                points = if is_waiting { points + 1 } else { points.saturating_sub(PENALTY) };
            }
            notify(who == WORKER);
        });
    }
}
