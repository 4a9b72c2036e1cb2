//! 人が書いた筋書きを、1 手ずつ実行する。章のテスト、演習、修了課題 1 は、どれもこの手を使う。
//!
//! [`Run`] と違って、止めたワーカーと滞らせたリクエストを勝手に動かさず、起こせない手にはわけを返す。
//!
//! 注文か再開で起こされたワーカーは、次に全員を進めるときに、起こされた順に動き、
//! 検品か待ちに入るまで続ける。停止や到着などの手はその場で起きるので、それよりも先になる。

use std::fmt;

use super::event::{Client, Clock, Delivery, Event, EventKind, Loss, Move, Restart, Setup};
use super::instance::Subject;
use super::run::Run;
use super::trace::Trace;
use super::world::ProcessState;
use crate::api::io::{Call, Order, Verb};
use crate::api::protocol::{INITIAL_STOCK, Ms, Request, Role};

/// 筋書きの 1 手。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    /// ワーカーに注文を渡す。ID は、渡した順につけ直す
    Order(Client, Order),
    /// 1 つ目のワーカーが最後に受け取った注文を、同じ ID のまま、2 つ目のワーカーにも渡す
    Redeliver(Client, Client),
    /// その呼び出しの直前まで、全員を進める
    Before(Client, CallName),
    /// そこまで進めて、呼び出しをこの届き方で済ませる
    Call(Client, CallName, Delivery),
    /// 滞っているリクエストのうち、いちばん古いものが届く
    Land,
    /// プロセスが止まる
    Pause(Client),
    /// 止まっていたプロセスが動き出す
    Resume(Client),
    /// プロセスが落ちる。注文があれば、起動し直した同じワーカーに、1 秒あとで届く
    Crash(Client),
    /// この時間の間、全員を進める
    Wait(Ms),
    /// ワーカーのコードを通さずに、リクエストを送る
    Send(Client, Request),
    /// サーバーが落ちて、起動し直す
    Restart(Role, Loss),
    /// ワーカーの時計が、このミリ秒だけ飛ぶ
    StepClock(Client, i64),
}

/// 呼び出しの名前。プロトコルの行の、最初の語に当たる。
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum CallName {
    Acquire,
    Renew,
    Release,
    Read,
    Register,
    Write,
    Apply,
    Inspect,
    Ship,
    Now,
}

impl CallName {
    pub(super) const ALL: [CallName; 10] = {
        use CallName::{Acquire, Apply, Inspect, Now, Read, Register, Release, Renew, Ship, Write};
        [Now, Acquire, Read, Register, Inspect, Renew, Write, Apply, Ship, Release]
    };

    /// `call` の名前か。
    pub fn names(self, call: Call) -> bool {
        call.to_string().split(' ').next() == Some(&self.to_string())
    }
}

impl fmt::Display for CallName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format!("{self:?}").to_uppercase())
    }
}

/// 手を起こせないわけ。読者に見せる文を持つ。
#[derive(Clone, Debug, PartialEq)]
pub enum ImpossibleMove {
    /// どんなプログラムでも起こせない。筋書きの誤りである
    Always(String),
    /// このプログラムは、筋書きの見込んだとおりに動かなかった
    OnThisProgram(String),
}

impl fmt::Display for ImpossibleMove {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Always(sentence) | OnThisProgram(sentence)) = self;
        f.write_str(sentence)
    }
}

use ImpossibleMove::{Always, OnThisProgram};

/// 筋書きを実行している途中の状態。
pub struct Script<'a> {
    run: Run<'a>,
    ttl: Ms,
    /// ここまでに渡した注文の個数
    quantities: Vec<u64>,
    /// ここまでに渡した注文の、検品にかかる時間の合計
    workload: Ms,
    /// 注文か再開で起こされて、まだ何も呼んでいないワーカー。起こされた順に並ぶ
    woken: Vec<Client>,
}

