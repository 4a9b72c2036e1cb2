//! 終わった実行の記録。

use super::event::{Event, Job, Move, Setup};
use super::finding::{Finding, Harm, Properties, Property};
use super::monitor::Monitor;

/// 1 回の実行の記録。設定と注文と手があれば、同じ実行を繰り返せる。
#[derive(Clone, Debug, PartialEq)]
pub struct Trace {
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

impl Trace {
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

    /// すべての出来事を見たモニター。
    pub fn monitor(&self) -> Monitor {
        let mut monitor = Monitor::new(self.setup);
        for event in &self.events {
            monitor.observe(event);
        }
        monitor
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
}
