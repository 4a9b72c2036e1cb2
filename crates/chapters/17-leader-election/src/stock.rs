//! ワーカーが読んで書き戻す在庫の行と、その図。害は、在庫の数を注文と突き合わせて判定する。

use chart::{Effect, Lane, LaneKind, Pen, State};
use model_types::Client::{self, A, B};
use model_types::{Deduction, HarmKind, Ledger, Token};
use pinning::Progress;
use read_modify_write::store::Store;
use track::{Disk, INITIAL_STOCK, Reply, Request};

/// 在庫を描くレーンの名前。
const LANE: &str = "在庫";
/// A と B が出荷する個数。
const ORDERS: [u64; 2] = [3, 5];

/// 在庫に起きたこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// 誰も書いていない
    Untouched,
    /// このクライアントの書き込みだけが受理された
    Shipped(Client),
    /// 2 人の書き込みが受理され、在庫の数も合う
    BothShipped,
    /// 古い持ち主の A を拒否した
    Protected,
    /// 最新の持ち主である、このクライアントを拒否した
    HolderRejected(Client),
    /// 更新が消えた
    LostUpdate,
}

/// 1 人の注文の進み具合。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// まだ在庫に触れていない
    Waiting,
    /// この在庫を読んだ
    Read(u64),
    Shipped,
    /// 引き継がれたあとで、拒否された
    Fenced,
    /// 最新の持ち主なのに、拒否された
    Rejected,
}

/// トークンを登録してから読み、書くときにも比べる行。先に A が、あとで B が持ち主になる。
/// 全員が [`Token::NONE`] を添えれば、何も拒否しない。
#[derive(Debug)]
pub struct Stock {
    row: Store,
    /// A と B の注文
    stages: [Stage; 2],
    ledger: Ledger,
}

impl Default for Stock {
    fn default() -> Stock {
        let row = Store::new(Disk::default());
        Stock { row, stages: [Stage::Waiting; 2], ledger: Ledger::default() }
    }
}

impl Stock {
    /// 在庫を描くレーン。
    #[must_use]
    pub fn lane() -> Lane {
        Lane::new(LANE, LaneKind::Store)
    }

    /// いまの在庫を、[`Stock::lane`] に描く。
    pub fn show(&self, pen: &mut Pen) {
        pen.set_state(LANE, State::idle(&self.count().to_string()));
    }

    /// `who` が、まだ在庫に触れていないか。
    pub(crate) fn is_waiting(&self, who: Client) -> bool {
        matches!(self.stages[who as usize], Stage::Waiting)
    }

    /// `who` の注文を 1 手進める。1 回目は読み、2 回目は書く。拒否されていたら `false` を返す。
    pub fn advance(&mut self, pen: &mut Pen, who: Client, token: Token) -> bool {
        let stage = match self.stages[who as usize] {
            Stage::Waiting => self.read(pen, who, token),
            Stage::Read(count) => self.write(pen, who, token, count),
            settled => settled,
        };
        self.stages[who as usize] = stage;
        !matches!(stage, Stage::Fenced | Stage::Rejected)
    }

    /// `who` がトークンを登録して在庫を読む。
    fn read(&mut self, pen: &mut Pen, who: Client, token: Token) -> Stage {
        let name = who.to_string();
        let reply = self.row.handle(Request::Register { token: token.0 });
        let Reply::Value(count) = reply else {
            pen.mark(&name, "登録", &format!("{who} の登録が拒否された。"));
            return self.refuse(pen, who, token, reply);
        };
        match token {
            Token::NONE => pen.mark(&name, "読取", &format!("{who} が {count} を読んだ。")),
            _ => {
                pen.mark(&name, "登録", &format!("{who} が {token} 番を登録し、{count} を読んだ。"))
            }
        }
        pen.arrow([&name, LANE], true, &format!("読取 {count}"));
        Stage::Read(count)
    }

