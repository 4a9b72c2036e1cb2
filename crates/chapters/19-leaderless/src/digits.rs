//! タイムスタンプを 1 つの整数に詰めた概念図。桁の幅も整数も、[`Timestamp`] から求めて描く。

use chart::{Drawing, grouped};
use model_types::{Client, Token};

use crate::timestamp::Timestamp;

/// 見出しの高さと、書き込み 1 つの段の高さ。単位は SVG の座標。
const HEAD: usize = 46;
const ROW: usize = 58;

/// 3 つの書き込みを並べる。`writes` は、書き手、見出し、タイムスタンプの組である。
#[must_use]
pub fn draw(writes: [(Client, &str, Timestamp); 3]) -> Drawing {
    let token_bits = Timestamp::TOKEN_BITS;
    let counter_bits = Timestamp::COUNTER_BITS;
    let mut words = vec![format!(
        "符号の 1 ビットを空け、上位の {token_bits} ビットにトークンを、\
         下位の {counter_bits} ビットにシーケンス番号を置く。"
    )];
    let mut rows = Vec::new();
    for (index, (client, name, timestamp)) in writes.into_iter().enumerate() {
        let (shapes, sentence) = row(index, client, name, timestamp);
        rows.push(shapes);
        words.push(sentence);
    }

    // 横の座標は `row` の箱に合わせる。
    // 符号は 2〜34、トークンは 34〜210、シーケンス番号は 210〜322 を占める。
    let svg = format!(
        "<svg viewBox=\"0 0 324 {}\">\n\
         <text class=\"dg-note dg-dim\" x=\"18\" y=\"33\">符号</text>\n\
         <text class=\"dg-name\" x=\"122\" y=\"16\">トークン</text>\
         <text class=\"dg-note dg-dim\" x=\"122\" y=\"33\">上位 {token_bits} ビット</text>\n\
         <text class=\"dg-name\" x=\"266\" y=\"16\">シーケンス番号</text>\
         <text class=\"dg-note dg-dim\" x=\"266\" y=\"33\">下位 {counter_bits} ビット</text>\n\
         <path class=\"dg-rule dg-dim\" d=\"M2 44v-4h30v4M36 44v-4h172v4M212 44v-4h110v4\"/>\n\
         {}\n\
         </svg>\n",
        HEAD + writes.len() * ROW,
        rows.join("\n")
    );
    Drawing { title: "タイムスタンプの桁の割り当て".to_owned(), svg, words }
}

/// 上から `index` 番目の書き込みの段と、それを述べる文。
fn row(index: usize, client: Client, name: &str, timestamp: Timestamp) -> (String, String) {
    let Token(token) = timestamp.token;
    let counter = grouped(timestamp.counter as usize);
    // 詰められない値なら、整数の代わりに理由を図に出す。
    let packed = timestamp.pack().map_or_else(|error| error.to_string(), |it| grouped(it as usize));
    let colour = format!("dg-{client}").to_lowercase();
    // 箱の上端。その上に、名前の 1 行を空ける。
    let top = HEAD + index * ROW + 22;
    let above = top - 7;
    let baseline = top + 19;
    let shapes = format!(
        "<rect class=\"dg-frame\" x=\"2\" y=\"{top}\" width=\"32\" height=\"28\"/>\
         <text class=\"dg-dim\" x=\"18\" y=\"{baseline}\">0</text>\n\
         <g class=\"{colour}\">\
         <rect class=\"dg-box\" x=\"34\" y=\"{top}\" width=\"176\" height=\"28\"/>\
         <rect class=\"dg-frame\" x=\"210\" y=\"{top}\" width=\"112\" height=\"28\"/>\n\
         <text class=\"dg-bold\" x=\"122\" y=\"{baseline}\">{token}</text>\
         <text x=\"266\" y=\"{baseline}\">{counter}</text>\n\
         <text class=\"dg-bold dg-start\" x=\"2\" y=\"{above}\">{name}</text></g>\
         <text class=\"dg-end\" x=\"322\" y=\"{above}\">64 ビット全体で {packed}</text>"
    );
    let sentence = format!(
        "「{name}」は、トークンが {token}、シーケンス番号が {counter} で、整数は {packed} になる。"
    );
    (shapes, sentence)
}
