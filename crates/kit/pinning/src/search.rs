//! 1 つの探索の指定と、その記録を今も信じてよいかの判定。

use std::collections::{BTreeMap, BTreeSet};

use model_check::{Broken, End, Monitor, Narrate, Report, UNLIMITED, check};

use crate::announce;
use crate::search_records::{Basis, SearchRecord, SearchRecords, Summary};

/// `cargo test` のたびにやり直す探索の、状態の数の上限。これを超える探索を「大きい」と呼ぶ。
pub const SMALL_SEARCH: usize = 40_000;
/// 読者が設定を変えた探索を、あきらめる状態の数。メモリを使い切らせない。
const LARGEST_SEARCH: usize = 10_000_000;

/// 大きい探索をいつやり直すか。小さい探索は、どの場合にもやり直す。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rerun {
    /// やり直さず、記録が古ければエラーにする。規則を壊して試す読者を、何分も待たせないためである
    SmallOnly,
    /// 記録が古いときだけやり直す(`INSTA_UPDATE=always`)
    Stale,
    /// すべてやり直す([`Searches::pin_afresh`](crate::Searches::pin_afresh))
    All,
}

/// 探索の記録を作れなかった理由と、その探索の名前。
#[derive(Debug, PartialEq, thiserror::Error)]
pub enum SearchError {
    /// やり直した結果か、大きい探索の前提が、記録と違う
    #[error(
        "探索「{0}」が記録と合わない。意図した変化なら、INSTA_UPDATE=always をつけて探索し直す。"
    )]
    Changed(String),
    /// 大きい探索に [`Search::large`] がないか、狭めたモデルがないか、それも大きい
    #[error(
        "探索「{0}」は {SMALL_SEARCH} 状態を超える。\
         範囲を狭めるか、それに収まるモデルを Search::large に渡す。"
    )]
    TooLarge(String),
    /// 調べきれない
    #[error("探索「{0}」は、{LARGEST_SEARCH} 状態でも終わらない。範囲を狭める。")]
    Endless(String),
    /// 名前の同じ手がある
    #[error("探索「{0}」に、key の同じ手がある。同じ状態で選べる手には、違う key をつける。")]
    Ambiguous(String),
    /// 反例が、描けるデータにならない
    #[error("探索「{0}」の反例を図にできないので、draw を直す: {1}")]
    Undrawable(String, String),
    /// 同じ名前の探索が 2 つある
    #[error("探索「{0}」が 2 つある。片方の名前を変える。")]
    Duplicate(String),
}

/// 記録する幅優先探索の指定。使い方は [`Searches`](crate::Searches) にある。
pub struct Search<M, W> {
    /// 記録を引くときの名前
    name: String,
    model: M,
    monitor: W,
    /// [`Search::large`] に渡された、範囲を狭めたモデル。`large` を指定していなければ `None`
    smaller: Option<Vec<M>>,
}

impl<M: Narrate, W: Monitor<M::Event>> Search<M, W> {
    /// `monitor` の性質がどれか 1 つ破れるまで、`model` を調べる。
    ///
    /// `name` は記録を引くときの名前で、
    /// 規則と範囲と性質を `nodes=3 ttl=3 property=one-valid` のように書く。
    /// モデルの値から組み立てれば、設定を変えたときに、前の記録が誤って引かれることがない。
    /// 表の見出しは、言い回しを直すたびに探索し直すことになるので使わない。
    pub fn new(name: impl Into<String>, model: M, monitor: W) -> Search<M, W> {
        Search { name: name.into(), model, monitor, smaller: None }
    }

    /// `records` に同じ名前の記録があればそれを、なければ、いま探索した結果を返す。
    ///
    /// # Errors
    /// 範囲が広すぎるとき、反例を図にできないとき。
    pub fn result(&self, records: &SearchRecords) -> Result<SearchRecord, SearchError> {
        if let Some(record) = records.get(&self.name) {
            return Ok(record.clone());
        }
        let report = self.explore(&self.model, SMALL_SEARCH).or_else(|| {
            announce(&format!("「{}」を探索している。数分かかることもある。", self.name));
            self.explore(&self.model, LARGEST_SEARCH)
        });
        self.record(&report.ok_or_else(|| SearchError::Endless(self.name.clone()))?)
    }

