//! 演習の目標の害と、その探し方。
//!
//! モニターは、プログラムを責められる害だけを挙げる。止められたワーカーの検品は見逃し、
//! 二重の反映に紛れた更新の消失は見分けない。演習は問題の文のとおりに判定するので、ここで探す。

use std::collections::BTreeMap;

use model_types::HarmKind;
use track::engine::{Client, Event, EventKind, Exchange, Harm, Monitor, Trace, seconds};
use track::{Call, Ms, Reply, Request, Verb};
use track_chart::{LOCK, MACHINE, STOCK, View};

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
fn lost_update(trace: &Trace) -> Evidence {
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
    averted(
        trace,
        &[Verb::Read, Verb::Renew, Verb::Write],
        "どの書き込みも、先に書かれた別の注文を読み落としていない。",
    )
}

/// ほかの検品が終わる前に始まった検品を探す。落ちたワーカーの検品は、そこで終わる。
fn overlap(trace: &Trace) -> Evidence {
    let mut inspecting = None;
    for (index, event) in trace.events.iter().enumerate() {
        let Event { at, client, .. } = *event;
        if event.what == EventKind::Crashed {
            inspecting.take_if(|(first, _)| *first == client);
        }
        let Some(order) = event.order.filter(|_| event.is_call(Verb::Inspect)) else { continue };
        if let Some((first, end)) = inspecting
            && at < end
        {
            let harm = Harm::Overlap { first, second: client, is_overrun: true };
            return Evidence { event: Some(index), sentence: harm.to_string() };
        }
        inspecting = Some((client, at + order.inspection));
    }
    Evidence {
        event: None, sentence: "どの検品も、前の検品が終わってから始まった。".into()
    }
}

/// [`overlap`] と同じものを探す。遅れた解放で重ねる演習では、その拒否が、重ならなかったわけになる。
pub(crate) fn overlap_by_release(trace: &Trace) -> Evidence {
    let mut evidence = overlap(trace);
    if evidence.event.is_none() {
        evidence.sentence += &averted(trace, &[Verb::Read, Verb::Release], "").sentence;
    }
    evidence
}

/// 害が起きなかったわけ。`verbs` の呼び出しが拒否されていればそれを挙げ、なければ `otherwise` と述べる。
fn averted(trace: &Trace, verbs: &[Verb], otherwise: &str) -> Evidence {
    let mut refused = Vec::new();
    for event in &trace.events {
        if let Some(Exchange { call, reply: Some(Reply::Refused | Reply::Stale { .. }), .. }) =
            event.exchange()
            && verbs.contains(&call.verb())
            && let Some((name, _)) = call.to_string().split_once(' ')
        {
            refused.push(format!("{} の {name}", event.client));
        }
    }
    refused.dedup();
    let sentence = if refused.is_empty() {
        otherwise.to_owned()
    } else {
        format!("{} は拒否された。", refused.join(" と "))
    };
    Evidence { event: None, sentence }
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
