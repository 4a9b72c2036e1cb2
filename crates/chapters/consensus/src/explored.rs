//! 調べるものの一覧と、その記録から作る表。探すのはテストで、本をビルドするときには探さない。

use chart::{Cell, Status, grouped};
use golden::{ChapterError, ModelRun, Search, SearchRecords, Searches};
use model_check::Narrate;
use sim::{Property, PropertyMonitor, Table};

use crate::cluster::{Action, Cluster};
use crate::pair::{Design, Fault, PRIMARY, Pair, REPLICA};
use crate::renewal::Guard::{self, Majority, Unchecked};
use crate::renewal::{LEASE, Renewals};
use crate::rules::{Rule, Rules};

/// 複製したロックサービスに求める性質。
const PROPERTIES: [Property; 2] = [Property::OneValid, Property::TokensIncrease];

/// 2 ノードの表の、行の見出しと方式。
const DESIGNS: [(&str, Design); 5] = [
    ("非同期", Design::Async),
    ("昇格後に待つ", Design::Wait),
    ("エポック", Design::Epoch),
    ("同期", Design::Sync),
    ("準同期", Design::SemiSync),
];
/// 2 ノードの表の、列の見出しと故障。
const FAULTS: [(&str, Fault); 3] = [
    ("N1 が落ちる", Fault::Crash(PRIMARY)),
    ("分断", Fault::Partition),
    ("N2 が落ちる", Fault::Crash(REPLICA)),
];

/// 省く規則と、反例の図の名前と、表の見出し。本文で説明する順に並べる。
const REMOVALS: [(Rule, &str, &str); 11] = [
    (Rule::MajorityCopies, "unreplicated", "過半数に書いてからコミット"),
    (Rule::MajorityVotes, "self_appointed", "過半数の票で当選"),
    (Rule::OneVote, "two_votes", "1 タームに 1 票"),
    (Rule::UpToDate, "stale_candidate", "ログの古い候補者を拒否"),
    (Rule::RefuseOld, "old_request", "古いタームのリクエストを拒否"),
    (Rule::IgnoreOld, "old_reply", "古いタームの応答を無視"),
    (Rule::MatchPrevious, "unmatched", "直前のエントリを照合"),
    (Rule::OwnTerm, "older_term", "数えるのは現在のタームだけ"),
    (Rule::DurableVote, "forgotten_vote", "投票をディスクに書く"),
    (Rule::DurableLog, "forgotten_log", "ログをディスクに書く"),
    (Rule::Recount, "uncounted", "当選したらリースを数え直す"),
];

/// 延長と破棄の規則と、反例の図の名前と題。
const GUARDS: [(Renewals, &str, &str); 4] = [
    (
        Renewals { renewal: Unchecked, revocation: Guard::Term },
        "stale_renewal",
        "古いリーダーが、延長に応答する",
    ),
    (
        Renewals { renewal: Majority, revocation: Unchecked },
        "stale_revocation",
        "古いリーダーが、リースを破棄する",
    ),
    (
        Renewals { renewal: Majority, revocation: Majority },
        "late_revocation",
        "確かめたあとで、リーダーが替わる",
    ),
    (Renewals { renewal: Majority, revocation: Guard::Term }, "guarded", "延長も破棄も守る"),
];

/// 規則を守った Raft を調べる範囲。
/// 遅延とターム 4 を同時に許すと 5,000 万状態を超えるので、2 つに分ける。
fn ranges() -> [Cluster; 2] {
    // 3 ノードで、リース期間は 2 秒にする。
    let delayed = Cluster { rules: Rules::new(3, 2), terms: 3, entries: 2, delays: true };
    [delayed, Cluster { terms: 4, delays: false, ..delayed }]
}

/// `rule` を省いた設定。範囲は [`ranges`] のどちらかなので、反例の原因は省いた規則だけである。
fn without(rule: Rule) -> Cluster {
    let [delayed, longer] = ranges();
    // `OwnTerm` を省いた反例には、ターム 4 までの選挙が要る。
    let range = if rule == Rule::OwnTerm { longer } else { delayed };
    Cluster { rules: range.rules.without(rule), ..range }
}

