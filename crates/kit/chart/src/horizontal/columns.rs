//! 列の横の位置。どの言葉も隣と重ならない範囲で、できるだけ狭くする。

use std::slice;

use std::collections::BTreeMap;

use super::geometry::{BESIDE, GAP, Side, flying, is_crossed, is_pierced};
use super::notes::{Anchor, Note, PLATE, Place};
use crate::layout::{Badge, Layout, Shape};
use crate::model::{LaneKind, Timeline};
use crate::svg::{ROUND, badge_width, measure};

/// 段の名前を書く左の余白の、もっとも狭い幅。
const LEFT: usize = 64;
/// 段の名前の左右の余白。
const BESIDE_NAME: usize = 16;
/// 始まる前(列 0)の、もっとも狭い幅。
const FIRST: usize = 56;
/// 列のもっとも狭い幅。
pub(super) const NARROWEST: usize = 50;
/// 判定の言葉のために、少なくとも空けておく幅。
const VERDICT: usize = 100;

/// 列 `from` から列 `to` までに、合わせて `width` の幅が要ること。
struct WidthConstraint {
    from: usize,
    to: usize,
    width: usize,
}

/// 列 0 から右端までの位置。
pub(super) fn columns(layout: &Layout, notes: &[Note], timeline: &Timeline) -> Vec<usize> {
    // 列 0 は、段の名前と時間の単位を書く余白の右に置く。
    let names = layout.lanes.iter().filter(|lane| lane.kind != LaneKind::Band);
    let names = names.map(|lane| measure(&lane.name)).chain([measure(timeline.unit.word())]);
    let left = LEFT.max(names.max().unwrap_or_default() + BESIDE_NAME);

    // 残りの列は、左から順に、幅の条件をすべて満たす最も左の位置に置く。
    let centred = centred_widths(layout, notes);
    let trailing = trailing_widths(layout, notes);
    let needs = spanning_needs(layout, notes);
    let mut xs = vec![left];
    for column in 0..layout.end() {
        // この列と次の列の、真上に置く言葉が重ならず、右へ伸びる言葉も収まる幅を取る。
        // 最後の列の次は右端で、そこに言葉はないので、幅を 0 とする。
        let next = centred.get(column + 1).copied().unwrap_or_default();
        let narrowest = if column == 0 { FIRST } else { NARROWEST };
        // 列 0 には、真上に置く言葉も時刻もない。
        let between = if column == 0 { next / 2 } else { (centred[column] + next) / 2 };
        let needed = narrowest.max(between + GAP).max(trailing[column] + GAP);
        let mut x = xs[column] + needed;
        // いくつかの列にまたがり、次の列で終わるものも収める。
        for need in needs.iter().filter(|need| need.to == column + 1) {
            x = x.max(xs[need.from] + need.width);
        }
        xs.push(x);
    }
    xs
}

/// 列の [`GAP`] だけ左から、害と保護の印の左の端まで。縦の線が通るところでは、線の右へずらす。
pub(super) fn indent(layout: &Layout, badge: &Badge) -> usize {
    if is_crossed(layout, badge.lane, badge.step, Side::Below) { GAP + BESIDE } else { 0 }
}

/// いくつかの列にまたがってよいものに要る幅。
///
/// 様子と判定の言葉と、害と保護の印は、同じ高さに次のものが来る列まで伸ばせる。
/// そのぶん図が狭くなる。
fn spanning_needs(layout: &Layout, notes: &[Note]) -> Vec<WidthConstraint> {
    let end = layout.end();
    let mut needs = Vec::new();
    for note in notes.iter().filter(|note| note.may_reach()) {
        let Anchor::From(beside) = note.anchor else { continue };
        // 判定の言葉の長さで列の幅が変わると、届く先だけを替えた 2 つの図を見比べられない。
        let width = beside + measure(&note.words).max(if note.is_verdict() { VERDICT } else { 0 });
        let obstacle_at = |step| obstacle(layout, notes, note, step);
        needs.push(need_before(note.place.step, end, width, obstacle_at));
    }
    for badge in &layout.badges {
        // 印は列の `GAP` だけ左から始まるので、その分を引く。
        let width = indent(layout, badge) + badge_width(slice::from_ref(&badge.label)) - GAP;
        needs.push(need_before(badge.step, end, width, |step| badge_obstacle(layout, badge, step)));
    }
    // 帯の名前は、図の右端までに収める。
    for span in layout.spans.iter().filter(|span| span.shape == Shape::Band) {
        let width = measure(&layout.lanes[span.lane].name) + GAP;
        needs.push(WidthConstraint { from: span.from, to: end, width });
    }
    needs
}

