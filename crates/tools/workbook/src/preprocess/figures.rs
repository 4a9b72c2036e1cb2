//! 図・表・コマンドを HTML にする。
//!
//! Markdown の HTML ブロックは空行で終わるので、どれも 1 行に書く。図の中に id は置かない。

use anyhow::Result;
use chart::{Drawing, LaneKind, Table, Timeline};

use crate::html::typography::{breakable, escape, widen};
use crate::preprocess::numbering::Place;
use crate::preprocess::tables::Grid;
use crate::preprocess::{code, commands};

/// `room` px の場所に収まる、横の図の幅。12 px の文字が 11 px になるまでは縮める。
const fn fitting(room: usize) -> usize {
    room * 12 / 11
}

/// この幅までの横の図は、本文の欄に収まる。
const COLUMN: usize = fitting(680);

/// この幅までの横の図は、幅 1280 の画面で、左右の余白まで使えば収まる。
const SHEET: usize = fitting(976);

/// この幅までの横の図は、幅 1536 の画面に収まる。
const SPREAD: usize = fitting(1232);

/// 縦の図が、縮めずに狭い欄に収まるレーンの数。
const FEW: usize = 5;

/// 横の図と縦の図と、結末の 1 行。
/// どちらの図を見せるかは、欄の幅と、ページでいちばん広い図から、スタイルシートが決める。
pub(crate) fn forms(timeline: &Timeline) -> String {
    forms_with(timeline, &timeline.vertical())
}

/// 縦の図を `down` にした [`forms`]。
pub(super) fn forms_with(timeline: &Timeline, down: &str) -> String {
    let label = escape(&timeline.title);
    let width = timeline.horizontal_width();
    let across = one_line(&timeline.horizontal());
    let names = timeline.vertical_names();
    let down = one_line(down);
    // 横の図が収まる、いちばん狭い場所をクラスで伝える。
    let class = match width {
        _ if width <= COLUMN => "",
        _ if width <= SHEET => " tl-long",
        _ if width <= SPREAD => " tl-vast",
        _ => " tl-endless",
    };
    // 帯はほかのレーンの上に敷くので、縦の図の幅を取らない。
    let lanes = timeline.lanes.iter().filter(|lane| lane.kind != LaneKind::Band).count();
    let crowded = if lanes > FEW { " tl-crowded" } else { "" };
    let outcome = outcome(timeline);
    format!(
        "<div class=\"tl-forms{class}{crowded}\" style=\"--w:{width}px\">\
         <div class=\"tl-scroll\" tabindex=\"0\" role=\"group\" aria-label=\"{label}\">{across}\
         </div>{names}{down}</div>{outcome}"
    )
}

/// 結末の 1 行。色と記号の見えない読者には、害か保護かを言葉で伝える。
fn outcome(timeline: &Timeline) -> String {
    if timeline.outcome.is_empty() {
        return String::new();
    }
    let (class, heading) = match timeline.impact() {
        Some(impact) => (format!(" {}", impact.class()), format!("結末({})", impact.word())),
        None => (String::new(), "結末".to_owned()),
    };
    let words = breakable(&timeline.outcome);
    format!(
        "<p class=\"outcome{class}\">\
         <span class=\"visually-hidden\" data-unsearched>{heading}: </span>{words}</p>"
    )
}

/// 絵。番号・キャプション・言葉での説明が付く。
///
/// SVG は、広いところと狭いところのものが並ぶ。
/// スタイルシートが、置かれた場所の幅で 1 つだけを見せる。
#[must_use]
pub(crate) fn drawing(drawing: &Drawing, place: &Place, caption: &str) -> String {
    let Place { id, label, .. } = place;
    let svg = one_line(&drawing.svg);
    let caption = figcaption(place, caption);
    let words = in_words(&bullets(&drawing.words));
    format!(
        "<figure class=\"timeline drawing\" id=\"{id}\" aria-label=\"{label}\">\
         <div class=\"sheet\">{svg}</div>{caption}{words}</figure>"
    )
}

