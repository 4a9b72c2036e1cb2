//! この章の図と表。

use chart::Timeline;
use golden::Provenance::{Model, Search};
use golden::{Chapter, ChapterError, DrawingSource, TableSource, TimelineSource};
use sim::Client::{A, B};
use sim::{Holder, Token};

use crate::cluster::Action::{self, Ask, Campaign, Note, Restart, Tick};
use crate::cluster::{Cluster, Delivery};
use crate::explored::{self, counterexample};
use crate::log::Command::{Grant, Release};
use crate::narrate::LogFigure;
use crate::rules::{Rule, Rules};

// ノードの番号。N1 が、最初のリーダーである。
const N1: usize = 0;
const N2: usize = 1;
const N3: usize = 2;

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let mut timelines = Vec::from_iter(explored::pair_counterexamples().map(TimelineSource::from));
    timelines.extend(explored::removal_counterexamples().map(TimelineSource::from));
    timelines.push(TimelineSource::new("recounted", Model, recounted));
    timelines.extend(explored::renewal_counterexamples().map(TimelineSource::from));
    let tables = vec![
        TableSource::new("designs", Search, explored::pair_table),
        TableSource::new("removals", Search, explored::removal_table),
        TableSource::new("renewals", Search, explored::renewal_table),
    ];
    Chapter { name: "consensus", timelines, tables, drawings: drawings() }
}

/// 規則をすべて守る 3 ノード。リース期間は 4 秒で、筋書きがどの上限にも届かない範囲にする。
fn raft() -> Cluster {
    Cluster { rules: Rules::new(3, 4), terms: 4, entries: 4, delays: false }
}

/// ログの先頭からを送るリクエスト。応答も届く。
const fn send(from: usize, to: usize) -> Action {
    Action::Send(from, to, 0, Delivery::Answered)
}

/// A の取得をコミットしたあと、N2 に届く前にリーダーが N3 に替わる。
const HEALTHY: [Action; 6] =
    [Ask(A, N1, Grant(A)), send(N1, N3), Restart(N1), Campaign(N3), send(N3, N2), send(N3, N2)];

/// 交代を知らない N1 が、手 6 で拒否される。そのあと、N3 が N1 のログを直す。
const DEPOSED: [Action; 9] = [
    Campaign(N3),
    send(N3, N2),
    Ask(A, N1, Grant(A)),
    Ask(B, N3, Grant(B)),
    send(N3, N2),
    send(N1, N2),
    Ask(B, N3, Release(Holder { client: B, token: Token(1) })),
    // 2 件目から送ると、1 件目が食い違うので拒否される。次の手で、先頭から再送する。
    Action::Send(N3, N1, 1, Delivery::Answered),
    send(N3, N1),
];

/// ログを箱の列として描く図。
fn drawings() -> Vec<DrawingSource> {
    let source = |name, provenance, make| DrawingSource { name, provenance, make };
    vec![
        source("replication", Model, || {
            logs("取得をコミットする", raft(), &HEALTHY, &[1, 2]).draw()
        }),
        source("election", Model, || {
            let figure = logs("次のリーダーを選ぶ", raft(), &HEALTHY, &[4, 5, 6]);
            LogFigure { shows_votes: true, ..figure }.draw()
        }),
        source("stale_candidate_logs", Search, || {
            let (cluster, actions) = counterexample(Rule::UpToDate)?;
            logs("ログの古い候補者が当選する", cluster, &actions, &[2, 4, 6]).draw()
        }),
        source("deposed", Model, || {
            logs("古いリーダーを締め出す", raft(), &DEPOSED, &[5, 6, 8, 9]).draw()
        }),
        source("older_term_logs", Search, || {
            let (cluster, actions) = counterexample(Rule::OwnTerm)?;
            logs("過半数にあったエントリが上書きされる", cluster, &actions, &[5, 8, 11, 12]).draw()
        }),
    ]
}

/// `actions` のうち、手 `steps` の直後を描く図。
fn logs<'a>(
    title: &'a str,
    cluster: Cluster,
    actions: &'a [Action],
    steps: &'a [usize],
) -> LogFigure<'a> {
    LogFigure { title, cluster, actions, steps, shows_votes: false }
}

/// A のリースの途中で、リーダーが N3 に替わる。
fn recounted() -> Result<Timeline, ChapterError> {
    let b_asks = Ask(B, N3, Grant(B));
    let a = Holder { client: A, token: Token(1) };
    let actions = [
        // A が取得し、4 秒のリースのうち 3 秒が過ぎる。
        &[Ask(A, N1, Grant(A)), send(N1, N3), Tick, Tick, Tick][..],
        // N3 が当選して 4 秒を数え直すので、その途中の B の取得は拒否される。
        &[Restart(N1), Campaign(N3), send(N3, N2), Tick, b_asks, Tick, Tick, Tick],
        // 数え終えた N3 がリースを片づけ、B が取得する。
        &[Note(N3, Release(a)), b_asks, send(N3, N2)],
    ];
    Ok(raft().draw_leases("リースの途中でリーダーが替わる", [N1, N3], &actions.concat())?)
}
