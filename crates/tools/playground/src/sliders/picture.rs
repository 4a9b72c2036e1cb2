//! 時間軸を固定した図。
//!
//! 本の時系列の図は、手の数と実行の長さで大きさも目盛りも変わるので、つまみを動かすと跳ねる。
//! ここでは同じ [`Layout`] を、値によらない座標に置く。言葉も、帯の上か下の決まった側に書く。

use chart::{Badge, LaneKind, Layout, PlacedMark, Shape, Span, Timeline};
use track::engine::seconds;

/// 図の幅。幅 360 px の画面の本文と同じである。単位は SVG の座標(以下同じ)。
const WIDTH: u64 = 324;
/// 時間軸の左右の端。
const LEFT: u64 = 54;
const RIGHT: u64 = 310;
/// 最初のレーンの上の端と、レーン 1 本の高さ。
const TOP: u64 = 18;
const ROW: u64 = 46;
/// レーンの上の端から、その線までの距離。
const LINE_OFFSET: u64 = ROW / 2 + 2;
/// 最初のレーンの上に書く言葉の、ベースライン。
const HEADING_BASELINE: u64 = TOP - 5;
/// 帯の太さの半分。
const HALF: u64 = 7;
/// これより短い帯には、端の害の印と重なるので、言葉を書かない。
const MIN_LABELED_WIDTH: u64 = 36;
/// 時間軸の下にある、目盛りの数の欄の高さ。
const SCALE_HEIGHT: u64 = 22;
/// 文字を縦の中央にそろえるときの、中央からベースラインまでの距離。
const BASELINE: u64 = 4;

/// 印の言葉を書く側。
#[derive(Clone, Copy)]
pub(super) enum Side {
    Above,
    Below,
}

/// 図のうち、つまみの値によらないところ。
pub(super) struct Axes {
    /// 時間軸の右端と、目盛りの間隔。単位は秒
    pub(super) end: u64,
    pub(super) interval: u64,
    /// 1 秒に当たる、時系列の時刻の数
    pub(super) per_second: u64,
    /// 描く印の (レーン, 言葉の先頭, 側)。近づきうる印どうしは、違う側に置く
    pub(super) marks: &'static [(&'static str, &'static str, Side)],
}

impl Axes {
    /// `timeline` の SVG。最後の手のあとも続く帯は、右端まで伸ばす。
    ///
    /// `missed` は、実行では来なかった期限の時刻である。あとどれだけで害になったかを、破線で示す。
    pub(super) fn draw(&self, timeline: &Timeline, missed: Option<u64>) -> String {
        let picture = Picture { axes: self, layout: Layout::of(timeline) };
        let Layout { spans, faults, badges, .. } = &picture.layout;
        // あとに描いたものが上に重なる。
        let mut body = picture.axis();
        body.extend(spans.iter().map(|span| picture.span(span)));
        if let Some(time) = missed {
            body += &picture.deadline(time);
        }
        body += &picture.marks();
        for fault in faults {
            // 故障の長さはつまみが示すので、長さのつかない、手の短い言葉を使う。
            body += &picture.fault(fault, &timeline.steps[fault.step].action);
        }
        body.extend(badges.iter().map(|badge| picture.badge(badge)));
        let height = picture.foot() + SCALE_HEIGHT;
        let title = &timeline.title;
        format!(
            "<svg class=\"tl\" viewBox=\"0 0 {WIDTH} {height}\" width=\"{WIDTH}\" \
             height=\"{height}\" role=\"img\"><title>{title}</title>{body}</svg>"
        )
    }

    /// 印を描いた手を述べる文。
    pub(super) fn words(&self, timeline: &Timeline) -> Vec<String> {
        let is_drawn = |step: &&chart::TimelineStep| {
            step.marks.iter().any(|mark| self.side(&mark.lane, &mark.label).is_some())
        };
        let steps = timeline.steps.iter().filter(is_drawn);
        steps.map(|step| format!("{}: {}", timeline.when(step.time), step.words)).collect()
    }

    /// レーン `lane` の印 `label` の、言葉を書く側。描かない印なら `None`。
    fn side(&self, lane: &str, label: &str) -> Option<Side> {
        let (.., side) =
            self.marks.iter().find(|(own, head, _)| *own == lane && label.starts_with(head))?;
        Some(*side)
    }

    /// 時刻 `time` の横の座標。時間軸より先の時刻は、右端になる。
    fn x_at(&self, time: u64) -> u64 {
        (LEFT + time * (RIGHT - LEFT) / (self.end * self.per_second)).min(RIGHT)
    }
}

