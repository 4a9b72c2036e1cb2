//! 演習の目標の害と、その探し方。
//!
//! モニターは、プログラムを責められる害だけを挙げる。止められたワーカーの検品は見逃し、
//! 二重の反映に紛れた更新の消失は見分けない。演習は問題の文のとおりに判定するので、ここで探す。

use std::collections::BTreeMap;

use model_types::HarmKind;
use track::engine::{Client, Event, EventKind, Harm, Monitor, Trace, seconds};
use track::{Call, Ms, Reply, Request, Verb};
use track_chart::{LOCK, MACHINE, STOCK, View};

use crate::near_miss::{self, Inspection};

/// 起こせば合格になる害。
pub(crate) struct Goal {
    pub(crate) name: &'static str,
    /// 時系列で、その害につく印の言葉
    pub(crate) label: &'static str,
    /// その印を置くレーン
    pub(crate) lane: &'static str,
    pub(crate) find: fn(&Trace) -> Evidence,
    /// その害が見える時系列
    pub(crate) view: View,
}

/// 害を探した結果。
pub(crate) struct Evidence {
    /// 害が初めて起きた出来事の添字。起きなければ `None`
    pub(crate) event: Option<usize>,
    /// どう起きたか、または、なぜ起きなかったかを述べる文
    pub(crate) sentence: String,
}

pub(crate) const LOST_UPDATE: Goal = Goal {
    name: HarmKind::LostUpdate.word(),
    label: HarmKind::LostUpdate.word(),
    lane: STOCK,
    find: lost_update,
    view: View::DETAILED,
};

pub(crate) const OVERLAP: Goal = Goal {
    name: "検品の重なり",
    label: "同時に検品",
    lane: MACHINE,
    find: overlap,
    view: View { verbs: &[Verb::Read, Verb::Inspect, Verb::Write], ..View::DETAILED },
};

pub(crate) const SLOW_HANDOVER: Goal = Goal {
    name: "引き継ぎの遅れ(30 秒以上)",
    label: "引き継ぎの遅れ",
    lane: LOCK,
    find: slow_handover,
    view: View::DETAILED,
};

/// 持ち主が落ちてからこれだけロックが空かなければ、引き継ぎの遅れとする。
const SLOW: Ms = 30_000;

/// ある在庫の値から引いてある注文の ID と、引いたワーカー。
type Deducted = BTreeMap<u64, Client>;

/// 在庫から引いてあった注文を、それを知らずに計算した値で消す書き込みを探す。
pub(crate) fn lost_update(trace: &Trace) -> Evidence {
    let mut stored = Deducted::new();
    // 誰が、どの注文のために、どの値を読んだときの `stored` か。
    let mut seen = BTreeMap::new();
    for (index, event) in trace.events.iter().enumerate() {
        let (Some(exchange), Some(order)) = (event.exchange(), event.order) else { continue };
        let client = event.client;
        match (exchange.call, exchange.reply) {
            (_, Some(Reply::Value(stock))) if exchange.delivery.is_heard() => {
                seen.insert((client, order.id, stock), stored.clone());
            }
            (Call::Ask(Request::Write { value, .. }), Some(Reply::Ok)) => {
                let read = seen.get(&(client, order.id, value + order.quantity));
                let mut written = read.unwrap_or(&stored).clone();
                written.insert(order.id, client);
                stored.retain(|id, _| !written.contains_key(id));
                if !stored.is_empty() {
                    let victims = Vec::from_iter(stored.values().map(|it| it.label())).join(" と ");
                    let sentence =
                        format!("{client} の {value} が、{victims} の引いた分を消した。");
                    return Evidence { event: Some(index), sentence };
                }
                stored = written;
            }
            _ => {}
        }
    }
    Evidence { event: None, sentence: near_miss::of_lost_update(trace) }
}

/// ほかの検品が終わる前に始まった検品を探す。なければ、いちばん近かった 2 つを述べる。
fn overlap(trace: &Trace) -> Evidence {
    // 落ちたワーカーの検品は、そこで終わる。
    let mut inspections: Vec<Inspection> = Vec::new();
    for (index, event) in trace.events.iter().enumerate() {
        let Event { at, client, .. } = *event;
        let last = inspections.last_mut().filter(|it| at < it.end);
        if event.what == EventKind::Crashed {
            if let Some(last) = last.filter(|it| it.client == client) {
                last.end = at;
            }
            continue;
        }
        let Some(order) = event.order.filter(|_| event.is_call(Verb::Inspect)) else { continue };
        if let Some(first) = last {
            let harm = Harm::Overlap { first: first.client, second: client, is_overrun: true };
            return Evidence { event: Some(index), sentence: harm.to_string() };
        }
        inspections.push(Inspection { client, start: at, end: at + order.inspection });
    }
    Evidence { event: None, sentence: near_miss::of_overlap(&inspections) }
}

/// [`overlap`] と同じものを探す。遅れた解放で重ねる演習では、その行方も、重ならなかったわけになる。
pub(crate) fn overlap_by_release(trace: &Trace) -> Evidence {
    let mut evidence = overlap(trace);
    if evidence.event.is_none() {
        evidence.sentence.insert_str(0, &near_miss::of_release(trace));
    }
    evidence
}

/// 持ち主が [`SLOW`] 以上のリースを残して落ちたあとの、最初の取得を探す。
fn slow_handover(trace: &Trace) -> Evidence {
    let mut monitor = Monitor::new(trace.setup);
    let mut longest = 0;
    let mut sentence = "ロックを持っている間には、誰も落ちていない。".to_owned();
    for (index, event) in trace.events.iter().enumerate() {
        let Event { at, client, .. } = *event;
        let lease = monitor.lease(at);
        if longest >= SLOW && lease.is_none() {
            return Evidence { event: Some(index), sentence };
        }
        let left = lease.filter(|it| it.client == client).map_or(0, |it| it.expiry - at);
        if event.what == EventKind::Crashed && left > longest {
            longest = left;
            sentence = format!("{client} が落ちて {} 秒後に空いた。", seconds(left));
        }
        monitor.observe(event);
    }
    Evidence { event: None, sentence }
}
