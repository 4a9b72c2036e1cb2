//! 終わった実行の記録と、端末に出す時系列。

use std::fmt;

use super::event::{Delivery, Event, Exchange, Job, Lane, Loss, Move, Restart, Setup, What};
use super::finding::{Finding, Harm, Properties, Property, seconds};
use super::monitor::Monitor;
use crate::io::Call;

/// 端末に出す行の数の上限。長い実行は、初めと終わりだけを見せる。
const MOST_ROWS: usize = 48;
/// 箱の数がこれを超える注文では、続く検品の初めと終わりだけを見せる。
const FEW_BOXES: u64 = 4;
/// 時刻とレーンの欄の幅。出来事でない行は、これだけ下げる。
const INDENT: usize = 16;
/// 呼び出しの欄の幅。応答の矢印を、縦にそろえる。
const CALL_WIDTH: usize = 18;

/// 1 回の実行の記録。設定と注文と手があれば、同じ実行を繰り返せる。
#[derive(Clone, Debug, PartialEq)]
pub struct Story {
    /// 何を試したか
    pub title: String,
    /// 設定
    pub setup: Setup,
    /// 初めから届くと決まっていた注文
    pub jobs: Vec<Job>,
    /// 実行した手
    pub moves: Vec<Move>,
    /// 起きたこと
    pub events: Vec<Event>,
}

impl Story {
    /// モニターが見つけたことと、それが起きた出来事の添字。起きた順に並ぶ。
    pub fn findings(&self) -> Vec<(usize, Finding)> {
        let mut monitor = Monitor::new(self.setup);
        let mut all = Vec::new();
        for (index, event) in self.events.iter().enumerate() {
            for finding in monitor.observe(event) {
                all.push((index, finding));
            }
        }
        all
    }

    /// `properties` のどれかを破った害と、それが起きた出来事の添字。
    /// 帳簿の誤りがあれば、それを選ぶ。
    pub fn harm(&self, properties: Properties) -> Option<(usize, Harm)> {
        let harms = self.findings().into_iter().filter_map(|(index, finding)| match finding {
            Finding::Harm(harm) if properties.has(harm.property()) => Some((index, harm)),
            _ => None,
        });
        // `false` のほうが小さいので、帳簿の誤りが先になる。同順位なら、先に起きたものを選ぶ。
        harms.min_by_key(|(_, harm)| harm.property() != Property::Books)
    }

    /// 時系列を、1 つの出来事につき 1 行で書く。
    /// `note` は、矢印で指す出来事の添字と、添える文である。
    pub fn transcript(&self, note: Option<(usize, &str)>) -> String {
        let noted_index = note.map(|(index, _)| index);
        let shown = self.worth_showing(noted_index);
        // 上限を超えたら、上限の 4 分の 1 を初めから、残りを終わりから見せて、間を省く。
        // 上限を超えなければ、この範囲は空になる。
        let skipped = MOST_ROWS / 4..shown.len().saturating_sub(MOST_ROWS * 3 / 4);

        // `row` は見せる行の中での位置、`index` は `events` の中での位置である。
        let mut text = format!("{}\n\n", self.title);
        for (row, &index) in shown.iter().enumerate() {
            // 矢印で指す出来事は、省く範囲にあっても見せる。
            if !skipped.contains(&row) || noted_index == Some(index) {
                text += &format!("{}\n", self.events[index]);
            } else if row == skipped.start || noted_index == Some(shown[row - 1]) {
                // 矢印で指す出来事が省く範囲を分けるときは、その直後にも、省いたことを示す。
                text += &format!("{:INDENT$}(途中を省く)\n", "");
            }
            if let Some((target, sentence)) = note
                && target == index
            {
                text += &format!("{:INDENT$}↑ {sentence}\n", "");
            }
        }
        text
    }

