//! 1 本の実行を、筋書きのとおりに進める。

use std::thread;
use std::time::{Duration, Instant};

use super::event::{Client, Delivery, Event, Job, Move, Setup};
use super::instance::Subject;
use super::instance_cache::InstanceCache;
use super::trace::Trace;
use super::world::World;
use crate::api::io::{Order, Verb};
use crate::api::protocol::{Ms, Request, Role};

/// 進行中の実行。筋書きが何も言わない間は、どのワーカーもふつうに動く。
///
/// ```
/// # use track::engine::{Client, Move, Run, Setup};
/// # fn example(program: &track::Program) {
/// let mut run = Run::new(program, Setup::STORY, &[]);
/// run.start(Client::A);
/// run.until_before(Client::A, track::Verb::Write);
/// run.play(Move::Pause(Client::A));
/// run.start(Client::B);
/// run.finish();
/// print!("{}", run.trace("A が、書き込む直前で止まる。").transcript(None));
/// # }
/// ```
pub struct Run<'a> {
    pub(super) instances: InstanceCache<'a>,
    pub(super) world: World,
    /// 初めから届くと決まっていた注文。[`Trace`] に残すために持つ
    jobs: Vec<Job>,
    /// ここまでに実行した手
    moves: Vec<Move>,
    events: Vec<Event>,
    /// 本物の時計を使うなら、時刻 0 に当たる時点。プロセスの起動を待った分だけ、あとへずらす
    started: Option<Instant>,
}

/// 実行の途中の 1 点。あとで、ここから分岐できる。
pub struct Checkpoint {
    world: World,
    /// そこまでの手の数
    moves: usize,
    /// そこまでの出来事の数
    events: usize,
}

impl<'a> Run<'a> {
    /// `subject` のサーバーを起動する。`jobs` は、決まった時刻に届く注文である。
    /// 時間は、待たずに飛ぶ。
    pub fn new(subject: &'a dyn Subject, setup: Setup, jobs: &[Job]) -> Run<'a> {
        let mut instances = InstanceCache::new(subject);
        let world = World::new(&mut instances, setup, jobs);
        let jobs = jobs.to_vec();
        Run { instances, world, jobs, moves: Vec::new(), events: Vec::new(), started: None }
    }

    /// 時間を飛ばさず、本物の時計で進める。
    #[must_use]
    pub fn in_real_time(self) -> Run<'a> {
        Run { started: Some(Instant::now()), ..self }
    }

    /// この実行の設定。
    pub fn setup(&self) -> Setup {
        self.world.setup
    }

    /// いまの世界。
    pub fn world(&self) -> &World {
        &self.world
    }

    /// ここまでの出来事。
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// 1 手を実行する。
    pub fn play(&mut self, chosen: Move) {
        let Some(started) = self.started else {
            self.apply(chosen);
            return;
        };

        self.follow_real_clock(started, chosen);
        let before = Instant::now();
        self.apply(chosen);
        // プロセスの起動を待った時間は数えない。
        // 起動の遅い言語では、それだけでリースが切れ、筋書きが崩れる。
        if let Move::Start(..) = chosen {
            self.started = Some(started + before.elapsed());
        }
    }

    /// `client` のワーカーを起動し、本の話の注文([`Setup::order`])を渡す。
    pub fn start(&mut self, client: Client) {
        self.start_with(client, self.setup().order(client));
    }

    /// `client` のワーカーを起動し、`order` を渡す。
    pub fn start_with(&mut self, client: Client, order: Order) {
        self.play(Move::Start(client, order));
    }

    /// [`Run::start`] と同じだが、本物の時計では、起動を待った時間も数える。
    pub(crate) fn start_with_the_clock_running(&mut self, client: Client) {
        self.apply(Move::Start(client, self.setup().order(client)));
    }

    /// ワーカーのコードを通さずに、`client` から `request` を送る。
    pub fn send(&mut self, client: Client, request: Request) {
        self.play(Move::Send(client, request, Delivery::Prompt));
    }

    /// `role` のサーバーに、それぞれの時刻で `requests` を送りそうだと知らせる。
    /// 返す値は、[`Subject::prefetch`] と同じである。
    pub fn prefetch(&self, role: Role, requests: &[(Ms, Request)]) -> bool {
        let inputs = requests.iter().map(|&(at, request)| self.world.input(at, request));
        self.instances.prefetch(&self.world.servers[role as usize], inputs)
    }

    /// `client` が `verb` の呼び出しをする直前まで進める。
    /// そこへ来ないまま注文を終えたら、そこまでにする。
    pub fn until_before(&mut self, client: Client, verb: Verb) {
        while self.world.next_call(client).is_some() && !self.is_before(client, verb) {
            let Some(next) = self.world.next_move() else { return };
            self.play(next);
        }
    }

