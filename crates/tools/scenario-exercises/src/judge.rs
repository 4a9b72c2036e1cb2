//! 答えの筋書きを、誤ったプログラムと章のプログラムで実行する。

use std::collections::BTreeSet;

use chart::{Effect, Impact};
use track::engine::{
    Action, Delivery, Event, EventKind, Harm, Line, Properties, Property, Script, Setup, Trace,
};
use track::judge::STEPS;
use track_chart::{Timeline, draw, steps_of_first};

use crate::catalog::Exercise;
use crate::goal::{Evidence, lost_update};

/// 合否と、読者に見せる時系列と文。
#[derive(Debug)]
pub(crate) enum Verdict {
    Passed(String),
    Failed(String),
}

/// 答えを、同僚のプログラムで最後まで実行したもの。
struct Played {
    trace: Trace,
    /// 答えの行が起こした出来事の数
    written: usize,
    /// 行の番号と、章のプログラムでそれに当たる手
    counterparts: Vec<(usize, Action)>,
}

impl Exercise {
    /// 章のプログラムが、本に載せたとおりに動くか。読者が壊していれば、答えのよしあしは決められない。
    pub(crate) fn is_intact(&self) -> bool {
        matches!(self.judge(self.solution), Verdict::Passed(_))
            && STEPS[..self.step].iter().all(|step| step.check(&self.own).is_ok())
    }

    pub(crate) fn judge(&self, answer: &str) -> Verdict {
        let Played { trace, written, counterparts } = match self.play_wrong(answer) {
            Ok(played) => played,
            Err(report) => return Verdict::Failed(report),
        };
        let name = self.goal.name;
        let evidence = (self.goal.find)(&trace);
        // 比べる相手のない演習には、章のプログラムをそのまま動かすものがある。
        let heading = if self.is_mended { "同僚のプログラム\n" } else { "" };
        let report = format!("{heading}{}", self.report(&trace, &evidence, written));
        if evidence.event.is_none() {
            let why = evidence.sentence;
            return Verdict::Failed(format!(
                "{report}✗ 起こしたい{name}は、まだ起きていない。{why}"
            ));
        }
        if !self.is_mended {
            // 在庫も狂った実行だけを見ると、フェンシングが何を守ったのかが分からない。
            let weakness = if lost_update(&trace).event.is_some() { self.weakness } else { "" };
            return Verdict::Passed(format!("{report}{weakness}").trim_end().to_owned());
        }

        let (own, skipped) = self.play_own(&counterparts);
        let evidence = (self.goal.find)(&own);
        if evidence.event.is_none() {
            let why = evidence.sentence;
            let other = audit(&own).map(|harm| format!("\nただし別の事故で、{harm}"));
            let other = other.unwrap_or_default();
            return Verdict::Passed(format!(
                "{report}{skipped}この章のプログラムなら、{name}は起きない。{why}{other}"
            ));
        }
        Verdict::Failed(format!(
            "{report}\nこの章のプログラム\n{}{skipped}\
             ✗ この章のプログラムでも{name}が起きる。同僚のものだけを壊す筋書きを探す。\n{}",
            self.report(&own, &evidence, 0),
            self.weakness
        ))
    }

    /// 目標の害に印をつけた時系列と、ほかの害を別の事故として挙げる行。
    /// 合否を決めた手が画面の上へ流れないように、そのあとは省く。
    fn report(&self, trace: &Trace, evidence: &Evidence, written: usize) -> String {
        let goal = &self.goal;
        let view = goal.view.showing_faults(trace);
        let mut timeline = draw(trace, view);
        let mut told = timeline.len();
        let harmful_step = evidence.event.map(|index| steps_of_first(index + 1, trace, view));
        if let Some(number) = harmful_step {
            let effects = &mut timeline.steps[number].effects;
            if effects.iter().all(|it| it.label != goal.label) {
                effects.push(Effect::harm(goal.lane, goal.label));
            }
            let harm = audit(trace);
            // 省く手の害は、最後の数が合わないわけになるときだけ挙げる。
            if harm.is_none() {
                told = number;
            }
            let books =
                harm.map_or("在庫も出荷も注文と合った。".into(), |it| it.to_string());
            timeline.outcome = format!("{}\n最後まで進めると、{books}", evidence.sentence);
        } else if audit(trace).is_none() {
            // 何も壊れなかったことは、続く ✗ の行が、わけとともに述べる。
            timeline.outcome.clear();
        }

        let effects = timeline.steps[..=told].iter().flat_map(|step| &step.effects);
        let harms = effects.filter(|it| it.impact == Impact::Harm && it.label != goal.label);
        let others = BTreeSet::from_iter(harms.map(|it| it.label.as_str()));
        let last = harmful_step
            .unwrap_or_else(|| last_of_interest(&timeline, steps_of_first(written, trace, view)));
        let mut text = timeline.text_until(last);
        if !others.is_empty() {
            let others = Vec::from_iter(others).join("」と「");
            text += &format!("途中で起きる「{others}」は別の事故で、合否には数えない。\n");
        }
        text
    }

