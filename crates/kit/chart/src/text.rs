//! 文字の図。端末に出し、スナップショットに固定する。
//!
//! 幅は Unicode の East Asian Width で数える(全角は 2 桁)。端末によって 1 桁にも 2 桁にもなる
//! 罫線や矢印(Ambiguous)は使わず、線と数字は ASCII で書く。

use std::collections::BTreeSet;

use unicode_width::UnicodeWidthStr;

use crate::layout::{Badge, Layout, Shape};
use crate::model::{Bar, Impact, Kind, Lane, State, Step, Stop, Timeline, Verdict};

/// レーンの図は、この桁数に収まるときだけ出す。
const WIDEST: usize = 100;
/// 表の列の幅を決める中身の、いちばん長い桁数。
const LONGEST: usize = 200;
/// レーンの名前を書く、いちばん狭い桁数。
const NAMES: usize = 8;

/// 右を空白で埋めて、`width` 桁にそろえる。
fn pad(text: &str, width: usize) -> String {
    fill(text, width, ' ')
}

/// 右を `with` で埋めて、`width` 桁にそろえる。
fn fill(text: &str, width: usize, with: char) -> String {
    let missing = width.saturating_sub(text.width());
    let mut filled = text.to_owned();
    filled.extend(std::iter::repeat_n(with, missing));
    filled
}

impl Timeline {
    /// 文字の図。端末に出るものと同じ。
    ///
    /// 題、レーンの図、手ごとの表、手ごとの文、結末の順に並ぶ。
    #[must_use]
    pub fn text(&self) -> String {
        let mut out = format!("{}\n\n", self.title);
        let layout = Layout::of(&self.disambiguated());
        if let Some(lanes) = lane_diagram(&layout, &self.unit) {
            out += &format!("{lanes}\n");
        }

        // 表には、害と保護の行を、それが起きた手の下に挟む。
        for (index, row) in self.rows().lines().enumerate() {
            out += &format!("{row}\n");
            // `rows` は、見出しの 1 行に続けて、手 0 から 1 手を 1 行ずつ書く。
            let Some(step) = index.checked_sub(1) else { continue };
            for badge in layout.badges_at(step) {
                out += &format!("^^^ {}\n", badge_line(&layout, badge));
            }
        }
        out.push('\n');

        // 手 0 は始まる前なので、文は手 1 から書く。
        for (number, step) in self.steps.iter().enumerate().skip(1) {
            out += &format!("{number:>2}. {}\n", self.sentence(step));
        }

        if !self.outcome.is_empty() {
            let impact = self.impact().map(tag).unwrap_or_default();
            out += &format!("\n結末: {impact}{}\n", self.outcome);
        }
        out
    }

    /// 文字の図のうち、1 手を 1 行にした表だけ。1 行目は見出し、2 行目は始まる前。
    #[must_use]
    pub fn rows(&self) -> String {
        let mut header = vec!["手".to_owned(), self.unit.clone()];
        header.extend(self.lanes.iter().map(|lane| lane.brief().to_owned()));
        let mut table = vec![header];

        // 手には変化しか書かれていないので、レーンごとの今の様子を持ち越す。
        let mut states = vec![State::default(); self.lanes.len()];
        for (number, step) in self.disambiguated().steps.iter().enumerate() {
            let mut row = vec![number.to_string(), step.time.to_string()];
            for (lane, state) in self.lanes.iter().zip(&mut states) {
                if let Some(changed) = step.changes.get(&lane.name) {
                    *state = changed.clone();
                }
                row.push(cell(lane, state, step));
            }
            table.push(row);
        }

        // 順序しかない実行では、手の番号の次にある時刻の列を除く。
        if !self.is_timed() {
            for row in &mut table {
                row.remove(1);
            }
        }
        align(&table)
    }

    /// 成功した矢印と拒否された矢印が同じ言葉なら、判定も言葉にする。文字の図には、色も記号もない。
    fn disambiguated(&self) -> Timeline {
        let labels = |verdict: Verdict| -> BTreeSet<&String> {
            let arrows = self.steps.iter().flat_map(|step| &step.arrows);
            let judged = arrows.filter(|arrow| arrow.verdict == verdict && !arrow.label.is_empty());
            judged.map(|arrow| &arrow.label).collect()
        };
        let accepted = labels(Verdict::Yes);
        let refused = labels(Verdict::No);

        let mut disambiguated = self.clone();
        for arrow in disambiguated.steps.iter_mut().flat_map(|step| &mut step.arrows) {
            // 届かなかった矢印の判定は、`arrow_words` がいつも書くので、ここでは足さない。
            let is_both = accepted.contains(&arrow.label) && refused.contains(&arrow.label);
            if is_both && arrow.verdict.has_arrived() {
                arrow.label = format!("{} {}", arrow.label, arrow.verdict.word());
            }
        }
        disambiguated
    }
}

