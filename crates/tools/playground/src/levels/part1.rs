//! 第 I 部の課題。

use explore::{Bounds, VARIANTS};
use properties::{Property, PropertyMonitor};
use sim::Action;
use snapshots::Role;

use crate::game::Puzzle;
use crate::level::Level;

pub(super) fn levels() -> Vec<Level> {
    vec![zombie()]
}

fn zombie() -> Level {
    const BOUNDS: Bounds = Bounds {
        grants: 2,
        writes: 1,
        copies: 0,
        horizon: 2,
        crashes: false,
        renews: false,
        restarts: false,
        ..Bounds::PAGE
    };
    let goal = Property::AcceptedNeverGoBack;
    Level {
        id: "zombie".into(),
        title: "古い持ち主に上書きさせる".into(),
        role: Role::Attack,
        goal: "B が書いた値を、リースの切れた A の書き込みで上書きさせる。".into(),
        lesson: "ロックサービスが正しく動いていても、失効した持ち主の書き込みは止められない。"
            .into(),
        switches: Vec::new(),
        game: Box::new(move |_| {
            let (model, monitor) = (VARIANTS[1].model(2, BOUNDS), PropertyMonitor::only(goal, 2));
            Puzzle::new(model, monitor, &[(goal as usize, goal.name())])
                .banning("解放はしない。", |_, action| matches!(action, Action::Release(_)))
                .boxed()
        }),
    }
}
