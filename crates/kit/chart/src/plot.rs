//! 折れ線のグラフ。広いところと狭いところの 2 つの形で描く。
//! 凡例は置かず、線の名前は線のそばに書く。

use crate::callout::{Area, Callout, Dot, LINE, Sheet};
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
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// 量の名前と単位
    pub name: &'static str,
    /// 目盛りの位置と言葉。小さい順で、両端が軸の範囲になる。対数の軸には、対数を渡す
    pub ticks: Vec<(f64, String)>,
}

/// 折れ線のグラフのデータ。座標とラベルの位置は、[`Plot::drawing`] が決める。
#[derive(Clone, Debug, PartialEq)]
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
        (((value - low) / (high - low)).clamp(0.0, 1.0) * length as f64).round() as usize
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
        let right = width - margin;
        let x = |value| left + self.x.place(value, right.saturating_sub(left));
        let y = |value| BOTTOM - self.y.place(value, BOTTOM - TOP);

        // 軸の名前と目盛り。足し引きする小さい数は、文字の位置の微調整である。
        let mut parts = vec![
            text("tl-word", 0, 16, self.y.name),
            text("tl-value", left.midpoint(right), BOTTOM + 40, self.x.name),
        ];
        for (value, word) in &self.y.ticks {
            parts.push(path("tl-rule", &format!("M{left} {}H{right}", y(*value))));
            parts.push(text("gr-mark", left - 6, y(*value) + 4, word));
        }
        for (value, word) in &self.x.ticks {
            parts.push(path("tl-rule", &format!("M{} {TOP}V{BOTTOM}", x(*value))));
            parts.push(text("tl-clock", x(*value), BOTTOM + 20, word));
        }

        // ラベルが軸の線と図の縁に触れないように、少し内側に置く。
        let room = Area {
            left: left as i32 + 2,
            top: CEILING,
            right: width as i32 - 1,
            bottom: BOTTOM as i32 - 1,
        };
        let compromises = self.draw_data(room, |at| (x(at.0) as i32, y(at.1) as i32), &mut parts);

        let svg = format!(
            "<svg class=\"tl gr {class}\" viewBox=\"0 0 {width} {HEIGHT}\" width=\"{width}\" \
             height=\"{HEIGHT}\" role=\"img\"><title>{}</title>\n{}\n</svg>\n",
            escape(self.title),
            parts.join("\n")
        );
        Attempt { svg, compromises }
    }

    /// 線と印とラベルを `parts` に足し、紛らわしいところに置いたラベルの数を返す。
    /// `dot` は、値を SVG の座標にする。
    fn draw_data(
        &self,
        room: Area,
        dot: impl Fn(&(f64, f64)) -> Dot,
        parts: &mut Vec<String>,
    ) -> usize {
        // 線を SVG の座標に直す。丸めて同じ位置になった点は、1 つにする。
        let mut lines = Vec::new();
        for (_, points) in &self.lines {
            let mut corners: Vec<Dot> = points.iter().map(&dot).collect();
            corners.dedup();
            lines.push(corners);
        }

        // ラベルが避けるものとして、線と印を紙面に載せる。
        let marks = self.harms.iter().chain(self.notes.iter().map(|(_, at)| at)).map(&dot);
        let mut sheet = Sheet::new(room, &lines, marks.collect());

        for (index, corners) in lines.iter().enumerate().filter(|(_, it)| !it.is_empty()) {
            parts.push(path(&format!("gr-line {}", style(index)), &polyline(corners)));
        }
        self.draw_labels(&mut sheet, &dot, parts);
        // 印は、引き出し線に隠れないように、最後に描く。
        self.draw_marks(&dot, parts);
        sheet.compromises
    }

    /// 点の説明と線の名前を、`sheet` の空いているところに置く。
    fn draw_labels(
        &self,
        sheet: &mut Sheet,
        dot: impl Fn(&(f64, f64)) -> Dot,
        parts: &mut Vec<String>,
    ) {
        // 点の説明は指す先を選べないので、線の名前より先に場所を取る。
        for (words, at) in &self.notes {
            let class = if self.harms.contains(at) { "gr-note gr-0" } else { "gr-note" };
            if let Some(callout) = sheet.name_dot(dot(at), words) {
                parts.push(label(class, &callout));
            }
        }
        for (index, (name, _)) in self.lines.iter().enumerate() {
            if let Some(callout) = sheet.name_line(index, name) {
                parts.push(label(&style(index), &callout));
            }
        }
    }

    /// 説明のある点に丸を、害の起きた点に × をつける。両方に当たる点は、× だけにする。
    fn draw_marks(&self, dot: impl Fn(&(f64, f64)) -> Dot, parts: &mut Vec<String>) {
        for (_, at) in self.notes.iter().filter(|(_, at)| !self.harms.contains(at)) {
            let (x, y) = dot(at);
            parts.push(circle("gr-point", x as usize, y as usize, 4));
        }
        for (x, y) in self.harms.iter().map(&dot) {
            let cross = format!("M{x} {y}m-4 -4l8 8m0 -8l-8 8");
            parts.push(path("tl-halo", &cross) + &path("gr-line gr-0", &cross));
        }
    }
}

/// `index` 番目の線と、その名前のクラス。
fn style(index: usize) -> String {
    format!("gr-{}", STYLES[index % STYLES.len()])
}

/// `corners` を順に結ぶ、SVG の `d` 属性。
fn polyline(corners: &[Dot]) -> String {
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
