//! 注文をキャンセルしてよい実行の帳簿。
//! ストアへの書き込みが何を意味するかは問わず、補充、出荷、最後の在庫だけを見る。

use super::event::{Client, Event, EventKind, Exchange};
use crate::api::io::{Call, Order, Verb};
use crate::api::protocol::{INITIAL_STOCK, Reply, Request, Token};

/// 届いた注文と、それを賄う在庫。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Ledger {
    /// 初めの在庫と、補充の合計
    supply: u64,
    /// 初めて届いた順に並ぶ
    entries: Vec<Entry>,
}

/// 1 件の注文の記録。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Entry {
    order: Order,
    /// この注文が届いた時点の [`Ledger::supply`]
    supply_at_arrival: u64,
    /// ここまでに出荷した個数
    shipped: u64,
    /// キャンセルしたなら、それまでに届いていた注文の数
    orders_seen_at_cancel: Option<usize>,
}

impl Ledger {
    /// まだ注文の届いていない帳簿。
    pub(super) const NEW: Ledger = Ledger { supply: INITIAL_STOCK, entries: Vec::new() };

    /// `event` を記帳する。`shipped` は、`event` の注文をここまでに出荷した個数である。
    /// `newest` は、最後に渡されたトークンである。帳簿が壊れたら、どう壊れたかを述べる。
    pub(super) fn observe(
        &mut self,
        event: &Event,
        shipped: u64,
        newest: Option<Token>,
    ) -> Option<String> {
        if let EventKind::Audited(stock) = event.what {
            return self.audit(stock);
        }
        let Some(order) = event.order else { return stray_write(event) };
        // 管理者の受け持つ注文は、出荷ではなく補充を表す。
        if event.client == Client::Admin {
            return self.restock(event, order.quantity, newest);
        }
        let entry = self.record(event, order, shipped);
        // 帳簿を壊しうるのは、出荷だけである。
        if event.is_call(Verb::Ship) { self.check(entry) } else { None }
    }

    /// 管理者の `event` が受理された書き込みなら、`quantity` 個の補充として記帳する。
    /// いちばん新しい持ち主の管理者を、ストアが拒否したら、そう述べる。
    fn restock(&mut self, event: &Event, quantity: u64, newest: Option<Token>) -> Option<String> {
        let EventKind::Exchanged(Exchange { call: Call::Ask(request), reply, .. }) = event.what
        else {
            return None;
        };
        match (request, reply?) {
            (Request::Write { .. }, Reply::Ok) => self.supply += quantity,
            (Request::Register { .. }, Reply::Value(_)) => {}
            (Request::Write { token, .. }, Reply::Stale { .. }) if Some(token) < newest => {}
            (Request::Register { .. } | Request::Write { .. }, _) => {
                return Some("管理者はいまの持ち主なのに、補充できない。".to_owned());
            }
            _ => {}
        }
        None
    }

    /// ワーカーの `event` を `order` の記録に書き、その記録を返す。
    fn record(&mut self, event: &Event, order: Order, shipped: u64) -> Entry {
        // 初めて届いた注文なら、末尾に記録を足す。
        let known = self.entries.iter().rposition(|entry| entry.order == order);
        let index = known.unwrap_or(self.entries.len());
        if known.is_none() {
            self.entries.push(Entry {
                order,
                supply_at_arrival: self.supply,
                shipped,
                orders_seen_at_cancel: None,
            });
        }

        let arrived = self.entries.len();
        let entry = &mut self.entries[index];
        entry.shipped = shipped;
        // 出荷せずに終えることが、キャンセルである。
        if event.what == EventKind::Finished && shipped == 0 {
            entry.orders_seen_at_cancel.get_or_insert(arrived);
        }
        *entry
    }

    /// `entry` の出荷が、注文か、ここまでの補充と合わなければ、そう述べる。
    fn check(&self, entry: Entry) -> Option<String> {
        let Entry { order: Order { id, quantity, .. }, shipped, .. } = entry;
        if shipped > 0 && entry.orders_seen_at_cancel.is_some() {
            return Some(format!(
                "注文 {id} は、前のワーカーが出荷せずに終えて、もうキャンセルしてある。"
            ));
        }
        if shipped > 0 && shipped != quantity {
            return Some(format!("注文 {id} は {quantity} 個なのに、{shipped} 個を出荷した。"));
        }
        let total = total_shipped(&self.entries);
        if total > self.supply {
            return Some(format!(
                "合わせて {} 個しかないのに、{total} 個を出荷した。",
                self.supply
            ));
        }
        None
    }

    /// 最後の在庫 `stock` が出荷と合い、キャンセルがどれもやむをえなかったかを確かめる。
    fn audit(&self, stock: u64) -> Option<String> {
        let total = total_shipped(&self.entries);
        let expected = self.supply.saturating_sub(total);
        if stock != expected {
            return Some(format!("出荷は {total} 個なので、在庫は {expected} のはずである。"));
        }

        // ほかの注文がいつ在庫を引いたかは分からないので、届いてすぐに引いたものとして、
        // いちばん少ない在庫を求める。
        for entry in &self.entries {
            // キャンセルのあとで届いた注文は、キャンセルの理由にならないので数えない。
            let Some(arrived) = entry.orders_seen_at_cancel else { continue };
            let least =
                entry.supply_at_arrival.saturating_sub(total_shipped(&self.entries[..arrived]));
            let Order { id, quantity, .. } = entry.order;
            if least >= quantity {
                return Some(format!(
                    "在庫は {least} 個あったのに、{quantity} 個の注文 {id} をキャンセルした。"
                ));
            }
        }
        None
    }
}

/// 注文にも補充にもよらない書き込みは、判定が古いトークンで送ったものである。受理されたら、そう述べる。
fn stray_write(event: &Event) -> Option<String> {
    let Exchange { call, reply, .. } = event.exchange()?;
    let is_accepted = matches!((call, reply), (Call::Ask(Request::Write { .. }), Some(Reply::Ok)));
    is_accepted.then(|| "前に登録したものより古いトークンなのに、受理している。".to_owned())
}

/// 出荷した個数の合計。個数は読者のワーカーが決めるので、あふれないように足す。
fn total_shipped(entries: &[Entry]) -> u64 {
    entries.iter().fold(0, |sum, entry| sum.saturating_add(entry.shipped))
}
