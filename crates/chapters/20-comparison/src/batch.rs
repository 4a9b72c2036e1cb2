//! 夜間バッチのモデル。未処理の注文がなくなるまで、2 つのワーカーが 1 件ずつ処理する。

use model_check::{Milestone, Model};
use model_types::Client::{self, A, B};

use crate::design::{Design, Fault, Guard, Service};
use crate::lock::Lock;
use crate::outcome::{Event, Outcome};

/// 初めの在庫の数。
pub const STOCK: i64 = 100;
/// 注文ごとの個数。どの組み合わせの合計も違うので、在庫の数から、引かれた注文が分かる。
pub const ORDERS: [i64; 3] = [3, 5, 4];

/// 1 つの方式に 1 種類の故障を与えるモデル。表の 1 セルに当たる。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Batch {
    /// 表の行
    pub design: Design,
    /// 表の列
    pub fault: Fault,
    /// 注文の件数。[`ORDERS`] の長さまで
    pub orders: usize,
}

/// ワーカーが、読んだ在庫から作った書き込み。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// 処理済みにする注文。[`ORDERS`] の添字
    pub order: usize,
    /// 書き込む在庫の数
    pub left: i64,
    /// 添えるトークンか、読んだバージョン
    pub stamp: u8,
}

/// ワーカーが、ジョブのどこまでを終えたか。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    /// ロックを持っていない
    #[default]
    Idle,
    /// 取得した
    Acquired,
    /// 在庫を読み、注文を選んだ
    Read(Update),
    /// 出荷を依頼した
    Shipped(Update),
    /// 書き込みか登録の結果を受け取り、解放だけが残っている
    Done,
}

/// ワーカーのメモリにあるもの。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Worker {
    /// ジョブの進み具合。[`Phase::Idle`] でなければ、ロックを持っているつもりである
    pub phase: Phase,
    /// 取得で得たトークン。持っていないときと、トークンを使わない方式では 0
    pub(crate) token: u8,
    /// 自分が出荷を依頼した注文。リトライでは、依頼を繰り返さない
    shipped: [bool; ORDERS.len()],
}

/// 在庫のデータベース。在庫の数と処理済みのフラグは、同じトランザクションで読み書きする。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Database {
    /// 在庫の数
    pub stock: i64,
    /// 注文ごとの、処理済みのフラグ
    pub processed: [bool; ORDERS.len()],
    /// これまでの最大のトークンか、今のバージョン
    pub stamp: u8,
}

impl Database {
    /// どの注文も処理していない状態。
    const INITIAL: Database = Database { stock: STOCK, processed: [false; ORDERS.len()], stamp: 0 };

    /// 書き込みを受理したかを返す。
    /// `is_lock_alive` は、その書き込みのために取ったロックが、まだ残っているか。
    fn write(&mut self, guard: Guard, update: Update, is_lock_alive: bool) -> bool {
        // 受理するなら `stamp` を更新する。トークンもバージョンも使わない方式では、0 のままである。
        self.stamp = match guard {
            Guard::Unguarded => 0,
            Guard::Transaction if is_lock_alive => 0,
            Guard::Token | Guard::UnregisteredToken if update.stamp >= self.stamp => update.stamp,
            Guard::Version if update.stamp == self.stamp => self.stamp + 1,
            _ => return false,
        };
        self.stock = update.left;
        self.processed[update.order] = true;
        true
    }

    /// 処理済みの注文をすべて引いた、あるべき在庫の数。
    pub(crate) fn expected(&self) -> i64 {
        let mut stock = STOCK;
        for (size, is_processed) in ORDERS.into_iter().zip(self.processed) {
            if is_processed {
                stock -= size;
            }
        }
        stock
    }
}

/// モデルの状態。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// A と B
    pub workers: [Worker; 2],
    /// 在庫のデータベース
    pub database: Database,
    /// 注文ごとの、倉庫が出荷した回数
    pub shipments: [u8; ORDERS.len()],
    /// ロックサービスの記録
    pub(crate) lock: Lock,
    /// タイムアウトしたあと、まだ届いていない A の書き込み
    pub(crate) in_flight: Option<Update>,
    /// A が止まっているか、落ちている
    pub(crate) is_stopped: bool,
    /// 故障がもう起きたか。1 回の実行で 1 回までしか起きない
    has_failed: bool,
}

impl State {
    /// `client` のメモリにあるもの。
    pub(crate) fn worker(&self, client: Client) -> Worker {
        self.workers[client as usize]
    }