    /// [`SMALL_SEARCH`] を超えてもよい探索にする。超えたときは、ふだんのテストではやり直さず、
    /// 次の 3 つがそろえば記録を信じる。
    ///
    /// 1. 同じ名前の記録がある。このため、大きい探索の名前には設定を漏れなく書く。
    /// 2. 記録した反例が、今のモデルでも最後の手で性質を破る。
    /// 3. 記録が「守る」を含むなら、範囲だけを狭めた `smaller` の探索の結果が、
    ///    すべて記録と同じである。
    #[must_use]
    pub fn large(self, smaller: impl IntoIterator<Item = M>) -> Search<M, W> {
        Search { smaller: Some(smaller.into_iter().collect()), ..self }
    }

    /// `model` を探索する。`limit` 状態までで結論が出なければ `None`。
    fn explore(&self, model: &M, limit: usize) -> Option<Report<M::Action>> {
        let report = check(model, &self.monitor, limit, |broken| !broken.is_empty());
        if report.end == End::States { None } else { Some(report) }
    }

    /// 結果が `record` だった大きい探索の、今の前提。
    ///
    /// 前提は、狭めたモデルの結果である。記録したときと同じかを、あとで比べる。
    fn basis(&self, record: &SearchRecord) -> Result<Basis, SearchError> {
        let too_large = || SearchError::TooLarge(self.name.clone());
        let models = self.smaller.as_ref().ok_or_else(too_large)?;

        // 打ち切った探索は、反例を実行し直せば確かめられるので、狭めたモデルは要らない。
        if !record.holds() {
            return Ok(Basis { smaller: Vec::new() });
        }

        // 「守る」という結果は実行し直しても確かめられないので、狭めたモデルの結果を控える。
        if models.is_empty() {
            return Err(too_large());
        }
        let mut smaller = Vec::new();
        for model in models {
            let report = self.explore(model, SMALL_SEARCH).ok_or_else(too_large)?;
            let paths = report.counterexamples.iter();
            let shortest = paths.map(|(property, path)| (*property, path.len())).collect();
            smaller.push(Summary { states: report.states, transitions: report.steps, shortest });
        }
        Ok(Basis { smaller })
    }

    /// `keys` の手を今のモデルで実行すると、最後の手で初めて `property` が破れるか。
    fn breaks(&self, property: usize, keys: &[String]) -> bool {
        // 今のモデルでは選べない手があれば、もう反例ではない。
        let replayed = self.model.decode(keys).and_then(|actions| self.model.replay(&actions));
        let Ok(steps) = replayed else { return false };

        // 出来事を 1 手ずつモニターに渡し、初めて破れた手が最後の手かを調べる。
        let mut memory = self.monitor.start();
        let mut broken = Broken::NONE;
        for (count, step) in (1..).zip(&steps) {
            for event in &step.events {
                self.monitor.observe(&mut memory, event, &mut broken);
            }
            if broken.has(property) {
                return count == keys.len();
            }
        }
        false
    }

    /// 大きい探索の記録 `known` を、探索し直さずに信じてよいか。
    fn is_current(&self, known: &SearchRecord) -> bool {
        for (property, keys) in &known.counterexamples {
            if !self.breaks(*property, keys) {
                return false;
            }
        }
        // 探索が小さくなって `large` を外したときも、前提は求まらない。
        // 今も大きいかどうかは `run` が調べる。
        let Ok(basis) = self.basis(known) else { return false };
        known.basis == Some(basis)
    }

