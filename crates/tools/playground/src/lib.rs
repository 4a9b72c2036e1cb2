//! 読者が敵の役になり、章のモデルを 1 手ずつ動かして壊すプレイグラウンド。
//!
//! ```text
//! アドレス(パズル、設定、手の名前の列) ──▶ Session ─┬─▶ View     図、選べる手、破れた性質
//!                                                  ├─▶ Advice   ヒントと行き止まり
//!                                                  └─▶ Verdict  初期状態から壊せるか
//! ```
//!
//! 状態はアドレスがすべてで、どの答えも初期状態から実行し直して作る。ページは [`answer`] を
//! WebAssembly で呼んで結果を並べるだけなので、規則も文も、ページのスクリプトにはない。
//! パズルは `levels/` に、章のモデルを遊べるようにする実装は `models/` にある。

mod address;
pub mod cover;
mod game;
mod level;
mod levels;
mod models;
mod session;
mod sliders;

use serde::Serialize;

pub use game::{Cursor, Field, Listing, Move, Position};
pub use level::{Level, Switch};
pub use levels::LEVELS;
pub use session::{Advice, DeadEnd, Error, OtherHarm, Session, Setting, Verdict, View, Violation};
pub use sliders::{Slider, all as sliders};
pub use snapshot_format::{Knob, Role, SliderResult};

/// ページからの要求に、JSON で答える。答えられなければ、`error` に理由の文が入る。
///
/// | 要求 | 答え | 探索 |
/// |---|---|---|
/// | `view アドレス` | [`View`] | しない |
/// | `advise アドレス` | [`Advice`] | する |
/// | `judge アドレス` | [`Verdict`] | する |
/// | `slide 名前 値 値` | [`SliderResult`] | しない |
/// | `cover アドレス` | [`cover::Scene`] | しない |
/// | `verdict-write 結果`、`verdict-read 結果` | [`cover::Judgement`] | しない |
#[must_use]
pub fn answer(request: &str) -> String {
    let (verb, rest) = request.split_once(' ').unwrap_or((request, ""));
    let reply = match verb {
        "view" => Session::open(rest).and_then(|it| json(&it.view()?)),
        "advise" => Session::open(rest).and_then(|it| json(&it.advise())),
        "judge" => Session::open(rest).and_then(|it| json(&it.judge())),
        "slide" => sliders::slide(rest).and_then(|it| json(&it)),
        "cover" => cover::scene(rest).and_then(|it| json(&it)),
        "verdict-write" => cover::verdict(cover::Task::WRITE, rest).and_then(|it| json(&it)),
        "verdict-read" => cover::verdict(cover::Task::READ, rest).and_then(|it| json(&it)),
        _ => Err(Error::UnknownRequest),
    };
    // `ErrorReply` は文字列を 1 つ持つだけなので、JSON にするのに失敗することはない。
    reply.or_else(|error| json(&ErrorReply { error: error.to_string() })).unwrap_or_default()
}

/// 答えを JSON にする。失敗は、図にできないときと同じ文で読者に伝える。
fn json(reply: &impl Serialize) -> Result<String, Error> {
    serde_json::to_string(reply).map_err(|error| Error::Undrawable(error.to_string()))
}

/// 答えられない要求に返す JSON。
#[derive(Serialize)]
struct ErrorReply {
    error: String,
}
