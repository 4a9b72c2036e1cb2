//! 遅れるリクエスト、ジョブ、セッション、時計、管理操作と、プログラムに従うクライアントの規則。

use model_check::Model as _;
use sim::Action::{self, *};
use sim::Client::{A, B, C};
use sim::{
    ActionError, Answer, Asked, Call, CallState, Client, ClientPolicy, Clients, Clock,
    DeadlineBasis, Event, Faults, Holder, Instruction, Job, Lock, Mode, ObservedEvent, Owner, Plan,
    Program, ProgramModel, React, Refusal, Request, Resource, RpcState, Run, Session, System as _,
    Time, Token, Transport as _, Value, World,
};

const TAKE: Call = Call::Acquire(Mode::Exclusive);
const WATCHES: ClientPolicy = ClientPolicy {
    watches_clock: true,
    counts: DeadlineBasis::Promised,
    outlives: false,
    takes_late_grants: false,
};

/// 長さ 4 のリースと、1 人の列のあるロック。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct QueueingLock {
    now: Time,
    held: Option<(Holder, Time)>,
    waiter: Option<Client>,
    dismisses: bool,
    issued: Token,
    /// 再起動すると、初めに戻るか
    restarts_anew: bool,
}

impl Lock for QueueingLock {
    fn acquire(&mut self, client: Client) -> Result<Event, ActionError> {
        if self.held.is_some() {
            self.waiter = Some(client);
            return Ok(Event::Queued { client, token: Token::NONE, ahead: 1 });
        }
        self.issued = self.issued.next().ok_or(ActionError::TokenOverflow)?;
        let expiry = self.now.checked_add(4).ok_or(ActionError::TimeOverflow)?;
        self.held = Some((Holder { client, token: self.issued }, expiry));
        Ok(Event::Acquired { client, token: self.issued, expiry: Some(expiry) })
    }

    fn renew_held(&mut self, client: Client, token: Token) -> Result<Event, ActionError> {
        if self.holder() != Some(Holder { client, token }) {
            return Ok(Event::RenewRefused { client });
        }
        let expiry = self.now + 4;
        self.held = Some((Holder { client, token }, expiry));
        Ok(Event::Renewed { client, token, expiry: Some(expiry) })
    }

    fn renew(&mut self, client: Client) -> Result<Event, ActionError> {
        Ok(Event::RenewRefused { client })
    }

    fn release(&mut self, client: Client) -> Event {
        self.held = None;
        Event::Released { client }
    }

    fn settle(&mut self) -> Option<Event> {
        if self.dismisses {
            self.dismisses = false;
            return self.waiter.take().map(|client| Event::Dismissed { client });
        }
        let client = self.waiter.filter(|_| self.held.is_none())?;
        self.waiter = None;
        self.acquire(client).ok()
    }

    fn admin(&mut self, admin: sim::AdminOp) -> Result<Event, ActionError> {
        let sim::AdminOp::End(session) = admin else { return Err(ActionError::NoAdminOp) };
        self.dismisses = true;
        Ok(Event::SessionEnded { session, freed: None })
    }

    fn restart(&mut self) {
        if self.restarts_anew {
            *self = QueueingLock::default();
        }
    }

    fn step_clock(&mut self, by: i32) -> Result<(), ActionError> {
        self.now = self.now.saturating_add_signed(i64::from(by));
        Ok(())
    }

    fn tick(&mut self, ticks: Time) -> Result<Option<Event>, ActionError> {
        self.now = self.now.checked_add(ticks).ok_or(ActionError::TimeOverflow)?;
        let expired = self.held.take_if(|(_, expiry)| *expiry <= self.now);
        Ok(expired.map(|(holder, at)| Event::Expired { client: holder.client, at }))
    }

    fn now(&self) -> Time {
        self.now
    }

    fn holder(&self) -> Option<Holder> {
        self.held.map(|(holder, _)| holder)
    }

    fn expiry(&self) -> Option<Time> {
        self.held.map(|(_, expiry)| expiry)
    }

    fn issued(&self) -> Token {
        self.issued
    }
}

/// 拒否する理由を決めていなければ、何でも受け取る資源。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Page(Option<Value>, Option<Refusal>);

impl Resource for Page {
    fn write(&mut self, token: Token, value: Value) -> Event {
        if let Some(reason) = self.1 {
            return Event::Rejected { asked: Asked::Write(value), token, reason };
        }
        self.0 = Some(value);
        Event::Accepted { value, token, compared: None }
    }

    fn value(&self) -> Option<Value> {
        self.0
    }

    fn max_token(&self) -> Token {
        Token::NONE
    }
}

type TestWorld = World<QueueingLock, Page, model_check::Interned<RpcState>>;

fn new_world() -> TestWorld {
    World::with_resource(QueueingLock::default(), Page::default()).with_rpc()
}

fn with(policy: ClientPolicy) -> TestWorld {
    new_world().with_policy(A, policy).with_policy(B, policy)
}

fn play(world: &mut TestWorld, actions: &[Action]) -> Vec<Event> {
    let mut events = Vec::new();
    for &action in actions {
        let outcome = world.apply(action);
        assert_eq!(outcome.as_ref().err(), None, "{action:?}");
        events = outcome.unwrap_or_default().to_vec();
    }
    events
}

fn after(mut world: TestWorld, actions: &[Action]) -> TestWorld {
    play(&mut world, actions);
    world
}

fn refuses(world: &TestWorld, action: Action, reason: ActionError) {
    let mut copy = *world;
    assert_eq!(copy.apply(action), Err(reason), "{action:?}");
    assert_eq!(copy, *world, "{action:?} のあとで様子が変わった");
}

fn granted(token: u64, expiry: Time) -> Answer {
    Answer::Granted { token: Token(token), expiry: Some(expiry) }
}

fn token_of(world: &TestWorld, client: Client) -> Option<u64> {
    world.client(client)?.belief().map(|hold| hold.token.0)
}

#[test]
fn a_request_travels_lands_and_is_answered_and_only_then_believed() {
    let mut world = new_world();
    assert_eq!(play(&mut world, &[Ask(A, TAKE)]), [Event::Requested { client: A, call: TAKE }]);
    assert_eq!((world.lock.holder(), token_of(&world, A)), (None, None));
    refuses(&world, Ask(A, TAKE), ActionError::AlreadyWaiting(A));
    refuses(&world, Acquire(A), ActionError::AlreadyWaiting(A));
    refuses(&world, Hear(A), ActionError::NothingOnTheWay(A));
    let answer = granted(1, 4);
    assert_eq!(play(&mut world, &[Land(A)]), [Event::Landed { client: A, call: TAKE, answer }]);
    assert_eq!((world.lock.holder().is_some(), token_of(&world, A)), (true, None));
    refuses(&world, Land(A), ActionError::NothingOnTheWay(A));
    let heard = Event::Heard { client: A, answer, is_useful: true };
    assert_eq!(play(&mut world, &[Hear(A)]), [heard]);
    assert_eq!(
        (token_of(&world, A), world.client(A).unwrap().belief().unwrap().grant),
        (Some(1), 1)
    );
    refuses(&world, Hear(A), ActionError::NothingOnTheWay(A));
}