    /// 手 `action` で届く書き込みのために取ったロックが、まだ残っているか。
    pub(crate) fn is_lock_alive(&self, action: Action) -> bool {
        match action {
            Action::Write(by) => self.lock.can_renew(by),
            // 遅れて届く書き込みでは、A は送ったときに延長をやめている。だから、そのときのロックは、
            // 延長できないキーとして残る。延長できるなら、あとで取り直した別のロックである。
            _ => self.lock.is_holder(A) && !self.lock.can_renew(A),
        }
    }

    /// 書き込めなかったワーカーが、解放も延長もせずに、取得からやり直す。
    fn start_over(&mut self, client: Client) {
        self.lock.abandon(client);
        let worker = &mut self.workers[client as usize];
        worker.phase = Phase::Idle;
        worker.token = 0;
    }
}

/// 1 手。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// 取得する
    Acquire(Client),
    /// 在庫を読み、未処理の注文を 1 つ選ぶ。トークンを使う方式では、先に登録する
    Read(Client, usize),
    /// 倉庫に出荷を依頼する
    Ship(Client),
    /// 在庫を書き込み、注文を処理済みにする
    Write(Client),
    /// 解放する
    Release(Client),
    /// 延長できないと分かり、処理を途中でやめる
    GiveUp(Client),
    /// 故障が起きる
    Fail,
    /// 止まっていた A が再開する
    Resume,
    /// 遅れていた書き込みが届く
    Arrive,
    /// 延長されていないリースが失効する
    Expire,
    /// 誰も先へ進めなくなり、実行が終わる
    End,
}

impl Batch {
    /// 表と同じ範囲(注文 2 件)のモデル。
    #[must_use]
    pub fn new(design: Design, fault: Fault) -> Batch {
        Batch { design, fault, orders: 2 }
    }

    /// 1 ノードが発行するトークンの上限。
    /// プライマリが 2 つになると、互いの登録を拒否させ合って終わらなくなる。
    /// そこで、注文ごとに 1 回の取得に、やり直しの余裕を 3 回足したところで打ち切る。
    pub(crate) fn last_token(&self) -> usize {
        self.orders + 3
    }

    /// ロックを取る方式か。
    pub(crate) fn has_lock(&self) -> bool {
        self.design.service != Service::None
    }

    /// 未処理の注文の、[`ORDERS`] の添字。
    fn unprocessed(&self, state: &State) -> impl Iterator<Item = usize> + use<> {
        let processed = state.database.processed;
        (0..self.orders).filter(move |order| !processed[*order])
    }

    /// 未処理の注文が残っているか。
    fn has_work(&self, state: &State) -> bool {
        self.unprocessed(state).next().is_some()
    }

    /// 止まっているワーカー。落ちたワーカーは含まない。
    fn paused(&self, state: &State) -> Option<Client> {
        (state.is_stopped && self.fault == Fault::Pause).then_some(A)
    }

    /// `by` がいまの段階で選べる手を、`out` に足す。
    fn worker_actions(&self, state: &State, by: Client, out: &mut Vec<Action>) {
        let phase = state.worker(by).phase;
        let lock = &state.lock;
        let has_work = self.has_work(state);
        match phase {
            Phase::Idle if self.has_lock() => {
                let may_try = has_work && usize::from(lock.issued(by)) < self.last_token();
                if may_try && lock.acquired(by).is_some() {
                    out.push(Action::Acquire(by));
                }
            }
            Phase::Acquired if !has_work => out.push(Action::Release(by)),
            // ロックを取らない方式は、`Idle` から直接読む。
            Phase::Idle | Phase::Acquired => {
                out.extend(self.unprocessed(state).map(|order| Action::Read(by, order)));
            }
            Phase::Read(_) => out.push(Action::Ship(by)),
            Phase::Shipped(_) => out.push(Action::Write(by)),
            Phase::Done => out.push(Action::Release(by)),
        }

        // ジョブの途中で延長できなくなったワーカーは、処理をやめることも選べる。
        let is_working = !matches!(phase, Phase::Idle | Phase::Done);
        if is_working && self.design.service.expires() && !lock.can_renew(by) {
            out.push(Action::GiveUp(by));
        }
    }

