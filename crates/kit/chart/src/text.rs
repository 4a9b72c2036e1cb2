//! 文字の図。端末に出し、スナップショットに固定する。
//!
//! 幅は Unicode の East Asian Width で数える(全角は 2 桁)。端末によって 1 桁にも 2 桁にもなる
//! 罫線や矢印(Ambiguous)は使わず、線と数字は ASCII で書く。

use std::collections::BTreeSet;

use unicode_width::UnicodeWidthStr;

use crate::layout::{Badge, Layout};
use crate::model::{Arrow, Impact, Lane, LaneKind, State, Stop, Timeline, TimelineStep, Verdict};

/// 表の列の幅を決める中身の、いちばん長い桁数。
const LONGEST: usize = 200;
/// 表に書く手の数。終わらないやり直しで、端末を埋めない。
const MOST_STEPS: usize = 40;

/// 右端の列の見出し。
const EVENTS: &str = "出来事";
/// 端末の桁数。
const COLUMNS: usize = 80;

/// 右を空白で埋めて、`width` 桁にそろえる。
fn pad(text: &str, width: usize) -> String {
    text.to_owned() + &" ".repeat(width.saturating_sub(text.width()))
}

impl Timeline {
    /// 1 手を 1 行にした表と、結末。題は、実行が変わると嘘になるので書かない。
    #[must_use]
    pub fn text(&self) -> String {
        self.rows(self.len()) + &self.ending()
    }

    /// 手 `last` までの [`Timeline::text`] を、80 桁の端末に収めたもの。出来事は、その列の中で折る。
    #[must_use]
    pub fn text_until(&self, last: usize) -> String {
        let rows = self.rows(last);
        let column = rows.split(EVENTS).next().unwrap_or_default().width();
        let mut out: String = rows.lines().map(|row| wrap_line(row, column + 2) + "\n").collect();
        if last < self.len() {
            out += &format!("(あとの {} 手は省いた)\n", self.len() - last);
        }
        out + &wrap(&self.ending())
    }

    /// 手 `last` までの表。
    fn rows(&self, last: usize) -> String {
        let mut table = self.disambiguated().table(last);
        // 順序しかない実行では、手の番号の次にある時刻の列を除く。
        if !self.is_timed() {
            for row in &mut table {
                row.remove(1);
            }
        }
        let mut out = align(&table);
        let omitted = (0..=last.min(self.len())).filter(|it| !self.is_printed(*it)).count();
        if omitted > 0 {
            out += &format!("({MOST_STEPS} 手目よりあとの、害のない {omitted} 手を省いた)\n");
        }
        out
    }

    /// 結末の行。結末がなければ、空である。
    fn ending(&self) -> String {
        if self.outcome.is_empty() {
            return String::new();
        }
        format!("結末: {}{}\n", self.impact().map(tag).unwrap_or_default(), self.outcome)
    }

    fn is_printed(&self, number: usize) -> bool {
        number <= MOST_STEPS
            || self.steps[number].effects.iter().any(|it| it.impact == Impact::Harm)
    }

    /// 見出しと、手ごとの行。幅の変わりやすい出来事を右端に置くので、差分がほかの行に広がらない。
    fn table(&self, last: usize) -> Vec<Vec<String>> {
        let mut header = vec!["手".to_owned(), self.unit.to_string()];
        header.extend(self.lanes.iter().map(|lane| lane.brief().to_owned()));
        let blank = vec![String::new(); header.len()];
        header.push(EVENTS.to_owned());
        let mut table = vec![header];

        let layout = Layout::of(self);
        // 手には変化しか書かれていないので、レーンごとの今の様子を持ち越す。
        let mut states = vec![State::default(); self.lanes.len()];
        for (number, step) in self.steps.iter().enumerate() {
            let mut row = vec![number.to_string(), step.time.to_string()];
            for (lane, state) in self.lanes.iter().zip(&mut states) {
                if let Some(changed) = step.changes.get(&lane.name) {
                    *state = changed.clone();
                }
                row.push(cell(lane, state));
            }
            if number > last || !self.is_printed(number) {
                continue;
            }
            // 出来事がいくつもあれば、2 つ目からは、ほかの列を空けて書く。
            for event in self.events(number, &layout) {
                row.push(event);
                table.push(row);
                row = blank.clone();
            }
        }
        table
    }

    /// 手 `number` の出来事。レーンごとのしたことに、故障、害、保護が続く。
    fn events(&self, number: usize, layout: &Layout) -> Vec<String> {
        let mut events: Vec<_> =
            self.lanes.iter().flat_map(|it| self.actions_of(it, number)).collect();
        for fault in layout.faults.iter().filter(|fault| fault.step == number) {
            events.push(format!("{}:【故障】{}", layout.lanes[fault.lane].brief(), fault.label));
        }
        events.extend(changed_notes(layout, number));
        if events.is_empty() {
            events.push(self.steps[number].words.clone());
        }
        events.extend(layout.badges_at(number).map(badge_line));
        // 同じ害が、いくつものレーンにつくことがある。
        events.dedup();
        events
    }

