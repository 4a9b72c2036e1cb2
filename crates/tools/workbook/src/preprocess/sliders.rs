//! つまみで動かす図を、初めの値で実行した結果から HTML にする。
//!
//! スクリプトのない読者と紙には、つまみを隠して、
//! 値の書かれたふつうの図として見せる(`theme/player.css`)。

use std::path::Path;

use anyhow::{Context as _, Result};
use snapshot_format::{Knob, PLAYGROUND, Slider, SliderResult};

use crate::html::typography::escape;
use crate::library::test_command;
use crate::preprocess::figures::{bullets, figcaption, in_words};
use crate::preprocess::numbering::Place;

/// 図 `id` の HTML。出どころは、`place` のものではなく、固定されたものを示す。
pub(super) fn figure(root: &Path, id: &str, place: &Place) -> Result<String> {
    let Slider { provenance, test, caption, knobs, slide } = read(root, id)?;
    let knobs: String = (1..).zip(&knobs).map(|(nth, it)| knob(it, &place.id, nth)).collect();
    let SliderResult { svg, words, class, outcome, note } = slide;
    let words = in_words(&bullets(&words));
    let commands = vec![test_command("playground", &test)];
    let caption = figcaption(&Place { provenance, commands, ..place.clone() }, &caption);
    let outcome = escape(&outcome);
    let note = escape(&note);
    let Place { id: anchor, label, .. } = place;
    Ok(format!(
        "<figure class=\"timeline slider\" id=\"{anchor}\" aria-label=\"{label}\" \
         data-slider=\"{id}\"><div class=\"sheet\">{svg}</div>\
         <p class=\"outcome {class}\" role=\"status\">{outcome}</p>\
         <div class=\"sl-knobs\">{knobs}</div>\
         <p class=\"sl-note\" role=\"status\">{note}</p>{caption}{words}</figure>"
    ))
}

/// 図 `id` の、固定したスナップショットを読む。
fn read(root: &Path, id: &str) -> Result<Slider> {
    let file = format!("{PLAYGROUND}/tests/snapshots/sliders__{id}.snap");
    let text = snapshot_format::read(&root.join(&file))?.with_context(|| {
        format!(
            "{id} という、つまみで動かす図はない。\
             足したばかりなら、先に INSTA_UPDATE=always cargo test -p playground で固定する。"
        )
    })?;
    serde_json::from_str(&text).with_context(|| format!("{file} を読めない。git restore で戻す"))
}

/// 図 `anchor` の `nth` 番目のつまみ。
///
/// 読み込み直したときに、ブラウザがつまみだけを前の位置へ戻さないように、`autocomplete` を切る。
fn knob(knob: &Knob, anchor: &str, nth: usize) -> String {
    // つまみの値は、単位の 1000 分の 1 で固定してある。
    let [min, max, step, start] =
        [knob.min, knob.max, knob.step, knob.start].map(|it| it as f64 / 1000.0);
    let name = escape(&knob.name);
    let unit = escape(&knob.unit);
    format!(
        "<div><label for=\"{anchor}-{nth}\">{name}</label> <b>{start}{unit}</b>\
         <input id=\"{anchor}-{nth}\" type=\"range\" min=\"{min}\" max=\"{max}\" step=\"{step}\" \
         value=\"{start}\" aria-valuetext=\"{start}{unit}\" \
         data-unit=\"{unit}\" autocomplete=\"off\"></div>"
    )
}

#[cfg(test)]
mod tests {
    use snapshot_format::Provenance;

    use super::*;

    #[test]
    fn a_slider_shows_its_pinned_provenance_and_an_unknown_one_is_refused() {
        let root = crate::system::root::find().unwrap();
        // `place` には、固定したもの(モデル)とは違う出どころを入れておく。
        let place =
            Place { provenance: Provenance::Search, ..Place::sample("slider-drift", "図 1-1") };
        let html = figure(&root, "drift", &place).unwrap();
        assert!(html.contains(">(モデル)<") && !html.contains('\n'), "{html}");
        assert!(html.contains(r#"step="0.5" value="2.5" aria-valuetext="2.5 秒""#), "{html}");
        let refusal = figure(&root, "drif", &place).unwrap_err().to_string();
        assert!(refusal.starts_with("drif という、つまみで動かす図はない。"), "{refusal}");
    }
}
