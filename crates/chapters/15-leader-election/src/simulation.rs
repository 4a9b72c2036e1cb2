//! リーダーの A に障害を起こし、候補の B が引き継ぐまでを 1 秒ずつ進める。
//!
//! B は毎秒 Lease を読むので、取得できる最も早い時刻に取得する。引き継いだあとの B の延長は省く。

use chart::{Effect, Kind, Lane, Pen, Stop, Timeline};
use model_types::Client::{self, A, B};
use model_types::{
    Clients, Clock, Hold, Time, Token, belief_bar, holder_bar, rival_lanes, show_believers,
};

use crate::elector::{Candidate, Lease, Timing};
use crate::stock::{Ending, Stock};

/// Lease を描くレーンの名前。
const LEASE: &str = "Lease";
/// これまでにリーダーが替わった回数。0 でないのは、Lease を削除すると戻ることを見せるためである。
const PAST_LEADERS: u64 = 7;
/// 取得してから、在庫を読むまでと書くまでの秒数。
const READ_AFTER: Time = 1;
const WRITE_AFTER: Time = 3;
/// A が一時停止する秒数と、一時停止のない筋書きを実行する秒数。
const PAUSE: Time = 20;
const LENGTH: Time = 60;

/// A に起こす障害。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Incident {
    /// API サーバーと通信できなくなる
    Cut,
    /// SIGTERM を受け、ワーカーを止めて Lease を解放する
    Shutdown {
        /// ワーカーが止まるのを待ってから解放するか
        waits: bool,
    },
    /// プロセスごと一時停止する。この筋書きでだけ、ワーカーは在庫を読み書きする
    Pause {
        /// その 1 秒後に、運用者が Lease を削除するか
        deletes: bool,
    },
}

/// ワーカーが書き込みに添えるエポック。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Epoch {
    /// 添えない
    None,
    /// 取得したときの `leaseTransitions`
    Transitions,
    /// 取得のたびに進める、データベースのカウンター
    Counter,
}

/// 1 回の実行の設定。時間の単位は秒。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// A と B に共通の、選出の時間
    pub timing: Timing,
    /// 停止を指示されたワーカーが、止まるまでの長さ
    pub drain: Time,
    /// B の時計。A の時計は正しい
    pub clock: Clock,
    /// エポックの作り方
    pub epoch: Epoch,
    /// A に起こす障害
    pub incident: Incident,
    /// 障害の始まる時刻。A が時刻 0 に取得するので、1 以上にする
    pub onset: Time,
}

/// [`Scenario::run`] の結果。
#[derive(Clone, Debug)]
pub struct Run {
    /// 2 つのワーカーが動いていた秒数
    pub overlap: Time,
    /// 実行の終わりまでに、B が取得したか
    pub is_taken_over: bool,
    /// 在庫に起きたこと
    pub ending: Ending,
    /// 図。A と B の帯は、ワーカーを起動してから止めるまでを表す
    pub timeline: Timeline,
}

impl Scenario {
    /// Kubernetes の既定値で動く A が、延長の 1 秒後に孤立する。
    pub const CUT: Scenario = Scenario {
        timing: Timing::KUBERNETES,
        drain: 2,
        clock: Clock::RIGHT,
        epoch: Epoch::None,
        incident: Incident::Cut,
        onset: 3,
    };

    /// 実行する。`title` は図の題。
    #[must_use]
    pub fn run(self, title: &str) -> Run {
        let mut simulation = Simulation::new(self, title);
        simulation.take(A);
        let last = if self.pauses() { self.onset.saturating_add(PAUSE) } else { LENGTH };
        while simulation.now < last {
            simulation.tick();
        }
        simulation.finish()
    }

    /// A が一時停止する筋書きか。在庫が登場するのは、この筋書きだけである。
    fn pauses(&self) -> bool {
        matches!(self.incident, Incident::Pause { .. })
    }
}

/// 実行の途中の状態と、書きかけの図。
struct Simulation {
    scenario: Scenario,
    now: Time,
    lease: Lease,
    /// 運用者が Lease を削除したか。そのあとの取得は B の 1 回だけなので、`false` には戻さない
    is_deleted: bool,
    /// データベースにある、エポックのカウンター
    counter: u64,
    /// A と B の取得と、その時刻。在庫を書いたら `None` に戻す
    holds: [Option<(Hold, Time)>; 2],
    /// ワーカーを起動して、まだ止めていない Pod
    workers: Clients,
    /// A が最後に延長できた時刻。降りるか解放したら `None`
    renewed_at: Option<Time>,
    /// A のワーカーが止まる時刻。停止を指示する前は `None`
    stops_at: Option<Time>,
    /// A が一時停止しているか
    is_paused: bool,
    /// B から見た Lease
    candidate: Candidate,
    /// 2 つのワーカーが同時に動いた秒数の累計
    overlap: Time,
    stock: Stock,
    pen: Pen,
}

