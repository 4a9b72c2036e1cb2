//! この章のモデルが、図で共有する部分。

mod cluster;
mod logs;
mod pair;

use chart::{Effect, Lane, LaneKind, Pen, State, TimeUnit, Timeline};
use model_check::{Narrate, NotEnabled, Transition};
use model_types::{Clients, Event, HarmKind, ObservedEvent, Token, node_name, show_believers};

use crate::cluster::{CLIENTS, NODES};
use crate::log::{Command, Entry};
use crate::node::Node;

pub use logs::LogFigure;

/// 図を描くのに要るが、モデルの状態にはない値。状態に入れると、探索する状態が増える。
#[derive(Default)]
struct Notes {
    /// いまの時刻
    now: u64,
    /// 遅れているメッセージを送った手の番号
    sent: usize,
    /// 配ったうちで最大のトークン
    issued: Token,
    /// リクエストした取得が、まだ成功していないクライアント
    waiting: Clients,
    /// どれかのリーダーがコミットした、インデックスとエントリ
    committed: Vec<(usize, Entry)>,
    /// ノードごとの、棒の言葉が最後に変わった手の番号
    changed: [usize; NODES.len()],
    /// ここまでに起きた害。起きた順で、同じ種類は初めの 1 回だけを持つ
    harms: Vec<Harm>,
    /// 持ち主が重なるかどうかを分けたこと。結末の文の前半になる
    cause: Option<String>,
}

/// この章の図に示す害。
#[derive(Clone, Copy, PartialEq, Eq)]
enum Harm {
    TwoLeaders,
    ErasedCommit,
    TwoHolders,
    StaleToken,
}

impl Harm {
    /// (印の言葉, この害だけを述べる結末)
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Harm::TwoLeaders => ("リーダーの重複", "同じタームに、リーダーが 2 台できた"),
            Harm::ErasedCommit => {
                (HarmKind::LostCommit.word(), "コミット済みの取得が、ログから消えた")
            }
            Harm::TwoHolders => {
                (HarmKind::TwoHolders.word(), "A と B が、同時に有効な持ち主になった")
            }
            Harm::StaleToken => {
                (HarmKind::TokenReused.word(), "持ち主は重ならないが、トークンが増えなかった")
            }
        }
    }
}

impl Notes {
    /// `lane` に害の印を置く。`erases` は、失われた値を置いた手の番号である。
    /// 同じ種類の害には、初めの 1 回だけ印を置く。
    fn harm(&mut self, pen: &mut Pen, harm: Harm, lane: &str, erases: Option<usize>) {
        if !self.harms.contains(&harm) {
            self.harms.push(harm);
            let (label, _) = harm.words();
            pen.effect(Effect { erases, ..Effect::harm(lane, label) });
        }
    }

    /// クライアントに届いた応答の害。持ち主が重なったなら、トークンについては重ねて示さない。
    /// `before` は、この手の前の有効な持ち主である。
    fn assess_grants(&mut self, pen: &mut Pen, facts: &[ObservedEvent], before: Clients) {
        for fact in facts {
            // 重なりの印は、あとから持ち主になったクライアントのレーンに置く。
            let newcomer = CLIENTS.into_iter().find(|it| fact.valid.has(*it) && !before.has(*it));
            if fact.valid.is_many()
                && let Some(client) = newcomer
            {
                self.harm(pen, Harm::TwoHolders, &client.to_string(), None);
            }

            // トークンは、それまでに配ったどれよりも大きくなければならない。
            let Some(Event::Acquired { client, token }) = fact.event else { continue };
            if token <= self.issued && !fact.valid.is_many() {
                self.harm(pen, Harm::StaleToken, &client.to_string(), None);
            }
            self.issued = self.issued.max(token);
            self.waiting.remove(client);
        }
    }

