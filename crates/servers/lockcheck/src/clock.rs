//! アダプターの壁時計をずらす。`clock.c` を読み込ませ、ずらす秒数をファイルで渡す。

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt as _;
use std::path::Path;
use std::process::Command;

const LIBRARY: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/clock.so"));

/// この lockcheck で、時計をずらせるか。
pub(crate) const IS_AVAILABLE: bool = !LIBRARY.is_empty();

/// 1 つのアダプターの壁時計。
pub(crate) struct WallClock(File);

impl WallClock {
    /// `command` の時計をずらせるようにする。要るファイルは、`path` に拡張子をつけて書く。
    pub(crate) fn install(command: &mut Command, path: &Path) -> io::Result<WallClock> {
        let library = path.with_extension("so");
        fs::write(&library, LIBRARY)?;
        // 前の 8 バイトがずらす秒数で、あとの 8 バイトは、時計を読んだという印である。
        let shared = path.with_extension("clock");
        fs::write(&shared, [0; 16])?;
        let mut preloaded = library.into_os_string();
        preloaded.push(" ");
        preloaded.push(std::env::var_os("LD_PRELOAD").unwrap_or_default());
        command.env("LD_PRELOAD", preloaded).env("LOCKCHECK_CLOCK", &shared);
        File::options().read(true).write(true).open(shared).map(WallClock)
    }

    /// 正しい時刻から `seconds` 秒だけずらす。
    pub(crate) fn set(&self, seconds: i64) -> io::Result<()> {
        self.0.write_all_at(&seconds.to_ne_bytes(), 0)
    }

    /// 前に呼んでから、アダプターが libc の時計を読んだか。
    /// Go の実行ファイルは読まないので、ずらせない。
    pub(crate) fn was_read(&self) -> io::Result<bool> {
        let mut flag = [0; 8];
        self.0.read_exact_at(&mut flag, 8)?;
        self.0.write_all_at(&[0; 8], 8)?;
        Ok(flag != [0; 8])
    }
}
