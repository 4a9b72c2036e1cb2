//! ファイルの保存を監視する。
//!
//! OS の通知は使わず、時刻と中身を見に行く。
//! エディターには、別のファイルに書いてから名前を変えるものも、一度の保存で何度も書くものもある。

use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

/// 見に行く間隔。これだけの間変わらなければ、書き終わったとみなす。
pub(super) const INTERVAL: Duration = Duration::from_millis(100);

/// 監視するファイル。まだなくてもよい。
pub(super) struct Watched {
    pub(super) path: PathBuf,
    /// なかったファイルがこの中身で現れても、保存には数えない
    pub(super) original: String,
}

/// ある時点のファイルの様子。
#[derive(PartialEq)]
struct Stamp {
    modified: SystemTime,
    content: Vec<u8>,
}

impl Stamp {
    /// ファイルがないか読めなければ `None`。
    fn of(path: &Path) -> Option<Stamp> {
        let modified = path.metadata().ok()?.modified().ok()?;
        let content = std::fs::read(path).ok()?;
        Some(Stamp { modified, content })
    }
}

/// 監視しているファイルと、それぞれを最後に見たときの様子。
pub(super) struct Saves {
    files: Vec<Watched>,
    seen: Vec<Option<Stamp>>,
}

impl Saves {
    pub(super) fn watch(files: Vec<Watched>) -> Saves {
        Saves { seen: stamps(&files), files }
    }

    /// 保存されるまで待ち、そのファイルの番号を返す。待つのを途中でやめても、保存は見落とさない。
    pub(super) async fn next(&mut self) -> Vec<usize> {
        let Saves { files, seen } = self;
        let mut saved = Vec::new();
        while saved.is_empty() {
            for (number, now) in settled(files).await.into_iter().enumerate() {
                // 名前を変えて保存する途中のファイルは、見えないことがある。
                // 前の様子を覚えたままにする。
                let Some(now) = now else { continue };
                let is_saved = match &seen[number] {
                    Some(before) => *before != now,
                    None => now.content != files[number].original.as_bytes(),
                };
                if is_saved {
                    saved.push(number);
                }
                seen[number] = Some(now);
            }
        }
        saved
    }
}

/// 間をおいても変わらなくなるまで見直す。書いている途中のファイルを、書き終えたものと取り違えない。
async fn settled(files: &[Watched]) -> Vec<Option<Stamp>> {
    loop {
        let before = stamps(files);
        tokio::time::sleep(INTERVAL).await;
        if stamps(files) == before {
            return before;
        }
    }
}

/// `files` の今の様子。同じ順に並ぶ。
fn stamps(files: &[Watched]) -> Vec<Option<Stamp>> {
    files.iter().map(|file| Stamp::of(&file.path)).collect()
}