impl<'a> Script<'a> {
    /// リース期間を `ttl` にして始める。検品(2 秒)とタイムアウト(3 秒)の長さは、`ttl` によらない。
    pub fn new(subject: &'a dyn Subject, ttl: Ms) -> Script<'a> {
        let mut run = Run::new(subject, Setup { is_scripted: true, ..Setup::STORY }, &[]);
        run.world.set_ttl(&mut run.instances, ttl);
        Script { run, ttl, quantities: Vec::new(), workload: 0, woken: Vec::new() }
    }

    /// ワーカーに、ホストの名前ではなく、プロセスごとに違う名前を渡す。
    /// 名前は、次の注文でも同じで、落ちて起動し直すと変わる。
    pub fn name_each_process(&mut self) {
        self.run.world.crashes = Some(Default::default());
    }

    /// ここまでの実行。
    pub fn run(&self) -> &Run<'a> {
        &self.run
    }

    /// ここまでの記録。
    pub fn trace(&self, title: &str) -> Trace {
        self.run.story_so_far(title)
    }

    /// 1 手を実行する。
    ///
    /// # Errors
    /// いまは起こせない手であるとき。
    pub fn play(&mut self, action: Action) -> Result<(), ImpossibleMove> {
        self.check(action)?;
        self.extend_limit();
        match action {
            Action::Order(client, order) => self.order(client, order)?,
            Action::Redeliver(from, to) => self.redeliver(from, to)?,
            Action::Before(client, call) => self.advance_to(client, call)?,
            Action::Call(client, call, delivery) => {
                self.advance_to(client, call)?;
                self.make(Move::Call(client, delivery));
            }
            Action::Land => self.make(Move::Land(0)),
            Action::Pause(client) => self.make(Move::Pause(client)),
            Action::Resume(client) => self.make(Move::Resume(client)),
            Action::Crash(client) => self.make(Move::Crash(client, Some(client))),
            Action::Wait(duration) => self.wait(duration),
            Action::Send(client, request) => self.run.send(client, request),
            Action::Restart(role, loss) => self.make(Move::Restart(Restart::of(role, loss))),
            Action::StepClock(client, by) => self.make(Move::StepClock(Clock::Worker(client), by)),
        }
        Ok(())
    }

    /// 止めたものも動かし、全員が注文を終えるまで進めて、帳簿を突き合わせる。
    pub fn finish(&mut self) {
        self.extend_limit();
        while let Some(next) = self.next_in_turn().or_else(|| self.run.world.next_move()) {
            self.make(next);
        }
        // 注文のない筋書きには、帳簿もない。
        if !self.quantities.is_empty() {
            self.make(Move::Audit);
        }
    }

    /// ここから失効を何度か待ち、検品をやり直しても、終わらない注文とはみなさないようにする。
    fn extend_limit(&mut self) {
        let world = &mut self.run.world;
        if !world.is_over {
            let needed = world.now + 10 * self.ttl + 3 * self.workload;
            world.setup.limit = world.setup.limit.max(needed);
        }
    }

    /// 進めてみなくても分かる、`action` を起こせないわけを探す。
    fn check(&self, action: Action) -> Result<(), ImpossibleMove> {
        let world = self.run.world();
        match action {
            _ if world.is_over => Err(OnThisProgram("実行は、この手の前に終わっている。".into())),
            Action::Land if world.held().len() == 0 => {
                Err(Always("滞っているリクエストがない。先に hold で滞らせる。".into()))
            }
            Action::Resume(client) if !world.is_paused(client) => {
                Err(Always(format!("{client} は止まっていない。先に pause で止める。")))
            }
            Action::Call(_, call @ (CallName::Inspect | CallName::Now), delivery)
                if delivery != Delivery::Prompt =>
            {
                Err(Always(format!("{call} は、ネットワークを通らない。")))
            }
            Action::Restart(_, Loss::Latest(0)) => {
                Err(Always("失う記録は、1 件以上にする。何も失わないなら、restart を使う。".into()))
            }
            Action::Order(_, order) if order.quantity == 0 => {
                Err(Always("注文は、1 個以上にする。".into()))
            }
            Action::Order(..) if self.run.events().iter().any(is_sent_write) => Err(mixed_writes()),
            Action::Send(_, request)
                if request.value().is_some() && !self.quantities.is_empty() =>
            {
                Err(mixed_writes())
            }
            _ => self.check_worker(action),
        }
    }

