//! ステップ 3〜9 の解答に、好きな故障を起こすサンドボックス。

use snapshot_format::Role;
use track::Role::{Lock, Store};
use track::engine::Property;
use track::{Program, Verb};
use track_chart::{Tokens, View};

use super::part1::{
    ACQUIRE, ACQUIRE_TOKEN, KEPT, READ, REGISTER, RELEASE, RETRY, UNFENCED_SCENE, WRITE,
    WRITE_TOKEN,
};
use super::part2::ONE_HOLDER;
use crate::game::Game;
use crate::level::{Level, Settings, Switch};
use crate::models::workers::Fault::{self, Crash, Hold, LoseReply, Pause, Redeliver, Restart};
use crate::models::workers::{Config, Line};

const RENEW: Line = (Verb::Renew, "期限が近ければ、延長する");
const SHIP: Line = (Verb::Ship, "書けたら、出荷する");
const APPLY: Line = (Verb::Write, "トークンと注文 ID を添えて書く");
const SHIP_ONCE: Line = (Verb::Ship, "書けたら、注文 ID を添えて出荷する");
/// ステップ 6 と 7 で変わるのは、擬似コードに書かないところだけである。
const REGISTERING: &[Line] = &[ACQUIRE_TOKEN, REGISTER, WRITE_TOKEN, SHIP, RELEASE, RETRY];

/// 設定「ステップ」の順に並べた、プログラムと、そのワーカーの擬似コード。
static STEPS: [(Program, &[Line]); 7] = [
    (double_acquisition::PROGRAM, &[ACQUIRE, READ, WRITE, (Verb::Ship, "出荷する"), RELEASE]),
    (fencing::PROGRAM, &[ACQUIRE_TOKEN, READ, WRITE_TOKEN, SHIP, RELEASE, RETRY]),
    (read_modify_write::PROGRAM, REGISTERING),
    (ownership::PROGRAM, REGISTERING),
    (restart::PROGRAM, REGISTERING),
    (clocks::PROGRAM, &[ACQUIRE_TOKEN, REGISTER, RENEW, WRITE_TOKEN, SHIP, RELEASE, RETRY]),
    (idempotency::PROGRAM, &[ACQUIRE_TOKEN, REGISTER, RENEW, APPLY, SHIP_ONCE, RELEASE, RETRY]),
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
    goal: "2 人のワーカーを好きな順に動かして、ロックで守ったはずの在庫を狂わせる。\
           壊せたら、設定で対策を足して、もう一度試す。",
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
    let (program, code) = &STEPS[settings.index("step")];
    let verbs = &[Verb::Read, Verb::Write, Verb::Ship];
    let scene = Config {
        program,
        code,
        cast: "在庫は 100 個で、A は 3 個、B は 5 個の注文を処理する。",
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
