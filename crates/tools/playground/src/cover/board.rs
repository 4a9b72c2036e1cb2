//! 盤面。2 つのワーカーを擬似コードの 1 行ずつ動かし、どの行で何を見たかを HTML にする。

use track::engine::Client::{A, B};
use track::engine::{
    Client, Delivery, Event, EventKind, Exchange, Lease, Move, Run, Setup, Subject,
};
use track::{Call, Ms, Order, Reply, Request, Verb};

/// 擬似コードの行になる呼び出し。検品と出荷は見せず、前の行に続けて済ませる。
const LINES: [Verb; 4] = [Verb::Acquire, Verb::Read, Verb::Write, Verb::Release];

/// A と B が、1 件ずつ注文を処理する実行。
pub(super) struct Board {
    pub(super) run: Run<'static>,
    /// トークンを見せるか。説明する前の幕では見せない
    shows_tokens: bool,
    /// 前の場面までに見せた出来事の数
    seen: usize,
    /// 前の場面の時刻
    seen_at: Ms,
}

/// ワーカーが、取得してから解放するまで。その間は、失効しても持っているつもりでいる。
struct Tenure {
    client: Client,
    since: Ms,
    until: Option<Ms>,
}

/// 擬似コードの各行に添える、呼び出しの結果の HTML。
type Notes = [String; LINES.len()];

impl Board {
    /// 第 3 章のプログラムを、リース期間 `ttl` で起動する。
    pub(super) fn unfenced(ttl: Ms) -> Board {
        Board { shows_tokens: false, ..Board::start(&double_acquisition::PROGRAM, ttl) }
    }

    /// 第 4 章のプログラムを、本の話のリース期間で起動する。
    pub(super) fn fenced() -> Board {
        Board::start(&fencing::PROGRAM, Setup::STORY.ttl)
    }

    fn start(subject: &'static dyn Subject, ttl: Ms) -> Board {
        let setup = Setup::leasing(ttl);
        let mut run = Run::new(subject, setup, &[]);
        for client in [A, B] {
            run.start_with(client, Order { inspection: 0, ..setup.order(client) });
        }
        Board { run, shows_tokens: true, seen: 0, seen_at: 0 }
    }

    // ── 動かす ──

    /// ここまでを、読者がもう見たものとする。
    pub(super) fn mark_seen(&mut self) {
        self.seen = self.run.events().len();
        self.seen_at = self.run.world().now();
    }

    /// `client` を 1 行進める。
    pub(super) fn step(&mut self, client: Client) {
        let Some(wake) = self.run.world().ready_at(client) else { return };
        self.run.play(Move::WaitUntil(wake));
        self.run.play(Move::Call(client, Delivery::Prompt));
        let is_hidden = |call: Call| !LINES.contains(&call.verb());
        while self.next_call(client).is_some_and(is_hidden) {
            self.run.play(Move::Call(client, Delivery::Prompt));
        }
    }

    /// `client` を、注文を終えるか、ロックを待たされるまで進める。
    pub(super) fn finish(&mut self, client: Client) {
        while self.run.world().ready_at(client).is_some() {
            self.step(client);
            if self.last_exchange(client).is_some_and(Exchange::is_turned_away) {
                return;
            }
        }
    }

    /// A を書く直前で止める。B は、ロックが空くのを待ち始める。
    pub(super) fn stop_a(&mut self) {
        self.step(A);
        self.step(A);
        self.run.play(Move::Pause(A));
        self.step(B);
    }

    /// いまのリースが失効し、持ち主の思い違いが図に見えるまで、時間を進める。
    pub(super) fn wait_for_expiry(&mut self) {
        if let Some(lease) = self.lease() {
            self.run.play(Move::WaitUntil(lease.expiry + self.run.setup().ttl / 2));
        }
    }

    /// A を再開して、2 人の注文を終わらせる。
    pub(super) fn resume_a(&mut self) {
        self.run.play(Move::Resume(A));
        self.finish(A);
        self.finish(B);
    }

    // ── 調べる ──

    /// いま有効なリース。
    pub(super) fn lease(&self) -> Option<Lease> {
        let world = self.run.world();
        world.monitor().lease(world.now())
    }

    /// いまの在庫。
    pub(super) fn stock(&self) -> u64 {
        self.run.world().monitor().stock()
    }

