//! 段の縦の位置。段の高さは、その上と下に積んだ言葉と印の数で決まる。

use std::collections::BTreeMap;

use super::geometry::{BOX, Side, altitude, leaves, note_height, reach};
use super::notes::{LETTER, Note, PLATE};
use crate::layout::{Badge, Layout, Shape};
use crate::model::LaneKind;
use crate::svg::BADGE;

/// 手の番号と時刻を書く上の余白。
const HEAD: usize = 44;
/// 帯の名前を書く高さ。
const BAND: usize = 20;
/// 段の真ん中から上の、もっとも低い高さ。
const UPPER: usize = 37;
/// 段の真ん中から下の、もっとも低い高さ。
const LOWER: usize = 29;
/// 低い段の、真ん中から上と下の高さ。
const LOW: usize = 24;
/// 害と保護の印の、上に空ける高さ。
pub(super) const ABOVE_BADGE: usize = 6;

/// すべての段の、縦の位置。
pub(super) struct Rows {
    /// 段ごとの、真ん中の線。帯では、重ねる段の上の端
    pub ys: Vec<usize>,
    /// 帯の下の端
    pub band_foot: usize,
    /// 描くものの下の端
    pub bottom: usize,
}

impl Rows {
    /// 段を上から並べる。
    pub(super) fn new(layout: &Layout, notes: &[Note]) -> Rows {
        let mut ys = Vec::new();
        // `next` は、次の段の上の端である。`bottom` と違って、段の下の余白も含む。
        let mut next = HEAD;
        let mut bottom = next;
        let mut band_foot = None;
        for (index, lane) in layout.lanes.iter().enumerate() {
            // 段の種類ごとの最低の高さを取り、言葉や印が収まらなければ広げる。
            let (upper, lower) = match lane.kind {
                LaneKind::Band => (0, BAND),
                LaneKind::Node => (LOW, LOW),
                LaneKind::Actor | LaneKind::Service | LaneKind::Store => (UPPER, LOWER),
            };
            let y = next + upper.max(extent(layout, notes, index, Side::Above));
            let depth = depth(layout, notes, index);
            ys.push(y);
            next = y + lower.max(depth);
            bottom = bottom.max(y + BOX.max(depth));
            // 帯は、手を打つものの段すべてにかかる。次の段との間は、2 だけ空ける。
            if lane.kind == LaneKind::Actor {
                band_foot = Some(next - 2);
            }
        }

        // 手を打つものの段がなければ、帯は図の下の端まで敷く。
        let band_foot = band_foot.unwrap_or(bottom);
        if layout.spans.iter().any(|span| span.shape == Shape::Band) {
            bottom = bottom.max(band_foot);
        }
        Rows { ys, band_foot, bottom }
    }
}

/// 段の真ん中から、`side` の側に書いた言葉と線の、いちばん遠いところまで。
fn extent(layout: &Layout, notes: &[Note], lane: usize, side: Side) -> usize {
    // 文字は、並ぶ線の上にはその高さだけ、下には少しだけ出る。
    let letter = if side == Side::Above { LETTER } else { 3 };
    let mut furthest = 0;
    for note in notes {
        if note.place.lane == lane && note.place.side == side {
            let plate = if note.is_fault() { PLATE } else { 0 };
            furthest = furthest.max(note.distance(layout) + letter + plate);
        }
    }
    for placed_arrow in &layout.placed_arrows {
        if placed_arrow.from == lane
            && placed_arrow.sent < placed_arrow.step
            && leaves(placed_arrow) == side
        {
            // 線に載せる封筒の分も空ける。
            furthest = furthest.max(reach(layout.lanes[lane].kind) + altitude(placed_arrow) + 5);
        }
    }
    furthest
}

/// 段の真ん中から、その下に描いた棒と言葉と線の、いちばん遠いところまで。
pub(super) fn under(layout: &Layout, notes: &[Note], lane: usize) -> usize {
    let shape = reach(layout.lanes[lane].kind) + note_height(layout, lane);
    shape.max(extent(layout, notes, lane, Side::Below))
}

/// 害と保護の印を置く行と、その印。同じ段の同じ列にあるものは、下へ積む。
pub(super) fn stacked(layout: &Layout) -> Vec<(usize, &Badge)> {
    let mut rows: BTreeMap<(usize, usize), usize> = BTreeMap::new();
    let mut stacked = Vec::new();
    for badge in &layout.badges {
        let row = rows.entry((badge.lane, badge.step)).or_default();
        stacked.push((*row, badge));
        *row += 1;
    }
    stacked
}

/// 段の真ん中から、害と保護の印の下まで。印のない段では [`under`] と同じ。
fn depth(layout: &Layout, notes: &[Note], lane: usize) -> usize {
    let own = stacked(layout).into_iter().filter(|(_, badge)| badge.lane == lane);
    // `row` は 0 から数える。いちばん下の印の下には、4 だけ空ける。
    let badges_height = own.map(|(row, _)| (row + 1) * (BADGE + ABOVE_BADGE) + 4).max();
    under(layout, notes, lane) + badges_height.unwrap_or_default()
}
