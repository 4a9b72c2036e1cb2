//! 本物のサーバーで記録を取り直し、保存した記録と比べる。サーバーがなければ、飛ばさずに落ちる。
//!
//! `FULL=1` なら、どの実験も 20 回ずつ動かす。`INSTA_UPDATE=always` なら、結果の変わった記録を書き換える。

mod recipes;
mod sessions;

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::Options;
use history::{Outcome, normalized};
use labs::live::record;

/// `FULL=1` のときに繰り返す回数。
const ROUNDS: usize = 20;

/// 実験 `name` が、毎回 `outcome` で終わり、保存した記録と同じ道をたどること。
fn ends(name: &str, outcome: Outcome) -> Result<()> {
    let lab = labs::find(name).context("そんな実験はない")?;
    let rounds = if golden::is_full() { ROUNDS } else { 1 };
    let mut saved = normalized(&lab.recorded().unwrap_or_default());
    for round in 1..=rounds {
        let program = Path::new(env!("CARGO_BIN_EXE_labs"));
        let operations = record(lab, program, &Options::default(), &mut |_| {})?;
        let shown = format!("{round} 回目\n{}", lab.timeline(&operations).text());
        ensure!(Outcome::of(&operations) == outcome, "{outcome:?} で終わらない: {shown}");
        if normalized(&operations) != saved {
            ensure!(round == 1, "動かすたびに、結果が違う: {shown}");
            let (file, now) = (format!("recorded/{name}.json"), golden::lines(&operations)?);
            golden::pin(env!("CARGO_MANIFEST_DIR"), &file, &now).context(shown)?;
            saved = normalized(&operations);
        }
    }
    Ok(())
}

mod sqlite {
    use super::*;

    #[test]
    fn a_paused_holder_erases_an_update() -> Result<()> {
        ends("sqlite_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_token_in_the_where_clause_refuses_a_paused_holder() -> Result<()> {
        ends("sqlite_fenced", Outcome::Refused)
    }

    #[test]
    fn the_lease_of_a_killed_holder_expires() -> Result<()> {
        ends("sqlite_crash", Outcome::TakenOver)
    }

    #[test]
    fn a_version_needs_no_lock() -> Result<()> {
        ends("sqlite_version", Outcome::Refused)
    }
}

mod etcd {
    use super::*;

    #[test]
    fn a_running_holder_keeps_its_lease() -> Result<()> {
        ends("etcd_slow", Outcome::Waited)
    }

    #[test]
    fn a_paused_holder_erases_an_update() -> Result<()> {
        ends("etcd_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_transaction_on_the_lock_key_refuses_a_paused_holder() -> Result<()> {
        ends("etcd_fenced", Outcome::Refused)
    }

    #[test]
    fn the_lock_outlives_the_leader() -> Result<()> {
        ends("etcd_failover", Outcome::Waited)
    }

    #[test]
    fn consensus_does_not_stop_a_paused_holder() -> Result<()> {
        ends("etcd_both_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_revision_grows_across_leaders() -> Result<()> {
        ends("etcd_both_fenced", Outcome::Refused)
    }
}

mod zookeeper {
    use super::*;

    #[test]
    fn a_running_holder_keeps_its_session() -> Result<()> {
        ends("zookeeper_slow", Outcome::Waited)
    }

    #[test]
    fn a_paused_holder_erases_an_update() -> Result<()> {
        ends("zookeeper_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_czxid_refuses_a_paused_holder() -> Result<()> {
        ends("zookeeper_fenced", Outcome::Refused)
    }

    #[test]
    fn the_sequence_starts_again_with_a_new_parent() -> Result<()> {
        ends("zookeeper_sequence", Outcome::Lost)
    }

    #[test]
    fn the_czxid_outlives_the_parent() -> Result<()> {
        ends("zookeeper_czxid", Outcome::Refused)
    }

    #[test]
    fn the_session_outlives_a_restart() -> Result<()> {
        ends("zookeeper_restart", Outcome::Waited)
    }
}

mod redis {
    use super::*;

    #[test]
    fn a_paused_holder_erases_an_update() -> Result<()> {
        ends("redis_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_script_refuses_a_paused_holder() -> Result<()> {
        ends("redis_fenced", Outcome::Refused)
    }

    #[test]
    fn a_promoted_replica_grants_the_lock_again() -> Result<()> {
        ends("redis_failover", Outcome::Lost)
    }

    #[test]
    fn a_promoted_replica_repeats_the_token() -> Result<()> {
        ends("redis_failover_token", Outcome::Lost)
    }

    #[test]
    fn a_version_outlives_a_failover() -> Result<()> {
        ends("redis_failover_version", Outcome::Refused)
    }
}

mod redlock {
    use super::*;

    #[test]
    fn a_paused_holder_erases_an_update() -> Result<()> {
        ends("redlock_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_mark_refuses_a_paused_holder() -> Result<()> {
        ends("redlock_marked", Outcome::Refused)
    }

    #[test]
    fn a_forgetful_node_makes_a_second_majority() -> Result<()> {
        ends("redlock_restart", Outcome::Lost)
    }

    #[test]
    fn the_mark_outlives_a_restart() -> Result<()> {
        ends("redlock_restart_marked", Outcome::Refused)
    }

    #[test]
    fn a_node_that_syncs_remembers_its_key() -> Result<()> {
        ends("redlock_fsync", Outcome::Waited)
    }
}

mod postgres {
    use super::*;

    #[test]
    fn an_advisory_lock_does_not_expire() -> Result<()> {
        ends("postgres_advisory", Outcome::Waited)
    }

    #[test]
    fn another_connection_outlives_the_advisory_lock() -> Result<()> {
        ends("postgres_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_token_column_refuses_a_paused_holder() -> Result<()> {
        ends("postgres_fenced", Outcome::Refused)
    }

    #[test]
    fn another_connection_outlives_the_row_lock() -> Result<()> {
        ends("postgres_row_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_token_column_guards_a_row_lock_too() -> Result<()> {
        ends("postgres_row_fenced", Outcome::Refused)
    }

    #[test]
    fn a_cut_transaction_writes_nothing() -> Result<()> {
        ends("postgres_row", Outcome::Refused)
    }
}

mod pgbouncer {
    use super::*;

    #[test]
    fn two_clients_share_one_session_lock() -> Result<()> {
        ends("pgbouncer_unfenced", Outcome::Lost)
    }

    #[test]
    fn the_token_column_refuses_the_first_sharer() -> Result<()> {
        ends("pgbouncer_fenced", Outcome::Refused)
    }

    #[test]
    fn a_transaction_lock_keeps_its_connection() -> Result<()> {
        ends("pgbouncer_transaction", Outcome::Waited)
    }
}
