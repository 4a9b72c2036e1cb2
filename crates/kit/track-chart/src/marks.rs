//! モニターの見つけたことを、図の害と保護の印と、結末の文にする。

use std::mem::discriminant;

use chart::{Effect, Timeline};
use model_types::HarmKind;
use track::Verb;
use track::engine::{
    Client, Defence, Event, EventKind, Finding, Harm, Properties, Property, Trace,
};

use crate::draft::{BAND, Draft, LOCK, MACHINE, STOCK, WAREHOUSE, goal};
use crate::exchanges::token_of;
use crate::view::Tokens;

impl Draft {
    /// `event` の手に、`findings` の印をつける。
    pub(crate) fn mark_findings(&mut self, event: &Event, findings: Vec<Finding>) {
        // 1 つの手に害が重なったら、あとに見つかる、より具体的なほうを示す。
        for finding in findings.into_iter().rev() {
            match finding {
                Finding::Harm(harm) if self.is_news(&harm) => {
                    let effect = self.effect_of(&harm);
                    if !self.can_show(&effect) {
                        continue;
                    }
                    self.pen.effect(effect);
                    self.harms.push(harm);
                    if !self.view.tells_every_harm {
                        return;
                    }
                }
                Finding::Defence(defence) => {
                    if let Some(effect) = self.protection(event, defence)
                        && self.can_show(&effect)
                    {
                        self.pen.effect(effect);
                    }
                }
                // 図の問わない害と、仕様からの逸脱には、印をつけない。
                _ => {}
            }
        }
    }

    /// この図が問う害で、同じ種類にまだ印をつけていないか。更新の消失は、被害者が違えば別に数える。
    pub(crate) fn is_news(&self, harm: &Harm) -> bool {
        let is_told = self.harms.iter().any(|told| match (told, harm) {
            (Harm::LostUpdate { lost: before, .. }, Harm::LostUpdate { lost, .. }) => {
                before == lost
            }
            _ => discriminant(told) == discriminant(harm),
        });
        self.view.properties.has(harm.property()) && !is_told
    }

    /// 印をつけた害と、それでは説明のつかない帳簿の誤りを、1 行ずつ述べる結末。
    fn every_harm(&self, trace: &Trace) -> String {
        let is_explained = |audited: &Harm| match *audited {
            Harm::Shipment { actual, expected, .. } => {
                actual > expected
                    && self.harms.iter().any(|it| matches!(it, Harm::ShippedTwice { .. }))
            }
            _ => self.harms.iter().any(|it| it.stocks().is_some()),
        };
        let audited = trace.harm(Properties::of(&[Property::Books]));
        let audited = audited.map(|(_, harm)| harm).filter(|it| !is_explained(it));
        let mut lines = Vec::new();
        for harm in self.harms.iter().chain(&audited) {
            let line = harmful_outcome(harm, trace);
            if !lines.contains(&line) {
                lines.push(line);
            }
        }
        lines.join("\n")
    }

    /// `effect` を置く手とレーンが、図にあるか。
    fn can_show(&self, effect: &Effect) -> bool {
        self.pen.has_words() && self.pen.has_lane(&effect.lane)
    }

    /// `harm` の印。害の出たレーンに置く。
    fn effect_of(&self, harm: &Harm) -> Effect {
        let (lane, label) = match harm {
            Harm::LostUpdate { lost, .. } if lost.is_empty() => (STOCK, "在庫の誤り"),
            Harm::LostUpdate { .. } | Harm::BlindWrite { .. } => {
                // 消されたのは、直前に在庫を書いた手である。
                return Effect { erases: self.written, ..HarmKind::LostUpdate.on(STOCK) };
            }
            Harm::AppliedTwice { .. } => (STOCK, "二重の反映"),
            Harm::Stock { .. } => (STOCK, "在庫の誤り"),
            Harm::Overwritten => (STOCK, "古い書き込み"),
            Harm::HolderRejected(_) => (STOCK, HarmKind::HolderRejected.word()),
            Harm::ShippedTwice { .. } => (WAREHOUSE, "二重の出荷"),
            Harm::Shipment { .. } => (WAREHOUSE, "出荷の誤り"),
            Harm::Overlap { .. } => (MACHINE, "同時に検品"),
            Harm::TwoHolders { .. } => (LOCK, "早すぎる取得"),
            Harm::TokenReused { .. } => (LOCK, HarmKind::TokenReused.word()),
            Harm::Orphaned { .. } => (LOCK, "解放されない"),
            Harm::RefusedAfterExpiry { .. } => (LOCK, "期限に空かない"),
            Harm::Unfinished { .. } | Harm::Spinning { .. } | Harm::Failed(_) => (LOCK, "進まない"),
        };
        Effect::harm(lane, label)
    }

