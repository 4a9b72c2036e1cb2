//! README の図とテストは、章のものと同じである。

use anyhow::{Context as _, Result, ensure};
use chart::{Impact, Timeline};
use regex::Regex;
use tests::{read, root};
use workbook::assets::styles::with_fallbacks;
use workbook::library::Library;

#[test]
fn the_printed_test_is_the_chapters() -> Result<()> {
    let readme = read("README.md")?;
    let printed = Regex::new("(?s)```rust\n(.*?)```")?.captures(&readme).context("テストがない")?;
    let file = "crates/chapters/04-fencing/tests/chapter.rs";
    ensure!(read(file)?.contains(&printed[1]), "README のテストを、{file} のものに合わせる");
    Ok(())
}

#[test]
fn the_pictures_are_the_pinned_timelines() -> Result<()> {
    let library = Library::read(&root())?;
    let off = library.find("fencing::gc_pause_unfenced")?.timeline()?;
    let on = library.find("fencing::gc_pause")?.timeline()?;
    for (path, timeline, other, heading) in [
        (".github/unfenced.svg", off, on, "フェンシングなし"),
        (".github/fenced.svg", on, off, "フェンシングあり"),
    ] {
        let drawn = picture(timeline, other, heading)?;
        pinning::pin(&root().to_string_lossy(), path, &drawn)?;
    }
    Ok(())
}

/// 図の左右の余白。
const SIDE: usize = 16;
/// 見出しを書く、上の余白。
const TOP: usize = 48;
/// 結末を書く、下の余白。
const BOTTOM: usize = 56;

/// 見出しと結末を添えた、縦の図。GitHub は本のスタイルシートを読まないので、図の中に入れる。
fn picture(timeline: &Timeline, other: &Timeline, heading: &str) -> Result<String> {
    let svg = timeline.vertical_beside(other);
    let size =
        Regex::new(r#"viewBox="0 0 (\d+) (\d+)""#)?.captures(&svg).context("大きさがない")?;
    let width = size[1].parse::<usize>()? + 2 * SIDE;
    let height = size[2].parse::<usize>()? + TOP + BOTTOM;

    let book = read("theme/book.css")?;
    // 配色の変数は、スタイルシートの最初の規則にある。
    let colours = book.split_inclusive('}').next().context("配色がない")?;
    let style = with_fallbacks(&(colours.to_owned() + &read("theme/timeline.css")?))?;
    let colour = if timeline.impact() == Some(Impact::Harm) { "harm" } else { "safe" };
    let outcome = &timeline.outcome;
    // 結末は、下の余白の中に書く。
    let baseline = height - 22;
    Ok(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" \
         width=\"{width}\" height=\"{height}\"\n  \
         style=\"font: 700 13px var(--body); text-anchor: middle\">\n\
         <!-- tests/book/readme.rs が作る。手で直さない。 -->\n\
         <style><![CDATA[{style}]]></style>\n\
         <rect width=\"100%\" height=\"100%\" rx=\"6\" style=\"fill: var(--ground)\"/>\n\
         <text x=\"50%\" y=\"28\" style=\"fill: var(--ink); font-size: 16px\">{heading}</text>\n\
         <g transform=\"translate({SIDE} {TOP})\" \
         style=\"font-weight: 400; text-anchor: start\">{svg}</g>\n\
         <text x=\"50%\" y=\"{baseline}\" style=\"fill: var(--{colour})\">{outcome}</text>\n\
         </svg>\n"
    ))
}
