//! 探索と同じモデルを、検査器 stateright にも調べさせる。本の章ではない。
//!
//! stateright は、いくつもの性質を一度に渡すと、
//! 前に見つけた反例を上書きする(0.31)ので、1 つずつ渡す。

#![cfg(feature = "stateright")]

use std::fmt::Debug;

use model_check::{Model, Monitor, Violations};
use stateright::Checker as _;

/// stateright に渡す、ただ 1 つの性質の名前。
const NAME: &str = "性質";

/// stateright に渡すモデル。手の並びも、1 手の実行の仕方も、モニターも、探索と同じものを使う。
#[derive(Clone, Debug)]
pub struct Compared<M, W> {
    /// モデル
    pub model: M,
    /// モニター
    pub monitor: W,
    /// 確かめる性質。`None` なら、状態を数えるだけ
    pub property: Option<usize>,
}

/// stateright が数えたもの。
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Counted {
    /// 違う状態の数。初めの状態も数える
    pub states: usize,
    /// 初めの状態からいちばん遠い状態までの手数
    pub depth: usize,
    /// 性質を破るまでの、いちばん短い手数
    pub shortest: Option<usize>,
}

/// stateright の見る状態。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Watched<State, Memory> {
    /// モデルの状態
    pub state: State,
    /// モニターの覚えていること
    pub memory: Memory,
    /// ここへ来た手が、性質を破ったか
    pub broken: bool,
}

impl<M, W> stateright::Model for Compared<M, W>
where
    M: Model<State: Debug, Action: Debug>,
    W: Monitor<M::Event, Memory: Debug>,
{
    type State = Watched<M::State, W::Memory>;
    type Action = M::Action;

    fn init_states(&self) -> Vec<Self::State> {
        vec![Watched { state: self.model.start(), memory: self.monitor.start(), broken: false }]
    }

    fn actions(&self, watched: &Self::State, out: &mut Vec<M::Action>) {
        // 性質が破れた先は、調べさせない。
        if !watched.broken {
            self.model.actions(&watched.state, out);
        }
    }

    fn next_state(&self, watched: &Self::State, action: M::Action) -> Option<Self::State> {
        let mut state = watched.state.clone();
        let mut events = Vec::new();
        if !self.model.step(&mut state, action, &mut events) {
            return None;
        }

        // この手で起きたことをモニターに見せ、確かめる性質が破れたかだけを残す。
        let mut memory = watched.memory.clone();
        let mut violations = Violations::NONE;
        for event in &events {
            self.monitor.observe(&mut memory, event, &mut violations);
        }
        let broken = self.property.is_some_and(|property| violations.has(property));
        Some(Watched { state, memory, broken })
    }

    fn properties(&self) -> Vec<stateright::Property<Self>> {
        vec![stateright::Property::always(NAME, |_, watched: &Self::State| !watched.broken)]
    }
}

/// 1 つのスレッドで、幅優先に調べさせる。stateright の深さは、初めの状態を 1 と数える。
pub fn count<M, W>(compared: Compared<M, W>) -> Counted
where
    M: Model + Send + Sync + 'static,
    M::State: Debug + Send + Sync + 'static,
    M::Action: Debug + Send + Sync + 'static,
    W: Monitor<M::Event> + Send + Sync + 'static,
    W::Memory: Debug + Send + Sync + 'static,
{
    use stateright::Model as _;
    let checker = compared.checker().threads(1).spawn_bfs().join();
    let shortest = checker.discovery(NAME).map(|path| path.into_actions().len());
    Counted { states: checker.unique_state_count(), depth: checker.max_depth() - 1, shortest }
}
