//! 月曜 02:00 のジョブをめぐって起こりうる順序を、探索できるモデルにする。

use model_check::{Interned, Model};
use sim::{Client, Time};

use crate::rule::Rule;
use crate::simulation::{Action, Event, Simulation};
use crate::slot::Slot;

/// 時刻をここ(02:00:04)まで進める。
pub const HORIZON: Time = Slot::FIRST.0 + 4;
/// 探索で使うリースの長さ。単位は秒で、状態を減らすために短くしてある。
pub const LEASE: Time = 2;

/// 2 台がいつ起動し、ジョブがいつ終わり、どちらがいつ落ちるかを、すべて試すモデル。
#[derive(Clone, Debug)]
pub struct SchedulerModel<R> {
    /// 初期状態
    pub start: Simulation<R>,
    /// サーバーが落ちてよい回数
    pub crashes: u8,
}

impl<R: Rule> Model for SchedulerModel<R> {
    type State = (Interned<Simulation<R>>, Interned<u8>);
    type Action = Action;
    type Event = Event;

    fn start(&self) -> Self::State {
        (Interned::new(self.start.clone()), Interned::new(self.crashes))
    }

    fn actions(&self, (simulation, crashes): &Self::State, out: &mut Vec<Action>) {
        let left = HORIZON.saturating_sub(simulation.now());
        match left {
            0 => out.push(Action::Settle),
            _ => out.extend([Action::Wait(1), Action::Wait(left)]),
        }
        for node in [Client::A, Client::B] {
            out.extend([Action::Wake, Action::Look, Action::Claim].map(|action| action(node)));
            out.extend(
                [Action::Finish, Action::Apply, Action::Report, Action::Restart]
                    .map(|action| action(node)),
            );
            // 落ちたサーバーのリースが、探索の終わりまでに失効する間だけ。
            if **crashes > 0 && left >= LEASE {
                out.push(Action::Crash(node));
            }
        }
    }

    fn step(
        &self,
        (simulation, crashes): &mut Self::State,
        action: Action,
        events: &mut Vec<Event>,
    ) -> bool {
        if let Action::Crash(_) = action {
            let Some(left) = crashes.checked_sub(1) else { return false };
            **crashes = left;
        }
        let event = simulation.play(action);
        events.extend(event);
        event.is_some()
    }
}