    /// 受理された注文を、すべて引いた在庫。
    pub(super) fn right_stock(&self) -> u64 {
        self.run.world().monitor().right_stock()
    }

    /// 更新が消えたか。
    pub(super) fn has_lost_update(&self) -> bool {
        self.stock() != self.right_stock()
    }

    /// `client` が注文を終えたか。
    pub(super) fn is_done(&self, client: Client) -> bool {
        self.next_call(client).is_none()
    }

    /// `client` の注文の個数。
    pub(super) fn quantity(&self, client: Client) -> u64 {
        self.run.setup().order(client).quantity
    }

    /// `client` が次にする呼び出し。
    pub(super) fn next_call(&self, client: Client) -> Option<Call> {
        self.run.world().next_call(client)
    }

    /// `client` の呼び出しのうち、擬似コードの行になるもの。古い順に並ぶ。
    pub(super) fn exchanges(&self, client: Client) -> impl Iterator<Item = Exchange> {
        let own = self.run.events().iter().filter(move |event| event.client == client);
        own.filter_map(Event::exchange).filter(|it| LINES.contains(&it.call.verb()))
    }

    /// `client` が最後に実行した行。
    pub(super) fn last_exchange(&self, client: Client) -> Option<Exchange> {
        self.exchanges(client).last()
    }

    /// 図に描く取得。まだ解放していないものを、次に長いものを選ぶ。
    fn tenure(&self) -> Option<Tenure> {
        let events = self.run.events();
        let is_grant = |it: Exchange| matches!(it.reply, Some(Reply::Granted { .. }));
        let grants =
            events.iter().enumerate().filter(|(_, it)| it.exchange().is_some_and(is_grant));
        let tenures = grants.map(|(index, &Event { client, at: since, .. })| {
            let release =
                events[index..].iter().find(|it| it.client == client && it.is_call(Verb::Release));
            Tenure { client, since, until: release.map(|it| it.at) }
        });
        // すぐに解放した取得には、描く長さがない。
        tenures
            .filter(|it| it.until != Some(it.since))
            .max_by_key(|it| it.until.unwrap_or(Ms::MAX) - it.since)
    }

    // ── 描く ──

    /// ロック、データベース、2 つのワーカー。
    pub(super) fn html(&self) -> String {
        [self.lock_box(), self.database_box(), self.worker_box(A), self.worker_box(B)].join("\n")
    }

    fn lock_box(&self) -> String {
        let ttl = span(self.run.setup().ttl);
        let state = match (self.lease(), self.tenure()) {
            (Some(Lease { client, expiry, .. }), _) => {
                let left = span(expiry - self.run.world().now());
                format!("<b>{client} が持っている</b> <small>あと {left}</small>")
            }
            (None, Some(Tenure { client, until: None, .. })) => {
                format!("<b>空いている</b> <small>{client} は持っているつもり</small>")
            }
            _ => "<b>空いている</b>".to_owned(),
        };
        let bars = self.tenure().map(|it| self.bars(it)).unwrap_or_default();
        format!("<p class=\"shared lock\"><span>ロック(期限 {ttl})</span> {state}{bars}</p>")
    }

    /// リースと、持ち主の帯。`--from` と `--to` は、前の場面といまの経過時間で、期限を 100 とする。
    fn bars(&self, Tenure { client, since, until }: Tenure) -> String {
        let (events, ttl) = (self.run.events(), self.run.setup().ttl);
        let end = until.unwrap_or(self.run.world().now());
        let [from, to] =
            [self.seen_at.min(end), end].map(|at| (at.saturating_sub(since) * 100 / ttl).min(150));
        let is_stopped = events.iter().any(|it| it.what == EventKind::Paused);
        let (stopped, name) = if is_stopped { (" stopped", "停止") } else { ("", "経過") };
        let running = if from < to { " running" } else { "" };
        let expiry = if to >= 100 { "失効" } else { until.map_or("", |_| "解放") };
        format!(
            "<span class=\"bars worker-{client}{stopped}{running}\" style=\"--from:{from};--to:{to}\">\
             {client} の期限<i class=\"lease\"></i><em>{expiry}</em>\
             {name} {}<i class=\"belief\"></i></span>",
            span(end - since)
        )
    }