    /// `client` が `verb` の呼び出しを終えるまで進める。
    /// そこへ来ないまま注文を終えたら、そこまでにする。
    pub fn until_after(&mut self, client: Client, verb: Verb) {
        self.until_before(client, verb);
        self.play(Move::Call(client, Delivery::Prompt));
    }

    /// 時刻 `at` まで進める。ちょうどその時刻に起きることは、まだ起こさない。
    pub fn until(&mut self, at: Ms) {
        while self.world.now() < at && !self.world.is_over {
            match self.world.next_ordinary_move() {
                Some(Move::WaitUntil(next)) => self.play(Move::WaitUntil(next.min(at))),
                // 止めたプロセスと滞らせたリクエストは、筋書きが言うまでそのままにする。
                None | Some(Move::Resume(_) | Move::Land(_)) => self.play(Move::WaitUntil(at)),
                Some(next) => self.play(next),
            }
        }
    }

    /// することがなくなるまで進める。
    pub fn settle(&mut self) {
        while let Some(next) = self.world.next_move() {
            self.play(next);
        }
    }

    /// することがなくなるまで進め、帳簿を突き合わせる。
    pub fn finish(&mut self) {
        self.settle();
        self.play(Move::Audit);
    }

    /// ここまでの記録。
    pub(super) fn story_so_far(&self, title: &str) -> Trace {
        Trace {
            title: title.to_owned(),
            setup: self.setup(),
            jobs: self.jobs.clone(),
            moves: self.moves.clone(),
            events: self.events.clone(),
        }
    }

    /// 実行を終え、`title` という題の記録にする。
    pub fn trace(self, title: &str) -> Trace {
        let Run { world, jobs, moves, events, .. } = self;
        Trace { title: title.to_owned(), setup: world.setup, jobs, moves, events }
    }

    /// いまの時点。
    pub fn mark(&self) -> Checkpoint {
        Checkpoint { world: self.world.clone(), moves: self.moves.len(), events: self.events.len() }
    }

    /// `from` から分岐した実行。そちらでサーバーを落としても、この実行のサーバーは動き続ける。
    /// 手と出来事は、分岐したあとのものだけを持つ。
    pub fn branch(&self, from: &Checkpoint) -> Run<'a> {
        Run {
            instances: self.instances.beside(&self.world.servers),
            world: from.world.clone(),
            jobs: Vec::new(),
            moves: Vec::new(),
            events: Vec::new(),
            started: None,
        }
    }

    /// この実行の `from` までに、そこから分岐した `branch` をつないだ記録。
    pub fn story_along(&self, from: &Checkpoint, branch: &Run, title: &str) -> Trace {
        Trace {
            title: title.to_owned(),
            setup: self.setup(),
            jobs: self.jobs.clone(),
            moves: [&self.moves[..from.moves], &branch.moves].concat(),
            events: [&self.events[..from.events], &branch.events].concat(),
        }
    }

    /// `client` が、いますぐ `verb` の呼び出しをするところか。
    fn is_before(&self, client: Client, verb: Verb) -> bool {
        let is_next = self.world.next_call(client).is_some_and(|call| call.verb() == verb);
        is_next && self.world.can_call(client)
    }

    /// 本物の時計にかかわらず、`chosen` を控えて、世界を 1 手進める。
    fn apply(&mut self, chosen: Move) {
        self.moves.push(chosen);
        self.world.play(&mut self.instances, chosen, &mut self.events);
    }

    /// 時間が過ぎる手では本当に待ち、検品以外の呼び出しの前には、時刻を本物の時計に合わせる。
    fn follow_real_clock(&mut self, started: Instant, chosen: Move) {
        match chosen {
            Move::WaitUntil(at) if !self.world.is_over => {
                thread::sleep(Duration::from_millis(at).saturating_sub(started.elapsed()));
            }
            // 時計を読んでから検品を始めるまでに時刻を進めると、
            // 判定の側の遅れをワーカーのせいにしてしまう。
            Move::Call(client, _) if !self.is_before(client, Verb::Inspect) => {
                // 時間が過ぎると手番は消えるが、ここでは同じワーカーに続けさせる。
                let turn = self.world.turn;
                self.apply(Move::WaitUntil(started.elapsed().as_millis() as Ms));
                self.world.turn = turn;
            }
            _ => {}
        }
    }
}

impl Trace {
    /// 同じ手を、起動し直した `subject` でもう一度実行する。
    pub fn replay(&self, subject: &dyn Subject) -> Trace {
        subject.restart();
        self.repeat(subject)
    }

    /// 同じ手を、いまの `subject` で実行する。
    pub(crate) fn repeat(&self, subject: &dyn Subject) -> Trace {
        let mut run = Run::new(subject, self.setup, &self.jobs);
        for chosen in &self.moves {
            // 途中で切った記録の続きは、比べる相手がない。
            if run.events.len() > self.events.len() {
                break;
            }
            run.play(*chosen);
        }
        run.trace(&self.title)
    }
}
