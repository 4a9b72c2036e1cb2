//! Raft の 3 ノードの時系列。

use chart::{Effect, Lane, LaneKind, Pen, State as Look, Timeline};
use model_check::{Narrate, NotEnabled, Transition};
use model_types::{Client, Event, node_name, rival_lanes};

use super::{
    Harm, Notes, describe, draw_steps, fault, mark, node_label, show_clients, show_node, tick,
    with_nodes,
};
use crate::cluster::{Action, Cluster, Delivery, NODES, State};
use crate::log::{Command, Entry};
use crate::node::{Body, Message, Node};

impl Narrate for Cluster {
    fn key(&self, action: Action) -> String {
        match action {
            Action::Ask(client, node, command) => {
                format!("ask-{client}-{}-{}", node_name(node), command_key(command))
            }
            Action::Note(node, command) => {
                format!("append-{}-{}", node_name(node), command_key(command))
            }
            Action::Campaign(node) => format!("campaign-{}", node_name(node)),
            Action::Send(from, to, after, delivery) => {
                format!(
                    "send-{}-{}-{after}-{}",
                    node_name(from),
                    node_name(to),
                    delivery_key(delivery)
                )
            }
            Action::Arrive(delivery) => format!("arrive-{}", delivery_key(delivery)),
            Action::Restart(node) => format!("restart-{}", node_name(node)),
            Action::Tick => "tick".to_owned(),
        }
    }

    fn possible(&self, state: &State) -> Vec<Action> {
        self.written_actions(state)
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let lanes = with_nodes(rival_lanes(), NODES.len());
        draw_steps(self, Pen::new(title, lanes), actions, Cluster::tell, Cluster::show)
    }
}

/// リースを誰がいつ数えているかだけを描く図。
impl Cluster {
    /// `leaders` は、`actions` の間にリーダーになるノードである。
    ///
    /// # Errors
    /// 選べない手があるとき。
    pub fn draw_leases(
        &self,
        title: &str,
        leaders: [usize; 2],
        actions: &[Action],
    ) -> Result<Timeline, NotEnabled> {
        let mut lanes = rival_lanes();
        lanes.extend(leaders.map(|id| Lane::new(&node_name(id), LaneKind::Node)));
        draw_steps(self, Pen::new(title, lanes), actions, Cluster::tell_lease, Cluster::show_leases)
    }

    /// ノードのレーンを、リースを数えている間だけ、持ち主の色で塗る。
    fn show_leases(&self, pen: &mut Pen, state: &State) {
        show_clients(pen, state.valid());
        for (id, node) in state.nodes.iter().enumerate() {
            // レーンがあるのは、リーダーになるノードだけである。自分に投票したかで見分ける。
            if node.voted_for() != Some(id) {
                continue;
            }
            let look = match node.log().holder() {
                Some(holder) if node.remaining() > 0 => {
                    Look::solid("").by(&holder.client.to_string())
                }
                _ => Look::default(),
            };
            pen.set_state(&node_name(id), look);
        }
    }

    /// リースに関わることだけを語る。立候補と、ノードの間の矢印は省く。
    fn tell_lease(&self, pen: &mut Pen, step: &Transition<Cluster>, notes: &mut Notes) {
        // ノードが数えているリースの、この手の前と後の残り時間。
        let remaining = |id: usize| [&step.before, &step.after].map(|it| it.nodes[id].remaining());
        match step.action {
            Action::Campaign(_) => {}
            Action::Send(from, ..) => {
                tell_consequences(pen, step);
                // 残り時間が 0 からリース期間に変わったなら、当選して数え直している。
                if remaining(from) == [0, self.rules.lease] {
                    let name = node_name(from);
                    mark(pen, &name, "数え直し", "は、リースを最初から数え直す。");
                    notes.cause = Some(format!("{name} は当選してからリースを数え直し"));
                }
                notes.assess_grants(pen, &step.events, step.before.valid());
            }
            // この図でリーダーが自分から追加するのは、リースの破棄だけである。
            Action::Note(id, _) if is_added(step, id) => {
                mark(pen, &node_name(id), "破棄", "が、リースの破棄をログに追加した。");
            }
            Action::Tick => {
                self.tell(pen, step, notes);
                // この 1 秒で、残り時間が尽きたノード。
                for id in NODES.into_iter().filter(|id| remaining(*id) == [1, 0]) {
                    mark(pen, &node_name(id), "失効", "が、リースを数え終えた。");
                }
            }
            _ => self.tell(pen, step, notes),
        }
        // 数え始めたノードに、その期限を添える。
        for id in NODES {
            if let [0, left @ (1..)] = remaining(id) {
                pen.mark(&node_name(id), &format!("期限 {}", notes.now + left), "");
            }
        }
    }
}

