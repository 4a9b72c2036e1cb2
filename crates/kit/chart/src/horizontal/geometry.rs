//! 段と矢印の位置の関係。言葉をどこに置くかも、段の高さと列の幅も、これで決まる。
//!
//! 長さの単位は、どれも SVG の座標である。

use crate::layout::{Layout, PlacedArrow, Span};
use crate::model::LaneKind;

/// 隣り合う言葉の間。
pub(super) const GAP: usize = 10;
/// 縦の線から、その右に書く言葉まで。
pub(super) const BESIDE: usize = 9;
/// 言葉の 1 行の高さ。
pub(super) const LINE: usize = 15;
/// 箱の高さの半分。
pub(super) const BOX: usize = 14;
/// 棒の太さの半分。
const HALF: usize = 6;
/// 途中にあるものを、送った段からどれだけ離して描くか。
const FLIGHT: usize = 9;
/// 同時に途中にあるものの、線と線の間。
const STACK: usize = 6;

/// 段のどちら側か。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Side {
    Above,
    Below,
    /// 低い段の、棒の中
    Inside,
}

impl Side {
    /// 段から離れる向きに進めた縦の位置。
    pub(super) fn away(self, y: usize, by: usize) -> usize {
        match self {
            Side::Above => y.saturating_sub(by),
            Side::Below => y + by,
            Side::Inside => y,
        }
    }

    /// 反対の側。
    pub(super) fn other(self) -> Side {
        match self {
            Side::Above => Side::Below,
            Side::Below => Side::Above,
            Side::Inside => Side::Inside,
        }
    }
}

/// 段の真ん中から、棒や箱の縁まで。
pub(super) fn reach(kind: LaneKind) -> usize {
    match kind {
        LaneKind::Band => 0,
        LaneKind::Actor | LaneKind::Service => HALF,
        LaneKind::Store => BOX,
        LaneKind::Node => BOX + 1,
    }
}

/// 送った段を、どちらの側へ離れるか。
pub(super) fn leaves(placed_arrow: &PlacedArrow) -> Side {
    if placed_arrow.from < placed_arrow.to { Side::Below } else { Side::Above }
}

/// 送った段の縁から、途中にある間の線まで。
pub(super) fn altitude(placed_arrow: &PlacedArrow) -> usize {
    FLIGHT + placed_arrow.level * STACK
}

/// 列 `step` で、段 `lane` の `side` の側を縦の線が通るか。
pub(super) fn is_crossed(layout: &Layout, lane: usize, step: usize, side: Side) -> bool {
    layout.arriving(step).any(|placed_arrow| {
        let top = placed_arrow.from.min(placed_arrow.to);
        let bottom = placed_arrow.from.max(placed_arrow.to);
        match side {
            // 届かないものの線は、送った段のそばで終わる。
            _ if layout.is_lost(placed_arrow) => {
                placed_arrow.from == lane && leaves(placed_arrow) == side
            }
            // 線は 2 つの段の間を通る。上の段の上側と、下の段の下側には出ない。
            Side::Above => top < lane && lane <= bottom,
            Side::Below => top <= lane && lane < bottom,
            Side::Inside => false,
        }
    })
}

/// 箱の途中を、縦の線が突き抜けるか。
pub(super) fn is_pierced(layout: &Layout, span: &Span) -> bool {
    (span.from + 1..span.to).any(|step| {
        is_crossed(layout, span.lane, step, Side::Above)
            && is_crossed(layout, span.lane, step, Side::Below)
    })
}

/// 列 `step` で、段 `lane` を出て `side` の側の途中にあるものの、いちばん大きい [`altitude`]。
pub(super) fn flying(layout: &Layout, lane: usize, step: usize, side: Side) -> Option<usize> {
    // 届いた順に並んでいるので、もう届いたものは飛ばせる。
    let arrived = layout.placed_arrows.partition_point(|placed_arrow| placed_arrow.step < step);
    let is_here = |placed_arrow: &&PlacedArrow| {
        // 送った手で届くものは、途中にある間がないので数えない。
        let is_on_the_way = placed_arrow.sent <= step && placed_arrow.sent < placed_arrow.step;
        is_on_the_way && placed_arrow.from == lane && leaves(placed_arrow) == side
    };
    layout.placed_arrows[arrived..].iter().filter(is_here).map(altitude).max()
}

/// 値の下に言葉を添えるために、段 `lane` の箱を下へ伸ばす高さ。
pub(super) fn note_height(layout: &Layout, lane: usize) -> usize {
    let has_note = layout.spans.iter().any(|span| span.lane == lane && !span.note.is_empty());
    if has_note { LINE } else { 0 }
}
