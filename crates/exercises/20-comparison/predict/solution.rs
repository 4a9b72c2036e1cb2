/// etcd に移しても、止まった持ち主や遅れた書き込みは防げない。
/// 分断では、A が延長に失敗して処理をやめる。
fn etcd(fault: Fault) -> Option<Outcome> {
    Some(match fault {
        Crash | Partition | Failover => Outcome::Fine,
        Pause | Delay | Clock => Outcome::Lost,
    })
}

/// 昇格したレプリカはカウンターも知らないので、A と同じトークンを B に発行する。
/// 在庫の側は新旧を区別できない。
/// Redis にトークンではなく楽観ロックを組み合わせるのは、このためである。
fn redis(fault: Fault) -> Option<Outcome> {
    Some(match fault {
        Crash => Outcome::Fine,
        Pause | Delay | Clock => Outcome::Refused,
        Partition | Failover => Outcome::Lost,
    })
}
