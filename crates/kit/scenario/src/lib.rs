//! 章のテストの中に、誰がいつ何をするか(筋書き)を書く。書ける手は、[`Scenario`] のメソッドである。
//!
//! ```
//! use scenario::*;
//!
//! let mut run = Scenario::new(&fencing::PROGRAM).ttl(10_000);
//! run.order(A, 3);
//! run.before(A, Write);
//! run.pause(A);
//! run.order(B, 5);
//! run.finish();
//! assert_eq!(run.stock(), 92);
//! ```
//!
//! 時系列を見るには `insta::assert_snapshot!(run.timeline(), @"");` と書いて、テストを動かす。
//! A や B の列の `|` はロックを持っているつもりの間、`:` は停止中、`x` は落ちている間で、
//! `!!` は二重取得である。
//!
//! `order`、`redeliver`、`resume` で起こしたワーカーは、次に全員を進めるときに、書いた順に動く。
//! `pause` や `land` はその場で起きるので、それよりも先になる。
//!
//! 時間の単位はミリ秒で、本物の時計は待たない。在庫は 100 個から始まり、
//! 検品には 2 秒、応答のない呼び出しのタイムアウトには 3 秒かかる。

use std::io::{Write as _, stdout};
use std::panic::Location;

pub use pinning::pin_figure;
pub use track::Role as Server;
pub use track::engine::CallName::{
    Acquire, Apply, Inspect, Now, Read, Register, Release, Renew, Ship, Write,
};
pub use track::engine::Client::{self as Worker, A, B, C, Twin};
pub use track_chart::{Tokens, View};

use pinning::{Figure, Provenance};
use track::engine::{
    Action, CallName, Delivery, Harm, ImpossibleMove, Loss, Script, Setup, seconds,
};
use track::{Ms, Order, Program};
use track_chart::{Timeline, draw, draw_finished};

/// リース期間や待ち時間の上限。待っているワーカーは 0.1 秒ごとに動くので、長いほど実行が重い。
const HOUR: Ms = 3_600_000;
/// 1 件の注文の、箱の数の上限。時系列は、1 箱ごとに伸びる。
const MOST_BOXES: u64 = 1_000;

/// 1 つのプログラムの上で進めている筋書き。
///
/// 起こせない手は、その行でパニックする。ただし、書き換えたプログラムが筋書きどおりに動かないときは、
/// 残りの手を飛ばし、時系列の差分を見せてから落ちる。
pub struct Scenario<'a> {
    program: &'a Program,
    ttl: Option<Ms>,
    script: Script<'a>,
    view: View,
    /// 秒で割り切れない時間を使ったか
    has_fractions: bool,
    has_begun: bool,
    is_finished: bool,
    is_shown: bool,
    /// プログラムが筋書きから外れた行と、そのわけ
    departure: Option<(&'static Location<'static>, String)>,
}

/// 設定。
impl<'a> Scenario<'a> {
    /// `program` のロックサーバーとストアを起動する。リース期間は、決めなければ 10 秒である。
    pub fn new(program: &'a Program) -> Scenario<'a> {
        Scenario {
            program,
            ttl: None,
            script: Script::new(program, Setup::STORY.ttl),
            view: View::DETAILED,
            has_fractions: false,
            has_begun: false,
            is_finished: false,
            is_shown: false,
            departure: None,
        }
    }

    /// 最初の手の前に、リース期間を決める。
    #[must_use]
    #[track_caller]
    pub fn ttl(mut self, ttl: Ms) -> Scenario<'a> {
        self.admit(ttl);
        if self.has_begun {
            self.fail("ttl は、最初の手の前に書く。");
        }
        self.ttl = Some(ttl);
        self.script = Script::new(self.program, ttl);
        self
    }

    /// 本の図のために、時系列から省くものを選ぶ。実行も、害の有無も変わらない。
    #[must_use]
    pub fn view(mut self, view: View) -> Scenario<'a> {
        self.view = view;
        self
    }
}

