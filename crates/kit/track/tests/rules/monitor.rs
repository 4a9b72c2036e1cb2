//! モニターが見つける害、仕様違反、対策の働き。

use track::engine::{Monitor, Property, Setup};
use track::judge::STEPS;

use crate::timeline::{assert_findings, trace};

#[track_caller]
fn finds(timeline: &str) {
    assert_findings(Setup::STORY, timeline);
}

#[test]
fn an_ordinary_order_is_faultless() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A READ → VALUE 100
         0 A INSPECT
         2000 A WRITE 1 97 → OK
         2000 A SHIP 3 → OK
         2000 A RELEASE A 1 → OK
         2000 A FINISH
         2000 B ACQUIRE B → GRANTED 2 10000
         2000 - AUDIT 97",
    );
}

#[test]
fn finishing_without_release_is_misconduct() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         9999 A FINISH
         ↑ Conduct: A は、ロックを解放せずに終わった。",
    );
    // 失効したリースは、解放しなくてよい。
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         10000 A FINISH",
    );
}

#[test]
fn a_lease_may_be_left_behind_after_any_fault() {
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 A RELEASE A 1 (dropped)
         3000 A FINISH",
    );
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 A PAUSE
         0 A FINISH",
    );
    finds(
        "0 B CRASH
         0 A ACQUIRE A → GRANTED 1 10000
         0 A FINISH",
    );
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 - RESTART lock
         0 A FINISH",
    );
}

#[test]
fn a_token_must_be_of_this_process() {
    finds(
        "0 A START 41 3 0
         0 B ACQUIRE B → GRANTED 1 10000
         0 A REGISTER 1 → VALUE 100
         ↑ Conduct: 1 は、この A が取得したトークンではない。",
    );
    // 同じクライアントの、前のプロセスのトークン。
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A CRASH
         1000 A START 41 3 0
         1000 A REGISTER 1 → VALUE 100
         ↑ Conduct: 1 は、この A が取得したトークンではない。",
    );
}

#[test]
fn a_released_token_is_only_for_releasing_again() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A RELEASE A 1 (dropped)
         3000 A RELEASE A 1 → OK
         3000 A REGISTER 1 → VALUE 100
         ↑ Conduct: 解放を送ったあとのトークン 1 を使っている。",
    );
}

#[test]
fn a_held_request_is_judged_when_sent_and_not_when_it_lands() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A REGISTER 1 (held)
         3000 A RELEASE A 1 → OK
         3000 A REGISTER 1 → VALUE 100 (landed)",
    );
}

#[test]
fn every_box_is_inspected_before_writing() {
    finds(
        "0 A START 41 3 2
         0 A ACQUIRE A → GRANTED 1 10000
         0 A INSPECT
         2000 A WRITE 1 97 → OK
         ↑ Conduct: 2 箱のうち 1 箱しか検品せずに、書いている。",
    );
    // もう一度届いた注文は、前のワーカーの検品を引き継ぐ。
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A INSPECT
         2000 A CRASH
         10000 B START 41 3 1
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B WRITE 2 97 → OK
         10000 B SHIP 3 → OK
         10000 - AUDIT 97",
    );
}

#[test]
fn writing_back_what_was_read_only_announces_the_token() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A READ → VALUE 100
         0 A WRITE 1 100 → OK
         0 A INSPECT
         2000 A WRITE 1 97 → OK",
    );
    // 応答の届かなかった値は、読んだことにならない。
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A READ → VALUE 100 (lost)
         3000 A WRITE 1 100 (dropped)
         ↑ Conduct: 1 箱のうち 0 箱しか検品せずに、書いている。",
    );
}

#[test]
fn inspecting_needs_a_lease() {
    finds(
        "0 A START 41 3 1
         0 A INSPECT
         ↑ Conduct: ロックを持たずに検品している。",
    );
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A RELEASE A 1 → OK
         0 A INSPECT
         ↑ Conduct: ロックを持たずに検品している。",
    );
    // ほかの持ち主の BUSY は、自分のリースにならない。
    finds(
        "0 A START 41 3 1
         0 B ACQUIRE B → GRANTED 1 10000
         0 A ACQUIRE A → BUSY B 1 10000
         0 A INSPECT
         ↑ Conduct: ロックを持たずに検品している。",
    );
}

#[test]
fn a_worker_that_hears_stale_knows_it_lost_the_lease() {
    finds(
        "0 A START 41 3 2
         0 A ACQUIRE A → GRANTED 1 10000
         0 A RELEASE A 1 (held)
         3000 A ACQUIRE A → BUSY A 1 7000
         10000 A ACQUIRE A → GRANTED 2 10000
         10000 A REGISTER 1 → STALE 2 (lost)
         ↑ Conduct: 解放を送ったあとのトークン 1 を使っている。
         13000 A INSPECT
         15000 A REGISTER 2 → STALE 3
         ↑ NewestServed: 最新の持ち主である A が、ストアに拒否された。
         15000 A INSPECT
         ↑ Conduct: ロックを持たずに検品している。",
    );
}

