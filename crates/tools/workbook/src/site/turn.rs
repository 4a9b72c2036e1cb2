//! 保存されたページを見せるまで、本の全体のビルドを休ませる。コアが少ないと、全体のビルドはブラウザを遅くする。
//!
//! mdBook には、途中で止める口がない。ただし要素を 1 つ読むたびに `tracing` へ記録を出すので、それを受け取るところで休む。

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tracing::{Event, Subscriber};
use tracing_subscriber::layer::{Context, Layer};

/// ページをビルドし始めてから、ブラウザが表示するまでの時間。
const LENGTH: Duration = Duration::from_secs(1);

/// 全体のビルドが休む期限。クローンどうしで共有する。
#[derive(Clone, Debug, Default)]
pub(crate) struct Turn(Arc<Mutex<Option<Instant>>>);

impl Turn {
    /// 今から [`LENGTH`] の間、全体のビルドを休ませる。
    pub(crate) fn take(&self) {
        *self.until() = Some(Instant::now() + LENGTH);
    }

    fn until(&self) -> MutexGuard<'_, Option<Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<S: Subscriber> Layer<S> for Turn {
    fn on_event(&self, _: &Event<'_>, _: Context<'_, S>) {
        // ロックを持ったまま休むと、次の保存を待たせる。
        let Some(until) = self.until().take() else { return };
        std::thread::sleep(until.saturating_duration_since(Instant::now()));
    }
}

#[cfg(test)]
mod tests {
    use mdbook_driver::MDBook;

    use super::*;
    use crate::site::warnings::during;

    #[test]
    fn mdbook_rests_while_the_turn_is_taken() {
        let folder = tempfile::tempdir().unwrap();
        let (book, turn) = (MDBook::init(folder.path()).build().unwrap(), Turn::default());
        let began = Instant::now();
        turn.take();
        during(&turn, || book.build()).0.unwrap();
        assert!(turn.until().is_none() && began.elapsed() >= LENGTH);
    }
}
