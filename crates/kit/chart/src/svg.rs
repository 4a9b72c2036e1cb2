//! SVG を書く部品。
//!
//! 座標はすべて整数にする(浮動小数の誤差がスナップショットに入らない)。色と線の種類は
//! クラスで示し、ページのスタイルシートが明暗の配色ごとに決める。印刷用ページで重複しないように、
//! id は使わない。
//!
//! 描いたものは、起きた手の番号 `data-step` の付いた組に分ける。1 手ずつ見せる側は、
//! その番号だけを見て、座標を読まない。カーソルを置く座標は、`data-stops` に手 0 から並べて渡す。

use std::collections::BTreeMap;

use unicode_width::UnicodeWidthChar;

use crate::layout::{Badge, Layout, PlacedArrow, PlacedMark};
use crate::model::{Impact, Timeline, Verdict};

/// 手の番号の見出し。「手」という用語を知らなくても読める言葉にする。
pub(crate) const ORDER: &str = "手";
/// 害と保護の印の高さ。単位は SVG の座標(以下同じ)。
pub(crate) const BADGE: usize = 22;
/// 害と保護の印の、言葉のほかの幅。左に記号の 24 を、右に余白の 8 を取る。
pub(crate) const AROUND_BADGE: usize = 32;
/// 害と保護の印の、2 行目からの行の高さ。
const BADGE_LINE: usize = 16;
/// 矢じりの長さ。
pub(crate) const HEAD_LENGTH: usize = 8;
/// 手を打つものに置く印の半径。
pub(crate) const DOT: usize = 4;
/// 故障の印の半径。
pub(crate) const BOLT: usize = 8;
/// 棒を横切る印の長さ。
pub(crate) const NOTCH: usize = 18;
/// 矢の先から、線の終わりまで。線の端が、矢じりの先からはみ出さないようにする。
pub(crate) const SHAFT_GAP: usize = 6;
/// 全角の文字の幅。文字の大きさと同じである。
const EM: usize = 13;
/// ノードに届いたものの判定を示す丸の半径。
pub(crate) const ROUND: usize = 6;

/// 言葉を書いた位置が、言葉のどこに当たるか。
#[derive(Clone, Copy)]
pub(crate) enum Align {
    Left,
    Centre,
}

/// 矢印の進む向き。
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Direction {
    Up,
    Down,
    Left,
    Right,
}

impl Direction {
    /// `(x, y)` から `by` だけ手前の点。
    pub(crate) fn before(self, (x, y): (usize, usize), by: usize) -> (usize, usize) {
        match self {
            Direction::Up => (x, y + by),
            Direction::Down => (x, y.saturating_sub(by)),
            Direction::Left => (x + by, y),
            Direction::Right => (x.saturating_sub(by), y),
        }
    }

    /// `tip` を指す矢じり。長さは [`HEAD_LENGTH`] で、根元の幅も同じである。
    pub(crate) fn arrowhead(self, class: &str, tip: (usize, usize)) -> String {
        let sides = match self {
            Direction::Up => "l-4 8h8z",
            Direction::Down => "l-4 -8h8z",
            Direction::Left => "l8 -4v8z",
            Direction::Right => "l-8 -4v8z",
        };
        path(class, &format!("M{} {}{sides}", tip.0, tip.1))
    }

    /// `(x, y)` を中心にして行く手をふさぐ、長さ 14 の棒。
    fn barrier(self, class: &str, (x, y): (usize, usize)) -> String {
        match self {
            Direction::Up | Direction::Down => path(class, &format!("M{} {y}h14", x - 7)),
            Direction::Left | Direction::Right => path(class, &format!("M{x} {}v14", y - 7)),
        }
    }
}

/// 要素を重ねる層。あとのものほど手前に描く。
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Layer {
    /// 害の起きた手に敷く色
    Tint,
    /// 帯と棒と箱
    Ground,
    /// 棒や箱に重ねるものと、途中にあるもの。カーソルの幕は、この上にかかる
    Overlay,
    /// レーンからレーンへ渡ったものの矢印
    Flights,
    /// 印と言葉
    Words,
}

/// 組み立て中の SVG。
#[derive(Default)]
pub(crate) struct Canvas {
    /// 手によらず、いちばん下に敷くもの
    under: String,
    /// レーンの名前
    names: String,
    /// 層と手ごとの要素
    parts: BTreeMap<(Layer, usize), String>,
}

impl Canvas {
    /// 手によらずに見せるもの。いちばん下に敷く。
    pub(crate) fn under(&mut self, element: &str) {
        self.under.push_str(element);
    }

