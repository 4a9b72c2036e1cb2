//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。

use availability::herd::{self, Recovery, Retry, Session};
use availability::meanwhile::{self, Cause, Policy};
use availability::placement::Zone::{self, America, EastA, West};
use availability::placement::{
    EAST, ONE_ZONE, Placement, REGIONS, THREE_REGIONS, THREE_ZONES, TWO_REGIONS,
};
use availability::{graph, picture};
use chart::{Status, Table, grouped};
use leader_election::Ending;
use pinning::{Figure, Provenance, RunCell, RunTable, pin_figure};

#[test]
fn placement_decides_whether_a_majority_is_left() {
    // 配置と、止めるゾーン。
    let drawing = picture::loss(&[
        (ONE_ZONE, &[EastA]),
        (THREE_ZONES, &[EastA]),
        (TWO_REGIONS, &EAST),
        (THREE_REGIONS, &EAST),
    ]);
    pin_figure!(Figure::drawing("loss", Provenance::Concept, drawing));
}

#[test]
fn surviving_a_region_makes_acquiring_slower() {
    let placements = [ONE_ZONE, THREE_ZONES, TWO_REGIONS, THREE_REGIONS];
    let row = |placement: Placement| {
        // どの 1 ゾーンの障害にも、どの 1 リージョンの障害にも、東日本の孤立にも耐えるか。
        let zone = Zone::ALL.iter().all(|zone| placement.survives(&[*zone]));
        let region = REGIONS.iter().all(|region| placement.survives(region));
        let isolation = placement.survives(&[West, America]);
        [
            placement.name.to_owned(),
            survival_cell(zone),
            survival_cell(region),
            survival_cell(isolation),
            time_cell(placement),
        ]
    };
    let header = ["配置", "ゾーン障害", "リージョン障害", "東日本の孤立", "取得(ミリ秒)"];
    let table = Table::of(header, placements.map(row));
    pin_figure!(Figure::table("placements", Provenance::Input, table));
}

#[test]
fn working_past_the_deadline_needs_fencing() {
    let policies = [
        ("期限で止まる", Policy::Stop),
        ("続ける(トークンなし)", Policy::Unfenced),
        ("続ける(フェンシング)", Policy::Fenced),
    ];
    let causes = [("サービスが停止", Cause::ServiceDown), ("A だけが分断", Cause::CutOff)];
    let mut rows = Vec::new();
    for (name, policy) in policies {
        let mut row = vec![RunCell::text(name)];
        for (case, cause) in causes {
            let (ending, run) = meanwhile::run(&format!("{case}: {name}"), policy, cause);
            let words = match ending {
                Ending::Untouched => "復旧を待つ".to_owned(),
                Ending::Shipped(who) => format!("{who} が出荷"),
                Ending::BothShipped => "A と B が出荷".to_owned(),
                Ending::Protected => "A を拒否".to_owned(),
                Ending::HolderRejected(who) => format!("{who} を拒否"),
                Ending::LostUpdate => "更新の消失".to_owned(),
            };
            row.push(run.cell(&words));
        }
        rows.push(row);
    }
    let [service_down, cut_off] = causes.map(|(case, _)| case);
    let table =
        RunTable { header: ["A の方針", service_down, cut_off].map(str::to_owned).into(), rows };
    pin_figure!(Figure::run_table("policies", Provenance::Model, table));
}

#[test]
fn a_retry_storm_outlasts_the_outage() {
    let outage_seconds = 20;
    let retries = [
        ("すぐにリトライ", Retry::AtOnce, Session::Same),
        ("バックオフ", Retry::Backoff, Session::Same),
        ("新しいセッション", Retry::Backoff, Session::New),
    ];
    let drawing = graph::holders(outage_seconds, &retries);
    pin_figure!(Figure::drawing("herd", Provenance::Model, drawing));
}

#[test]
fn expired_holders_all_return_only_with_backoff() {
    let outage_seconds = [2, 5, 20];
    let retries = [
        ("すぐにリトライ", Retry::AtOnce, Session::Same),
        ("バックオフ", Retry::Backoff, Session::Same),
        ("新しいセッション", Retry::Backoff, Session::New),
    ];
    let row = |outage| {
        let [at_once, backoff, new_session] =
            retries.map(|(_, retry, session)| recovery_cell(&herd::run(outage, retry, session)));
        [format!("{outage} 秒"), at_once, backoff, new_session]
    };
    let [at_once, backoff, new_session] = retries.map(|(name, ..)| name);
    let table = Table::of(["停止", at_once, backoff, new_session], outage_seconds.map(row));
    pin_figure!(Figure::table("outages", Provenance::Model, table));
}

#[test]
fn a_recovery_still_under_way_is_told_as_cut_off() {
    let cell =
        |retry| recovery_cell(&Recovery { seconds: None, ..herd::run(20, retry, Session::Same) });
    assert_eq!(cell(Retry::Backoff), "✗ 1,000 台が失効、戻るのを見届けずに打ち切った");
    assert_eq!(cell(Retry::AtOnce), "✗ 1,000 台が失効、戻らない");
}

/// 故障に耐えるかどうかを示すセル。
fn survival_cell(survives: bool) -> String {
    Status::of(!survives).cell(if survives { "動く" } else { "止まる" }).to_string()
}

/// 取得の時間を示すセル。どのノードがリーダーかで変わるので、範囲で示す。
fn time_cell(placement: Placement) -> String {
    let mut times = placement.acquire_times();
    times.sort_unstable();
    times.dedup();
    match times[..] {
        [fastest, .., slowest] => format!("{fastest}〜{slowest}"),
        // どのノードがリーダーでも同じなら、その 1 つの値を書く。
        _ => times[0].to_string(),
    }
}

/// 1 回の実行で、何台が失効し、何秒で戻ったかを示すセル。
fn recovery_cell(run: &Recovery) -> String {
    let count = grouped(run.expired);
    let words = match run.seconds {
        Some(0) if run.expired == 0 => "失効なし".to_owned(),
        Some(seconds) => format!("{count} 台が失効、{seconds} 秒で戻る"),
        None if !run.is_stuck => format!("{count} 台が失効、戻るのを見届けずに打ち切った"),
        None if run.expired == 0 => "全員は持ち主に戻らない".to_owned(),
        None => format!("{count} 台が失効、戻らない"),
    };
    Status::of(run.seconds.is_none()).cell(&words).to_string()
}
