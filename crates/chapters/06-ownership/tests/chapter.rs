//! 第 6 章「持ち主を見分ける」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use ownership::lock::Lock;
use scenario::*;
use track::{Disk, Program};

// 時系列

/// 前の章のプログラムで起こす事故。`Twin` は、A と同じ名前で動く 2 つ目のプロセス(A')である。
#[test]
fn a_late_release_frees_a_namesakes_lock() {
    let view = View { shows_names: true, ..View::MACHINE };
    let mut run = Scenario::new(&read_modify_write::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.before(A, Release);
    run.pause(A);
    run.order(Twin, 2);
    run.after(Twin, Inspect);
    run.wait(1_000);
    run.resume(A);
    run.after(A, Release);
    run.order(B, 5);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: read_modify_write、リース期間: 10 秒
    手  秒  二重  A  A'  B  ロック      検品機   出来事
    0   0                   (空き)      (空き)
    1   0         |         A 期限 10   (空き)   A: 取得、名前 A
    2   0         |         A 期限 10   A        A: 検品
    3   2         :         A 期限 10   (空き)   A:【故障】9 秒の停止
    4   10        :         (空き)      (空き)   ロック: 失効
    5   10  !!    :  |      A' 期限 20  (空き)   A': 取得、名前 A
    6   10  !!    :  |      A' 期限 20  A'       A': 検品
    7   11  !!    |  |      A' 期限 20  A'       A: 再開
    8   11           |      (空き)      A'       A: 解放 -> ロック: A' の分を外す
    9   11  !!       |   |  B 期限 21   A'       B: 取得、名前 B
    10  11  !!       |   |  B 期限 21   A' と B  B: 検品
                                                 【害】同時に検品
    結末: 【害】A' が検品している最中に、B も検品機を使った
    ");
    pin_figure!(run.figure("late_release", "遅れた解放が、ほかのプロセスのロックを外す"));
}

/// 同じ筋書きで、ロックサーバーだけをこの章のものに替える。
/// ワーカーも替えると名前が重ならなくなり、トークンの照合が効いたのかどうかが分からない。
#[test]
fn checking_the_token_stops_the_late_release() {
    let program = Program {
        name: "ownership(ワーカーは第 5 章)",
        worker: read_modify_write::PROGRAM.worker,
        ..ownership::PROGRAM
    };
    let view = View { shows_refusals: true, ..View::MACHINE };
    let mut run = Scenario::new(&program).ttl(10_000).view(view);
    run.order(A, 3);
    run.before(A, Release);
    run.pause(A);
    run.order(Twin, 2);
    run.after(Twin, Inspect);
    run.wait(1_000);
    run.resume(A);
    run.after(A, Release);
    run.order(B, 5);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: ownership(ワーカーは第 5 章)、リース期間: 10 秒
    手  秒  二重  A  A'  B  ロック      検品機  出来事
    0   0                   (空き)      (空き)
    1   0         |         A 期限 10   (空き)  A: 取得、トークン 1
    2   0         |         A 期限 10   A       A: 検品
    3   2         :         A 期限 10   (空き)  A:【故障】9 秒の停止
    4   2         :         A 期限 10   (空き)  A': 取得 拒否、続く 79 回も拒否
    5   10        :         (空き)      (空き)  ロック: 失効
    6   10  !!    :  |      A' 期限 20  (空き)  A': 取得、トークン 2
    7   10  !!    :  |      A' 期限 20  A'      A': 検品
    8   11  !!    |  |      A' 期限 20  A'      A: 再開
    9   11           |      A' 期限 20  A'      A: 解放 拒否
    10  11           |      A' 期限 20  A'      B: 取得 拒否、続く 9 回も拒否
    11  12                  (空き)      (空き)  A': 解放
    12  12               |  B 期限 22   (空き)  B: 取得、トークン 3
    13  12               |  B 期限 22   B       B: 検品
    結末: 二重取得は起きたが、害には至らなかった
    ");
    run.show();
}

#[test]
fn a_lost_grant_is_recognised_by_its_name() {
    let view = View { shows_names: true, shows_cleanup: true, ..View::STOCK };
    let mut run = Scenario::new(&ownership::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.lose(A, Acquire);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: ownership、リース期間: 10 秒
    手  秒  二重  A  ロック     在庫  出来事
    0   0            (空き)     100
    1   0            A 期限 10  100   A: 取得、名前 A-1
                                      A:【故障】応答の消失
    2   3            A 期限 10  100   A: タイムアウト
    3   3         |  A 期限 10  100   A: 取得 再送
    4   3         |  A 期限 10  100   A: 登録 -> 在庫: 読取 100
    5   5         |  A 期限 10  97    A: 書込 97、トークン 1 -> 在庫: 受理
    6   5            (空き)     97    A: 解放
    結末: 在庫は 97 で、注文と合っている
    ");
    pin_figure!(
        run.figure("lost_reply", "取得の応答が失われても、自分のリースが切れるのを待たずに済む")
    );
}

// 規則

/// 時刻 `now`(ミリ秒)に 1 行のリクエストを送り、応答の行を返す。
fn ask(lock: &mut Lock, now: u64, request: &str) -> String {
    lock.handle(now, request.parse().unwrap()).to_string()
}

#[test]
fn a_release_needs_the_current_token_not_just_the_name() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    ask(&mut lock, 10_000, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 11_000, "RELEASE A 1"), "REFUSED");
    assert_eq!(ask(&mut lock, 11_000, "RELEASE A 2"), "OK");
}

#[test]
fn a_renewal_needs_the_current_token_not_just_the_name() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    ask(&mut lock, 10_000, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 11_000, "RENEW A 1"), "REFUSED");
    assert_eq!(ask(&mut lock, 11_000, "RENEW A 2"), "GRANTED 2 10000");
}

#[test]
fn the_right_token_under_another_name_is_refused() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 0, "RENEW B 1"), "REFUSED");
    assert_eq!(ask(&mut lock, 0, "RELEASE B 1"), "REFUSED");
}

#[test]
fn the_worker_keeps_its_name_while_it_retries_an_acquisition() {
    let mut run = Scenario::new(&ownership::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.lose(A, Acquire);
    run.finish();
    assert_eq!(
        run.calls(A, &[Acquire]),
        ["ACQUIRE A-1 -> GRANTED 1 10000", "ACQUIRE A-1 -> BUSY A-1 1 6900"]
    );
}

#[test]
fn the_worker_takes_a_new_name_for_each_acquisition() {
    let mut run = Scenario::new(&ownership::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.lose(A, Register);
    run.finish();
    assert_eq!(run.calls(A, &[Release]), ["RELEASE A-1 1 -> OK", "RELEASE A-2 2 -> OK"]);
}

#[test]
fn the_worker_never_takes_anothers_lease_for_its_own() {
    let mut run = Scenario::new(&ownership::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.order(Twin, 2);
    run.finish();
    assert_eq!(run.calls(Twin, &[Write]), ["WRITE 2 95 -> OK"]);
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&ownership::PROGRAM, 6);
}
