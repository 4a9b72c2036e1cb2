//! 記録を、図のデータにする。ロックと在庫のレーンには、外から見た様子だけを描く。

use chart::{Effect, Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline};
use model_types::{
    Client, Discrepancy, HarmKind, Ledger, Nodes, RESOURCE, SERVICE, rival_lanes, show_believers,
};

use crate::operation::{
    Event, Fault, Fence, LockState, Observation, Operation, STOCK, Votes, WriteResult, deduction,
};
use crate::outcome::Outcome;

/// 在庫を引くワーカー。`Client as usize` が、この並びの添字になる。
const WORKERS: [Client; 2] = [Client::A, Client::B];

/// プライマリとレプリカの構成の台数。これより多ければ、過半数で取るロックかクラスターである。
const PAIR: usize = 2;

/// 観測した [`Observation::lock_states`] の 1 つ 1 つが、何であるか。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Topology {
    /// クライアントが直接リクエストを送るノード
    Nodes,
    /// 合意でレプリケーションするノード。応答は、クラスター全体で 1 つである
    Cluster,
    /// コネクションプールがサーバーに張った接続。張った順に並ぶ
    Pool,
}

impl Topology {
    /// `operations` の図。ロックのレーンは、この構成として、観測したノードの数だけ並ぶ。
    /// 1 つの操作が 1 つの手になり、最後の手は、事実「結末」を持つ。
    ///
    /// 害と保護は、在庫に起きたことと、失効の前にロックが別のワーカーに渡ったことから決める。
    /// 時間は、長さに比例させて描く。
    #[must_use]
    pub fn timeline(self, title: &str, operations: &[Operation]) -> Timeline {
        let mut narrator = Narrator::new(self, title, operations);
        let outcome = Outcome::of(operations);
        for (number, operation) in (1..).zip(operations) {
            // `describe` は手の前の在庫と持ち主を使うので、それを更新する `show` より先に呼ぶ。
            narrator.describe(operation);
            narrator.show(&operation.observed);
            // 結末は最後の手の一部なので、その手を終える前に書く。
            if number == operations.len() {
                narrator.pen.fact("結末", outcome.word());
            }
            narrator.pen.end(operation.completed);
        }

        let outcome = narrator.loss.unwrap_or(outcome_line(outcome, narrator.has_overlapped));
        Timeline { unit: TimeUnit::Milliseconds, outcome, ..narrator.pen.finish() }
    }

    /// `count` 個のノードか接続のレーン。
    fn lanes(self, count: usize) -> Vec<Lane> {
        let numbered = |name: &str, kind| {
            (1..=count).map(|number| Lane::new(&format!("{name}{number}"), kind)).collect()
        };
        match (self, count) {
            (Topology::Pool, _) => numbered("接続", LaneKind::Service),
            (_, 1) => vec![Lane::new(SERVICE, LaneKind::Service)],
            (_, PAIR) => numbered("N", LaneKind::Service),
            _ => numbered("N", LaneKind::Node),
        }
    }
}

/// ワーカーの様子。
#[derive(Clone, Copy, Default)]
struct Worker {
    /// ロックを持っているつもりか
    believes: bool,
    /// 取得してから、まだ失効していない
    is_unexpired: bool,
    /// 最後の取得で配られたトークン
    token: Option<i64>,
    /// 止められているか。動いていれば `None`
    stop: Option<Stop>,
}

/// 描きかけの図と、続きを描くために覚えておくこと。
struct Narrator {
    pen: Pen,
    topology: Topology,
    /// ノードのレーンの名前
    nodes: Vec<String>,
    /// ノードごとの、取得に成功したクライアント
    owners: Vec<Vec<Client>>,
    /// [`WORKERS`] の順に並ぶ
    workers: [Worker; 2],
    /// 書いている手の直前の在庫
    stock: i64,
    /// 受理された書き込みの記録。更新の消失と二重の適用を見つける
    ledger: Ledger,
    /// 有効な持ち主が 2 人になったことがある
    has_overlapped: bool,
    /// 更新が消えたなら、そのわけを述べる結末
    loss: Option<String>,
}

impl Narrator {
    /// `operations` で観測したノードの数だけ、ロックのレーンを持つ図を描き始める。
    fn new(topology: Topology, title: &str, operations: &[Operation]) -> Narrator {
        let counts = operations.iter().map(|operation| operation.observed.lock_states.len());
        let count = counts.max().unwrap_or_default();
        let nodes = topology.lanes(count);
        let stock = Lane::new(RESOURCE, LaneKind::Store);
        let lanes = [rival_lanes(), nodes.clone(), vec![stock]].concat();
        Narrator {
            pen: Pen::new(title, lanes),
            topology,
            nodes: nodes.into_iter().map(|lane| lane.name).collect(),
            owners: vec![Vec::new(); count],
            workers: Default::default(),
            stock: STOCK,
            ledger: Ledger::default(),
            has_overlapped: false,
            loss: None,
        }
    }

