//! 図を、本に載せる SVG にする。色と線は、ブラウザが `paint.js` で求める。

use std::collections::HashMap;

use anyhow::{Result, ensure};
use scraper::{ElementRef, Html};

use crate::markup::{all, text};

const PAINT: &str = include_str!("paint.js");
const THEME: &str = include_str!("../../../../theme/book.css");

/// 紙のうち、図に使える幅と高さ。単位は px で、`publish.css` の `@page` に合わせてある。
const ROOM_WIDTH: f64 = 626.0;
const ROOM_HEIGHT: f64 = 810.0;
/// 本文の幅。図は、文字が小さくなりすぎるときだけ、ここから余白へはみ出す。
const MEASURE: f64 = 566.0;
/// 紙でのふつうの倍率。図の文字が、キャプションと同じ大きさになる。
const SCALE: f64 = 0.83;
/// 紙に載せる文字の、いちばん小さい大きさ。7 pt を px にして切り上げた。
const LEGIBLE: f64 = 9.35;

/// HTML を受け取り、そのスクリプトを動かしたあとの HTML を返すもの。
pub(crate) type Evaluate<'a> = &'a dyn Fn(&str) -> Result<String>;

/// ページの `<svg>` の HTML から、描き終えた図を引く表。
pub(crate) struct Figures(HashMap<String, Figure>);

impl Figures {
    /// `pages` のすべての図を、スタイルシート `css` の明るい配色で描く。
    pub(crate) fn paint(pages: &[Html], css: &str, evaluate: Evaluate) -> Result<Figures> {
        let mains = pages.iter().flat_map(|page| all(page.root_element(), "main"));
        let svgs: Vec<_> = mains.flat_map(|main| all(main, "svg")).collect();
        let figures: String = svgs.iter().map(|svg| in_its_figure(*svg)).collect();
        // 隠しておけば、ブラウザはレイアウトを省く。
        let page = format!(
            "<!DOCTYPE html><html data-theme=\"light\"><meta charset=\"utf-8\">\
             <style>{css}</style><div hidden>{figures}</div><script>{PAINT}</script>"
        );
        let painted = Html::parse_document(&evaluate(&page)?);
        let outputs: Vec<_> = all(painted.root_element(), "output").collect();
        ensure!(outputs.len() == svgs.len(), "Chromium で、図を描けなかった。");

        let mut figures = HashMap::new();
        for (svg, output) in svgs.into_iter().zip(outputs) {
            let figure = Figure {
                width: pixels(svg, "width"),
                height: pixels(svg, "height"),
                shapes: text(output),
                smallest_text: pixels(output, "data-smallest"),
            };
            figures.insert(svg.html(), figure);
        }
        Ok(Figures(figures))
    }

    /// [`Figures::paint`] に渡したページにある `svg` の、描き終えた図。
    pub(crate) fn of(&self, svg: ElementRef) -> &Figure {
        &self.0[&svg.html()]
    }
}

/// 描き終えた図。
pub(crate) struct Figure {
    /// 元の幅。単位は px
    pub(crate) width: f64,
    /// 元の高さ
    pub(crate) height: f64,
    /// `<svg>` の中身
    pub(crate) shapes: String,
    /// いちばん小さい文字の大きさ。図をどこまで縮められるかを決める
    smallest_text: f64,
}

impl Figure {
    /// 文字を 7 pt より小さくせずに、紙の幅に収まるか。
    pub(crate) fn fits_paper(&self) -> bool {
        self.width * LEGIBLE / self.smallest_text <= ROOM_WIDTH
    }

    /// 紙での幅を指定した `<svg>`。電子書籍での幅は、スタイルシートが決める。
    pub(crate) fn svg(&self) -> String {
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
}

/// `text` の `var(--ink)` などを、テーマの明るい配色の値にする。変数を読めないリーダーがある。
pub(crate) fn in_light_colours(text: &str) -> String {
    let mut text = text.to_owned();
    for (name, pair) in THEME.lines().filter_map(|line| line.trim().split_once(": light-dark(")) {
        let light = pair.split(',').next().unwrap_or_default();
        text = text.replace(&format!("var({name})"), light);
    }
    text
}

/// `svg` を、ページと同じクラスの `<figure>` で囲む。そのクラスで、文字の大きさの変わる図がある。
fn in_its_figure(svg: ElementRef) -> String {
    let mut around = svg.ancestors().filter_map(ElementRef::wrap);
    let figure = around.find(|it| it.value().name() == "figure");
    let class = figure.and_then(|it| it.attr("class")).unwrap_or_default();
    format!(r#"<figure class="{class}">{}</figure>"#, svg.html())
}

/// `element` の属性 `name` の数。ないか、読めなければ 0 とする。
fn pixels(element: ElementRef, name: &str) -> f64 {
    element.attr(name).and_then(|it| it.parse().ok()).unwrap_or_default()
}
