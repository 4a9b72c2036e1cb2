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

/// キーの TTL。単位は秒。
const TTL: Time = 6;
/// キーが失効するまで待つ。
const WAIT: &[Action] = &[Tick; TTL as usize];

/// N3 の添字。
const N3: usize = 2;

// N1 から数えて、その数だけのノード。
const TWO: Nodes = Nodes::first(2);
const THREE: Nodes = Nodes::first(3);
const FIVE: Nodes = Nodes::first(5);

// N1〜N3 で取得して、在庫を読む。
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

/// N4 と N5 には何も届かない。A は残りの 3 ノードで取得し、あとから来た B は失敗する。
fn majority() -> ModelRun<Cluster> {
    let actions = vec![
        // A の `SET` は、N3 にだけ遅れて届く。
        Acquire(A, TWO),
        Tick,
        Land(A, N3),
        Tick,
        Count(A, THREE),
        Tick,
        // B の `SET` は、届いたどのノードでも拒否される。
        Acquire(B, THREE),
        Count(B, Nodes::NONE),
    ];
    ModelRun::written("majority", "2 ノードが落ちたまま取得する", Cluster::new(5, TTL), actions)
}

/// A のキーを N3 が失うので、B も N3〜N5 で過半数を取る。
fn restart() -> ModelRun<Cluster> {
    let cluster = Cluster {
        guard: Some(Guard::Unguarded),
        fault: Some(Fault::Restart),
        ..Cluster::new(5, TTL)
    };
    // B の `SET` は 5 ノードに届くが、A のキーが残る N1 と N2 では拒否される。
    let b_ships = [Acquire(B, FIVE), Count(B, FIVE.without(TWO)), Read(B), Write(B)];
    let actions = [A_READS, &[Tick, Restart(N3)], &b_ships, &[Write(A)]].concat();
    ModelRun::written("restart", "N3 が再起動してキーを失う", cluster, actions)
}

/// 読んだあとで止まった A が、B の書いたあとで再開して書く。
fn overtaken() -> Vec<Action> {
    [A_READS, &[Pause(A)], WAIT, B_READS, &[Write(B), Resume(A), Write(A)]].concat()
}

/// 行が何も比べないので、再開した A の書き込みが B の更新を消す。
fn zombie() -> ModelRun<Cluster> {
    let cluster = pausing(Some(Guard::Unguarded));
    ModelRun::written("zombie", "取得したあとで止まる", cluster, overtaken())
}

/// 応答を数える前に止まった A は、再開後に経過時間を見て、取得をあきらめる。
fn late_replies() -> ModelRun<Cluster> {
    let late = [Acquire(B, THREE), Count(B, THREE), Resume(A), Count(A, THREE)];
    let actions = [&[Acquire(A, THREE), Pause(A)], WAIT, &late].concat();
    ModelRun::written("late_replies", "応答を読む前に止まる", pausing(None), actions)
}

/// [`zombie`] と同じ順序でも、B が乱数を登録し直しているので、A の書き込みは拒否される。
fn marked() -> ModelRun<Cluster> {
    let title = "登録した乱数が残っているときだけ書く";
    ModelRun::written("marked", title, pausing(Some(Guard::Random)), overtaken())
}