#[test]
fn a_lost_request_does_nothing_and_a_lost_answer_leaves_what_was_done() {
    let mut world = after(new_world(), &[Ask(A, TAKE)]);
    assert_eq!(play(&mut world, &[Lose(A)]), [Event::RequestLost { client: A }]);
    assert_eq!(world.lock.holder(), None);
    refuses(&world, Lose(A), ActionError::NothingOnTheWay(A));
    refuses(&world, Land(A), ActionError::NothingOnTheWay(A));
    assert_eq!(play(&mut world, &[GiveUp(A)]), [Event::GaveUp { client: A }]);
    refuses(&world, GiveUp(A), ActionError::NothingOnTheWay(A));
    assert_eq!(
        play(&mut world, &[Ask(A, TAKE), Land(A), Lose(A)]),
        [Event::AnswerLost { client: A }]
    );
    assert!(world.lock.holder().is_some() && token_of(&world, A).is_none());
}

#[test]
fn a_request_given_up_on_the_way_still_lands_and_nobody_hears_the_answer() {
    let mut world = after(new_world(), &[Ask(A, TAKE), GiveUp(A)]);
    assert_eq!(world.rpc.rpc().calls.detached().map(|request| request.client), Some(A));
    refuses(&world, LandLate(B), ActionError::NothingOnTheWay(B));
    let landed = Event::Landed { client: A, call: TAKE, answer: granted(1, 4) };
    assert_eq!(play(&mut world, &[LandLate(A)]), [landed]);
    refuses(&world, LandLate(A), ActionError::NothingOnTheWay(A));
    assert!(world.lock.holder().is_some() && token_of(&world, A).is_none());
}

#[test]
fn a_posted_release_ends_the_belief_when_it_is_sent() {
    let mut world = after(new_world(), &[Acquire(A)]);
    let sent = Event::Requested { client: A, call: Call::Release };
    assert_eq!(play(&mut world, &[Post(A, Call::Release)]), [sent]);
    assert!(world.lock.holder().is_some() && token_of(&world, A).is_none());
    refuses(&world, Post(B, TAKE), ActionError::RequestAdrift(A));
    play(&mut world, &[LandLate(A)]);
    assert_eq!(world.lock.holder(), None);
    // 延長を待たずに送っても、つもりは終わらない。
    let world = after(new_world(), &[Acquire(A), Post(A, Call::Renew)]);
    assert_eq!(token_of(&world, A), Some(1));
}

#[test]
fn who_waits_in_line_hears_when_the_lock_is_handed_over() {
    let mut world = after(new_world(), &[Acquire(A)]);
    let queued = Event::Queued { client: B, token: Token::NONE, ahead: 1 };
    assert_eq!(play(&mut world, &[Acquire(B)]), [queued]);
    assert_eq!(world.rpc.rpc().calls.waiting(B), Some(CallState::InLine(0)));
    refuses(&world, Hear(B), ActionError::NothingOnTheWay(B));
    let handed = Event::Handed { client: B, token: Token(2), expiry: Some(4) };
    assert_eq!(play(&mut world, &[Release(A)]), [Event::Released { client: A }, handed]);
    assert_eq!((*world.grants, token_of(&world, B)), (2, None));
    play(&mut world, &[Hear(B)]);
    assert_eq!(world.client(B).unwrap().belief().map(|hold| hold.grant), Some(2));
    // 送って並んでも同じ。失効でも渡される。
    let mut world = after(new_world(), &[Acquire(A), Ask(B, TAKE), Land(B)]);
    let expired = Event::Expired { client: A, at: 4 };
    let handed = Event::Handed { client: B, token: Token(2), expiry: Some(8) };
    assert_eq!(play(&mut world, &[Tick(4)]), [expired, handed]);
}

#[test]
fn who_gave_up_the_line_is_handed_the_lock_without_knowing() {
    let mut world = after(new_world(), &[Acquire(A), Acquire(B), GiveUp(B), Release(A)]);
    assert_eq!(world.lock.holder().map(|holder| holder.client), Some(B));
    refuses(&world, Hear(B), ActionError::NothingOnTheWay(B));
    assert_eq!(token_of(&world, B), None);
    play(&mut world, &[Tick(4)]);
    assert_eq!(world.lock.holder(), None);
}

#[test]
fn who_is_dismissed_hears_an_error() {
    let mut world = after(new_world(), &[Acquire(A), Acquire(B)]);
    let end = AdminOp(sim::AdminOp::End(Session(1)));
    let ended = Event::SessionEnded { session: Session(1), freed: None };
    assert_eq!(play(&mut world, &[end]), [ended, Event::Dismissed { client: B }]);
    let heard = Event::Heard { client: B, answer: Answer::Failed, is_useful: true };
    assert_eq!(play(&mut world, &[Hear(B)]), [heard]);
    refuses(&world, AdminOp(sim::AdminOp::List), ActionError::NoAdminOp);
}

#[test]
fn a_grant_that_comes_after_its_deadline_is_declined_unless_the_client_takes_late_grants() {
    let late = [Ask(A, TAKE), Land(A), Tick(4)];
    let heard = Event::Heard { client: A, answer: granted(1, 4), is_useful: false };
    let mut world = after(with(WATCHES), &late);
    assert_eq!(play(&mut world, &[Hear(A)]), [heard, Event::Declined { client: A }]);
    assert_eq!(token_of(&world, A), None);
    let mut world = after(with(ClientPolicy { takes_late_grants: true, ..WATCHES }), &late);
    assert_eq!(play(&mut world, &[Hear(A)]), [heard]);
    assert_eq!(token_of(&world, A), Some(1));
    let mut world = after(with(WATCHES), &[Ask(A, TAKE), Land(A), Tick(3)]);
    let in_time = Event::Heard { client: A, answer: granted(1, 4), is_useful: true };
    assert_eq!(play(&mut world, &[Hear(A)]), [in_time]);
}

#[test]
fn who_does_not_watch_the_clock_still_believes_at_the_deadline_but_is_not_seen_as_valid() {
    let seen = |ticks| {
        let seen = after(new_world(), &[Acquire(A), Tick(ticks)]).observe();
        seen.client(A).map(|view| (view.belief, view.is_valid))
    };
    assert_eq!(seen(3), Some((Some(Token(1)), true)));
    assert_eq!(seen(4), Some((Some(Token(1)), false)));
}

