//! 手ごとの行の、縦の位置。行の高さは、いちばん多く折った言葉と、そこを通る矢印で決まる。

use super::badges::{Strip, strips};
use super::columns::{BEFORE, BESIDE, Columns, HALF, Place};
use super::faults::{Plate, plate};
use super::words::{Cells, Paragraph, TextKind};
use crate::layout::{Layout, Shape, Span};
use crate::model::LaneKind;
use crate::svg::measure;

/// 言葉の 1 行の高さ。
pub(super) const LINE: usize = 15;
/// 帯の名前の下に空ける高さ。
pub(super) const BAND: usize = 7;
/// 行の印より上に出る、箱の高さ。
pub(super) const LID: usize = 13;
/// 行の、言葉のほかの高さ。
const PADDING: usize = 14;
/// 矢印の線の上に書く言葉を、線から離すために足す高さ。
const UPPER_GAP: usize = 4;
/// 矢印の線の下に書くノードの言葉に、上下の余白として足す高さ。
const LOWER_GAP: usize = 9;
/// 矢の先の、線より上に出る高さ。
const TIP: usize = 5;
/// 右隣の箱へ届く矢の先が、言葉の側に出る幅。
const HEADROOM: usize = 13;
/// 最後まで続く棒が、最後の行より下に出る長さ。
const TAIL: usize = 4;

/// 縦の図の 1 行が占める高さと、そこに書く言葉。
#[derive(Default)]
pub(super) struct Row {
    /// 行の上の端
    pub top: usize,
    /// 印と矢印の縦の位置
    pub y: usize,
    /// 言葉の下の端
    pub foot: usize,
    /// レーンごとの、折った言葉
    pub lines: Cells,
    /// レーンごとの、故障の言葉
    pub faults: Vec<Plate>,
    /// 値を失わせた害の印。`top` から並べて、失われた値の箱の終わりに重ねる
    pub losses: Vec<Strip>,
    /// ほかの害と保護の印。`foot` から並べる
    pub strips: Vec<Strip>,
}

/// `top` から並べた、手 0 からの行。最後に、終わりの位置を足す。
pub(super) fn rows(
    layout: &Layout,
    cells: &[Cells],
    columns: &Columns,
    mut top: usize,
) -> Vec<Row> {
    let places = &columns.places;
    let widths = Vec::from_iter(places.iter().map(|place| place.width));
    let mut rows = Vec::new();
    for (step, cell) in cells.iter().enumerate() {
        // レーンごとの言葉を、そのレーンの幅で折る。
        let mut lines = Cells::new();
        let mut faults = Vec::new();
        for (lane, place) in places.iter().enumerate() {
            let others = cell[lane].iter().filter(|said| said.text_kind != TextKind::Fault);
            lines.push(others.flat_map(|said| said.wrap(place.room)).collect());
            faults.push(plate(layout, cell, (step, lane), &widths, place.room));
        }
        let (losses, strips): (Vec<_>, Vec<_>) =
            strips(layout, columns, step).into_iter().partition(Strip::is_loss);

        // 上から、値を失わせた害の印、言葉、帯の名前、ほかの印の順に積む。
        let (above, mut below) = heights(layout, places, &lines, step);
        for (lane, fault) in faults.iter().enumerate().filter(|(_, it)| !it.lines.is_empty()) {
            below = below.max(fault_drop(layout, &lines, lane, step) + fault.lines.len() * LINE);
        }
        let band = band_name_height(layout, places, step);
        let y = top + losses.iter().map(Strip::height).sum::<usize>() + above;
        // `PADDING` のうち `LID` の分は、印より上にもう取ってある。
        let foot = y + below + band + PADDING - LID;
        let bottom = foot + strips.iter().map(Strip::height).sum::<usize>();
        rows.push(Row { top, y, foot, lines, faults, losses, strips });
        top = bottom;
    }

    // 終わりの行は言葉を持たず、最後まで続く棒の下の端だけを示す。
    rows.push(Row { top, y: top + TAIL, foot: top, ..Row::default() });
    rows
}

/// 行の上の端と印の高さが、隣の図の行 `others` とそろうように、`rows` を広げる。
pub(super) fn align(rows: &mut [Row], others: &[Row]) {
    let theirs = others.iter().flat_map(|row| [row.top, row.y]);
    // 短いほうの終わりの行は手ではないので、上の端だけをそろえる。
    let mut theirs = theirs.take(rows.len().min(others.len()) * 2 - 1);
    // ここまでに、それぞれの図を下げた分。
    let mut own_shift = 0;
    let mut their_shift = 0;
    for row in rows {
        for own in [&mut row.top, &mut row.y] {
            if let Some(their) = theirs.next() {
                let level = (*own + own_shift).max(their + their_shift);
                own_shift = level - *own;
                their_shift = level - their;
            }
            *own += own_shift;
        }
        // 言葉の下の端はそろえない。判定と、そのわけの印が離れてしまう。
        row.foot += own_shift;
    }
}

/// この手で始まる帯の名前を書く高さ。始まる帯がなければ 0。
fn band_name_height(layout: &Layout, places: &[Place], step: usize) -> usize {
    let starts = |span: &&Span| span.shape == Shape::Band && span.from == step;
    let names = layout.spans.iter().filter(starts).map(|span| band_name(layout, places, span));
    names.map(|lines| lines.len() * LINE + BAND).max().unwrap_or_default()
}

