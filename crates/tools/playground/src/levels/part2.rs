//! 第 II 部の課題。

use double_acquisition::UnfencedResource;
use explore::{Bounds, ClientProtocol};
use fencing::FencedResource;
use lease::LockService;
use properties::Property::{AcceptedNeverGoBack, GrantAfterEnd, NoLostUpdate};
use read_modify_write::{CompareAndSet, ForgetfulResource, NextSequence, RegisteringResource};
use sim::Instruction::{Read, Write};
use sim::{Action, Plan, Program};
use snapshots::Role;
use wrong_locks::{AnyRelease, CaseLock, LockRules, NameRelease, Right, Service};

use super::part1::{ACQUIRE, CARELESS, HORIZON, LENGTH, OVERWRITE, RELEASE, besieged, leased};
use crate::game::Game;
use crate::level::{Level, Switch};
use crate::models::free::Free;
use crate::models::scripted::{Scripted, both};
use crate::models::world::{AnyResource, named, puzzle, world};

/// 2 人が 1 回ずつ取得して、1 回ずつ書く範囲。
pub(super) const ONCE_EACH: Bounds = Bounds {
    grants: 2,
    writes: 1,
    copies: 0,
    horizon: LENGTH,
    pauses: true,
    crashes: false,
    renews: false,
    slow_releases: false,
    restarts: false,
};

const UPDATED: &str = "更新は消えない";

pub(super) fn levels() -> Vec<Level> {
    vec![lost_update(), resource_check(), forgetful(), every_order(), release_check()]
}

/// 登録できる資源では、クライアントは読む前に登録する。
fn protocol(resource: AnyResource) -> ClientProtocol {
    let registers = matches!(resource, AnyResource::Registering(_) | AnyResource::NextSequence(_));
    ClientProtocol { registers, checks: false }
}

fn lost_update() -> Level {
    const UPDATES: Program = Program::of(&[ACQUIRE, Read, Write, RELEASE]);
    Level {
        id: "lost-update".into(),
        title: "フェンシングのある行で更新を消す".into(),
        role: Role::Attack,
        goal: "トークンを比べる行が受理した値を、それを読んでいないクライアントに上書きさせる。".into(),
        lesson: "行が新しい持ち主のトークンを知るのは、その持ち主が初めて書いたときである。\
                 新しい持ち主が読んでから書くまでの間は古い書き込みも受理され、読まれないまま消える。\
                 防ぐには、読む前にトークンを行に知らせておく。"
            .into(),
        switches: Vec::new(),
        game: Box::new(|_| {
            let plan = Plan { is_prompt: true, ..both(&UPDATES, CARELESS, HORIZON) };
            let model = Scripted::new(leased(FencedResource::new()), plan);
            puzzle(model, LENGTH, &[(NoLostUpdate, UPDATED)]).boxed()
        }),
    }
}

fn resource_check() -> Level {
    let choices = [
        ("nothing", "何も比べない"),
        ("token", "書き込みのトークン"),
        ("register", "読む前に登録したトークン"),
        ("value", "読んだときの値"),
    ];
    Level {
        id: "resource-check".into(),
        title: "行が比べるものを選ぶ".into(),
        role: Role::Defend,
        goal: "持ち主が止まっても、書き込みが遅れても、受理された更新が消えない行にする。".into(),
        lesson: "守るべきなのは、読んでから書くまでの間である。\
                 登録は古い持ち主のほうを拒否するが、取得のたびに行への書き込みが 1 回増える。\
                 compare-and-set はあとから書いたほうを拒否するので、正しい持ち主がやり直すこともある。"
            .into(),
        switches: vec![Switch::new("resource", "行が比べるもの", &choices)],
        game: Box::new(|settings| {
            let resources: [AnyResource; 4] = [
                UnfencedResource::new().into(),
                FencedResource::new().into(),
                RegisteringResource::new().into(),
                CompareAndSet::new().into(),
            ];
            let resource = resources[settings.index("resource")];
            let model = Free::bounded(leased(resource), protocol(resource), ONCE_EACH);
            puzzle(model, LENGTH, &[(NoLostUpdate, UPDATED)])
                .banning("解放はしない。", |_, action| matches!(action, Action::Release(_)))
                .boxed()
        }),
    }
}

