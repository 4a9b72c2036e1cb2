//! データベースのカウンターでエポックを作る手順を、3 つのプロセスのすべての順序で確かめる。

use leader_election::Lease;
use model_types::Client::{A, B, C};

/// Lease、データベースのカウンター、3 つのプロセスの状態。
/// 止まっている間にリースは失効するので、どのプロセスもいつでも取得できるものとする。
#[derive(Clone, Copy, Default)]
struct State {
    lease: Lease,
    counter: u64,
    processes: [Process; 3],
}

/// 1 つのプロセスの進み具合。
#[derive(Clone, Copy, Default)]
struct Process {
    /// 済ませた手順の数
    done: u8,
    /// 取得したときのバージョン。リーダーになった順を表す
    acquired: u64,
    /// カウンターから得た値
    epoch: u64,
    /// ワーカーを起動したか
    is_working: bool,
}

/// ワーカーを起動したプロセスのエポックが、どの順序でも、リーダーになった順に並ぶか。
/// `rereads` なら、起動の前に Lease を読み直し、まだリーダーであるときだけ起動する。
fn is_always_ordered(state: State, rereads: bool) -> bool {
    let working = || state.processes.iter().filter(|it| it.is_working);
    let is_inverted =
        |old: &Process| working().any(|new| old.acquired < new.acquired && old.epoch >= new.epoch);
    if working().any(is_inverted) {
        return false;
    }

    // 次に手順を進めるプロセスを 1 つずつ選び、その先を再帰で調べる。
    [A, B, C].into_iter().all(|client| {
        let mut next = state;
        let me = &mut next.processes[client as usize];
        match me.done {
            // 取得する。
            0 => {
                let is_taken = next.lease.update(state.lease.resource_version, Some(client));
                assert!(is_taken);
                me.acquired = next.lease.resource_version;
            }
            // カウンターを進め、その値をエポックにする。
            1 => {
                next.counter += 1;
                me.epoch = next.counter;
            }
            // ワーカーを起動する。
            2 => me.is_working = !rereads || next.lease.holder_identity == Some(client),
            // 手順を終えたプロセスには、調べる続きがない。
            _ => return true,
        }
        me.done += 1;
        is_always_ordered(next, rereads)
    })
}

#[test]
fn epochs_follow_the_order_of_leaders_only_if_the_lease_is_read_again() {
    assert!(is_always_ordered(State::default(), true));
    assert!(!is_always_ordered(State::default(), false));
}