#[test]
fn the_deadline_is_counted_as_the_client_counts() {
    let reached = |counts: DeadlineBasis| {
        let mut world = with(ClientPolicy { counts, ..WATCHES });
        play(&mut world, &[Ask(A, TAKE), Tick(1), Land(A), Tick(1), Hear(A)]);
        let ends = (1..=9).find(|_| {
            let events = play(&mut world, &[Tick(1)]);
            events.iter().any(|event| matches!(event, Event::DeadlineReached { .. }))
        });
        ends.map(|ticks| 2 + ticks)
    };
    assert_eq!(reached(DeadlineBasis::Promised), Some(5));
    assert_eq!(reached(DeadlineBasis::FromAsking(0)), Some(4));
    assert_eq!(reached(DeadlineBasis::FromAsking(1)), Some(3));
    assert_eq!(reached(DeadlineBasis::FromHearing), Some(6));
    assert_eq!(DeadlineBasis::FromAsking(0).deadline(None, None, 1, 2), None);
    assert_eq!(DeadlineBasis::FromHearing.deadline(None, None, 1, 2), None);
    assert_eq!(
        DeadlineBasis::FromAsking(9).deadline(Some(3), Some(2), 1, 2),
        Some(1),
        "零より短くしない"
    );
}

#[test]
fn a_renewal_on_the_way_moves_the_deadline_when_it_is_heard() {
    let mut world = with(WATCHES);
    play(&mut world, &[Acquire(A), Tick(2), Ask(A, Call::Renew), Land(A), Hear(A)]);
    assert_eq!(play(&mut world, &[Tick(3)]), []);
    let reached = Event::DeadlineReached { client: A, at: 6 };
    assert_eq!(play(&mut world, &[Tick(1)]), [Event::Expired { client: A, at: 6 }, reached]);
}

#[test]
fn a_stopped_service_answers_with_an_error_and_keeps_its_records() {
    let mut world = after(new_world(), &[Acquire(A)]);
    refuses(&world, Up, ActionError::SameAlready);
    assert_eq!(play(&mut world, &[Down]), [Event::ServiceDown]);
    refuses(&world, Down, ActionError::SameAlready);
    assert_eq!(play(&mut world, &[Acquire(B)]), [Event::Failed { client: B }]);
    let landed = Event::Landed { client: B, call: TAKE, answer: Answer::Failed };
    assert_eq!(play(&mut world, &[Ask(B, TAKE), Land(B)]), [landed]);
    assert_eq!(play(&mut world, &[Up]), [Event::ServiceUp]);
    assert_eq!(world.lock.holder().map(|holder| holder.client), Some(A));
}

#[test]
fn work_is_apart_from_belief_but_ends_with_it_unless_it_outlives() {
    let mut world = with(WATCHES);
    let began = Event::Began { client: A, job: Job(1) };
    assert_eq!(play(&mut world, &[Acquire(A), Begin(A, Job(1))]), [began]);
    refuses(&world, Begin(A, Job(2)), ActionError::AlreadyWorking(A));
    refuses(&world, Finish(B), ActionError::NotWorking(B));
    assert_eq!(world.client(A).unwrap().work(), Some(Job(1)));
    let stopped = Event::Stopped { client: A, job: Job(1) };
    assert_eq!(play(&mut world, &[Tick(4)]).last(), Some(&stopped));
    assert_eq!(world.client(A).unwrap().work(), None);
    let mut world = with(ClientPolicy { outlives: true, ..WATCHES });
    play(&mut world, &[Acquire(A), Begin(A, Job(1)), Tick(4)]);
    assert!(world.client(A).unwrap().is_working() && token_of(&world, A).is_none());
    // 続けているジョブは、始めたときのトークンで書く。
    let accepted =
        Event::Accepted { value: Value { by: A, nth: 1 }, token: Token(1), compared: None };
    assert_eq!(play(&mut world, &[Write(A, 1)]), [accepted]);
    let finished = Event::Finished { client: A, job: Job(1) };
    assert_eq!(play(&mut world, &[Finish(A)]), [finished]);
    assert_eq!(play(&mut world, &[Write(A, 2)]), [Event::Withheld { client: A }]);
    // 取得する前に始めたジョブは、つもりとは関わりなく続く。
    let mut world = after(with(WATCHES), &[Begin(A, Job(1)), Acquire(A), Tick(4)]);
    assert!(world.client(A).unwrap().is_working());
    play(&mut world, &[Pause(A)]);
    assert!(!world.client(A).unwrap().is_working(), "止まっている間は、ジョブも進まない");
}

#[test]
fn a_watchdog_renews_for_a_stopped_client_but_not_for_a_crashed_one() {
    let mut world = after(with(WATCHES), &[Acquire(A), Pause(A), Tick(2)]);
    let kept = Event::KeptAlive { client: A, token: Token(1), expiry: Some(6) };
    assert_eq!(play(&mut world, &[KeepAlive(A)]), [kept]);
    assert_eq!(play(&mut world, &[Tick(3)]), []);
    play(&mut world, &[Tick(1)]);
    // 拒否されても、止まっているクライアントは知らない。
    assert_eq!(play(&mut world, &[KeepAlive(A)]), [Event::RenewRefused { client: A }]);
    assert_eq!(token_of(&world, A), Some(1));
    refuses(&world, KeepAlive(B), ActionError::NoToken(B));
    refuses(&world, KeepAlive(C), ActionError::UnknownClient(C));
    let world = after(new_world(), &[Acquire(A), Crash(A)]);
    refuses(&world, KeepAlive(A), ActionError::Crashed(A));
    let mut world = after(with(ClientPolicy::default()), &[Acquire(A), Tick(4)]);
    play(&mut world, &[KeepAlive(A)]);
    assert_eq!(token_of(&world, A), None, "動いているクライアントは、拒否されたと知る");
}

#[test]
fn sessions_are_apart_from_clients() {
    let mut world = new_world();
    let session = |world: &TestWorld, client| world.rpc.rpc().session(client);
    assert_eq!(Client::ALL.map(|client| session(&world, client)), [0, 1, 2].map(Session));
    let connected = Event::Connected { client: A, session: Session(3) };
    assert_eq!(play(&mut world, &[Connect(A)]), [connected]);
    assert_eq!((session(&world, A), session(&world, B)), (Session(3), Session(1)));
    play(&mut world, &[Connect(B)]);
    assert_eq!(session(&world, B), Session(4));
    let pooled = new_world().pooling();
    assert_eq!((session(&pooled, A), session(&pooled, B)), (Session(0), Session(0)));
    refuses(&after(new_world(), &[Pause(A)]), Connect(A), ActionError::Paused(A));
    assert_eq!(Session(1).to_string(), "B のセッション");
    assert_eq!(Session(3).to_string(), "セッション 1 ");
}

