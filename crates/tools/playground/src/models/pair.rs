//! プライマリとレプリカの 2 ノードで作ったロックサービス。

use chart::Timeline;
use consensus::pair::{Action, Fault, HORIZON, LEASE, Pair};
use model_check::{Model as _, NotEnabled};

use super::{node_name, node_names};
use crate::game::{Field, Interactive};

impl Interactive for Pair {
    fn bounds(&self) -> String {
        let fault = match self.fault {
            Fault::Crash(node) => format!("{} が落ちること", node_name(node)),
            Fault::Partition => "ノードの間が分断されること".to_owned(),
        };
        format!(
            "N1 がプライマリ、N2 がレプリカで、リースは {LEASE} 秒、\
             時刻は {HORIZON} 秒までである。\
             故障は{fault}だけで、1 回起こせる。そのあと N2 は昇格できる。\
             拒否される取得のような、何も変えない手は選べない。"
        )
    }

    fn now(&self, state: &Self::State) -> Option<u64> {
        Some(state.now())
    }

    fn facts(&self, state: &Self::State) -> Vec<Field> {
        let lending = node_names((0..2).filter(|node| self.lends(state, *node)).collect());
        vec![Field::new(
            "取得を受け付けるノード",
            if lending.is_empty() { "なし" } else { &lending },
        )]
    }

    fn draw_so_far(&self, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        self.draw_every_second(actions)
    }

    /// 何も変えない手は、選ばせない。
    fn offers(&self, state: &Self::State, action: Action) -> bool {
        let mut after = *state;
        self.step(&mut after, action, &mut Vec::new()) && after != *state
    }
}