    /// 手 `number` で `lane` がしたこと。遅れて届いたものは、送った手を添えて別の行にする。
    fn actions_of(&self, lane: &Lane, number: usize) -> Vec<String> {
        let name = lane.brief();
        let arrows = self.steps[number].arrows.iter().filter(|arrow| arrow.from == lane.name);
        let origins: BTreeSet<usize> = arrows.clone().map(|it| it.sent).chain([number]).collect();

        let mut actions_of = Vec::new();
        for sent in origins {
            let mut words = marks(lane, &self.steps[sent]);
            if sent < number {
                // 中継するサーバーの印は、送ったものを指すとは限らない。
                let is_named = lane.kind == LaneKind::Actor && !words.is_empty();
                let what = if is_named { &format!("「{words}」") } else { "送信" };
                words = format!("{sent} 手目の{what}");
            }
            let arrived = arrows.clone().filter(|arrow| arrow.sent == sent);
            let ends: Vec<String> = arrived.map(arrow_words).collect();
            if !ends.is_empty() {
                words += &format!(" -> {}", ends.join("、"));
            }
            if !words.is_empty() {
                actions_of.push(format!("{name}: {}", words.trim_start()));
            }
        }
        actions_of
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

/// 箱の値に添えた言葉のうち、手 `number` で変わったもの。レーンの列に書くと、表が端末からはみ出す。
fn changed_notes(layout: &Layout, number: usize) -> Vec<String> {
    let unchanged = layout.spans.chunk_by(|a, b| (a.lane, &a.note) == (b.lane, &b.note));
    let firsts = unchanged.map(|spans| &spans[0]);
    let here = firsts.filter(|span| span.from == number && !span.note.is_empty());
    here.map(|span| format!("{}: {}", layout.lanes[span.lane].brief(), span.note)).collect()
}

/// 色と記号の代わりの見出し。
fn tag(impact: Impact) -> String {
    format!("【{}】", impact.word())
}

/// 害か保護。失われた値があれば、それも。
fn badge_line(badge: &Badge) -> String {
    let mut line = tag(badge.impact) + &badge.label;
    if let Some(span) = &badge.erased {
        line += &format!("({} 手目の「{}」)", span.from, span.label);
    }
    line
}

/// 1 つのレーンの、1 手のあとの様子。`|` は棒のある間、`:` は停止中、`x` は落ちている間である。
fn cell(lane: &Lane, state: &State) -> String {
    let sign = match (lane.kind, state.stop, state.bar) {
        (LaneKind::Band, _, Some(_)) => "!!",
        (_, Some(Stop::Paused), _) => ":",
        (_, Some(Stop::Dead), _) => "x",
        (LaneKind::Actor, None, Some(_)) => "|",
        (_, None, Some(_)) if state.label.is_empty() => "|",
        _ => "",
    };
    match lane.kind {
        LaneKind::Band | LaneKind::Actor => sign.to_owned(),
        LaneKind::Service | LaneKind::Store | LaneKind::Node => {
            format!("{sign} {}", state.label).trim().to_owned()
        }
    }
}

/// `step` で `lane` についた印の言葉。判定も書く。
fn marks(lane: &Lane, step: &TimelineStep) -> String {
    let mut words = Vec::new();
    for mark in step.marks.iter().filter(|mark| mark.lane == lane.name && !mark.is_fault) {
        let verdict = mark.verdict.map_or("", Verdict::word);
        words.push(format!("{} {verdict}", mark.label).trim().to_owned());
    }
    words.retain(|it| !it.is_empty());
    words.join("、")
}

/// 宛先と、届いてどうなったか。届かなかったことは、言葉のある矢印にも書く。
fn arrow_words(Arrow { to, label, verdict, .. }: &Arrow) -> String {
    if label.is_empty() {
        return format!("{to}: {}", verdict.word());
    }
    if verdict.has_arrived() {
        return format!("{to}: {label}");
    }
    format!("{to}: {label} {}", verdict.word())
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

/// `text` の長い行を、80 桁の端末に収まるように、句読点で折る。字下げした行の続きは、その倍だけ下げる。
#[must_use]
pub fn wrap(text: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start_matches(' ').len();
    Vec::from_iter(text.split('\n').map(|line| wrap_line(line, 2 * indent(line)))).join("\n")
}

/// `line` を折り、続きの行を `indent` 桁下げる。それでは収まらない句は、途中で折らずに左へ寄せる。
fn wrap_line(line: &str, indent: usize) -> String {
    let mut wrapped = String::new();
    let mut current = String::new();
    for clause in clauses(line) {
        let width = clause.trim_end().width();
        if current.width() + width > COLUMNS {
            if !current.trim().is_empty() {
                wrapped += &format!("{}\n", current.trim_end());
            }
            current = " ".repeat(indent.min(COLUMNS.saturating_sub(width)));
        }
        current += clause;
    }
    wrapped + &current
}

/// `line` を、句読点と列の間のあと、矢印と括弧の前で切ったもの。
/// ただの空白では切らない。「1 < 2 なので拒否」やコマンドが、2 行に分かれる。
fn clauses(line: &str) -> Vec<&str> {
    let mut clauses = Vec::new();
    let mut start = 0;
    for (at, _) in line.char_indices() {
        let (before, after) = line.split_at(at);
        let has_ended = ["、", "。", "」: ", ", ", "  "].iter().any(|it| before.ends_with(it));
        // 半角の文字に続く括弧は、`Some(1)` のようなコードの一部である。
        let is_aside = after.starts_with('(') && !before.ends_with(|it: char| it.is_ascii());
        let is_break = has_ended || is_aside || after.starts_with("-> ");
        if is_break && !after.starts_with([' ', ')', '」']) {
            clauses.push(&line[start..at]);
            start = at;
        }
    }
    clauses.push(&line[start..]);
    clauses
}
