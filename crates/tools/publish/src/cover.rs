//! 本の初めの表紙と、終わりの奥付。

use anyhow::Result;
use scraper::ElementRef;

use crate::figure::{Figure, Figures, in_light_colours};
use crate::markup::{escape, first, text};

/// 本のバージョン。
pub const VERSION: &str = env!("CARGO_PKG_VERSION");
const LICENSE: &str = include_str!("../../../../LICENSE-MIT");

/// 表紙の SVG。題、紹介、図、対象読者は、Web 版の表紙のページ `home` から取る。
pub fn svg(home: ElementRef, figures: &Figures) -> Result<String> {
    // 題は、小さく書く前半(`<span>` の中)と、大きく書く後半からなる。
    let title = first(home, "h1")?;
    let lead = escape(&text(first(title, "span")?));
    let main = escape(&text(title)).replacen(&lead, "", 1);

    let promise = promise(first(home, "promise")?);
    let picture = picture(figures.of(first(home, "tl-across")?));
    let audience = escape(&text(first(home, "audience")?));

    // 縦横比は B5 判に合わせる。上の色の帯に題と紹介を白抜きで置き、その下に図と対象読者を置く。
    let svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" viewBox=\"0 0 728 1028\" \
            font-family=\"sans-serif\">\
            <title>{lead}{main}</title>\n\
            <rect width=\"728\" height=\"1028\" fill=\"var(--ground)\"/>\
            <rect width=\"728\" height=\"470\" fill=\"var(--accent)\"/>\n\
            <g fill=\"var(--ground)\">\
                <text x=\"64\" y=\"160\" font-size=\"44\" letter-spacing=\"8\">{lead}</text>\n\
                <text x=\"58\" y=\"290\" font-size=\"116\" font-weight=\"700\">{main}</text>\
                <text font-size=\"22\">{promise}</text>\
            </g>\n\
            {picture}\n\
            <text x=\"64\" y=\"968\" font-size=\"19\" fill=\"var(--ink)\">{audience}</text>\
        </svg>"
    );
    Ok(in_light_colours(&svg))
}

/// 題の下に置く、2 行の紹介。原稿の `paragraph` は、1 行ずつ `<span>` で囲んである。
fn promise(paragraph: ElementRef) -> String {
    let baselines = [372, 408];
    let mut lines = String::new();
    for (line, y) in paragraph.text().zip(baselines) {
        lines += &format!(r#"<tspan x="64" y="{y}">{}</tspan>"#, escape(line));
    }
    lines
}

/// 図を、色の帯の下に空いた、幅 600、高さ 370 の場所に収める。
fn picture(Figure { width, height, shapes, .. }: &Figure) -> String {
    let scale = (600.0 / width).min(370.0 / height);
    format!(r#"<g transform="translate(64 530) scale({scale:.3})">{shapes}</g>"#)
}

/// 書名が `title` の本の奥付。著作権の表示は、`LICENSE-MIT` から取る。
pub fn colophon(title: &str) -> String {
    let copyright = LICENSE.lines().find(|it| it.starts_with("Copyright")).unwrap_or_default();
    format!(
        "<div class=\"colophon\">\
            <p class=\"name\">{title}</p>\
            <p>バージョン {VERSION}</p>\
            <p>{}<br/>ライセンス　MIT または Apache License 2.0</p>\
        </div>",
        copyright.replace("(c)", "©")
    )
}
