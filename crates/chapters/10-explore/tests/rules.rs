//! 表の「守る」に意味があること。

use explore::model::{Action, Design, Shop, State};
use model_check::{Edge, graph};
use model_types::Client::B;

/// 誰も書けないモデルや、書き込みの遅れないモデルなら、どの性質も守られてしまう。
#[test]
fn every_design_takes_all_orders_and_only_a_guarded_stock_refuses_a_late_write() {
    // 2 回書けるモデルは、1 回書くモデルの実行をすべて含む。状態の少ないほうで確かめれば足りる。
    for design in Design::ALL {
        let shop = Shop { design, grants: 2, orders: 3, writes: 1 };
        let all = graph(&shop);
        // 3 件の注文をすべて引き終え、B も書き込みを送っている。
        let is_done =
            |state: &State| state.stock == 0b111 && state.network.iter().any(|write| write.by == B);
        assert!(all.states.iter().any(is_done), "{design:?}: 注文が終わらない");
        // 2 番目の書き込みが在庫になったあとで、古いトークンの 1 番目が届く。
        let is_late = |edge: &&Edge<Action>| {
            let state = &all.states[edge.from];
            let [old, new] = state.network[..] else { return false };
            edge.action == Action::Deliver(0) && old.token < new.token && state.stock == new.value
        };
        let late: Vec<_> = all.edges.iter().filter(is_late).collect();
        assert!(!late.is_empty(), "{design:?}: 遅れて届く書き込みがない");
        // 拒否された書き込みは、状態を変えない。
        assert_eq!(late.iter().all(|edge| edge.from == edge.to), guards(shop), "{design:?}");
    }
}

/// 在庫が、書き込みを受理する前に何かを比べる対策か。
fn guards(shop: Shop) -> bool {
    !matches!(shop.design, Design::Plain | Design::Unfenced | Design::Watching)
}
