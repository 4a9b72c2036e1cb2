//! 手の列を、時系列の図にする。

use chart::{Effect, Lane, LaneKind, Pen, State as Look, TimeUnit, Timeline};
use model_check::{Narrate, NotEnabled, Transition};
use model_types::Client::{self, A, B};
use model_types::{HarmKind, belief_bar, holder_bar, rival_lanes, show_believers};

use crate::model::{Action, Design, Event, Orders, Shop, State, Write};

const LOCK: &str = "ロック";
const STOCK: &str = "在庫";
/// 注文の個数。送られる順。図にできる注文は、この 3 件までである。
const QUANTITIES: [u64; 3] = [3, 5, 4];

/// 100 個から `orders` を引いた在庫。
fn stock(orders: Orders) -> u64 {
    let taken = (0..QUANTITIES.len()).filter(|nth| orders & (1 << nth) != 0);
    100 - taken.map(|nth| QUANTITIES[nth]).sum::<u64>()
}

/// 手の短い言い方。
pub(crate) fn words(action: Action) -> String {
    match action {
        Action::Acquire(client) => format!("{client} 取得"),
        Action::Read(client) => format!("{client} 読取"),
        Action::Send(client) => format!("{client} 送信"),
        Action::Release(client) => format!("{client} 解放"),
        Action::Expire => "失効".to_owned(),
        Action::Deliver(nth) => format!("書き込み {} の到着", nth + 1),
    }
}

impl Narrate for Shop {
    fn key(&self, action: Action) -> String {
        match action {
            Action::Acquire(client) => format!("acquire-{client}"),
            Action::Read(client) => format!("read-{client}"),
            Action::Send(client) => format!("send-{client}"),
            Action::Release(client) => format!("release-{client}"),
            Action::Expire => "expire".to_owned(),
            Action::Deliver(nth) => format!("deliver-{nth}"),
        }
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let mut lanes = rival_lanes();
        lanes.extend([Lane::new(LOCK, LaneKind::Service), Lane::new(STOCK, LaneKind::Store)]);
        // B の出てこない反例では、B のレーンを描かない。
        if !actions.contains(&Action::Acquire(B)) {
            lanes.retain(|lane| lane.name != "B");
        }
        let mut narrator = Narrator {
            pen: Pen::new(title, lanes),
            design: self.design,
            sent_at: Vec::new(),
            latest: 0,
            overtaken: Vec::new(),
            written_at: 0,
            accepted: 0,
            newest: 0,
            outcome: String::new(),
        };
        narrator.show(&State::default());
        for transition in self.replay(actions)? {
            narrator.tell(&transition);
            narrator.show(&transition.after);
            // 書き込みに害があれば、`assess` の文を結末にする。
            if transition.after.is_double() && narrator.outcome.is_empty() {
                narrator.outcome = "A と B が、同時に持っているつもりになった".to_owned();
            }
        }
        // このモデルに時計はないので、時間の単位もない。
        let mut timeline = narrator.pen.finish();
        for (sent, by) in narrator.overtaken {
            timeline.steps[sent].fault(&by, "あとの書込より遅れる");
        }
        Ok(Timeline { unit: TimeUnit::Untimed, outcome: narrator.outcome, ..timeline })
    }
}

/// 書きかけの図と、あとの手から指す手の番号。
struct Narrator {
    pen: Pen,
    design: Design,
    /// それぞれの書き込みを送った手
    sent_at: Vec<usize>,
    /// 届いたうちで、いちばんあとに送った書き込み
    latest: usize,
    /// 追い越された書き込みの、送った手と送り手
    overtaken: Vec<(usize, String)>,
    /// いまの在庫を書いた手
    written_at: usize,
    /// 受理された書き込みが引いた注文
    accepted: Orders,
    /// 受理された書き込みの、いちばん大きいトークン
    newest: u8,
    /// 結末の文
    outcome: String,
}

impl Narrator {
    /// 1 手の印と文を書く。
    fn tell(&mut self, Transition { action, after, events, .. }: &Transition<Shop>) {
        match *action {
            Action::Acquire(client) => {
                let token = after.issued;
                let sentence = format!("ロックを取得した。トークンは {token}。");
                self.mark(client, "取得", &sentence);
                self.pen.mark(&client.to_string(), &format!("トークン {token}"), "");
            }
            Action::Read(client) => {
                let value = stock(after.stock);
                let prefix =
                    if self.design.registers() { "トークンを登録して、" } else { "" };
                let sentence = format!("{prefix}在庫 {value} を読んだ。");
                self.mark(client, &format!("読取 {value}"), &sentence);
            }
            Action::Send(client) => self.send(client, after),
            Action::Release(client) => self.mark(client, "解放", "ロックを解放した。"),
            Action::Expire => {
                self.pen.mark(LOCK, "失効", "リースが失効した。持ち主は止まっていて、気づかない。");
            }
            Action::Deliver(nth) => self.deliver(nth, after, events),
        }
    }

