//! 時系列ではない絵。状態のつながりや、数の増え方を描く。

/// 描き終えた SVG と、それに添える言葉。
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// 何の絵かを 1 行で述べる言葉
    pub title: String,
    /// ページに置く SVG。色と線は、ページのスタイルシートがクラスで決める
    pub svg: String,
    /// 絵を見なくても同じことが分かる文
    pub words: Vec<String>,
}
