//! 演習: 2 つの行を、両方とも書くか、どちらも書かない
//!
//! `transfer` は、送金を 2 つの行に書く。`from` は送金元の行、`to` は送金先の行である。
//! 残高は計算せず、送金の記録 `value` を両方の行にそのまま書く。
//! 2 つの行は同じロックで守るが、片方だけを書く処理もあるので、最大のトークンは行ごとに記録する。
//! この関数の途中に、ほかの書き込みは割り込まない。
//!
//! いまのコードは 1 行ずつ比べて書くので、片方だけが書かれることがある。次のように直す。
//!
//! - トークンがどちらの行の記録よりも古くなければ、
//!   両方の値と最大のトークンを更新して `true` を返す。
//! - どちらかの行の記録より古ければ、どちらの行も変えずに `false` を返す。
//! - トークンは、`u64` の最大値までありうる。
//!
//! ```text
//! struct Row { max: u64, value: u64 }  // max は、これまでに受理した最大のトークン
//! ```

use exercises::Verdict;
use exercises::checks::fencing_two_rows::*;

fn transfer(from: &mut Row, to: &mut Row, token: u64, value: u64) -> bool {
    for row in [from, to] {
        if token < row.max {
            return false;
        }
        *row = Row { max: token, value };
    }
    true
}

pub fn main() -> Verdict {
    check(transfer)
}
