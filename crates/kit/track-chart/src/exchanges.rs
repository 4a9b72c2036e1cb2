//! 呼び出しとその結果を、印と矢印と文にする。

use track::engine::{Client, Defence, Delivery, Event, Exchange, Finding, Lease, Monitor};
use track::{Call, Ms, Name, Reply, Request, Role, Token, Verb};

use crate::draft::{Draft, Held, LOCK, PendingReply, STOCK, WAREHOUSE};
use crate::view::Tokens;

/// ロックサーバーとのやりとりを述べる言葉。
struct Phrase {
    /// 印の言葉
    label: String,
    /// 送った側の呼び名に続ける文
    predicate: String,
}

impl Phrase {
    /// 印の言葉 `label` と、文の続き `predicate` から作る。
    fn new(label: &str, predicate: &str) -> Phrase {
        Phrase { label: label.to_owned(), predicate: predicate.to_owned() }
    }
}

impl Draft {
    /// 1 回の呼び出しを描く。`before` は、この呼び出しの前のモニターである。
    pub(crate) fn exchange(
        &mut self,
        event: &Event,
        exchange: Exchange,
        before: &Monitor,
        findings: &[Finding],
    ) {
        let Exchange { call, reply, .. } = exchange;
        let is_for_lock = destination(call) == LOCK;
        let previous = self.actor(event.client).last_request;
        if let Call::Ask(_) = call {
            self.actor(event.client).last_request = Some(call.verb());
        }
        self.drop_belief(event.client, exchange);
        // 落ちたあとで筋書きが送ったなら、そのプロセスは起動し直している。
        if exchange.delivery != Delivery::Landed {
            self.actor(event.client).stop = None;
        }
        // ロックサーバーとのやりとりは、どの図にも描く。
        if !is_for_lock && !self.view.shows(call.verb()) {
            return;
        }

        // 読んだあと、解放せずに送る取得は、最新のトークンを知るためのものである。
        let is_lookup = self.view.is_for_terminal
            && (previous, call.verb()) == (Some(Verb::Read), Verb::Acquire);
        if is_lookup {
            self.mark(event.client, "トークンを調べる", "がトークンを調べた。");
        }
        // ストアか倉庫が、済んだ注文の繰り返しだと見分けたか。
        let is_repeat = findings.iter().any(|finding| {
            matches!(finding, Finding::Defence(Defence::AppliedOnce | Defence::ShippedOnce))
        });
        match (call, reply) {
            (_, None) => self.unanswered(event, exchange),
            (_, Some(Reply::Busy { token, .. })) if is_lookup => {
                self.pen.arrow([event.client.label(), LOCK], true, &token.to_string());
            }
            (Call::Ask(request), Some(reply)) if is_for_lock => {
                // 害の起きた拒否は、繰り返しでも省かない。
                if findings.iter().any(|it| matches!(it, Finding::Harm(harm) if self.is_news(harm)))
                {
                    self.actor(event.client).is_waiting = false;
                }
                self.lock(event, exchange, request, reply, before.lease(event.at));
                if self.pen.has_words() && findings.contains(&Finding::Defence(Defence::Recovering))
                {
                    self.pen.mark(LOCK, "失効を待つ", "");
                }
            }
            // ストアへのリクエストは、書く値があれば書き込みで、なければ読み取りである。
            (Call::Ask(request), Some(reply)) => match request.value() {
                Some(value) => {
                    self.say_arrival(event, request);
                    // 持ち主の書き込みが通るのは当然なので、わけを添えない。
                    let is_holder =
                        before.lease(event.at).is_some_and(|it| it.client == event.client);
                    let latest = std::mem::replace(&mut self.latest, request.token());
                    let is_latest = self.view.tokens == Tokens::Latest;
                    let known = if is_latest { latest } else { before.max_token() };
                    let comparison = self.comparison(request, reply, known.filter(|_| !is_holder));
                    self.write(event.client, exchange, value, comparison, is_repeat);
                    if let Some((from, to)) = latest.zip(self.latest).filter(|_| is_latest) {
                        self.pen
                            .say(&format!("ストアの覚えるトークンは、{from} から {to} になった。"));
                    }
                    // 滞っていた書き込みのトークンは、送った手に書いてある。
                    if exchange.delivery != Delivery::Landed {
                        self.label_write(event.client, request);
                    }
                }
                None if exchange.delivery == Delivery::Landed => {
                    self.stray_read(event.client, exchange);
                }
                None => self.read(event.client, request, reply),
            },
            (Call::Ship { quantity, .. }, _) => {
                self.ship(event.client, exchange, quantity, is_repeat)
            }
            (Call::Inspect, _) => self.inspect(event),
            (Call::Now | Call::Sleep(_) | Call::Random, _) => self.look_at_clock(event),
        }
        // いまの手の番号を控えるので、手を終える前に予約する。
        self.await_outcome(event, exchange);
    }

