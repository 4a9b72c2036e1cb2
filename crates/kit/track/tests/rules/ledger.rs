//! 注文をキャンセルしてよい実行の帳簿。

use track::engine::{Finding, Property, Setup};
use track::judge::STEPS;

use crate::timeline::{assert_arrows, trace};

/// 帳簿の見つけることが、`timeline` の矢印と過不足なく合う。
#[track_caller]
fn finds(timeline: &str) {
    let trace = trace(Setup { may_refuse: true, ..Setup::STORY }, timeline);
    let flaws = trace.findings().into_iter().filter_map(|(index, finding)| match finding {
        Finding::Flaw(Property::Settled, sentence) => Some((index, sentence)),
        _ => None,
    });
    assert_arrows(timeline, flaws.collect());
}

#[test]
fn a_cancelled_order_is_never_shipped() {
    finds(
        "0 A START 41 60 0
         0 A FINISH
         0 B START 41 60 0
         0 B SHIP 60 41 → OK
         ↑ 注文 41 は、前のワーカーが出荷せずに終えて、もうキャンセルしてある。",
    );
    // 落ちたワーカーと、出荷して終えたワーカーは、キャンセルしていない。
    finds(
        "0 A START 41 60 0
         0 A CRASH
         0 B START 41 60 0
         0 B SHIP 60 41 → OK
         0 B FINISH
         0 C START 41 60 0
         0 C SHIP 60 41 → OK
         0 - AUDIT 40",
    );
}

#[test]
fn an_order_is_shipped_whole() {
    finds(
        "0 A START 41 60 0
         0 A SHIP 40 41 → OK
         ↑ 注文 41 は 60 個なのに、40 個を出荷した。",
    );
}

#[test]
fn no_more_is_shipped_than_was_supplied() {
    finds(
        "0 A START 41 60 0
         0 A SHIP 60 41 → OK
         0 B START 42 40 0
         0 B SHIP 40 42 → OK
         0 C START 43 1 0
         0 C SHIP 1 43 → OK
         ↑ 合わせて 100 個しかないのに、101 個を出荷した。",
    );
}

#[test]
fn only_an_accepted_write_of_the_administrator_restocks() {
    finds(
        "0 - START 1 30 0
         0 - REGISTER 1 → VALUE 100
         0 - WRITE 1 130 → OK
         0 - RELEASE 管理者 1 → OK
         0 A START 41 131 0
         0 A SHIP 131 41 → OK
         ↑ 合わせて 130 個しかないのに、131 個を出荷した。",
    );
}

#[test]
fn the_last_stock_is_what_was_not_shipped() {
    finds(
        "0 A START 41 60 0
         0 A SHIP 60 41 → OK
         0 - AUDIT 100
         ↑ 出荷は 60 個なので、在庫は 40 のはずである。",
    );
}

#[test]
fn an_order_is_cancelled_only_for_want_of_stock() {
    finds(
        "0 A START 41 60 0
         0 B START 42 40 0
         0 A SHIP 60 41 → OK
         0 B FINISH
         0 - AUDIT 40
         ↑ 在庫は 40 個あったのに、40 個の注文 42 をキャンセルした。",
    );
    // 先に届いていた注文は、出荷があとでも、もう在庫を引いていた可能性がある。
    finds(
        "0 A START 41 60 0
         0 B START 42 41 0
         0 B FINISH
         0 A SHIP 60 41 → OK
         0 - AUDIT 40",
    );
}

#[test]
fn an_order_that_came_later_is_no_reason_to_have_cancelled() {
    finds(
        "0 A START 41 60 0
         0 A FINISH
         0 B START 42 50 0
         0 B SHIP 50 42 → OK
         0 C START 41 60 0
         0 C FINISH
         0 - AUDIT 50
         ↑ 在庫は 100 個あったのに、60 個の注文 41 をキャンセルした。",
    );
}

#[test]
fn where_orders_may_be_cancelled_the_reader_decides_what_apply_answers() {
    let setup = Setup { may_refuse: true, ..Setup::STORY };
    assert!(STEPS[8].judge(trace(setup, "0 - APPLY 1 97 41 → REFUSED")).is_sound());
}

#[test]
fn the_administrator_is_never_refused() {
    finds(
        "0 - START 1 30 0
         0 - REGISTER 2 → STALE 3
         ↑ 管理者はいまの持ち主なのに、補充できない。
         0 - WRITE 2 130 → REFUSED
         ↑ 管理者はいまの持ち主なのに、補充できない。",
    );
}

#[test]
fn a_stale_write_of_the_judge_is_refused() {
    finds(
        "0 C WRITE 1 7 → STALE 2
         0 C WRITE 1 7 → OK
         ↑ 前に登録したものより古いトークンなのに、受理している。",
    );
}
