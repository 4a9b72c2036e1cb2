//! 出来事を順に受け取り、害と、害を防いだ働きを見つける。
//!
//! 持ち主も在庫も、実際に返った応答だけから求め、サーバーの中は見ない。
//!
//! 時刻、トークン、取得の位置は、`Option` のまま比べる。`None` は、どの値よりも小さい。

use super::event::{Client, Clock, Delivery, Event, EventKind, Exchange, Loss, Restart, Setup};
use super::finding::{Defence, Finding, Harm, Property, seconds};
use super::ledger::Ledger;
use crate::api::io::{Call, Order, Verb};
use crate::api::protocol::{INITIAL_STOCK, Ms, Reply, Request, Role, Token};

/// 検品せずに取得と延長をこれだけ続けたら、期限を待たずに、注文は終わらないとみなす。
const MOST_IDLE_GRANTS: u16 = 500;

/// 1 回の保持。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lease {
    /// 取得したプロセス
    pub client: Client,
    /// そのとき渡されたトークン
    pub token: Token,
    /// 失効する時刻。期限のないロックでは [`Ms::MAX`]
    pub expiry: Ms,
}

/// ここまでの出来事から分かったこと。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Monitor {
    setup: Setup,
    /// ロックサーバーが覚えているはずのリース。誰が解放しても、再起動しても、なくなる
    recorded: Option<Lease>,
    /// 最後に貸したリース。持ち主が自分で解放したときだけ、なくなる
    promised: Option<Lease>,
    /// 最後に取得を拒否した時刻
    refused_at: Ms,
    /// `refused_at` のあとで、解放があったか
    is_vacated: bool,
    /// 成功した取得。古い順に並ぶ
    grants: Vec<(Client, Token)>,
    /// 添字は `client as usize`
    clients: [ClientState; Client::ALL.len()],
    store: Store,
    /// 注文の ID ごとに 1 つ。初めて届いた順に並ぶ
    tallies: Vec<Tally>,
    /// 倉庫が覚えたキー
    shipped_keys: Vec<u64>,
    /// 故障が 1 つでも起きたか
    has_faults: bool,
    /// 注文をキャンセルしてよい実行でだけ、つける
    ledger: Option<Ledger>,
}

/// 1 つのプロセスについて分かったこと。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct ClientState {
    /// 落ちたか、注文を終えたか
    is_gone: bool,
    /// 起動する前に成功していた取得の数。同じクライアントの前のプロセスのトークンは、自分のものではない
    earlier_grants: usize,
    /// 最後に得たリースの期限。解放するか、古いと言われたら消す
    expiry: Option<Ms>,
    /// 最後に読んで、応答も届いた在庫
    read: Option<u64>,
    /// 解放を送ったトークン
    released: Option<Token>,
    /// 最後の検品かタイムアウトのあとで、`GRANTED` を聞いた回数
    idle_grants: u16,
    reading: ClockReading,
    /// 最後の検品。責められない検品は控えない
    inspection: Option<Inspection>,
}

/// 最後に時計を読んでから、どうなったか。まだ読んでいなければ、起動してから数える。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum ClockReading {
    /// まだ検品しておらず、止められてもいない
    #[default]
    Fresh,
    /// 検品する前に止められた。次の 1 箱は、期限を過ぎても責められない
    Outdated,
    /// もう 1 箱を始めた。次の箱の前に止められても、読み直せば気づける
    Spent,
}

/// 1 箱の検品。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Inspection {
    /// 終わる時刻
    end: Ms,
    /// リースをはみ出すか
    is_overrun: bool,
}

/// ストアについて分かったこと。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Store {
    stock: u64,
    /// 受理したか登録した、いちばん大きいトークン。ディスクが巻き戻ったあとは分からない
    max: Option<Token>,
    /// いまの在庫を書いたプロセス
    writer: Option<Client>,
    /// 注文のために受理された書き込み。古い順に並ぶ
    deductions: Vec<Deduction>,
    /// 書いたうちでいちばん新しい保持の、[`Monitor::grants`] の中での位置
    newest_written: Option<usize>,
    /// `APPLY` で受理した注文の ID
    applied: Vec<u64>,
}

/// `order` を引いて、在庫を `stock` にした書き込み。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Deduction {
    order: Order,
    stock: u64,
}

