//! 第 4 章「フェンシングトークン」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use fencing::store::Store;
use scenario::*;
use track::Disk;

// 時系列

/// 前の章のプログラムで起こす事故。
#[test]
fn without_fencing_a_stale_write_is_accepted() {
    let view = View::PLAIN.without_tokens();
    let mut run = Scenario::new(&double_acquisition::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Write);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: double_acquisition、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100
    1   0         |     100   A: ロック取得、読取 100
    2   2         :     100   A:【故障】10 秒の停止
    3   10        :     100   A: ロック失効
    4   10  !!    :  |  100   B: ロック取得、読取 100
    5   12  !!    :  |  95    B: 書込 95 -> 在庫: 受理
    6   12  !!    |  |  95    A: 再開
    7   12  !!    |  |  97    A: 書込 97 -> 在庫: 受理
                              【害】更新の消失(5 手目の「95」)
    結末: 【害】在庫は 97 になった。正しくは 92 で、B の 5 個が消えた
    ");
    pin_figure!(run.figure("gc_pause_unfenced", "フェンシング無: 古い書き込みも受理される"));
}

/// 同じ筋書きを、この章のプログラムで実行する。
#[test]
fn a_stale_write_is_refused() {
    let mut run = Scenario::new(&fencing::PROGRAM).ttl(10_000).view(View::PLAIN);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Write);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: fencing、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100   在庫: 最大のトークン 0
    1   0         |     100   A: ロック取得、トークン 1、読取 100
    2   2         :     100   A:【故障】10 秒の停止
    3   10        :     100   A: ロック失効
    4   10  !!    :  |  100   B: ロック取得、トークン 2、読取 100
    5   12  !!    :  |  95    B: 書込 95、トークン 2 -> 在庫: 受理
                              在庫: 最大のトークン 2
    6   12  !!    |  |  95    A: 再開
    7   12           |  95    A: 書込 97、トークン 1 -> 在庫: 拒否
                              【保護】トークン 1 は 2 より古い
    8   12              95    B: 解放
    9   12        |     95    A: ロック取得、トークン 3、読取 95
    10  14        |     92    A: 書込 92、トークン 3 -> 在庫: 受理
                              在庫: 最大のトークン 3
    結末: 【保護】A は拒否されてやり直し、在庫は正しく 92 になった
    ");
    pin_figure!(run.figure("gc_pause", "フェンシング有: 古い書き込みは拒否される"));
    run.show();
}

#[test]
fn a_delayed_write_is_refused_too() {
    let mut run = Scenario::new(&fencing::PROGRAM).ttl(10_000).view(View::PLAIN);
    run.order(A, 3);
    run.hold(A, Write);
    run.after(A, Release);
    run.order(B, 5);
    run.after(B, Write);
    run.land();
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: fencing、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100   在庫: 最大のトークン 0
    1   0         |     100   A: ロック取得、トークン 1、読取 100
    2   2         |     100   A: 送信 97、トークン 1
                              A:【故障】5 秒の遅延
    3   5         |     100   A: タイムアウト
    4   5               100   A: 解放
    5   5            |  100   B: ロック取得、トークン 2、読取 100
    6   7            |  95    B: 書込 95、トークン 2 -> 在庫: 受理
                              在庫: 最大のトークン 2
    7   7            |  95    A: 2 手目の「送信 97、トークン 1」 -> 在庫: 拒否
                              【保護】トークン 1 は 2 より古い
    8   7               95    B: 解放
    9   7         |     95    A: ロック取得、トークン 3、読取 95
    10  9         |     92    A: 書込 92、トークン 3 -> 在庫: 受理
                              在庫: 最大のトークン 3
    結末: 【保護】A の 97 は拒否され、在庫は 92 になった
    ");
    pin_figure!(run.figure("delayed_packet", "書き込みだけが遅れても、拒否される"));
}

// 規則

/// 1 行のリクエストを送り、応答の行を返す。
fn ask(store: &mut Store, request: &str) -> String {
    store.handle(request.parse().unwrap()).to_string()
}

#[test]
fn an_older_token_is_refused_and_told_the_largest() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "WRITE 2 95");
    assert_eq!(ask(&mut store, "WRITE 1 97"), "STALE 2");
}

#[test]
fn a_refused_write_changes_nothing() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "WRITE 3 95");
    ask(&mut store, "WRITE 1 97");
    assert_eq!(ask(&mut store, "READ"), "VALUE 95");
    assert_eq!(ask(&mut store, "WRITE 2 98"), "STALE 3");
}

#[test]
fn the_same_token_may_write_twice() {
    let mut store = Store::new(Disk::default());
    assert_eq!(ask(&mut store, "WRITE 1 97"), "OK");
    assert_eq!(ask(&mut store, "WRITE 1 94"), "OK");
}

#[test]
fn a_newer_token_is_accepted_and_remembered() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "WRITE 1 97");
    assert_eq!(ask(&mut store, "WRITE 5 92"), "OK");
    assert_eq!(ask(&mut store, "READ"), "VALUE 92");
    assert_eq!(ask(&mut store, "WRITE 4 90"), "STALE 5");
}

#[test]
fn a_refused_worker_acquires_and_reads_again() {
    let mut run = Scenario::new(&fencing::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Write);
    run.resume(A);
    run.finish();
    assert_eq!(
        run.calls(A, &[Read, Write]),
        ["READ -> VALUE 100", "WRITE 1 97 -> STALE 2", "READ -> VALUE 95", "WRITE 3 92 -> OK"]
    );
}

#[test]
fn the_worker_ships_only_after_an_accepted_write() {
    let mut run = Scenario::new(&fencing::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Write);
    run.resume(A);
    run.finish();
    assert_eq!(
        run.calls(A, &[Write, Ship]),
        ["WRITE 1 97 -> STALE 2", "WRITE 3 92 -> OK", "SHIP 3 -> OK"]
    );
}

#[test]
fn a_write_that_timed_out_does_not_count_as_accepted() {
    let mut run = Scenario::new(&fencing::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.hold(A, Write);
    run.after(A, Release);
    assert_eq!(run.shipped(), 0);
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&fencing::PROGRAM, 4);
}
