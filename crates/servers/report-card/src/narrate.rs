//! 証拠の操作を、本の時系列にする。
//! lockcheck はサーバーの中を見ないので、棒で描くのは持っているつもりだけである。

use std::collections::BTreeMap;

use chart::{Effect, Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline, escape_for_display};
use model_types::{Client, Clients, rival_lanes, show_believers};

use crate::finding::{Finding, Problem};
use crate::protocol::Answer::*;
use crate::protocol::Op::{self, *};
use crate::protocol::Reply;
use crate::run::Fault::{self, *};
use crate::run::{Event, Operation};

/// サーバーのレーンの名前。
const SERVER: &str = "サーバー";
/// 図の印に書くトークンの、桁数の上限。
const MAX_TOKEN_DIGITS: usize = 4;

impl Finding {
    /// 証拠として示す行。
    pub(crate) fn rows(&self) -> &[Operation] {
        // どの手も要ると確かめた実行なら、判定が根拠にしなかった行も、違反の原因の一部である。
        if self.shrunk.is_minimal { &self.shrunk.history } else { &self.witness }
    }

    /// [`Finding::timeline`] の手 1 からの、履歴での時刻。最後は、違反の確定した時刻である。
    pub(crate) fn step_times(&self) -> impl Iterator<Item = u64> {
        moments(self.rows(), self.at).into_iter().map(|it| it.at).chain([self.at])
    }

    /// 証拠の時系列。時刻は、最初の操作からのミリ秒である。
    #[must_use]
    pub fn timeline(&self) -> Timeline {
        let rows = self.rows();
        let moments = moments(rows, self.at);
        let origin = moments.first().map_or(0, |it| it.at);

        let mut narrator = Narrator::new(&self.case, rows);
        let mut now = origin;
        for Moment { at, row, is_start } in moments {
            // 前の手を終えてから描く。最初に終えるのは、何も起きていない手 0 である。
            narrator.end(now - origin);
            narrator.describe(row, is_start);
            now = at;
        }

        // 何も起きないことが違反なら、待った長さを見せる。1 ミリ秒に満たない差は、図に出ない。
        if self.at > now + 1000 {
            narrator.end(now - origin);
            narrator.mark(self.client, "変化 なし", "は、ここまで待っても変わらない。");
        }

        // 害の印は、まだ終えていない最後の手に置く。
        narrator.pen.effect(Effect::harm(&self.client.to_string(), self.problem.label()));
        narrator.end(self.at.saturating_sub(origin));
        let mut outcome = self.sentence();
        // 期限はサーバーの中にあって描けないので、時刻と比べられるように TTL を添える。
        if self.problem == Problem::Early {
            outcome += &format!("。TTL は {} ミリ秒である", self.ttl_ms);
        }
        Timeline { unit: TimeUnit::Milliseconds, outcome, ..narrator.pen.finish() }
    }
}

/// 図の 1 手。履歴の行の、始まりか終わりである。
struct Moment<'a> {
    /// 履歴の時刻。単位はマイクロ秒
    at: u64,
    row: &'a Operation,
    is_start: bool,
}

/// `rows` を、時刻 `until` までの手に分ける。
fn moments(rows: &[Operation], until: u64) -> Vec<Moment<'_>> {
    let mut moments = Vec::new();
    for row in rows {
        // 両端を含めないので、`row` 自身は数えない。
        let inside = row.called + 1..row.completed;
        let is_interleaved =
            rows.iter().any(|it| inside.contains(&it.called) || inside.contains(&it.completed));
        let is_killed = rows.iter().any(|it| it.is_death() && row.is_hit_by(it));
        let (has_start, has_end) = match row.event {
            // 応答のない操作と、サーバーの故障は、始まりだけを描く。
            Event::Request { reply: None, .. } | Event::Fault { client: None, .. } => (true, false),
            // 途中にほかのことが起きなかったリクエストは、応答の 1 手だけにする。
            Event::Request { .. } => (is_interleaved || row.waits(), true),
            // 終わりを描くのは、直った故障だけである。続いたままの故障は、履歴の終わりで
            // 区切ってある。落とされたものと、1 回のエラーで済むものには、直るときがない。
            Event::Fault { .. } => (true, row.completed < until && !is_killed && !row.is_failure()),
            // 通知と終了には、長さがない。
            _ => (false, true),
        };
        if has_start {
            moments.push(Moment { at: row.called, row, is_start: true });
        }
        if has_end && row.completed <= until {
            moments.push(Moment { at: row.completed, row, is_start: false });
        }
    }
    moments.sort_by_key(|it| it.at);
    moments
}