/// 1 件の注文の帳簿。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Tally {
    /// 最初に受け持ったワーカー
    client: Client,
    order: Order,
    /// 検品した箱の数。やり直した分も含む
    inspected: u64,
    /// 在庫への書き込みが、最後に受理されたワーカー
    deducted_by: Option<Client>,
    /// 出荷した個数
    shipped: u64,
}

impl Monitor {
    /// まだ何も起きていないモニター。
    pub fn new(setup: Setup) -> Monitor {
        let store = Store {
            stock: INITIAL_STOCK,
            // まだトークンを見ていない。「分からない」を表す `None` とは区別する。
            max: Some(0),
            writer: None,
            deductions: Vec::new(),
            newest_written: None,
            applied: Vec::new(),
        };
        Monitor {
            setup,
            recorded: None,
            promised: None,
            refused_at: 0,
            is_vacated: false,
            grants: Vec::new(),
            clients: Default::default(),
            store,
            tallies: Vec::new(),
            shipped_keys: Vec::new(),
            has_faults: false,
            ledger: setup.may_refuse.then_some(Ledger::NEW),
        }
    }

    /// 時刻 `now` に、ロックサーバーが貸しているリース。
    pub fn lease(&self, now: Ms) -> Option<Lease> {
        self.recorded.filter(|lease| now < lease.expiry)
    }

    /// 最後に貸して、解放も再起動もされていないリース。期限は問わない。
    pub fn last_lease(&self) -> Option<Lease> {
        self.recorded
    }

    /// 時刻 `now` に貸しているリースが、`client` の取得したもので、まだ解放を送っていないか。
    pub fn is_own_lease(&self, now: Ms, client: Client) -> bool {
        let ClientState { released, earlier_grants, .. } = self.clients[client as usize];
        // 起動してから取得が 1 つもなければ、残っているのは前のプロセスのリースである。
        self.grants.len() > earlier_grants
            && self.lease(now).is_some_and(|it| it.client == client && released != Some(it.token))
    }

    /// 取得を拒否されたワーカーが、次に試す意味のある時刻。
    pub(super) fn next_vacancy(&self) -> Ms {
        match self.recorded {
            // 拒否されたときに続いていたリースに期限があれば、そこで空く。
            Some(lease) if self.refused_at < lease.expiry && lease.expiry < Ms::MAX => lease.expiry,
            // 解放されたあとなら、すぐに試せる。
            _ if self.is_vacated => 0,
            // いつ空くかが応答から分からなければ、間をあけて試す。
            _ => self.refused_at + self.setup.ttl / 2,
        }
    }

    /// `client` が最後に得たリースの期限。手放していれば `None`。
    pub fn expiry(&self, client: Client) -> Option<Ms> {
        self.clients[client as usize].expiry
    }

    /// 最後に渡されたトークン。
    pub fn last_token(&self) -> Option<Token> {
        self.grants.last().map(|(_, token)| *token)
    }

    /// ストアが受理したか登録した、いちばん大きいトークン。分からなければ `None`。
    pub fn max_token(&self) -> Option<Token> {
        self.store.max
    }

    /// いまの在庫。
    pub fn stock(&self) -> u64 {
        self.store.stock
    }

    /// 書き込みの受理された注文を、1 回ずつ引いた在庫。
    pub fn right_stock(&self) -> u64 {
        let deducted = self.tallies.iter().filter(|tally| tally.deducted_by.is_some());
        INITIAL_STOCK.saturating_sub(deducted.map(|tally| tally.order.quantity).sum())
    }

    /// 倉庫が出荷した個数の合計。
    pub fn shipped(&self) -> u64 {
        self.tallies.iter().fold(0, |sum, tally| sum.saturating_add(tally.shipped))
    }

    /// `order` の書き込みが受理されたかと、出荷した個数。
    pub fn progress(&self, order: Order) -> (bool, u64) {
        let tally = self.tallies.iter().find(|tally| tally.order.id == order.id);
        tally.map_or((false, 0), |tally| (tally.deducted_by.is_some(), tally.shipped))
    }

