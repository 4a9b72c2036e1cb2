//! この章の図と表。

use golden::Provenance::{Concept, Model, Search};
use golden::{Chapter, DrawingSource, TimelineSource};
use model_check::Narrate as _;
use sim::Nodes;

use crate::cluster::Writer::{A, B};
use crate::cluster::{Action, Cluster};
use crate::{digits, explored};

const N1: usize = 0;
const N2: usize = 1;
const N3: usize = 2;

/// B の書き込みが届かなかった N3 に、A の書き込みが遅れて届く。
/// C は、その N3 を含む 2 ノードから読む。
const LATE_ZOMBIE: [Action; 5] = [
    Action::Write(A, Nodes::NONE),
    Action::Write(B, Nodes::of([N1, N2])),
    Action::Land(A, N3),
    Action::Land(A, N1),
    Action::Read(Nodes::of([N2, N3])),
];

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let late_zombie = || Ok(Cluster::QUORUM.draw("ゾンビの書き込みが遅れて届く", &LATE_ZOMBIE)?);
    let digits = DrawingSource { name: "digits", provenance: Concept, make: || Ok(digits::draw()) };
    let chapter = Chapter {
        name: "leaderless",
        timelines: vec![TimelineSource::new("late_zombie", Model, late_zombie)],
        drawings: vec![digits],
        ..Chapter::default()
    };
    chapter.with_run_table("guarantees", Search, explored::guarantees)
}
