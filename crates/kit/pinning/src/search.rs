//! 1 つの探索の指定と、その記録を今も信じてよいかの判定。

use std::collections::BTreeSet;

use model_check::{Monitor, Narrate, Report, StopReason, Transition, Violations, check};

use crate::bounded::{LARGEST_SEARCH, SMALL_SEARCH, SearchError, concluded, limit};
use crate::search_records::{Assumptions, SearchRecord, SearchRecords, Summary};

/// 大きい探索をいつやり直すか。小さい探索は、どの場合にもやり直す。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum RerunPolicy {
    /// やり直さず、記録が古ければエラーにする。規則を壊して試す読者を、何分も待たせないためである
    SmallOnly,
    /// 記録が古いときだけやり直す(`INSTA_UPDATE=always`)
    Stale,
    /// すべてやり直す([`Searches::pin_afresh`](crate::Searches::pin_afresh))
    All,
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
    /// 記録した手の列が、今のモデルでは同じ結果にならないときも、いま探索する。
    ///
    /// # Errors
    /// テストの上限までに結論が出ないとき、反例を図にできないとき。
    pub fn result(&self, records: &SearchRecords) -> Result<SearchRecord, SearchError> {
        if let Some(record) = records.get(&self.name) {
            if self.replays(record) {
                return Ok(record.clone());
            }
            println!("「{}」の記録は、いまのコードでは再現しないので使わない。", self.name);
        }
        let report = self.explore(&self.model, limit());
        self.record(&concluded(&self.name, &self.model, report)?)
    }

    /// [`SMALL_SEARCH`] を超えてもよい探索にする。超えたときは、ふだんのテストではやり直さず、
    /// 次の 3 つがそろえば記録を信じる。
    ///
    /// 1. 同じ名前の記録がある。このため、大きい探索の名前には設定を漏れなく書く。
    /// 2. 今のモデルでも、記録した反例は性質を破り、処理が済むと記録した順序では処理が済む。
    /// 3. 記録が「守る」を含むなら、範囲だけを狭めた `smaller` の探索の結果が、
    ///    すべて記録と同じである。
    #[must_use]
    pub fn large(self, smaller: impl IntoIterator<Item = M>) -> Search<M, W> {
        Search { smaller: Some(smaller.into_iter().collect()), ..self }
    }

    /// `model` を、性質が破れるか `limit` 状態に達するまで探索する。
    fn explore(&self, model: &M, limit: usize) -> Report<M::Action> {
        check(model, &self.monitor, limit, |broken| !broken.is_empty())
    }

    /// 結果が `record` だった大きい探索の、今の前提。
    ///
    /// 前提は、狭めたモデルの結果である。記録したときと同じかを、あとで比べる。
    fn basis(&self, record: &SearchRecord) -> Result<Assumptions, SearchError> {
        let too_large = || SearchError::TooLarge(self.name.clone());
        let models = self.smaller.as_ref().ok_or_else(too_large)?;

        // 打ち切った探索は、反例を実行し直せば確かめられるので、狭めたモデルは要らない。
        if record.is_broken() {
            return Ok(Assumptions { smaller: Vec::new() });
        }

        // 「守る」という結果は実行し直しても確かめられないので、狭めたモデルの結果を控える。
        if models.is_empty() {
            return Err(too_large());
        }
        let mut smaller = Vec::new();
        for model in models {
            let report = self.explore(model, SMALL_SEARCH);
            if report.end == StopReason::StateLimit {
                return Err(too_large());
            }
            let paths = report.counterexamples.iter();
            let shortest = paths.map(|(property, path)| (*property, path.len())).collect();
            smaller.push(Summary { states: report.states, transitions: report.steps, shortest });
        }
        Ok(Assumptions { smaller })
    }

    /// `keys` の手を、今のモデルで実行する。選べない手があれば空になる。
    fn replay(&self, keys: &[String]) -> Vec<Transition<M>> {
        self.model.decode(keys).and_then(|actions| self.model.replay(&actions)).unwrap_or_default()
    }

    /// `keys` の手を今のモデルで実行すると、最後の手で初めて `property` が破れるか。
    fn breaks(&self, property: usize, keys: &[String]) -> bool {
        // 出来事を 1 手ずつモニターに渡し、初めて破れた手が最後の手かを調べる。
        let mut memory = self.monitor.start();
        let mut broken = Violations::NONE;
        for (count, step) in (1..).zip(self.replay(keys)) {
            for event in &step.events {
                self.monitor.observe(&mut memory, event, &mut broken);
            }
            if broken.has(property) {
                return count == keys.len();
            }
        }
        false
    }

    /// `witnesses` を今のモデルで実行すると、どの処理も、対応する手の列の最後の手で済むか。
    fn progresses(&self, witnesses: &[Vec<String>]) -> bool {
        let finishes = |(at, keys): (usize, &Vec<String>)| {
            let Some(last) = self.replay(keys).pop() else { return false };
            let milestones =
                self.model.progress(&last.before, last.action, &last.after, &last.events);
            milestones.len() == witnesses.len() && milestones[at].1
        };
        !witnesses.is_empty() && witnesses.iter().enumerate().all(finishes)
    }

    /// `known` にある手の列が、今のモデルでも記録のとおりの結果になるか。
    fn replays(&self, known: &SearchRecord) -> bool {
        if known.is_broken() {
            return known.counterexamples.iter().all(|(it, keys)| self.breaks(*it, keys));
        }
        known.stalled.is_some() || self.progresses(&known.witnesses)
    }

    /// 大きい探索の記録 `known` を、探索し直さずに信じてよいか。
    fn is_current(&self, known: &SearchRecord) -> bool {
        if !self.replays(known) {
            return false;
        }
        // 探索が小さくなって `large` を外したときも、前提は求まらない。
        // 今も大きいかどうかは `run` が調べる。
        let Ok(basis) = self.basis(known) else { return false };
        known.basis == Some(basis)
    }

    /// 記録が古くなった探索に、すぐ見つかる反例があれば見せる。
    fn show_accident(&self) {
        // 上限を広げるのは 1 回だけにする。状態の尽きない規則では、どの探索も上限まで進む。
        let smaller = self.smaller.iter().flatten().map(|model| (model, SMALL_SEARCH));
        let found = smaller.chain([(&self.model, SMALL_SEARCH * 10)]).find_map(|(model, limit)| {
            let report = self.explore(model, limit);
            let (_, path) = report.counterexamples.iter().next()?;
            model.draw("", path).ok()
        });
        if let Some(timeline) = found {
            println!("いまのコードでは、この探索で次の事故が見つかる。\n{}", timeline.text());
        }
    }

    /// 探索して、新しい記録を作る。
    fn run(&self, rerun: RerunPolicy) -> Result<SearchRecord, SearchError> {
        let limit = if rerun == RerunPolicy::SmallOnly { limit() } else { LARGEST_SEARCH };
        let report = concluded(&self.name, &self.model, self.explore(&self.model, limit))?;
        let mut record = self.record(&report)?;
        // 大きい探索には、次に記録を信じてよいかを判定するための前提を添える。
        if record.states > SMALL_SEARCH {
            record.basis = Some(self.basis(&record)?);
        }
        Ok(record)
    }

    /// 反例は、図にできることを確かめてから、手の名前の列にして残す。
    fn record(&self, report: &Report<M::Action>) -> Result<SearchRecord, SearchError> {
        let keys = |path: &Vec<M::Action>| path.iter().map(|it| self.model.key(*it)).collect();
        let mut record = SearchRecord {
            name: self.name.clone(),
            states: report.states,
            ..SearchRecord::default()
        };
        for (property, path) in &report.counterexamples {
            self.check_narration(path)?;
            record.counterexamples.insert(*property, keys(path));
        }
        // 反例で止めた探索からは、処理が済むかどうかは分からない。
        if !record.is_broken() {
            record.witnesses = report.witnesses.iter().flat_map(|(_, it)| it).map(keys).collect();
            record.stalled = report.stalled().map(str::to_owned);
        }
        Ok(record)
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
        rerun: RerunPolicy,
    ) -> Result<SearchRecord, SearchError>;
}

impl<M: Narrate, W: Monitor<M::Event>> AnySearch for Search<M, W> {
    fn name(&self) -> &str {
        &self.name
    }

    fn refresh(
        &self,
        known: Option<&SearchRecord>,
        rerun: RerunPolicy,
    ) -> Result<SearchRecord, SearchError> {
        // 大きい探索の記録は、古くなければ、探索し直さずに使う。
        if rerun != RerunPolicy::All
            && let Some(known) = known
            && known.states > SMALL_SEARCH
        {
            if self.is_current(known) {
                return Ok(known.clone());
            }
            if rerun == RerunPolicy::SmallOnly {
                self.show_accident();
                return Err(SearchError::Changed(self.name.clone()));
            }
        }
        // 小さい探索、記録のない探索、`rerun` がやり直しを求める探索は、ここで実行する。
        self.run(rerun)
    }
}