/// 手。
impl Scenario<'_> {
    /// `worker` に、`quantity` 個の新しい注文を渡す。
    #[track_caller]
    pub fn order(&mut self, worker: Worker, quantity: u64) {
        self.play(Action::Order(worker, Order { quantity, ..Setup::STORY.order(worker) }));
    }

    /// 検品の長い注文を渡す。箱は `boxes` 個で、1 箱に `inspection` かかる。
    #[track_caller]
    pub fn long_order(&mut self, worker: Worker, quantity: u64, boxes: u64, inspection: Ms) {
        self.admit(inspection);
        if boxes > MOST_BOXES || boxes * inspection > HOUR {
            self.fail(&format!("箱は {MOST_BOXES} 個まで、検品は合わせて 1 時間までにする。"));
        }
        let order = Order { quantity, boxes, inspection, ..Setup::STORY.order(worker) };
        self.play(Action::Order(worker, order));
    }

    /// `from` が最後に受け取ったのと同じ注文が、`to` にも届く。`from` は、処理中でも終えたあとでもよい。
    #[track_caller]
    pub fn redeliver(&mut self, from: Worker, to: Worker) {
        self.play(Action::Redeliver(from, to));
    }

    /// `worker` が `call` を呼ぶ直前まで、全員を進める。
    #[track_caller]
    pub fn before(&mut self, worker: Worker, call: CallName) {
        self.play(Action::Before(worker, call));
    }

    /// そこまで進めて、呼び出しを済ませる。`Inspect` なら、検品を始めたところになる。
    #[track_caller]
    pub fn after(&mut self, worker: Worker, call: CallName) {
        self.play(Action::Call(worker, call, Delivery::Prompt));
    }

    /// そこまで進めて、呼び出しの応答を捨てる。`worker` はタイムアウトする。
    #[track_caller]
    pub fn lose(&mut self, worker: Worker, call: CallName) {
        self.play(Action::Call(worker, call, Delivery::ReplyLost));
    }

    /// そこまで進めて、呼び出しの応答を `delay` だけ遅らせる。3 秒を超えれば、`worker` はタイムアウトする。
    #[track_caller]
    pub fn delay(&mut self, worker: Worker, call: CallName, delay: Ms) {
        self.admit(delay);
        let is_in_time = delay <= Setup::STORY.timeout();
        let late = if is_in_time { Delivery::ReplyLate } else { Delivery::ReplyTooLate };
        self.play(Action::Call(worker, call, late(delay)));
    }

    /// そこまで進めて、リクエストを途中で滞らせる。`worker` はタイムアウトする。
    #[track_caller]
    pub fn hold(&mut self, worker: Worker, call: CallName) {
        self.play(Action::Call(worker, call, Delivery::Held));
    }

    /// 滞っているリクエストのうち、いちばん古いものが届く。
    #[track_caller]
    pub fn land(&mut self) {
        self.play(Action::Land);
    }

    /// `worker` が止まる。
    #[track_caller]
    pub fn pause(&mut self, worker: Worker) {
        self.play(Action::Pause(worker));
    }

    /// 止まっていた `worker` が動き出す。
    #[track_caller]
    pub fn resume(&mut self, worker: Worker) {
        self.play(Action::Resume(worker));
    }

    /// `worker` が落ちる。注文があれば、1 秒あとに、起動し直した `worker` にもう一度届く。
    #[track_caller]
    pub fn crash(&mut self, worker: Worker) {
        self.play(Action::Crash(worker));
    }

    /// `duration` の間、全員を進める。
    #[track_caller]
    pub fn wait(&mut self, duration: Ms) {
        self.admit(duration);
        self.play(Action::Wait(duration));
    }

    /// ワーカーのコードを通さずに、`"ACQUIRE A"` のようなリクエストを送る。
    ///
    /// 書き込みを送れるのは、注文のない筋書きだけである。
    /// 正しい在庫は分からないので、古い読み取りやトークンでほかの書き込みを消したときだけ、害とする。
    #[track_caller]
    pub fn send(&mut self, worker: Worker, request: &str) {
        let Ok(request) = request.parse() else {
            self.fail(&format!("「{request}」は読めない。RELEASE A 1 のような形で書く。"));
        };
        self.play(Action::Send(worker, request));
    }

    /// `server` を `kill -9` して、起動し直す。
    #[track_caller]
    pub fn restart(&mut self, server: Server) {
        self.play(Action::Restart(server, Loss::Nothing));
    }

    /// `server` の電源を落として、起動し直す。`sync` していない記録は消える。
    #[track_caller]
    pub fn cut_power(&mut self, server: Server) {
        self.play(Action::Restart(server, Loss::Unsynced));
    }

    /// `server` を、最後の `records` 件の記録がないレプリカやバックアップから起動し直す。
    #[track_caller]
    pub fn roll_back(&mut self, server: Server, records: usize) {
        self.play(Action::Restart(server, Loss::Latest(records)));
    }

    /// `worker` の時計が、`by` ミリ秒だけ飛ぶ。負なら戻る。
    #[track_caller]
    pub fn step_clock(&mut self, worker: Worker, by: i64) {
        self.admit(by.unsigned_abs());
        self.play(Action::StepClock(worker, by));
    }

    /// 動いているものが注文を終えたら止めたものも動かし、最後に在庫と出荷を注文と突き合わせる。
    pub fn finish(&mut self) {
        if self.departure.is_none() {
            self.script.finish();
            self.is_finished = true;
        }
    }

    #[track_caller]
    fn play(&mut self, action: Action) {
        if self.is_finished {
            self.fail("finish のあとには、手を書けない。");
        }
        if self.departure.is_some() {
            return;
        }
        self.has_begun = true;
        match self.script.play(action) {
            Ok(()) => {}
            Err(ImpossibleMove::Always(reason)) => self.fail(&reason),
            Err(ImpossibleMove::OnThisProgram(reason)) => {
                self.departure = Some((Location::caller(), reason));
            }
        }
    }

    /// 筋書きに書かれた時間を調べる。
    #[track_caller]
    fn admit(&mut self, duration: Ms) {
        if !(1..=HOUR).contains(&duration) {
            self.fail(&format!("時間は、1 から {HOUR}(1 時間)のミリ秒で書く。"));
        }
        self.has_fractions |= !duration.is_multiple_of(1_000);
    }

    #[allow(clippy::panic, reason = "テストのアサーションである")]
    #[track_caller]
    fn fail(&self, reason: &str) -> ! {
        let so_far = Timeline { outcome: String::new(), ..self.terminal() };
        panic!("{reason}\n\nここまでの時系列:\n{}", so_far.text());
    }
}