    /// 書き込みの成否を決める値を添える。出荷まで描く図の主題は、トークンではなく注文の重複である。
    fn label_write(&mut self, client: Client, request: Request) {
        match request {
            Request::Apply { order, .. } if self.view.shows(Verb::Ship) => {
                self.pen.mark(client.label(), &format!("注文 {order}"), "")
            }
            _ => self.label_with_token(client, request.token()),
        }
    }

    /// 解放を送るか、トークンが古いと聞いたら、もう持っているつもりではない。
    /// 図に描かない呼び出しでも同じである。
    fn drop_belief(&mut self, client: Client, Exchange { call, reply, delivery }: Exchange) {
        // 図に描く呼び出しなら、遅れた応答は、届いたときに `hear` が扱う。
        let is_heard_now = if self.view.shows(call.verb()) {
            delivery == Delivery::Prompt
        } else {
            delivery.is_heard()
        };
        let is_fenced = is_heard_now && matches!(reply, Some(Reply::Stale { .. }));
        // 滞っていた解放は、送ったときに数えてある。
        let is_releasing = call.verb() == Verb::Release && delivery != Delivery::Landed;
        if is_fenced || is_releasing {
            self.actor(client).belief = None;
        }
    }

    /// 送った側が結果をすぐには知らないなら、故障の印を置き、知るときの手を予約する。
    fn await_outcome(&mut self, event: &Event, exchange: Exchange) {
        let delay = match exchange.delivery {
            Delivery::Prompt | Delivery::Landed => return,
            Delivery::ReplyLate(delay) => {
                self.pen.fault(destination(exchange.call), "応答の遅れ", "");
                delay
            }
            Delivery::ReplyTooLate(delay) => {
                let label = format!("応答が {}遅れる", self.when(delay));
                self.pen.fault(event.client.label(), &label, "応答は、間に合わない。");
                self.setup.timeout()
            }
            Delivery::ReplyLost => {
                self.pen.fault(event.client.label(), "応答の消失", "応答は、途中で失われた。");
                self.setup.timeout()
            }
            Delivery::Dropped | Delivery::Held => {
                let label =
                    if exchange.delivery == Delivery::Held { "遅延" } else { "届かず消失" };
                self.pen.fault(event.client.label(), label, "");
                self.setup.timeout()
            }
            Delivery::Interrupted(_) => self.setup.timeout(),
        };
        let step = self.pen.number();
        self.pending_reply.push(PendingReply {
            at: event.at + delay,
            client: event.client,
            exchange,
            step,
        });
    }

