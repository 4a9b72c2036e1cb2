//! ワーカー。ステップ 3 から書く。`Io` と `Order` は、.judge/track/src/api/io.rs にある。

use track::*;

/// `name` という名前のワーカーとして、注文を 1 件処理する。
///
/// 通信、待ち、時計には、必ず `io` を使う。判定は、そこに故障を入れる。
/// どの操作にも、`io.inspect().await` のように `.await` をつける。
pub async fn run(_io: &mut Io, _name: Name, _order: Order) {}
