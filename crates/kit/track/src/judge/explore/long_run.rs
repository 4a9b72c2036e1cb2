//! 長く動かしたサーバーの判定。
//! どの応答のあとで電源が落ちても、残った記録から起動したサーバーは、その応答を守らなければならない。

use crate::api::protocol::{Ms, Name, Reply, Request, Role, Token};
use crate::engine::{Client, Delivery, Loss, Move, Restart, Run, Setup, Subject};
use crate::judge::explore::outage::{BranchingRun, Probe, answered};
use crate::judge::explore::random::Random;
use crate::judge::spec::rule::Rule;
use crate::judge::verdict::{Judged, RESPONSIVE};

/// ステップの判定で、続けて行う取得か書き込みの回数。1,000 回と 1,024 回の区切りを越える。
pub(crate) const ROUNDS: u64 = 1_100;
/// 再起動してから長く動かす実行で、再起動の前に行う回数。
const EARLIER_ROUNDS: u64 = 3;
/// その再起動で延ばす、リース期間。前の期間を記録し続けるロックサーバーを見つける。
const LONGER_TTL: Ms = 30_000;

/// サーバーだけにリクエストを送って、仕様に照らす。
pub(crate) const PROBE: Probe = Probe {
    roles: &[Role::Lock, Role::Store],
    every: 260,
    script: |trunk, branch, role| match role {
        Role::Lock => probe_lock(trunk, branch),
        Role::Store => probe_store(trunk, branch),
    },
    properties: RESPONSIVE,
};

/// `role` のサーバーを、取得か書き込みの `rounds` 回の間、動かし続ける。試した電源断の数を返す。
pub(crate) fn check(
    subject: &dyn Subject,
    rules: &'static [Rule],
    role: Role,
    rounds: u64,
) -> Judged<usize> {
    let mut outages = 0;
    // 空のディスクから起動したサーバーと、記録から起動したサーバーでは、数え始めが違う。
    for restart_at in [None, Some(EARLIER_ROUNDS)] {
        let title = format!("{}を長く動かしてから、落とす。", role.label());
        let mut trunk = BranchingRun::new(subject, Setup::STORY, rules, PROBE, title);
        let mut random = Random(rounds);
        for round in 0..rounds {
            if restart_at == Some(round) {
                restart(&mut trunk, role)?;
            }
            match role {
                Role::Lock => hold(&mut trunk, &mut random, round)?,
                Role::Store => write(&mut trunk, &mut random, rules, round)?,
            }
        }
        trunk.try_outage(role)?;
        if rules.contains(&Rule::Apply) && role == Role::Store {
            trunk.stop_branching();
            trunk.cut_power(role)?;
            apply_again(&mut trunk, rounds)?;
        }
        outages += trunk.outages();
    }
    Ok(outages)
}

/// `request` を、A から送る。
fn send(trunk: &mut BranchingRun, request: Request) -> Judged {
    trunk.play(Move::Send(Client::A, request, Delivery::Prompt))
}

/// 元の実行のサーバーを再起動し、リクエストを拒否してよい間は待つ。
fn restart(trunk: &mut BranchingRun, role: Role) -> Judged {
    let ttl = (role == Role::Lock).then_some(LONGER_TTL);
    trunk.play(Move::Restart(Restart { ttl, ..Restart::of(role, Loss::Unsynced) }))?;
    trunk.play(Move::WaitUntil(trunk.run().world().now() + 2 * ttl.unwrap_or(0)))
}

/// ロックを取得し、ときどき延長してから、解放するか失効させる。
fn hold(trunk: &mut BranchingRun, random: &mut Random, round: u64) -> Judged {
    let name = Name::new(&format!("A-{}", round + 1));
    send(trunk, Request::Acquire { name })?;
    // 空いているロックを貸さないサーバーは、上で不合格になっている。
    let token = trunk.run().world().monitor().last_token().unwrap_or(0);
    if random.one_in(16) {
        trunk.play(Move::WaitUntil(trunk.run().world().now() + 1_000))?;
        send(trunk, Request::Renew { name, token })?;
    }
    if random.one_in(4) {
        return trunk.play(Move::WaitUntil(trunk.run().world().now() + LONGER_TTL));
    }
    send(trunk, Request::Release { name, token })
}

/// 新しいトークンで、たいていは登録してから、在庫を書く。
fn write(trunk: &mut BranchingRun, random: &mut Random, rules: &[Rule], round: u64) -> Judged {
    let token = round + 1;
    if !random.one_in(4) {
        send(trunk, Request::Register { token })?;
    }
    let value = random.below(100);
    if rules.contains(&Rule::Apply) {
        return send(trunk, Request::Apply { token, value, order: order_of(round) });
    }
    send(trunk, Request::Write { token, value })
}

/// `round` 回目の注文の ID。おおむね増えるが、小さい順ではない。
pub(crate) fn order_of(round: u64) -> u64 {
    (round ^ 5) + 1
}

/// 反映した `rounds` 件の注文を、すべて再送する。忘れていれば、在庫がそれまでにない値になる。
fn apply_again(trunk: &mut BranchingRun, rounds: u64) -> Judged {
    for round in 0..rounds {
        send(trunk, Request::Apply { token: rounds, value: 120, order: order_of(round) })?;
        send(trunk, Request::Read)?;
    }
    Ok(())
}

/// 前のリースが切れる直前と、拒否してよい時間のあとで、取得を試みる。
fn probe_lock(trunk: &Run, branch: &mut Run) {
    let now = trunk.world().now();
    let acquire = Request::Acquire { name: Client::C.name() };
    if let Some(lease) = trunk.world().monitor().lease(now) {
        branch.play(Move::WaitUntil(lease.expiry - 1));
        branch.send(Client::C, acquire);
    }
    branch.play(Move::WaitUntil(now + 2 * LONGER_TTL));
    branch.send(Client::C, acquire);
}

/// 在庫、トークン、最初と最後の注文を、覚えているかを尋ねる。
fn probe_store(trunk: &Run, branch: &mut Run) {
    let max = trunk.world().monitor().max_token().unwrap_or(0);
    branch.send(Client::C, Request::Read);
    if max > 1 {
        branch.send(Client::C, Request::Register { token: max - 1 });
    }
    let mut applied = trunk.events().iter().filter_map(|event| match answered(event)? {
        (Request::Apply { order, .. }, Reply::Ok) => Some(order),
        _ => None,
    });
    for order in [applied.next_back(), applied.next()].into_iter().flatten() {
        apply_and_read(branch, max, order);
    }
}

/// 前にも送った `order` を送り、在庫が変わったかを読む。
fn apply_and_read(branch: &mut Run, token: Token, order: u64) {
    branch.send(Client::C, Request::Apply { token, value: 120, order });
    branch.send(Client::C, Request::Read);
}
