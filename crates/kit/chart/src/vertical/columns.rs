//! レーンの横の位置。どのレーンもいちばん狭い幅から始め、図がいちばん低くなるように、
//! 余った幅を分ける。

use std::collections::BTreeSet;

use super::FLIGHT;
use super::words::{
    Cells, Said, add_seams, break_widths, fill, is_packed, lane_count, stand_faults,
};
use crate::layout::Layout;
use crate::model::{Kind, Lane};
use crate::svg::measure;

/// 図の幅。狭い画面の欄に、そのままの大きさで収まる。
pub(super) const WIDTH: usize = 324;
/// レーンが [`FEW`] より多い図の幅。狭い画面では縮むが、文字は 11 px を下回らない。
const CROWDED: usize = 386;
/// [`WIDTH`] に収めるレーンの数。
pub(super) const FEW: usize = 5;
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
pub(super) const NODE: usize = 9;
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
    /// ふつうに空ける
    Usual,
    /// 左の余白と、レーンの間を詰める
    Tight,
}

/// 1 つのレーンの幅と、そのときの手ごとの、言葉の行の数。
struct Choice {
    width: usize,
    lines: Vec<usize>,
}

impl Columns {
    /// `cells` の言葉が収まる位置。
    /// 狭い画面からはみ出すなら、`cells` の長い語を折れるようにして、余白も詰める。
    pub(super) fn fit(layout: &Layout, cells: &mut [Cells], unit: &str) -> Columns {
        let spacing = if is_packed(layout) { Spacing::Tight } else { Spacing::Usual };
        let mut columns = Columns::new(layout, cells, unit, spacing);
        let room = if lane_count(layout) > FEW { CROWDED } else { WIDTH };
        if columns.right() > room {
            columns = Columns::new(layout, cells, unit, Spacing::Tight);
        }
        // 収まるまで、右のレーンから 1 つずつ、読みにくさの小さい折り方から許していく。
        for loosen in [add_seams, add_seams, stand_faults] {
            for lane in (0..layout.lanes.len()).rev() {
                if columns.right() <= room {
                    return columns;
                }
                loosen(cells, lane);
                columns = Columns::new(layout, cells, unit, Spacing::Tight);
            }
        }
        columns
    }

    /// 最後のレーンの、右の端。
    pub(super) fn right(&self) -> usize {
        self.places.last().map_or(self.left, Place::right)
    }

    /// 余白を `spacing` で取り、[`WIDTH`] の残りをレーンに分ける。
    fn new(layout: &Layout, cells: &[Cells], unit: &str, spacing: Spacing) -> Columns {
        let left = match spacing {
            Spacing::Usual => margin(layout, unit).max(LEFT),
            Spacing::Tight => margin(layout, unit),
        };
        let choices: Vec<Vec<Choice>> =
            (0..layout.lanes.len()).map(|lane| choices(layout, cells, lane, spacing)).collect();

        // いちばん狭い幅から始めて、行を減らせるかぎり、1 レーンずつ広げる。
        // どのレーンにも選び方は 1 つ以上あり、先頭がいちばん狭い。
        let mut chosen: Vec<&Choice> = choices.iter().map(|own| &own[0]).collect();
        let spare = |chosen: &[&Choice]| {
            let used: usize = chosen.iter().map(|choice| choice.width).sum();
            WIDTH.saturating_sub(left + used)
        };
        while let Some(best) = widening(&choices, &chosen, spare(&chosen)) {
            chosen[best.lane] = best.choice;
        }

        // もう行の減らない余りは、等しく分ける。帯しかない図でも、0 では割らない。
        let even = spare(&chosen) / lane_count(layout).max(1);
        let mut next = left;
        let mut places = Vec::new();
        for (lane, choice) in layout.lanes.iter().zip(chosen) {
            let width = if lane.kind == Kind::Band { 0 } else { choice.width + even };
            places.push(Place { left: next, width });
            next += width;
        }
        Columns { left, places }
    }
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
pub(super) fn around(lane: &Lane) -> usize {
    match lane.kind {
        Kind::Band => 0,
        Kind::Store => AFTER * 2,
        Kind::Actor | Kind::Service => BEFORE + BESIDE + AFTER,
        Kind::Node => BEFORE + BESIDE_NODE + AFTER / 2,
    }
}

/// レーンの幅の選び方。狭いものから。どこかの言葉の折り方が変わる幅だけを挙げる。
fn choices(layout: &Layout, cells: &[Cells], index: usize, spacing: Spacing) -> Vec<Choice> {
    let lane = &layout.lanes[index];
    // 帯はほかのレーンに重ねて敷くので、幅も行も取らない。
    if lane.kind == Kind::Band {
        return vec![Choice { width: 0, lines: vec![0; cells.len()] }];
    }
    let is_tight = spacing == Spacing::Tight;
    let paragraphs: Vec<&Said> = cells.iter().flat_map(|row| &row[index]).collect();
    let least = least_room(lane, &paragraphs, is_tight);

    // 言葉に使える幅の候補と、その幅での手ごとの行の数。
    let mut rooms: BTreeSet<usize> =
        paragraphs.iter().flat_map(|said| break_widths(&said.words)).collect();
    rooms.insert(least);
    let lines_at = |room: usize| {
        let count = |said: &Said| fill(&said.words, room).len();
        cells.iter().map(|row| row[index].iter().map(count).sum()).collect()
    };

    // 右隣が箱でなければ、その棒の左の余白を借りられる。
    let next_lends = layout.lanes.get(index + 1).is_some_and(|next| next.kind != Kind::Store);
    let borrows = is_tight && next_lends;
    let after = if lane.kind == Kind::Actor { AFTER } else { AFTER / 2 };
    let mut padding = around(lane) - if borrows { after } else { 0 };
    // 箱には左の余白がないので、そこから遅れて届くものの線は、このレーンの中を下る。
    if !next_lends && layout.flights.iter().any(|it| it.from == index + 1 && it.sent != it.step) {
        padding += FLIGHT;
    }
    rooms
        .range(least..)
        .map(|&room| Choice { width: room + padding, lines: lines_at(room) })
        .collect()
}

/// レーンの言葉に使える幅の下限。
fn least_room(lane: &Lane, paragraphs: &[&Said], is_tight: bool) -> usize {
    // 名前は棒の真上から書くので、棒と言葉の間も使える。詰めるときは、箱の内側の余白も使う。
    let spill = match lane.kind {
        Kind::Store if is_tight => AFTER * 2,
        Kind::Store => 0,
        _ => BESIDE,
    };
    let name = measure(lane.brief()).saturating_sub(spill);
    // 名前と、折れない 1 語が収まらない幅は、選べない。
    let longest_word = paragraphs.iter().flat_map(|said| said.words.split(' ')).map(measure).max();
    longest_word.unwrap_or_default().max(name)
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