    /// レーンの名前。いちばん上に重ねる。
    pub(crate) fn name(&mut self, element: &str) {
        self.names.push_str(element);
    }

    /// 手 `step` で起きたもの。
    pub(crate) fn put(&mut self, layer: Layer, step: usize, element: &str) {
        self.parts.entry((layer, step)).or_default().push_str(element);
    }

    /// 届いた手に描く線。下の絵と紛れないように、地の色で縁を取る。
    pub(crate) fn line(&mut self, layout: &Layout, flight: &PlacedArrow, line: &str) {
        let class = match flight.verdict {
            Verdict::Pending => format!("tl-transit{}", tone(layout.lanes[flight.from].tone)),
            _ if layout.is_lost(flight) => "tl-arrow tl-lost".to_owned(),
            _ if layout.impact(flight) == Some(Impact::Harm) => "tl-arrow tl-harm".to_owned(),
            _ => "tl-arrow".to_owned(),
        };
        self.put(Layer::Flights, flight.step, &(path("tl-halo", line) + &path(&class, line)));
    }

    /// 送ってから届くまでの線と、`at` に置く封筒。送った手から見せる。
    pub(crate) fn transit(
        &mut self,
        layout: &Layout,
        flight: &PlacedArrow,
        line: &str,
        at: (usize, usize),
    ) {
        let tone = tone(layout.lanes[flight.from].tone);
        self.put(Layer::Overlay, flight.sent, &path(&format!("tl-transit{tone}"), line));
        self.put(Layer::Flights, flight.sent, &envelope(layout, flight, at));
    }

    /// 矢印の先。矢じりは `tip` を指し、拒否なら棒に突き当たる。
    /// 届かないものは点線の丸で、まだ届いていないものは封筒で終わる。
    ///
    /// 同じところから出る応答の線の縁取りに消されないように、言葉の層に描く。
    pub(crate) fn head(
        &mut self,
        layout: &Layout,
        flight: &PlacedArrow,
        heading: Direction,
        tip: (usize, usize),
    ) {
        let tint = tinted(layout.impact(flight));
        let drawn = match flight.verdict {
            Verdict::Yes => heading.arrowhead(&format!("tl-head{tint}"), tip),
            Verdict::No => {
                // 棒を先端の位置に立てるので、矢じりはその手前で止める。
                heading.arrowhead("tl-head", heading.before(tip, 2))
                    + &heading.barrier(&format!("tl-barrier{tint}"), heading.before(tip, 1))
            }
            Verdict::Lost => circle("tl-round tl-lost", tip.0, tip.1, ROUND - 1),
            Verdict::Pending => envelope(layout, flight, tip),
        };
        self.put(Layer::Words, flight.step, &drawn);
    }

    /// ノードに届いたものの、矢じりと判定の丸。
    /// 受理は塗った丸、拒否は斜線の入った丸、不着は点線の丸になる。
    pub(crate) fn round(
        &mut self,
        layout: &Layout,
        flight: &PlacedArrow,
        heading: Direction,
        at: (usize, usize),
    ) {
        // まだ届いていないものには判定がないので、丸の代わりに封筒を描く。
        if flight.verdict == Verdict::Pending {
            return self.head(layout, flight, heading, at);
        }
        let (x, y) = at;
        let verdict = flight.verdict;
        let tint = tinted(layout.impact(flight));
        let mut drawn = circle(&format!("tl-round {}{tint}", verdict_class(verdict)), x, y, ROUND);
        if verdict == Verdict::No {
            drawn += &path(&format!("tl-slash{tint}"), &format!("M{} {}l8 -8", x - 4, y + 4));
        }
        // 届いたものには、丸の縁のすぐ外を指す矢じりをつける。
        if verdict != Verdict::Lost {
            drawn += &heading.arrowhead("tl-head", heading.before(at, ROUND + 1));
        }
        self.put(Layer::Words, flight.step, &drawn);
    }

    /// `badge` の手から見せるもの。
    pub(crate) fn effect(&mut self, layer: Layer, badge: &Badge, drawn: &str) {
        self.put(layer, badge.step, &effect(badge.impact, drawn));
    }

    /// 害か保護の、記号と、折った言葉 `lines`。左上の角が `(x, y)` で、幅は [`badge_width`] 以上にする。
    pub(crate) fn badge(
        &mut self,
        badge: &Badge,
        lines: &[String],
        (x, y): (usize, usize),
        width: usize,
    ) {
        // 記号と言葉は、印の真ん中に寄せる。`left` から 24 までが、記号の場所である。
        let left = x + (width - badge_width(lines)) / 2;
        let middle = y + BADGE / 2;
        let mut drawn = rect("tl-badge", x, y, width, badge_height(lines));
        drawn += &sign(badge.impact, left + 13, middle);
        for (index, line) in lines.iter().enumerate() {
            drawn += &text("tl-badge-word", left + 24, middle + 5 + index * BADGE_LINE, line);
        }
        self.effect(Layer::Words, badge, &drawn);
    }

