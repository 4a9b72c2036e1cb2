//! 手の名前と、手の列の図。図に書く成否と害は、どれもモデルとモニターの結果から取る。

use chart::{Arrow, Effect, Lane, LaneKind, Mark, TimeUnit, Timeline, TimelineStep, Verdict};
use model_check::{Model as _, Narrate, NotEnabled, Transition, judge};
use model_types::{Client, Nodes};

use crate::cluster::{Action, Cluster, Event, REPLICAS, Stamp, State, Writer};
use crate::guarantee::GuaranteeMonitor;

/// レプリカの名前。番号の順。
const NODES: [&str; REPLICAS] = ["N1", "N2", "N3"];
/// 読み取りだけを行うクライアントの名前。
const READER: &str = "C";

impl Narrate for Cluster {
    fn key(&self, action: Action) -> String {
        match action {
            Action::Write(writer, Nodes::NONE) => format!("write-{writer}-none"),
            Action::Write(writer, reached) => format!("write-{writer}-{}", reached.names("+")),
            Action::Land(writer, node) => format!("land-{writer}-{}", NODES[node]),
            Action::Read(asked) => format!("read-{}", asked.names("+")),
        }
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let run = self.replay(actions)?;
        let mut timeline = Timeline::new(title, TimeUnit::Untimed, lanes(actions));
        for node in 0..REPLICAS {
            show_replica(&mut timeline.steps[0], node, &self.start());
        }
        // 図の 0 番目の手は初めの状態なので、`actions` の手は 1 から数える。
        for (number, transition) in (1..).zip(&run) {
            let mut step = draw_step(number, transition, actions);
            explain(self, &mut step, transition);
            timeline.steps.push(step);
        }
        timeline.outcome = uneventful(&run).to_owned();
        mark_findings(&mut timeline, &run);
        Ok(timeline)
    }
}

/// 印のつかなかった実行の結末。何も書けないレプリカも保証は破らないので、成功したものを述べる。
fn uneventful(run: &[Transition<Cluster>]) -> &'static str {
    let is_done = |writer| run.iter().any(|it| it.events.contains(&Event::Done(writer)));
    match Writer::ALL.map(is_done) {
        [true, true] => "A も B も書き込みに成功した",
        [true, false] => "書き込みに成功したのは A だけだった",
        [false, true] => "書き込みに成功したのは B だけだった",
        [false, false] => "誰も書き込みに成功しなかった",
    }
}

/// 手のリクエストを送ったクライアントの名前。
fn actor(action: Action) -> String {
    match action {
        Action::Write(writer, _) | Action::Land(writer, _) => writer.to_string(),
        Action::Read(_) => READER.to_owned(),
    }
}

/// クライアントとレプリカのレーン。C は、読み取りがあるときだけ置く。
/// A と B は、読者が 1 手ずつ進める図で途中からレーンが増えないように、出番がなくても置く。
fn lanes(actions: &[Action]) -> Vec<Lane> {
    let mut lanes = vec![Client::A.lane(), Client::B.lane()];
    if actions.iter().any(|it| matches!(it, Action::Read(_))) {
        lanes.push(Client::C.lane());
    }
    lanes.extend(NODES.map(|name| Lane::new(name, LaneKind::Node)));
    lanes
}

/// レプリカの値を描く。書いたクライアントの色で塗る。
fn show_replica(step: &mut TimelineStep, node: usize, state: &State) {
    let stored = state.replicas[node].stored;
    let by = Writer::of(stored.stock).map(|writer| writer.to_string());
    step.change(NODES[node], chart::State { by, ..chart::State::solid(&stored.stock.to_string()) });
    step.fact(NODES[node], stored.stock.to_string());
}

