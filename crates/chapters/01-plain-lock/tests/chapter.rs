//! 第 1 章「期限のないロック」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use plain_lock::lock::Lock;
use scenario::*;
use track::Disk;

// 時系列

/// ワーカーはまだないので、筋書きがリクエストを送る。
#[test]
fn a_crashed_holder_blocks_everyone() {
    let view = View { shows_mistakes: true, ..View::LOCK.without_tokens() };
    let mut run = Scenario::new(&plain_lock::PROGRAM).view(view);
    run.send(A, "ACQUIRE A");
    run.wait(2_000);
    run.crash(A);
    run.wait(8_000);
    run.send(B, "ACQUIRE B");
    run.wait(3_590_000);
    run.send(B, "ACQUIRE B");
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: plain_lock
    手  秒    二重  A  B  ロック      出来事
    0   0                 (空き)
    1   0           |     A 期限なし  A: 取得
    2   2           x     A 期限なし  A:【故障】クラッシュ
    3   10          x     A 期限なし  B: 取得 拒否
                                      【害】解放されない
    4   3600        x     A 期限なし  B: 取得 拒否
    結末: 【害】もういない A のロックが解放されず、誰も取得できない
    ");
    pin_figure!(run.figure("crash", "持ち主が落ちると、誰も取得できない"));
    run.show();
}

#[test]
fn a_paused_holder_keeps_the_lock() {
    let view = View { shows_mistakes: true, ..View::LOCK.without_tokens() };
    let mut run = Scenario::new(&plain_lock::PROGRAM).view(view);
    run.send(A, "ACQUIRE A");
    run.wait(2_000);
    run.pause(A);
    run.wait(3_598_000);
    run.send(B, "ACQUIRE B");
    run.resume(A);
    run.send(A, "RELEASE A 0");
    run.send(B, "ACQUIRE B");
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: plain_lock
    手  秒    二重  A  B  ロック      出来事
    0   0                 (空き)
    1   0           |     A 期限なし  A: 取得
    2   2           :     A 期限なし  A:【故障】3598 秒の停止
    3   3600        :     A 期限なし  B: 取得 拒否
    4   3600        |     A 期限なし  A: 再開
    5   3600              (空き)      A: 解放
    6   3600           |  B 期限なし  B: 取得
    結末: 3600 秒に B が引き継ぎ、持ち主は重ならなかった
    ");
    pin_figure!(run.figure("pause", "持ち主が止まっても、2 人が同時に持つことはない"));
}

// 規則

/// 時刻 `now`(ミリ秒)に 1 行のリクエストを送り、応答の行を返す。
fn ask(lock: &mut Lock, now: u64, request: &str) -> String {
    lock.handle(now, request.parse().unwrap()).to_string()
}

#[test]
fn a_free_lock_is_granted() {
    let mut lock = Lock::new(0, Disk::default());
    assert_eq!(ask(&mut lock, 0, "ACQUIRE A"), "GRANTED 0 0");
}

#[test]
fn a_held_lock_is_refused_and_names_its_holder() {
    let mut lock = Lock::new(0, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 0, "ACQUIRE B"), "BUSY A 0 0");
    assert_eq!(ask(&mut lock, 0, "ACQUIRE C"), "BUSY A 0 0");
}

#[test]
fn even_the_holder_cannot_acquire_twice() {
    let mut lock = Lock::new(0, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 0, "ACQUIRE A"), "BUSY A 0 0");
}

#[test]
fn a_release_frees_the_lock() {
    let mut lock = Lock::new(0, Disk::default());
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 0, "RELEASE A 0"), "OK");
    assert_eq!(ask(&mut lock, 0, "ACQUIRE B"), "GRANTED 0 0");
}

#[test]
fn only_the_holder_can_release() {
    let mut lock = Lock::new(0, Disk::default());
    assert_eq!(ask(&mut lock, 0, "RELEASE B 0"), "REFUSED");
    ask(&mut lock, 0, "ACQUIRE A");
    assert_eq!(ask(&mut lock, 0, "RELEASE B 0"), "REFUSED");
    assert_eq!(ask(&mut lock, 0, "ACQUIRE B"), "BUSY A 0 0");
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&plain_lock::PROGRAM, 1);
}
