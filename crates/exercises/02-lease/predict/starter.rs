//! 演習: 筋書きの結果を予想する
//!
//! 次の筋書きを、リース期間が 10 のロックサービスで実行する。手は変えずに、`Unknown` を
//! その手の結果の予想に書き換える。実行する前に、すべての手について決めておく。
//!
//! - `Granted(1)`: 取得が成功し、トークン 1 が発行される
//! - `Renewed`、`Released`: 延長、解放が成功する
//! - `Refused`: リクエストが拒否される。使用中(本文の `Busy`)も、こう書く
//! - `Expired`: 時刻が進む間に、リースが失効する
//! - `Nothing`: 時刻が進むだけで、何も起きない

use exercises::Verdict;
use exercises::checks::lease_predict::*;

fn predictions() -> Vec<(Action, Outcome)> {
    // たとえば、トークン 7 が発行されると思うなら、`(Acquire(A), Granted(7)),` と書く。
    vec![
        (Acquire(A), Unknown),
        (Tick(4), Unknown),
        (Acquire(A), Unknown),
        (Renew(A), Unknown),
        (Tick(9), Unknown),
        (Acquire(B), Unknown),
        (Tick(1), Unknown),
        (Renew(A), Unknown),
        (Acquire(B), Unknown),
        (Release(A), Unknown),
        (Tick(3), Unknown),
        (Release(B), Unknown),
        (Acquire(A), Unknown),
        (Tick(12), Unknown),
        (Acquire(B), Unknown),
    ]
}

pub fn main() -> Verdict {
    check(predictions)
}