/// 方式と故障の、すべての組み合わせ。
fn pairs() -> impl Iterator<Item = Pair> {
    DESIGNS.into_iter().flat_map(|(_, design)| FAULTS.map(|(_, fault)| Pair { design, fault }))
}

/// 記録の中で、2 ノードの探索を指す名前。
fn pair_name(Pair { design, fault }: Pair, property: Property) -> String {
    format!("pair design={design:?} fault={fault:?} property={}", property.key())
}

/// 記録の中で、Raft の探索を指す名前。設定を変えたら名前も変わるように、漏れなく書く。
fn raft_name(cluster: Cluster) -> String {
    let Cluster { rules: Rules { nodes, lease, removed }, terms, entries, delays } = cluster;
    let range = format!("terms={terms} entries={entries} delays={delays}");
    format!("raft nodes={nodes} lease={lease} without={removed:?} {range}")
}

/// 記録の中で、延長と破棄の探索を指す名前。
fn renewals_name(Renewals { renewal, revocation }: Renewals) -> String {
    format!("renewals lease={LEASE} renewal={renewal:?} revocation={revocation:?}")
}

/// この章のすべての探索。
#[must_use]
pub fn searches() -> Searches {
    let mut all = Searches::default();
    for pair in pairs() {
        for property in PROPERTIES {
            let monitor = PropertyMonitor::only(property);
            all.add(Search::new(pair_name(pair, property), pair, monitor));
        }
    }
    for cluster in ranges() {
        all.add(raft_search(cluster, &PROPERTIES));
    }
    for (rule, ..) in REMOVALS {
        all.add(raft_search(without(rule), &[Property::OneValid]));
    }
    for (model, ..) in GUARDS {
        let monitor = PropertyMonitor::only(Property::OneValid);
        all.add(Search::new(renewals_name(model), model, monitor));
    }
    all
}

/// Raft の探索。大きいので、ふだんのテストでは範囲を狭めた 2 つで、モデルの変化を見つける。
fn raft_search(cluster: Cluster, properties: &[Property]) -> Search<Cluster, PropertyMonitor> {
    let monitor = PropertyMonitor { asked: properties.iter().copied().collect() };
    let one_election = Cluster { terms: 2, delays: false, ..cluster };
    let no_election = Cluster { terms: 1, ..cluster };
    Search::new(raft_name(cluster), cluster, monitor).large([one_election, no_election])
}

/// この章の探索の記録。
fn recorded() -> Result<SearchRecords, ChapterError> {
    golden::search_records!()
}

/// 探索 `search` の反例。記録のないことは、表を作るときに知らせる。
fn found<M: Narrate + 'static>(
    name: &str,
    title: &str,
    model: M,
    search: &str,
) -> Option<ModelRun<M>> {
    ModelRun::found(name, title, model, recorded().ok()?.get(search).ok()?)
}

/// 持ち主が重なる反例か、それがなければ、トークンが増えない反例。
fn pair_counterexample(pair: Pair) -> Option<ModelRun<Pair>> {
    let (name, title) = match (pair.design, pair.fault) {
        (Design::Async, Fault::Crash(_)) => ("failover", "レプリカに届く前に、プライマリが落ちる"),
        (Design::Wait, Fault::Crash(_)) => ("waited", "昇格してから待つ"),
        (Design::Async, Fault::Partition) => ("split_async", "非同期のまま、分断が起きる"),
        (Design::Wait, Fault::Partition) => ("split_waited", "昇格してから待つが、分断が起きる"),
        (Design::Epoch, Fault::Partition) => ("split_epoch", "エポックを足しても、分断が起きる"),
        (Design::SemiSync, Fault::Partition) => ("split_brain", "互いに、相手が落ちたと思う"),
        // ほかの組み合わせは、図にしない。
        _ => return None,
    };
    PROPERTIES.into_iter().find_map(|it| found(name, title, pair, &pair_name(pair, it)))
}

/// プライマリとレプリカの、最短の反例。
pub fn pair_counterexamples() -> impl Iterator<Item = ModelRun<Pair>> {
    pairs().filter_map(pair_counterexample)
}