    fn database_box(&self) -> String {
        let (class, remark) = if self.has_lost_update() {
            (" lost", format!("✗ 正しくは {}", self.right_stock()))
        } else if self.is_done(A) && self.is_done(B) {
            (" right", "✓ 正しい".to_owned())
        } else {
            let max =
                self.run.world().monitor().max_token().filter(|it| self.shows_tokens && *it > 0);
            ("", max.map(|max| format!("受理したトークン {max}")).unwrap_or_default())
        };
        format!(
            "<p class=\"shared{class}\"><span>データベース</span> \
             <b>在庫 <data value=\"{0}\">{0}</data></b> <small>{remark}</small></p>",
            self.stock()
        )
    }

    fn worker_box(&self, client: Client) -> String {
        let (class, state) = if self.run.world().is_paused(client) {
            (" stopped", "止まっている")
        } else if self.is_done(client) {
            ("", "終わった")
        } else {
            ("", "")
        };
        let write = format!("{} 個引いて書く", self.quantity(client));
        let code = ["ロックを取る", "在庫を読む", &write, "ロックを返す"];
        let next = self.next_call(client).map(Call::verb);
        let mut lines = String::new();
        for ((verb, code), note) in LINES.into_iter().zip(code).zip(self.notes(client)) {
            let current = if next == Some(verb) { " aria-current=\"step\"" } else { "" };
            lines += &format!("\n<li{current}>{code} <span>{note}</span></li>");
        }
        format!(
            "<div class=\"worker worker-{client}{class}\">\
             <p><b>サーバー {client}</b> <small>{state}</small></p><ol>{lines}</ol></div>"
        )
    }

    /// `client` の各行の結果。やり直したワーカーでは、前の回の結果を消した形で残す。
    fn notes(&self, client: Client) -> Notes {
        let mut before = Notes::default();
        let mut latest = Notes::default();
        // 初めて見せる結果は、起きた順に現れるようにする。
        let mut turn = 0;
        for (index, event) in self.run.events().iter().enumerate() {
            let Some(exchange) = event.exchange() else { continue };
            let Some(line) = line_of(exchange.call) else { continue };
            let is_new = index >= self.seen;
            turn += usize::from(is_new);
            if event.client != client {
                continue;
            }
            if line == 0 && !latest[LINES.len() - 1].is_empty() {
                before = std::mem::take(&mut latest);
            }
            let result = self.result(exchange);
            latest[line] = if is_new {
                format!("<ins style=\"--turn:{turn}\">{result}</ins>")
            } else {
                result
            };
        }

        if let Some(call @ Call::Ask(Request::Write { value, .. })) = self.next_call(client)
            && let Some(line) = line_of(call)
        {
            latest[line] = format!("<i>{value} を書く直前</i>");
        }
        std::array::from_fn(|line| match &before[line] {
            old if old.is_empty() => latest[line].clone(),
            old => format!("<del>{old}</del> {}", latest[line]),
        })
    }

    /// 呼び出しの結果を述べる、短い言葉。
    fn result(&self, exchange: Exchange) -> String {
        let Call::Ask(request) = exchange.call else { return String::new() };
        match (request, exchange.reply) {
            (_, Some(Reply::Granted { token, .. })) if self.shows_tokens => {
                format!("トークン {token}")
            }
            (_, Some(Reply::Granted { .. })) => "取れた".to_owned(),
            (Request::Acquire { .. }, _) => "空くのを待つ".to_owned(),
            (_, Some(Reply::Value(stock))) => format!("{stock} だった"),
            (Request::Write { value, .. }, Some(Reply::Ok)) => format!("{value} を書いた"),
            (Request::Write { value, .. }, _) => format!("{value} は拒否"),
            (_, Some(Reply::Ok)) => "返した".to_owned(),
            _ => "期限切れ".to_owned(),
        }
    }
}

/// `call` に当たる、擬似コードの行。0 から数える。
fn line_of(call: Call) -> Option<usize> {
    LINES.iter().position(|verb| *verb == call.verb())
}

/// 時間の長さ。2 分までは秒で、その先は分で、端数は切り上げて書く。
pub(super) fn span(length: Ms) -> String {
    if length <= 120_000 {
        return format!("{} 秒", length.div_ceil(1_000));
    }
    format!("{} 分", length.div_ceil(60_000))
}
