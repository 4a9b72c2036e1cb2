//! 1 回の実行を、サーバーの仕様と、成り立つべき性質に照らす。

use std::{fmt, iter};

use crate::api::io::{Call, Verb};
use crate::api::protocol::{Reply, Request, Role};
use crate::engine::unrepeatable;
use crate::engine::{
    Cause, Delivery, Event, EventKind, Exchange, Finding, Harm, Properties, Property, Setup,
    Subject, Trace,
};
use crate::judge::explain::blame::{self, Blame};
use crate::judge::explain::stall::{self, Stall};
use crate::judge::spec::lock::LockSpec;
use crate::judge::spec::rule::{Check, Rule};
use crate::judge::spec::store::StoreSpec;

/// サーバーだけを試すときに問う性質。応答することのほかは、仕様が決める。
pub(super) const RESPONSIVE: Properties = Properties::of(&[Property::Progress]);

/// 実行の途中の帳簿を問う性質。
const RUNNING_BOOKS: Properties = Properties::of(&[Property::RunningBooks]);

/// 判定した実行。表示すると、時系列と結末になる。
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    /// 起きたこと。不合格なら、それが決まったあとの出来事は除いてある
    pub trace: Trace,
    /// 初めて仕様から外れたか、帳簿を狂わせた出来事の添字と、どう誤ったかを述べる文
    pub flaw: Option<(usize, String)>,
    /// `flaw` が、サーバーの応答の誤りか
    pub(crate) blames_server: bool,
    /// `flaw` の原因
    pub(super) flaw_cause: Cause,
    /// 起きてしまった害
    pub harm: Option<Harm>,
}

/// 合格なら `T`、不合格ならその実行。
pub(super) type Judged<T = ()> = Result<T, Box<Verdict>>;

impl Verdict {
    /// プログラムが続けられなくなったときの、[`Verdict::exit_code`]。2 は、使い方の誤りに使われる。
    pub const FAILED: u8 = 3;

    /// `properties` を破る害だけを問う。
    pub(super) fn of_harm(mut trace: Trace, properties: Properties) -> Verdict {
        let found = trace.harm(properties);
        // 検品の重なりは、起きたところまでを見せれば分かる。
        if let Some((index, Harm::Overlap { .. })) = found {
            trace.events.truncate(index + 1);
        }
        let harm = found.map(|(_, harm)| harm);
        Verdict { trace, flaw: None, blames_server: false, flaw_cause: Cause::Other, harm }
    }

    /// 害に加えて、サーバーが `rules` に、ワーカーが `properties` に従ったかも問う。
    pub(super) fn of(trace: Trace, rules: &'static [Rule], properties: Properties) -> Verdict {
        let mut verdict = Verdict::of_harm(trace, properties);
        let trace = &verdict.trace;
        let flaws = [server_flaw(trace, rules), worker_flaw(trace, properties)];
        // 先に外れたほう、つまり添字の小さいほうが、原因である。
        let Some(Flaw { blame, exposed, is_server, cause }) = flaws.into_iter().flatten().min()
        else {
            verdict.trace_harm(rules, properties);
            return verdict;
        };
        verdict.flaw = Some(blame);
        verdict.blames_server = is_server;
        verdict.flaw_cause = cause;
        // 害があれば、そこに至るまでを見せる。ただし、終わらない実行の続きを見せても、何も分からない。
        verdict.harm.take_if(|harm| harm.is_endless());
        if verdict.harm.is_none() {
            verdict.trace.events.truncate(exposed + 1);
        }
        verdict
    }

    /// 仕様違反のない実行で、害の始まった行を指す。
    fn trace_harm(&mut self, rules: &[Rule], properties: Properties) {
        match self.harm.as_ref().map(Harm::property) {
            Some(Property::Books) => self.flaw = blame::first_wrong_entry(&self.trace, rules),
            Some(Property::Progress) => self.trace_stall(properties),
            _ => {}
        }
    }

