//! 第 IV 部の課題。

use properties::{Property, PropertyMonitor};
use redlock::{Cluster, Fault, Recovery, Rules};
use sim::Time;
use snapshots::Role;

use crate::game::{Game, Puzzle};
use crate::level::{Level, Settings, Switch};

pub(super) fn levels() -> Vec<Level> {
    vec![redlock_restart(), redlock_power_cut(), redlock_pause()]
}

/// Redlock のキーの TTL。単位は秒。
const TTL: Time = 3;

/// A と B が 1 回ずつ取得を試みる Redlock。
fn contest(rules: Rules, faults: &'static [Fault], goal: Property) -> Box<dyn Game> {
    let cluster = Cluster { faults, sends: [1, 1], horizon: TTL + 1, ..Cluster::new(rules) };
    Puzzle::new(cluster, PropertyMonitor::only(goal, TTL), &[(goal as usize, goal.name())]).boxed()
}

/// 再起動への対策ごとの、名前、画面に出す名前、設定。
fn mitigations() -> [(&'static str, &'static str, Rules); 5] {
    let with = |quorum, recovery| {
        let mut rules = Rules::new(3, TTL);
        (rules.quorum, rules.recovery) = (quorum, recovery);
        rules
    };
    [
        ("none", "対策なし", with(2, Recovery::Forget)),
        ("all", "全ノードでの成功を必須にする", with(3, Recovery::Forget)),
        ("brief-wait", "再起動後に 1 秒待機する", with(2, Recovery::Wait(1))),
        ("wait", "再起動後に TTL だけ待機する", with(2, Recovery::Wait(TTL))),
        ("fsync", "毎回 fsync する", with(2, Recovery::Fsync)),
    ]
}

fn mitigation_switch() -> Switch {
    Switch::new("nodes", "再起動への対策", &mitigations().map(|(id, label, _)| (id, label)))
}

fn mitigated(settings: &Settings) -> Rules {
    mitigations()[settings.index("nodes")].2
}

fn redlock_restart() -> Level {
    Level {
        id: "redlock-restart".into(),
        title: "Redlock を 2 人に取得させる".into(),
        role: Role::Attack,
        goal: "ノードを 1 つだけ再起動して、A と B を同時に有効な持ち主にする。".into(),
        lesson:
            "過半数どうしは必ず重なるが、重なったノードがキーを忘れれば、2 人目を拒否できない。\
                 キーが過半数ちょうどのノードにしかないときは、1 ノードの再起動で足りる。"
                .into(),
        switches: Vec::new(),
        game: Box::new(|_| contest(Rules::new(3, TTL), &[Fault::Restart], Property::OneValid)),
    }
}

fn redlock_power_cut() -> Level {
    Level {
        id: "redlock-power-cut".into(),
        title: "停電から Redlock を守る".into(),
        role: Role::Defend,
        goal: "全ノードが同時に停電しても、有効な持ち主が 2 人にならない対策を選ぶ。".into(),
        lesson: "キーを失わないようにするか、失ったキーの持ち主が処理をやめるまで待つ。\
                 fsync なら取得のたびにディスクを待ち、待機なら、その間は誰も取得できない。"
            .into(),
        switches: vec![mitigation_switch()],
        game: Box::new(|settings| {
            contest(mitigated(settings), &[Fault::PowerCut], Property::OneValid)
        }),
    }
}

fn redlock_pause() -> Level {
    Level {
        id: "redlock-pause".into(),
        title: "ノードを壊さずに二重取得を起こす".into(),
        role: Role::Attack,
        goal: "クライアントを 1 回だけ止めて、A と B を同時に持っているつもりにする。".into(),
        lesson: "応答を数える前の停止は経過時間に入るが、数えたあとの停止には気づけない。\
                 止まるのはクライアントなので、ノードの対策をどれに替えても同じ手順で壊せる。"
            .into(),
        switches: vec![mitigation_switch()],
        game: Box::new(|settings| {
            contest(mitigated(settings), &[Fault::Pause], Property::OneBeliever)
        }),
    }
}
