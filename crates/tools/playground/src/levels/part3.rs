//! 第 III 部の課題。

use leaderless::{Cluster, Guarantee, GuaranteeMonitor, Rules};
use scheduler::{
    Action, LEASE, LedgerMonitor, Property, Recorded, Recording, SchedulerModel, Simulation, Slot,
};
use snapshots::Role;

use crate::game::{Game, Puzzle};
use crate::level::{Level, Settings, Switch};

pub(super) fn levels() -> Vec<Level> {
    vec![job_record(), quorum_read(), quorum_zombie(), quorum_sloppy()]
}

fn job_record() -> Level {
    let recordings = [
        ("after", "結果を反映したあと"),
        ("before", "ジョブを始める前"),
        ("together", "結果と同じトランザクション"),
    ];
    let triggers = [("polling", "ポーリング"), ("timer", "02:00 のタイマーだけ")];
    Level {
        id: "job-record".into(),
        title: "夜間バッチの結果を 1 回だけ反映する".into(),
        role: Role::Defend,
        goal: "サーバーがどこで落ちても、実行漏れも二重の反映も起きない設計を選ぶ。".into(),
        lesson: "結果と記録を別々に書くと、その間で落ちた回が、漏れるか 2 回反映される。\
                 一緒にコミットしても、落ちた回をやり直すにはポーリングが要る。\
                 代わりに、実行記録は結果と同じデータベースに置かなければならない。"
            .into(),
        switches: vec![
            Switch::new("record", "実行記録を書く時点", &recordings),
            Switch::new("trigger", "起動のきっかけ", &triggers),
        ],
        game: Box::new(nightly_job),
    }
}

pub(super) const JOB_GOALS: [(usize, &str); 2] = [
    (Property::CountedOnce as usize, "二重の反映なし"),
    (Property::AtLeastOnce as usize, "実行漏れなし"),
];

fn nightly_job(settings: &Settings) -> Box<dyn Game> {
    let recordings = [Recording::After, Recording::Before, Recording::WithResult];
    let rule = Recorded::new(recordings[settings.index("record")], LEASE);
    let polls = settings.index("trigger") == 0;
    let mut start = Simulation::new(if polls { rule } else { rule.without_polling() });
    start.play(Action::Wait(Slot::FIRST.0));
    Puzzle::new(SchedulerModel { start, crashes: 1 }, LedgerMonitor, &JOB_GOALS)
        .banning(
            "ジョブは短く、実行中に時刻は進まない。",
            |(simulation, _), action| {
                let is_working = simulation.nodes().iter().any(|node| node.work().is_some());
                is_working && matches!(action, Action::Wait(_))
            },
        )
        .boxed()
}

/// 過半数に書いて過半数から読む。B とゾンビの A が、1 回ずつ書く。
const QUORUM: Cluster = Cluster { rules: Rules::new(2, 2), writes: 2, reads: 2 };

fn replicas(cluster: Cluster, goal: Guarantee) -> Box<dyn Game> {
    Puzzle::new(cluster, GuaranteeMonitor, &[(goal as usize, goal.name())]).boxed()
}

fn quorum_read() -> Level {
    Level {
        id: "quorum-read".into(),
        title: "過半数から古い値を読ませる".into(),
        role: Role::Attack,
        goal: "B1 の書き込みが成功したあとで C に読み始めさせ、A の値を返させる。".into(),
        lesson: "B1 を受理した 2 ノードと C が読む 2 ノードは、必ず重なる。\
                 ゾンビの値がレプリカに入り込んでも、トークンの大きい B1 が選ばれる。"
            .into(),
        switches: Vec::new(),
        game: Box::new(|_| replicas(QUORUM, Guarantee::DoneIsRead)),
    }
}

fn quorum_zombie() -> Level {
    Level {
        id: "quorum-zombie".into(),
        title: "ゾンビの書き込みを成功させる".into(),
        role: Role::Attack,
        goal: "B1 の書き込みが成功したあとで、ゾンビの A が書く A2 も成功させる。".into(),
        lesson: "A が数える 2 つの受理は、同時でなくてよい。\
                 書き込みが成功しても、まだロックの持ち主であるとは限らない。"
            .into(),
        switches: Vec::new(),
        game: Box::new(|_| {
            replicas(Cluster { reads: 0, ..QUORUM }, Guarantee::ZombieNeverSucceeds)
        }),
    }
}

/// [`quorum_read`] と同じ範囲で、代理のノードだけを足す。
fn quorum_sloppy() -> Level {
    const SLOPPY: Cluster = Cluster { rules: Rules { is_sloppy: true, ..QUORUM.rules }, ..QUORUM };
    Level {
        id: "quorum-sloppy".into(),
        title: "代理のノードを使って古い値を読ませる".into(),
        role: Role::Attack,
        goal: "代理のノード N4 の応答も W に数える設定で、B1 が成功したあとの読み取りに A の値を返させる。"
            .into(),
        lesson: "W + R > N が効くのは、書く側も読む側も同じ N 個のノードから選ぶときだけである。\
                 成功した値を必ず読みたいなら、本来のレプリカの応答だけを数える。"
            .into(),
        switches: Vec::new(),
        game: Box::new(|_| replicas(SLOPPY, Guarantee::DoneIsRead)),
    }
}
