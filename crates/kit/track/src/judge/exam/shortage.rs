//! 修了課題 2。在庫が足りなくなる注文を、ステップ 9 と同じ方法で判定する。
//!
//! `APPLY` の意味は読者が決めるので、それを送るのは読者のワーカーだけである。
//! 決定を覚えているかは、補充してから同じ注文を届け、帳簿で確かめる。

use super::orders::{PLENTY, restock};
use crate::api::io::Order;
use crate::api::protocol::{INITIAL_STOCK, Reply, Request, Role};
use crate::engine::Client::{A, Admin, B, C};
use crate::engine::Property::{Conduct, OneInspector, Progress, Settled, WithinLease};
use crate::engine::{Client, EventKind, Fault, Job, Move, Properties, Run, Setup, Subject};
use crate::judge::check::{Coverage, confirmed};
use crate::judge::explore::exhaustive::{SearchScope, Workload, fitted};
use crate::judge::explore::long_run::order_of;
use crate::judge::explore::outage::{BranchingRun, Probe, answered, cut_power, next_move_since};
use crate::judge::step::Step;
use crate::judge::step_table::{LAST_PROGRAM_STEP, STEPS};
use crate::judge::verdict::{Judged, Verdict};

/// 在庫の 100 個のうち、A が 60 個を引くので、B の 50 個には足りない。
const SHORT: Workload = Workload::PAIR.ordering(60).against(B, 50);
/// 初めから足りない、A の注文。
const TOO_MANY: Workload = Workload::PAIR.ordering(120).solo();

/// ステップ 9 の帳簿を、キャンセルのある帳簿に替えたもの。
pub const EXAM: Step = Step {
    properties: Properties::of(&[Settled, Conduct, OneInspector, WithinLease, Progress]),
    mends_accident: false,
    runs_short: true,
    // `APPLY` のほかのリクエストには、ステップ 7 のとおりに答える。
    rules: STEPS[7 - 1].rules,
    servers: &[Role::Lock, Role::Store],
    scopes: &[
        scope(SHORT, 1),
        // 足りる注文の書き込みが、補充の登録と書き込みの間に届く。前の注文のものも、あとの注文のものもある。
        scope(SHORT.solo().followed_by(&[restock(1_000, 30), job(B, 5, 42, 20)]), 1),
        // 止まっていた A のキャンセルが、同じく止まっていた B の古い書き込みより先に届く。
        SearchScope {
            workload: TOO_MANY.followed_by(&[job(B, 1, 42, 20), job(C, 12, 43, 30)]),
            faults: &[Fault::Pause],
            bound: 2,
        },
        // 補充が来なければ、1 分のうちにキャンセルする。
        scope(TOO_MANY.within(60_000), 0),
        // キャンセルした注文が、補充のあとでもう一度届く。
        scope(TOO_MANY.followed_by(&[restock(1_000, 30), job(B, 5, 41, 120)]), 2),
        // キャンセルと補充のあとで、別の注文と、キャンセルした注文が届く。
        scope(SHORT.followed_by(&[restock(5_000, 80), job(C, 6, 43, 50), job(A, 7, 42, 50)]), 1),
    ],
    ..STEPS[LAST_PROGRAM_STEP - 1]
};

/// 長く動かす実行で、引き受ける注文とキャンセルする注文の、それぞれの数。
const ROUNDS: u64 = 1_100;
/// 長く動かす実行の設定。注文ごとの期限は、[`next_move_since`] が決める。
const LONG: Setup = Setup { skips_polls: true, limit: 30 * 24 * 60 * 60 * 1_000, ..Setup::STORY };

/// `workload` に、ステップ 9 の故障を `bound` 個まで入れる探索。
const fn scope(workload: Workload, bound: usize) -> SearchScope {
    SearchScope { workload, faults: STEPS[LAST_PROGRAM_STEP - 1].faults, bound }
}

/// `second` 秒に `client` へ届く、`quantity` 個の注文 `id`。
const fn job(client: Client, second: u64, id: u64, quantity: u64) -> Job {
    Job { client, at: second * 1_000, order: Order { id, quantity, ..Setup::STORY.order(client) } }
}

/// 判定して、試したことを返す。
///
/// # Errors
///
/// 初めに見つかった、害か仕様違反のある実行。
pub fn check(subject: &dyn Subject) -> Result<Coverage, Box<Verdict>> {
    confirmed(subject, try_everything(subject))
}

