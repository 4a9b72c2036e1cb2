// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 解放を、期限が今のキーの書き込みとして扱う。
fn handle(node: &mut Node, command: Command, value: u64, now: u64) -> bool {
    node.key.take_if(|key| key.expiry <= now);
    let (required, ttl) = match command {
        Command::Set { ttl } => (None, ttl),
        Command::Extend { ttl } => (Some(value), ttl),
        Command::Release => (Some(value), 0),
    };
    let accepted = now - node.started >= node.max_ttl && node.key.map(|it| it.value) == required;
    if accepted {
        node.key = Some(Key { value, expiry: now + ttl });
    }
    accepted
}
