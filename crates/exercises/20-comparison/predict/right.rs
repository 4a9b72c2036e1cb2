// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 故障を列挙せず、結末を分ける条件から決める。
fn etcd(fault: Fault) -> Option<Outcome> {
    let stops_first = matches!(fault, Crash | Partition | Failover);
    Some(if stops_first { Outcome::Fine } else { Outcome::Lost })
}

fn redis(fault: Fault) -> Option<Outcome> {
    let shares_a_token = matches!(fault, Partition | Failover);
    let otherwise = if fault == Crash { Outcome::Fine } else { Outcome::Refused };
    Some(if shares_a_token { Outcome::Lost } else { otherwise })
}