/// 3 ノードのタームとログを描く図。
impl Cluster {
    /// 1 つの手と、その結果と、起きた害を書く。
    fn tell(&self, pen: &mut Pen, step: &Transition<Cluster>, notes: &mut Notes) {
        self.tell_action(pen, step, notes);
        // 遅れたメッセージの矢印は、届いた手で、この手から引く。
        if step.before.late != step.after.late {
            notes.sent = pen.number();
        }
        tell_consequences(pen, step);
        self.assess_nodes(pen, step, notes);
        notes.assess_grants(pen, &step.events, step.before.valid());
    }

    /// 手そのものを、文と印と矢印にする。
    fn tell_action(&self, pen: &mut Pen, step: &Transition<Cluster>, notes: &mut Notes) {
        let Transition { before, after, .. } = step;
        match step.action {
            Action::Ask(client, node, command) => {
                if command == Command::Grant(client) {
                    notes.waiting.add(client);
                }
                self.tell_request(pen, step, client, node, command);
            }
            Action::Note(node, command) => {
                let (label, verb) = if is_added(step, node) {
                    ("追加", "ログに追加")
                } else {
                    ("拒否", "拒否")
                };
                mark(
                    pen,
                    &node_name(node),
                    label,
                    &format!("が、{}を{verb}した。", describe(command)),
                );
            }
            Action::Campaign(node) => {
                let words = format!("がターム {} で立候補した。", after.nodes[node].term());
                mark(pen, &node_name(node), "立候補", &words);
            }
            Action::Send(from, to, previous_index, delivery) => {
                // 再生できた手なので、送るリクエストは必ずある。
                let Some(request) = before.nodes[from].request(to, previous_index) else { return };
                let (label, what) = message_words(&request);
                let words = format!("が {} に{what}を送った。", node_name(to));
                mark(pen, &node_name(from), label, &words);
                self.tell_delivery(pen, step, &request, delivery, notes);
            }
            Action::Arrive(delivery) => {
                // この手を選べるのは、遅れているメッセージがあるときだけである。
                let Some(late) = &before.late else { return };
                let (_, what) = message_words(late);
                pen.say(&format!("遅れていた、ターム {} の{what}が届いた。", late.term));
                self.tell_delivery(pen, step, late, delivery, notes);
            }
            Action::Restart(node) => fault(
                pen,
                node,
                restart_words(&before.nodes[node], &after.nodes[node]),
                "が再起動した。",
            ),
            Action::Tick => tick(pen, notes, before.valid(), after.valid()),
        }
    }

    /// `client` が `node` に `command` をリクエストした手。
    fn tell_request(
        &self,
        pen: &mut Pen,
        step: &Transition<Cluster>,
        client: Client,
        node: usize,
        command: Command,
    ) {
        let who = client.to_string();
        let to = node_name(node);
        let is_added = is_added(step, node);
        let term = step.after.nodes[node].term();
        let result = if is_added {
            format!("ターム {term} のエントリとしてログに追加した")
        } else {
            "拒否した".to_owned()
        };
        pen.mark(&who, "送信", &format!("{to} が、{}を{result}。", describe(command)));

        // リースを数え終えたコピーが受理するなら、拒否のわけはリースである。
        let mut later = step.before.nodes[node].clone();
        later.tick(later.remaining());
        let is_held = !is_added && later.propose(&self.rules, command);
        pen.arrow([&who, &to], is_added, if is_held { "貸与中" } else { "" });
    }

