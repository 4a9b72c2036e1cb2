//! 届いた順に在庫を上書きするだけの、通販モールの API。
//!
//! 古い持ち主 A の 97 が遅れ、引き継いだ B が 92 を送る。
//! 守り方と遅れ方を替えて、最後に残る値を調べる。
//! 時間の単位は秒である。

use std::cmp::Ordering;
use std::collections::BTreeSet;

use chart::{Effect, Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline};
use model_types::HarmKind;
use pinning::{Judged, Progress};

const MALL: &str = "モール";
const GATEWAY: &str = "ゲートウェイ";

/// A のリースが失効する時刻。A が送ろうとするのは、その 1 秒前である。
const EXPIRY: u64 = 10;
/// ゲートウェイが、モールの応答を待つ長さ。
const TIMEOUT: u64 = 5;
/// 失効のあと、次の持ち主を待たせる長さ。Consul の既定値に合わせた。
const LOCK_DELAY: u64 = 15;
/// 短く遅れた 97 が届く時刻。
const SOON: u64 = 12;
/// 長く遅れた 97 が届くか、止まっていた A が再開する時刻。
const LATE: u64 = 40;
/// 正本の値を送る間隔。描くのは、モールに値が届いたあとの回だけである。
const SYNC: u64 = 60;
const _: () = assert!(
    EXPIRY - 1 <= SOON && EXPIRY - 1 <= LATE && EXPIRY <= SYNC,
    "SOON と LATE は A が送ろうとする時刻(EXPIRY - 1)以降に、SYNC は EXPIRY 以降にする。"
);
/// 起こす出来事の数の上限。予定が予定を生み続けても、実行は終わる。
const MOST_EVENTS: usize = 30;
/// モールの、初めの在庫。
const FULL: u32 = 100;

/// モールに在庫を送るクライアント。トークンの順に並ぶ。
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Client {
    token: u64,
    name: &'static str,
    stock: u32,
}

const A: Client = Client { token: 1, name: "A", stock: 97 };
const B: Client = Client { token: 2, name: "B", stock: 92 };

/// 守り方。
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Defence {
    /// 手前のサーバーがトークンを比べ、リクエストを 1 つずつ通す
    Gateway,
    /// B は、失効のあとしばらく待つ
    LockDelay,
    /// B は、A の電源を切ってから引き継ぐ
    Stonith,
    /// 正本の値を、定期的に送る
    Sync,
}

impl Defence {
    /// 図の題と、表の見出しに使う名前。
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Defence::Gateway => GATEWAY,
            Defence::LockDelay => "lock-delay",
            Defence::Stonith => "STONITH",
            Defence::Sync => "正本から同期",
        }
    }
}

/// A の 97 の遅れ方。送ったあとの遅れは、モールに届く直前の区間で起きる。
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Delay {
    /// 送る前に止まり、`LATE` に再開する
    Paused,
    /// `SOON` に届く
    Short,
    /// `LATE` に届く
    Long,
}

impl Delay {
    /// 図の題と、表の見出しに使う名前。
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Delay::Paused => "送る前に停止".to_owned(),
            Delay::Short => format!("{SOON} 秒に届く"),
            Delay::Long => format!("{LATE} 秒に届く"),
        }
    }
}

/// 予定に入れる出来事。同じ時刻なら、ここに並べた順に起きる。
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    Pause,
    Expire,
    Send(Client),
    /// リクエストがモールに届く。数は、それを送り出した手の番号である
    Land(Client, usize),
    TimeOut(Client),
    Sync,
}

/// モールの手前で、トークンを比べるサーバー。
#[derive(Default)]
struct Gateway {
    /// これまでに見た、最大のトークン
    max_token: u64,
    /// 通したあと、モールの応答を待っているリクエスト
    passed: Option<Client>,
    /// その応答を待たされているリクエスト
    queued: Option<Client>,
}

/// 実行の途中の状態と、書きかけの図。
struct World {
    defence: Defence,
    delay: Delay,
    now: u64,
    /// これから起きることと、その時刻
    agenda: BTreeSet<(u64, Event)>,
    gateway: Gateway,
    /// モールに届いた値の送り主。届いた順に並ぶ
    landed: Vec<Client>,
    /// 最後の値が届いた手
    landed_step: usize,
    pen: Pen,
}

/// 1 つの守り方と、1 つの遅れ方の実行。表のセルに書く言葉と、判定した図を返す。
#[must_use]
pub fn run(defence: Defence, delay: Delay) -> (String, Judged) {
    let mut world = World::new(defence, delay);
    for _ in 0..MOST_EVENTS {
        let Some((now, event)) = world.agenda.pop_first() else { break };
        world.now = now;
        world.happen(event);
        world.pen.end(world.now);
    }
    world.finish()
}

