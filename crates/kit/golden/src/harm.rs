//! 図の害の印を、章のテストの答えと、表のセルが述べる結果とで確かめる。

use std::collections::BTreeMap;

use chart::{Cell, Impact, Status, Timeline};

use crate::chapter::{Chapter, ChapterError, TimelineSource};

impl Chapter {
    /// 章のテストから呼び、[`Chapter::timelines`] の害の印を確かめる。
    ///
    /// `oracle` は図の名前と中身から、害の起きた手を、印を見ずに答える。
    /// 表のセルが結果を述べている図では、`None` を返して、セルとの一致だけを確かめてもよい。
    ///
    /// # Errors
    /// 図や表を作れないとき。
    ///
    /// # Panics
    /// 結末の文がないとき。印が `oracle` の答えか、その図へリンクするセルの結果と食い違うとき。
    pub fn assert_harm_is_marked(
        &self,
        oracle: impl Fn(&str, &Timeline) -> Option<Vec<usize>>,
    ) -> Result<(), ChapterError> {
        let claims = self.claims()?;
        for TimelineSource { name, make, .. } in &self.timelines {
            let run = make()?;
            let marked = harmful_steps(&run);
            let has_mark = !marked.is_empty();
            let claim = claims.get(&format!("{}::{name}", self.name)).copied();
            let expected = oracle(name, &run);
            let text = run.text();

            assert!(!run.outcome.is_empty(), "{name} に結末の文がない");
            assert!(claim.is_some() || expected.is_some(), "{name} の害を確かめるものがない");
            assert!(
                claim.is_none_or(|is_harmful| is_harmful == has_mark),
                "{name} の印が、表のセルの結果と食い違う\n{text}"
            );
            assert!(
                expected.as_ref().is_none_or(|steps| *steps == marked),
                "{name} の害は手 {expected:?} で起きるが、印は手 {marked:?} にある\n{text}"
            );
        }
        Ok(())
    }

    /// セルからリンクされた実行(`章::名前`)ごとの、害を述べるセルがあるか。
    fn claims(&self) -> Result<BTreeMap<String, bool>, ChapterError> {
        let mut claims = BTreeMap::new();
        for source in &self.tables {
            let table = (source.make)()?;
            for cell in table.rows.iter().flatten().map(|text| Cell::read(text)) {
                let Some(run) = cell.run else { continue };
                // 同じ実行を複数のセルが指すときは、1 つでも害を述べていれば、害があるとする。
                *claims.entry(run.to_owned()).or_default() |= cell.status == Some(Status::Harmful);
            }
        }
        Ok(claims)
    }
}

/// 害の印がある手の番号。
fn harmful_steps(run: &Timeline) -> Vec<usize> {
    let is_marked = |at: &usize| run.steps[*at].effects.iter().any(|it| it.impact == Impact::Harm);
    (0..run.steps.len()).filter(is_marked).collect()
}
