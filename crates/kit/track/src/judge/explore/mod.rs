//! 誤りを表に出す実行の作り方。故障をすべて試すか、ランダムに試すか、長く動かす。

pub(super) mod exhaustive;
pub(super) mod lock_prediction;
pub(super) mod long_run;
pub(super) mod nemesis;
pub(super) mod outage;
pub(super) mod random;
pub(super) mod server_walk;
