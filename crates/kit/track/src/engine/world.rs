//! ある時点の世界のすべてと、それを 1 手進める規則。

use super::cause::Failure;
use super::event::{
    Client, Clock, Delivery, Event, EventKind, Exchange, Job, Move, Restart, Setup,
};
use super::finding::{Properties, Property};
use super::instance::{Input, Output, Signal};
use super::instance_cache::{InstanceCache, InstanceState};
use super::monitor::Monitor;
use crate::api::disk::Operation;
use crate::api::io::{Call, Order};
use crate::api::protocol::{Ms, Name, Reply, Request, Role};

/// 時刻を進めずに続けられる呼び出しの数。待たずに回るループでも、いずれ時間が過ぎるようにする。
const LONGEST_BURST: u32 = 64;

/// 時刻、2 つのサーバー、ワーカー、届いていないもの。小さいので、探索はコピーして枝分かれする。
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct World {
    pub(super) setup: Setup,
    pub(super) now: Ms,
    /// 添字は `role as usize`
    pub(super) servers: [InstanceState; 2],
    /// いまのリース期間の設定。再起動で変えると、`setup.ttl` と違う値になる
    ttl: Ms,
    /// ロックサーバーの時計。進む速さは、`setup.lock_clock` が決める
    lock_clock: LocalClock,
    /// 添字は `client as usize`
    pub(super) workers: [Option<Worker>; Client::ALL.len()],
    /// 添字は `client as usize`。ワーカーを通さずに送るプロセスの様子も持つ
    pub(super) process_states: [ProcessState; Client::ALL.len()],
    /// クライアントごとの、落ちた回数。プロセスごとに名前を変える実行でだけ、数える
    pub(super) crashes: Option<[u16; Client::ALL.len()]>,
    /// これから届く注文
    pub(super) queue: Vec<Job>,
    /// 途中で滞っている呼び出し
    held: Vec<Message>,
    /// 最後に動いたプロセス。時間が過ぎたあとは `None`
    pub(super) turn: Option<Client>,
    /// `io.unique`([`Call::Random`])に返した最後の数。実行を再現できるよう、連番にする
    last_unique: u64,
    pub(super) monitor: Monitor,
    /// ここまでに破れた性質
    broken: Properties,
    /// 実行が終わったか。そのあとの手は、何も変えない
    pub(super) is_over: bool,
}

/// 注文を処理しているワーカー。
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Worker {
    /// 読者のコードの状態。最後の出力が、次の呼び出しである
    instance_state: InstanceState,
    pub(super) order: Order,
    clock: LocalClock,
    /// 検品や待ちが終わり、次の呼び出しができる時刻
    pub(super) wake: Ms,
    /// 最後の通信が、拒否された取得だったか
    was_refused: bool,
    /// ロックが空くのを待っているか
    pub(super) is_waiting: bool,
    /// この時刻まで、ロックサーバーに届かない
    cut_until: Ms,
    /// 時刻を進めずに続けた呼び出しの数
    burst: u32,
}

/// ネットワークを通る呼び出しと、それを送ったプロセスと注文。
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Message {
    client: Client,
    order: Option<Order>,
    call: Call,
}

/// プロセスの様子。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum ProcessState {
    /// まだ起動していないか、注文を終えたか、落ちた
    Absent,
    /// 動いている
    Running,
    /// 止まっている
    Paused,
    /// 止まっている間に、ほかのワーカーが注文を終えた。筋書きが何も言わなければ、次に動き出す
    Overtaken,
}

/// 起動した時点を 0 とする、プロセスの時計。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct LocalClock {
    started: Ms,
    /// 飛んだ量の合計
    stepped: i64,
}

impl LocalClock {
    /// `now` に 0 から進み始める時計。
    fn starting(now: Ms) -> LocalClock {
        LocalClock { started: now, stepped: 0 }
    }

    /// `rate` % の速さで進むとき、`now` に指す時刻。
    fn read(self, now: Ms, rate: u64) -> Ms {
        let elapsed = (now - self.started).saturating_mul(rate) / 100;
        elapsed.saturating_add_signed(self.stepped)
    }
}