    /// いまの在庫から引かれていないか、出荷し終えていない注文を、最初に受け持ったワーカー。
    pub fn undone(&self) -> Vec<Client> {
        let kept = self.kept_orders(self.store.stock);
        // 消えた分と二重に引いた分が同じ個数なら、在庫は、どの注文も 1 回ずつ引いたのと変わらない。
        let is_even = self.store.stock == self.right_stock();
        let is_deducted =
            |it: &Tally| if is_even { it.deducted_by.is_some() } else { kept.contains(&it.order) };
        let is_undone = |it: &&Tally| !is_deducted(it) || it.shipped < it.order.quantity;
        self.tallies.iter().filter(is_undone).map(|tally| tally.client).collect()
    }

    /// 次の出来事を受け取り、それによって見つかったことを返す。
    pub fn observe(&mut self, event: &Event) -> Vec<Finding> {
        let mut found = Vec::new();
        let client = event.client;
        match event.what {
            EventKind::Started => self.start(event),
            EventKind::Exchanged(exchange) => self.exchange(event, exchange, &mut found),
            EventKind::Paused | EventKind::Resumed => {
                self.has_faults = true;
                if self.state_of(client).reading == ClockReading::Fresh {
                    self.state_of(client).reading = ClockReading::Outdated;
                }
            }
            EventKind::Crashed => {
                self.has_faults = true;
                *self.state_of(client) = ClientState { is_gone: true, ..ClientState::default() };
            }
            EventKind::Finished => self.finish(event, &mut found),
            EventKind::Restarted(restart) => self.restart(restart),
            EventKind::ClockStepped(Clock::Lock, by) => self.step_lock_clock(by),
            EventKind::ClockStepped(Clock::Worker(_), _) => {}
            EventKind::Overdue => {
                found.push(Finding::Harm(Harm::Unfinished { client, limit: self.setup.limit }));
            }
            EventKind::Audited(stock) => {
                self.store.stock = stock;
                self.audit(stock, &mut found);
            }
            EventKind::Failed(ref failure) => {
                found.push(Finding::Harm(Harm::Failed(failure.clone())))
            }
        }
        // 再起動で巻き戻ったか、応答と違うことをしたストアの在庫は、誰の書いたものでもない。
        if let Some(stock) = event.stock.filter(|stock| *stock != self.store.stock) {
            self.store.stock = stock;
            self.store.writer = None;
        }
        // この出来事の出荷も含めて記帳するので、最後に行う。
        self.update_ledger(event, &mut found);
        found
    }

    /// キャンセルの帳簿をつけていれば、そちらにも `event` を記帳する。
    fn update_ledger(&mut self, event: &Event, found: &mut Vec<Finding>) {
        // 注文のない出来事では、`Ledger` は個数を使わない。
        let shipped = self.tally(event).map_or(0, |tally| tally.shipped);
        let newest = self.last_token();
        if let Some(ledger) = &mut self.ledger
            && let Some(sentence) = ledger.observe(event, shipped, newest)
        {
            found.push(Finding::Flaw(Property::Settled, sentence));
        }
    }

    /// `client` でいま動いているプロセスについて、分かったこと。
    fn state_of(&mut self, client: Client) -> &mut ClientState {
        &mut self.clients[client as usize]
    }

    /// `event` の注文の帳簿。注文のない出来事では `None`。
    fn tally(&mut self, event: &Event) -> Option<&mut Tally> {
        let id = event.order?.id;
        // 処理しているのは、たいてい新しい注文である。
        self.tallies.iter_mut().rfind(|tally| tally.order.id == id)
    }

    /// `client` が `token` を得た取得の、[`Monitor::grants`] の中での位置。
    fn grant_of(&self, client: Client, token: Token) -> Option<usize> {
        self.grants.iter().rposition(|grant| *grant == (client, token))
    }

    /// 起動したプロセスを控える。もう一度届いた注文は、前の帳簿を引き継ぐ。
    fn start(&mut self, event: &Event) {
        let client = event.client;
        *self.state_of(client) =
            ClientState { earlier_grants: self.grants.len(), ..ClientState::default() };
        if let Some(order) = event.order
            && self.tally(event).is_none()
        {
            self.tallies.push(Tally { client, order, inspected: 0, deducted_by: None, shipped: 0 });
        }
    }

    /// 注文を終えたプロセスを控える。リースを残したままなら、仕様違反である。
    fn finish(&mut self, event: &Event, found: &mut Vec<Finding>) {
        let client = event.client;
        // 故障があれば、ワーカーの知らないリースが残ることもある。
        if !self.has_faults && self.expiry(client) > Some(event.at) {
            found.push(procedure_violation(format!("{client} は、ロックを解放せずに終わった。")));
        }
        *self.state_of(client) = ClientState { is_gone: true, ..ClientState::default() };
    }

