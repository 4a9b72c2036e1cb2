//! 第 I 部の課題。

use snapshots::Role;
use track::engine::{Lane, Property, Setup};
use track::{Program, Verb};
use track_chart::{Tokens, View};

use crate::level::Level;
use crate::models::workers::{Fault, Goal, Scene, Source, source};

// いくつもの課題が使う、目標の文と、それに当たる性質。
pub(super) const OVERWRITE: &str = "新しい持ち主が書いた値を、古い持ち主の書き込みで上書きさせる。";
pub(super) const KEPT: Goal = (Property::NoOverwrite, "古い持ち主は上書きしない");
pub(super) const MISCOUNT: &str =
    "100 個の在庫から A が 3 個、B が 5 個を引いたのに、92 個にならないようにする。";
pub(super) const UPDATED: Goal = (Property::RunningBooks, "更新は消えない");

/// A と B が在庫を引き、どちらかを一度だけ止められる。ほかの課題は、これとの違いだけを書く。
pub(super) const UNFENCED_SCENE: Scene = Scene {
    program: &double_acquisition::PROGRAM,
    source: source!("double-acquisition/src/worker.rs"),
    cast: "A と B は、ロックを取得し、在庫を読み、引いた数を書いて、解放する。\
           検品と出荷は、すぐに済むものとする。",
    setup: Setup::STORY,
    inspection: 0,
    view: View {
        live: &[Lane::A, Lane::B],
        tokens: Tokens::Hidden,
        shows_refusals: true,
        ..View::STOCK
    },
    faults: &[Fault::Pause],
    budget: 1,
    offers_refusals: false,
};

/// トークンを比べるストアと、拒否されたらやり直すワーカー。
pub(super) const FENCED_SCENE: Scene = Scene {
    program: &fencing::PROGRAM,
    source: source!("fencing/src/worker.rs"),
    cast: "A と B は、ロックを取得し、在庫を読み、引いた数を書いて、解放する。\
           書けなければ、取得からやり直す。",
    view: View { tokens: Tokens::Compared, ..UNFENCED_SCENE.view },
    ..UNFENCED_SCENE
};

/// 期限のないロックのプログラム。
/// 第 1 章にはまだワーカーがないので、あとの章のものを借りて、取得と解放だけを見せる。
const PLAIN: Program = Program { lock: plain_lock::PROGRAM.lock, ..double_acquisition::PROGRAM };

pub(super) const STUCK: Level = Level {
    id: "stuck",
    title: "誰も使っていないロックで待たせる",
    role: Role::Attack,
    goal: "ロックを持っているつもりのクライアントが 1 人もいないのに、取得が拒否されるようにする。",
    lesson: "持ち主がクラッシュすると、解放を送るクライアントがいなくなり、\
             ロックサーバーの記録だけが残る。\
             この記録は時間がたっても消えないので、自動で取り戻すにはロックに期限が要る。",
    switches: &[],
    game: |_| {
        let scene = Scene {
            program: &PLAIN,
            source: Source::default(),
            cast: "A と B は、ロックを取得し、処理を終えたら解放する。",
            // 在庫の読み書きは、図に描かない。
            view: View { verbs: &[], ..UNFENCED_SCENE.view },
            faults: &[Fault::Pause, Fault::Crash],
            offers_refusals: true,
            ..UNFENCED_SCENE
        };
        scene.game(&[(Property::Frees, "使われていないロックは取得できる")])
    },
};

pub(super) const ZOMBIE: Level = Level {
    id: "zombie",
    title: "ロックがあるのに在庫を狂わせる",
    role: Role::Attack,
    goal: MISCOUNT,
    lesson: "読んでから書くまでの間に止まって失効した持ち主は、再開すると、\
             古い在庫から計算した数をそのまま書く。\
             書き込みはロックサーバーを通らないので、\
             ロックサーバーが正しく動いていても止められない。",
    switches: &[],
    game: |_| UNFENCED_SCENE.game(&[UPDATED]),
};

pub(super) const CHECK_THEN_WRITE: Level = Level {
    id: "check-then-write",
    title: "時計を見てから書いても在庫を狂わせる",
    role: Role::Attack,
    goal: MISCOUNT,
    lesson: "時計を見る前に止めても、再開したクライアントは期限切れに気づく。\
             見たあとで止めれば、古い判断のまま書く。\
             確認と書き込みが別の操作であるかぎり、この隙間はなくならない。",
    switches: &[],
    game: |_| {
        let scene = Scene {
            program: &double_acquisition::CAREFUL,
            source: source!("double-acquisition/src/careful.rs"),
            cast: "A と B は、ロックを取得して在庫を読み、時計を見て期限の前なら、引いた数を書く。",
            view: View { verbs: &[Verb::Read, Verb::Now, Verb::Write], ..UNFENCED_SCENE.view },
            ..UNFENCED_SCENE
        };
        scene.game(&[UPDATED])
    },
};

pub(super) const FENCED: Level = Level {
    id: "fenced",
    title: "トークンを比べるストアに上書きさせる",
    role: Role::Attack,
    goal: OVERWRITE,
    lesson: "新しい持ち主の書き込みを受理したストアは、そのトークンを記録する。\
             そのあとは、古い書き込みをどれだけ遅らせても、トークンが小さいので拒否される。\
             ただし、新しい持ち主がまだ書いていなければ、古い書き込みも通る。\
             この隙間は次の章でふさぐ。",
    switches: &[],
    game: |_| {
        let faults = &[Fault::Pause, Fault::Hold(Verb::Write)];
        let view = View { is_plain: true, ..FENCED_SCENE.view };
        Scene { faults, budget: 2, view, ..FENCED_SCENE }.game(&[KEPT])
    },
};
