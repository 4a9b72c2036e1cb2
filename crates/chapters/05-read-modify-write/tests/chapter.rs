//! 第 5 章「読んで書き戻す処理と更新の消失」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use read_modify_write::store::Store;
use scenario::*;
use track::{Disk, Reply, Request};

// 時系列

/// 前の章のプログラムで起こす事故。A は、B が読んだあと、書く前に再開する。
#[test]
fn fencing_alone_still_loses_an_update() {
    let mut run = Scenario::new(&fencing::PROGRAM).ttl(10_000).view(View::PLAIN);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Inspect);
    run.wait(1_000);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: fencing、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100   在庫: 最大のトークン 0
    1   0         |     100   A: ロック取得、トークン 1、読取 100
    2   2         :     100   A:【故障】9 秒の停止
    3   10        :     100   A: ロック失効
    4   10  !!    :  |  100   B: ロック取得、トークン 2、読取 100
    5   11  !!    |  |  100   A: 再開
    6   11  !!    |  |  97    A: 書込 97、トークン 1 -> 在庫: 受理
                              在庫: 最大のトークン 1
    7   12           |  95    B: 書込 95、トークン 2 -> 在庫: 受理
                              在庫: 最大のトークン 2
                              【害】更新の消失(6 手目の「97」)
    結末: 【害】在庫は 95 になった。正しくは 92 で、A の 3 個が消えた
    ");
    pin_figure!(run.figure("lost_update", "フェンシングがあっても、更新が消える"));
}

/// 同じ筋書きを、この章のプログラムで実行する。
#[test]
fn registering_before_reading_closes_the_gap() {
    let mut run = Scenario::new(&read_modify_write::PROGRAM).ttl(10_000).view(View::PLAIN);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Inspect);
    run.wait(1_000);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: read_modify_write、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100   在庫: 最大のトークン 0
    1   0         |     100   A: ロック取得、トークン 1、登録 -> 在庫: 読取 100
                              在庫: 最大のトークン 1
    2   2         :     100   A:【故障】9 秒の停止
    3   10        :     100   A: ロック失効
    4   10  !!    :  |  100   B: ロック取得、トークン 2、登録 -> 在庫: 読取 100
                              在庫: 最大のトークン 2
    5   11  !!    |  |  100   A: 再開
    6   11           |  100   A: 書込 97、トークン 1 -> 在庫: 拒否
                              【保護】トークン 1 は 2 より古い
    7   12           |  95    B: 書込 95、トークン 2 -> 在庫: 受理
    8   12              95    B: 解放
    9   12        |     95    A: ロック取得、トークン 3、登録 -> 在庫: 読取 95
                              在庫: 最大のトークン 3
    10  14        |     92    A: 書込 92、トークン 3 -> 在庫: 受理
    結末: 【保護】A は拒否されてやり直し、在庫は正しく 92 になった
    ");
    pin_figure!(run.figure("register", "読む前に登録すると、古い書き込みが入らない"));
    run.show();
}

// 規則

/// 1 行のリクエストを送り、応答の行を返す。
fn ask(store: &mut Store, request: &str) -> String {
    store.handle(request.parse().unwrap()).to_string()
}

#[test]
fn registering_returns_the_stock_and_leaves_it_unchanged() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "WRITE 1 97");
    assert_eq!(ask(&mut store, "REGISTER 2"), "VALUE 97");
    assert_eq!(ask(&mut store, "READ"), "VALUE 97");
}

#[test]
fn a_registered_token_shuts_out_older_writes() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "REGISTER 2");
    assert_eq!(ask(&mut store, "WRITE 1 97"), "STALE 2");
    assert_eq!(ask(&mut store, "READ"), "VALUE 100");
}

#[test]
fn an_older_registration_is_refused_and_lowers_nothing() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "REGISTER 2");
    assert_eq!(ask(&mut store, "REGISTER 1"), "STALE 2");
    assert_eq!(ask(&mut store, "WRITE 1 97"), "STALE 2");
}

#[test]
fn the_same_token_may_register_again_and_write() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "REGISTER 2");
    assert_eq!(ask(&mut store, "REGISTER 2"), "VALUE 100");
    assert_eq!(ask(&mut store, "WRITE 2 95"), "OK");
}

#[test]
fn a_write_raises_the_largest_token_too() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "WRITE 2 95");
    assert_eq!(ask(&mut store, "REGISTER 1"), "STALE 2");
}

/// 先に送った 97 が遅れて届いても、トークンでは見分けられない。
#[test]
fn writes_with_one_token_can_still_overtake_each_other() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "WRITE 1 92");
    assert_eq!(ask(&mut store, "WRITE 1 97"), "OK");
}

#[test]
fn the_worker_registers_after_every_acquisition() {
    let mut run = Scenario::new(&read_modify_write::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Inspect);
    run.wait(1_000);
    run.resume(A);
    run.finish();
    assert_eq!(
        run.calls(A, &[Register, Read]),
        ["REGISTER 1 -> VALUE 100", "REGISTER 3 -> VALUE 95"]
    );
}

#[test]
fn a_worker_whose_registration_is_refused_starts_over() {
    let mut run = Scenario::new(&read_modify_write::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.after(A, Acquire);
    run.pause(A);
    run.order(B, 5);
    run.finish();
    assert_eq!(
        run.calls(A, &[Register, Write]),
        ["REGISTER 1 -> STALE 2", "REGISTER 3 -> VALUE 95", "WRITE 3 92 -> OK"]
    );
}

#[test]
fn with_compare_and_set_the_first_writer_wins() {
    let mut row = read_modify_write::variants::optimistic(Disk::default());
    row(0, Request::Register { token: 1 });
    row(0, Request::Register { token: 2 });
    assert_eq!(row(0, Request::Write { token: 1, value: 97 }), Reply::Ok);
    assert_eq!(row(0, Request::Write { token: 2, value: 95 }), Reply::Refused);
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&read_modify_write::PROGRAM, 5);
}
