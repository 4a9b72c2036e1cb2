//! すべての演習の、問題、解答、ほかの正解、誤答。tests/parts.rs が作る。

use crate::Exercise;

#[path = "../right/availability/backoff.rs"]
mod availability_backoff_right;
#[path = "../solutions/availability/backoff.rs"]
mod availability_backoff_solutions;
#[path = "../starters/availability/backoff.rs"]
mod availability_backoff_starters;
#[path = "../wrong/availability/backoff.rs"]
mod availability_backoff_wrong;
#[path = "../right/availability/latency.rs"]
mod availability_latency_right;
#[path = "../solutions/availability/latency.rs"]
mod availability_latency_solutions;
#[path = "../starters/availability/latency.rs"]
mod availability_latency_starters;
#[path = "../wrong/availability/latency.rs"]
mod availability_latency_wrong;
#[path = "../right/availability/placement.rs"]
mod availability_placement_right;
#[path = "../solutions/availability/placement.rs"]
mod availability_placement_solutions;
#[path = "../starters/availability/placement.rs"]
mod availability_placement_starters;
#[path = "../wrong/availability/placement.rs"]
mod availability_placement_wrong;
#[path = "../right/clocks/deadline.rs"]
mod clocks_deadline_right;
#[path = "../solutions/clocks/deadline.rs"]
mod clocks_deadline_solutions;
#[path = "../starters/clocks/deadline.rs"]
mod clocks_deadline_starters;
#[path = "../wrong/clocks/deadline.rs"]
mod clocks_deadline_wrong;
#[path = "../right/clocks/high-water.rs"]
mod clocks_high_water_right;
#[path = "../solutions/clocks/high-water.rs"]
mod clocks_high_water_solutions;
#[path = "../starters/clocks/high-water.rs"]
mod clocks_high_water_starters;
#[path = "../wrong/clocks/high-water.rs"]
mod clocks_high_water_wrong;
#[path = "../right/clocks/margin.rs"]
mod clocks_margin_right;
#[path = "../solutions/clocks/margin.rs"]
mod clocks_margin_solutions;
#[path = "../starters/clocks/margin.rs"]
mod clocks_margin_starters;
#[path = "../wrong/clocks/margin.rs"]
mod clocks_margin_wrong;
#[path = "../right/comparison/audit.rs"]
mod comparison_audit_right;
#[path = "../solutions/comparison/audit.rs"]
mod comparison_audit_solutions;
#[path = "../starters/comparison/audit.rs"]
mod comparison_audit_starters;
#[path = "../wrong/comparison/audit.rs"]
mod comparison_audit_wrong;
#[path = "../right/comparison/predict.rs"]
mod comparison_predict_right;
#[path = "../solutions/comparison/predict.rs"]
mod comparison_predict_solutions;
#[path = "../starters/comparison/predict.rs"]
mod comparison_predict_starters;
#[path = "../wrong/comparison/predict.rs"]
mod comparison_predict_wrong;
#[path = "../right/conditional-write/commit.rs"]
mod conditional_write_commit_right;
#[path = "../solutions/conditional-write/commit.rs"]
mod conditional_write_commit_solutions;
#[path = "../starters/conditional-write/commit.rs"]
mod conditional_write_commit_starters;
#[path = "../wrong/conditional-write/commit.rs"]
mod conditional_write_commit_wrong;
#[path = "../right/conditional-write/refused.rs"]
mod conditional_write_refused_right;
#[path = "../solutions/conditional-write/refused.rs"]
mod conditional_write_refused_solutions;
#[path = "../starters/conditional-write/refused.rs"]
mod conditional_write_refused_starters;
#[path = "../wrong/conditional-write/refused.rs"]
mod conditional_write_refused_wrong;
#[path = "../right/consensus/apply.rs"]
mod consensus_apply_right;
#[path = "../solutions/consensus/apply.rs"]
mod consensus_apply_solutions;
#[path = "../starters/consensus/apply.rs"]
mod consensus_apply_starters;
#[path = "../wrong/consensus/apply.rs"]
mod consensus_apply_wrong;
#[path = "../right/consensus/commit.rs"]
mod consensus_commit_right;
#[path = "../solutions/consensus/commit.rs"]
mod consensus_commit_solutions;
#[path = "../starters/consensus/commit.rs"]
mod consensus_commit_starters;
#[path = "../wrong/consensus/commit.rs"]
mod consensus_commit_wrong;
#[path = "../right/consensus/vote.rs"]
mod consensus_vote_right;
#[path = "../solutions/consensus/vote.rs"]
mod consensus_vote_solutions;
#[path = "../starters/consensus/vote.rs"]
mod consensus_vote_starters;
#[path = "../wrong/consensus/vote.rs"]
mod consensus_vote_wrong;
#[path = "../right/double-acquisition/deadline.rs"]
mod double_acquisition_deadline_right;
#[path = "../solutions/double-acquisition/deadline.rs"]
mod double_acquisition_deadline_solutions;
#[path = "../starters/double-acquisition/deadline.rs"]
mod double_acquisition_deadline_starters;
#[path = "../wrong/double-acquisition/deadline.rs"]
mod double_acquisition_deadline_wrong;
#[path = "../right/double-acquisition/length.rs"]
mod double_acquisition_length_right;
#[path = "../solutions/double-acquisition/length.rs"]
mod double_acquisition_length_solutions;
#[path = "../starters/double-acquisition/length.rs"]
mod double_acquisition_length_starters;
#[path = "../wrong/double-acquisition/length.rs"]
mod double_acquisition_length_wrong;
#[path = "../right/double-acquisition/overlap.rs"]
mod double_acquisition_overlap_right;
#[path = "../solutions/double-acquisition/overlap.rs"]
mod double_acquisition_overlap_solutions;
#[path = "../starters/double-acquisition/overlap.rs"]
mod double_acquisition_overlap_starters;
#[path = "../wrong/double-acquisition/overlap.rs"]
mod double_acquisition_overlap_wrong;
#[path = "../right/explore/faults.rs"]
mod explore_faults_right;
#[path = "../solutions/explore/faults.rs"]
mod explore_faults_solutions;
#[path = "../starters/explore/faults.rs"]
mod explore_faults_starters;
#[path = "../wrong/explore/faults.rs"]
mod explore_faults_wrong;
#[path = "../right/explore/shrink.rs"]
mod explore_shrink_right;
#[path = "../solutions/explore/shrink.rs"]
mod explore_shrink_solutions;
#[path = "../starters/explore/shrink.rs"]
mod explore_shrink_starters;
#[path = "../wrong/explore/shrink.rs"]
mod explore_shrink_wrong;
#[path = "../right/explore/watcher.rs"]
mod explore_watcher_right;
#[path = "../solutions/explore/watcher.rs"]
mod explore_watcher_solutions;
#[path = "../starters/explore/watcher.rs"]
mod explore_watcher_starters;
#[path = "../wrong/explore/watcher.rs"]
mod explore_watcher_wrong;
#[path = "../right/fencing/clear.rs"]
mod fencing_clear_right;
#[path = "../solutions/fencing/clear.rs"]
mod fencing_clear_solutions;
#[path = "../starters/fencing/clear.rs"]
mod fencing_clear_starters;
#[path = "../wrong/fencing/clear.rs"]
mod fencing_clear_wrong;
#[path = "../right/fencing/equal.rs"]
mod fencing_equal_right;
#[path = "../solutions/fencing/equal.rs"]
mod fencing_equal_solutions;
#[path = "../starters/fencing/equal.rs"]
mod fencing_equal_starters;
#[path = "../wrong/fencing/equal.rs"]
mod fencing_equal_wrong;
#[path = "../right/fencing/queue.rs"]
mod fencing_queue_right;
#[path = "../solutions/fencing/queue.rs"]
mod fencing_queue_solutions;
#[path = "../starters/fencing/queue.rs"]
mod fencing_queue_starters;
#[path = "../wrong/fencing/queue.rs"]
mod fencing_queue_wrong;
#[path = "../right/fencing/two-rows.rs"]
mod fencing_two_rows_right;
#[path = "../solutions/fencing/two-rows.rs"]
mod fencing_two_rows_solutions;
#[path = "../starters/fencing/two-rows.rs"]
mod fencing_two_rows_starters;
#[path = "../wrong/fencing/two-rows.rs"]
mod fencing_two_rows_wrong;
#[path = "../right/fencing/worker.rs"]
mod fencing_worker_right;
#[path = "../solutions/fencing/worker.rs"]
mod fencing_worker_solutions;
#[path = "../starters/fencing/worker.rs"]
mod fencing_worker_starters;
#[path = "../wrong/fencing/worker.rs"]
mod fencing_worker_wrong;
#[path = "../right/idempotency/consumer.rs"]
mod idempotency_consumer_right;
#[path = "../solutions/idempotency/consumer.rs"]
mod idempotency_consumer_solutions;
#[path = "../starters/idempotency/consumer.rs"]
mod idempotency_consumer_starters;
#[path = "../wrong/idempotency/consumer.rs"]
mod idempotency_consumer_wrong;
#[path = "../right/idempotency/key.rs"]
mod idempotency_key_right;
#[path = "../solutions/idempotency/key.rs"]
mod idempotency_key_solutions;
#[path = "../starters/idempotency/key.rs"]
mod idempotency_key_starters;
#[path = "../wrong/idempotency/key.rs"]
mod idempotency_key_wrong;
#[path = "../right/idempotency/receiver.rs"]
mod idempotency_receiver_right;
#[path = "../solutions/idempotency/receiver.rs"]
mod idempotency_receiver_solutions;
#[path = "../starters/idempotency/receiver.rs"]
mod idempotency_receiver_starters;
#[path = "../wrong/idempotency/receiver.rs"]
mod idempotency_receiver_wrong;
#[path = "../right/leader-election/lease-needed.rs"]
mod leader_election_lease_needed_right;
#[path = "../solutions/leader-election/lease-needed.rs"]
mod leader_election_lease_needed_solutions;
#[path = "../starters/leader-election/lease-needed.rs"]
mod leader_election_lease_needed_starters;
#[path = "../wrong/leader-election/lease-needed.rs"]
mod leader_election_lease_needed_wrong;
#[path = "../right/leader-election/lifecycle.rs"]
mod leader_election_lifecycle_right;
#[path = "../solutions/leader-election/lifecycle.rs"]
mod leader_election_lifecycle_solutions;
#[path = "../starters/leader-election/lifecycle.rs"]
mod leader_election_lifecycle_starters;
#[path = "../wrong/leader-election/lifecycle.rs"]
mod leader_election_lifecycle_wrong;
#[path = "../right/leader-election/observe.rs"]
mod leader_election_observe_right;
#[path = "../solutions/leader-election/observe.rs"]
mod leader_election_observe_solutions;
#[path = "../starters/leader-election/observe.rs"]
mod leader_election_observe_starters;
#[path = "../wrong/leader-election/observe.rs"]
mod leader_election_observe_wrong;
#[path = "../right/leaderless/done.rs"]
mod leaderless_done_right;
#[path = "../solutions/leaderless/done.rs"]
mod leaderless_done_solutions;
#[path = "../starters/leaderless/done.rs"]
mod leaderless_done_starters;
#[path = "../wrong/leaderless/done.rs"]
mod leaderless_done_wrong;
#[path = "../right/leaderless/read.rs"]
mod leaderless_read_right;
#[path = "../solutions/leaderless/read.rs"]
mod leaderless_read_solutions;
#[path = "../starters/leaderless/read.rs"]
mod leaderless_read_starters;
#[path = "../wrong/leaderless/read.rs"]
mod leaderless_read_wrong;
#[path = "../right/leaderless/timestamp.rs"]
mod leaderless_timestamp_right;
#[path = "../solutions/leaderless/timestamp.rs"]
mod leaderless_timestamp_solutions;
#[path = "../starters/leaderless/timestamp.rs"]
mod leaderless_timestamp_starters;
#[path = "../wrong/leaderless/timestamp.rs"]
mod leaderless_timestamp_wrong;
#[path = "../right/lease/expiry.rs"]
mod lease_expiry_right;
#[path = "../solutions/lease/expiry.rs"]
mod lease_expiry_solutions;
#[path = "../starters/lease/expiry.rs"]
mod lease_expiry_starters;
#[path = "../wrong/lease/expiry.rs"]
mod lease_expiry_wrong;
#[path = "../right/lease/heartbeat.rs"]
mod lease_heartbeat_right;
#[path = "../solutions/lease/heartbeat.rs"]
mod lease_heartbeat_solutions;
#[path = "../starters/lease/heartbeat.rs"]
mod lease_heartbeat_starters;
#[path = "../wrong/lease/heartbeat.rs"]
mod lease_heartbeat_wrong;
#[path = "../right/lease-length/choose.rs"]
mod lease_length_choose_right;
#[path = "../solutions/lease-length/choose.rs"]
mod lease_length_choose_solutions;
#[path = "../starters/lease-length/choose.rs"]
mod lease_length_choose_starters;
#[path = "../wrong/lease-length/choose.rs"]
mod lease_length_choose_wrong;
#[path = "../right/lease-length/expiries.rs"]
mod lease_length_expiries_right;
#[path = "../solutions/lease-length/expiries.rs"]
mod lease_length_expiries_solutions;
#[path = "../starters/lease-length/expiries.rs"]
mod lease_length_expiries_starters;
#[path = "../wrong/lease-length/expiries.rs"]
mod lease_length_expiries_wrong;
#[path = "../right/lease-length/promise.rs"]
mod lease_length_promise_right;
#[path = "../solutions/lease-length/promise.rs"]
mod lease_length_promise_solutions;
#[path = "../starters/lease-length/promise.rs"]
mod lease_length_promise_starters;
#[path = "../wrong/lease-length/promise.rs"]
mod lease_length_promise_wrong;
#[path = "../right/lease/predict.rs"]
mod lease_predict_right;
#[path = "../solutions/lease/predict.rs"]
mod lease_predict_solutions;
#[path = "../starters/lease/predict.rs"]
mod lease_predict_starters;
#[path = "../wrong/lease/predict.rs"]
mod lease_predict_wrong;
#[path = "../right/lease/renew.rs"]
mod lease_renew_right;
#[path = "../solutions/lease/renew.rs"]
mod lease_renew_solutions;
#[path = "../starters/lease/renew.rs"]
mod lease_renew_starters;
#[path = "../wrong/lease/renew.rs"]
mod lease_renew_wrong;
#[path = "../right/lease/tokens.rs"]
mod lease_tokens_right;
#[path = "../solutions/lease/tokens.rs"]
mod lease_tokens_solutions;
#[path = "../starters/lease/tokens.rs"]
mod lease_tokens_starters;
#[path = "../wrong/lease/tokens.rs"]
mod lease_tokens_wrong;
#[path = "../right/plain-lock/release.rs"]
mod plain_lock_release_right;
#[path = "../solutions/plain-lock/release.rs"]
mod plain_lock_release_solutions;
#[path = "../starters/plain-lock/release.rs"]
mod plain_lock_release_starters;
#[path = "../wrong/plain-lock/release.rs"]
mod plain_lock_release_wrong;
#[path = "../right/plain-lock/stale-file.rs"]
mod plain_lock_stale_file_right;
#[path = "../solutions/plain-lock/stale-file.rs"]
mod plain_lock_stale_file_solutions;
#[path = "../starters/plain-lock/stale-file.rs"]
mod plain_lock_stale_file_starters;
#[path = "../wrong/plain-lock/stale-file.rs"]
mod plain_lock_stale_file_wrong;
#[path = "../right/plain-lock/stuck.rs"]
mod plain_lock_stuck_right;
#[path = "../solutions/plain-lock/stuck.rs"]
mod plain_lock_stuck_solutions;
#[path = "../starters/plain-lock/stuck.rs"]
mod plain_lock_stuck_starters;
#[path = "../wrong/plain-lock/stuck.rs"]
mod plain_lock_stuck_wrong;
#[path = "../right/read-modify-write/reserve.rs"]
mod read_modify_write_reserve_right;
#[path = "../solutions/read-modify-write/reserve.rs"]
mod read_modify_write_reserve_solutions;
#[path = "../starters/read-modify-write/reserve.rs"]
mod read_modify_write_reserve_starters;
#[path = "../wrong/read-modify-write/reserve.rs"]
mod read_modify_write_reserve_wrong;
#[path = "../right/read-modify-write/restore.rs"]
mod read_modify_write_restore_right;
#[path = "../solutions/read-modify-write/restore.rs"]
mod read_modify_write_restore_solutions;
#[path = "../starters/read-modify-write/restore.rs"]
mod read_modify_write_restore_starters;
#[path = "../wrong/read-modify-write/restore.rs"]
mod read_modify_write_restore_wrong;
#[path = "../right/read-modify-write/takeover.rs"]
mod read_modify_write_takeover_right;
#[path = "../solutions/read-modify-write/takeover.rs"]
mod read_modify_write_takeover_solutions;
#[path = "../starters/read-modify-write/takeover.rs"]
mod read_modify_write_takeover_starters;
#[path = "../wrong/read-modify-write/takeover.rs"]
mod read_modify_write_takeover_wrong;
#[path = "../right/redlock/mark.rs"]
mod redlock_mark_right;
#[path = "../solutions/redlock/mark.rs"]
mod redlock_mark_solutions;
#[path = "../starters/redlock/mark.rs"]
mod redlock_mark_starters;
#[path = "../wrong/redlock/mark.rs"]
mod redlock_mark_wrong;
#[path = "../right/redlock/node.rs"]
mod redlock_node_right;
#[path = "../solutions/redlock/node.rs"]
mod redlock_node_solutions;
#[path = "../starters/redlock/node.rs"]
mod redlock_node_starters;
#[path = "../wrong/redlock/node.rs"]
mod redlock_node_wrong;
#[path = "../right/redlock/validity.rs"]
mod redlock_validity_right;
#[path = "../solutions/redlock/validity.rs"]
mod redlock_validity_solutions;
#[path = "../starters/redlock/validity.rs"]
mod redlock_validity_starters;
#[path = "../wrong/redlock/validity.rs"]
mod redlock_validity_wrong;
#[path = "../right/scheduler/catch-up.rs"]
mod scheduler_catch_up_right;
#[path = "../solutions/scheduler/catch-up.rs"]
mod scheduler_catch_up_solutions;
#[path = "../starters/scheduler/catch-up.rs"]
mod scheduler_catch_up_starters;
#[path = "../wrong/scheduler/catch-up.rs"]
mod scheduler_catch_up_wrong;
#[path = "../right/scheduler/once.rs"]
mod scheduler_once_right;
#[path = "../solutions/scheduler/once.rs"]
mod scheduler_once_solutions;
#[path = "../starters/scheduler/once.rs"]
mod scheduler_once_starters;
#[path = "../wrong/scheduler/once.rs"]
mod scheduler_once_wrong;
#[path = "../right/scheduler/slot.rs"]
mod scheduler_slot_right;
#[path = "../solutions/scheduler/slot.rs"]
mod scheduler_slot_solutions;
#[path = "../starters/scheduler/slot.rs"]
mod scheduler_slot_starters;
#[path = "../wrong/scheduler/slot.rs"]
mod scheduler_slot_wrong;
#[path = "../right/wrong-locks/incident.rs"]
mod wrong_locks_incident_right;
#[path = "../solutions/wrong-locks/incident.rs"]
mod wrong_locks_incident_solutions;
#[path = "../starters/wrong-locks/incident.rs"]
mod wrong_locks_incident_starters;
#[path = "../wrong/wrong-locks/incident.rs"]
mod wrong_locks_incident_wrong;
#[path = "../right/wrong-locks/redis.rs"]
mod wrong_locks_redis_right;
#[path = "../solutions/wrong-locks/redis.rs"]
mod wrong_locks_redis_solutions;
#[path = "../starters/wrong-locks/redis.rs"]
mod wrong_locks_redis_starters;
#[path = "../wrong/wrong-locks/redis.rs"]
mod wrong_locks_redis_wrong;
#[path = "../right/wrong-locks/review.rs"]
mod wrong_locks_review_right;
#[path = "../solutions/wrong-locks/review.rs"]
mod wrong_locks_review_solutions;
#[path = "../starters/wrong-locks/review.rs"]
mod wrong_locks_review_starters;
#[path = "../wrong/wrong-locks/review.rs"]
mod wrong_locks_review_wrong;

