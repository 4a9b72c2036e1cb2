//! 交代を知らないリーダーの図。帯は、A のリースを数えている期間である。

use chart::{Lane, LaneKind, Pen, State as Look, Timeline};
use model_check::{Model as _, Narrate, NotEnabled, Transition};
use model_types::{node_name, rival_lanes};

use super::{Notes, draw_steps, mark, show_clients, tick};
use crate::renewal::Action::{Acquire, Begin, Confirm, Elect, Finish, Tick};
use crate::renewal::Task::{Renewal, Revocation};
use crate::renewal::{Action, LEASE, NEW, Renewals, State};

/// ノードのレーンの名前。添字はノードの番号である。
const LANES: [&str; 2] = ["旧リーダー N1", "新リーダー N2"];

/// (主語, 印, 文)。時刻が進む手にはない。
fn words(step: &Transition<Renewals>) -> Option<(&'static str, &'static str, &'static str)> {
    let remaining = |node: usize| step.after.nodes[node].remaining;
    Some(match step.action {
        Elect if remaining(NEW) < LEASE => {
            (LANES[NEW], "当選", "が当選した。N1 はそれを知らない。")
        }
        Elect => (LANES[NEW], "当選", "が当選し、リースを数え直す。N1 はそれを知らない。"),
        Begin(node, Renewal) if remaining(node) < LEASE => {
            (LANES[node], "A が延長", "が A の延長を受け取った。")
        }
        Begin(node, Renewal) => (LANES[node], "A が延長", "が A の延長を受け取り、数え直す。"),
        Begin(node, Revocation) if remaining(node) > 0 => {
            (LANES[node], "破棄を開始", "が、期限の前に破棄を始めた。")
        }
        Begin(node, Revocation) => (LANES[node], "失効", "が、A のリースを数え終えた。"),
        Confirm(node) => (LANES[node], "過半数に確認", "が、まだリーダーだと過半数に確かめた。"),
        Finish(node, Renewal) => (LANES[node], "応答", "が、延長に成功したと A に答えた。"),
        Finish(node, Revocation) if is_early_revocation(step) => {
            (LANES[node], "古い期限で破棄", "の送った破棄が、A の期限の前にコミットされた。")
        }
        Finish(node, Revocation) => (LANES[node], "破棄", "の送った破棄がコミットされた。"),
        Acquire => ("B", "取得", "が取得した。"),
        Tick => return None,
    })
}

/// A の数える期限がまだ来ていないのに、そのリースを破棄した手か。
fn is_early_revocation(step: &Transition<Renewals>) -> bool {
    matches!(step.action, Finish(_, Revocation)) && step.after.remaining > 0
}

impl Narrate for Renewals {
    fn key(&self, action: Action) -> String {
        match action {
            Elect => "elect".to_owned(),
            Begin(node, Renewal) => format!("renew-{}", node_name(node)),
            Begin(node, Revocation) => format!("revoke-{}", node_name(node)),
            Confirm(node) => format!("confirm-{}", node_name(node)),
            // 1 つのノードが進める処理は一度に 1 つなので、種類を書かなくても名前は重ならない。
            Finish(node, _) => format!("finish-{}", node_name(node)),
            Acquire => "acquire".to_owned(),
            Tick => "tick".to_owned(),
        }
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let mut lanes = rival_lanes();
        for (name, short) in LANES.into_iter().zip(["旧リーダー", "新リーダー"]) {
            lanes.push(Lane::new(name, LaneKind::Service).short(short));
        }
        let mut pen = Pen::new(title, lanes);
        show_timers(&mut pen, &self.start(), 0);
        draw_steps(self, pen, actions, tell, |_, pen, state| show_clients(pen, state.valid()))
    }
}

/// 1 つの手と、起きた害を書く。
fn tell(_: &Renewals, pen: &mut Pen, step: &Transition<Renewals>, notes: &mut Notes) {
    match words(step) {
        Some((who, label, sentence)) => {
            // 新しいリーダーの棒の上には期限が並ぶので、言葉は 2 つ目の印にして下に書く。
            if who == LANES[NEW] {
                pen.mark(who, "", "");
            }
            mark(pen, who, label, sentence)
        }
        None => tick(pen, notes, step.before.valid(), step.after.valid()),
    }
    match step.action {
        Elect => pen.fault(LANES[1 - NEW], "交代に気づかない", ""),
        Finish(node, Renewal) => {
            pen.arrow([LANES[node], "A"], true, "");
            let until = notes.now + step.after.remaining;
            pen.mark("A", &format!("期限 {until}"), &format!("A の期限は {until} 秒になる。"));
        }
        // 古いリーダーの破棄は、新しいリーダーに転送される。
        Finish(node, Revocation) if node != step.after.leader => {
            pen.arrow([LANES[node], LANES[NEW]], true, "受理");
        }
        Acquire => pen.arrow(["B", LANES[step.after.leader]], true, ""),
        _ => {}
    }
    if let Finish(node, _) = step.action
        && is_early_revocation(step)
    {
        notes.cause = Some(format!("{} が A の延長を知らずに破棄し", LANES[node]));
    }
    show_timers(pen, &step.after, notes.now);
    notes.assess_grants(pen, &step.events, step.before.valid());
}

/// それぞれのノードが、時刻 `now` に数えている A の期限。
fn show_timers(pen: &mut Pen, state: &State, now: u64) {
    for (lane, node) in LANES.into_iter().zip(&state.nodes) {
        let counting = Look::solid(&format!("期限 {}", now + node.remaining)).by("A");
        pen.set_state(lane, if node.remaining > 0 { counting } else { Look::default() });
    }
}