    /// 遅れた応答か、タイムアウトを描く。
    pub(crate) fn hear(&mut self, PendingReply { client, exchange, step, .. }: PendingReply) {
        // 遅れて届く応答がなければ、送った側に見えるのはタイムアウトである。
        let (Delivery::ReplyLate(_), Some(reply)) = (exchange.delivery, exchange.reply) else {
            self.mark(client, "タイムアウト", "は応答を待ちきれず、タイムアウトした。");
            return;
        };
        let is_yes = matches!(reply, Reply::Granted { .. } | Reply::Ok | Reply::Value(_));
        let label = match reply {
            Reply::Granted { left, .. } if self.view.shows_mistakes => {
                format!("あと {}", self.when(left))
            }
            _ => "応答".to_owned(),
        };
        self.pen.arrow_since(step, [destination(exchange.call), client.label()], is_yes, &label);
        self.actor(client).late_reply = Some(reply);
        self.pen.say(&format!("遅れていた応答が、{client} に届いた。"));
        self.update_belief(client, reply);
    }

    /// 応答のない呼び出しを描く。滞ったものは、届いたときに矢印を引けるように控える。
    fn unanswered(&mut self, event: &Event, exchange: Exchange) {
        let client = event.client;
        let noun = self.noun(event, exchange.call);
        let label = match written_by(exchange.call) {
            Some(value) => format!("送信 {value}"),
            None => format!("{noun}を送信"),
        };
        let fate = match exchange.delivery {
            Delivery::Held => "まだ届いていない",
            Delivery::Dropped => "途中で失われた",
            // 応答のない届き方の残りは、`Interrupted` である。
            _ => "応答の前に、相手が落ちた",
        };
        if exchange.delivery == Delivery::Held {
            self.held.push(Held { client, call: exchange.call, sent: self.pen.number() });
        }
        self.mark(client, &label, &format!("が{noun}を送った。{fate}。"));
        self.label_with_token(client, token_of(exchange.call));
    }

    /// 文の中での、呼び出しの名前。書き込みには、「(100 − 3 = 97)」のような計算を添える。
    fn noun(&mut self, event: &Event, call: Call) -> String {
        let Some(value) = written_by(call) else {
            let noun = match call.verb() {
                Verb::Acquire => "取得",
                Verb::Renew => "延長",
                Verb::Release => "解放",
                Verb::Read => "読み取り",
                // 通信する呼び出しの残りは、`Ship` である。
                _ => "出荷の依頼",
            };
            return noun.to_owned();
        };
        // 計算を添えるのは、読んだ在庫から注文の個数を引いた値のときだけである。
        if let Some(read) = self.actor(event.client).read
            && let Some(order) = event.order
            && value.checked_add(order.quantity) == Some(read)
        {
            return format!("書き込み({read} − {} = {value})", order.quantity);
        }
        format!("書き込み({value})")
    }

    /// 届いた呼び出しの矢印を引く。
    /// 滞っていたものなら送った手から引き、そうでなければ、送った側に印 `sent` も置く。
    fn arrive(
        &mut self,
        client: Client,
        exchange: Exchange,
        sent: &str,
        is_yes: bool,
        verdict: &str,
    ) {
        let ends = [client.label(), destination(exchange.call)];
        let is_origin = |held: &Held| held.client == client && held.call == exchange.call;
        if exchange.delivery == Delivery::Landed
            && let Some(index) = self.held.iter().position(is_origin)
        {
            let origin = self.held.remove(index);
            self.pen.arrow_since(origin.sent, ends, is_yes, verdict);
        } else {
            self.pen.mark(client.label(), sent, "");
            self.pen.arrow(ends, is_yes, verdict);
        }
    }

