//! レーンの横の位置。どのレーンもいちばん狭い幅から始め、図がいちばん低くなるように、
//! 余った幅を分ける。

use std::collections::BTreeSet;

use super::faults::Borrowed;
use super::words::{Cells, Squeeze, TextKind, break_widths, fill, least_width};
use super::{FLIGHT, STACK};
use crate::layout::Layout;
use crate::model::{Lane, LaneKind};
use crate::svg::measure;

/// 図の幅。狭い画面の欄に、そのままの大きさで収まる。
pub(super) const WIDTH: usize = 324;
/// レーンが [`FEW`] より多い図の幅。狭い画面では縮むが、文字は 11 px を下回らない。
const CROWDED: usize = 386;
/// [`WIDTH`] に収めるレーンの数。
const FEW: usize = 5;
/// レーンがこの数になると、余白を詰める。そうしないと、狭い画面で、文字が読めないほど縮む。
const PACKED: usize = 8;
/// 手の番号と時刻を書く左の余白の、もっとも狭い幅。
const LEFT: usize = 46;
/// 手の番号の真ん中。
pub(super) const NUMBER: usize = 10;
/// 棒の真ん中より左に空ける幅。
pub(super) const BEFORE: usize = 12;
/// 棒の真ん中から言葉までの幅。
pub(super) const BESIDE: usize = 10;
/// 言葉の右と、箱の内側に空ける幅。
pub(super) const AFTER: usize = 4;
/// 棒の太さの半分。
pub(super) const HALF: usize = 5;
/// ノードの棒の太さの半分。
pub(super) const NODE: usize = 7;
/// ノードの棒の真ん中から、言葉までの幅。
pub(super) const BESIDE_NODE: usize = NODE + 3;
/// 時刻の右に空ける幅。
pub(super) const AFTER_TIME: usize = 6;

/// すべてのレーンの、横の位置。
pub(super) struct Columns {
    /// 手の番号と時刻を書く左の余白
    pub left: usize,
    /// [`Layout::lanes`] と同じ順に並ぶ
    pub places: Vec<Place>,
}

/// 1 つのレーンの、横の位置。
#[derive(Clone, Copy, Default)]
pub(super) struct Place {
    /// 左の端
    pub left: usize,
    /// 余白を含む幅。帯はほかのレーンに重ねて敷くので、0 になる
    pub width: usize,
    /// 言葉に使える幅
    pub room: usize,
}

impl Place {
    /// 右の端。
    pub(super) fn right(&self) -> usize {
        self.left + self.width
    }
}

/// 余白の取り方。
#[derive(Clone, Copy, PartialEq)]
enum Spacing {
    /// 故障の言葉も、文節ごとに自分のレーンに収める
    Loose,
    /// ふつうに空ける
    Usual,
    /// 左の余白と、レーンの間を詰める
    Tight,
}

/// 1 つのレーンの幅と、そのときの手ごとの、言葉の行の数。
struct Choice {
    width: usize,
    /// `width` のうち、言葉に使える幅
    room: usize,
    lines: Vec<usize>,
}

/// レーンの幅に数える、1 つの段落。
struct SizedParagraph<'a> {
    step: usize,
    words: &'a str,
    /// 右の空いたレーンから借りられる幅
    borrowed: usize,
}

impl Columns {
    /// `cells` の言葉が収まる位置。狭い画面からはみ出すなら、余白を詰め、文節の途中でも折る。
    pub(super) fn fit(layout: &Layout, cells: &[Cells], unit: &str) -> Columns {
        let room = if lane_count(layout) > FEW { CROWDED } else { WIDTH };
        let lanes = 0..layout.lanes.len();
        let choose = |lane, spacing, squeeze| choices(layout, cells, lane, spacing, squeeze);
        let by_phrase =
            |spacing| lanes.clone().map(move |it| choose(it, spacing, Squeeze::Phrases));
        if !is_packed(layout) {
            for spacing in [Spacing::Loose, Spacing::Usual] {
                let choices = Vec::from_iter(by_phrase(spacing));
                let columns = Columns::new(layout, &choices, margin(layout, unit).max(LEFT));
                if columns.right() <= room {
                    return columns;
                }
            }
        }

        // 収まるまで、右のレーンから 1 つずつ、読みにくさの小さい詰め方から許していく。
        let left = margin(layout, unit);
        let mut tight = Vec::from_iter(by_phrase(Spacing::Tight));
        for squeeze in [Squeeze::Numbers, Squeeze::Faults, Squeeze::Words] {
            for lane in lanes.clone().rev() {
                if left + tight.iter().map(|own| own[0].width).sum::<usize>() > room {
                    tight[lane] = choose(lane, Spacing::Tight, squeeze);
                }
            }
        }
        Columns::new(layout, &tight, left)
    }

