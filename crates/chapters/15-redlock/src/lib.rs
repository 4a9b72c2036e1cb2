//! 独立した複数の Redis の過半数でロックを取る、Redlock のモデル。
//!
//! ノードどうしは通信しない。クライアントがすべてのノードに同じ乱数を書き込み、
//! 過半数で成功して有効時間も残っていれば、取得できたとみなす。
//! 出典: Redis のドキュメント「Distributed Locks with Redis」。
//! モデルの時間の単位は秒である。本物のサーバーで使える Lua と SQL は `book/files` にある。
//!
//! 初めに読むのは、取得できたかを決める `rules.rs` で、モデルの全体は `cluster.rs` にある。
//!
//! ```
//! let rules = redlock::Rules { nodes: 5, ttl: 6, margin: 1 };
//! assert_eq!(rules.validity(3, 2), Some(3));
//! assert_eq!(rules.validity(2, 0), None);
//! ```

mod cluster;
pub mod counters;
mod explored;
mod harm;
mod narrate;
mod node;
mod row;
mod rules;

pub use cluster::{Action, Cluster, Fault, State};
pub use explored::{counters_record, record, searches};
pub use node::Recovery;
pub use row::Guard;
pub use rules::Rules;
