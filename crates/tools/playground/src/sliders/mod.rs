//! 2 つのつまみを動かすと、その値で章のプログラムを実行し直す図。
//!
//! 1 回の答えは 1 本の筋書きの実行で、探索はしない。
//! 害があるかどうかは、式ではなく実行の記録から決める。

mod drift;
mod pause;
mod picture;

use std::ops::RangeInclusive;

use chart::{Impact, mark_phrases};
use snapshot_format::{Knob, Provenance, SliderResult};
use track::engine::seconds;

use crate::session::Error;

/// つまみで動かす 1 つの図。
pub struct Slider {
    /// 原稿の指示と要求に書く名前
    pub id: &'static str,
    /// 図の出どころ
    pub provenance: Provenance,
    /// 動かさない設定と、図の読み方
    pub caption: String,
    /// つまみ。要求には、この順に値を書く
    pub knobs: [Knob; 2],
    /// つまみの値で実行して、図にする
    slide_at: fn([u64; 2]) -> SliderResult,
}

/// すべての図。本に出てくる順。
#[must_use]
pub fn all() -> [Slider; 2] {
    [pause::slider(), drift::slider()]
}

/// `名前 値 値` の形の要求に答える。
pub(crate) fn slide(request: &str) -> Result<SliderResult, Error> {
    let parts: Vec<_> = request.splitn(3, ' ').collect();
    let [id, first, second] = parts[..] else { return Err(Error::UnknownRequest) };
    let slider = all().into_iter().find(|it| it.id == id).ok_or(Error::UnknownRequest)?;
    let values = [read(&slider.knobs[0], first)?, read(&slider.knobs[1], second)?];
    let slide = (slider.slide_at)(values);
    // 結末は、スクリプトがただの文字として書き直す。折る位置も、文字で示す。
    Ok(SliderResult { outcome: mark_phrases(&slide.outcome), ..slide })
}

/// 単位 1 つ分の、[`Knob`] の値。
const ONE: u64 = 1000;

/// 1 秒ずつ動くつまみ。引数の単位は秒である。
fn seconds_knob(name: &str, range: RangeInclusive<u64>, start: u64) -> Knob {
    Knob {
        name: name.into(),
        unit: " 秒".into(),
        min: range.start() * ONE,
        max: range.end() * ONE,
        step: ONE,
        start: start * ONE,
    }
}

/// `text` を、`knob` の値として読む。
///
/// 選べる値と同じ書き方のものだけを受け取るので、範囲の外の数も、数でないものも、
/// モデルには届かない。
fn read(knob: &Knob, text: &str) -> Result<u64, Error> {
    let mut values = (knob.min..=knob.max).step_by(knob.step as usize);
    // `seconds` は 1000 で割った小数を書くだけなので、単位が秒でないつまみにも使える。
    values.find(|it| seconds(*it) == text).ok_or_else(|| Error::OutOfRange(knob.name.clone()))
}

/// 結末の行のクラス。結果の表と同じく、害のない実行には保護と同じ記号をつける。
fn class(is_harmful: bool) -> String {
    if is_harmful { Impact::Harm } else { Impact::Protection }.class().into()
}
