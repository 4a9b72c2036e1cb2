//! 第 2 章「リース」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

mod late_renewal;

use lease::lock::Lock;
use scenario::*;
use track::Disk;

// 時系列

#[test]
fn the_lease_expires_when_renewals_stop() {
    let view = View::LOCK.without_tokens();
    let mut run = Scenario::new(&lease::PROGRAM).ttl(10_000).view(view);
    run.send(A, "ACQUIRE A");
    run.wait(6_000);
    run.send(A, "RENEW A 1");
    run.wait(6_000);
    run.send(A, "RENEW A 1");
    run.wait(3_000);
    run.crash(A);
    run.wait(7_000);
    run.send(B, "ACQUIRE B");
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: lease、リース期間: 10 秒
    手  秒  二重  A  B  ロック     出来事
    0   0               (空き)
    1   0         |     A 期限 10  A: 取得
    2   6         |     A 期限 16  A: 延長
    3   12        |     A 期限 22  A: 延長
    4   15        x     A 期限 22  A:【故障】クラッシュ
    5   22        x     (空き)     ロック: 失効
    6   22        x  |  B 期限 32  B: 取得
    結末: 22 秒に B が引き継ぎ、持ち主は重ならなかった
    ");
    pin_figure!(run.figure("heartbeat", "延長が続く間は持ち続け、途絶えれば失効する"));
    run.show();
}

#[test]
fn reviving_an_expired_lease_loses_an_update() {
    let view = View { folds_reads: true, shows_double: false, ..View::STOCK.without_tokens() };
    let mut run = Scenario::new(&late_renewal::REVIVING).ttl(10_000).view(view);
    run.order(A, 3);
    run.after(A, Read);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Release);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: late_renewal::REVIVING、リース期間: 10 秒
    手  秒  A  B  ロック     在庫  出来事
    0   0         (空き)     100
    1   0   |     A 期限 10  100   A: 取得、読取 100
    2   0   :     A 期限 10  100   A:【故障】12 秒の停止
    3   10  :     (空き)     100   ロック: 失効
    4   10  :  |  B 期限 20  100   B: 取得、読取 100
    5   12  :  |  B 期限 20  95    B: 書込 95 -> 在庫: 受理
    6   12  :     (空き)     95    B: 解放
    7   12  |     (空き)     95    A: 再開
    8   12  |     A 期限 22  95    A: 延長
    9   14  |     A 期限 22  97    A: 書込 97 -> 在庫: 受理
                                   【害】更新の消失(5 手目の「95」)
    結末: 【害】在庫は 97 になった。正しくは 92 で、B の 5 個が消えた
    ");
    pin_figure!(run.figure("revive", "失効したリースを延長する"));
}

/// 同じ筋書きを、この章のロックで実行する。
#[test]
fn refusing_the_late_renewal_saves_the_update() {
    let view = View { folds_reads: true, shows_double: false, ..View::STOCK.without_tokens() };
    let mut run = Scenario::new(&late_renewal::REFUSING).ttl(10_000).view(view);
    run.order(A, 3);
    run.after(A, Read);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Release);
    run.resume(A);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: lease、リース期間: 10 秒
    手  秒  A  B  ロック     在庫  出来事
    0   0         (空き)     100
    1   0   |     A 期限 10  100   A: 取得、読取 100
    2   0   :     A 期限 10  100   A:【故障】12 秒の停止
    3   10  :     (空き)     100   ロック: 失効
    4   10  :  |  B 期限 20  100   B: 取得、読取 100
    5   12  :  |  B 期限 20  95    B: 書込 95 -> 在庫: 受理
    6   12  :     (空き)     95    B: 解放
    7   12  |     (空き)     95    A: 再開
    8   12        (空き)     95    A: 延長 拒否
    9   12  |     A 期限 22  95    A: 取得、読取 95
    10  14  |     A 期限 22  92    A: 書込 92 -> 在庫: 受理
    結末: 在庫は 92 で、注文と合っている
    ");
}

// 規則

/// 時刻 `now`(ミリ秒)に 1 行のリクエストを送り、応答の行を返す。
fn ask(lock: &mut Lock, now: u64, request: &str) -> String {
    lock.handle(now, request.parse().unwrap()).to_string()
}

#[test]
fn a_lease_lasts_its_whole_length() {
    let mut lock = Lock::new(10_000, Disk::default());
    assert_eq!(ask(&mut lock, 1_000, "ACQUIRE A"), "GRANTED 1 10000");
    assert_eq!(ask(&mut lock, 10_999, "ACQUIRE B"), "BUSY A 1 1");
}

#[test]
fn a_lease_has_expired_exactly_at_its_expiry() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 10_000, "ACQUIRE B"), "GRANTED 2 10000");
}

#[test]
fn a_refusal_tells_the_holder_and_the_time_left() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 4_000, "ACQUIRE B"), "BUSY A 1 6000");
}

#[test]
fn even_the_holder_cannot_acquire_twice() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 4_000, "ACQUIRE A"), "BUSY A 1 6000");
}

/// 解放のあとでも失効のあとでも、同じクライアントでも、トークンは増える。
#[test]
fn every_acquisition_gets_a_larger_token() {
    let mut lock = Lock::new(10_000, Disk::default());
    assert_eq!(ask(&mut lock, 0, "ACQUIRE A"), "GRANTED 1 10000");
    ask(&mut lock, 0, "RELEASE A 1");
    assert_eq!(ask(&mut lock, 0, "ACQUIRE A"), "GRANTED 2 10000");
    assert_eq!(ask(&mut lock, 20_000, "ACQUIRE A"), "GRANTED 3 10000");
}

#[test]
fn a_renewal_keeps_the_token() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 6_000, "RENEW A 1"), "GRANTED 1 10000");
}

#[test]
fn a_renewal_counts_the_lease_again_from_now() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    ask(&mut lock, 6_000, "RENEW A 1");
    assert_eq!(ask(&mut lock, 15_000, "ACQUIRE B"), "BUSY A 1 1000");
}

#[test]
fn only_the_holder_can_renew() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 6_000, "RENEW B 1"), "REFUSED");
    assert_eq!(ask(&mut lock, 6_000, "ACQUIRE B"), "BUSY A 1 4000");
}

#[test]
fn an_expired_lease_cannot_be_renewed_even_if_the_lock_is_free() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 11_000, "RENEW A 1"), "REFUSED");
}

#[test]
fn a_release_frees_the_lock_before_the_expiry() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 1_000, "RELEASE A 1"), "OK");
    assert_eq!(ask(&mut lock, 1_000, "ACQUIRE B"), "GRANTED 2 10000");
}

#[test]
fn only_the_current_holder_can_release() {
    let mut lock = Lock::new(10_000, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 11_000, "RELEASE A 1"), "REFUSED");
    ask(&mut lock, 11_000, "ACQUIRE B");
    assert_eq!(ask(&mut lock, 12_000, "RELEASE A 1"), "REFUSED");
    assert_eq!(ask(&mut lock, 12_000, "ACQUIRE C"), "BUSY B 2 9000");
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&lease::PROGRAM, 2);
}
