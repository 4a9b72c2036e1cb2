//! 手の意味と、書き損じた筋書きや、壊したプログラムへの応じ方。
#![cfg(test)]

use std::panic::{AssertUnwindSafe, catch_unwind};

use scenario::*;
use track::{Program, Reply, Request};

/// `moves` が落ちたときの文。
fn failure(program: &Program, moves: impl FnOnce(&mut Scenario)) -> String {
    let panic = catch_unwind(AssertUnwindSafe(|| moves(&mut Scenario::new(program))));
    *panic.unwrap_err().downcast().unwrap()
}

#[test]
fn orders_start_in_the_order_written() {
    for workers in [[A, B, C], [C, B, A], [B, C, A]] {
        // 最後の注文の取得を名指ししても、先の注文を追い越さない。
        for names_the_last in [false, true] {
            let mut run = Scenario::new(&fencing::PROGRAM);
            for worker in workers {
                run.order(worker, 3);
            }
            if names_the_last {
                run.after(workers[2], Acquire);
            }
            run.finish();
            let timeline = run.timeline();
            let places = workers.map(|it| timeline.find(&format!("{it}: 取得")).unwrap());
            assert!(places.is_sorted(), "{timeline}");
        }
    }
}

#[test]
fn a_paused_worker_stays_paused_until_it_is_resumed() {
    let mut run = Scenario::new(&fencing::PROGRAM);
    run.order(A, 3);
    run.pause(A);
    run.order(B, 5);
    run.wait(3_600_000);
    assert_eq!(run.stock(), 95);
    run.finish();
    assert_eq!(run.harm(), None);
}

#[test]
fn the_lease_length_changes_neither_the_inspection_nor_the_timeout() {
    let mut run = Scenario::new(&fencing::PROGRAM).ttl(30_500);
    run.order(A, 3);
    run.order(B, 5);
    run.hold(A, Write);
    run.after(A, Release);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: fencing、リース期間: 30.5 秒
    手  ミリ秒  二重  A  B  ロック        在庫  出来事
    0   0                   (空き)        100
    1   0             |     A 期限 30500  100   A: 取得、トークン 1
    2   0             |     A 期限 30500  100   A: 読取 100
    3   0             |     A 期限 30500  100   B: 取得 拒否、続く 49 回も拒否
    4   2000          |     A 期限 30500  100   A: 送信 97、トークン 1
                                                A:【故障】遅延
    5   5000          |     A 期限 30500  100   A: タイムアウト
    6   5000                (空き)        100   A: 解放
    結末: 最後にロックを取得したのは A だった
    ");
}

#[test]
fn an_impossible_move_fails_with_its_reason_and_the_timeline_so_far() {
    let refuses = |reason: &str, wrong: fn(&mut Scenario)| {
        let told = failure(&fencing::PROGRAM, |run| {
            run.order(A, 3);
            run.after(A, Read);
            wrong(run);
        });
        assert!(told.contains(reason) && told.contains("A: 読取 100"), "{told}");
    };
    refuses("A は止まっていない。", |run| run.resume(A));
    refuses("滞っているリクエストがない。", |run| run.land());
    refuses("B には注文がない。", |run| run.pause(B));
    refuses("B には注文がない。", |run| run.before(B, Write));
    refuses("まだ前の注文を処理している。", |run| run.order(A, 5));
    refuses("在庫の 100 個を超える。", |run| run.order(B, u64::MAX));
    refuses("ネットワークを通らない。", |run| run.lose(A, Inspect));
    refuses("ミリ秒で書く。", |run| run.wait(u64::MAX));
    refuses("「ACQUIRE」は読めない。", |run| run.send(B, "ACQUIRE"));
}

#[test]
fn a_call_that_never_comes_shows_in_the_timeline_and_then_fails_at_its_line() {
    let mut timeline = String::new();
    let line = line!() + 3;
    let told = failure(&fencing::PROGRAM, |run| {
        run.order(A, 3);
        run.hold(A, Renew);
        run.land();
        timeline = run.timeline();
    });
    assert!(
        timeline.contains("打ち切った: A は、ここから先で RENEW を呼ばなかった。"),
        "{timeline}"
    );
    assert!(told.starts_with(&format!("{}:{line}:", file!())), "{told}");
}

#[test]
fn a_program_that_retries_for_ever_still_ends_in_a_short_timeline() {
    let program = Program {
        store: |_| {
            Box::new(
                |_, request| {
                    if request == Request::Read { Reply::Value(100) } else { Reply::Error }
                },
            )
        },
        ..fencing::PROGRAM
    };
    let mut run = Scenario::new(&program);
    run.order(A, 3);
    run.finish();
    let timeline = run.timeline();
    assert!(timeline.ends_with("A の注文が終わらない\n") && timeline.lines().count() < 50);
}

#[test]
fn a_lock_that_frees_too_late_is_not_drawn_as_expired_nor_as_stuck_for_ever() {
    let program = Program {
        lock: |ttl, disk| {
            let mut lock = (fencing::PROGRAM.lock)(ttl, disk);
            Box::new(move |now, request| lock(now.saturating_sub(1), request))
        },
        ..fencing::PROGRAM
    };
    let mut run = Scenario::new(&program).view(View::LOCK);
    run.send(A, "ACQUIRE A");
    run.crash(A);
    run.wait(10_000);
    run.send(B, "ACQUIRE B");
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: fencing
    手  秒  二重  A  B  ロック     出来事
    0   0               (空き)
    1   0         |     A 期限 10  A: 取得、トークン 1
    2   0         x     A 期限 10  A:【故障】クラッシュ
    3   10        x     A 期限 10  B: 取得 拒否
                                   【害】期限に空かない
    結末: 【害】期限が来ているのに、10 秒の B の取得は拒否された
    ");
}

#[test]
fn a_double_acquisition_is_drawn_until_the_late_refusal_is_heard() {
    let mut run = Scenario::new(&fencing::PROGRAM).view(View::PLAIN);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Write);
    run.pause(B);
    run.resume(A);
    run.delay(A, Write, 1_000);
    run.after(A, Release);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: fencing
    手  秒  二重  A  B  在庫  出来事
    0   0               100   在庫: 最大のトークン 0
    1   0         |     100   A: ロック取得、トークン 1、読取 100
    2   2         :     100   A:【故障】10 秒の停止
    3   10        :     100   A: ロック失効
    4   10  !!    :  |  100   B: ロック取得、トークン 2、読取 100
    5   12  !!    :  |  95    B: 書込 95、トークン 2 -> 在庫: 受理
                              在庫: 最大のトークン 2
    6   12  !!    :  :  95    B:【故障】停止
    7   12  !!    |  :  95    A: 再開
    8   12  !!    |  :  95    A: 書込 97、トークン 1 -> 在庫: 拒否
                              在庫:【故障】1 秒の応答の遅れ
                              【保護】トークン 1 は 2 より古い
    9   13           :  95    在庫: 8 手目の送信 -> A: 応答
    結末: 【保護】A の 97 は拒否され、在庫は 95 のまま
    ");
}

#[test]
fn a_worker_that_waits_for_its_own_lease_is_not_said_to_know_it() {
    let mut run = Scenario::new(&fencing::PROGRAM);
    run.order(A, 3);
    run.lose(A, Acquire);
    run.after(A, Read);
    assert!(run.timeline().contains("A: 取得 拒否、続く 68 回も拒否"), "{}", run.timeline());
}