    /// 再起動したサーバーが失いうる状態を、分かったことから除く。
    fn restart(&mut self, restart: Restart) {
        self.has_faults = true;
        match (restart.role, restart.loss) {
            (Role::Lock, _) => self.recorded = None,
            (Role::Store, Loss::Latest(_)) => self.store.max = None,
            // ディスクが巻き戻らなければ、ストアは、応答した内容を覚えているはずである。
            (Role::Store, _) => {}
        }
    }

    /// ロックサーバーの時計が進めば、その分だけ早く失効する。
    fn step_lock_clock(&mut self, by: i64) {
        if let Some(lease) = &mut self.recorded {
            lease.expiry = lease.expiry.saturating_add_signed(-by);
        }
    }

    /// 最後の在庫 `stock` と出荷を、注文と突き合わせる。
    fn audit(&self, stock: u64, found: &mut Vec<Finding>) {
        let ordered = self.tallies.iter().map(|tally| tally.order.quantity).sum();
        let expected = INITIAL_STOCK.saturating_sub(ordered);
        if stock != expected {
            found.push(Finding::Harm(Harm::Stock { actual: stock, expected }));
            return;
        }
        // 在庫が合っていれば、出荷を調べる。報告するのは、最初に合わなかった注文だけである。
        for &Tally { client, order, shipped, .. } in &self.tallies {
            if shipped != order.quantity {
                let harm = Harm::Shipment { client, actual: shipped, expected: order.quantity };
                found.push(Finding::Harm(harm));
                return;
            }
        }
    }

    /// 呼び出しが仕様に合うかを調べ、応答があれば、その相手ごとに控える。
    fn exchange(&mut self, event: &Event, exchange: Exchange, found: &mut Vec<Finding>) {
        // すぐに届く以外の届き方は、どれも故障である。
        self.has_faults |= exchange.delivery != Delivery::Prompt;
        // 落ちたり注文を終えたりしたあとでも、筋書きは同じ呼び名で送れる。
        self.state_of(event.client).is_gone &= exchange.delivery == Delivery::Landed;

        // キャンセルできる注文では、補充を待って取得し直してもよい。
        if event.order.is_some() && !self.setup.may_refuse && exchange.delivery != Delivery::Landed
        {
            self.count_idle_grant(event.client, exchange, found);
        }

        // 滞っていたリクエストは、送ったときに調べてある。
        if let Call::Ask(request) = exchange.call
            && exchange.delivery != Delivery::Landed
        {
            if let Some(sentence) = self.objection(event, request) {
                found.push(procedure_violation(sentence));
            }
            if let Request::Release { token, .. } = request {
                self.state_of(event.client).released = Some(token);
            }
        }

        let Some(reply) = exchange.reply else { return };
        // 古いと言われたワーカーは、リースを失ったことを知っている。
        let is_stale = matches!(reply, Reply::Stale { .. }) && !self.is_redefined(exchange.call);
        if exchange.delivery.is_heard() && is_stale {
            self.state_of(event.client).expiry = None;
        }
        // 延長を拒否されたワーカーは、時計を読まなくても、リースが切れたと分かる。
        let is_lost = exchange.call.verb() == Verb::Renew && reply == Reply::Refused;
        if exchange.delivery.is_heard() && is_lost {
            self.state_of(event.client).reading = ClockReading::Fresh;
        }
        match exchange.call {
            Call::Ask(request) if request.role() == Role::Lock => {
                self.lock_replied(event, request, reply, found);
            }
            Call::Ask(request) => self.store_replied(event, request, reply, found),
            Call::Inspect => self.inspect(event, found),
            Call::Ship { quantity, key } => self.ship(event, quantity, key, found),
            Call::Now => self.state_of(event.client).reading = ClockReading::Fresh,
            Call::Sleep(_) | Call::Random => {}
        }
    }

