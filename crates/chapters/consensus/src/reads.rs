//! ログに書かない読み取り。自分をリーダーだと思っている N1 に問い合わせている間に、N3 が選ばれうる。
//!
//! 出典: Ongaro 2014 の 6.4 節。

use model_check::{Interned, Model};
use sim::{Client, Clock, Nodes, Time};

use crate::group::Group;
use crate::log::Command;
use crate::rules::Rules;

/// フォロワーは、ハートビートを受けてからこの秒数の間、ほかの候補者に投票しない。
pub const TIMEOUT: Time = 4;
/// 調べる時刻の上限。単位は秒。
pub const HORIZON: Time = 10;

/// N1 と N3 から、それぞれ届くノード。
const OLD_SIDE: Nodes = Nodes::of([0, 1]);
const NEW_SIDE: Nodes = Nodes::of([1, 2]);

/// 読み取りに答えてよいかの、確かめ方。
#[derive(Clone, Copy, Debug)]
pub enum Way {
    /// 確かめない
    Local,
    /// 過半数が受理したハートビートを送ってから、この秒数の間は答える
    LeaderLease(Time),
    /// 問い合わせを受けてから、過半数に確かめる(`ReadIndex`)
    Quorum,
}

/// 探索と筋書きが選ぶ手。N1 と N3 は、互いに通信できないものとする。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// N1 のハートビートが、N2 に届く
    Heartbeat,
    /// N3 が、N2 の票で当選する
    Elect,
    /// N3 が、B の取得をコミットする
    Grant,
    /// A が、N1 に持ち主を尋ねる
    Read,
    /// 1 秒進む
    Tick,
}

/// 確かめ方と、N1 の時計。ほかの時計は正しい。
#[derive(Clone, Copy, Debug)]
pub struct Reads {
    /// 確かめ方
    pub way: Way,
    /// N1 の時計
    pub clock: Clock,
}

/// 3 つのノードと、本当の時刻。N1 は、時刻を [`Reads::clock`] を通して読む。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub(crate) group: Group,
    pub(crate) now: Time,
    /// 過半数が受理したハートビートを、最後に送った時刻
    heartbeat: Time,
}

impl State {
    /// 本当の時刻。単位は秒。
    #[must_use]
    pub fn now(&self) -> Time {
        self.now
    }

    /// 過半数が受理したハートビートを、N1 が最後に送った本当の時刻。
    #[must_use]
    pub fn heartbeat(&self) -> Time {
        self.heartbeat
    }
}

impl Reads {
    fn may_answer(&self, state: &mut State) -> bool {
        let elapsed = self.clock.reads(state.now) - self.clock.reads(state.heartbeat);
        match self.way {
            Way::Local => true,
            Way::LeaderLease(length) => elapsed < length,
            Way::Quorum => state.group.round(0, OLD_SIDE),
        }
    }
}

impl Model for Reads {
    type State = Interned<State>;
    type Action = Action;
    type Event = usize;

    fn start(&self) -> Interned<State> {
        Interned::new(State { group: Group::new(Rules::new(3, HORIZON)), now: 0, heartbeat: 0 })
    }

    fn actions(&self, state: &Interned<State>, out: &mut Vec<Action>) {
        if state.group.nodes[0].is_leader() {
            out.extend([Action::Heartbeat, Action::Read]);
        }
        if state.group.nodes[2].is_leader() {
            out.push(Action::Grant);
        } else if state.now >= state.heartbeat + TIMEOUT {
            out.push(Action::Elect);
        }
        out.extend((state.now < HORIZON).then_some(Action::Tick));
    }

    fn step(&self, state: &mut Interned<State>, action: Action, answers: &mut Vec<usize>) -> bool {
        let committed = |group: &Group, node: usize| group.nodes[node].committed(&group.rules);
        match action {
            Action::Heartbeat if state.group.round(0, OLD_SIDE) => state.heartbeat = state.now,
            Action::Elect => return state.group.elect(2, NEW_SIDE),
            Action::Grant if state.group.commit(2, Command::Grant(Client::B), NEW_SIDE) => {
                answers.push(committed(&state.group, 2));
            }
            Action::Read if self.may_answer(state) => answers.push(committed(&state.group, 0)),
            Action::Tick => state.now += 1,
            Action::Heartbeat | Action::Grant | Action::Read => {}
        }
        true
    }
}
