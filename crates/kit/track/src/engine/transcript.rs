//! 端末に出す時系列。繰り返しと長い途中は省くが、省いたことは必ず示す。

use std::fmt;

use super::event::{Client, Delivery, Event, EventKind, Exchange, Loss, Restart};
use super::finding::seconds;
use super::trace::Trace;
use crate::api::io::{Call, Verb};
use crate::api::protocol::{Reply, Role};

/// 続く検品がこの箱の数を超えたら、初めと終わりだけを見せる。
const FEW_BOXES: usize = 4;
/// 矢印より前が長いときに、初めと終わりに残す行数。
const CAUSE: (usize, usize) = (8, 16);
/// 同じ注文の前の処理から、残す行数。
const EARLIER_ROWS: usize = 3;
/// 時刻とクライアントの欄の幅。出来事でない行は、これだけ下げる。
const INDENT: usize = 16;
/// 呼び出しの欄の幅。応答の矢印を、縦にそろえる。
const CALL_WIDTH: usize = 18;

/// 時系列の 1 行になる出来事。
struct Row {
    /// [`Trace::events`] の中での位置
    index: usize,
    /// このあとに続くので省いた、同じ拒否の数
    repeats: usize,
}

impl Trace {
    /// 時系列を、1 つの出来事につき 1 行で書く。
    /// `note` は、矢印で指す出来事の添字と、添える文である。
    pub fn transcript(&self, note: Option<(usize, &str)>) -> String {
        let rows = self.rows(note.map(|(index, _)| index));
        let lines = match note {
            // 原因は矢印の直前にある。矢印のあとは、どう終わったかが分かれば足りる。
            Some((noted, sentence)) => {
                let (cause, rest) = rows.split_at(rows.partition_point(|row| row.index < noted));
                let (blamed, effect) = rest.split_at(rest.len().min(1));
                let mut lines = self.cause_lines(cause, noted);
                lines.extend(self.lines(blamed));
                lines.push(remark(&format!("↑ {sentence}")));
                lines.extend(abridge(self.lines(effect), 3, 3));
                lines
            }
            // 終わらない実行は、同じことの繰り返しになっている。
            None if self.events.last().is_some_and(|it| it.what == EventKind::Overdue) => {
                abridge(self.lines(&rows), 16, 4)
            }
            None => abridge(self.lines(&rows), 10, 20),
        };
        format!("{}\n\n{}", self.title, lines.concat())
    }

    /// 矢印より前の行。長ければ途中を省くが、[`Trace::landmarks`] は省かない。
    fn cause_lines(&self, cause: &[Row], noted: usize) -> Vec<String> {
        let (head, tail) = CAUSE;
        let lines = self.lines(cause);
        if lines.len() < 2 * (head + tail) {
            return lines;
        }

        let landmarks = self.landmarks(cause, noted);
        let mut lines = Vec::new();
        let mut rest = cause;
        for landmark in landmarks {
            let (before, from) = rest.split_at(rest.partition_point(|row| row.index < landmark));
            let head = if lines.is_empty() { head } else { 0 };
            lines.extend(omit(self.lines(before), head, 0));
            lines.extend(self.lines(&from[..1]));
            rest = &from[1..];
        }
        let head = if lines.is_empty() { head } else { 0 };
        lines.extend(omit(self.lines(rest), head, tail));
        lines
    }

    /// `noted` の原因になりうる、遠く離れた出来事の添字。
    /// サーバーごとの最後の再起動と、同じ注文の最初の処理の終わりである。
    fn landmarks(&self, cause: &[Row], noted: usize) -> Vec<usize> {
        // 矢印の直前の行は、どのみち見せる。
        let distant = &cause[..cause.len().saturating_sub(CAUSE.1)];
        let indices = || distant.iter().map(|row| row.index);
        let last_restart = |role| {
            indices().rfind(
                |it| matches!(self.events[*it].what, EventKind::Restarted(r) if r.role == role),
            )
        };
        let mut landmarks: Vec<_> =
            [Role::Lock, Role::Store].into_iter().filter_map(last_restart).collect();

        let order = self.events.get(noted).and_then(|event| event.order);
        let is_same_order = |index: &usize| order.is_some() && self.events[*index].order == order;
        let is_end = |index: &usize| {
            matches!(self.events[*index].what, EventKind::Finished | EventKind::Crashed)
        };
        if let Some(end) = (0..noted).filter(is_same_order).find(is_end) {
            let earlier = indices().filter(|index| *index <= end).filter(is_same_order);
            landmarks.extend(earlier.rev().take(EARLIER_ROWS));
        }
        landmarks.sort_unstable();
        landmarks.dedup();
        landmarks
    }

