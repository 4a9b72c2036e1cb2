//! 延長できないまま期限を迎えた A が、止まるか、出荷を続けるかを比べる。時間の単位は秒である。

use chart::{Kind, Lane, Pen, State, Stop, Timeline};
use leader_election::{Ending, Stock};
use lease::lock::Lock;
use model_types::Client::{self, A, B};
use model_types::{
    Clients, Hold, SERVICE, Time, Token, belief_bar, holder_bar, rival_lanes, show_believers,
};
use track::{Disk, Name, Reply, Request};

/// リース期間。A は時刻 0 に取得するので、A の期限でもある。
const LEASE: Time = 15;
/// A の延長に応答がなくなる時刻。
const ONSET: Time = 5;

/// 期限を過ぎてからの A の方針。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    /// 次の注文に手をつけない
    Stop,
    /// 続ける。トークンは使わない
    Unfenced,
    /// 続ける。A も B も、読む前にトークンを登録し、書き込みに添える
    Fenced,
}

/// A の延長に応答がない理由。A には見分けられない。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// ロックサービスが止まった
    ServiceDown,
    /// A だけがロックサービスと通信できない
    CutOff,
}

/// 在庫に起きたことと、題が `title` の図。A が読んでから書くまでの間に、B は取得できれば出荷する。
#[must_use]
pub fn run(title: &str, policy: Policy, cause: Cause) -> (Ending, Timeline) {
    let mut world = World::new(title, policy);

    // A は取得したあと、延長できないまま期限を迎える。
    let mut a_hold = world.acquire(A);
    world.lose_contact(cause);
    world.pass_deadline();
    if policy == Policy::Stop {
        a_hold = None;
    }

    // 止まった A と、取得できなかった B は、`None` を渡すので在庫に触れない。
    world.access(A, a_hold, Stock::read);
    let b_hold = world.acquire(B);
    world.access(B, b_hold, Stock::read);
    world.access(B, b_hold, Stock::write);
    world.access(A, a_hold, Stock::write);

    let outcome = world.stock.outcome();
    let timeline = Timeline { unit: "秒".to_owned(), outcome, ..world.pen.finish() };
    (world.stock.ending(), timeline)
}

/// ロックサービスと在庫と、書きかけの図。
struct World {
    policy: Policy,
    now: Time,
    lock: Lock,
    /// ロックサービスから見た持ち主
    holder: Option<Client>,
    /// ロックサービスが止まっているか
    is_down: bool,
    /// 持っているつもりのクライアント
    believers: Clients,
    stock: Stock,
    pen: Pen,
}

impl World {
    /// 誰もロックを持っていない状態から始め、それを図の最初の手にする。
    fn new(title: &str, policy: Policy) -> World {
        let lanes = [rival_lanes(), vec![Lane::new(SERVICE, Kind::Service), Stock::lane()]];
        let mut world = World {
            policy,
            now: 0,
            lock: Lock::new(LEASE, Disk::default()),
            holder: None,
            is_down: false,
            believers: Clients::default(),
            stock: Stock::default(),
            pen: Pen::new(title, lanes.concat()),
        };
        world.end_step();
        world
    }

    /// `who` が取得を試みる。サービスが止まっていれば `None`。
    fn acquire(&mut self, who: Client) -> Option<Hold> {
        if self.is_down {
            self.pen.mark(&who.to_string(), "応答なし", &format!("{who} の取得に応答がない。"));
            self.end_step();
            return None;
        }

        // この筋書きでは、ロックが空いているときにしか取得しないので、拒否はされない。
        let request = Request::Acquire { name: Name::new(&who.to_string()) };
        let Reply::Granted { token, .. } = self.lock.handle(self.now, request) else {
            return None;
        };
        self.holder = Some(who);
        self.believers.add(who);
        self.pen.mark(&who.to_string(), "取得", &format!("{who} が取得した。"));
        self.pen.mark(&who.to_string(), &format!("トークン {token}"), "");
        self.end_step();

        // 在庫にトークンを送るのは、フェンシングを使う方針だけである。
        let sent = if self.policy == Policy::Fenced { Token(token) } else { Token::NONE };
        // このロックはトークンを発行し直さないので、トークンは取得の通し番号にもなる。
        Some(Hold { token: sent, grant: token })
    }

    /// `cause` によって、A の延長に応答がなくなる。
    fn lose_contact(&mut self, cause: Cause) {
        self.now = ONSET;
        self.is_down = cause == Cause::ServiceDown;
        match cause {
            Cause::ServiceDown => self.pen.fault(SERVICE, "停止", "ロックサービスが止まった。"),
            Cause::CutOff => self.pen.fault("A", "分断", "A だけがロックサービスから分断された。"),
        }
        self.end_step();
    }

    /// A のリースの期限が来る。A は、方針に従って止まるか続ける。
    fn pass_deadline(&mut self) {
        self.now = LEASE;
        self.holder = None;
        if self.policy == Policy::Stop {
            self.believers.remove(A);
            self.pen.mark("A", "期限", "期限が来たので、A は処理をやめた。");
        } else {
            self.pen.mark("A", "期限", "期限が来たが、A は処理を続ける。");
        }
        self.end_step();
    }

    /// `hold` があれば在庫を読むか書き、拒否されたらやめる。
    /// `operation` は、在庫に受理されたかを返す。
    fn access(
        &mut self,
        who: Client,
        hold: Option<Hold>,
        operation: fn(&mut Stock, &mut Pen, Client, Hold) -> bool,
    ) {
        let Some(hold) = hold else { return };
        let is_accepted = operation(&mut self.stock, &mut self.pen, who, hold);
        if !is_accepted {
            self.believers.remove(who);
        }
        self.end_step();
    }

    /// すべてのレーンの様子を書いて、手を終える。
    fn end_step(&mut self) {
        show_believers(&mut self.pen, self.believers);
        for who in [A, B] {
            let bar = belief_bar(self.believers.has(who), self.holder == Some(who));
            self.pen.look(&who.to_string(), bar);
        }

        // サービスのレーンには、動いている間だけ、持ち主か空きかを示す。
        let service = if self.is_down {
            State::default().stopped(Some(Stop::Dead))
        } else {
            holder_bar(self.holder)
        };
        self.pen.look(SERVICE, service);

        self.stock.show(&mut self.pen);
        self.pen.end(self.now);
    }
}
