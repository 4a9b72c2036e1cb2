//! `cargo finish` は、ディスクの守りを 1 つ除いたプログラムを、どのシードでも落とす。

use track::engine::{Input, Operation, Subject};
use track::judge::{Pace, finish, summary};
use track::process::Backend;
use track::{Request, Role};

use crate::programs::{RIGHT, Wrong};

/// 1 から `seeds` までのうち、`subject` の帳簿が合ったシードの数。
fn passes(subject: &dyn Subject, seeds: u64) -> u64 {
    (1..=seeds).filter(|seed| finish(subject, *seed, Pace::Virtual).is_sound()).count() as u64
}

fn unsynced(_: u64, operations: &mut Vec<Operation>) {
    operations.retain(|operation| *operation != Operation::Sync);
}

#[test]
fn the_solution_is_told_what_was_not_tried() {
    let verdict = finish(&RIGHT, 1, Pace::Virtual);
    assert!(summary(&verdict, Backend::Own).contains("ステップ 6 と 8"));
}

#[test]
fn no_sync_and_no_order_can_be_left_off_the_disk() {
    assert_only_the_solution_passes(20);
}

#[test]
#[ignore = "10 倍のシードで試す"]
fn weekly_no_sync_and_no_order_can_be_left_off_the_disk() {
    assert_only_the_solution_passes(200);
}

fn assert_only_the_solution_passes(seeds: u64) {
    let everywhere = Wrong(|part, input| Some(part.rewrite(input, unsynced)));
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
    let forgetful = Wrong(|part, input| {
        let Input::Boot { role: Role::Store, ttl, records } = input else { return None };
        let records = records.iter().map(|record| record[..2].to_vec()).collect();
        Some(part.feed(&Input::Boot { role: Role::Store, ttl: *ttl, records }))
    });
    assert_eq!(passes(&RIGHT, seeds), seeds);
    assert_eq!([everywhere, lock, register, apply].map(|wrong| passes(&wrong, seeds)), [0; 4]);
    assert_eq!(passes(&forgetful, seeds), 0);
}
