//! 前の実行が残した一時ディレクトリの片づけ。
//!
//! lockcheck だけが SIGKILL を受けたなら、サンドボックスのシェルがすぐに片づける。残るのは、そのシェルごと殺されたときである。

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use rustix::fs::{FlockOperation, flock};

const MARKER: &str = "lockcheck.lock";

/// `directory` を使用中にする。返したファイルを閉じるか、このプロセスが死ぬまで、[`remove`] はそれを消さない。
pub(crate) fn claim(directory: &Path) -> io::Result<File> {
    // ロックを取る前のファイルを、ほかの lockcheck に見せない。
    let draft = directory.join("lockcheck.new");
    let file = File::create(&draft)?;
    flock(&file, FlockOperation::LockExclusive)?;
    fs::rename(draft, directory.join(MARKER))?;
    Ok(file)
}

/// 同じユーザーの lockcheck が作り、もう誰も使っていないディレクトリを消す。
pub(crate) fn remove() {
    let user = rustix::process::geteuid().as_raw();
    for entry in fs::read_dir(std::env::temp_dir()).into_iter().flatten().flatten() {
        let is_ours = entry.file_name().to_string_lossy().starts_with("sandbox.")
            && entry.metadata().is_ok_and(|it| it.is_dir() && it.uid() == user);
        let is_unused = |file| flock(file, FlockOperation::NonBlockingLockExclusive).is_ok();
        if is_ours && File::open(entry.path().join(MARKER)).is_ok_and(is_unused) {
            let _ = fs::remove_dir_all(entry.path());
        }
    }
}
