//! 手に名前をつけ、手の列を図にするトレイト。反例も、人が書いた筋書きも、これを通して描く。

use chart::Timeline;

use crate::model::Model;

/// 手を人に見せられるモデル。stateright の `as_svg` にあたる。
pub trait Narrate: Model + Sized {
    /// 探索の記録に書く、手の名前(例: `acquire-A`)。ASCII の英数字と `-`、`+`、`_` で書く。
    ///
    /// 同じ状態で選べる手には、それぞれ違う名前をつける。名前を変えると記録が古くなるので、Rust の
    /// 識別子に左右される `Debug` の出力は使わない。
    fn key(&self, action: Self::Action) -> String;

    /// 初期状態から `actions` を実行した図。実行には [`Narrate::replay`] を使う。
    ///
    /// # Errors
    /// 選べない手があるとき。
    fn draw(&self, title: &str, actions: &[Self::Action]) -> Result<Timeline, NotEnabled>;

    /// 筋書きが `state` で選べる手。探索の枝を刈るモデルは、これを上書きして、刈った手も挙げる。
    fn possible(&self, state: &Self::State) -> Vec<Self::Action> {
        self.enabled(state)
    }

    /// `done` を実行したあとの `state` で、手 `key` を選べないというエラー。
    fn refusal(&self, done: &[Self::Action], state: &Self::State, key: String) -> NotEnabled {
        // 途中までの実行に、結末はつけない。
        let drawn = self.draw("", done).map(|it| Timeline { outcome: String::new(), ..it }.text());
        let possible = self.possible(state).into_iter().map(|it| self.key(it)).collect();
        NotEnabled { number: done.len() + 1, key, so_far: drawn.unwrap_or_default(), possible }
    }

    /// `state` で探索が試す手のうち、実行できるもの。[`Model::actions`] の順で、重複はない。
    fn enabled(&self, state: &Self::State) -> Vec<Self::Action> {
        let mut listed = Vec::new();
        let mut enabled = Vec::new();
        self.actions(state, &mut listed);
        for action in listed {
            let can_happen = self.step(&mut state.clone(), action, &mut Vec::new());
            if can_happen && !enabled.contains(&action) {
                enabled.push(action);
            }
        }
        enabled
    }

    /// 初期状態から `actions` を実行し、1 手ごとの遷移を返す。
    ///
    /// # Errors
    /// 選べない手があるとき。
    fn replay(&self, actions: &[Self::Action]) -> Result<Vec<Transition<Self>>, NotEnabled> {
        let mut state = self.start();
        let mut transitions = Vec::new();
        for (done, &action) in actions.iter().enumerate() {
            let before = state.clone();
            let mut events = Vec::new();
            if !self.possible(&state).contains(&action)
                || !self.step(&mut state, action, &mut events)
            {
                return Err(self.refusal(&actions[..done], &before, self.key(action)));
            }
            transitions.push(Transition { action, before, after: state.clone(), events });
        }
        Ok(transitions)
    }

    /// [`Narrate::key`] の列を、初期状態から実行できる手の列に戻す。
    ///
    /// # Errors
    /// その名前の手を選べないとき。
    fn decode(&self, keys: &[String]) -> Result<Vec<Self::Action>, NotEnabled> {
        let mut state = self.start();
        let mut actions = Vec::new();
        for key in keys {
            let found = self.enabled(&state).into_iter().find(|it| self.key(*it) == *key);
            let action = found.ok_or_else(|| self.refusal(&actions, &state, key.clone()))?;
            // `enabled` が同じ状態で試した手なので、必ず実行できる。
            self.step(&mut state, action, &mut Vec::new());
            actions.push(action);
        }
        Ok(actions)
    }
}

/// 実行した 1 手と、その前後の状態。
pub struct Transition<M: Model> {
    /// 選んだ手
    pub action: M::Action,
    /// 手の直前の状態
    pub before: M::State,
    /// 手の直後の状態
    pub after: M::State,
    /// この手で起きたこと。起きた順
    pub events: Vec<M::Event>,
}

/// 手の列に、その時点では選べない手があった。
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("ここまでの時系列:\n{so_far}\n続く {key}(筋書きの {number} 番目)は選べない。選べる手: {}", possible.join("、"))]
pub struct NotEnabled {
    /// 何番目の手か。1 から数える
    pub number: usize,
    /// その手の [`Narrate::key`]
    pub key: String,
    /// その手の前までの時系列
    pub so_far: String,
    /// 代わりに選べる手
    pub possible: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 0 から 3 まで数える。1 と 2 を足す手を並べるが、3 を超える手は実行できない。
    struct Counter;

    impl Model for Counter {
        type State = u8;
        type Action = u8;
        type Event = u8;

        fn start(&self) -> u8 {
            0
        }

        fn actions(&self, _: &u8, out: &mut Vec<u8>) {
            // `enabled` が重複を除くことを確かめるために、1 を 2 回並べる。
            out.extend([1, 2, 1]);
        }

        fn step(&self, state: &mut u8, action: u8, events: &mut Vec<u8>) -> bool {
            *state += action;
            events.push(*state);
            *state <= 3
        }

        fn progress(&self, _: &u8, _: u8, after: &u8, _: &[u8]) -> Vec<crate::Milestone> {
            vec![("3 まで数えられない", *after == 3)]
        }
    }

    impl Narrate for Counter {
        fn key(&self, action: u8) -> String {
            format!("add-{action}")
        }

        fn draw(&self, title: &str, actions: &[u8]) -> Result<Timeline, NotEnabled> {
            self.replay(actions).map(|_| Timeline::new(title, chart::TimeUnit::Logical, Vec::new()))
        }
    }

    fn not_enabled(number: usize, key: &str, possible: &str) -> Option<NotEnabled> {
        let so_far = Counter.draw("", &[]).ok()?.text();
        let possible = possible.split(' ').map(str::to_owned).collect();
        Some(NotEnabled { number, key: key.to_owned(), so_far, possible })
    }

    #[test]
    fn a_replay_has_the_states_and_events_of_each_step() -> Result<(), NotEnabled> {
        let transitions = Counter.replay(&[2, 1])?;
        let transitions: Vec<_> =
            transitions.into_iter().map(|it| (it.before, it.after, it.events)).collect();
        assert_eq!(transitions, [(0, 2, vec![2]), (2, 3, vec![3])]);
        Ok(())
    }

    #[test]
    fn an_action_that_is_not_listed_or_cannot_happen_ends_the_replay() {
        assert_eq!(Counter.replay(&[3]).err(), not_enabled(1, "add-3", "add-1 add-2"));
        assert_eq!(Counter.replay(&[2, 2]).err(), not_enabled(2, "add-2", "add-1"));
    }

    #[test]
    fn only_actions_that_can_happen_are_enabled_and_each_once() {
        assert_eq!([0, 2, 3].map(|state| Counter.enabled(&state)), [vec![1, 2], vec![1], vec![]]);
    }

    #[test]
    fn keys_are_decoded_in_the_state_that_the_earlier_ones_lead_to() {
        let decode = |keys: [&str; 2]| Counter.decode(&keys.map(str::to_owned));
        assert_eq!(decode(["add-2", "add-1"]), Ok(vec![2, 1]));
        assert_eq!(decode(["add-2", "add-2"]).err(), not_enabled(2, "add-2", "add-1"));
    }
}