#[test]
fn every_client_and_the_service_have_a_clock_of_their_own() {
    let slow = Clock::with_rate((1, 2));
    let mut world = with(WATCHES).with_clock(Owner::Client(A), slow);
    play(&mut world, &[Acquire(A), Tick(4)]);
    assert_eq!(token_of(&world, A), Some(1), "A の時計はまだ 2 を指す");
    assert_eq!(world.observe().clocks, [(Owner::Client(A), 2)]);
    let reached = Event::DeadlineReached { client: A, at: 4 };
    assert_eq!(play(&mut world, &[Tick(4)]), [reached]);
    // 進みの速いサービスは、先に失効する。
    let mut world = with(WATCHES).with_clock(Owner::Service, Clock::with_rate((2, 1)));
    assert_eq!(play(&mut { world }, &[Tick(3)]), []);
    assert_eq!((after(world, &[Tick(3)]).now(), after(world, &[Tick(3)]).lock.now()), (3, 6));
    // サービスの時計で言われた期限は、真の時刻ではない。
    let run = Run::play("題", world, &[Acquire(A), Tick(2)]).unwrap();
    assert_eq!(run.steps.iter().map(sim::Step::time).collect::<Vec<_>>(), [0, 2]);
    assert_eq!(play(&mut world, &[Acquire(A), Tick(2)]), [Event::Expired { client: A, at: 4 }]);
    assert_eq!((world.now(), world.lock.now()), (2, 4));
    assert_eq!(world.observe().clocks, [(Owner::Service, 4)]);
    let stepped = Event::ClockStepped { owner: Owner::Service, by: -3, reads: 1 };
    assert_eq!(play(&mut world, &[StepClock(Owner::Service, -3)]), [stepped]);
    assert_eq!((world.now(), world.lock.now()), (2, 1));
    // 進めた時計では、期限が来る。
    let mut world = after(with(WATCHES), &[Acquire(B)]);
    let stepped = Event::ClockStepped { owner: Owner::Client(B), by: 4, reads: 4 };
    let reached = Event::DeadlineReached { client: B, at: 4 };
    assert_eq!(play(&mut world, &[StepClock(Owner::Client(B), 4)]), [stepped, reached]);
    assert_eq!(Clock::off_by(-3).reads(1), 0);
    assert_eq!(Clock::off_by(2).reads(3), 5);
    assert_eq!(Clock::with_rate((3, 2)).reads(5), 7);
    assert_eq!(Clock::with_rate((1, 0)).reads(5), 5);
    assert_eq!(Clock::with_rate((2, 1)).reads(Time::MAX), Time::MAX);
}

/// 再起動すると、時計もトークンも初めに戻るロック。
#[test]
fn a_clock_that_goes_back_over_a_restart_does_not_take_true_time_back() {
    let mut world = after(new_world(), &[Acquire(A), Tick(3)]);
    world.lock.restarts_anew = true;
    assert_eq!(
        play(&mut world, &[RestartService]),
        [Event::ServiceRestarted { issued: Token::NONE }]
    );
    assert_eq!((world.now(), world.lock.now()), (3, 0));
    assert_eq!(world.observe().clocks, [(Owner::Service, 0)]);
    play(&mut world, &[Tick(2)]);
    assert_eq!((world.now(), world.lock.now()), (5, 2));
}

#[test]
fn a_clock_says_how_far_it_really_went_back() {
    let mut world = after(new_world(), &[Tick(1)]);
    for owner in [Owner::Service, Owner::Client(A)] {
        let stepped = Event::ClockStepped { owner, by: -1, reads: 0 };
        assert_eq!(play(&mut world, &[StepClock(owner, -2)]), [stepped], "{owner}");
    }
}

/// サービスの時計で言われた期限は、真の時刻に直して見張りに聞かせる。クライアントには、
/// 言われたまま伝わる。
#[test]
fn an_observed_event_tells_an_expiry_in_true_time() {
    let expiry = |world: &mut TestWorld, action: Action| {
        let mut facts = Vec::new();
        assert_eq!(world.apply_observed(action, &mut facts), Ok(()), "{action:?}");
        let events = facts.iter().filter_map(|fact: &ObservedEvent| fact.event);
        events.map(Event::at_service).find_map(|event| match event {
            Event::Acquired { expiry, .. }
            | Event::Renewed { expiry, .. }
            | Event::KeptAlive { expiry, .. }
            | Event::Heard { answer: Answer::Granted { expiry, .. }, .. } => expiry,
            _ => None,
        })
    };
    // 真の時刻は 3、サービスの時計は 1 を指す。
    let mut world = after(new_world(), &[Tick(3), StepClock(Owner::Service, -2)]);
    assert_eq!(expiry(&mut world, Acquire(A)), Some(7));
    assert_eq!(world.lock.expiry(), Some(5));
    for action in [Renew(A), KeepAlive(A)] {
        assert_eq!(expiry(&mut world, action), Some(7), "{action:?}");
    }
    let asked = after(world, &[Ask(A, Call::Renew)]);
    assert_eq!(expiry(&mut { asked }, Land(A)), Some(7));
    let mut waiting = after(world, &[Acquire(B)]);
    assert_eq!(expiry(&mut waiting, Release(A)), Some(7), "渡された B の期限");
    assert_eq!(expiry(&mut waiting, Hear(B)), Some(7));
}

#[test]
fn what_was_read_early_is_the_base_of_the_first_write() {
    let base = |before: &[Action]| {
        let mut world = after(new_world(), before);
        let mut facts = Vec::new();
        assert_eq!(world.apply_observed(Write(A, 1), &mut facts), Ok(()));
        facts[0].base
    };
    assert_eq!(base(&[Read(A), Acquire(A)]), Some(None));
    assert_eq!(base(&[Acquire(A)]), None);
    assert_eq!(base(&[Acquire(A), Read(A)]), Some(None));
}

#[test]
fn a_write_whose_answer_was_lost_is_judged_but_its_writer_does_not_know() {
    let mut world = after(new_world(), &[Acquire(A), Read(A)]);
    let value = Value { by: A, nth: 1 };
    let accepted = Event::Accepted { value, token: Token(1), compared: None };
    let lost = Event::ReplyLost { client: A };
    assert_eq!(play(&mut world, &[WriteReplyLost(A, 1)]), [accepted, lost]);
    assert_eq!((world.transit.packets().count(), token_of(&world, A)), (0, Some(1)));
    assert_eq!(play(&mut new_world(), &[WriteReplyLost(A, 1)]), [Event::Withheld { client: A }]);
}

#[test]
fn a_synchronous_world_has_no_delay_and_no_wrong_clock() {
    let mut world = World::new(QueueingLock::default());
    let distant = [Ask(A, TAKE), Post(A, TAKE), Connect(A), Down, StepClock(Owner::Client(A), 1)];
    for action in distant {
        assert_eq!(world.apply(action), Err(ActionError::NoRpc), "{action:?}");
    }
    assert_eq!(world.apply(Land(A)), Err(ActionError::NothingOnTheWay(A)));
    assert!(world.observe().clocks.is_empty());
}

/// 既定のままのロック。
#[derive(Clone, Copy)]
struct Bare;

impl Lock for Bare {
    fn acquire(&mut self, client: Client) -> Result<Event, ActionError> {
        Ok(Event::Acquired { client, token: Token(7), expiry: None })
    }

    /// 延長の応答にならない。
    fn renew(&mut self, client: Client) -> Result<Event, ActionError> {
        Ok(Event::Woken { client })
    }

    fn renew_held(&mut self, client: Client, token: Token) -> Result<Event, ActionError> {
        Ok(Event::Renewed { client, token, expiry: None })
    }

    fn release(&mut self, client: Client) -> Event {
        Event::ReleaseRefused { client }
    }

    fn release_held(&mut self, client: Client, _: Token) -> Event {
        Event::Released { client }
    }