impl World {
    /// 2 つのサーバーを起動した、時刻 0 の世界。`jobs` は、これから届く注文である。
    pub fn new(instances: &mut InstanceCache, setup: Setup, jobs: &[Job]) -> World {
        let mut boot =
            |role| instances.feed(None, Input::Boot { role, ttl: setup.ttl, records: vec![] });
        World {
            setup,
            now: 0,
            // `Role` の宣言と同じ順に並べる。
            servers: [boot(Role::Lock), boot(Role::Store)],
            ttl: setup.ttl,
            lock_clock: LocalClock::starting(0),
            workers: Default::default(),
            process_states: [ProcessState::Absent; Client::ALL.len()],
            crashes: None,
            queue: jobs.to_vec(),
            held: Vec::new(),
            turn: None,
            last_unique: 0,
            monitor: Monitor::new(setup),
            broken: Properties::default(),
            is_over: false,
        }
    }

    /// 始まる前に、ロックサーバーのリース期間だけを `ttl` に替える。
    pub(super) fn set_ttl(&mut self, instances: &mut InstanceCache, ttl: Ms) {
        if ttl != self.ttl {
            self.ttl = ttl;
            let boot = Input::Boot { role: Role::Lock, ttl, records: vec![] };
            self.servers[Role::Lock as usize] = instances.feed(None, boot);
        }
    }

    /// 時刻 `at` に届く `request` の、サーバーへの入力。
    pub(super) fn input(&self, at: Ms, request: Request) -> Input {
        let now = match request.role() {
            Role::Lock => self.lock_clock.read(at, self.setup.lock_clock),
            // ストアは時計を使わない。時刻を入力から除けば、時刻だけが違う実行を共有できる。
            Role::Store => 0,
        };
        Input::Request { now, request }
    }

    /// 実行を始めてからの時間。
    pub fn now(&self) -> Ms {
        self.now
    }

    /// ここまでの出来事から分かったこと。
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    /// 2 つのサーバーが、最後に起動してから `fsync` した回数。
    pub fn syncs(&self) -> usize {
        self.servers.iter().map(InstanceState::syncs).sum()
    }

    /// `role` のサーバーが、最後の入力に答えるまでに行ったディスクの操作。
    pub fn last_operations(&self, role: Role) -> &[Operation] {
        match self.servers[role as usize].output() {
            Output::Reply { operations, .. } => operations,
            _ => &[],
        }
    }

    /// ここまでに破れた性質。
    pub fn broken(&self) -> Properties {
        self.broken
    }

    /// `client` のワーカーの次の呼び出し。
    pub fn next_call(&self, client: Client) -> Option<Call> {
        match *self.workers[client as usize].as_ref()?.instance_state.output() {
            Output::Call(call) => Some(call),
            _ => None,
        }
    }

    /// `client` のワーカーの時計が、いま指している時刻。
    pub(super) fn clock(&self, client: Client) -> Option<Ms> {
        let worker = self.workers[client as usize].as_ref()?;
        Some(worker.clock.read(self.now, self.setup.worker_clock))
    }

    /// `client` が止まっているか。
    pub fn is_paused(&self, client: Client) -> bool {
        matches!(
            self.process_states[client as usize],
            ProcessState::Paused | ProcessState::Overtaken
        )
    }

    /// 途中で滞っている呼び出しと、それを送ったプロセス。古い順に並ぶ。
    pub fn held(&self) -> impl ExactSizeIterator<Item = (Client, Call)> {
        self.held.iter().map(|message| (message.client, message.call))
    }

    /// `chosen` を実行し、起きたことを `events` に足す。
    pub fn play(&mut self, instances: &mut InstanceCache, chosen: Move, events: &mut Vec<Event>) {
        if !self.is_over {
            Executor { world: self, instances, events }.play(chosen);
        }
    }
}

/// 1 手の実行。筋書きはどの手でも書けるので、いまの状態で起こせない手は、何もせずに戻る。
struct Executor<'a, 'p> {
    world: &'a mut World,
    instances: &'a mut InstanceCache<'p>,
    events: &'a mut Vec<Event>,
}

