//! `--watch`。プロジェクトのファイルの更新時刻を調べ、保存のたびに判定し直す。

use std::io::{self, IsTerminal as _};
use std::path::Path;
use std::time::{Duration, SystemTime};
use std::{fs, thread};

use crate::project::Outcome;

/// 保存を調べる間隔。
const POLL: Duration = Duration::from_millis(100);
/// プログラムやエディターが書くので、保存とはみなさないもの。
const GENERATED: [&str; 7] =
    ["target", "data", "attic", "node_modules", "__pycache__", "Cargo.lock", "accident.html"];

/// ファイルが保存されるたびに、`action` を実行する。Ctrl-C で終わる。
pub(crate) fn run(action: impl Fn() -> Outcome<bool>) -> Outcome<bool> {
    loop {
        // 判定している間の保存も見逃さないよう、時刻は判定の前に控える。
        let seen = last_change(Path::new("."));
        if io::stdout().is_terminal() {
            // 画面を消して、カーソルを左上に戻す。
            print!("\x1b[2J\x1b[H");
        }
        println!("判定している…");
        if let Err(error) = action() {
            eprintln!("{error}");
        }
        println!("\n保存すると、判定し直す。Ctrl-C で終わる。");
        while last_change(Path::new(".")) == seen {
            thread::sleep(POLL);
        }
    }
}

/// `directory` の下のファイルが、最後に保存された時刻。
fn last_change(directory: &Path) -> Option<SystemTime> {
    // 調べている間に消えたものなど、読めないものは数えない。
    fs::read_dir(directory).ok()?.flatten().filter_map(saved_at).max()
}

/// `entry` が最後に保存された時刻。隠しファイルと、[`GENERATED`] のものは数えない。
fn saved_at(entry: fs::DirEntry) -> Option<SystemTime> {
    let name = entry.file_name().into_string().ok()?;
    if name.starts_with(['.', '#']) || GENERATED.contains(&name.as_str()) {
        return None;
    }
    let metadata = entry.metadata().ok()?;
    if metadata.is_dir() { last_change(&entry.path()) } else { metadata.modified().ok() }
}
