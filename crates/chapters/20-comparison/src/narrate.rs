//! 実行を図にする。ロックサービスは 1 本のレーンに描くので、外から見て同じ実行は、
//! 方式が違っても同じ図になる。

use chart::{Effect, Lane, LaneKind, Pen, State as Look, Stop, TimeUnit, Timeline};
use model_check::{Model as _, Narrate, NotEnabled, Transition};
use model_types::Client::{self, A, B};
use model_types::{belief_bar, holder_bar, rival_lanes, show_believers};

use crate::batch::{Action, Batch, ORDERS, Phase, State, Update};
use crate::design::{Fault, Guard};
use crate::outcome::{Event, Outcome};
use crate::search::Worst;

const LOCK: &str = "ロック";
const WAREHOUSE: &str = "倉庫";
const STOCK: &str = "在庫";

impl Narrate for Batch {
    fn key(&self, action: Action) -> String {
        match action {
            Action::Acquire(by) => format!("acquire-{by}"),
            Action::Read(by, order) => format!("read-{by}-{}", order + 1),
            Action::Ship(by) => format!("ship-{by}"),
            Action::Write(by) => format!("write-{by}"),
            Action::Release(by) => format!("release-{by}"),
            Action::GiveUp(by) => format!("give-up-{by}"),
            Action::Fail => "fail".to_owned(),
            Action::Resume => "resume".to_owned(),
            Action::Arrive => "arrive".to_owned(),
            Action::Expire => "expire".to_owned(),
            Action::End => "end".to_owned(),
        }
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        // 二重取得の帯とロックのレーンは、ロックを取る方式にだけ置く。
        let mut lanes = if self.has_lock() {
            [rival_lanes(), vec![Lane::new(LOCK, LaneKind::Service)]].concat()
        } else {
            vec![A.lane(), B.lane()]
        };
        lanes.extend([WAREHOUSE, STOCK].map(|name| Lane::new(name, LaneKind::Store)));

        let mut narrator = Narrator {
            batch: *self,
            pen: Pen::new(title, lanes),
            delayed_step: 0,
            accepted_step: 0,
            harm: None,
            safe_outcome: "ここまでに害はない".to_owned(),
        };
        narrator.show(&self.start());
        for step in self.replay(actions)? {
            narrator.describe(&step);
            narrator.show(&step.after);
        }
        let outcome = narrator.harm.unwrap_or(narrator.safe_outcome);
        Ok(Timeline { unit: TimeUnit::Untimed, outcome, ..narrator.pen.finish() })
    }
}

impl Batch {
    /// 最悪の実行の図につける題。同じ実行が同じ題になるように、図に現れない違いは書かない。
    #[must_use]
    pub fn title(&self, worst: &Worst) -> String {
        let guard = match self.design.guard {
            Guard::Unguarded => "ロックだけ",
            Guard::Token | Guard::UnregisteredToken => "リースとトークン",
            Guard::Version => "楽観ロック",
            Guard::Transaction => "悲観ロック",
        };
        let has_failed = worst.actions.contains(&Action::Fail);
        let (_, clause) = self.cause();
        let cause = if has_failed { clause } else { "故障がなくても競合する" };
        format!("{cause}。結末は「{}」({guard})", worst.outcome.word())
    }

    /// 故障につける図の印と、それを述べる節。
    fn cause(&self) -> (&'static str, &'static str) {
        match self.fault {
            Fault::Crash => ("クラッシュ", "A が落ちる"),
            Fault::Pause => ("停止", "A が止まる"),
            Fault::Delay => ("書込の遅延", "A の書き込みが遅れ、タイムアウトする"),
            Fault::Clock => ("時計が進む", "時計が進みすぎて、ロックが早く外れる"),
            Fault::Partition => ("分断", "A とロックのプライマリが孤立する"),
            Fault::Failover => ("昇格で記録を失う", "ロックのプライマリが落ち、レプリカが昇格する"),
            Fault::StockFailover => {
                ("昇格で記録を失う", "DB の、何も届いていないレプリカが昇格する")
            }
            // 残りは、同期のレプリカの昇格である。
            _ => ("昇格", "記録を持つノードが引き継ぐ"),
        }
    }
}