impl Executor<'_, '_> {
    /// `chosen` を、その種類の規則に振り分ける。
    fn play(&mut self, chosen: Move) {
        match chosen {
            Move::Start(client, order) => self.start(client, order),
            Move::Call(client, delivery) => self.call(client, delivery),
            Move::Send(client, request, delivery) => self.send(client, request, delivery),
            Move::Land(index) => self.land(index),
            Move::Pause(client) => self.pause(client),
            Move::Resume(client) => self.resume(client),
            Move::Crash(client, heir) => self.crash(client, heir),
            Move::Cut(client) => self.cut(client),
            Move::Restart(restart) => self.restart(restart),
            Move::WaitUntil(at) => self.wait_until(at),
            Move::StepClock(clock, by) => self.step_clock(clock, by),
            Move::GiveUp(client) => self.end(client, EventKind::Overdue),
            Move::Audit => self.audit(),
        }
    }

    /// `client` で注文を処理しているワーカー。
    fn worker(&mut self, client: Client) -> Option<&mut Worker> {
        self.world.workers[client as usize].as_mut()
    }

    /// `client` がいま処理している注文の出来事を記録する。
    fn record_for(&mut self, client: Client, what: EventKind) {
        let order = self.worker(client).map(|worker| worker.order);
        self.record(client, order, what);
    }

    /// 出来事をモニターに見せて、破れた性質とともに控える。
    fn record(&mut self, client: Client, order: Option<Order>, what: EventKind) {
        let stock = self.watch_stock(&what);
        let event = Event { at: self.world.now, client, order, what, stock };
        for finding in self.world.monitor.observe(&event) {
            if let Some(property) = finding.property() {
                self.world.broken = self.world.broken.with(property);
                self.world.is_over |= property == Property::Progress;
            }
        }
        self.events.push(event);
    }

    /// 人の書いた筋書きで、`what` が在庫を変えうるなら、いまの在庫を読む。
    fn watch_stock(&mut self, what: &EventKind) -> Option<u64> {
        let may_change = match what {
            EventKind::Exchanged(Exchange { call: Call::Ask(request), .. }) => {
                request.value().is_some()
            }
            EventKind::Restarted(restart) => restart.role == Role::Store,
            _ => false,
        };
        if !may_change || !self.world.setup.is_scripted {
            return None;
        }
        let Ok(Reply::Value(stock)) = self.serve(Request::Read) else { return None };
        Some(stock)
    }

    /// `what` を最後の出来事にして、実行を終える。
    fn end(&mut self, client: Client, what: EventKind) {
        if !self.world.is_over {
            self.record_for(client, what);
            self.world.is_over = true;
        }
    }

    /// 空いている `client` でワーカーを起動し、`order` を渡す。
    fn start(&mut self, client: Client, order: Order) {
        if self.worker(client).is_some() {
            return;
        }
        // 届く予定の注文なら、予定から除く。筋書きや故障が直接渡す注文は、予定にない。
        let queue = &mut self.world.queue;
        if let Some(index) = queue.iter().position(|job| job.client == client && job.order == order)
        {
            queue.remove(index);
        }

        let now = self.world.now;
        let name = match self.world.crashes {
            Some(crashes) => Name::new(&format!("{client}-{}", crashes[client as usize])),
            None => client.name(),
        };
        let instance_state = self.instances.feed(None, Input::Start { name, order });
        self.world.workers[client as usize] = Some(Worker {
            instance_state,
            order,
            clock: LocalClock::starting(now),
            wake: now,
            was_refused: false,
            is_waiting: false,
            cut_until: 0,
            burst: 0,
        });
        self.world.process_states[client as usize] = ProcessState::Running;
        self.world.turn = Some(client);
        self.record_for(client, EventKind::Started);
        self.advance_to_visible_call(client);
    }

    /// `client` のワーカーに、次の呼び出しをさせる。
    fn call(&mut self, client: Client, delivery: Delivery) {
        let now = self.world.now;
        let is_awake = self.worker(client).is_some_and(|worker| worker.wake <= now);
        if !is_awake || self.world.is_paused(client) {
            return;
        }
        self.world.turn = Some(client);
        // 最後の検品や待ちを終えたワーカーには、呼び出しがない。
        // そのワーカーは、`advance_to_visible_call` が片づける。
        if let Some(call) = self.world.next_call(client) {
            self.perform(client, call, delivery);
        }
        self.advance_to_visible_call(client);
    }

