//! 終わらない実行で、ワーカーが先へ進めなくなった行を探す。合否は、ここでは決めない。

use crate::api::io::{Call, Verb};
use crate::api::protocol::Reply;
use crate::engine::{Cause, Client, Delivery, Event, EventKind, Exchange};
use crate::judge::explain::blame::Blame;

/// 働かない呼び出しがこれだけ続けば、同じところを回っているとみなす。
const LONG_IDLING: usize = 100;

/// ワーカーの呼び出しと、その出来事の添字。
type IndexedCall = (usize, Exchange);

/// 先へ進まない繰り返し。
pub(crate) struct Stall {
    /// 繰り返しに入った行
    pub(crate) blame: Blame,
    /// 繰り返しだと分かるところの添字
    pub(crate) again: usize,
    pub(crate) cause: Cause,
}

/// `client` が入った繰り返し。`is_endless` でなければ、ワーカーは途中で異常終了している。
pub(crate) fn find(events: &[Event], client: Client, is_endless: bool) -> Option<Stall> {
    // 故障のせいでやり直すのは正しいので、故障がやんでからの、いまの注文の呼び出しだけを見る。
    let start = events.iter().rposition(|event| match event.what {
        EventKind::Exchanged(exchange) => exchange.delivery != Delivery::Prompt,
        EventKind::Started => event.client == client,
        EventKind::Paused | EventKind::Resumed | EventKind::Restarted(_) => true,
        _ => false,
    })?;
    let own = events.iter().enumerate().skip(start + 1).filter(|(_, it)| it.client == client);
    let calls: Vec<IndexedCall> = own.filter_map(|(at, it)| Some((at, it.exchange()?))).collect();
    // 順番を待つうちにあきらめたワーカーは、ループを抜けている。
    repeated_retry(&calls).or(idling(&calls).filter(|_| is_endless))
}

/// 注文を先へ進める呼び出しか。時計を読むこと、解放、順番待ちは、そうではない。
fn is_work((_, exchange): &IndexedCall) -> bool {
    !matches!(exchange.call.verb(), Verb::Now | Verb::Release) && !exchange.is_turned_away()
}

/// `call` に続く `next` が、やり直しか。
fn is_retry(call: Call, next: Call) -> bool {
    match (call.verb(), next.verb()) {
        (_, Verb::Acquire) | (Verb::Write | Verb::Ship, Verb::Read | Verb::Write) => true,
        _ => call == next && call != Call::Inspect,
    }
}

/// 最後まで続いたやり直しの、1 回目。期限が迫ってやり直すのは正しいので、3 回は待つ。
fn repeated_retry(calls: &[IndexedCall]) -> Option<Stall> {
    let work: Vec<IndexedCall> = calls.iter().copied().filter(is_work).collect();
    let pairs = work.iter().zip(work.iter().skip(1));
    let retries = pairs.filter(|((_, it), (_, next))| is_retry(it.call, next.call));
    let ((_, last), _) = retries.clone().next_back()?;
    let mut alike = retries.filter(|((_, it), _)| it.call.verb() == last.call.verb());
    let (&(index, first), &(again, _)) = alike.next()?;
    alike.nth(1)?;
    let cause = match (first.call.verb(), first.reply?) {
        (Verb::Inspect | Verb::Renew, _) => Cause::Deadline,
        (_, Reply::Granted { .. } | Reply::Value(_) | Reply::Ok) => Cause::Spelling,
        _ => Cause::Other,
    };
    Some(Stall { blame: (index, describe(first)?), again, cause })
}

/// `exchange` のあとでやり直したことと、確かめるところを述べる文。
fn describe(exchange: Exchange) -> Option<String> {
    let reply = exchange.reply?;
    let (occasion, remedy) = match (exchange.call.verb(), reply) {
        (Verb::Inspect, _) => ("検品のあと".to_owned(), "期限の計算と、延長する条件"),
        (Verb::Renew, Reply::Granted { .. }) => ("延長できたのに".to_owned(), "期限の計算"),
        (Verb::Renew, _) => (format!("毎回 {reply} が返り"), "期限の計算と、拒否されたあとの処理"),
        (_, Reply::Granted { .. } | Reply::Value(_) | Reply::Ok) => {
            (format!("{reply} が返ったのに"), "応答の見分け方と、やり直す条件")
        }
        _ => (format!("毎回 {reply} が返り"), "拒否されるわけと、どこからやり直すか"),
    };
    Some(format!("{occasion}、先へ進まずにやり直している。{remedy}を確かめる。"))
}

/// 働かない呼び出しだけが最後まで続いていれば、その 1 つ。
fn idling(calls: &[IndexedCall]) -> Option<Stall> {
    // 初めのいくつかは、ループに入る前の呼び出しでありうる。
    let idle = calls.rsplit(is_work).next()?.get(4..LONG_IDLING)?;
    let &(index, _) = idle.iter().find(|(_, it)| it.call.is_message()).or(idle.first())?;
    let sentence = "この呼び出しを繰り返すだけで、先へ進まない。ループを抜ける条件を確かめる。";
    Some(Stall { blame: (index, sentence.to_owned()), again: index, cause: Cause::Other })
}
