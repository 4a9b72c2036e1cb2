//! 候補 A と B を 1 秒ずつ進める。候補は毎秒 Lease を読むので、取得できる最も早い時刻に取得する。

use double_acquisition::UnfencedResource;
use fencing::FencedResource;
use sim::Client::{self, A, B};
use sim::{Clients, Clock, Event, ObservedEvent, Resource as _, Time, Token, Value};

use crate::elector::{Action, Elector, Timing, Worker};
use crate::history::{Happening, History, Moment};
use crate::record::Record;

/// 0 から始めないのは、削除やクラスターの移行で値が戻ることを見せるためである。
const INITIAL_RECORD: Record =
    Record { holder_identity: None, resource_version: 80, lease_transitions: 34 };
/// 移行先のクラスターの etcd が、それまでに数えたリビジョン。
const NEW_CLUSTER_VERSION: u64 = 10;
/// A の止まる長さと、降りたプロセスが再起動するまでの長さ。単位は秒。
const PAUSE: Time = 17;
const REBOOT: Time = 3;

/// [`Scenario::onset`] に起こす障害。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Incident {
    /// A と B が、時刻 0 に同時に起動する
    Race,
    /// A だけが、API サーバーと通信できなくなる
    Cut,
    /// A が SIGTERM を受け取る
    Shutdown,
    /// A のワーカーだけが異常終了する
    WorkerDies,
    /// A がプロセスごと止まる
    Pause,
    /// A が止まり、その直後に運用者が Lease を削除する
    PauseAndDelete,
    /// A が止まり、その直後に運用者が B を別のクラスターへ移す
    PauseAndMove,
    /// API サーバーの不通が繰り返す
    Stalls {
        /// 1 回の長さ。単位は秒
        length: Time,
        /// 周期。単位は秒
        every: Time,
    },
}

impl Incident {
    pub(crate) fn pauses(self) -> bool {
        matches!(self, Incident::Pause | Incident::PauseAndDelete | Incident::PauseAndMove)
    }
}

/// 選出とワーカーのつなぎ方の誤り。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// 取得の応答を待たずに、ワーカーを起動する
    StartsEarly,
    /// ワーカーが止まるのを待たずに解放する
    ReleasesEarly,
    /// ワーカーが進まなくても延長を続ける
    IgnoresWorker,
}

/// 書き込みに添えて、資源に比べさせるエポック。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fence {
    /// 比べない
    Unfenced,
    /// 取得したときの `leaseTransitions`
    Transitions,
    /// 取得したときの `resourceVersion`
    Version,
}

/// 1 回の実行の設定。時間の単位は秒。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// 選出の時間
    pub timing: Timing,
    /// ワーカーの終了処理の長さ
    pub drain: Time,
    /// 手順の誤り
    pub flaw: Option<Flaw>,
    /// 資源の守り方
    pub fence: Fence,
    /// B の時計。A の時計は正しい
    pub clock: Clock,
    /// 障害
    pub incident: Incident,
    /// 障害の始まる時刻
    pub onset: Time,
    /// 実行を終える時刻
    pub length: Time,
}

impl Scenario {
    /// Kubernetes の既定の時間と正しい手順で、時刻 3 に `incident` を起こす。
    #[must_use]
    pub fn new(incident: Incident) -> Scenario {
        let (timing, fence, clock) = (Timing::KUBERNETES, Fence::Unfenced, Clock::RIGHT);
        Scenario { timing, drain: 2, flaw: None, fence, clock, incident, onset: 3, length: 22 }
    }

    /// 時刻 0 から `length` まで実行する。乱数は使わないので、結果はいつも同じである。
    #[must_use]
    pub fn run(&self) -> History {
        let boots = [0, Time::from(self.incident != Incident::Race)];
        let (electors, grants, row, history) = Default::default();
        let mut run = Simulation {
            scenario: *self,
            now: 0,
            record: INITIAL_RECORD,
            is_missing: false,
            boots,
            electors,
            grants,
            row,
            history,
        };
        while run.now < self.length {
            run.second();
            run.now += 1;
        }
        run.history
    }
}

struct Simulation {
    scenario: Scenario,
    now: Time,
    record: Record,
    /// Lease がなく、次の取得で作り直されるか
    is_missing: bool,
    /// プロセスの起動する時刻
    boots: [Time; 2],
    electors: [Elector; 2],
    /// 何回目の取得でリーダーになったか
    grants: [u64; 2],
    row: (UnfencedResource, FencedResource),
    history: History,
}

