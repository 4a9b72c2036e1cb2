//! リーダーの A に障害を起こし、候補の B が引き継ぐまでを 1 秒ずつ進める。
//!
//! B は毎秒 Lease を読むので、取得できる最も早い時刻に取得する。引き継いだあとの B の延長は省く。

mod narrate;

use chart::{Lane, LaneKind, Pen};
use model_types::Client::{self, A, B};
use model_types::{Clients, Clock, Time, Token, rival_lanes};
use pinning::Judged;

use crate::elector::{Candidate, Lease, Timing};
use crate::stock::{Ending, Stock};

/// Lease を描くレーンの名前。
const LEASE: &str = "Lease";
/// これまでにリーダーが替わった回数。0 でないのは、Lease を削除すると戻ることを見せるためである。
const PAST_LEADERS: u64 = 7;
/// 取得してから、在庫を読むまでと書くまでの秒数。
const READ_AFTER: Time = 1;
const WRITE_AFTER: Time = 3;
/// A が一時停止する秒数。
const PAUSE: Time = 20;
/// どの筋書きも、この秒数で打ち切る。
const LONGEST: Time = 3600;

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
    /// 延長が書かれてから、A に応答が届くまでの長さ。`renew_deadline` より長くは待たない
    pub reply_delay: Time,
    /// 停止を指示されたワーカーが、止まるまでの長さ
    pub drain: Time,
    /// B の時計。A の時計は正しい
    pub clock: Clock,
    /// エポックの作り方
    pub epoch: Epoch,
    /// A に起こす障害
    pub incident: Incident,
    /// 障害の始まる時刻。A が時刻 0 に取得するので、0 は 1 とみなす
    pub onset: Time,
}

/// [`Scenario::run`] の結果。
#[derive(Clone, Debug)]
pub struct Run {
    /// 2 つのワーカーが動いていた秒数。一時停止の筋書きでは、A が再開してからの分を含まない
    pub overlap: Time,
    /// 在庫に起きたこと
    pub ending: Ending,
    /// 判定した図。A と B の帯は、ワーカーを起動してから止めるまでを表す
    pub judged: Judged,
}

impl Scenario {
    /// Kubernetes の既定値で動く A が、延長の 1 秒後に孤立する。
    pub const CUT: Scenario = Scenario {
        timing: Timing::KUBERNETES,
        reply_delay: 0,
        drain: 2,
        clock: Clock::RIGHT,
        epoch: Epoch::None,
        incident: Incident::Cut,
        onset: 3,
    };

    /// 実行する。`title` は図の題。
    #[must_use]
    pub fn run(self, title: &str) -> Run {
        let reply_delay = self.reply_delay.min(self.timing.renew_deadline);
        let scenario = Scenario { reply_delay, onset: self.onset.max(1), ..self };
        let mut simulation = Simulation::new(scenario, title);
        simulation.take(A);
        for _ in 0..scenario.length().min(LONGEST) {
            simulation.tick();
        }
        // 読み書きの途中のワーカーには、書き終えるまでの時間を与える。
        for _ in 0..WRITE_AFTER {
            simulation.now += 1;
            simulation.work(A);
            simulation.work(B);
        }
        simulation.finish()
    }

    /// 選出を動かす秒数。一時停止の筋書きでは、A が再開するまでである。
    /// ほかの筋書きでは、遅いだけの引き継ぎを害としないように、設定にある待ちをすべて足す。
    fn length(&self) -> Time {
        let handover = [self.reply_delay, self.timing.give_up_after(), self.drain, self.patience()];
        let waits: &[Time] = if self.pauses() { &[PAUSE] } else { &handover };
        waits.iter().copied().fold(self.onset, Time::saturating_add)
    }

