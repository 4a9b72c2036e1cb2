//! 故障の言葉を置くところ。自分の列のほかに、その手で空いている隣のレーンも使う。

use super::words::{Cells, Squeeze, TextKind, least_width, wrap_evenly};
use crate::layout::{Layout, Shape, Span};
use crate::model::LaneKind;

/// 故障の言葉と、その枠線の間。
pub(super) const PLATE_PADDING: usize = 3;

/// 1 つの手の、1 つのレーンの故障の言葉。
#[derive(Default)]
pub(super) struct Plate {
    /// 折った言葉。故障がなければ空
    pub lines: Vec<String>,
    /// 棒の右に収まらず、左に置くか
    pub is_left: bool,
}

/// 故障の言葉が、棒の左と右で、隣のレーンから借りられる幅。
pub(super) struct Borrowed {
    pub left: usize,
    pub right: usize,
}

impl Borrowed {
    /// 手 `step` の言葉が `cells` で、レーンの幅が `widths` のときに、`lane` が借りられる幅。
    pub(super) fn at(
        layout: &Layout,
        cells: &Cells,
        (step, lane): (usize, usize),
        widths: &[usize],
    ) -> Borrowed {
        // 箱の言葉は、箱の中に書く。
        if layout.lanes[lane].kind == LaneKind::Store {
            return Borrowed { left: 0, right: 0 };
        }
        let is_empty = |other: &usize| cells[*other].is_empty() && is_blank(layout, step, *other);
        let right = (lane + 1..widths.len()).take_while(is_empty).map(|it| widths[it]).sum();
        let left: usize = (0..lane).rev().take_while(is_empty).map(|it| widths[it]).sum();
        // 左は、途中にあるものの線か、左のレーンの故障の言葉が使っていることがある。
        let is_taken = is_sending(layout, step, lane)
            || cells[..lane].iter().flatten().any(|said| said.text_kind == TextKind::Fault);
        Borrowed { left: if is_taken { 0 } else { left.saturating_sub(PLATE_PADDING * 2) }, right }
    }
}

/// 手 `step` の `lane` に、棒も箱も印も、途中にあるものの線もないか。
fn is_blank(layout: &Layout, step: usize, lane: usize) -> bool {
    let is_drawn = |span: &Span| {
        let is_faint = matches!(span.shape, Shape::Band | Shape::Dead);
        span.lane == lane && !is_faint && (span.from..=span.to).contains(&step)
    };
    layout.lanes[lane].kind != LaneKind::Store
        && !layout.spans.iter().any(is_drawn)
        && !layout
            .placed_marks
            .iter()
            .any(|placed_mark| (placed_mark.step, placed_mark.lane) == (step, lane))
        && !is_sending(layout, step, lane)
}

/// `lane` の送ったものが、手 `step` で途中にあるか。
fn is_sending(layout: &Layout, step: usize, lane: usize) -> bool {
    let mut late = layout.placed_arrows.iter().filter(|it| it.from == lane && it.sent < it.step);
    late.any(|placed_arrow| (placed_arrow.sent..=placed_arrow.step).contains(&step))
}

/// 手 `step` の `lane` の故障の言葉を、自分のレーンの幅 `own_room` と、借りられる幅で折る。
pub(super) fn plate(
    layout: &Layout,
    cells: &Cells,
    (step, lane): (usize, usize),
    widths: &[usize],
    own_room: usize,
) -> Plate {
    let faults = || cells[lane].iter().filter(|said| said.text_kind == TextKind::Fault);
    let Some(least) = faults().map(|it| least_width(&it.words, Squeeze::Phrases)).max() else {
        return Plate::default();
    };
    let Borrowed { left, right } = Borrowed::at(layout, cells, (step, lane), widths);
    let right = own_room + right;
    let is_left = right < least && least <= left;
    let room = if is_left { left } else { right };
    Plate { lines: faults().flat_map(|said| wrap_evenly(&said.words, room)).collect(), is_left }
}
