//! 第 9 章「べき等キー」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use idempotency::store::Store;
use pinning::{Figure, Provenance};
use scenario::*;
use track::{Disk, Verb};

// 時系列

/// 倉庫への出荷も描く。
const SHIPPING: View = View { verbs: &[Verb::Read, Verb::Write, Verb::Ship], ..View::STOCK };

/// 前の章のプログラムで起こす事故。落ちた A に、同じ注文がもう一度届く。
#[test]
fn a_redelivered_order_is_done_twice() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000).view(SHIPPING);
    run.order(A, 3);
    run.before(A, Release);
    run.crash(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: clocks、リース期間: 10 秒
    手  秒  二重  A  ロック     在庫  倉庫  出来事
    0   0            (空き)     100   0
    1   0         |  A 期限 10  100   0     A: 取得、トークン 1
    2   0         |  A 期限 10  100   0     A: 登録 -> 在庫: 読取 100
    3   2         |  A 期限 10  97    0     A: 書込 97、トークン 1 -> 在庫: 受理
    4   2         |  A 期限 10  97    3     A: 出荷 3 -> 倉庫: 受理
    5   2         x  A 期限 10  97    3     A:【故障】クラッシュ
    6   10           (空き)     97    3     ロック: 失効
    7   10        |  A 期限 20  97    3     A: 取得、トークン 2
    8   10        |  A 期限 20  97    3     A: 登録 -> 在庫: 読取 97
    9   12        |  A 期限 20  94    3     A: 書込 94、トークン 2 -> 在庫: 受理
                                            【害】二重の反映
    10  12        |  A 期限 20  94    6     A: 出荷 3 -> 倉庫: 受理
                                            【害】二重の出荷
    結末: 【害】在庫は 94 になった。正しくは 97 である
    ");
    pin_figure!(run.figure("redone", "同じ注文を 2 回反映する"));
}

/// 同じ筋書きを、この章のプログラムで実行する。
#[test]
fn with_its_id_an_order_is_done_once() {
    let mut run = Scenario::new(&idempotency::PROGRAM).ttl(10_000).view(SHIPPING);
    run.order(A, 3);
    run.before(A, Release);
    run.crash(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: idempotency、リース期間: 10 秒
    手  秒  二重  A  ロック     在庫  倉庫  出来事
    0   0            (空き)     100   0
    1   0         |  A 期限 10  100   0     A: 取得、トークン 1
    2   0         |  A 期限 10  100   0     A: 登録 -> 在庫: 読取 100
    3   2         |  A 期限 10  97    0     A: 書込 97、注文 41 -> 在庫: 受理
    4   2         |  A 期限 10  97    3     A: 出荷 3、キー 41 -> 倉庫: 受理
    5   2         x  A 期限 10  97    3     A:【故障】クラッシュ
    6   10           (空き)     97    3     ロック: 失効
    7   10        |  A 期限 20  97    3     A: 取得、トークン 2
    8   10        |  A 期限 20  97    3     A: 登録 -> 在庫: 読取 97
    9   12        |  A 期限 20  97    3     A: 書込 94、注文 41 -> 在庫: 反映済み
                                            【保護】重複を防止
    10  12        |  A 期限 20  97    3     A: 出荷 3、キー 41 -> 倉庫: 出荷済み
                                            【保護】重複を防止
    結末: 【保護】在庫は 97 で、出荷も注文と合っている
    ");
    pin_figure!(run.figure("once", "注文の ID で、2 回目を見分ける"));
    run.show();
}

/// 「はじめに」の事故を、完成したプログラムで起こす。図は「おわりに」にある。
#[test]
fn the_opening_accident_ends_on_92() {
    let mut run = Scenario::new(&idempotency::PROGRAM).ttl(10_000).view(View::PLAIN);
    run.order(A, 3);
    run.before(A, Apply);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Apply);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: idempotency、リース期間: 10 秒
    手  秒  二重  A  B  在庫  出来事
    0   0               100   在庫: 最大のトークン 0
    1   0         |     100   A: ロック取得、トークン 1、登録 -> 在庫: 読取 100
                              在庫: 最大のトークン 1
    2   2         :     100   A:【故障】10 秒の停止
    3   10        :     100   A: ロック失効
    4   10  !!    :  |  100   B: ロック取得、トークン 2、登録 -> 在庫: 読取 100
                              在庫: 最大のトークン 2
    5   12  !!    :  |  95    B: 書込 95、トークン 2 -> 在庫: 受理
    6   12  !!    |  |  95    A: 再開
    7   12           |  95    A: 書込 97、トークン 1 -> 在庫: 拒否
                              【保護】トークン 1 は 2 より古い
    8   12              95    B: 解放
    9   12        |     95    A: ロック取得、トークン 3、登録 -> 在庫: 読取 95
                              在庫: 最大のトークン 3
    10  14        |     92    A: 書込 92、トークン 3 -> 在庫: 受理
    結末: 【保護】A は拒否されてやり直し、在庫は正しく 92 になった
    ");
    pin_figure!(run.figure("mended", "止まっていた A がやり直し、在庫も出荷も合う"));
}

