//! 描きかけの図。出来事を 1 つずつ手にして、レーンの帯を、そのときの様子に合わせる。

use std::collections::{BTreeMap, BTreeSet};

use chart::{LaneKind, Pen, State, Stop, TimeUnit};
use track::engine::{
    Client, Clock, Event, EventKind, Exchange, Harm, Lease, Loss, Monitor, Restart, Setup, Trace,
};
use track::{Call, INITIAL_STOCK, Ms, Order, Reply, Role, Token, Verb};

use crate::view::{Tokens, View};

// レーンの名前。
pub(crate) const BAND: &str = model_types::DOUBLE_ACQUISITION;
/// ロックサーバーのレーン。
pub const LOCK: &str = "ロック";
/// ストアのレーン。
pub const STOCK: &str = "在庫";
/// 検品機のレーン。
pub const MACHINE: &str = "検品機";
pub(crate) const WAREHOUSE: &str = "倉庫";
/// [`Tokens::Latest`] の図で、ストアの覚えているトークンを書く事実の名前。
pub const LATEST_TOKEN: &str = "直前のトークン";

/// 1 秒の長さ。
const SECOND: Ms = 1_000;

/// 描きかけの図と、続きを描くために覚えておくこと。
pub(crate) struct Draft {
    pub(crate) pen: Pen,
    pub(crate) unit: TimeUnit,
    pub(crate) view: View,
    pub(crate) setup: Setup,
    /// 描いた出来事までを見たモニター
    pub(crate) monitor: Monitor,
    actors: BTreeMap<Client, Actor>,
    /// 「ロック」のレーンに描いてあるリース
    lease: Option<Lease>,
    /// 期限が来ても、ロックサーバーが使用中と答えるリース。失効を描かない
    overstaying: Vec<Lease>,
    /// 最後の `BUSY` が述べたリース。貸したときの応答から覚えているものより、こちらが新しい
    reported: Option<Lease>,
    /// 注文の ID ごとの、最初に受け取ったワーカー
    recipients: BTreeMap<u64, Client>,
    /// 落ちたプロセスと、まだそこへ届き直していない注文
    crashes: Vec<(Client, Option<Order>)>,
    /// 次のリクエストも取得だった取得の、時刻とプロセス
    pub(crate) retried: BTreeSet<(Ms, Client)>,
    /// 実行のどこかで止まるプロセス
    pub(crate) pausing: Vec<Client>,
    /// 拒否された取得を描いた手とプロセスごとの、続けて省いた回数
    pub(crate) polls: BTreeMap<(usize, Client), usize>,
    /// 送った側がまだ結果を知らない呼び出し
    pub(crate) pending_reply: Vec<PendingReply>,
    /// 途中で滞っている呼び出し
    pub(crate) held: Vec<Held>,
    /// いまの在庫を書いた手
    pub(crate) written: Option<usize>,
    /// 直前に届いた書き込みのトークン
    pub(crate) latest: Option<Token>,
    /// 拒否された書き込みの、送り手、値、送り手が拒否を聞いたか
    pub(crate) rejected: Vec<(Client, u64, bool)>,
    /// 最後に在庫を変えたプロセス。そのあとで書き込みが拒否されたら `None`
    pub(crate) last_writer: Option<Client>,
    /// すべての注文を 1 回ずつ引いたあとの在庫
    pub(crate) goal: u64,
    /// 印をつけた害
    pub(crate) harms: Vec<Harm>,
    /// 成功した取得の時刻と、取得したプロセス
    pub(crate) grants: Vec<(Ms, Client)>,
    /// 2 人が同時に、持っているつもりになったことがあるか
    pub(crate) had_double: bool,
}

/// プロセスの様子。
#[derive(Clone, Copy, Default)]
pub(crate) struct Actor {
    /// 持っているつもりのトークン。応答を聞いて始まり、解放を送るか、拒否されるか、落ちると終わる
    pub(crate) belief: Option<Token>,
    /// 最後に送ったリクエストの種類
    pub(crate) last_request: Option<Verb>,
    /// 最後に読んだ在庫
    pub(crate) read: Option<u64>,
    /// 検品の終わる時刻
    pub(crate) inspecting_until: Ms,
    /// 時計を読んだことがあるか
    pub(crate) has_read_clock: bool,
    /// 時計の飛んだ長さの合計。負なら、戻っている
    pub(crate) clock_step: i64,
    /// 最後に遅れて届いた応答
    pub(crate) late_reply: Option<Reply>,
    /// 取得を拒否されて、待っているか
    pub(crate) is_waiting: bool,
    /// 待ち始めた手
    pub(crate) waiting_since: usize,
    /// 止まっているか、落ちているか。動いていれば `None`
    pub(crate) stop: Option<Stop>,
}

