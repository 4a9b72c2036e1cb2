//! 3 つの時間を 1 本の物差しに並べた概念図。帯の長さは、表で実行する筋書きの設定から求める。

use sim::{Drawing, Time};

use crate::elector::Timing;
use crate::simulation::Scenario;

/// 物差しの左端。単位は、次の 4 つと同じく SVG の座標。
const LEFT: u64 = 9;
/// 1 秒の幅。
const SECOND: u64 = 17;
/// リーダーの段の高さ。
const ROW: u64 = 92;
/// リーダーの最初の段の上端。
const LEADERS_TOP: u64 = 118;
/// 段の上端から、帯の上端までの長さ。
const BAR_TOP: u64 = 21;
/// 物差しの右端。単位は秒。
const END: Time = 18;

/// 候補の B と、リーダーの A。A は、既定値と、`RenewDeadline` を延ばした設定の 2 段に描く。
pub(crate) fn draw([default, extended]: [Scenario; 2]) -> Drawing {
    // `LeaseDuration` はどちらの設定でも同じなので、B の段は 1 つで足りる。
    let lease = default.timing.lease_duration;
    let expiry_x = x(lease);
    // 「取得」の文字は、帯の右端から少し離す。
    let label_x = expiry_x + 7;
    let waiting = bar("dg-box", 0, lease, &format!("LeaseDuration {lease} 秒"));

    // 上から、目盛り(y = 46)、B の段(y = 54 から)、A の段の順に置く。
    let mut parts = vec![
        axis(),
        format!(
            "<g class=\"dg-b\" transform=\"translate(0 54)\">\
             <text class=\"dg-bold dg-start\" x=\"{LEFT}\" y=\"13\">候補の B</text>\n\
             {waiting}<text class=\"dg-bold dg-start\" x=\"{label_x}\" y=\"38\">取得</text></g>"
        ),
    ];
    let mut words = vec![format!("候補の B は、最後の延長から {lease} 秒後に取得する。")];
    for (top, (shapes, sentence)) in [
        (LEADERS_TOP, leader("既定値", &default)),
        (LEADERS_TOP + ROW, leader("延ばした場合", &extended)),
    ] {
        parts.push(format!(r#"<g transform="translate(0 {top})">{shapes}</g>"#));
        words.push(sentence);
    }

    // B が取得する時刻の線は、2 段目の帯の文字を避けて、その手前で止める。
    parts.push(format!(
        r#"<path class="dg-line dg-dashed dg-b" d="M{expiry_x} 46V{}"/>"#,
        LEADERS_TOP + ROW + BAR_TOP
    ));

    // 幅の 324 は、物差しの左右に `LEFT` ずつの余白をとった長さである。
    // 最後の段には続く段がないので、下の余白を 4 だけ詰める。
    let height = LEADERS_TOP + 2 * ROW - 4;
    let svg = format!("<svg viewBox=\"0 0 324 {height}\">\n{}\n</svg>\n", parts.join("\n"));
    let title = "LeaseDuration、RenewDeadline、RetryPeriod の物差し".to_owned();
    Drawing { title, svg, words }
}

/// 設定の名前が `name` のリーダーの 1 段と、それを述べる文。
fn leader(name: &str, &Scenario { timing, drain, .. }: &Scenario) -> (String, String) {
    let Timing { lease_duration, renew_deadline, retry_period } = timing;
    let gives_up = timing.give_up_after();
    let stops = gives_up + drain;
    // 帯の下の括弧は、マージンがあればその区間を、なければ 2 つのワーカーが重なる区間を示す。
    let (meaning, colour, span) = match timing.margin() {
        Some(_) => ("マージン", "", gives_up..lease_duration),
        None => ("同時に実行", "dg-harm", lease_duration..stops),
    };
    let verdict = format!("{meaning} {} 秒", span.end - span.start);

    // 最初の帯は狭くて文字が入らないので、中央から線を引いて名前を添える。
    let callout_x = x(retry_period).midpoint(LEFT);
    let left = x(span.start);
    let right = x(span.end);
    // 判定の文字は、括弧の右端の少し内側にそろえる。
    let verdict_x = right - 5;
    let bars = bars(timing, stops);
    let shapes = format!(
        "<g class=\"dg-a\">\
         <text class=\"dg-bold dg-start\" x=\"{LEFT}\" y=\"13\">リーダーの A({name})</text>\n\
         {bars}<path class=\"dg-line\" d=\"M{callout_x} 37V57\"/>\
         <text class=\"dg-start\" x=\"{LEFT}\" y=\"73\">RetryPeriod {retry_period} 秒</text></g>\n\
         <g class=\"dg-bold {colour}\"><path class=\"dg-line\" d=\"M{left} 49v7H{right}v-7\"/>\
         <text class=\"dg-end\" x=\"{verdict_x}\" y=\"73\">{verdict}</text></g>"
    );

    let sentence = format!(
        "RenewDeadline が {renew_deadline} 秒の A は {gives_up} 秒後に降り、\
         ワーカーは {stops} 秒後に止まる。\
         候補の取得と比べると、{verdict}になる。"
    );
    (shapes, sentence)
}

/// 最初の延長を待つ間と、延長を試みる間と、時刻 `stops` までの終了処理の帯。
fn bars(timing: Timing, stops: Time) -> String {
    let Timing { renew_deadline, retry_period, .. } = timing;
    let gives_up = timing.give_up_after();
    [
        bar("dg-frame", 0, retry_period, ""),
        bar("dg-box", retry_period, gives_up, &format!("RenewDeadline {renew_deadline} 秒")),
        bar("dg-frame", gives_up, stops, ""),
        format!(
            r#"<text class="dg-note" x="{}" y="14">終了処理</text>"#,
            x(gives_up).midpoint(x(stops))
        ),
    ]
    .concat()
}

/// 1 秒ごとの目盛りと、3 秒ごとの数字。
fn axis() -> String {
    let right = x(END);
    let ticks: String = (0..=END).map(|time| format!("M{} 46v-6", x(time))).collect();
    let number = |time| format!(r#"<text x="{}" y="34">{time}</text>"#, x(time));
    let numbers: String = (0..=END).step_by(3).map(number).collect();
    format!(
        "<g class=\"dg-dim dg-note\">\
         <text class=\"dg-start\" x=\"{LEFT}\" y=\"14\">最後に延長できてからの秒数</text>\n\
         <path class=\"dg-line\" d=\"M{LEFT} 46H{right}{ticks}\"/>{numbers}</g>"
    )
}

/// 時刻 `from` から `to` までの帯。縦の位置は、段の上端から測る。
fn bar(class: &str, from: Time, to: Time, label: &str) -> String {
    let left = x(from);
    let right = x(to);
    let shape = format!(r#"<path class="{class}" d="M{left} {BAR_TOP}H{right}v24H{left}z"/>"#);
    if label.is_empty() {
        return shape;
    }
    format!(r#"{shape}<text class="dg-note" x="{}" y="37">{label}</text>"#, left.midpoint(right))
}

/// 時刻 `time` の、物差しの上での横の位置。
fn x(time: Time) -> u64 {
    LEFT + time * SECOND
}
