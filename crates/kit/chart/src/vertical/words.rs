//! 列に書く言葉と、その折り方。
//! 折るのは空白のところだけで、折ってはいけない空白は、別の文字にしておく。

use super::columns::FEW;
use crate::layout::{Flight, Layout, Point, Shape};
use crate::model::{Kind, Verdict};
use crate::svg::{judged, measure, signed};

/// 言葉の間の空白の幅。
const SPACE: usize = 4;
/// レーンがこの数になると、余白を詰める。そうしないと、狭い画面で、文字が読めないほど縮む。
const PACKED: usize = 8;
/// 折らない空白。描くときに、ふつうの空白に戻す。
const GLUE: char = '\u{a0}';
/// 語の途中の、折ってよいところ。[`SEAM_MARK`] と空白を並べたもので、どちらも描かない。
const SEAM: &str = "\u{200b} ";
/// 続く空白が [`SEAM`] のものであることを示す、幅のない文字。そこで折ると、これだけが行末に残る。
const SEAM_MARK: char = '\u{200b}';

/// 1 つの段落か、それを折った 1 行。
#[derive(Clone)]
pub(super) struct Said {
    /// 折るための文字を含む言葉。描くときは [`Said::display_text`] を使う
    pub words: String,
    /// 印や矢印の判定。判定のない言葉では `None`
    pub verdict: Option<Verdict>,
    pub ink: Ink,
}

/// 言葉の種類。
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Ink {
    /// レーンの様子
    State,
    /// 故障
    Fault,
    /// 印、判定、箱に添える言葉
    Other,
}

/// 1 つの手の、レーンごとの言葉。
pub(super) type Cells = Vec<Vec<Said>>;

impl Said {
    /// 折るための文字を除いた言葉。
    pub(super) fn display_text(&self) -> String {
        self.words.replace(SEAM, "").replace(SEAM_MARK, "").replace(GLUE, " ")
    }

    /// 幅 `width` で折った行。
    pub(super) fn wrap(&self, width: usize) -> Vec<Said> {
        wrap_evenly(&self.words, width).into_iter().map(|words| Said { words, ..*self }).collect()
    }
}

/// 手ごとの、折る前の言葉。1 つが 1 つの段落になる。
pub(super) fn cells(layout: &Layout) -> Vec<Cells> {
    let mut cells = vec![vec![Vec::new(); layout.lanes.len()]; layout.end()];
    for point in &layout.points {
        add_point(layout, point, &mut cells[point.step][point.lane]);
    }
    for span in layout.spans.iter().filter(|span| span.shape != Shape::Band) {
        let said = Said { words: span.label.clone(), verdict: None, ink: Ink::State };
        cells[span.from][span.lane].push(said);
    }
    for flight in &layout.flights {
        let (lane, words) = flight_words(layout, flight);
        let words = by_phrase(&glue_comparisons(&words));
        let said = Said { words, verdict: Some(flight.verdict), ink: Ink::Other };
        cells[flight.step][lane].push(said);
    }
    // 箱の値に添える言葉は、判定の下に書き、数の前ではなく「の」のあとで折る。
    for span in &layout.spans {
        let words = span.note.replace(' ', &GLUE.to_string()).replace('の', &format!("の{SEAM}"));
        cells[span.from][span.lane].push(Said { words, verdict: None, ink: Ink::Other });
    }
    for Point { lane, step, label, .. } in &layout.faults {
        let words = if is_narrow(layout, *lane) { upright(label) } else { by_phrase(label) };
        cells[*step][*lane].push(Said { words, verdict: None, ink: Ink::Fault });
    }
    // 言葉のない印や区間は、行を取らない。
    for cell in cells.iter_mut().flatten() {
        cell.retain(|said| !said.words.is_empty());
    }
    cells
}

/// 印の言葉を、`cell` に足す。
fn add_point(layout: &Layout, point: &Point, cell: &mut Vec<Said>) {
    let is_packed = is_packed(layout);
    // 詰めて描く図では、言葉と判定の記号の間でも折れるようにする。
    let mut words = judged(point, if is_packed { ' ' } else { GLUE });
    // 「トークン 1」の数と、助詞の前では、なるべく折らない。
    words = words.replace("ン ", &format!("ン{GLUE}")).replace(" が", &format!("{GLUE}が{SEAM}"));
    if is_narrow(layout, point.lane) {
        words = upright(&judged(point, ' '));
    }
    cell.push(Said { words, verdict: point.verdict, ink: Ink::Other });
}

/// 矢印の言葉を書くレーンと、その言葉。
fn flight_words(layout: &Layout, flight: &Flight) -> (usize, String) {
    match (layout.lanes[flight.to].kind, flight.verdict) {
        (Kind::Node, _) | (_, Verdict::Yes) => (flight.to, flight.label.clone()),
        // 届かないものは、送ったところに書く。
        (_, Verdict::Lost | Verdict::Pending) => (flight.from, flight.label.clone()),
        // 記号と、続く 1 語は離さない。
        (_, Verdict::No) => {
            let sign = Verdict::No.sign();
            let label = signed(flight.verdict, &flight.label);
            (flight.to, label.replacen(&format!("{sign} "), &format!("{sign}{GLUE}"), 1))
        }
    }
}

/// `1 < 2` のような式を、途中で折れないようにした言葉。
fn glue_comparisons(words: &str) -> String {
    let glue =
        |words: String, sign| words.replace(&format!(" {sign} "), &format!("{GLUE}{sign}{GLUE}"));
    ["<", ">=", "≠"].into_iter().fold(words.to_owned(), glue)
}