/// 途中で滞っている呼び出し。
pub(crate) struct Held {
    pub(crate) client: Client,
    pub(crate) call: Call,
    /// 送った手
    pub(crate) sent: usize,
}

/// 遅れている応答か、これから来るタイムアウト。
#[derive(Clone, Copy)]
pub(crate) struct PendingReply {
    /// 送った側が、結果を知る時刻
    pub(crate) at: Ms,
    pub(crate) client: Client,
    pub(crate) exchange: Exchange,
    /// 呼び出しを描いた手
    pub(crate) step: usize,
}

impl Draft {
    /// `events` に出てくるプロセスのレーンを持つ、手 0 だけの図。
    pub(crate) fn new(trace: &Trace, events: &[Event], view: View) -> Draft {
        let actors = actors(events, view);
        let lanes = lanes(&actors, view);
        // リース期間の短い、本物の時計での実行は、秒では描けない。
        let in_millis = view.in_millis || trace.setup.ttl <= SECOND;
        let pauses = trace.events.iter().filter(|event| event.what == EventKind::Paused);
        let mut draft = Draft {
            pen: Pen::new(&trace.title, lanes),
            unit: if in_millis { TimeUnit::Milliseconds } else { TimeUnit::Seconds },
            view,
            setup: trace.setup,
            monitor: Monitor::new(trace.setup),
            actors,
            lease: None,
            reported: None,
            recipients: BTreeMap::new(),
            crashes: Vec::new(),
            overstaying: overstaying(trace),
            pausing: pauses.map(|event| event.client).collect(),
            retried: retried(trace),
            polls: BTreeMap::new(),
            pending_reply: Vec::new(),
            held: Vec::new(),
            written: None,
            latest: None,
            rejected: Vec::new(),
            last_writer: None,
            goal: goal(trace),
            harms: Vec::new(),
            grants: Vec::new(),
            had_double: false,
        };
        draft.close_step(0);
        draft
    }

    /// `client` の様子。初めてなら、何も持っていない様子で加える。
    pub(crate) fn actor(&mut self, client: Client) -> &mut Actor {
        self.actors.entry(client).or_default()
    }

    /// 図の単位に切り捨てた時刻。
    pub(crate) fn time(&self, at: Ms) -> u64 {
        if self.unit == TimeUnit::Seconds { at / SECOND } else { at }
    }

    /// 「10 秒」のような、単位のついた時刻。
    pub(crate) fn when(&self, at: Ms) -> String {
        format!("{} {}", self.time(at), self.unit)
    }

    /// レーンが多く、狭い画面では、トークンを「ロック」のレーンにしか書けないか。
    fn is_crowded(&self) -> bool {
        let resources = [STOCK, MACHINE, WAREHOUSE].into_iter().filter(|it| self.pen.has_lane(it));
        self.actors.len() + resources.count() > 3
            && !self.view.is_plain
            && !self.view.is_for_terminal
    }

    /// トークンを見せる図なら、`client` に置いた印に「トークン 2」を添える。
    pub(crate) fn label_with_token(&mut self, client: Client, token: Option<Token>) {
        if let Some(token) = token
            && self.view.tokens != Tokens::Hidden
            && !self.is_crowded()
        {
            self.pen.mark(client.label(), &format!("トークン {token}"), "");
        }
    }