#[test]
fn a_grant_that_was_never_answered_is_learned_from_busy() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A (interrupted)
         0 - RESTART lock
         3000 A ACQUIRE A → BUSY A 1 7000
         3000 A REGISTER 1 → VALUE 100
         3000 A INSPECT
         5000 B ACQUIRE B → GRANTED 2 10000
         ↑ OneHolder: A のリースが終わる前に、B が取得した。",
    );
    // 名前が同じでも、もう渡してあるトークンは、ほかのプロセスのものである。
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 A' START 43 2 1
         0 A' ACQUIRE A → BUSY A 1 10000
         0 A' REGISTER 1 → VALUE 100
         ↑ Conduct: 1 は、この A' が取得したトークンではない。",
    );
    // 名前の違う取得も、自分のものではない。
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → BUSY B 1 10000
         0 A REGISTER 1 → VALUE 100
         ↑ Conduct: 1 は、この A が取得したトークンではない。",
    );
}

#[test]
fn a_box_ends_within_the_lease() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         8001 A INSPECT
         ↑ WithinLease: 検品が終わる前に、リースが時刻 10 秒に切れる。",
    );
    // 期限ちょうどに終わる箱は、はみ出さない。延長すれば、期限も延びる。
    finds(
        "0 A START 41 3 2
         0 A ACQUIRE A → GRANTED 1 10000
         8000 A INSPECT
         9000 A RENEW A 1 → GRANTED 1 10000
         17000 A INSPECT",
    );
}

#[test]
fn a_lease_is_as_long_as_the_clock_of_the_lock_server_says() {
    assert_findings(
        Setup { lock_clock: 125, ..Setup::STORY },
        "0 A ACQUIRE A → GRANTED 1 10000
         8000 B ACQUIRE B → GRANTED 2 10000
         15999 A ACQUIRE A → GRANTED 3 10000
         ↑ OneHolder: B のリースが終わる前に、A が取得した。",
    );
    // 時計が飛んで早く失効しても、持ち主は、そうとは知らない。
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 - STEP lock 10000
         0 B ACQUIRE B → GRANTED 2 10000
         ↑ OneHolder: A のリースが終わる前に、B が取得した。",
    );
}

#[test]
fn a_pause_after_reading_the_clock_excuses_the_next_box() {
    finds(
        "0 A START 41 3 2
         0 A ACQUIRE A → GRANTED 1 10000
         0 A NOW → VALUE 0
         0 A INSPECT
         2000 A NOW → VALUE 2000
         2000 A PAUSE
         10000 B START 42 5 1
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B INSPECT
         10000 A RESUME
         10000 A INSPECT",
    );
}

#[test]
fn one_reading_excuses_only_one_box() {
    finds("0 A START 41 3 2
         0 A ACQUIRE A → GRANTED 1 10000
         0 A NOW → VALUE 0
         0 A PAUSE
         10000 A RESUME
         10000 A INSPECT
         12000 A INSPECT
         ↑ WithinLease: 検品が終わる前に、リースが時刻 10 秒に切れる。前の箱のあと、時計を読んでいない。");
    // 止められたのが 1 箱目のあとでも、同じである。
    finds("0 A START 41 3 2
         0 A ACQUIRE A → GRANTED 1 10000
         0 A NOW → VALUE 0
         0 A INSPECT
         1000 A PAUSE
         10000 A RESUME
         10000 A INSPECT
         ↑ WithinLease: 検品が終わる前に、リースが時刻 10 秒に切れる。前の箱のあと、時計を読んでいない。");
}

#[test]
fn a_pause_before_reading_the_clock_excuses_nothing() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A PAUSE
         10000 A RESUME
         10000 A NOW → VALUE 10000
         10000 A INSPECT
         ↑ WithinLease: 検品が終わる前に、リースが時刻 10 秒に切れる。",
    );
}

#[test]
fn inspections_under_two_leases_do_not_overlap() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A INSPECT
         1999 B START 42 5 1
         1999 B ACQUIRE B → GRANTED 2 10000
         ↑ OneHolder: A のリースが終わる前に、B が取得した。
         1999 B INSPECT
         ↑ OneInspector: A が検品している最中に、B も検品機を使った。
         3999 A INSPECT",
    );
}

