//! 図の見せ方。何を省くかを決めるだけで、実行は変えない。

use track::engine::{
    Client, Delivery, Event, EventKind, Exchange, Finding, Properties, Property, Trace,
};
use track::judge::Step;
use track::{Call, Role, Verb};

/// 図の見せ方。ロックの取得、延長、解放と、故障は、どの図にも描く。
#[derive(Clone, Copy, Debug)]
pub struct View {
    /// ほかに描く呼び出し。在庫、検品機、倉庫のレーンは、これで決まる
    pub verbs: &'static [Verb],
    /// トークンの見せ方
    pub tokens: Tokens,
    /// 図の読み方をまだ知らない読者に向けて描くか。
    /// 「ロック」のレーンを省き、空いた幅で、比較の式の代わりに言葉を書く。
    pub is_plain: bool,
    /// 二重取得の帯を敷くか。その言葉をまだ説明していない図では、敷かない
    pub shows_double: bool,
    /// 取得に続く読み取りを、取得と同じ手にするか
    pub folds_reads: bool,
    /// 拒否された取得と解放も描くか。拒否され続ける取得は、最初の 1 回だけである
    pub shows_refusals: bool,
    /// 本の図でなく、端末の時系列か。列が狭くても省かず、拒否された取得には、わけの代わりに回数を添える
    pub is_for_terminal: bool,
    /// 最後まで進めた実行で、結末の決まったあとの解放なども描くか
    pub shows_cleanup: bool,
    /// リクエストに添えた名前を、文で述べるか
    pub shows_names: bool,
    /// 期限の思い違い、ロックのない読み取り、期限のないロックを、印で名指しするか
    pub shows_mistakes: bool,
    /// 時刻を、秒に切り捨てずにミリ秒で描くか
    pub in_millis: bool,
    /// 読者が動かしている途中の実行なら、初めから並べておくレーン。
    /// [`draw_live`](crate::draw_live) に渡す。
    pub live: &'static [Client],
    /// 破れたら、害の印をつける性質
    pub properties: Properties,
    /// 話の中心の害だけでなく、その前触れや続きの害も、すべて述べるか
    pub tells_every_harm: bool,
}

/// トークンの見せ方。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tokens {
    /// 見せない。トークンをまだ説明していないか、誰も使わない図のためである
    Hidden,
    /// 渡されたトークンを見せる
    Issued,
    /// ストアの覚えている最大のトークンと、比較の式も見せる
    Compared,
    /// 最大の代わりに、直前に届いた書き込みのトークンを見せる。それと比べるストアのためである
    Latest,
}

impl View {
    /// ロックだけの図。
    pub const LOCK: View = View {
        verbs: &[],
        tokens: Tokens::Issued,
        is_plain: false,
        shows_double: true,
        folds_reads: false,
        shows_refusals: true,
        is_for_terminal: false,
        shows_cleanup: false,
        shows_names: false,
        shows_mistakes: false,
        in_millis: false,
        live: &[],
        tells_every_harm: false,
        properties: Properties::of(&[
            Property::Books,
            Property::RunningBooks,
            Property::NewestServed,
            Property::OneInspector,
            Property::WithinLease,
            Property::Frees,
            Property::Progress,
        ]),
    };

    /// 在庫の読み書きの図。
    pub const STOCK: View =
        View { verbs: &[Verb::Read, Verb::Write], shows_refusals: false, ..View::LOCK };

    /// 在庫の読み書きを、説明なしで読めるように描く図。
    pub const PLAIN: View =
        View { tokens: Tokens::Compared, is_plain: true, folds_reads: true, ..View::STOCK };

    /// 読者の書いた筋書きの時系列。拒否された取得も、後始末も省かない。
    pub const DETAILED: View = View {
        shows_refusals: true,
        is_for_terminal: true,
        shows_cleanup: true,
        tells_every_harm: true,
        ..View::STOCK
    };

    /// 検品の図。
    pub const MACHINE: View = View { verbs: &[Verb::Inspect], ..View::STOCK };

    /// 破れたら、どの見せ方でも害になる性質。
    pub const HARMS: Properties =
        View::LOCK.properties.with(Property::OneHolder).with(Property::TokensIncrease);

