//! 誤りが表に出た行からさかのぼって、初めに誤った行を探す。合否は、ここでは決めない。

use crate::api::io::{Call, Verb};
use crate::api::protocol::{Reply, Request, Role};
use crate::engine::{Delivery, Event, EventKind, Exchange, Finding, Harm, Trace};
use crate::judge::spec::rule::Rule;

/// 出来事の添字と、どう誤ったかを述べる文。
pub(crate) type Blame = (usize, String);

/// `events` に続く読み取りが、ありえない在庫 `stock` を返した。
/// 前の読み取りからあとに、応答と違うことをした書き込みがあれば、それを返す。
pub(crate) fn lying_write(events: &[Event], stock: u64) -> Option<Blame> {
    let later = format!("あとで読むと、在庫は {stock} である。");
    for (index, event) in events.iter().enumerate().rev() {
        // 再起動をはさむなら、正しく書いたあとで失われた場合と、見分けられない。
        if matches!(event.what, EventKind::Restarted(restart) if restart.role == Role::Store) {
            return None;
        }
        let Some((request, Some(reply))) = store_exchange(event) else { continue };
        let value = request.value();
        let sentence = match (reply, repeated_order(&events[..index], request)) {
            (Reply::Value(_), _) => return None,
            (Reply::Stale { .. }, _) if value == Some(stock) => {
                "拒否したのに、書いている".to_owned()
            }
            (Reply::Ok, Some(order)) if value == Some(stock) => {
                format!("注文 {order} はもう反映してあるのに、また書いている")
            }
            (Reply::Ok, None) => format!("OK と答えたのに、{} を書いていない", value?),
            _ => continue,
        };
        return Some((index, format!("{sentence}。{later}")));
    }
    None
}

/// `event` がストアに届いたリクエストなら、それと応答。
fn store_exchange(event: &Event) -> Option<(Request, Option<Reply>)> {
    let Exchange { call: Call::Ask(request), reply, delivery } = event.exchange()? else {
        return None;
    };
    (request.role() == Role::Store && delivery.arrives()).then_some((request, reply))
}

/// `request` の注文を、ストアが `earlier` の中でもう反映していた可能性があれば、その ID。
fn repeated_order(earlier: &[Event], request: Request) -> Option<u64> {
    let Request::Apply { order: id, .. } = request else { return None };
    let is_repeated = earlier.iter().filter_map(store_exchange).any(|exchange| {
        matches!(exchange, (Request::Apply { order, .. }, Some(Reply::Ok) | None) if order == id)
    });
    is_repeated.then_some(id)
}

/// 帳簿の合わない `trace` で、帳簿を初めに狂わせた行。
pub(crate) fn first_wrong_entry(trace: &Trace, rules: &[Rule]) -> Option<Blame> {
    // 応答の前に落ちた書き込みは、反映されたかが分からないので、途中の帳簿をつけられない。
    let is_interrupted = |it: Exchange| matches!(it.delivery, Delivery::Interrupted(_));
    if trace.events.iter().filter_map(Event::exchange).any(is_interrupted) {
        return None;
    }
    [wrong_amount(trace, rules), abandoned_order(trace)].into_iter().flatten().min()
}

/// 初めて注文と合わなくなった、書き込みか出荷。
fn wrong_amount(trace: &Trace, rules: &[Rule]) -> Option<Blame> {
    trace.findings().into_iter().find_map(|(index, finding)| {
        let sentence = match finding {
            Finding::Harm(Harm::LostUpdate { lost, .. }) if lost.is_empty() => {
                "この書き込みでは、在庫が注文の分だけ減らない。".to_owned()
            }
            Finding::Harm(Harm::LostUpdate { lost, .. }) => {
                let lost =
                    lost.iter().map(|(victim, count)| format!("{victim} の引いた {count} 個"));
                let lost = Vec::from_iter(lost).join("と ");
                return Some(lost_update(&trace.events[..=index], &lost, rules));
            }
            Finding::Harm(Harm::AppliedTwice { .. }) => {
                "この書き込みで、注文より多く引いてしまう。".to_owned()
            }
            Finding::Harm(Harm::ShippedTwice { .. }) => {
                "この依頼で、注文より多く出荷してしまう。".to_owned()
            }
            _ => return None,
        };
        Some((index, sentence))
    })
}

/// `events` の最後の書き込みで、`lost` が消えた。原因が、取得より前の読み取りなら、そちらを指す。
fn lost_update(events: &[Event], lost: &str, rules: &[Rule]) -> Blame {
    let write = events.len() - 1;
    let is_own = |it: &Event| it.client == events[write].client;
    let is_grant = |it: &Event| {
        let reply = it.exchange().and_then(|exchange| exchange.reply);
        is_own(it) && it.is_call(Verb::Acquire) && matches!(reply, Some(Reply::Granted { .. }))
    };
    let mut sentence = format!("この書き込みで、{lost}が消える。");
    if let Some(read) = events.iter().rposition(|it| is_own(it) && it.is_call(Verb::Read))
        && events[read..].iter().any(is_grant)
    {
        if !events[..read].iter().any(is_grant) {
            return (read, format!("ロックを取得する前に読んでいるので、{lost}が消える。"));
        }
        sentence += "取得し直したあと、在庫を読み直していない。";
    } else if rules.contains(&Rule::Register) && reads_unregistered(events) {
        sentence += "READ は REGISTER と違い、ストアにトークンを知らせない。";
    }
    (write, sentence)
}

/// `events` のワーカーが、`READ` だけで在庫を読んでいるか。
fn reads_unregistered(events: &[Event]) -> bool {
    let mut requests = events.iter().filter_map(store_exchange).map(|(request, _)| request);
    requests.clone().any(|it| it == Request::Read)
        && !requests.any(|it| matches!(it, Request::Register { .. }))
}

/// 最後まで済まなかった注文を、ワーカーが初めて終えたところ。
fn abandoned_order(trace: &Trace) -> Option<Blame> {
    // ほかのワーカーや、滞っていたリクエストが済ませることもあるので、最後の帳簿を見る。
    let monitor = trace.monitor();
    trace.events.iter().enumerate().find_map(|(index, event)| {
        let order = event.order.filter(|_| event.what == EventKind::Finished)?;
        let lack = match monitor.progress(order) {
            (false, _) => "在庫から引いていない",
            (true, shipped) if shipped < order.quantity => "出荷し終えていない",
            _ => return None,
        };
        Some((index, format!("注文 {} の {} 個を、まだ{lack}。", order.id, order.quantity)))
    })
}
