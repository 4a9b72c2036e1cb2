//! 横の図。時間は左から右へ進み、レーンは上から下へ並ぶ。
//! [`Layout`] を座標に移すだけで、何を描くかは決めない。
//!
//! 段のそばの言葉を先に並べ(`notes.rs`)、それが収まるように列の幅(`columns.rs`)と段の
//! 高さ(`rows.rs`)を決めてから、このファイルで描く。長さの単位は、どれも SVG の座標である。

mod columns;
mod geometry;
mod notes;
mod rows;

use columns::{NARROWEST, columns, indent};
use geometry::{BESIDE, BOX, GAP, LINE, Side, altitude, is_pierced, leaves, note_height, reach};
use notes::{Anchor, LETTER, Note, PLATE, Place, TextKind, notes};
use rows::{ABOVE_BADGE, Rows, stacked, under};

use crate::layout::{Badge, Layout, PlacedArrow, PlacedMark, Shape, Span};
use crate::model::{Impact, LaneKind, Timeline};
use crate::svg::{
    Align, BADGE, Canvas, DOT, Direction, HEAD_LENGTH, Layer, NOTCH, ORDER, SHAFT_GAP, badge_width,
    bolt, circle, cursor, inked, measure, path, rect, strike, stripes, text, tinted, tone,
};

/// 上の余白の中の、手の番号の並ぶ線。
const NUMBERS: usize = 16;
/// 上の余白の中の、時刻の並ぶ線。
const TIMES: usize = 34;
/// 文字の真ん中から、文字の並ぶ線まで。
const BASELINE: usize = 5;
/// 害の起きた列に敷く色の幅。
const ALARM: usize = 28;

impl Timeline {
    /// 時間が左から右へ進む図。色と線は、ページのスタイルシートがクラスで決める。
    #[must_use]
    pub fn horizontal(&self) -> String {
        Horizontal::new(self, &Layout::of(self)).draw()
    }

    /// 横の図の幅。単位は SVG の座標で、そのまま表示すれば CSS の px と同じ。
    #[must_use]
    pub fn horizontal_width(&self) -> usize {
        Horizontal::new(self, &Layout::of(self)).right()
    }
}

/// 位置の決まった、描いている途中の図。
struct Horizontal<'a> {
    timeline: &'a Timeline,
    layout: &'a Layout,
    notes: Vec<Note>,
    /// 列 0 から右端までの、横の位置
    xs: Vec<usize>,
    rows: Rows,
    canvas: Canvas,
}

