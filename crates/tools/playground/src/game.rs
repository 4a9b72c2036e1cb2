//! モデル、モニター、目標を組にして、型によらず同じように遊べるようにする。

use std::fmt::Display;

use chart::{Effect, Impact, Timeline, TimelineStep};
use model_check::{
    Milestone, Model, Monitor, Narrate, NotEnabled, Report, StopReason, Violations, check,
};
use serde::Serialize;

/// 1 回の探索で調べる状態の数の上限。ブラウザで待てる長さから決めた。
pub(crate) const SEARCH_LIMIT: usize = 200_000;

/// 読者が 1 手ずつ動かせるモデル。終わった実行を描く [`Narrate`] に、途中の見せ方を足す。
pub(crate) trait Interactive: Narrate {
    /// 選べる手の範囲を述べる文。「壊せない」は、この範囲の中での結論である。
    fn bounds(&self) -> String;

    /// `state` の時刻。時間のないモデルでは `None`。
    fn now(&self, _state: &Self::State) -> Option<u64> {
        None
    }

    /// 届いていないメッセージや残りの回数のような、次の手を選ぶのに要る情報。時刻は含めない。
    fn facts(&self, state: &Self::State) -> Vec<Field>;

    /// ワーカーのコードと、それぞれのいる行。コードを動かさないモデルでは空。
    fn listing(&self, _state: &Self::State) -> Listing {
        Listing::default()
    }

    /// 選べる手がないときに見せる、動くものの名前と、その理由。
    fn idle(&self, _state: &Self::State) -> Vec<Field> {
        Vec::new()
    }

    /// 途中までの実行の図。
    /// レーンは初めからそろえ、これから届きうるものは `Verdict::Pending` で描く。
    ///
    /// 1 手で足す図の手は 1 つまでにする。
    fn draw_so_far(&self, actions: &[Self::Action]) -> Result<Timeline, NotEnabled> {
        self.draw("", actions)
    }

    /// `action` を読者に選ばせるか。
    /// どのパズルでも要らない手をここで除き、[`Interactive::bounds`] で述べる。
    fn offers(&self, _state: &Self::State, _action: Self::Action) -> bool {
        true
    }

    /// `state` で読者に選ばせる手 `action` の、ボタンの言葉。
    fn button(&self, state: &Self::State, action: Self::Action) -> Label;
}

/// ボタンに書く言葉。手の多いモデルでは、`who` と `verb` の同じ手を 1 つのボタンにまとめ、
/// `detail` をあとから選ばせることができる。
pub(crate) struct Label {
    /// 動くもの(例: `A`、`N1`)。時間の経過のように誰の手でもなければ [`Label::ENVIRONMENT`]
    who: String,
    /// すること(例: `取得する`)
    verb: String,
    /// 宛先や届き方(例: `N1、N2 に届く`)。選ぶものがなければ空
    detail: String,
}

impl Label {
    /// 時間の経過やネットワークの動きにつける `who`。
    pub(crate) const ENVIRONMENT: &'static str = "環境";

    /// `detail` が空のラベル。
    pub(crate) fn new(who: impl Display, verb: impl Display) -> Label {
        Label { who: who.to_string(), verb: verb.to_string(), detail: String::new() }
    }

    /// `detail` を置き換える。
    pub(crate) fn with_detail(self, detail: impl Display) -> Label {
        Label { detail: detail.to_string(), ..self }
    }
}

/// 局面についての情報の 1 項目。
#[derive(Clone, Debug, Serialize)]
pub struct Field {
    /// 項目の名前(例: `送信中`)
    pub name: String,
    /// 今の値(例: `A の 97`)
    pub value: String,
}

impl Field {
    pub(crate) fn new(name: impl ToString, value: impl ToString) -> Field {
        Field { name: name.to_string(), value: value.to_string() }
    }
}

/// ワーカーのコードと、それぞれのワーカーがどこまで進んだか。
#[derive(Clone, Debug, Default, Serialize)]
pub struct Listing {
    /// 擬似コードの行。ワーカーを動かさないパズルでは空
    pub lines: Vec<&'static str>,
    /// ワーカーごとの位置
    pub cursors: Vec<Cursor>,
}

