// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// ブート ID と開始時刻を、まとめて比べる。
fn find_out(owner: Option<Owner>, machine: &Machine) -> Finding {
    owner.filter(|it| it.host == machine.host).map_or(Finding::Unknown, |it| {
        let lives = (machine.boot, machine.start_time(it.pid)) == (it.boot, it.started);
        if lives { Finding::Alive } else { Finding::Gone }
    })
}