    /// `action` の相手のワーカーが、その手を受けられないわけを探す。
    fn check_worker(&self, action: Action) -> Result<(), ImpossibleMove> {
        let world = self.run.world();
        match action {
            Action::Order(client, _)
            | Action::Redeliver(_, client)
            | Action::Before(client, _)
            | Action::Call(client, ..)
            | Action::Pause(client)
            | Action::Send(client, _)
                if world.is_paused(client) =>
            {
                Err(Always(format!("{client} は止まっている。先に resume で動かす。")))
            }
            Action::Order(client, _) | Action::Redeliver(_, client)
                if world.workers[client as usize].is_some() =>
            {
                Err(OnThisProgram(format!(
                    "{client} は、まだ前の注文を処理している。先に wait で終わらせる。"
                )))
            }
            Action::Redeliver(_, client) if world.queue.iter().any(|job| job.client == client) => {
                Err(Always(format!(
                    "{client} には、落ちる前の注文がこれから届く。別のワーカーに渡す。"
                )))
            }
            Action::Pause(client) | Action::Crash(client) | Action::StepClock(client, _)
                if world.process_states[client as usize] == ProcessState::Absent =>
            {
                Err(self.absent(
                    client,
                    format!("{client} は、注文を終えたか落ちていて、動いていない。"),
                ))
            }
            Action::StepClock(client, by) => match world.clock(client) {
                None => Err(no_order(client)),
                Some(now) if now.checked_add_signed(by).is_none() => Err(OnThisProgram(format!(
                    "{client} の時計は、起動してから {now} ミリ秒しか進んでいない。0 より前には戻せない。"
                ))),
                Some(_) => Ok(()),
            },
            _ => Ok(()),
        }
    }

    /// `client` がいないわけ。前にはいたのなら、`sentence` で述べる。
    fn absent(&self, client: Client, sentence: String) -> ImpossibleMove {
        if self.run.events().iter().any(|event| event.client == client) {
            return OnThisProgram(sentence);
        }
        no_order(client)
    }

    /// 新しい ID の注文を、`client` に渡す。ID は、本の話の A の注文から続ける。
    fn order(&mut self, client: Client, order: Order) -> Result<(), ImpossibleMove> {
        let total = order.quantity.saturating_add(self.quantities.iter().sum());
        if total > INITIAL_STOCK {
            return Err(Always(format!(
                "注文の合計が {total} 個になり、在庫の {INITIAL_STOCK} 個を超える。\
                 在庫切れは修了課題 2 で扱うので、ここでは在庫の足りる注文で壊す。"
            )));
        }
        let id = Setup::STORY.order(Client::A).id + self.quantities.len() as u64;
        self.quantities.push(order.quantity);
        self.start(client, Order { id, ..order });
        Ok(())
    }

    /// `from` が最後に受け取った注文を、`to` にも渡す。
    fn redeliver(&mut self, from: Client, to: Client) -> Result<(), ImpossibleMove> {
        let is_start = |event: &&Event| event.client == from && event.what == EventKind::Started;
        let order = self.run.events().iter().rfind(is_start).and_then(|event| event.order);
        self.start(to, order.ok_or(no_order(from))?);
        Ok(())
    }

    fn start(&mut self, client: Client, order: Order) {
        self.run.start_with(client, order);
        self.workload += order.boxes * order.inspection;
        self.woken.push(client);
    }