    /// B が `lease_duration` を数え終えるのにかかる、真の秒数。
    /// 止まった時計は待っても進まないので、正しい時計の分だけ待つ。
    fn patience(&self) -> Time {
        let Clock { ticks, per, .. } =
            if self.clock.ticks == 0 { Clock::RIGHT } else { self.clock };
        self.timing.lease_duration.saturating_mul(per.max(1).into()).div_ceil(ticks.into())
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
    /// A と B が取得したときのエポックと、その時刻
    holds: [Option<(Token, Time)>; 2],
    /// ワーカーを起動して、まだ止めていない Pod
    workers: Clients,
    /// 最後の延長の応答が A に届く時刻。降りるか解放したら `None`
    renewed_at: Option<Time>,
    /// A のワーカーが止まる時刻。停止を指示する前は `None`
    stops_at: Option<Time>,
    /// A が一時停止しているか
    is_paused: bool,
    /// 障害の前に、A がリーダーとして働けなくなった時刻
    faltered_at: Option<Time>,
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
        lanes.push(Lane::new(LEASE, LaneKind::Service));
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
            faltered_at: None,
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
        self.watch();

        // 次の時刻は障害から始める。その時刻のワーカーと A の延長は、もう障害の影響を受ける。
        self.now += 1;
        self.inject_fault();
        self.work(A);
        self.work(B);
        self.lead();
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
        let Some((epoch, since)) = self.holds[who as usize] else { return };
        // 一時停止でその時刻を過ぎた A は、再開した時刻に続きをする。
        let due = if self.stock.is_waiting(who) { READ_AFTER } else { WRITE_AFTER };
        if self.now - since < due {
            return;
        }
        if !self.stock.advance(&mut self.pen, who, epoch) {
            self.workers.remove(who);
        }
        self.end_step();
    }

    /// A の選出のスレッド。延長するか、降りるか、解放する。
    fn lead(&mut self) {
        let Scenario { timing, reply_delay, incident, onset, .. } = self.scenario;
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

        // A は、延長を送ったときではなく、応答が届いたときから数える。
        let Some(elapsed) = self.now.checked_sub(renewed_at) else { return };
        if elapsed == 0 && reply_delay > 0 {
            self.tell("応答", "延長の応答が、遅れて A に届いた。");
        }

        // 延長できないまま期限が来たら降りる。期限の前なら、`retry_period` ごとに延長する。
        let is_cut = has_begun && incident == Incident::Cut;
        if elapsed >= timing.give_up_after() {
            self.give_up();
        } else if !is_cut && elapsed >= timing.retry_period {
            self.renew();
        }
    }

    /// `who` が Lease のリーダーを `holder` にする。拒否されたら、操作の名前 `label` で図に描く。
    fn update(&mut self, who: Client, holder: Option<Client>, label: &str) -> bool {
        // このモデルでは、読んでから書くまでに誰も割り込まないので、規則が正しければ成功する。
        let is_updated = self.lease.update(self.lease.resource_version, holder);
        if !is_updated {
            let words = format!("{who} の{label}が拒否された。");
            self.pen.mark(&who.to_string(), &format!("{label} 拒否"), &words);
            self.end_step();
        }
        is_updated
    }

    /// A が Lease を延長する。
    fn renew(&mut self) {
        if self.update(A, Some(A), "延長") {
            self.renewed_at = Some(self.now.saturating_add(self.scenario.reply_delay));
            self.tell("延長", "A が延長した。");
        }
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
        self.renewed_at = None;
        if self.update(A, None, "解放") {
            self.tell("解放", "A が Lease を解放した。");
        }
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
        // 時計は零より前を指せない。遅らせた時計が止まって見えないように、その分だけ前から動かしておく。
        let clock = self.scenario.clock;
        let uptime = Time::from(clock.offset.unsigned_abs()) * Time::from(clock.per.max(1));
        let now = clock.reads(uptime + self.now);
        self.candidate.observe(self.lease, now);
        let is_leader = self.lease.holder_identity == Some(B);
        if !is_leader && self.candidate.may_take(self.scenario.timing, now) {
            self.take(B);
        }
    }

    /// `who` が Lease を取得して、ワーカーを起動する。
    fn take(&mut self, who: Client) {
        if !self.update(who, Some(who), "取得") {
            return;
        }
        // client-go は、作り直す Lease の回数を 0 にする。
        if self.is_deleted {
            self.lease.lease_transitions = 0;
        }

        self.counter += 1;
        let epoch = match self.scenario.epoch {
            Epoch::None => None,
            Epoch::Transitions => Some(Token(self.lease.lease_transitions)),
            Epoch::Counter => Some(Token(self.counter)),
        };
        self.holds[who as usize] = Some((epoch.unwrap_or(Token::NONE), self.now));
        self.workers.add(who);
        self.tell_take(who, epoch);
    }
}