    /// `event` を描く。`next` は、その次の出来事である。
    pub(crate) fn add(&mut self, event: &Event, next: Option<&Event>) {
        let Event { at, client, .. } = *event;
        // 失効と遅れた応答は、モニターが `event` を見る前の様子で描く。
        self.pass_time(at);

        let before = self.monitor.clone();
        let findings = self.monitor.observe(event);
        self.follow_lock(event);
        match event.what {
            EventKind::Exchanged(exchange) => self.exchange(event, exchange, &before, &findings),
            EventKind::Started => self.start(event),
            EventKind::Finished => *self.actor(client) = Actor::default(),
            EventKind::Paused => self.pause(client),
            EventKind::Resumed => self.resume(client),
            EventKind::Crashed => self.crash(event),
            EventKind::Restarted(restart) => self.restart(restart),
            EventKind::ClockStepped(clock, by) => self.step_clock(clock, by),
            EventKind::Overdue | EventKind::Failed(_) if self.view.tells_every_harm => {
                self.pen.say("実行を打ち切った。");
            }
            // 実行の終わりは手にせず、結末の文で述べる。
            EventKind::Overdue | EventKind::Audited(_) | EventKind::Failed(_) => return,
        }

        if let Some(exchange) = event.exchange().filter(|_| self.view.shows_mistakes) {
            self.mark_mistake(event, exchange.call);
        }
        // 更新の消失の印は、前に書いた手を指す。`written` は、印をつけてから進める。
        self.mark_findings(event, findings);
        if self.monitor.stock() != before.stock() {
            self.written = Some(self.pen.number());
            self.last_writer = Some(client);
        }
        // 次の読み取りを同じ手に含めるなら、手を開けたままにする。
        if !self.is_folded(event, next) {
            self.end_event(at);
        }
    }

    /// 「ロック」の列が、最後の応答と食い違わないようにする。
    fn follow_lock(&mut self, event: &Event) {
        let (role, reply) = match event.what {
            EventKind::Restarted(restart) => (restart.role, None),
            EventKind::Exchanged(Exchange {
                call: Call::Ask(request), reply: Some(reply), ..
            }) => (request.role(), Some(reply)),
            _ => return,
        };
        match (role, reply) {
            (Role::Lock, None | Some(Reply::Granted { .. } | Reply::Ok)) => self.reported = None,
            (Role::Lock, Some(Reply::Busy { token, left, .. })) if self.view.is_for_terminal => {
                let expiry = self.monitor.expiry_after(event.at, left);
                self.reported =
                    self.grants.last().map(|&(_, client)| Lease { client, token, expiry });
            }
            _ => {}
        }
    }

    /// `client` に印 `label` を置く。文は、`client` の呼び名に `predicate` を続けたものである。
    pub(crate) fn mark(&mut self, client: Client, label: &str, predicate: &str) {
        // 英字の呼び名のあとにだけ、空白を入れる。
        let space = if client == Client::Admin { "" } else { " " };
        self.pen.mark(client.label(), label, &format!("{client}{space}{predicate}"));
    }

    /// `client` に故障の印 `label` を置く。文は、[`Draft::mark`] と同じ形である。
    fn fault(&mut self, client: Client, label: &str, predicate: &str) {
        self.pen.fault(client.label(), label, &format!("{client} {predicate}"));
    }

    /// 起動は、筋書きが同じ注文をもう一度渡したときと、
    /// 途中の実行で、読者が起動し直したときだけ描く。
    fn start(&mut self, &Event { client, order, .. }: &Event) {
        let was_stopped = self.actor(client).stop.is_some();
        *self.actor(client) = Actor::default();
        if was_stopped && self.view.is_live() {
            self.mark(client, "起動", "が起動し直し、同じ注文を受け取った。");
        }
        let Some(order) = order.filter(|_| self.setup.is_scripted) else { return };
        // クラッシュに続く再配信は、クラッシュの印で分かる。
        if let Some(index) = self.crashes.iter().position(|it| *it == (client, Some(order))) {
            self.crashes.remove(index);
        } else if let Some(first) = self.recipients.get(&order.id) {
            self.fault(client, &format!("{first} の注文の再配信"), "にも、同じ注文が届いた。");
        } else {
            self.recipients.insert(order.id, client);
        }
    }

    /// 停止を描く。持っているつもりのトークンは、そのまま残る。
    fn pause(&mut self, client: Client) {
        self.actor(client).stop = Some(Stop::Paused);
        self.fault(client, "停止", "が止まった。止まったことに自分では気づけない。");
    }

    /// 停止からの再開を描く。
    fn resume(&mut self, client: Client) {
        self.actor(client).stop = None;
        self.mark(client, "再開", "が再開した。止まったところから続ける。");
    }