    /// `client` が `call` を呼ぶ直前まで進める。
    fn advance_to(&mut self, client: Client, call: CallName) -> Result<(), ImpossibleMove> {
        while !self.is_before(client, call) {
            let world = self.run.world();
            let has_work = world.workers[client as usize].is_some()
                || world.queue.iter().any(|job| job.client == client);
            let Some(next) = self.next_move().filter(|_| has_work) else {
                return Err(self.absent(client, self.never_called(client, call)));
            };
            self.make(next);
        }
        Ok(())
    }

    /// `client` が `call` を呼ばなかったことと、代わりに呼んだものを述べる文。
    fn never_called(&self, client: Client, call: CallName) -> String {
        let events = self.run.events().iter().filter(|event| event.client == client);
        let calls = events.filter_map(|event| Some(event.exchange()?.call));
        let made = CallName::ALL.iter().filter(|name| calls.clone().any(|call| name.names(call)));
        let made: Vec<String> = made.map(CallName::to_string).collect();
        if made.is_empty() {
            return format!("{client} は何も呼ばなかった。ワーカーのない章では、send で送る。");
        }
        format!(
            "{client} は、ここから先で {call} を呼ばなかった。\n筋書きの全体で呼んだのは {} である。",
            made.join("、")
        )
    }

    /// `client` が、いますぐ `call` を呼ぶところか。先に起こされたワーカーは、追い越さない。
    fn is_before(&self, client: Client, call: CallName) -> bool {
        let world = self.run.world();
        let is_queued = self.woken.contains(&client)
            && self.next_move() != Some(Move::Call(client, Delivery::Prompt));
        !is_queued
            && world.can_call(client)
            && world.next_call(client).is_some_and(|it| call.names(it))
    }

    /// `duration` の間、動けるワーカーを進める。
    fn wait(&mut self, duration: Ms) {
        let end = self.run.world.now + duration;
        // 筋書きが待たせた時間は、注文の期限に数えない。
        self.run.world.setup.limit += duration;
        while let Some(next) = self.next_move() {
            if matches!(next, Move::WaitUntil(at) if at > end) {
                break;
            }
            self.make(next);
        }
        // 動けるワーカーがいなくなっても、指定の時刻までは時計を進める。
        self.make(Move::WaitUntil(end));
    }

    /// 筋書きが何も言わなければ、次に起きる手。再開と到着は、筋書きが言うまで起こさない。
    fn next_move(&self) -> Option<Move> {
        let world = self.run.world();
        if world.is_over {
            return None;
        }
        let next = self.next_in_turn().or_else(|| world.next_ordinary_move());
        next.filter(|next| !matches!(next, Move::Resume(_) | Move::Land(_)))
    }

    /// 動いている途中のワーカーか、いなければ、いちばん先に起こされたワーカーの呼び出し。
    fn next_in_turn(&self) -> Option<Move> {
        let world = self.run.world();
        let going_on = world.turn.filter(|client| !self.woken.contains(client));
        let client = going_on.iter().chain(&self.woken).find(|client| world.can_call(**client))?;
        (!world.is_over).then_some(Move::Call(*client, Delivery::Prompt))
    }

    fn make(&mut self, chosen: Move) {
        match chosen {
            Move::Resume(client) => self.woken.push(client),
            Move::Call(client, _) | Move::Pause(client) | Move::Crash(client, _) => {
                self.woken.retain(|it| *it != client);
            }
            _ => {}
        }
        self.run.play(chosen);
    }
}

fn no_order(client: Client) -> ImpossibleMove {
    Always(format!("{client} には注文がない。先に order で渡す。"))
}

fn is_sent_write(event: &Event) -> bool {
    event.order.is_none() && event.is_call(Verb::Write)
}

fn mixed_writes() -> ImpossibleMove {
    Always("send の書き込みと注文は、混ぜられない。在庫を注文と突き合わせられなくなる。".into())
}