    /// Raft の 2 つの不変条件。
    /// 1 つのタームのリーダーは 1 台までで、コミット済みのエントリはログから消えない。
    fn assess_nodes(&self, pen: &mut Pen, step: &Transition<Cluster>, notes: &mut Notes) {
        for id in NODES {
            if has_rival(step, id) {
                notes.harm(pen, Harm::TwoLeaders, &node_name(id), None);
            }
            if erased(step, id, &notes.committed).is_some() {
                notes.harm(pen, Harm::ErasedCommit, &node_name(id), Some(notes.changed[id]));
            }
            // 消失の印は、この手より前の変化を指す。だから、`changed` は印のあとで更新する。
            if node_label(&step.before.nodes[id]) != node_label(&step.after.nodes[id]) {
                notes.changed[id] = pen.number();
            }
        }
        // あとの手で消えたと分かるように、一度でもコミットされたエントリは覚えておく。
        notes.committed.extend(self.committed(&step.after));
    }

    /// どれかのリーダーがコミット済みとみなしている、インデックスとエントリ。
    pub(super) fn committed(&self, state: &State) -> Vec<(usize, Entry)> {
        let mut all = Vec::new();
        for node in state.nodes() {
            let entries = node.log().entries.iter().copied().take(node.committed(&self.rules));
            all.extend((1..).zip(entries));
        }
        all
    }

    /// クライアントと 3 ノードのレーンに、`state` を書く。
    fn show(&self, pen: &mut Pen, state: &State) {
        show_clients(pen, state.valid());
        for id in NODES {
            show_node(pen, id, &state.nodes[id]);
        }
    }

    /// `message` の矢印と、宛先の応答を書く。
    fn tell_delivery(
        &self,
        pen: &mut Pen,
        step: &Transition<Cluster>,
        message: &Message,
        delivery: Delivery,
        notes: &Notes,
    ) {
        // まだ届かないメッセージの矢印は、`Arrive` の手で引く。
        if delivery == Delivery::Late {
            return pen.fault(&node_name(message.from), "遅延", "これは途中で遅れる。");
        }
        let from = node_name(message.from);
        let to = node_name(message.to);
        // 応答は状態に残らないので、宛先のコピーに同じメッセージを渡して求める。
        let reply = step.before.nodes[message.to].clone().receive(&self.rules, message);
        // `message` が遅れた応答なら、それへの応答はない。矢印は、`message` が拒否かどうかを表す。
        let is_accepted = reply.as_ref().unwrap_or(message).body != Body::Refused;
        match step.action {
            Action::Arrive(_) => pen.arrow_since(notes.sent, [&from, &to], is_accepted, "遅れ"),
            _ => pen.arrow([&from, &to], is_accepted, ""),
        }

        // 宛先がどう答えたかと、その応答の行方を語る。
        match reply {
            Some(_) if is_accepted => pen.say(&format!("{to} は受理した。")),
            Some(_) => {
                pen.say(&format!("{to} は拒否した。"));
                assess_refusal(pen, &step.before, message, notes);
            }
            None => {}
        }
        match delivery {
            Delivery::ReplyLost => pen.fault(&to, "応答の消失", "その応答は失われる。"),
            Delivery::ReplyLate => pen.fault(&to, "応答の遅れ", "その応答は途中で遅れる。"),
            Delivery::Answered | Delivery::Late => {}
        }
    }
}

