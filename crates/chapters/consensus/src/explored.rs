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

/// Raft の規則を 1 つ省く実験。
struct Removal {
    /// 省く規則
    rule: Rule,
    /// 反例の図の名前
    figure: &'static str,
    /// 表の行の見出し
    heading: &'static str,
}

/// 省いて調べる規則。本文で説明する順に並べる。
const REMOVALS: [Removal; 11] = [
    Removal {
        rule: Rule::MajorityCopies,
        figure: "unreplicated",
        heading: "過半数に書いてからコミット",
    },
    Removal {
        rule: Rule::MajorityVotes, figure: "self_appointed", heading: "過半数の票で当選"
    },
    Removal { rule: Rule::OneVote, figure: "two_votes", heading: "1 タームに 1 票" },
    Removal {
        rule: Rule::UpToDate, figure: "stale_candidate", heading: "ログの古い候補者を拒否"
    },
    Removal {
        rule: Rule::RefuseOld,
        figure: "old_request",
        heading: "古いタームのリクエストを拒否",
    },
    Removal {
        rule: Rule::IgnoreOld, figure: "old_reply", heading: "古いタームの応答を無視"
    },
    Removal {
        rule: Rule::MatchPrevious, figure: "unmatched", heading: "直前のエントリを照合"
    },
    Removal {
        rule: Rule::OwnTerm, figure: "older_term", heading: "数えるのは現在のタームだけ"
    },
    Removal {
        rule: Rule::DurableVote, figure: "forgotten_vote", heading: "投票をディスクに書く"
    },
    Removal {
        rule: Rule::DurableLog, figure: "forgotten_log", heading: "ログをディスクに書く"
    },
    Removal {
        rule: Rule::Recount, figure: "uncounted", heading: "当選したらリースを数え直す"
    },
];

/// 延長と破棄の守り方を 1 つ選んで調べる実験。
struct Guarding {
    /// 延長と破棄の規則
    model: Renewals,
    /// 反例の図の名前
    figure: &'static str,
    /// 反例の図の題
    title: &'static str,
}

