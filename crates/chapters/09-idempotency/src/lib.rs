//! べき等キーで、重複した処理を防ぐ。
//!
//! フェンシングが「古い」を見分けるのと同じように、宛先は「もう済んだ」も見分けられる。
//! [`store`] と [`worker`] は、ステップ 9 の解答である。
//!
//! 出典: Stripe の API と IETF の Idempotency-Key の草案(キーと、保存された結果)。
//! Apache Kafka のブローカーが確かめるエポックとシーケンス番号、出力と同じ場所に置くオフセット。
//!
//! 初めに読むのは `store.rs` で、筋書きは `tests/chapter.rs` にある。

pub mod key;
pub mod principle;
pub mod store;
pub mod worker;

/// ステップ 9 を終えたプログラム。
pub const PROGRAM: track::Program = track::program!(restart::lock::Lock, store::Store, worker::run);