    /// ロックサーバーとのやりとりを描く。
    /// `previous` は、このリクエストの前に貸していたリースである。
    fn lock(
        &mut self,
        event: &Event,
        exchange: Exchange,
        request: Request,
        reply: Reply,
        previous: Option<Lease>,
    ) {
        let client = event.client;
        let was_waiting = self.actor(client).is_waiting;
        let is_waiting = exchange.is_turned_away() && !self.adopts_lease(event);
        self.actor(client).is_waiting = is_waiting;

        // 拒否として描くのは、待たされた取得と、拒否された解放である。
        let is_refusal =
            is_waiting || matches!((request, reply), (Request::Release { .. }, Reply::Refused));
        if is_refusal && self.omits_refusal(event, exchange, was_waiting && is_waiting) {
            if self.view.shows_refusals && self.view.is_for_terminal {
                let step = self.actor(client).waiting_since;
                *self.polls.entry((step, client)).or_default() += 1;
            }
            return;
        }
        self.actor(client).waiting_since = self.pen.number();

        // 成功した取得は、結末の文のために控える。
        if let (Request::Acquire { .. }, Reply::Granted { .. }) = (request, reply) {
            self.grants.push((event.at, client));
        }
        let phrase = self.phrase(event, request, reply, previous);
        self.draw_phrase(client, exchange, phrase, !is_refusal);
        match (request, reply, previous) {
            // 読者の筋書きでは、「ロック」の列が拒否のわけを示している。
            (_, Reply::Busy { .. } | Reply::Refused, _) if self.view.is_for_terminal => {}
            (Request::Acquire { name }, Reply::Granted { .. }, _) if self.view.shows_names => {
                self.pen.mark(client.label(), &format!("名前 {name}"), "")
            }
            _ if !exchange.delivery.is_heard() => {}
            (_, Reply::Busy { holder, .. }, _) if !is_waiting => {
                self.pen.mark(client.label(), &format!("持ち主 {holder} は自分"), "")
            }
            (Request::Release { .. }, Reply::Ok, Some(it)) if it.client != client => {
                self.pen.arrow([client.label(), LOCK], true, &format!("{} の分を外す", it.client))
            }
            (Request::Acquire { .. }, Reply::Granted { token, .. }, _) => {
                self.label_with_token(client, Some(token))
            }
            (_, Reply::Busy { .. } | Reply::Refused, Some(it)) if it.client != client => {
                self.pen.mark(client.label(), &format!("{} が保持中", it.client), "")
            }
            (Request::Renew { .. } | Request::Release { .. }, Reply::Refused, None) => {
                self.pen.mark(client.label(), "記録なし", "")
            }
            _ => {}
        }

        // 持っているつもりかどうかは、応答を聞いて初めて変わる。遅れた応答は、`hear` が扱う。
        // 注文のないプロセスは筋書きが動かしているので、`BUSY` を聞いても考えを変えない。
        let is_ignored = event.order.is_none() && matches!(reply, Reply::Busy { .. });
        if exchange.delivery == Delivery::Prompt && !is_ignored {
            self.update_belief(client, reply);
        }
    }

    /// 使用中と聞いたワーカーが、自分のリースだと気づくか。取得をやり直すなら、気づいていない。
    fn adopts_lease(&self, &Event { at, client, order, .. }: &Event) -> bool {
        order.is_some()
            && self.monitor.is_own_lease(at, client)
            && !self.retried.contains(&(at, client))
    }

    /// `client` が持っているつもりのトークンを、いま聞いた応答 `reply` に合わせる。
    fn update_belief(&mut self, client: Client, reply: Reply) {
        let actor = self.actor(client);
        actor.belief = match reply {
            Reply::Granted { token, .. } => Some(token),
            // 待たされていないなら、使用中なのは自分のリースで、取得できていたと知る。
            Reply::Busy { token, .. } if !actor.is_waiting => Some(token),
            Reply::Refused | Reply::Stale { .. } | Reply::Error => None,
            Reply::Busy { .. } | Reply::Ok | Reply::Value(_) => actor.belief,
        };
    }

    /// この拒否を、図から省くか。`is_again` は、同じプロセスの前の取得も拒否されていたかである。
    fn omits_refusal(&self, event: &Event, exchange: Exchange, is_again: bool) -> bool {
        // 注文を処理しているワーカーが繰り返す取得の拒否は、最初の 1 回だけを描く。
        // 途中の実行では、どれも読者の選んだ手なので省かない。
        let is_retry = is_again && event.order.is_some() && !self.view.is_live();
        // 通信の故障があった拒否は、どの図でも描く。
        exchange.delivery == Delivery::Prompt && (is_retry || !self.view.shows_refusals)
    }