/// `actions` の `number` 番目の手。
fn draw_step(number: usize, transition: &Transition<Cluster>, actions: &[Action]) -> TimelineStep {
    let Transition { action, before, after, events } = transition;
    // この図は手の順序だけを示すので、時刻はどの手も 0 とする。
    let mut step = TimelineStep::at(0, &words(transition));
    step.arrows = arrows(number, events, actions);
    if let Some(mark) = mark(*action, events) {
        step.action.clone_from(&mark.label);
        step.marks.push(mark);
    }

    // レプリカは、値の変わったものだけを描き直す。
    for node in (0..REPLICAS).filter(|node| before.replicas[*node] != after.replicas[*node]) {
        show_replica(&mut step, node, after);
    }
    if let [Event::Read(stock)] = events[..] {
        step.fact("返った値", stock.to_string());
    }
    step
}

/// 手 `number`(1 始まり)の矢印。
/// そこで届いたものと、そこで送られて終わりまで届かないものを描く。
fn arrows(number: usize, events: &[Event], actions: &[Action]) -> Vec<Arrow> {
    let action = actions[number - 1];
    // 遅れて届く書き込みの矢印は、それを送った手から引く。読み取りの矢印は、この手で始まる。
    let is_own_write = |it: &Action| matches!(it, Action::Write(..)) && actor(*it) == actor(action);
    let sent = actions.iter().position(is_own_write).map_or(number, |at| at + 1);

    let mut arrows = Vec::new();
    for (node, name) in NODES.into_iter().enumerate() {
        let verdict = match action {
            Action::Read(asked) if asked.has(node) => Verdict::Yes,
            _ if events.contains(&Event::Landed { node, accepted: true }) => Verdict::Yes,
            _ if events.contains(&Event::Landed { node, accepted: false }) => Verdict::No,
            Action::Write(by, _) if !actions.contains(&Action::Land(by, node)) => Verdict::Lost,
            // この手と関係のないレプリカには引かない。あとの手で届く書き込みは、その手で描く。
            _ => continue,
        };
        arrows.push(Arrow {
            from: actor(action),
            to: name.to_owned(),
            sent,
            verdict,
            label: String::new(),
        });
    }
    arrows
}

/// クライアントの印。遅れて届いただけでは、送ったクライアントは何も知らない。
fn mark(action: Action, events: &[Event]) -> Option<Mark> {
    let is_done = events.iter().any(|it| matches!(it, Event::Done(_)));
    let verdict = if is_done { Some(Verdict::Yes) } else { None };
    let label = match (action, events) {
        (Action::Write(writer, _), _) => format!("書込 {}", writer.stock()),
        (_, [Event::Read(stock)]) => format!("読取 {stock}"),
        _ if is_done => "成功".to_owned(),
        _ => return None,
    };
    Some(Mark { lane: actor(action), label, verdict, is_fault: false })
}

/// 起きたことを述べる文。
fn words(Transition { action, before, after, events }: &Transition<Cluster>) -> String {
    let mut text = match *action {
        Action::Write(writer, _) => format!("{writer} が {} を送った。", writer.stock()),
        Action::Land(writer, _) => format!("遅れていた {writer} の {} が届いた。", writer.stock()),
        Action::Read(asked) => format!("{READER} が {} から読んだ。", asked.names(" と ")),
    };
    if events.is_empty() {
        text += "まだどこにも届いていない。";
    }
    for event in events {
        text += &match *event {
            Event::Landed { node, accepted: true } => format!("{} は受理した。", NODES[node]),
            Event::Landed { node, .. } => format!("{} は拒否した。", NODES[node]),
            Event::Done(writer) => format!("{writer} に成功が返った。"),
            Event::Read(stock) if before.replicas == after.replicas => {
                format!("{stock} が返った。")
            }
            Event::Read(stock) => format!("新しいほうの {stock} を選び、古いレプリカを修復した。"),
        };
    }
    text
}

