//! 折れ線のグラフ。広いところと狭いところの 2 つの形で描く。
//! 凡例は置かず、線の名前は線のそばに書く。

use crate::callout::{Area, Callout, LINE, LabelPlacer, Position};
use crate::drawing::Drawing;
use crate::svg::{circle, escape, measure, path, text};

/// 形ごとの、クラスと幅。単位は SVG の座標(以下同じ)。
const FORMS: [(&str, usize); 2] = [("gr-wide", 640), ("gr-narrow", 324)];
/// 線を描く範囲の、上の端と下の端。
const TOP: usize = 50;
const BOTTOM: usize = 290;
/// ラベルを置ける範囲の上の端。縦の軸の名前のすぐ下である。
const CEILING: i32 = 22;
/// 図の高さ。線の下に、目盛りの言葉と軸の名前を書く。
const HEIGHT: usize = BOTTOM + 46;
/// 右に空ける幅。ふだんは目盛りの言葉がはみ出す分だけにし、ラベルを置きにくければ広げる。
const TIGHT: usize = 24;
const ROOMY: usize = 92;
/// 線の種類。スタイルシートの番号で、初めは実線である。0 番は、害の印に使う。
const STYLES: [u8; 4] = [4, 1, 2, 3];

/// グラフの縦か横に取る量と、その範囲。
#[derive(Clone, Debug)]
pub struct Axis {
    /// 量の名前と単位
    pub name: &'static str,
    /// 目盛りの位置と言葉。小さい順で、両端が軸の範囲になる。対数の軸には、対数を渡す
    pub ticks: Vec<(f64, String)>,
}

/// 折れ線のグラフのデータ。座標とラベルの位置は、[`Plot::drawing`] が決める。
#[derive(Clone, Debug)]
pub struct Plot {
    /// SVG の `<title>` と、[`Drawing::title`] になる言葉
    pub title: &'static str,
    /// 点の 1 つ目の値の軸。右ほど大きい
    pub x: Axis,
    /// 点の 2 つ目の値の軸。上ほど大きい
    pub y: Axis,
    /// 線の名前と、通る点。範囲の外の点は、縁に寄せる
    pub lines: Vec<(String, Vec<(f64, f64)>)>,
    /// 害の起きた点。赤い × をつける
    pub harms: Vec<(f64, f64)>,
    /// キャプションが述べる点の、説明と位置。丸をつけ、そばに説明を書く
    pub notes: Vec<(String, (f64, f64))>,
}

/// 描いたものと、紛らわしいところに置いたラベルの数。
struct Attempt {
    svg: String,
    compromises: usize,
}

impl Axis {
    /// 長さ `length` の軸の、初めの目盛りから `value` まで。
    fn place(&self, value: f64, length: usize) -> usize {
        // 目盛りが 2 つなければ範囲が決まらないので、軸の始まりに置く。
        let [(low, _), .., (high, _)] = self.ticks.as_slice() else { return 0 };
        let fraction = ((value - low) / (high - low)).clamp(0.0, 1.0);
        (fraction * length as f64).round() as usize
    }
}

impl Plot {
    /// 絵にする。`words` は、絵を見なくても同じことが分かる文。
    #[must_use]
    pub fn drawing(&self, words: Vec<String>) -> Drawing {
        let mut svg = String::new();
        for (class, width) in FORMS {
            // 右を空けると線の範囲が狭まるので、ラベルを置きやすくなるときだけ空ける。
            let mut best = self.attempt(class, width, TIGHT);
            if best.compromises > 0 {
                let roomy = self.attempt(class, width, ROOMY);
                if roomy.compromises < best.compromises {
                    best = roomy;
                }
            }
            svg += &best.svg;
        }
        Drawing { title: self.title.to_owned(), svg, words }
    }

    /// 右を `margin` だけ空けて、1 つの形を描く。
    fn attempt(&self, class: &str, width: usize, margin: usize) -> Attempt {
        // 左には、縦の軸の目盛りの言葉と、線までの隙間を空ける。
        let left = self.y.ticks.iter().map(|(_, word)| measure(word)).max().unwrap_or(0) + 10;
        let mut painter = Painter { plot: self, left, right: width - margin, parts: Vec::new() };
        painter.draw_axes();

        // ラベルが軸の線と図の縁に触れないように、少し内側に置く。
        let room = Area {
            left: left as i32 + 2,
            top: CEILING,
            right: width as i32 - 1,
            bottom: BOTTOM as i32 - 1,
        };
        let compromises = painter.draw_data(room);

        let svg = format!(
            "<svg class=\"tl gr {class}\" viewBox=\"0 0 {width} {HEIGHT}\" width=\"{width}\" \
             height=\"{HEIGHT}\" role=\"img\"><title>{}</title>\n{}\n</svg>\n",
            escape(self.title),
            painter.parts.join("\n")
        );
        Attempt { svg, compromises }
    }
}

/// 幅の決まった、描いている途中のグラフ。
struct Painter<'a> {
    plot: &'a Plot,
    /// 線を描く範囲の、左の端
    left: usize,
    /// 線を描く範囲の、右の端
    right: usize,
    /// 描いた SVG の要素。あとのものほど上に重なる
    parts: Vec<String>,
}

