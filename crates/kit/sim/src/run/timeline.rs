//! 実行の記録を、図のデータにする。ロックの用語を知っているのはここまでで、描く側の `chart` は何も知らない。

use chart::{Arrow, Bar, Impact, Kind, Lane, Mark, State, Stop, Timeline, Verdict};

use crate::action::Action;
use crate::event::{Event, Refusal};
use crate::rpc::clock::Owner;
use crate::run::consequence::Consequence;
use crate::run::describe::{Place, RESOURCE, SERVICE, Unit, number, value_or_empty};
use crate::run::lanes::DOUBLE;
use crate::run::record::{Run, Step};
use crate::system::{ClientView, Observation, ResourceView};
use crate::types::{Client, Condition, Holder, Token, Value};

/// 図の見せ方のうち、実行の記録だけからは決まらないもの。
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// トークンと資源の最大を伏せるか。それらをまだ説明していないページの図に使う
    pub hides_tokens: bool,
    /// 何もしていないクライアントのレーンも描くか。読者が 1 手ずつ進める図で、途中からレーンが増えないようにする
    pub shows_idle_clients: bool,
    /// 時間の長さに比例させて描くなら、その単位。論理時刻なら「時刻」。「秒」なら、説明の文も秒で書く
    pub scale: Option<&'static str>,
    /// この実行が反例になっている性質の害。ほかの害がすでにある手には足さない
    pub harms: Vec<Consequence>,
}

impl Run {
    /// 図のデータ。害と保護の印と、結末の文を含む。
    #[must_use]
    pub fn timeline(&self) -> Timeline {
        self.timeline_with(&Presentation::default())
    }

    /// `presentation` の見せ方をした図のデータ。
    #[must_use]
    pub fn timeline_with(&self, presentation: &Presentation) -> Timeline {
        let unit = if presentation.scale == Some("秒") { Unit::Seconds } else { Unit::Ticks };
        let mut timeline = match presentation.hides_tokens {
            true => self.without_tokens().narrate(presentation, unit),
            false => self.narrate(presentation, unit),
        };
        if let Some(unit) = presentation.scale {
            (timeline.to_scale, timeline.unit) = (true, unit.to_owned());
        }
        let mut consequences = self.consequences();
        for harm in &presentation.harms {
            let is_told =
                |it: &Consequence| it.step == harm.step && it.effect.impact == Impact::Harm;
            if !consequences.iter().any(is_told) {
                consequences.push(harm.clone());
            }
        }
        timeline.outcome = self.outcome(&consequences, unit);
        for Consequence { step, effect, .. } in consequences {
            if let Some(step) = timeline.steps.get_mut(step) {
                step.effects.push(effect);
            }
        }
        timeline
    }

    /// 取得、延長、書き込みの出来事から、トークンを除いた記録。
    fn without_tokens(&self) -> Run {
        let mut run = self.clone();
        for event in run.steps.iter_mut().flat_map(|step| &mut step.events) {
            if let Event::Acquired { token, .. }
            | Event::Renewed { token, .. }
            | Event::Sent { token, .. }
            | Event::Accepted { token, compared: None, .. } = event
            {
                *token = Token::NONE;
            }
        }
        run
    }

    fn narrate(&self, presentation: &Presentation, unit: Unit) -> Timeline {
        let acting = match presentation.shows_idle_clients {
            true => self.start.clients.iter().map(|view| view.client).collect(),
            false => self.acting().collect(),
        };
        let (shows_tokens, shows_max) =
            (!presentation.hides_tokens, self.events().any(involves_max));
        let narrator = Narrator { run: self, acting, shows_tokens, shows_max, unit };
        let mut timeline = Timeline::new(&self.title, "時刻", narrator.lanes());
        let mut steps = vec![narrator.start()];
        let mut before = &self.start;
        let mut rejected = 0;
        for (index, step) in self.steps.iter().enumerate() {
            rejected += usize::from(step.events.iter().any(is_rejected));
            steps.push(narrator.step(index + 1, step, before, rejected));
            before = &step.after;
        }
        timeline.steps = steps;
        timeline
    }
}

/// 資源の覚えている最大のトークンが、結果を左右する出来事か。
fn involves_max(event: &Event) -> bool {
    matches!(
        event,
        Event::Accepted { compared: Some(_), .. }
            | Event::Rejected { reason: Refusal::Older { .. } | Refusal::Unequal { .. }, .. }
            | Event::Registered { .. }
            | Event::ResourceRestarted { .. }
    )
}

