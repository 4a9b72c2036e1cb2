//! 読者の進み具合のうち、演習とステップの両方に関わるもの。
//!
//! 読者のプロジェクトはリポジトリの外にある。
//! `track new` がその場所を記録し、`exercise` の一覧がそれを読む。

use std::path::Path;

use anyhow::Result;

use crate::system::files::read_if_present;

/// 答えのディレクトリ。Git の管理の外にある。
pub(crate) const ANSWERS: &str = "crates/exercises/answers";

/// 読者のプロジェクト。
///
/// 判定は、順に通したところまでを `.cargo/passed` に、
/// どの順に解いてもよいものを `.cargo/passed-名前` に記録する。
pub(crate) struct Project {
    /// プロジェクトのディレクトリ
    pub(crate) place: String,
    /// 順に通した、最後のステップ
    pub(crate) furthest: usize,
}

impl Project {
    /// これまでに作り、いまもあるプロジェクト。
    pub(crate) fn all(root: &Path) -> Result<Vec<Project>> {
        let mut projects = Vec::new();
        for place in scaffold::projects(root) {
            let record = read_if_present(&Path::new(&place).join(".cargo/passed"))?;
            let furthest = record.and_then(|it| it.parse().ok()).unwrap_or(0);
            projects.push(Project { place, furthest });
        }
        Ok(projects)
    }

    /// `3` や `exam1` という名前のステップか修了課題に、通ったことがあるか。
    pub(crate) fn has_passed(&self, name: &str) -> bool {
        name.parse().is_ok_and(|step: usize| step <= self.furthest)
            || Path::new(&self.place).join(format!(".cargo/passed-{name}")).exists()
    }
}
