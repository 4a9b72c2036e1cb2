//! 図につける害と保護の印と、結末の文。害かどうかは、探索と同じモニターが決める。

use chart::Effect;
use model_check::{Transition, judge};
use model_types::Property::{AcceptedNeverGoBack, NewestServed, NoLostUpdate, OneValid};
use model_types::{Event, HarmKind, ObservedEvent, Property, PropertyMonitor};

use crate::cluster::{Action, CLIENTS, Cluster};
use crate::row::Stock;

/// 在庫のレーンの名前。
pub(crate) const STOCK: &str = "在庫";

/// 1 つの手で 2 つが破れたら、先にあるほうの印をつける。
const HARMS: [Property; 4] = [OneValid, NoLostUpdate, AcceptedNeverGoBack, NewestServed];

/// `run` の最後の手につける印と、そこで終わったときの結末。
/// `written` は前の書き込みがあった図の手、`left` は実行の最後に残る在庫である。
pub(crate) fn assess(
    run: &[Transition<Cluster>],
    written: usize,
    left: u64,
) -> Option<(Effect, String)> {
    let last = run.last()?;
    // 印がつきうるのは、応答を数える手と、在庫を読み書きする手だけである。
    let (Action::Count(client, _) | Action::Read(client) | Action::Write(client)) = last.action
    else {
        return None;
    };
    let facts: Vec<ObservedEvent> = run.iter().flat_map(|it| it.events.clone()).collect();
    let ObservedEvent { event, grant, .. } = *facts.last()?;
    let is_accepted = matches!(event, Some(Event::Accepted { .. }));
    let is_stale = facts.iter().any(|it| it.grant > grant);
    let broken = HARMS.into_iter().find(|property| is_broken_by_last(*property, &facts));

    // 拒否を保護として示すのは、あとから取得したクライアントがいるときだけである。
    Some(match broken {
        // モニターは在庫の中を見ないので、受理した値が残ったかは、ここで確かめる。
        _ if is_accepted && last.after.row.stock.by != Some(client) => (
            Effect::harm(STOCK, "書込が残らない"),
            format!("{client} の書き込みは受理されたが、在庫には {left} が残った"),
        ),
        Some(OneValid) => (
            HarmKind::TwoHolders.on(&client.to_string()),
            "A と B が、同時に有効な持ち主になった".to_owned(),
        ),
        Some(NoLostUpdate) => {
            // 消えたのは、上書きされた在庫を書いたクライアントの更新である。
            let loser = last.before.row.stock.by?;
            let right = Stock::last_amount();
            let outcome = format!("{loser} の更新が消え、{right} のはずの在庫が {left} になった");
            (HarmKind::LostUpdate.on(STOCK).erasing(written), outcome)
        }
        Some(AcceptedNeverGoBack) => (
            Effect::harm(STOCK, "古い持ち主"),
            format!("新しい持ち主のあとで、古い持ち主の {client} が書き込んだ"),
        ),
        // `HARMS` の残りは、`NewestServed` だけである。
        Some(_) => {
            (HarmKind::HolderRejected.on(STOCK), format!("いまの持ち主の {client} が拒否された"))
        }
        None if event == Some(Event::Rejected) && is_stale => (
            Effect::protection(STOCK, "消失を防止"),
            format!("古い持ち主の {client} を拒否し、在庫には {left} が残った"),
        ),
        None => return None,
    })
}

/// `facts` の最後の出来事が、`property` を破ったか。それより前の出来事の違反は数えない。
fn is_broken_by_last(property: Property, facts: &[ObservedEvent]) -> bool {
    let found = judge(&PropertyMonitor::only(property), facts);
    found.iter().any(|(at, _)| at + 1 == facts.len())
}

/// 印のつかなかった実行の結末。
pub(crate) fn uneventful(run: &[Transition<Cluster>]) -> &'static str {
    match CLIENTS.map(|client| run.iter().any(|it| it.after.deadline(client).is_some())) {
        [true, true] => "A も B も取得した",
        [true, false] => "取得できたのは A だけだった",
        [false, true] => "取得できたのは B だけだった",
        [false, false] => "誰も取得しなかった",
    }
}
