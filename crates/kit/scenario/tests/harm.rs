//! 見せ方は害を隠さず、正しいプログラムは責められない。
#![cfg(test)]

use scenario::*;
use track::engine::{Line, Script};
use track::{Program, Reply, Request};

const VIEWS: [View; 4] = [View::DETAILED, View::PLAIN, View::LOCK, View::MACHINE];

/// 誰にでも、トークン 1 で貸す。
const OPEN: Program = Program {
    lock: |ttl, _| Box::new(move |_, _| Reply::Granted { token: 1, left: ttl }),
    ..idempotency::PROGRAM
};

/// 拒否した取得でも、持ち主の期限を延ばしてしまう。
const REFRESHING: Program = Program {
    lock: |ttl, disk| {
        let mut lock = (idempotency::PROGRAM.lock)(ttl, disk);
        Box::new(move |now, request| {
            let reply = lock(now, request);
            let Reply::Busy { holder, token, .. } = reply else { return reply };
            lock(now, Request::Renew { name: holder, token });
            lock(now, request)
        })
    },
    ..idempotency::PROGRAM
};

#[test]
fn no_view_hides_two_holders_or_a_token_that_does_not_grow() {
    for view in VIEWS {
        for (wait, sentence) in [(1_000, "終わる前に、B が取得した"), (10_000, "大きくない 1")]
        {
            let mut run = Scenario::new(&OPEN).view(view);
            run.send(A, "ACQUIRE A");
            run.wait(wait);
            run.send(B, "ACQUIRE B");
            assert!(run.harm().is_some_and(|it| it.to_string().contains(sentence)));
            assert!(run.timeline().contains(sentence), "{}", run.timeline());
        }
    }
}

#[test]
fn each_harm_stands_on_its_own_row() {
    let mut run = Scenario::new(&OPEN);
    run.order(A, 3);
    run.order(B, 5);
    run.after(B, Apply);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: idempotency
    手  秒  二重  A  B  ロック     在庫  検品機  出来事
    0   0               (空き)     100   (空き)
    1   0         |     A 期限 10  100   (空き)  A: 取得、トークン 1
    2   0         |     A 期限 10  100   (空き)  A: 登録 -> 在庫: 読取 100
    3   0         |     A 期限 10  100   A       A: 検品
    4   0   !!    |  |  B 期限 10  100   A       B: 取得、トークン 1
                                                 【害】トークンが増えない
                                                 【害】早すぎる取得
    5   0   !!    |  |  B 期限 10  100   A       B: 登録 -> 在庫: 読取 100
    6   0   !!    |  |  B 期限 10  100   A と B  B: 検品
                                                 【害】同時に検品
    7   2   !!    |  |  B 期限 10  95    (空き)  B: 書込 95、トークン 1 -> 在庫: 受理
    結末: 【害】トークン 1 のあとで、それより大きくない 1 を渡した。
    A のリースが終わる前に、B が取得した。
    A が検品している最中に、B も検品機を使った
    ");
}

#[test]
fn the_lock_column_follows_the_replies_and_an_endless_order_is_told() {
    let mut run = Scenario::new(&REFRESHING);
    run.send(A, "ACQUIRE A");
    run.crash(A);
    run.order(B, 5);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: idempotency
    手  秒   二重  A  B  ロック      在庫  出来事
    0   0                (空き)      100
    1   0          |     A 期限 10   100   A: 取得、トークン 1
    2   0          x     A 期限 10   100   A:【故障】クラッシュ
    3   0          x     A 期限 10   100   B: 取得 拒否、続く 99 回も拒否
    4   10         x     A 期限 20   100   B: 取得 拒否、続く 5900 回も拒否
                                           【害】期限に空かない
    5   600        x     A 期限 610  100   実行を打ち切った。
                                           【害】進まない
    結末: 【害】期限が来ているのに、10 秒の B の取得は拒否された。
    600 秒たっても、B の注文が終わらない
    ");
}

/// 時系列の結末。
fn ending(run: &Scenario) -> String {
    run.timeline().split_once("結末: ").unwrap().1.trim_end().to_owned()
}

#[test]
fn the_ending_names_every_victim_and_the_last_stock() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM);
    run.order(A, 3);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 5);
    run.after(B, Release);
    run.order(C, 2);
    run.after(C, Release);
    run.resume(A);
    run.after(A, Write);
    insta::assert_snapshot!(ending(&run), @"【害】在庫は 97 になった。正しくは 90 で、B の 5 個と C の 2 個が消えた");
    run.order(B, 10);
    run.finish();
    insta::assert_snapshot!(ending(&run), @"【害】途中で、在庫は 97 になった。正しくは 90 で、B の 5 個と C の 2 個が消えた。最後の在庫は 87 で、正しくは 80 である");
}

/// C の書き込みは、A の消した B の分を戻して、A の分を消す。在庫は減るが、二重の反映ではない。
#[test]
fn a_second_stale_write_changes_the_victim() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM);
    run.order(A, 3);
    run.hold(A, Write);
    run.order(B, 5);
    run.after(B, Release);
    run.order(C, 2);
    run.after(C, Read);
    run.land();
    run.finish();
    insta::assert_snapshot!(ending(&run), @"【害】在庫は 93 になった。正しくは 90 で、A の 3 個が消えた");
}

/// A の注文を 2 回引き、同じ個数の C の注文を引いていないので、最後の在庫だけは合う。
#[test]
fn a_right_total_does_not_hide_an_abandoned_order() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM);
    run.order(A, 3);
    run.redeliver(A, B);
    run.order(C, 3);
    run.lose(C, Read);
    run.finish();
    assert!(ending(&run).ends_with("。C の注文は、済んでいない"), "{}", run.timeline());
}

