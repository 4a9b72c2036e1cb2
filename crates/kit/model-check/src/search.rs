//! 幅優先探索。すべての状態を、初めの状態に近い順に調べる。

use std::collections::{BTreeMap, HashMap, VecDeque};

use crate::model::{Milestone, Model, Monitor, Violations};
use crate::report::{Edge, Graph, Report, StopReason};
use crate::seen::Seen;

/// `model` を、`monitor` に見張らせて、`limit` 個の状態まで調べる。
///
/// 1 つの状態の手を試し終えるたびに、それまでに破られた性質を `is_enough` に渡し、
/// `true` なら止める。
pub fn check<M: Model, W: Monitor<M::Event>>(
    model: &M,
    monitor: &W,
    limit: usize,
    is_enough: impl Fn(Violations) -> bool,
) -> Report<M::Action> {
    let mut search = Search {
        model,
        monitor,
        seen: Seen::default(),
        origins: Vec::new(),
        waiting: VecDeque::new(),
        broken: Violations::NONE,
        has_witnesses: false,
        // `end` は仮の値で、探索を終えてから書き直す。
        report: Report {
            end: StopReason::Complete,
            states: 0,
            steps: 0,
            depth: 0,
            counterexamples: BTreeMap::new(),
            witnesses: Vec::new(),
        },
    };
    search.report.end = search.run(limit, &is_enough);
    search.report
}

/// 進めている途中の探索。
struct Search<'a, M: Model, W: Monitor<M::Event>> {
    model: &'a M,
    monitor: &'a W,
    seen: Seen,
    /// 状態ごとの、1 つ前の状態の番号と、そこからの手。見つけた順で、初めの状態では `None`
    origins: Vec<Option<(usize, M::Action)>>,
    /// まだ手を試していない状態
    waiting: VecDeque<QueuedState<M::State, W::Memory>>,
    /// ここまでに破られた性質
    broken: Violations,
    /// どの処理にも、それが済む順序が見つかったか
    has_witnesses: bool,
    report: Report<M::Action>,
}

/// 手を試す順番を待っている状態。
struct QueuedState<State, Memory> {
    /// 状態と、見張りの覚えていること。
    /// 箱に入れないと、待ち行列が伸びるたびに、その大きさの倍を確保する。
    node: Box<(State, Memory)>,
    /// 見つけた順の番号。`origins` の添字である
    number: usize,
    /// 初めの状態からの手数
    depth: usize,
}