    /// ロックを得ても働かないワーカーを見つける。
    fn count_idle_grant(&mut self, client: Client, exchange: Exchange, found: &mut Vec<Finding>) {
        let times = &mut self.state_of(client).idle_grants;
        if exchange.call == Call::Inspect || !exchange.delivery.is_heard() {
            *times = 0;
        } else if let Some(Reply::Granted { .. }) = exchange.reply {
            *times += 1;
        }
        if *times == MOST_IDLE_GRANTS {
            found.push(Finding::Harm(Harm::Spinning { client, times: *times }));
        }
    }

    /// `call` の引数と応答の意味を、読者が決めてよいか。
    fn is_redefined(&self, call: Call) -> bool {
        self.setup.may_refuse && matches!(call, Call::Ask(Request::Apply { .. }))
    }

    /// ワーカーが `request` を送ってはいけなかったなら、そのわけ。
    fn objection(&mut self, event: &Event, request: Request) -> Option<String> {
        let client = event.client;
        // トークンのないリクエストと、注文のないプロセスのリクエストは、問わない。
        let token = request.token()?;
        let Tally { order, inspected, .. } = *self.tally(event)?;
        // 意味を読者が決めるリクエストでは、誰にも渡していない数は、トークンではない。
        if self.is_redefined(Call::Ask(request)) && self.grants.iter().all(|it| it.1 != token) {
            return None;
        }
        // 前のプロセスのトークンと、一度も取得していないトークン(`None`)が、これに当たる。
        if self.grant_of(client, token) < Some(self.state_of(client).earlier_grants) {
            return Some(format!("{token} は、この {client} が取得したトークンではない。"));
        }
        // 解放の再送だけは、解放を送ったあとでも許す。
        let is_release = matches!(request, Request::Release { .. });
        if !is_release && self.state_of(client).released == Some(token) {
            return Some(format!("解放を送ったあとのトークン {token} を使っている。"));
        }
        // キャンセルする注文は検品しなくてよいので、検品が済んだかは、出荷のときに調べる。
        if self.setup.may_refuse {
            return None;
        }
        // 読んだ値をそのまま書くのは、トークンを知らせるだけで、在庫を変えない。
        let read = self.state_of(client).read;
        if request.value().is_some_and(|value| Some(value) != read) && inspected < order.boxes {
            let boxes = order.boxes;
            return Some(format!("{boxes} 箱のうち {inspected} 箱しか検品せずに、書いている。"));
        }
        None
    }
}

/// ロックサーバーの応答と、検品。
impl Monitor {
    /// ロックサーバーの応答から、いまの持ち主と期限を控える。
    fn lock_replied(
        &mut self,
        event: &Event,
        request: Request,
        reply: Reply,
        found: &mut Vec<Finding>,
    ) {
        let Event { at, client, .. } = *event;
        match (request, reply) {
            // 取得か延長が成功した。
            (_, Reply::Granted { token, left }) => {
                let lease = Lease { client, token, expiry: self.expiry_after(at, left) };
                // `is_renewal` と `record_grant` は前のリースと比べるので、`lend` より先に呼ぶ。
                if !self.is_renewal(at, request, token) {
                    self.record_grant(at, lease, found);
                }
                self.lend(lease);
                self.state_of(client).expiry = Some(lease.expiry);
            }
            (Request::Acquire { name }, Reply::Busy { holder, token, left }) => {
                let lease = Lease { client, token, expiry: self.expiry_after(at, left) };
                // 応答の前にサーバーが落ちた取得は、ここで初めて、成功していたと分かる。
                if holder == name && Some(token) > self.last_token() {
                    self.grants.push((client, token));
                    self.lend(lease);
                }
                // 使用中なのが自分の保持なら、その期限も分かる。残りの 0 は、期限を示さない。
                if self.grant_of(client, token).is_some() && left > 0 {
                    self.state_of(client).expiry = Some(lease.expiry);
                }
                self.record_refusal(at, client, found);
            }
            (Request::Acquire { .. }, Reply::Refused) => self.record_refusal(at, client, found),
            (Request::Release { token, .. }, Reply::Ok) => self.record_release(event, token),
            _ => {}
        }
    }

    /// `token` を返した `request` が、続いている保持の延長か。
    /// 失効したリースを延ばすのは、前と同じトークンで取得させるのと変わらない。
    fn is_renewal(&self, now: Ms, request: Request, token: Token) -> bool {
        matches!(request, Request::Renew { .. })
            && self.promised.is_some_and(|lease| lease.token == token && now < lease.expiry)
    }

