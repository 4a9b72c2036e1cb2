//! 章のモデルを、1 手ずつ動かせるようにする([`Interactive`](crate::game::Interactive))。

mod leaderless;
mod pair;
mod raft;
mod redlock;
pub(crate) mod workers;
