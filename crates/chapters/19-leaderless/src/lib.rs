//! リーダーレスレプリケーションで、フェンシングトークンを使う。
//!
//! 3 つのレプリカは、届いた書き込みを自分の値とだけ比べる。
//! そのため、新しい持ち主の書き込みが届かなかったレプリカは、ゾンビの書き込みを受理してしまう。
//! それでも、過半数に書いて過半数から読めば、新しい持ち主の値が見つかる。
//!
//! 初めに読むのは、書き込みと読み取りの規則の `replica.rs` である。
//!
//! ```
//! use leaderless::{Replica, Timestamp, Versioned, newest};
//! use model_types::Token;
//!
//! let write = |stock, token, counter| Versioned {
//!     stock,
//!     timestamp: Timestamp { token: Token(token), counter },
//! };
//! let (zombie, new) = (write(97, 1, 2), write(95, 2, 1));
//! let mut replicas = [Replica { stored: write(100, 1, 1) }; 3];
//! assert!(replicas[0].write(new) && replicas[1].write(new));
//! assert!(replicas[2].write(zombie), "N3 は、新しい持ち主を知らない");
//! assert_eq!(newest(&[replicas[1].stored, replicas[2].stored]), Some(new));
//! ```

mod cluster;
pub mod digits;
mod guarantee;
mod narrate;
mod replica;
mod timestamp;

pub use cluster::{Action, Cluster, Event, REPLICAS, Sent, Stamp, State, Writer};
pub use guarantee::{Guarantee, GuaranteeMonitor};
pub use replica::{Replica, Versioned, newest};
pub use timestamp::{Timestamp, TooLarge};