    fn tick(&mut self, _: Time) -> Result<Option<Event>, ActionError> {
        Ok(None)
    }

    fn now(&self) -> Time {
        0
    }

    fn holder(&self) -> Option<Holder> {
        None
    }
}

#[test]
fn a_lock_answers_requests_with_its_own_functions_unless_it_says_otherwise() {
    let ask = |call, token| {
        let request = Request { client: A, session: Session(0), call, token, grant: 0, at: 0 };
        Bare.serve(&request)
    };
    let (none, one) = (Token::NONE, Token(1));
    assert_eq!(ask(TAKE, none), Ok(Event::Acquired { client: A, token: Token(7), expiry: None }));
    assert_eq!(ask(Call::Acquire(Mode::Shared), none), Err(ActionError::NotShared));
    assert_eq!(ask(Call::Renew, none), Ok(Event::Woken { client: A }));
    assert_eq!(ask(Call::Renew, one), Ok(Event::Renewed { client: A, token: one, expiry: None }));
    assert_eq!(ask(Call::Release, none), Ok(Event::ReleaseRefused { client: A }));
    assert_eq!(ask(Call::Release, one), Ok(Event::Released { client: A }));
    assert_eq!(ask(Call::Leave, none), Err(ActionError::NoLine));
    assert_eq!(Bare.settle(), None);
    assert_eq!(Bare.admin(sim::AdminOp::List), Err(ActionError::NoAdminOp));
    assert_eq!(Bare.step_clock(1), Err(ActionError::ClockFixed));
    assert!(Bare.sharers().is_empty());
}

#[test]
fn what_is_no_answer_is_not_taken_for_one() {
    let mut world = World::new(Bare).with_rpc();
    assert!(world.apply(Ask(A, Call::Renew)).is_ok());
    assert_eq!(world.apply(Land(A)), Err(ActionError::NoAnswer(A)));
}

#[test]
fn an_observed_event_tells_the_grant_of_what_travels_and_who_works_and_shares() {
    let mut world = new_world();
    let mut facts: Vec<ObservedEvent> = Vec::new();
    for action in [Ask(A, TAKE), Land(A), Hear(A), Begin(A, Job(1)), Ask(A, Call::Release)] {
        world.apply_observed(action, &mut facts).unwrap();
    }
    world.apply_observed(Land(A), &mut facts).unwrap();
    world.apply_observed(Hear(A), &mut facts).unwrap();
    let grants: Vec<u64> = facts.iter().map(|fact| fact.grant).collect();
    assert_eq!(grants, [0, 1, 1, 1, 1, 1, 1, 1]);
    let works: Vec<bool> = facts.iter().map(|fact| fact.workers.has(A)).collect();
    assert_eq!(works, [false, false, false, true, true, true, false, false]);
    assert!(facts.iter().all(|fact| !fact.shared.has(A)));
    // 遅れて届くリクエストは、送ったときの保持に関わる。
    let mut world = after(new_world(), &[Acquire(A), Post(A, Call::Release)]);
    let mut facts = Vec::new();
    world.apply_observed(LandLate(A), &mut facts).unwrap();
    assert_eq!(facts[0].grant, 1);
}

/// 図の矢印の、(届いた手, 送った手)。
fn arrows(actions: &[Action]) -> Vec<(usize, usize)> {
    let run = Run::play("題", new_world(), actions);
    assert_eq!(run.as_ref().err(), None);
    let steps = run.map(|run| run.timeline().steps).unwrap_or_default();
    let steps = steps.iter().enumerate();
    steps.flat_map(|(at, step)| step.arrows.iter().map(move |arrow| (at, arrow.sent))).collect()
}

#[test]
fn a_request_and_its_answer_are_drawn_from_where_they_were_sent() {
    let handed =
        [Ask(B, TAKE), Ask(A, TAKE), Land(A), Land(B), Hear(A), Release(A), Check(A), Hear(B)];
    let handed = [&handed[..6], &handed[7..]].concat();
    assert_eq!(arrows(&handed), [(3, 2), (4, 1), (5, 3), (7, 6)]);
    assert_eq!(arrows(&[Tick(1), Ask(A, TAKE), Lose(A)]), [(2, 1)]);
    assert_eq!(arrows(&[Ask(A, TAKE), Land(A), Pause(A), Lose(A)]), [(2, 1), (4, 2)]);
    let late = [Acquire(B), Ask(A, TAKE), GiveUp(A), LandLate(A)];
    assert_eq!(arrows(&late), [(4, 2)]);
    let posted = [Acquire(A), Ask(A, Call::Renew), Post(A, Call::Release), Pause(A), LandLate(A)];
    assert_eq!(arrows(&posted), [(5, 3)]);
}

#[test]
fn the_work_of_every_client_is_a_fact_of_the_figure() {
    const WORKED: [Action; 4] = [Begin(A, Job(1)), Begin(B, Job(2)), Finish(A), Finish(B)];
    let run = Run::play("題", new_world(), &WORKED).unwrap();
    let frames = run.timeline().frames();
    let told: Vec<_> =
        frames.iter().filter_map(|frame| frame.facts.get("処理中").cloned()).collect();
    assert_eq!(told, ["A", "AとB", "B", "なし"]);
}

#[test]
fn a_mark_tells_the_clock_only_where_it_is_wrong() {
    let world = new_world().with_clock(Owner::Client(A), Clock::off_by(2));
    let timeline = Run::play("題", world, &[Pause(A), Pause(B)]).unwrap().timeline();
    let clocks = timeline.steps.iter().flat_map(|step| &step.marks).map(|mark| mark.clock);
    assert_eq!(clocks.collect::<Vec<_>>(), [Some(2), None]);
}

#[test]
fn clients_are_a_set() {
    let mut set = Clients::default();
    assert!(set.is_empty() && !set.has(A) && !set.is_many());
    set.add(B);
    set.add(C);
    assert!(!set.is_empty() && set.has(B) && set.has(C) && !set.has(A) && set.is_many());
    set.remove(A);
    set.remove(C);
    assert_eq!(set, [B].into_iter().collect());
    assert!(!set.is_many());
    let both: Clients = [A, B].into_iter().collect();
    assert!(both.is_beyond(set) && !set.is_beyond(both) && !set.is_beyond(set));
}

#[test]
fn a_crash_forgets_the_work_and_keeps_the_policy() {
    let mut world = after(with(WATCHES), &[Acquire(A), Begin(A, Job(1)), Crash(A)]);
    assert!(world.client(A).unwrap().is_crashed());
    assert_eq!(world.client(A).unwrap().work(), None);
    play(&mut world, &[Restart(A)]);
    assert!(world.client(A).unwrap().watches_clock() && !world.client(A).unwrap().is_crashed());
    assert_eq!(world.client(A).unwrap().client(), A);
}

// プログラムに従うクライアント

const HOLDS: Program = Program::of(&[Instruction::Ask(TAKE), Instruction::Call(Call::Release)]);
const WORKS: Program = Program::of(&[
    Instruction::Call(TAKE),
    Instruction::Begin(Job(1)),
    Instruction::Write,
    Instruction::Send,
    Instruction::Finish,
]);