impl<M: Model, W: Monitor<M::Event>> Search<'_, M, W> {
    /// 待ち行列の状態を順に取り出して手を試し、探索が終わった理由を返す。
    ///
    /// `is_enough` は `dyn` で受ける。型引数にすると、渡す関数ごとに探索がコンパイルされる。
    fn run(&mut self, limit: usize, is_enough: &dyn Fn(Violations) -> bool) -> StopReason {
        let first = (self.model.start(), self.monitor.start());
        self.seen.insert(&first);
        self.add(first, None, 0);

        // 手の一覧は、状態ごとに確保し直さないよう、`drain` で空にして使い回す。
        let mut actions = Vec::new();
        while let Some(QueuedState { node, number, depth }) = self.waiting.pop_front() {
            self.report.depth = depth;
            let (state, _) = &*node;
            self.model.actions(state, &mut actions);
            for action in actions.drain(..) {
                let mut next = (*node).clone();
                let mut events = Vec::new();
                let Some(broken) = self.step(&mut next, action, &mut events) else { continue };
                self.report.steps += 1;
                if !self.has_witnesses {
                    let milestones = self.model.progress(state, action, &next.0, &events);
                    self.witness(&milestones, number, action);
                }

                // 調べ済みの状態へ戻る手でも性質は破れるので、見た状態かを調べる前に記録する。
                self.record(broken, number, action);
                if !self.seen.insert(&next) {
                    continue;
                }
                // 新しい状態が上限からあふれたときだけ止める。ちょうど収まれば、最後まで調べる。
                if self.report.states == limit {
                    return StopReason::StateLimit;
                }
                self.add(next, Some((number, action)), depth + 1);
            }
            if is_enough(self.broken) {
                return StopReason::Stopped;
            }
        }
        StopReason::Complete
    }

    /// 初めて見る状態に番号をつけて、待ち行列に入れる。
    fn add(
        &mut self,
        node: (M::State, W::Memory),
        origin: Option<(usize, M::Action)>,
        depth: usize,
    ) {
        // `states` と `origins` はここでだけ増えるので、番号は `origins` の添字と一致する。
        let number = self.report.states;
        self.waiting.push_back(QueuedState { node: Box::new(node), number, depth });
        self.origins.push(origin);
        self.report.states += 1;
    }

    /// 1 手を実行して、見張りに聞かせる。起こりえない手なら `None`。
    fn step(
        &self,
        (state, memory): &mut (M::State, W::Memory),
        action: M::Action,
        events: &mut Vec<M::Event>,
    ) -> Option<Violations> {
        if !self.model.step(state, action, events) {
            return None;
        }
        let mut broken = Violations::NONE;
        for event in events {
            self.monitor.observe(memory, event, &mut broken);
        }
        Some(broken)
    }

    /// 状態 `from` で試した手 `action` で、初めて破れた性質の反例を記録する。
    /// 近い順に調べるので、性質を初めて破った手の列が、いちばん短い。
    fn record(&mut self, broken: Violations, from: usize, action: M::Action) {
        for property in broken.without(self.broken).iter() {
            let path = self.path(from, action);
            self.report.counterexamples.insert(property, path);
        }
        self.broken = self.broken.and(broken);
    }

    /// 状態 `from` で試した手 `action` で、初めて済んだ処理の手の列を記録する。
    fn witness(&mut self, milestones: &[Milestone], from: usize, action: M::Action) {
        if self.report.witnesses.is_empty() {
            self.report.witnesses = milestones.iter().map(|(words, _)| (*words, None)).collect();
        }
        for (at, (_, is_done)) in milestones.iter().enumerate() {
            if *is_done && self.report.witnesses[at].1.is_none() {
                self.report.witnesses[at].1 = Some(self.path(from, action));
                self.has_witnesses = self.report.stalled().is_none();
            }
        }
    }

    /// 初めの状態から `at` まで来て、`last` を実行する手の列。
    fn path(&self, mut at: usize, last: M::Action) -> Vec<M::Action> {
        // 初めの状態までさかのぼってから、実行の順に直す。
        let mut path = vec![last];
        while let Some((parent, action)) = self.origins[at] {
            path.push(action);
            at = parent;
        }
        path.reverse();
        path
    }
}

/// すべての状態と、その間の手。状態をそのまま持つので、小さなモデルに使う。
/// 状態が `limit` 個を超えたら、そこで止める。
pub fn graph<M: Model>(model: &M, limit: usize) -> Graph<M::State, M::Action> {
    let mut graph =
        Graph { end: StopReason::Complete, states: vec![model.start()], edges: Vec::new() };
    // 状態から、`states` の添字を引く表
    let mut numbers = HashMap::from([(model.start(), 0)]);
    let mut actions = Vec::new();
    let mut from = 0;
    // `states` が待ち行列を兼ねる。`from` から後ろは、まだ手を試していない状態である。
    while from < graph.states.len() {
        model.actions(&graph.states[from], &mut actions);
        for action in actions.drain(..) {
            let mut next = graph.states[from].clone();
            if !model.step(&mut next, action, &mut Vec::new()) {
                continue;
            }
            // 初めて見る状態には、次の番号がつく。
            let to = *numbers.entry(next.clone()).or_insert(graph.states.len());
            if to == limit {
                return Graph { end: StopReason::StateLimit, ..graph };
            }
            if to == graph.states.len() {
                graph.states.push(next);
            }
            graph.edges.push(Edge { from, action, to });
        }
        from += 1;
    }
    graph
}