    /// 操作を、印と矢印と文にする。
    fn describe(&mut self, Operation { event, observed, .. }: &Operation) {
        match *event {
            // 最初の行では何も起きていないので、`show` が初めの様子だけを描く。
            Event::Ready(_) => {}
            Event::Acquired { client, token, ref votes } => {
                self.acquired(client, token, votes);
                // バージョンで守る図では、トークンは成否に関わらない。
                if let (Some(token), None | Some(Fence::Token(_))) = (token, &observed.fence) {
                    self.pen.mark(&client.to_string(), &format!("トークン {token}"), "");
                }
            }
            Event::Busy(client, ref votes) => {
                self.mark(client, "取得 拒否", "の取得は拒否された。");
                self.draw_votes(client, votes);
            }
            Event::Released(client) => {
                self.mark(client, "解放", "が解放のリクエストを送った。");
                self.worker(client).believes = false;
                for owners in &mut self.owners {
                    owners.retain(|owner| *owner != client);
                }
            }
            Event::Read(client, stock) => {
                self.mark(
                    client,
                    &format!("読取 {stock}"),
                    &format!("が読んだ。在庫は {stock} 個。"),
                );
            }
            Event::Wrote { client, left, result } => self.wrote(client, left, result, observed),
            Event::Paused(client) => {
                self.pen.fault(&client.to_string(), "停止", &format!("{client} が止まった。"));
                self.worker(client).stop = Some(Stop::Paused);
            }
            Event::Resumed(client) => {
                self.mark(client, "再開", "が、止まったところから続ける。");
                self.worker(client).stop = None;
            }
            Event::Expired => self.expired(),
            Event::StillHeld => self.mark_held("空き 待ち", "待っても、ロックは空かない。"),
            Event::Fault(fault, nodes) => self.fault(fault, nodes, observed),
        }
    }

    /// 書き換えるために借りた、`client` の様子。
    fn worker(&mut self, client: Client) -> &mut Worker {
        &mut self.workers[client as usize]
    }

    /// `client` に印 `label` を置く。文は、`client` の名前に `words` を続けたものである。
    fn mark(&mut self, client: Client, label: &str, words: &str) {
        self.pen.mark(&client.to_string(), label, &format!("{client} {words}"));
    }

    /// 持ち主のいるノードのすべてに、印 `label` を置く。
    fn mark_held(&mut self, label: &str, words: &str) {
        for (node, owners) in self.nodes.iter().zip(&self.owners) {
            if !owners.is_empty() {
                self.pen.mark(node, label, "");
            }
        }
        self.pen.say(words);
    }

    /// 失効を描く。ワーカーは気づかないので、持っているつもりのままである。
    fn expired(&mut self) {
        for worker in &mut self.workers {
            worker.is_unexpired = false;
        }
        let waited = "が待つうちに、どのノードのキーも失効した。";
        match self.topology {
            // クラスターの失効はログを通るので、どのノードでも同時に起きる。
            Topology::Cluster => self.mark_held("失効", &format!("B {waited}")),
            // ノードごとに印を並べると、縦の図が狭い画面に収まらないので、
            // 待っていたクライアントのところに書く。
            _ if self.nodes.len() > 1 => self.mark(Client::B, "キー 失効", waited),
            _ => self.mark_held("失効", "待つうちに、ロックが空いた。"),
        }
    }

    /// 取得の成功を描き、`client` を持ち主に加える。
    fn acquired(&mut self, client: Client, token: Option<i64>, votes: &Votes) {
        let words = token.map(|token| format!("トークンは {token}。")).unwrap_or_default();
        self.mark(client, "取得", &format!("がロックを取得した。{words}"));

        let worker = self.worker(client);
        *worker = Worker { believes: true, is_unexpired: true, token, ..*worker };
        // 相手も失効の前で、持っているつもりなら、相互排除が破れている。
        if self.workers.iter().all(|worker| worker.believes && worker.is_unexpired) {
            self.has_overlapped = true;
            self.pen.effect(HarmKind::TwoHolders.on(&client.to_string()).containable());
        }
        if let Some(token) = token {
            self.pen.fact("トークン", &token.to_string());
        }

        for (node, owners) in self.owners.iter_mut().enumerate() {
            // クラスターのどのノードにキーがあるかは、応答ではなく、このあとの観測で決まる。
            if self.topology == Topology::Cluster || votes.get(node) == Some(&Some(true)) {
                owners.push(client);
            }
        }
        self.draw_votes(client, votes);
    }

