//! 演習: 障害の記録を最短の反例まで縮める
//!
//! 下の筋書きは、在庫の行が古い書き込みを受理してしまった障害の記録である。新しいトークンが
//! 登録されたあとで、古いトークンの書き込みが受理されている。
//! 障害と関係のない手を取り除いて、最短の反例にする。
//!
//! - 反例は 6 手まで縮む。`Tick` も 1 手と数える。
//! - リース期間は 2 である。
//! - 行は、再起動すると登録されたトークンを忘れる。受理した書き込みのトークンは忘れない。
//! - 手を足したり、並べ替えたりしてもよい。

use exercises::Verdict;
use exercises::checks::explore_shrink::*;

fn scenario() -> Vec<Action> {
    // 手を取り除くには、行を消すか、行の頭に `//` をつける。手のあとには `,` が要る。
    vec![
        Acquire(A),
        Read(A),
        Renew(A),
        Pause(A),
        Acquire(B), // まだ A が持っている
        Tick(2),
        Acquire(B),
        Register(B),
        Read(B),
        Pause(B),
        RestartResource,
        Resume(A),
        Write(A),
        Resume(B),
        Write(B),
    ]
}

pub fn main() -> Verdict {
    check(scenario)
}