    /// ロックを取得し、方式が使うならトークンも得る。取得できなければ `None`。
    fn acquire(&self, state: &mut State, by: Client, events: &mut Vec<Event>) -> Option<()> {
        let index = by as usize;
        state.lock = state.lock.acquired(by)?;
        if matches!(self.design.guard, Guard::Token | Guard::UnregisteredToken) {
            state.workers[index].token = state.lock.issue(by)?;
        }
        // ワーカーは 2 つなので、相手の添字は `1 - index` である。
        // 相手も持っているつもりなら、二重取得になる。
        let rival = state.workers[1 - index];
        if rival.phase != Phase::Idle {
            events.push(Event::Overlapped);
        }
        Some(())
    }

    /// 在庫を読み、次の段階を返す。登録を拒否されたら、あとは解放するだけである。
    fn read(&self, state: &mut State, by: Client, order: usize) -> Phase {
        let worker = state.worker(by);
        let database = &mut state.database;
        // 読む前にトークンを登録し、それより古い持ち主の書き込みを締め出す。
        if self.design.guard == Guard::Token {
            if worker.token < database.stamp {
                return Phase::Done;
            }
            database.stamp = worker.token;
        }
        let stamp = if self.design.guard == Guard::Version { database.stamp } else { worker.token };
        let update = Update { order, left: database.stock - ORDERS[order], stamp };
        // 自分がすでに依頼した注文なら、依頼の段階を飛ばす。
        if worker.shipped[order] { Phase::Shipped(update) } else { Phase::Read(update) }
    }

    /// 倉庫が依頼を処理する。べき等キーがあれば、2 回目からは出荷しない。
    fn ship(&self, state: &mut State, order: usize, events: &mut Vec<Event>) {
        if self.design.has_key && state.shipments[order] > 0 {
            return;
        }
        state.shipments[order] += 1;
        if state.shipments[order] > 1 {
            events.push(Event::Reached(Outcome::Doubled));
        }
    }

    /// 書き込みを在庫に届け、拒否されたか、在庫が合わなくなったら `events` に足す。
    fn deliver(
        &self,
        state: &mut State,
        update: Update,
        is_lock_alive: bool,
        events: &mut Vec<Event>,
    ) {
        let database = &mut state.database;
        if !database.write(self.design.guard, update, is_lock_alive) {
            events.push(Event::Reached(Outcome::Refused));
        } else if database.stock > database.expected() {
            events.push(Event::Reached(Outcome::Lost));
            if !is_lock_alive {
                events.push(Event::Overwrote);
            }
        } else if database.stock < database.expected() {
            events.push(Event::Reached(Outcome::Overdrawn));
        }
    }

    /// このモデルの故障を起こす。
    fn fail(&self, state: &mut State, events: &mut Vec<Event>) {
        state.has_failed = true;
        match self.fault {
            Fault::Crash => {
                state.lock.abandon(A);
                state.workers[A as usize] = Worker::default();
                state.is_stopped = true;
            }
            Fault::Pause => state.is_stopped = true,
            // A は解放せずにやり直す。結果の分からない書き込みを残して解放すると、
            // どのロックでも次の持ち主の更新が消えうるからである。
            Fault::Delay => {
                // `actions` が遅延を挙げるのは、A がこの段階にいるときだけである。
                if let Phase::Shipped(update) = state.worker(A).phase {
                    state.in_flight = Some(update);
                    state.start_over(A);
                }
            }
            Fault::StockFailover => {
                // レプリカには何も届いていないので、それまでのコミットがすべて消える。
                if state.database.stock != STOCK {
                    events.push(Event::Reached(Outcome::Rewound));
                }
                state.database = Database::INITIAL;
            }
            // ロックサービスへの影響は、下の `inject` が与える。
            _ => {}
        }

        state.lock.inject(self.fault);
        // 接続が切れると、行ロックはトランザクションごと消える。
        // ほかの方式のワーカーは、接続し直して続ける。
        if self.design.guard == Guard::Transaction && Fault::FAILOVERS.contains(&self.fault) {
            state.start_over(A);
            state.start_over(B);
        }
    }

    /// ワーカーの手を実行し、段階を進める。
    /// 取得できないときと、出荷や書き込みが段階に合わないときは `None`。
    fn work(
        &self,
        state: &mut State,
        by: Client,
        action: Action,
        events: &mut Vec<Event>,
    ) -> Option<()> {
        let index = by as usize;
        let next_phase = match (action, state.worker(by).phase) {
            (Action::Acquire(_), _) => {
                self.acquire(state, by, events)?;
                Phase::Acquired
            }
            (Action::Read(_, order), _) => self.read(state, by, order),
            (Action::Ship(_), Phase::Read(update)) => {
                self.ship(state, update.order, events);
                state.workers[index].shipped[update.order] = true;
                Phase::Shipped(update)
            }
            (Action::Write(_), Phase::Shipped(update)) => {
                self.deliver(state, update, state.is_lock_alive(action), events);
                if self.has_lock() { Phase::Done } else { Phase::Idle }
            }
            (Action::Release(_) | Action::GiveUp(_), _) => {
                state.lock.release(by);
                state.workers[index].token = 0;
                Phase::Idle
            }
            _ => return None,
        };
        state.workers[index].phase = next_phase;
        Some(())
    }