    /// 過半数で取るロックならノードごとの応答を、プールなら文を実行した接続を描く。
    fn draw_votes(&mut self, client: Client, votes: &Votes) {
        // 応答したノードの名前に続ける言葉。プールでは、取得の成否によらず同じである。
        let [granted, refused] = match self.topology {
            Topology::Nodes if self.nodes.len() > PAIR => ["では成功した。", "では拒否された。"],
            Topology::Pool => ["が、この文を実行した。"; 2],
            // 応答が 1 つしかない構成では、ワーカーの印だけで足りる。
            Topology::Nodes | Topology::Cluster => return,
        };
        for (is_yes, words) in [(true, granted), (false, refused)] {
            let voted = self.nodes.iter().zip(votes).filter(|(_, vote)| **vote == Some(is_yes));
            let names: Vec<&str> = voted.map(|(node, _)| node.as_str()).collect();
            // 同じ接続からの取得は、サーバーには同じ持ち主に見える。
            let is_shared = self.topology == Topology::Pool
                && is_yes
                && self.owners.iter().any(|it| it.len() > 1);
            let label = if is_shared { "同じ接続なので成功" } else { "" };
            for node in &names {
                self.pen.arrow([&client.to_string(), node], is_yes, label);
            }
            if !names.is_empty() {
                self.pen.say(&format!("{} {words}", names.join("、")));
            }
        }
    }

    /// 在庫を `left` 個にする書き込みと、その結果を描く。
    fn wrote(&mut self, client: Client, left: i64, result: WriteResult, observed: &Observation) {
        let refusal = match (self.worker(client).token, &observed.fence) {
            (Some(token), &Some(Fence::Token(max))) if token < max => {
                &format!("{token} < {max} なので拒否")
            }
            (_, Some(Fence::Version(version))) => &format!("{version} と違う"),
            _ => "拒否",
        };
        let (is_accepted, label, words) = match result {
            WriteResult::Accepted if observed.stock != left => {
                (true, "未コミット", "受理されたが、コミットするまでほかの接続には見えない。")
            }
            WriteResult::Accepted => (true, "受理", "受理された。"),
            WriteResult::Rejected => (false, refusal, "条件に合わず、拒否された。"),
            WriteResult::Disconnected => (false, "切断済み", "接続は、もう切られていた。"),
        };
        // 拒否されたワーカーは、もう持ち主でないと知る。
        if !is_accepted {
            self.worker(client).believes = false;
        }
        let sent = format!("が、在庫を {left} 個にする書き込みを送った。");
        self.mark(client, &format!("書込 {left}"), &sent);
        self.pen.say(words);
        self.pen.arrow([&client.to_string(), RESOURCE], is_accepted, label);
        self.judge_write(client, left, is_accepted, observed);
    }

    /// 受理された書き込みの害か、拒否が防いだ害の印を置く。
    fn judge_write(
        &mut self,
        client: Client,
        left: i64,
        is_accepted: bool,
        observed: &Observation,
    ) {
        let write = deduction(client, self.stock, left);
        let rival = WORKERS[1 - client as usize];
        if !is_accepted {
            // 受理していれば、もう一方のワーカーの更新が消えていた。
            if let Some(Discrepancy::Lost(_)) = self.ledger.check(write) {
                self.pen.effect(Effect::protection(RESOURCE, &format!("{rival} の更新を保護")));
            }
            return;
        }
        let Some(harm) = self.ledger.accept(write, self.pen.number()) else { return };
        self.pen.effect(harm.effect(RESOURCE));
        if let Discrepancy::Lost(_) = harm {
            self.loss =
                self.cause(client, observed).map(|it| format!("{it}、{rival} の更新が消えた"));
        }
    }

    /// 更新を消した `client` の書き込みが、止められなかったわけ。記録から分からなければ `None`。
    fn cause(&self, client: Client, observed: &Observation) -> Option<String> {
        let worker = self.workers[client as usize];
        match (&observed.fence, self.workers.map(|it| it.token)) {
            (Some(Fence::Token(_)), [Some(a), Some(b)]) if a == b => {
                Some(format!("トークンがどちらも {a} で新旧を見分けられず"))
            }
            _ if self.has_overlapped => Some("持ち主が 2 人になり".to_owned()),
            (None, _) if worker.believes && !worker.is_unexpired => {
                let unchecked =
                    if worker.token.is_some() { "トークンを" } else { "持ち主を" };
                Some(format!("在庫が{unchecked}確かめず、ロックを失った {client} も書けて"))
            }
            _ if worker.believes && !worker.is_unexpired => {
                Some(format!("ロックを失った {client} の書き込みも受理され"))
            }
            _ => None,
        }
    }

