//! 概念図の SVG を検査し、ページに埋め込める形にする。
//!
//! 手で描いたファイルも、章がモデルの状態から描いて固定した絵も、同じ検査を通る。
//! 通すのは図形と文字とクラスだけなので、配色は必ずテーマに従い、
//! 全ページをつないだ印刷用のページでも id が重ならない。
//!
//! # 概念図を足す
//!
//! 1. `book/diagrams/introduction/cast.svg` にならって、`book/diagrams/章/名前.svg` を書く。
//!    `viewBox` の幅は、幅 360 px の画面の本文と同じ 324 にする。
//! 2. `<title>` に題を、`<desc>` に、図を見なくても同じことが分かる文を 1 行ずつ書く。
//! 3. ページに `{{#diagram 章::名前 キャプション}}` と書き、`cargo run` で見ながら直す。
//!    保存すれば、ページが読み直される。
//! 4. `tests/browser/run pages.test.mjs` で、文字の重なり、はみ出し、コントラストを確かめる。
//!
//! ログの中身のような、実行して初めて分かる値は、手で書かない。
//! `crates/chapters/16-consensus/src/narrate/logs.rs` にならって状態から SVG を作る。
//! それを `Figure::drawing` に、その実行の出どころとともに渡して固定する。
//! 置き方と検査は、手で描いた図と同じである。
//!
//! 使えるのは図形と文字だけで、色や `id` を書くとビルドが止まる。
//! 矢じりは `M先端 l-4.5 -9h9z`(下向き)のような `<path>` で描き、見た目は次のクラスを重ねて決める。
//!
//! - 色(`<g>` につければ中身にも効く): クライアントは `dg-a`、`dg-b`、`dg-c`、補足は `dg-dim`、
//!   害は `dg-harm`、保護は `dg-safe`、塗りつぶしの上は `dg-inverse`
//! - 面: 薄く塗った箱は `dg-box`、枠線だけなら `dg-frame`、
//!   枠線のない面は `dg-area`、塗りつぶしは `dg-solid`
//! - 線: 矢印は `dg-line`、罫線は `dg-rule`、停止中のしま模様は `dg-stripes`。
//!   `dg-dashed` で破線に、`dg-bold` で太くする
//! - 故障は `dg-fault` の枠で囲み、前のコマから変わらないものは `dg-same` で薄くする
//! - 文字(指定しなければ 13 px で中央ぞろえ): 名前は `dg-name`、
//!   注記は `dg-note`、コードは `dg-code`。
//!   太字は `dg-bold`、左と右にそろえるなら `dg-start` と `dg-end`

use anyhow::{Context as _, Result, bail, ensure};
use chart::Drawing;
use html5ever::tokenizer::{Tag, TagKind, Token};

use crate::html::tokens::tokenize;
use crate::html::typography::escape;

/// 手で描いた概念図を置くディレクトリ。`章/名前.svg` が `章::名前` になる。
pub(crate) const FOLDER: &str = "book/diagrams";

/// 幅 360 px の画面での、本文の幅。この幅で描けば、どの画面でも文字が縮まない。
const WIDTH: &str = "324";

/// 使える要素と属性。空白で区切る。
const ELEMENTS: &str = "g rect circle ellipse line path polygon polyline text tspan";
const ATTRIBUTES: &str =
    "class transform d points x y dx dy width height x1 y1 x2 y2 cx cy r rx ry";

/// `source` の SVG を検査し、ページに置く絵にする。
/// 題と説明は、SVG の `<title>` と `<desc>` に書いてもよい。
///
/// # Errors
/// 題か説明がないとき。幅が違うとき。色、スクリプト、参照のように、図形と文字でないものがあるとき。
pub(crate) fn prepare(source: Drawing) -> Result<Drawing> {
    let description = source.words.join("\n");
    let mut reader = Validator { title: source.title, description, ..Validator::default() };
    for (token, line) in tokenize(&source.svg) {
        reader.read(token).with_context(|| format!("{line} 行目"))?;
    }
    reader.finish()
}

/// 字句を 1 つずつ検査しながら、ページに置く絵を作るもの。
#[derive(Default)]
struct Validator {
    /// まだ閉じていない要素。外側から並ぶ
    open: Vec<String>,
    /// `viewBox` の高さ。いちばん外の `<svg>` を読むまでは `None`
    height: Option<u16>,
    title: String,
    description: String,
    /// 検査を通った図形と文字
    body: String,
}