    /// ほかから見えない呼び出しは、どの順で起きても同じなので、手にせずに済ませる。
    /// そのあとに呼び出しが残っていなければ、ワーカーを片づける。
    fn advance_to_visible_call(&mut self, client: Client) {
        // 眠り続けるワーカーでも戻れるように、回数を区切る。続きは、次の手で進める。
        for _ in 0..LONGEST_BURST {
            match self.world.next_call(client) {
                Some(call @ (Call::Sleep(_) | Call::Random)) => {
                    self.perform(client, call, Delivery::Prompt);
                }
                Some(_) => return,
                None => {
                    self.finish(client);
                    return;
                }
            }
        }
    }

    /// ワーカーの呼び出しに答えて、次の呼び出しまで進める。
    fn perform(&mut self, client: Client, call: Call, delivery: Delivery) {
        // 途中で世界のほかの部分も変えるので、ワーカーはコピーを進めて、最後に書き戻す。
        let Some(mut worker) = self.worker(client).cloned() else { return };
        let World { now, setup, .. } = *self.world;

        // 答えと、それを得るまでにかかる時間を求める。
        let (answer, duration) = match call {
            Call::Sleep(duration) => (Some(Reply::Ok), duration),
            Call::Random => {
                self.world.last_unique += 1;
                (Some(Reply::Value(self.world.last_unique)), 0)
            }
            Call::Now => {
                let reading = Reply::Value(worker.clock.read(now, setup.worker_clock));
                self.record_local_call(client, call, reading);
                (Some(reading), 0)
            }
            Call::Inspect => {
                self.record_local_call(client, call, Reply::Ok);
                (Some(Reply::Ok), worker.order.inspection)
            }
            Call::Ask(_) | Call::Ship { .. } => {
                self.communicate(&mut worker, client, call, delivery)
            }
        };

        // 答えは先に渡す。ワーカーが時間の経過を知る手段は次の呼び出ししかないので、
        // あとで渡すのと変わらない。
        if !self.world.is_over {
            worker.instance_state =
                self.instances.feed(Some(&worker.instance_state), Input::Answer(answer));
        }
        worker.occupy(now, duration, setup);
        self.world.workers[client as usize] = Some(worker);
    }

    /// `worker` の呼び出しを届けて、答えと、それを得るまでにかかる時間を返す。
    fn communicate(
        &mut self,
        worker: &mut Worker,
        client: Client,
        call: Call,
        delivery: Delivery,
    ) -> (Option<Reply>, Ms) {
        let now = self.world.now;
        // ロックサーバーから切り離されている間は、手の指定にかかわらず、リクエストが失われる。
        let is_cut = now < worker.cut_until
            && matches!(call, Call::Ask(request) if request.role() == Role::Lock);
        let delivery = if is_cut { Delivery::Dropped } else { delivery };
        let exchange = self.deliver(Message { client, order: Some(worker.order), call }, delivery);

        // 自分のリースだと気づいたワーカーは待たない。続けて拒否されたなら、気づいていない。
        let may_notice = !worker.was_refused && self.world.monitor.is_own_lease(now, client);
        // `may_notice` は前回の結果を見るので、そのあとで更新する。
        worker.was_refused = exchange.is_turned_away();
        worker.is_waiting = worker.was_refused && !may_notice;

        // 応答が届かなければ、ワーカーはタイムアウトまで待つ。
        match delivery {
            Delivery::Prompt => (exchange.reply, 0),
            Delivery::ReplyLate(delay) => (exchange.reply, delay),
            _ => (None, self.world.setup.timeout()),
        }
    }

    /// ネットワークを通らない呼び出しと、その答え `reply` を、出来事にする。
    fn record_local_call(&mut self, client: Client, call: Call, reply: Reply) {
        let exchange = Exchange { call, reply: Some(reply), delivery: Delivery::Prompt };
        self.record_for(client, EventKind::Exchanged(exchange));
    }

    /// 次の呼び出しのないワーカーを片づける。検品や待ちの途中なら、それが終わってからにする。
    fn finish(&mut self, client: Client) {
        let Some(Worker { instance_state, wake, .. }) = self.worker(client).cloned() else {
            return;
        };
        if let Output::Failed(failure) = instance_state.output() {
            self.end(client, EventKind::Failed(failure.clone()));
            return;
        }
        if wake > self.world.now {
            return;
        }
        self.record_for(client, EventKind::Finished);
        self.remove(client);
        // 止まっている間に、ほかの注文が先に終わった。
        for process_state in &mut self.world.process_states {
            if *process_state == ProcessState::Paused {
                *process_state = ProcessState::Overtaken;
            }
        }
    }