/// 1 つのワーカーの位置。
#[derive(Clone, Debug, Serialize)]
pub struct Cursor {
    /// ワーカー。[`Move::who`] と同じ名前である
    pub who: String,
    /// 次に実行する行の、[`Listing::lines`] の中での位置。続きがなければ `None`
    pub line: Option<usize>,
    /// 止まっているか
    pub is_paused: bool,
    /// 「停止中」「終了」のような様子。動けるなら空
    pub condition: &'static str,
}

/// 選べる手。`who` と `verb` の同じ手は、ページでは 1 つのボタンになる。
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Move {
    /// アドレスに書く名前
    pub key: String,
    /// 動くもの
    pub who: String,
    /// すること
    pub verb: String,
    /// 宛先や届き方
    pub detail: String,
}

impl Move {
    /// 1 行で読ませる言葉。
    #[must_use]
    pub fn words(&self) -> String {
        let Move { who, verb, detail, .. } = self;
        let who = if who == Label::ENVIRONMENT { String::new() } else { format!("{who}: ") };
        let detail = if detail.is_empty() { String::new() } else { format!("({detail})") };
        format!("{who}{verb}{detail}")
    }
}

/// 手の名前の列のうち、実行できた先頭の部分と、そのあとの局面。
#[derive(Clone, Debug, Serialize)]
pub struct Position {
    /// ここまでに打った手
    pub played: Vec<Move>,
    /// 選べる手。目標の性質が破れたあとは空である
    pub moves: Vec<Move>,
    /// 時刻、届いていないもの、残りの回数
    pub facts: Vec<Field>,
    /// ワーカーのコードと、それぞれのいる行
    pub listing: Listing,
    /// 選べる手がないときに見せる、動くものの名前と、その理由
    pub idle: Vec<Field>,
    /// 最後の手で破れた性質の名前
    #[serde(skip)]
    pub(crate) broken: Option<&'static str>,
}