/// この課題の主題である足りなくなる注文を試してから、これまでのステップの仕様を試す。
fn try_everything(subject: &dyn Subject) -> Judged<Coverage> {
    let mut coverage = Step { servers: &[], ..EXAM }.try_everything(subject)?;
    coverage.outages += age_store(subject)?;

    let servers = Step { scopes: &[], ..EXAM }.try_everything(subject)?;
    coverage.sequences += servers.sequences;
    coverage.outages += servers.outages;
    for earlier in &STEPS[..LAST_PROGRAM_STEP] {
        let mut searched = Coverage::default();
        Step { scopes: earlier.scopes, ..EXAM }.search(subject, &mut searched)?;
        coverage.runs += searched.runs;
        coverage.is_cut_short |= searched.is_cut_short;
    }
    coverage.walks += Step { runs_short: false, ..EXAM }.walk_all(subject)?;
    Ok(coverage)
}

/// 引き受ける注文とキャンセルする注文を交互に処理させ、その間のストアの電源断を試す。
/// 最後に補充して、古い注文をもう一度届ける。試した電源断の数を返す。
///
/// # Errors
///
/// 初めに見つかった、害か仕様違反のある実行。
pub fn age_store(subject: &dyn Subject) -> Judged<usize> {
    let properties = EXAM.properties;
    let probe = Probe { roles: &[Role::Store], every: 40, script: redeliver, properties };
    let title = "在庫は 100 個である。1 個の注文と、在庫の足りない注文が、交互に届き続ける。";
    let mut trunk =
        BranchingRun::new(subject, fitted(LONG, properties), EXAM.rules, probe, title.into());
    let orders = (0..2 * ROUNDS).map(|nth| {
        let quantity = if nth % 2 == 0 { 1 } else { INITIAL_STOCK };
        Order { id: order_of(nth), quantity, ..LONG.order(A) }
    });
    for (nth, order) in (0..).zip(orders.clone()) {
        // 記録から起動したストアを、長く動かす。
        if nth == 4 {
            trunk.cut_power(Role::Store)?;
        }
        // 在庫が半分になったら、元に戻す。
        if nth % 100 == 0 && nth > 0 {
            refill(&mut trunk, 50)?;
        }
        process(&mut trunk, A, order)?;
    }

    trunk.stop_branching();
    refill(&mut trunk, PLENTY)?;
    // メモリから捨てた決定は、再起動すると戻ることがあるので、その前とあとの両方で届ける。
    // 間引く幅は、どちらの決定も届くように、奇数にする。
    for order in orders.clone().step_by(7) {
        process(&mut trunk, B, order)?;
    }
    trunk.cut_power(Role::Store)?;
    for order in orders.step_by(5) {
        process(&mut trunk, B, order)?;
    }
    trunk.play(Move::Audit)?;
    Ok(trunk.outages())
}

/// `client` に `order` を渡し、終わるまで進める。
fn process(trunk: &mut BranchingRun, client: Client, order: Order) -> Judged {
    trunk.play(Move::Start(client, order))?;
    trunk.settle()
}

/// `quantity` 個を補充する。
fn refill(trunk: &mut BranchingRun, quantity: u64) -> Judged {
    process(trunk, Admin, restock(trunk.run().world().now(), quantity).order)
}

/// ストアが落ちたあとの分岐。古い書き込みを送り、補充して、最初と最近の注文をもう一度届ける。
fn redeliver(trunk: &Run, branch: &mut Run, _: Role) {
    // ロックサーバーは元の実行が使っているので、この分岐のものを、記録から起動する。
    cut_power(branch, Role::Lock);
    // いまの応答は、途中で落とす分岐では届いていないので、その前の登録を探す。
    let mut earlier = trunk.events().iter().filter_map(answered).rev().skip(1);
    let registered = earlier.find_map(|exchange| match exchange {
        (Request::Register { token }, Reply::Value(_)) => Some(token),
        _ => None,
    });
    if let Some(token @ 2..) = registered {
        branch.send(C, Request::Write { token: token - 1, value: PLENTY });
    }
    settle(branch);

    branch.start_with(Admin, restock(branch.world().now(), PLENTY).order);
    settle(branch);
    let started =
        trunk.events().iter().filter(|it| it.what == EventKind::Started && it.client != Admin);
    let orders = started.filter_map(|event| event.order);
    for order in orders.clone().rev().take(2).chain(orders.take(2)) {
        branch.start_with(C, order);
        settle(branch);
    }
    branch.play(Move::Audit);
}

/// 分岐のワーカーが、注文を終えるまで進める。
fn settle(branch: &mut Run) {
    let started = branch.world().now();
    while let Some(next) = next_move_since(branch, started) {
        branch.play(next);
    }
}
