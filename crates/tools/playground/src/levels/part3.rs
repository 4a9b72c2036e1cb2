//! 第 III 部のパズル。

use consensus::cluster::Cluster;
use consensus::pair::{Design, Fault, Pair};
use consensus::{Rule, Rules};
use leaderless::{Guarantee, GuaranteeMonitor};
use model_types::{ObservedEvent, Property, PropertyMonitor};
use snapshot_format::Role;
use track::{Program, Verb};

use super::part1::{ACQUIRE, FENCED_SCENE, KEPT, READ, RELEASE, RETRY, UNFENCED_SCENE};
use crate::game::{Game, Interactive, puzzle};
use crate::level::{Level, Switch};
use crate::models::workers::Config;

/// ストアを、楽観ロックの行に替えたプログラム。
const OPTIMISTIC_PROGRAM: Program =
    Program { store: read_modify_write::variants::optimistic, ..read_modify_write::PROGRAM };

pub(super) const OPTIMISTIC: Level = Level {
    id: "optimistic",
    title: "楽観ロックの行にゾンビの値を書かせる",
    role: Role::Attack,
    goal: "この行は、読んだときのバージョンのままなら書ける。\
           新しい持ち主が書いたあとで、古い持ち主の書き込みを受理させる。",
    lesson: "楽観ロックが拒否できるのは、先に読んだゾンビだけである。\
             最新のバージョンは読めば誰でも手に入るので、あとで読んだゾンビは書けてしまう。\
             更新は消えないが、古い持ち主を締め出したければトークンも比べる。",
    switches: &[],
    game: |_| {
        let scene = Config {
            program: &OPTIMISTIC_PROGRAM,
            code: &[
                ACQUIRE,
                READ,
                (Verb::Write, "行が変わっていなければ、n − 注文数 を書く"),
                RELEASE,
                RETRY,
            ],
            view: UNFENCED_SCENE.view,
            ..FENCED_SCENE
        };
        scene.game(&[KEPT])
    },
};

pub(super) const REDLOCK_RESTART: Level = Level {
    id: "redlock-restart",
    title: "Redlock を 2 人に取得させる",
    role: Role::Attack,
    goal: "ノードを 1 つだけ再起動して、A と B を同時に有効な持ち主にする。",
    lesson: "過半数どうしは必ず重なるが、重なったノードがキーを忘れれば、2 人目を拒否できない。\
             キーが過半数ちょうどのノードにしかないときは、1 ノードの再起動で足りる。",
    switches: &[],
    game: |_| {
        let fault = Some(redlock::Fault::Restart);
        // 3 ノードで、キーの TTL は 3 秒である。
        two_holders(redlock::Cluster { fault, ..redlock::Cluster::new(3, 3) })
    },
};

/// `model` の上で、有効な持ち主を 2 人にする。
fn two_holders(model: impl Interactive<Event = ObservedEvent> + 'static) -> Box<dyn Game> {
    let goal = Property::OneValid;
    puzzle(model, PropertyMonitor::only(goal), &[(goal as usize, "有効な持ち主は 1 人まで")])
}

pub(super) const TWO_SERVERS: Level = Level {
    id: "two-servers",
    title: "2 台のロックサービスを分断から守る",
    role: Role::Defend,
    goal: "N1 と N2 が分断されても、有効な持ち主が 2 人にならない方式を選ぶ。",
    lesson: "分断のあとも N1 がロックを渡せる方式では、N2 がどれだけ待っても持ち主が重なる。\
             N2 に届くまで応答しなければ防げるが、今度は N2 が落ちただけで、誰も取得できなくなる。",
    switches: &[Switch {
        id: "design",
        label: "方式",
        choices: &[
            ("async", "非同期で、すぐに昇格する"),
            ("wait", "昇格後にリース期間だけ待つ"),
            ("epoch", "待ったうえで、エポックをつける"),
            ("sync", "さらに、N2 に届いてから応答する"),
            ("semi-sync", "N2 に届くのを待つが、応答がなければ待たない"),
        ],
    }],
    game: |settings| {
        // 設定「方式」の順に並ぶ。
        let designs = [Design::Async, Design::Wait, Design::Epoch, Design::Sync, Design::SemiSync];
        let design = designs[settings.index("design")];
        two_holders(Pair { design, fault: Fault::Partition })
    },
};

pub(super) const RAFT_STALE_LOG: Level = Level {
    id: "raft-stale-log",
    title: "ログを比べない Raft で 2 人に取得させる",
    role: Role::Attack,
    goal: "候補者のログを確かめずに投票する Raft で、A と B を同時に有効な持ち主にする。",
    lesson: "過半数に書いた取得も、それを知らないノードがリーダーになれば上書きされる。\
             だから Raft のノードは、自分よりログの古い候補者に投票しない。",
    switches: &[],
    game: |_| {
        // 3 ノードで、リース期間は 2 である。
        let rules = Rules::new(3, 2).without(Rule::UpToDate);
        // タームとエントリは 2 つまでとし、メッセージは遅らせない。
        two_holders(Cluster { rules, terms: 2, entries: 2, delays: false })
    },
};

pub(super) const QUORUM_ZOMBIE: Level = Level {
    id: "quorum-zombie",
    title: "ゾンビの書き込みを成功させる",
    role: Role::Attack,
    goal: "B の 95 が成功したあとで、ゾンビの A が書く 97 にも成功を返させる。",
    lesson: "A が数える 2 つの受理は、同時でなくてよい。\
             書き込みが成功しても、まだロックの持ち主であるとは限らない。",
    switches: &[],
    game: |_| {
        let goal = Guarantee::ZombieNeverSucceeds;
        puzzle(leaderless::Cluster::QUORUM, GuaranteeMonitor, &[(goal as usize, goal.name())])
    },
};