fn alone(program: &'static Program) -> Plan {
    Plan {
        clients: [Some((program, WATCHES)), None, None],
        is_pooled: false,
        clock: None,
        faults: Faults::NONE,
        horizon: 9,
        is_prompt: true,
    }
}

fn model(plan: Plan) -> ProgramModel<QueueingLock, Page> {
    let world = World::with_resource(QueueingLock::default(), Page::default());
    ProgramModel { world: plan.set_up(world), plan }
}

/// 手の列のあとで、起こりうる手。
fn offered(plan: Plan, path: &[Action]) -> Vec<Action> {
    offered_by(model(plan), path)
}

fn offered_by(model: ProgramModel<QueueingLock, Page>, path: &[Action]) -> Vec<Action> {
    let mut state = model.start();
    for &action in path {
        let mut offered = Vec::new();
        model.actions(&state, &mut offered);
        assert!(offered.contains(&action), "{action:?} は {offered:?} にない");
        assert!(model.step(&mut state, action, &mut Vec::new()), "{action:?}");
    }
    let mut offered = Vec::new();
    model.actions(&state, &mut offered);
    offered
}

#[test]
fn a_program_goes_step_by_step_and_time_waits_for_it() {
    let plan = alone(&WORKS);
    // 取得は、いつ送ってもよい。
    assert_eq!(offered(plan, &[]), [Acquire(A), Tick(1)]);
    assert_eq!(offered(plan, &[Acquire(A)]), [Begin(A, Job(1))]);
    assert_eq!(offered(plan, &[Acquire(A), Begin(A, Job(1))]), [Write(A, 1)]);
    let sending = [Acquire(A), Begin(A, Job(1)), Write(A, 1), Send(A, 2)];
    assert_eq!(offered(plan, &sending), [Finish(A), Deliver(A, 2)]);
    let done = [&sending[..], &[Finish(A), Deliver(A, 2)]].concat();
    assert_eq!(offered(plan, &done), [Tick(1)]);
    let hurried = Plan { is_prompt: false, ..plan };
    assert_eq!(offered(hurried, &[Acquire(A)]), [Begin(A, Job(1)), Tick(1)]);
    assert_eq!(offered(Plan { horizon: 0, ..plan }, &[]), [Acquire(A)]);
}

#[test]
fn an_answer_decides_how_a_program_goes_on() {
    let plan = alone(&HOLDS);
    assert_eq!(offered(plan, &[]), [Ask(A, TAKE), Tick(1)]);
    assert_eq!(offered(plan, &[Ask(A, TAKE)]), [Land(A)]);
    assert_eq!(offered(plan, &[Ask(A, TAKE), Land(A)]), [Hear(A)]);
    assert_eq!(offered(plan, &[Ask(A, TAKE), Land(A), Hear(A)]), [Release(A)]);
    let down = Plan { faults: Faults { downs: 1, ..Faults::NONE }, ..plan };
    let failed = [Down, Ask(A, TAKE), Land(A), Hear(A)];
    assert_eq!(offered(down, &failed), [Ask(A, TAKE), Up, Tick(1)], "エラーならリトライする");
    const STOPS: Program = Program { failed: React::Stop, ..HOLDS };
    let down = Plan { clients: alone(&STOPS).clients, ..down };
    assert_eq!(offered(down, &failed), [Up, Tick(1)]);
}

#[test]
fn a_lost_answer_is_followed_by_what_the_program_says() {
    let losing = |program| {
        let faults = Faults { losses: 1, ..Faults::NONE };
        Plan { faults, ..alone(program) }
    };
    let lost = [Ask(A, TAKE), Lose(A)];
    assert_eq!(offered(losing(&HOLDS), &[Ask(A, TAKE)]), [Land(A), Lose(A)]);
    assert_eq!(offered(losing(&HOLDS), &lost), [GiveUp(A)]);
    let gave_up = [&lost[..], &[GiveUp(A)]].concat();
    // 応答のなかったクライアントは、すぐにリトライする。失われるのは一度だけ。
    assert_eq!(offered(losing(&HOLDS), &gave_up), [Ask(A, TAKE)]);
    let again = [&gave_up[..], &[Ask(A, TAKE)]].concat();
    assert_eq!(offered(losing(&HOLDS), &again), [Land(A)]);
    const FORGETS: Program = Program { unanswered: React::Stop, ..HOLDS };
    assert_eq!(offered(losing(&FORGETS), &gave_up), [Tick(1)]);
    const GOES_ON: Program = Program { unanswered: React::CarryOn, ..HOLDS };
    assert_eq!(offered(losing(&GOES_ON), &gave_up), [Release(A)]);
}

const COMMITS: Program = Program {
    unanswered: React::Go(1),
    rejected: React::Go(0),
    ..Program::of(&[
        Instruction::Call(TAKE),
        Instruction::Read,
        Instruction::Write,
        Instruction::Call(Call::Release),
    ])
};

#[test]
fn a_write_without_an_answer_is_followed_by_what_the_program_says() {
    let plan = Plan { faults: Faults { losses: 1, ..Faults::NONE }, ..alone(&COMMITS) };
    let ready = [Acquire(A), Read(A)];
    assert_eq!(offered(plan, &ready), [Write(A, 1), WriteReplyLost(A, 1)]);
    let lost = [&ready[..], &[WriteReplyLost(A, 1)]].concat();
    assert_eq!(offered(plan, &lost), [Read(A)]);
    assert_eq!(offered(plan, &[&lost[..], &[Read(A)]].concat()), [Write(A, 1)], "失われるのは一度");
    assert_eq!(offered(Plan { faults: Faults::NONE, ..plan }, &ready), [Write(A, 1)]);
}

#[test]
fn only_a_refusal_that_was_heard_and_tells_stale_changes_the_way() {
    let plan = Plan { faults: Faults { losses: 1, ..Faults::NONE }, ..alone(&COMMITS) };
    let refusing = |reason, last: Action| {
        let mut model = model(plan);
        *model.world.resource = Some(Page(None, Some(reason)));
        offered_by(model, &[Acquire(A), Read(A), last])
    };
    let older = Refusal::Older { max: Token(9) };
    assert_eq!(refusing(older, Write(A, 1)), [Acquire(A), Tick(1)]);
    assert_eq!(refusing(older, WriteReplyLost(A, 1)), [Read(A)], "聞いていない");
    const GOES_ON: Program = Program { unanswered: React::CarryOn, ..COMMITS };
    let mut model = model(Plan { clients: alone(&GOES_ON).clients, ..plan });
    *model.world.resource = Some(Page(None, Some(older)));
    let lost = [Acquire(A), Read(A), WriteReplyLost(A, 1)];
    assert_eq!(offered_by(model, &lost), [Release(A)], "拒否される前の歩から続ける");
    let changed = Refusal::OutOfOrder { sequence: 1, next: 2 };
    assert_eq!(refusing(changed, Write(A, 1)), [Write(A, 1), WriteReplyLost(A, 1)]);
}

