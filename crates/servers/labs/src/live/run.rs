//! 1 回の実験の、始まりから片づけまで。

use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::Duration;

use harness::sandbox::{self, Options, Sandbox};
use history::Operation;

use super::error::{Error, Result};
use super::recorder::{Progress, Recorder};
use super::scripts;
use crate::lab::Lab;

/// 接続が切れてから、サーバーの終了が OS に見えるまでの猶予。
const SETTLING: Duration = Duration::from_millis(500);

/// `lab` を動かして記録する。戻るときには、起動したプロセスもファイルも残っていない。
///
/// `program` は、ワーカーとして起動する `labs` の実行ファイルである。
/// 操作が 1 つ終わるたびと、長く待つ前に、`progress` を呼ぶ。
///
/// # Errors
/// サーバーがないとき、起動しないとき、途中で終了したとき、応答しないとき、中断されたとき。
pub fn record(
    lab: &'static Lab,
    program: &Path,
    options: &Options,
    progress: &mut dyn FnMut(Progress<'_>),
) -> Result<Vec<Operation>> {
    // 作っている最中の Ctrl-C は、後片づけのシェルにも届くことがある。
    let is_interrupted = || options.interrupt.load(Ordering::Relaxed);
    let mut sandbox = Sandbox::open(options)
        .map_err(|error| if is_interrupted() { sandbox::Error::Interrupted } else { error })?;
    let operations = Recorder::start(&mut sandbox, lab, program, progress).and_then(|mut it| {
        scripts::play(lab, &mut it)?;
        Ok(it.operations)
    });
    // 想定外の応答は、サーバーの終了が原因のことがある。終了が見えるまで待ってから調べる。
    if let Err(Error::Unexpected(_)) = operations {
        std::thread::sleep(SETTLING);
    }
    // サーバーが終了していたなら、それが本当の理由である。
    sandbox.check()?;
    operations
}