    /// 先へ進めなくなった行を指し、そのあとの繰り返しを除く。
    fn trace_stall(&mut self, properties: Properties) {
        // 終わらないのも、在庫が負になるのも、その前に同じ注文を引き続けた結果でありうる。
        let spoiled = self.trace.harm(RUNNING_BOOKS).filter(|_| properties.has(Property::Books));
        let Some((index, harm)) = spoiled.or_else(|| self.trace.harm(RESPONSIVE)) else { return };
        let events = &mut self.trace.events;
        let stall = stall::find(events, events[index].client, harm.is_endless());
        let Some(Stall { blame, again, cause }) = stall else { return };
        let end = if harm.is_endless() { again } else { index };
        events.truncate(end + 1);
        if blame.0 <= end {
            self.flaw = Some(blame);
            self.flaw_cause = cause;
        }
        self.harm = Some(harm);
    }

    /// 害がなく、仕様からも外れなかったか。
    pub fn is_sound(&self) -> bool {
        self.harm.is_none() && self.flaw.is_none()
    }

    /// プログラムが応答しないか、異常終了したか。そうなら、実行し直すたびに待たされるおそれがある。
    pub fn has_aborted(&self) -> bool {
        matches!(self.harm, Some(Harm::Failed(_)))
    }

    /// 別のプロセスに結末を伝える終了コード。0 は合格で、1 は害か仕様違反である。
    pub fn exit_code(&self) -> u8 {
        if self.has_aborted() { Verdict::FAILED } else { u8::from(!self.is_sound()) }
    }

    /// 不合格の原因。
    pub fn cause(&self) -> Cause {
        match &self.harm {
            Some(Harm::Failed(failure)) if failure.cause != Cause::Other => failure.cause,
            _ => self.flaw_cause,
        }
    }

    /// 誤った行を矢印で指した時系列。
    pub(crate) fn timeline(&self) -> String {
        let note = self.flaw.as_ref().map(|(index, sentence)| (*index, sentence.as_str()));
        self.trace.transcript(note)
    }

    /// 合格か不合格かで分ける。
    pub(super) fn into_result(self) -> Judged {
        if self.is_sound() { Ok(()) } else { Err(Box::new(self)) }
    }

    /// 同じ手をもう一度実行する。違うことが起きたら、判定の前提が崩れているので、それを害にする。
    pub(super) fn confirm(&mut self, subject: &dyn Subject) {
        if self.has_aborted() {
            return;
        }
        let replayed = match subject.twin() {
            // 判定が続くときは、覚えた出力を失わないように、起動し直さない。
            Some(twin) if self.is_sound() => self.trace.repeat(twin),
            _ => self.trace.replay(subject),
        };
        // 元の記録は、不合格が決まったところで切ってあることがあるので、そこまでを比べる。
        let again = replayed.events.iter().map(Some).chain(iter::repeat(None));
        let mut pairs = self.trace.events.iter().zip(again);
        let Some((before, now)) = pairs.find(|(before, now)| Some(*before) != *now) else { return };
        self.harm = Some(Harm::Failed(match now.map(|it| &it.what) {
            Some(EventKind::Failed(failure)) => failure.clone(),
            _ => unrepeatable("プログラム", before, now.map(Event::to_string).unwrap_or_default()),
        }));
        // 繰り返せない実行の 1 行を指しても、原因には届かない。
        self.flaw = None;
    }

    /// ✓ か ✗ で始まる、結末の 1 行。仕様から外れただけなら、矢印の文で足りるので `None`。
    pub fn ending(&self) -> Option<String> {
        if let Some(harm) = &self.harm {
            return Some(format!("✗ {harm}"));
        }
        if self.flaw.is_some() {
            return None;
        }
        Some(match self.trace.events.last()?.what {
            EventKind::Audited(stock) => format!("✓ 在庫は {stock} で、出荷も注文と合っている。"),
            // 在庫を調べずに終わるのは、ワーカーのないステップの事故だけである。
            _ => "✓ B はロックを取得できた。".to_owned(),
        })
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.timeline())?;
        match self.ending() {
            Some(ending) => writeln!(f, "\n{ending}"),
            None => Ok(()),
        }
    }
}

/// 2 つのサーバーの仕様。
#[derive(Clone)]
pub(super) struct Specs {
    lock: LockSpec,
    /// 注文をキャンセルできる実行では、`APPLY` の意味を読者が決めるので、`None`
    store: Option<StoreSpec>,
}

