//! 端末に示す証拠。履歴の行の間に、プロキシが見たリクエストを挟む。

use std::collections::BTreeSet;

use crate::finding::Finding;
use crate::run::{Operation, Run, Sent};

/// 履歴の 2 つの行の間に示す、リクエストの行の上限。
const MOST_REQUESTS: usize = 6;
/// 1 つの違反に示す行の上限。
const MOST_LINES: usize = 48;
/// リクエストの行の字下げ。時刻の列を空ける。
const INDENT: &str = "               ";

impl Run {
    /// `row` が、`shown` にある同じクライアントの最後の行と、結果も送ったものも同じか。
    pub(crate) fn repeats(&self, shown: &[Operation], row: &Operation) -> bool {
        let shapes = |row: &Operation| -> BTreeSet<_> {
            let sender = row.client().map(|it| self.process(it));
            let sent =
                self.requests.iter().filter(|it| Some(it.client) == sender && row.is_going(it.at));
            sent.map(Sent::shape).collect()
        };
        let previous = shown.iter().rfind(|it| it.client() == row.client());
        previous.is_some_and(|it| it.event == row.event && shapes(row).is_subset(&shapes(it)))
    }

    /// `rows` の操作が送ったリクエストと、その間にライブラリが自分で送ったもの。
    pub(crate) fn requests_of(&self, rows: &[Operation], until: u64) -> Vec<Sent> {
        let since = rows.first().map_or(0, |it| it.called);
        let mut chosen = Vec::new();
        for sent in self.requests.iter().filter(|it| (since..=until).contains(&it.at)) {
            let is_sender = |row: &&Operation| {
                let is_own = row.client().is_some_and(|it| self.process(it) == sent.client);
                is_own && row.op().is_some() && row.is_going(sent.at)
            };
            let during = self.operations.iter().rfind(is_sender).map(|it| it.called);
            chosen.push(Sent { during, ..sent.clone() });
        }
        chosen.retain(|it| it.belongs_to(rows));
        chosen
    }
}

impl Sent {
    /// 乱数や時刻のような、送るたびに変わる語を除いた中身。
    fn shape(&self) -> Vec<&str> {
        self.text.split(' ').filter(|word| !word.contains(|it: char| it.is_ascii_digit())).collect()
    }

    /// `rows` の操作か、そこに出てくるクライアントのライブラリが送ったものか。
    fn belongs_to(&self, rows: &[Operation]) -> bool {
        match self.during {
            Some(called) => rows.iter().any(|it| it.called == called),
            None => rows.iter().any(|it| it.is_by(self.client)),
        }
    }
}

impl Finding {
    /// 履歴とリクエストを、起きた順に並べた行。
    pub(crate) fn evidence(&self) -> Vec<String> {
        let shown: Vec<_> = self.requests.iter().filter(|it| it.belongs_to(self.rows())).collect();
        let mut rest = &shown[..];
        let mut lines = Vec::new();
        // 最初の手は、何も起きていない初めの状態である。
        for (step, at) in self.timeline().steps.iter().skip(1).zip(self.step_times()) {
            let (before, after) = rest.split_at(rest.partition_point(|it| it.at <= at));
            lines.extend(abridged(request_lines(before, &shown), MOST_REQUESTS));
            lines.push(Line {
                text: format!("  {:>6} ms  {}", step.time, step.words),
                is_new: false,
            });
            rest = after;
        }
        abridged(lines, MOST_LINES).into_iter().map(|line| line.text).collect()
    }
}

/// 証拠の 1 行。
struct Line {
    text: String,
    /// そのクライアントが初めて送った形のリクエストか。原因でありうるので、省かない
    is_new: bool,
}

/// `requests` の行。同じリクエストは、1 行にまとめる。`all` は、この違反で示すすべてである。
fn request_lines(requests: &[&Sent], all: &[&Sent]) -> Vec<Line> {
    let mut lines = Vec::new();
    for (index, sent) in requests.iter().enumerate() {
        let is_same = |it: &&&Sent| {
            (it.client, &it.text, it.is_rejected) == (sent.client, &sent.text, sent.is_rejected)
        };
        if requests[..index].iter().any(|it| is_same(&it)) {
            continue;
        }
        let count = requests.iter().filter(is_same).count();
        let has_many = all.iter().any(|it| it.client == sent.client && it.link != sent.link);
        let note = match count {
            1 if has_many => format!("(接続 {})", sent.link),
            1 => String::new(),
            _ => format!("({count} 回)"),
        };
        let result = if sent.is_rejected { " → エラー" } else { "" };
        let first = all.iter().find(|it| it.client == sent.client && it.shape() == sent.shape());
        let text = format!("{INDENT}{}{note}> {}{result}", sent.client, sent.text);
        lines.push(Line { text, is_new: first == Some(sent) });
    }
    lines
}

/// `most` 行を超えていれば、中ほどを省く。
fn abridged(mut lines: Vec<Line>, most: usize) -> Vec<Line> {
    if lines.len() <= most + 1 {
        return lines;
    }
    let tail = lines.split_off(lines.len() - most / 2);
    let middle = lines.split_off(most / 2);
    for run in middle.chunk_by(|one, next| !one.is_new && !next.is_new) {
        let text = match run {
            [only] => only.text.clone(),
            _ => format!("{INDENT}({} 行を省いた)", run.len()),
        };
        lines.push(Line { text, is_new: run[0].is_new });
    }
    lines.extend(tail);
    lines
}
