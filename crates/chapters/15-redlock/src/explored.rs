//! 3 ノードでの探索と、その記録。記録にない設定は、その場で探索する。

use model_types::{Property, PropertyMonitor};
use pinning::{ChapterError, Search, SearchRecord, Searches};

use crate::cluster::{Cluster, Fault};
use crate::counters::{Counters, Increasing};
use crate::node::Recovery;
use crate::row::Guard;
use crate::rules::Rules;

/// 記録しておく、大きい探索。
#[must_use]
pub fn searches() -> Searches {
    let mut all = Searches::default();

    // 故障とノードの対策の、すべての組。在庫の行は、何も比べない。
    let faults = [Fault::Restart, Fault::Replace, Fault::Jump, Fault::Pause];
    for fault in [None].into_iter().chain(faults.map(Some)) {
        for recovery in [Recovery::Forget, Recovery::Fsync, Recovery::Wait] {
            let cluster = Cluster { recovery, ..three_nodes(Guard::Unguarded, fault) };
            all.add(search(cluster, Property::NoLostUpdate));
        }
    }

    // 1 人が止まるときの、事故と、在庫の行の守り方の組。
    for property in [Property::NoLostUpdate, Property::AcceptedNeverGoBack, Property::NewestServed]
    {
        for guard in [Guard::Random, Guard::Token] {
            all.add(search(three_nodes(guard, Some(Fault::Pause)), property));
        }
    }

    // トークンの正しい作り方と、そこから条件を 1 つだけ変えたもの。
    let right = Counters { clients: 3, copies: 2, max_losses: 0 };
    for model in [right, Counters { max_losses: 1, ..right }] {
        let search = Search::new(counters_name(model), model, Increasing);
        // ふだんのテストでは、クライアントを 2 人に狭めたモデルで記録を確かめる。
        all.add(search.large([Counters { clients: 2, ..model }]));
    }
    all
}

/// `cluster` で `property` を調べた記録。
///
/// # Errors
/// 探索できないとき。
pub fn record(cluster: Cluster, property: Property) -> Result<SearchRecord, ChapterError> {
    Ok(search(cluster, property).result(&pinning::search_records!()?)?)
}

/// `model` で、トークンが増え続けるかを調べた記録。
///
/// # Errors
/// 探索できないとき。
pub fn counters_record(model: Counters) -> Result<SearchRecord, ChapterError> {
    Ok(Search::new(counters_name(model), model, Increasing).result(&pinning::search_records!()?)?)
}

/// 探索に使う、3 ノードで TTL が 3 秒のモデル。
fn three_nodes(guard: Guard, fault: Option<Fault>) -> Cluster {
    Cluster { guard: Some(guard), fault, ..Cluster::new(3, 3) }
}

/// 1 つのセルの探索。大きいので、ふだんのテストでは、狭めた 2 つのモデルで記録を確かめる。
/// 1 ノードのもので時間と故障の規則を、時間の進まないもので過半数の規則を通す。
fn search(cluster: Cluster, property: Property) -> Search<Cluster, PropertyMonitor> {
    let one_node = Cluster { rules: Rules { nodes: 1, ..cluster.rules }, ..cluster };
    let no_time = Cluster { horizon: 0, ..cluster };
    let monitor = PropertyMonitor::only(property);
    Search::new(name(cluster, property), cluster, monitor).large([one_node, no_time])
}

/// 記録を引く名前。フィールドを足したときに書き漏らさないように、`..` を使わずに分解する。
fn name(cluster: Cluster, property: Property) -> String {
    let Cluster { rules, recovery, guard, fault, horizon } = cluster;
    let Rules { nodes, ttl, margin } = rules;
    let property = property.key();
    format!(
        "nodes={nodes} ttl={ttl} margin={margin} recovery={recovery:?} guard={guard:?} \
         fault={fault:?} horizon={horizon} property={property}"
    )
}

/// 記録を引く名前。
fn counters_name(Counters { clients, copies, max_losses }: Counters) -> String {
    format!("counters clients={clients} copies={copies} losses={max_losses}")
}
