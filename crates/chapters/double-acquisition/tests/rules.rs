//! この章に載せたコードを、読者のコードと同じ判定にかける。

use track::Order;
use track::engine::Lane::A;
use track::engine::{Run, Setup};

#[test]
fn the_printed_code_passes_every_step_up_to_3() {
    track::judge::assert_passes(&double_acquisition::PROGRAM, 3);
}

#[test]
fn the_careful_worker_does_not_write_at_its_deadline() {
    let setup = Setup::STORY;
    let mut run = Run::new(&double_acquisition::CAREFUL, setup, &[]);
    run.start_with(A, Order { inspection: setup.ttl, ..setup.order(A) });
    run.settle();
    assert!(!run.story("").transcript(None).contains("WRITE"));
}