    /// 害の起きた手に敷く色 `tint` と、`(x, y)` にある手の番号に敷く丸。
    pub(crate) fn alarm(&mut self, step: usize, tint: &str, (x, y): (usize, usize)) {
        let drawn = tint.to_owned() + &circle("tl-badge", x, y, 10);
        self.put(Layer::Tint, step, &effect(Impact::Harm, &drawn));
    }

    /// 1 つの要素にする。`stops` は、手 0 からの、カーソルを置く座標。
    pub(crate) fn finish(
        self,
        timeline: &Timeline,
        class: &str,
        (width, height): (usize, usize),
        stops: &[usize],
        cursor: &str,
    ) -> String {
        let stops: Vec<String> = stops.iter().map(usize::to_string).collect();
        let mut out = format!(
            "<svg class=\"tl {class}\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
             height=\"{height}\" data-stops=\"{}\" role=\"img\" \
             xmlns=\"http://www.w3.org/2000/svg\">\n",
            stops.join(" ")
        );
        // 図の説明には、手 1 からの文をつなぐ。
        let told: String = timeline.steps.iter().skip(1).map(|it| timeline.sentence(it)).collect();
        out += &format!("<title>{}</title>\n", escape(&timeline.title));
        out += &format!("<desc>{}</desc>\n", escape(&told));

        // 奥のものから順に書く。カーソルの幕は、矢印と言葉にはかからない。
        out += &format!("{}\n", self.under);
        out += &self.group("tl-ground", Layer::Tint, Layer::Overlay);
        out += cursor;
        out += &self.group("tl-flights", Layer::Flights, Layer::Flights);
        out += &self.group("tl-words", Layer::Words, Layer::Words);
        out + &format!("<g class=\"tl-names\">{}</g>\n</svg>\n", self.names)
    }

    /// `first` から `last` までの層を、手ごとの組に分けて 1 つにまとめる。
    fn group(&self, class: &str, first: Layer, last: Layer) -> String {
        let mut out = format!("<g class=\"{class}\">\n");
        for ((_, step), part) in self.parts.range((first, 0)..=(last, usize::MAX)) {
            out += &format!("<g data-step=\"{step}\">{part}</g>\n");
        }
        out + "</g>\n"
    }
}

/// `(x, y)` を中心にした、送ったレーンの色の封筒。幅は 12、高さは 8 である。
fn envelope(layout: &Layout, flight: &PlacedArrow, (x, y): (usize, usize)) -> String {
    let class = format!("tl-envelope{}", tone(layout.lanes[flight.from].tone));
    path(&class, &format!("M{} {}h12v8h-12v-8l6 5l6 -5", x.saturating_sub(6), y - 4))
}

/// 今の手を指す線と、まだ起きていないことにかける幕。
/// 置くところは、1 手ずつ見せる側が `data-stops` から選ぶ。
///
/// 幕は、上の端 `top` から図の全体を覆う。
pub(crate) fn cursor(line: &str, top: usize, (width, height): (usize, usize)) -> String {
    let veil = rect("pl-veil", 0, top, width, height);
    format!("<g class=\"pl-cursor\">{veil}{}</g>\n", path("pl-line", line))
}

/// 言葉の幅の見積もり。フォントは読者の環境で決まるので、測ることはできない。
pub(crate) fn measure(text: &str) -> usize {
    let width = |letter: char| match letter {
        // 半角でも、特に狭い文字と広い文字。
        '.' => 4,
        '@' | '<' | '≠' | '⊘' => EM,
        _ if letter.width() == Some(2) => EM,
        // 半角の文字。
        _ => 8,
    };
    text.chars().map(width).sum()
}

/// 枠線や取り消し線を合わせるための、言葉の幅。空白は、[`measure`] の見積もりよりも狭い。
pub(crate) fn inked(words: &str) -> usize {
    measure(words) - words.matches(' ').count() * 4
}

/// 文字。空なら何も書かない。
pub(crate) fn text(class: &str, x: usize, y: usize, text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    format!("<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text>", escape(text))
}