impl Simulation {
    /// 誰も取得していない状態から始める。図の最初の手には、時間の設定を載せる。
    fn new(scenario: Scenario, title: &str) -> Simulation {
        let mut lanes = rival_lanes();
        lanes.push(Lane::new(LEASE, Kind::Service));
        if scenario.pauses() {
            lanes.push(Stock::lane());
        }
        let mut simulation = Simulation {
            scenario,
            now: 0,
            lease: Lease { lease_transitions: PAST_LEADERS, ..Lease::default() },
            is_deleted: false,
            counter: PAST_LEADERS,
            holds: [None; 2],
            workers: Clients::default(),
            renewed_at: Some(0),
            stops_at: None,
            is_paused: false,
            candidate: Candidate::default(),
            overlap: 0,
            stock: Stock::default(),
            pen: Pen::new(title, lanes),
        };
        simulation.pen.fact("LeaseDuration", &scenario.timing.lease_duration.to_string());
        simulation.pen.fact("RenewDeadline", &scenario.timing.renew_deadline.to_string());
        simulation.pen.fact("RetryPeriod", &scenario.timing.retry_period.to_string());
        simulation.pen.fact("終了処理", &scenario.drain.to_string());
        simulation.end_step();
        simulation
    }

    /// 1 秒進める。
    fn tick(&mut self) {
        // まず、いまの時刻を締めくくる。B は、A の操作がすべて済んでから Lease を読む。
        self.campaign();
        if self.is_overlapping() {
            self.overlap += 1;
        }

        // 次の時刻は障害から始める。その時刻のワーカーと A の延長は、もう障害の影響を受ける。
        self.now += 1;
        self.inject_fault();
        self.work(A);
        self.work(B);
        self.lead();
    }

    /// 2 つのワーカーが、同時に動いているか。一時停止している A は、動いているとはみなさない。
    fn is_overlapping(&self) -> bool {
        self.workers.is_many() && !self.is_paused
    }

    /// 障害が始まってからの秒数に応じて、筋書きの出来事を起こす。
    fn inject_fault(&mut self) {
        match (self.scenario.incident, self.now.checked_sub(self.scenario.onset)) {
            (Incident::Cut, Some(0)) => {
                self.fail("孤立", "A が API サーバーと通信できなくなった。")
            }
            (Incident::Shutdown { .. }, Some(0)) => {
                self.stops_at = Some(self.now.saturating_add(self.scenario.drain));
                self.tell("SIGTERM", "A が SIGTERM を受け、ワーカーに停止を指示した。");
            }
            (Incident::Pause { .. }, Some(0)) => {
                self.is_paused = true;
                self.fail("停止", "A がプロセスごと止まった。");
            }
            (Incident::Pause { deletes: true }, Some(1)) => {
                self.lease.holder_identity = None;
                self.is_deleted = true;
                self.pen.fault(LEASE, "削除", "運用者が Lease を削除した。");
                self.end_step();
            }
            (Incident::Pause { .. }, Some(PAUSE)) => {
                self.is_paused = false;
                self.tell("再開", "A が、止まったところから再開した。");
            }
            _ => {}
        }
    }

    /// ワーカーは Lease を見ずに在庫を読み書きし、拒否されたら止まる。
    fn work(&mut self, who: Client) {
        let is_running = self.workers.has(who) && !(who == A && self.is_paused);
        if !is_running || !self.scenario.pauses() {
            return;
        }
        let Some((hold, since)) = self.holds[who as usize] else { return };
        let is_accepted = match self.now - since {
            READ_AFTER => self.stock.read(&mut self.pen, who, hold),
            // 一時停止で書く時刻を過ぎた A は、再開した時刻に書く。
            WRITE_AFTER.. => {
                // 書くのは、取得ごとに 1 回だけである。
                self.holds[who as usize] = None;
                self.stock.write(&mut self.pen, who, hold)
            }
            _ => return,
        };
        if !is_accepted {
            self.workers.remove(who);
        }
        self.end_step();
    }

    /// A の選出のスレッド。延長するか、降りるか、解放する。
    fn lead(&mut self) {
        let Scenario { timing, incident, onset, .. } = self.scenario;
        self.stop_worker_if_due();
        // 降りたあとと解放したあとの A は、もう Lease に触れない。
        let Some(renewed_at) = self.renewed_at else { return };
        let has_begun = self.now >= onset;

        // 再開した client-go は RenewDeadline を数え直すので、実行の終わりまでには降りない。
        if has_begun && self.scenario.pauses() {
            return;
        }

        // SIGTERM を受けたら解放する。ワーカーを待つ設定なら、止まるまでは下で延長を続ける。
        if has_begun && let Incident::Shutdown { waits } = incident {
            let is_draining = waits && self.workers.has(A);
            if !is_draining {
                return self.release();
            }
        }

        // 延長できないまま期限が来たら降りる。期限の前なら、`retry_period` ごとに延長する。
        let is_cut = has_begun && incident == Incident::Cut;
        if self.now - renewed_at >= timing.give_up_after() {
            self.give_up();
        } else if !is_cut && self.now - renewed_at >= timing.retry_period {
            self.renew();
        }
    }