/// ある局面から先を探索した結論。
pub(crate) enum SearchResult {
    /// この名前の手を続ければ破れる。これより短い手順はない
    Breakable(Vec<String>),
    /// どの手を続けても破れない。どの順序でも済まない処理があれば、それを述べる言葉を持つ
    Unbreakable(Option<&'static str>),
    /// [`SEARCH_LIMIT`] までに結論が出なかった
    Unknown,
}

/// モデルの型を隠したパズル。どのメソッドも、`keys` のうち実行できる先頭の部分だけを使う。
pub(crate) trait Game {
    /// 選べる手の範囲を述べる文。
    fn bounds(&self) -> String;
    /// 破る性質の名前。
    fn goals(&self) -> Vec<&'static str>;
    /// `keys` を打ったあとの局面。
    fn position(&self, keys: &[String]) -> Position;
    /// `keys` を打ったところまでの図。読者の 1 手が、図の 1 手になる。
    fn timeline(&self, keys: &[String]) -> Result<Timeline, NotEnabled>;
    /// 結論と、調べた状態の数。
    fn search(&self, keys: &[String]) -> (SearchResult, usize);
    /// 初期状態から起こりうる状態の数。性質が破れた先も数える。[`SEARCH_LIMIT`] を超えれば `None`。
    fn state_count(&self) -> Option<usize>;
}

/// `model` の上で、`goals` の (モニターでの番号, 名前) のどれか 1 つを破るパズル。
pub(crate) fn puzzle<M: Interactive + 'static>(
    model: M,
    monitor: impl Monitor<M::Event> + 'static,
    goals: &[(usize, &'static str)],
) -> Box<dyn Game> {
    Box::new(Puzzle { model, monitor, goals: goals.to_vec() })
}

/// [`puzzle`] が作るパズル。
struct Puzzle<M, W> {
    model: M,
    monitor: W,
    /// 破る性質の (モニターでの番号, 名前)
    goals: Vec<(usize, &'static str)>,
}

impl<M: Interactive, W: Monitor<M::Event>> Puzzle<M, W> {
    /// `keys` の手を、選べないものに当たるまで実行する。
    fn replay(&self, keys: &[String]) -> PuzzleState<'_, M, W> {
        let mut run = PuzzleState {
            puzzle: self,
            state: self.model.start(),
            memory: self.monitor.start(),
            log: Vec::new(),
            broken: None,
        };
        for key in keys {
            let found = run.choices().into_iter().find(|it| self.model.key(*it) == *key);
            let Some(action) = found else { break };
            run.play(action);
        }
        run
    }
}

impl<M: Interactive, W: Monitor<M::Event>> Game for Puzzle<M, W> {
    fn bounds(&self) -> String {
        self.model.bounds()
    }

    fn goals(&self) -> Vec<&'static str> {
        self.goals.iter().map(|(_, name)| *name).collect()
    }

    fn position(&self, keys: &[String]) -> Position {
        let run = self.replay(keys);
        let mut facts = self.model.facts(&run.state);
        if let Some(now) = self.model.now(&run.state) {
            facts.insert(0, Field::new("時刻", format!("{now} 秒")));
        }
        Position {
            moves: run.choices().into_iter().map(|action| run.show(action)).collect(),
            facts,
            listing: self.model.listing(&run.state),
            idle: self.model.idle(&run.state),
            broken: run.broken,
            played: run.log.into_iter().map(|turn| turn.shown).collect(),
        }
    }

    /// 本の図は、時刻が進むだけのような手を省く。
    /// ここでは、押した手が消えたように見えないように補う。
    fn timeline(&self, keys: &[String]) -> Result<Timeline, NotEnabled> {
        let log = self.replay(keys).log;
        let actions: Vec<_> = log.iter().map(|turn| turn.action).collect();
        let mut timeline = self.model.draw_so_far(&actions)?;
        // 1 手ずつ足して描き直し、図の手が増えなかったところに補う。
        let mut drawn_before = 0;
        for (number, turn) in (1..).zip(&log) {
            // 数がそろえば、省かれた手はもうない。
            if timeline.len() >= log.len() {
                break;
            }
            let drawn = self.model.draw_so_far(&actions[..number])?.len();
            if drawn == drawn_before {
                insert_silent(&mut timeline, number, &turn.shown, turn.now);
            }
            drawn_before = drawn;
        }
        // 章の図は実行が終わったものとして結末を述べるので、害が起きるまでは消しておく。
        if first_harm(&timeline).is_none() {
            timeline.outcome.clear();
        }
        Ok(timeline)
    }

    fn search(&self, keys: &[String]) -> (SearchResult, usize) {
        let run = self.replay(keys);
        // もう破れていれば、続ける手も、調べる状態もない。
        if run.broken.is_some() {
            return (SearchResult::Breakable(Vec::new()), 0);
        }
        let wanted: Violations = self.goals.iter().map(|(property, _)| *property).collect();
        let report = run.explore(wanted);
        // 破れた状態の手を試し終えると止まるので、見つかった手順は、どれも同じ長さである。
        let conclusion = match wanted.iter().find_map(|property| report.path(property)) {
            Some(path) => {
                SearchResult::Breakable(path.iter().map(|it| self.model.key(*it)).collect())
            }
            None if report.end == StopReason::Complete => {
                SearchResult::Unbreakable(report.stalled())
            }
            None => SearchResult::Unknown,
        };
        (conclusion, report.states)
    }

    fn state_count(&self) -> Option<usize> {
        // 目標を空にすると、性質が破れても探索は止まらない。
        let report = self.replay(&[]).explore(Violations::NONE);
        if report.end == StopReason::Complete { Some(report.states) } else { None }
    }
}

/// 途中まで実行した [`Puzzle`]。この局面を初期状態とするモデルとモニターでもある。
struct PuzzleState<'a, M: Interactive, W: Monitor<M::Event>> {
    puzzle: &'a Puzzle<M, W>,
    state: M::State,
    /// モニターが、ここまでの出来事から覚えていること
    memory: W::Memory,
    /// ここまでに打った手
    log: Vec<Turn<M::Action>>,
    /// 最後の手で破れた、目標の性質の名前
    broken: Option<&'static str>,
}

/// 打った 1 手。
struct Turn<A> {
    action: A,
    /// 読者に見せる言葉
    shown: Move,
    /// 打ったあとの時刻
    now: Option<u64>,
}

