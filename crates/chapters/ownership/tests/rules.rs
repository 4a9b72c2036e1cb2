//! この章に載せたコードを、読者のコードと同じ判定にかける。

#[test]
fn the_printed_code_passes_every_step_up_to_6() {
    track::judge::assert_passes(&ownership::PROGRAM, 6);
}