/// 保証の破れた手と、B の値をゾンビの値から守った手に、印をつける。
/// 印がつけば、結末は最後の害の文に、害がなければ最後の保護の文になる。
fn mark_findings(timeline: &mut Timeline, run: &[Transition<Cluster>]) {
    // モニターは出来事の列を判定するので、出来事ごとに、どの手のものかを控える。
    let mut numbers = Vec::new();
    let mut events = Vec::new();
    for (number, transition) in (1..).zip(run) {
        for &event in &transition.events {
            numbers.push(number);
            events.push(event);
        }
    }

    let broken = judge(&GuaranteeMonitor, &events);
    // B の書き込みが成功しなかった実行には、守ったと言える値がない。
    let is_written = events.contains(&Event::Done(Writer::B));
    let mut gravest = None;
    for (index, (number, event)) in numbers.into_iter().zip(events).enumerate() {
        let is_broken = broken.iter().any(|(at, _)| *at == index);
        if (is_broken || is_written)
            && let Some((effect, outcome)) = assess(&run[number - 1], event, is_broken)
        {
            // `Impact` の順序では、害が保護より大きい。
            if gravest <= Some(effect.impact) {
                gravest = Some(effect.impact);
                timeline.outcome = outcome;
            }
            timeline.steps[number].effects.push(effect);
        }
    }
}

/// 手 `transition` の出来事 `event` が害か保護なら、その印と結末。
/// `is_broken` は、モニターの判定である。
fn assess(
    transition: &Transition<Cluster>,
    event: Event,
    is_broken: bool,
) -> Option<(Effect, String)> {
    // ゾンビの A が書く在庫と、新しい持ち主の B が書く在庫。
    let [old, new] = Writer::ALL.map(Writer::stock);
    let has_zombie = |node: usize| transition.before.replicas[node].stored.stock == old;
    match (event, transition.action) {
        (Event::Done(writer), _) if is_broken => Some((
            Effect::harm(&writer.to_string(), "ゾンビが成功"),
            format!("B の {new} のあとで、ゾンビの {old} にも成功が返った"),
        )),
        (Event::Read(stock), _) if is_broken => Some((
            Effect::harm(READER, "古い値の読み取り"),
            format!("新しい書き込みが成功したあとで、古い {stock} が返った"),
        )),
        // ゾンビの値を持つレプリカから読んでも B の値が返ったなら、保護である。
        (Event::Read(stock), Action::Read(asked))
            if stock == new && asked.iter().any(has_zombie) =>
        {
            Some((
                Effect::protection(READER, &format!("新しい {new} を選ぶ")),
                format!("ゾンビの {old} が混ざっても、{READER} には {new} が返った"),
            ))
        }
        _ => None,
    }
}

/// 書き込みのトークンと遅延、拒否のわけ、読み取りの向きを、`step` に描き足す。
fn explain(cluster: &Cluster, step: &mut TimelineStep, transition: &Transition<Cluster>) {
    let (Action::Write(writer, _) | Action::Land(writer, _)) = transition.action else {
        // 書き込みと見間違えないように、値の流れる向きに描く。
        for mut arrow in std::mem::take(&mut step.arrows) {
            std::mem::swap(&mut arrow.from, &mut arrow.to);
            let is_repaired = step.changes.contains_key(&arrow.from);
            step.mark(&arrow.from, if is_repaired { "修復" } else { "応答" });
            step.arrows.push(arrow);
        }
        return;
    };
    let token = cluster.timestamp(Some(writer), 0).token;
    let has_token = cluster.stamp == Stamp::Token;
    if let Action::Write(..) = transition.action {
        if has_token {
            step.mark(&writer.to_string(), &format!("トークン {token}"));
        }
        if step.arrows.len() < REPLICAS {
            step.fault(&writer.to_string(), "遅延");
        }
    }
    for (name, replica) in NODES.into_iter().zip(transition.before.replicas) {
        let is_refused = |arrow: &&mut Arrow| arrow.to == name && arrow.verdict == Verdict::No;
        let Some(arrow) = step.arrows.iter_mut().find(is_refused) else { continue };
        let held = replica.stored.timestamp.token;
        arrow.label = if token < held {
            step.words += &format!("{name} は、より新しい値を持っている。");
            format!("{token} < {held} なので拒否")
        } else {
            "拒否".to_owned()
        };
    }
}