#[test]
fn who_waits_in_line_gives_up_only_if_the_program_may() {
    const WAITS: Program = Program::of(&[Instruction::Call(TAKE), Instruction::Finish]);
    const LEAVES: Program = Program { gives_up: Some(React::Go(1)), ..WAITS };
    let two = |b: &'static Program| Plan {
        clients: [Some((&HOLDS, WATCHES)), Some((b, WATCHES)), None],
        ..alone(&HOLDS)
    };
    let waiting = [Ask(A, TAKE), Land(A), Hear(A), Acquire(B)];
    assert_eq!(offered(two(&WAITS), &waiting), [Release(A)]);
    assert_eq!(offered(two(&LEAVES), &waiting), [Release(A), GiveUp(B)]);
    let handed = [&waiting[..], &[Release(A)]].concat();
    assert_eq!(offered(two(&WAITS), &handed), [Hear(B)]);
    let left = [&waiting[..], &[GiveUp(B)]].concat();
    assert_eq!(offered(two(&LEAVES), &left), [Release(A), Finish(B)]);
}

#[test]
fn faults_happen_only_as_often_as_the_plan_allows() {
    let faults = Faults { pauses: 1, crashes: 1, keep_alives: 1, ..Faults::NONE };
    let plan = Plan { faults, ..alone(&WORKS) };
    let held = [Acquire(A)];
    let all = [Begin(A, Job(1)), Pause(A), Crash(A), KeepAlive(A)];
    assert_eq!(offered(plan, &held), all);
    let paused = [Acquire(A), Pause(A)];
    assert_eq!(offered(plan, &paused), [Resume(A), KeepAlive(A), Tick(1)]);
    let resumed = [Acquire(A), Pause(A), Resume(A), KeepAlive(A)];
    assert_eq!(offered(plan, &resumed), [Begin(A, Job(1)), Crash(A)]);
    let crashed = [Acquire(A), Crash(A)];
    assert_eq!(offered(plan, &crashed), [Restart(A), Tick(1)]);
    let restarted = [Acquire(A), Crash(A), Restart(A)];
    assert_eq!(offered(plan, &restarted), [Acquire(A), Tick(1)], "初めからやり直す");
    // ジョブを実行している間だけ延長するウォッチドッグ。
    let idle =
        Plan { faults: Faults { keeps_idle: false, pauses: 0, crashes: 0, ..faults }, ..plan };
    assert_eq!(offered(idle, &held), [Begin(A, Job(1))]);
    assert_eq!(offered(idle, &[Acquire(A), Begin(A, Job(1))]), [Write(A, 1), KeepAlive(A)]);
    let stepping = Faults { step: Some((Owner::Service, 1)), ..Faults::NONE };
    let plan = Plan { faults: stepping, horizon: 0, ..alone(&WORKS) };
    let step = StepClock(Owner::Service, 1);
    assert_eq!(offered(plan, &[]), [Acquire(A), step]);
    assert_eq!(offered(plan, &[step]), [Acquire(A)]);
}

#[test]
fn nothing_happens_more_often_than_the_plan_allows() {
    let plan = |faults| Plan { faults, horizon: 0, ..alone(&WORKS) };
    let crashes = plan(Faults { crashes: 1, ..Faults::NONE });
    let again = [Acquire(A), Crash(A), Restart(A), Tick(4), Acquire(A)];
    let later = Plan { horizon: 9, ..crashes };
    let ticks = [&again[..3], &[Tick(1); 4], &[Acquire(A)]].concat();
    assert_eq!(offered(later, &ticks), [Begin(A, Job(1))]);
    let downs = plan(Faults { downs: 1, ..Faults::NONE });
    assert_eq!(offered(downs, &[]), [Acquire(A), Down]);
    assert_eq!(offered(downs, &[Down, Up]), [Acquire(A)]);
    let restarts = plan(Faults { restarts: 1, ..Faults::NONE });
    assert_eq!(offered(restarts, &[]), [Acquire(A), RestartService]);
    assert_eq!(offered(restarts, &[RestartService]), [Acquire(A)]);
}

/// リトライすると決めたクライアントは急ぐが、リトライしたあとは、もう急がない。
#[test]
fn who_asked_again_no_longer_hurries() {
    let plan = Plan { faults: Faults { losses: 1, ..Faults::NONE }, ..alone(&HOLDS) };
    let held = [Ask(A, TAKE), Lose(A), GiveUp(A), Ask(A, TAKE), Land(A), Hear(A)];
    let lapsed = [&held[..], &[Release(A)]].concat();
    assert_eq!(offered(plan, &lapsed), [Tick(1)]);
    // 次の取得は、また、いつ送ってもよい。
    const TWICE: Program = Program::of(&[
        Instruction::Ask(TAKE),
        Instruction::Call(Call::Release),
        Instruction::Ask(TAKE),
    ]);
    let twice = Plan { clients: alone(&TWICE).clients, ..plan };
    assert_eq!(offered(twice, &lapsed), [Ask(A, TAKE), Tick(1)]);
    const AGAIN: Program = Program { refused: React::Go(0), ..HOLDS };
    let two = Plan {
        clients: [Some((&AGAIN, WATCHES)), Some((&HOLDS, WATCHES)), None],
        is_prompt: true,
        ..plan
    };
    let asked = [Ask(A, TAKE), Lose(A), GiveUp(A), Ask(A, TAKE), Land(A)];
    assert_eq!(offered(two, &asked), [Hear(A), Ask(B, TAKE)]);
}

/// 使わないと決めた取得は、拒否されたのと同じ続け方になる。
#[test]
fn a_declined_grant_is_followed_like_a_refusal() {
    const STOPS: Program = Program { refused: React::Stop, ..HOLDS };
    let plan = Plan { is_prompt: false, ..alone(&STOPS) };
    let late = [&[Ask(A, TAKE), Land(A)][..], &[Tick(1); 4], &[Hear(A)]].concat();
    assert_eq!(offered(plan, &late), [Tick(1)]);
}

#[test]
fn a_program_is_searched_in_all_its_parts() {
    let hear = |_: &_| std::ops::ControlFlow::Continue(());
    let model = model(Plan { horizon: 1, ..alone(&HOLDS) });
    let report = model_check::check(
        &model,
        &model_check::Unwatched,
        model_check::Strategy::Breadth,
        model_check::Limits::NONE,
        hear,
    );
    // 時刻 0 と 1 のそれぞれに、送る前、リクエストの途中、応答の途中、保持、解放のあとがある。
    assert_eq!((report.end, report.states), (model_check::End::Complete, 10));
}

