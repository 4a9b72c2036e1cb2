//! 3 ノードでの探索と、その記録から作る表。探索するのはテストで、表は記録を読むだけである。

use chart::{Status, Table, grouped};
use golden::{ChapterError, ModelRun, Search, SearchRecord, Searches};
use sim::{Property, PropertyMonitor};

use crate::cluster::{Cluster, Fault};
use crate::counters::{Counters, Increasing};
use crate::node::Recovery;
use crate::row::Guard;
use crate::rules::Rules;

/// 表の 1 つのセルになる探索。
#[derive(Clone, Debug)]
struct Cell {
    /// 反例の図の名前
    key: String,
    /// 表の行の見出し
    row: &'static str,
    /// 表の列の見出し
    column: &'static str,
    cluster: Cluster,
    property: Property,
}

impl Cell {
    /// 記録を引く名前。フィールドを足したときに書き漏らさないように、`..` を使わずに分解する。
    fn name(&self) -> String {
        let Cluster { rules, recovery, guard, fault, horizon } = self.cluster;
        let Rules { nodes, ttl, margin } = rules;
        let property = self.property.key();
        format!(
            "nodes={nodes} ttl={ttl} margin={margin} recovery={recovery:?} guard={guard:?} \
             fault={fault:?} horizon={horizon} property={property}"
        )
    }

    /// テストが残した、このセルの探索の記録。
    fn record(&self) -> Result<SearchRecord, ChapterError> {
        golden::search_records!()?.get(&self.name()).cloned()
    }

    /// 反例があれば、その実行。記録がなくても `None` を返し、エラーは [`table`] に任せる。
    fn counterexample(&self) -> Option<ModelRun<Cluster>> {
        let title = format!("{}: {}", self.row, self.column);
        ModelRun::found(&self.key, &title, self.cluster, &self.record().ok()?)
    }

    /// このセルの探索。大きいので、ふだんのテストでは、狭めた 2 つのモデルで記録を確かめる。
    /// 1 ノードのもので時間と故障の規則を、時間の進まないもので過半数の規則を通す。
    fn search(&self) -> Search<Cluster, PropertyMonitor> {
        let Cell { cluster, property, .. } = *self;
        let one_node = Cluster { rules: Rules { nodes: 1, ..cluster.rules }, ..cluster };
        let no_time = Cluster { horizon: 0, ..cluster };
        let monitor = PropertyMonitor::only(property);
        Search::new(self.name(), cluster, monitor).large([one_node, no_time])
    }
}

/// 探索に使う、3 ノードで TTL が 3 秒のモデル。
fn three_nodes(guard: Guard, fault: Option<Fault>) -> Cluster {
    Cluster { guard: Some(guard), fault, ..Cluster::new(3, 3) }
}

/// 故障とノードの対策の、すべての組。在庫の行は、何も比べない。
fn faults() -> Vec<Cell> {
    // 行も列も、図の名前に使う語、見出し、設定の順に書く。
    let rows = [
        ("none", "SET の遅れと消失だけ", None),
        ("restart", "ノードの再起動", Some(Fault::Restart)),
        ("replace", "ディスクごと作り直し", Some(Fault::Replace)),
        ("jump", "ノードの時計が飛ぶ", Some(Fault::Jump)),
        ("pause", "持ち主の停止", Some(Fault::Pause)),
    ];
    let columns = [
        ("forget", "対策なし", Recovery::Forget),
        ("fsync", "毎回 fsync", Recovery::Fsync),
        ("wait", "待ってから復帰", Recovery::Wait),
    ];
    let mut cells = Vec::new();
    for (prefix, row, fault) in rows {
        for (suffix, column, recovery) in columns {
            let cluster = Cluster { recovery, ..three_nodes(Guard::Unguarded, fault) };
            let key = format!("{prefix}_{suffix}");
            cells.push(Cell { key, row, column, cluster, property: Property::NoLostUpdate });
        }
    }
    cells
}

/// 1 人が止まるときの、事故と、在庫の行の守り方の組。
fn guards() -> Vec<Cell> {
    // 行も列も、図の名前に使う語、見出し、設定の順に書く。
    let rows = [
        ("lost", "更新が消える", Property::NoLostUpdate),
        ("stale", "古い持ち主があとから書く", Property::AcceptedNeverGoBack),
        ("refused", "いまの持ち主が拒否される", Property::NewestServed),
    ];
    let columns = [("random", "乱数の照合", Guard::Random), ("token", "トークン", Guard::Token)];
    let mut cells = Vec::new();
    for (prefix, row, property) in rows {
        for (suffix, column, guard) in columns {
            let cluster = three_nodes(guard, Some(Fault::Pause));
            cells.push(Cell { key: format!("{prefix}_{suffix}"), row, column, cluster, property });
        }
    }
    cells
}