/// 描きかけの図と、そこまでのクライアントの状態。
struct Narrator {
    pen: Pen,
    /// 図にレーンのあるクライアント
    clients: Vec<Client>,
    /// 持っているつもりのクライアント
    believers: Clients,
    /// 止められているか、落ちているクライアント
    stops: BTreeMap<Client, Stop>,
    /// 操作を呼び出した時刻ごとの、それを描いた手の番号
    sent: BTreeMap<u64, usize>,
    /// クライアントとノードの組ごとの、最後にリクエストを捕まえた手の番号
    trapped: BTreeMap<(Client, Option<usize>), usize>,
}

impl Narrator {
    /// `rows` に出てくるクライアントと、サーバーのレーンを持つ図を始める。
    fn new(title: &str, rows: &[Operation]) -> Narrator {
        let appears = |client: &Client| rows.iter().any(|it| it.is_by(*client));
        let clients: Vec<_> = Client::ALL.into_iter().filter(appears).collect();
        // レーンは、帯、クライアント、サーバーの順に並べる。
        let band = rival_lanes().into_iter().filter(|lane| lane.kind == LaneKind::Band);
        let server = Lane::new(SERVER, LaneKind::Service).short("ロック");
        let lanes = band.chain(clients.iter().map(|it| it.lane())).chain([server]).collect();
        Narrator {
            pen: Pen::new(title, lanes),
            clients,
            believers: Clients::default(),
            stops: BTreeMap::new(),
            sent: BTreeMap::new(),
            trapped: BTreeMap::new(),
        }
    }

    /// いまの手を、全員の状態を添えて終える。`microseconds` は、最初の操作からの時刻である。
    fn end(&mut self, microseconds: u64) {
        for &client in &self.clients {
            let state =
                if self.believers.has(client) { State::hollow("") } else { State::default() };
            self.pen
                .set_state(&client.to_string(), state.stopped(self.stops.get(&client).copied()));
        }
        show_believers(&mut self.pen, self.believers);
        self.pen.end(microseconds / 1000);
    }

    /// `client` に印 `label` を置く。文は、`client` の名前に `words` を続けたものである。
    fn mark(&mut self, client: Client, label: &str, words: &str) {
        self.pen.mark(&client.to_string(), label, &format!("{client} {words}"));
    }

    /// `row` の始まりか終わりを、いまの手に描く。
    fn describe(&mut self, row: &Operation, is_start: bool) {
        // 落としたクライアントの行が続くのは、起動し直したあとである。
        self.stops.retain(|client, stop| !row.is_by(*client) || *stop != Stop::Dead);
        match row.event {
            Event::Request { client, op, reply: Some(ref reply) } if !is_start => {
                self.answer(client, op, reply, self.sent.get(&row.called).copied());
            }
            Event::Request { client, op, .. } => self.send(client, op, row),
            Event::Fault { client, fault, node, ref request } => match client {
                Some(client) if is_start => self.inject_client_fault(client, fault, request, node),
                Some(client) => self.heal(client, fault, request, node),
                None => self.fail_server(fault, &node_note(node)),
            },
            Event::Lost { client } => {
                self.believers.remove(client);
                self.mark(client, "通知", "のライブラリが、ロックを失ったと知らせた。");
            }
            Event::Exited { client, ref output } => {
                self.kill(client);
                let words = format!("が終了した。最後の出力は「{}」である。", printable(output));
                self.mark(client, "終了", &words);
            }
        }
    }

    /// 操作の呼び出し。
    fn send(&mut self, client: Client, op: Op, row: &Operation) {
        // 解放は、応答を待たず、呼んだ時点で手放したものとする。
        if op == Release {
            self.believers.remove(client);
        }
        self.sent.insert(row.called, self.pen.number());
        let (label, name) = names(op);
        let wait = if row.waits() { "、待つ" } else { "" };
        self.mark(client, &format!("{label} 開始"), &format!("が{wait}{name}を始めた。"));
    }