pub const EXERCISES: &[Exercise] = &[
    Exercise {
        key: "plain-lock/release",
        starter: plain_lock_release_starters::main,
        solution: plain_lock_release_solutions::main,
        others: plain_lock_release_right::answers,
        mistakes: plain_lock_release_wrong::mistakes,
    },
    Exercise {
        key: "plain-lock/stuck",
        starter: plain_lock_stuck_starters::main,
        solution: plain_lock_stuck_solutions::main,
        others: plain_lock_stuck_right::answers,
        mistakes: plain_lock_stuck_wrong::mistakes,
    },
    Exercise {
        key: "plain-lock/stale-file",
        starter: plain_lock_stale_file_starters::main,
        solution: plain_lock_stale_file_solutions::main,
        others: plain_lock_stale_file_right::answers,
        mistakes: plain_lock_stale_file_wrong::mistakes,
    },
    Exercise {
        key: "lease/expiry",
        starter: lease_expiry_starters::main,
        solution: lease_expiry_solutions::main,
        others: lease_expiry_right::answers,
        mistakes: lease_expiry_wrong::mistakes,
    },
    Exercise {
        key: "lease/predict",
        starter: lease_predict_starters::main,
        solution: lease_predict_solutions::main,
        others: lease_predict_right::answers,
        mistakes: lease_predict_wrong::mistakes,
    },
    Exercise {
        key: "lease/renew",
        starter: lease_renew_starters::main,
        solution: lease_renew_solutions::main,
        others: lease_renew_right::answers,
        mistakes: lease_renew_wrong::mistakes,
    },
    Exercise {
        key: "lease/tokens",
        starter: lease_tokens_starters::main,
        solution: lease_tokens_solutions::main,
        others: lease_tokens_right::answers,
        mistakes: lease_tokens_wrong::mistakes,
    },
    Exercise {
        key: "lease/heartbeat",
        starter: lease_heartbeat_starters::main,
        solution: lease_heartbeat_solutions::main,
        others: lease_heartbeat_right::answers,
        mistakes: lease_heartbeat_wrong::mistakes,
    },
    Exercise {
        key: "double-acquisition/overlap",
        starter: double_acquisition_overlap_starters::main,
        solution: double_acquisition_overlap_solutions::main,
        others: double_acquisition_overlap_right::answers,
        mistakes: double_acquisition_overlap_wrong::mistakes,
    },
    Exercise {
        key: "double-acquisition/length",
        starter: double_acquisition_length_starters::main,
        solution: double_acquisition_length_solutions::main,
        others: double_acquisition_length_right::answers,
        mistakes: double_acquisition_length_wrong::mistakes,
    },
    Exercise {
        key: "double-acquisition/deadline",
        starter: double_acquisition_deadline_starters::main,
        solution: double_acquisition_deadline_solutions::main,
        others: double_acquisition_deadline_right::answers,
        mistakes: double_acquisition_deadline_wrong::mistakes,
    },
    Exercise {
        key: "fencing/clear",
        starter: fencing_clear_starters::main,
        solution: fencing_clear_solutions::main,
        others: fencing_clear_right::answers,
        mistakes: fencing_clear_wrong::mistakes,
    },
    Exercise {
        key: "fencing/equal",
        starter: fencing_equal_starters::main,
        solution: fencing_equal_solutions::main,
        others: fencing_equal_right::answers,
        mistakes: fencing_equal_wrong::mistakes,
    },
    Exercise {
        key: "fencing/two-rows",
        starter: fencing_two_rows_starters::main,
        solution: fencing_two_rows_solutions::main,
        others: fencing_two_rows_right::answers,
        mistakes: fencing_two_rows_wrong::mistakes,
    },
    Exercise {
        key: "fencing/queue",
        starter: fencing_queue_starters::main,
        solution: fencing_queue_solutions::main,
        others: fencing_queue_right::answers,
        mistakes: fencing_queue_wrong::mistakes,
    },
    Exercise {
        key: "fencing/worker",
        starter: fencing_worker_starters::main,
        solution: fencing_worker_solutions::main,
        others: fencing_worker_right::answers,
        mistakes: fencing_worker_wrong::mistakes,
    },
    Exercise {
        key: "read-modify-write/restore",
        starter: read_modify_write_restore_starters::main,
        solution: read_modify_write_restore_solutions::main,
        others: read_modify_write_restore_right::answers,
        mistakes: read_modify_write_restore_wrong::mistakes,
    },
    Exercise {
        key: "read-modify-write/takeover",
        starter: read_modify_write_takeover_starters::main,
        solution: read_modify_write_takeover_solutions::main,
        others: read_modify_write_takeover_right::answers,
        mistakes: read_modify_write_takeover_wrong::mistakes,
    },
    Exercise {
        key: "read-modify-write/reserve",
        starter: read_modify_write_reserve_starters::main,
        solution: read_modify_write_reserve_solutions::main,
        others: read_modify_write_reserve_right::answers,
        mistakes: read_modify_write_reserve_wrong::mistakes,
    },
    Exercise {
        key: "explore/shrink",
        starter: explore_shrink_starters::main,
        solution: explore_shrink_solutions::main,
        others: explore_shrink_right::answers,
        mistakes: explore_shrink_wrong::mistakes,
    },
    Exercise {
        key: "explore/faults",
        starter: explore_faults_starters::main,
        solution: explore_faults_solutions::main,
        others: explore_faults_right::answers,
        mistakes: explore_faults_wrong::mistakes,
    },
    Exercise {
        key: "explore/watcher",
        starter: explore_watcher_starters::main,
        solution: explore_watcher_solutions::main,
        others: explore_watcher_right::answers,
        mistakes: explore_watcher_wrong::mistakes,
    },
    Exercise {
        key: "wrong-locks/incident",
        starter: wrong_locks_incident_starters::main,
        solution: wrong_locks_incident_solutions::main,
        others: wrong_locks_incident_right::answers,
        mistakes: wrong_locks_incident_wrong::mistakes,
    },
    Exercise {
        key: "wrong-locks/review",
        starter: wrong_locks_review_starters::main,
        solution: wrong_locks_review_solutions::main,
        others: wrong_locks_review_right::answers,
        mistakes: wrong_locks_review_wrong::mistakes,
    },
    Exercise {
        key: "wrong-locks/redis",
        starter: wrong_locks_redis_starters::main,
        solution: wrong_locks_redis_solutions::main,
        others: wrong_locks_redis_right::answers,
        mistakes: wrong_locks_redis_wrong::mistakes,
    },
    Exercise {
        key: "conditional-write/refused",
        starter: conditional_write_refused_starters::main,
        solution: conditional_write_refused_solutions::main,
        others: conditional_write_refused_right::answers,
        mistakes: conditional_write_refused_wrong::mistakes,
    },
    Exercise {
        key: "conditional-write/commit",
        starter: conditional_write_commit_starters::main,
        solution: conditional_write_commit_solutions::main,
        others: conditional_write_commit_right::answers,
        mistakes: conditional_write_commit_wrong::mistakes,
    },
    Exercise {
        key: "idempotency/key",
        starter: idempotency_key_starters::main,
        solution: idempotency_key_solutions::main,
        others: idempotency_key_right::answers,
        mistakes: idempotency_key_wrong::mistakes,
    },
    Exercise {
        key: "idempotency/receiver",
        starter: idempotency_receiver_starters::main,
        solution: idempotency_receiver_solutions::main,
        others: idempotency_receiver_right::answers,
        mistakes: idempotency_receiver_wrong::mistakes,
    },
    Exercise {
        key: "idempotency/consumer",
        starter: idempotency_consumer_starters::main,
        solution: idempotency_consumer_solutions::main,
        others: idempotency_consumer_right::answers,
        mistakes: idempotency_consumer_wrong::mistakes,
    },
    Exercise {
        key: "scheduler/slot",
        starter: scheduler_slot_starters::main,
        solution: scheduler_slot_solutions::main,
        others: scheduler_slot_right::answers,
        mistakes: scheduler_slot_wrong::mistakes,
    },
    Exercise {
        key: "scheduler/once",
        starter: scheduler_once_starters::main,
        solution: scheduler_once_solutions::main,
        others: scheduler_once_right::answers,
        mistakes: scheduler_once_wrong::mistakes,
    },
    Exercise {
        key: "scheduler/catch-up",
        starter: scheduler_catch_up_starters::main,
        solution: scheduler_catch_up_solutions::main,
        others: scheduler_catch_up_right::answers,
        mistakes: scheduler_catch_up_wrong::mistakes,
    },
    Exercise {
        key: "leaderless/timestamp",
        starter: leaderless_timestamp_starters::main,
        solution: leaderless_timestamp_solutions::main,
        others: leaderless_timestamp_right::answers,
        mistakes: leaderless_timestamp_wrong::mistakes,
    },
    Exercise {
        key: "leaderless/read",
        starter: leaderless_read_starters::main,
        solution: leaderless_read_solutions::main,
        others: leaderless_read_right::answers,
        mistakes: leaderless_read_wrong::mistakes,
    },
    Exercise {
        key: "leaderless/done",
        starter: leaderless_done_starters::main,
        solution: leaderless_done_solutions::main,
        others: leaderless_done_right::answers,
        mistakes: leaderless_done_wrong::mistakes,
    },
    Exercise {
        key: "clocks/deadline",
        starter: clocks_deadline_starters::main,
        solution: clocks_deadline_solutions::main,
        others: clocks_deadline_right::answers,
        mistakes: clocks_deadline_wrong::mistakes,
    },
    Exercise {
        key: "clocks/margin",
        starter: clocks_margin_starters::main,
        solution: clocks_margin_solutions::main,
        others: clocks_margin_right::answers,
        mistakes: clocks_margin_wrong::mistakes,
    },
    Exercise {
        key: "clocks/high-water",
        starter: clocks_high_water_starters::main,
        solution: clocks_high_water_solutions::main,
        others: clocks_high_water_right::answers,
        mistakes: clocks_high_water_wrong::mistakes,
    },
    Exercise {
        key: "redlock/validity",
        starter: redlock_validity_starters::main,
        solution: redlock_validity_solutions::main,
        others: redlock_validity_right::answers,
        mistakes: redlock_validity_wrong::mistakes,
    },
    Exercise {
        key: "redlock/node",
        starter: redlock_node_starters::main,
        solution: redlock_node_solutions::main,
        others: redlock_node_right::answers,
        mistakes: redlock_node_wrong::mistakes,
    },
    Exercise {
        key: "redlock/mark",
        starter: redlock_mark_starters::main,
        solution: redlock_mark_solutions::main,
        others: redlock_mark_right::answers,
        mistakes: redlock_mark_wrong::mistakes,
    },
    Exercise {
        key: "lease-length/expiries",
        starter: lease_length_expiries_starters::main,
        solution: lease_length_expiries_solutions::main,
        others: lease_length_expiries_right::answers,
        mistakes: lease_length_expiries_wrong::mistakes,
    },
    Exercise {
        key: "lease-length/choose",
        starter: lease_length_choose_starters::main,
        solution: lease_length_choose_solutions::main,
        others: lease_length_choose_right::answers,
        mistakes: lease_length_choose_wrong::mistakes,
    },
    Exercise {
        key: "lease-length/promise",
        starter: lease_length_promise_starters::main,
        solution: lease_length_promise_solutions::main,
        others: lease_length_promise_right::answers,
        mistakes: lease_length_promise_wrong::mistakes,
    },
    Exercise {
        key: "consensus/vote",
        starter: consensus_vote_starters::main,
        solution: consensus_vote_solutions::main,
        others: consensus_vote_right::answers,
        mistakes: consensus_vote_wrong::mistakes,
    },
    Exercise {
        key: "consensus/commit",
        starter: consensus_commit_starters::main,
        solution: consensus_commit_solutions::main,
        others: consensus_commit_right::answers,
        mistakes: consensus_commit_wrong::mistakes,
    },
    Exercise {
        key: "consensus/apply",
        starter: consensus_apply_starters::main,
        solution: consensus_apply_solutions::main,
        others: consensus_apply_right::answers,
        mistakes: consensus_apply_wrong::mistakes,
    },
    Exercise {
        key: "leader-election/observe",
        starter: leader_election_observe_starters::main,
        solution: leader_election_observe_solutions::main,
        others: leader_election_observe_right::answers,
        mistakes: leader_election_observe_wrong::mistakes,
    },
    Exercise {
        key: "leader-election/lease-needed",
        starter: leader_election_lease_needed_starters::main,
        solution: leader_election_lease_needed_solutions::main,
        others: leader_election_lease_needed_right::answers,
        mistakes: leader_election_lease_needed_wrong::mistakes,
    },
    Exercise {
        key: "leader-election/lifecycle",
        starter: leader_election_lifecycle_starters::main,
        solution: leader_election_lifecycle_solutions::main,
        others: leader_election_lifecycle_right::answers,
        mistakes: leader_election_lifecycle_wrong::mistakes,
    },
    Exercise {
        key: "availability/placement",
        starter: availability_placement_starters::main,
        solution: availability_placement_solutions::main,
        others: availability_placement_right::answers,
        mistakes: availability_placement_wrong::mistakes,
    },
    Exercise {
        key: "availability/latency",
        starter: availability_latency_starters::main,
        solution: availability_latency_solutions::main,
        others: availability_latency_right::answers,
        mistakes: availability_latency_wrong::mistakes,
    },
    Exercise {
        key: "availability/backoff",
        starter: availability_backoff_starters::main,
        solution: availability_backoff_solutions::main,
        others: availability_backoff_right::answers,
        mistakes: availability_backoff_wrong::mistakes,
    },
    Exercise {
        key: "comparison/predict",
        starter: comparison_predict_starters::main,
        solution: comparison_predict_solutions::main,
        others: comparison_predict_right::answers,
        mistakes: comparison_predict_wrong::mistakes,
    },
    Exercise {
        key: "comparison/audit",
        starter: comparison_audit_starters::main,
        solution: comparison_audit_solutions::main,
        others: comparison_audit_right::answers,
        mistakes: comparison_audit_wrong::mistakes,
    },
];