/// 列 `from` から伸びる幅 `width` のものを、`obstacle` のある次の列か、右端 `end` の手前に収める。
fn need_before(
    from: usize,
    end: usize,
    width: usize,
    obstacle: impl Fn(usize) -> Option<usize>,
) -> WidthConstraint {
    for to in from + 1..end {
        if let Some(overhang) = obstacle(to) {
            return WidthConstraint { from, to, width: width + overhang + GAP };
        }
    }
    WidthConstraint { from, to: end, width: width + GAP }
}

/// 列 `step` に、`note` と同じ側の言葉か線か、棒の終わりがあれば、それが列より左に出る幅。
fn obstacle(layout: &Layout, notes: &[Note], note: &Note, step: usize) -> Option<usize> {
    let Place { lane, side, .. } = note.place;
    let here = notes.iter().filter(|other| other.place == Place { lane, step, side });
    let words = here.map(overhang).max();
    let has_line = |side| is_crossed(layout, lane, step, side);
    let is_blocked = match side {
        // 棒の中の言葉は、上下どちらの線にも遮られる。
        Side::Inside => has_line(Side::Above) || has_line(Side::Below),
        // 故障の言葉は、自分の手から途中にあるものの線の、外側に書いてある。
        _ if note.is_fault() => {
            has_line(side)
                || flying(layout, lane, step, side) > flying(layout, lane, note.place.step, side)
        }
        _ => has_line(side) || flying(layout, lane, step, side).is_some(),
    };
    // 判定と故障の言葉は棒に添えたものではないので、棒の終わりを越えてよい。
    let ends = !note.is_verdict()
        && !note.is_fault()
        && layout.spans.iter().any(|it| (it.lane, it.to) == (lane, step));
    // 線と棒の終わりは、判定の丸の半径だけ左に出るものとして扱う。
    // `None` はどの `Some` よりも小さいので、言葉がなければ、この半径になる。
    if is_blocked || ends { words.max(Some(ROUND)) } else { words }
}

/// 列 `step` に、`badge` と同じ段の印か、縦の線があれば、それが列より左に出る幅。
fn badge_obstacle(layout: &Layout, badge: &Badge, step: usize) -> Option<usize> {
    let is_marked = layout.badges_at(step).any(|next| next.lane == badge.lane);
    if is_marked || is_crossed(layout, badge.lane, step, Side::Below) { Some(GAP) } else { None }
}

/// `note` が、列より左に出る幅。
fn overhang(note: &Note) -> usize {
    match note.anchor {
        Anchor::Middle => measure(&note.words).div_ceil(2),
        Anchor::From(_) if note.is_fault() => PLATE,
        Anchor::From(_) => 0,
    }
}

/// 列ごとの、真上に置く言葉と時刻のうち、もっとも広いもの。
fn centred_widths(layout: &Layout, notes: &[Note]) -> Vec<usize> {
    let time = |time: &u64| measure(&time.to_string());
    let mut widths: Vec<usize> = layout.times.iter().map(time).collect();
    for note in notes.iter().filter(|note| note.anchor == Anchor::Middle) {
        let widest = &mut widths[note.place.step];
        *widest = measure(&note.words).max(*widest);
    }
    widths
}

/// 列ごとの、そこから右へ伸びる言葉のうち、もっとも広いもの。
fn trailing_widths(layout: &Layout, notes: &[Note]) -> Vec<usize> {
    // 言葉を置くところごとの、列より左に出る幅。
    let mut overhangs: BTreeMap<Place, usize> = BTreeMap::new();
    for note in notes {
        let widest = overhangs.entry(note.place).or_default();
        *widest = overhang(note).max(*widest);
    }

    let mut widths = vec![0; layout.end()];
    let mut widen = |column: usize, width: usize| widths[column] = width.max(widths[column]);
    for note in notes.iter().filter(|note| !note.may_reach()) {
        let Anchor::From(beside) = note.anchor else { continue };
        // 次の列の真上にある言葉の、左半分の手前で終える。
        let step = note.place.step;
        let next = overhangs.get(&Place { step: step + 1, ..note.place });
        widen(step, beside + measure(&note.words) + next.copied().unwrap_or_default());
    }
    for span in layout.spans.iter().filter(|span| span.shape == Shape::Box) {
        let width = measure(&span.label).max(measure(&span.note));
        // 線が突き抜ける箱の値は、最初の列に収める。ほかの箱では、またがる列で分け合う。
        if is_pierced(layout, span) {
            widen(span.from, BESIDE + width);
            continue;
        }
        let shared = width.div_ceil(span.to - span.from);
        for column in span.from..span.to {
            widen(column, shared);
        }
    }
    widths
}