    /// `phrase` を、滞っていたリクエストなら矢印に、そうでなければ送った側の印にする。
    fn draw_phrase(&mut self, client: Client, exchange: Exchange, phrase: Phrase, is_yes: bool) {
        let Phrase { label, predicate } = phrase;
        match exchange.delivery {
            Delivery::Landed => {
                // 送った側の印は、送った手に置いてあるので、ここでは空にする。
                self.arrive(client, exchange, "", is_yes, &label);
                self.pen.say(&format!("滞っていたリクエストが届いた。{client} {predicate}"));
            }

            _ => self.mark(client, &label, &predicate),
        }
    }

    /// `request` と `reply` を述べる言葉。`previous` は、その前に貸していたリースである。
    fn phrase(
        &self,
        event: &Event,
        request: Request,
        reply: Reply,
        previous: Option<Lease>,
    ) -> Phrase {
        let Event { at, client, .. } = *event;
        let term = self.term(at);
        let holder = previous.map(|lease| lease.client);
        match (request, reply, holder) {
            (Request::Acquire { name }, Reply::Granted { token, .. }, _) => {
                self.grant_phrase(name, token, &term)
            }
            (Request::Acquire { name }, Reply::Busy { holder: named, .. }, Some(holder))
                if named == name && holder == client && self.adopts_lease(event) =>
            {
                let predicate =
                    format!("は、使用中なのが自分の名前 {name} だと聞き、取得できていたと知った。");
                Phrase::new("取得 再送", &predicate)
            }
            (Request::Acquire { .. }, _, Some(holder)) => {
                let predicate = format!("の取得は拒否された。持ち主は {holder} で、{term}。");
                Phrase::new("取得 拒否", &predicate)
            }
            (Request::Acquire { .. }, _, None) => Phrase::new("取得 拒否", "の取得は拒否された。"),
            (Request::Renew { .. }, Reply::Granted { .. }, _) => {
                Phrase::new("延長", &format!("が延長した。{term}。"))
            }
            (Request::Renew { .. }, _, _) => Phrase::new("延長 拒否", "の延長は拒否された。"),
            // ここから下は、解放である。
            (_, Reply::Ok, Some(holder)) if holder != client => {
                Phrase::new("解放", &format!("の解放で、{holder} のロックが外れた。"))
            }
            (_, Reply::Ok, _) => Phrase::new("解放", "がロックを解放した。"),
            _ => Phrase::new("解放 拒否", "の解放は拒否された。"),
        }
    }

    /// 成功した取得の言葉。名前とトークンは、それを見せる図でだけ述べる。
    fn grant_phrase(&self, name: Name, token: Token, term: &str) -> Phrase {
        let mut predicate = "が".to_owned();
        if self.view.shows_names {
            predicate += &format!("、{name} という名前で");
        }
        predicate += "ロックを取得した。";
        if self.view.tokens != Tokens::Hidden {
            predicate += &format!("トークンは {token}、");
        }
        predicate += &format!("{term}。");
        // 「ロック」のレーンがなければ、何を取得したのかを印で述べる。
        let noun = if self.view.is_plain { "ロック取得" } else { "取得" };
        Phrase::new(noun, &predicate)
    }

    /// 時刻 `at` に貸しているリースの期限を述べる節。
    fn term(&self, at: Ms) -> String {
        match self.monitor.lease(at) {
            // 期限のないロックでは、期限が `Ms::MAX` になっている。
            Some(lease) if lease.expiry < Ms::MAX => format!("期限は {}", self.when(lease.expiry)),
            _ => "期限はない".to_owned(),
        }
    }