/// 折った言葉 `lines` を書くために、印より上と下に要る高さ。
fn heights(layout: &Layout, places: &[Place], lines: &Cells, step: usize) -> (usize, usize) {
    let most_lines = |kinds: &[LaneKind]| {
        let own = layout.lanes.iter().zip(lines).filter(|(lane, _)| kinds.contains(&lane.kind));
        own.map(|(_, lines)| lines.len()).max().unwrap_or_default()
    };
    let actor_lines = most_lines(&[LaneKind::Actor, LaneKind::Service]);
    let node_lines = most_lines(&[LaneKind::Node]);

    // 箱には、言葉がなくても 1 行の高さを取る。
    let lanes = 0..layout.lanes.len();
    let boxes = lanes.clone().filter(|lane| layout.lanes[*lane].kind == LaneKind::Store);
    let box_heights =
        boxes.map(|lane| lines[lane].len().max(1) * LINE + lowered(layout, lane, step));
    // 矢印の下には 1 行を空ける。ただし、害と保護の印は、判定から離さない。
    let is_spaced = is_crossed(layout, step) && layout.badges_at(step).next().is_none();
    let least = most_lines(&[LaneKind::Store]).max(1) + usize::from(is_spaced);
    let box_height = box_heights.fold(least * LINE, usize::max);

    // 矢印のない行では、どの言葉も印の横から下へ書く。
    if !is_crossed(layout, step) {
        return (LID, box_height.max(actor_lines.max(node_lines) * LINE));
    }

    // 矢印のある行では、ノードの言葉は線の下に、ほかの棒の言葉は線の上に書く。
    let lift = lanes.map(|lane| lifted(layout, places, &lines[lane], lane, step)).max();
    let above = LID.max(actor_lines * LINE + UPPER_GAP + lift.unwrap_or_default());
    let below = box_height.max(node_lines * LINE + LOWER_GAP);
    (above, below)
}

/// 故障の言葉を、矢印の線と、同じレーンのほかの言葉 `lines` の下まで下げる分。
pub(super) fn fault_drop(layout: &Layout, lines: &Cells, lane: usize, step: usize) -> usize {
    let others = if lines[lane].is_empty() { 0 } else { lines[lane].len() * LINE + TIP };
    match layout.lanes[lane].kind {
        LaneKind::Store => lowered(layout, lane, step) + others.max(TIP),
        _ if !is_crossed(layout, step) => others,
        LaneKind::Node => LINE + TIP + others,
        _ => LINE + 2,
    }
}

/// 帯の名前の行。初めの 2 本の棒の間に収まらなければ、短い名前のあとで折る。
/// それでも長ければ、短い名前だけにする。
pub(super) fn band_name(layout: &Layout, places: &[Place], span: &Span) -> Vec<String> {
    let first = layout.lanes.iter().zip(places).find(|(lane, _)| lane.kind == LaneKind::Actor);
    // 手を打つものがなければ帯は描かれないので、書ける幅は 0 とする。
    let room = first.map_or(0, |(_, place)| place.width.saturating_sub(BESIDE + HALF));
    let lane = &layout.lanes[span.lane];
    if measure(&lane.name) < room {
        return vec![lane.name.clone()];
    }
    let mut lines = vec![lane.brief().to_owned()];
    if let Some(rest) = lane.name.strip_prefix(lane.brief())
        && !rest.is_empty()
        && measure(rest) < room
    {
        lines.push(rest.to_owned());
    }
    lines
}

/// この行を矢印が横切るか。
pub(super) fn is_crossed(layout: &Layout, step: usize) -> bool {
    layout.arriving(step).next().is_some()
}

/// 箱を線が突き抜けるか、箱から線が出る行で、箱の言葉を線の下へ下げる分。
pub(super) fn lowered(layout: &Layout, lane: usize, step: usize) -> usize {
    let pierced = layout.arriving(step).any(|placed_arrow| {
        let first = placed_arrow.from.min(placed_arrow.to);
        let last = placed_arrow.from.max(placed_arrow.to);
        let passes = first < lane && lane < last && !layout.is_lost(placed_arrow);
        placed_arrow.from == lane || passes
    });
    if pierced { LINE } else { 0 }
}

/// 言葉の下に矢の先が来る行で、言葉を上げる分。
pub(super) fn lifted(
    layout: &Layout,
    places: &[Place],
    lines: &[Paragraph],
    lane: usize,
    step: usize,
) -> usize {
    // 右隣へ届く矢の先は、長い言葉の終わりにかかる。
    let last_width = lines.last().map_or(0, |line| measure(&line.words));
    let is_long = BEFORE + BESIDE + last_width + HEADROOM > places[lane].width;
    let is_under = layout.arriving(step).any(|placed_arrow| {
        let goes_right = placed_arrow.from < placed_arrow.to;
        // 届かないものは、送ったレーンのすぐ隣で消える。
        if layout.is_lost(placed_arrow) {
            let sender = if goes_right { lane } else { lane + 1 };
            return placed_arrow.from == sender;
        }
        // ノードに届く矢じりは、言葉にかからない。
        if layout.lanes[placed_arrow.to].kind == LaneKind::Node {
            return false;
        }
        // 言葉は棒の右にあるので、右からこのレーンへ届く矢の先は、いつも言葉の下に来る。
        if goes_right { placed_arrow.to == lane + 1 && is_long } else { placed_arrow.to == lane }
    });
    if is_under { TIP } else { 0 }
}