impl Painter<'_> {
    /// 横の軸の値 `value` の位置。
    fn x(&self, value: f64) -> usize {
        self.left + self.plot.x.place(value, self.right.saturating_sub(self.left))
    }

    /// 縦の軸の値 `value` の位置。SVG の座標は下ほど大きいので、下の端から引く。
    fn y(&self, value: f64) -> usize {
        BOTTOM - self.plot.y.place(value, BOTTOM - TOP)
    }

    /// 値の組を、SVG の座標にする。
    fn dot(&self, (x, y): (f64, f64)) -> Position {
        (self.x(x) as i32, self.y(y) as i32)
    }

    /// 軸の名前と目盛り。足し引きする小さい数は、文字の位置の微調整である。
    fn draw_axes(&mut self) {
        let Painter { plot, left, right, .. } = *self;
        self.parts.push(text("tl-word", 0, 16, plot.y.name));
        self.parts.push(text("tl-value", left.midpoint(right), BOTTOM + 40, plot.x.name));
        for (value, word) in &plot.y.ticks {
            let y = self.y(*value);
            self.parts.push(path("tl-rule", &format!("M{left} {y}H{right}")));
            self.parts.push(text("gr-mark", left - 6, y + 4, word));
        }
        for (value, word) in &plot.x.ticks {
            let x = self.x(*value);
            self.parts.push(path("tl-rule", &format!("M{x} {TOP}V{BOTTOM}")));
            self.parts.push(text("tl-clock", x, BOTTOM + 20, word));
        }
    }

    /// 線と印を描き、ラベルを `room` の中に置く。紛らわしいところに置いたラベルの数を返す。
    fn draw_data(&mut self, room: Area) -> usize {
        // 線を SVG の座標に直す。丸めて同じ位置になった点は、1 つにする。
        let mut lines = Vec::new();
        for (_, points) in &self.plot.lines {
            let mut corners: Vec<Position> = points.iter().map(|at| self.dot(*at)).collect();
            corners.dedup();
            lines.push(corners);
        }

        // ラベルが避けるものとして、線と印を紙面に載せる。
        let noted = self.plot.notes.iter().map(|(_, at)| at);
        let marks = self.plot.harms.iter().chain(noted).map(|at| self.dot(*at));
        let mut sheet = LabelPlacer::new(room, &lines, marks.collect());

        // 点のない線は描かないが、線の種類の番号は詰めない。
        for (index, corners) in lines.iter().enumerate().filter(|(_, it)| !it.is_empty()) {
            self.parts.push(path(&format!("gr-line {}", style(index)), &polyline(corners)));
        }
        self.draw_labels(&mut sheet);
        // 印は、引き出し線に隠れないように、最後に描く。
        self.draw_marks();
        sheet.compromises
    }

    /// 点の説明と線の名前を、`sheet` の空いているところに置く。
    fn draw_labels(&mut self, sheet: &mut LabelPlacer) {
        // 点の説明は指す先を選べないので、線の名前より先に場所を取る。
        for (words, at) in &self.plot.notes {
            let class = if self.plot.harms.contains(at) { "gr-note gr-0" } else { "gr-note" };
            if let Some(callout) = sheet.name_dot(self.dot(*at), words) {
                self.parts.push(label(class, &callout));
            }
        }
        for (index, (name, _)) in self.plot.lines.iter().enumerate() {
            if let Some(callout) = sheet.name_line(index, name) {
                self.parts.push(label(&style(index), &callout));
            }
        }
    }

    /// 説明のある点に丸を、害の起きた点に × をつける。両方に当たる点は、× だけにする。
    fn draw_marks(&mut self) {
        let Plot { notes, harms, .. } = self.plot;
        for (_, at) in notes.iter().filter(|(_, at)| !harms.contains(at)) {
            let (x, y) = self.dot(*at);
            self.parts.push(circle("gr-point", x as usize, y as usize, 4));
        }
        for at in harms {
            let (x, y) = self.dot(*at);
            // 下の線と紛れないように、地の色で縁を取る。
            let cross = format!("M{x} {y}m-4 -4l8 8m0 -8l-8 8");
            self.parts.push(path("tl-halo", &cross) + &path("gr-line gr-0", &cross));
        }
    }
}

/// `index` 番目の線と、その名前のクラス。
fn style(index: usize) -> String {
    format!("gr-{}", STYLES[index % STYLES.len()])
}

/// `corners` を順に結ぶ、SVG の `d` 属性。
fn polyline(corners: &[Position]) -> String {
    let corners: Vec<String> = corners.iter().map(|(x, y)| format!("{x} {y}")).collect();
    format!("M{}", corners.join("L"))
}

/// ラベルと引き出し線。文字の下は、目盛りの線を地の色で消す。
fn label(class: &str, Callout { rows, area, leader }: &Callout<'_>) -> String {
    let Area { left, top, right, bottom } = *area;
    let mut parts = vec![path("gr-blank", &format!("M{left} {top}H{right}V{bottom}H{left}z"))];
    if let Some([from, to]) = *leader {
        parts.push(path("gr-leader", &polyline(&[from, to])));
        // 長さ 0 の線は、丸い端だけが残って点になる。
        parts.push(path("gr-leader gr-pin", &(polyline(&[from]) + "h0")));
    }
    for (row, words) in (1..).zip(rows) {
        let x = left.midpoint(right);
        // 文字の並ぶ線は、行の下の端より少し上にある。
        let y = top + row * LINE - 3;
        parts.push(text("tl-value", x.max(0) as usize, y.max(0) as usize, words));
    }
    format!("<g class=\"gr-label {class}\">{}</g>", parts.concat())
}