    /// `trace` の故障と害を隠さないように、その起きた手まで描く図にする。
    /// 話の中心の害がもう見えている図には、ほかの害を足さない。
    #[must_use]
    pub fn revealing(self, trace: &Trace) -> View {
        let view = self.showing_faults(trace);
        let mut verbs = Vec::new();
        for (index, finding) in trace.findings() {
            let Finding::Harm(harm) = finding else { continue };
            let verb = verb_of(&trace.events[index]);
            let is_drawn = verb.is_some_and(|it| it == Verb::Acquire || view.shows(it));
            if is_drawn && view.properties.has(harm.property()) && !view.tells_every_harm {
                return view;
            }
            verbs.extend(View::HARMS.has(harm.property()).then_some(verb));
        }
        if verbs.is_empty() {
            return view;
        }
        let view = view.showing(&verbs);
        View { properties: View::HARMS, tells_every_harm: true, shows_cleanup: true, ..view }
    }

    /// `trace` で故障させた呼び出しも描く図にする。
    #[must_use]
    pub fn showing_faults(self, trace: &Trace) -> View {
        let faults = trace.events.iter().filter(|event| is_fault(event));
        let is_plain = self.is_plain && !faults.clone().any(is_marked_on_lock);
        View { is_plain, ..self }.showing(&Vec::from_iter(faults.map(verb_of)))
    }

    /// `wanted` の呼び出しも描く図にする。
    fn showing(self, wanted: &[Option<Verb>]) -> View {
        use Verb::{Inspect, Read, Ship, Write};
        let is_needed = |verb| wanted.contains(&Some(verb)) || self.shows(verb);
        if [Read, Write, Inspect, Ship].into_iter().all(|it| self.shows(it) == is_needed(it)) {
            return self;
        }
        let verbs: &[Verb] = match (is_needed(Inspect), is_needed(Ship)) {
            (false, false) => &[Read, Write],
            (true, false) => &[Read, Inspect, Write],
            (false, true) => &[Read, Write, Ship],
            (true, true) => &[Read, Inspect, Write, Ship],
        };
        View { verbs, ..self }
    }

    /// トークンを見せない図にする。
    #[must_use]
    pub const fn without_tokens(self) -> View {
        View { tokens: Tokens::Hidden, ..self }
    }

    /// `step` の事故で、害の出るところを見せる図。
    pub(crate) fn of(step: &Step) -> View {
        // ステップの番号は変わりうるので、章の名前で選ぶ。
        match step.page {
            "plain-lock" => View::LOCK.without_tokens(),
            "lease" => View::LOCK,
            "ownership" => View { shows_names: true, ..View::MACHINE },
            "restart" => View { shows_refusals: true, ..View::STOCK },
            "clocks" => View::MACHINE,
            "idempotency" => View { verbs: &[Verb::Read, Verb::Write, Verb::Ship], ..View::STOCK },
            _ => View::STOCK,
        }
    }

    /// 読者が動かしている途中の実行の図か。
    pub(crate) fn is_live(self) -> bool {
        !self.live.is_empty()
    }

    /// `verb` の呼び出しを描くか。
    pub(crate) fn shows(self, verb: Verb) -> bool {
        self.verbs.contains(&verb)
    }
}

/// `event` が、故障か、滞っていたリクエストの到着か。
pub(crate) fn is_fault(event: &Event) -> bool {
    match event.what {
        EventKind::Exchanged(exchange) => exchange.delivery != Delivery::Prompt,
        EventKind::Paused
        | EventKind::Crashed
        | EventKind::Restarted(_)
        | EventKind::ClockStepped(..) => true,
        _ => false,
    }
}

/// `fault` の印を、「ロック」のレーンに置くか。
fn is_marked_on_lock(fault: &Event) -> bool {
    match fault.what {
        EventKind::Restarted(restart) => restart.role == Role::Lock,
        EventKind::Exchanged(Exchange { call, delivery: Delivery::ReplyLate(_), .. }) => {
            matches!(call, Call::Ask(request) if request.role() == Role::Lock)
        }
        _ => false,
    }
}

/// `event` を図に出すために、描かなければならない呼び出し。ストアの再起動には、在庫のレーンが要る。
fn verb_of(event: &Event) -> Option<Verb> {
    match event.what {
        EventKind::Restarted(restart) if restart.role == Role::Store => Some(Verb::Write),
        _ => Some(event.exchange()?.call.verb()),
    }
}