/// 文節の切れ目で折れるようにした言葉。
fn by_phrase(words: &str) -> String {
    let is_kana = |letter: char| matches!(letter, 'ぁ'..='ん');
    let mut phrased = String::new();
    for letter in words.chars() {
        if phrased.ends_with(is_kana) && letter.is_alphanumeric() && !is_kana(letter) {
            phrased += SEAM;
        }
        phrased.push(letter);
    }
    // 助詞で行を始めない。
    phrased.replace(" を", &format!("{GLUE}を"))
}

/// 言葉を縦に書くほど、幅の取れないレーンか。
fn is_narrow(layout: &Layout, lane: usize) -> bool {
    lane_count(layout) > FEW && layout.lanes[lane].kind == Kind::Node
}

/// 幅を持つレーンの数。帯は数えない。
pub(super) fn lane_count(layout: &Layout) -> usize {
    layout.lanes.iter().filter(|lane| lane.kind != Kind::Band).count()
}

/// レーンが多く、詰めて描く図か。
pub(super) fn is_packed(layout: &Layout) -> bool {
    lane_count(layout) >= PACKED
}

/// 1 字ずつ折れるようにした言葉。英数字の並びは、折らない。
fn upright(words: &str) -> String {
    let letters: Vec<char> = words.chars().filter(|it| *it != ' ').collect();
    let pieces = letters.chunk_by(|one, next| one.is_ascii() && next.is_ascii());
    Vec::from_iter(pieces.map(String::from_iter)).join(SEAM)
}

/// レーン `lane` の故障の言葉を、縦にも書けるようにする。
pub(super) fn stand_faults(cells: &mut [Cells], lane: usize) {
    for said in cells.iter_mut().flat_map(|row| &mut row[lane]).filter(|it| it.ink == Ink::Fault) {
        said.words = upright(&said.display_text());
    }
}

/// レーン `lane` の幅を決めている、いちばん長い語を、途中でも折れるようにする。
pub(super) fn add_seams(cells: &mut [Cells], lane: usize) {
    let words = cells.iter().flat_map(|row| &row[lane]).flat_map(|said| said.words.split(' '));
    let widest = words.map(measure).max().unwrap_or_default();
    let loosen =
        |word: &str| if measure(word) < widest { word.to_owned() } else { with_break_points(word) };
    for said in cells.iter_mut().flat_map(|row| &mut row[lane]) {
        said.words = said.words.split(' ').map(loosen).collect::<Vec<_>>().join(" ");
    }
}

/// `A/order-7` の記号や、「在庫を引く」「出荷済み」「タイムアウト」の切れ目で、折れるようにした語。
fn with_break_points(word: &str) -> String {
    // 「トークン 2」の数は、次の行に送ってよい。
    let mut word = match word.rsplit_once(GLUE) {
        Some((name, number)) if number.parse::<u64>().is_ok() => format!("{name} {number}"),
        _ => word.to_owned(),
    };
    // その前で折ってよい文字。
    for sign in ['-', '(', '済'] {
        word = word.replace(sign, &format!("{SEAM}{sign}"));
    }
    // そのあとで折ってよい文字。
    for sign in ['/', '~', 'を', 'が', 'に', 'ム'] {
        word = word.replace(sign, &format!("{sign}{SEAM}"));
    }
    // 語の先頭で折ると空の行ができるので、そこに入った切れ目と、重なった切れ目は除く。
    word.trim_start_matches(SEAM).replace(&format!("{SEAM}{SEAM_MARK}"), &SEAM_MARK.to_string())
}

/// 空白で折る。行の数を増やさずに、いちばん長い行を短くする。
fn wrap_evenly(words: &str, width: usize) -> Vec<String> {
    let words = &glue_numbers(words, width);
    let lines = fill(words, width);
    // いちばん長い語の幅から順に試し、同じ行の数で収まる最初の折り方を選ぶ。
    let longest = words.split(' ').map(measure).max().unwrap_or_default();
    let mut narrower = (longest..width).map(|width| fill(words, width));
    narrower.find(|tried| tried.len() == lines.len()).unwrap_or(lines)
}

/// 数を、その前の語と離れないようにする。2 つで幅に収まらなければ、そのままにする。
fn glue_numbers(words: &str, width: usize) -> String {
    let mut glued: Vec<String> = Vec::new();
    for word in words.split(' ').filter(|word| !word.is_empty()) {
        // `#2` や `~10` も、数として扱う。
        let is_number =
            word.trim_start_matches(['#', '~']).starts_with(|c: char| c.is_ascii_digit());
        // 語の途中の切れ目は、折るために入れたものなので、つなぎ直さない。
        let can_join = |before: &str| {
            !before.ends_with(SEAM_MARK) && measure(before) + SPACE + measure(word) <= width
        };
        match glued.last_mut() {
            Some(before) if is_number && can_join(before) => {
                *before = format!("{before}{GLUE}{word}");
            }
            _ => glued.push(word.to_owned()),
        }
    }
    glued.join(" ")
}

/// 幅に収まるだけを 1 行にする。収まらない 1 語も、途中では折らない。
pub(super) fn fill(words: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in words.split(' ').filter(|word| !word.is_empty()) {
        match lines.last_mut() {
            Some(line) if measure(line) + SPACE + measure(word) <= width => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// 続く何語かを 1 行に書くのに要る幅のすべて。折り方が変わるのは、このどれかの幅でだけである。
pub(super) fn break_widths(words: &str) -> Vec<usize> {
    let widths: Vec<usize> =
        words.split(' ').filter(|word| !word.is_empty()).map(measure).collect();
    let mut totals = Vec::new();
    for first in 0..widths.len() {
        for last in first..widths.len() {
            totals.push(widths[first..=last].iter().sum::<usize>() + (last - first) * SPACE);
        }
    }
    totals
}