    /// 1 手を実行する。届ける書き込みや失効するキーなど、その手に要るものがなければ `None`。
    ///
    /// 選べる手を決めるのは [`Model::actions`] で、ここでは確かめ直さない。
    fn apply(&self, state: &mut State, action: Action, events: &mut Vec<Event>) -> Option<()> {
        match action {
            Action::Acquire(by)
            | Action::Read(by, _)
            | Action::Ship(by)
            | Action::Write(by)
            | Action::Release(by)
            | Action::GiveUp(by) => self.work(state, by, action, events)?,
            Action::Fail => self.fail(state, events),
            Action::Resume => state.is_stopped = false,
            Action::Arrive => {
                let update = state.in_flight.take()?;
                self.deliver(state, update, state.is_lock_alive(action), events);
            }
            Action::Expire => state.lock = state.lock.expired(self.paused(state))?,
            Action::End if self.has_work(state) => events.push(Event::Reached(Outcome::Stuck)),
            Action::End => {}
        }
        Some(())
    }
}

impl Model for Batch {
    type State = State;
    type Action = Action;
    type Event = Event;

    fn start(&self) -> State {
        State {
            workers: [Worker::default(); 2],
            database: Database::INITIAL,
            shipments: [0; ORDERS.len()],
            lock: Lock::new(self.design.service),
            in_flight: None,
            is_stopped: false,
            has_failed: false,
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        // 更新の消失より悪い結末はないので、その先は調べない。
        if state.database.stock > state.database.expected() {
            return;
        }

        // `out` は空とは限らないので、ここで手を足したかは、長さの差で調べる。
        let listed = out.len();
        // 同じ長さの実行のうち、A が始めて、故障のあとは B が先に動くものが図になる。
        let turns = if state.has_failed { [B, A] } else { [A, B] };
        for by in turns {
            // 止まったり落ちたりするのは、A だけである。
            if by == B || !state.is_stopped {
                self.worker_actions(state, by, out);
            }
        }

        // ワーカーの意思によらずに起きる手を足す。
        let paused = self.paused(state);
        if state.lock.expired(paused).is_some() {
            out.push(Action::Expire);
        }
        if paused.is_some() {
            out.push(Action::Resume);
        }
        if state.in_flight.is_some() {
            out.push(Action::Arrive);
        }

        // ここまでに手がなければ、実行は終わる。
        if out.len() == listed {
            out.push(Action::End);
            return;
        }

        // 故障は起きなくてもよいので、「先へ進める」には数えない。
        // 遅延は、A が書き込む直前にだけ起きる。
        let can_fail =
            self.fault != Fault::Delay || matches!(state.worker(A).phase, Phase::Shipped(_));
        if can_fail && !state.has_failed {
            out.push(Action::Fail);
        }
    }

    fn step(&self, state: &mut State, action: Action, events: &mut Vec<Event>) -> bool {
        self.apply(state, action, events).is_some()
    }

    /// 手が尽きれば [`Outcome::Stuck`] になるが、やり直しを繰り返すだけの方式では手が尽きない。
    fn progress(
        &self,
        before: &State,
        action: Action,
        after: &State,
        _: &[Event],
    ) -> Vec<Milestone> {
        let is_written = before.database.stock != after.database.stock;
        let is_done = |order: usize| after.database.processed[order] && after.shipments[order] > 0;
        let mut milestones = vec![
            ("A が書けない", is_written && action == Action::Write(A)),
            ("B が書けない", is_written && action == Action::Write(B)),
            ("注文が終わらない", (0..self.orders).all(is_done)),
            ("故障を試せない", action == Action::Fail),
        ];
        // この 2 つの故障では、A が解放しないままのロックが残る。
        if self.has_lock() && matches!(self.fault, Fault::Crash | Fault::Delay) {
            milestones
                .push(("ロックが空かない", action == Action::Expire && !after.lock.is_holder(A)));
        }
        milestones
    }
}
