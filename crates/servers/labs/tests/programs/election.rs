//! 第 17 章の条件、モデル、演習の答えを、client-go の選出のループと比べる。
//! ループを動かすのは、`election_test.go` である。

use std::fs;
use std::process::Command;

use anyhow::{Result, ensure};
use leader_election::Scenario;
use serde::Serialize;

use super::FILES;

/// 演習の答えの入力。単位はミリ秒。
#[derive(Clone, Copy, Debug)]
struct Timing {
    retry_period: u64,
    renew_deadline: u64,
    stop: u64,
}

// 演習に合格する答えは、どれもこの答え以上の値を返す。
include!("../../../../exercises/17-leader-election/lease-needed/solution.rs");

/// client-go の設定と、最後の延長の応答の遅れ。単位はミリ秒。
#[derive(Clone, Copy, Debug, Serialize)]
struct Setting {
    lease: u64,
    renew: u64,
    retry: u64,
    stop: u64,
    timeout: u64,
    delay: u64,
}

/// レシピの設定と、章の終了処理。
const DEFAULT: Setting =
    Setting { lease: 15_000, renew: 10_000, retry: 2_000, stop: 2_000, timeout: 5_000, delay: 0 };

/// `timing` で動く A が、応答の遅れに、待てるかぎり付き合う設定。
fn slowest(timing: Timing, lease: u64) -> Setting {
    let Timing { retry_period: retry, renew_deadline: renew, stop } = timing;
    // タイムアウトは、client-go の NewFromKubeconfig と同じにする。
    Setting { lease, renew, retry, stop, timeout: (renew / 2).max(1_000), delay: renew - 1 }
}

/// 既定値のまわりの設定。1 秒より短い間隔と、秒の端数を含む。
fn grid() -> Vec<Timing> {
    let mut all = Vec::new();
    for renew_deadline in [1_500, 3_000, 10_000, 14_000] {
        for retry_period in [250, 500, 1_000, 2_000, 4_300] {
            // client-go は、この比に満たない設定では起動しない。
            if renew_deadline * 10 > retry_period * 12 {
                all.extend([0, 400, 2_000].map(|stop| Timing {
                    retry_period,
                    renew_deadline,
                    stop,
                }));
            }
        }
    }
    all
}

/// それぞれの設定で、ワーカーが最も長く重なったミリ秒。重ならなければ、0 以下になる。
fn overlaps(settings: &[Setting]) -> Result<Vec<i64>> {
    let directory = tempfile::tempdir()?;
    let [input, output] = ["settings", "overlaps"].map(|it| directory.path().join(it));
    fs::write(&input, serde_json::to_string(settings)?)?;
    let mut go = Command::new("go");
    go.args(["-C", &format!("{FILES}/kubernetes"), "test", "-count=1", "-timeout=30m"]);
    go.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/election_test.go"));
    let result = go.env("SETTINGS", input).env("OVERLAPS", &output).output()?;
    ensure!(result.status.success(), "選出のループを動かせない(Go 1.26 以上が要る): {result:?}");
    Ok(serde_json::from_str(&fs::read_to_string(output)?)?)
}

fn assert_none_overlaps(settings: &[Setting]) -> Result<()> {
    for (setting, overlap) in settings.iter().zip(overlaps(settings)?) {
        ensure!(overlap <= 0, "{overlap} ミリ秒重なる: {setting:?}");
    }
    Ok(())
}

#[test]
#[ignore = "Go を入れる必要がある"]
fn weekly_client_go_overlaps_as_long_as_the_model() -> Result<()> {
    // 章の表の、時計が正しい孤立の行。
    let rows = [(10, 0, 2), (10, 5, 2), (14, 0, 2), (10, 0, 5)];
    let settings = rows.map(|(renew, delay, stop)| Setting {
        renew: renew * 1_000,
        delay: delay * 1_000,
        stop: stop * 1_000,
        ..DEFAULT
    });
    for ((renew_deadline, reply_delay, drain), real) in rows.into_iter().zip(overlaps(&settings)?) {
        let timing = leader_election::Timing { renew_deadline, ..Scenario::CUT.timing };
        let model = Scenario { timing, reply_delay, drain, onset: 8, ..Scenario::CUT }.run("");
        // 本物の B は、Lease を読む間隔の分だけ遅れる。
        assert_eq!((real.max(0) as u64).div_ceil(1_000), model.overlap, "{real} ミリ秒");
    }
    Ok(())
}

#[test]
#[ignore = "Go を入れる必要がある"]
fn weekly_client_go_never_overlaps_under_the_condition_in_bold() -> Result<()> {
    let mut settings = Vec::new();
    for timing in grid() {
        for delay in [0, 600, timing.renew_deadline / 2, timing.renew_deadline - 1] {
            let sum = delay + timing.retry_period + timing.renew_deadline + timing.stop;
            settings
                .push(Setting { delay, ..slowest(timing, (sum + 1_000).next_multiple_of(1_000)) });
        }
    }
    assert_none_overlaps(&settings)
}

#[test]
#[ignore = "Go を入れる必要がある"]
fn weekly_client_go_never_overlaps_with_a_passing_answer() -> Result<()> {
    let mut settings = Vec::new();
    for timing in grid() {
        for (fast, slow) in [(1, 1), (5, 4)] {
            // 仮想の時計は 1 つしかないので、A の時計の遅れは、A の長さを延ばして表す。
            let slowed = Timing {
                retry_period: timing.retry_period * fast / slow,
                renew_deadline: timing.renew_deadline * fast / slow,
                stop: timing.stop * fast / slow,
            };
            settings.push(slowest(slowed, lease_needed(timing, fast, slow)));
        }
    }
    assert_none_overlaps(&settings)
}

#[test]
#[ignore = "Go を入れる必要がある"]
fn weekly_client_go_overlaps_when_a_term_of_the_condition_is_left_out() -> Result<()> {
    let timing = Timing { retry_period: 2_000, renew_deadline: 10_000, stop: 2_000 };
    assert_eq!(lease_needed(timing, 1, 1), 25_000);
    let settings = [
        // 応答の遅れの上限を、クライアントのタイムアウトと考える。
        slowest(timing, 20_000),
        // 1 秒を足さない。
        slowest(timing, 24_000),
        Setting { lease: 4_000, renew: 3_000, retry: 250, stop: 750, ..DEFAULT },
        // LeaseDuration の秒未満を当てにする。
        Setting { lease: 14_900, stop: 2_900, ..DEFAULT },
    ];
    for (setting, overlap) in settings.iter().zip(overlaps(&settings)?) {
        ensure!(overlap > 0, "重ならない: {setting:?}");
    }
    Ok(())
}