impl Specs {
    /// 起動したばかりのサーバーの仕様。
    pub(super) fn new(rules: &'static [Rule], setup: Setup) -> Specs {
        let store = (!setup.may_refuse).then(|| StoreSpec::new(rules));
        Specs { lock: LockSpec::new(rules, setup.ttl), store }
    }

    /// `event` がサーバーの応答なら調べて、控える。
    pub(super) fn observe(&mut self, event: &Event) -> Check {
        let (request, reply) = match event.what {
            EventKind::Restarted(restart) if restart.role == Role::Lock => {
                self.lock.restart(event.at, restart.ttl);
                return Ok(());
            }
            // 最後の在庫の確認も、ストアへの `READ` である。
            EventKind::Audited(stock) => (Request::Read, Some(Reply::Value(stock))),
            EventKind::Exchanged(Exchange { call: Call::Ask(request), reply, delivery })
                if delivery.arrives() =>
            {
                (request, reply)
            }
            _ => return Ok(()),
        };
        match (request.role(), &mut self.store) {
            (Role::Store, None) => Ok(()),
            _ if reply == Some(Reply::Error) => {
                Err("このリクエストの処理が、まだない。".to_owned())
            }
            (Role::Store, Some(store)) => store.observe(request, reply),
            (Role::Lock, _) => self.lock.observe(event.at, request, reply),
        }
    }
}

/// 仕様違反。
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Flaw {
    /// 誤った出来事
    pub(super) blame: Blame,
    /// 誤りが表に出た出来事の添字。書き込みの誤りは、あとで読むまで分からない
    exposed: usize,
    is_server: bool,
    cause: Cause,
}

/// サーバーが、初めて `rules` と違う応答をしたところ。
pub(super) fn server_flaw(trace: &Trace, rules: &'static [Rule]) -> Option<Flaw> {
    let mut specs = Specs::new(rules, trace.setup);
    for (index, event) in trace.events.iter().enumerate() {
        if let Err(sentence) = specs.observe(event) {
            let is_impossible =
                |stock: &u64| specs.store.as_ref().is_some_and(|it| !it.may_hold(*stock));
            let misread = stock_read(event).filter(is_impossible);
            let write = misread.and_then(|stock| blame::lying_write(&trace.events[..index], stock));
            let blame = write.unwrap_or((index, sentence));
            let cause = match event.exchange().map(|it| (it.call.verb(), it.reply)) {
                Some((_, Some(Reply::Error))) => Cause::Spelling,
                Some((Verb::Acquire, Some(Reply::Busy { .. } | Reply::Refused))) => Cause::Expiry,
                _ => Cause::Other,
            };
            return Some(Flaw { blame, exposed: index, is_server: true, cause });
        }
    }
    None
}

/// `event` がストアの読み取りなら、返った在庫。
fn stock_read(event: &Event) -> Option<u64> {
    match event.what {
        EventKind::Audited(stock) => Some(stock),
        EventKind::Exchanged(Exchange { call, reply: Some(Reply::Value(stock)), .. }) => {
            (call.verb() == Verb::Read).then_some(stock)
        }
        _ => None,
    }
}

/// ワーカーが、初めて `properties` の仕様から外れたところ。
fn worker_flaw(trace: &Trace, properties: Properties) -> Option<Flaw> {
    trace.findings().into_iter().find_map(|(index, finding)| match finding {
        Finding::Flaw(property, sentence) if properties.has(property) => {
            let cause = match property {
                Property::WithinLease if follows_late_reply(trace, index) => Cause::StaleClock,
                Property::WithinLease => Cause::Deadline,
                _ => Cause::Other,
            };
            Some(Flaw { blame: (index, sentence), exposed: index, is_server: false, cause })
        }
        _ => None,
    })
}

/// `index` の出来事の直前に、同じワーカーが遅れた応答を受け取ったか。
fn follows_late_reply(trace: &Trace, index: usize) -> bool {
    let previous = trace.events[..index].iter().rfind(|it| it.client == trace.events[index].client);
    let delivery = previous.and_then(Event::exchange).map(|it| it.delivery);
    matches!(delivery, Some(Delivery::ReplyLate(_)))
}