    /// `lease` を、サーバーの覚えているリースとしても、持ち主への保証としても控える。
    fn lend(&mut self, lease: Lease) {
        self.recorded = Some(lease);
        self.promised = Some(lease);
    }

    /// 成功した解放を控える。持ち主でないものの解放では、持ち主への保証は残る。
    fn record_release(&mut self, &Event { client, order, .. }: &Event, token: Token) {
        self.recorded = None;
        self.is_vacated = true;
        // トークンを見ないロックには、筋書きが 0 を添えて解放する。
        let is_tokenless = order.is_none() && token == 0;
        self.promised.take_if(|it| it.client == client && (it.token == token || is_tokenless));
        self.state_of(client).expiry = None;
    }

    /// ロックサーバーの時計で `left` が過ぎる時刻。残りの 0 は、期限がないことを表す。
    pub fn expiry_after(&self, now: Ms, left: Ms) -> Ms {
        if left == 0 {
            return Ms::MAX;
        }
        // 時計の速さは、百分率である。
        now.saturating_add(left.saturating_mul(100).div_ceil(self.setup.lock_clock))
    }

    /// 新しい保持を控える。前の保持と重なるか、トークンが増えていなければ、害である。
    fn record_grant(&mut self, now: Ms, lease: Lease, found: &mut Vec<Finding>) {
        let Lease { client, token, .. } = lease;
        if let Some(previous) = self.promised
            && now < previous.expiry
            // もういない持ち主のリースなら、外されたあとで貸しても、誰とも重ならない。
            && (self.recorded.is_some() || !self.state_of(previous.client).is_gone)
        {
            found.push(Finding::Harm(Harm::TwoHolders { first: previous.client, second: client }));
        }
        if let Some(before) = self.grants.iter().map(|(_, token)| *token).max()
            && token <= before
            // 期限のないロックの 0 は、トークンではない。
            && (token, lease.expiry) != (0, Ms::MAX)
        {
            found.push(Finding::Harm(Harm::TokenReused { token, before }));
        }
        self.grants.push((client, token));
        // 同じトークンをもう一度渡されたなら、それを使っても、解放のあとの使用ではない。
        self.state_of(client).released.take_if(|released| *released == token);
    }

    /// 取得の拒否は、ふつうは順番待ちにすぎない。そうでない 2 つの場合を見分ける。
    fn record_refusal(&mut self, now: Ms, refused: Client, found: &mut Vec<Finding>) {
        self.refused_at = now;
        self.is_vacated = false;
        let Some(Lease { client, expiry, .. }) = self.promised else { return };
        // 再起動で忘れたはずのリースが切れるまで、サーバーが貸さずに待っている。
        if self.recorded.is_none() && now < expiry {
            found.push(Finding::Defence(Defence::Recovering));
        }
        if self.recorded.is_none() || !self.state_of(client).is_gone {
            return;
        }
        // 持ち主はもういないのに、空かない。期限のあるリースがこの先も空かないかは、分からない。
        if expiry == Ms::MAX {
            found.push(Finding::Harm(Harm::Orphaned { holder: client }));
        } else if expiry <= now {
            found.push(Finding::Harm(Harm::RefusedAfterExpiry { client: refused, at: now }));
        }
    }

    /// 検品がリースのうちに終わり、ほかの検品と重ならないかを調べる。
    fn inspect(&mut self, event: &Event, found: &mut Vec<Finding>) {
        let Event { at, client, .. } = *event;
        let Some(tally) = self.tally(event) else { return };
        tally.inspected += 1;
        let end = at + tally.order.inspection;

        // 検品が、自分のリースのうちに終わるかを調べる。
        let ClientState { expiry, reading, .. } = *self.state_of(client);
        self.state_of(client).reading = ClockReading::Spent;
        let is_overrun = expiry.is_none_or(|expiry| expiry < end);
        match expiry {
            None => found.push(procedure_violation("ロックを持たずに検品している。".to_owned())),
            // 時計を読んだあとで止められたワーカーは、期限を過ぎたことを知りようがない。
            Some(_) if is_overrun && reading == ClockReading::Outdated => return,
            Some(expiry) if is_overrun => {
                let mut sentence =
                    format!("検品が終わる前に、リースが時刻 {} 秒に切れる。", seconds(expiry));
                if reading == ClockReading::Spent {
                    sentence += "前の箱のあと、時計を読んでいない。";
                }
                found.push(Finding::Flaw(Property::WithinLease, sentence));
            }
            Some(_) => {}
        }

        // 検品機は 1 台なので、まだ終わっていない検品があれば、重なっている。
        for first in Client::ALL {
            if let Some(other) = self.state_of(first).inspection
                && at < other.end
            {
                // どちらかがリースをはみ出していれば、そのことも害に添える。
                let is_overrun = is_overrun || other.is_overrun;
                found.push(Finding::Harm(Harm::Overlap { first, second: client, is_overrun }));
            }
        }
        self.state_of(client).inspection = Some(Inspection { end, is_overrun });
    }
}

