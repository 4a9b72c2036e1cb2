//! 列に書く言葉と、その折り方。文節の切れ目で折り、幅に収まらない文節だけを、さらに分ける。

use crate::layout::{Layout, PlacedArrow, PlacedMark, Shape};
use crate::model::{LaneKind, Verdict};
use crate::phrases::{is_kanji, is_okurigana, phrases};
use crate::svg::{judged, measure, signed};

/// 空白の、[`measure`] の見積もりより狭い分。
const SLACK: usize = 4;
/// 真ん中で分けてよい語の、いちばん少ない字数。短い語は、分けると読めない。
const LONG_WORD: usize = 6;

/// 1 つの段落か、それを折った 1 行。
#[derive(Clone)]
pub(super) struct Paragraph {
    pub words: String,
    /// 印や矢印の判定。判定のない言葉では `None`
    pub verdict: Option<Verdict>,
    pub text_kind: TextKind,
}

/// 言葉の種類。
#[derive(Clone, Copy, PartialEq)]
pub(super) enum TextKind {
    /// レーンの様子
    State,
    /// 故障
    Fault,
    /// 印、判定、箱に添える言葉
    Other,
}

/// レーンの幅を詰めるために許すこと。あとのものほど読みにくく、前のものをすべて含む。
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(super) enum Squeeze {
    /// 文節の切れ目でだけ折る
    Phrases,
    /// 名詞と、その値の数の間でも折る
    Numbers,
    /// 故障の言葉を、棒の左にも置く
    Faults,
    /// 長い語の途中でも折る
    Words,
}

/// 1 つの手の、レーンごとの言葉。
pub(super) type Cells = Vec<Vec<Paragraph>>;

impl Paragraph {
    /// 幅 `width` で折った行。
    pub(super) fn wrap(&self, width: usize) -> Vec<Paragraph> {
        wrap_evenly(&self.words, width)
            .into_iter()
            .map(|words| Paragraph { words, ..*self })
            .collect()
    }
}

/// 手ごとの、折る前の言葉。1 つが 1 つの段落になる。
pub(super) fn cells(layout: &Layout) -> Vec<Cells> {
    let mut cells = vec![vec![Vec::new(); layout.lanes.len()]; layout.end()];
    let mut add = |step: usize, lane: usize, words: &str, verdict, text_kind| {
        // 言葉のない印や区間は、行を取らない。
        if !words.trim().is_empty() {
            cells[step][lane].push(Paragraph {
                words: words.trim().to_owned(),
                verdict,
                text_kind,
            });
        }
    };
    for placed_mark in &layout.placed_marks {
        add(
            placed_mark.step,
            placed_mark.lane,
            &judged(placed_mark),
            placed_mark.verdict,
            TextKind::Other,
        );
    }
    for span in layout.spans.iter().filter(|span| span.shape != Shape::Band) {
        add(span.from, span.lane, &span.label, None, TextKind::State);
    }
    for placed_arrow in &layout.placed_arrows {
        add(
            placed_arrow.step,
            placed_arrow.from,
            &layout.late_words(placed_arrow),
            None,
            TextKind::Other,
        );
        let (lane, words) = flight_words(layout, placed_arrow);
        add(placed_arrow.step, lane, &words, Some(placed_arrow.verdict), TextKind::Other);
    }
    // 箱の値に添える言葉は、判定の下に書く。
    for span in &layout.spans {
        add(span.from, span.lane, &span.note, None, TextKind::Other);
    }
    for PlacedMark { lane, step, label, .. } in &layout.faults {
        add(*step, *lane, label, None, TextKind::Fault);
    }
    cells
}

/// 矢印の言葉を書くレーンと、その言葉。
fn flight_words(layout: &Layout, placed_arrow: &PlacedArrow) -> (usize, String) {
    match (layout.lanes[placed_arrow.to].kind, placed_arrow.verdict) {
        (LaneKind::Node, _) | (_, Verdict::Yes) => (placed_arrow.to, placed_arrow.label.clone()),
        // 届かないものは、送ったところに書く。
        (_, Verdict::Lost | Verdict::Pending) => (placed_arrow.from, placed_arrow.label.clone()),
        (_, Verdict::No) => (placed_arrow.to, signed(placed_arrow.verdict, &placed_arrow.label)),
    }
}

