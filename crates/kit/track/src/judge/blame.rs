//! 誤りが表に出た行からさかのぼって、初めに誤った行を探す。合否は、ここでは決めない。

use crate::engine::{Delivery, Event, Exchange, Finding, Harm, Monitor, Story, What};
use crate::io::{Call, Verb};
use crate::protocol::{Reply, Request, Role};

/// 出来事の添字と、どう誤ったかを述べる文。
pub(super) type Blame = (usize, String);

/// `events` に続く読み取りが、ありえない在庫 `stock` を返した。
/// 前の読み取りからあとに、応答と違うことをした書き込みがあれば、それを返す。
pub(super) fn lying_write(events: &[Event], stock: u64) -> Option<Blame> {
    let later = format!("あとで読むと、在庫は {stock} である。");
    for (index, event) in events.iter().enumerate().rev() {
        // 再起動をはさむなら、正しく書いたあとで失われた場合と、見分けられない。
        if matches!(event.what, What::Restarted(restart) if restart.role == Role::Store) {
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

/// 帳簿の合わない `story` で、帳簿を初めに狂わせた行。
pub(super) fn first_wrong_entry(story: &Story) -> Option<Blame> {
    // 応答の前に落ちた書き込みは、反映されたかが分からないので、途中の帳簿をつけられない。
    let is_interrupted = |it: Exchange| matches!(it.delivery, Delivery::Interrupted(_));
    if story.events.iter().filter_map(Event::exchange).any(is_interrupted) {
        return None;
    }
    [wrong_amount(story), abandoned_order(story)].into_iter().flatten().min()
}

/// 初めて注文と合わなくなった、書き込みか出荷。
fn wrong_amount(story: &Story) -> Option<Blame> {
    story.findings().into_iter().find_map(|(index, finding)| {
        let sentence = match finding {
            Finding::Harm(Harm::LostUpdate { victim, lost, .. }) => {
                format!("この書き込みで、{victim} の引いた {lost} 個が消える。")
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

/// 最後まで済まなかった注文を、ワーカーが初めて終えたところ。
fn abandoned_order(story: &Story) -> Option<Blame> {
    // ほかのワーカーや、滞っていたリクエストが済ませることもあるので、最後の帳簿を見る。
    let mut monitor = Monitor::new(story.setup);
    for event in &story.events {
        monitor.observe(event);
    }
    story.events.iter().enumerate().find_map(|(index, event)| {
        let order = event.order.filter(|_| event.what == What::Finished)?;
        let lack = match monitor.progress(order) {
            (false, _) => "在庫から引いていない",
            (true, shipped) if shipped < order.quantity => "出荷し終えていない",
            _ => return None,
        };
        Some((index, format!("注文 {} の {} 個を、まだ{lack}。", order.id, order.quantity)))
    })
}

/// 成功の応答を聞いたワーカーが、先へ進まずにやり直した、初めの行。
/// 期限が迫ってやり直すのは正しいので、3 回繰り返したときにだけ指す。
pub(super) fn ignored_success(events: &[Event]) -> Option<Blame> {
    let mut ignored = (0..events.len()).filter_map(|at| Some((at, ignored(&events[at..])?)));
    let (index, reply) = ignored.next()?;
    ignored.nth(1)?;
    let remedy = "応答の見分け方と、やり直す条件を確かめる。";
    Some((index, format!("{reply} が返ったのに、先へ進まずにやり直している。{remedy}")))
}

/// `events` の先頭が成功した呼び出しで、そのワーカーが次に同じ段階か前の段階へ戻るなら、その応答。
fn ignored(events: &[Event]) -> Option<Reply> {
    const STAGES: [Verb; 4] = [Verb::Acquire, Verb::Read, Verb::Write, Verb::Ship];
    let stage = |event: &Event| STAGES.iter().position(|verb| event.is_call(*verb));

    let (first, rest) = events.split_first()?;
    let Exchange { reply: Some(reply), delivery: Delivery::Prompt, .. } = first.exchange()? else {
        return None;
    };
    let is_success = matches!(reply, Reply::Granted { .. } | Reply::Value(_) | Reply::Ok);
    let reached = stage(first).filter(|_| is_success)?;
    let mut own = rest.iter().filter(|event| event.lane == first.lane);
    let next = own.find(|event| !event.is_call(Verb::Now) && !event.is_call(Verb::Release))?;
    // `READ` に続く `REGISTER` は、やり直しではない。
    let is_registering = reached == 1 && next.exchange()?.call != first.exchange()?.call;
    let again = stage(next)?;
    (again < reached || again == reached && !is_registering).then_some(reply)
}
