//! 演習: 表にない 2 つの方式の結末を予想する
//!
//! どちらの方式でも、倉庫はべき等キーを見る。
//! ジョブは章の比較表と同じで、Redis のレプリケーションは非同期である。
//! それぞれの `None` を、`Some(Outcome::Lost)` のように、最悪の結末の予想に書き換える。
//!
//! - 結末は悪い順に、`Lost`(更新の消失)、`Doubled`(二重出荷)、
//!   `Stuck`(人手で復旧)、`Refused`(やり直し)、`Fine`(問題なし)である。
//! - 故障は、初めの 4 つが比較表の列と同じである。
//!   `Partition` ではロックサービスのプライマリが A と一緒に孤立し、`Failover` では落ちる。

use exercises::Verdict;
use exercises::checks::comparison_predict::*;

/// トークンのないリース(etcd)。在庫のデータベースは何も比べない。
fn etcd(fault: Fault) -> Option<Outcome> {
    match fault {
        Crash => None,
        Pause => None,
        Delay => None,
        Clock => None,
        Partition => None,
        Failover => None,
    }
}

/// リースとトークン(Redis)。トークンは、ロックと同じ Redis のカウンターから取る。
fn redis(fault: Fault) -> Option<Outcome> {
    match fault {
        Crash => None,
        Pause => None,
        Delay => None,
        Clock => None,
        Partition => None,
        Failover => None,
    }
}

pub fn main() -> Verdict {
    check(etcd, redis)
}
