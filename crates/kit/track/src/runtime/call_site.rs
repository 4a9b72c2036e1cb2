//! 実行を繰り返すときに、読者のコードの場所を親プロセスに知らせる。

use std::env;
use std::panic::Location;
use std::sync::LazyLock;

/// 子プロセスから親への知らせの頭につけて、読者のコードの出力と見分ける。
pub const MARK: char = '\u{1e}';
/// 場所を知らせるように、プログラムに求める環境変数。
pub const TRACE: &str = "MY_LOCK_TRACE";

/// [`TRACE`] があれば、`io` を呼んだ場所を知らせる。
#[track_caller]
pub(crate) fn tell_caller() {
    static IS_WANTED: LazyLock<bool> = LazyLock::new(|| env::var_os(TRACE).is_some());
    // ページの WebAssembly には、知らせる相手がない。
    if !cfg!(target_family = "wasm") && *IS_WANTED {
        let caller = Location::caller();
        eprintln!("{MARK}at {}:{}", caller.file(), caller.line());
    }
}