/// 規則を 1 つ省いた Raft の、最短の反例。
pub fn removal_counterexamples() -> impl Iterator<Item = ModelRun<Cluster>> {
    REMOVALS.into_iter().filter_map(|(rule, name, heading)| {
        found(name, &format!("「{heading}」を省く"), without(rule), &raft_name(without(rule)))
    })
}

/// 交代を知らないリーダーの、最短の反例。
pub fn renewal_counterexamples() -> impl Iterator<Item = ModelRun<Renewals>> {
    GUARDS
        .into_iter()
        .filter_map(|(model, name, title)| found(name, title, model, &renewals_name(model)))
}

/// 規則 `rule` を省いた設定と、その最短の反例。
///
/// # Errors
/// 反例の記録がないとき。
pub fn counterexample(rule: Rule) -> Result<(Cluster, Vec<Action>), ChapterError> {
    let cluster = without(rule);
    Ok((cluster, recorded()?.get(&raft_name(cluster))?.counterexample(&cluster)?))
}

/// 2 ノードの方式と、故障ごとの結果。
pub(crate) fn pair_table() -> Result<Table, ChapterError> {
    let all = recorded()?;
    let mut table = Table::of(["方式"], []);
    table.header.extend(FAULTS.map(|(heading, _)| heading.to_owned()));
    for (row, design) in DESIGNS {
        let mut cells = vec![row.to_owned()];
        for (_, fault) in FAULTS {
            let pair = Pair { design, fault };
            let [holder, token] = PROPERTIES.map(|it| all.get(&pair_name(pair, it)));
            // 持ち主の重なり、トークン、故障のあとの取得の順に調べ、最初の問題を書く。
            let cell = match (holder?.holds(), token?.holds()) {
                (false, _) => Status::Harmful.cell("持ち主が 2 人"),
                (true, false) => Status::Harmful.cell("トークンが増えない"),
                (true, true) if pair.recovers() => Status::Safe.cell("安全に続く"),
                (true, true) => Status::Harmful.cell("取得できない"),
            };
            let run = pair_counterexample(pair).map(|run| format!("consensus::{}", run.name));
            cells.push(Cell { run: run.as_deref(), ..cell }.to_string());
        }
        table.rows.push(cells);
    }
    Ok(table)
}

/// Raft の規則を 1 つずつ省いた結果と、何も省かない結果。
pub(crate) fn removal_table() -> Result<Table, ChapterError> {
    let all = recorded()?;
    let mut table = Table::of(["省いた規則", "有効な持ち主"], []);
    for (rule, name, heading) in REMOVALS {
        let (_, actions) = counterexample(rule)?;
        let words = format!("{} 手で 2 人", actions.len());
        let cell = Status::Harmful.cell(&words).linked(&format!("consensus::{name}")).to_string();
        table.rows.push(vec![heading.to_owned(), cell]);
    }

    // 最後の行は、規則をすべて守った 2 つの範囲の結果を合わせたものである。
    let [delayed, longer] = ranges();
    let delayed = all.get(&raft_name(delayed))?;
    let longer = all.get(&raft_name(longer))?;
    let holds = delayed.holds() && longer.holds();
    let words = if holds { "1 人まで" } else { "2 人になる" };
    let heading = format!("何も省かない({} 状態)", grouped(delayed.states + longer.states));
    table.rows.push(vec![heading, Status::of(!holds).cell(words).to_string()]);
    Ok(table)
}

/// 延長と破棄の規則ごとの結果。
pub(crate) fn renewal_table() -> Result<Table, ChapterError> {
    let all = recorded()?;
    let heading = |guard| match guard {
        Unchecked => "確かめない".to_owned(),
        Majority => "過半数に確かめる".to_owned(),
        Guard::Term => "タームで拒否させる".to_owned(),
    };
    let mut table = Table::of(["延長", "破棄", "有効な持ち主"], []);
    for (model, name, _) in GUARDS {
        let cell = if all.get(&renewals_name(model))?.holds() {
            Status::Safe.cell("1 人まで").to_string()
        } else {
            Status::Harmful.cell("2 人になる").linked(&format!("consensus::{name}")).to_string()
        };
        table.rows.push(vec![heading(model.renewal), heading(model.revocation), cell]);
    }
    Ok(table)
}