impl Validator {
    fn read(&mut self, token: Token) -> Result<()> {
        match token {
            Token::TagToken(tag) if tag.kind == TagKind::StartTag => self.start(&tag),
            Token::TagToken(tag) => self.end(&tag.name),
            Token::CharacterTokens(text) => self.text(&text),
            _ => Ok(()),
        }
    }

    /// 始まりのタグを検査し、図形と文字の要素なら `body` に書く。
    fn start(&mut self, tag: &Tag) -> Result<()> {
        match &*tag.name {
            // いちばん外の `<svg>` と、題と説明は、`finish` が書き直す。
            "svg" if self.height.is_none() => self.height = Some(height(tag)?),
            _ if self.open.is_empty() => bail!("全体を 1 つの <svg> で囲む。"),
            "title" | "desc" => {}
            _ => self.body += &start_tag(tag)?,
        }
        self.open.push(tag.name.to_string());
        if tag.self_closing { self.end(&tag.name) } else { Ok(()) }
    }

    /// 終わりのタグが、最後に開いた要素と対になることを確かめる。
    fn end(&mut self, name: &str) -> Result<()> {
        let open = self.open.pop().with_context(|| format!("</{name}> が余っている。消す。"))?;
        ensure!(open == name, unclosed(&open));
        if is_in(ELEMENTS, name) {
            self.body += &format!("</{name}>");
        }
        Ok(())
    }

    /// 文字を、それを囲む要素に応じて、題か説明か図に足す。
    fn text(&mut self, text: &str) -> Result<()> {
        match self.open.last().map(String::as_str) {
            Some("title") => self.title += text,
            Some("desc") => self.description += text,
            Some("text" | "tspan") => self.body += &escape(text),
            _ => ensure!(
                text.trim().is_empty(),
                "「{}」は表示されない。<text> で囲む。",
                text.trim()
            ),
        }
        Ok(())
    }

    /// 題と説明がそろっていることを確かめ、全体を `<svg>` で囲む。
    fn finish(self) -> Result<Drawing> {
        if let Some(open) = self.open.last() {
            bail!(unclosed(open));
        }
        let height = self.height.context("<svg> がない。")?;
        let title = self.title.trim().to_owned();
        ensure!(!title.is_empty(), "題がない。何の図かを <title> に書く。");
        let lines = self.description.lines().map(str::trim).filter(|line| !line.is_empty());
        let words: Vec<String> = lines.map(str::to_owned).collect();
        ensure!(
            !words.is_empty(),
            "説明がない。図を見なくても同じことが分かる文を、<desc> に 1 行ずつ書く。"
        );
        let svg = format!(
            "<svg class=\"dg\" viewBox=\"0 0 {WIDTH} {height}\" width=\"{WIDTH}\" \
             height=\"{height}\" role=\"img\"><title>{}</title><desc>{}</desc>{}</svg>",
            escape(&title),
            escape(&words.concat()),
            self.body
        );
        Ok(Drawing { title, svg, words })
    }
}

fn unclosed(name: &str) -> String {
    format!("<{name}> が閉じていない。</{name}> を足すか、/> で終える。")
}

/// 空白で区切った `names` の中に、`name` があるか。
fn is_in(names: &str, name: &str) -> bool {
    names.split(' ').any(|known| known == name)
}

/// いちばん外の `<svg>` の `viewBox` にある高さ。
fn height(root: &Tag) -> Result<u16> {
    let mut height = None;
    for attribute in &root.attrs {
        // 字句解析が、名前を小文字にしている。
        match &*attribute.name.local {
            "viewbox" => height = attribute.value.strip_prefix(&format!("0 0 {WIDTH} ")),
            // 書いてもよいが、ページに置く絵には引き継がない。
            "xmlns" | "width" | "height" => {}
            name => bail!("<svg> の {name} は使えない。{}", remedy(name)),
        }
    }
    height.and_then(|height| height.parse().ok()).with_context(|| {
        format!("狭い画面で文字が縮まないように、viewBox は \"0 0 {WIDTH} 高さ\" と整数で書く。")
    })
}

