//! 実験の図。[`history`] の図は製品を知らないので、製品に固有の出来事を、ここで言い換える。

use chart::{Bar, Timeline, TimelineStep};
use history::{Event, LockState, Operation, Topology};

use crate::lab::{Lab, Lock, Product, Scenario};

impl Lab {
    /// この実験の履歴 `operations` の図。途中までの履歴も描ける。
    #[must_use]
    pub fn timeline(&self, operations: &[Operation]) -> Timeline {
        let topology = match self.lock {
            Lock::EtcdCluster => Topology::Cluster,
            _ if self.is_pooled() => Topology::Pool,
            _ => Topology::Nodes,
        };
        let mut timeline = topology.timeline(self.title, operations);
        for (step, operation) in timeline.steps.iter_mut().zip(operations) {
            match self.product() {
                Product::Redis => reword_redis(self.scenario, operation, step),
                Product::Postgresql | Product::Mysql => reword_database(operation, step),
                Product::Consul => reword_consul(self.scenario, operation, step),
                Product::Etcd | Product::Zookeeper | Product::S3 => {}
            }
        }
        timeline
    }
}

fn reword_redis(scenario: Scenario, operation: &Operation, step: &mut TimelineStep) {
    // Redlock は、一部のノードが受理しても、過半数に届かなければ失敗する。
    if matches!(&operation.event, Event::Busy(_, votes) if votes.contains(&Some(true))) {
        step.words.push_str("過半数に届かないので、書いたキーをすぐに解放した。");
        relabel(step, "失敗 解放");
    }
    // 中抜きの帯は失効を表す。ノードがキーを失っても、持ち主の期限は残っている。
    if matches!(scenario, Scenario::Failover | Scenario::Restart) {
        for state in step.changes.values_mut().filter(|state| state.bar.is_some()) {
            state.bar = Some(Bar::Solid);
        }
    }
}

fn reword_database(operation: &Operation, step: &mut TimelineStep) {
    if operation.event == Event::Expired {
        "サーバーが A のロックの接続を切り、ロックが空いた。".clone_into(&mut step.words);
        relabel(step, "接続を切断");
    }
}

fn reword_consul(scenario: Scenario, operation: &Operation, step: &mut TimelineStep) {
    match operation.event {
        Event::Expired if scenario == Scenario::PauseAndReap => {
            "A のセッションが失効し、キーが削除された。".clone_into(&mut step.words);
            relabel(step, "失効 キーを削除");
        }
        Event::Busy(..) if operation.observed.lock_states == [LockState::Free] => {
            step.words.push_str("ロックは空いているが、lock-delay が過ぎていない。");
            relabel(step, "失効直後 拒否");
        }
        _ => {}
    }
}

/// 手の名前と、すべての印を `label` にする。
fn relabel(step: &mut TimelineStep, label: &str) {
    label.clone_into(&mut step.action);
    for mark in &mut step.marks {
        label.clone_into(&mut mark.label);
    }
}