    /// 最後のレーンの、右の端。
    pub(super) fn right(&self) -> usize {
        self.places.last().map_or(self.left, Place::right)
    }

    /// 左の余白 `left` を除いた [`WIDTH`] を、レーンごとの選び方 `choices` から分ける。
    fn new(layout: &Layout, choices: &[Vec<Choice>], left: usize) -> Columns {
        // いちばん狭い幅から始めて、行を減らせるかぎり、1 レーンずつ広げる。
        // どのレーンにも選び方は 1 つ以上あり、先頭がいちばん狭い。
        let mut chosen: Vec<&Choice> = choices.iter().map(|own| &own[0]).collect();
        let spare = |chosen: &[&Choice]| {
            let used: usize = chosen.iter().map(|choice| choice.width).sum();
            WIDTH.saturating_sub(left + used)
        };
        while let Some(best) = widening(choices, &chosen, spare(&chosen)) {
            chosen[best.lane] = best.choice;
        }

        // もう行の減らない余りは、等しく分ける。帯しかない図でも、0 では割らない。
        let even = spare(&chosen) / lane_count(layout).max(1);
        let mut next = left;
        let mut places = Vec::new();
        for (lane, choice) in layout.lanes.iter().zip(chosen) {
            let width = if lane.kind == LaneKind::Band { 0 } else { choice.width + even };
            let room = choice.room + width - choice.width;
            places.push(Place { left: next, width, room });
            next += width;
        }
        Columns { left, places }
    }
}

/// 幅を持つレーンの数。帯は数えない。
fn lane_count(layout: &Layout) -> usize {
    layout.lanes.iter().filter(|lane| lane.kind != LaneKind::Band).count()
}

/// レーンが多く、詰めて描く図か。
fn is_packed(layout: &Layout) -> bool {
    lane_count(layout) >= PACKED
}

/// 手の番号と時刻を書くのに要る幅。
fn margin(layout: &Layout, unit: &str) -> usize {
    // 番号と時刻が 1 つの数に見えないようにする。レーンの多い図は縮めて見せるので、さらに広げる。
    let between = if is_packed(layout) { 7 } else { 5 };
    let time_end = |column: usize| {
        let half = measure(&column.to_string()) / 2;
        // 害の起きた手の番号には、半径が `NUMBER` の丸を敷く。
        let number_right = NUMBER + if layout.is_harmful(column) { half.max(NUMBER) } else { half };
        if unit.is_empty() {
            return number_right;
        }
        number_right + between + measure(&layout.times[column].to_string())
    };
    // 時刻を書くのは、時刻の進んだ手だけである。見出しの単位も、同じ余白に収める。
    let ends = (1..layout.end()).filter(|column| layout.advances(*column)).map(time_end);
    ends.fold(measure(unit), usize::max) + AFTER_TIME
}

/// 言葉のほかに、レーンの列に要る幅。
fn around(lane: &Lane) -> usize {
    match lane.kind {
        LaneKind::Band => 0,
        LaneKind::Store => AFTER * 2,
        LaneKind::Actor | LaneKind::Service => BEFORE + BESIDE + AFTER,
        LaneKind::Node => BEFORE + BESIDE_NODE + AFTER,
    }
}

/// レーンの幅の選び方。狭いものから。どこかの言葉の折り方が変わる幅だけを挙げる。
fn choices(
    layout: &Layout,
    cells: &[Cells],
    index: usize,
    spacing: Spacing,
    squeeze: Squeeze,
) -> Vec<Choice> {
    let lane = &layout.lanes[index];
    // 帯はほかのレーンに重ねて敷くので、幅も行も取らない。
    if lane.kind == LaneKind::Band {
        return vec![Choice { width: 0, room: 0, lines: vec![0; cells.len()] }];
    }
    let is_tight = spacing == Spacing::Tight;
    let paragraphs = paragraphs(layout, cells, index, squeeze);
    // 名前と、折れない言葉が収まらない幅は、選べない。
    let needs = paragraphs.iter().map(|it| {
        let borrowed = if spacing == Spacing::Loose { 0 } else { it.borrowed };
        least_width(it.words, squeeze).saturating_sub(borrowed)
    });
    let least = needs.fold(name_room(lane, is_tight), usize::max);

    // 言葉に使える幅の候補と、その幅での手ごとの行の数。
    let mut rooms = BTreeSet::from([least]);
    for SizedParagraph { words, borrowed, .. } in &paragraphs {
        rooms.extend(break_widths(words).iter().map(|width| width.saturating_sub(*borrowed)));
    }
    let lines_at = |room: usize| {
        let mut lines = vec![0; cells.len()];
        for SizedParagraph { step, words, borrowed } in &paragraphs {
            lines[*step] += fill(words, room + borrowed).len();
        }
        lines
    };

    // 右隣が箱でなければ、その棒の左の余白を借りられる。
    let next_lends = layout.lanes.get(index + 1).is_some_and(|next| next.kind != LaneKind::Store);
    let borrows = is_tight && next_lends;
    let after =
        if matches!(lane.kind, LaneKind::Actor | LaneKind::Node) { AFTER } else { AFTER / 2 };
    let mut padding = around(lane) - if borrows { after } else { 0 };
    // それでも収まらなければ、言葉の右をさらに詰める。数の多いノードの周りを、先にする。
    let mut nearby = layout.lanes.iter().take(index + 2).skip(index.saturating_sub(1));
    let is_by_node = nearby.any(|it| it.kind == LaneKind::Node);
    if squeeze == Squeeze::Words || (squeeze == Squeeze::Faults && is_by_node) {
        padding -= AFTER / 2;
    }
    // 箱には左の余白がないので、そこから遅れて届くものの線は、このレーンの中を下る。
    if !next_lends
        && layout.placed_arrows.iter().any(|it| it.from == index + 1 && it.sent != it.step)
    {
        padding += FLIGHT + STACK;
    }
    rooms
        .range(least..)
        .map(|&room| Choice { width: room + padding, room, lines: lines_at(room) })
        .collect()
}

