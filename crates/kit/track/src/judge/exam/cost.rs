//! 修了課題 3。故障のない決まった実行で `fsync` を数え、減らしても失うものがないかを確かめる。

use crate::api::io::Order;
use crate::api::protocol::Role;
use crate::engine::{Client, Move, Run, Setup, Subject};
use crate::judge::check::{Coverage, confirmed};
use crate::judge::explore::long_run;
use crate::judge::explore::outage::{BranchingRun, Probe};
use crate::judge::step_table::{LAST_PROGRAM_STEP, STEPS};
use crate::judge::verdict::{Judged, Verdict};

/// 処理させる注文の数。
pub const ORDERS: u64 = 30;
/// 合格になる、いちばん多い回数。
pub const TARGET: usize = 63;
/// ステップ 9 の解答の回数。
pub const BASELINE: usize = 90;
/// この課題の解答の回数。
pub const REFERENCE: usize = 61;
/// 続けて取得する回数。何回かに 1 回だけ保存する答えを、1 万回の区切りの先まで試す。
const GRANTS: u64 = 10_100;

/// サーバーを起動してから、注文を 1 件ずつ処理し終えるまでの `fsync` の回数。
pub fn syncs(subject: &dyn Subject) -> usize {
    let mut run = Run::new(subject, Setup::STORY, &[]);
    for order in orders() {
        run.start_with(Client::A, order);
        run.settle();
    }
    run.world().syncs()
}

/// ステップの判定に加えて試すこと。
/// `fsync` を数える実行と、もっと長く動かしたロックサーバーで、電源を落とす。
///
/// # Errors
///
/// 初めに見つかった、害か仕様違反のある実行。
pub fn check(subject: &dyn Subject) -> Result<Coverage, Box<Verdict>> {
    let counted = confirmed(subject, check_counted_run(subject))?;
    let aged = confirmed(
        subject,
        long_run::check(subject, STEPS[LAST_PROGRAM_STEP - 1].rules, Role::Lock, GRANTS),
    )?;
    Ok(Coverage { outages: counted + aged, ..Coverage::default() })
}

/// `fsync` を数える実行の注文。
fn orders() -> impl Iterator<Item = Order> {
    (1..=ORDERS).map(|id| Order { id, ..Setup::STORY.order(Client::A) })
}

/// `fsync` を数える実行でも、帳簿が合い、どの応答もディスクに届いているか。試した電源断の数を返す。
fn check_counted_run(subject: &dyn Subject) -> Judged<usize> {
    let step = &STEPS[LAST_PROGRAM_STEP - 1];
    let title = format!("A が、3 個の注文を 1 件ずつ、{ORDERS} 件処理する。");
    let probe = Probe { properties: step.properties, ..long_run::PROBE };
    let mut trunk = BranchingRun::new(subject, Setup::STORY, step.rules, probe, title);
    for order in orders() {
        trunk.play(Move::Start(Client::A, order))?;
        trunk.settle()?;
    }
    trunk.play(Move::Audit)?;
    Ok(trunk.outages())
}
