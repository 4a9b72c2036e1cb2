//! 延長できないまま期限を迎えた A が、止まるか、出荷を続けるかを比べる。時間の単位は秒である。

use chart::{Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline};
use leader_election::{Ending, Stock};
use lease::lock::Lock;
use model_types::Client::{self, A, B};
use model_types::{
    Clients, SERVICE, Time, Token, belief_bar, holder_bar, rival_lanes, show_believers,
};
use pinning::Judged;
use track::{Disk, Name, Reply, Request};

/// リース期間。A は時刻 0 に取得するので、A の期限でもある。
const LEASE: Time = 15;
/// A の延長に応答がなくなる時刻。
const ONSET: Time = 5;
const _: () = assert!(ONSET <= LEASE, "ONSET は、A の期限(LEASE)までにする。");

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
pub fn run(title: &str, policy: Policy, cause: Cause) -> (Ending, Judged) {
    let mut world = World::new(title, policy);

    // A は取得したあと、延長できないまま期限を迎える。
    let a_token = world.acquire(A, 0);
    world.lose_contact(cause);
    world.pass_deadline();

    // 1 人の 1 回目の `access` は読み、2 回目は書く。
    world.access(A, a_token);
    let b_token = match cause {
        Cause::ServiceDown => world.get_no_reply(B),
        Cause::CutOff => world.acquire(B, LEASE),
    };
    world.access(B, b_token);
    world.access(B, b_token);
    world.access(A, a_token);

    // 動けるはずのクライアント。サービスが止まっていて A も止まるなら、待つのが正しい。
    let workers: &[Client] = match (policy, cause) {
        (Policy::Stop, Cause::ServiceDown) => &[],
        (Policy::Stop, Cause::CutOff) => &[B],
        (_, Cause::ServiceDown) => &[A],
        (_, Cause::CutOff) => &[A, B],
    };
    let outcome = world.stock.outcome();
    let timeline = Timeline { unit: TimeUnit::Seconds, outcome, ..world.pen.finish() };
    (world.stock.ending(), Judged::new(timeline, &world.stock.progress(workers)))
}

/// ロックサービスと在庫と、書きかけの図。
struct World {
    policy: Policy,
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
        let lanes = [rival_lanes(), vec![Lane::new(SERVICE, LaneKind::Service), Stock::lane()]];
        let mut world = World {
            policy,
            lock: Lock::new(LEASE, Disk::default()),
            holder: None,
            is_down: false,
            believers: Clients::default(),
            stock: Stock::default(),
            pen: Pen::new(title, lanes.concat()),
        };
        world.end_step(0);
        world
    }

    /// `who` が時刻 `now` に取得を試みる。取得できたら、在庫に添えるトークンを返す。
    fn acquire(&mut self, who: Client, now: Time) -> Option<Token> {
        let name = who.to_string();
        let request = Request::Acquire { name: Name::new(&name) };
        let Reply::Granted { token, .. } = self.lock.handle(now, request) else {
            self.pen.mark(&name, "取得 拒否", &format!("{who} の取得が拒否された。"));
            self.end_step(now);
            return None;
        };
        self.holder = Some(who);
        self.believers.add(who);
        self.pen.mark(&name, "取得", &format!("{who} が取得した。"));
        self.pen.mark(&name, &format!("トークン {token}"), "");
        self.end_step(now);

        // 在庫にトークンを送るのは、フェンシングを使う方針だけである。
        Some(if self.policy == Policy::Fenced { Token(token) } else { Token::NONE })
    }

    /// `who` が、止まっているサービスから取得しようとする。トークンは得られない。
    fn get_no_reply(&mut self, who: Client) -> Option<Token> {
        self.pen.mark(&who.to_string(), "応答なし", &format!("{who} の取得に応答がない。"));
        self.end_step(LEASE);
        None
    }

    /// `cause` によって、A の延長に応答がなくなる。
    fn lose_contact(&mut self, cause: Cause) {
        self.is_down = matches!(cause, Cause::ServiceDown);
        match cause {
            Cause::ServiceDown => self.pen.fault(SERVICE, "停止", "ロックサービスが止まった。"),
            Cause::CutOff => self.pen.fault("A", "分断", "A だけがロックサービスから分断された。"),
        }
        self.end_step(ONSET);
    }

    /// A のリースの期限が来る。A は、方針に従って止まるか続ける。
    fn pass_deadline(&mut self) {
        self.holder = None;
        if self.policy == Policy::Stop {
            self.believers.remove(A);
            self.pen.mark("A", "期限", "期限が来たので、A は処理をやめた。");
        } else {
            self.pen.mark("A", "期限", "期限が来たが、A は処理を続ける。");
        }
        self.end_step(LEASE);
    }

    /// 持っているつもりの `who` が在庫を読むか書き、拒否されたらやめる。
    fn access(&mut self, who: Client, token: Option<Token>) {
        let Some(token) = token.filter(|_| self.believers.has(who)) else { return };
        let is_accepted = self.stock.advance(&mut self.pen, who, token);
        if !is_accepted {
            self.believers.remove(who);
        }
        self.end_step(LEASE);
    }

    /// すべてのレーンの様子を書いて、時刻 `now` の手を終える。
    fn end_step(&mut self, now: Time) {
        show_believers(&mut self.pen, self.believers);
        for who in [A, B] {
            let bar = belief_bar(self.believers.has(who), self.holder == Some(who));
            self.pen.set_state(&who.to_string(), bar);
        }

        // サービスのレーンには、動いている間だけ、持ち主か空きかを示す。
        let service = if self.is_down {
            State::default().stopped(Some(Stop::Dead))
        } else {
            holder_bar(self.holder)
        };
        self.pen.set_state(SERVICE, service);

        self.stock.show(&mut self.pen);
        self.pen.end(now);
    }
}
