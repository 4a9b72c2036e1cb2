//! 停止の測り方、誤失効の数え方、待ち行列、故障検出器。

use anyhow::Result;
use lease_length::{Detector, Trace, TraceError, fixed_table, responses};

/// 「始まり,長さ」の行に、ヘッダーをつけて読む。
fn trace(rows: &str) -> Result<Trace, TraceError> {
    Trace::parse(&format!("at_ms,pause_ms\n{rows}"))
}

#[test]
fn a_bad_row_is_refused_with_its_line() {
    // 初めの 3 つは形の誤りで、残りは、前の停止との重なりと、終わりの時刻の桁あふれである。
    for row in ["1", "20,-5", "20,1,2", "14,1", "20,18446744073709551615"] {
        // 1 行目はヘッダー、2 行目は正しい停止なので、誤りは 3 行目にある。
        assert_eq!(trace(&format!("10,5\n{row}")), Err(TraceError(3)), "{row}");
    }
}

#[test]
fn percentiles_count_only_the_pauses() -> Result<()> {
    // 長さ 0 の行は停止ではないので、停止は 10、20、30 ミリ秒の 3 つである。
    let trace = trace("0,30\n40,0\n50,10\n70,20\n100,0")?;
    assert_eq!([33, 50, 100].map(|percent| trace.percentile(percent)), [10, 20, 30]);
    assert_eq!(trace.duration(), 100);
    Ok(())
}

#[test]
fn a_renewal_that_falls_into_a_pause_is_sent_at_its_end() -> Result<()> {
    // 時刻 20 の延長は、続けて起きた 2 つの停止が終わる時刻 40 まで遅れる。
    let trace = trace("2,3\n20,15\n35,5\n50,0")?;
    assert_eq!(trace.gaps(10), [10, 30, 10]);
    assert_eq!([30, 31].map(|length| trace.false_expiries(length, 10)), [1, 0]);
    Ok(())
}

#[test]
fn a_lease_always_survives_only_pauses_below_its_length_less_the_interval() -> Result<()> {
    // 長さ 300 ミリ秒のリースを、100 ミリ秒ごとに延長する。
    // 延長と延長の間の 100 通りの時点のうち、そこから止まると失効するものの数。
    for (pause, expected) in [(199, 0), (200, 1), (250, 51), (299, 100)] {
        let mut expired = 0;
        for at in 1..=100 {
            expired += trace(&format!("{at},{pause}\n1000,0"))?.false_expiries(300, 100);
        }
        assert_eq!(expired, expected, "{pause}");
    }
    Ok(())
}

#[test]
fn a_lease_that_is_never_renewed_in_the_trace_is_not_safe() -> Result<()> {
    // 記録は 100 ミリ秒で、延長の間隔は、100 ミリ秒と 101 ミリ秒である。
    let table = fixed_table(&trace("100,0")?, &[300, 303]);
    assert_eq!([&table.rows[0][2], &table.rows[1][2]], ["✓ 0 回", "✗ 延長が 1 回もない"]);
    Ok(())
}

#[test]
fn below_saturation_the_mean_agrees_with_queueing_theory() {
    // M/M/1 の平均応答時間は、処理時間 ÷ (1 − 利用率) である。
    for (percent, exact) in [(50, 2.0), (90, 10.0)] {
        let mean = responses(percent, 1_000).mean;
        assert!((mean / exact - 1.0).abs() < 0.05, "{percent}: {mean}");
    }
}

#[test]
fn beyond_saturation_the_wait_grows_by_the_excess() {
    // 10% の超過が 600 秒続くと、60 秒分の処理がたまる。
    let longest = responses(110, 600).longest;
    assert!((longest / 60_000.0 - 1.0).abs() < 0.05, "{longest}");
}

#[test]
fn the_detector_waits_until_phi_is_eight() {
    // φ は、これより遅れて届く確率の常用対数の、符号を反転した値である。
    let tail_probability = libm::erfc(Detector::DEVIATIONS / std::f64::consts::SQRT_2) / 2.0;
    assert!((-libm::log10(tail_probability) - 8.0).abs() < 1e-4);
}

#[test]
fn the_detector_forgets_a_long_gap_after_its_window() {
    let mut detector = Detector::new(200);
    let calm = detector.length();
    // 検出器は 100 個の間隔を覚えているので、あとに 99 個が届いても、長い間隔は残る。
    detector.hear(2_000);
    for _ in 0..99 {
        detector.hear(200);
    }
    // どちらも平均 + 5.612 × 標準偏差である。標準偏差は、下限の 100 から約 179 に増える。
    assert_eq!((calm, detector.length()), (762, 1_224));

    // 100 個目で、長い間隔を忘れる。
    detector.hear(200);
    assert_eq!(detector.length(), calm);
}

#[cfg(unix)]
#[test]
#[ignore = "本物の時計で、測っている間に止める"]
fn a_real_stop_is_measured() -> Result<()> {
    use std::io::{BufRead as _, BufReader, Read as _};
    use std::process::{Command, Stdio};

    use anyhow::Context as _;
    use rustix::process::{Pid, Signal, kill_process};

    // 2 秒間測らせ、その途中で 500 ミリ秒止める。
    let mut meter = Command::new(env!("CARGO_BIN_EXE_lease-length"));
    let mut child = meter.arg("2").stdout(Stdio::piped()).spawn()?;
    let mut out = BufReader::new(child.stdout.take().context("標準出力")?);
    let mut text = String::new();

    // ヘッダーが出たら、測り始めている。
    out.read_line(&mut text)?;
    kill_process(Pid::from_child(&child), Signal::STOP)?;
    std::thread::sleep(std::time::Duration::from_millis(500));
    kill_process(Pid::from_child(&child), Signal::CONT)?;
    out.read_to_string(&mut text)?;
    assert!(child.wait()?.success());

    // シグナルが届くまでの遅れがあるので、止めた長さより短い下限で確かめる。
    let trace = Trace::parse(&text)?;
    assert!(trace.percentile(100) >= 300 && trace.duration() >= 2_000, "{text}");
    Ok(())
}
