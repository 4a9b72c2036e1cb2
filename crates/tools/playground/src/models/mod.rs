//! 章のモデルを、1 手ずつ動かせるようにする([`Interactive`](crate::game::Interactive))。

mod world;
