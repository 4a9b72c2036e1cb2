//! ロックサーバー。ステップ 1 から書く。
//! `Request`、`Reply`、`Name` は、.judge/track/src/api/protocol.rs にある。

use track::*;

/// 1 つのロック。覚えておくことを、フィールドに足す。
pub struct Lock {}

impl Lock {
    /// サーバーが起動したときに呼ばれる。`ttl` はステップ 2 から、`disk` はステップ 7 から使う。
    pub fn new(_ttl: Ms, _disk: Disk) -> Lock {
        Lock {}
    }

    /// リクエストが届くたびに、1 つずつ呼ばれる。`now` は、サーバーが起動してからのミリ秒である。
    pub fn handle(&mut self, _now: Ms, request: Request) -> Reply {
        match request {
            Request::Acquire { name: _ } => Reply::Error,
            _ => Reply::Error,
        }
    }
}
