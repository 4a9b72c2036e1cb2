//! 判定の結果を、文と図にする。読者のコードのない、ページの側で動く。
//!
//! 合否を決めるのは判定である。ここでは不合格の実行を、読者の書いた関数の言葉に直す。

use std::vec;

use serde::Serialize;
use track::engine::{EventKind, Finding, Harm, Trace};
use track::judge::Pace;
use track::{Call, Disk, INITIAL_STOCK, Reply, Request, Token};
use track_chart::{Tokens, View, draw};

use super::acts::recovery;
use super::store::{Entry, Report, Store, Task, WithStore, arrivals};
use crate::Error;

/// 不合格のときに見せる、呼び出しの数の上限。
const SHOWN_CALLS: usize = 4;

/// 判定の結果。どの文字列も HTML である。
#[derive(Debug, Default, Serialize)]
pub struct Judgement {
    /// ステップの判定に通ったか
    pub passed: bool,
    /// 何が起きたかを述べる文
    pub sentence: String,
    /// 合格なら試したこと、不合格なら誤るまでの呼び出し
    pub detail: String,
    /// 実行の図。図にしても誤りが見えないときは、空である
    pub figure: String,
}

/// [`judge`](super::judge) の返した `report` を、読者に見せる形にする。
///
/// # Errors
/// `report` が、判定の返す形でない。
pub fn verdict(task: Task, report: &str) -> Result<Judgement, Error> {
    Ok(match serde_json::from_str(report).map_err(|_| Error::ForgedReport)? {
        Report::Passed(sequences, runs) => success(task, sequences, runs),
        Report::Failed(INITIAL_STOCK, entries) => failure(task, &entries),
        Report::Failed(stock, _) => Judgement {
            sentence: format!("<code>stock</code> が {stock} で始まる。{INITIAL_STOCK} に戻す。"),
            ..Judgement::default()
        },
    })
}

/// 合格の結果。判定に通った関数は、事故の場面で解答のストアと同じ応答を返している。
fn success(task: Task, sequences: usize, runs: usize) -> Judgement {
    let trace = task.step.accident(task.program, Pace::Virtual).trace;
    Judgement {
        passed: true,
        sentence: recovery(&trace.events),
        detail: format!(
            "<p>判定は、このコードで、呼び出しの並べ方を {sequences} 通りと、\
             A や B を止めたり書き込みを捨てたりする実行を {runs} 通り試した。</p>"
        ),
        figure: figure(&trace),
    }
}

/// `entries` を第 5 章のストアにも順に渡し、初めて食い違ったところを述べる。
/// 書き込みだけなら、このストアは第 4 章のものと同じに動く。
fn failure(task: Task, entries: &[Entry]) -> Judgement {
    let mut model = read_modify_write::store::Store::new(Disk::default());
    let mut last_accepted = None;
    let mut stock = INITIAL_STOCK;
    for (index, entry) in entries.iter().enumerate() {
        let failed = |sentence, figure| Judgement {
            passed: false,
            sentence,
            detail: listing(&entries[..=index]),
            figure,
        };
        let should_accept = !matches!(model.handle(entry.request()), Reply::Stale { .. });
        if entry.result.is_some() != should_accept {
            let drawn = reenact(task, entries, index).map(|trace| figure(&trace));
            return failed(wrong_answer(entry, last_accepted), drawn.unwrap_or_default());
        }
        if let Some(sentence) = wrong_stock(entry, stock) {
            return failed(sentence, String::new());
        }
        stock = entry.stock;
        if should_accept {
            last_accepted = Some(entry);
        }
    }
    let sentence = "同じ順に呼び出しても、結果が変わった。\
                    乱数や時刻、グローバルなオブジェクトに頼らずに書く。";
    Judgement { sentence: sentence.to_owned(), ..Judgement::default() }
}

/// `entry` で、受理と拒否を取り違えたことを述べる文。
fn wrong_answer(entry: &Entry, last_accepted: Option<&Entry>) -> String {
    let name = |it: &Entry| {
        let noun = if it.value.is_some() { "書き込み" } else { "読み取り" };
        format!("トークン {} の{noun}", it.token)
    };
    let (this, answer) = (name(entry), format!("<code>{}</code> を返した。", answer(entry)));
    let Some(last) = last_accepted else {
        return format!("まだ何も受理していないのに、{this}に {answer}");
    };
    if entry.token < last.token {
        return format!("{}を受理したあとで、それより古い{this}にも {answer}", name(last));
    }
    if entry.token == last.token {
        return format!("持ち主は同じトークンを何度でも使ってよいのに、{this}に {answer}");
    }
    format!("受理済みの {} より新しい、{this}に {answer}", last.token)
}

