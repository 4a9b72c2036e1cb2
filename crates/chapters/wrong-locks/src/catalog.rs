//! 図鑑の項目。

use double_acquisition::gc_pause;
use double_acquisition::store::Store;
use golden::{Chapter, TimelineSource};
use lease::lock::Lock;
use track::engine::{Property, Story};
use track::{Program, program};
use track_chart::{Tokens, View, draw};

use crate::{parts, stories};

/// 1 つの不具合。同じ筋書きで、`wrong` は `property` を破り、`right` は害を起こさない。
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// 図の名前
    pub name: &'static str,
    /// 図の題
    pub title: &'static str,
    /// プログラムと題を受け取って実行する筋書き
    pub story: fn(&Program, &str) -> Story,
    /// 壊れたプログラム
    pub wrong: Program,
    /// 部品が 1 つだけ違う、正しいプログラム
    pub right: Program,
    /// 破る性質
    pub property: Property,
    /// 図の見せ方
    pub view: View,
}

/// 図鑑の図。項目ごとに、壊れたプログラムの実行が 1 つある。
#[must_use]
pub fn chapter() -> Chapter {
    let figure = |Entry { name, title, story, wrong, view, .. }| {
        TimelineSource::model(name, move || draw(&story(&wrong, title), view))
    };
    Chapter { name: "wrong-locks", timelines: CATALOG.map(figure).into(), ..Chapter::default() }
}

/// ロックの不具合がそのまま在庫に出るように、トークンを比べないストアを使う。
const UNFENCED: Program = double_acquisition::PROGRAM;
/// トークンの不具合を見るための、トークンを比べるストアを使うプログラム。
const FENCED: Program = fencing::PROGRAM;
/// 延長するワーカーと、どの書き込みも受理するストア。
const RENEWING: Program = Program { store: parts::never_comparing, ..clocks::PROGRAM };

// 図の見せ方。トークンは、それが不具合に関わる図にだけ示す。
const LOCK: View = View { tokens: Tokens::Hidden, ..View::LOCK };
const STOCK: View = View { tokens: Tokens::Hidden, folds_reads: true, ..View::STOCK };
const TOKENS: View = View {
    tokens: Tokens::Compared,
    properties: STOCK.properties.with(Property::TokensIncrease),
    ..STOCK
};

/// すべての項目。ページに出てくる順で、最後の 1 つはリースの章に載せる。
pub const CATALOG: [Entry; 10] = [
    Entry {
        name: "two_steps",
        title: "SETNX と EXPIRE を別々に送る",
        story: stories::crash,
        wrong: Program { lock: parts::two_steps, ..UNFENCED },
        right: UNFENCED,
        property: Property::Frees,
        view: LOCK,
    },
    Entry {
        name: "revoked",
        title: "期限の前に強制解除する",
        story: stories::force_unlock,
        wrong: Program { lock: parts::deletable, ..UNFENCED },
        right: UNFENCED,
        property: Property::RunningBooks,
        view: STOCK,
    },
    Entry {
        name: "wrap",
        title: "トークンがオーバーフローする",
        story: stories::in_turn,
        wrong: Program { lock: parts::wrapping, ..FENCED },
        right: FENCED,
        property: Property::NewestServed,
        view: TOKENS,
    },
    Entry {
        name: "unordered_id",
        title: "順序のない ID をトークンにする",
        story: gc_pause,
        wrong: Program { lock: parts::unordered, ..FENCED },
        right: FENCED,
        property: Property::RunningBooks,
        view: TOKENS,
    },
    Entry {
        name: "clock_token",
        title: "タイムスタンプをトークンにする",
        story: stories::clock_goes_back,
        wrong: Program { lock: parts::timestamping, ..FENCED },
        right: FENCED,
        property: Property::RunningBooks,
        view: TOKENS,
    },
    Entry {
        name: "never_compares",
        title: "トークンを保存するだけで比べない",
        story: gc_pause,
        wrong: Program { store: parts::never_comparing, ..read_modify_write::PROGRAM },
        right: read_modify_write::PROGRAM,
        property: Property::RunningBooks,
        view: View { folds_reads: false, ..TOKENS },
    },
    Entry {
        name: "equality",
        title: "最初に見たトークンしか受理しない",
        story: stories::in_turn,
        wrong: Program { store: parts::matching_first, ..FENCED },
        right: FENCED,
        property: Property::NewestServed,
        view: View { tokens: Tokens::Issued, ..TOKENS },
    },
    Entry {
        name: "fails_open",
        title: "取得のエラーを成功とみなす",
        story: stories::lost_acquire,
        wrong: program!(Lock, Store, parts::failing_open),
        right: UNFENCED,
        property: Property::RunningBooks,
        view: View { folds_reads: false, ..STOCK },
    },
    Entry {
        name: "hung",
        title: "ジョブがハングしてもウォッチドッグが延長する",
        story: stories::watchdog,
        wrong: UNFENCED,
        right: Program { lock: parts::capped, ..UNFENCED },
        property: Property::Progress,
        view: LOCK,
    },
    Entry {
        name: "revive",
        title: "失効したリースを延長する",
        story: stories::late_renewal,
        wrong: Program { lock: parts::reviving, ..RENEWING },
        right: RENEWING,
        property: Property::RunningBooks,
        view: STOCK,
    },
];
