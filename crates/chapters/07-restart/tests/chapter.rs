//! 第 7 章「再起動に耐える」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use restart::lock::Lock;
use restart::store::Store;
use scenario::Tokens;
use scenario::*;
use track::{Disk, Reply, Request};

// 時系列

/// 前の章のプログラムで起こす事故。
#[test]
fn a_forgetful_lock_reuses_a_token() {
    let view = View { shows_refusals: true, ..View::STOCK };
    let mut run = Scenario::new(&ownership::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.wait(1_000);
    run.restart(Server::Lock);
    run.order(B, 5);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: ownership、リース期間: 10 秒
    手  秒  二重  A  B  ロック     在庫  出来事
    0   0               (空き)     100
    1   0         |     A 期限 10  100   A: 取得、トークン 1
    2   0         |     A 期限 10  100   A: 登録 -> 在庫: 読取 100
    3   1         |     (空き)     100   ロック:【故障】再起動でメモリを失う
    4   1   !!    |  |  B 期限 11  100   B: 取得、トークン 1
    5   1   !!    |  |  B 期限 11  100   B: 登録 -> 在庫: 読取 100
    6   2   !!    |  |  B 期限 11  97    A: 書込 97、トークン 1 -> 在庫: 受理
    7   2            |  B 期限 11  97    A: 解放 拒否
    8   3            |  B 期限 11  95    B: 書込 95、トークン 1 -> 在庫: 受理
                                         【害】更新の消失(6 手目の「97」)
    結末: 【害】在庫は 95 になった。正しくは 92 で、A の 3 個が消えた
    ");
    pin_figure!(run.figure("forgets", "再起動したロックサーバーが、同じトークンをもう一度渡す"));
}

/// 同じ筋書きを、この章のプログラムで実行する。
#[test]
fn a_restarted_lock_waits_out_the_old_lease() {
    let view = View { shows_refusals: true, ..View::STOCK };
    let mut run = Scenario::new(&restart::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.wait(1_000);
    run.restart(Server::Lock);
    run.order(B, 5);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: restart、リース期間: 10 秒
    手  秒  二重  A  B  ロック     在庫  出来事
    0   0               (空き)     100
    1   0         |     A 期限 10  100   A: 取得、トークン 1
    2   0         |     A 期限 10  100   A: 登録 -> 在庫: 読取 100
    3   1         |     (空き)     100   ロック:【故障】再起動でメモリを失う
    4   1         |     (空き)     100   B: 取得 拒否、続く 99 回も拒否
                                         ロック: 失効を待つ
    5   2         |     (空き)     97    A: 書込 97、トークン 1 -> 在庫: 受理
    6   2               (空き)     97    A: 解放 拒否
    7   11           |  B 期限 21  97    B: 取得、トークン 2
    8   11           |  B 期限 21  97    B: 登録 -> 在庫: 読取 97
    9   13           |  B 期限 21  92    B: 書込 92、トークン 2 -> 在庫: 受理
    結末: 在庫は 92 で、注文と合っている
    ");
    pin_figure!(run.figure("waits", "再起動したロックサーバーは、前のリースが切れるまで貸さない"));
    run.show();
}

#[test]
fn a_registration_survives_a_power_cut() {
    let mut run = Scenario::new(&restart::PROGRAM).ttl(10_000).view(View::STOCK);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Inspect);
    run.wait(1_000);
    run.cut_power(Server::Store);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: restart、リース期間: 10 秒
    手  秒  二重  A  B  ロック     在庫  出来事
    0   0               (空き)     100
    1   0         |     A 期限 10  100   A: 取得、トークン 1
    2   0         |     A 期限 10  100   A: 登録 -> 在庫: 読取 100
    3   2         :     A 期限 10  100   A:【故障】9 秒の停止
    4   10        :     (空き)     100   ロック: 失効
    5   10  !!    :  |  B 期限 20  100   B: 取得、トークン 2
    6   10  !!    :  |  B 期限 20  100   B: 登録 -> 在庫: 読取 100
    7   11  !!    :  |  B 期限 20  100   在庫:【故障】電源断で未同期の記録を失う
    8   11  !!    |  |  B 期限 20  100   A: 再開
    9   11           |  B 期限 20  100   A: 書込 97、トークン 1 -> 在庫: 1 < 2 なので拒否
                                         【保護】消失を防止
    10  12           |  B 期限 20  95    B: 書込 95、トークン 2 -> 在庫: 受理
    11  12              (空き)     95    B: 解放
    12  12        |     A 期限 22  95    A: 取得、トークン 3
    13  12        |     A 期限 22  95    A: 登録 -> 在庫: 読取 95
    14  14        |     A 期限 22  92    A: 書込 92、トークン 3 -> 在庫: 受理
    結末: 【保護】在庫は 92 で、注文と合っている
    ");
}

/// 電源断の代わりに、B の登録が届いていないレプリカに切り替わる。`sync` では防げない。
#[test]
fn a_failover_loses_a_registration() {
    let view = View { tokens: Tokens::Compared, ..View::STOCK };
    let mut run = Scenario::new(&restart::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Inspect);
    run.wait(1_000);
    run.roll_back(Server::Store, 1);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: restart、リース期間: 10 秒
    手  秒  二重  A  B  ロック     在庫  出来事
    0   0               (空き)     100   在庫: 最大のトークン 0
    1   0         |     A 期限 10  100   A: 取得、トークン 1
    2   0         |     A 期限 10  100   A: 登録 -> 在庫: 読取 100
                                         在庫: 最大のトークン 1
    3   2         :     A 期限 10  100   A:【故障】9 秒の停止
    4   10        :     (空き)     100   ロック: 失効
    5   10  !!    :  |  B 期限 20  100   B: 取得、トークン 2
    6   10  !!    :  |  B 期限 20  100   B: 登録 -> 在庫: 読取 100
                                         在庫: 最大のトークン 2
    7   11  !!    :  |  B 期限 20  100   在庫:【故障】巻き戻りで記録を失う
                                         在庫: 最大のトークン ?
    8   11  !!    |  |  B 期限 20  100   A: 再開
    9   11  !!    |  |  B 期限 20  97    A: 書込 97、トークン 1 -> 在庫: 受理
                                         在庫: 最大のトークン 1
    10  12           |  B 期限 20  95    B: 書込 95、トークン 2 -> 在庫: 受理
                                         在庫: 最大のトークン 2
                                         【害】更新の消失(9 手目の「97」)
    結末: 【害】在庫は 95 になった。正しくは 92 で、A の 3 個が消えた
    ");
    pin_figure!(run.figure("failed_over", "遅れたレプリカへのフェイルオーバーで、登録が失われる"));
}

/// ロックサーバーだけが、A と B の取得より前のバックアップに戻る。
#[test]
fn a_restored_lock_hands_out_stale_tokens() {
    let view = View::STOCK;
    let mut run = Scenario::new(&restart::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.after(A, Release);
    run.order(B, 5);
    run.after(B, Release);
    run.roll_back(Server::Lock, 2);
    run.order(C, 2);
    run.after(C, Register);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: restart、リース期間: 10 秒
    手  秒  二重  A  B  C  ロック     在庫  出来事
    0   0                  (空き)     100
    1   0         |        A 期限 10  100   A: 取得、トークン 1
    2   0         |        A 期限 10  100   A: 登録 -> 在庫: 読取 100
    3   2         |        A 期限 10  97    A: 書込 97、トークン 1 -> 在庫: 受理
    4   2                  (空き)     97    A: 解放
    5   2            |     B 期限 12  97    B: 取得、トークン 2
    6   2            |     B 期限 12  97    B: 登録 -> 在庫: 読取 97
    7   4            |     B 期限 12  92    B: 書込 92、トークン 2 -> 在庫: 受理
    8   4                  (空き)     92    B: 解放
    9   4                  (空き)     92    ロック:【故障】巻き戻りで記録を失う
    10  4               |  C 期限 14  92    C: 取得、トークン 1
    11  4                  C 期限 14  92    C: 登録 -> 在庫: 1 < 2 なので拒否
                                            【害】持ち主を拒否
    結末: 【害】最新の持ち主である C が、ストアに拒否された
    ");
    pin_figure!(run.figure("restored", "トークンが戻ると、正しい持ち主が拒否される"));
}

// 規則

/// 時刻 `now`(ミリ秒)に 1 行のリクエストを送り、応答の行を返す。
fn ask(lock: &mut Lock, now: u64, request: &str) -> String {
    lock.handle(now, request.parse().unwrap()).to_string()
}

#[test]
fn a_token_is_synced_before_it_is_granted() {
    let mut run = Scenario::new(&restart::PROGRAM).ttl(10_000);
    run.send(A, "ACQUIRE A");
    run.cut_power(Server::Lock);
    run.wait(10_000);
    run.send(B, "ACQUIRE B");
    assert_eq!(run.calls(B, &[Acquire]), ["ACQUIRE B -> GRANTED 2 10000"]);
}

#[test]
fn tokens_go_on_from_the_last_one_after_a_restart() {
    let disk = Disk::default();
    let mut lock = Lock::new(10_000, disk.clone());
    ask(&mut lock, 0, "ACQUIRE A");
    ask(&mut lock, 10_000, "ACQUIRE B");
    ask(&mut lock, 10_000, "RELEASE B 2");

    let mut restarted = Lock::new(10_000, disk);
    assert_eq!(ask(&mut restarted, 20_000, "ACQUIRE C"), "GRANTED 3 10000");
}

#[test]
fn nothing_is_granted_for_exactly_one_lease_length_after_a_restart() {
    let disk = Disk::default();
    ask(&mut Lock::new(10_000, disk.clone()), 0, "ACQUIRE A");

    let mut restarted = Lock::new(10_000, disk);
    assert_eq!(ask(&mut restarted, 9_999, "ACQUIRE B"), "REFUSED");
    assert_eq!(ask(&mut restarted, 10_000, "ACQUIRE B"), "GRANTED 2 10000");
}

#[test]
fn the_wait_is_the_old_lease_length_not_the_new_setting() {
    let disk = Disk::default();
    ask(&mut Lock::new(10_000, disk.clone()), 0, "ACQUIRE A");

    let mut restarted = Lock::new(3_000, disk);
    assert_eq!(ask(&mut restarted, 9_999, "ACQUIRE B"), "REFUSED");
}

#[test]
fn a_write_is_synced_before_it_is_accepted() {
    let mut run = Scenario::new(&restart::PROGRAM).ttl(10_000);
    run.send(A, "WRITE 1 97");
    run.cut_power(Server::Store);
    run.send(B, "READ");
    assert_eq!(run.calls(B, &[Read]), ["READ -> VALUE 97"]);
}

#[test]
fn the_store_restarts_from_its_last_stock_and_largest_token() {
    let disk = Disk::default();
    let mut store = Store::new(disk.clone());
    store.handle(Request::Write { token: 1, value: 97 });
    store.handle(Request::Write { token: 2, value: 92 });

    let mut restarted = Store::new(disk);
    assert_eq!(restarted.handle(Request::Read), Reply::Value(92));
    assert_eq!(restarted.handle(Request::Write { token: 1, value: 97 }), Reply::Stale { max: 2 });
}

#[test]
fn stock_and_token_are_saved_in_one_record() {
    let disk = Disk::default();
    Store::new(disk.clone()).handle(Request::Write { token: 1, value: 97 });
    assert_eq!(disk.records(), [[97, 1]]);
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&restart::PROGRAM, 7);
}