    /// クラッシュを描く。プロセスの覚えていたことは、すべて消える。
    fn crash(&mut self, &Event { client, order, .. }: &Event) {
        self.crashes.push((client, order));
        *self.actor(client) = Actor { stop: Some(Stop::Dead), ..Actor::default() };
        // 落ちたプロセスには、遅れた応答もタイムアウトも届かない。
        self.pending_reply.retain(|pending_reply| pending_reply.client != client);
        self.fault(client, "クラッシュ", "がクラッシュした。メモリにあった状態は失われた。");
    }

    /// サーバーの再起動を描く。最後の記録を失うものは、巻き戻りとして描く。
    fn restart(&mut self, restart: Restart) {
        let server = if restart.role == Role::Lock { LOCK } else { STOCK };
        // 在庫を見せない図では、ストアの再起動を描かない。
        if !self.pen.has_lane(server) {
            return;
        }
        let (label, predicate) = match restart.loss {
            Loss::Nothing => ("再起動でメモリを失う", "が kill -9 で落ち、再起動した。"),
            Loss::Unsynced => ("電源断で未同期の記録を失う", "が電源断で落ち、再起動した。"),
            Loss::Latest(count) => (
                "巻き戻りで記録を失う",
                &*format!("が古いコピーに切り替わり、最後の {count} 件の記録を失った。"),
            ),
        };
        self.pen.fault(server, label, &format!("{}{predicate}", restart.role.label()));
        if let Some(ttl) = restart.ttl {
            self.pen.say(&format!("リース期間は {}になった。", self.when(ttl)));
        }
    }

    /// 時計が `by` ミリ秒だけ飛んだことを描く。負なら、戻っている。
    fn step_clock(&mut self, clock: Clock, by: i64) {
        let direction = if by < 0 { "戻った" } else { "進んだ" };
        let label = &format!("時計が {}{direction}", self.when(by.unsigned_abs()));
        let predicate = format!("の{label}。");
        match clock {
            Clock::Worker(client) => {
                self.actor(client).clock_step += by;
                self.fault(client, label, &predicate);
            }
            Clock::Lock => self.pen.fault(LOCK, label, &format!("ロックサーバー{predicate}")),
        }
    }

    /// `event` が取得で、`next` の読み取りを同じ手に含めるか。
    fn is_folded(&self, event: &Event, next: Option<&Event>) -> bool {
        let is_read_next =
            next.is_some_and(|it| it.client == event.client && it.is_call(Verb::Read));
        self.view.folds_reads && event.is_call(Verb::Acquire) && is_read_next
    }

    /// 時刻 `now` までにひとりでに起きること、つまり失効と、応答やタイムアウトの到着を描く。
    pub(crate) fn pass_time(&mut self, now: Ms) {
        self.pending_reply.sort_by_key(|pending_reply| pending_reply.at);
        while let Some(&pending_reply) = self.pending_reply.first()
            && pending_reply.at <= now
        {
            self.pending_reply.remove(0);
            // 時刻の順に描くため、到着より前の失効を先に済ませる。
            self.expire(pending_reply.at);
            self.hear(pending_reply);
            self.end_event(pending_reply.at);
        }
        self.expire(now);
    }

    /// 描いてあるリースが時刻 `now` までに切れていれば、失効の手を足す。
    fn expire(&mut self, now: Ms) {
        if let Some(lease @ Lease { client, expiry, .. }) = self.lease
            && expiry <= now
            && !self.overstaying.contains(&lease)
        {
            if self.view.is_plain {
                self.mark(client, "ロック失効", "のロックが期限を迎え、失効した。");
            } else {
                self.pen.mark(LOCK, "失効", &format!("{client} のリースが期限を迎え、失効した。"));
            }
            // ここで `self.lease` も更新されるので、同じ失効を二度は描かない。
            self.end_event(expiry);
        }
    }

    /// 1 つの出来事を描き終える。
    /// 途中の実行では、読者の 1 手に起きたことをまとめるので、まだ手を終えない。
    fn end_event(&mut self, at: Ms) {
        if self.view.is_live() {
            self.show_lock(at);
        } else {
            self.close_step(at);
        }
    }

    /// 帯と事実を時刻 `at` の様子に合わせて、手を終える。
    pub(crate) fn close_step(&mut self, at: Ms) {
        // `show_actors` は、`show_lock` の更新した `self.lease` を見る。
        self.show_lock(at);
        self.show_actors();
        if self.view.shows(Verb::Write) {
            self.show_stock();
        }
        if self.view.shows(Verb::Inspect) {
            self.show_machine(at);
        }
        if self.view.shows(Verb::Ship) {
            self.pen.set_state(WAREHOUSE, State::idle(&self.monitor.shipped().to_string()));
        }
        self.pen.fact("現在", &self.time(at).to_string());
        self.pen.end(self.time(at));
    }

