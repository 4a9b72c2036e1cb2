//! 筋書きと、この章の図と表の一覧。

use golden::Provenance::Search;
use golden::{Chapter, ModelRun, TableSource, TimelineSource};
use sim::Client::{A, B};
use sim::{Nodes, Time};

use crate::cluster::Action::{
    self, Acquire, Count, Land, Pause, Read, Restart, Resume, Tick, Write,
};
use crate::cluster::{Cluster, Fault};
use crate::explored;
use crate::row::Guard;

const TTL: Time = 6;
/// キーが失効するまで待つ。
const WAIT: &[Action] = &[Tick; TTL as usize];

const N3: usize = 2;
const TWO: Nodes = Nodes::first(2);
const THREE: Nodes = Nodes::first(3);
const FIVE: Nodes = Nodes::first(5);

const A_READS: &[Action] = &[Acquire(A, THREE), Count(A, THREE), Read(A)];
const B_READS: &[Action] = &[Acquire(B, THREE), Count(B, THREE), Read(B)];

/// この章の図と表。探索が見つけた反例は、表のセルからリンクする。
#[must_use]
pub fn chapter() -> Chapter {
    let stories = [majority(), restart(), zombie(), late_replies(), marked()];
    let runs = stories.into_iter().chain(explored::counterexamples());
    let mut timelines: Vec<_> = runs.map(TimelineSource::from).collect();
    timelines.extend(explored::counter_counterexamples().map(TimelineSource::from));
    let tables = vec![
        TableSource::new("faults", Search, explored::fault_table),
        TableSource::new("guards", Search, explored::guard_table),
        TableSource::new("counters", Search, explored::counter_table),
    ];
    Chapter { name: "redlock", timelines, tables, ..Chapter::default() }
}

/// 3 ノードで、1 人が止まる。
fn pausing(guard: Option<Guard>) -> Cluster {
    Cluster { guard, fault: Some(Fault::Pause), ..Cluster::new(3, TTL) }
}

fn majority() -> ModelRun<Cluster> {
    let a = [Acquire(A, TWO), Tick, Land(A, N3), Tick, Count(A, THREE)];
    let b = [Tick, Acquire(B, THREE), Count(B, Nodes::NONE)];
    let actions = [&a[..], &b].concat();
    ModelRun::written("majority", "2 ノードが落ちたまま取得する", Cluster::new(5, TTL), actions)
}

fn restart() -> ModelRun<Cluster> {
    let guard = Some(Guard::Unguarded);
    let fault = Some(Fault::Restart);
    let cluster = Cluster { guard, fault, ..Cluster::new(5, TTL) };
    let b = [Acquire(B, FIVE), Count(B, FIVE.without(TWO)), Read(B), Write(B)];
    let actions = [A_READS, &[Tick, Restart(N3)], &b, &[Write(A)]].concat();
    ModelRun::written("restart", "N3 が再起動してキーを失う", cluster, actions)
}

/// 読んだあとで止まった A が、B の書いたあとで再開して書く。
fn overtaken() -> Vec<Action> {
    [A_READS, &[Pause(A)], WAIT, B_READS, &[Write(B), Resume(A), Write(A)]].concat()
}

fn zombie() -> ModelRun<Cluster> {
    let cluster = pausing(Some(Guard::Unguarded));
    ModelRun::written("zombie", "取得したあとで止まる", cluster, overtaken())
}

fn late_replies() -> ModelRun<Cluster> {
    let late = [Acquire(B, THREE), Count(B, THREE), Resume(A), Count(A, THREE)];
    let actions = [&[Acquire(A, THREE), Pause(A)], WAIT, &late].concat();
    ModelRun::written("late_replies", "応答を読む前に止まる", pausing(None), actions)
}

fn marked() -> ModelRun<Cluster> {
    let title = "登録した乱数が残っているときだけ書く";
    ModelRun::written("marked", title, pausing(Some(Guard::Random)), overtaken())
}