/// 書きかけの図と、あとの手から指す手の番号。
struct Narrator {
    batch: Batch,
    pen: Pen,
    /// 遅れた書き込みを送った手
    delayed_step: usize,
    /// 最後に書き込みが受理された手
    accepted_step: usize,
    /// 最後に起きた害。あとで書き込みを拒否しても害は残るので、結末にはこちらを優先する
    harm: Option<String>,
    /// 害がなかったときの結末
    safe_outcome: String,
}

impl Narrator {
    /// 1 手を、文と印と矢印にする。
    ///
    /// 書き込みや依頼の中身は、手の前の状態から取り出す。モデルが実行できた手なので、必ずある。
    fn describe(&mut self, step: &Transition<Batch>) {
        let Transition { action, before, after, events } = step;
        match *action {
            Action::Acquire(by) => {
                self.mark(by, "取得", "がロックを取得した。");
                if let token @ 1.. = after.worker(by).token {
                    self.pen.mark(&by.to_string(), &format!("トークン {token}"), "");
                }
            }
            Action::Read(by, order) => self.read(by, order, after),
            Action::Ship(by) => self.shipped(by, step),
            Action::Write(by) => {
                let Phase::Shipped(update) = before.worker(by).phase else { return };
                let words = format!("が在庫を {} 個にする書き込みを送った。", update.left);
                self.mark(by, &format!("書込 {}", update.left), &words);
                self.delivered(by, self.pen.number(), update, step);
            }
            Action::Arrive => {
                let Some(update) = before.in_flight else { return };
                self.pen.say(&format!("A の送った {} 個が、遅れて届いた。", update.left));
                self.delivered(A, self.delayed_step, update, step);
            }
            Action::Release(by) => self.mark(by, "解放", "がロックを解放した。"),
            Action::GiveUp(by) => {
                self.mark(by, "中断", "はロックを保てないと分かり、処理をやめた。");
            }
            Action::Resume => self.mark(A, "再開", "が、止まったところから続ける。"),
            Action::Fail => self.failed(step),
            Action::Expire => {
                self.pen.mark(LOCK, "失効", "期限が来て、ロックが外れた。");
            }
            // 注文が残っていなければ、語ることはない。
            Action::End if events.is_empty() => {}
            Action::End if after.lock.is_holder(A) || after.lock.is_holder(B) => {
                let waiter = if after.lock.is_holder(A) { B } else { A };
                self.mark(waiter, "取得 拒否", "は、いつまで待っても取得できない。");
                self.pen.effect(Effect::harm(LOCK, "空かない"));
                self.harm = Some("ロックが空かず、未処理の注文が残った".to_owned());
            }
            Action::End => {
                self.pen.say("誰も先へ進めない。");
                self.pen.effect(Effect::harm(STOCK, "終わらない"));
                let stock = after.database.stock;
                self.harm = Some(format!("在庫は {stock} 個で、未処理の注文が残った"));
            }
        }
    }

    /// 故障の印を、それが起きたレーンに置く。
    fn failed(&mut self, step: &Transition<Batch>) {
        let (mut mark, clause) = self.batch.cause();
        // 出荷したことは、在庫を書くまでどこにも残らない。
        if let (Fault::Crash, Phase::Shipped(_)) = (self.batch.fault, step.before.worker(A).phase) {
            mark = "出荷を記録せずクラッシュ";
        }
        let lane = match self.batch.fault {
            Fault::Crash | Fault::Pause | Fault::Delay => "A",
            Fault::StockFailover | Fault::StockSyncFailover => STOCK,
            // 残りは、ロックサービスの故障である。
            _ => LOCK,
        };
        // 故障が遅延なら、A が書き込みを送ったのはこの手である。ほかの故障では、この値は読まない。
        self.delayed_step = self.pen.number();
        self.pen.fault(lane, mark, &format!("{clause}。"));
        if step.before.database.stock != step.after.database.stock {
            let harm = Effect::harm(STOCK, Outcome::Rewound.word());
            self.pen.effect(harm.erasing(self.accepted_step));
            self.harm = Some("成功したコミットが消え、出荷した注文が未処理に戻った".to_owned());
        }
    }

