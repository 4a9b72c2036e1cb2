//! 本文で直していくロックの成績表。

use crate::Recorded;
use crate::recorded::recorded;

/// ステップ 10 のひな型に、トークンだけを足したスクリプト。
pub const COUNTED: Recorded = recorded!("counted", "トークンだけ");
/// ステップ 10 の解答。
pub const SOLUTION: Recorded = recorded!("step-10", "解答");
/// ステップ 10 の解答を、Redis が記録を失う故障にかけたもの。
pub const LOSING_DATA: Recorded = recorded!("step-10-lose-data", "解答");
/// ステップ 9 を終えたロックサーバー。
pub const OWN_SERVER: Recorded = recorded!("step-9", "ステップ 9 のサーバー");
/// 取得を 2 つのコマンドで行う、Python のロック。
pub const SETNX: Recorded = recorded!("step-setnx", "SETNX と PEXPIRE");
/// 解放を 2 つのコマンドで行う、Python のロック。
pub const GET_DEL: Recorded = recorded!("step-get-del", "GET と DEL");