    /// 操作の応答。呼び出しを別の手に描いてあれば、`sent` はその手の番号である。
    fn answer(&mut self, client: Client, op: Op, reply: &Reply, sent: Option<usize>) {
        // 持っているつもりかどうかは、応答で変わる。
        match (op, reply.r) {
            (Acquire { .. } | Renew, Yes) => self.believers.add(client),
            (Release, _) | (Renew | Check, No) => self.believers.remove(client),
            _ => {}
        }

        let (label, name) = names(op);
        let suffix = match reply.r {
            Yes => value_suffix(op, reply),
            No => " 拒否".into(),
            Unknown => " エラー".into(),
        };
        self.mark(client, &format!("{label}{suffix}"), &format!("の{name}{}。", result(op, reply)));

        // 途中で捕まえられた操作の矢印は、捕まえたリクエストのほうに描く。
        // エラーになった操作は、届いたかどうかが分からないので、矢印を引かない。
        let was_trapped = self.trapped.iter().any(|(&(owner, _), &trapped)| {
            owner == client && sent.is_some_and(|sent| sent < trapped)
        });
        if reply.r != Unknown && !was_trapped {
            // 呼び出しを描いていなければ、いまの手の中で引く。
            let sent = sent.unwrap_or(self.pen.number());
            self.pen.arrow_since(sent, [&client.to_string(), SERVER], reply.r == Yes, "");
        }
    }

    /// `client` を、落ちた状態にする。持っているつもりも、そこで終わる。
    fn kill(&mut self, client: Client) {
        self.believers.remove(client);
        self.stops.insert(client, Stop::Dead);
    }

    /// クライアントの故障の始まり。
    /// `request` は捕まえたリクエストで、なければ空である。`node` は、故障を起こしたノードである。
    fn inject_client_fault(
        &mut self,
        client: Client,
        fault: Fault,
        request: &str,
        node: Option<usize>,
    ) {
        let place = node_note(node);
        let command = command_name(request);
        if !request.is_empty() {
            self.trapped.insert((client, node), self.pen.number());
        }

        // 印と文。`command` が空のときに残る空白は、`trim` で除く。
        let target = format!("リクエスト「{request}」{place}");
        let delay = format!("{command} 遅延");
        let (label, words) = match fault {
            Pause => ("停止", "を SIGSTOP で止めた。".to_owned()),
            Kill => ("クラッシュ", "を SIGKILL で落とした。".to_owned()),
            Cut => ("切断", format!("の接続{place}を切った。")),
            Isolate => ("不通", "の通信を、接続は切らずに止めた。".to_owned()),
            HoldRequest => (delay.trim(), format!("の{target}を、届く前に止めた。")),
            Strand => (delay.trim(), format!("の{target}を止め、接続はエラーにした。")),
            LoseRequest => ("消失", format!("の{target}を、届けずに捨てた。")),
            Reject => ("エラー", format!("の{target}に、サーバーがエラーを返した。")),
            Refuse => ("エラー", format!("の{target}から、サーバーが書き込みを拒否し始めた。")),
            HoldReply => ("応答の遅れ", format!("の{target}は届け、応答を止めた。")),
            LoseReply => ("応答の消失", format!("の{target}は届け、応答の前に接続を切った。")),
            Clock(..0) => ("時計が戻る", "の壁時計を戻した。".to_owned()),
            // 残るのは、進める向きの `Clock` である。サーバーの故障は、`fail_server` が描く。
            _ => ("時計が進む", "の壁時計を進めた。".to_owned()),
        };
        self.pen.fault(&client.to_string(), label, &format!("{client} {words}"));

        // サーバーに届いたリクエストには矢印を引き、止まったクライアントは状態を変える。
        match fault {
            LoseReply | HoldReply => {
                self.pen.arrow(
                    [&client.to_string(), SERVER],
                    true,
                    format!("{command} 到着").trim(),
                );
            }
            Pause => {
                self.stops.insert(client, Stop::Paused);
            }
            Kill => self.kill(client),
            _ => {}
        }
    }

