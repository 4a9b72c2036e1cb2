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
fn resumed_and_ordered_workers_move_in_the_order_written() {
    for workers in [[A, B, C], [A, C, B], [B, A, C], [B, C, A], [C, A, B], [C, B, A]] {
        let mut run = Scenario::new(&double_acquisition::PROGRAM);
        for zombie in [A, B] {
            run.order(zombie, 3);
            run.before(zombie, Write);
            run.pause(zombie);
        }
        for worker in workers {
            if worker == C { run.redeliver(A, C) } else { run.resume(worker) }
        }
        run.finish();
        let timeline = run.timeline();
        let first_call = |it| format!("{it}: {}", if it == C { "取得" } else { "書込" });
        let places = workers.map(|it| timeline.find(&first_call(it)).unwrap());
        assert!(places.is_sorted(), "{workers:?}\n{timeline}");
    }
}

#[test]
fn a_worker_paused_before_its_first_call_loses_its_place() {
    let mut run = Scenario::new(&fencing::PROGRAM);
    run.order(A, 3);
    run.pause(A);
    run.order(B, 5);
    run.resume(A);
    run.finish();
    assert_eq!(run.calls(B, &[Write]), ["WRITE 1 95 -> OK"]);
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
    結末: 最後にロックを取得したのは A だった。A と B の注文は、済んでいない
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
    refuses("B には注文がない。", |run| run.redeliver(B, C));
    refuses("まだ前の注文を処理している。", |run| run.redeliver(A, A));
    refuses("落ちる前の注文がこれから届く。", |run| {
        run.crash(A);
        run.redeliver(A, A);
    });
    refuses("0 より前には戻せない。", |run| run.step_clock(A, -5_000));
    refuses("注文は、1 個以上にする。", |run| run.order(B, 0));
    refuses("合わせて 1 時間までにする。", |run| run.long_order(B, 5, u64::MAX, 1));
    refuses("合わせて 1 時間までにする。", |run| run.long_order(B, 5, 2, 3_600_000));
    refuses("1 件以上にする。", |run| run.roll_back(Server::Store, 0));
    refuses("混ぜられない。", |run| run.send(B, "WRITE 2 95"));
    refuses("B には注文がない。", |run| {
        run.send(B, "ACQUIRE B");
        run.step_clock(B, 1_000);
    });
    refuses("「ACQUIRE」は読めない。", |run| run.send(B, "ACQUIRE"));
}

#[test]
fn a_setting_or_an_order_that_comes_too_late_is_refused() {
    let told = failure(&fencing::PROGRAM, |run| {
        run.send(A, "WRITE 1 97");
        run.order(B, 5);
    });
    assert!(told.contains("混ぜられない。"), "{told}");
    let told = failure(&fencing::PROGRAM, |_| {
        let mut run = Scenario::new(&fencing::PROGRAM);
        run.order(A, 3);
        drop(run.ttl(30_000));
    });
    assert!(told.contains("最初の手の前に書く。"), "{told}");
}

#[test]
fn the_same_order_reaches_a_second_worker() {
    let play = |program| {
        let mut run = Scenario::new(program);
        run.order(A, 3);
        run.redeliver(A, B);
        run.finish();
        run
    };
    assert_eq!(play(&idempotency::PROGRAM).harm(), None);
    insta::assert_snapshot!(play(&fencing::PROGRAM).timeline(), @"
    プログラム: fencing
    手  秒  二重  A  B  ロック     在庫  倉庫  出来事
    0   0               (空き)     100   0
    1   0               (空き)     100   0     B:【故障】A の注文の再配信
    2   0         |     A 期限 10  100   0     A: 取得、トークン 1
    3   0         |     A 期限 10  100   0     A: 読取 100
    4   0         |     A 期限 10  100   0     B: 取得 拒否、続く 19 回も拒否
    5   2         |     A 期限 10  97    0     A: 書込 97、トークン 1 -> 在庫: 受理
    6   2         |     A 期限 10  97    3     A: 出荷 3 -> 倉庫: 受理
    7   2               (空き)     97    3     A: 解放
    8   2            |  B 期限 12  97    3     B: 取得、トークン 2
    9   2            |  B 期限 12  97    3     B: 読取 97
    10  4            |  B 期限 12  94    3     B: 書込 94、トークン 2 -> 在庫: 受理
                                               【害】二重の反映
    11  4            |  B 期限 12  94    6     B: 出荷 3 -> 倉庫: 受理
                                               【害】二重の出荷
    12  4               (空き)     94    6     B: 解放
    結末: 【害】在庫は 94 になった。正しくは 97 である。
    注文は 3 個なのに、6 個を出荷した
    ");
}

#[test]
fn a_reply_later_than_the_timeout_is_not_heard() {
    let mut run = Scenario::new(&fencing::PROGRAM);
    run.order(A, 3);
    run.delay(A, Write, 60_000);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: fencing
    手  秒  二重  A  ロック     在庫  出来事
    0   0            (空き)     100
    1   0         |  A 期限 10  100   A: 取得、トークン 1
    2   0         |  A 期限 10  100   A: 読取 100
    3   2         |  A 期限 10  97    A: 書込 97、トークン 1 -> 在庫: 受理
                                      A:【故障】応答が 60 秒遅れる
    4   5         |  A 期限 10  97    A: タイムアウト
    5   5            (空き)     97    A: 解放
    6   5         |  A 期限 15  97    A: 取得、トークン 2
    7   5         |  A 期限 15  97    A: 読取 97
    8   7         |  A 期限 15  94    A: 書込 94、トークン 2 -> 在庫: 受理
                                      【害】二重の反映
    9   7            (空き)     94    A: 解放
    結末: 【害】在庫は 94 になった。正しくは 97 である
    ");
}

#[test]
fn a_faulted_call_is_drawn_in_any_view() {
    let mut run = Scenario::new(&idempotency::PROGRAM).view(View::LOCK);
    run.order(A, 3);
    run.lose(A, Ship);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: idempotency
    手  秒  二重  A  ロック     在庫  倉庫  出来事
    0   0            (空き)     100   0
    1   0         |  A 期限 10  100   0     A: 取得、トークン 1
    2   0         |  A 期限 10  100   0     A: 登録 -> 在庫: 読取 100
    3   2         |  A 期限 10  97    0     A: 書込 97、注文 41 -> 在庫: 受理
    4   2         |  A 期限 10  97    3     A: 出荷 3、キー 41 -> 倉庫: 受理
                                            A:【故障】応答の消失
    5   5         |  A 期限 10  97    3     A: タイムアウト
    6   5         |  A 期限 10  97    3     A: 出荷 3、キー 41 -> 倉庫: 出荷済み
                                            【保護】重複を防止
    結末: 【保護】在庫は 97 で、出荷も注文と合っている
    ");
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
