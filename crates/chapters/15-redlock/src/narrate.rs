//! 手の名前と、手の列の図。図に書く成否は、どれもモデルを実行した結果から取る。

use chart::{
    Arrow, Lane, LaneKind, Mark, State as Look, Stop, TimeUnit, Timeline, TimelineStep, Verdict,
};
use model_check::{Model as _, Narrate, NotEnabled, Transition};
use model_types::{Client, DOUBLE_ACQUISITION, Nodes, belief_bar, node_name, rival_lanes};

use crate::cluster::{Action, CLIENTS, Cluster, Phase, State, Work};
use crate::harm::{self, STOCK};
use crate::row::Guard;

impl Narrate for Cluster {
    fn key(&self, action: Action) -> String {
        let list = |nodes: Nodes| if nodes.is_empty() { "none".into() } else { nodes.names("+") };
        match action {
            Action::Acquire(client, reached) => format!("acquire-{client}-{}", list(reached)),
            Action::Land(client, node) => format!("land-{client}-{}", node_name(node)),
            Action::Count(client, replied) => format!("count-{client}-{}", list(replied)),
            Action::Read(client) => format!("read-{client}"),
            Action::Write(client) => format!("write-{client}"),
            Action::Pause(client) => format!("pause-{client}"),
            Action::Resume(client) => format!("resume-{client}"),
            Action::Restart(node) => format!("restart-{}", node_name(node)),
            Action::Replace(node) => format!("replace-{}", node_name(node)),
            Action::Jump(node) => format!("jump-{}", node_name(node)),
            Action::Tick => "tick".to_owned(),
        }
    }

    fn possible(&self, state: &State) -> Vec<Action> {
        self.written_actions(state)
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let mut timeline = opening(self, title);
        let run = self.replay(actions)?;
        // 害か保護の印がつけば、結末はその手で書き換える。
        let end = run.last().map_or(self.start(), |it| it.after);
        timeline.outcome = harm::uneventful(&run).to_owned();

        // あとの手から指す、図の手の番号。A と B が `SET` を送った手と、最後の書き込みの手である。
        // どれも、起きるまでは手 0 を指しておく。
        let mut sent = [0; 2];
        let mut written = 0;
        let mut failures = String::new();
        for (at, &Transition { action, before, after, .. }) in run.iter().enumerate() {
            let number = timeline.steps.len();
            let mut step = TimelineStep::at(after.now(), "");
            // `assess` には 1 つ前の書き込みを渡すので、`written` を更新する前に呼ぶ。
            if let Some((effect, outcome)) =
                harm::assess(&run[..=at], written, end.row.stock.amount)
            {
                // あとの保護で、前の害を結末から消さない。
                if timeline.impact() <= Some(effect.impact) {
                    timeline.outcome = outcome;
                }
                step.effects.push(effect);
            }
            match action {
                Action::Acquire(client, _) => sent[client as usize] = number,
                Action::Write(_) => written = number,
                _ => {}
            }

            // `sent` を更新したあとで書く。すぐに届く `SET` の矢印は、この手から出るからである。
            let mut narrator = Narrator {
                cluster: self,
                actions,
                sent,
                number,
                before,
                after,
                step,
                failure: None,
            };
            narrator.tell(action);
            narrator.changes();
            failures.extend(narrator.failure);
            // 時刻が進んだだけの手は、図に載せない。
            if !narrator.step.words.is_empty() {
                timeline.steps.push(narrator.step);
            }
        }
        if timeline.impact().is_none() {
            timeline.outcome.insert_str(0, &failures);
        }
        Ok(timeline)
    }
}

/// レーンと手 0 だけの図。手 0 には、設定と初めの在庫を書く。
fn opening(cluster: &Cluster, title: &str) -> Timeline {
    let mut lanes = rival_lanes();
    lanes.extend(cluster.all().iter().map(|node| Lane::new(&node_name(node), LaneKind::Node)));
    if cluster.guard.is_some() {
        lanes.push(Lane::new(STOCK, LaneKind::Store));
    }

    let mut timeline = Timeline::new(title, TimeUnit::Seconds, lanes);
    timeline.steps[0].fact("TTL", cluster.rules.ttl.to_string());
    timeline.steps[0].fact("マージン", cluster.rules.margin.to_string());
    if let Some(look) = stock_look(cluster, &cluster.start()) {
        timeline.steps[0].change(STOCK, look);
    }
    timeline
}

