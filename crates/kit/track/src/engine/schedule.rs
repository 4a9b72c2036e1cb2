//! 故障がないときに、次に起きる手。
//!
//! 動いているワーカーは、検品や待ちで時間がかかるまで動き続ける。
//! 誰も動けなければ、次に何かが起きる時刻まで飛ぶ。

use super::event::{Delivery, Lane, Move};
use super::world::{Condition, World};
use crate::protocol::Ms;

impl World {
    /// 故障を入れなければ、次に起きる手。することが残っていなければ `None`。
    pub fn next_move(&self) -> Option<Move> {
        if self.is_over {
            return None;
        }
        if let Some(lane) = self.first_lane(Condition::Overtaken) {
            return Some(Move::Resume(lane));
        }
        if let Some(lane) = self.turn
            && self.can_call(lane)
        {
            return Some(Move::Call(lane, Delivery::Prompt));
        }
        let Some((at, lane, next)) = self.earliest() else {
            return self.when_nobody_can_move();
        };
        if at <= self.now {
            return Some(next);
        }
        if at > self.setup.limit {
            return Some(Move::GiveUp(lane));
        }
        Some(Move::WaitUntil(at))
    }

    /// `lane` のワーカーが、いますぐ次の呼び出しに進めるか。
    pub fn can_call(&self, lane: Lane) -> bool {
        self.ready_at(lane).is_some_and(|at| at <= self.now)
    }

    /// `lane` のワーカーが、次の呼び出しに進める時刻。止まっているか、いなければ `None`。
    pub fn ready_at(&self, lane: Lane) -> Option<Ms> {
        let worker = self.workers[lane as usize].as_ref()?;
        if self.is_paused(lane) {
            return None;
        }
        if !(worker.is_waiting && self.setup.skips_polls) {
            return Some(worker.wake);
        }
        // `io.sleep` は長引いてよいので、ロックが空くまで眠っていたことにする。
        Some(worker.wake.max(self.monitor.next_vacancy()))
    }

    /// いちばん早く起こせる、呼び出しか注文の到着。同じ時刻なら、レーンの順である。
    fn earliest(&self) -> Option<(Ms, Lane, Move)> {
        let call = |lane| Some((self.ready_at(lane)?, lane, Move::Call(lane, Delivery::Prompt)));
        let calls = Lane::ALL.into_iter().filter_map(call);
        let startable = self.queue.iter().filter(|job| self.workers[job.lane as usize].is_none());
        let starts = startable.map(|job| (job.at, job.lane, Move::Start(job.lane, job.order)));
        calls.chain(starts).min_by_key(|(at, ..)| *at)
    }

    /// 止まっているプロセスは、リースが切れてから動き出す。滞っているリクエストは、最後に届く。
    fn when_nobody_can_move(&self) -> Option<Move> {
        if let Some(lane) = self.first_lane(Condition::Paused) {
            return Some(match self.monitor.expiry(lane) {
                Some(expiry) if self.now < expiry && expiry <= self.setup.limit => {
                    Move::WaitUntil(expiry)
                }
                _ => Move::Resume(lane),
            });
        }
        if self.held().len() > 0 {
            return Some(Move::Land(0));
        }
        None
    }

    fn first_lane(&self, condition: Condition) -> Option<Lane> {
        Lane::ALL.into_iter().find(|lane| self.conditions[*lane as usize] == condition)
    }
}
