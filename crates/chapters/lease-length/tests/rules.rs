//! 記録の読み込み、誤失効の数え方、待ち行列の式、故障検出器。

use anyhow::Result;
use lease_length::{
    Detector, HEADER, Lease, Pause, Problem, Trace, TraceError, advice, deviations, histogram,
    mean_response, phi, simulate, tail_response,
};

fn trace(rows: &str) -> Result<Trace, TraceError> {
    Trace::parse(&format!("{HEADER}\n{rows}"))
}

#[test]
fn a_file_from_a_spreadsheet_is_read() -> Result<()> {
    let trace =
        Trace::parse("\u{feff}# 本番\r\n\"at_ms\", \"pause_ms\"\r\n\r\n0,2.9\r\n3, 1e3\r\n5000,0")?;
    assert_eq!(trace.pauses(), [Pause { at: 0, length: 2 }, Pause { at: 3, length: 1000 }]);
    assert_eq!((trace.duration(), trace.longest()), (5000, 1000));
    Ok(())
}

#[test]
fn a_bad_file_is_refused_with_its_line() {
    let at = |line, problem| Err(TraceError { line, problem });
    assert_eq!(Trace::parse(""), at(1, Problem::Empty));
    assert_eq!(Trace::parse("\nat,pause\n1,2"), at(2, Problem::NoUnit));
    assert_eq!(trace(""), at(2, Problem::Empty));
    assert_eq!(trace("1,2,3"), at(2, Problem::Columns));
    assert_eq!(trace("1,2\n5,-0.5"), at(3, Problem::Negative("-0.5".into())));
    assert_eq!(trace("1,NaN"), at(2, Problem::NotANumber("NaN".into())));
    assert_eq!(trace("10,5\n14,1"), at(3, Problem::Unsorted(15)));
    assert_eq!(trace("31622400001,1"), at(2, Problem::TooLarge("31622400001".into())));
    assert!(trace("31622400000,1").is_ok());
}

#[test]
fn a_renewal_that_falls_into_a_pause_is_sent_at_its_end() -> Result<()> {
    let trace = trace("2,3\n20,15\n35,5\n50,0")?;
    assert_eq!(trace.gaps(10), [10, 30, 10]);
    assert_eq!([30, 31].map(|length| Lease { length, interval: 10 }.replay(&trace)), [1, 0]);
    Ok(())
}

#[test]
fn the_risk_is_the_share_of_the_moments_at_which_a_pause_expires_the_lease() -> Result<()> {
    let lease = Lease { length: 300, interval: 100 };
    for pause in [150, 210, 250, 299, 400] {
        let mut expired = 0;
        for at in 1..=100 {
            expired += lease.replay(&trace(&format!("{at},{pause}\n1000,0"))?);
        }
        // 再生はミリ秒単位なので、境界の 1 つ分だけ多い。
        assert!((expired as f64 / 100.0 - lease.risk(pause)).abs() < 0.011, "{pause}");
    }
    Ok(())
}

#[test]
fn the_advised_lease_survives_its_own_trace() -> Result<()> {
    let touching = trace("2,3\n20,15\n35,5\n50,0")?;
    assert_eq!(Lease::surviving(&touching), Lease { length: 33, interval: 11 });
    for trace in lease_length::measured()?.iter().chain([&touching]) {
        let lease = Lease::surviving(trace);
        assert_eq!((lease.replay(trace), lease.dangerous_pauses(trace)), (0, 0));
    }
    Ok(())
}

#[test]
fn the_replay_counts_the_late_renewals_and_no_more_than_the_dangerous_pauses() -> Result<()> {
    for trace in lease_length::measured()? {
        for (length, interval) in [(60, 50), (600, 200), (3_000, 1_000), (4_500, 2_250)] {
            let lease = Lease { length, interval };
            let late = trace.gaps(interval).into_iter().filter(|gap| *gap >= length).count();
            assert_eq!(lease.replay(trace), late, "{lease:?}");
            assert!(late <= lease.dangerous_pauses(trace), "{lease:?}");
        }
    }
    Ok(())
}

#[test]
fn the_simulation_agrees_with_the_closed_forms() {
    for load in [0.5, 0.8, 0.9] {
        let (found, exact) = (simulate(load), mean_response(load));
        assert!((found / exact - 1.0).abs() < 0.05, "{load}: {found}");
    }
    assert!((tail_response(0.5) - 9.21).abs() < 0.01);
}

#[test]
fn the_simulation_gives_the_same_mean_on_every_machine() {
    // 期待する値は、PCG32 の定義から別に計算した。
    let found = simulate(0.5);
    assert!((found - 2.006_233_309_791).abs() < 1e-11, "{found}");
}

#[test]
fn phi_agrees_with_the_table_of_the_normal_distribution() {
    for (threshold, known) in [(1.0, 1.2816), (2.0, 2.3263), (3.0, 3.0902), (8.0, 5.6120)] {
        assert!((deviations(threshold) - known).abs() < 1e-4);
        assert!((phi(known) - threshold).abs() < 1e-3);
    }
}

#[test]
fn the_detector_forgets_a_long_gap_after_its_window() {
    let mut detector = Detector::new(8.0, 200);
    let calm = detector.length();
    detector.hear(2_000);
    (0..99).for_each(|_| detector.hear(200));
    assert_eq!((calm, detector.length()), (762, 1_224));
    detector.hear(200);
    assert_eq!(detector.length(), calm);
}

#[test]
fn the_measurements_last_as_long_as_the_page_says() -> Result<()> {
    let minutes = lease_length::measured()?.each_ref().map(|trace| trace.duration() / 60_000);
    assert_eq!(minutes, [30, 60, 60]);
    Ok(())
}

#[test]
fn the_advice_says_what_stays_unknown() -> Result<()> {
    let mut told = String::new();
    for rows in ["60000,0", "0,5\n9,9\n99,10\n200,2000\n3600000,0", "5,9", "3600000000,10"] {
        let trace = trace(rows)?;
        told += &format!("{}\n{}\n----\n", histogram(&trace), advice(&trace));
    }
    Ok(golden::pin(env!("CARGO_MANIFEST_DIR"), "recorded/advice.txt", &told)?)
}
