//! テストの中の探索。状態の数に上限があり、反例がなくても、処理が進まなければ安全とは言わない。

use chart::{Impact, Status, Table, grouped};
use model_check::{Monitor, Narrate, Report, StopReason, Violations, check};
use snapshot_format::Provenance;

use crate::figure::Figure;

/// `cargo test` のたびにやり直す探索の、状態の数の上限。これを超える探索を「大きい」と呼ぶ。
pub const SMALL_SEARCH: usize = 40_000;
/// 大きい探索も、あきらめる状態の数。メモリを使い切らせない。
pub(crate) const LARGEST_SEARCH: usize = 10_000_000;
/// 上限を [`LARGEST_SEARCH`] に広げる環境変数。
const LONG_SEARCH: &str = "LONG_SEARCH";

/// 探索の記録を作れなかった理由と、その探索の名前。
#[derive(Debug, PartialEq, thiserror::Error)]
pub enum SearchError {
    /// やり直した結果か、大きい探索の前提が、記録と違う
    #[error(
        "探索「{0}」が記録と合わない。意図した変化なら、INSTA_UPDATE=always をつけて探索し直す。"
    )]
    Changed(String),
    /// 大きい探索に `Search::large` がないか、狭めたモデルがないか、それも大きい
    #[error(
        "探索「{0}」は {SMALL_SEARCH} 状態を超える。\
         範囲を狭めるか、それに収まるモデルを Search::large に渡す。"
    )]
    TooLarge(String),
    /// 上限までに結論が出なかった。名前の代わりに、そこまでの結果と続け方を述べる文を持つ
    #[error("{0}")]
    CutShort(String),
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

/// このテストで調べてよい状態の数。
pub(crate) fn limit() -> usize {
    if std::env::var(LONG_SEARCH).is_ok_and(|it| it == "1") { LARGEST_SEARCH } else { SMALL_SEARCH }
}

/// [`check`] で、テストの上限まで探索する。`name` は、エラーの文で探索を指す言葉である。
///
/// # Errors
/// 上限に達したとき。そこまでに分かったことと、続きを調べるコマンドを述べる。
pub fn explore<M: Narrate>(
    name: &str,
    model: &M,
    monitor: &impl Monitor<M::Event>,
    is_enough: impl Fn(Violations) -> bool,
) -> Result<Report<M::Action>, SearchError> {
    concluded(name, model, check(model, monitor, limit(), is_enough))
}

/// 結論の出た `report`。上限に達していれば、エラーにする。
pub(crate) fn concluded<M: Narrate>(
    name: &str,
    model: &M,
    report: Report<M::Action>,
) -> Result<Report<M::Action>, SearchError> {
    if report.end != StopReason::StateLimit {
        return Ok(report);
    }
    let mut found = format!("調べ終えたのは、{} 手までの順序である。", report.depth);
    if let Some(stalled) = report.stalled() {
        found += &format!("その範囲では、「{stalled}」ままである。");
    }
    let mut runs = report.counterexamples.values().flat_map(|path| model.draw("", path));
    if let Some(run) = runs.rfind(|run| run.impact() == Some(Impact::Harm)) {
        found += &format!("そこまでに、次の事故が見つかった。\n{}", run.text());
    }

    let package = std::env::var("CARGO_PKG_NAME").unwrap_or_default();
    // テストを動かすスレッドには、テストの名前がついている。
    let thread = std::thread::current();
    let test = thread.name().unwrap_or_default();
    let remedy = if report.states == LARGEST_SEARCH {
        "状態が尽きないなら規則を見直し、多すぎるなら範囲を狭める。".to_owned()
    } else {
        format!(
            "続きは、次のコマンドで調べる。数分と数 GB かかることがある。\n  \
             {LONG_SEARCH}=1 cargo test -p {package} {test}"
        )
    };
    Err(SearchError::CutShort(format!(
        "探索「{name}」は {} 状態で打ち切ったので、安全の証明にはならない。{found}\n{remedy}",
        grouped(report.states)
    )))
}

/// 探した事故が見つからなかった探索。結果を述べるセルと図は、これから作る。
pub trait NoCounterexample {
    /// 調べた状態の数。
    fn states(&self) -> usize;

    /// 事故がなくても、安全とは言えないわけ。「B が書けない」のような言葉である。
    fn doubt(&self) -> Option<&str>;

    /// 処理も進むなら ✓ と `words` を、進まなければ ✗ と、何が止まったかを書いたセル。
    fn cell(&self, words: &str) -> String {
        let doubt = self.doubt();
        Status::of(doubt.is_some()).cell(doubt.unwrap_or(words)).to_string()
    }
}

impl<A> NoCounterexample for Report<A> {
    fn states(&self) -> usize {
        self.states
    }

    fn doubt(&self) -> Option<&str> {
        if self.end == StopReason::Complete {
            self.stalled()
        } else {
            Some("調べ終えていない")
        }
    }
}

impl Figure {
    /// 反例を描くはずだった図。設定や規則を変えて反例がなくなったことを、差分に見せる。
    pub fn unbroken(name: &str, search: &impl NoCounterexample) -> Figure {
        let states = grouped(search.states());
        let outcome = match search.doubt() {
            Some(doubt) => format!("結末: ✗ {states} 状態に反例はないが、{doubt}"),
            None => format!("結末: {states} 状態をすべて調べたが、この事故は起きない"),
        };
        Figure::table(name, Provenance::Search, Table::of([outcome.as_str()], []))
    }
}
