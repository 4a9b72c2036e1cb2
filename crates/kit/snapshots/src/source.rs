//! 章のコードが、図と表を固定したときのままかを調べる。
//!
//! 本は章のコードを動かさないので、読者が規則を書き換えても図は変わらない。
//! そのことを知らせるために、固定するときに `src` のハッシュ値を記録する。
//! 更新時刻は、clone やコピーで変わるので使えない。

use std::hash::Hasher as _;
use std::path::Path;

use fnv::FnvHasher;

use crate::error::Error;

/// ハッシュ値を記録するファイル。章のディレクトリからの相対パスである。
const FILE: &str = "tests/snapshots/source.txt";

/// ディレクトリ `chapter` にある章の、今のコードのハッシュ値を記録する。
///
/// # Errors
/// 書けないとき。
pub fn record(chapter: &Path) -> Result<(), Error> {
    let path = chapter.join(FILE);
    std::fs::write(&path, digest(chapter)).map_err(|error| Error::Io(path, error))
}

/// ディレクトリ `chapter` にある章のコードが、[`record`] したときと違うか。
/// 記録がなければ、違うとみなす。
#[must_use]
pub fn has_changed(chapter: &Path) -> bool {
    !std::fs::read_to_string(chapter.join(FILE)).is_ok_and(|saved| saved == digest(chapter))
}

/// `chapter` の `src` のハッシュ値を、記録する形の 1 行にする。
fn digest(chapter: &Path) -> String {
    let mut hasher = FnvHasher::default();
    add(&chapter.join("src"), &mut hasher);
    format!("{:016x}\n", hasher.finish())
}

/// `dir` の下にあるファイルの名前と中身を、名前の順に `hasher` に渡す。
fn add(dir: &Path, hasher: &mut FnvHasher) {
    // 読めないディレクトリとエントリは、ないものとして扱う。
    let entries = std::fs::read_dir(dir).into_iter().flatten().flatten();
    let mut names: Vec<String> =
        entries.filter_map(|it| it.file_name().into_string().ok()).collect();
    // エディターと OS が置くファイルは、コードではない。
    names.retain(|name| !name.starts_with(['.', '#']) && !name.ends_with('~'));
    names.sort();
    for name in names {
        let path = dir.join(&name);
        hasher.write(name.as_bytes());
        match std::fs::read(&path) {
            Ok(bytes) => hasher.write(&bytes),
            // ファイルとして読めないものは、ディレクトリとして試す。
            Err(_) => add(&path, hasher),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_change_of_the_code_is_noticed() {
        let dir = tempfile::tempdir().unwrap();
        let chapter = dir.path();
        let write = |path: &str, text: &str| {
            std::fs::create_dir_all(chapter.join(path).parent().unwrap()).unwrap();
            std::fs::write(chapter.join(path), text).unwrap();
        };

        // 記録がないうちは、変わったとみなす。
        write("src/rules/a.rs", "a < b");
        write("tests/snapshots/a.snap", "");
        assert!(has_changed(chapter));
        record(chapter).unwrap();

        // エディターのファイルと、`src` の外のファイルは数えない。
        for other in ["src/.a.rs.swp", "src/a.rs~", "src/#a.rs#", "tests/rules.rs"] {
            write(other, "関わりがない");
            assert!(!has_changed(chapter), "{other}");
        }

        // 中身だけを比べるので、元に戻せば、変わっていないことになる。
        write("src/rules/a.rs", "a > b");
        assert!(has_changed(chapter));
        write("src/rules/a.rs", "a < b");
        assert!(!has_changed(chapter));
    }
}
