//! ロック、在庫、2 人のクライアントを、要点だけ残して書いたモデル。
//!
//! 時計はなく、リースはいつ失効してもよい。延長は「まだ失効しない」こと、
//! 停止やクラッシュは「そのクライアントの手がしばらく選ばれない」ことと同じなので、手にはしない。

use model_check::{Milestone, Model, Monitor, Violations};
use model_types::Client::{self, A, B};

/// 注文の集まり。n 番目の注文を、n 番目のビットで表す。在庫も、どの注文を引いた値かで表す。
pub type Orders = u8;

/// 調べる対策。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Design {
    /// 期限のないロック。ほかの対策は、すべてリースを使う
    Plain,
    /// リースだけ
    Unfenced,
    /// クライアントは、期限内のときだけ書き込みを送る
    Watching,
    /// 在庫は、古いトークンの書き込みを拒否する
    Fenced,
    /// さらに、クライアントは読むときにトークンを登録する
    Registering,
    /// さらに、在庫は次のシーケンス番号の書き込みだけを受理する
    Sequenced,
    /// 在庫は、読まれたときの値のままなら受理する
    CompareAndSet,
}

impl Design {
    /// すべての対策。
    pub const ALL: [Design; 7] = {
        use Design::*;
        [Plain, Unfenced, Watching, Fenced, Registering, Sequenced, CompareAndSet]
    };
}

impl Design {
    /// 読むときに、トークンを登録する対策か。
    pub(crate) fn registers(self) -> bool {
        matches!(self, Design::Registering | Design::Sequenced)
    }
}

/// 対策と、調べる範囲。範囲に限りがなければ、状態は尽きない。
#[derive(Clone, Copy, Debug)]
pub struct Shop {
    /// 対策
    pub design: Design,
    /// 1 人が取得する回数
    pub grants: u8,
    /// 注文の数。8 件まで。1 件につき、書き込みを 1 つ送る
    pub orders: usize,
    /// 1 回の保持で送る書き込みの数
    pub writes: u8,
}

/// 状態。
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// A と B の変数
    pub workers: [Worker; 2],
    /// ロックサービスから見た持ち主
    pub holder: Option<Client>,
    /// 最後に発行したトークン
    pub issued: u8,
    /// 送られた書き込み。届いても取り除かないので、どれも、好きな順に何度でも届く
    pub network: Vec<Write>,
    /// 在庫の値
    pub stock: Orders,
    /// 在庫が受理したか登録した、いちばん新しい(トークン, シーケンス番号)
    pub fence: (u8, u8),
}

/// 1 人のクライアントの変数。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Worker {
    /// これまでに取得した回数
    pub grants: u8,
    /// 持っているつもりのトークン。失効しても、自分で解放するまで残る
    pub token: Option<u8>,
    /// 手元にある在庫の値
    pub stock: Option<Orders>,
    /// この保持で送った書き込みの数
    pub sent: u8,
}

/// 書き込み。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    /// 送ったクライアント
    pub by: Client,
    /// 送ったときのトークン
    pub token: u8,
    /// その保持の何番目の書き込みか
    pub sequence: u8,
    /// 計算のもとにした値
    pub base: Orders,
    /// 書く値
    pub value: Orders,
}

/// 手。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// 空いているロックを取得する
    Acquire(Client),
    /// 在庫を読む
    Read(Client),
    /// 次の注文を引いた値を送る。応答は待たない
    Send(Client),
    /// 解放する。もう失効していれば、ロックは変わらない
    Release(Client),
    /// リースが失効する
    Expire,
    /// n 番目の書き込みが届く
    Deliver(usize),
}

/// 起きたこと。性質は、これだけから判定する。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// 2 人とも、持っているつもりになった
    BothBelieve,
    /// 書き込みが受理され、この値を上書きした
    Accepted(Write, Orders),
}

impl Model for Shop {
    type State = State;
    type Action = Action;
    type Event = Event;

    fn start(&self) -> State {
        State::default()
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        for client in [A, B] {
            self.actions_of(client, state, out);
        }
        if state.holder.is_some() && self.design != Design::Plain {
            out.push(Action::Expire);
        }
        out.extend((0..state.network.len()).map(Action::Deliver));
    }

    /// 起こりえない手なら `false` を返す。そうなりうるのは、読み取りと送信だけである。
    fn step(&self, state: &mut State, action: Action, events: &mut Vec<Event>) -> bool {
        match action {
            Action::Acquire(client) => state.acquire(client, events),
            Action::Read(client) => return state.read(client, self.design),
            Action::Send(client) => return state.send(client),
            Action::Release(client) => state.release(client),
            Action::Expire => state.holder = None,
            Action::Deliver(nth) => state.deliver(nth, self.design, events),
        }
        true
    }

    /// 誰も書けない対策も、更新は消さない。「起きない」と言うには、これらが済む順序も要る。
    fn progress(&self, _: &State, _: Action, after: &State, events: &[Event]) -> Vec<Milestone> {
        let accepted = match *events {
            [Event::Accepted(write, _)] => Some(write),
            _ => None,
        };
        // 注文は、2 人が送れる書き込みの数までしか引けない。
        let writes = usize::from(self.writes);
        let orders = self.orders.min(2 * usize::from(self.grants) * writes);
        let is_last_of_hold = |write: Write| {
            let mut hold = after.network.iter().filter(|it| it.token == write.token);
            hold.nth(writes.min(orders).saturating_sub(1)) == Some(&write)
        };
        vec![
            ("A が書けない", accepted.is_some_and(|write| write.by == A)),
            ("B が書けない", accepted.is_some_and(|write| write.by == B)),
            ("続けて書けない", accepted.is_some_and(is_last_of_hold)),
            ("注文が終わらない", after.stock.count_ones() as usize >= orders),
        ]
    }
}

