//! 時間の長さに比例した図。[`Timeline::to_scale`] の図の上に置く。
//!
//! 4 ミリ秒と 3 秒が隣り合う記録では、長さを正しく描くと言葉が重なり、
//! 言葉を読めるように描くと長さが狂う。
//! そこで、長さは棒だけのこの図で示し、言葉は下の図に書く。2 つの図は、手の番号で対応する。

use crate::layout::{Layout, Shape, Span};
use crate::model::{Kind, Timeline};
use crate::svg::{ORDER, circle, effect, measure, path, rect, sign, stripes, text, tone};

/// 目盛りを書く高さ。単位は SVG の座標(以下同じ)。
const TICKS: usize = 22;
/// レーン 1 本の高さ。
const ROW: usize = 17;
/// 棒の太さの半分。
const HALF: usize = 4;
/// 最後の手のあとも続く棒を、右へ伸ばしておく幅。
const OVERHANG: usize = 24;
/// 下の図との対応を描く高さ。
const LINKS: usize = 36;
/// 隣り合う言葉の間。
const GAP: usize = 10;

/// 1 つにまとめて番号を書く、続いた手。
#[derive(Clone, Copy)]
struct Cluster {
    first: usize,
    last: usize,
}

impl Cluster {
    /// 「3」や「2–5」のような、手の番号の言葉。
    fn words(self) -> String {
        let Cluster { first, last } = self;
        if first == last { first.to_string() } else { format!("{first}–{last}") }
    }
}

/// 1 つの時系列の、時間の軸とレーン。
pub(crate) struct Scale<'a> {
    layout: &'a Layout,
    unit: &'a str,
    /// 描くレーンの番号
    lanes: Vec<usize>,
    /// レーンの名前の、右の端
    names_right: usize,
    /// 時間の軸の、左右の端
    left: usize,
    right: usize,
}

impl<'a> Scale<'a> {
    /// 右の端が `right` の図。比例させない時系列と、時刻の進まない時系列では `None`。
    pub(crate) fn of(timeline: &'a Timeline, layout: &'a Layout, right: usize) -> Option<Self> {
        if !timeline.to_scale || layout.duration() == 0 {
            return None;
        }
        // 値の箱は、長さを見せても意味がない。棒か害のあるレーンだけを描く。
        let is_shown = |lane: &usize| {
            let mut spans = layout.spans.iter().filter(|span| span.lane == *lane);
            spans.any(|span| !matches!(span.shape, Shape::Band | Shape::Box))
                || layout.badges.iter().any(|badge| badge.lane == *lane)
        };
        let lanes: Vec<usize> = (0..layout.lanes.len()).filter(is_shown).collect();

        // 左には、レーンの名前と単位のうち、いちばん長いものが収まる幅を空ける。
        let names = lanes.iter().map(|lane| layout.lanes[*lane].brief());
        let names_right = names.map(measure).fold(measure(&timeline.unit), usize::max);
        let left = names_right + GAP * 2;
        Some(Scale { layout, unit: &timeline.unit, lanes, names_right, left, right })
    }

    /// 下の図との対応までを含めた高さ。
    pub(crate) fn height(&self) -> usize {
        self.foot() + LINKS
    }

    /// それぞれの時刻から、下の図の列 `columns` へ線を引く。
    pub(crate) fn above_columns(&self, columns: &[usize]) -> String {
        let foot = self.foot();
        let below = self.height();
        let mut links = String::new();
        // 手 0 は始まる前なので、線を引かない。
        for (step, column) in columns.iter().enumerate().skip(1) {
            // 時間の軸を縦に短く横切ってから、列へ向かって斜めに下ろす。
            let line = format!("M{} {}V{}L{column} {below}", self.x(step), foot - 4, foot + 3);
            links += &of_step(step, &path("tl-link", &line));
        }
        self.draw(&links)
    }

    /// それぞれの時刻の下に、手の番号を書く。番号が重なるほど近い手は、「2–5」のようにまとめる。
    pub(crate) fn above_rows(&self) -> String {
        let foot = self.foot();
        // 番号は軸の 17 下に書く。軸を縦に横切る短い線は、まとめた手にも 1 本ずつ引く。
        let mut drawn = text("tl-name tl-dim", self.names_right, foot + 17, ORDER);
        for step in 1..self.layout.end() {
            drawn += &path("tl-link", &format!("M{} {}v7", self.x(step), foot - 4));
        }
        for cluster in self.clusters() {
            drawn += &text("tl-clock", self.middle(cluster), foot + 17, &cluster.words());
        }
        self.draw(&drawn)
    }

    /// すべての手を、番号が重ならなくなるまでまとめたもの。
    fn clusters(&self) -> Vec<Cluster> {
        let mut clusters = Vec::new();
        for step in 1..self.layout.end() {
            let mut cluster = Cluster { first: step, last: step };
            // まとめると言葉が広がるので、さらに前のものとも重なりうる。
            while let Some(before) = clusters.pop_if(|before| self.overlaps(*before, cluster)) {
                cluster.first = before.first;
            }
            clusters.push(cluster);
        }
        clusters
    }

    /// 隣り合う番号が、重なるか。
    fn overlaps(&self, one: Cluster, next: Cluster) -> bool {
        let apart = (measure(&one.words()) + measure(&next.words())) / 2 + GAP / 2;
        self.middle(next) < self.middle(one) + apart
    }

