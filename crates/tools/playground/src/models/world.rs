//! 第 I 部と第 II 部の、ロックと資源のシミュレーター。

use chart::Timeline;
use explore::{BookLock, BookResource, WorldModel};
use model_check::NotEnabled;
use properties::Property;
use sim::{Action, Lock, Presentation, Run};

use crate::game::{Fact, Interactive};

impl Interactive for WorldModel<BookLock, BookResource> {
    fn bounds(&self) -> String {
        format!("取得は {} 回まで、時刻は {} までである。", self.bounds.grants, self.bounds.horizon)
    }

    fn now(&self, run: &Self::State) -> Option<u64> {
        Some(run.world.lock.now())
    }

    fn facts(&self, run: &Self::State) -> Vec<Fact> {
        let left = u64::from(self.bounds.grants).saturating_sub(*run.world.grants);
        vec![Fact::new("取得の残り", format!("{left} 回"))]
    }

    fn draw_so_far(
        &self,
        actions: &[Action],
        broken: Option<usize>,
    ) -> Result<Timeline, NotEnabled> {
        let run = Run::play("", self.world, &explore::readable(actions))?;
        let harm = broken.and_then(|property| Property::ALL.get(property)?.harm(run.steps.len()));
        let harms = harm.into_iter().collect();
        let presentation = Presentation { shows_idle_clients: true, harms, ..Default::default() };
        Ok(run.timeline_with(&presentation))
    }
}