    /// `who` が、読んだ在庫 `read` から出荷の分を引いて書く。
    fn write(&mut self, pen: &mut Pen, who: Client, token: Token, read: u64) -> Stage {
        let name = who.to_string();
        let quantity = ORDERS[who as usize];
        let value = read.saturating_sub(quantity);
        let before = self.count() as i64;
        let reply = self.row.handle(Request::Write { token: token.0, value });
        pen.mark(&name, &format!("書込 {value}"), &format!("{who} が {value} を書き、"));
        let Reply::Ok = reply else {
            pen.say("拒否された。");
            return self.refuse(pen, who, token, reply);
        };
        pen.say("受理された。");
        pen.arrow([&name, LANE], true, "受理");

        let after = self.count() as i64;
        let write = Deduction { order: who as usize, quantity: quantity as i64, before, after };
        if let Some(found) = self.ledger.accept(write, pen.number()) {
            pen.effect(found.effect(LANE));
        }
        Stage::Shipped
    }

    /// 拒否 `reply` を描く。保護になるのは、B が在庫に触れたあとで A を拒否したときだけである。
    fn refuse(&self, pen: &mut Pen, who: Client, token: Token, reply: Reply) -> Stage {
        let label = match reply {
            Reply::Stale { max } if token.0 < max => format!("{token} < {max} なので拒否"),
            _ => "拒否".to_owned(),
        };
        pen.arrow([&who.to_string(), LANE], false, &label);
        if let (A, false) = (who, self.is_waiting(B)) {
            pen.effect(Effect::protection(LANE, &format!("{} を保護", self.count())));
            return Stage::Fenced;
        }
        pen.effect(HarmKind::HolderRejected.on(LANE));
        Stage::Rejected
    }

    /// ここまでで最も重いこと。
    #[must_use]
    pub fn ending(&self) -> Ending {
        match self.stages {
            _ if self.count() != self.due() => Ending::LostUpdate,
            [_, Stage::Rejected] => Ending::HolderRejected(B),
            [Stage::Rejected, _] => Ending::HolderRejected(A),
            [Stage::Fenced, _] => Ending::Protected,
            [Stage::Shipped, Stage::Shipped] => Ending::BothShipped,
            [Stage::Shipped, _] => Ending::Shipped(A),
            [_, Stage::Shipped] => Ending::Shipped(B),
            _ => Ending::Untouched,
        }
    }

    /// 図に添える、結末の文。
    #[must_use]
    pub fn outcome(&self) -> String {
        let count = self.count();
        match self.ending() {
            Ending::Untouched => format!("誰も出荷せず、在庫は {count} のままである"),
            Ending::Shipped(who) => format!("{who} だけが出荷し、在庫は {count} になった"),
            Ending::BothShipped => format!("A も B も出荷し、在庫は {count} になった"),
            Ending::Protected => format!("古い持ち主を拒否し、在庫は {count} のまま残った"),
            Ending::HolderRejected(B) => "新しい持ち主のほうが拒否された".to_owned(),
            Ending::HolderRejected(who) => format!("持ち主の {who} が拒否された"),
            Ending::LostUpdate => format!("{} になるはずの在庫が、{count} になった", self.due()),
        }
    }

    /// 筋書きで動けるはずの `workers` がみな、出荷したか、古い持ち主として拒否されたか。
    #[must_use]
    pub fn progress(&self, workers: &[Client]) -> Progress {
        let is_left =
            |who: &&Client| !matches!(self.stages[**who as usize], Stage::Shipped | Stage::Fenced);
        let Some(who) = workers.iter().find(is_left) else { return Progress::Done };
        let outcome = format!("{who} の注文が進まず、在庫は {} で終わった", self.count());
        Progress::stalled(format!("{who} の注文が進まない"), outcome)
    }

    /// 行にある、いまの在庫。
    fn count(&self) -> u64 {
        let mut copy = self.row;
        let Reply::Value(count) = copy.handle(Request::Read) else { return 0 };
        count
    }

    /// あるはずの在庫。
    fn due(&self) -> u64 {
        let shipped = self.stages.iter().zip(ORDERS).filter(|it| matches!(it.0, Stage::Shipped));
        INITIAL_STOCK.saturating_sub(shipped.map(|(_, quantity)| quantity).sum())
    }
}