/// 資源が拒否したか。
fn is_rejected(event: &Event) -> bool {
    matches!(event.describe().place, Place::Judged { accepted: false, .. })
}

struct Narrator<'a> {
    run: &'a Run,
    /// 出番のあるクライアント
    acting: Vec<Client>,
    shows_tokens: bool,
    /// トークンを比べない資源に最大を描くと、比べているように見えてしまう
    shows_max: bool,
    unit: Unit,
}

impl Narrator<'_> {
    fn lanes(&self) -> Vec<Lane> {
        let mut lanes = vec![Lane::new(DOUBLE, Kind::Band).short("二重")];
        for &client in &self.acting {
            lanes.push(Lane::new(&client.to_string(), Kind::Actor).tone(client as u8 + 1));
        }
        lanes.push(Lane::new(SERVICE, Kind::Service));
        if self.run.start.resource.is_some() {
            lanes.push(Lane::new(RESOURCE, Kind::Store));
        }
        lanes
    }

    fn start(&self) -> chart::Step {
        let mut drawn = chart::Step::at(self.run.start.now, "");
        self.changes(&mut drawn, None, &self.run.start);
        self.facts(&mut drawn, None, &self.run.start, 0);
        drawn
    }

    fn step(
        &self,
        number: usize,
        step: &Step,
        before: &Observation,
        rejected: usize,
    ) -> chart::Step {
        let mut drawn = chart::Step::at(step.time(), &step.sentence_in(self.unit));
        drawn.action = match (step.action, self.unit) {
            (Action::Tick(seconds), Unit::Seconds) => format!("時刻を {seconds} 秒進める"),
            (action, _) => action.words(),
        };
        for event in &step.events {
            self.mark(&mut drawn, number, step, event);
        }
        self.changes(&mut drawn, Some(before), &step.after);
        self.renewed(&mut drawn, step, before);
        self.facts(&mut drawn, Some(before), &step.after, rejected);
        drawn
    }

    /// 出来事を、印か矢印にする。
    fn mark(&self, drawn: &mut chart::Step, number: usize, step: &Step, event: &Event) {
        let words = event.describe();
        match words.place {
            // 遅れて届いた解放は、ロックサービスの出来事である。リクエストを送ったクライアントはもう
            // 別のことをしている。
            Place::Client(_) if matches!(step.action, Action::DeliverRelease(_)) => {
                drawn.mark(SERVICE, &words.label);
            }
            Place::Client(client) => self.act(drawn, client, words.label, step),
            Place::Service => self.put(drawn, SERVICE, words.label, step, Owner::Service),
            Place::ToService { client, is_yes } => {
                let asked = self.asked_at(number, client, step.action);
                drawn.arrows.push(Arrow {
                    from: client.to_string(),
                    to: SERVICE.to_owned(),
                    sent: asked.unwrap_or(number),
                    verdict: verdict(is_yes),
                    label: words.label,
                });
            }
            Place::FromService { client, is_yes } => {
                let answered = self.answered_at(number, client);
                drawn.arrows.push(Arrow {
                    from: SERVICE.to_owned(),
                    to: client.to_string(),
                    sent: answered.unwrap_or(number),
                    verdict: verdict(is_yes),
                    label: words.label,
                });
            }
            Place::Resource => drawn.mark(RESOURCE, &words.label),
            Place::Judged { client, accepted, verdict } => {
                let delivered = delivered(step.action);
                if delivered.is_none() {
                    self.act(drawn, client, words.label, step);
                }
                let sent = delivered.and_then(|value| self.sent_at(number, value));
                drawn.arrows.push(Arrow {
                    from: client.to_string(),
                    to: RESOURCE.to_owned(),
                    sent: sent.unwrap_or(number),
                    verdict: if accepted { Verdict::Yes } else { Verdict::No },
                    label: verdict,
                });
            }
        }
    }

    fn act(&self, drawn: &mut chart::Step, client: Client, label: String, step: &Step) {
        if self.acting.contains(&client) {
            self.put(drawn, &client.to_string(), label, step, Owner::Client(client));
        }
    }

    /// 印を置く。時計の正しくないレーンでは、その時計の指す時刻も添える。
    fn put(&self, drawn: &mut chart::Step, lane: &str, label: String, step: &Step, owner: Owner) {
        let mut clocks = step.after.clocks.iter();
        let clock = clocks.find(|(wrong, _)| *wrong == owner).map(|(_, reads)| *reads);
        drawn.marks.push(Mark { lane: lane.to_owned(), label, verdict: None, clock });
    }

    /// 手 `number` でサービスに届いたか、失われたリクエストを送った手。
    fn asked_at(&self, number: usize, client: Client, action: Action) -> Option<usize> {
        let is_late = matches!(action, Action::LandLate(_));
        let asked = |step: &Step| {
            let posted = Action::client(&step.action) == Some(client);
            let is_asking = matches!(step.action, Action::Ask(..));
            let is_posting = matches!(step.action, Action::Post(..));
            posted && if is_late { is_posting } else { is_asking }
        };
        let given_up =
            |step: &Step| matches!(step.action, Action::Ask(asker, _) if asker == client);
        let earlier = || self.run.steps.iter().take(number);
        let found = earlier().rposition(asked).or_else(|| earlier().rposition(given_up));
        found.map(|index| index + 1)
    }

    /// 手 `number` でクライアントに届いたか、失われた応答が決まった手。
    fn answered_at(&self, number: usize, client: Client) -> Option<usize> {
        let decided = |step: &Step| {
            let mut events = step.events.iter();
            events.any(|event| {
                let (Event::Landed { client: asker, .. } | Event::Handed { client: asker, .. }) =
                    event
                else {
                    return false;
                };
                *asker == client
            })
        };
        self.run.steps.iter().take(number).rposition(decided).map(|index| index + 1)
    }

    /// 手 `number` で届いた書き込みを送った手。
    fn sent_at(&self, number: usize, value: Value) -> Option<usize> {
        let is_sending = |step: &Step| {
            let mut events = step.events.iter();
            events.any(|event| matches!(event, Event::Sent { value: sent, .. } if *sent == value))
        };
        let earlier = self.run.steps.iter().take(number).rposition(is_sending);
        earlier.map(|index| index + 1)
    }

    /// 様子の変わったレーン。
    fn changes(&self, drawn: &mut chart::Step, before: Option<&Observation>, after: &Observation) {
        let was_double = before.is_some_and(Observation::is_double);
        if was_double != after.is_double() {
            let state = if after.is_double() { State::solid("") } else { State::idle("") };
            drawn.change(DOUBLE, state);
        }
        for &client in &self.acting {
            let then = before.map(|seen| Seen::of(client, seen)).unwrap_or_default();
            let now = Seen::of(client, after);
            if then != now {
                drawn.change(&client.to_string(), now.state(then));
            }
        }
        let held = |seen: &Observation| (seen.holder, seen.expiry, seen.sharers.clone());
        let then = before.map(held);
        if then.as_ref() != Some(&held(after)) {
            drawn.change(SERVICE, self.held(then.and_then(|(holder, ..)| holder), after));
        }
        if let Some(resource) = after.resource
            && before.is_none_or(|before| before.resource != after.resource)
        {
            drawn.change(RESOURCE, State::idle(&self.stored(&resource)));
        }
    }

    /// ロックサービスから見た持ち主。延長すると期限だけが変わり、同じ保持が続く。
    fn held(&self, then: Option<Holder>, after: &Observation) -> State {
        if !after.sharers.is_empty() {
            return State::solid(&format!("共有 {}", joined(after.sharers.iter())));
        }
        let Some(holder) = after.holder else { return State::idle("(空き)") };
        let state =
            State { continues: then == Some(holder), ..State::solid(&self.holding(holder, after)) };
        match self.acting.contains(&holder.client) {
            true => state.by(&holder.client.to_string()),
            false => state,
        }
    }

    /// 延長したら、保持の途中に新しい期限を書く。空きからよみがえった保持の期限は、
    /// そこから始まる棒に書いてある。
    fn renewed(&self, drawn: &mut chart::Step, step: &Step, before: &Observation) {
        let renewed = step.events.iter().find_map(|event| {
            if let Event::Renewed { expiry, .. } | Event::KeptAlive { expiry, .. } = event {
                return *expiry;
            }
            None
        });
        let Some(expiry) = renewed.filter(|_| before.holder == step.after.holder) else { return };
        let state = self.held(before.holder, &step.after);
        drawn.change(SERVICE, state.going_on(&format!("期限 {expiry}")));
    }

    /// 持ち主と、トークンと、期限。
    fn holding(&self, holder: Holder, observation: &Observation) -> String {
        let until = observation.expiry.map(|time| format!(" 期限 {time}")).unwrap_or_default();
        let token = if self.shows_tokens { number(holder.token) } else { String::new() };
        format!("{}{token}{until}", holder.client)
    }

    /// 資源の値。トークンを比べる資源では、覚えている最大のトークンも添える。
    fn stored(&self, resource: &ResourceView) -> String {
        let value = value_or_empty(resource.value);
        match self.shows_tokens && self.shows_max {
            true => format!("{value} 最大{}", resource.max_token),
            false => value,
        }
    }

    /// 本文とデモが引く事実。変わったものだけを書く。
    fn facts(
        &self,
        drawn: &mut chart::Step,
        before: Option<&Observation>,
        after: &Observation,
        rejected: usize,
    ) {
        let then = before.map(|seen| self.all_facts(seen)).unwrap_or_default();
        for (name, text) in self.all_facts(after) {
            if !then.contains(&(name, text.clone())) {
                drawn.fact(name, text);
            }
        }
        let (was, is) = (before.map(working).unwrap_or_default(), working(after));
        if was != is {
            drawn.fact("処理中", if is.is_empty() { "なし".to_owned() } else { is });
        }
        if after.resource.is_some() && (before.is_none() || drawn.verdict().is_some_and(|it| !it.1))
        {
            drawn.fact("拒否数", rejected.to_string());
        }
    }

    fn all_facts(&self, seen: &Observation) -> Vec<(&'static str, String)> {
        let or_dash = |text: Option<String>| text.unwrap_or_else(|| "—".to_owned());
        let issued = Some(seen.issued).filter(|token| *token != Token::NONE);
        let believers = joined(seen.believers());
        let holder = match (seen.holder, seen.sharers.is_empty()) {
            (_, false) => joined(seen.sharers.iter()),
            (Some(holder), true) => holder.client.to_string(),
            (None, true) => "(空き)".to_owned(),
        };
        let mut facts = vec![
            ("持ち主", holder),
            ("期限", or_dash(seen.expiry.map(|time| time.to_string()))),
            ("現在", seen.now.to_string()),
            ("つもり", if believers.is_empty() { "なし".to_owned() } else { believers }),
        ];
        if let Some(resource) = seen.resource {
            facts.push(("値", value_or_empty(resource.value)));
        }
        if self.shows_tokens {
            facts.push(("トークン", or_dash(issued.map(|token| token.to_string()))));
            facts.extend(seen.resource.map(|resource| ("最大", resource.max_token.to_string())));
        }
        facts
    }
}