/// ストアの応答と、出荷。
impl Monitor {
    /// ストアの応答から、在庫と、いちばん大きいトークンを控える。
    fn store_replied(
        &mut self,
        event: &Event,
        request: Request,
        reply: Reply,
        found: &mut Vec<Finding>,
    ) {
        let token = request.token();
        match (reply, request.value()) {
            // 読み取りか登録。登録なら、ストアはそのトークンも覚える。
            (Reply::Value(stock), _) => {
                if event.exchange().is_some_and(|it| it.delivery.is_heard()) {
                    self.state_of(event.client).read = Some(stock);
                }
                self.store.stock = stock;
                self.store.max = self.store.max.max(token);
            }
            (Reply::Stale { max }, _) => {
                self.store.max = Some(max);
                if let Some(finding) = self.rejection(event.client, request) {
                    found.push(finding);
                }
            }
            // 書き込み。反映済みの注文への `OK` は、変わったと分からなければ、在庫を変えていないものとする。
            (Reply::Ok, Some(value)) => {
                if let Request::Apply { order, .. } = request {
                    let is_new = insert_sorted(&mut self.store.applied, order);
                    if !is_new && event.stock.is_none_or(|stock| stock == self.store.stock) {
                        found.push(Finding::Defence(Defence::AppliedOnce));
                        return;
                    }
                }
                self.record_write(event, token, event.stock.unwrap_or(value), found);
            }
            _ => {}
        }
    }

    /// ストアが `request` を古いとして拒否したことの意味。古い保持の登録を拒否しただけなら `None`。
    fn rejection(&self, client: Client, request: Request) -> Option<Finding> {
        let grant = request.token().and_then(|token| self.grant_of(client, token));
        let is_newest = grant.is_some_and(|grant| grant + 1 == self.grants.len());
        if is_newest {
            Some(Finding::Harm(Harm::HolderRejected(client)))
        } else if request.value().is_none() {
            None
        } else if grant < self.store.newest_written {
            // 新しい保持がもう書いている。まだなら、拒否できたのは登録があったからである。
            Some(Finding::Defence(Defence::Fenced))
        } else {
            Some(Finding::Defence(Defence::Registered))
        }
    }

    /// 受理された書き込みを控える。新しい保持がもう書いていれば、害である。
    fn record_write(
        &mut self,
        event: &Event,
        token: Option<Token>,
        value: u64,
        found: &mut Vec<Finding>,
    ) {
        let grant = token.and_then(|token| self.grant_of(event.client, token));
        // どの保持のものでもない書き込み(`None`)は、どの保持よりも古いものとして扱う。
        if grant < self.store.newest_written {
            found.push(Finding::Harm(Harm::Overwritten));
        }
        // どちらも書き込む前の在庫や書き手を見るので、それらを更新する前に呼ぶ。
        found.extend(self.blind_write(event, grant).map(Finding::Harm));
        found.extend(self.deduct(event, value).map(Finding::Harm));
        self.store.stock = value;
        self.store.max = self.store.max.max(token);
        self.store.writer = Some(event.client);
        self.store.newest_written = self.store.newest_written.max(grant);
    }

    /// 筋書きが注文なしに送った書き込みの害。引くはずの数が分からないので、
    /// 古い読み取りか、読んでいなければ古い保持 `grant` のまま、ほかの書き込みを消したかを見る。
    fn blind_write(&self, event: &Event, grant: Option<usize>) -> Option<Harm> {
        let client = event.client;
        let victim = self.store.writer.filter(|writer| *writer != client)?;
        let is_behind = match self.clients[client as usize].read {
            Some(read) => read != self.store.stock,
            None => grant.is_some() && grant < self.store.newest_written,
        };
        let is_sent = event.order.is_none() && self.setup.is_scripted;
        (is_sent && is_behind).then_some(Harm::BlindWrite { client, victim })
    }