/// 左上の角が `(x, y)` の長方形。
pub(crate) fn rect(class: &str, x: usize, y: usize, width: usize, height: usize) -> String {
    format!("<rect class=\"{class}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"/>")
}

/// `d` 属性が `line` の線。
pub(crate) fn path(class: &str, line: &str) -> String {
    format!("<path class=\"{class}\" d=\"{line}\"/>")
}

/// 中心が `(x, y)` の円。
pub(crate) fn circle(class: &str, x: usize, y: usize, radius: usize) -> String {
    format!("<circle class=\"{class}\" cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"/>")
}

/// 色のクラス。ほかのクラスの後ろにつなげるように、空白で始める。色がなければ空。
pub(crate) fn tone(tone: Option<u8>) -> String {
    tone.map(|tone| format!(" tl-{tone}")).unwrap_or_default()
}

/// 判定のクラス。
pub(crate) fn verdict_class(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Yes => "tl-ok",
        Verdict::No => "tl-ng",
        Verdict::Lost | Verdict::Pending => "tl-lost",
    }
}

/// 害か保護の色のクラス。[`tone`] と同じく空白で始め、どちらでもなければ空。
pub(crate) fn tinted(impact: Option<Impact>) -> String {
    impact.map(|impact| format!(" {}", impact.class())).unwrap_or_default()
}

/// 害か保護を示すものの組。見せる側は、まだ見せたくないときに、この組を隠す。
fn effect(impact: Impact, drawn: &str) -> String {
    format!("<g class=\"tl-effect {}\">{drawn}</g>", impact.class())
}

/// `(x, y)` を中心にした、害の罰点か、保護の盾。
fn sign(impact: Impact, x: usize, y: usize) -> String {
    match impact {
        Impact::Harm => path("tl-cross", &format!("M{} {}l8 8m0 -8l-8 8", x - 4, y - 4)),
        Impact::Protection => {
            path("tl-shield", &format!("M{x} {}l6 2v6l-2 4l-4 3l-4 -3l-2 -4v-6z", y - 7))
                + &path("tl-tick", &format!("M{} {y}l2 3l4 -5", x - 3))
        }
    }
}

/// `(x, y)` を中心にした、故障の稲妻。
pub(crate) fn bolt(x: usize, y: usize) -> String {
    circle("tl-fault", x, y, BOLT)
        + &path("tl-bolt", &format!("M{} {}l-6 7h3l-1 5l6 -7h-3z", x + 2, y - 6))
}

/// 言葉が `lines` の、害と保護の印に要る幅。
pub(crate) fn badge_width(lines: &[String]) -> usize {
    lines.iter().map(|line| measure(line)).max().unwrap_or_default() + AROUND_BADGE
}

/// 言葉が `lines` の、害と保護の印の高さ。
pub(crate) fn badge_height(lines: &[String]) -> usize {
    BADGE + lines.len().saturating_sub(1) * BADGE_LINE
}

/// 位置 `(x, baseline)` に書いた `words` の、取り消し線。
pub(crate) fn strike((x, baseline): (usize, usize), align: Align, words: &str) -> String {
    let length = inked(words);
    let left = match align {
        Align::Left => x,
        Align::Centre => x.saturating_sub(length / 2),
    };
    // 線は、文字の並ぶ線より 5 だけ上の、文字の中ほどに引く。
    path("tl-strike", &format!("M{left} {}h{length}", baseline - 5))
}

/// 停止の縞。塗った棒の上では地の色の縞が、ほかのところでは色 `lane_tone` の縞が見える。
pub(crate) fn stripes(lane_tone: Option<u8>, line: &str) -> String {
    path("tl-paused", line) + &path(&format!("tl-stripes{}", tone(lane_tone)), line)
}

/// 拒否の記号をつけた、届いたものの言葉。ほかの判定は、矢印の先の形だけで分かる。
pub(crate) fn signed(verdict: Verdict, label: &str) -> String {
    match verdict {
        // 数の前に置くと、記号が 0 に見える。
        Verdict::No if label.starts_with(|it: char| it.is_ascii_digit()) => label.to_owned(),
        // 言葉が空なら、記号のあとの空白も除く。
        Verdict::No => format!("{} {label}", verdict.sign()).trim_end().to_owned(),
        Verdict::Yes | Verdict::Lost | Verdict::Pending => label.to_owned(),
    }
}

/// 判定の記号を、後ろにつけた、印の言葉。
pub(crate) fn judged(point: &PlacedMark) -> String {
    match point.verdict.map(Verdict::sign) {
        None | Some("") => point.label.clone(),
        Some(sign) => format!("{} {sign}", point.label),
    }
}

/// 要素の中身として書けるようにした文字。
pub(crate) fn escape(text: &str) -> String {
    let mut escaped = String::new();
    // `String` への書き込みは失敗しない。
    let _ = pulldown_cmark_escape::escape_html_body_text(&mut escaped, text);
    escaped
}