    /// `defence` の印。取得を待たせただけなら、印はつけない。
    fn protection(&self, event: &Event, defence: Defence) -> Option<Effect> {
        let progress = event.order.map(|order| self.monitor.progress(order));
        let (lane, label) = match defence {
            // 済んでいない注文を重複とみなしたのは、保護ではない。
            Defence::AppliedOnce if matches!(progress, Some((false, _))) => return None,
            Defence::ShippedOnce if matches!(progress, Some((_, 0))) => return None,
            Defence::Fenced => (STOCK, self.staleness(event).unwrap_or("上書きを防止".to_owned())),
            Defence::Registered => {
                (STOCK, self.staleness(event).unwrap_or("消失を防止".to_owned()))
            }
            Defence::AppliedOnce => (STOCK, "重複を防止".to_owned()),
            Defence::ShippedOnce => (WAREHOUSE, "重複を防止".to_owned()),
            Defence::Recovering => return None,
        };
        Some(Effect::protection(lane, &label))
    }

    /// `event` が拒否された理由を、比較の式の代わりに述べる言葉。式を書く図では `None`。
    fn staleness(&self, event: &Event) -> Option<String> {
        let token = token_of(event.exchange()?.call)?;
        let max = self.monitor.max_token()?;
        (self.view.is_plain && self.view.tokens != Tokens::Hidden && token < max)
            .then(|| format!("トークン {token} は {max} より古い"))
    }

    /// 害のなかった在庫の結末。
    fn stock_outcome(&self) -> String {
        let stock = self.monitor.stock();
        if let Some(writer) = self.last_writer
            && self.rejected.iter().any(|&(client, _, is_heard)| client == writer && is_heard)
            && stock == self.goal
        {
            return format!("{writer} は拒否されてやり直し、在庫は正しく {stock} になった");
        }
        let clause = |(client, value, _): &_| format!("{client} の {value} は拒否され、");
        let rejections: String = self.rejected.iter().map(clause).collect();
        let ending = if self.last_writer.is_some() { "になった" } else { "のまま" };
        format!("{rejections}在庫は {stock} {ending}")
    }

    /// 害のない実行の結末。安全だとは言わず、起きたことだけを述べる。
    fn plain_outcome(&self, trace: &Trace) -> String {
        // 帳簿、在庫、ロックの順に、述べられるものを探す。
        // 図にレーンのないものには触れない。
        if !self.view.is_plain
            && self.pen.has_lane(STOCK)
            && let Some(&EventKind::Audited(stock)) = trace.events.last().map(|event| &event.what)
        {
            let shipments = if self.pen.has_lane(WAREHOUSE) { "出荷も" } else { "" };
            return format!("在庫は {stock} で、{shipments}注文と合っている");
        }
        if self.view.shows(Verb::Write) && self.written.is_some() {
            return self.stock_outcome();
        }
        match self.grants[..] {
            _ if self.had_double => "二重取得は起きたが、害には至らなかった".to_owned(),
            [] => "誰もロックを取得しなかった".to_owned(),
            [.., (_, former), (at, last)] if former != last => {
                format!("{}に {last} が引き継ぎ、持ち主は重ならなかった", self.when(at))
            }
            [.., (_, only)] => format!("最後にロックを取得したのは {only} だった"),
        }
    }

    /// 結末で述べる害。印をつけた害のうち、在庫に出たものを優先し、なければ最初のものにする。
    /// どの害にも印をつけていなければ、実行の全体から探す。
    fn harm_to_tell(&self, trace: &Trace) -> Option<Harm> {
        if self.harms.is_empty() {
            return trace.harm(self.view.properties).map(|(_, harm)| harm);
        }
        let at_store = Properties::of(&[Property::RunningBooks, Property::NewestServed]);
        let harm_at_store = self.harms.iter().find(|harm| at_store.has(harm.property()));
        harm_at_store.or(self.harms.first()).cloned()
    }

    /// 最後の手に示す `harm` の印。
    fn closing_effect(&self, harm: &Harm) -> Effect {
        let mut effect = self.effect_of(harm);
        // 害の出たレーンが図になければ、どの図にもある「ロック」のレーンに置く。
        if !self.pen.has_lane(&effect.lane) {
            effect.lane = LOCK.to_owned();
        }
        effect
    }
}

