//! スレッドの間で共有する値。

use std::sync::{Mutex, MutexGuard, PoisonError};

/// ほかのスレッドがパニックしていても、ロックする。
/// プロセスの後始末は、それでも続けなければならない。
pub(crate) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