    /// 見せる出来事の添字。拒否され続ける取得は、最初の 1 回だけにする。
    /// 矢印で指す `noted_index` の出来事は、必ず含める。
    fn worth_showing(&self, noted_index: Option<usize>) -> Vec<usize> {
        let mut shown = Vec::new();
        // レーンごとの、直前の通信が、拒否された取得だったか。
        let mut is_waiting = [false; Lane::ALL.len()];
        for (index, event) in self.events.iter().enumerate() {
            let is_shown = match event.what {
                // 時計を読むことは、本人が直後に止まったときだけ見せる。どこで止まったかが分かる。
                What::Exchanged(Exchange { call: Call::Now, .. }) => {
                    let next = self.events.get(index + 1);
                    next.is_some_and(|it| it.lane == event.lane && it.what == What::Paused)
                }
                What::Exchanged(Exchange { call: Call::Inspect, .. }) => !self.is_amid_boxes(index),
                // 通信は、拒否された取得が続くときの、2 回目からを省く。
                What::Exchanged(exchange) => {
                    let was_waiting = is_waiting[event.lane as usize];
                    is_waiting[event.lane as usize] = exchange.is_turned_away();
                    !(was_waiting && exchange.is_turned_away())
                }
                // 初めて届いた注文は、題に書いてある。
                What::Started => self.events[..index].iter().any(|it| it.order == event.order),
                // 注文の終わりは最後の呼び出しから、実行の打ち切りは結末の文から分かる。
                What::Finished | What::Overdue | What::Failed(_) => false,
                _ => true,
            };
            // 実行がどこで終わったかが分かるように、最後の呼び出しは省かない。
            let is_last_exchange =
                index + 1 == self.events.len() && matches!(event.what, What::Exchanged(_));
            if is_shown || is_last_exchange || noted_index == Some(index) {
                shown.push(index);
            }
        }
        shown
    }

    /// `index` の検品が、箱の多い注文の、続く検品の途中にあるか。
    fn is_amid_boxes(&self, index: usize) -> bool {
        let event = &self.events[index];
        // 検品の合間に時計を読んでいても、検品は続いているとみなす。
        let is_not_clock_read = |other: &&Event| {
            !matches!(other.what, What::Exchanged(Exchange { call: Call::Now, .. }))
        };
        let is_same = |other: &Event| other.lane == event.lane && other.what == event.what;
        event.order.is_some_and(|order| order.boxes > FEW_BOXES)
            && self.events[..index].iter().rfind(is_not_clock_read).is_some_and(is_same)
            && self.events[index + 1..].iter().find(is_not_clock_read).is_some_and(is_same)
    }
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // サーバーの再起動や最後の在庫の確認は、ワーカーの動きではないので、レーンの欄を空ける。
        let lane = if self.lane == Lane::Admin { "" } else { self.lane.label() };
        write!(f, "{:>4}.{:03} 秒  {lane:2} ", self.at / 1_000, self.at % 1_000)?;
        match &self.what {
            What::Started => {
                // 初めて届いた注文は、時系列に出さない。
                // 起動には必ず注文があるので、0 で代えることは起きない。
                let id = self.order.map_or(0, |order| order.id);
                write!(f, "(注文 {id} が、もう一度届く)")
            }
            What::Exchanged(exchange) => write!(f, "{exchange}"),
            What::Paused => write!(f, "(止まる)"),
            What::Resumed => write!(f, "(動き出す)"),
            What::Crashed => write!(f, "(落ちる)"),
            What::Finished => write!(f, "(注文を終える)"),
            What::Restarted(restart) => write!(f, "({restart})"),
            What::ClockStepped(_, by) => write!(f, "(時計が {by:+} ミリ秒飛ぶ)"),
            What::Audited(stock) => write!(f, "{:CALL_WIDTH$} → VALUE {stock}", "READ"),
            What::Overdue | What::Failed(_) => write!(f, "(実行を打ち切る)"),
        }
    }
}

impl fmt::Display for Exchange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // 検品には、見せる応答がない。
        if self.call == Call::Inspect {
            return write!(f, "{}", self.call);
        }
        write!(f, "{:CALL_WIDTH$}", self.call.to_string())?;
        if let Some(reply) = self.reply {
            write!(f, " → {reply}")?;
        }
        match self.delivery {
            Delivery::Prompt if self.reply.is_some() => Ok(()),
            Delivery::Prompt | Delivery::Interrupted(_) => write!(f, " (応答を得られない)"),
            Delivery::ReplyLost => write!(f, " (応答が失われる)"),
            Delivery::ReplyLate(delay) => write!(f, " (応答が {} 秒遅れる)", seconds(delay)),
            Delivery::Dropped => write!(f, " (届かないまま、タイムアウトする)"),
            Delivery::Held => write!(f, " (途中で滞り、タイムアウトする)"),
            Delivery::Landed => write!(f, " (いまになって届く)"),
        }
    }
}

impl fmt::Display for Restart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}が", self.role.label())?;
        match self.operations {
            Some(0) => write!(f, "、ディスクを操作する前に")?,
            Some(count) => write!(f, "、ディスクを {count} 回まで操作したところで")?,
            None => {}
        }
        match self.loss {
            Loss::Nothing => write!(f, " kill -9 で落ち")?,
            Loss::Unsynced => write!(f, "電源断で落ち")?,
            Loss::Latest(count) => write!(f, "最後の {count} 件の記録を失い")?,
        }
        match self.ttl {
            Some(ttl) => write!(f, "、リース期間を {} 秒にして再起動する", seconds(ttl)),
            None => write!(f, "、再起動する"),
        }
    }
}
