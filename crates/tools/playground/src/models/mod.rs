//! 章のモデルを、1 手ずつ動かせるようにする([`Interactive`](crate::game::Interactive))。

pub(crate) mod free;
pub(crate) mod sandbox;
pub(crate) mod scripted;
pub(crate) mod world;
