//! 本の探索と stateright が、同じモデルについて、同じ状態の数と最短の手数を答える。

use explore::model::{Design, Properties, Property, Shop};
use model_check::{Model, Monitor, StopReason, Violations, check};
use stateright::Checker as _;

/// stateright に渡す性質の名前。いくつも渡すと前の反例を上書きする(0.31)ので、1 つずつ渡す。
const NAME: &str = "性質";

/// stateright に渡すモデル。手の並びも、1 手の実行の仕方も、モニターも、探索と同じものを使う。
struct Compared {
    model: Shop,
    /// 確かめる性質。`None` なら、状態を数えるだけ
    property: Option<usize>,
}

/// stateright の見る状態。
#[derive(Clone, Debug, PartialEq, Hash)]
struct Watched {
    state: <Shop as Model>::State,
    memory: <Properties as Monitor<<Shop as Model>::Event>>::Memory,
    /// ここへ来た手が、性質を破ったか
    broken: bool,
}

impl stateright::Model for Compared {
    type State = Watched;
    type Action = <Shop as Model>::Action;

    fn init_states(&self) -> Vec<Watched> {
        vec![Watched { state: self.model.start(), memory: Properties.start(), broken: false }]
    }

    fn actions(&self, watched: &Watched, out: &mut Vec<Self::Action>) {
        // 性質が破れた先は、調べさせない。
        if !watched.broken {
            self.model.actions(&watched.state, out);
        }
    }

    fn next_state(&self, watched: &Watched, action: Self::Action) -> Option<Watched> {
        let Watched { mut state, mut memory, .. } = watched.clone();
        let mut events = Vec::new();
        if !self.model.step(&mut state, action, &mut events) {
            return None;
        }
        let mut violations = Violations::NONE;
        for event in &events {
            Properties.observe(&mut memory, event, &mut violations);
        }
        let broken = self.property.is_some_and(|property| violations.has(property));
        Some(Watched { state, memory, broken })
    }

    fn properties(&self) -> Vec<stateright::Property<Self>> {
        vec![stateright::Property::always(NAME, |_, watched: &Watched| !watched.broken)]
    }
}

/// stateright が数えたもの。深さは、初めの状態からの手数である。
struct Counted {
    states: usize,
    depth: usize,
    /// 性質を破るまでの、いちばん短い手数
    shortest: Option<usize>,
}

/// 1 つのスレッドで、幅優先に調べさせる。
fn count(compared: Compared) -> Counted {
    let checker = stateright::Model::checker(compared).threads(1).spawn_bfs().join();
    let shortest = checker.discovery(NAME).map(|path| path.into_actions().len());
    Counted { states: checker.unique_state_count(), depth: checker.max_depth() - 1, shortest }
}

#[test]
#[ignore = "2 つの検査器で探索する"]
fn weekly_both_count_the_same_states_and_find_counterexamples_of_the_same_length() {
    let both = |design| [1, 2].map(|writes| Shop { design, grants: 2, orders: 3, writes });
    for model in Design::ALL.into_iter().flat_map(both) {
        let compared = |property| count(Compared { model, property });
        let ours = check(&model, &Properties, 1_000_000, |_| false);
        assert_eq!(ours.end, StopReason::Complete, "{model:?}");
        let theirs = compared(None);
        assert_eq!((ours.states, ours.depth), (theirs.states, theirs.depth), "{model:?}");
        for property in [Property::OneBeliever, Property::NeverGoBack, Property::NoLostUpdate] {
            let shortest = ours.path(property as usize).map(<[_]>::len);
            assert_eq!(
                shortest,
                compared(Some(property as usize)).shortest,
                "{model:?} {property:?}"
            );
        }
    }
}
