//! 2 台のサーバーで動かす定期実行ジョブ。どちらも、月曜 02:00 の回を実行しようとする。
//!
//! 時刻は、月曜 02:00:00 から数えた秒数である。

mod narrate;

use lease::lock::Lock;
use model_types::Client::{self, A, B};
use model_types::Time;
use track::{Disk, Name, Reply, Request};

pub use narrate::{cell, judge};

/// ジョブの前の在庫。
const STOCK: i64 = 100;
/// ジョブが在庫から引く、前日の出荷数。
const SHIPPED: i64 = 8;
/// リース期間。
const LEASE: Time = 30;
/// B のタイマーが、A より遅れる長さ。
const LAG: Time = 3;
/// 実行記録のない回を探す間隔。
const POLL: Time = 60;
/// A のリースが失効したあとで、B が初めて探す時刻。
const TAKEOVER: Time = LEASE.next_multiple_of(POLL);

/// 実行記録を書く時点。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recording {
    /// 書かない
    Never,
    /// 在庫を引く前
    Before,
    /// 在庫をコミットしたあと
    After,
    /// 在庫と同じトランザクション
    Together,
}

/// アトミックに行われる 1 手。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Acquire,
    /// 実行記録を読み、あればスキップする
    Look,
    /// 実行記録を挿入する。すでにあればスキップする
    Record,
    /// 在庫を引く
    Take,
    /// 実行記録の挿入と在庫の更新を、一緒にコミットする。記録がすでにあれば、何も変えない
    RecordAndTake,
    Release,
}

impl Recording {
    /// 1 台がジョブを実行する手順。
    fn steps(self) -> &'static [Step] {
        use Step::*;
        match self {
            Recording::Never => &[Acquire, Take, Release],
            Recording::Before => &[Acquire, Record, Take, Release],
            Recording::After => &[Acquire, Look, Take, Record, Release],
            Recording::Together => &[Acquire, Look, RecordAndTake, Release],
        }
    }

    /// 解放までの手の数。
    fn held(self) -> usize {
        self.steps().iter().take_while(|step| !matches!(step, Step::Release)).count()
    }

    /// `fault` を、A がロックを持っている間のすべての時点に置いたもの。
    pub fn at_every_step(self, fault: fn(usize) -> Fault) -> Vec<Fault> {
        (1..=self.held()).map(fault).collect()
    }
}

/// その日に起きること。数は、A がそれまでに終える手の数である。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A が終えたあとで、B のタイマーが鳴る
    Late,
    /// A が落ち、リースの失効後に B が起動する
    Crash(usize),
    /// A が止まり、リースの失効後に B が終えてから、再開する
    Pause(usize),
}

/// 起きたこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Happened {
    Did(Client, Step),
    /// ロックかデータベースが拒否し、その手は何も変えなかった
    Refused(Client, Step),
    /// A のリースが失効した
    Expired,
    /// A が落ちた
    Crashed,
    /// A が止まった
    Paused,
    /// A が再開した
    Resumed,
}

/// ロックとデータベース。
#[derive(Clone, Copy, Debug)]
struct State {
    lock: Lock,
    stock: i64,
    is_recorded: bool,
}

impl State {
    /// ジョブの前の状態。ロックは空いていて、実行記録はない。
    fn new() -> State {
        let lock = Lock::new(LEASE, Disk::default());
        State { lock, stock: STOCK, is_recorded: false }
    }

    /// `who` が時刻 `now` に 1 手を実行する。拒否されたら、何も変えない。
    fn apply(&mut self, now: Time, who: Client, step: Step) -> Happened {
        let name = Name::new(&who.to_string());
        let refused = Happened::Refused(who, step);
        match step {
            Step::Acquire => {
                let reply = self.lock.handle(now, Request::Acquire { name });
                let Reply::Granted { .. } = reply else { return refused };
            }
            Step::Release => {
                // このロックは名前だけで持ち主を確かめるので、トークンは何でもよい。
                let reply = self.lock.handle(now, Request::Release { name, token: 0 });
                let Reply::Ok = reply else { return refused };
            }
            // 実行記録に触れる手は、記録がすでにあれば先へ進めない。
            Step::Look | Step::Record | Step::RecordAndTake if self.is_recorded => return refused,
            Step::Look => {}
            Step::Record => self.is_recorded = true,
            Step::Take => self.stock -= SHIPPED,
            Step::RecordAndTake => {
                self.is_recorded = true;
                self.stock -= SHIPPED;
            }
        }
        Happened::Did(who, step)
    }
}

/// 1 日分の実行。
#[derive(Clone, Debug)]
pub struct Run {
    state: State,
    /// 起きた時刻、起きたこと、その直後の状態
    history: Vec<(Time, Happened, State)>,
}

impl Run {
    /// 2 台が `recording` の手順で動く日に、`fault` を起こす。
    #[must_use]
    pub fn play(recording: Recording, fault: Fault) -> Run {
        let steps = recording.steps();
        let mut run = Run { state: State::new(), history: Vec::new() };
        match fault {
            Fault::Late => {
                run.work(0, A, steps);
                run.work(LAG, B, steps);
            }
            Fault::Crash(done) => {
                run.hand_over(recording, done, Happened::Crashed);
            }
            Fault::Pause(done) => {
                let rest = run.hand_over(recording, done, Happened::Paused);
                run.note(TAKEOVER, Happened::Resumed);
                run.work(TAKEOVER, A, rest);
            }
        }
        run
    }

    /// `done` 手を終えた A に `stop` が起き、失効のあとで B が実行する。A の残りの手を返す。
    fn hand_over(&mut self, recording: Recording, done: usize, stop: Happened) -> &'static [Step] {
        let steps = recording.steps();
        // 故障は、取得のあと、解放の前に起こす。範囲の外の `done` は、近いほうの端にそろえる。
        let (first, rest) = steps.split_at(done.max(1).min(recording.held()));
        let is_going = self.work(0, A, first);
        self.note(0, stop);
        if is_going && first.contains(&Step::Acquire) {
            // ロックは次のリクエストで失効を知るが、図には期限の時刻に描く。
            self.note(LEASE, Happened::Expired);
        }
        self.work(TAKEOVER, B, steps);
        if is_going { rest } else { &[] }
    }

    /// 最後の在庫。
    #[must_use]
    pub fn stock(&self) -> i64 {
        self.state.stock
    }

    /// 時刻 `now` に `steps` を順に実行し、すべて通ったかを返す。拒否されたら、残りを飛ばす。
    fn work(&mut self, now: Time, who: Client, steps: &[Step]) -> bool {
        let Some(refused) = steps.iter().find(|step| !self.attempt(now, who, **step)) else {
            return true;
        };
        // 取得か解放を拒否されたなら、ロックは持っていない。
        if !matches!(refused, Step::Acquire | Step::Release) {
            self.attempt(now, who, Step::Release);
        }
        false
    }

    /// 1 手を実行して履歴に残し、通ったかを返す。
    fn attempt(&mut self, now: Time, who: Client, step: Step) -> bool {
        let happened = self.state.apply(now, who, step);
        self.note(now, happened);
        matches!(happened, Happened::Did(..))
    }

    /// `happened` を、いまの状態と一緒に履歴に残す。状態を変えたあとで呼ぶ。
    fn note(&mut self, now: Time, happened: Happened) {
        self.history.push((now, happened, self.state));
    }
}
