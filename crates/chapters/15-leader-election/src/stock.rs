//! ワーカーが読んで書き戻す在庫の行と、その図。害は、性質のモニターが判定する。

use chart::{Effect, Kind, Lane, Pen, State};
use model_types::{Client, Event, Hold, ObservedEvent, Property, PropertyMonitor, Token};
use read_modify_write::store::Store;
use track::{Disk, INITIAL_STOCK, Reply, Request};

/// 在庫を描くレーンの名前。
const LANE: &str = "在庫";
/// A と B が出荷する個数。
const ORDERS: [u64; 2] = [3, 5];

/// 在庫に起きたこと。重いものほど後ろに並ぶ。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ending {
    /// 誰も書いていない
    Untouched,
    /// このクライアントの書き込みが受理された
    Shipped(Client),
    /// 古い持ち主を拒否した
    Protected,
    /// 最新の持ち主を拒否した
    HolderRejected,
    /// 更新が消えた
    LostUpdate,
}

/// ある時点の在庫。
#[derive(Clone, Copy, Debug, Default)]
struct Snapshot {
    count: u64,
    /// この在庫を書いた人。初めの在庫なら `None`
    source: Option<Client>,
}

/// トークンを登録してから読み、書くときにも比べる行。
/// 全員が [`Token::NONE`] を添えれば、何も拒否しない。
#[derive(Debug)]
pub struct Stock {
    row: Store,
    /// 最後に受理された在庫
    latest: Snapshot,
    /// A と B が読んだ在庫
    reads: [Snapshot; 2],
    /// モニターに判定させる、ここまでの出来事
    events: Vec<ObservedEvent>,
    /// いまの在庫を書いた手の番号
    written_at: usize,
    ending: Ending,
}

impl Default for Stock {
    fn default() -> Stock {
        Stock {
            row: Store::new(Disk::default()),
            latest: Snapshot { count: INITIAL_STOCK, source: None },
            reads: Default::default(),
            events: Vec::new(),
            written_at: 0,
            ending: Ending::Untouched,
        }
    }
}

impl Stock {
    /// 在庫を描くレーン。
    #[must_use]
    pub fn lane() -> Lane {
        Lane::new(LANE, Kind::Store)
    }

    /// いまの在庫を、[`Stock::lane`] に描く。
    pub fn show(&self, pen: &mut Pen) {
        pen.look(LANE, State::idle(&self.latest.count.to_string()));
    }

    /// `who` がトークンを登録して在庫を読む。拒否されたら `false` を返す。
    pub fn read(&mut self, pen: &mut Pen, who: Client, hold: Hold) -> bool {
        // どの取得が最新かを、モニターに先に知らせる。
        self.events.push(ObservedEvent { grant: hold.grant, ..Default::default() });
        let reply = self.row.handle(Request::Register { token: hold.token.0 });
        // あとで書くときのために、読んだ在庫を控える。
        self.reads[who as usize] = self.latest;
        let (label, words) = match (reply, hold.token) {
            (Reply::Value(count), Token::NONE) => ("読取", format!("{who} が {count} を読んだ。")),
            (Reply::Value(count), token) => {
                ("登録", format!("{who} が {token} 番を登録し、{count} を読んだ。"))
            }
            _ => ("登録", format!("{who} の登録が拒否された。")),
        };
        pen.mark(&who.to_string(), label, &words);
        self.deliver(pen, who, hold, reply)
    }

    /// `who` が、読んだ在庫から出荷の分を引いて書く。拒否されたら `false` を返す。
    pub fn write(&mut self, pen: &mut Pen, who: Client, hold: Hold) -> bool {
        let read = self.reads[who as usize].count;
        let count = read.saturating_sub(ORDERS[who as usize]);
        let reply = self.row.handle(Request::Write { token: hold.token.0, value: count });

        // 更新の消失の印は、上書きされる側の手を指す。そのため、`written_at` を進める前に判定する。
        let is_accepted = self.deliver(pen, who, hold, reply);
        let verdict = if is_accepted { "受理" } else { "拒否" };
        let words = format!("{who} が {count} を書き、{verdict}された。");
        pen.mark(&who.to_string(), &format!("書込 {count}"), &words);
        if is_accepted {
            self.latest = Snapshot { count, source: Some(who) };
            self.written_at = pen.number();
            self.ending = self.ending.max(Ending::Shipped(who));
        }
        is_accepted
    }

    /// ここまでで最も重いこと。
    #[must_use]
    pub fn ending(&self) -> Ending {
        self.ending
    }

    /// 図に添える、結末の文。
    #[must_use]
    pub fn outcome(&self) -> String {
        let count = self.latest.count;
        let correct = INITIAL_STOCK - ORDERS.iter().sum::<u64>();
        match self.ending {
            Ending::Untouched => format!("誰も出荷せず、在庫は {count} のままである"),
            Ending::Shipped(who) => format!("{who} だけが出荷し、在庫は {count} になった"),
            Ending::Protected => format!("古い持ち主を拒否し、在庫は {count} のまま残った"),
            Ending::HolderRejected => "新しい持ち主のほうが拒否された".to_owned(),
            Ending::LostUpdate => format!("{correct} になるはずの在庫が、{count} になった"),
        }
    }

    /// 行の応答を矢印にし、害か保護の印を置く。拒否されていたら `false` を返す。
    fn deliver(&mut self, pen: &mut Pen, who: Client, hold: Hold, reply: Reply) -> bool {
        let Hold { token, grant } = hold;
        // モニターは、誰の書いた在庫を読んで計算したかから、更新の消失を見つける。
        let base = self.reads[who as usize].source;
        let (event, label) = match reply {
            Reply::Stale { max } => (Some(Event::Rejected), format!("{token} < {max} なので拒否")),
            // 受理された登録には、モニターに知らせる出来事がない。
            Reply::Value(count) => (None, format!("読取 {count}")),
            _ => (Some(Event::Accepted { by: who, base }), "受理".to_owned()),
        };
        self.events.push(ObservedEvent { event, grant, ..Default::default() });

        let is_accepted = !matches!(reply, Reply::Stale { .. });
        pen.arrow([&who.to_string(), LANE], is_accepted, &label);
        self.assess(pen, is_accepted);
        is_accepted
    }

    /// 最後の出来事が害か保護なら、その印を置き、結末に反映する。
    fn assess(&mut self, pen: &mut Pen, is_accepted: bool) {
        // 同時に当てはまるときは、重いほうの印だけを置く。
        let (ending, effect) = if self.breaks(Property::NoLostUpdate) {
            (Ending::LostUpdate, Effect::harm(LANE, "更新の消失").erasing(self.written_at))
        } else if self.breaks(Property::NewestServed) {
            (Ending::HolderRejected, Effect::harm(LANE, "持ち主を拒否"))
        } else if !is_accepted {
            (Ending::Protected, Effect::protection(LANE, &format!("{} を保護", self.latest.count)))
        } else {
            return;
        };
        self.ending = self.ending.max(ending);
        pen.effect(effect);
    }

    /// 最後の出来事が `property` を破ったか。
    fn breaks(&self, property: Property) -> bool {
        let broken = model_check::judge(&PropertyMonitor::only(property), &self.events);
        broken.iter().any(|(at, _)| at + 1 == self.events.len())
    }
}