/// `words` の文節。判定の記号は、隣の文節に含める。
fn pieces(words: &str) -> Vec<String> {
    let is_sign = |piece: &str| !piece.contains(char::is_alphanumeric);
    let phrases = phrases(words);
    phrases.chunk_by(|one, next| is_sign(one) || is_sign(next)).map(<[&str]>::concat).collect()
}

/// 行の終わりの空白を除いた幅。列の余白が吸収できるので、空白の 1 つだけは狭く見積もる。
fn width_of(line: &str) -> usize {
    let line = line.trim_end();
    measure(line) - if line.contains(' ') { SLACK } else { 0 }
}

/// `squeeze` のもとで、文節 `piece` を 2 つに分けられる位置。
fn split_point(piece: &str, squeeze: Squeeze) -> Option<usize> {
    let piece = piece.trim_end();
    if let Some((noun, number)) = piece.split_once(' ')
        && noun.ends_with(char::is_alphabetic)
        && number.starts_with(|it: char| it.is_ascii_digit())
    {
        return (squeeze >= Squeeze::Numbers).then_some(noun.len() + 1);
    }
    if squeeze < Squeeze::Words {
        return None;
    }
    word_split_point(piece)
}

/// 最後の手段として、1 つの文節を分ける位置。どちらの側にも、2 字以上を残す。
fn word_split_point(piece: &str) -> Option<usize> {
    let letters: Vec<(usize, char)> = piece.char_indices().collect();
    // `1 < 200` の右辺と、`A/order-7` の記号と、「30 秒戻った」の動詞の前。
    let joint = letters.windows(3).skip(1).rfind(|three| {
        let [before, letter, after] = [0, 1, 2].map(|index| three[index].1);
        (before == ' ' && letter.is_ascii_digit())
            || "/-~(".contains(letter)
            || (is_kanji(before) && is_kanji(letter) && is_okurigana(after))
    });
    // 継ぎ目のない長い語は、真ん中で分ける。
    let is_long = letters.len() >= LONG_WORD && letters.iter().all(|(_, it)| !it.is_ascii());
    let middle = letters.get(letters.len() / 2).filter(|_| is_long);
    joint.map(|three| &three[1]).or(middle).map(|(at, _)| *at)
}

/// 幅 `width` に収まるまで、`squeeze` の許すところで分けた文節。
fn parts(piece: &str, width: usize, squeeze: Squeeze) -> Vec<&str> {
    match split_point(piece, squeeze) {
        Some(at) if width_of(piece) > width => {
            [parts(&piece[..at], width, squeeze), parts(&piece[at..], width, squeeze)].concat()
        }
        _ => vec![piece],
    }
}

/// `squeeze` のもとで、`words` を書ける、いちばん狭い幅。
pub(super) fn least_width(words: &str, squeeze: Squeeze) -> usize {
    let pieces = pieces(words);
    let parts = pieces.iter().flat_map(|piece| parts(piece, 0, squeeze));
    parts.map(width_of).max().unwrap_or_default()
}

/// 行の数を増やさずに、いちばん長い行が短くなるように折る。
pub(super) fn wrap_evenly(words: &str, width: usize) -> Vec<String> {
    let lines = fill(words, width);
    // 文節を余計に分けない幅から順に試し、同じ行の数で収まる最初の折り方を選ぶ。
    let least = least_width(words, Squeeze::Phrases);
    let narrower = break_widths(words).into_iter().filter(|it| (least..width).contains(it));
    let best = narrower.filter(|it| fill(words, *it).len() == lines.len()).min();
    best.map_or(lines, |width| fill(words, width))
}

/// 幅に収まるだけを 1 行にする。分けた文節は、ほかの文節と同じ行に置かない。
pub(super) fn fill(words: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut is_open = false;
    for piece in pieces(words) {
        let parts = parts(&piece, width, Squeeze::Words);
        match lines.last_mut() {
            Some(line) if is_open && width_of(&format!("{line}{piece}")) <= width => {
                *line += &piece
            }
            _ => lines.extend(parts.iter().map(|part| (*part).to_owned())),
        }
        is_open = parts.len() == 1;
    }
    lines.iter().map(|line| line.trim_end().to_owned()).collect()
}

/// 続く文節を 1 行に書くのに要る幅のすべて。折り方が変わるのは、このどれかの幅である。
pub(super) fn break_widths(words: &str) -> Vec<usize> {
    let pieces = pieces(words);
    let runs = (1..=pieces.len()).flat_map(|count| pieces.windows(count));
    runs.map(|run| width_of(&run.concat())).collect()
}
