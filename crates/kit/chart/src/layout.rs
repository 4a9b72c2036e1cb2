//! 図の組み立て。どのレーンの、どの列からどの列まで、何を描くかを決める。
//!
//! 文字の図も、横の図も、縦の図も、この [`Layout`] から描く。列 0 は始まる前、列 n は手 n。
//! ここは変化を区間に束ねるだけで、座標も、データの意味も知らない。

use std::collections::BTreeMap;

use crate::model::{Bar, Impact, Lane, LaneKind, State, Stop, Timeline, TimelineStep, Verdict};

/// 区間の描き方。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Shape {
    /// 注意の帯
    Band,
    /// 枠線だけの棒。塗った棒の下にも敷く
    Hollow,
    /// 塗った棒
    Solid,
    /// 値の箱
    Box,
    /// 止まっている
    Paused,
    /// 落ちている
    Dead,
}

/// 1 つのレーンの、ある列からある列の手前までの区間。
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    /// [`Layout::lanes`] の中の位置
    pub lane: usize,
    /// 帯、棒、箱などの、どの形で描くか
    pub shape: Shape,
    /// 始まりの列
    pub from: usize,
    /// 終わりの列。右端まで続くものは、最後の列の次
    pub to: usize,
    /// [`Lane::TONES`] までの色の番号。色がなければ `None`
    pub tone: Option<u8>,
    /// 添える言葉
    pub label: String,
    /// 箱の値の下に添える言葉
    pub note: String,
}

/// 1 つの列に置く印。
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedMark {
    /// [`Layout::lanes`] の中の位置
    pub lane: usize,
    /// 置く列。手の番号と同じ
    pub step: usize,
    /// 添える言葉
    pub label: String,
    /// よいか悪いか
    pub verdict: Option<Verdict>,
}

/// レーンからレーンへ渡ったもの。
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedArrow {
    /// 送ったレーンの番号
    pub from: usize,
    /// 届いたレーンの番号
    pub to: usize,
    /// 送った列
    pub sent: usize,
    /// 届いた列
    pub step: usize,
    /// 届いてどうなったか
    pub verdict: Verdict,
    /// 添える言葉
    pub label: String,
    /// 同じレーンから先に送り、まだ途中にあるものを残す手の数。その分だけ線をずらす
    pub level: usize,
}

/// 害か保護の印。
#[derive(Clone, Debug, PartialEq)]
pub struct Badge {
    /// [`Layout::lanes`] の中の位置
    pub lane: usize,
    /// 置く列。手の番号と同じ
    pub step: usize,
    /// 害か保護か
    pub impact: Impact,
    /// 添える言葉
    pub label: String,
    /// 失われた値の区間
    pub erased: Option<Span>,
}

/// 時系列を、レーンと列で位置を示した区間、印、矢印に直したもの。
#[derive(Clone, Debug)]
pub struct Layout {
    /// レーン。使われない帯は除く
    pub lanes: Vec<Lane>,
    /// 列 0 からの時刻
    pub times: Vec<u64>,
    /// 区間。下に敷くものが先
    pub spans: Vec<Span>,
    /// 印。手の順
    pub placed_marks: Vec<PlacedMark>,
    /// 故障の印。手の順
    pub faults: Vec<PlacedMark>,
    /// 渡ったもの。手の順
    pub placed_arrows: Vec<PlacedArrow>,
    /// 害と保護。手の順
    pub badges: Vec<Badge>,
}

impl Layout {
    /// 時系列から図を組み立てる。
    #[must_use]
    pub fn of(timeline: &Timeline) -> Layout {
        let mut layout = Layout {
            lanes: timeline.lanes.iter().filter(|lane| is_shown(timeline, lane)).cloned().collect(),
            times: timeline.steps.iter().map(|step| step.time).collect(),
            spans: Vec::new(),
            placed_marks: Vec::new(),
            faults: Vec::new(),
            placed_arrows: Vec::new(),
            badges: Vec::new(),
        };
        // 害の印が、失われた値の区間を探すので、区間を先に作る。
        for lane in 0..layout.lanes.len() {
            layout.add_spans(timeline, lane);
        }
        for (number, step) in timeline.steps.iter().enumerate() {
            layout.add_marks(timeline, number);
            layout.add_step(number, step);
        }
        // 棒の途中の言葉は、印より先に置いてある。
        // 手の順に並べ直しても、同じ手の中では先のままになる。
        layout.placed_marks.sort_by_key(|placed_mark| placed_mark.step);
        layout.assign_levels();
        layout
    }

    /// 右端の位置。最後の列の次。
    #[must_use]
    pub fn end(&self) -> usize {
        self.times.len()
    }

    /// その列で、前の列から時刻が進んだか。
    /// 列 0 は始まる前で比べる相手にならないので、列 1 までは進んだものとする。
    #[must_use]
    pub fn advances(&self, column: usize) -> bool {
        column <= 1 || self.times.get(column) != self.times.get(column - 1)
    }

