//! 第 3 章「二重取得」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use double_acquisition::store::Store;
use scenario::*;
use track::{Disk, Verb};

// 時系列

#[test]
fn a_paused_holder_erases_an_update() {
    let view = View::PLAIN.without_tokens();
    // ANCHOR: accident
    let mut run = Scenario::new(&double_acquisition::PROGRAM).ttl(10_000).view(view);
    // A に 3 個の注文を渡し、書く直前で止める。
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    // B が 5 個の注文を書いたら、A を再開する。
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
    // ANCHOR_END: accident
    pin_figure!(run.figure("gc_pause", "持ち主が止まっている間に、次の持ち主が書く"));
    run.show();
}

/// A は 9 秒かけて 1 箱を検品し、時計を見て期限の前だと確かめたあとで止まる。
#[test]
fn checking_the_clock_first_does_not_help() {
    let view =
        View { verbs: &[Verb::Read, Verb::Now, Verb::Write], ..View::PLAIN.without_tokens() };
    let mut run = Scenario::new(&double_acquisition::CAREFUL).ttl(10_000).view(view);
    run.long_order(A, 3, 1, 9_000);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Write);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: double_acquisition::CAREFUL、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100
    1   0         |     100   A: ロック取得、読取 100
    2   9         |     100   A: 期限内
    3   9         :     100   A:【故障】3 秒の停止
    4   10        :     100   A: ロック失効
    5   10  !!    :  |  100   B: ロック取得、読取 100
    6   12  !!    :  |  95    B: 書込 95 -> 在庫: 受理
    7   12  !!    |  |  95    A: 再開
    8   12  !!    |  |  97    A: 書込 97 -> 在庫: 受理
                              【害】更新の消失(6 手目の「95」)
    結末: 【害】在庫は 97 になった。正しくは 92 で、B の 5 個が消えた
    ");
    pin_figure!(run.figure("check_then_pause", "時計を見たあとで止まれば、書いてしまう"));
}

#[test]
fn a_delayed_write_erases_an_update() {
    let view = View::PLAIN.without_tokens();
    let mut run = Scenario::new(&double_acquisition::PROGRAM).ttl(10_000).view(view);
    run.order(A, 3);
    run.hold(A, Write);
    run.after(A, Release);
    run.order(B, 5);
    run.after(B, Write);
    run.land();
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: double_acquisition、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100
    1   0         |     100   A: ロック取得、読取 100
    2   2         |     100   A: 送信 97
                              A:【故障】5 秒の遅延
    3   5         |     100   A: タイムアウト
    4   5               100   A: 解放
    5   5            |  100   B: ロック取得、読取 100
    6   7            |  95    B: 書込 95 -> 在庫: 受理
    7   7            |  97    A: 2 手目の「送信 97」 -> 在庫: 受理
                              【害】更新の消失(6 手目の「95」)
    結末: 【害】在庫は 97 になった。正しくは 92 で、B の 5 個が消えた
    ");
    pin_figure!(run.figure("delayed_packet", "誰も止まらず、書き込みだけが遅れて届く"));
}

// 規則

/// 1 行のリクエストを送り、応答の行を返す。
fn ask(store: &mut Store, request: &str) -> String {
    store.handle(request.parse().unwrap()).to_string()
}

#[test]
fn the_store_accepts_every_write_whatever_its_token() {
    let mut store = Store::new(Disk::default());
    assert_eq!(ask(&mut store, "READ"), "VALUE 100");
    assert_eq!(ask(&mut store, "WRITE 2 95"), "OK");
    assert_eq!(ask(&mut store, "WRITE 1 97"), "OK");
    assert_eq!(ask(&mut store, "READ"), "VALUE 97");
}

#[test]
fn the_worker_reads_and_writes_between_acquire_and_release() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.finish();
    assert_eq!(
        run.calls(A, &[Acquire, Read, Write, Release]),
        [
            "ACQUIRE A -> GRANTED 1 10000",
            "READ -> VALUE 100",
            "WRITE 1 97 -> OK",
            "RELEASE A 1 -> OK"
        ]
    );
}

#[test]
fn the_worker_inspects_every_box_and_ships_the_quantity() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM).ttl(10_000);
    run.long_order(A, 3, 2, 1_000);
    run.finish();
    assert_eq!(run.calls(A, &[Inspect, Ship]), ["INSPECT -> OK", "INSPECT -> OK", "SHIP 3 -> OK"]);
}

#[test]
fn the_second_worker_waits_while_the_lock_is_busy() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.order(B, 5);
    run.finish();
    assert_eq!(run.calls(B, &[Read, Write]), ["READ -> VALUE 97", "WRITE 2 92 -> OK"]);
}

#[test]
fn the_clock_check_catches_only_a_pause_before_it() {
    let mut run = Scenario::new(&double_acquisition::CAREFUL).ttl(10_000);
    run.order(A, 3);
    run.after(A, Inspect);
    run.pause(A);
    run.wait(10_000);
    run.resume(A);
    run.finish();
    assert!(run.calls(A, &[Write]).is_empty());
}

#[test]
fn a_longer_lease_is_broken_by_a_longer_pause() {
    for ttl in [10_000, 60_000, 300_000] {
        let mut run = Scenario::new(&double_acquisition::PROGRAM).ttl(ttl);
        run.order(A, 3);
        run.before(A, Write);
        run.pause(A);
        run.order(B, 5);
        run.after(B, Write);
        run.resume(A);
        run.finish();
        assert_eq!(run.stock(), 97);
    }
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&double_acquisition::PROGRAM, 3);
}