/// 在庫が `before` のときに呼ばれた `entry` が、在庫の扱いを誤ったなら、それを述べる文。
fn wrong_stock(entry: &Entry, before: u64) -> Option<String> {
    let stock = entry.stock;
    match (entry.value, entry.result) {
        (Some(value), Some(_)) if stock != value => Some(format!(
            "<code>true</code> を返したのに、<code>stock</code> が {value} ではなく {stock} である。"
        )),
        (_, None) if stock != before => Some(format!(
            "<code>false</code> を返したのに、<code>stock</code> を {stock} に書き換えた。"
        )),
        (None, _) if stock != before => {
            Some(format!("読み取りなのに、<code>stock</code> を {stock} に書き換えた。"))
        }
        (None, Some(read)) if read != stock => {
            Some(format!("在庫は {stock} なのに、読み取りに <code>{read}</code> を返した。"))
        }
        _ => None,
    }
}

/// `entry` の戻り値を、JavaScript の書き方で表す。
fn answer(entry: &Entry) -> String {
    match (entry.value, entry.result) {
        (None, Some(stock)) => stock.to_string(),
        (_, result) => result.is_some().to_string(),
    }
}

/// `entries` の終わりのほうの、呼び出しと変数。
fn listing(entries: &[Entry]) -> String {
    let skipped = entries.len().saturating_sub(SHOWN_CALLS);
    let mut lines = Vec::new();
    if skipped > 0 {
        lines.push(format!("// この前に {skipped} 回の呼び出しがある"));
    }
    for entry in &entries[skipped..] {
        let call = match entry.value {
            Some(value) => format!("write({}, {value})", entry.token),
            None => format!("read({})", entry.token),
        };
        let max = entry.max.map(|max| format!(", max={max}")).unwrap_or_default();
        lines.push(format!("{call} → {}\n  // stock={}{max}", answer(entry), entry.stock));
    }
    format!("<pre>{}</pre>", lines.join("\n"))
}

/// ステップの事故を `entries` の応答で再現し、更新が消えるか、`wrong` 番目で誤るところまでを返す。
/// ストアだけを試した列のように、事故のものでない `entries` には `None` を返す。
fn reenact(task: Task, entries: &[Entry], wrong: usize) -> Option<Trace> {
    let open = || -> Box<dyn Store> {
        Box::new(Replay { rest: Vec::from(entries).into_iter(), stock: INITIAL_STOCK })
    };
    let mut trace = task.step.accident(&WithStore { task, open: &open }, Pace::Virtual).trace;
    let arrivals = arrivals(&trace);
    for (&(index, request), entry) in arrivals.iter().zip(entries) {
        if request != entry.request() {
            return None;
        }
        // トークンを覚えなかった読み取りを、登録として描かない。
        let is_plain_read = entry.value.is_none() && entry.max != Some(entry.token);
        if is_plain_read && let EventKind::Exchanged(exchange) = &mut trace.events[index].what {
            exchange.call = Call::Ask(Request::Read);
        }
    }
    let (mistake, _) = *arrivals.get(wrong)?;
    // 控えが尽きたあとの出来事は、読者のコードが起こしたものではない。
    let (last, _) = *arrivals.get(entries.len() - 1)?;
    let end = first_loss(&trace).filter(|loss| *loss <= last).unwrap_or(mistake);
    trace.events.truncate(end + 1);
    Some(trace)
}

/// 初めて更新が消えた出来事の添字。
fn first_loss(trace: &Trace) -> Option<usize> {
    trace.findings().into_iter().find_map(|(index, finding)| {
        matches!(finding, Finding::Harm(Harm::LostUpdate { .. })).then_some(index)
    })
}

/// 控えた応答を順に返すストア。尽きたら、ワーカーがやり直し続けないように、すべて受理する。
struct Replay {
    rest: vec::IntoIter<Entry>,
    stock: u64,
}

impl Store for Replay {
    fn read(&mut self, _: Token) -> Option<u64> {
        let Some(entry) = self.rest.next() else { return Some(self.stock) };
        self.stock = entry.stock;
        entry.result
    }

    fn write(&mut self, token: Token, _: u64) -> bool {
        self.read(token).is_some()
    }

    fn stock(&self) -> u64 {
        self.stock
    }

    fn max(&self) -> Option<u64> {
        None
    }
}

/// `trace` の、横の図と縦の図。どちらを見せるかは、ページの幅で決まる。
fn figure(trace: &Trace) -> String {
    // 読者のストアが最大のトークンを覚えているとは限らないので、それは描かない。
    let timeline = draw(trace, View { tokens: Tokens::Issued, ..View::PLAIN });
    format!(
        "<figure><div class=\"tl-forms\"><div class=\"tl-scroll\">{}</div>{}</div></figure>",
        timeline.horizontal(),
        timeline.vertical()
    )
}