/// 矢印の判定。途中で失われたものは、届いていない。
fn verdict(is_yes: Option<bool>) -> Verdict {
    match is_yes {
        Some(true) => Verdict::Yes,
        Some(false) => Verdict::No,
        None => Verdict::Lost,
    }
}

/// 途中から届いた書き込みの値。その場で届いたものでは `None`。
fn delivered(action: Action) -> Option<Value> {
    if let Action::Deliver(by, nth) | Action::DeliverCopy(by, nth) = action {
        return Some(Value { by, nth });
    }
    None
}

/// クライアントのレーンの様子を決めるもの。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Seen {
    belief: Option<Token>,
    /// ロックサービスから見ても、その通りか
    rightful: bool,
    stop: Option<Stop>,
}

impl Seen {
    fn of(client: Client, observation: &Observation) -> Seen {
        let Some(ClientView { condition, belief, .. }) = observation.client(client) else {
            return Seen::default();
        };
        let held = belief.map(|token| Holder { client, token });
        let stop = match condition {
            Condition::Running => None,
            Condition::Paused => Some(Stop::Paused),
            Condition::Crashed => Some(Stop::Dead),
        };
        let shares = observation.sharers.contains(&client);
        let rightful = held.is_some() && (held == observation.holder || shares);
        Seen { belief: *belief, rightful, stop }
    }

    fn state(self, then: Seen) -> State {
        let bar = match (self.belief, self.rightful) {
            (None, _) => None,
            (Some(_), true) => Some(Bar::Solid),
            (Some(_), false) => Some(Bar::Hollow),
        };
        let continues = self.belief.is_some() && self.belief == then.belief;
        State { bar, continues, stop: self.stop, ..State::default() }
    }
}

/// ジョブを実行しているクライアント。
fn working(seen: &Observation) -> String {
    let views = seen.clients.iter().filter(|view| view.work.is_some());
    joined(views.map(|view| view.client))
}

/// 「AとB」の形に並べた名前。
fn joined(clients: impl Iterator<Item = impl ToString>) -> String {
    clients.map(|client| client.to_string()).collect::<Vec<_>>().join("と")
}
