cargo build --target-dir target
lockcheck run --server $DB -- target/debug/lease $DB