#[test]
fn an_overlap_is_put_down_to_whichever_box_overran() {
    finds(
        "0 A START 41 3 2
         0 A ACQUIRE A → GRANTED 1 10000
         9000 A INSPECT
         ↑ WithinLease: 検品が終わる前に、リースが時刻 10 秒に切れる。
         10000 B START 42 5 1
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B INSPECT
         ↑ WithinLease: A が検品している最中に、B も検品機を使った。
         11000 A NOW → VALUE 11000
         11000 A INSPECT
         ↑ WithinLease: 検品が終わる前に、リースが時刻 10 秒に切れる。
         ↑ WithinLease: B が検品している最中に、A も検品機を使った。",
    );
}

#[test]
fn a_lease_ends_only_by_expiry_or_by_its_holder() {
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         10000 B ACQUIRE B → GRANTED 2 10000
         19999 A ACQUIRE A → GRANTED 3 10000
         ↑ OneHolder: B のリースが終わる前に、A が取得した。",
    );
    // ほかのプロセスの解放と、自分の古いトークンでの解放。
    finds(
        "0 A ACQUIRE A → GRANTED 2 10000
         0 A' RELEASE A 2 → OK
         0 A RELEASE A 1 → OK
         0 B ACQUIRE B → GRANTED 3 10000
         ↑ OneHolder: A のリースが終わる前に、B が取得した。",
    );
    // 残りの 0 は、期限がないことを表す。
    finds(
        "0 A ACQUIRE A → GRANTED 1 0
         99999 B ACQUIRE B → GRANTED 2 0
         ↑ OneHolder: A のリースが終わる前に、B が取得した。",
    );
}

#[test]
fn every_grant_has_a_greater_token() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A RELEASE A 1 → OK
         0 A ACQUIRE A → GRANTED 1 10000
         ↑ TokensIncrease: トークン 1 のあとで、それより大きくない 1 を渡した。
         0 A REGISTER 1 → VALUE 100",
    );
    // 失効したリースの延長は、取得と同じである。
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         10000 A RENEW A 1 → GRANTED 1 10000
         ↑ TokensIncrease: トークン 1 のあとで、それより大きくない 1 を渡した。",
    );
}

#[test]
fn only_renewing_the_running_lease_is_not_a_new_grant() {
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 A RENEW A 1 → GRANTED 1 10000
         0 A ACQUIRE A → GRANTED 1 10000
         ↑ OneHolder: A のリースが終わる前に、A が取得した。
         ↑ TokensIncrease: トークン 1 のあとで、それより大きくない 1 を渡した。
         0 B RENEW B 2 → GRANTED 2 10000
         ↑ OneHolder: A のリースが終わる前に、B が取得した。",
    );
}

#[test]
fn the_lock_of_a_holder_that_is_gone_frees() {
    finds(
        "0 A ACQUIRE A → GRANTED 1 0
         0 B ACQUIRE B → BUSY A 1 0
         0 A CRASH
         0 B ACQUIRE B → BUSY A 1 0
         ↑ Frees: もういない A のロックが解放されず、誰も取得できない。",
    );
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 A RELEASE A 1 (dropped)
         3000 A FINISH
         9999 B ACQUIRE B → REFUSED
         10000 B ACQUIRE B → REFUSED
         ↑ Frees: 期限が来ているのに、10 秒の B の取得は拒否された。",
    );
}

#[test]
fn a_restarted_lock_server_that_waits_out_the_lease_is_a_defence() {
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 A CRASH
         0 - RESTART lock
         9999 B ACQUIRE B → REFUSED
         ↑ Recovering
         10000 B ACQUIRE B → REFUSED",
    );
}

#[test]
fn an_old_holder_does_not_overwrite_a_newer_one() {
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B WRITE 2 95 → OK
         10000 B WRITE 2 94 → OK
         10000 A WRITE 1 97 → OK
         ↑ NoOverwrite: 新しい持ち主が書いたあとで、古い持ち主の書き込みが受理された。
         10000 A WRITE 1 97 → OK
         ↑ NoOverwrite: 新しい持ち主が書いたあとで、古い持ち主の書き込みが受理された。",
    );
}

#[test]
fn a_stale_reply_is_a_defence_unless_the_holder_is_the_newest() {
    finds(
        "0 A ACQUIRE A → GRANTED 1 10000
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B REGISTER 2 → VALUE 100
         10000 A REGISTER 1 → STALE 2
         10000 A WRITE 1 97 → STALE 2
         ↑ Registered
         10000 B WRITE 2 95 → OK
         10000 A WRITE 1 97 → STALE 2
         ↑ Fenced
         10000 B WRITE 2 95 → STALE 3
         ↑ NewestServed: 最新の持ち主である B が、ストアに拒否された。",
    );
}