impl Shop {
    /// `client` がいま選べる手を、`out` に足す。
    fn actions_of(&self, client: Client, state: &State, out: &mut Vec<Action>) {
        let worker = state.workers[client as usize];
        if worker.token.is_none() {
            // 先に取得するほうを A と呼べば、名前を入れ替えただけの順序を調べずに済む。
            let may_start = client == A || state.issued > 0;
            if state.holder.is_none() && worker.grants < self.grants && may_start {
                out.push(Action::Acquire(client));
            }
            return;
        }
        // 1 件の注文につき書き込みは 1 つなので、送られた書き込みの数が、済んだ注文の数である。
        let has_work = state.network.len() < self.orders && worker.sent < self.writes;
        let gives_up = self.design == Design::Watching && state.holder != Some(client);
        if has_work && !gives_up {
            out.push(match worker.stock {
                None => Action::Read(client),
                Some(_) => Action::Send(client),
            });
        }
        out.push(Action::Release(client));
    }
}

impl State {
    /// 2 人とも、持っているつもりでいるか。
    pub(crate) fn is_double(&self) -> bool {
        self.workers.iter().all(|worker| worker.token.is_some())
    }

    /// 新しいトークンで貸す。失効に気づいていない相手がいれば、二重取得になる。
    fn acquire(&mut self, client: Client, events: &mut Vec<Event>) {
        self.holder = Some(client);
        self.issued += 1;
        let worker = &mut self.workers[client as usize];
        worker.grants += 1;
        worker.token = Some(self.issued);
        if self.is_double() {
            events.push(Event::BothBelieve);
        }
    }

    /// 登録を拒否されたクライアントは、読めない。
    fn read(&mut self, client: Client, design: Design) -> bool {
        let worker = &mut self.workers[client as usize];
        let Some(token) = worker.token else { return false };
        if design.registers() {
            let (max_token, _) = self.fence;
            if token < max_token {
                return false;
            }
            // 登録すると、シーケンス番号は数え直しになる。
            self.fence = (token, 0);
        }
        worker.stock = Some(self.stock);
        true
    }

    /// 手元の在庫から次の注文を引いて送る。トークンか在庫の値がなければ、送れない。
    fn send(&mut self, by: Client) -> bool {
        let worker = &mut self.workers[by as usize];
        let (Some(token), Some(base)) = (worker.token, worker.stock) else { return false };
        // n 番目の書き込みが、n 番目の注文を引く。
        let value = base | (1 << self.network.len());
        worker.stock = Some(value);
        worker.sent += 1;
        self.network.push(Write { by, token, sequence: worker.sent, base, value });
        true
    }

    /// 持ち主ならロックを空ける。どちらにしても、取得した回数のほかは忘れる。
    fn release(&mut self, client: Client) {
        if self.holder == Some(client) {
            self.holder = None;
        }
        let worker = &mut self.workers[client as usize];
        *worker = Worker { grants: worker.grants, ..Worker::default() };
    }

    /// `nth` 番目の書き込みを在庫に届け、`design` の条件を満たせば受理する。
    fn deliver(&mut self, nth: usize, design: Design, events: &mut Vec<Event>) {
        let write = self.network[nth];
        let (max_token, last_sequence) = self.fence;
        let is_accepted = match design {
            Design::Plain | Design::Unfenced | Design::Watching => true,
            Design::Fenced | Design::Registering => write.token >= max_token,
            Design::Sequenced => (write.token, write.sequence) == (max_token, last_sequence + 1),
            Design::CompareAndSet => write.base == self.stock,
        };
        if !is_accepted {
            return;
        }

        // トークンを比べる対策だけが、受理した書き込みを覚える。
        match design {
            // この 2 つはシーケンス番号を比べないので、0 のままにする。
            Design::Fenced | Design::Registering => self.fence = (write.token, 0),
            Design::Sequenced => self.fence = (write.token, write.sequence),
            _ => {}
        }
        events.push(Event::Accepted(write, self.stock));
        self.stock = write.value;
    }
}

/// どの順序でも成り立ってほしいこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    /// 持っているつもりのクライアントは、同時に 2 人にならない
    OneBeliever,
    /// 新しい保持の書き込みを受理したあとは、古い保持の書き込みを受理しない
    NeverGoBack,
    /// 在庫から引いた注文が、あとの書き込みで元に戻らない
    NoLostUpdate,
}

/// すべての [`Property`] を見張る。
#[derive(Clone, Copy, Debug)]
pub struct Properties;

impl Monitor<Event> for Properties {
    /// 受理された書き込みの、いちばん大きいトークン
    type Memory = u8;

    fn start(&self) -> u8 {
        0
    }

    fn observe(&self, newest: &mut u8, event: &Event, broken: &mut Violations) {
        match *event {
            Event::BothBelieve => broken.add(Property::OneBeliever as usize),
            Event::Accepted(write, overwritten) => {
                if write.token < *newest {
                    broken.add(Property::NeverGoBack as usize);
                }
                // 上書きされた値では引いてあった注文が、新しい値にない。
                if overwritten & !write.value != 0 {
                    broken.add(Property::NoLostUpdate as usize);
                }
                *newest = write.token.max(*newest);
            }
        }
    }
}