/// 1 つの遷移を、図の 1 手(`step`)に書く。
struct Narrator<'a> {
    cluster: &'a Cluster,
    /// 実行のすべての手。`SET` があとで届くかを調べる
    actions: &'a [Action],
    /// A と B が `SET` を送った手の番号
    sent: [usize; 2],
    /// この手の、図での番号
    number: usize,
    before: State,
    after: State,
    step: TimelineStep,
    /// この手で取得が失敗したわけ。結末の文の前に置く
    failure: Option<String>,
}

impl Narrator<'_> {
    /// `action` の文、印、矢印を書く。
    fn tell(&mut self, action: Action) {
        match action {
            Action::Acquire(client, reached) => self.acquire(client, reached),
            Action::Land(client, node) => {
                self.step.words += &format!("遅れていた {client} の SET が届いた。");
                self.land(client, Nodes::only(node));
            }
            Action::Count(client, replied) => self.count(client, replied),
            Action::Read(client) | Action::Write(client)
                if self.before.phase(client) == Phase::Out =>
            {
                self.mark(client, "見送り", "は持ち主でないので、在庫に触れない。");
            }
            Action::Read(client) => self.read(client),
            Action::Write(client) => self.write(client),
            Action::Pause(client) => self.fault(client, "停止", "が止まった。"),
            Action::Resume(client) => self.mark(client, "再開", "が再開した。"),
            Action::Restart(node) => self.fail(node, "再起動", "が落ちて、再起動した。"),
            Action::Replace(node) => self.fail(node, "交換", "がディスクを失った。"),
            Action::Jump(node) => self.fail(node, "時計の飛び", "の時計が先へ飛んだ。"),
            Action::Tick => self.tick(),
        }
        // 手の短い言葉には、最初の印の言葉を使う。印がなければ空にする。
        self.step.action = self.step.marks.first().map(|it| it.label.clone()).unwrap_or_default();
    }

    /// `lane` に印をつけ、`lane` を主語とする文を足す。
    fn mark(&mut self, lane: impl ToString, label: &str, words: &str) {
        let lane = lane.to_string();
        self.step.mark(&lane, label);
        self.step.words += &format!("{lane} {words}");
    }

    /// `lane` に故障の印を置き、`lane` を主語にした文を足す。
    fn fault(&mut self, lane: impl ToString, label: &str, words: &str) {
        let lane = lane.to_string();
        self.step.fault(&lane, label);
        self.step.words += &format!("{lane} {words}");
    }

    /// `node` の故障。キーを失ったなら、誰のものかも示す。
    fn fail(&mut self, node: usize, fault: &str, words: &str) {
        let label = match [self.before, self.after].map(|it| it.nodes[node].holder()) {
            [Some(holder), None] => format!("{fault}で {holder} を忘れる"),
            _ => fault.to_owned(),
        };
        self.fault(node_name(node), &label, words);
    }

    /// `nodes` についての文を足す。ノードがなければ、何も足さない。
    fn about(&mut self, nodes: Nodes, words: &str) {
        if !nodes.is_empty() {
            self.step.words += &format!("{} {words}", nodes.names("、"));
        }
    }

    /// `SET` を送った手から `nodes` へ矢印を引き、その結果の文を足す。
    fn arrows(&mut self, client: Client, nodes: Nodes, verdict: Verdict, words: &str) {
        let sent = self.sent[client as usize];
        let arrow = |to| Arrow { from: client.to_string(), to, sent, verdict, label: "".into() };
        self.step.arrows.extend(nodes.iter().map(node_name).map(arrow));
        self.about(nodes, words);
    }

    /// `SET` の送信と、すぐに届いた `reached` での成否を書く。
    fn acquire(&mut self, client: Client, reached: Nodes) {
        self.mark(client, "SET", "が SET を送った。");
        self.land(client, reached);
        // あとで届く `SET` は、届いた手で描く。ここで描くのは、最後まで届かないものだけである。
        let missed = self.cluster.all().without(reached).iter();
        let lost = missed.filter(|it| !self.actions.contains(&Action::Land(client, *it))).collect();
        self.arrows(client, lost, Verdict::Lost, "には届かない。");
        // 拒否だけで過半数に届かないなら、不着は結果に関わらない。
        let refused = self.step.arrows.iter().filter(|it| it.verdict == Verdict::No).count();
        if !lost.is_empty() && refused <= self.cluster.rules.nodes / 2 {
            self.step.fault(&client.to_string(), &format!("{} 台に不着", lost.len()));
        }
        if !self.cluster.all().without(reached).without(lost).is_empty() {
            self.step.fault(&client.to_string(), "遅延");
        }
    }

    /// `nodes` に届いた `SET` の成否を書く。
    fn land(&mut self, client: Client, nodes: Nodes) {
        // 応答は状態に残らないことがあるので、ノードのコピーに同じ `SET` を渡して求める。
        let mut copies = self.before.nodes;
        let ttl = self.cluster.rules.ttl;
        let granted = nodes.iter().filter(|it| copies[*it].set(client, ttl)).collect();
        self.arrows(client, granted, Verdict::Yes, "で成功した。");
        self.arrows(client, nodes.without(granted), Verdict::No, "は拒否した。");
    }

    /// 応答を数えた結果と、残りの有効時間を書く。
    fn count(&mut self, client: Client, replied: Nodes) {
        // モデルがこの手を許すのは、応答を待っている間だけである。
        let Phase::Acquiring { began, granted } = self.before.phase(client) else { return };
        let now = self.after.now();
        let deadline = self.after.deadline(client);
        let replied = replied.iter().filter(|node| granted.has(*node)).count();
        let elapsed = now - began;
        let (verdict, words) = match deadline {
            Some(at) => (None, format!("{at} 秒の時点まで使える。")),
            None => (Some(Verdict::No), "ロックは使えない。".to_owned()),
        };
        self.step.words += &format!(
            "{client} が応答を数えた。\
             成功は {replied} ノードで、経過時間は {elapsed} 秒である。{words}"
        );

        let label = "取得".to_owned();
        self.step.marks.push(Mark { lane: client.to_string(), label, verdict, is_fault: false });
        let left = deadline.map_or(0, |at| at - now);
        self.explain(client, replied, elapsed, left);
        self.step.fact("経過", elapsed.to_string());
        self.step.fact("残り", left.to_string());
    }

    /// 取得の成否を分けた数を、印にする。
    /// 失敗のわけは、条件を変えて規則に問い直し、それで認められるなら、その条件である。
    fn explain(&mut self, client: Client, granted: usize, elapsed: u64, left: u64) {
        let rules = self.cluster.rules;
        let lane = client.to_string();
        if rules.validity(granted, 0).is_none() {
            if rules.validity(rules.nodes, 0).is_some() {
                self.step.mark(&lane, &format!("成功 {granted} 台"));
                self.failure = Some(format!("{client} は過半数に届かず、"));
            }
            return;
        }
        if elapsed > 0 {
            self.step.mark(&lane, &format!("経過 {elapsed} 秒"));
            self.step.mark(&lane, &format!("残り {left} 秒"));
        }
        if rules.validity(granted, elapsed).is_none() {
            self.failure = Some(format!("{client} は取得の途中で有効時間を使い切り、"));
        }
    }

    /// 在庫の読み取りを書く。乱数で守るときは、その登録も書く。
    fn read(&mut self, client: Client) {
        let amount = self.after.row.stock.amount;
        if self.cluster.guard != Some(Guard::Random) {
            if self.after.phase(client) == Phase::Out {
                return self.access(client, "読取", "が在庫を読む。", amount);
            }
            self.step.fact("値", amount.to_string());
            return self.mark(
                client,
                &format!("読取 {amount}"),
                &format!("が在庫の {amount} を読んだ。"),
            );
        }
        let random = self.cluster.mark(&self.before, client);
        self.step.fact("乱数", random.to_string());
        self.access(client, "登録", &format!("が乱数 {random} を登録して、在庫を読む。"), amount);
    }

    /// 在庫への書き込みを書く。
    fn write(&mut self, client: Client) {
        // モデルがこの手を許すのは、在庫を読んだあとだけである。
        let Phase::Holding { work: Work::Read(stock), .. } = self.before.phase(client) else {
            return;
        };
        let amount = stock.shipped(client).amount;
        self.access(
            client,
            &format!("書込 {amount}"),
            &format!("が在庫に {amount} を書く。"),
            amount,
        );
    }

    /// 在庫への矢印と、その成否を書く。`amount` は、読んだ値か、書こうとした値である。
    fn access(&mut self, client: Client, label: &str, words: &str, amount: u64) {
        // 拒否されたクライアントは、その手で `Out` になる。
        let (verdict, result) = match self.after.phase(client) {
            Phase::Out => (Verdict::No, "拒否"),
            _ => (Verdict::Yes, "受理"),
        };
        let stock = self.after.row.stock.amount;
        self.mark(client, label, &format!("{words}{result}され、在庫は {stock} である。"));
        self.step.fact("値", amount.to_string());

        // 在庫へのリクエストは遅れないので、矢印はこの手から出て、この手で届く。
        let from = client.to_string();
        let to = STOCK.to_owned();
        let mut label = result.to_owned();
        if self.cluster.guard == Some(Guard::Random) {
            let random = self.cluster.mark(&self.before, client);
            self.step.mark(&from, &format!("乱数 {random}"));
            // 登録された乱数なら受理されるかを、行のコピーに問い直す。
            let mut row = self.before.row;
            let is_mismatch = random != row.mark && row.write(Guard::Random, row.mark, row.stock);
            if verdict == Verdict::No && is_mismatch {
                label = format!("{random} ≠ {} なので拒否", row.mark);
            }
        }
        self.step.arrows.push(Arrow { from, to, sent: self.number, verdict, label });
    }

    /// 時刻が進んで失効したキーと、期限に気づいたクライアントを書く。
    fn tick(&mut self) {
        let before = self.before.nodes;
        let after = self.after.nodes;
        let nodes = self.cluster.all().iter();
        let expired: Nodes =
            nodes.filter(|it| before[*it].holder() != after[*it].holder()).collect();
        for node in expired.iter() {
            self.step.mark(&node_name(node), "失効");
        }
        self.about(expired, "のキーが失効した。");

        // 止まっているクライアントは期限に気づかないので、`deadline` が変わらない。
        for client in CLIENTS {
            if self.before.deadline(client) != self.after.deadline(client) {
                self.mark(client, "期限", "の有効時間が切れた。");
            }
        }
    }

    /// 様子の変わったレーンを書く。
    fn changes(&mut self) {
        let [before, after] = [&self.before, &self.after].map(|it| looks(self.cluster, it));
        for ((lane, old), (_, mut new)) in before.into_iter().zip(after) {
            if old == new {
                continue;
            }
            // 塗り方が変わるだけなら、同じ保持の続きとして描く。
            new.continues = old.bar.is_some() && new.bar.is_some() && new.label.is_empty();
            self.step.change(&lane, new);
        }
    }
}