impl<M: Interactive, W: Monitor<M::Event>> PuzzleState<'_, M, W> {
    /// この局面から先を、`wanted` の性質のどれかが破れるまで探索する。
    fn explore(&self, wanted: Violations) -> Report<M::Action> {
        check(self, self, SEARCH_LIMIT, |broken| !broken.within(wanted).is_empty())
    }

    /// 読者が選べる手。目標の性質が破れたあとは、ない。
    fn choices(&self) -> Vec<M::Action> {
        if self.broken.is_some() {
            return Vec::new();
        }
        let mut enabled = self.puzzle.model.enabled(&self.state);
        enabled.retain(|it| self.puzzle.model.offers(&self.state, *it));
        enabled
    }

    /// この局面での `action` の、名前とボタンの言葉。
    fn show(&self, action: M::Action) -> Move {
        let Label { who, verb, detail } = self.puzzle.model.button(&self.state, action);
        Move { key: self.puzzle.model.key(action), who, verb, detail }
    }

    /// `action` を実行して記録し、目標の性質が破れたかを調べる。
    fn play(&mut self, action: M::Action) {
        let Puzzle { model, monitor, goals } = self.puzzle;
        // 言葉は、打つ前の局面で決まる。
        let shown = self.show(action);
        let mut events = Vec::new();
        // `choices` から選んだ手なので、必ず実行できる。
        model.step(&mut self.state, action, &mut events);

        // この手の出来事をモニターに見せる。目標でない性質は、破れても先へ進める。
        let mut broken = Violations::NONE;
        for event in &events {
            monitor.observe(&mut self.memory, event, &mut broken);
        }
        let breached = goals.iter().find(|(property, _)| broken.has(*property));
        self.broken = breached.map(|(_, name)| *name);
        self.log.push(Turn { action, shown, now: model.now(&self.state) });
    }
}

/// 元のモデルとの違いは、この局面から始まることと、読者に選ばせない手を打たないことである。
impl<M: Interactive, W: Monitor<M::Event>> Model for PuzzleState<'_, M, W> {
    type State = M::State;
    type Action = M::Action;
    type Event = M::Event;

    fn start(&self) -> M::State {
        self.state.clone()
    }

    fn actions(&self, state: &M::State, out: &mut Vec<M::Action>) {
        self.puzzle.model.actions(state, out);
    }

    fn step(&self, state: &mut M::State, action: M::Action, events: &mut Vec<M::Event>) -> bool {
        self.puzzle.model.offers(state, action) && self.puzzle.model.step(state, action, events)
    }

    fn progress(
        &self,
        before: &M::State,
        action: M::Action,
        after: &M::State,
        events: &[M::Event],
    ) -> Vec<Milestone> {
        self.puzzle.model.progress(before, action, after, events)
    }
}

impl<M: Interactive, W: Monitor<M::Event>> Monitor<M::Event> for PuzzleState<'_, M, W> {
    type Memory = W::Memory;

    fn start(&self) -> W::Memory {
        self.memory.clone()
    }

    fn observe(&self, memory: &mut W::Memory, event: &M::Event, broken: &mut Violations) {
        self.puzzle.monitor.observe(memory, event, broken);
    }
}

/// 図にある、最初の害の印。
pub(crate) fn first_harm(timeline: &Timeline) -> Option<&Effect> {
    timeline.steps.iter().flat_map(|step| &step.effects).find(|it| it.impact == Impact::Harm)
}

/// 図に出ない手 `shown` を、手 `number` として差し込む。あとの手を指す番号は、1 つずつずれる。
fn insert_silent(timeline: &mut Timeline, number: usize, shown: &Move, now: Option<u64>) {
    // 手を番号で指すのは、矢印の送った手と、効果の消す手である。
    for step in &mut timeline.steps {
        let sent = step.arrows.iter_mut().map(|arrow| &mut arrow.sent);
        let erased = step.effects.iter_mut().filter_map(|effect| effect.erases.as_mut());
        for later in sent.chain(erased).filter(|at| **at >= number) {
            *later += 1;
        }
    }

    // `steps[0]` は初期状態なので、手の番号がそのまま添字になる。
    // 時間のないモデルでは、直前の手と同じ時刻にする。
    let previous_time = timeline.steps.get(number - 1).map_or(0, |step| step.time);
    let time = now.unwrap_or(previous_time);
    // 時刻が進んだ手では時刻を、ほかの手ではボタンの言葉を述べる。
    let words = if time > previous_time {
        format!("{time} 秒になった。")
    } else {
        shown.words() + "。"
    };
    let silent = TimelineStep { action: shown.words(), ..TimelineStep::at(time, &words) };
    timeline.steps.insert(number.min(timeline.steps.len()), silent);
}