/// やり直した A の 94 は、B の 94 と同じ値なので、在庫を変えない。
#[test]
fn books_that_match_leave_no_order_undone() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM);
    run.order(A, 3);
    run.before(A, Ship);
    run.crash(A);
    run.before(A, Write);
    run.pause(A);
    run.order(B, 3);
    run.finish();
    assert_eq!(ending(&run), "在庫は 94 で、注文と合っている");
}

#[test]
fn a_long_job_is_not_an_endless_one() {
    let mut run = Scenario::new(&idempotency::PROGRAM).ttl(30_000);
    run.long_order(A, 3, 90, 10_000);
    run.finish();
    assert_eq!(run.harm(), None);
}

#[test]
fn an_order_that_was_rolled_back_is_applied_again() {
    let mut run = Scenario::new(&idempotency::PROGRAM);
    run.order(A, 3);
    run.before(A, Ship);
    run.roll_back(Server::Store, 1);
    assert_eq!(run.stock(), 100);
    run.crash(A);
    run.finish();
    assert_eq!(run.stock(), 97);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: idempotency
    手  秒  二重  A  ロック     在庫  出来事
    0   0            (空き)     100
    1   0         |  A 期限 10  100   A: 取得、トークン 1
    2   0         |  A 期限 10  100   A: 登録 -> 在庫: 読取 100
    3   2         |  A 期限 10  97    A: 書込 97、トークン 1 -> 在庫: 受理
    4   2         |  A 期限 10  100   在庫:【故障】巻き戻りで記録を失う
    5   2         x  A 期限 10  100   A:【故障】クラッシュ
    6   3            A 期限 10  100   A: 取得 拒否、続く 69 回も拒否
    7   10           (空き)     100   ロック: 失効
    8   10        |  A 期限 20  100   A: 取得、トークン 2
    9   10        |  A 期限 20  100   A: 登録 -> 在庫: 読取 100
    10  12        |  A 期限 20  97    A: 書込 97、トークン 2 -> 在庫: 受理
    11  12           (空き)     97    A: 解放
    結末: 在庫は 97 で、注文と合っている
    ");
}

/// A が先に書いても B が先に書いても、あとの書き込みが先の値を消す。
#[test]
fn a_sent_write_is_a_harm_only_if_it_erases_an_unread_one() {
    for (writes, expected) in [
        (vec![(B, "WRITE 2 95"), (A, "WRITE 1 97")], "B の書いた値を、A が読まずに上書きした"),
        (vec![(A, "WRITE 1 97"), (B, "WRITE 2 95")], "A の書いた値を、B が読まずに上書きした"),
        (vec![(A, "WRITE 1 97"), (B, "READ"), (B, "WRITE 2 92")], "在庫は 92 になった"),
    ] {
        let mut run = Scenario::new(&double_acquisition::PROGRAM);
        run.send(A, "ACQUIRE A");
        run.send(A, "READ");
        run.wait(10_000);
        run.send(B, "ACQUIRE B");
        run.send(B, "READ");
        for (worker, request) in writes {
            run.send(worker, request);
        }
        assert!(ending(&run).ends_with(expected), "{}", run.timeline());
        assert_eq!(run.harm().is_some(), expected.contains("上書き"));
    }
}

#[test]
fn a_sent_write_with_an_old_token_is_a_harm_even_without_a_read() {
    let mut run = Scenario::new(&double_acquisition::PROGRAM);
    run.send(A, "ACQUIRE A");
    run.wait(10_000);
    run.send(B, "ACQUIRE B");
    run.send(B, "WRITE 2 95");
    run.send(A, "WRITE 1 97");
    assert_eq!(ending(&run), "【害】B の書いた値を、A が読まずに上書きした");
}

#[test]
fn a_worker_that_sends_again_after_a_crash_is_not_gone() {
    let mut run = Scenario::new(&plain_lock::PROGRAM);
    run.send(A, "RELEASE A 0");
    run.crash(A);
    run.send(A, "ACQUIRE A");
    run.send(B, "ACQUIRE B");
    assert_eq!(run.harm(), None);
}

#[test]
fn a_lock_without_tokens_promises_no_growth() {
    let mut run = Scenario::new(&plain_lock::PROGRAM);
    run.send(A, "ACQUIRE A");
    run.send(A, "RELEASE A 0");
    run.send(B, "ACQUIRE B");
    assert_eq!(run.harm(), None);
}

#[test]
fn no_pair_of_faults_accuses_the_finished_program() {
    let mut faults = Vec::new();
    for call in ["acquire", "inspect", "apply", "release"] {
        for fault in ["pause A", "crash A", "restart lock", "restart store"] {
            faults.push(format!("before A {call}\n{fault}"));
        }
        faults.extend(["lose", "hold"].map(|fault| format!("{fault} A {call}")));
    }
    for (first, second) in faults.iter().flat_map(|it| faults.iter().map(move |next| (it, next))) {
        let text = format!("order A 3\n{first}\norder B 5\n{}\nwait 30", second.replace('A', "B"));
        let mut script = Script::new(&idempotency::PROGRAM, 10_000);
        for line in Line::all(&text) {
            // 起こせない組み合わせの手は、飛ばす。
            let _ = script.play(line.action().unwrap());
        }
        script.finish();
        assert_eq!(script.trace("").harm(View::HARMS), None, "{text}");
    }
}
