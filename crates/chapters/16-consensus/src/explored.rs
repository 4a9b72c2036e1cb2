//! この章の探索。Raft の大きい探索だけを記録し、ほかはその場で探索する。

use model_check::Narrate;
use model_types::{ObservedEvent, Property, PropertyMonitor};
use pinning::{ChapterError, Search, SearchRecord, SearchRecords, Searches};

use crate::cluster::Cluster;
use crate::rules::{Rule, Rules};

/// 規則を守った Raft を調べる範囲。
/// 遅延とターム 4 を同時に許すと 5,000 万状態を超えるので、2 つに分ける。
#[must_use]
pub fn ranges() -> [Cluster; 2] {
    // 3 ノードで、リース期間は 2 秒にする。
    let delayed = Cluster { rules: Rules::new(3, 2), terms: 3, entries: 2, delays: true };
    [delayed, Cluster { terms: 4, delays: false, ..delayed }]
}

/// `rule` を省いた設定。範囲は [`ranges`] のどちらかなので、反例の原因は省いた規則だけである。
#[must_use]
pub fn without(rule: Rule) -> Cluster {
    let [delayed, longer] = ranges();
    // `OwnTerm` を省いた反例には、ターム 4 までの選挙が要る。
    let range = if rule == Rule::OwnTerm { longer } else { delayed };
    Cluster { rules: range.rules.without(rule), ..range }
}

/// 記録の中で、Raft の探索を指す名前。設定を変えたら名前も変わるように、漏れなく書く。
fn raft_name(cluster: Cluster) -> String {
    let Cluster { rules: Rules { nodes, lease, removed }, terms, entries, delays } = cluster;
    let range = format!("terms={terms} entries={entries} delays={delays}");
    format!("raft nodes={nodes} lease={lease} without={removed:?} {range}")
}

/// 記録しておく、大きい探索。
#[must_use]
pub fn searches() -> Searches {
    let removals = [Rule::OneVote, Rule::IgnoreOld, Rule::OwnTerm, Rule::DurableVote];
    let mut all = Searches::default();
    for cluster in ranges().into_iter().chain(removals.map(without)) {
        all.add(raft_search(cluster));
    }
    all
}

/// Raft の探索。大きいので、ふだんのテストでは範囲を狭めた 2 つで、モデルの変化を見つける。
fn raft_search(cluster: Cluster) -> Search<Cluster, PropertyMonitor> {
    // 規則を省いたときは、トークンが先に破れても、持ち主が重なるまで探す。
    let tokens = cluster.rules.removed.is_none().then_some(Property::TokensIncrease);
    let monitor =
        PropertyMonitor { asked: tokens.into_iter().chain([Property::OneValid]).collect() };
    let one_election = Cluster { terms: 2, delays: false, ..cluster };
    let no_election = Cluster { terms: 1, ..cluster };
    Search::new(raft_name(cluster), cluster, monitor).large([one_election, no_election])
}

/// Raft の `cluster` を調べた結果。[`searches`] にある設定なら、記録である。
///
/// # Errors
/// 探索できないとき。
pub fn raft_record(cluster: Cluster) -> Result<SearchRecord, ChapterError> {
    Ok(raft_search(cluster).result(&pinning::search_records!()?)?)
}

/// `model` で、`property` が破れるかをいま調べる。
///
/// # Errors
/// 探索できないとき。
pub fn search(
    model: impl Narrate<Event = ObservedEvent>,
    property: Property,
) -> Result<SearchRecord, ChapterError> {
    let search = Search::new(property.key(), model, PropertyMonitor::only(property));
    Ok(search.result(&SearchRecords::default())?)
}
