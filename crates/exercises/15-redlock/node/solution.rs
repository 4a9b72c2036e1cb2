/// 再起動のあとは待つ。それからは、失効していないキーの乱数だけを見て決める。
fn handle(node: &mut Node, command: Command, value: u64, now: u64) -> bool {
    // 失ったキーがあったとしても、最大の TTL だけ待てば失効している。
    if now < node.started + node.max_ttl {
        return false;
    }
    let holder = node.key.filter(|key| now < key.expiry).map(|key| key.value);
    node.key = match command {
        Command::Set { ttl } if holder.is_none() => Some(Key { value, expiry: now + ttl }),
        Command::Extend { ttl } if holder == Some(value) => Some(Key { value, expiry: now + ttl }),
        Command::Release if holder == Some(value) => None,
        _ => return false,
    };
    true
}