#[test]
fn a_session_ends_only_while_its_client_holds_nothing() {
    const ENDS: &[sim::AdminOp] = &[sim::AdminOp::End(Session(0)), sim::AdminOp::End(Session(1))];
    let faults = Faults { admin_ops: ENDS, crashes: 1, ..Faults::NONE };
    let plan = Plan { faults, horizon: 0, ..alone(&WORKS) };
    let [first, second] = [0, 1].map(|n| AdminOp(sim::AdminOp::End(Session(n))));
    assert_eq!(offered(plan, &[]), [Acquire(A), first]);
    assert_eq!(offered(plan, &[first]), [Acquire(A), second], "この順に、一度ずつ");
    assert_eq!(offered(plan, &[Acquire(A)]), [Begin(A, Job(1)), Crash(A)]);
    assert_eq!(offered(plan, &[Acquire(A), Crash(A)]), [Restart(A), first]);
    assert_eq!(offered(plan, &[Acquire(A), Crash(A), Restart(A)]), [Acquire(A)]);
}

#[test]
fn a_deadline_a_late_grant_and_a_done_job_change_the_way() {
    const CHECKS: Program = Program {
        expired: React::Go(0),
        ..Program::of(&[
            Instruction::Call(TAKE),
            Instruction::Check,
            Instruction::Connect,
            Instruction::Post(Call::Release),
        ])
    };
    let plan = Plan { is_prompt: false, ..alone(&CHECKS) };
    assert_eq!(offered(plan, &[Acquire(A), Check(A)])[0], Connect(A));
    let posted = [Acquire(A), Check(A), Connect(A), Post(A, Call::Release)];
    assert_eq!(offered(plan, &posted), [LandLate(A), Tick(1)]);
    let expired = [Acquire(A), Tick(1), Tick(1), Tick(1), Tick(1)];
    assert_eq!(offered(plan, &expired), [Acquire(A), Tick(1)]);
    let plan = Plan { is_prompt: false, ..alone(&HOLDS) };
    let late = [Ask(A, TAKE), Land(A), Tick(1), Tick(1), Tick(1), Tick(1), Hear(A)];
    assert_eq!(offered(plan, &late), [Ask(A, TAKE), Tick(1)], "使わなければ、リトライする");
    const ONCE: Program = Program::of(&[
        Instruction::Call(TAKE),
        Instruction::ReadUnlessDone,
        Instruction::Write,
        Instruction::Read,
    ]);
    let two =
        Plan { clients: [Some((&ONCE, WATCHES)), Some((&ONCE, WATCHES)), None], ..alone(&ONCE) };
    let first = [Acquire(A), Read(A), Write(A, 1), Read(A)];
    assert_eq!(offered(two, &first), [Acquire(B), Tick(1)]);
    let ticks = [&first[..], &[Tick(1); 4], &[Acquire(B), Read(B)]].concat();
    assert_eq!(offered(two, &ticks), [Tick(1)], "済んでいれば、終わる");
}

#[test]
fn a_trace_plays_what_the_program_does_first_and_skips_what_it_never_does() {
    let model = model(alone(&WORKS));
    let trace = model.trace(&[Acquire(A), Finish(A), Begin(A, Job(2)), Tick(1), Read(A)], 4);
    let labels: Vec<String> = trace
        .iter()
        .map(|outcome| match outcome {
            Ok(events) => events.iter().map(Event::label).collect::<Vec<_>>().join("、"),
            Err(reason) => reason.to_string(),
        })
        .collect();
    let skipped = ActionError::Unplanned.to_string();
    let expected =
        ["取得 #1", "ジョブ 1 開始、書込 A1、送信 A2、ジョブ 1 完了", &skipped, "", "読取 A1"];
    assert_eq!(labels, expected);
    // 決めてあるのは、初めの 1 手だけである。
    let beyond = model.trace(&[Acquire(A), Begin(A, Job(2))], 1);
    assert!(beyond[1].is_ok(), "{beyond:?}");
    // 先に済ませたことは、続く手が起こりえなくても、起きたことである。
    let led = model.trace(&[Acquire(A), Finish(A), Finish(A)], 3);
    assert_eq!(led[2], Err(ActionError::Unplanned));
    let free = model.trace(&[Begin(A, Job(2)), Finish(C)], 0);
    assert_eq!(
        free[0].as_ref().map(|events| events.len()),
        Ok(1),
        "決めていない手は、そのまま実行する"
    );
    assert_eq!(free[1], Err(ActionError::UnknownClient(C)));
}

#[test]
fn a_plan_sets_who_takes_part_with_their_clocks_and_sessions() {
    let plan = Plan {
        clients: [Some((&HOLDS, WATCHES)), None, Some((&HOLDS, WATCHES))],
        is_pooled: true,
        clock: Some((Owner::Client(C), Clock::off_by(2))),
        ..alone(&HOLDS)
    };
    let world = plan.set_up(World::with_resource(QueueingLock::default(), Page::default()));
    let watching: Vec<bool> = world.clients().map(sim::Actor::watches_clock).collect();
    assert_eq!(watching, [true, false, true]);
    assert_eq!(world.rpc.rpc().session(C), Session(0));
    assert_eq!(world.observe().clocks, [(Owner::Client(C), 2)]);
}

/// `actions` の記録だけから復元した、最後の出来事。
fn replayed(world: TestWorld, actions: &[Action]) -> Option<ObservedEvent> {
    Run::play("題", world, actions).ok()?.history().pop()
}

#[test]
fn a_replayed_request_concerns_the_hold_with_which_it_was_sent() {
    let grant = |actions: &[Action]| replayed(new_world(), actions).map(|last| last.grant);
    assert_eq!(grant(&[Acquire(A), Post(A, Call::Release), LandLate(A)]), Some(1));
    assert_eq!(grant(&[Acquire(A), SendRelease(A), DeliverRelease(A)]), Some(1));
    // もう待っていない列から外されても、途中の延長には関わらない。
    let end = AdminOp(sim::AdminOp::End(Session(1)));
    let renewing = [Acquire(A), Ask(A, TAKE), Land(A), GiveUp(A), Ask(A, Call::Renew)];
    assert_eq!(grant(&[&renewing[..], &[end, Land(A)]].concat()), Some(1));
}

#[test]
fn a_replayed_grant_that_nobody_waits_for_does_not_concern_the_next_request() {
    let grant = |actions: &[Action]| replayed(new_world(), actions).map(|last| last.grant);
    assert_eq!(grant(&[Ask(A, TAKE), GiveUp(A), Ask(A, TAKE), LandLate(A), Land(A)]), Some(0));
    // 並んだという応答を失ったクライアントは、順番を待っていない。
    let handed = [Acquire(A), AcquireReplyLost(B), Ask(B, TAKE), Release(A), Land(B)];
    assert_eq!(grant(&handed), Some(0));
}

#[test]
fn a_replayed_belief_ends_with_a_posted_release_or_a_rejection_as_stale() {
    let believes = |action| {
        let page = Page(None, Some(Refusal::Older { max: Token(2) }));
        let world = World::with_resource(QueueingLock::default(), page).with_rpc();
        replayed(world, &[Acquire(A), action]).map(|last| last.believers.has(A))
    };
    assert_eq!(believes(Post(A, Call::Release)), Some(false));
    assert_eq!(believes(Ask(A, Call::Release)), Some(true), "応答を待つ間は続く");
    assert_eq!(believes(Write(A, 1)), Some(false));
}
