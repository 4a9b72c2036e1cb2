//! 章の探索の一覧と、それを記録と比べるテスト。

use std::path::Path;

use model_check::{Monitor, Narrate};

use crate::bounded::SearchError;
use crate::search::{AnySearch, RerunPolicy, Search};
use crate::search_records::SearchRecords;
use crate::{PinError, is_updating, lines, pin};

/// 章のクレートの中の、記録の場所。
const FILE: &str = "explored/searches.json";

/// 1 つの章が記録する、大きい探索。数秒で終わるものは記録せず、図のテストで探索する。
///
/// 探索する章に要るものを、すべて次の例に示す。2 人が「空きを確かめる」と「取得する」を別々に行う
/// ロックで、二重取得を探す。
///
/// ```
/// use chart::{LaneKind, Lane, Pen, Timeline};
/// use pinning::{Figure, Provenance, Search, SearchRecords};
/// use model_check::{Violations, Milestone, Model, Monitor, Narrate, NotEnabled};
///
/// const NAMES: [&str; 2] = ["A", "B"];
/// const VERBS: [&str; 2] = ["確認", "取得"];
///
/// // 1. モデル。状態は 2 人が済ませた手順の数、手は動くクライアント、出来事は持ち主の数である。
/// struct CheckThenSet;
///
/// impl Model for CheckThenSet {
///     type State = [usize; 2];
///     type Action = usize;
///     type Event = usize;
///
///     fn start(&self) -> Self::State {
///         [0, 0]
///     }
///
///     fn actions(&self, done: &Self::State, out: &mut Vec<usize>) {
///         let is_free = !done.contains(&2);
///         out.extend((0..2).filter(|client| done[*client] == 1 || is_free));
///     }
///
///     fn step(&self, done: &mut Self::State, client: usize, holders: &mut Vec<usize>) -> bool {
///         done[client] += 1;
///         holders.push(done.iter().filter(|steps| **steps == 2).count());
///         true
///     }
///
///     // 誰も取得できないロックも、二重取得は起こさない。済むはずの処理を挙げて、それを除く。
///     fn progress(&self, _: &[usize; 2], _: usize, done: &[usize; 2], _: &[usize]) -> Vec<Milestone> {
///         vec![("A が取得できない", done[0] == 2), ("B が取得できない", done[1] == 2)]
///     }
/// }
///
/// // 2. 性質。ここでは番号 0 が「持ち主は 1 人まで」である。
/// struct OneHolder;
///
/// impl Monitor<usize> for OneHolder {
///     type Memory = ();
///
///     fn start(&self) {}
///
///     fn observe(&self, (): &mut (), holders: &usize, broken: &mut Violations) {
///         if *holders > 1 {
///             broken.add(0);
///         }
///     }
/// }
///
/// // 3. 手の名前と図。本に載せる図には、句点のない 1 行の結末(outcome)が要る。
/// impl Narrate for CheckThenSet {
///     fn key(&self, client: usize) -> String {
///         format!("next-{}", NAMES[client])
///     }
///
///     fn draw(&self, title: &str, actions: &[usize]) -> Result<Timeline, NotEnabled> {
///         let mut pen = Pen::new(title, NAMES.map(|name| Lane::new(name, LaneKind::Actor)).into());
///         pen.end(0);
///         for step in self.replay(actions)? {
///             let who = NAMES[step.action];
///             let verb = VERBS[step.before[step.action]];
///             pen.mark(who, verb, &format!("{who} が{verb}した。"));
///             pen.end(0);
///         }
///         Ok(Timeline { outcome: format!("{title}まで {} 手", actions.len()), ..pen.finish() })
///     }
/// }
///
/// // 4. 図のテスト(tests/figures.rs)が探索する。大きい探索の記録のしかたは、第 15 章にならう。
/// let search = Search::new("check-then-set clients=2", CheckThenSet, OneHolder);
/// let record = search.result(&SearchRecords::default())?;
/// // 反例がないときのセルは `NoCounterexample::cell` で、図は `Figure::unbroken` で作る。
/// assert_eq!(record.counterexamples[&0], ["next-A", "next-B", "next-A", "next-B"]);
///
/// let actions = record.counterexample(&CheckThenSet)?;
/// let timeline = CheckThenSet.draw("二重取得", &actions)?;
/// assert_eq!(timeline.steps[4].words, "B が取得した。");
///
/// // テストは、最後に pinning::pin_figure!(figure); で固定する。
/// let figure = Figure::timeline("double", Provenance::Search, timeline);
/// assert!(figure.text().is_some_and(|text| text.contains("二重取得まで 4 手")));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Default)]
pub struct Searches(Vec<Box<dyn AnySearch>>);

impl Searches {
    /// 記録には、加えた順に並ぶ。
    pub fn add<M, W>(&mut self, search: Search<M, W>)
    where
        M: Narrate + 'static,
        W: Monitor<M::Event> + 'static,
    {
        self.0.push(Box::new(search));
    }

    /// 前の記録 `known` をもとに、今の記録を作る。
    ///
    /// # Errors
    /// [`SearchError`] に挙げた場合。
    pub fn refresh(
        &self,
        known: &SearchRecords,
        rerun: RerunPolicy,
    ) -> Result<SearchRecords, SearchError> {
        let mut now = SearchRecords::default();
        for search in &self.0 {
            if now.get(search.name()).is_some() {
                return Err(SearchError::Duplicate(search.name().to_owned()));
            }
            // 新しく加えた探索には前の記録がないので、引けなくてもエラーにしない。
            now.0.push(search.refresh(known.get(search.name()), rerun)?);
        }
        Ok(now)
    }

    /// `crate_folder` の `explored/searches.json` が、今の結果と同じことを確かめる。
    ///
    /// `INSTA_UPDATE=always` なら、古くなった大きい探索もやり直して記録を書き換える。
    ///
    /// # Errors
    /// 記録が古いとき、探索できないとき、ファイルを読み書きできないとき。
    pub fn pin(&self, crate_folder: &str) -> Result<(), PinError> {
        self.pin_with(
            crate_folder,
            if is_updating() { RerunPolicy::Stale } else { RerunPolicy::SmallOnly },
        )
    }

    /// 大きい探索もすべてやり直す [`Searches::pin`]。それのある章が `weekly_` のテストで呼ぶ。
    ///
    /// # Errors
    /// [`Searches::pin`] と同じ。
    pub fn pin_afresh(&self, crate_folder: &str) -> Result<(), PinError> {
        self.pin_with(crate_folder, RerunPolicy::All)
    }

    fn pin_with(&self, crate_folder: &str, rerun: RerunPolicy) -> Result<(), PinError> {
        let path = Path::new(crate_folder).join(FILE);
        let io_error = |error| PinError::Io(path.display().to_string(), error);
        let saved = std::fs::read_to_string(&path).map_err(io_error)?;
        // マージの衝突などで読めなくなった記録も、作り直せるようにする。
        let known: SearchRecords = serde_json::from_str(&saved).unwrap_or_default();

        let now = self.refresh(&known, rerun)?;

        // ファイルごと比べる前に、どの探索が変わったかを名前で知らせる。
        let changed = now.0.iter().find(|record| !known.0.contains(record));
        if let Some(changed) = changed
            && !is_updating()
        {
            return Err(SearchError::Changed(changed.name.clone()).into());
        }

        // 探索の削除や並べ替えは、ファイルごと比べて見つける。
        let json = lines(&now.0).map_err(|error| io_error(error.into()))?;
        pin(crate_folder, FILE, &json)
    }
}
