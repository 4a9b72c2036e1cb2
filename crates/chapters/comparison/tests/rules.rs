//! 表のセルより悪い結末がないことと、表から読み取って本文に書いたこと。

use std::collections::{HashMap, HashSet};
use std::mem::discriminant;

use anyhow::{Context as _, Result};
use chart::Cell;
use comparison::{
    Action, Batch, Design, Fault, Guard, ORDERS, Outcome, Phase, RECORDINGS, ROWS, Service, State,
};
use model_check::{Interned, Model as _, Narrate as _};
use sim::Client::A;

/// ページに載る表から読み戻したセル。
fn printed() -> Result<Vec<(Batch, Outcome)>> {
    let chapter = comparison::chapter();
    let whole = chapter.tables.iter().find(|it| it.name == "whole").context("表がない")?;
    let mut cells = Vec::new();
    for ((_, design), row) in ROWS.into_iter().zip((whole.make)()?.rows) {
        for (fault, text) in Fault::ALL.into_iter().zip(&row[1..]) {
            let outcome = Outcome::ALL.into_iter().find(|it| it.word() == Cell::read(text).words);
            cells.push((Batch::new(design, fault), outcome.context("結末のないセル")?));
        }
    }
    Ok(cells)
}

/// 表を作った探索器もモニターも出来事も使わない、深さ優先探索。結末は、在庫と倉庫の中身だけから決める。
struct Audit {
    batch: Batch,
    can_fail: bool,
    /// 調べ終えた状態は `true`、今たどっている途中の状態は `false`
    seen: HashMap<State, bool>,
    /// 故障が起きたときの、A の段階
    failed_at: Vec<Phase>,
    worst: Outcome,
}

impl Audit {
    fn of(batch: Batch) -> Audit {
        Audit::run(batch, true)
    }

    fn run(batch: Batch, can_fail: bool) -> Audit {
        let (seen, failed_at) = (HashMap::new(), Vec::new());
        let mut audit = Audit { batch, can_fail, seen, failed_at, worst: Outcome::Fine };
        audit.visit(*batch.start());
        audit
    }

    fn found(&mut self, is_found: bool, outcome: Outcome) {
        if is_found {
            self.worst = self.worst.max(outcome);
        }
    }

    fn visit(&mut self, state: State) {
        if let Some(&is_finished) = self.seen.get(&state) {
            // 同じ状態に戻れるなら、いつまでも終わらない実行がある。
            return self.found(!is_finished, Outcome::Stuck);
        }
        self.seen.insert(state, false);
        let done: Vec<usize> =
            (0..ORDERS.len()).filter(|it| state.database.processed[*it]).collect();
        let sold: i64 = done.iter().map(|it| ORDERS[*it]).sum();
        self.found(state.database.stock + sold != history::STOCK, Outcome::Lost);
        self.found(state.shipments.iter().any(|times| *times > 1), Outcome::Doubled);
        assert!(done.iter().all(|it| state.shipments[*it] > 0), "出荷せずに処理済みにした");

        let (mut actions, mut can_move) = (Vec::new(), false);
        self.batch.actions(&Interned::new(state), &mut actions);
        actions.retain(|it| self.can_fail || *it != Action::Fail);
        for action in actions {
            let mut next = Interned::new(state);
            assert!(self.batch.step(&mut next, action, &mut Vec::new()), "{action:?}");
            if *next == state || self.worst == Outcome::Lost {
                continue;
            }
            can_move |= !matches!(action, Action::Fail | Action::Replicate);
            let is_write = matches!(action, Action::Write(_) | Action::Arrive);
            self.found(is_write && next.database == state.database, Outcome::Refused);
            self.failed_at.extend((action == Action::Fail).then_some(state.workers[0].phase));
            self.visit(*next);
        }
        self.found(!can_move && done.len() < self.batch.orders, Outcome::Stuck);
        self.seen.insert(state, true);
    }
}

fn worst(service: Service, guard: Guard, has_key: bool, fault: Fault) -> Outcome {
    Batch::new(Design { service, guard, has_key }, fault).search().outcome
}

#[test]
fn searches_are_pinned() -> Result<(), golden::Stale> {
    comparison::searches().pin(env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn another_search_finds_nothing_worse_than_a_cell_prints() -> Result<()> {
    for (batch, outcome) in printed()? {
        assert_eq!(Audit::of(batch).worst, outcome, "{batch:?}");
    }
    Ok(())
}

#[test]
fn a_third_order_makes_no_cell_worse() -> Result<()> {
    for (batch, outcome) in printed()?.into_iter().filter(|(_, it)| *it != Outcome::Lost) {
        assert_eq!(Audit::of(Batch { orders: 3, ..batch }).worst, outcome, "{batch:?}");
    }
    Ok(())
}

/// 故障が起きないせいで害が出ないセルはない。クラッシュは、書き込みのあとにも起きる。
#[test]
fn every_fault_strikes_at_every_step_of_the_job() -> Result<()> {
    for (batch, _) in printed()?.into_iter().filter(|(_, it)| *it != Outcome::Lost) {
        let phases: HashSet<_> = Audit::of(batch).failed_at.iter().map(discriminant).collect();
        let expected = match (batch.fault, batch.design.service) {
            (Fault::Delay, _) => 1,
            (_, Service::None) => 3,
            _ => 5,
        };
        assert_eq!(phases.len(), expected, "{batch:?}");
    }
    Ok(())
}

#[test]
fn every_fault_does_harm_that_no_lock_shows_without_it() -> Result<()> {
    let mut harmful = Vec::new();
    for (batch, outcome) in printed()? {
        let has_lock = batch.design.service != Service::None;
        let without_fault = if has_lock { Outcome::Fine } else { outcome };
        assert_eq!(Audit::run(batch, false).worst, without_fault, "{batch:?}");
        harmful.extend((has_lock && outcome.is_harmful()).then_some(batch.fault));
    }
    assert!(Fault::ALL.iter().all(|fault| harmful.contains(fault)));
    Ok(())
}

#[test]
fn a_lease_needs_a_guarded_stock_and_a_key() {
    let row = |service, guard, has_key| {
        Fault::ALL.map(|fault| worst(service, guard, has_key, fault)).into_iter().max()
    };
    assert_eq!(row(Service::Database, Guard::Token, true), Some(Outcome::Refused));
    assert_eq!(row(Service::Database, Guard::Token, false), Some(Outcome::Doubled));
    assert_eq!(row(Service::Database, Guard::Unguarded, true), Some(Outcome::Lost));
    assert_eq!(row(Service::Redis, Guard::Token, true), Some(Outcome::Lost));
    assert_eq!(row(Service::Redis, Guard::Version, true), Some(Outcome::Refused));
}

#[test]
fn a_partition_keeps_a_worker_from_the_stock_only_when_the_lock_is_in_the_same_database() {
    let reads = |service| {
        let design = Design { service, guard: Guard::Token, has_key: false };
        let actions = [Action::Acquire(A, None), Action::Fail, Action::Read(A, 0)];
        Batch::new(design, Fault::Partition).replay(&actions).is_ok()
    };
    assert_eq!([Service::Database, Service::Consensus].map(reads), [false, true]);
}

#[test]
fn no_recording_of_a_real_server_is_worse_than_its_cell() -> Result<()> {
    for it in RECORDINGS {
        let (real, model) = (it.outcome()?, Batch::new(it.design, it.fault).search().outcome);
        assert!(real <= model, "{}: 実物は {real:?}、モデルは {model:?}", it.lab);
        assert_eq!(real == Outcome::Lost, model == Outcome::Lost, "{}", it.lab);
    }
    Ok(())
}
