//! プロセスの停止を測って、リースの長さ(TTL)を決める。
//!
//! この章の時間の単位は、論理時刻ではなくミリ秒である。
//! 停止は `cargo run -p lease-length` で測れる。
//!
//! 初めに読むのは、停止の記録を再生する `trace.rs` である。
//!
//! ```
//! use lease_length::Trace;
//!
//! // 1 秒ごとに延長する持ち主が、延長を送る直前に 2.5 秒止まった。
//! let trace = Trace::parse("at_ms,pause_ms\n900,2500\n60000,0\n")?;
//! assert_eq!(trace.false_expiries(3000, 1000), 1);
//! # Ok::<(), lease_length::TraceError>(())
//! ```

mod adaptive;
mod axes;
mod fixed;
mod phi;
mod saturation;
mod trace;

pub use adaptive::{adaptive_graph, adaptive_table};
pub use fixed::fixed_table;
pub use phi::Detector;
pub use saturation::{Responses, response_graph, responses};
pub use trace::{MINUTE, Millis, Trace, TraceError};
