//! 縦の図。時間は上から下へ進み、レーンは左から右へ並ぶ。
//! 狭い欄のための図で、横の図と同じ [`Layout`] から描く。
//!
//! 言葉を集め(`words.rs`)、それを折って収める列の幅(`columns.rs`)と行の高さ(`rows.rs`)を
//! 決めてから、このファイルで描く。列をまたぐ言葉の場所は、`faults.rs` と `badges.rs` が決める。
//! 長さの単位は、どれも SVG の座標である。
//!
//! 1 つの手([`Layout`] でいう列)が 1 つの行に、1 つのレーンが 1 つの列になる。

mod badges;
mod columns;
mod faults;
mod rows;
mod words;

use self::badges::Strip;
use self::columns::{
    AFTER, AFTER_TIME, BEFORE, BESIDE, BESIDE_NODE, Columns, HALF, NODE, NUMBER, Place, WIDTH,
};
use self::faults::{PLATE_PADDING, Plate};
use self::rows::{BAND, LID, LINE, Row, band_name, fault_drop, is_crossed, lifted, lowered};
use self::words::TextKind;
use crate::layout::{Badge, Layout, PlacedArrow, PlacedMark, Shape, Span};
use crate::model::{Impact, LaneKind, Timeline, Verdict};
use crate::svg::{
    Align, Canvas, DOT, Direction, HEAD_LENGTH, Layer, NOTCH, ORDER, SHAFT_GAP, bolt, circle,
    cursor, escape, inked, measure, path, rect, strike, stripes, text, tinted, tone, verdict_class,
};

/// レーンの名前を書く上の余白。
const HEADER: usize = 26;
/// 上の余白の中の、名前の並ぶ線。
const NAMES: usize = 14;
/// 文字の真ん中から、文字の並ぶ線まで。
const BASELINE: usize = 4;
/// 途中にあるものを、棒や箱の縁からどれだけ左に描くか。
const FLIGHT: usize = 3;
/// 同時に途中にあるものの、線と線の間。
const STACK: usize = 4;
/// 届いたものの矢の先と、棒や箱の縁の間。
const TIP_GAP: usize = 2;
/// 行の上の端と、値を失わせた害の印の間。
const LOSS_GAP: usize = 3;
/// 同じ時刻を示すかぎの線の、横の長さ。
const HOOK: usize = 4;
/// 時刻の文字の真ん中から、その下に引くかぎの線までの高さ。
const BELOW_TIME: usize = 9;
/// 矢印の線から、その上に書く文字の並ぶ線までの高さ。
const ABOVE_ARROW: usize = 6;

impl Timeline {
    /// 時間が上から下へ進む図。色と線は、ページのスタイルシートがクラスで決める。
    #[must_use]
    pub fn vertical(&self) -> String {
        Vertical::new(self, &Layout::of(self)).draw()
    }

    /// `other` の隣に置く縦の図。互いの隣に描けば、同じ番号の手が同じ高さに並ぶ。
    #[must_use]
    pub fn vertical_beside(&self, other: &Timeline) -> String {
        let layout = Layout::of(self);
        let mut own = Vertical::new(self, &layout);
        rows::align(&mut own.rows, &Vertical::new(other, &Layout::of(other)).rows);
        own.draw()
    }

    /// 縦の図に重ねる、レーンの名前の HTML。図をスクロールする間、スタイルシートが画面の上に残す。
    ///
    /// SVG の中の要素は `position: sticky` にできない。名前は図にもあるので、文字としては持たない。
    #[must_use]
    pub fn vertical_names(&self) -> String {
        let layout = Layout::of(self);
        let figure = Vertical::new(self, &layout);
        let mut names = String::new();
        for (index, lane) in layout.lanes.iter().enumerate() {
            let before = match lane.kind {
                LaneKind::Band => continue,
                LaneKind::Store => inked(lane.brief()) / 2,
                LaneKind::Actor | LaneKind::Service | LaneKind::Node => HALF,
            };
            let x = figure.x(index).saturating_sub(before);
            let name = escape(lane.brief()).replace('"', "&quot;");
            names += &format!("<b style=\"--x:{x}\" data-name=\"{name}\"></b>");
        }
        let style = format!("--x:{};--width:{}", figure.time_x(), figure.width());
        format!("<div class=\"tl-pinned\" style=\"{style}\" aria-hidden=\"true\">{names}</div>")
    }
}

