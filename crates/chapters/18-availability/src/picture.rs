//! 配置の概念図。ノードの場所と残る数は、モデルの値から描く。

use chart::Drawing;

use crate::placement::{EAST, Placement, Zone};

/// 見出しの高さ。長さの単位は、どれも SVG の座標である。
const HEADING_HEIGHT: usize = 50;
/// 配置 1 つの段の高さ。
const ROW_HEIGHT: usize = 68;
/// ゾーンの箱の幅。
const BOX_WIDTH: usize = 58;
/// ノードを表す丸の、中心どうしの間隔。
const PITCH: usize = 16;
/// [`Zone::ALL`] の順の、箱の左端。リージョンの境目は広く空ける。
/// 列挙子も同じ順に並ぶので、`zone as usize` で引ける。
const BOX_LEFTS: [usize; 5] = [2, 63, 124, 194, 264];

/// リージョンの名前と、その範囲を示す線。座標は [`BOX_LEFTS`] に合わせてある。
const REGIONS: &str = r#"<text class="dg-bold" x="92" y="14">東日本</text>
<text class="dg-bold" x="223" y="14">西日本</text><text class="dg-bold" x="293" y="14">米国</text>
<path class="dg-rule dg-dim" d="M2 27v-5H182v5M194 27v-5H252v5M264 27v-5H322v5"/>"#;

/// 図の下端に置く凡例。
const LEGEND: &str = r#"<circle class="dg-solid" cx="10" cy="8" r="6"/>
<circle class="dg-frame" cx="128" cy="8" r="6"/>
<rect class="dg-frame dg-dashed" x="232" y="1" width="20" height="14" rx="3"/>
<g class="dg-note dg-dim dg-start"><text x="21" y="12">動いているノード</text>
<text x="139" y="12">止まったノード</text><text x="257" y="12">故障の範囲</text></g>"#;

/// 配置ごとに 1 段を使い、組にしたゾーンが止まったところを描く。
#[must_use]
pub fn loss(cases: &[(Placement, &[Zone])]) -> Drawing {
    let mut words = Vec::new();
    let mut parts = heading();
    for (row, (placement, down)) in cases.iter().enumerate() {
        let top = HEADING_HEIGHT + row * ROW_HEIGHT;
        let name = placement.name;
        let (class, verdict) = if placement.survives(down) {
            ("dg-safe", "過半数あり")
        } else {
            ("dg-harm", "過半数なし")
        };
        let alive = placement.nodes.len() - placement.count(down);

        // 段の 1 行目に判定を書く。
        let baseline = top + 14;
        parts.push(format!(
            "<text class=\"dg-bold dg-start\" x=\"2\" y=\"{baseline}\">{name}: \
             <tspan class=\"{class}\">残り {alive}、{verdict}</tspan></text>"
        ));

        // その下に、ゾーンの箱を並べる。
        let box_top = top + 23;
        for zone in Zone::ALL {
            parts.push(zone_box(zone, placement.count(&[zone]), down.contains(&zone), box_top));
        }

        // 同じ内容を、図を言葉で読むための文にもする。
        let all = names(placement.nodes);
        let lost = names(down);
        words.push(format!("{name}({all})で {lost} が止まると、残り {alive}、{verdict}。"));
    }

    // 最後の段の下に、高さ 20 の凡例を置く。図の幅 324 は、右端の箱に余白を足した値である。
    let bottom = HEADING_HEIGHT + cases.len() * ROW_HEIGHT;
    parts.push(format!(r#"<g transform="translate(0 {bottom})">{LEGEND}</g>"#));
    let svg = format!("<svg viewBox=\"0 0 324 {}\">\n{}\n</svg>\n", bottom + 20, parts.join("\n"));
    Drawing {
        title: "ノードの配置と、故障のあとに残るノード".to_owned(), svg, words
    }
}

/// リージョンの名前と、東日本のゾーンの名前。ほかのリージョンには、ゾーンが 1 つしかない。
fn heading() -> Vec<String> {
    let mut parts = vec![REGIONS.to_owned()];
    for zone in EAST {
        let x = BOX_LEFTS[zone as usize] + BOX_WIDTH / 2;
        let name = zone.name();
        parts.push(format!(r#"<text class="dg-note dg-dim" x="{x}" y="40">{name}</text>"#));
    }
    parts
}

/// ゾーンの名前を、読点でつなぐ。
fn names(zones: &[Zone]) -> String {
    zones.iter().map(|zone| zone.name()).collect::<Vec<_>>().join("、")
}

/// `nodes` 個のノードがあるゾーンの箱。止まったゾーンは、箱を破線に、丸を白抜きにする。
fn zone_box(zone: Zone, nodes: usize, is_down: bool, top: usize) -> String {
    let (frame, dot) =
        if is_down { ("dg-frame dg-dashed", "dg-frame") } else { ("dg-box", "dg-solid") };
    let left = BOX_LEFTS[zone as usize];
    let mut svg = format!(
        r#"<rect class="{frame}" x="{left}" y="{top}" width="{BOX_WIDTH}" height="30" rx="4"/>"#
    );

    // 丸の列を、高さ 30 の箱の中央に置く。`first` は、左端の丸の中心である。
    let y = top + 15;
    let first = left + (BOX_WIDTH + PITCH - PITCH * nodes) / 2;
    for node in 0..nodes {
        let x = first + PITCH * node;
        svg += &format!(r#"<circle class="{dot}" cx="{x}" cy="{y}" r="6"/>"#);
    }
    svg
}