/// 色と記号の代わりの見出し。
fn tag(impact: Impact) -> String {
    format!("【{}】", impact.word())
}

/// 害か保護と、それが起きたレーン。失われた値があれば、それも。
fn badge_line(layout: &Layout, badge: &Badge) -> String {
    let mut detail = layout.lanes[badge.lane].brief().to_owned();
    if let Some(span) = &badge.erased {
        detail += &format!("、手 {} の「{}」が消えた", span.from, span.label);
    }
    format!("{}{}({detail})", tag(badge.impact), badge.label)
}

/// `offset` 桁目を下から指す行。言葉が右に収まらなければ、左に書く。
fn pointer(badge: &Badge, offset: usize) -> String {
    let words = tag(badge.impact) + &badge.label;
    if offset + 1 + words.width() <= WIDEST {
        return format!("{}^{words}", pad("", offset));
    }
    format!("{}{words} ^", pad("", offset.saturating_sub(words.width() + 1)))
}

/// 1 つのレーンの、1 手のあとの様子。
///
/// 手を打つもののレーンの左の印は、`|` が棒のある間、`:` が停止中、`x` が落ちている間である。
fn cell(lane: &Lane, state: &State, step: &Step) -> String {
    // この手でレーンについた印と、レーンに届いた矢印を、言葉にする。
    let marks = step.marks.iter().filter(|mark| mark.lane == lane.name);
    let mut words: Vec<String> = marks.map(|it| mark_words(&it.label, it.verdict)).collect();
    let arrows = step.arrows.iter().filter(|arrow| arrow.to == lane.name);
    let arrows = arrows.map(|arrow| arrow_words(&arrow.label, arrow.verdict));

    match lane.kind {
        Kind::Band if state.bar.is_some() => "!!".to_owned(),
        Kind::Band => String::new(),
        Kind::Actor => {
            let sign = match (state.stop, state.bar) {
                (Some(Stop::Paused), _) => ':',
                (Some(Stop::Dead), _) => 'x',
                (None, Some(Bar::Solid | Bar::Hollow)) => '|',
                (None, None) => ' ',
            };
            words.extend(arrows);
            format!("{sign}{}", words.join(" "))
        }
        // レーン自身のことと、届いたものの間は、広く空ける。
        Kind::Service | Kind::Store | Kind::Node => {
            words.push(state.label.clone());
            words.retain(|word| !word.is_empty());
            let mut parts = vec![words.join(" ")];
            parts.extend(arrows);
            parts.retain(|part| !part.is_empty());
            parts.join("  ")
        }
    }
}

/// 印の言葉。判定も書く。
fn mark_words(label: &str, verdict: Option<Verdict>) -> String {
    let verdict = verdict.map(|verdict| format!(" {}", verdict.word())).unwrap_or_default();
    format!("{label}{verdict}").trim_start().to_owned()
}

/// 言葉のない矢印にも、届いてどうなったかを書く。届かなかったことは、いつも書く。
fn arrow_words(label: &str, verdict: Verdict) -> String {
    match verdict {
        Verdict::Yes | Verdict::No if !label.is_empty() => label.to_owned(),
        _ => format!("{label} {}", verdict.word()).trim_start().to_owned(),
    }
}