    /// 在庫を `actual` にする書き込みを記帳する。引いた数が注文と合わなければ、害である。
    fn deduct(&mut self, event: &Event, actual: u64) -> Option<Harm> {
        let client = event.client;
        // 読んだままの在庫を書くのは、トークンを知らせるだけである。
        if actual == self.store.stock && self.state_of(client).read == Some(actual) {
            return None;
        }
        let tally = self.tally(event)?;
        tally.deducted_by = Some(client);
        let order = tally.order;
        // いまの在庫からもう引いてある注文は、在庫を減らしてはいけない。
        let due =
            if self.kept_orders(self.store.stock).contains(&order) { 0 } else { order.quantity };
        self.store.deductions.push(Deduction { order, stock: actual });

        // 害かどうかは、直前の在庫から決める。文には、初めから正しく引いた場合の在庫を示す。
        let next = self.store.stock.saturating_sub(due);
        let expected = self.right_stock();
        if actual == next || actual == expected {
            return None;
        }
        let lost = self.lost_updates(actual);
        if actual < next && lost.is_empty() {
            return Some(Harm::AppliedTwice { actual, expected });
        }
        Some(Harm::LostUpdate { actual, expected, lost })
    }

    /// 在庫 `stock` から引いてある注文。書き込みを、それが引く前の在庫へと順にさかのぼる。
    fn kept_orders(&self, mut stock: u64) -> Vec<Order> {
        let mut kept = Vec::new();
        for deduction in self.store.deductions.iter().rev() {
            if deduction.stock == stock && stock < INITIAL_STOCK {
                kept.push(deduction.order);
                stock += deduction.order.quantity;
            }
        }
        kept
    }

    /// 引いた分が在庫 `stock` に残っていないワーカーと、その個数。
    /// 合計が正しい在庫との差に合わなければ、わけはほかにもあるので、誰も挙げない。
    fn lost_updates(&self, stock: u64) -> Vec<(Client, u64)> {
        let kept = self.kept_orders(stock);
        let missing = self.tallies.iter().filter(|tally| !kept.contains(&tally.order));
        let lost: Vec<_> =
            missing.filter_map(|it| Some((it.deducted_by?, it.order.quantity))).collect();
        let total: u64 = lost.iter().map(|(_, count)| count).sum();
        if stock == self.right_stock() + total { lost } else { Vec::new() }
    }

    /// 倉庫の代わりに、出荷を数える。前と同じキーの依頼は無視する。
    fn ship(&mut self, event: &Event, quantity: u64, key: Option<u64>, found: &mut Vec<Finding>) {
        if let Some(key) = key {
            let is_new = insert_sorted(&mut self.shipped_keys, key);
            if !is_new {
                found.push(Finding::Defence(Defence::ShippedOnce));
                return;
            }
        }
        let may_refuse = self.setup.may_refuse;
        let Some(tally) = self.tally(event) else { return };
        let Tally { order: Order { boxes, .. }, inspected, .. } = *tally;
        if may_refuse && quantity > 0 && inspected < boxes {
            let sentence = format!("{boxes} 箱のうち {inspected} 箱しか検品せずに、出荷している。");
            found.push(procedure_violation(sentence));
        }
        tally.shipped = tally.shipped.saturating_add(quantity);
        let expected = tally.order.quantity;
        if tally.shipped > expected {
            found.push(Finding::Harm(Harm::ShippedTwice { actual: tally.shipped, expected }));
        }
    }
}

/// ワーカーの手順の誤り。`sentence` は、どう誤ったかを述べる。
fn procedure_violation(sentence: String) -> Finding {
    Finding::Flaw(Property::Conduct, sentence)
}

/// 小さい順に並んだ `keys` に `key` を入れる。もうあれば `false` を返す。
/// 並べておくのは、届いた順だけが違う状態を、探索が同じとみなせるようにするためである。
fn insert_sorted(keys: &mut Vec<u64>, key: u64) -> bool {
    let Err(index) = keys.binary_search(&key) else {
        return false;
    };
    keys.insert(index, key);
    true
}