fn forgetful() -> Level {
    Level {
        id: "forgetful".into(),
        title: "トークンをメモリに置く行に上書きさせる".into(),
        role: Role::Attack,
        goal: OVERWRITE.into(),
        lesson: "最大のトークンを再起動で失うと、値は残っていても、比べる相手がなくなる。\
                 資源は、値と最大のトークンをアトミックに永続化してから応答する。"
            .into(),
        switches: Vec::new(),
        game: Box::new(|_| besieged(ForgetfulResource::new().into())),
    }
}

fn every_order() -> Level {
    let choices = [
        ("token", "フェンシング"),
        ("register", "フェンシング + 登録"),
        ("value", "compare-and-set"),
        ("sequence", "登録 + シーケンス番号"),
    ];
    Level {
        id: "every-order".into(),
        title: "すべての順序に耐える対策を選ぶ".into(),
        role: Role::Defend,
        goal: "書き込みが追い越しても重複しても、「更新の消失なし」と「書き込み後の締め出し」の両方を守る。"
            .into(),
        lesson: "トークンは同じ保持の書き込みどうしを区別できず、compare-and-set は書いたのが誰かを問わない。\
                 両方の性質を守るには、持ち主の新旧と、書き込みの順序をどちらも比べる。\
                 その代わり、追い越して届いた書き込みも拒否されるので、クライアントは再送しなければならない。"
            .into(),
        switches: vec![Switch::new("resource", "対策", &choices)],
        game: Box::new(|settings| {
            let resources: [AnyResource; 4] = [
                FencedResource::new().into(),
                RegisteringResource::new().into(),
                CompareAndSet::new().into(),
                NextSequence::new().into(),
            ];
            every_order_against(resources[settings.index("resource")])
        }),
    }
}

fn every_order_against(resource: AnyResource) -> Box<dyn Game> {
    let bounds = Bounds { writes: 2, copies: 1, horizon: 1, pauses: false, ..ONCE_EACH };
    let world = world(LockService::new(1), Some(resource));
    let model = Free::bounded(world, protocol(resource), bounds);
    puzzle(model, 1, &[NoLostUpdate, AcceptedNeverGoBack].map(named)).boxed()
}

fn release_check() -> Level {
    const RULES: [&dyn LockRules; 3] = [&AnyRelease, &NameRelease, &Right];
    let choices =
        [("nothing", "何も照合しない"), ("name", "クライアント名"), ("token", "取得ごとに違う値")];
    Level {
        id: "release-check".into(),
        title: "解放で照合するものを選ぶ".into(),
        role: Role::Defend,
        goal:
            "解放のリクエストが遅れて届いても、まだ終わっていない保持のロックが外れないようにする。"
                .into(),
        lesson: "クライアント名では、同じクライアントの前回の保持と今回の保持を区別できない。\
                 乱数やトークンのように、取得ごとに違う値で照合する。\
                 クライアントはその値を解放まで覚えておく必要があり、失えば失効を待つしかない。"
            .into(),
        switches: vec![Switch::new("release", "解放で照合するもの", &choices)],
        game: Box::new(|settings| {
            let lock = CaseLock::from(Service::new(LENGTH, RULES[settings.index("release")]));
            let bounds =
                Bounds { grants: 3, writes: 0, pauses: false, slow_releases: true, ..ONCE_EACH };
            let model = Free::bounded(world(lock, None), ClientProtocol::default(), bounds);
            puzzle(model, LENGTH, &[named(GrantAfterEnd)]).boxed()
        }),
    }
}
