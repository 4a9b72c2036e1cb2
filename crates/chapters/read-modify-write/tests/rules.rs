//! この章に載せたコードを、読者のコードと同じ判定にかける。

use track::{Disk, Reply, Request};

#[test]
fn the_printed_code_passes_every_step_up_to_5() {
    track::judge::assert_passes(&read_modify_write::PROGRAM, 5);
}

#[test]
fn of_two_readers_of_one_version_only_the_first_to_write_succeeds() {
    let mut row = read_modify_write::variants::optimistic(Disk::default());
    row(0, Request::Register { token: 1 });
    row(0, Request::Register { token: 2 });
    assert_eq!(row(0, Request::Write { token: 1, value: 97 }), Reply::Ok);
    assert_eq!(row(0, Request::Write { token: 2, value: 95 }), Reply::Refused);
}
