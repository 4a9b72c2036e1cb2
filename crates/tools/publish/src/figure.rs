//! 図を、スタイルシートなしで描ける SVG にする。

use scraper::ElementRef;

use crate::markup::{escape, has_class, text};
use crate::style::{Style, Theme};

/// 紙のうち、図に使える幅と高さ。単位は px で、`publish.css` の `@page` に合わせてある。
const ROOM_WIDTH: f64 = 626.0;
const ROOM_HEIGHT: f64 = 810.0;
/// 本文の幅。図は、文字が小さくなりすぎるときだけ、ここから余白へはみ出す。
const MEASURE: f64 = 566.0;
/// 紙でのふつうの倍率。図の文字が、キャプションと同じ大きさになる。
const SCALE: f64 = 0.83;
/// 紙に載せる文字の、いちばん小さい大きさ。7 pt を px にして切り上げた。
const LEGIBLE: f64 = 9.35;

/// 描き終えた図。
pub struct Figure {
    /// 元の幅。単位は px
    pub width: f64,
    /// 元の高さ
    pub height: f64,
    /// `<svg>` の中身
    pub shapes: String,
    /// いちばん小さい文字の大きさ。図をどこまで縮められるかを決める
    smallest_text: f64,
}

impl Figure {
    /// ページの `<svg>` を描く。暗い配色のリーダーでも読めるように、白い背景を敷く。
    pub fn draw(svg: ElementRef, theme: &mut Theme) -> Figure {
        let width = pixels(svg.attr("width"));
        let height = pixels(svg.attr("height"));
        let mut figure = Figure { width, height, shapes: String::new(), smallest_text: f64::MAX };
        figure.children(svg, theme);
        let ground = format!(r##"<rect width="{width}" height="{height}" fill="#fff"/>"##);
        // 題と説明は `<svg>` の先頭になければならないので、背景はその後ろに置く。
        // 説明のない図では、先頭に置く。
        let after_words = figure.shapes.find("</desc>").map_or(0, |at| at + "</desc>".len());
        figure.shapes.insert_str(after_words, &ground);
        figure
    }

    /// 文字を 7 pt より小さくせずに、紙の幅に収まるか。
    pub fn fits_paper(&self) -> bool {
        self.width * LEGIBLE / self.smallest_text <= ROOM_WIDTH
    }

    /// 紙での幅を指定した `<svg>`。電子書籍での幅は、スタイルシートが決める。
    pub fn svg(&self) -> String {
        let Figure { width, height, shapes, smallest_text } = self;
        let fitting = SCALE.min(MEASURE / width).min(ROOM_HEIGHT / height);
        // 本文の幅に収めることよりも、文字が読めることを優先する。
        let scale = fitting.max(LEGIBLE / smallest_text);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" \
             viewBox=\"0 0 {width} {height}\" width=\"{:.2}\" height=\"{:.2}\" \
             font-family=\"sans-serif\">{shapes}</svg>",
            width * scale,
            height * scale
        )
    }

    /// `parent` の中身を描く。ページで手を送るときに使うカーソルは除く。
    fn children(&mut self, parent: ElementRef, theme: &mut Theme) {
        for node in parent.children() {
            if let Some(words) = node.value().as_text() {
                self.shapes += &escape(words);
            }
            if let Some(child) = ElementRef::wrap(node).filter(|it| !has_class(*it, "pl-cursor")) {
                self.element(child, theme);
            }
        }
    }

    /// 1 つの要素を、スタイルシートの値を属性に移して描く。
    fn element(&mut self, element: ElementRef, theme: &mut Theme) {
        let tag = element.value().name();
        // クラスと手の番号は、ページのスタイルシートとスクリプトのためのものなので除く。
        let own =
            element.value().attrs().filter(|(name, _)| !matches!(*name, "class" | "data-step"));
        let mut attributes: Style = own.map(|(name, value)| (name.into(), value.into())).collect();
        // グループと、題と説明は、それ自体は何も描かない。
        if !matches!(tag, "g" | "title" | "desc") {
            let style = theme.style(element);
            paint(tag, &style, &mut attributes);
            if let Some(size) = attributes.get("font-size") {
                self.smallest_text = self.smallest_text.min(pixels(Some(size)));
            }
            // 縁取りのある文字には、行ごとに下地を敷く。行は、`x` を持つ要素である。
            let is_outlined = tag == "text" && style.get("stroke").is_some_and(|it| it != "none");
            if is_outlined {
                let lines = element.descendent_elements().filter(|it| it.attr("x").is_some());
                for line in lines {
                    self.shapes += &backdrop(line, &style);
                }
            }
        }

        // 下地より後ろに書くので、文字は下地の上に重なる。
        self.shapes += &format!("<{tag}");
        for (name, value) in &attributes {
            self.shapes += &format!(r#" {name}="{}""#, escape(value));
        }
        self.shapes += ">";
        self.children(element, theme);
        self.shapes += &format!("</{tag}>");
    }
}

/// `style` のうち、タグが `tag` の要素に効くものを、`attributes` にコピーする。
fn paint(tag: &str, style: &Style, attributes: &mut Style) {
    // 文字の `stroke` は縁取りで、`backdrop` が代わりをするので、コピーしない。
    let prefixes = match tag {
        "text" | "tspan" => ["fill", "font-", "text-"],
        _ => ["fill", "stroke", "rx"],
    };
    for (name, value) in style {
        if prefixes.iter().any(|prefix| name.starts_with(prefix)) {
            attributes.insert(name.clone(), attribute_value(value));
        }
    }
    // `rx` を書けるのは、この 2 つの要素だけである。
    if !matches!(tag, "rect" | "ellipse") {
        attributes.remove("rx");
    }
}

/// 文字の後ろを通る線を隠す、白い下地。
///
/// ページでは文字を縁取っているが、`paint-order` を知らないリーダーでは縁が文字を塗りつぶす。
/// PDF でも、縁は 1 文字ずつの図形になって重い。
fn backdrop(line: ElementRef, style: &Style) -> String {
    let size = pixels(style.get("font-size").map(String::as_str));
    // 書体はリーダーが決めるので、半角を 0.5 em、全角を 1 em と見積もる。
    let ems: f64 = text(line).chars().map(|it| if it.is_ascii() { 0.5 } else { 1.0 }).sum();
    // 左右に 1 px ずつ、余白を取る。
    let width = ems * size + 2.0;
    // 文字の `x` から、下地の左端までの距離。
    let overhang = match style.get("text-anchor").map(String::as_str) {
        Some("middle") => width / 2.0,
        Some("end") => width - 1.0,
        _ => 1.0,
    };
    let x = pixels(line.attr("x")) - overhang;
    // 文字の `y` はベースラインで、全角の文字の上端は、その 0.88 em 上にある。
    let y = pixels(line.attr("y")) - size * 0.88;
    format!(
        "<rect x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{size}\" rx=\"2\" \
         fill=\"#fff\" fill-opacity=\".8\"/>"
    )
}

/// CSS の値を、属性に書ける形にする。書体は、リーダーの持っているものに任せる。
fn attribute_value(value: &str) -> String {
    if value.ends_with("monospace") {
        return "monospace".to_owned();
    }
    value.trim_end_matches("px").to_owned()
}

/// `12` や `12px` の数。ないか、読めなければ 0 とする。
fn pixels(text: Option<&str>) -> f64 {
    text.and_then(|it| it.trim_end_matches("px").parse().ok()).unwrap_or_default()
}