    /// `client` のプロセスを終わらせて、次の注文を受けられるようにする。
    fn remove(&mut self, client: Client) {
        self.world.process_states[client as usize] = ProcessState::Absent;
        if let Some(worker) = self.world.workers[client as usize].take() {
            self.instances.kill(&worker.instance_state);
        }
    }

    /// ワーカーのコードを通さずに、`client` から `request` を送る。
    fn send(&mut self, client: Client, request: Request, delivery: Delivery) {
        if self.world.is_paused(client) {
            return;
        }
        // ワーカーのないプロセスも、あとの手で止めたり落としたりできるようにする。
        self.world.process_states[client as usize] = ProcessState::Running;
        let order = self.worker(client).map(|worker| worker.order);
        self.deliver(Message { client, order, call: Call::Ask(request) }, delivery);
    }

    /// 滞っている呼び出しのうち、古いほうから `index` 番目のものを届ける。
    fn land(&mut self, index: usize) {
        if index < self.world.held.len() {
            let message = self.world.held.remove(index);
            self.deliver(message, Delivery::Landed);
        }
    }

    /// `message` を、`delivery` のとおりに届ける。
    fn deliver(&mut self, message: Message, delivery: Delivery) -> Exchange {
        let Message { client, order, call } = message;
        if delivery == Delivery::Held {
            self.hold(message);
        }

        // 相手に実行させる。届かなければ、応答はない。
        let result = match call {
            _ if !delivery.arrives() => Ok(None),
            Call::Ask(request) => self.serve(request).map(Some),
            // 倉庫はいつも成功を返す。何個を出荷したかは、モニターが数える。
            _ => Ok(Some(Reply::Ok)),
        };
        let reply = match result {
            Ok(reply) if !matches!(delivery, Delivery::Interrupted(_)) => reply,
            // 失敗したサーバーと、途中で落ちるサーバーは、応答を返せない。
            _ => None,
        };

        // 通信を先に記録する。サーバーの失敗や再起動は、そのあとの出来事にする。
        let exchange = Exchange { call, reply, delivery };
        self.record(client, order, EventKind::Exchanged(exchange));
        if let Err(failure) = result {
            self.end(client, EventKind::Failed(failure));
        } else if let Delivery::Interrupted(restart) = delivery {
            self.restart(restart);
        }
        exchange
    }

    /// `message` を滞らせ、宛先がサーバーなら、そのことを知らせる。
    fn hold(&mut self, message: Message) {
        self.world.held.push(message);
        if let Call::Ask(request) = message.call
            && let Some(server) =
                self.instances.instance_of(&self.world.servers[request.role() as usize])
        {
            server.stall(request);
        }
    }

    /// サーバーに `request` を実行させる。エラーは、応答できなかったわけである。
    fn serve(&mut self, request: Request) -> Result<Reply, Failure> {
        let world = &mut *self.world;
        let input = world.input(world.now, request);
        let server = &mut world.servers[request.role() as usize];
        // 起動に失敗したサーバーには渡さず、そのわけを返す。
        if let Output::Reply { .. } = server.output() {
            *server = self.instances.feed(Some(server), input);
        }
        match server.output() {
            Output::Reply { reply, .. } => Ok(*reply),
            Output::Failed(failure) => Err(failure.clone()),
            _ => Err(format!("{}が、応答ではないものを返した。", request.role().label()).into()),
        }
    }

    /// `client` のプロセスを止める。
    fn pause(&mut self, client: Client) {
        if self.world.is_paused(client) {
            // 追い越されていても、止まったままにしておく。何も起きないので、出来事にはしない。
            self.world.process_states[client as usize] = ProcessState::Paused;
        } else if self.world.process_states[client as usize] == ProcessState::Running {
            self.world.process_states[client as usize] = ProcessState::Paused;
            self.world.turn = Some(client);
            self.signal(client, Signal::Stop);
            self.record_for(client, EventKind::Paused);
        }
    }