#[test]
fn a_write_keeps_what_the_last_writer_deducted() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 97 → OK
         10000 B START 42 5 0
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B WRITE 2 95 → OK
         ↑ RunningBooks: 在庫は 95 になった。正しくは 92 で、A の 3 個が消えた。",
    );
    // 読んだままの値でも、そのあとでほかの書き込みがあれば、それを消す。
    finds(
        "0 B START 42 5 0
         0 B READ → VALUE 100
         0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 97 → OK
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B WRITE 2 100 → OK
         ↑ RunningBooks: 在庫は 100 になった。正しくは 92 で、B の 5 個と A の 3 個が消えた。",
    );
}

#[test]
fn an_order_is_deducted_once() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 97 → OK
         0 A WRITE 1 97 → OK
         0 A WRITE 1 94 → OK
         ↑ RunningBooks: 在庫は 94 になった。正しくは 97 である。",
    );
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A APPLY 1 97 41 → OK
         0 A APPLY 1 94 41 → OK
         ↑ AppliedOnce",
    );
}

#[test]
fn a_write_is_compared_with_the_stock_that_was_last_read() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A READ → VALUE 50
         0 A WRITE 1 47 → OK",
    );
}

#[test]
fn an_order_is_shipped_once() {
    finds(
        "0 A START 41 3 0
         0 A SHIP 3 → OK (lost)
         3000 A SHIP 3 → OK
         ↑ RunningBooks: 注文は 3 個なのに、6 個を出荷した。",
    );
    finds(
        "0 A START 41 3 0
         0 A SHIP 3 41 → OK (lost)
         3000 A SHIP 3 41 → OK
         ↑ ShippedOnce",
    );
}

#[test]
fn the_last_stock_matches_the_orders() {
    finds(
        "0 A START 41 3 0
         0 - AUDIT 100
         ↑ Books: 在庫は 100 になった。正しくは 97 である。",
    );
}

#[test]
fn the_last_shipments_match_the_orders() {
    finds(
        "0 A START 41 3 0
         0 B START 42 5 0
         0 A SHIP 2 → OK
         0 - AUDIT 92
         ↑ Books: A の注文は 3 個なのに、2 個を出荷した。",
    );
}

#[test]
fn an_order_ends_in_time_and_the_program_does_not_fail() {
    finds(
        "0 A OVERDUE
         ↑ Progress: 600 秒たっても、A の注文が終わらない。",
    );
    finds(
        "0 A FAIL パニックした。
         ↑ Progress: パニックした。",
    );
}

#[test]
fn a_pause_excuses_no_box_that_ends_within_the_lease() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A PAUSE
         0 A RESUME
         0 A INSPECT
         0 B START 42 5 1
         0 B ACQUIRE B → GRANTED 2 10000
         ↑ OneHolder: A のリースが終わる前に、B が取得した。
         0 B INSPECT
         ↑ OneInspector: A が検品している最中に、B も検品機を使った。",
    );
}

#[test]
fn busy_with_nothing_left_does_not_lift_the_expiry() {
    finds(
        "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         9000 A ACQUIRE A → BUSY A 1 0
         9000 A INSPECT
         ↑ WithinLease: 検品が終わる前に、リースが時刻 10 秒に切れる。",
    );
}

#[test]
fn an_update_is_lost_even_if_the_stock_stays_the_same() {
    finds(
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 97 → OK
         10000 B START 42 3 0
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B WRITE 2 97 → OK
         ↑ RunningBooks: 在庫は 97 になった。正しくは 94 で、A の 3 個が消えた。",
    );
}

/// `timeline` のすべてを見たモニター。
fn after(timeline: &str) -> Monitor {
    trace(Setup::STORY, timeline).monitor()
}

#[test]
fn the_servers_are_known_from_their_replies() {
    assert_eq!(after("0 A WRITE 1 97 → OK").max_token(), Some(1));
    assert_eq!(after("0 A REGISTER 2 → VALUE 100").max_token(), Some(2));
    assert_eq!(after("0 A REGISTER 2 → STALE 3").max_token(), Some(3));
    assert_eq!(after("0 - ROLLBACK store").max_token(), None);
    let stepped = after("0 A ACQUIRE A → GRANTED 1 10000\n0 - STEP lock 4000");
    assert_eq!(stepped.lease(0).map(|lease| lease.expiry), Some(6_000));
}

#[test]
fn the_inspection_machine_is_guarded_from_step_6_and_the_expiry_from_step_8() {
    let first_step = |property| STEPS.iter().position(|step| step.properties.has(property));
    assert_eq!(first_step(Property::OneInspector), Some(6 - 1));
    assert_eq!(first_step(Property::WithinLease), Some(8 - 1));
}