    /// 「ロック」のレーンと、持ち主、期限、トークンの事実を、時刻 `at` のリースに合わせる。
    fn show_lock(&mut self, at: Ms) {
        let overstaying = self.monitor.last_lease().filter(|it| self.overstaying.contains(it));
        let lease = match self.reported {
            Some(reported) => (at < reported.expiry).then_some(reported),
            None => self.monitor.lease(at).or(overstaying),
        };
        let previous = std::mem::replace(&mut self.lease, lease);

        // 事実の欄を書く。期限のないロックでは、期限が `Ms::MAX` になっている。
        let expiry = lease.filter(|it| it.expiry < Ms::MAX).map(|it| self.time(it.expiry));
        self.pen.fact("持ち主", lease.map_or("(空き)", |lease| lease.client.label()));
        self.pen.fact("期限", &or_dash(expiry));
        if self.view.tokens != Tokens::Hidden {
            self.pen.fact("トークン", &or_dash(self.monitor.last_token()));
        }

        // 帯を描く。期限のないことは、それを教える図にだけ書く。
        let Some(Lease { client, token, .. }) = lease else {
            self.pen.set_state(LOCK, State::idle("(空き)"));
            return;
        };
        let until = match expiry {
            Some(expiry) => format!(" 期限 {expiry}"),
            None if self.view.shows_mistakes => " 期限なし".to_owned(),
            None => String::new(),
        };
        let has_token = self.view.tokens != Tokens::Hidden && self.is_crowded();
        let tag = if has_token { format!(" トークン {token}") } else { String::new() };
        let bar = State::solid(&format!("{client}{tag}{until}")).by(client.label());
        match previous {
            // 同じリースなら、描いてある帯がそのまま続く。
            _ if previous == lease => {}
            // 延長では保持が続くので、帯を切らずに新しい期限を書く。
            Some(it) if it.client == client && it.token == token => {
                self.pen.set_state(LOCK, bar.continued(until.trim_start()));
            }
            // 新しいリースでは、帯を引き直す。
            _ => self.pen.set_state(LOCK, bar),
        }
    }

    /// 持っているつもりの間は棒を引き、本当に持っている間だけ塗る。
    fn show_actors(&mut self) {
        let holder = self.lease.map(|lease| (lease.client, lease.token));
        let mut believers = Vec::new();
        for (&client, actor) in &self.actors {
            let bar = match actor.belief {
                None => State::idle(""),
                Some(token) if holder == Some((client, token)) => State::solid(""),
                Some(_) => State::hollow(""),
            };
            self.pen.set_state(client.label(), bar.stopped(actor.stop));
            if actor.belief.is_some() {
                believers.push(client.label());
            }
        }

        // 持っているつもりのプロセスが 2 つ以上ある間は、二重取得の帯を塗る。
        let is_double = believers.len() > 1;
        self.had_double |= is_double;
        self.pen.set_state(BAND, if is_double { State::solid("") } else { State::idle("") });
        let names = believers.join(" と ");
        self.pen.fact("つもり", if names.is_empty() { "なし" } else { &names });
    }

    /// 「在庫」のレーンと事実を合わせる。ストアがまだトークンを見ていなければ、最大は `?` と書く。
    fn show_stock(&mut self) {
        let stock = self.monitor.stock().to_string();
        let max = self.monitor.max_token().map_or("?".to_owned(), |max| max.to_string());
        let mut state = State::idle(&stock);
        if self.view.tokens == Tokens::Compared {
            state.note = format!("最大のトークン {max}");
        }
        if self.view.tokens == Tokens::Latest {
            state.note = format!("{LATEST_TOKEN} {}", or_dash(self.latest));
            self.pen.fact(LATEST_TOKEN, &or_dash(self.latest));
        }
        self.pen.set_state(STOCK, state);
        self.pen.fact("値", &stock);
        self.pen.fact("正しい値", &self.goal.to_string());
        self.pen.fact("拒否数", &self.rejected.len().to_string());
        if self.view.tokens != Tokens::Hidden {
            self.pen.fact("最大", &max);
        }
    }