    /// 結末の文。最初の害を述べ、そのあとで持ち主が重なったなら、それも同じ文で述べる。
    fn outcome(&self) -> String {
        let overlapped = self.harms.contains(&Harm::TwoHolders);
        match (&self.cause, &self.harms[..]) {
            (Some(cause), [Harm::TwoHolders]) => return format!("{cause}、持ち主が 2 人になった"),
            (Some(cause), []) => return format!("{cause}、持ち主は重ならなかった"),
            _ => {}
        }
        let words = match self.harms[..] {
            [Harm::TwoLeaders, ..] if overlapped => {
                "同じタームにリーダーが 2 台でき、持ち主も 2 人になった"
            }
            [Harm::ErasedCommit, ..] if overlapped => {
                "コミット済みの取得が消え、持ち主が 2 人になった"
            }
            [Harm::StaleToken, ..] if overlapped => "トークンが増えず、持ち主も 2 人になった",
            [first, ..] => {
                let (_, outcome) = first.words();
                outcome
            }
            // 誰も取得できなければ持ち主は重ならないので、害がないだけでは安全と言わない。
            [] if self.issued == Token::NONE => "誰も取得しなかった",
            [] => match CLIENTS.into_iter().find(|it| self.waiting.has(*it)) {
                Some(client) => return format!("{client} は取得できないまま終わった"),
                None => "コミット済みの取得は残り、持ち主は重ならなかった",
            },
        };
        words.to_owned()
    }
}

/// 手ごとに、`tell` で文と印と矢印を、`show` ですべてのレーンの様子を書く。
fn draw_steps<M: Narrate>(
    model: &M,
    mut pen: Pen,
    actions: &[M::Action],
    tell: fn(&M, &mut Pen, &Transition<M>, &mut Notes),
    show: fn(&M, &mut Pen, &M::State),
) -> Result<Timeline, NotEnabled> {
    let mut notes = Notes::default();
    // 手 0 として、時刻 0 の初めの状態を書く。
    show(model, &mut pen, &model.start());
    pen.end(0);
    for step in model.replay(actions)? {
        tell(model, &mut pen, &step, &mut notes);
        show(model, &mut pen, &step.after);
        pen.end(notes.now);
    }
    Ok(Timeline { unit: TimeUnit::Seconds, outcome: notes.outcome(), ..pen.finish() })
}

/// `lanes` のあとに、`count` 台のノードのレーンを足す。
fn with_nodes(mut lanes: Vec<Lane>, count: usize) -> Vec<Lane> {
    lanes.extend((0..count).map(|node| Lane::new(&node_name(node), LaneKind::Node)));
    lanes
}

/// `lane` を主語にして語る。
fn mark(pen: &mut Pen, lane: &str, label: &str, words: &str) {
    pen.mark(lane, label, &format!("{lane} {words}"));
}

/// `node` に故障の印を置き、`node` を主語にした文を足す。
fn fault(pen: &mut Pen, node: usize, label: &str, words: &str) {
    let lane = node_name(node);
    pen.fault(&lane, label, &format!("{lane} {words}"));
}

/// 1 秒進め、期限の来たクライアントに印をつける。
/// `before` と `after` は、その前後の有効な持ち主である。
fn tick(pen: &mut Pen, notes: &mut Notes, before: Clients, after: Clients) {
    notes.now += 1;
    for client in CLIENTS.into_iter().filter(|it| before.has(*it) && !after.has(*it)) {
        mark(pen, &client.to_string(), "期限", "の数えた期限が来た。");
    }
}

/// 有効な持ち主 `valid` のレーンを塗る。
fn show_clients(pen: &mut Pen, valid: Clients) {
    show_believers(pen, valid);
    for client in CLIENTS {
        let look = if valid.has(client) { State::solid("") } else { State::default() };
        pen.set_state(&client.to_string(), look);
    }
}

/// 自分をリーダーだと思っているノードは塗り、タームとログを添える。
/// 色は、そのログでの持ち主に合わせる。
fn show_node(pen: &mut Pen, id: usize, node: &Node) {
    let bar = if node.is_leader() { State::solid } else { State::hollow };
    let by = node.log().holder().map(|holder| holder.client.to_string());
    pen.set_state(&node_name(id), State { by, ..bar(&node_label(node)) });
}

/// 「ターム 2 ログ A-B」のように、タームとログを並べたラベル。
fn node_label(node: &Node) -> String {
    let log: String = node.log().entries.iter().map(letter).collect();
    // ログが空なら、区切りの空白も残さない。
    let log = if log.is_empty() { log } else { format!(" ログ {log}") };
    format!("ターム {}{log}", node.term())
}

/// 取得はクライアントの名前で、ほかは横棒で書く。
fn letter(entry: &Entry) -> String {
    if let Command::Grant(client) = entry.command { client.to_string() } else { "-".to_owned() }
}

/// 文の中で、操作を指す言葉。
pub(crate) fn describe(command: Command) -> String {
    match command {
        Command::Grant(client) => format!("{client} の取得"),
        Command::Release(holder) => format!("{} の解放", holder.client),
        Command::Noop => "no-op エントリ".to_owned(),
    }
}