    /// 見せる出来事。同じ理由で拒否され続ける取得は、最初の 1 回だけにする。
    /// 矢印で指す `noted` の出来事と、その根拠は、必ず含める。
    fn rows(&self, noted: Option<usize>) -> Vec<Row> {
        let mut evidence = noted.map_or(Vec::new(), |index| self.readings_behind(index));
        evidence.extend(noted);

        let mut rows: Vec<Row> = Vec::new();
        // クライアントごとの、直前の通信の `rows` の中での位置。
        let mut previous = [None; Client::ALL.len()];
        for (index, event) in self.events.iter().enumerate() {
            let previous = &mut previous[event.client as usize];
            // 実行がどこで終わったかが分かるように、最後の呼び出しは省かない。
            let is_last_call = index + 1 == self.events.len() && event.exchange().is_some();
            if !is_last_call && !evidence.contains(&index) {
                if let Some(row) = previous.map(|position: usize| &mut rows[position])
                    && is_same_refusal(&self.events[row.index], event)
                {
                    row.repeats += 1;
                    continue;
                }
                if !self.is_worth_showing(index) {
                    continue;
                }
            }
            if event.exchange().is_some_and(|it| it.call.is_message()) {
                *previous = Some(rows.len());
            }
            rows.push(Row { index, repeats: 0 });
        }
        rows
    }

    /// `index` の出来事が、ほかの行からは分からないことを伝えるか。
    fn is_worth_showing(&self, index: usize) -> bool {
        let event = &self.events[index];
        match event.what {
            // 時計を読むことは、本人が直後に止まったときと、延長が間に合わなかったときに見せる。
            EventKind::Exchanged(Exchange { call: Call::Now, .. }) => {
                let next = self.events.get(index + 1).filter(|it| it.client == event.client);
                next.is_some_and(|it| it.what == EventKind::Paused || is_late_renewal(it))
            }
            // 初めて届いた注文は、題に書いてある。
            EventKind::Started => self.events[..index].iter().any(|it| it.order == event.order),
            // 注文の終わりは最後の呼び出しから、実行の打ち切りは結末の文から分かる。
            EventKind::Finished | EventKind::Overdue | EventKind::Failed(_) => false,
            _ => true,
        }
    }

    /// `index` の出来事が検品か延長なら、ワーカーがそうすると決めた根拠の添字。
    /// 最後に読んだ時計と、最後にロックサーバーの応答を求める前に読んだ時計である。
    fn readings_behind(&self, index: usize) -> Vec<usize> {
        let is_timed = |it: &&Event| it.is_call(Verb::Inspect) || it.is_call(Verb::Renew);
        let Some(noted) = self.events.get(index).filter(is_timed) else {
            return Vec::new();
        };
        let last_before = |end: usize, verbs: &[Verb]| {
            self.events[..end].iter().rposition(|event| {
                event.client == noted.client && verbs.iter().any(|verb| event.is_call(*verb))
            })
        };
        let asked = last_before(index, &[Verb::Acquire, Verb::Renew]);
        [asked, Some(index)].into_iter().filter_map(|end| last_before(end?, &[Verb::Now])).collect()
    }

    /// `rows` を、改行で終わる行にする。同じワーカーの続く検品は、間を省く。
    fn lines(&self, rows: &[Row]) -> Vec<String> {
        let inspector = |row: &Row| {
            let event = &self.events[row.index];
            event.is_call(Verb::Inspect).then_some(event.client)
        };
        let mut lines = Vec::new();
        for chunk in rows.chunk_by(|one, next| inspector(one) == inspector(next)) {
            match chunk {
                [first, between @ .., last]
                    if inspector(first).is_some() && chunk.len() > FEW_BOXES =>
                {
                    let mark = remark(&format!("({} 箱を省く)", between.len()));
                    lines.extend([self.line(first), mark, self.line(last)]);
                }
                _ => lines.extend(chunk.iter().map(|row| self.line(row))),
            }
        }
        lines
    }

    /// `row` の行。
    fn line(&self, row: &Row) -> String {
        let event = &self.events[row.index];
        match row.repeats {
            0 => format!("{event}\n"),
            repeats => format!("{event} (続く {repeats} 回を省く)\n"),
        }
    }
}

/// `lines` が長ければ、初めの `head` 行と終わりの `tail` 行だけにする。
fn abridge(lines: Vec<String>, head: usize, tail: usize) -> Vec<String> {
    // 半分にもならないなら、すべて見せるほうが分かりやすい。
    if lines.len() < 2 * (head + tail) { lines } else { omit(lines, head, tail) }
}