    /// 滞っていた読み取りの到着を描く。送った側はもう待っていないので、在庫は伝わらない。
    fn stray_read(&mut self, client: Client, exchange: Exchange) {
        let is_accepted = matches!(exchange.reply, Some(Reply::Value(_)));
        self.arrive(client, exchange, "", is_accepted, &verdict_label(is_accepted, None));
        self.pen.say(&format!("滞っていた {client} の読み取りが届いた。"));
    }

    /// 届いた読み取りを描く。トークンを添えた読み取りは、登録を兼ねる。
    fn read(&mut self, client: Client, request: Request, reply: Reply) {
        let ends = [client.label(), STOCK];
        // 在庫が返らなければ、登録の拒否として描く。
        let Reply::Value(stock) = reply else {
            let comparison = self.comparison(request, reply, None);
            self.pen.arrow(ends, false, &verdict_label(false, comparison));
            self.mark(client, "登録", "の登録は拒否された。");
            return;
        };
        self.actor(client).read = Some(stock);
        let mut label = format!("読取 {stock}");
        let mut deed = format!("在庫 {stock} を読んだ。");
        if let Some(token) = request.token()
            && self.view.tokens != Tokens::Hidden
        {
            // 登録が先だと読めるように、送る側に登録を、届いた側に読んだ値を書く。
            self.pen.arrow(ends, true, &label);
            label = "登録".to_owned();
            deed = format!("トークン {token} を登録して、{deed}");
        }
        // もう文があれば、取得と同じ手に含める読み取りである。
        if self.pen.has_words() {
            self.pen.mark(client.label(), &label, &format!("続けて、{deed}"));
        } else {
            self.mark(client, &label, &format!("が{deed}"));
        }
    }

    /// 受理か拒否の前に置く、「1 < 2 なので」のようなトークンの比較。見せない図では `None`。
    /// 比較と逆の応答には、「なのに」と書く。
    ///
    /// `max` は、ストアがそれまでに見た、いちばん大きいトークンである。受理の式にだけ使う。
    fn comparison(&self, request: Request, reply: Reply, max: Option<Token>) -> Option<String> {
        let token = request
            .token()
            .filter(|_| self.view.tokens != Tokens::Hidden && !self.view.is_plain)?;
        match (reply, max) {
            (Reply::Ok, Some(max)) if token >= max && self.view.tokens != Tokens::Issued => {
                Some(format!("{token} >= {max} なので"))
            }
            (Reply::Stale { max }, _) if token < max => Some(format!("{token} < {max} なので")),
            _ if !self.view.shows_mistakes => None,
            (Reply::Ok, Some(max)) if token < max => Some(format!("{token} < {max} なのに")),
            (Reply::Stale { max }, _) if token > max => Some(format!("{token} > {max} なのに")),
            _ => None,
        }
    }

    /// 届いた `value` の書き込みの結果を描く。`comparison` は、理由として添える式である。
    /// `is_repeat` は、ストアが反映済みの注文として無視したかである。
    fn write(
        &mut self,
        client: Client,
        exchange: Exchange,
        value: u64,
        comparison: Option<String>,
        is_repeat: bool,
    ) {
        let sent = format!("書込 {value}");
        if is_repeat {
            self.pen.say("反映済みの注文なので、在庫は変わらない。");
            self.arrive(client, exchange, &sent, false, "反映済み");
            return;
        }

        let is_accepted = exchange.reply == Some(Reply::Ok);
        if let Some(comparison) = &comparison {
            self.pen.say(comparison);
        }
        if is_accepted {
            self.pen.say(&format!("受理され、在庫は {} になった。", self.monitor.stock()));
        } else {
            self.pen.say("拒否され、在庫は変わらない。");
            self.rejected.push((client, value, exchange.delivery.is_heard()));
        }
        // `rejected` とともに、結末の文で使う。
        self.last_writer = is_accepted.then_some(client);
        self.arrive(client, exchange, &sent, is_accepted, &verdict_label(is_accepted, comparison));
    }

