//! 折れ線のグラフの規則。

use chart::{Axis, Plot};

use crate::element::{is, number};

/// `low` から `high` までの軸を持つ、線のないグラフ。目盛りは両端にあり、言葉はその数である。
fn empty(low: f64, high: f64) -> Plot {
    let ticks = vec![(low, low.to_string()), (high, high.to_string())];
    let x = Axis { name: "横", ticks: ticks.clone() };
    let y = Axis { name: "縦", ticks };
    Plot { title: "題", x, y, lines: Vec::new(), harms: Vec::new(), notes: Vec::new() }
}

/// `points` を通る線のグラフ。初めの点に説明を、残りの点に害の印をつける。
fn plot(points: &[(f64, f64)]) -> String {
    let axis = |name| Axis { name, ticks: vec![(10.0, "十".into()), (30.0, "三十".into())] };
    let lines = vec![("a < b".into(), points.to_vec()), ("点のない線".into(), Vec::new())];
    let notes = vec![("ここ".to_owned(), points[0])];
    let harms = points[1..].to_vec();
    Plot { title: "題 & 副題", x: axis("横"), y: axis("縦"), lines, harms, notes }
        .drawing(Vec::new())
        .svg
}

#[test]
fn points_stand_in_proportion_between_the_ticks_in_both_forms() {
    let svg = plot(&[(10.0, 10.0), (20.0, 15.0), (30.0, 30.0)]);
    // 原点は (36, 290) で、右上の角は、広い形では (616, 50)、狭い形では (300, 50) である。
    assert!(svg.contains("M36 290L326 230L616 50") && svg.contains("M36 290L168 230L300 50"));
    // XML のルートは 1 つなので、2 つの形をまとめて包む。
    roxmltree::Document::parse(&format!("<both>{svg}</both>")).unwrap();
    insta::assert_snapshot!(svg);
}

#[test]
fn lines_and_notes_are_named_once_in_each_form_and_an_empty_line_is_not() {
    let svg = plot(&[(10.0, 10.0), (30.0, 30.0)]);
    let counts = [">a &lt; b<", ">ここ<", "点のない線"].map(|words| svg.matches(words).count());
    // 形は、広いものと狭いものの 2 つである。
    assert_eq!(counts, [2, 2, 0]);
}

#[test]
fn a_decimal_point_in_a_tick_takes_half_the_room_of_a_digit() {
    let plot = empty(0.5, 1.0);
    // 目盛りの線は、数字 2 つ(16)と点(4)と余白(10)の右から始まる。
    assert!(plot.drawing(Vec::new()).svg.contains("M30 290H616"));
}

#[test]
fn a_point_outside_stays_on_the_edge() {
    // どちらの軸も、目盛りは 10 から 30 までである。
    assert_eq!(plot(&[(99.0, f64::NEG_INFINITY)]), plot(&[(30.0, 10.0)]));
}

/// 2 本の線は、左の端のほかは重なっている。
/// 左の端は印で混んでいるが、見分けがつくのはそこだけである。
#[test]
fn a_line_is_named_where_it_runs_alone_even_among_marks() {
    let line = |name: &str, from, y| (name.to_owned(), vec![(from, y), (240.0, y)]);
    let lines = vec![line("A", 0.0, 120.0), line("B", 20.0, 118.0)];
    // B が始まる 20 の手前までを、A の上の印で埋める。
    let harms = (0..40).map(|nth| (f64::from(nth) / 2.0, 120.0)).collect();
    let plot = Plot { lines, harms, ..empty(0.0, 240.0) };
    // XML のルートは 1 つなので、2 つの形をまとめて包む。
    let svg = format!("<both>{}</both>", plot.drawing(Vec::new()).svg);
    let document = roxmltree::Document::parse(&svg).unwrap();
    let names = document.descendants().filter(|it| it.is_element() && it.text() == Some("A"));
    let places: Vec<_> = names.map(|name| number(&name, "x")).collect();
    // どちらの形でも、名前は左の端の近くにある。この 120 は、軸の値ではなく SVG の座標である。
    assert_eq!(places.len(), 2);
    assert!(places.iter().all(|x| *x < 120), "{places:?}");
}

/// 線が交わり、重なり、注記が混み合うグラフ。`seed` ごとに、線の数と形が変わる。
fn crowded(seed: u32) -> String {
    let names =
        ["固定", "遅延に合わせて伸び縮みするリース", "上限つき", "短いリース、長い停止", "A"];
    // 0 から 10 までに散らばる、再現できる値。係数に意味はない。
    let height =
        |line: u32, at: u32| f64::from((seed * 7 + line * line * 3 + at * at * (line + seed)) % 11);

    // 線は 2〜5 本で、どれも、横の軸をほぼ 3 等分する 4 つの点を通る。
    let mut lines: Vec<(String, Vec<_>)> = Vec::new();
    for (line, name) in (0..2 + seed % 4).zip(names) {
        let points = (0..4).map(|at| (f64::from(at) * 3.3, height(line, at)));
        lines.push((name.to_owned(), points.collect()));
    }

    // 注記は 1 本目の線の点に、害の印は 2 本目の線の 3 つ目の点につける。
    let (_, first) = &lines[0];
    let (_, second) = &lines[1];
    let note = |words: &str, at: u32| (words.to_owned(), first[at as usize % 4]);
    let notes = vec![note("ここで失効する", seed), note("飽和", seed / 2 + 1)];
    let harms = vec![second[2]];
    Plot { lines, harms, notes, ..empty(0.0, 10.0) }.drawing(Vec::new()).svg
}

/// ラベルの場所は、読みやすさの順位で決まる。
/// 規則では 1 つに決まらないので、場所と引き出し線を固定する。
#[test]
fn labels_of_crowded_plots_are_pinned() {
    let places = |seed| {
        let svg = format!("<both>{}</both>", crowded(seed));
        let document = roxmltree::Document::parse(&svg).unwrap();
        // ラベルの下地(`gr-blank`)と引き出し線を集める。線の端の点(`gr-pin`)は除く。
        let shapes = document.descendants().filter(|it| is(it, "gr-blank") || is(it, "gr-leader"));
        let shapes = shapes.filter(|it| !is(it, "gr-pin")).filter_map(|it| it.attribute("d"));
        shapes.collect::<Vec<_>>().join(" ")
    };
    // 1 行が 1 枚のグラフに当たる。
    insta::assert_snapshot!((0..12).map(places).collect::<Vec<_>>().join("\n"));
}
