//! 段のそばに書く言葉を、段の上か下に積む。縦の線が通るところでは、線の右へずらす。

use std::collections::{BTreeMap, BTreeSet};

use super::geometry::{BESIDE, LINE, Side, flying, is_crossed, leaves, note_height, reach};
use crate::layout::{Layout, PlacedArrow, PlacedMark, Shape, Span};
use crate::model::{LaneKind, Verdict};
use crate::svg::{ROUND, judged, measure, signed, verdict_class};

/// 文字の高さ。
pub(super) const LETTER: usize = 11;
/// 故障の言葉から、それを囲む枠線まで。
pub(super) const PLATE: usize = 6;
/// 低い段の棒の中で、言葉の前に空ける幅。
const PADDING: usize = 8;

/// 言葉を置くところ。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub lane: usize,
    pub step: usize,
    pub side: Side,
}

/// 言葉を列のどこに置くか。
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Anchor {
    /// 列の真上
    Middle,
    /// 列から右へ、この幅だけ離れたところから
    From(usize),
}

/// 段のそばに書く 1 行。
#[derive(Clone, Debug)]
pub(super) struct Note {
    pub place: Place,
    /// 段に近いほうから何行目か。0 から数える
    pub row: usize,
    pub anchor: Anchor,
    pub text_kind: TextKind,
    pub words: String,
}

/// 段のそばに書く言葉の種類。
#[derive(Clone, Copy, Debug)]
pub(super) enum TextKind {
    /// 段の様子
    State,
    /// 印の言葉。判定があれば、それも
    Mark(Option<Verdict>),
    /// 届いたものの判定
    Verdict(Verdict),
    /// 故障
    Fault,
}

impl Note {
    pub(super) fn is_fault(&self) -> bool {
        matches!(self.text_kind, TextKind::Fault)
    }

    /// 段の外に書く、届いたものの判定か。
    pub(super) fn is_verdict(&self) -> bool {
        matches!(self.text_kind, TextKind::Verdict(_)) && self.place.side != Side::Inside
    }

    /// 次の列にかかってよいか。印の言葉がかかると、どちらの列の印のことかが分からない。
    pub(super) fn may_reach(&self) -> bool {
        self.place.side == Side::Inside || !matches!(self.text_kind, TextKind::Mark(_))
    }

    /// 言葉の CSS のクラス。列の真上に置く言葉は真ん中を、ほかの言葉は左端をそろえる。
    pub(super) fn class(&self) -> String {
        let label_class = match self.anchor {
            Anchor::Middle => "tl-label",
            Anchor::From(_) => "tl-word",
        };
        match self.text_kind {
            TextKind::State => "tl-word".to_owned(),
            TextKind::Fault => "tl-word tl-fault-word".to_owned(),
            TextKind::Mark(None) => label_class.to_owned(),
            TextKind::Verdict(verdict) if self.is_verdict() => {
                format!("tl-verdict {}", verdict_class(verdict))
            }
            TextKind::Mark(Some(verdict)) | TextKind::Verdict(verdict) => {
                format!("{label_class} tl-judged {}", verdict_class(verdict))
            }
        }
    }

    /// 段の真ん中から、言葉の並ぶ線まで。
    pub(super) fn distance(&self, layout: &Layout) -> usize {
        let Place { lane, step, side } = self.place;
        let kind = layout.lanes[lane].kind;
        // 棒や箱の縁から、言葉までの隙間。途中にあるものの線があれば、その封筒の外側に書く。
        let clear = match (kind, flying(layout, lane, step, side)) {
            (LaneKind::Store, None) => 9,
            (_, None) => 6,
            (_, Some(line)) => line + 10,
        };
        // 文字は線の上に立つので、下の側では、その高さだけ余計に離す。
        let letter = if side == Side::Below { LETTER - 1 } else { 0 };
        let plate = match (self.text_kind, side) {
            (TextKind::Fault, Side::Below) => PLATE + note_height(layout, lane),
            (TextKind::Fault, _) => PLATE,
            _ => 0,
        };
        reach(kind) + clear + letter + plate + self.row * LINE
    }
}

/// 段のそばに書く言葉のすべて。先に積んだものほど、段の近くか、棒の中の左に来る。
pub(super) fn notes(layout: &Layout) -> Vec<Note> {
    let mut pile = NoteStack { layout, notes: Vec::new(), used: BTreeMap::new() };
    // 帯と箱の言葉は、その中に書くので積まない。
    let states = layout.spans.iter().filter(|it| !matches!(it.shape, Shape::Band | Shape::Box));
    // 様子の言葉は、棒にもっとも近いところに書く。
    // 低い段では、起きたことを書いてから、そのあとの様子を書く。
    let (nodes, others): (Vec<&Span>, Vec<&Span>) = states.partition(|it| pile.is_node(it.lane));
    for span in others {
        pile.add_state(span);
    }
    for placed_arrow in &layout.placed_arrows {
        pile.add_verdict(placed_arrow);
        let place = Place { lane: placed_arrow.from, step: placed_arrow.step, side: Side::Above };
        pile.put(place, 0, Anchor::Middle, TextKind::Mark(None), layout.late_words(placed_arrow));
    }
    // 同じところに印が続けば、2 つ目からは段の下に書く。
    let is_together =
        |one: &PlacedMark, next: &PlacedMark| one.lane == next.lane && one.step == next.step;
    for together in layout.placed_marks.chunk_by(is_together) {
        pile.add_point(&together[0], Side::Above);
        for placed_mark in &together[1..] {
            pile.add_point(placed_mark, Side::Below);
        }
    }
    for span in nodes {
        pile.add_state(span);
    }
    for together in layout.faults.chunk_by(is_together) {
        pile.add_faults(together);
    }
    pile.notes
}