/// 調べる守り方。表の行の順に並べる。
const GUARDS: [Guarding; 4] = [
    Guarding {
        model: Renewals { renewal: Unchecked, revocation: Guard::Term },
        figure: "stale_renewal",
        title: "古いリーダーが、延長に応答する",
    },
    Guarding {
        model: Renewals { renewal: Majority, revocation: Unchecked },
        figure: "stale_revocation",
        title: "古いリーダーが、リースを破棄する",
    },
    Guarding {
        model: Renewals { renewal: Majority, revocation: Majority },
        figure: "late_revocation",
        title: "確かめたあとで、リーダーが替わる",
    },
    Guarding {
        model: Renewals { renewal: Majority, revocation: Guard::Term },
        figure: "guarded",
        title: "延長も破棄も守る",
    },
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

    // 2 ノードの方式は、どの性質が破れるかを表に書くので、性質ごとに探す。
    for pair in pairs() {
        for property in PROPERTIES {
            let monitor = PropertyMonitor::only(property);
            all.add(Search::new(pair_name(pair, property), pair, monitor));
        }
    }

    // Raft は、規則をすべて守った設定と、1 つずつ省いた設定を調べる。
    for cluster in ranges() {
        all.add(raft_search(cluster, &PROPERTIES));
    }
    for Removal { rule, .. } in REMOVALS {
        all.add(raft_search(without(rule), &[Property::OneValid]));
    }

    // 延長と破棄は、規則の組み合わせごとに調べる。
    for Guarding { model, .. } in GUARDS {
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

/// 探索 `search_name` の反例を、`figure` という名前の図にする。反例がなければ `None`。
///
/// 記録を読めないときも `None` を返す。同じ記録から表を作るときにエラーになるので、見逃さない。
fn found<M: Narrate + 'static>(
    figure: &str,
    title: &str,
    model: M,
    search_name: &str,
) -> Option<ModelRun<M>> {
    ModelRun::found(figure, title, model, recorded().ok()?.get(search_name).ok()?)
}

/// 持ち主が重なる反例か、それがなければ、トークンが増えない反例。
fn pair_counterexample(pair: Pair) -> Option<ModelRun<Pair>> {
    let (figure, title) = match (pair.design, pair.fault) {
        (Design::Async, Fault::Crash(_)) => ("failover", "レプリカに届く前に、プライマリが落ちる"),
        (Design::Wait, Fault::Crash(_)) => ("waited", "昇格してから待つ"),
        (Design::Async, Fault::Partition) => ("split_async", "非同期のまま、分断が起きる"),
        (Design::Wait, Fault::Partition) => ("split_waited", "昇格してから待つが、分断が起きる"),
        (Design::Epoch, Fault::Partition) => ("split_epoch", "エポックを足しても、分断が起きる"),
        (Design::SemiSync, Fault::Partition) => ("split_brain", "互いに、相手が落ちたと思う"),
        // ほかの組み合わせは、図にしない。
        _ => return None,
    };
    PROPERTIES.into_iter().find_map(|it| found(figure, title, pair, &pair_name(pair, it)))
}

/// プライマリとレプリカの、最短の反例。
pub fn pair_counterexamples() -> impl Iterator<Item = ModelRun<Pair>> {
    pairs().filter_map(pair_counterexample)
}

/// 規則を 1 つ省いた Raft の、最短の反例。
pub fn removal_counterexamples() -> impl Iterator<Item = ModelRun<Cluster>> {
    REMOVALS.into_iter().filter_map(|Removal { rule, figure, heading }| {
        found(figure, &format!("「{heading}」を省く"), without(rule), &raft_name(without(rule)))
    })
}

/// 交代を知らないリーダーの、最短の反例。
pub fn renewal_counterexamples() -> impl Iterator<Item = ModelRun<Renewals>> {
    GUARDS.into_iter().filter_map(|Guarding { model, figure, title }| {
        found(figure, title, model, &renewals_name(model))
    })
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
    let records = recorded()?;
    let mut table = Table::of(["方式"], []);
    table.header.extend(FAULTS.map(|(heading, _)| heading.to_owned()));
    for (heading, design) in DESIGNS {
        let mut cells = vec![heading.to_owned()];
        for (_, fault) in FAULTS {
            let pair = Pair { design, fault };
            let [one_valid, tokens_increase] =
                PROPERTIES.map(|it| records.get(&pair_name(pair, it)));
            // 持ち主の重なり、トークン、故障のあとの取得の順に調べ、最初の問題を書く。
            let cell = match (one_valid?.holds(), tokens_increase?.holds()) {
                (false, _) => Status::Harmful.cell("持ち主が 2 人"),
                (true, false) => Status::Harmful.cell("トークンが増えない"),
                (true, true) if pair.recovers() => Status::Safe.cell("安全に続く"),
                (true, true) => Status::Harmful.cell("取得できない"),
            };
            // 図にした反例があれば、セルからリンクする。
            let run = pair_counterexample(pair).map(|run| format!("consensus::{}", run.name));
            cells.push(Cell { run: run.as_deref(), ..cell }.to_string());
        }
        table.rows.push(cells);
    }
    Ok(table)
}

/// Raft の規則を 1 つずつ省いた結果と、何も省かない結果。
pub(crate) fn removal_table() -> Result<Table, ChapterError> {
    let records = recorded()?;
    let mut table = Table::of(["省いた規則", "有効な持ち主"], []);
    for Removal { rule, figure, heading } in REMOVALS {
        let (_, actions) = counterexample(rule)?;
        let words = format!("{} 手で 2 人", actions.len());
        let cell = Status::Harmful.cell(&words).linked(&format!("consensus::{figure}")).to_string();
        table.rows.push(vec![heading.to_owned(), cell]);
    }

    // 最後の行は、規則をすべて守った 2 つの範囲の結果を合わせたものである。
    let [delayed, longer] = ranges();
    let delayed = records.get(&raft_name(delayed))?;
    let longer = records.get(&raft_name(longer))?;
    let holds = delayed.holds() && longer.holds();
    let words = if holds { "1 人まで" } else { "2 人になる" };
    let heading = format!("何も省かない({} 状態)", grouped(delayed.states + longer.states));
    table.rows.push(vec![heading, Status::of(!holds).cell(words).to_string()]);
    Ok(table)
}

/// 延長と破棄の規則ごとの結果。
pub(crate) fn renewal_table() -> Result<Table, ChapterError> {
    let records = recorded()?;
    let heading = |guard| match guard {
        Unchecked => "確かめない".to_owned(),
        Majority => "過半数に確かめる".to_owned(),
        Guard::Term => "タームで拒否させる".to_owned(),
    };
    let mut table = Table::of(["延長", "破棄", "有効な持ち主"], []);
    for Guarding { model, figure, .. } in GUARDS {
        let cell = if records.get(&renewals_name(model))?.holds() {
            Status::Safe.cell("1 人まで").to_string()
        } else {
            Status::Harmful.cell("2 人になる").linked(&format!("consensus::{figure}")).to_string()
        };
        table.rows.push(vec![heading(model.renewal), heading(model.revocation), cell]);
    }
    Ok(table)
}