    /// `affected` のそれぞれに、故障か復旧の印を置く。
    fn fault(&mut self, fault: Fault, affected: Nodes, observed: &Observation) {
        let (label, words) = match fault {
            Fault::Kill => ("落ちる", "が落ちた。"),
            Fault::Start => ("起動", "が起動した。"),
            Fault::Restart => ("再起動", "が落ちて、起動し直した。"),
            Fault::Unlink => ("同期が止まる", "へのレプリケーションが途切れた。"),
            Fault::Promote => ("昇格", "がプライマリに昇格した。"),
            Fault::Elect => ("当選", "が、新しいリーダーに選ばれた。"),
            Fault::Reap => ("連番を削除", "が、空になった親の znode を消した。"),
        };

        // 文はあとで 1 つにまとめるので、ノードごとの印には添えない。
        let holder = WORKERS.into_iter().find(|it| self.workers[*it as usize].believes);
        let mut names = Vec::new();
        for (index, node) in self.nodes.iter().enumerate() {
            if affected.has(index) {
                let is_free = observed.lock_states.get(index) != Some(&LockState::Held);
                match (fault, holder.filter(|_| is_free)) {
                    (Fault::Start | Fault::Elect | Fault::Reap, _) => {
                        self.pen.mark(node, label, "")
                    }
                    (Fault::Restart, Some(it)) => {
                        self.pen.fault(node, &format!("再起動で {it} を忘れる"), "")
                    }
                    (Fault::Promote, Some(it)) => {
                        self.pen.fault(node, &format!("{it} を知らずに昇格"), "")
                    }
                    _ => self.pen.fault(node, label, ""),
                }
                names.push(node.as_str());
            }
        }
        if self.nodes.len() == 1 {
            self.pen.say(&format!("ロックサービス{words}"));
        } else {
            self.pen.say(&format!("{} {words}", names.join("、")));
        }
    }

    /// すべてのレーンの様子を、操作のあとの観測に合わせる。
    fn show(&mut self, observed: &Observation) {
        for (node, lock_state) in observed.lock_states.iter().enumerate() {
            // 観測からは誰のロックかが分からないので、持ち主は、保持が途切れるまで覚えておく。
            if *lock_state != LockState::Held {
                self.owners[node].clear();
            }
            let mut look = self.look_of_node(node);
            if *lock_state == LockState::Down {
                look.stop = Some(Stop::Dead);
            }
            self.pen.set_state(&self.nodes[node], look);
        }

        for client in WORKERS {
            self.pen.set_state(&client.to_string(), self.look_of_worker(client));
        }
        let believers = WORKERS.into_iter().filter(|it| self.workers[*it as usize].believes);
        show_believers(&mut self.pen, believers.collect());

        self.pen.set_state(RESOURCE, stock_look(observed));
        self.pen.fact("値", &observed.stock.to_string());
        self.stock = observed.stock;
    }

    /// ノードのレーンの様子。持ち主の名前を並べ、最後に取得したクライアントのものとして描く。
    fn look_of_node(&self, node: usize) -> State {
        // 過半数で取るロックのノードは、レーンが低く、名前しか書けない。
        let has_room = self.nodes.len() <= PAIR;
        let Some(last) = self.owners[node].last() else {
            return State::idle(if has_room { "(空き)" } else { "" });
        };
        let names: Vec<String> = self.owners[node].iter().map(Client::to_string).collect();
        State::solid(&names.join(" と ")).by(&last.to_string())
    }

    /// ワーカーのレーンの様子。持っているつもりでも、ノードに記録が足りなければ白抜きにする。
    fn look_of_worker(&self, client: Client) -> State {
        let Worker { believes, stop, .. } = self.workers[client as usize];
        let owned = self.owners.iter().filter(|owners| owners.contains(&client)).count();
        // プライマリとレプリカなら 1 台、5 台なら 3 台に、記録の残っている間が保持である。
        let state = if !believes {
            State::default()
        } else if owned >= self.nodes.len().div_ceil(2) {
            State::solid("")
        } else {
            State::hollow("")
        };
        state.stopped(stop)
    }
}

/// 図の結末の文。句点はつけない。害がなくても、持ち主が 2 人になったなら、そう断る。
fn outcome_line(outcome: Outcome, has_overlapped: bool) -> String {
    let mut line = outcome.sentence().trim_end_matches('。').to_owned();
    if has_overlapped && !outcome.is_harmful() {
        line.insert_str(0, "持ち主は 2 人になったが、");
    }
    line
}

/// 在庫の箱。書き込みの条件に使う値があれば、添える。
fn stock_look(observed: &Observation) -> State {
    let note = match observed.fence {
        None => String::new(),
        // 時刻の桁が多い図なので、狭い画面に収まる言葉にする。
        Some(Fence::Token(token)) => format!("最大 {token}"),
        Some(Fence::Version(version)) => format!("バージョン {version}"),
    };
    State { note, ..State::idle(&observed.stock.to_string()) }
}
