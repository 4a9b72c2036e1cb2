//! ファイルの保存を監視する。
//!
//! OS の通知は使わず、時刻と中身を見に行く。
//! エディターには、別のファイルに書いてから名前を変えるものも、一度の保存で何度も書くものもある。

use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use anyhow::Result;

use crate::system::terminal::complain;

/// 見に行く間隔。これだけの間変わらなければ、書き終わったとみなす。
const INTERVAL: Duration = Duration::from_millis(100);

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

/// `files[first]` で一度、それからは `files` のどれかが保存されるたびに、その番号で `act` を呼ぶ。
///
/// 終わることはない。`act` の途中で保存されたら、それをやめて新しく呼ぶ。
/// エラーは見せるだけにして、次の保存を待つ。
pub(super) async fn on_save(
    files: &[Watched],
    first: usize,
    act: impl AsyncFn(usize) -> Result<()>,
) {
    let mut seen = stamps(files);
    let mut saved = vec![first];
    loop {
        let acting = async {
            for &number in &saved {
                if let Err(error) = act(number).await {
                    complain(&error);
                }
            }
            // 呼び終えても `select!` を抜けず、次の保存を待つ。
            std::future::pending().await
        };
        saved = tokio::select! {
            never = acting => never,
            saved = next_saves(files, &mut seen) => saved,
        };
    }
}

/// `seen` から変わったファイルが現れるまで待ち、その番号を返す。
///
/// `seen` は、`files` のそれぞれを最後に見たときの様子で、見るたびに更新する。
async fn next_saves(files: &[Watched], seen: &mut [Option<Stamp>]) -> Vec<usize> {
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