    /// まとめた番号を書く、横の位置。
    fn middle(&self, cluster: Cluster) -> usize {
        self.x(cluster.first).midpoint(self.x(cluster.last))
    }

    /// 目盛り、レーン、害と保護に、下の図との対応 `links` を添える。
    fn draw(&self, links: &str) -> String {
        let mut drawn = self.ruler();
        for lane in &self.lanes {
            let name = self.layout.lanes[*lane].brief();
            // 文字の並ぶ線は、レーンの真ん中より 4 だけ下にある。
            drawn += &text("tl-name", self.names_right, self.y(*lane) + 4, name);
        }

        // 棒を先に描き、その上に害と保護の印を重ねる。
        drawn.extend(self.layout.spans.iter().map(|span| self.span(span)));
        for badge in &self.layout.badges {
            let x = self.x(badge.step);
            let y = self.y(badge.lane);
            let mark = circle("tl-badge", x, y, 9) + &sign(badge.impact, x, y);
            drawn += &of_step(badge.step, &effect(badge.impact, &mark));
        }
        format!("<g class=\"tl-scale\">{drawn}{links}</g>\n")
    }

    /// 単位と目盛り。
    fn ruler(&self) -> String {
        let start = self.layout.times[0];
        let foot = self.foot();
        let interval = self.interval();
        let end = start + self.layout.duration();
        // 単位と目盛りの数字は、上の端から 13 の線に並べる。
        let mut drawn = text("tl-name tl-dim", self.names_right, 13, self.unit);
        // 時刻は `u64` の端まで来うるので、あふれたらやめる。
        let first = start.checked_next_multiple_of(interval);
        let ticks = std::iter::successors(first, |tick| tick.checked_add(interval));
        for tick in ticks.take_while(|tick| *tick <= end) {
            let x = self.x_of_time(tick);
            drawn += &text("tl-clock", x, 13, &tick.to_string());
            drawn += &path("tl-lane", &format!("M{x} {}V{foot}", TICKS - 5));
        }
        drawn + &path("tl-link", &format!("M{} {foot}H{}", self.left, self.right))
    }

    /// 目盛りの間隔。1、2、5 に 10 のべきを掛けた数のうち、数字が重ならない最小のもの。
    fn interval(&self) -> u64 {
        let start = self.layout.times[0];
        let duration = self.layout.duration();
        // いちばん桁の多い、最後の時刻が収まる幅を取る。
        let room = measure(&(start + duration).to_string()) + GAP * 2;
        let powers = (0..u64::MAX.ilog10()).map(|exponent| 10_u64.pow(exponent));
        let mut candidates = powers.flat_map(|power| [power, 2 * power, 5 * power]);
        // 図が狭くてどの間隔でも重なるなら、全体の長さに届いたところでやめる。
        candidates.find(|it| self.length(*it) >= room || *it >= duration).unwrap_or(duration)
    }

    /// 帯と棒。値の箱は描かない。
    fn span(&self, span: &Span) -> String {
        let x = self.x(span.from);
        let y = self.y(span.lane);
        let tone = tone(span.tone);
        // 一瞬で終わった棒も、あったことは分かるようにする。
        let width = (self.x(span.to) - x).max(1);
        let line = format!("M{x} {y}h{width}");
        let bar = |class: &str| rect(&format!("{class}{tone}"), x, y - HALF, width, HALF * 2);
        match span.shape {
            Shape::Box => String::new(),
            Shape::Band => {
                // 帯は、手を打つものの最後のレーンまで敷く。
                let is_actor = |lane: &&usize| self.layout.lanes[**lane].kind == Kind::Actor;
                let Some(last) = self.lanes.iter().rfind(is_actor) else { return String::new() };
                rect("tl-band", x, TICKS, width, self.y(*last) + ROW / 2 - TICKS)
            }
            Shape::Hollow => bar("tl-believes"),
            Shape::Solid => bar("tl-holds"),
            Shape::Paused => stripes(self.layout.lanes[span.lane].tone, &line),
            Shape::Dead => path("tl-dead", &line),
        }
    }

    /// 長さ `elapsed` の時間が占める幅。
    fn length(&self, elapsed: u64) -> usize {
        // 時刻は `u64` の端まで来うるので、掛け算は `u128` で行う。
        let room = self.right.saturating_sub(self.left + OVERHANG) as u128;
        let length = u128::from(elapsed) * room / u128::from(self.layout.duration());
        usize::try_from(length).unwrap_or(usize::MAX)
    }

    /// 時刻 `time` の横の位置。
    fn x_of_time(&self, time: u64) -> usize {
        self.left + self.length(time.saturating_sub(self.layout.times[0]))
    }

    /// 列の時刻の位置。最後の列の次は、右の端になる。
    fn x(&self, column: usize) -> usize {
        match self.layout.times.get(column) {
            Some(time) => self.x_of_time(*time),
            None => self.right.max(self.left),
        }
    }

    /// レーン `lane` の縦の位置。描かないレーンの分は詰める。
    fn y(&self, lane: usize) -> usize {
        TICKS + self.lanes.partition_point(|it| *it < lane) * ROW + ROW / 2
    }

    /// 時間の軸の線の、縦の位置。
    fn foot(&self) -> usize {
        TICKS + self.lanes.len() * ROW + 4
    }
}

/// 手 `step` から見せる組。
fn of_step(step: usize, drawn: &str) -> String {
    format!("<g data-step=\"{step}\">{drawn}</g>")
}