    /// クライアントの故障の終わり。引数は、[`Narrator::inject_client_fault`] と同じである。
    fn heal(&mut self, client: Client, fault: Fault, request: &str, node: Option<usize>) {
        let place = node_note(node);
        match fault {
            Pause => {
                self.stops.remove(&client);
                self.mark(client, "再開", "を再開させた。");
            }
            HoldRequest | Strand => {
                // 矢印は、捕まえた手から引く。控えがなければ、いまの手の中で引く。
                let sent = self.trapped.get(&(client, node)).copied().unwrap_or(self.pen.number());
                let label = format!("{} 到着", command_name(request));
                self.pen.say(&format!(
                    "{client} の止めてあったリクエスト{place}を、サーバーに届けた。"
                ));
                self.pen.arrow_since(sent, [&client.to_string(), SERVER], true, label.trim());
            }
            HoldReply => {
                self.mark(client, "応答 到着", &format!("に、止めてあった応答{place}を届けた。"))
            }
            Refuse => {
                self.mark(client, "復旧", &format!("の書き込み{place}が、また通るようになった。"))
            }
            Clock(_) => self.mark(client, "時計", "の壁時計を正しくした。"),
            // 残るのは、`Cut` と `Isolate` である。ほかの故障の終わりは、`moments` が除く。
            _ => self.mark(client, "復旧", &format!("の通信{place}を元に戻した。")),
        }
    }

    /// サーバーの故障。
    fn fail_server(&mut self, fault: Fault, place: &str) {
        let (label, words) = match fault {
            Failover => ("遅れたレプリカが昇格", "遅れていたレプリカを昇格させた"),
            Wipe => ("再起動で記録を失う", "記録のない状態で起動し直した"),
            // 残るサーバーの故障は、`Restart` である。
            _ => ("再起動", "起動し直した"),
        };
        self.pen.fault(SERVER, label, &format!("サーバー{place}を SIGKILL で落とし、{words}。"));
    }
}

/// 文に添える、1 から数えたノードの番号。ノードを選ばない故障では空である。
fn node_note(node: Option<usize>) -> String {
    node.map(|it| format!("(ノード {})", it + 1)).unwrap_or_default()
}

/// `DEL` や `COMMIT` のような、リクエストの最初の語。
/// そう見えないか、狭い画面の図に収まらない長さなら空。
fn command_name(request: &str) -> &str {
    let first = request.split(' ').next().unwrap_or_default();
    match first.len() {
        3..=6 if first.bytes().all(|it| it.is_ascii_uppercase()) => first,
        _ => "",
    }
}

/// アダプターの書いた文字を、図に引ける形にする。「…」は端末によって幅が違うので使わない。
fn printable(text: &str) -> String {
    escape_for_display(text).replace('…', "...")
}

/// 図の印と、文の中での、操作の名前。
fn names(op: Op) -> (&'static str, &'static str) {
    match op {
        Acquire { .. } => ("取得", "取得"),
        Release => ("解放", "解放"),
        Renew => ("延長", "延長"),
        Check => ("確認", "問い合わせ"),
        Read => ("読取", "読み取り"),
        Write { .. } => ("書込", "書き込み"),
        Cancel { .. } => ("中止", "キャンセル"),
    }
}

/// 成功した操作の印に足す、値かトークン。空でなければ、空白で始まる。
fn value_suffix(op: Op, reply: &Reply) -> String {
    match (op, reply.token.len()) {
        // まだ書かれていないカウンターは、0 である。
        (Read, _) => format!(" {}", reply.value.unwrap_or(0)),
        (Write { value }, _) => format!(" {value}"),
        // トークンは、印に収まる桁数のときだけ書く。
        (_, 1..=MAX_TOKEN_DIGITS) => format!(" トークン {}", reply.token),
        _ => String::new(),
    }
}

/// 操作の名前に続ける、結果の言葉。
fn result(op: Op, reply: &Reply) -> String {
    match (op, reply.r) {
        (_, Unknown) => format!("はエラーになった({})", printable(&reply.msg)),
        (Check, Yes) => "の答えは「持っている」だった".into(),
        (Check, No) => "の答えは「持っていない」だった".into(),
        (_, No) => "は拒否された".into(),
        (Read, _) => format!("が成功した。値は{}", value_suffix(op, reply)),
        (Write { value }, _) => format!("が受理された。値は {value}"),
        _ if reply.token.is_empty() => "が成功した".into(),
        _ => format!("が成功した。トークンは {}", printable(&reply.token)),
    }
}