impl Simulation {
    fn second(&mut self) {
        self.inject_fault();
        let awake: Vec<Client> = [A, B].into_iter().filter(|it| self.is_awake(*it)).collect();
        // 全員が読んでから書くので、同じ秒の書き込みは競争になる。
        for phase in [
            Simulation::work,
            Simulation::observe,
            Simulation::lead,
            Simulation::campaign,
            Simulation::observe,
            Simulation::exit,
        ] {
            awake.iter().for_each(|client| phase(self, *client));
        }
        self.history.seconds.push(self.workers());
    }

    fn inject_fault(&mut self) {
        let Some(since) = self.now.checked_sub(self.scenario.onset) else { return };
        match (self.scenario.incident, since) {
            // この秒の処理は、まだ済んでいない。
            (Incident::Shutdown, 0) => {
                self.electors[0].leave(self.scenario.drain.saturating_add(1))
            }
            (Incident::WorkerDies, 0) => self.electors[0].worker = Worker::Dead,
            (incident, PAUSE) if incident.pauses() => {
                // A は RetryPeriod を待つ間に止まったので、RenewDeadline は再開してから数え始める。
                let waited_from = self.now.saturating_sub(self.scenario.timing.retry_period);
                self.electors[0].renewed_at = self.electors[0].renewed_at.map(|_| waited_from);
                return self.note(A, Happening::Resumed);
            }
            (Incident::PauseAndDelete, 2) => {
                self.record.update(self.record.resource_version, None);
                self.is_missing = true;
                return self.note(A, Happening::Deleted);
            }
            (Incident::PauseAndMove, 2) => {
                self.record = Record { resource_version: NEW_CLUSTER_VERSION, ..Record::default() };
                self.is_missing = true;
                return self.note(A, Happening::Moved);
            }
            (Incident::Stalls { length, every }, _) if since.checked_rem(every) == Some(length) => {
                return self.note(A, Happening::Recovered);
            }
            (Incident::Stalls { every, .. }, _) if since.is_multiple_of(every) => {}
            (_, 0) => {}
            _ => return,
        }
        self.note(A, Happening::FaultInjected);
    }

    fn is_awake(&self, client: Client) -> bool {
        let pauses = self.scenario.incident.pauses();
        let is_now = self.now.checked_sub(self.scenario.onset).is_some_and(|since| since < PAUSE);
        self.now >= self.boots[client as usize] && !(pauses && is_now && client == A)
    }

    fn reaches(&self, client: Client) -> bool {
        let Some(since) = self.now.checked_sub(self.scenario.onset) else { return true };
        match self.scenario.incident {
            Incident::Cut => client != A,
            Incident::Stalls { length, every } => {
                since.checked_rem(every).unwrap_or(since) >= length
            }
            _ => true,
        }
    }

    fn clock(&self, client: Client) -> Time {
        if client == B { self.scenario.clock.reads(self.now) } else { self.now }
    }

    /// ワーカーは毎秒、資源に書き込む。選出のスレッドの判断は待たず、拒否されたら降りる。
    fn work(&mut self, client: Client) {
        let now = self.clock(client);
        let me = &mut self.electors[client as usize];
        if !me.is_working() {
            return;
        }
        me.progressed_at = now;
        let value = Value { by: client, nth: 1 };
        let event = match self.scenario.fence {
            Fence::Unfenced => self.row.0.write(me.epoch, value),
            Fence::Transitions | Fence::Version => self.row.1.write(me.epoch, value),
        };
        if let Event::Rejected { .. } = event {
            (me.worker, me.renewed_at, me.is_leaving) = (Worker::Idle, None, true);
        }
        let worker = me.worker;
        self.note(client, Happening::Wrote(event));
        let Worker::Draining(left) = worker else { return };
        if left > 1 {
            self.electors[client as usize].worker = Worker::Draining(left - 1);
            return;
        }
        self.electors[client as usize].worker = Worker::Idle;
        self.note(client, Happening::Drained);
    }

    fn observe(&mut self, client: Client) {
        let now = self.clock(client);
        if self.reaches(client) {
            self.electors[client as usize].observe(self.record, now);
        }
    }

