/// 調べられる持ち主だけを、ブート ID、プロセス ID、開始時刻の順に確かめる。
fn examine(owner: Owner, machine: &Machine) -> Finding {
    if owner.host != machine.host {
        return Unknown;
    }
    if owner.boot != machine.boot {
        return Gone;
    }
    if machine.is_running(owner.pid) && machine.start_time(owner.pid) == owner.started {
        return Alive;
    }
    return Gone;
}

fn find_out(file: Option<Owner>, machine: &Machine) -> Finding {
    match file {
        Some(owner) => examine(owner, machine),
        None => Unknown,
    }
}