impl World {
    /// 最初の予定を入れ、初めの状態を描く。
    fn new(defence: Defence, delay: Delay) -> World {
        let mut lanes = vec![
            Lane::new(A.name, LaneKind::Actor).tone(1),
            Lane::new(B.name, LaneKind::Actor).tone(2),
        ];
        if defence == Defence::Gateway {
            lanes.push(Lane::new(GATEWAY, LaneKind::Store));
        }
        lanes.push(Lane::new(MALL, LaneKind::Store));
        let pen = Pen::new(&format!("{}({})", defence.name(), delay.name()), lanes);

        let first = match delay {
            Delay::Paused => Event::Pause,
            Delay::Short | Delay::Long => Event::Send(A),
        };
        let agenda = BTreeSet::from([(EXPIRY - 1, first), (EXPIRY, Event::Expire)]);

        let mut world = World {
            defence,
            delay,
            now: 0,
            agenda,
            gateway: Gateway::default(),
            landed: Vec::new(),
            landed_step: 0,
            pen,
        };
        world.show_stock();
        if defence == Defence::Gateway {
            world.pen.set_state(GATEWAY, State::idle("トークン 0"));
        }
        world.pen.end(0);
        world
    }

    /// 予定の時刻が来た `event` を起こす。
    fn happen(&mut self, event: Event) {
        match event {
            Event::Pause => {
                self.pen.fault(A.name, "停止", "A が、送る直前に止まった。");
                self.pen.set_state(A.name, State::idle("").stopped(Some(Stop::Paused)));
                self.agenda.insert((LATE, Event::Send(A)));
            }
            Event::Expire => self.take_over(),
            Event::Send(client) => self.send(client),
            Event::Land(client, sent) => self.land(client, sent),
            Event::TimeOut(client) if self.gateway.passed == Some(client) => {
                self.pen.mark(GATEWAY, "タイムアウト", "ゲートウェイが、応答をあきらめた。");
                self.pass_next();
            }
            // 応答が先に届いていれば、何も起きない。
            Event::TimeOut(_) => {}
            Event::Sync => self.sync(),
        }
    }

    /// A のリースが失効し、B が守り方に従って引き継ぐ。
    fn take_over(&mut self) {
        self.pen.say("A のリースが失効し、B が引き継いだ。");
        let wait = if self.defence == Defence::LockDelay { LOCK_DELAY } else { 0 };
        match wait {
            0 => self.pen.mark(B.name, "取得", ""),
            _ => self.pen.mark(B.name, "待機", &format!("B は {wait} 秒待つ。")),
        }
        if self.defence == Defence::Stonith {
            self.pen.mark(A.name, "電源断", "A の電源を切り、切れたことを確かめた。");
            self.pen.set_state(A.name, State::idle("").stopped(Some(Stop::Dead)));
            // 送る前に止まっていた A は、もう再開しない。送ったあとの 97 は取り消せない。
            self.agenda.retain(|(_, event)| *event != Event::Send(A));
        }
        self.agenda.insert((self.now + wait, Event::Send(B)));
    }

    /// `client` が、自分の在庫の値を送る。
    fn send(&mut self, client: Client) {
        let Client { name, stock, .. } = client;
        // 止まっていたなら、ここで停止の表示を消す。
        self.pen.set_state(name, State::idle(""));
        self.pen.mark(name, &format!("送信 {stock}"), &format!("{name} が {stock} を送った。"));
        if self.defence == Defence::Gateway {
            self.screen(client);
        } else {
            self.dispatch(client);
        }
    }

    /// ゲートウェイがトークンを比べ、リクエストを拒否するか、待たせるか、通す。
    fn screen(&mut self, client: Client) {
        let Client { name, token, .. } = client;
        if token < self.gateway.max_token {
            return self.refuse(client);
        }

        self.gateway.max_token = token;
        self.pen.set_state(GATEWAY, State::idle(&format!("トークン {token}")));
        if self.gateway.passed.is_some() {
            self.pen.arrow([name, GATEWAY], true, "待機");
            self.pen.say("ゲートウェイは、先に通したリクエストの応答を待つ。");
            self.gateway.queued = Some(client);
        } else {
            self.pen.arrow([name, GATEWAY], true, "通過");
            self.pass(client);
        }
    }

    /// ゲートウェイの拒否を描く。規則を書き換えた実行のために、わけと保護は、事実であるときだけ添える。
    fn refuse(&mut self, client: Client) {
        let max = self.gateway.max_token;
        let (label, why) = match client.token.cmp(&max) {
            Ordering::Less => {
                (format!("{} < {max} なので拒否", client.token), "トークンが古いので、")
            }
            _ => ("拒否".to_owned(), ""),
        };
        self.pen.arrow([client.name, GATEWAY], false, &label);
        self.pen.say(&format!("{why}ゲートウェイが拒否した。"));
        if let (A, [.., B]) = (client, &self.landed[..]) {
            self.pen.effect(Effect::protection(GATEWAY, &format!("{} を保護", B.stock)));
        }
    }