    /// 記録が古くなった探索に、すぐ見つかる反例があれば見せる。
    fn show_accident(&self) {
        let mut models = self.smaller.iter().flatten().chain([&self.model]);
        let found = models.find_map(|model| {
            let report = self.explore(model, SMALL_SEARCH * 10)?;
            let (_, path) = report.counterexamples.iter().next()?;
            model.draw("", path).ok()
        });
        if let Some(timeline) = found {
            println!("いまのコードでは、この探索で次の事故が見つかる。\n{}", timeline.text());
        }
    }

    /// 探索して、新しい記録を作る。
    fn run(&self, rerun: Rerun) -> Result<SearchRecord, SearchError> {
        let name = self.name.clone();
        let may_be_large = self.smaller.is_some() && rerun != Rerun::SmallOnly;
        let limit = if may_be_large { UNLIMITED } else { SMALL_SEARCH };
        // `large` のある探索が上限に達するのは `SmallOnly` のときだけで、記録の作り直しが要る。
        let Some(report) = self.explore(&self.model, limit) else {
            return Err(match self.smaller {
                None => SearchError::TooLarge(name),
                Some(_) => SearchError::Changed(name),
            });
        };

        let mut record = self.record(&report)?;
        // 大きい探索には、次に記録を信じてよいかを判定するための前提を添える。
        if record.states > SMALL_SEARCH {
            record.basis = Some(self.basis(&record)?);
        }
        Ok(record)
    }

    /// 反例は、図にできることを確かめてから、手の名前の列にして残す。
    fn record(&self, report: &Report<M::Action>) -> Result<SearchRecord, SearchError> {
        let mut counterexamples = BTreeMap::new();
        for (property, path) in &report.counterexamples {
            self.check_narration(path)?;
            let keys = path.iter().map(|action| self.model.key(*action));
            counterexamples.insert(*property, keys.collect());
        }

        Ok(SearchRecord {
            name: self.name.clone(),
            states: report.states,
            counterexamples,
            basis: None,
        })
    }

    /// 反例 `path` を図にでき、途中のどの状態でも、手を名前で見分けられるかを確かめる。
    /// ページに載せない反例も対象にする。
    fn check_narration(&self, path: &[M::Action]) -> Result<(), SearchError> {
        let Search { name, model, .. } = self;
        let undrawable = |why: String| SearchError::Undrawable(name.clone(), why);
        let timeline = model.draw(name, path).map_err(|why| undrawable(why.to_string()))?;
        timeline.check().map_err(|why| undrawable(why.to_string()))?;

        // 記録は名前で手を見分けるので、名前が重なってはならない。
        for step in model.replay(path).map_err(|why| undrawable(why.to_string()))? {
            let mut keys = BTreeSet::new();
            for action in model.enabled(&step.before) {
                if !keys.insert(model.key(action)) {
                    return Err(SearchError::Ambiguous(name.clone()));
                }
            }
        }
        Ok(())
    }
}

/// モデルの型が違う探索を、1 つの一覧に入れるためのトレイト。
pub(crate) trait AnySearch {
    /// 記録を引くときの名前。
    fn name(&self) -> &str;

    /// 今の記録。`known` は、同じ名前の前の記録である。
    fn refresh(
        &self,
        known: Option<&SearchRecord>,
        rerun: Rerun,
    ) -> Result<SearchRecord, SearchError>;
}

impl<M: Narrate, W: Monitor<M::Event>> AnySearch for Search<M, W> {
    fn name(&self) -> &str {
        &self.name
    }

    fn refresh(
        &self,
        known: Option<&SearchRecord>,
        rerun: Rerun,
    ) -> Result<SearchRecord, SearchError> {
        // 大きい探索の記録は、古くなければ、探索し直さずに使う。
        if rerun != Rerun::All
            && let Some(known) = known
            && known.states > SMALL_SEARCH
        {
            if self.is_current(known) {
                return Ok(known.clone());
            }
            if rerun == Rerun::SmallOnly {
                self.show_accident();
                return Err(SearchError::Changed(self.name.clone()));
            }
        }
        // 小さい探索、記録のない探索、`rerun` がやり直しを求める探索は、ここで実行する。
        self.run(rerun)
    }
}
