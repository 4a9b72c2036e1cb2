//! つまみで動かす図のうち、WebAssembly を動かさなくてもページに出すもの。

use serde::{Deserialize, Serialize};

use crate::provenance::Provenance;

/// 固定した 1 つの図。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Slider {
    /// 図の出どころ
    pub provenance: Provenance,
    /// 固定したテストの関数の名前
    pub test: String,
    /// 動かさない設定と、図の読み方
    pub caption: String,
    /// つまみ
    pub knobs: [Knob; 2],
    /// つまみの初めの値で実行した結果
    pub slide: SliderResult,
}

/// つまみ。値は、どれも [`Knob::unit`] の 1000 分の 1 で数える。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Knob {
    /// 動かす量の名前
    pub name: String,
    /// 数の後ろに続ける単位。空白が要るなら、それも含む
    pub unit: String,
    /// 最小の値
    pub min: u64,
    /// 最大の値
    pub max: u64,
    /// 選べる値の間隔
    pub step: u64,
    /// 初めの値
    pub start: u64,
}

/// 1 組の値で実行した結果。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SliderResult {
    /// 時間の長さに比例した図。大きさと時間軸は、値によらない
    pub svg: String,
    /// 図を見なくても同じことが分かる文
    pub words: Vec<String>,
    /// 結末の記号と色を決めるクラス。その値では起動できないときは空
    pub class: String,
    /// 結末の 1 行
    pub outcome: String,
    /// 結末に添える、式の値や代償
    pub note: String,
}
