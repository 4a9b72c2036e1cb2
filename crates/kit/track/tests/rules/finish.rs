//! `cargo finish` は、ディスクの守りを 1 つ除いたプログラムを、どのシードでも落とす。

use track::engine::{Input, Operation, Subject};
use track::judge::{Pace, finish, summary};
use track::{Request, Role};

use crate::programs::{RIGHT, Wrong};

/// 試すシードの数。`.ci/weekly` では広げる。
fn seeds() -> u64 {
    if std::env::var_os("FULL").is_some() { 200 } else { 20 }
}

/// `subject` の帳簿が合ったシードの数。
fn passes(subject: &dyn Subject) -> u64 {
    (1..=seeds()).filter(|seed| finish(subject, *seed, Pace::Virtual).is_sound()).count() as u64
}

fn unsynced(_: u64, operations: &mut Vec<Operation>) {
    operations.retain(|operation| *operation != Operation::Sync);
}

#[test]
fn the_solution_passes_and_is_told_what_was_not_tried() {
    assert_eq!(passes(&RIGHT), seeds());
    assert!(summary(&finish(&RIGHT, 1, Pace::Virtual)).contains("ステップ 6 と 8"));
}

#[test]
fn no_sync_at_all_is_never_congratulated() {
    assert_eq!(passes(&Wrong(|part, input| Some(part.rewrite(input, unsynced)))), 0);
}

#[test]
fn no_one_sync_can_be_left_out() {
    let lock = Wrong(|part, input| {
        (input.recipient() == Role::Lock.label()).then(|| part.rewrite(input, unsynced))
    });
    let register = Wrong(|part, input| {
        matches!(input, Input::Request { request: Request::Register { .. }, .. })
            .then(|| part.rewrite(input, unsynced))
    });
    let apply = Wrong(|part, input| {
        matches!(input, Input::Request { request: Request::Apply { .. }, .. })
            .then(|| part.rewrite(input, unsynced))
    });
    assert_eq!([lock, register, apply].map(|wrong| passes(&wrong)), [0; 3]);
}

#[test]
fn a_store_that_forgets_its_orders_is_never_congratulated() {
    let forgetful = Wrong(|part, input| {
        let Input::Boot { role: Role::Store, ttl, records } = input else { return None };
        let records = records.iter().map(|record| record[..2].to_vec()).collect();
        Some(part.feed(&Input::Boot { role: Role::Store, ttl: *ttl, records }))
    });
    assert_eq!(passes(&forgetful), 0);
}
