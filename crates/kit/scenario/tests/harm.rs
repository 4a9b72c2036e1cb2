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
        assert_eq!(script.story("").harm(View::HARMS), None, "{text}");
    }
}
