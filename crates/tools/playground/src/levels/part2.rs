//! 第 II 部のパズル。

use clocks::variants::{MARGIN_STEP, WITH_MARGIN};
use snapshot_format::Role;
use track::engine::{Client, Property, Setup};
use track::{Program, Verb};
use track_chart::{Tokens, View};

use super::part1::{
    ACQUIRE_DEADLINE, ACQUIRE_TOKEN, FENCED_SCENE, KEPT, LOCK_ONLY, OVERWRITE, REGISTER, RELEASE,
    RETRY, UNFENCED_SCENE, WRITE_TOKEN,
};
use crate::level::{Level, Switch};
use crate::models::workers::{Config, Fault, Goal};

/// サンドボックスでも使う目標。
pub(super) const ONE_HOLDER: Goal = (Property::OneHolder, "保持は重ならない");

/// 再起動すると、ストアが最大のトークンを忘れるプログラム。
const FORGETFUL_PROGRAM: Program =
    Program { store: restart::variants::forgetful, ..restart::PROGRAM };

pub(super) const FORGETFUL: Level = Level {
    id: "forgetful",
    title: "トークンをメモリに置くストアに上書きさせる",
    role: Role::Attack,
    goal: OVERWRITE,
    lesson: "最大のトークンを再起動で失うと、値は残っていても、比べる相手がなくなる。\
             ストアは、値と最大のトークンをアトミックに永続化してから応答する。",
    switches: &[],
    game: |_| {
        let scene = Config {
            program: &FORGETFUL_PROGRAM,
            code: &[ACQUIRE_TOKEN, REGISTER, WRITE_TOKEN, RELEASE, RETRY],
            view: View { tokens: Tokens::Issued, ..UNFENCED_SCENE.view },
            faults: &[Fault::Pause, Fault::Restart(track::Role::Store)],
            budget: 2,
            ..FENCED_SCENE
        };
        scene.game(&[KEPT])
    },
};

/// 解放のときに、クライアント名を照合するプログラム。
const BY_NAME: Program = read_modify_write::PROGRAM;
/// 設定「解放で照合するもの」の順に並ぶ。
static RELEASES: [Program; 3] = [
    Program { lock: ownership::variants::unchecked, ..BY_NAME },
    BY_NAME,
    Program { lock: ownership::PROGRAM.lock, ..BY_NAME },
];

pub(super) const RELEASE_CHECK: Level = Level {
    id: "release-check",
    title: "解放で照合するものを選ぶ",
    role: Role::Defend,
    goal: "止まっていたプロセスの解放が遅れて届いても、\
           まだ終わっていない保持のロックが外れないようにする。",
    lesson: "クライアント名では、同じ名前で取得した前回の保持と今回の保持を区別できない。\
             乱数やトークンのように、取得ごとに違う値で照合する。\
             クライアントはその値を解放まで覚えておく必要があり、失えば失効を待つしかない。",
    switches: &[Switch {
        id: "release",
        label: "解放で照合するもの",
        choices: &[
            ("nothing", "何も照合しない"),
            ("name", "クライアント名"),
            ("token", "取得ごとに違う値"),
        ],
    }],
    game: |settings| {
        let scene = Config {
            program: &RELEASES[settings.index("release")],
            code: LOCK_ONLY,
            cast: "A、A'、B は、ロックを取得し、処理を終えたら解放する。\
                   A' は、A と同じ名前で動く別のプロセスである。",
            view: View { live: &[Client::A, Client::B, Client::Twin], ..View::LOCK },
            ..UNFENCED_SCENE
        };
        scene.game(&[ONE_HOLDER])
    },
};

/// 本文の例とはリース期間を変えて、式を使わせる。
pub(super) const MARGIN: Level = Level {
    id: "margin",
    title: "マージンを選ぶ",
    role: Role::Defend,
    goal: "5 秒のリースで、ワーカーの時計が 25% 遅く、サーバーの時計が 25% 速くても、\
           2 人が同時に検品しないようにする。",
    lesson: "必要なマージンは 2 秒で、それ以上なら A は失効までにやめる。\
             ただし、マージンを増やした分だけ 1 回の取得で使える時間が減り、\
             延長を送る回数が増える。\
             応答が少し遅れただけで、取得したロックを使えずに捨てることにもなる。",
    switches: &[Switch {
        id: "margin",
        label: "マージン",
        choices: &[("0", "なし"), ("1", "1 秒"), ("2", "2 秒"), ("3", "3 秒"), ("4", "4 秒")],
    }],
    game: |settings| {
        // 選択肢の番号が、そのままマージンの秒数になる。
        let margin = settings.index("margin");
        let scene = Config {
            // `WITH_MARGIN` は、マージンが `MARGIN_STEP` ミリ秒ずつ増える順に並ぶ。
            program: &WITH_MARGIN[margin * 1_000 / MARGIN_STEP as usize],
            code: &[
                ACQUIRE_DEADLINE,
                (Verb::Now, "時計 < 期限 − マージン の間:"),
                (Verb::Inspect, "    1 箱を検品する"),
                RELEASE,
            ],
            cast: "A と B は、ロックを取得し、自分の時計で期限が来るまで、\
                   1 箱 1 秒の検品を続ける。延長はしない。",
            // 時計の速さは百分率、時間はミリ秒である。
            setup: Setup { worker_clock: 75, lock_clock: 125, ..Setup::leasing(5_000) },
            inspection: 1_000,
            view: View { verbs: View::MACHINE.verbs, ..UNFENCED_SCENE.view },
            faults: &[],
            budget: 0,
            ..UNFENCED_SCENE
        };
        scene.game(&[(Property::WithinLease, "検品は重ならない")])
    },
};
