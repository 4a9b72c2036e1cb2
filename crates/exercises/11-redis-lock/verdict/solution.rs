/// キーが確実にあった区間どうしが重なるときだけ、誤りとする。
fn is_broken(a: Grant, b: Grant, ttl: u64) -> bool {
    // キーは、遅くとも応答の時刻には書かれている。消えるのは、早くてもこの時刻である。
    let end = |grant: Grant| (grant.sent + ttl).min(grant.released.unwrap_or(u64::MAX));
    a.answered < end(b) && b.answered < end(a)
}