/// 要素と属性がどれも使えるものなら、始まりのタグの HTML を返す。
fn start_tag(tag: &Tag) -> Result<String> {
    let element: &str = &tag.name;
    ensure!(is_in(ELEMENTS, element), "<{element}> は使えない。{}", remedy(element));
    let mut html = format!("<{element}");
    for attribute in &tag.attrs {
        let name: &str = &attribute.name.local;
        ensure!(is_in(ATTRIBUTES, name), "<{element}> の {name} は使えない。{}", remedy(name));
        html += &format!(r#" {name}="{}""#, escape(&attribute.value));
    }
    Ok(html + ">")
}

/// 使えない要素や属性 `name` の、理由と直し方。
fn remedy(name: &str) -> &'static str {
    let starts_with = |prefixes: &str| prefixes.split(' ').any(|prefix| name.starts_with(prefix));
    if starts_with("fill stroke style color opacity font text-") {
        "色や線や書体を直接書くと配色に従わないので、dg-a や dg-box のようなクラスで指定する。"
    } else if starts_with("script on") {
        "概念図はスクリプトなしで読めるようにするので、消す。"
    } else if is_in("a href xlink:href image use foreignobject", name) {
        "ほかのファイルやサイトは参照せず、図形をこの SVG の中に描く。"
    } else if starts_with("id defs marker") {
        "id は印刷用のページで重なるので使わず、矢じりも <path> で描く。"
    } else {
        "図形と文字と、その座標とクラスだけで描く。"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALTERNATIVE: &str = "<title>題</title><desc>文。</desc>";

    fn prepared(svg: &str) -> Result<Drawing> {
        prepare(Drawing { title: String::new(), svg: svg.to_owned(), words: Vec::new() })
    }

    fn refusal(inside: &str) -> String {
        let svg = format!("<svg viewBox=\"0 0 324 90\">\n{inside}</svg>");
        format!("{:#}", prepared(&svg).unwrap_err())
    }

    #[test]
    fn a_source_becomes_an_image_with_its_alternative() {
        let drawing = prepared(
            r#"<?xml version="1.0"?>
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 324 90">
              <title>題</title>
              <desc>
                1 &lt; 2 である。
                拒否する。
              </desc>
              <!-- 注釈 -->
              <g class="dg-a"><path d="M0 0H9"/><text x="1">1 &lt; 2</text></g>
            </svg>"#,
        )
        .unwrap();
        assert_eq!(drawing.words, ["1 < 2 である。", "拒否する。"]);
        assert_eq!(
            drawing.svg,
            "<svg class=\"dg\" viewBox=\"0 0 324 90\" width=\"324\" height=\"90\" role=\"img\">\
             <title>題</title><desc>1 &lt; 2 である。拒否する。</desc><g class=\"dg-a\">\
             <path d=\"M0 0H9\"></path><text x=\"1\">1 &lt; 2</text></g></svg>"
        );
    }

    #[test]
    fn a_title_and_a_description_are_required() {
        assert!(refusal("<desc>文。</desc>").starts_with("題がない。"));
        assert!(refusal("<title>題</title><desc> </desc>").starts_with("説明がない。"));
    }

    #[test]
    fn anything_but_shapes_and_text_is_refused_with_its_line_and_a_remedy() {
        for (wrong, what, remedy) in [
            (r##"<rect fill="#fff"/>"##, "<rect> の fill", "クラスで指定する"),
            (r#"<g style="color:red"/>"#, "<g> の style", "クラスで指定する"),
            ("<style>g{}</style>", "<style>", "クラスで指定する"),
            ("<script>f()</script>", "<script>", "スクリプトなしで"),
            (r#"<g onclick="f()"/>"#, "<g> の onclick", "スクリプトなしで"),
            (r#"<image href="https://example.com/a.png"/>"#, "<image>", "参照せず"),
            ("<foreignObject/>", "<foreignobject>", "参照せず"),
            (r#"<g id="a"/>"#, "<g> の id", "印刷用のページで重なる"),
            ("<svg/>", "<svg>", "図形と文字"),
        ] {
            let told = refusal(&format!("{ALTERNATIVE}{wrong}"));
            assert!(told.starts_with(&format!("2 行目: {what} は使えない。")), "{told}");
            assert!(told.contains(remedy), "{told}");
        }
    }

    #[test]
    fn a_malformed_source_is_refused() {
        assert!(refusal("<g>").contains("<g> が閉じていない。"));
        assert!(refusal("</svg>").contains("</svg> が余っている。"));
        assert!(refusal("言葉").contains("「言葉」は表示されない。"));
        for (svg, reason) in [
            ("", "<svg> がない。"),
            ("<g/>", "1 つの <svg> で囲む。"),
            (r#"<svg viewBox="0 0 324 90">"#, "<svg> が閉じていない。"),
            (r#"<svg viewBox="0 0 640 90"/>"#, "\"0 0 324 高さ\""),
            (r#"<svg viewBox="0 0 324 90" onload="f()"/>"#, "<svg> の onload は使えない。"),
        ] {
            let told = format!("{:#}", prepared(svg).unwrap_err());
            assert!(told.contains(reason), "{told}");
        }
    }
}
