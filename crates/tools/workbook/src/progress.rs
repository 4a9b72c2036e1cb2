//! 読者の進み具合のうち、演習とステップの両方に関わるもの。
//!
//! 読者のプロジェクトはリポジトリの外にある。
//! `track new` がその場所を記録し、`exercise` の一覧がそれを読む。

use std::fs;
use std::io;
use std::path::Path;

/// 答えのディレクトリ。Git の管理の外にある。
pub(crate) const ANSWERS: &str = "crates/exercises/answers";
/// 読者のプロジェクトの場所を記録する、答えのディレクトリの中のファイル。
const PLACE: &str = ".track";

/// `directory` を、最後に作ったプロジェクトとして記録する。
pub(crate) fn remember_project(root: &Path, directory: &Path) -> io::Result<()> {
    let answers = root.join(ANSWERS);
    fs::create_dir_all(&answers)?;
    fs::write(answers.join(PLACE), directory.canonicalize()?.display().to_string())
}

/// 最後に作ったプロジェクトの場所。まだ作っていないか、もうなければ `None`。
pub(crate) fn last_project(root: &Path) -> Option<String> {
    let place = fs::read_to_string(root.join(ANSWERS).join(PLACE)).ok();
    place.filter(|place| Path::new(place).is_dir())
}

/// `project` が、`3` や `exam1` という名前のステップか修了課題に、通ったことがあるか。
pub(crate) fn has_passed(project: &str, name: &str) -> bool {
    // 判定は、順に通したところまでを `passed` に、どの順に解いてもよいものを `passed-名前` に記録する。
    let record = format!("{project}/.cargo/passed");
    let furthest = fs::read_to_string(&record).unwrap_or_default().parse().unwrap_or(0);
    name.parse().is_ok_and(|step: usize| step <= furthest)
        || Path::new(&format!("{record}-{name}")).exists()
}
