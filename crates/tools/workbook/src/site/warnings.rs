//! mdBook の警告を集める。
//!
//! mdBook は、壊れた `{{#include}}` や閉じていない HTML を警告するだけで、成功して終わる。

use std::fmt::Debug;
use std::sync::mpsc::{Sender, channel};

use tracing::field::Field;
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::layer::{Context, Layer, SubscriberExt as _};

/// 警告とエラーの文を送る、`tracing` のレイヤー。
struct Collector(Sender<String>);

impl<S: Subscriber> Layer<S> for Collector {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        // `tracing` のレベルは、詳しいものほど大きい。WARN より詳しいものは集めない。
        if *event.metadata().level() > Level::WARN {
            return;
        }
        event.record(&mut |field: &Field, value: &dyn Debug| {
            if field.name() == "message" {
                // 受け手は `during` が終わるまでいるので、送るのは失敗しない。
                let _ = self.0.send(format!("{value:?}").trim().to_owned());
            }
        });
    }
}

/// `work` の間に出た警告と誤りを、結果とともに返す。
pub(crate) fn during<T>(work: impl FnOnce() -> T) -> (T, Vec<String>) {
    let (sender, messages) = channel();
    let subscriber = tracing_subscriber::registry().with(Collector(sender));
    let result = tracing::subscriber::with_default(subscriber, work);
    (result, messages.try_iter().collect())
}
