//! 在庫のストア。ステップ 3 から書く。初めの在庫は、`INITIAL_STOCK` である。

use track::*;

/// 1 つの商品の在庫。覚えておくことを、フィールドに足す。
pub struct Store {}

impl Store {
    /// サーバーが起動したときに呼ばれる。`disk` は、ステップ 7 から使う。
    pub fn new(_disk: Disk) -> Store {
        Store {}
    }

    /// リクエストが届くたびに、1 つずつ呼ばれる。
    pub fn handle(&mut self, _request: Request) -> Reply {
        Reply::Error
    }
}