/// 順序のない箇条書き。
pub(super) fn bullets(lines: &[String]) -> String {
    let items: String = lines.iter().map(|line| format!("<li>{}</li>", escape(line))).collect();
    format!("<ul>{items}</ul>")
}

/// 図の代わりになる箇条書き `list` を、畳んだもの。
/// キャプションの中に置くと図の名前として読み上げられるので、その隣に置く。
pub(super) fn in_words(list: &str) -> String {
    format!(
        "<details class=\"in-words\"><summary data-unsearched>図を言葉で読む</summary>\
         {list}</details>"
    )
}

/// 畳んだ、テストのコマンド。キャプションと同じ行に続く。
fn tests(commands: &[String]) -> String {
    if commands.is_empty() {
        return String::new();
    }
    let lines: String = commands.iter().map(|line| format!("<code>{line}</code>")).collect();
    format!(
        r#"<details class="its-test" data-unsearched><summary>テスト</summary>{lines}</details>"#
    )
}

/// 番号、キャプション、出どころと、テストのコマンド。
pub(crate) fn figcaption(place: &Place, caption: &str) -> String {
    let Place { id, label, .. } = place;
    let caption = escape(caption);
    let provenance = place.provenance.label();
    let tests = tests(&place.commands);
    format!(
        "<figcaption><a class=\"fig-no\" href=\"#{id}\">{label}</a> {caption}\
         <span class=\"provenance\" data-unsearched>({provenance})</span></figcaption>{tests}"
    )
}

/// SVG を 1 行にする。改行は要素の切れ目にあるので、空白でつないでも絵は変わらない。
pub(crate) fn one_line(svg: &str) -> String {
    svg.lines().map(str::trim).collect::<Vec<_>>().join(" ").trim().to_owned()
}

/// 表。番号とキャプションが付く。`address` は、セルの指す図や表の名前から、そのアドレスを引く。
///
/// # Errors
/// セルの指す先が、本のどこにもないとき。
pub(crate) fn table(
    table: &Table,
    place: &Place,
    caption: &str,
    address: &dyn Fn(&str) -> Result<String>,
) -> Result<String> {
    let Place { id, label, .. } = place;
    let caption = figcaption(place, caption);
    let grid = Grid::of_data(&table.header, &table.rows, address)?.html();
    Ok(format!(r#"<figure class="data" id="{id}" aria-label="{label}">{caption}{grid}</figure>"#))
}

/// コマンドと、その出力。
#[must_use]
pub(crate) fn command(line: &str, output: &str) -> String {
    let body = widen(&format!("$ {line}\n{}", output.trim_end()));
    let pre = format!(r#"<pre class="command" tabindex="0"><code>{body}</code></pre>"#);
    code::labeled(commands::folder(line), pre)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_begins_with_a_prompt_and_has_no_blank_line() {
        let html = command("cargo test", "ok\n\nend\n");
        assert_eq!(
            html,
            "<pre class=\"command\" tabindex=\"0\">\
             <code>$ cargo test&#10;ok&#10;&#10;end</code></pre>"
        );
    }

    #[test]
    fn table_headings_name_rows_and_columns() {
        let content = Table {
            header: vec!["方法".into(), "結果".into()],
            rows: vec![
                vec!["A & B".into(), "<拒否>".into()],
                vec!["待つ [a::c]".into(), "✗ 消える [a::b]".into()],
            ],
        };
        let place = Place::sample("tbl-fencing-ways", "表 4-1");
        let html = table(&content, &place, "比べる", &|to| Ok(format!("#{to}"))).unwrap();
        assert!(html.contains(r##"<td><a class="result harm" href="#a::b">"##), "{html}");
        assert!(html.contains(r##"<a href="#a::c">待つ</a></th>"##), "{html}");
        assert!(html.starts_with(
            r#"<figure class="data" id="tbl-fencing-ways" aria-label="表 4-1"><figcaption>"#
        ));
        assert!(html.contains(r#"<th scope="col">方法</th><th scope="col">結果</th>"#));
        assert!(html.contains(r#"<th scope="row">A &amp; B</th><td>&lt;拒否&gt;</td>"#));
        assert!(!html.contains('\n'));
    }
}