/// 1 回の実行の配置と、それを置く領域。
struct Picture<'a> {
    axes: &'a Axes,
    layout: Layout,
}

impl Picture<'_> {
    /// 目盛りと、レーンの線と名前。
    fn axis(&self) -> String {
        let Axes { end, interval, per_second, .. } = self.axes;
        let foot = self.foot();
        // 単位と目盛りの数は、時間軸の下の、同じベースラインに並べる。
        let mut drawn =
            text("tl-name tl-dim", LEFT - 14, foot + 16, chart::TimeUnit::Seconds.word());
        for second in (0..=*end).step_by(*interval as usize) {
            let x = self.axes.x_at(second * per_second);
            drawn += &path("tl-rule", &format!("M{x} {TOP}V{foot}"));
            drawn += &text("tl-clock", x, foot + 16, &second.to_string());
        }
        for (number, lane) in self.layout.lanes.iter().enumerate() {
            // 二重取得の帯は、自分の線を持たない。
            if lane.kind != LaneKind::Band {
                drawn += &path("tl-lane", &format!("M{LEFT} {}H{RIGHT}", self.y(number)));
                drawn += &text("tl-name", LEFT - 11, self.y(number) + BASELINE, &lane.name);
            }
        }
        drawn + &path("tl-link", &format!("M{LEFT} {foot}H{RIGHT}"))
    }

    /// 1 本の帯。
    fn span(&self, span: &Span) -> String {
        let left = self.x(span.from);
        let right = self.x(span.to);
        let middle = left.midpoint(right);
        let y = self.y(span.lane);
        let lane = &self.layout.lanes[span.lane];
        // レーンの線に重ねる長方形と、その中央に書く言葉。
        let bar = |class: &str| {
            path(class, &format!("M{left} {}H{right}v{}H{left}z", y - HALF, HALF * 2))
        };
        let named = |name| {
            let words = if right - left < MIN_LABELED_WIDTH { "" } else { name };
            text("tl-value", middle, y + BASELINE, words)
        };
        let line = format!("M{left} {y}H{right}");
        match span.shape {
            // 二重取得の帯は、クライアントのレーンの全体に重ね、名前をその上に書く。
            Shape::Band => {
                let actors =
                    self.layout.lanes.iter().filter(|it| it.kind == LaneKind::Actor).count();
                let area = format!("M{left} {TOP}H{right}v{}H{left}z", actors as u64 * ROW);
                path("tl-band", &area)
                    + &text("tl-value tl-band-name", middle, HEADING_BASELINE, &lane.name)
            }
            Shape::Box => bar("tl-stored") + &named(&span.label),
            // ロックのレーンの帯には、同じ色のレーンの名前を、持ち主として書く。
            Shape::Solid if lane.kind == LaneKind::Service => {
                let holder = self.layout.lanes.iter().find(|it| it.tone == span.tone);
                bar(&toned("tl-node", span.tone)) + &named(holder.map_or("", |it| &it.name))
            }
            Shape::Solid => bar(&toned("tl-holds", span.tone)),
            Shape::Hollow => bar(&toned("tl-believes", span.tone)),
            Shape::Paused => {
                path("tl-paused", &line) + &path(&toned("tl-stripes", lane.tone), &line)
            }
            Shape::Dead => path("tl-dead", &line),
        }
    }

    /// [`Axes::marks`] にある印の、縦の線と言葉。
    fn marks(&self) -> String {
        let mut drawn = String::new();
        for placed_mark in &self.layout.placed_marks {
            let lane = &self.layout.lanes[placed_mark.lane];
            let Some(side) = self.axes.side(&lane.name, &placed_mark.label) else { continue };
            let x = self.x(placed_mark.step);
            let y = self.y(placed_mark.lane);
            // 線は、言葉のある側へ帯から 3 だけはみ出す。下の言葉は、文字の高さの分だけ余計に離す。
            let (top, baseline) = match side {
                Side::Above => (y - HALF - 3, y - HALF - 6),
                Side::Below => (y - HALF, y + HALF + 15),
            };
            drawn += &path("tl-note", &format!("M{x} {top}v{}", HALF * 2 + 3));
            let middle = x.min(WIDTH - width(&placed_mark.label) / 2);
            drawn += &text("tl-label", middle, baseline, &placed_mark.label);
        }
        drawn
    }

    /// 故障の稲妻と、その上の言葉 `label`。
    fn fault(&self, fault: &PlacedMark, label: &str) -> String {
        let x = self.x(fault.step);
        let y = self.y(fault.lane);
        let length = width(label) + 8;
        format!(r#"<circle class="tl-fault" cx="{x}" cy="{y}" r="8"/>"#)
            + &path("tl-bolt", &format!("M{} {}l-6 7h3l-1 5l6 -7h-3z", x + 2, y - 6))
            + &path("tl-fault", &format!("M{x} {}h{length}v-17H{x}z", y - HALF - 2))
            + &text("tl-label tl-fault-word", x + length / 2, y - HALF - 6, label)
    }

    /// 来なかった期限 `time` を示す、最初のレーンの破線と言葉。
    fn deadline(&self, time: u64) -> String {
        let x = self.axes.x_at(time);
        // `seconds` はミリ秒を受け取る。
        let words = format!("リースの期限 {}", seconds(time * 1_000 / self.axes.per_second));
        path("tl-transit", &format!("M{x} {TOP}v{}", LINE_OFFSET + HALF))
            + &text("tl-label", x, HEADING_BASELINE, &words)
    }

    /// 害の印。値が消えたならそれを消した手に、そうでなければ二重取得の帯の中に置く。
    /// 何の害かは、図のすぐ下の結末の行が述べる。
    fn badge(&self, badge: &Badge) -> String {
        let band = self.layout.spans.iter().find(|span| span.shape == Shape::Band);
        let (x, y) = match (&badge.erased, band) {
            (None, Some(band)) => {
                (self.x(band.from).midpoint(self.x(band.to)), TOP + LINE_OFFSET + ROW / 2)
            }
            _ => (self.x(badge.step), self.y(badge.lane)),
        };
        let class = badge.impact.class();
        let erased = badge.erased.as_ref().map(|span| self.erased(span)).unwrap_or_default();
        let circle = format!(r#"<circle class="tl-badge" cx="{x}" cy="{y}" r="9"/>"#);
        // 丸の中に、幅 8 の × を描く。
        let cross = path("tl-cross", &format!("M{} {}l8 8m0 -8l-8 8", x - 4, y - 4));
        format!(r#"<g class="{class}">{erased}{circle}{cross}</g>"#)
    }

    /// 消えた値の囲みと、取り消し線。箱に収まらない値は、箱の下に書く。
    fn erased(&self, span: &Span) -> String {
        let left = self.x(span.from);
        let right = self.x(span.to);
        let middle = left.midpoint(right);
        let mut y = self.y(span.lane);
        let mut drawn =
            path("tl-erased", &format!("M{left} {}H{right}v{}H{left}z", y - HALF, HALF * 2));
        if right - left < MIN_LABELED_WIDTH {
            y += HALF + 11;
            drawn += &text("tl-value", middle, y + BASELINE, &span.label);
        }
        let length = width(&span.label) + 4;
        drawn + &path("tl-strike", &format!("M{} {y}h{length}", middle - length / 2))
    }

    /// 手 `step` の横の座標。最後の手より後ろは、右端になる。
    fn x(&self, step: usize) -> u64 {
        self.layout.times.get(step).map_or(RIGHT, |time| self.axes.x_at(*time))
    }

    /// レーン `lane` の線の、縦の座標。
    fn y(&self, lane: usize) -> u64 {
        self.top(lane) + LINE_OFFSET
    }

    /// 時間軸の、縦の座標。最後のレーンから少し離す。
    fn foot(&self) -> u64 {
        self.top(self.layout.lanes.len()) + 4
    }

    /// レーン `lane` の上の端。二重取得の帯は、あるときもないときも、レーンの高さを使わない。
    fn top(&self, lane: usize) -> u64 {
        let above = self.layout.lanes[..lane].iter().filter(|it| it.kind != LaneKind::Band);
        TOP + above.count() as u64 * ROW
    }
}

/// `words` のおよその幅。
fn width(words: &str) -> u64 {
    words.chars().map(|letter| if letter.is_ascii() { 7 } else { 13 }).sum()
}

/// `class` に、クライアントの色のクラスを足す。
fn toned(class: &str, tone: Option<u8>) -> String {
    tone.map_or(class.to_owned(), |tone| format!("{class} tl-{tone}"))
}

/// `<path>` 要素。`line` は、SVG のパスデータである。
fn path(class: &str, line: &str) -> String {
    format!(r#"<path class="{class}" d="{line}"/>"#)
}

/// `<text>` 要素。`words` が空なら、何も描かない。
/// `words` は、章のモデルの言葉か数で、読者の入力を含まないので、エスケープしない。
fn text(class: &str, x: u64, y: u64, words: &str) -> String {
    if words.is_empty() {
        return String::new();
    }
    format!(r#"<text class="{class}" x="{x}" y="{y}">{words}</text>"#)
}