    /// その列の害と保護。手の順に並んでいるので、先頭を二分探索で探す。
    pub(crate) fn badges_at(&self, column: usize) -> impl Iterator<Item = &Badge> {
        let first = self.badges.partition_point(|badge| badge.step < column);
        self.badges[first..].iter().take_while(move |badge| badge.step == column)
    }

    /// その列で害が起きたか。
    pub(crate) fn is_harmful(&self, column: usize) -> bool {
        self.badges_at(column).any(|badge| badge.impact == Impact::Harm)
    }

    /// 受理されて害を起こしたか、拒否されて害にならなかったか。どちらでもなければ `None`。
    pub(crate) fn impact(&self, placed_arrow: &PlacedArrow) -> Option<Impact> {
        let impact = match placed_arrow.verdict {
            Verdict::Yes => Impact::Harm,
            Verdict::No => Impact::Protection,
            Verdict::Lost | Verdict::Pending => return None,
        };
        let is_caused = |badge: &Badge| badge.lane == placed_arrow.to && badge.impact == impact;
        if self.badges_at(placed_arrow.step).any(is_caused) { Some(impact) } else { None }
    }

    /// その列に届くもの。
    pub(crate) fn arriving(&self, column: usize) -> impl Iterator<Item = &PlacedArrow> {
        let first = self.placed_arrows.partition_point(|placed_arrow| placed_arrow.step < column);
        self.placed_arrows[first..]
            .iter()
            .take_while(move |placed_arrow| placed_arrow.step == column)
    }

    /// 宛先の手前で終わるか。並ぶノードに届かないものは、届くはずだったところに丸を描く。
    pub(crate) fn is_lost(&self, placed_arrow: &PlacedArrow) -> bool {
        !placed_arrow.verdict.has_arrived() && self.lanes[placed_arrow.to].kind != LaneKind::Node
    }

    /// 遅れて届いて拒否されたものに、届いた列で添える言葉。ほかの矢印では空。
    /// 拒否されたものは宛先に何も残さないので、何が届いたのかを、送った手の言葉で繰り返す。
    pub(crate) fn late_words(&self, placed_arrow: &PlacedArrow) -> String {
        if placed_arrow.verdict != Verdict::No || placed_arrow.sent == placed_arrow.step {
            return String::new();
        }
        let is_sending = |placed_mark: &&PlacedMark| {
            (placed_mark.lane, placed_mark.step) == (placed_arrow.from, placed_arrow.sent)
        };
        let Some(PlacedMark { label, .. }) = self.placed_marks.iter().find(is_sending) else {
            return String::new();
        };
        match label.chars().last() {
            None => String::new(),
            Some(last) if last.is_ascii() => format!("{label} が到着"),
            Some(_) => format!("{label}が到着"),
        }
    }

