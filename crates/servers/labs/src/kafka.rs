//! Kafka の実験の記録と、その図。記録は、`tests/programs/kafka.rs` が取る。
//!
//! ロックを取得する代わりにパーティションを割り当てられ、同じ注文を 2 人が受け取るので、
//! ほかの実験とは出来事が違う。

use chart::{Effect, Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline};
use model_types::Client::{self, A, B};
use model_types::{Deduction, Ledger, RESOURCE, rival_lanes, show_believers};
use pinning::ChapterError;
use serde::{Deserialize, Serialize};

/// パーティションのレーンの名前。
const PARTITION: &str = "担当";

/// 1 つの実験。
#[derive(Clone, Copy, Debug)]
pub struct Lab {
    /// 記録のファイルと図の名前
    pub name: &'static str,
    /// 図の表題
    title: &'static str,
    /// オフセットを、在庫と同じトランザクションで進めるか
    pub is_guarded: bool,
    /// 保存した記録の JSON
    record: &'static str,
}

/// 事故の起きる実験と、レシピの実験。
pub const ALL: &[Lab; 2] = &[
    Lab {
        name: "kafka_unguarded",
        title: "オフセットを Kafka にコミットする",
        is_guarded: false,
        record: include_str!("../recorded/kafka_unguarded.json"),
    },
    Lab {
        name: "kafka_guarded",
        title: "オフセットを在庫と一緒にコミットする",
        is_guarded: true,
        record: include_str!("../recorded/kafka_guarded.json"),
    },
];

/// 履歴の 1 行。時刻はミリ秒である。
pub type Operation = history::Operation<Event, Observation>;

/// 実験で起きたこと。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// 最初の行。ブローカーの名前とバージョンを持つ
    Ready(String),
    /// コンシューマーがしたことか、されたこと
    By(Client, Action),
}

/// 1 つのコンシューマーに起きたこと。`bool` は、受理されたかどうかである。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    /// このオフセットにある、この個数の注文を受信した
    Received(usize, i64),
    /// 在庫を引くトランザクションを実行した
    Wrote(bool),
    /// オフセットを Kafka にコミットした
    Committed(bool),
    /// SIGSTOP で止まった
    Paused,
    /// SIGCONT で再開した
    Resumed,
}

/// 出来事の直後に、別の接続から見た状態。
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Observation {
    /// ブローカーが答えた、パーティションの担当
    pub owner: Option<Client>,
    /// コミット済みの在庫の数
    pub stock: i64,
    /// データベースにある、次に読む位置
    pub next_offset: i64,
}

impl Lab {
    /// 保存した記録。
    ///
    /// # Errors
    /// 記録が、今の形と違うとき。
    pub fn recorded(&self) -> Result<Vec<Operation>, ChapterError> {
        pinning::read("crates/servers/labs/recorded", self.record)
    }

    /// この実験の履歴 `operations` の図。
    #[must_use]
    pub fn timeline(&self, operations: &[Operation]) -> Timeline {
        let lanes =
            vec![Lane::new(PARTITION, LaneKind::Service), Lane::new(RESOURCE, LaneKind::Store)];
        let mut pen = Pen::new(self.title, [rival_lanes(), lanes].concat());
        let mut consumers = Consumers::default();
        for Operation { completed, event, observed, .. } in operations {
            if let Event::By(by, action) = *event {
                // `follow` は拒否された注文を消すので、注文を読む `tell` が先である。
                consumers.tell(&mut pen, by, action);
                consumers.follow(&mut pen, by, action);
            }
            // `follow` は書き込む前の在庫を使うので、在庫はそのあとで更新する。
            consumers.stock = observed.stock;
            consumers.show(&mut pen, observed.owner);
            self.show_stock(&mut pen, observed);
            // 図の時刻は、秒に四捨五入する。
            pen.end((completed + 500) / 1000);
        }

        // どちらの実験でも、A と B は同じ注文を受信する。違うのは、二度引いたかどうかである。
        let outcome = if consumers.is_doubled {
            "同じ注文を、在庫から二度引いた"
        } else {
            "2 人が同じ注文を受信したが、在庫から引いたのは一度だけである"
        };
        Timeline { unit: TimeUnit::Seconds, outcome: outcome.into(), ..pen.finish() }
    }

    /// 在庫のレーンを書く。
    fn show_stock(&self, pen: &mut Pen, observed: &Observation) {
        let Observation { stock, next_offset, .. } = observed;
        // データベースの位置を使うのは、レシピだけである。
        let note =
            if self.is_guarded { format!("次は {next_offset} 番") } else { String::new() };
        pen.set_state(RESOURCE, State { note, ..State::idle(&stock.to_string()) });
        pen.fact("値", &stock.to_string());
    }
}

