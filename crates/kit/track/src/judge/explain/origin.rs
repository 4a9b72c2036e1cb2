//! サーバーの誤った応答が、どのステップの仕様を破ったのかを求める。

use crate::api::io::Call;
use crate::api::protocol::{Request, Role};
use crate::engine::{Event, EventKind, Trace};
use crate::judge::spec::rule::Rule;
use crate::judge::step::Step;
use crate::judge::verdict::{Verdict, server_flaw};

impl Verdict {
    /// 矢印の応答が、ステップ 1 から並ぶ `earlier` のどれかでも誤りなら、そのステップを文に添える。
    #[must_use]
    pub fn citing(mut self, earlier: &[Step]) -> Verdict {
        if self.blames_server
            && let Some((index, sentence)) = &mut self.flaw
            && let Some(position) = earlier.iter().position(|it| forbids(it, &self.trace, *index))
        {
            let chapter = earlier[position].chapter;
            *sentence +=
                &format!("これは、ステップ {}(第 {chapter} 章)の仕様である。", position + 1);
        }
        self
    }
}

/// `step` の仕様だけで、`index` の応答が誤りだと言えるか。
fn forbids(step: &Step, trace: &Trace, index: usize) -> bool {
    let Some((role, _)) = requirement(trace, &trace.events[index]) else { return false };
    let events = &trace.events[..=index];
    // 再起動の前の状態を失ったのなら、何で書いたものでも、破ったのは永続化の規則である。
    let boot =
        events.iter().rposition(|it| matches!(it.what, EventKind::Restarted(r) if r.role == role));
    let required = events[boot.unwrap_or(0)..].iter().filter_map(|event| requirement(trace, event));
    let mut rules = required.filter(|(it, _)| *it == role).filter_map(|(_, rule)| rule);
    step.servers.contains(&role)
        && rules.all(|rule| step.rules.contains(&rule))
        && server_flaw(trace, step.rules).is_some_and(|flaw| flaw.blame.0 == index)
}

/// `event` に関わるサーバーと、それを扱うのに要る規則。
fn requirement(trace: &Trace, event: &Event) -> Option<(Role, Option<Rule>)> {
    if let EventKind::Restarted(restart) = event.what {
        return Some((restart.role, Some(Rule::Durability)));
    }
    let Call::Ask(request) = event.exchange()?.call else { return None };
    let rule = match request {
        Request::Renew { .. } => Some(Rule::Lease),
        Request::Register { .. } => Some(Rule::Register),
        Request::Apply { .. } => Some(Rule::Apply),
        _ => (event.at >= trace.setup.ttl).then_some(Rule::Lease),
    };
    Some((request.role(), rule))
}