impl<'a> Horizontal<'a> {
    fn new(timeline: &'a Timeline, layout: &'a Layout) -> Horizontal<'a> {
        let notes = notes(layout);
        let xs = columns(layout, &notes, timeline);
        let rows = Rows::new(layout, &notes);
        Horizontal { timeline, layout, notes, xs, rows, canvas: Canvas::default() }
    }

    /// すべてを描いて、SVG にする。同じ層の同じ手の中では、あとに描いたものが手前になる。
    fn draw(mut self) -> String {
        let layout = self.layout;
        let stops = self.xs[..layout.end()].to_vec();

        // 上と左の余白。
        self.header();
        self.names();

        // 段の上の図形。
        for span in &layout.spans {
            self.span_shape(span);
            self.span_words(span);
        }
        for placed_arrow in &layout.placed_arrows {
            self.placed_arrow(placed_arrow);
        }
        // 同じ列に 2 つ届いても、矢の先が線に隠れないように、線のすべてのあとに描く。
        for placed_arrow in &layout.placed_arrows {
            self.arrow_end(placed_arrow);
        }
        for placed_mark in &layout.placed_marks {
            self.placed_mark(placed_mark);
        }

        // 段のそばの言葉と、害と保護の印。
        for note in &self.notes {
            let mut drawn = if note.is_fault() { self.fault(note) } else { String::new() };
            drawn += &text(&note.class(), self.x(note), self.baseline(note), &note.words);
            self.canvas.put(Layer::Words, note.place.step, &drawn);
        }
        for (row, badge) in stacked(layout) {
            self.badge(badge, row);
        }
        self.finish(&stops)
    }

    /// 大きさと、今の手を示すカーソルを決めて、SVG にする。`stops` は、カーソルの止まる位置である。
    fn finish(self, stops: &[usize]) -> String {
        let height = self.rows.bottom + GAP;
        let size = (self.right(), height);
        // カーソルの線は手の番号の下から、幕は時刻の下から始める。
        let line = format!("M0 {}V{height}", NUMBERS + 6);
        let cursor = cursor(&line, TIMES + 8, size);
        self.canvas.finish(self.timeline, "tl-across", size, stops, &cursor)
    }

    /// 図の右端。図の幅でもある。
    fn right(&self) -> usize {
        self.xs[self.layout.end()]
    }

    fn kind(&self, lane: usize) -> LaneKind {
        self.layout.lanes[lane].kind
    }

    /// 手の番号と時刻。
    fn header(&mut self) {
        for (y, name) in [(NUMBERS, ORDER), (TIMES, self.timeline.unit.word())] {
            self.canvas.name(&text("tl-name tl-dim", self.xs[0] - GAP, y, name));
        }
        for column in 1..self.layout.end() {
            self.number(column);
            if !self.timeline.is_timed() {
                continue;
            }
            if self.layout.advances(column) {
                self.time(column);
            } else {
                self.instant(column);
            }
        }
    }

    /// 手の番号。害の起きた手では、列に色を敷く。
    fn number(&mut self, column: usize) {
        let x = self.xs[column];
        let baseline = NUMBERS;
        let is_harmful = self.layout.is_harmful(column);
        if is_harmful {
            let y = baseline - BASELINE;
            let tint = rect("tl-alarm", x - ALARM / 2, y, ALARM, self.rows.bottom - y);
            self.canvas.alarm(column, &tint, (x, y));
        }
        // 害の起きた手では、番号にも害の色をつける。
        let class = format!("tl-step{}", tinted(is_harmful.then_some(Impact::Harm)));
        self.canvas.put(Layer::Words, column, &text(&class, x, baseline, &column.to_string()));
    }

    /// 前の手と同じ時刻であることを示す、時刻から伸びるかぎの線。
    fn instant(&mut self, column: usize) {
        let time = measure(&self.layout.times[column].to_string());
        // 前の列に時刻が書いてあれば、その右から引く。
        let clear = if self.layout.advances(column - 1) { time / 2 + 4 } else { 0 };
        let from = self.xs[column - 1] + clear;
        let to = self.xs[column];
        // 時刻の文字の中ほどの高さを横に進み、この列で上へ折る。
        let line = format!("M{from} {}H{to}v-6", TIMES - 4);
        self.canvas.put(Layer::Words, column, &path("tl-instant", &line));
    }

    /// 進んだ時刻と、その手前の縦の線。
    fn time(&mut self, column: usize) {
        let baseline = TIMES;
        let bottom = self.rows.bottom;
        let time = self.layout.times[column].to_string();
        self.canvas.put(Layer::Words, column, &text("tl-time", self.xs[column], baseline, &time));
        // 手 0 は始まる前なので、手 1 との間には線を引かない。
        if column == 1 {
            return;
        }
        let x = self.xs[column].midpoint(self.xs[column - 1]);
        let line = format!("M{x} {}V{bottom}", baseline - GAP);
        self.canvas.under(&path("tl-rule", &line));
    }

    /// 段の名前と線。
    fn names(&mut self) {
        let left = self.xs[0];
        let right = self.right();
        for (lane, y) in self.layout.lanes.iter().zip(&self.rows.ys) {
            if lane.kind != LaneKind::Band {
                // 文字の中ほどが段の線の高さに来るように、名前を少し下げる。
                self.canvas.name(&text("tl-name", left - GAP, y + 4, &lane.name));
                self.canvas.under(&path("tl-lane", &format!("M{left} {y}H{right}")));
            }
        }
    }

    /// 帯、棒、箱の図形。
    fn span_shape(&mut self, span: &Span) {
        let lane = &self.layout.lanes[span.lane];
        let x = self.xs[span.from];
        let y = self.rows.ys[span.lane];
        let end = self.xs[span.to];
        let half = reach(lane.kind);
        let bar = |class: &str| {
            rect(&(class.to_owned() + &tone(span.tone)), x, y - half, end - x, half * 2)
        };
        let line = format!("M{x} {y}H{end}");
        let (layer, drawn) = match span.shape {
            Shape::Band => {
                // 下に手を打つものの段がない帯は、自分の名前だけに敷く。
                let foot = self.rows.band_foot.max(y + BOX);
                (Layer::Ground, rect("tl-band", x, y, end - x, foot - y))
            }
            Shape::Hollow => (Layer::Ground, bar("tl-believes")),
            Shape::Solid if lane.kind == LaneKind::Node => (Layer::Ground, bar("tl-node")),
            Shape::Solid => (Layer::Ground, bar("tl-holds")),
            Shape::Box => {
                let height = BOX * 2 + note_height(self.layout, span.lane);
                (Layer::Ground, rect("tl-stored", x, y - BOX, end - x, height))
            }
            Shape::Paused => (Layer::Overlay, stripes(lane.tone, &line)),
            Shape::Dead => (Layer::Ground, path("tl-dead", &line)),
        };
        self.canvas.put(layer, span.from, &drawn);
    }

    /// 帯と箱の中に書く言葉。棒の言葉は、`notes` が段のそばに置く。
    fn span_words(&mut self, span: &Span) {
        let words = match span.shape {
            Shape::Band => {
                // 帯の名前は、左上の角の内側に書く。
                let name = &self.layout.lanes[span.lane].name;
                text("tl-band-name", self.xs[span.from] + 6, self.rows.ys[span.lane] + 14, name)
            }
            Shape::Box => {
                let ((x, y), align) = self.value_position(span);
                let class = match align {
                    Align::Left => "tl-word",
                    Align::Centre => "tl-value",
                };
                let mut words = text(class, x, y, &span.label);
                if !span.note.is_empty() {
                    words += &text(class, x, y + LINE + 1, &span.note);
                }
                words
            }
            _ => return,
        };
        self.canvas.put(Layer::Words, span.from, &words);
    }

    /// 箱の値を書く位置と、そのそろえ方。
    fn value_position(&self, span: &Span) -> ((usize, usize), Align) {
        let x = self.xs[span.from];
        let y = self.rows.ys[span.lane] + BASELINE;
        // 縦の線が突き抜ける箱では、値が線と重ならないように、左に寄せる。
        if is_pierced(self.layout, span) {
            return ((x + BESIDE, y), Align::Left);
        }
        ((x.midpoint(self.xs[span.to]), y), Align::Centre)
    }

    /// 害か保護の印。段の下の、言葉より外側の `row` 行目に置く。
    fn badge(&mut self, badge: &Badge, row: usize) {
        let x = self.xs[badge.step] + indent(self.layout, badge) - GAP;
        let below = self.rows.ys[badge.lane] + under(self.layout, &self.notes, badge.lane);
        let y = below + ABOVE_BADGE + row * (BADGE + ABOVE_BADGE);
        let lines = std::slice::from_ref(&badge.label);
        self.canvas.badge(badge, lines, (x, y), badge_width(lines));
        self.mark_erased(badge, (x, y + BADGE / 2), below);
    }

    /// 失われた値があれば、囲み、取り消し線、矢印で示す。
    ///
    /// 矢印は、印の左の縁 `edge` から、段の下の端 `below` へ引く。
    fn mark_erased(&mut self, badge: &Badge, edge: (usize, usize), below: usize) {
        let Some(span) = &badge.erased else { return };
        let left = self.xs[span.from];
        let half = reach(self.kind(span.lane));
        // 囲むのは、値が失われた手までである。
        let width = self.xs[span.to.min(badge.step)] - left;
        let height = half * 2 + note_height(self.layout, span.lane);
        let frame = rect("tl-erased", left, self.rows.ys[span.lane] - half, width, height);
        self.canvas.effect(Layer::Overlay, badge, &frame);

        // 取り消し線も矢印も言葉につけるので、言葉のない棒は、囲むだけにする。
        let Some(((label_x, baseline), align)) = self.label_position(span) else { return };
        self.canvas.effect(Layer::Words, badge, &strike((label_x, baseline), align, &span.label));

        let middle = match align {
            Align::Centre => label_x,
            Align::Left => label_x + measure(&span.label) / 2,
        };
        self.canvas.effect(Layer::Flights, badge, &cause_arrow(edge, middle, below));
    }

    /// 区間の言葉を書いた位置と、そのそろえ方。言葉を書いていない棒では `None`。
    fn label_position(&self, span: &Span) -> Option<((usize, usize), Align)> {
        if span.shape == Shape::Box {
            return Some(self.value_position(span));
        }
        let note = self.notes.iter().find(|Note { place, text_kind, .. }| {
            place.lane == span.lane
                && place.step == span.from
                && matches!(text_kind, TextKind::State)
        })?;
        Some(((self.x(note), self.baseline(note)), Align::Left))
    }

    /// 送った列の段から、届いた列の段へ。途中にある間は、送った段のすぐそばを進む。
    fn placed_arrow(&mut self, placed_arrow: &PlacedArrow) {
        let x = self.xs[placed_arrow.sent];
        let end = self.xs[placed_arrow.step];
        let (mut start, along) = self.departs(placed_arrow);
        // あとの手で届くものは、届く列まで横に進む。縦の線は、その先から引く。
        if placed_arrow.sent < placed_arrow.step {
            let line = format!("M{x} {start}V{along}H{end}");
            // 封筒は、列がもっとも狭くても次の列にかからないように、送った列の近くに置く。
            self.canvas.transit(self.layout, placed_arrow, &line, (x + NARROWEST / 3, along));
            start = along;
        }
        // ノードへの線は判定の丸の中心まで、ほかの線は矢じりの途中まで引く。
        let reached = match self.kind(placed_arrow.to) {
            LaneKind::Node => self.rows.ys[placed_arrow.to],
            _ => leaves(placed_arrow).other().away(self.tip(placed_arrow), SHAFT_GAP),
        };
        self.canvas.line(self.layout, placed_arrow, &format!("M{end} {start}V{reached}"));
    }

    /// 送った段の縁と、途中にある間の縦の位置。
    fn departs(&self, placed_arrow: &PlacedArrow) -> (usize, usize) {
        let side = leaves(placed_arrow);
        let start = side.away(self.rows.ys[placed_arrow.from], reach(self.kind(placed_arrow.from)));
        (start, side.away(start, altitude(placed_arrow)))
    }

    /// 矢の先の縦の位置。
    fn tip(&self, placed_arrow: &PlacedArrow) -> usize {
        let side = leaves(placed_arrow);
        if placed_arrow.verdict.has_arrived() {
            // 届いたものは、届いた段の縁の少し手前で止める。
            return side
                .other()
                .away(self.rows.ys[placed_arrow.to], reach(self.kind(placed_arrow.to)) + 2);
        }
        // 届かないものは、送った段を離れたところで消える。添える言葉があれば、その左である。
        let place = Place { lane: placed_arrow.from, step: placed_arrow.step, side };
        // 届かないものの言葉には記号がつかない(`svg::signed`)ので、元の言葉のまま探せる。
        let is_label = |note: &&Note| note.place == place && note.words == placed_arrow.label;
        if let Some(note) = self.notes.iter().find(is_label) {
            return self.baseline(note) - BASELINE;
        }
        let (_, along) = self.departs(placed_arrow);
        side.away(along, LINE)
    }

    /// 矢の先か、届いたものの判定の丸。
    fn arrow_end(&mut self, placed_arrow: &PlacedArrow) {
        let heading =
            if placed_arrow.from < placed_arrow.to { Direction::Down } else { Direction::Up };
        let x = self.xs[placed_arrow.step];
        let y = self.rows.ys[placed_arrow.to];
        match self.kind(placed_arrow.to) {
            LaneKind::Node => self.canvas.round(self.layout, placed_arrow, heading, (x, y)),
            _ => self.canvas.head(self.layout, placed_arrow, heading, (x, self.tip(placed_arrow))),
        }
    }

    /// 印。手を打つものでは丸、ほかでは段を横切る線になる。
    fn placed_mark(&mut self, placed_mark: &PlacedMark) {
        let x = self.xs[placed_mark.step];
        let y = self.rows.ys[placed_mark.lane];
        let drawn = match self.kind(placed_mark.lane) {
            LaneKind::Actor => {
                let tone = tone(self.layout.lanes[placed_mark.lane].tone);
                circle(&format!("tl-act{tone}"), x, y, DOT)
            }
            LaneKind::Service => path("tl-note", &format!("M{x} {}v{NOTCH}", y - NOTCH / 2)),
            kind => {
                let half = reach(kind);
                path("tl-note", &format!("M{x} {}v{}", y - half, half * 2))
            }
        };
        self.canvas.put(Layer::Words, placed_mark.step, &drawn);
    }

    /// 段の上の稲妻と、故障の言葉 `note` の枠線。間に言葉がなければ、線でつなぐ。
    fn fault(&self, note: &Note) -> String {
        let Place { lane, step, side } = note.place;
        let x = self.xs[step];
        let mut y = self.rows.ys[lane];
        // 箱の中には値があるので、縁に置く。
        if self.kind(lane) == LaneKind::Store {
            y = if side == Side::Above {
                y - BOX
            } else {
                y + BOX + note_height(self.layout, lane)
            };
        }
        let top = self.baseline(note) - LETTER - 4;
        let mut drawn = rect(
            "tl-fault",
            self.x(note) - PLATE,
            top,
            inked(&note.words) + PLATE * 2,
            LINE + PLATE,
        );
        if note.row == 0 && side == Side::Below {
            drawn += &path("tl-stem", &format!("M{x} {y}V{top}"));
        }
        drawn + &bolt(x, y)
    }

    /// 言葉の横の位置。
    fn x(&self, note: &Note) -> usize {
        let x = self.xs[note.place.step];
        match note.anchor {
            Anchor::Middle => x,
            Anchor::From(beside) => x + beside,
        }
    }

    /// 言葉の並ぶ線。
    fn baseline(&self, note: &Note) -> usize {
        let y = self.rows.ys[note.place.lane];
        match note.place.side {
            Side::Inside => y + BASELINE,
            side => side.away(y, note.distance(self.layout)),
        }
    }
}

/// 印の左の縁 `(x, y)` から左へ進み、上へ折れて、段の下の端 `below` で止まる矢印。
fn cause_arrow((x, y): (usize, usize), middle: usize, below: usize) -> String {
    // 言葉の真ん中 `middle` を指す。ただし、印と重ならないように、印より左で曲げる。
    let target = middle.min(x - GAP);
    let line = format!("M{x} {y}H{target}V{}", below + HEAD_LENGTH);
    let head = Direction::Up.arrowhead("tl-cause-head", (target, below + 1));
    path("tl-cause", &line) + &head
}