    /// `by` のレーンに印を置き、`by` を主語にして語る。
    fn mark(&mut self, by: Client, label: &str, words: &str) {
        self.pen.mark(&by.to_string(), label, &format!("{by} {words}"));
    }

    /// `by` が在庫を読んで注文 `order` を選んだか、その前の登録を拒否された。
    fn read(&mut self, by: Client, order: usize, after: &State) {
        // 読む手で `Done` まで進むのは、登録を拒否されたときだけである。
        if after.worker(by).phase == Phase::Done {
            let is_stale = after.worker(by).token < after.database.stamp;
            let reason = if is_stale { "のトークンは古く、" } else { "は" };
            return self.mark(by, "登録 拒否", &format!("{reason}登録を拒否された。"));
        }
        let stock = after.database.stock;
        let number = order + 1;
        let size = ORDERS[order];
        let registers = self.batch.design.guard == Guard::Token;
        let registration = if registers { "トークンを登録してから" } else { "" };
        let words = format!(
            "が{registration}在庫の {stock} 個を読み、未処理の注文 {number}({size} 個)を選んだ。"
        );
        self.mark(by, &format!("読取 {stock}"), &words);
    }

    /// `by` が出荷を依頼し、倉庫が出荷したか、無視した。
    fn shipped(&mut self, by: Client, step: &Transition<Batch>) {
        let Phase::Read(Update { order, .. }) = step.before.worker(by).phase else { return };
        let number = order + 1;
        let times = step.after.shipments[order];
        let is_new = step.before.shipments[order] != times;
        let words = format!("が注文 {number} の出荷を依頼した。");
        self.mark(by, &format!("依頼 注文 {number}"), &words);
        let label = match (is_new, times) {
            (true, _) => "出荷",
            (false, 0) => "出荷せず",
            (false, _) => "出荷済み",
        };
        self.pen.arrow([&by.to_string(), WAREHOUSE], is_new, label);

        // 同じ注文の 2 回目の依頼は、べき等キーがあれば無視され、なければ二重出荷になる。
        if !is_new && times > 0 {
            self.pen.say("倉庫は同じキーを覚えているので、出荷せずに前の結果を返した。");
            self.pen.effect(Effect::protection(WAREHOUSE, "重複を防止"));
        } else if times > 1 {
            self.pen.say("倉庫は、同じ注文をもう一度出荷した。");
            self.pen.effect(Effect::harm(WAREHOUSE, Outcome::Doubled.word()));
            self.harm = Some(format!("注文 {number} を {times} 回出荷した"));
        }
    }

    /// 手 `sent` で `by` が送った `update` が、在庫に届いた。
    fn delivered(&mut self, by: Client, sent: usize, update: Update, step: &Transition<Batch>) {
        let ends = [&by.to_string(), STOCK];
        if !step.events.contains(&Event::Reached(Outcome::Refused)) {
            self.pen.arrow_since(sent, ends, true, "受理");
            return self.accepted(update, step);
        }
        let stock = step.after.database.stock;
        let Some((label, reason)) = self.staleness(update.stamp, step) else {
            self.pen.arrow_since(sent, ends, false, "拒否");
            self.pen.say("拒否された。");
            self.pen.effect(Effect::harm(STOCK, "正しい書込を拒否"));
            self.harm = Some(format!("{by} の正しい書き込みが拒否され、在庫は {stock} 個である"));
            return;
        };
        self.pen.arrow_since(sent, ends, false, &label);
        self.pen.say(&format!("{reason}ので、拒否された。"));
        self.pen.effect(Effect::protection(STOCK, "在庫を保護"));
        self.safe_outcome = format!("{by} の古い書き込みは拒否され、在庫は {stock} 個のままである");
    }