    /// 名前の指すレーンの番号。
    pub(crate) fn lane(&self, name: &str) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.name == name)
    }

    /// `state` の棒の色。借りるレーンがなければ、`lane` の色である。
    fn tone(&self, lane: usize, state: &State) -> Option<u8> {
        let by = state.by.as_ref().and_then(|name| self.lane(name)).unwrap_or(lane);
        self.lanes[by].tone
    }

    /// レーン `lane` の様子の変化を、区間に束ねる。棒、その中の塗り、停止は、別々に始まって終わる。
    fn add_spans(&mut self, timeline: &Timeline, lane: usize) {
        let Lane { name, kind, .. } = self.lanes[lane].clone();
        let end = self.end();
        let mut bars = SpanBuilder::new(lane, end);
        let mut fills = SpanBuilder::new(lane, end);
        let mut stops = SpanBuilder::new(lane, end);
        for (at, step) in timeline.steps.iter().enumerate() {
            let Some(state) = step.changes.get(&name) else { continue };
            let tone = self.tone(lane, state);
            let (outer, fill) = shapes(kind, state.bar);
            bars.turn(at, outer, tone, &state.label, state.continues);
            fills.turn(at, fill, tone, "", state.continues);
            let stop = state.stop.map(|stop| match stop {
                Stop::Paused => Shape::Paused,
                Stop::Dead => Shape::Dead,
            });
            // 停止は、棒が変わっても、理由が同じなら続く。
            stops.turn(at, stop, None, "", true);
            // 添える言葉は、箱ではその中に書き、棒では印として置く。
            if let (LaneKind::Store, Some(span)) = (kind, bars.spans.last_mut()) {
                span.note.clone_from(&state.note);
            } else if !state.note.is_empty() {
                self.placed_marks.push(PlacedMark {
                    lane,
                    step: at,
                    label: state.note.clone(),
                    verdict: None,
                });
            }
        }
        // あとの区間ほど上に重なるので、棒、塗り、停止の順に足す。
        for builder in [bars, fills, stops] {
            self.spans.extend(builder.spans);
        }
    }

    /// 手 `number` の印と故障を足す。ないレーンを指すものは、描かない。
    fn add_marks(&mut self, timeline: &Timeline, number: usize) {
        for mark in &timeline.steps[number].marks {
            let Some(lane) = self.lane(&mark.lane) else { continue };
            let placed_mark =
                PlacedMark { lane, step: number, label: mark.label.clone(), verdict: mark.verdict };
            if mark.is_fault {
                self.faults
                    .push(PlacedMark { label: timeline.fault_words(number, mark), ..placed_mark });
            } else {
                self.placed_marks.push(placed_mark);
            }
        }
    }

    /// 手 `number` の矢印、害と保護を足す。ないレーンを指すものは、描かない。
    fn add_step(&mut self, number: usize, step: &TimelineStep) {
        for arrow in &step.arrows {
            let Some(from) = self.lane(&arrow.from) else { continue };
            let Some(to) = self.lane(&arrow.to) else { continue };
            self.placed_arrows.push(PlacedArrow {
                from,
                to,
                sent: arrow.sent,
                step: number,
                verdict: arrow.verdict,
                label: arrow.label.clone(),
                // すべての矢印がそろってから、`assign_levels` が決める。
                level: 0,
            });
        }
        for effect in &step.effects {
            let Some(lane) = self.lane(&effect.lane) else { continue };
            let erased = effect.erases.and_then(|written| self.value_span(lane, written)).cloned();
            let label = effect.label.clone();
            self.badges.push(Badge { lane, step: number, impact: effect.impact, label, erased });
        }
    }

    /// 列 `column` で、レーンの値を示している区間。
    fn value_span(&self, lane: usize, column: usize) -> Option<&Span> {
        let mut own = self.spans.iter().filter(|span| span.lane == lane);
        own.find(|span| !span.label.is_empty() && (span.from..span.to).contains(&column))
    }

    /// 途中にある間が重なるものを、ずらす。
    fn assign_levels(&mut self) {
        // 送ったレーンと手ごとの、いちばん遅く届いた手。
        let mut last_arrivals: BTreeMap<(usize, usize), usize> = BTreeMap::new();
        for placed_arrow in &self.placed_arrows {
            let landed = last_arrivals.entry((placed_arrow.from, placed_arrow.sent)).or_default();
            *landed = placed_arrow.step.max(*landed);
        }
        for placed_arrow in &mut self.placed_arrows {
            // 同じレーンから先に送った手のうち、まだ届いていないものがある手を数える。
            let earlier =
                last_arrivals.range((placed_arrow.from, 0)..(placed_arrow.from, placed_arrow.sent));
            placed_arrow.level = earlier.filter(|(_, landed)| placed_arrow.sent < **landed).count();
        }
    }
}

/// 図に出すレーンか。一度も敷かれない帯は出さない。
fn is_shown(timeline: &Timeline, lane: &Lane) -> bool {
    let mut states = timeline.steps.iter().filter_map(|step| step.changes.get(&lane.name));
    lane.kind != LaneKind::Band || states.any(|state| state.bar.is_some())
}

/// `kind` のレーンの棒 `bar` の、外側の形と、その中の塗り。
fn shapes(kind: LaneKind, bar: Option<Bar>) -> (Option<Shape>, Option<Shape>) {
    match (kind, bar) {
        (LaneKind::Band, bar) => (bar.map(|_| Shape::Band), None),
        (LaneKind::Store, _) => (Some(Shape::Box), None),
        (_, None) => (None, None),
        (_, Some(Bar::Hollow)) => (Some(Shape::Hollow), None),
        // 枠線を下に敷くので、塗りが途中で終わっても、棒は 1 本のまま続く。
        (LaneKind::Actor, Some(Bar::Solid)) => (Some(Shape::Hollow), Some(Shape::Solid)),
        (LaneKind::Service | LaneKind::Node, Some(Bar::Solid)) => (Some(Shape::Solid), None),
    }
}

/// 1 つのレーンに並べていく区間。
/// 最後の区間は右端 `end` まで伸ばしておき、様子が変わったところで閉じる。
struct SpanBuilder {
    lane: usize,
    end: usize,
    spans: Vec<Span>,
}

impl SpanBuilder {
    fn new(lane: usize, end: usize) -> SpanBuilder {
        SpanBuilder { lane, end, spans: Vec::new() }
    }

    /// 列 `at` から描き方が `shape` になる。続きで、描き方も色も同じなら、区間は続く。
    /// `shape` が `None` なら、前の区間を閉じるだけである。
    fn turn(
        &mut self,
        at: usize,
        shape: Option<Shape>,
        tone: Option<u8>,
        label: &str,
        continues: bool,
    ) {
        let end = self.end;
        // 右端まで伸びている区間は、まだ閉じていない。
        if let Some(last) = self.spans.last_mut()
            && last.to == end
        {
            if continues && shape == Some(last.shape) && tone == last.tone {
                return;
            }
            last.to = at;
        }
        if let Some(shape) = shape {
            let label = label.to_owned();
            let note = String::new();
            self.spans.push(Span { lane: self.lane, shape, from: at, to: end, tone, label, note });
        }
    }
}