    /// 「検品機」のレーンに、時刻 `at` に検品しているプロセスを並べる。
    fn show_machine(&mut self, at: Ms) {
        let inspecting = self.actors.iter().filter(|(_, actor)| at < actor.inspecting_until);
        let names: Vec<&str> = inspecting.map(|(client, _)| client.label()).collect();
        let state = match names[..] {
            [] => State::idle("(空き)"),
            [only] => State::solid(only).by(only),
            // 重なった検品を片方の色で塗ると、無事に引き継いだように見える。
            _ => State::solid(&names.join(" と ")),
        };
        self.pen.set_state(MACHINE, state);
    }
}

/// `trace` の中で、期限が来たあとも使用中だったリース。
fn overstaying(trace: &Trace) -> Vec<Lease> {
    let mut monitor = Monitor::new(trace.setup);
    let mut leases = Vec::new();
    for event in &trace.events {
        if let Some(Reply::Busy { token, .. }) = event.exchange().and_then(|it| it.reply) {
            let is_due = |lease: &Lease| lease.token == token && lease.expiry <= event.at;
            leases.extend(monitor.last_lease().filter(is_due));
        }
        monitor.observe(event);
    }
    leases.dedup();
    leases
}

/// `trace` の中で、ワーカーが続けてもう一度試した取得。
fn retried(trace: &Trace) -> BTreeSet<(Ms, Client)> {
    let is_request =
        |event: &&Event| event.exchange().is_some_and(|it| matches!(it.call, Call::Ask(_)));
    let mut retried = BTreeSet::new();
    let mut last = [None::<&Event>; Client::ALL.len()];
    for event in trace.events.iter().filter(is_request) {
        if let Some(previous) = last[event.client as usize].replace(event)
            && previous.is_call(Verb::Acquire)
            && event.is_call(Verb::Acquire)
        {
            retried.insert((previous.at, event.client));
        }
    }
    retried
}

/// `trace` に出てくる注文を、すべて 1 回ずつ引いたあとの在庫。
pub(crate) fn goal(trace: &Trace) -> u64 {
    let orders = trace.events.iter().filter_map(|event| event.order);
    let quantities: BTreeMap<_, _> = orders.map(|order| (order.id, order.quantity)).collect();
    INITIAL_STOCK.saturating_sub(quantities.values().sum())
}

/// `events` に出てくるプロセスと、読者がこれから動かせるプロセス。
fn actors(events: &[Event], view: View) -> BTreeMap<Client, Actor> {
    let mut actors: BTreeMap<_, _> =
        view.live.iter().map(|client| (*client, Actor::default())).collect();
    for event in events {
        // 管理者のレーンは、自分でリクエストを送るときだけ作る。
        if event.client != Client::Admin || matches!(event.what, EventKind::Exchanged(_)) {
            actors.insert(event.client, Actor::default());
        }
    }
    actors
}

/// 図のレーン。資源のレーンは、そこへの呼び出しを見せる図にだけ置く。
fn lanes(actors: &BTreeMap<Client, Actor>, view: View) -> Vec<chart::Lane> {
    let mut lanes = vec![chart::Lane::new(BAND, LaneKind::Band).short("二重")];
    lanes.extend(actors.keys().map(|client| actor_lane(*client)));
    lanes.push(chart::Lane::new(LOCK, LaneKind::Service));
    for (verb, name, kind) in [
        (Verb::Write, STOCK, LaneKind::Store),
        (Verb::Inspect, MACHINE, LaneKind::Service),
        (Verb::Ship, WAREHOUSE, LaneKind::Store),
    ] {
        if view.shows(verb) {
            lanes.push(chart::Lane::new(name, kind));
        }
    }
    lanes
}

/// プロセスのレーン。`tone` は色の番号で、A と B は、本のほかの図と同じ色にする。
fn actor_lane(client: Client) -> chart::Lane {
    let tone = match client {
        Client::A => 1,
        Client::B => 2,
        Client::Twin | Client::C => 3,
        Client::Admin => 4,
    };
    chart::Lane::new(client.label(), LaneKind::Actor).tone(tone)
}

/// 事実の欄に書く数。なければ、ダッシュにする。
fn or_dash(number: Option<u64>) -> String {
    number.map_or("—".to_owned(), |number| number.to_string())
}
