//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。

use std::io::{self, Write as _};

use anyhow::Result;
use chart::{Cell, Status};
use explore::model::{Action, Design, Properties, Property, Shop};
use explore::state_graph;
use model_check::{Narrate as _, Report};
use pinning::{Figure, NoCounterexample as _, Provenance, RunCell, RunTable, explore, pin_figure};

#[test]
fn two_clients_and_a_lock_have_ten_states() {
    // 注文をなくして、取得、解放、失効だけを残す。
    let shop = Shop { design: Design::Unfenced, grants: 1, orders: 0, writes: 0 };
    pin_figure!(Figure::drawing("states", Provenance::Search, state_graph(shop)));
}

#[test]
fn a_client_overtakes_its_own_write() -> Result<()> {
    let shop = Shop { design: Design::Unfenced, grants: 2, orders: 3, writes: 2 };
    let report = search(shop, Property::NeverGoBack)?;
    let Some(actions) = report.path(Property::NeverGoBack as usize) else {
        pin_figure!(Figure::unbroken("overtaken", &report));
        return Ok(());
    };
    let timeline = shop.draw("A の書き込みを、A 自身の次の書き込みが追い越す", actions)?;
    let text = timeline.clone().without_idle_time().text();
    pin_figure!(Figure::timeline("overtaken", Provenance::Search, timeline));

    // 通ったテストの `println!` は cargo が隠すので、標準出力に直接書く。
    writeln!(io::stdout(), "\n{text}")?;
    Ok(())
}

#[test]
fn no_design_keeps_every_property() -> Result<()> {
    // 調べる範囲。1 人が取得できる回数と、注文の数である。
    let grants = 2;
    let orders = 3;
    let designs = [
        ("期限のないロック", Design::Plain),
        ("リース", Design::Unfenced),
        ("期限の確認", Design::Watching),
        ("フェンシング", Design::Fenced),
        ("フェンシング + 登録", Design::Registering),
        ("登録 + シーケンス番号", Design::Sequenced),
        ("compare-and-set", Design::CompareAndSet),
    ];
    // 列の見出し、性質、1 回の保持で書く回数。
    let columns = [
        ("二重取得", Property::OneBeliever, 2),
        ("古い保持の上書き", Property::NeverGoBack, 2),
        ("更新の消失(1 回書く)", Property::NoLostUpdate, 1),
        ("更新の消失(2 回書く)", Property::NoLostUpdate, 2),
    ];

    let mut table = RunTable { header: vec!["対策".to_owned()], rows: Vec::new() };
    table.header.extend(columns.map(|(heading, ..)| heading.to_owned()));
    for (label, design) in designs {
        let mut row = vec![RunCell::text(label)];
        for (heading, property, writes) in columns {
            let shop = Shop { design, grants, orders, writes };
            row.push(claim(shop, property, &format!("{label}: {heading}が起きる"))?);
        }
        table.rows.push(row);
    }
    pin_figure!(Figure::run_table("claims", Provenance::Search, table));
    Ok(())
}

/// `property` を破る事故が起きるかを述べるセル。起きるなら、題が `title` の反例を添える。
fn claim(shop: Shop, property: Property, title: &str) -> Result<RunCell> {
    let report = search(shop, property)?;
    let Some(actions) = report.path(property as usize) else {
        return Ok(RunCell::text(report.cell("起きない")));
    };
    let run = shop.draw(title, actions)?;
    // 二重取得だけでは害にならないので、害の印は、図に害があるときだけつける。
    let status = run.impact().map(|_| Status::Harmful);
    Ok(RunCell::Run(Cell { status, ..Cell::new("起きる") }.to_string(), run))
}

/// `property` が破れるか、すべての状態を調べ終えるまで探す。
fn search(shop: Shop, property: Property) -> Result<Report<Action>> {
    let name = format!("{shop:?} の {property:?}");
    Ok(explore(&name, &shop, &Properties, |broken| broken.has(property as usize))?)
}