/// 位置の決まった、描いている途中の図。
struct Vertical<'a> {
    timeline: &'a Timeline,
    layout: &'a Layout,
    columns: Columns,
    /// 手 0 からの行と、終わりの行
    rows: Vec<Row>,
    canvas: Canvas,
}

impl<'a> Vertical<'a> {
    fn new(timeline: &'a Timeline, layout: &'a Layout) -> Vertical<'a> {
        let cells = words::cells(layout);
        let columns = Columns::fit(layout, &cells, timeline.unit.word());
        let rows = rows::rows(layout, &cells, &columns, HEADER);
        Vertical { timeline, layout, columns, rows, canvas: Canvas::default() }
    }

    /// 図の全体を描く。同じ層の同じ手の中では、あとに描いたものが上に重なる。
    fn draw(mut self) -> String {
        let layout = self.layout;
        let end = layout.end();
        self.draw_names();
        // 手 0 は始まる前なので、番号も時刻も書かない。
        for step in 1..end {
            self.draw_step(step);
        }

        for span in &layout.spans {
            self.draw_span(span);
        }
        for placed_arrow in &layout.placed_arrows {
            self.draw_flight(placed_arrow);
        }
        // 同じ行に 2 つ届いても、矢の先が線に隠れないように、線のすべてのあとに描く。
        for placed_arrow in &layout.placed_arrows {
            self.draw_arrow_end(placed_arrow);
        }
        for placed_mark in &layout.placed_marks {
            self.draw_point(placed_mark);
        }

        for step in 0..end {
            for lane in 0..layout.lanes.len() {
                self.draw_cell(step, lane);
                self.draw_fault(step, lane);
            }
            self.draw_badges(step);
        }
        self.finish()
    }

    /// 大きさと、今の手を示すカーソルを決めて、SVG にする。
    fn finish(self) -> String {
        let end = self.layout.end();
        // 線を印の高さに置くと、今の手の言葉に重なる。今の行と次の行の境に置く。
        let stops: Vec<usize> = self.rows[1..=end].iter().map(|row| row.top).collect();
        let width = self.width();
        // 下の縁に 2 を空ける。
        let size = (width, self.y(end) + 2);
        let cursor = cursor(&format!("M0 0H{width}"), 0, size);
        self.canvas.finish(self.timeline, "tl-down", size, &stops, &cursor)
    }

    /// 図の幅。列に分けきれなかった端数は右の余白にし、さらに右の縁に 1 を空ける。
    fn width(&self) -> usize {
        self.columns.right().max(WIDTH) + 1
    }

    /// レーン `lane` の描き方。
    fn kind(&self, lane: usize) -> LaneKind {
        self.layout.lanes[lane].kind
    }

    /// 棒の真ん中。箱では箱の真ん中。
    fn x(&self, lane: usize) -> usize {
        let Place { left, width, .. } = self.columns.places[lane];
        if self.kind(lane) == LaneKind::Store { left + width / 2 } else { left + BEFORE }
    }

    /// 印と矢印の縦の位置。
    fn y(&self, step: usize) -> usize {
        self.rows[step].y
    }

    /// 時刻の右の端。
    fn time_x(&self) -> usize {
        self.columns.left - AFTER_TIME
    }

    /// 見出しと、レーンの名前と線。
    fn draw_names(&mut self) {
        let y = NAMES;
        let bottom = self.y(self.layout.end());
        let mut names = text("tl-head-name tl-dim", 0, y, ORDER);
        // 単位は、番号の見出しの隣に収まらなければ次の行に書く。
        // 手 0 には番号も時刻もないので、そこは空いている。
        let unit = self.timeline.unit.word();
        let unit_drop = if measure(ORDER) + measure(unit) < self.time_x() { 0 } else { LINE + 2 };
        names += &text("tl-name tl-dim", self.time_x(), y + unit_drop, unit);

        // 箱の名前は真ん中にそろえ、棒の名前は棒の左の縁から書く。帯の名前は `draw_band` が書く。
        for lane in 0..self.layout.lanes.len() {
            let x = self.x(lane);
            let name = self.layout.lanes[lane].brief();
            match self.kind(lane) {
                LaneKind::Band => {}
                LaneKind::Store => names += &text("tl-value tl-strong", x, y, name),
                LaneKind::Actor | LaneKind::Service | LaneKind::Node => {
                    names += &text("tl-head-name", x - HALF, y, name);
                    self.canvas.under(&path("tl-lane", &format!("M{x} {HEADER}V{bottom}")));
                }
            }
        }
        self.canvas.name(&names);
    }

    /// 手の番号と、進んだ時刻。害の起きた手では、行に色を敷く。
    fn draw_step(&mut self, step: usize) {
        let Row { top, y, .. } = self.rows[step];
        let mut harm = None;
        if self.layout.is_harmful(step) {
            harm = Some(Impact::Harm);
            let height = self.rows[step + 1].top - top;
            let tint = rect("tl-alarm", 0, top, self.columns.right(), height);
            self.canvas.alarm(step, &tint, (NUMBER, y));
        }

        let class = format!("tl-clock{}", tinted(harm));
        let mut drawn = text(&class, NUMBER, y + BASELINE, &step.to_string());
        // 時刻は進んだ手にだけ書き、同じ時刻の手は、かぎの線で前の手とつなぐ。
        let is_timed = self.timeline.is_timed();
        if is_timed && self.layout.advances(step) {
            let time = self.layout.times[step].to_string();
            drawn += &text("tl-name tl-when", self.time_x(), y + BASELINE, &time);
            self.draw_rule(step);
        } else if is_timed {
            self.draw_same_time_hook(step);
        }
        self.canvas.put(Layer::Words, step, &format!("<g class=\"tl-step\">{drawn}</g>"));
    }

    /// 前の手と同じ時刻であることを示す、時刻から伸びるかぎの線。
    fn draw_same_time_hook(&mut self, step: usize) {
        // 前の行に時刻が書いてあれば、その下から引く。
        let clear = if self.layout.advances(step - 1) { BELOW_TIME } else { 0 };
        let top = self.y(step - 1) + clear;
        let line = format!("M{} {top}V{}h{HOOK}", self.time_x() - HOOK, self.y(step));
        self.canvas.put(Layer::Words, step, &path("tl-instant", &line));
    }

    /// 時刻が進むところの横の線。
    fn draw_rule(&mut self, step: usize) {
        // 手 0 は始まる前なので、手 1 との間には線を引かない。
        if step > 1 {
            let line = format!("M0 {}H{}", self.rows[step].top, self.columns.right());
            self.canvas.under(&path("tl-rule", &line));
        }
    }

    /// 害と保護の印。値を失わせた害は、残った値ではなく、失われた値の側に置く。
    fn draw_badges(&mut self, step: usize) {
        let Row { top, foot, losses, strips, .. } = &self.rows[step];
        for (mut y, strips) in [(top + LOSS_GAP, losses.clone()), (*foot, strips.clone())] {
            for strip in &strips {
                let Strip { badges, lines, left, width } = strip;
                for badge in badges {
                    self.strike_out(badge);
                    self.point_at_lost(badge, y);
                }
                self.canvas.badge(&badges[0], lines, (*left, y), *width);
                y += strip.height();
            }
        }
    }

    /// 上の縁が `top` の印から、箱の中の失われた値へ上る矢印。間にほかの言葉があれば、引かない。
    fn point_at_lost(&mut self, badge: &Badge, top: usize) {
        let Some(Span { lane, from, shape: Shape::Box, .. }) = badge.erased else { return };
        let mut between = self.rows.iter().take(badge.step).skip(from + 1);
        let is_blocked =
            |row: &Row| !row.lines[lane].is_empty() || !row.faults[lane].lines.is_empty();
        let (x, baseline) = self.origin(from, lane);
        let tip = baseline + self.rows[from].lines[lane].len() * LINE - HEAD_LENGTH;
        if top < tip + HEAD_LENGTH + TIP_GAP || between.any(is_blocked) {
            return;
        }
        let line = path("tl-cause", &format!("M{x} {top}V{}", tip + SHAFT_GAP));
        let head = Direction::Up.arrowhead("tl-cause-head", (x, tip));
        self.canvas.effect(Layer::Flights, badge, &(line + &head));
    }

    /// 失われた値に取り消し線を引き、枠線で囲む。
    fn strike_out(&mut self, badge: &Badge) {
        let Some(span) = &badge.erased else { return };
        let lane = span.lane;

        // 値を書いた手の言葉のうち、レーンの様子を述べる行だけに線を引く。
        let (x, baseline) = self.origin(span.from, lane);
        let align = if span.shape == Shape::Box { Align::Centre } else { Align::Left };
        let lines = self.rows[span.from].lines[lane].iter().enumerate();
        for (index, line) in lines.filter(|(_, line)| line.text_kind == TextKind::State) {
            let drawn = strike((x, baseline + index * LINE), align, &line.words);
            self.canvas.effect(Layer::Words, badge, &drawn);
        }

        // 区間がまだ続いていても、囲むのは値が失われた手までである。
        let until = span.to.min(badge.step);
        let Place { left, width, .. } = self.columns.places[lane];
        let top = self.y(span.from);
        let height = self.y(until) - top;
        let half = if self.kind(lane) == LaneKind::Node { NODE } else { HALF };
        let frame = match span.shape {
            Shape::Box => rect("tl-erased", left, top - LID, width, height),
            _ => rect("tl-erased", self.x(lane) - half, top, half * 2, height),
        };
        self.canvas.effect(Layer::Overlay, badge, &frame);
    }

    /// 帯、棒、箱。
    fn draw_span(&mut self, span: &Span) {
        let x = self.x(span.lane);
        let y = self.y(span.from);
        let end = self.y(span.to);
        let height = end - y;
        let tone = tone(span.tone);
        let Place { left, width, .. } = self.columns.places[span.lane];
        let is_node = self.kind(span.lane) == LaneKind::Node;
        let bar = |class: &str, half: usize| {
            rect(&format!("{class}{tone}"), x - half, y, half * 2, height)
        };
        let line = format!("M{x} {y}V{end}");
        let drawn = match span.shape {
            Shape::Band => return self.draw_band(span),
            Shape::Hollow => bar("tl-believes", HALF),
            Shape::Solid if is_node => bar("tl-node", NODE),
            Shape::Solid => bar("tl-holds", HALF),
            Shape::Box => {
                // 箱は印より上から始まるので、次の箱があれば、その手前で終える。
                let bottom = if span.to == self.layout.end() { end } else { end - LID };
                rect("tl-stored", left, y - LID, width, bottom + LID - y)
            }
            Shape::Paused => stripes(self.layout.lanes[span.lane].tone, &line),
            Shape::Dead => path("tl-dead", &line),
        };
        // 停止の縞は棒の上に重ねるので、棒とは別の層に置く。
        let layer = if span.shape == Shape::Paused { Layer::Overlay } else { Layer::Ground };
        self.canvas.put(layer, span.from, &drawn);
    }

    /// 帯。手を打つものの列すべてに、棒と同じく、印から印まで敷く。
    /// 名前は、始まる手の言葉の下に書く。
    fn draw_band(&mut self, span: &Span) {
        // 手を打つものがなければ、敷くところもない。
        let actors =
            (0..self.layout.lanes.len()).filter(|lane| self.kind(*lane) == LaneKind::Actor);
        let places: Vec<Place> = actors.map(|lane| self.columns.places[lane]).collect();
        let (Some(first), Some(last)) = (places.first(), places.last()) else { return };
        let top = self.y(span.from);
        let bottom = self.y(span.to);
        let x = first.left;
        let width = last.right() - x;
        // 上と下の縁には、言葉と矢印が載る。線を引くのは、左右だけにする。
        let sides = format!("M{x} {top}V{bottom}M{} {top}V{bottom}", last.right());
        let drawn = rect("tl-band", x, top, width, bottom - top) + &path("tl-band-side", &sides);
        self.canvas.put(Layer::Ground, span.from, &drawn);

        // 名前は、最後の行が行の下の端にそろうように書く。
        let lines = band_name(self.layout, &self.columns.places, span);
        let x = first.left + BEFORE + BESIDE;
        let below = self.rows[span.from].foot - BAND;
        for (index, line) in lines.iter().enumerate() {
            let y = below - (lines.len() - 1 - index) * LINE;
            self.canvas.put(Layer::Words, span.from, &text("tl-band-name", x, y, line));
        }
    }

    /// 送った行のレーンから、届いた行のレーンへ。途中にある間は、送ったレーンのすぐ左を下る。
    fn draw_flight(&mut self, placed_arrow: &PlacedArrow) {
        let goes_right = placed_arrow.from < placed_arrow.to;
        let y = self.y(placed_arrow.step);
        let (left_edge, right_edge) = self.edges(placed_arrow.from);
        // 届いた行を横切る線は、送ったレーンの、宛先に近いほうの縁から引く。
        let mut start = if goes_right { right_edge } else { left_edge };

        // 遅れて届くものは、届いた行まで下る線を先に描き、その終わりから引く。
        if placed_arrow.sent != placed_arrow.step {
            let sent = self.y(placed_arrow.sent);
            // ノードの棒は太い。その縁に重ねない。
            let wider =
                if self.kind(placed_arrow.from) == LaneKind::Node { NODE - HALF } else { 0 };
            let aside = left_edge.saturating_sub(wider + FLIGHT + placed_arrow.level * STACK);
            let line = format!("M{left_edge} {sent}H{aside}V{y}");
            // 封筒は、送った行の下の端の近くに置く。
            let envelope = (aside.saturating_sub(FLIGHT), self.rows[placed_arrow.sent + 1].top - 4);
            self.canvas.transit(self.layout, placed_arrow, &line, envelope);
            start = aside;
        }

        // ノードへの線は判定の丸の中心まで、ほかの線は矢じりの途中まで引く。
        let reached = match self.kind(placed_arrow.to) {
            LaneKind::Node => self.x(placed_arrow.to),
            _ if goes_right => self.tip(placed_arrow) - SHAFT_GAP,
            _ => self.tip(placed_arrow) + SHAFT_GAP,
        };
        self.canvas.line(self.layout, placed_arrow, &format!("M{start} {y}H{reached}"));
    }

    /// 矢の先の横の位置。
    fn tip(&self, placed_arrow: &PlacedArrow) -> usize {
        let goes_right = placed_arrow.from < placed_arrow.to;
        let sender = self.columns.places[placed_arrow.from];
        let (left_edge, right_edge) = self.edges(placed_arrow.to);
        match placed_arrow.verdict {
            // 届かないものは、送ったレーンを離れたところで消える。
            Verdict::Lost | Verdict::Pending if goes_right => sender.right() - AFTER,
            Verdict::Lost | Verdict::Pending => sender.left.saturating_sub(BEFORE),
            // 届いたものは、棒や箱の縁の少し手前を指す。
            Verdict::Yes | Verdict::No if goes_right => left_edge - TIP_GAP,
            Verdict::Yes | Verdict::No => right_edge + TIP_GAP,
        }
    }

    /// 矢の先か、届いたものの判定の丸。
    fn draw_arrow_end(&mut self, placed_arrow: &PlacedArrow) {
        let heading =
            if placed_arrow.from < placed_arrow.to { Direction::Right } else { Direction::Left };
        let y = self.y(placed_arrow.step);
        match self.kind(placed_arrow.to) {
            LaneKind::Node => {
                self.canvas.round(self.layout, placed_arrow, heading, (self.x(placed_arrow.to), y))
            }
            _ => self.canvas.head(self.layout, placed_arrow, heading, (self.tip(placed_arrow), y)),
        }
    }

    /// 棒や箱の、左右の縁。
    fn edges(&self, lane: usize) -> (usize, usize) {
        let place = self.columns.places[lane];
        match self.kind(lane) {
            LaneKind::Store => (place.left, place.right()),
            _ => (self.x(lane) - HALF, self.x(lane) + HALF),
        }
    }

    /// 印。手を打つものでは丸、ほかでは棒や箱を横切る線になる。
    fn draw_point(&mut self, placed_mark: &PlacedMark) {
        let x = self.x(placed_mark.lane);
        let y = self.y(placed_mark.step);
        let tone = tone(self.layout.lanes[placed_mark.lane].tone);
        let mark = match self.kind(placed_mark.lane) {
            LaneKind::Band => String::new(),
            LaneKind::Actor => circle(&format!("tl-act{tone}"), x, y, DOT),
            LaneKind::Service | LaneKind::Node => {
                path("tl-note", &format!("M{} {y}h{NOTCH}", x - NOTCH / 2))
            }
            LaneKind::Store => {
                let Place { left, width, .. } = self.columns.places[placed_mark.lane];
                path("tl-note", &format!("M{left} {}h{width}", y - LID))
            }
        };
        self.canvas.put(Layer::Words, placed_mark.step, &mark);
    }

    /// 言葉の 1 行目を書く位置。
    ///
    /// 矢印の出る行では言葉を線の上に、ほかの行では印の横に書く。ノードの言葉は、そこから始まる棒の
    /// 中身なので、線の下に書く。
    fn origin(&self, step: usize, lane: usize) -> (usize, usize) {
        let Row { y, lines, .. } = &self.rows[step];
        let lines = &lines[lane];
        let kind = self.kind(lane);
        let baseline = match kind {
            LaneKind::Store => y + BASELINE + lowered(self.layout, lane, step),
            _ if !is_crossed(self.layout, step) => y + BASELINE,
            // 1 行の高さに、線から離す分の 2 を足して下げる。
            LaneKind::Node => y + LINE + 2,
            _ => {
                // 最後の行が、線のすぐ上に来るようにする。
                let lift = lifted(self.layout, &self.columns.places, lines, lane, step);
                y - ABOVE_ARROW - lift - lines.len().saturating_sub(1) * LINE
            }
        };
        let beside = match kind {
            LaneKind::Store => 0,
            LaneKind::Node => BESIDE_NODE,
            _ => BESIDE,
        };
        (self.x(lane) + beside, baseline)
    }

    /// 故障があれば、稲妻と、枠で囲んだ言葉。
    fn draw_fault(&mut self, step: usize, lane: usize) {
        let Row { y, lines, faults, .. } = &self.rows[step];
        let Plate { lines: words, is_left } = &faults[lane];
        let Some(width) = words.iter().map(|line| inked(line)).max() else { return };
        let (mut x, _) = self.origin(step, lane);
        if *is_left {
            x = self.columns.places[lane].left - width;
        }
        let (class, left, bolt) = match self.kind(lane) {
            LaneKind::Store => {
                ("tl-value", x - width / 2, bolt(self.columns.places[lane].left, y - LID))
            }
            _ => ("tl-word", x, bolt(self.x(lane), *y)),
        };
        let middle = y + fault_drop(self.layout, lines, lane, step);
        let height = words.len() * LINE + PLATE_PADDING * 2;
        let mut drawn =
            rect("tl-fault", left - PLATE_PADDING, middle - 11, width + PLATE_PADDING * 2, height);
        for (index, line) in words.iter().enumerate() {
            drawn +=
                &text(&format!("{class} tl-fault-word"), x, middle + BASELINE + index * LINE, line);
        }
        self.canvas.put(Layer::Words, step, &(drawn + &bolt));
    }

    /// 1 つの手の、1 つのレーンの言葉。
    fn draw_cell(&mut self, step: usize, lane: usize) {
        let (x, baseline) = self.origin(step, lane);
        let class = if self.kind(lane) == LaneKind::Store { "tl-value" } else { "tl-word" };
        let mut drawn = String::new();
        for (index, line) in self.rows[step].lines[lane].iter().enumerate() {
            let class = match line.verdict {
                Some(verdict) => format!("{class} tl-judged {}", verdict_class(verdict)),
                None => class.to_owned(),
            };
            drawn += &text(&class, x, baseline + index * LINE, &line.words);
        }
        self.canvas.put(Layer::Words, step, &drawn);
    }
}