    /// `client` のレーンに印を置き、`client` を主語にした文を書く。
    fn mark(&mut self, client: Client, label: &str, sentence: &str) {
        self.pen.mark(&client.to_string(), label, &format!("{client} が{sentence}"));
    }

    /// 書き込みの送信を書く。矢印は届いたときに引くので、手の番号を控えておく。
    fn send(&mut self, client: Client, state: &State) {
        // 書き込みは送った順に並ぶので、まだ手の番号を控えていない最初のものが、
        // この手の書き込みである。
        let write = state.network[self.sent_at.len()];
        let base = stock(write.base);
        let value = stock(write.value);
        let prefix =
            if self.design == Design::Watching { "期限内だと確かめて、" } else { "" };
        let sentence = format!("{prefix}書き込み({base} − {} = {value})を送った。", base - value);
        self.sent_at.push(self.pen.number());
        self.mark(client, &format!("送信 {value}"), &sentence);
    }

    /// `nth` 番目の書き込みの到着を書く。
    fn deliver(&mut self, nth: usize, state: &State, events: &[Event]) {
        let write = state.network[nth];
        let by = write.by.to_string();
        let token = write.token;
        let value = stock(write.value);
        // 到着の手で起きる出来事は、受理だけである。
        if nth < self.latest {
            self.overtaken.push((self.sent_at[nth], by.clone()));
        }
        self.latest = self.latest.max(nth);
        let is_accepted = !events.is_empty();
        let verdict = if is_accepted { "受理" } else { "拒否" };
        self.pen.arrow_since(self.sent_at[nth], [&by, STOCK], is_accepted, verdict);
        let sentence =
            format!("{by} の書き込み {value}(トークン {token})が届き、{verdict}された。");
        self.pen.say(&sentence);

        // 害がありうるのは、受理された書き込みだけである。
        if let [Event::Accepted(_, overwritten)] = *events {
            self.assess(write, overwritten, state.stock);
        }
    }

    /// 在庫を `overwritten` から `now` にした `write` に害があれば、印を置いて結末の文を替える。
    fn assess(&mut self, write: Write, overwritten: Orders, now: Orders) {
        let value = stock(now);
        // 正しい在庫は、受理した書き込みが引いた注文を、すべて引いたものである。
        self.accepted |= write.value;
        let right = stock(self.accepted);
        if right != value {
            // 前に消えた更新の分が、合わないままのこともある。
            let erases = (overwritten & !now != 0).then_some(self.written_at);
            self.pen.effect(Effect { erases, ..HarmKind::LostUpdate.on(STOCK) });
            let lost = value.abs_diff(right);
            self.outcome = format!(
                "在庫は {value} になった。正しくは {right} で、{lost} 個を引く更新が消えた"
            );
        } else if write.token < self.newest {
            self.pen.effect(Effect::harm(STOCK, "ゾンビの書き込み"));
            self.outcome =
                "在庫は正しいが、新しい持ち主のあとで、古い持ち主が書き込めた".to_owned();
        }
        // 上の判定は前の書き込みと比べるので、記録はそのあとで更新する。
        if now != overwritten {
            self.written_at = self.pen.number();
        }
        self.newest = self.newest.max(write.token);
    }

    /// すべてのレーンに `state` を書いて、手を終える。
    fn show(&mut self, state: &State) {
        let believes = |client: &Client| state.workers[*client as usize].token.is_some();
        show_believers(&mut self.pen, [A, B].into_iter().filter(believes).collect());
        for client in [A, B] {
            let look = belief_bar(believes(&client), state.holder == Some(client));
            self.pen.set_state(&client.to_string(), look);
        }
        self.pen.set_state(LOCK, holder_bar(state.holder));
        let value = stock(state.stock).to_string();
        self.pen.set_state(STOCK, Look::idle(&value));
        self.pen.fact("値", &value);
        // 時計がないので、どの手の時刻も 0 とする。
        self.pen.end(0);
    }
}
