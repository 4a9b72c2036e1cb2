//! いちばん小さな範囲の、すべての状態の絵。箱と矢印は探索の結果で、箱の位置だけを手で決めてある。

use chart::Drawing;
use model_check::{Edge, Graph, StopReason, graph};
use model_types::Client::{self, A, B};

use crate::model::{Action, Shop, State};
use crate::narrate::words;

const TITLE: &str = "クライアント 2 人とロック 1 つの、すべての状態";
/// 箱の中心。探索が状態を見つける順に並べる。幅 360 の画面に収まり、矢印が交わらない。
const CENTERS: [(f64, f64); 10] = [
    (38.0, 30.0),
    (162.0, 30.0),
    (38.0, 125.0),
    (286.0, 125.0),
    (38.0, 220.0),
    (286.0, 220.0),
    (38.0, 420.0),
    (102.0, 320.0),
    (286.0, 420.0),
    (222.0, 320.0),
];
/// 文にして読める、状態の数の上限。
const MOST_STATES: usize = 30;
/// 箱(幅 68、高さ 48)の中心から、矢印の端を置く範囲の左右の辺まで。余白の 4 を含む。
const REACH_X: f64 = 38.0;
/// 同じく、上下の辺まで。
const REACH_Y: f64 = 28.0;

/// 状態を箱に、手を矢印にした SVG と、同じ内容の文。
/// 状態の数が、位置を決めてある箱の数と違えば、文だけにする。
pub fn state_graph(shop: Shop) -> Drawing {
    let Graph { end, states, edges } = graph(&shop, MOST_STATES);
    let mut words: Vec<_> =
        states.iter().enumerate().map(|(at, state)| sentence(at, state, &edges)).collect();
    if end == StopReason::StateLimit {
        words
            .push(format!("状態が {MOST_STATES} 個を超えたので打ち切った。この先は調べていない。"));
    }
    let title = TITLE.to_owned();
    if states.len() != CENTERS.len() {
        return Drawing { title, svg: String::new(), words };
    }
    let mut svg = format!(
        "<svg class=\"tl gr\" viewBox=\"0 0 324 484\" width=\"324\" height=\"484\" \
         role=\"img\" aria-label=\"{TITLE}\">\n"
    );
    // SVG はあとの要素ほど手前になるので、矢印を先に、箱をあとに描く。
    let shortest = shortest_path(&states, &edges);
    for edge in &edges {
        if shortest.contains(&(edge.from, edge.to)) {
            svg += &format!("<g class=\"gr-shortest\">{}</g>\n", arrow(edge));
        } else {
            svg += &arrow(edge);
        }
    }
    for (number, state) in states.iter().enumerate() {
        svg += &frame(number, state);
    }
    Drawing { title, svg: svg + LEGEND + "</svg>\n", words }
}

/// 図の下の凡例。
const LEGEND: &str = r#"<path class="gr-state gr-danger" d="M20 462h26v18h-26zm3 3h20v12h-20z"/>
<text x="52" y="476">二重取得</text>
<g class="gr-shortest"><path class="gr-edge" d="M130 471h28m-6-3l6 3-6 3"/></g>
<text x="166" y="476">そこへの最短の手順</text>
"#;

/// 最初の二重取得に至る辺。状態は幅優先の順に並ぶので、最初に入ってくる辺をさかのぼれば最短になる。
fn shortest_path(states: &[State], edges: &[Edge<Action>]) -> Vec<(usize, usize)> {
    let mut path = Vec::new();
    let mut at = states.iter().position(State::is_double).unwrap_or(0);
    while let Some(edge) = edges.iter().find(|edge| edge.to == at && edge.from < at) {
        path.push((edge.from, at));
        at = edge.from;
    }
    path
}

/// `state` での `client` の立場。
fn standing(client: Client, state: &State) -> String {
    let worker = state.workers[client as usize];
    let standing = match worker.token {
        None if worker.grants == 0 => "取得前",
        None => "解放済み",
        Some(_) if state.holder == Some(client) => "持ち主",
        Some(_) => "ゾンビ",
    };
    format!("{client} {standing}")
}

/// 状態 `number` の箱。
fn frame(number: usize, state: &State) -> String {
    let (x, y) = CENTERS[number];
    // 二重取得の状態は、色だけでなく、枠線を二重にして示す。
    let (class, outer) =
        if state.is_double() { (" gr-danger", "M-37-27h74v54h-74z") } else { ("", "") };
    let [a, b] = [A, B].map(|client| standing(client, state));
    format!(
        "<g transform=\"translate({x} {y})\">\
         <path class=\"gr-state{class}\" d=\"{outer}M-34-24h68v48h-68z\"/>\
         <text class=\"gr-text\" y=\"-10\">状態 {number}<tspan x=\"0\" y=\"4\">{a}</tspan>\
         <tspan x=\"0\" y=\"18\">{b}</tspan></text></g>\n"
    )
}

/// 2 つの箱の中心を結ぶ線のうち、箱の外の部分。
fn arrow(edge: &Edge<Action>) -> String {
    let ((x1, y1), (x2, y2)) = (CENTERS[edge.from], CENTERS[edge.to]);
    let (dx, dy) = (x2 - x1, y2 - y1);
    // 線の全長のうち、箱とその周りの余白に隠れる割合。
    // 0 で割った側は無限大になり、選ばれない。
    let inside = (REACH_X / dx.abs()).min(REACH_Y / dy.abs());
    let at = |share: f64| format!("{:.0} {:.0}", x1 + dx * share, y1 + dy * share);
    let start = at(inside);
    let end = at(1.0 - inside);
    let angle = dy.atan2(dx).to_degrees();
    let name = words(edge.action);
    // 横の矢印は短いので、言葉で隠さないように、線の上に書く。
    let baseline = if dy == 0.0 { -7.0 } else { 4.0 };
    let (x, y) = (x1 + dx / 2.0, y1 + dy / 2.0 + baseline);
    format!(
        "<path class=\"gr-edge\" d=\"M{start}L{end}\"/>\
         <path class=\"gr-edge\" transform=\"translate({end}) rotate({angle:.0})\" \
         d=\"M-6-3L0 0-6 3\"/>\
         <text class=\"gr-act\" x=\"{x:.0}\" y=\"{y:.0}\">{name}</text>\n"
    )
}

/// 状態 `number` と、そこから出る矢印を述べる文。
fn sentence(number: usize, state: &State, edges: &[Edge<Action>]) -> String {
    let mut sentence = format!("状態 {number}: {}、{}。", standing(A, state), standing(B, state));
    if state.is_double() {
        sentence += "二重取得。";
    }
    for edge in edges.iter().filter(|edge| edge.from == number) {
        sentence += &format!("{}で {} へ。", words(edge.action), edge.to);
    }
    sentence
}