/// レーンを横に並べた図。[`WIDEST`] 桁に収まらなければ `None`。
fn lane_diagram(layout: &Layout, unit: &str) -> Option<String> {
    // どの行も名前から始め、右へ 1 列ずつ伸ばす。
    let name_width = name_width(layout);
    let mut times = pad(unit, name_width);
    let mut numbers = pad("手", name_width);
    let mut lanes: Vec<String> =
        layout.lanes.iter().map(|lane| pad(lane.brief(), name_width)).collect();

    let words = cell_words(layout);
    let backgrounds = backgrounds(layout);
    let mut pointers = Vec::new();
    for column in 0..layout.end() {
        // 番号の行の今の幅が、この列の始まる桁である。
        pointers.extend(layout.badges_at(column).map(|badge| pointer(badge, numbers.width())));

        let time = time_label(layout, column);
        let number = column.to_string();
        let cells: Vec<String> = words.iter().map(|lane| lane[column].join(" ")).collect();
        // 列の幅は、いちばん長い中身に、区切りの 1 桁を足したものである。
        let widths = cells.iter().chain([&time, &number]).map(|cell| cell.width());
        let width = widths.max().unwrap_or_default() + 1;

        times += &pad(&time, width);
        numbers += &pad(&number, width);
        // レーンの行では、言葉の残りを区間の文字で埋めて、棒に見せる。
        for (lane, line) in lanes.iter_mut().enumerate() {
            *line += &fill(&cells[lane], width, backgrounds[lane][column]);
        }

        // 行は伸びる一方なので、はみ出した時点でやめる。行末の空白は出力しないので、数えない。
        let mut lines = lanes.iter().chain([&times, &numbers]);
        if lines.any(|line| line.trim_end().width() > WIDEST) {
            return None;
        }
    }

    // 同じ手の同じ言葉は、レーンが違っても同じ行になるので、1 つにまとめる。
    pointers.dedup();
    // 単位のない実行には、時刻の行を出さない。
    let heads = if unit.is_empty() { vec![numbers] } else { vec![times, numbers] };
    let lines = [heads, lanes, pointers].concat();
    Some(lines.iter().map(|line| line.trim_end().to_owned() + "\n").collect())
}

/// レーンの名前を書く桁数。名前のあとの、区切りの 1 桁を含む。
fn name_width(layout: &Layout) -> usize {
    layout.lanes.iter().map(|lane| lane.brief().width() + 1).fold(NAMES, usize::max)
}

/// 列の上に書く時刻。始まる前の列と、時刻の進まない列では空になる。
fn time_label(layout: &Layout, column: usize) -> String {
    let has_time = column > 0 && layout.advances(column);
    if has_time { layout.times[column].to_string() } else { String::new() }
}

/// レーンごと、列ごとに置く言葉。同じところでは、印、区間、矢印の順に並ぶ。
fn cell_words(layout: &Layout) -> Vec<Vec<Vec<String>>> {
    let mut cells = vec![vec![Vec::new(); layout.end()]; layout.lanes.len()];
    let mut put = |lane: usize, column: usize, word: &str| {
        if !word.is_empty() {
            cells[lane][column].push(word.to_owned());
        }
    };
    for point in &layout.points {
        put(point.lane, point.step, &mark_words(&point.label, point.verdict));
    }
    // 帯には言葉を書かない。名前が行の先頭にある。
    for span in layout.spans.iter().filter(|span| span.shape != Shape::Band) {
        put(span.lane, span.from, &span.label);
    }
    for flight in &layout.flights {
        put(flight.to, flight.step, &arrow_words(&flight.label, flight.verdict));
    }
    cells
}

/// レーンごと、列ごとの、区間を表す文字。重なる区間では、あとのものが残る。
///
/// `=` 塗った棒、`-` 枠線だけの棒、`.` 停止中、`x` 落ちている、`!` 注意の帯。
fn backgrounds(layout: &Layout) -> Vec<Vec<char>> {
    let mut lines = vec![vec![' '; layout.end()]; layout.lanes.len()];
    for span in &layout.spans {
        let with = match span.shape {
            Shape::Band => '!',
            Shape::Hollow => '-',
            Shape::Solid => '=',
            Shape::Paused => '.',
            Shape::Dead => 'x',
            Shape::Box => continue,
        };
        lines[span.lane][span.from..span.to].fill(with);
    }
    lines
}

/// 列の幅をそろえて、表にする。列の間は 2 桁空ける。
///
/// 表が空白ばかりにならないように、[`LONGEST`] 桁より長い中身には、ほかの行をそろえない。
pub(crate) fn align(table: &[Vec<String>]) -> String {
    let columns = table.iter().map(Vec::len).max().unwrap_or_default();
    let widest = |column: usize| {
        let cells = table.iter().filter_map(|row| row.get(column));
        cells.map(|cell| cell.width()).filter(|width| *width <= LONGEST).max().unwrap_or_default()
    };
    let widths: Vec<usize> = (0..columns).map(widest).collect();
    let mut out = String::new();
    for row in table {
        let cells = row.iter().zip(&widths).map(|(cell, width)| pad(cell, width + 2));
        out.push_str(cells.collect::<String>().trim_end());
        out.push('\n');
    }
    out
}