/// レーン `lane` の幅に数える段落。棒の左に置ける故障の言葉は、数えない。
fn paragraphs<'a>(
    layout: &Layout,
    cells: &'a [Cells],
    lane: usize,
    squeeze: Squeeze,
) -> Vec<SizedParagraph<'a>> {
    let mut paragraphs = Vec::new();
    for (step, row) in cells.iter().enumerate() {
        for said in &row[lane] {
            let mut borrowed = 0;
            if said.text_kind == TextKind::Fault {
                let spare = Borrowed::at(layout, row, (step, lane), &narrowest(layout, cells));
                let fits_left = least_width(&said.words, Squeeze::Phrases) <= spare.left;
                if fits_left && squeeze >= Squeeze::Faults {
                    continue;
                }
                borrowed = spare.right;
            }
            paragraphs.push(SizedParagraph { step, words: &said.words, borrowed });
        }
    }
    paragraphs
}

/// どう詰めても下回らない、レーンごとの幅。ほかのレーンの幅が決まる前に、借りられる幅を見積もる。
fn narrowest(layout: &Layout, cells: &[Cells]) -> Vec<usize> {
    let width = |(index, lane): (usize, &Lane)| {
        let own = cells
            .iter()
            .flat_map(|row| &row[index])
            .filter(|said| said.text_kind != TextKind::Fault);
        let room = own.map(|said| least_width(&said.words, Squeeze::Words)).max();
        (room.unwrap_or_default() + around(lane)).saturating_sub(AFTER + AFTER / 2)
    };
    layout.lanes.iter().enumerate().map(width).collect()
}

/// レーンの名前を書くために、言葉に取っておく幅。
fn name_room(lane: &Lane, is_tight: bool) -> usize {
    // 名前は棒の真上から書くので、棒と言葉の間も使える。詰めるときは、箱の内側の余白も使う。
    let spill = match lane.kind {
        LaneKind::Store if is_tight => AFTER * 2,
        LaneKind::Store => 0,
        _ => BESIDE,
    };
    measure(lane.brief()).saturating_sub(spill)
}

/// 1 つのレーンを広げる案。
struct Widening<'a> {
    lane: usize,
    choice: &'a Choice,
    /// 増える幅
    cost: usize,
    /// 減る行の数
    saved: usize,
}

/// 余り `spare` のうちで、増える幅あたりに減る行のいちばん多い案。減らせなければ `None`。
fn widening<'a>(
    choices: &'a [Vec<Choice>],
    chosen: &[&'a Choice],
    spare: usize,
) -> Option<Widening<'a>> {
    let now = height(chosen);
    let mut best: Option<Widening> = None;
    for (lane, own) in choices.iter().enumerate() {
        let width = chosen[lane].width;
        for choice in own {
            // 今より広く、余りに収まる幅だけを試す。
            if choice.width <= width || choice.width > width + spare {
                continue;
            }
            let mut tried = chosen.to_vec();
            tried[lane] = choice;
            let cost = choice.width - width;
            // 広げても行は増えないので、差は負にならない。
            let saved = now - height(&tried);
            // 比を割り算で求めずに、掛け算で比べる。
            let is_better = best.as_ref().is_none_or(|best| saved * best.cost > best.saved * cost);
            if saved > 0 && is_better {
                best = Some(Widening { lane, choice, cost, saved });
            }
        }
    }
    best
}

/// 図の全体の、言葉の行の数。どの手の高さも、いちばん多く折ったレーンで決まる。
fn height(chosen: &[&Choice]) -> usize {
    let steps = chosen.first().map_or(0, |choice| choice.lines.len());
    (0..steps).filter_map(|step| chosen.iter().map(|choice| choice.lines[step]).max()).sum()
}
