//! ステップ 3〜9 の解答に、好きな故障を起こすサンドボックス。

use snapshots::Role;
use track::Role::{Lock, Store};
use track::engine::Property;
use track::{Program, Verb};
use track_chart::{Tokens, View};

use super::part1::{KEPT, UNFENCED_SCENE};
use super::part2::ONE_HOLDER;
use crate::game::Game;
use crate::level::{Level, Settings, Switch};
use crate::models::workers::Fault::{self, Crash, Hold, LoseReply, Pause, Redeliver, Restart};
use crate::models::workers::{Scene, Source, source};

/// 設定「ステップ」の順に並べた、プログラムと、そのワーカーのコード。
static STEPS: [(Program, Source); 7] = [
    (double_acquisition::PROGRAM, UNFENCED_SCENE.source),
    (fencing::PROGRAM, source!("fencing/src/worker.rs")),
    (read_modify_write::PROGRAM, source!("read-modify-write/src/worker.rs")),
    (ownership::PROGRAM, source!("ownership/src/worker.rs")),
    // ステップ 7 のワーカーは、ステップ 6 と同じである。
    (restart::PROGRAM, source!("ownership/src/worker.rs")),
    (clocks::PROGRAM, source!("clocks/src/worker.rs")),
    (idempotency::PROGRAM, source!("idempotency/src/worker.rs")),
];

/// 設定「故障」の順に並ぶ。
const FAULTS: [&[Fault]; 4] = [
    &[Pause],
    &[Crash, Redeliver],
    &[Hold(Verb::Write), Hold(Verb::Release), LoseReply(Verb::Write)],
    &[Pause, Restart(Lock), Restart(Store)],
];

pub(super) const SANDBOX: Level = Level {
    id: "sandbox",
    title: "サンドボックス",
    role: Role::Sandbox,
    goal: "ステップの解答と故障を選んで自由に動かし、どの性質が破れるかを確かめる。",
    lesson: "ステップを 1 つだけ進めて同じ順序を試すと、そのステップが何を防いでいるかが分かる。",
    switches: &[
        Switch {
            id: "step",
            label: "ステップ",
            choices: &[
                ("3", "3 リースだけ"),
                ("4", "4 フェンシング"),
                ("5", "5 登録"),
                ("6", "6 持ち主の照合"),
                ("7", "7 ディスクの記録"),
                ("8", "8 期限と延長"),
                ("9", "9 べき等キー"),
            ],
        },
        Switch {
            id: "faults",
            label: "故障",
            choices: &[
                ("pause", "停止"),
                ("crash", "クラッシュ"),
                ("network", "遅れと応答の消失"),
                ("restart", "停止とサーバーの再起動"),
            ],
        },
    ],
    game,
};

/// 選ばれたステップの解答に、選ばれた種類の故障を 2 回まで起こせるようにする。
fn game(settings: &Settings) -> Box<dyn Game> {
    let (program, source) = &STEPS[settings.index("step")];
    let verbs = &[Verb::Read, Verb::Write, Verb::Ship];
    let scene = Scene {
        program,
        source: *source,
        cast: "A は 3 個、B は 5 個の注文を処理する。検品は、すぐに済むものとする。",
        view: View { verbs, tokens: Tokens::Issued, ..UNFENCED_SCENE.view },
        faults: FAULTS[settings.index("faults")],
        budget: 2,
        ..UNFENCED_SCENE
    };
    scene.game(&[
        (Property::RunningBooks, "在庫と出荷は注文と合う"),
        KEPT,
        (Property::TokensIncrease, "トークンは増え続ける"),
        ONE_HOLDER,
        (Property::NewestServed, "最新の持ち主は拒否されない"),
    ])
}
