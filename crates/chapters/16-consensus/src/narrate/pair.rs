//! プライマリとレプリカの図。

use chart::{Pen, State as Look, Stop, Timeline};
use model_check::{Narrate, NotEnabled, Transition};
use model_types::{Event, node_name, rival_lanes};

use super::{Notes, draw_steps, fault, mark, show_clients, tick, with_nodes};
use crate::pair::{Action, Fault, PRIMARY, Pair, REPLICA, State};

impl Narrate for Pair {
    fn key(&self, action: Action) -> String {
        match action {
            Action::Acquire(client, server) => format!("acquire-{client}-{}", node_name(server)),
            Action::Replicate => "replicate".to_owned(),
            Action::Fail => "fail".to_owned(),
            Action::Promote => "promote".to_owned(),
            Action::Tick => "tick".to_owned(),
        }
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        // ノードは、プライマリとレプリカの 2 台である。
        let lanes = with_nodes(rival_lanes(), 2);
        draw_steps(self, Pen::new(title, lanes), actions, Pair::tell, Pair::show)
    }
}

impl Pair {
    /// 時刻が進むだけの手も省かない図。省くと、待機の終わりが次の手まで図に出ない。
    ///
    /// # Errors
    /// 選べない手があるとき。
    pub fn draw_every_second(&self, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let tell = |pair: &Pair, pen: &mut Pen, step: &Transition<Pair>, notes: &mut Notes| {
            if step.action == Action::Tick {
                pen.say(&format!("{} 秒になった。", step.after.now()));
            }
            pair.tell(pen, step, notes);
        };
        let pen = Pen::new("", with_nodes(rival_lanes(), 2));
        draw_steps(self, pen, actions, tell, Pair::show)
    }

    /// 1 つの手と、起きた害を書く。
    fn tell(&self, pen: &mut Pen, step: &Transition<Pair>, notes: &mut Notes) {
        match (step.action, self.fault) {
            (Action::Acquire(client, server), _) => {
                let who = client.to_string();
                // モデルは、取得が成功したときだけ出来事を返す。
                // 拒否される取得は状態を変えないので、最短の反例にも、読者の選ぶ手にも現れない。
                let event = step.events.first().and_then(|it| it.event);
                let Some(Event::Acquired { token, .. }) = event else { return };
                let words = format!("が {} から取得した。トークンは {token}。", node_name(server));
                mark(pen, &who, "取得", &words);
                pen.mark(&who, &format!("トークン {token}"), "");
                pen.arrow([&who, &node_name(server)], true, "");
                pen.fact("トークン", &token.to_string());
            }
            (Action::Replicate, _) => {
                mark(pen, &node_name(REPLICA), "反映", "がプライマリに追いついた。")
            }
            (Action::Fail, Fault::Crash(server)) => fault(pen, server, "落ちる", "が落ちた。"),
            (Action::Fail, Fault::Partition) => {
                fault(pen, PRIMARY, "N2 と分断", "と N2 の間の通信が切れた。");
                // 文は上で書いたので、レプリカには印だけを置く。
            }
            (Action::Promote, _) => {
                let label = match step.before.servers.map(|it| it.holder(step.before.now())) {
                    [Some(holder), None] => format!("{holder} を知らずに昇格"),
                    _ => "昇格".to_owned(),
                };
                fault(pen, REPLICA, &label, "がプライマリになった。");
            }
            (Action::Tick, _) => tick(pen, notes, step.before.valid(), step.after.valid()),
        }
        notes.assess_grants(pen, &step.events, step.before.valid());
    }

    /// クライアントと 2 台のレーンに、`state` を書く。
    fn show(&self, pen: &mut Pen, state: &State) {
        show_clients(pen, state.valid());
        // 昇格したのに貸さないレプリカは、前のリースが切れるのを待っている。
        let is_waiting = state.promoted_at.is_some() && !self.lends(state, REPLICA);
        for (id, server) in state.servers.iter().enumerate() {
            let holder = server.holder(state.now()).map(|it| it.to_string());
            let look = if self.is_down(state, id) {
                Look::default().stopped(Some(Stop::Dead))
            } else if id == REPLICA && is_waiting {
                Look::hollow("待機")
            } else if let Some(who) = holder {
                Look::solid(&who).by(&who)
            } else {
                Look::default()
            };
            pen.set_state(&node_name(id), look);
        }
    }
}
