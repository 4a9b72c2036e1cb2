//! リースの延長と、交代させられたことを知らないリーダー。
//!
//! Raft の中身は `cluster` で調べてあるので、ここでは結果だけを使う。ログは 1 本で、選挙は
//! 1 手であり、新しいリーダーは、引き継いだログを適用してから答える。時計は、どれも同じ速さで進む。

use model_check::{Milestone, Model};
use model_types::{Client, Clients, ObservedEvent, Time};

/// リースの長さ。単位は秒。
pub const LEASE: Time = 3;
/// 初めのリーダー。
pub const OLD: usize = 0;
/// 次のリーダー。
pub const NEW: usize = 1;

/// 延長や破棄の前に、まだリーダーであることをどう確かめるか。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guard {
    /// 確かめない。破棄は、そのときのリーダーに転送されてコミットされる
    Unchecked,
    /// 過半数に確かめてから行う。確かめたあとで止まることもある
    Majority,
    /// 自分のタームのエントリとしてログに書く。交代していれば、過半数に拒否される
    Term,
}

/// リーダーが、始めてから終えるまでに止まりうる処理。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Task {
    /// 延長に、成功と応答する
    Renewal,
    /// 数え終えたリースを破棄する
    Revocation,
}

/// 探索が選ぶ手。数は、[`OLD`] か [`NEW`] である。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// [`NEW`] が当選する。[`OLD`] には伝わらない
    Elect,
    /// A の延長を受け取って数え直すか、リースを数え終える
    Begin(usize, Task),
    /// まだリーダーであることを、過半数に確かめる
    Confirm(usize),
    /// 始めた処理を終える
    Finish(usize, Task),
    /// B が、いまのリーダーから取得する。そのあとは持ち続ける
    Acquire,
    /// 1 秒進む
    Tick,
}

/// 延長と破棄の規則。A が取得した直後から始める。
#[derive(Clone, Copy, Debug)]
pub struct Renewals {
    /// 延長に応答する条件
    pub renewal: Guard,
    /// 破棄がコミットされる条件
    pub revocation: Guard,
}

/// リーダーのメモリにしかないもの。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Memory {
    /// このノードが数えている、A のリースの残り時間
    pub(crate) remaining: Time,
    /// 始めて、まだ終えていない処理
    task: Option<Task>,
    /// その処理のために、過半数への確認を済ませたか
    is_confirmed: bool,
}

/// 2 台のリーダー、ログ、A の状態。
/// 時刻の代わりに残り時間を持つので、調べる時間に上限は要らない。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// 過半数が従っているリーダー
    pub(crate) leader: usize,
    pub(crate) nodes: [Memory; 2],
    /// ログの上での持ち主
    pub(crate) holder: Option<Client>,
    /// A が、延長を送った時点から数えている残り時間
    pub(crate) remaining: Time,
}

impl State {
    /// 有効な持ち主。A は自分で数えた期限まで、B は取得してからずっと有効である。
    pub(crate) fn valid(&self) -> Clients {
        let mut valid = Clients::default();
        if self.remaining > 0 {
            valid.add(Client::A);
        }
        if self.holder == Some(Client::B) {
            valid.add(Client::B);
        }
        valid
    }

    /// [`NEW`] が当選し、A のリースが残っていれば数え直す。
    fn elect(&mut self) {
        self.leader = NEW;
        if self.holder == Some(Client::A) {
            self.nodes[NEW].remaining = LEASE;
        }
    }

    /// `node` が `task` を始める。延長なら、この時点で数え直す。
    fn begin(&mut self, node: usize, task: Task) {
        self.nodes[node].task = Some(task);
        if task == Task::Renewal {
            self.nodes[node].remaining = LEASE;
        }
    }

    /// `node` が `task` を終え、その結果が A かログに届く。
    fn finish(&mut self, node: usize, task: Task) {
        self.nodes[node].task = None;
        self.nodes[node].is_confirmed = false;
        match task {
            // 延長は送った瞬間に届くものとする。A の期限は、この場合がいちばん遅い。
            Task::Renewal => self.remaining = self.remaining.max(self.nodes[node].remaining),
            Task::Revocation => {
                // 破棄するのは A のリースなので、B が取得したあとなら持ち主は変えない。
                if self.holder == Some(Client::A) {
                    self.holder = None;
                }
                // 誰が始めた破棄でも、適用するのは、いまのリーダーである。
                self.nodes[self.leader].remaining = 0;
            }
        }
    }

    /// A と両方のノードで、残り時間が 1 秒減る。
    fn tick(&mut self) {
        self.remaining = self.remaining.saturating_sub(1);
        for node in &mut self.nodes {
            node.remaining = node.remaining.saturating_sub(1);
        }
    }
}

impl Renewals {
    /// `node` が次に行えること。過半数に拒否される手は、何も変えないので並べない。
    fn next(&self, state: &State, node: usize) -> Option<Action> {
        let memory = state.nodes[node];
        let Some(task) = memory.task else {
            // リースが残っていれば延長を、数え終えていれば破棄を始める。
            let task = if memory.remaining > 0 { Task::Renewal } else { Task::Revocation };
            return Some(Action::Begin(node, task));
        };
        let guard = match task {
            Task::Renewal => self.renewal,
            Task::Revocation => self.revocation,
        };
        match guard {
            // 確認を済ませていれば、そのあとで交代していても終えてしまう。
            Guard::Majority if memory.is_confirmed => Some(Action::Finish(node, task)),
            Guard::Majority | Guard::Term if node != state.leader => None,
            Guard::Majority => Some(Action::Confirm(node)),
            Guard::Unchecked | Guard::Term => Some(Action::Finish(node, task)),
        }
    }
}

impl Model for Renewals {
    type State = State;
    type Action = Action;
    type Event = ObservedEvent;

    fn start(&self) -> State {
        let nodes = [Memory { remaining: LEASE, ..Memory::default() }, Memory::default()];
        State { leader: OLD, nodes, holder: Some(Client::A), remaining: LEASE }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if state.leader == OLD {
            out.push(Action::Elect);
        }
        // `NEW` は当選してから動き、`OLD` は交代のあとも動き続ける。
        out.extend((OLD..=state.leader).filter_map(|node| self.next(state, node)));
        if state.holder.is_none() {
            out.push(Action::Acquire);
        }
        out.push(Action::Tick);
    }

    fn step(&self, state: &mut State, action: Action, facts: &mut Vec<ObservedEvent>) -> bool {
        match action {
            Action::Elect => state.elect(),
            Action::Begin(node, task) => state.begin(node, task),
            Action::Confirm(node) => state.nodes[node].is_confirmed = true,
            Action::Finish(node, task) => state.finish(node, task),
            Action::Acquire => state.holder = Some(Client::B),
            Action::Tick => state.tick(),
        }
        facts.push(ObservedEvent { valid: state.valid(), ..ObservedEvent::default() });
        true
    }

    fn progress(
        &self,
        before: &State,
        action: Action,
        after: &State,
        _: &[ObservedEvent],
    ) -> Vec<Milestone> {
        let is_valid = |client| after.valid().has(client);
        let renews = |node| {
            action == Action::Finish(node, Task::Renewal) && after.remaining > before.remaining
        };
        vec![
            ("N1 で延長できない", renews(OLD) && is_valid(Client::A)),
            ("N2 で延長できない", renews(NEW) && is_valid(Client::A)),
            ("B が取得できない", after.holder == Some(Client::B) && is_valid(Client::B)),
        ]
    }
}