/// 結末の文を添えて、図を仕上げる。害があれば、それを述べる。
pub(crate) fn conclude(mut draft: Draft, trace: &Trace) -> Timeline {
    let harm = draft.harm_to_tell(trace);

    // 帳簿の誤りや終わらない注文は、どの手で起きたとも言えないので、最後の手に示す。
    // その手はもう終えてあるので、印は、図を仕上げてから足す。
    let unmarked = harm.as_ref().filter(|_| draft.harms.is_empty());
    let last_effect = unmarked.map(|harm| draft.closing_effect(harm));
    // 読者の筋書きでは、罪のない手に印がつかないように、突き合わせを 1 手にする。
    if draft.view.tells_every_harm && unmarked.is_some_and(|it| it.property() == Property::Books) {
        draft.pen.say("最後に、注文と突き合わせた。");
        draft.pen.end(draft.time(trace.events.last().map_or(0, |it| it.at)));
    }

    // 結末の文には、句点をつけない。
    let mut outcome = match &harm {
        Some(_) if draft.view.tells_every_harm && !draft.harms.is_empty() => {
            draft.every_harm(trace).trim_end_matches('。').to_owned()
        }
        Some(harm) => harmful_outcome(harm, trace).trim_end_matches('。').to_owned(),
        None => draft.plain_outcome(trace),
    };
    if draft.view.tells_every_harm {
        outcome += &undone(trace, harm.as_ref());
    }
    let mut timeline = Timeline { unit: draft.unit, outcome, ..draft.pen.finish() };

    // 手 0 には、印を置けない。
    if let Some(effect) = last_effect
        && let [_, .., last] = &mut timeline.steps[..]
    {
        last.effects.push(effect);
    }
    for (&(step, client), count) in &draft.polls {
        timeline.steps[step].mark(client.label(), &format!("続く {count} 回も拒否"));
    }
    if draft.view.is_plain {
        remove_lane(&mut timeline, LOCK);
    }
    if !draft.view.shows_double {
        remove_lane(&mut timeline, BAND);
    }
    timeline
}

/// 結末に続けて、済んでいない注文を挙げる文。`harm` の文がもう述べていれば、空である。
fn undone(trace: &Trace, harm: Option<&Harm>) -> String {
    let monitor = trace.monitor();
    // 一度も引かれずに終わった注文は、更新の消失や二重の反映の文には出てこない。
    let is_abandoned = is_audited(trace) && monitor.right_stock() != goal(trace);
    let is_untold = is_abandoned || matches!(harm, None | Some(Harm::Stock { .. }));
    let names = Vec::from_iter(monitor.undone().into_iter().map(Client::label));
    if !is_untold || names.is_empty() {
        return String::new();
    }
    format!("。{} の注文は、済んでいない", names.join(" と "))
}

/// 最後に、在庫と出荷をすべての注文と突き合わせたか。
fn is_audited(trace: &Trace) -> bool {
    trace.events.last().is_some_and(|event| matches!(event.what, EventKind::Audited(_)))
}

/// `harm` を述べる文。在庫の害は積み重なるので、最後のものを述べる。
/// そのあとで数がまた変わったなら、最後の数も添える。
fn harmful_outcome(harm: &Harm, trace: &Trace) -> String {
    let latest = trace.findings().into_iter().rev().find_map(|(_, finding)| match finding {
        Finding::Harm(it @ (Harm::LostUpdate { .. } | Harm::AppliedTwice { .. })) => Some(it),
        _ => None,
    });
    let (Some(_), Some(latest)) = (harm.stocks(), latest) else { return harm.to_string() };
    let monitor = trace.monitor();
    let actual = monitor.stock();
    let expected = if is_audited(trace) { goal(trace) } else { monitor.right_stock() };
    if latest.stocks() == Some((actual, expected)) {
        return latest.to_string();
    }
    let right =
        if actual == expected { String::new() } else { format!("で、正しくは {expected} ") };
    format!("途中で、{latest}最後の在庫は {actual} {right}である。")
}

/// レーン `name` を除く。そこに置いた害の印は、「在庫」のレーンに移す。
fn remove_lane(timeline: &mut Timeline, name: &str) {
    timeline.lanes.retain(|lane| lane.name != name);
    for step in &mut timeline.steps {
        step.changes.remove(name);
        step.marks.retain(|mark| mark.lane != name);
        step.arrows.retain(|arrow| arrow.from != name && arrow.to != name);
        for effect in step.effects.iter_mut().filter(|effect| effect.lane == name) {
            effect.lane = STOCK.to_owned();
        }
    }
}