/// 出来事を順にたどって分かること。
#[derive(Default)]
struct Consumers {
    /// コンシューマーごとの、最後に受信したオフセットと個数。担当を外れたと知ると `None` に戻る
    orders: [Option<(usize, i64)>; 2],
    /// 止まっているコンシューマー
    paused: Option<Client>,
    /// 前の手のあとの在庫
    stock: i64,
    /// 受理された書き込みの帳簿
    ledger: Ledger,
    /// 同じ注文を、在庫から二度引いたか
    is_doubled: bool,
}

impl Consumers {
    /// `by` に起きたことの、印と文を書く。
    fn tell(&self, pen: &mut Pen, by: Client, action: Action) {
        // 個数を使うのは書き込みだけで、その前には必ず受信がある。
        // 注文がないときの 0 は、図に出ない。
        let (_, count) = self.orders[by as usize].unwrap_or_default();
        let (label, words): (&str, &str) = match action {
            Action::Received(offset, count) => (
                &format!("受信 {offset} 番"),
                &format!("がオフセット {offset} の注文({count} 個)を受信した"),
            ),
            Action::Wrote(true) => {
                (&format!("{count} 個引く"), &format!("が在庫から {count} 個を引いた"))
            }
            Action::Wrote(false) => {
                (&format!("{count} 個引く"), "は位置を進められず、ロールバックした")
            }
            Action::Committed(true) => ("コミット", "がオフセットを Kafka にコミットした"),
            Action::Committed(false) => ("コミット", "のオフセットのコミットは、失敗した"),
            Action::Paused => {
                return pen.fault(&by.to_string(), "停止", &format!("{by} が止まった。"));
            }
            Action::Resumed => ("再開", "が、止まったところから続ける"),
        };
        pen.mark(&by.to_string(), label, &format!("{by} {words}。"));
    }

    /// 誰がどの注文を持っているかを追い、リクエストの矢印を書く。
    fn follow(&mut self, pen: &mut Pen, by: Client, action: Action) {
        match action {
            Action::Received(offset, count) => self.orders[by as usize] = Some((offset, count)),
            Action::Paused => self.paused = Some(by),
            Action::Resumed => self.paused = None,
            Action::Wrote(is_accepted) => {
                // `answer` は拒否された注文を消すので、注文を読む `audit` が先である。
                self.audit(pen, by, is_accepted);
                self.answer(pen, by, RESOURCE, is_accepted);
            }
            Action::Committed(is_accepted) => self.answer(pen, by, PARTITION, is_accepted),
        }
    }

    /// 同じ注文の 2 回目の書き込みなら、害か保護の印を置く。
    fn audit(&mut self, pen: &mut Pen, by: Client, is_accepted: bool) {
        // 帳簿では、オフセットを注文の ID にする。注文を持っていなければ、突き合わせるものがない。
        let Some((order, quantity)) = self.orders[by as usize] else { return };
        let write = Deduction { order, quantity, before: self.stock, after: self.stock - quantity };
        if is_accepted {
            if let Some(found) = self.ledger.accept(write, pen.number()) {
                self.is_doubled = true;
                pen.effect(found.effect(RESOURCE));
            }
        } else if self.ledger.check(write).is_some() {
            pen.effect(Effect::protection(RESOURCE, "重複を防止"));
        }
    }

    /// `to` へのリクエストの矢印を書く。
    /// 拒否されたコンシューマーは、担当を外れたと知って注文を捨てる。
    fn answer(&mut self, pen: &mut Pen, by: Client, to: &str, is_accepted: bool) {
        let verdict = match self.orders[by as usize] {
            _ if is_accepted => "受理",
            Some((offset, _)) if to == RESOURCE => &format!("{offset} 番は処理済み"),
            _ => "担当外",
        };
        pen.arrow([&by.to_string(), to], is_accepted, verdict);
        if !is_accepted {
            self.orders[by as usize] = None;
        }
    }

    /// A、B、担当のレーンを書く。`owner` は、ブローカーから見た担当である。
    fn show(&self, pen: &mut Pen, owner: Option<Client>) {
        // 注文を持っているコンシューマーは、自分が担当のつもりでいる。
        let believes = |client: &Client| self.orders[*client as usize].is_some();
        for client in [A, B] {
            // 本当に担当なら塗りつぶし、そのつもりでいるだけなら中抜きにする。
            let state = match (believes(&client), owner == Some(client)) {
                (false, _) => State::default(),
                (true, true) => State::solid(""),
                (true, false) => State::hollow(""),
            };
            let stop = (self.paused == Some(client)).then_some(Stop::Paused);
            pen.set_state(&client.to_string(), state.stopped(stop));
        }
        show_believers(pen, [A, B].into_iter().filter(believes).collect());

        let partition = match owner.map(|it| it.to_string()) {
            Some(name) => State::solid(&name).by(&name),
            None => State::idle("(なし)"),
        };
        pen.set_state(PARTITION, partition);
    }
}