    /// エラーは、起こせない手までの時系列と、その行を指す文である。
    fn play_wrong(&self, answer: &str) -> Result<Played, String> {
        let mut script = Script::new(&self.wrong, Setup::STORY.ttl);
        if self.names_each_process {
            script.name_each_process();
        }
        let mut counterparts = Vec::new();
        for line in Line::all(answer) {
            let action = self.play_line(&mut script, line).map_err(|reason| {
                format!("ここまでの時系列\n{}✗ {}", self.so_far(&script), line.blame(&reason))
            })?;
            counterparts.push((line.number, self.counterpart(action, &script)));
        }
        let written = script.run().events().len();
        script.finish();
        Ok(Played { trace: script.trace(""), written, counterparts })
    }

    fn play_line(&self, script: &mut Script, line: Line) -> Result<Action, String> {
        let action = line.action()?;
        if !(self.allows)(action) {
            return Err("この演習では使えない手である。書ける手は、ファイルの先頭にある。".into());
        }
        script.play(action).map_err(|reason| reason.to_string())?;
        Ok(action)
    }

    fn so_far(&self, script: &Script) -> String {
        let trace = script.trace("");
        let mut timeline = draw(&trace, self.goal.view.showing_faults(&trace));
        timeline.outcome.clear();
        timeline.text_until(timeline.len())
    }

    /// `script` でいま実行した `action` に当たる、章のプログラムの手。
    /// 章のワーカーにない呼び出しを待つと注文を終えてしまうので、その次の呼び出しの直前で止める。
    fn counterpart(&self, action: Action, script: &Script) -> Action {
        let Some([previous, extra, next]) = self.extra_call else { return action };
        let (client, made) = match action {
            Action::Before(client, call) if call == extra => (client, 0),
            Action::Call(client, call, _) if call == extra => (client, 1),
            _ => return action,
        };
        let events = script.run().events().iter().rev().filter(|it| it.client == client);
        let since_start = events.take_while(|it| it.what != EventKind::Started);
        let exchanges = since_start.filter_map(Event::exchange);
        match exchanges.filter(|it| it.delivery != Delivery::Landed).nth(made) {
            Some(before) if previous.names(before.call) => Action::Before(client, next),
            _ => action,
        }
    }

    /// 筋書きは誤ったプログラムに合わせてあるので、こちらで起こせない手は飛ばし、そう述べる行も返す。
    fn play_own(&self, actions: &[(usize, Action)]) -> (Trace, String) {
        let mut script = Script::new(&self.own, Setup::STORY.ttl);
        let mut skipped = Vec::new();
        for (number, action) in actions {
            if script.play(*action).is_err() {
                skipped.push(number.to_string());
            }
        }
        script.finish();
        if skipped.is_empty() {
            return (script.trace(""), String::new());
        }
        let lines = skipped.join("、");
        (
            script.trace(""),
            format!("{lines} 行目は、この章のプログラムでは起こせないので飛ばした。\n"),
        )
    }
}

/// 最後の在庫と出荷の誤りか、終わらなかった注文。
fn audit(trace: &Trace) -> Option<Harm> {
    trace.harm(Properties::of(&[Property::Books, Property::Progress])).map(|(_, harm)| harm)
}

/// 最後の印と、読者の書いた `written` 手のうち、あとのほう。印がなければ、最後の手である。
fn last_of_interest(timeline: &Timeline, written: usize) -> usize {
    let last_mark = timeline.steps.iter().rposition(|step| !step.effects.is_empty());
    last_mark.map_or(timeline.len(), |last| last.max(written))
}
