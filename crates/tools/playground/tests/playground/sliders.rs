//! つまみで動かす図。選べる値のすべての組で、結末の境目が章の説明と合うことを確かめる。

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result};
use playground::answer;
use serde_json::Value;

// 害のある結末と、ない結末のクラス。
const HARM: &str = "tl-harm";
const SAFE: &str = "tl-safe";

/// 図 `id` のつまみを `values` にしたときの答え。
/// `values` は、単位の 1000 分の 1 で数える。ページと同じく、小数にして送る。
fn request_slide(id: &str, values: [u64; 2]) -> Result<Value> {
    let [first, second] = values.map(|it| it as f64 / 1000.0);
    Ok(serde_json::from_str(&answer(&format!("slide {id} {first} {second}")))?)
}

/// `slide` の、文字列の項目 `field`。なければ空である。
fn text<'a>(slide: &'a Value, field: &str) -> &'a str {
    slide[field].as_str().unwrap_or_default()
}

/// すべての組の結果を `check` に渡す。
/// 図の大きさと目盛りが動かず、害の印が結末と合うことも確かめる。
fn sweep(id: &str, check: impl Fn([u64; 2], &Value)) -> Result<()> {
    let slider = playground::sliders().into_iter().find(|it| it.id == id).context("図がない")?;
    let [first_values, second_values] =
        slider.knobs.map(|it| (it.min..=it.max).step_by(it.step as usize));
    let mut axes = BTreeSet::new();
    for first in first_values {
        for second in second_values.clone() {
            let values = [first, second];
            let slide = request_slide(id, values)?;
            check(values, &slide);

            let svg = text(&slide, "svg");
            let class = text(&slide, "class");
            assert_eq!(svg.contains(HARM), class == HARM, "{values:?}");

            // `tl-link` は時間軸の線で、目盛りとレーンはその前に描いてある。
            let (axis, _) = svg.split_once("tl-link").context("時間軸がない")?;
            axes.insert(axis.to_owned());
        }
    }
    assert_eq!(axes.len(), 1, "つまみの値によって、目盛りかレーンが動く");
    Ok(())
}

/// ページに載せる、図 `id` の初めの値での結果を固定する。`test` は、呼び出したテストの名前である。
fn pin(id: &str, test: &str) -> Result<()> {
    let slider = playground::sliders().into_iter().find(|it| it.id == id);
    let playground::Slider { provenance, caption, knobs, .. } = slider.context("図がない")?;
    // ページと同じ要求で、初めの値の図を得る。
    let slide: snapshot_format::SliderResult =
        serde_json::from_value(request_slide(id, knobs.each_ref().map(|it| it.start))?)?;
    println!("{}\n結末: {}", slide.words.join("\n"), slide.outcome);
    let test = test.to_owned();
    let pinned =
        serde_json::to_value(snapshot_format::Slider { provenance, test, caption, knobs, slide })?;
    let pinned = serde_json::to_string_pretty(&pinned)?;
    insta::with_settings!({
        prepend_module_to_snapshot => false,
        omit_expression => true,
        snapshot_path => "../snapshots",
    }, {
        insta::assert_snapshot!(format!("sliders__{id}"), pinned);
    });
    Ok(())
}

#[test]
fn an_update_is_lost_exactly_when_the_pause_reaches_the_lease() -> Result<()> {
    pin("pause", pinning::enclosing_function(|| ()))?;
    sweep("pause", |[lease, pause], slide| {
        assert_eq!(slide["class"], if pause >= lease { HARM } else { SAFE }, "{lease} {pause}");
        // 消えた値は、箱がどれだけ狭くても、取り消し線をつけて見せる。
        let svg = text(slide, "svg");
        let shows_loss = [">95<", ">97<", "tl-strike"].iter().all(|it| svg.contains(it));
        assert_eq!(shows_loss, pause >= lease, "{lease} {pause}");
        assert!(svg.contains("tl-bolt"), "{lease} {pause}");
        assert!(text(slide, "note").contains(&format!(" {} 秒", lease / 1000)), "{slide}");
    })
}

#[test]
fn holders_overlap_exactly_when_the_margin_is_below_the_formula() -> Result<()> {
    pin("drift", pinning::enclosing_function(|| ()))?;
    sweep("drift", |[drift, margin], slide| {
        // リース期間は 10 秒で、ドリフトのつまみの 1 は、10 ppm である。
        let needed = clocks::margin(Duration::from_secs(10), drift as u32 * 10);
        let is_short = Duration::from_millis(margin) < needed;
        assert_eq!(slide["class"], if is_short { HARM } else { SAFE }, "{drift} {margin}");
    })
}

#[test]
fn a_value_that_no_knob_offers_gets_a_sentence_that_does_not_quote_it() {
    let refusal = r#"{"error":"「マージン」に、その値は選べない。つまみの範囲の中で選び直す。"}"#;
    for margin in ["6.5", "0.25", "-1", "", "NaN", "1e0", "1 1", "<b>", "99999999999999999999"] {
        assert_eq!(answer(&format!("slide drift 25 {margin}")), refusal, "{margin}");
    }
    // 値が足りない要求と、図の名前が違う要求には、知らない要求と同じ答えを返す。
    for request in ["slide", "slide drift", "slide drift 25", "slide <b> 1 1"] {
        assert_eq!(answer(request), answer("unknown"), "{request}");
    }
}