/// 積んでいる途中の言葉。
struct NoteStack<'a> {
    layout: &'a Layout,
    notes: Vec<Note>,
    used: BTreeMap<Place, Used>,
}

/// 1 つのところで、もう使った分。
#[derive(Default)]
struct Used {
    /// 段の外で、もう言葉を置いた行
    rows: BTreeSet<usize>,
    /// 低い段の棒の中で、右へ伸びた幅
    width: usize,
}

impl NoteStack<'_> {
    /// 低い段([`LaneKind::Node`])か。低い段の言葉は、棒の中に書く。
    fn is_node(&self, lane: usize) -> bool {
        self.layout.lanes[lane].kind == LaneKind::Node
    }

    /// 段から見て、`row` 行目からあとの、まだ空いている行に置く。空の言葉は置かない。
    fn put(
        &mut self,
        place: Place,
        mut row: usize,
        anchor: Anchor,
        text_kind: TextKind,
        words: String,
    ) {
        if words.is_empty() {
            return;
        }
        // 縦の線が通るところでは、線の右へずらす。
        let crossed = is_crossed(self.layout, place.lane, place.step, place.side);
        let anchor = match anchor {
            Anchor::Middle if crossed => Anchor::From(BESIDE),
            Anchor::From(beside) if crossed => Anchor::From(beside.max(BESIDE)),
            anchor => anchor,
        };
        let taken = &mut self.used.entry(place).or_default().rows;
        while taken.contains(&row) {
            row += 1;
        }
        taken.insert(row);
        self.notes.push(Note { place, row, anchor, text_kind, words });
    }

    /// 低い段では、棒の中に左から並べる。空の言葉は置かない。
    fn put_inside(&mut self, lane: usize, step: usize, text_kind: TextKind, words: String) {
        if words.is_empty() {
            return;
        }
        // 何かが届く列には、判定の丸がある。最初の言葉は、その少し右から書く。
        let has_round = self.layout.arriving(step).any(|placed_arrow| placed_arrow.to == lane);
        let has_bolt = self.layout.faults.iter().any(|it| (it.lane, it.step) == (lane, step));
        let first = if has_round || has_bolt { ROUND + 5 } else { PADDING };
        let place = Place { lane, step, side: Side::Inside };
        let used = self.used.entry(place).or_default();
        let beside = first.max(used.width);
        used.width = beside + measure(&words) + PADDING;
        self.notes.push(Note { place, row: 0, anchor: Anchor::From(beside), text_kind, words });
    }

    /// 様子の言葉。棒の左端より、わずかに内側から書く。
    fn add_state(&mut self, span: &Span) {
        if self.is_node(span.lane) {
            return self.put_inside(span.lane, span.from, TextKind::State, span.label.clone());
        }
        let place = Place { lane: span.lane, step: span.from, side: Side::Above };
        self.put(place, 0, Anchor::From(2), TextKind::State, span.label.clone());
    }

    /// 届いたものの判定。届かないものは、送った段のそばに書く。
    fn add_verdict(&mut self, placed_arrow: &PlacedArrow) {
        let text_kind = TextKind::Verdict(placed_arrow.verdict);
        let step = placed_arrow.step;
        if self.is_node(placed_arrow.to) {
            return self.put_inside(placed_arrow.to, step, text_kind, placed_arrow.label.clone());
        }
        let is_lost = self.layout.is_lost(placed_arrow);
        // 値の箱では矢印が入ってくる側に、ほかの段では下に書く。
        let place = if is_lost {
            Place { lane: placed_arrow.from, step, side: leaves(placed_arrow) }
        } else if self.layout.lanes[placed_arrow.to].kind == LaneKind::Store {
            Place { lane: placed_arrow.to, step, side: leaves(placed_arrow).other() }
        } else {
            Place { lane: placed_arrow.to, step, side: Side::Below }
        };
        // 途中で消える矢印のために、1 行を空けておく。
        let min_row = if is_lost { 1 } else { 0 };
        self.put(
            place,
            min_row,
            Anchor::From(BESIDE),
            text_kind,
            signed(placed_arrow.verdict, &placed_arrow.label),
        );
    }

    /// 同じところで起きた故障の言葉。枠で囲むので、いちばん外側に置く。
    fn add_faults(&mut self, faults: &[PlacedMark]) {
        let PlacedMark { lane, step, .. } = faults[0];
        // 箱の下には、失われた値を指す矢印が来る。
        let is_box = self.layout.lanes[lane].kind == LaneKind::Store;
        let is_above = is_box && !is_crossed(self.layout, lane, step, Side::Above);
        let side = if is_above { Side::Above } else { Side::Below };
        let place = Place { lane, step, side };
        let row = self.used.get(&place).and_then(|it| it.rows.last()).map_or(0, |last| last + 1);
        let beside = if is_crossed(self.layout, lane, step, side) { PLATE * 2 } else { 0 };
        let words = Vec::from_iter(faults.iter().map(|it| it.label.as_str())).join("、");
        self.put(place, row, Anchor::From(beside), TextKind::Fault, words);
    }

    /// 印の言葉。
    fn add_point(&mut self, placed_mark: &PlacedMark, side: Side) {
        let PlacedMark { lane, step, .. } = *placed_mark;
        let text_kind = TextKind::Mark(placed_mark.verdict);
        let label = judged(placed_mark);
        if self.is_node(lane) {
            return self.put_inside(lane, step, text_kind, label);
        }
        self.put(Place { lane, step, side }, 0, Anchor::Middle, text_kind, label);
    }
}
