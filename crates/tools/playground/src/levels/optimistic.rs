//! 楽観ロックの章の課題。書き込みごとに値が違うので、値の比較がバージョンの比較になる。

use explore::ClientProtocol;
use properties::Property::AcceptedNeverGoBack;
use read_modify_write::CompareAndSet;
use snapshots::Role;

use super::part1::{LENGTH, leased};
use super::part2::ONCE_EACH;
use crate::level::Level;
use crate::models::free::Free;
use crate::models::world::{named, puzzle};

pub(super) fn levels() -> Vec<Level> {
    vec![Level {
        id: "optimistic".into(),
        title: "楽観ロックの行にゾンビの値を書かせる".into(),
        role: Role::Attack,
        goal: "読んだときから変わっていなければ書ける行に、新しい持ち主のあとで、古い持ち主の書き込みを受理させる。"
            .into(),
        lesson: "楽観ロックが拒否できるのは、先に読んだゾンビだけである。\
                 最新のバージョンは読めば誰でも手に入るので、あとで読んだゾンビは書けてしまう。\
                 更新は消えないが、古い持ち主を締め出したければトークンも比べる。"
            .into(),
        switches: Vec::new(),
        game: Box::new(|_| {
            let world = leased(CompareAndSet::new());
            let model = Free::bounded(world, ClientProtocol::default(), ONCE_EACH);
            puzzle(model, LENGTH, &[named(AcceptedNeverGoBack)]).boxed()
        }),
    }]
}
