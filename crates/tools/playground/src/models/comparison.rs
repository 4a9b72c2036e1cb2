//! 方式を比べる章の夜間バッチ。

use comparison::{Action, Batch, Fault};
use model_check::{Label, Narrate as _};
use sim::Client;

use crate::game::{Field, Interactive};

impl Interactive for Batch {
    fn bounds(&self) -> String {
        format!(
            "注文は {} 件で、故障は「{}」が 1 回まで起きる。\
             リースは、延長が止まっている間だけ失効する。\
             拒否される取得は選べない。",
            self.orders,
            self.fault.name()
        )
    }

    fn facts(&self, state: &Self::State) -> Vec<Field> {
        let progress = |order: usize| {
            let flag = if state.database.processed[order] { "処理済み" } else { "未処理" };
            let words = format!("{flag}(出荷 {} 回)", state.shipments[order]);
            Field::new(format!("注文 {}", order + 1), words)
        };
        (0..self.orders).map(progress).collect()
    }

    /// `End` は選ばせない。状態を変えず、処理が止まったことを判定するためだけの手である。
    fn offers(&self, _: &Self::State, action: Action) -> bool {
        action != Action::End
    }

    fn button(&self, state: &Self::State, action: Action) -> Label {
        match action {
            Action::Fail if self.fault == Fault::Pause => Label::new(Client::A, "止まる"),
            Action::Expire => Label::new(Label::ENVIRONMENT, "リースを失効させる"),
            _ => self.label(state, action),
        }
    }
}