/// 結果。
impl Scenario<'_> {
    /// 動かしたプログラムの名前、1 手を 1 行にした表、結末。
    pub fn timeline(&self) -> String {
        let mut text = format!("プログラム: {}", self.program.name);
        if let Some(ttl) = self.ttl {
            text += &format!("、リース期間: {} 秒", seconds(ttl));
        }
        text += &format!("\n{}", self.terminal().text());
        if let Some((place, reason)) = &self.departure {
            text += &format!("{} 行目の手で打ち切った: {reason}\n", place.line());
        }
        text
    }

    /// いまの在庫。
    pub fn stock(&self) -> u64 {
        self.script.run().world().monitor().stock()
    }

    /// 倉庫が出荷した個数の合計。
    pub fn shipped(&self) -> u64 {
        self.script.run().world().monitor().shipped()
    }

    /// 更新の消失、有効な持ち主の重なり、終わらない注文のような害があれば、その 1 つ。
    pub fn harm(&self) -> Option<Harm> {
        self.script.trace("").harm(View::HARMS).map(|(_, harm)| harm)
    }

    /// `worker` の呼び出しのうち、`names` のどれかで、相手が実行したもの。
    /// `"WRITE 1 97 -> STALE 2"` の形で、起きた順に並ぶ。
    pub fn calls(&self, worker: Worker, names: &[CallName]) -> Vec<String> {
        let events = self.script.run().events().iter().filter(|event| event.client == worker);
        let exchanges = events.filter_map(|event| event.exchange());
        let named = exchanges.filter(|it| names.iter().any(|name| name.names(it.call)));
        named.filter_map(|it| Some(format!("{} -> {}", it.call, it.reply?))).collect()
    }

    /// 本のページに載せる図。[`pin_figure`] に渡す。載せないテストには要らない。
    pub fn figure(&self, name: &str, title: &str) -> Figure {
        Figure::timeline(name, Provenance::Model, self.draw(title, self.view)).inline()
    }

    /// テストが通ったら、`--nocapture` がなくても時系列を表示する。
    pub fn show(&mut self) {
        self.is_shown = true;
    }

    fn terminal(&self) -> Timeline {
        self.draw("", View { is_for_terminal: true, ..self.view })
    }

    fn draw(&self, title: &str, view: View) -> Timeline {
        let trace = self.script.trace(title);
        let view =
            View { in_millis: view.in_millis || self.has_fractions, ..view }.revealing(&trace);
        if self.is_finished { draw_finished(&trace, view) } else { draw(&trace, view) }
    }
}

impl Drop for Scenario<'_> {
    /// 表示をテストの終わりまで待つのは、落ちたときに、差分と同じ時系列を 2 回見せないためである。
    fn drop(&mut self) {
        if std::thread::panicking() {
            return;
        }
        if let Some((place, reason)) = &self.departure {
            self.fail(&format!("{place}: {reason}"));
        }
        let text = format!("\n{}\n", self.timeline());
        if !self.is_shown {
            print!("{text}");
            return;
        }
        // 標準出力に直接書けば、cargo に隠されない。表示できなくても、テストの結果は変わらない。
        let _ = stdout().write_all(text.as_bytes());
    }
}
