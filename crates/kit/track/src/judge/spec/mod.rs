//! サーバーの仕様。応答を順に受け取り、そのステップの規則に合うかを答える。

pub(super) mod lock;
pub(super) mod rule;
pub(super) mod store;