    /// ゲートウェイがリクエストをモールへ通し、応答を待ち始める。
    fn pass(&mut self, client: Client) {
        self.pen.say(&format!("ゲートウェイは {} を通した。", client.stock));
        self.gateway.passed = Some(client);
        self.agenda.insert((self.now + TIMEOUT, Event::TimeOut(client)));
        self.dispatch(client);
    }

    /// 応答を待つのをやめ、待たせていたリクエストがあれば通す。
    fn pass_next(&mut self) {
        self.gateway.passed = None;
        if let Some(next) = self.gateway.queued.take() {
            self.pass(next);
        }
    }

    /// モールへの最後の区間に送り出す。ここから先は、誰にも止められない。
    fn dispatch(&mut self, client: Client) {
        let lands_at = match (client, self.delay) {
            (A, Delay::Short) => SOON,
            (A, Delay::Long) => LATE,
            // B のリクエストと、再開した A のリクエストは、遅れずに届く。
            _ => self.now,
        };
        if lands_at > self.now {
            self.pen.fault(self.sender(client), "遅延", "");
        }
        self.agenda.insert((lands_at, Event::Land(client, self.pen.number())));
    }

    /// `client` の値をモールに送るレーン。
    fn sender(&self, client: Client) -> &'static str {
        if self.defence == Defence::Gateway { GATEWAY } else { client.name }
    }

    /// 手 `sent` で送り出したリクエストが届き、モールの値を上書きする。
    fn land(&mut self, client: Client, sent: usize) {
        self.pen.arrow_since(sent, [self.sender(client), MALL], true, "上書き");
        self.pen.say(&format!("{} の {} がモールに届いた。", client.name, client.stock));
        if self.defence == Defence::Sync {
            self.agenda.insert((self.now.next_multiple_of(SYNC), Event::Sync));
        }
        self.store(client);

        // モールの応答は、すぐにゲートウェイへ戻る。
        if self.gateway.passed == Some(client) {
            self.pass_next();
        }
    }

    /// B が正本の値を送る。これは遅れずに届く。
    fn sync(&mut self) {
        self.pen.mark(B.name, "同期", &format!("B が、正本の {} を送った。", B.stock));
        self.pen.arrow([B.name, MALL], true, "上書き");
        self.store(B);
    }

    /// モールの値を `client` の値にする。届いた順序から、害と保護を判定する。
    fn store(&mut self, client: Client) {
        self.landed.push(client);
        match self.landed[..] {
            [.., B, A] => {
                let lost = HarmKind::LostUpdate.on(MALL).erasing(self.landed_step);
                // 同期が控えていれば、あとで正しい値に戻る害である。
                let is_containable = self.agenda.iter().any(|it| matches!(it, (_, Event::Sync)));
                self.pen.effect(Effect { is_containable, ..lost });
            }
            [.., B, A, B] => self.pen.effect(Effect::protection(MALL, "正しい値に戻る")),
            _ => {}
        }
        self.landed_step = self.pen.number();
        self.show_stock();
    }

    /// モールの、いまの値。
    fn stock(&self) -> u32 {
        self.landed.last().map_or(FULL, |it| it.stock)
    }

    /// モールの値を描く。
    fn show_stock(&mut self) {
        let stock = self.stock().to_string();
        self.pen.set_state(MALL, State::idle(&stock));
        self.pen.fact("値", &stock);
    }

    /// 持ち主である間に送る値は、どれもモールに届いたか。
    fn progress(&self) -> Progress {
        let left = format!("{} が残った", self.stock());
        if !self.agenda.is_empty() {
            return Progress::CutOff(format!("予定は尽きず、モールには {left}"));
        }
        let holders: &[Client] = match self.delay {
            Delay::Paused => &[B],
            Delay::Short | Delay::Long => &[B, A],
        };
        match holders.iter().find(|it| !self.landed.contains(it)) {
            Some(Client { name, stock, .. }) => Progress::stalled(
                format!("{name} が書けず、{} が残る", self.stock()),
                format!("{name} の {stock} はモールに届かず、{left}"),
            ),
            None => Progress::Done,
        }
    }

    /// 届いた順序から、セルの言葉と結末を決める。
    fn finish(self) -> (String, Judged) {
        let stock = self.stock();
        let (words, outcome) = match self.landed[..] {
            [.., B, A] => ("が残る", format!("古い {stock} が、B の {} を上書きした", B.stock)),
            [.., B, A, B] => ("に戻る", format!("上書きされた値が、同期で {stock} に戻った")),
            // B の値が届かなかった実行の結末は、`progress` が述べる。
            _ => ("が残る", format!("B の {stock} が最後に残った")),
        };
        let progress = self.progress();
        let timeline = Timeline { unit: TimeUnit::Seconds, outcome, ..self.pen.finish() };
        (format!("{stock} {words}"), Judged::new(timeline, &progress))
    }
}
