//! 壊れたロックの図鑑の、項目ごとの課題。モデルも範囲も性質も、図鑑が探索したものと同じである。

use explore::ClientProtocol;
use properties::Property;
use snapshots::Role;
use wrong_locks::{CATALOG, Entry, LENGTH, Setup};

use crate::game::Game;
use crate::level::Level;
use crate::models::free::Free;
use crate::models::scripted::Scripted;
use crate::models::world::{named, puzzle, world};

pub(super) fn levels() -> Vec<Level> {
    let level = |(number, entry): (usize, &'static Entry)| Level {
        id: format!("wrong-{}", entry.name.replace('_', "-")),
        title: format!("{number}. {}", entry.title),
        role: Role::Gallery,
        goal: goal(entry.property),
        lesson: format!(
            "原因は{}にあり、1 か所を直せば、同じ範囲では壊せなくなる。直し方と実例は、図鑑の項目 {number} にある。",
            entry.kind.name()
        ),
        switches: Vec::new(),
        game: Box::new(|_| game(entry)),
    };
    (1..).zip(&CATALOG).map(level).collect()
}

fn game(entry: &Entry) -> Box<dyn Game> {
    let Setup { registers, checks, bounds, plan, .. } = entry.wrong.setup;
    let (case, goals) = (entry.wrong.world(), [named(entry.property)]);
    let mut world = world(*case.lock, case.resource.map(Into::into));
    world.actors = case.actors;
    match plan {
        Some(plan) => puzzle(Scripted::new(world, plan), LENGTH, &goals).boxed(),
        None => {
            let model = Free::bounded(world, ClientProtocol { registers, checks }, bounds);
            puzzle(model, LENGTH, &goals).boxed()
        }
    }
}

/// `property` を破ることを、目標として述べる文。
fn goal(property: Property) -> String {
    let waited = |what: &str, leases: u64| {
        format!("{what}まま時刻を {} 進め、そのあとの取得も待たせる。", leases * LENGTH)
    };
    let sentence = match property {
        Property::Frees => return waited("有効な持ち主がいない", 2),
        Property::MovesOn => return waited("持ち主のジョブが進まない", 3),
        Property::GrantAfterEnd => "前の保持が終わらないうちに、次の取得を成功させる。",
        Property::OneValid => "有効な持ち主を、同時に 2 人にする。",
        Property::OneBeliever => "2 人を、同時にロックを持っているつもりにさせる。",
        Property::TokensIncrease => "発行済みのものより大きくないトークンで、保持を始めさせる。",
        Property::AcceptedNeverGoBack => "新しい保持のあとで、古い保持の書き込みを受理させる。",
        Property::NothingOlderThanRegistered => {
            "新しい保持の登録のあとで、古い保持の書き込みを受理させる。"
        }
        Property::NoLostUpdate => "受理された値を、それを読んでいないクライアントに上書きさせる。",
        Property::NewestServed => "いちばん新しい保持の書き込みを、資源に拒否させる。",
        Property::NotOvertaken => "待っているクライアントを、3 回追い越させる。",
        Property::InOrder => "あとから並んだクライアントに、先にロックを渡させる。",
        Property::WakesOne => "待機中のクライアントを、一度に 2 人起こさせる。",
        Property::UsefulGrant => {
            "もう失効した取得の応答で、クライアントを持っているつもりにさせる。"
        }
        Property::WorksAlone => "2 人に、同時にジョブを実行させる。",
        Property::RunsOnce => "同じジョブを、2 回完了させる。",
    };
    sentence.to_owned()
}