    /// A が Lease を延長する。
    fn renew(&mut self) {
        // 最新のバージョンを渡すので、この更新は必ず成功する。
        self.lease.update(self.lease.resource_version, Some(A));
        self.renewed_at = Some(self.now);
        self.tell("延長", "A が延長した。");
    }

    /// A が延長をあきらめて降り、ワーカーに停止を指示する。
    fn give_up(&mut self) {
        self.renewed_at = None;
        self.stops_at = Some(self.now.saturating_add(self.scenario.drain));
        self.tell("降りる", "A が延長をあきらめ、ワーカーに停止を指示した。");
        // 終了処理が 0 秒なら、この時刻のうちに止まる。
        self.stop_worker_if_due();
    }

    /// A が Lease を解放し、延長をやめる。
    fn release(&mut self) {
        self.lease.update(self.lease.resource_version, None);
        self.renewed_at = None;
        self.tell("解放", "A が Lease を解放した。");
    }

    /// 終了処理の終わる時刻になっていれば、A のワーカーを止める。
    fn stop_worker_if_due(&mut self) {
        if self.stops_at == Some(self.now) {
            self.workers.remove(A);
            self.tell("終了", "A のワーカーが、終了処理を終えて止まった。");
        }
    }

    /// B の選出のスレッド。
    fn campaign(&mut self) {
        let now = self.scenario.clock.reads(self.now);
        self.candidate.observe(self.lease, now);
        let is_leader = self.lease.holder_identity == Some(B);
        if !is_leader && self.candidate.may_take(self.scenario.timing, now) {
            self.take(B);
        }
    }

    /// `who` が Lease を取得して、ワーカーを起動する。
    fn take(&mut self, who: Client) {
        // このモデルでは、Lease を読んでから書くまでに誰も割り込まないので、更新は必ず成功する。
        self.lease.update(self.lease.resource_version, Some(who));
        // client-go は、作り直す Lease の回数を 0 にする。
        if self.is_deleted {
            self.lease.lease_transitions = 0;
        }

        // カウンターは取得のたびに進むので、エポックに使わないときも、取得の通し番号になる。
        self.counter += 1;
        let epoch = match self.scenario.epoch {
            Epoch::None => None,
            Epoch::Transitions => Some(Token(self.lease.lease_transitions)),
            Epoch::Counter => Some(Token(self.counter)),
        };
        let hold = Hold { token: epoch.unwrap_or(Token::NONE), grant: self.counter };
        self.holds[who as usize] = Some((hold, self.now));
        self.workers.add(who);

        // 取得を図に描く。
        self.pen.mark(&who.to_string(), "取得", &format!("{who} が Lease を取得した。"));
        if let Some(epoch) = epoch {
            self.pen.mark(&who.to_string(), &format!("エポック {epoch}"), "");
        }
        self.pen.fact("エポック", &hold.token.to_string());
        if self.is_overlapping() {
            self.pen.effect(Effect::harm(&who.to_string(), "同時に実行"));
        }
        self.end_step();
    }

    /// A に起きたことを、1 つの手にする。
    fn tell(&mut self, label: &str, words: &str) {
        self.pen.mark("A", label, words);
        self.end_step();
    }

    /// A の故障を、1 手として描く。
    fn fail(&mut self, label: &str, words: &str) {
        self.pen.fault("A", label, words);
        self.end_step();
    }

    /// いまの状態を各レーンに描き、手を終える。Lease の持ち主でないワーカーの帯は、白抜きにする。
    fn end_step(&mut self) {
        show_believers(&mut self.pen, self.workers);
        for who in [A, B] {
            let mut bar =
                belief_bar(self.workers.has(who), self.lease.holder_identity == Some(who));
            if who == A && self.is_paused {
                bar = bar.stopped(Some(Stop::Paused));
            }
            self.pen.look(&who.to_string(), bar);
        }

        self.pen.look(LEASE, holder_bar(self.lease.holder_identity));
        if self.scenario.pauses() {
            self.stock.show(&mut self.pen);
        }
        self.pen.end(self.now);
    }

    /// 図に結末の文を添えて、結果にまとめる。
    fn finish(self) -> Run {
        let is_taken_over = self.lease.holder_identity == Some(B);
        let outcome = match self.overlap {
            // 一時停止の筋書きでは、重なった秒数によらず、在庫に起きたことを結末にする。
            _ if self.scenario.pauses() => self.stock.outcome(),
            0 if !is_taken_over => format!("{LENGTH} 秒たっても、B は引き継がなかった"),
            0 => "A のワーカーが止まってから、B が引き継いだ".to_owned(),
            seconds => format!("2 つのワーカーが、{seconds} 秒の間、同時に動いた"),
        };
        let unit = "秒".to_owned();
        let timeline = Timeline { unit, outcome, ..self.pen.finish() };
        Run { overlap: self.overlap, is_taken_over, ending: self.stock.ending(), timeline }
    }
}