    /// 書き込みが届いたことを述べる。トークンは、それを見せる図でだけ添える。
    fn say_arrival(&mut self, event: &Event, request: Request) {
        let with = match request.token() {
            Some(token) if self.view.tokens != Tokens::Hidden => {
                format!("トークン {token} とともに")
            }
            _ => String::new(),
        };
        let noun = self.noun(event, Call::Ask(request));
        self.pen.say(&format!("{} の{noun}が{with}届いた。", event.client));
    }

    /// 届いた出荷の依頼を描く。`is_repeat` は、倉庫が出荷済みの注文として無視したかである。
    fn ship(&mut self, client: Client, exchange: Exchange, quantity: u64, is_repeat: bool) {
        let (verdict, result) = if is_repeat {
            ("出荷済み", "前と同じキーなので、倉庫は出荷しない。")
        } else {
            ("受理", "倉庫は出荷した。")
        };
        self.pen.say(&format!("{client} が {quantity} 個の出荷を依頼した。{result}"));
        self.arrive(client, exchange, &format!("出荷 {quantity}"), !is_repeat, verdict);
        // 乱数のキーは、長くて図に収まらない。
        if let Call::Ship { key: Some(key @ ..1_000), .. } = exchange.call
            && exchange.delivery != Delivery::Landed
        {
            self.pen.mark(client.label(), &format!("キー {key}"), "");
        }
    }

    /// 検品の始まりを描き、終わる時刻を控える。
    fn inspect(&mut self, event: &Event) {
        // 検品するのはワーカーだけなので、注文は必ずある。
        let until = event.at + event.order.map_or(0, |order| order.inspection);
        self.actor(event.client).inspecting_until = until;
        let predicate = format!("が 1 箱の検品を始めた。{}までかかる。", self.when(until));
        self.mark(event.client, "検品", &predicate);
    }

    /// ロックを持っているつもりの間に時計を見たことだけを描く。
    fn look_at_clock(&mut self, event: &Event) {
        let Event { at, client, .. } = *event;
        // 止まらないプロセスの確認は、話に関わらない。途中の実行では、誰が止まるかがまだ分からない。
        let matters = self.view.is_live() || self.pausing.contains(&client);
        if !matters || self.actor(client).belief.is_none() {
            return;
        }
        let Some(expiry) = self.monitor.expiry(client) else { return };
        let (label, relation) = if at < expiry {
            ("期限内", "より前である")
        } else {
            ("期限切れ", "を過ぎている")
        };
        let times = format!("今は {}で、期限の {}{relation}。", self.when(at), self.when(expiry));
        self.mark(client, label, &format!("が時計を見た。{times}"));
    }
}

/// 呼び出しの宛先のレーン。通信しない呼び出し(検品や時計)も倉庫になるが、矢印は引かない。
pub(crate) fn destination(call: Call) -> &'static str {
    match call {
        Call::Ask(request) if request.role() == Role::Lock => LOCK,
        Call::Ask(_) => STOCK,
        _ => WAREHOUSE,
    }
}

/// ストアへの矢印に添える、「1 < 2 なので拒否」のような言葉。
fn verdict_label(is_accepted: bool, comparison: Option<String>) -> String {
    let word = if is_accepted { "受理" } else { "拒否" };
    match comparison {
        Some(comparison) => format!("{comparison}{word}"),
        None => word.to_owned(),
    }
}

/// 呼び出しに添えたトークン。
pub(crate) fn token_of(call: Call) -> Option<Token> {
    match call {
        Call::Ask(request) => request.token(),
        _ => None,
    }
}

/// 書き込みの呼び出しなら、書く在庫。
fn written_by(call: Call) -> Option<u64> {
    match call {
        Call::Ask(request) => request.value(),
        _ => None,
    }
}