/// すべてのレーンの様子。並びは `state` によらないので、手の前後を位置で突き合わせられる。
fn looks(cluster: &Cluster, state: &State) -> Vec<(String, Look)> {
    let is_double = CLIENTS.iter().all(|it| state.deadline(*it).is_some());
    // 二重取得の帯、クライアント、ノード、在庫の順に並べる。
    let mut all = vec![(
        DOUBLE_ACQUISITION.into(),
        if is_double { Look::solid("") } else { Look::default() },
    )];
    all.extend(CLIENTS.map(|client| (client.to_string(), belief(cluster, state, client))));
    for node in cluster.all().iter() {
        let holder = state.nodes[node].holder().map(|it| it.to_string());
        all.push((node_name(node), holder.map_or(Look::default(), |by| Look::solid(&by).by(&by))));
    }
    if let Some(look) = stock_look(cluster, state) {
        all.push((STOCK.to_owned(), look));
    }
    all
}

/// クライアントの様子。
/// 過半数のノードにキーが残っていれば塗り、持っているつもりでいるだけなら中抜きにする。
fn belief(cluster: &Cluster, state: &State, client: Client) -> Look {
    let keys = state.nodes.iter().filter(|node| node.holder() == Some(client)).count();
    let look = belief_bar(state.deadline(client).is_some(), keys > cluster.rules.nodes / 2);
    if state.clients[client as usize].is_paused { look.stopped(Some(Stop::Paused)) } else { look }
}

/// 在庫の行の様子。在庫を使わないモデルでは `None`。
fn stock_look(cluster: &Cluster, state: &State) -> Option<Look> {
    let amount = state.row.stock.amount;
    let mark = state.row.mark;
    let is_marked = cluster.guard? == Guard::Random && mark != 0;
    let note = if is_marked { format!("乱数 {mark}") } else { String::new() };
    Some(Look { note, ..Look::idle(&amount.to_string()) })
}