/// 拒否された `request` の送り手が、宛先の持つコミット済みのエントリを欠いていたなら、保護である。
fn assess_refusal(pen: &mut Pen, before: &State, request: &Message, notes: &Notes) {
    let [from, to] = [request.from, request.to].map(|id| &before.nodes[id]);
    if notes.committed.iter().any(|it| stores(to, it) && !stores(from, it)) {
        pen.effect(Effect::protection(&node_name(request.to), "コミットを保護"));
    }
}

/// `node` が、この手の操作をログに追加したか。拒否したノードは、状態が変わらない。
pub(super) fn is_added(step: &Transition<Cluster>, node: usize) -> bool {
    step.before.nodes[node] != step.after.nodes[node]
}

/// この手で当選した `id` と同じタームに、別のリーダーがいるか。
pub(super) fn has_rival(step: &Transition<Cluster>, id: usize) -> bool {
    let node = &step.after.nodes[id];
    let leaders = step.after.nodes.iter().filter(|it| it.is_leader() && it.term() == node.term());
    node.is_leader() && !step.before.nodes[id].is_leader() && leaders.count() > 1
}

/// `committed` のうち、この手で `id` のログから消えたエントリ。
pub(super) fn erased(
    step: &Transition<Cluster>,
    id: usize,
    committed: &[(usize, Entry)],
) -> Option<Entry> {
    let before = &step.before.nodes[id];
    let after = &step.after.nodes[id];
    committed.iter().find(|it| stores(before, it) && !stores(after, it)).map(|(_, entry)| *entry)
}

/// `node` のログが、インデックス `position`(1 から)に `entry` を持つか。
fn stores(node: &Node, (position, entry): &(usize, Entry)) -> bool {
    node.log().entries.get(position - 1) == Some(entry)
}

/// 印の言葉と、文の中の言葉。英字の前後には、和文との間の空白を含める。
fn message_words(message: &Message) -> (&'static str, &'static str) {
    match &message.body {
        Body::RequestVote(_) => ("選挙", " RequestVote "),
        Body::AppendEntries(_, rest) if rest.entries.is_empty() => ("追記", "空の AppendEntries "),
        Body::AppendEntries(..) => ("追記", " AppendEntries "),
        Body::Voted | Body::Stored(_) | Body::Refused => ("応答", "応答"),
    }
}

/// この手の結果として起きた、当選、退任、クライアントへの応答を書く。
fn tell_consequences(
    pen: &mut Pen,
    Transition { before, after, events, .. }: &Transition<Cluster>,
) {
    for id in NODES {
        match (before.nodes[id].is_leader(), after.nodes[id].is_leader()) {
            (false, true) => mark(pen, &node_name(id), "当選", "がリーダーになった。"),
            (true, false) => pen.say(&format!("{} はフォロワーに戻った。", node_name(id))),
            _ => {}
        }
    }
    for fact in events {
        let Some(Event::Acquired { client, token }) = fact.event else { continue };
        let words = format!("は、成功の応答とトークン {token} を受け取った。");
        mark(pen, &client.to_string(), "取得", &words);
        pen.fact("トークン", &token.to_string());
    }
}

/// 手の名前の中で、操作を表す言葉。
fn command_key(command: Command) -> &'static str {
    match command {
        Command::Grant(_) => "grant",
        Command::Release(_) => "release",
        Command::Noop => "noop",
    }
}

/// 手の名前の中で、届き方を表す言葉。
fn delivery_key(delivery: Delivery) -> &'static str {
    match delivery {
        Delivery::Answered => "answered",
        Delivery::ReplyLost => "reply_lost",
        Delivery::ReplyLate => "reply_late",
        Delivery::Late => "late",
    }
}

/// 再起動で、ノードが何を失ったか。
fn restart_words(before: &Node, after: &Node) -> &'static str {
    if before.log() != after.log() {
        return "再起動でログを失う";
    }
    if before.voted_for() != after.voted_for() {
        return "再起動で投票を忘れる";
    }
    if before.is_leader() { "リーダーが落ちる" } else { "再起動" }
}
