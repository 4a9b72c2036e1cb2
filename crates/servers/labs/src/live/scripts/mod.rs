//! 実験の手順。先へ進むかどうかは、ロックの応答が決める。

mod common;
mod consul;
mod etcd;
mod redis;
mod zookeeper;

use super::error::Result;
use super::recorder::Recorder;
use crate::lab::{Lab, Product, Scenario};

/// `lab` の手順を実行する。
pub(super) fn play(lab: &Lab, recorder: &mut Recorder) -> Result<()> {
    match lab.scenario {
        Scenario::Race => common::race(recorder, |_| Ok(())),
        Scenario::Slow => common::slow(recorder),
        Scenario::Pause | Scenario::PauseAndReap if lab.product() == Product::Consul => {
            consul::pause(recorder)
        }
        Scenario::Pause => common::pause(recorder, common::take_over),
        Scenario::PauseAndReap => zookeeper::pause_and_reap(recorder),
        Scenario::PauseAndFailover => etcd::pause_and_fail_over(recorder),
        Scenario::Failover => redis::fail_over(recorder),
        Scenario::Restart => redis::restart(recorder),
    }
}
