//! `.ci/cards --record recipes` で取った成績表を、表のセルにする。

use chart::{Cell, Status};
use golden::{ChapterError, RunCell};
use report_card::{Card, Outcome, Verdict};

pub(crate) fn read(json: &str) -> Result<Card, ChapterError> {
    let (path, remedy) = ("crates/chapters/recipes/recorded", ".ci/cards --record で取り直す。");
    Card::from_json(json).map_err(|_| ChapterError::Record { path, remedy })
}

/// いちばん重い判定のセル。筋書きが複数ならその数を、何か見つかっていればその時系列を添える。
pub(crate) fn worst(results: &[Outcome]) -> Result<RunCell, ChapterError> {
    // 止まっている持ち主に知らせが遅れるのは、どのリースでも同じなので、本文で述べて表からは外す。
    let skipped = [Verdict::NotApplicable, Verdict::Late];
    let judged: Vec<_> = results.iter().filter(|it| !skipped.contains(&it.verdict)).collect();
    let worst = judged.iter().max_by_key(|it| it.verdict);
    let worst = worst.ok_or_else(|| ChapterError::NotFound("判定した筋書き".to_owned()))?;
    // 原因がサーバーの側にあっても、レシピを使う人から見れば保証は破れている。
    let (word, status) = match worst.verdict {
        Verdict::Setting => ("書き込みを失う", Some(Status::Harmful)),
        verdict => (verdict.word(), verdict.status()),
    };
    let words = match judged.len() {
        1 => word.to_owned(),
        count => format!("{word}({count})"),
    };
    let text = Cell { status, ..Cell::new(&words) }.to_string();
    Ok(match worst.timeline() {
        Some(run) => RunCell::Run(text, run),
        None => RunCell::Text(text),
    })
}