    /// 止まっている `client` のプロセスを動かす。
    fn resume(&mut self, client: Client) {
        if self.world.is_paused(client) {
            self.world.process_states[client as usize] = ProcessState::Running;
            self.world.turn = Some(client);
            self.signal(client, Signal::Continue);
            self.record_for(client, EventKind::Resumed);
        }
    }

    /// `client` のワーカーを動かしているものに、`signal` を送る。
    fn signal(&mut self, client: Client, signal: Signal) {
        if let Some(worker) = &self.world.workers[client as usize]
            && let Some(instance) = self.instances.instance_of(&worker.instance_state)
        {
            instance.signal(signal);
        }
    }

    /// `client` のプロセスを落とす。
    /// `heir` があれば、リース期間の 1 割あとに、同じ注文をそこへ届ける。
    fn crash(&mut self, client: Client, heir: Option<Client>) {
        if self.world.process_states[client as usize] == ProcessState::Absent {
            return;
        }
        // 出来事にも再配信にも注文が要るので、ワーカーを除くのは最後にする。
        self.record_for(client, EventKind::Crashed);
        if let Some(heir) = heir
            && let Some(&mut Worker { order, .. }) = self.worker(client)
        {
            let at = self.world.now + self.world.setup.ttl / 10;
            // 先頭に入れて、同じ時刻に届くほかの注文より先にする。
            self.world.queue.insert(0, Job { client: heir, at, order });
        }
        if let Some(crashes) = &mut self.world.crashes {
            crashes[client as usize] += 1;
        }
        self.remove(client);
    }

    /// リース期間の 2 倍の間、`client` のワーカーをロックサーバーから切り離す。
    fn cut(&mut self, client: Client) {
        let until = self.world.now + 2 * self.world.setup.ttl;
        if let Some(worker) = self.worker(client) {
            worker.cut_until = until;
        }
    }

    /// サーバーを落とし、ディスクに残った記録から起動し直す。
    fn restart(&mut self, restart: Restart) {
        let role = restart.role;
        let world = &mut *self.world;
        if role == Role::Lock {
            world.ttl = restart.ttl.unwrap_or(world.ttl);
            // 起動し直したプロセスの時計は、0 から進む。
            world.lock_clock = LocalClock::starting(world.now);
        }
        let server = &mut world.servers[role as usize];
        let records = server.surviving_records(restart);
        self.instances.kill(server);
        *server = self.instances.feed(None, Input::Boot { role, ttl: world.ttl, records });
        // サーバーはクライアントではないので、管理者の出来事にする。
        self.record_for(Client::Admin, EventKind::Restarted(restart));
    }

    /// 時刻を `at` まで進める。時刻は戻らない。
    fn wait_until(&mut self, at: Ms) {
        if at > self.world.now {
            self.world.now = at;
            self.world.turn = None;
        }
    }

    /// `clock` の指す時刻を、`by` ミリ秒だけ飛ばす。
    fn step_clock(&mut self, clock: Clock, by: i64) {
        let client = match clock {
            Clock::Lock => {
                self.world.lock_clock.stepped += by;
                // サーバーはクライアントではないので、管理者の出来事にする。
                Client::Admin
            }
            Clock::Worker(client) => {
                let Some(worker) = self.worker(client) else { return };
                worker.clock.stepped += by;
                client
            }
        };
        self.record_for(client, EventKind::ClockStepped(clock, by));
    }

    /// 最後の在庫を読んで、実行を終える。注文との突き合わせは、モニターが行う。
    fn audit(&mut self) {
        let what = match self.serve(Request::Read) {
            Ok(Reply::Value(stock)) => EventKind::Audited(stock),
            Ok(reply) => EventKind::Failed(format!("ストアが、READ に {reply} を返した。").into()),
            Err(failure) => EventKind::Failed(failure),
        };
        self.end(Client::Admin, what);
    }
}

impl Worker {
    /// いまの呼び出しにかかる `duration` だけ、次の呼び出しを遅らせる。
    fn occupy(&mut self, now: Ms, mut duration: Ms, setup: Setup) {
        self.burst += 1;
        // 待たずに回り続けるワーカーには、リース期間の 1 割を使わせて、時刻を進める。
        if self.burst > LONGEST_BURST {
            duration = duration.max(setup.ttl / 10);
        }
        if duration > 0 {
            self.burst = 0;
            self.wake = self.wake.max(now).saturating_add(duration);
        }
    }
}
