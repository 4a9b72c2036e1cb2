//! この章が本に載せる図と表。

use chart::{Axis, Drawing, Plot, Status, Table, grouped};
use golden::Provenance::{Concept, Input, Model};
use golden::{Chapter, DrawingSource, RunCell, RunTable, TableSource};
use leader_election::Ending;
use sim::Time;

use crate::herd::{self, CLIENTS, ONSET, Retry, SECOND, Session};
use crate::meanwhile::{self, Cause, Policy};
use crate::picture;
use crate::placement::Zone::{self, America, EastA, West};
use crate::placement::{
    EAST, ONE_ZONE, Placement, REGIONS, THREE_REGIONS, THREE_ZONES, TWO_REGIONS,
};

/// 比べる配置と、図で止めるゾーン。
const PLACEMENTS: [(Placement, &[Zone]); 4] =
    [(ONE_ZONE, &[EastA]), (THREE_ZONES, &[EastA]), (TWO_REGIONS, &EAST), (THREE_REGIONS, &EAST)];
/// 比べるリトライの仕方と、その見出し。
const RETRIES: [(&str, Retry, Session); 3] = [
    ("すぐにリトライ", Retry::AtOnce, Session::Same),
    ("バックオフ", Retry::Backoff, Session::Same),
    ("新しいセッション", Retry::Backoff, Session::New),
];
/// グラフで、サービスが止まる秒数。
const PLOTTED_OUTAGE: Time = 20;
/// 表で比べる、サービスが止まる秒数。
const OUTAGES: [Time; 3] = [2, 5, PLOTTED_OUTAGE];
/// グラフに描く秒数。
const PLOTTED: usize = 60;

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let tables = vec![
        TableSource::new("placements", Input, || Ok(placements())),
        TableSource::new("outages", Model, || Ok(outages())),
    ];
    let drawings = vec![
        DrawingSource {
            name: "loss",
            provenance: Concept,
            make: || Ok(picture::loss(&PLACEMENTS)),
        },
        DrawingSource { name: "herd", provenance: Model, make: || Ok(holders()) },
    ];
    let chapter = Chapter { name: "availability", tables, drawings, ..Chapter::default() };
    chapter.with_run_table("policies", Model, || Ok(policies()))
}

/// 配置ごとの、耐えられる故障と取得の時間。
fn placements() -> Table {
    let row = |(placement, _): (Placement, _)| {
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
    Table::of(header, PLACEMENTS.map(row))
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

/// 延長できない A の方針と、その原因ごとの結末。
fn policies() -> RunTable {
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
            let (ending, timeline) = meanwhile::run(&format!("{case}: {name}"), policy, cause);
            let (is_harmful, words) = match ending {
                Ending::Untouched => (false, "復旧を待つ".to_owned()),
                Ending::Shipped(who) => (false, format!("{who} が出荷")),
                Ending::Protected => (false, "A を拒否".to_owned()),
                Ending::HolderRejected => (true, "B を拒否".to_owned()),
                Ending::LostUpdate => (true, "更新の消失".to_owned()),
            };
            row.push(RunCell::run(is_harmful, &words, timeline));
        }
        rows.push(row);
    }
    let [service_down, cut_off] = causes.map(|(case, _)| case);
    RunTable { header: ["A の方針", service_down, cut_off].map(str::to_owned).into(), rows }
}

/// 停止の長さとリトライの仕方ごとの、復旧までの時間。
fn outages() -> Table {
    let row = |outage| {
        let [at_once, backoff, new_session] =
            RETRIES.map(|(_, retry, session)| recovery_cell(outage, retry, session));
        [format!("{outage} 秒"), at_once, backoff, new_session]
    };
    let [at_once, backoff, new_session] = RETRIES.map(|(name, ..)| name);
    Table::of(["停止", at_once, backoff, new_session], OUTAGES.map(row))
}

/// 1 回の実行で、何台が失効し、何秒で戻ったかを示すセル。
fn recovery_cell(outage: Time, retry: Retry, session: Session) -> String {
    let run = herd::run(outage, retry, session);
    let count = grouped(run.expired);
    let words = match run.seconds {
        _ if run.expired == 0 => "失効なし".to_owned(),
        Some(seconds) => format!("{count} 台が失効、{seconds} 秒で戻る"),
        None => format!("{count} 台が失効、戻らない"),
    };
    Status::of(run.seconds.is_none()).cell(&words).to_string()
}

/// 有効な持ち主の数のグラフ。
fn holders() -> Drawing {
    // 停止と復旧の時刻。単位は秒である。
    let down = (ONSET / SECOND) as usize;
    let back = down + PLOTTED_OUTAGE as usize;

    // リトライの仕方ごとに、1 本の線と、それを述べる文を作る。
    let mut lines = Vec::new();
    let mut words = Vec::new();
    let mut relapse = None;
    for (name, retry, session) in RETRIES {
        let valid = herd::run(PLOTTED_OUTAGE, retry, session).valid;
        lines.push((name.to_owned(), (0..=PLOTTED).map(|at| point(&valid, at)).collect()));
        words.push(sentence(name, &valid, back));
        // 害の印は、復旧のあとで再び減る線のうち、最初の 1 本にだけ置く。
        relapse = relapse.or(first_drop(&valid, back));
    }

    // 横軸の目盛りは両端と停止と復旧に、縦軸の目盛りは全体を 4 等分する位置に置く。
    let events = [(0, ""), (down, " 停止"), (back, " 復旧"), (PLOTTED, "")];
    let counts = (0..=CLIENTS).step_by(CLIENTS / 4).map(|it| (it as f64, grouped(it)));
    let plot = Plot {
        title: "ロックサービスの復旧と、有効な持ち主の数",
        x: Axis {
            name: "時刻(秒)",
            ticks: events.map(|(at, event)| (at as f64, format!("{at}{event}"))).into(),
        },
        y: Axis { name: "有効な持ち主の数", ticks: counts.collect() },
        lines,
        harms: relapse.into_iter().collect(),
        notes: relapse.map(|at| ("再び失効する".to_owned(), at)).into_iter().collect(),
    };
    plot.drawing(words)
}

/// グラフの、`at` 秒の点。`valid` は、1 秒ごとの有効な持ち主の数である。
fn point(valid: &[usize], at: usize) -> (f64, f64) {
    (at as f64, valid[at] as f64)
}

/// `back` 秒に復旧したあとで、持ち主の数が初めて減る点。
fn first_drop(valid: &[usize], back: usize) -> Option<(f64, f64)> {
    let at = (back..PLOTTED).find(|at| valid[at + 1] < valid[*at])?;
    Some(point(valid, at))
}

/// グラフの 1 本の線を述べる文。
fn sentence(name: &str, valid: &[usize], back: usize) -> String {
    let soon = grouped(valid[back + 10]);
    let late = grouped(valid[PLOTTED]);
    format!("{name}では、復旧の 10 秒後に {soon} 台、{} 秒後に {late} 台になる。", PLOTTED - back)
}