/// `lines` の初めの `head` 行と終わりの `tail` 行の間を、省いた行数の印に替える。
fn omit(mut lines: Vec<String>, head: usize, tail: usize) -> Vec<String> {
    let skipped = head..lines.len().saturating_sub(tail);
    if skipped.len() > 1 {
        let mark = remark(&format!("(途中の {} 行を省く)", skipped.len()));
        lines.splice(skipped, [mark]);
    }
    lines
}

/// 出来事でない行。
fn remark(text: &str) -> String {
    format!("{:INDENT$}{text}\n", "")
}

/// `later` が、`earlier` と同じリースのために、故障なしに拒否された取得か。
fn is_same_refusal(earlier: &Event, later: &Event) -> bool {
    let obstacle = |event: &Event| {
        let exchange = event.exchange()?;
        let is_plain = exchange.is_turned_away() && exchange.delivery == Delivery::Prompt;
        // 残りは、尋ねるたびに減るので比べない。
        match exchange.reply.filter(|_| is_plain)? {
            Reply::Busy { holder, token, .. } => Some(Reply::Busy { holder, token, left: 0 }),
            reply => Some(reply),
        }
    };
    earlier.order == later.order && obstacle(later).is_some_and(|it| obstacle(earlier) == Some(it))
}

/// `event` が、拒否された延長か。
fn is_late_renewal(event: &Event) -> bool {
    event.is_call(Verb::Renew)
        && event.exchange().is_some_and(|it| it.reply == Some(Reply::Refused))
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // サーバーの再起動や最後の在庫の確認は、ワーカーの動きではないので、クライアントの欄を空ける。
        let client = if self.client == Client::Admin { "" } else { self.client.label() };
        write!(f, "{:>4}.{:03} 秒  {client:2} ", self.at / 1_000, self.at % 1_000)?;
        match &self.what {
            EventKind::Started => {
                // 初めて届いた注文は、時系列に出さない。
                // 起動には必ず注文があるので、0 で代えることは起きない。
                let id = self.order.map_or(0, |order| order.id);
                write!(f, "(注文 {id} が、もう一度届く)")
            }
            EventKind::Exchanged(exchange) => write!(f, "{exchange}"),
            EventKind::Paused => write!(f, "(止まる)"),
            EventKind::Resumed => write!(f, "(動き出す)"),
            EventKind::Crashed => write!(f, "(落ちる)"),
            EventKind::Finished => write!(f, "(注文を終える)"),
            EventKind::Restarted(restart) => write!(f, "({restart})"),
            EventKind::ClockStepped(_, by) => write!(f, "(時計が {by:+} ミリ秒飛ぶ)"),
            EventKind::Audited(stock) => write!(f, "{:CALL_WIDTH$} → VALUE {stock}", "READ"),
            EventKind::Overdue | EventKind::Failed(_) => write!(f, "(実行を打ち切る)"),
        }
    }
}

impl fmt::Display for Exchange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // 検品には、見せる応答がない。
        if self.call == Call::Inspect {
            return write!(f, "{}", self.call);
        }
        write!(f, "{:CALL_WIDTH$}", self.call.to_string())?;
        if let Some(reply) = self.reply {
            write!(f, " → {reply}")?;
        }
        match self.delivery {
            Delivery::Prompt if self.reply.is_some() => Ok(()),
            Delivery::Prompt | Delivery::Interrupted(_) => write!(f, " (応答を得られない)"),
            Delivery::ReplyLost => write!(f, " (応答が失われる)"),
            Delivery::ReplyLate(delay) | Delivery::ReplyTooLate(delay) => {
                write!(f, " (応答が {} 秒遅れる)", seconds(delay))
            }
            Delivery::Dropped => write!(f, " (届かないまま、タイムアウトする)"),
            Delivery::Held => write!(f, " (途中で滞り、タイムアウトする)"),
            Delivery::Landed => write!(f, " (いまになって届く)"),
        }
    }
}

impl fmt::Display for Restart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}が", self.role.label())?;
        match self.operations {
            Some(0) => write!(f, "、ディスクを操作する前に")?,
            Some(count) => write!(f, "、ディスクを {count} 回まで操作したところで")?,
            None => {}
        }
        match self.loss {
            Loss::Nothing => write!(f, " kill -9 で落ち")?,
            Loss::Unsynced => write!(f, "電源断で落ち")?,
            Loss::Latest(count) => write!(f, "最後の {count} 件の記録を失い")?,
        }
        match self.ttl {
            Some(ttl) => write!(f, "、リース期間を {} 秒にして再起動する", seconds(ttl)),
            None => write!(f, "、再起動する"),
        }
    }
}
