//! どの検査も使う、不合格の伝え方と、入力の並べ方。

use std::fmt::{self, Debug};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// 演習の合否。
pub type Verdict = Result<(), Failure>;

/// 不合格の理由。本番で起きることを述べる文に、そのときの入力や時系列が続く。
pub struct Failure(String);

impl Debug for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// 試している場合の、入力と、そこまでに起きたこと。正解は書き込まない。
#[derive(Clone, Debug, Default)]
pub(crate) struct Case(pub(crate) Vec<String>);

/// 変数の名前と値を、入力として並べた [`Case`]。
macro_rules! case {
    ($($input:ident),+) => {
        $crate::judge::Case(vec![$(format!("{} = {:?}", stringify!($input), $input)),+])
    };
}
pub(crate) use case;

impl Case {
    /// 起きたことを 1 行足す。
    pub(crate) fn note(&mut self, line: impl Into<String>) {
        self.0.push(line.into());
    }

    /// 答えを呼ぶ。パニックしたら、入力を添えて不合格にする。
    pub(crate) fn run<T>(&self, answer: impl FnOnce() -> T) -> Result<T, Failure> {
        catch_unwind(AssertUnwindSafe(answer))
            .map_err(|_| self.failure("次の場合に、答えがパニックした。"))
    }

    /// 答えを呼び、戻り値を 1 行足す。
    pub(crate) fn ask<T: Debug>(&mut self, answer: impl FnOnce() -> T) -> Result<T, Failure> {
        let given = self.run(answer)?;
        self.note(format!("あなたの答え: {given:?}"));
        Ok(given)
    }

    /// 不合格にする。`harm` は、その答えを本番で使うと起きることである。
    pub(crate) fn fail(&self, harm: &str) -> Verdict {
        Err(self.failure(harm))
    }

    /// `harm` のあとに空行を置き、ここまでの行を字下げして並べる。
    fn failure(&self, harm: &str) -> Failure {
        let lines: String = self.0.iter().map(|line| format!("\n  {line}")).collect();
        Failure(format!("{harm}\n{lines}"))
    }
}

/// `items` を重複を許して `longest` 個まで並べた、すべての列。
/// 読みやすい反例が先に見つかるように、短い順に返す。
pub(crate) fn sequences<T: Copy>(items: &[T], longest: usize) -> Vec<Vec<T>> {
    let mut all = vec![Vec::new()];
    // いちばん長い列のそれぞれに、1 つずつ足していく。
    let mut start = 0;
    for _ in 0..longest {
        let end = all.len();
        for shorter in start..end {
            for &item in items {
                all.push([&all[shorter][..], &[item]].concat());
            }
        }
        start = end;
    }
    all
}

/// `items` から重複を許して `N` 個を選んだ、すべての組。
pub(crate) fn tuples<T: Copy, const N: usize>(items: &[T]) -> Vec<[T; N]> {
    // `N` 個に満たない列は、配列への変換に失敗するので除かれる。
    sequences(items, N).into_iter().filter_map(|it| it.try_into().ok()).collect()
}