/// 正しい作り方。ほかの作り方は、ここから条件を 1 つだけ変える。
const WRITE_BACK: Counters = Counters { clients: 3, copies: 2, max_losses: 0 };

/// 比べるトークンの作り方。反例の図の名前、表の見出し、モデルの順に書く。
const COUNTERS: [(&str, &str, Counters); 3] = [
    ("written_back", "過半数に書き戻す", WRITE_BACK),
    ("one_copy", "1 ノードに書けたら使う", Counters { copies: 1, ..WRITE_BACK }),
    ("lost_counter", "1 ノードがカウンターを失う", Counters { max_losses: 1, ..WRITE_BACK }),
];

/// 記録を引く名前。
fn counters_name(Counters { clients, copies, max_losses }: Counters) -> String {
    format!("counters clients={clients} copies={copies} losses={max_losses}")
}

/// すべての表の、すべてのセルの探索。
#[must_use]
pub fn searches() -> Searches {
    let mut all = Searches::default();
    for cell in faults().iter().chain(&guards()) {
        all.add(cell.search());
    }
    for (.., model) in COUNTERS {
        let search = Search::new(counters_name(model), model, Increasing);
        // ふだんのテストでは、クライアントを 2 人に狭めたモデルで記録を確かめる。
        all.add(search.large([Counters { clients: 2, ..model }]));
    }
    all
}

/// 性質が破れたセルの反例。
pub(crate) fn counterexamples() -> Vec<ModelRun<Cluster>> {
    faults().iter().chain(&guards()).filter_map(Cell::counterexample).collect()
}

/// トークンが増えない作り方の反例。記録がなければ飛ばし、エラーは [`counter_table`] に任せる。
pub(crate) fn counter_counterexamples() -> impl Iterator<Item = ModelRun<Counters>> {
    COUNTERS.into_iter().filter_map(|(name, title, model)| {
        let records = golden::search_records!().ok()?;
        ModelRun::found(name, title, model, records.get(&counters_name(model)).ok()?)
    })
}

/// 作り方ごとに、トークンが増え続けるかを示す表。
pub(crate) fn counter_table() -> Result<Table, ChapterError> {
    let records = golden::search_records!()?;
    let mut table = Table::of(["条件", "あとから作ったトークン"], []);
    for (name, heading, model) in COUNTERS {
        let record = records.get(&counters_name(model))?;
        let cell = if record.holds() {
            Status::Safe.cell(&format!("必ず大きい({} 状態)", grouped(record.states))).to_string()
        } else {
            Status::Harmful.cell("小さくなりうる").linked(&format!("redlock::{name}")).to_string()
        };
        table.rows.push(vec![heading.to_owned(), cell]);
    }
    Ok(table)
}

/// 行の順に並んだ `cells` の結果の表。`corner` は、左上の見出しである。
///
/// 性質が守られたセルには `kept` を書く。破れたセルには `broken` を書き、反例の図へリンクする。
fn table(corner: &str, cells: &[Cell], [kept, broken]: [&str; 2]) -> Result<Table, ChapterError> {
    let mut header = vec![corner.to_owned()];
    let mut rows = Vec::new();
    for same_row in cells.chunk_by(|a, b| a.row == b.row) {
        let mut row = vec![same_row[0].row.to_owned()];
        for cell in same_row {
            let result = if cell.record()?.holds() {
                Status::Safe.cell(kept).to_string()
            } else {
                let run = format!("redlock::{}", cell.key);
                Status::Harmful.cell(broken).linked(&run).to_string()
            };
            // 列はどの行でも同じなので、見出しは最初の行から取る。
            if rows.is_empty() {
                header.push(cell.column.to_owned());
            }
            row.push(result);
        }
        rows.push(row);
    }
    Ok(Table { header, rows })
}

/// 故障とノードの対策の組ごとに、更新が消えるかを示す表。
pub(crate) fn fault_table() -> Result<Table, ChapterError> {
    table("故障", &faults(), ["無事", "消える"])
}

/// 在庫の行の守り方ごとに、どの事故が起きるかを示す表。
pub(crate) fn guard_table() -> Result<Table, ChapterError> {
    table("事故", &guards(), ["起きない", "起きる"])
}