// 表

#[test]
fn only_the_order_id_makes_a_sound_key() {
    pin_figure!(Figure::run_table("keys", Provenance::Model, idempotency::key::table()));
}

#[test]
fn token_sequence_and_key_stop_different_faults() {
    pin_figure!(Figure::run_table("principle", Provenance::Model, idempotency::principle::table()));
}

// 規則

/// 1 行のリクエストを送り、応答の行を返す。
fn ask(store: &mut Store, request: &str) -> String {
    store.handle(request.parse().unwrap()).to_string()
}

#[test]
fn an_applied_order_is_answered_ok_and_changes_nothing() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "APPLY 1 97 41");
    assert_eq!(ask(&mut store, "APPLY 2 94 41"), "OK");
    assert_eq!(ask(&mut store, "READ"), "VALUE 97");
}

#[test]
fn each_new_order_is_applied_whatever_its_id() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "APPLY 1 95 42");
    assert_eq!(ask(&mut store, "APPLY 2 92 41"), "OK");
    assert_eq!(ask(&mut store, "READ"), "VALUE 92");
}

#[test]
fn a_stale_order_is_refused_and_not_remembered_as_applied() {
    let mut store = Store::new(Disk::default());
    ask(&mut store, "REGISTER 2");
    assert_eq!(ask(&mut store, "APPLY 1 97 41"), "STALE 2");
    ask(&mut store, "APPLY 3 97 41");
    assert_eq!(ask(&mut store, "READ"), "VALUE 97");
}

#[test]
fn the_order_id_is_saved_in_the_same_record_as_the_stock() {
    let disk = Disk::default();
    ask(&mut Store::new(disk.clone()), "APPLY 1 97 41");
    assert_eq!(disk.records(), [[97, 1, 41]]);
}

#[test]
fn every_applied_order_is_remembered_after_a_power_cut() {
    let mut run = Scenario::new(&idempotency::PROGRAM).ttl(10_000);
    run.send(A, "APPLY 1 97 41");
    run.send(B, "APPLY 2 92 42");
    run.cut_power(Server::Store);
    run.send(A, "APPLY 3 89 41");
    run.send(A, "READ");
    assert_eq!(run.calls(A, &[Read]), ["READ -> VALUE 92"]);
}

#[test]
fn a_lost_reply_does_not_take_the_stock_twice() {
    let mut run = Scenario::new(&idempotency::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.lose(A, Apply);
    run.finish();
    assert_eq!(run.harm(), None);
}

#[test]
fn an_order_already_applied_is_still_shipped() {
    let mut run = Scenario::new(&idempotency::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.after(A, Apply);
    run.crash(A);
    run.finish();
    assert_eq!(run.shipped(), 3);
}

#[test]
fn shipping_is_retried_with_the_order_id_as_its_key() {
    let mut run = Scenario::new(&idempotency::PROGRAM).ttl(10_000);
    run.order(A, 3);
    run.lose(A, Ship);
    run.finish();
    assert_eq!(run.calls(A, &[Ship]), ["SHIP 3 41 -> OK", "SHIP 3 41 -> OK"]);
    assert_eq!(run.shipped(), 3);
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&idempotency::PROGRAM, 9);
}
