//! 表の「守る」に意味があること。

use anyhow::Result;
use explore::model::{Action, Design, Properties, Shop};
use model_check::{Edge, graph};
use pinning::{NoCounterexample as _, explore};

#[test]
fn a_range_in_which_nobody_writes_earns_no_tick() -> Result<()> {
    let cell = |grants, orders| {
        let shop = Shop { design: Design::Unfenced, grants, orders, writes: 1 };
        explore("狭い範囲", &shop, &Properties, |_| false).map(|report| report.cell("起きない"))
    };
    assert_eq!(cell(0, 1)?, "✗ 何も進まない");
    assert_eq!(cell(1, 0)?, "✗ A が書けない");
    assert_eq!(cell(1, 1)?, "✓ 起きない");
    Ok(())
}

/// 書き込みの遅れないモデルなら、どの性質も守られてしまう。
#[test]
fn only_a_guarded_stock_refuses_a_late_write() -> Result<()> {
    // 2 回書けるモデルは、1 回書くモデルの実行をすべて含む。状態の少ないほうで確かめれば足りる。
    for design in Design::ALL {
        let shop = Shop { design, grants: 2, orders: 3, writes: 1 };
        // 状態が尽きることを、上限のある探索で先に確かめる。
        let report = explore(&format!("{shop:?}"), &shop, &Properties, |_| false)?;
        let all = graph(&shop, report.states);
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
    Ok(())
}

/// 在庫が、書き込みを受理する前に何かを比べる対策か。
fn guards(shop: Shop) -> bool {
    !matches!(shop.design, Design::Plain | Design::Unfenced | Design::Watching)
}
