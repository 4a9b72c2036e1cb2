//! 実行記録を使う、定期実行ジョブ。

use chart::Timeline;
use model_check::{Label, Narrate as _, NotEnabled};
use scheduler::{Action, HORIZON, LEASE, Recorded, SchedulerModel, Slot};
use sim::Client;

use super::concluded_if;
use crate::game::{Field, Interactive};

/// 時刻を進められる、02:00 からの秒数。
const SECONDS: u64 = HORIZON - Slot::FIRST.0;

/// 本の図が、1 手で進める最長の秒数。
const LONGEST_WAIT: u64 = 60;

impl Interactive for SchedulerModel<Recorded> {
    fn bounds(&self) -> String {
        format!(
            "時刻は 02:00 からの秒数で、{SECONDS} 秒のあとは翌日まで飛ばす。リースは {LEASE} 秒である。\
             サーバーは {} 秒の時点までに、{} 回まで落ちる。\
             ジョブを終えたサーバーは、実行記録がまだなければ書いてから、ロックを解放する。",
            SECONDS - LEASE,
            self.crashes
        )
    }

    fn now(&self, (simulation, _): &Self::State) -> Option<u64> {
        simulation.now().checked_sub(Slot::FIRST.0)
    }

    fn facts(&self, (_, crashes): &Self::State) -> Vec<Field> {
        vec![Field::new("落ちる回数の残り", format!("{} 回", **crashes))]
    }

    fn draw_so_far(
        &self,
        actions: &[Action],
        broken: Option<usize>,
    ) -> Result<Timeline, NotEnabled> {
        Ok(concluded_if(broken.is_some(), self.draw("", actions)?))
    }

    /// 記録はロックを取得してから調べるので、探す手と始める手は分けない。`Finish` は、2 手を続けるのと同じである。
    fn offers(&self, _: &Self::State, action: Action) -> bool {
        !matches!(action, Action::Look(_) | Action::Claim(_) | Action::Finish(_))
    }

    fn wider_actions(&self, _: &Self::State, out: &mut Vec<Action>) {
        use Action::{Apply, Crash, Finish, Hang, Renew, Report, Restart, Resume, Tally, Wake};
        let own = [Wake, Tally, Renew, Finish, Apply, Report, Hang, Resume, Crash, Restart];
        for node in [Client::A, Client::B] {
            out.extend(own.iter().map(|action| action(node)));
        }
        out.extend([Action::Wait(10), Action::Wait(30), Action::Settle]);
    }

    fn unlisted(&self, _: &Self::State, key: &str) -> Option<Action> {
        let seconds = key.strip_prefix("wait-")?.parse().ok()?;
        let action = (1..=LONGEST_WAIT).contains(&seconds).then_some(Action::Wait(seconds))?;
        (self.key(action) == key).then_some(action)
    }

    fn button(&self, _: &[Action], state: &Self::State, action: Action) -> Label {
        match action {
            Action::Wake(node) => Label::new(node, "ジョブの開始を試みる"),
            _ => self.label(state, action),
        }
    }
}