    /// この手で届いた書き込みが本当に古ければ、そのわけを、矢印の言葉と文の言葉で返す。
    /// `stamp` は、書き込みに添えたトークンかバージョンである。
    fn staleness(&self, stamp: u8, step: &Transition<Batch>) -> Option<(String, String)> {
        let current = step.before.database.stamp;
        Some(match self.batch.design.guard {
            Guard::Token | Guard::UnregisteredToken if stamp < current => (
                format!("{stamp} < {current} なので拒否"),
                format!("トークン {stamp} は {current} より古い"),
            ),
            Guard::Version if stamp != current => {
                // 在庫が巻き戻ると、読んだバージョンのほうが大きくなることがある。
                let relation = if stamp < current { "より古い" } else { "と違う" };
                (
                    format!("{stamp} ≠ {current} なので拒否"),
                    format!("バージョン {stamp} は {current} {relation}"),
                )
            }
            Guard::Transaction if !step.before.is_lock_alive(step.action) => {
                ("切断済み".to_owned(), "トランザクションはロールバックされている".to_owned())
            }
            _ => return None,
        })
    }

    /// `update` が受理されたことと、それで在庫が合わなくなったなら、その害を語る。
    fn accepted(&mut self, update: Update, step: &Transition<Batch>) {
        let is_processed = step.after.database.processed[update.order];
        let result =
            if is_processed { "処理済みになった" } else { "未処理のままである" };
        self.pen.say(&format!("受理され、注文 {} は{result}。", update.order + 1));
        // 受理された書き込みに出来事が伴うのは、在庫が合わなくなったときだけである。
        if let [Event::Reached(outcome), ..] = step.events[..] {
            let mut harm = Effect::harm(STOCK, outcome.word());
            if outcome == Outcome::Lost {
                harm = harm.erasing(self.accepted_step);
            }
            self.pen.effect(harm);
            let expected = step.after.database.expected();
            let stock = step.after.database.stock;
            self.harm = Some(format!("{expected} 個になるはずの在庫が、{stock} 個になった"));
        }
        self.accepted_step = self.pen.number();
    }

    /// すべてのレーンに `state` を書いて、手を終える。
    fn show(&mut self, state: &State) {
        self.show_holders(state);
        self.show_stores(state);
        // このモデルに時刻はない。
        self.pen.end(0);
    }

    /// 誰が持っているつもりかをワーカーのレーンに、実際の持ち主をロックのレーンに書く。
    fn show_holders(&mut self, state: &State) {
        let believes = |it: &Client| state.worker(*it).phase != Phase::Idle;
        for client in [A, B] {
            let mut look = belief_bar(
                believes(&client) && self.batch.has_lock(),
                state.lock.is_holder(client),
            );
            if client == A && state.is_stopped {
                let stop = if self.batch.fault == Fault::Crash { Stop::Dead } else { Stop::Paused };
                look = look.stopped(Some(stop));
            }
            self.pen.set_state(&client.to_string(), look);
        }
        if self.batch.has_lock() {
            show_believers(&mut self.pen, [A, B].into_iter().filter(believes).collect());
            self.pen.set_state(LOCK, self.lock_look(state));
        }
    }

    /// 倉庫のレーンに出荷した個数を、在庫のレーンに在庫の数を書く。
    fn show_stores(&mut self, state: &State) {
        let orders = ORDERS.into_iter().zip(state.shipments);
        let shipped: i64 = orders.map(|(size, times)| size * i64::from(times)).sum();
        self.pen.set_state(WAREHOUSE, Look::idle(&format!("{shipped} 個")));

        let stock = state.database.stock;
        self.pen.set_state(STOCK, Look::idle(&stock.to_string()));
        self.pen.fact("値", &stock.to_string());
    }

    /// ロックのレーンの様子。
    fn lock_look(&self, state: &State) -> Look {
        if state.lock.is_holder(A) && state.lock.is_holder(B) {
            // 分断では、プライマリとレプリカが別々の持ち主に貸していることがある。
            // レーンの色は 1 つしか選べないので、孤立していない B の色にする。
            return Look::solid("A と B").by("B");
        }
        holder_bar([A, B].into_iter().find(|it| state.lock.is_holder(*it)))
    }
}