    fn lead(&mut self, client: Client) {
        let (now, reaches) = (self.clock(client), self.reaches(client));
        let me = &mut self.electors[client as usize];
        // 誤った実装は、ワーカーの状態を実際とは違うものとして判断する。
        let assumed = match self.scenario.flaw {
            Some(Flaw::ReleasesEarly) => Elector { worker: Worker::Idle, ..*me },
            Some(Flaw::IgnoresWorker) => Elector { progressed_at: now, ..*me },
            Some(Flaw::StartsEarly) | None => *me,
        };
        let Some(action) = assumed.next(&self.scenario.timing, now) else { return };
        me.tried_at = now;
        let may_write = reaches && me.seen.holder_identity == Some(client);
        match action {
            Action::Renew | Action::Release => {
                let holder = (action == Action::Renew).then_some(client);
                if !(may_write && self.record.update(me.seen.resource_version, holder)) {
                    return;
                }
                me.renewed_at = holder.map(|_| now);
            }
            Action::GiveUp | Action::Resign => {
                me.renewed_at = None;
                me.leave(self.scenario.drain);
            }
        }
        self.note(client, Happening::Did(action));
    }

    fn campaign(&mut self, client: Client) {
        let me = self.electors[client as usize];
        let is_candidate = me.renewed_at.is_none() && !me.is_leaving && self.reaches(client);
        if is_candidate && me.may_take(&self.scenario.timing, self.clock(client)) {
            self.take(client, me.seen.resource_version);
        }
    }

    fn take(&mut self, client: Client, seen: u64) {
        if self.scenario.flaw == Some(Flaw::StartsEarly) {
            self.start_worker(client, Happening::StartedEarly);
        }
        if !self.record.update(seen, Some(client)) {
            self.electors[client as usize].cancel(self.scenario.drain);
            return self.note(client, Happening::Conflicted);
        }
        // client-go は、作り直す Lease の回数を 0 にする。
        if std::mem::take(&mut self.is_missing) {
            self.record.lease_transitions = 0;
        }
        self.become_leader(client);
        self.start_worker(client, Happening::Acquired);
    }

    fn become_leader(&mut self, client: Client) {
        let now = self.clock(client);
        let me = &mut self.electors[client as usize];
        (me.renewed_at, me.tried_at, me.progressed_at) = (Some(now), now, now);
        // 取得の応答の値を使う。あとで読み直すと、次のリーダーの値かもしれない。
        me.epoch = match self.scenario.fence {
            Fence::Unfenced => Token::NONE,
            Fence::Transitions => Token(self.record.lease_transitions),
            Fence::Version => Token(self.record.resource_version),
        };
        self.grants[client as usize] = self.grants[0].max(self.grants[1]) + 1;
    }

    fn start_worker(&mut self, client: Client, why: Happening) {
        self.electors[client as usize].worker = Worker::Running;
        self.note(client, why);
    }

    /// 降りてワーカーも止まったプロセスは、何も覚えていない候補として再起動する。
    fn exit(&mut self, client: Client) {
        let me = &mut self.electors[client as usize];
        if me.is_leaving && me.renewed_at.is_none() && !me.is_working() {
            *me = Elector::default();
            self.boots[client as usize] = self.now + REBOOT;
        }
    }

    fn workers(&self) -> Clients {
        let works = |it: &Client| self.electors[*it as usize].is_working() && self.is_awake(*it);
        [A, B].into_iter().filter(works).collect()
    }

    fn note(&mut self, who: Client, what: Happening) {
        // ワーカーは、止まるまでリーダーのつもりで動く。
        let believes = |it: &Elector| it.renewed_at.is_some() || it.is_working();
        let believers = [A, B].into_iter().filter(|it| believes(&self.electors[*it as usize]));
        let token = self.electors[who as usize].epoch;
        let event = match what {
            Happening::Acquired => Some(Event::Acquired { client: who, token, expiry: None }),
            Happening::Wrote(event) => Some(event),
            _ => None,
        };
        let fact = ObservedEvent {
            event,
            now: self.now,
            grant: self.grants[who as usize],
            believers: believers.collect(),
            workers: self.workers(),
            ..ObservedEvent::default()
        };
        self.history.moments.push(Moment { who, what, record: self.record, fact });
    }
}
