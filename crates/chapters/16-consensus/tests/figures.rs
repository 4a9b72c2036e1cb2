//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。
//!
//! 大きい探索(`src/explored.rs` の一覧)だけは記録から読む。設定を変えれば、上限まで探索する。

mod harm;

use anyhow::{Context as _, Result};
use chart::{Status, Table, Timeline, grouped};
use consensus::Command::{Grant, Release};
use consensus::cluster::Action::{self, Ask, Campaign, Note, Restart, Tick};
use consensus::cluster::{Cluster, Delivery};
use consensus::explored::{self, raft_record, search};
use consensus::pair::{Design, Fault, Pair};
use consensus::{LogFigure, Rule, Rules};
use model_types::Client::{A, B};
use model_types::Property::{OneValid, TokensIncrease};
use model_types::{Holder, Token};
use pinning::{Figure, ModelRun, NoCounterexample as _, Provenance, harmful_steps, pin_figure};

/// 記録を取り直すコマンド。数分かかる。
const RENEW: &str = "INSTA_UPDATE=always cargo test -p consensus -- --ignored";

// ノードの番号。N1 が、最初のリーダーである。
const N1: usize = 0;
const N2: usize = 1;
const N3: usize = 2;

/// 規則をすべて守る 3 ノード。リース期間は 4 秒である。残りは探索の上限で、筋書きには効かない。
fn raft() -> Cluster {
    Cluster { rules: Rules::new(3, 4), terms: 4, entries: 4, delays: false }
}

/// ログの先頭からを送るリクエスト。応答も届く。
fn send(from: usize, to: usize) -> Action {
    Action::Send(from, to, 0, Delivery::Answered)
}

#[test]
fn an_async_failover_makes_two_holders() -> Result<()> {
    let pair = Pair { design: Design::Async, fault: Fault::Crash(N1) };
    let record = search(pair, OneValid)?;
    let title = "レプリカに届く前に、プライマリが落ちる";
    let Some(run) = ModelRun::found("failover", title, pair, &record) else {
        pin_figure!(Figure::unbroken("failover", &record));
        return Ok(());
    };
    pin_figure!(run.figure()?);
    assert_eq!(harmful_steps(&run.draw()?), harm::broken_steps(&run)?);
    Ok(())
}

#[test]
fn no_two_node_design_survives_every_fault() -> Result<()> {
    let designs = [
        ("非同期", Design::Async),
        ("昇格後に待つ", Design::Wait),
        ("エポック", Design::Epoch),
        ("同期", Design::Sync),
        ("準同期", Design::SemiSync),
    ];
    let faults = [
        ("N1 が落ちる", Fault::Crash(N1)),
        ("分断", Fault::Partition),
        ("N2 が落ちる", Fault::Crash(N2)),
    ];

    let mut table = Table::of(["方式"], []);
    table.header.extend(faults.map(|(heading, _)| heading.to_owned()));
    let mut runs = Vec::new();
    for (heading, design) in designs {
        let mut cells = vec![heading.to_owned()];
        for (_, fault) in faults {
            cells.push(pair_cell(Pair { design, fault }, &mut runs)?);
        }
        table.rows.push(cells);
    }
    // 本文に置いた図は、その図のテストが固定する。
    runs.retain(|(name, _)| name != "failover");
    pin_figure!(Figure::table("designs", Provenance::Search, table).with_runs(runs));
    Ok(())
}

#[test]
fn a_grant_commits_once_a_majority_has_it() -> Result<()> {
    let actions = [Ask(A, N1, Grant(A)), send(N1, N3)];
    let logs = LogFigure {
        title: "取得をコミットする",
        cluster: raft(),
        actions: &actions,
        steps: &[1, 2],
        shows_votes: false,
    };
    pin_figure!(Figure::drawing("replication", Provenance::Model, logs.draw()?));
    Ok(())
}

/// A の取得をコミットしたあと、N2 に届く前にリーダーが N3 に替わる。
#[test]
fn a_committed_grant_survives_an_election() -> Result<()> {
    let [candidate, voter] = [N3, N2];
    let request = send(candidate, voter);
    let actions =
        [Ask(A, N1, Grant(A)), send(N1, N3), Restart(N1), Campaign(candidate), request, request];
    let logs = LogFigure {
        title: "次のリーダーを選ぶ",
        cluster: raft(),
        actions: &actions,
        steps: &[4, 5, 6],
        shows_votes: true,
    };
    pin_figure!(Figure::drawing("election", Provenance::Model, logs.draw()?));
    Ok(())
}

/// 候補者のログを確かめる規則を省いた、最短の反例。
#[test]
fn electing_a_stale_candidate_erases_a_commit() -> Result<()> {
    let cluster = explored::without(Rule::UpToDate);
    let record = raft_record(cluster)?;
    if !record.is_broken() {
        pin_figure!(Figure::unbroken("stale_candidate_logs", &record));
        return Ok(());
    }
    let actions = record.counterexample(&cluster)?;
    let logs = LogFigure {
        title: "ログの古い候補者が当選する",
        cluster,
        actions: &actions,
        steps: &[2, 4, 6],
        shows_votes: false,
    };
    pin_figure!(Figure::drawing("stale_candidate_logs", Provenance::Search, logs.draw()?));
    Ok(())
}

/// 交代を知らない N1 が、手 6 で拒否される。そのあと、N3 が N1 のログを直す。
#[test]
fn a_deposed_leader_cannot_commit() -> Result<()> {
    let actions = [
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
    let logs = LogFigure {
        title: "古いリーダーを締め出す",
        cluster: raft(),
        actions: &actions,
        steps: &[5, 6, 8, 9],
        shows_votes: false,
    };
    pin_figure!(Figure::drawing("deposed", Provenance::Model, logs.draw()?));
    Ok(())
}

/// 現在のタームのエントリだけを数える規則を省いた、最短の反例。
#[test]
fn an_old_entry_on_a_majority_can_be_overwritten() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let cluster = explored::without(Rule::OwnTerm);
    let record = raft_record(cluster)?;
    if !record.is_broken() {
        pin_figure!(Figure::unbroken("older_term_logs", &record));
        return Ok(());
    }
    let actions = record.counterexample(&cluster)?;
    let logs = LogFigure {
        title: "過半数にあったエントリが上書きされる",
        cluster,
        actions: &actions,
        steps: &[5, 8, 11, 12],
        shows_votes: false,
    };
    pin_figure!(Figure::drawing("older_term_logs", Provenance::Search, logs.draw()?));
    Ok(())
}

#[test]
fn dropping_any_raft_rule_makes_two_holders() -> Result<()> {
    pinning::shows_a_record(RENEW);
    // 省く規則、反例の図の名前、行の見出し。
    let removals = [
        (Rule::MajorityCopies, "unreplicated", "過半数に書いてからコミット"),
        (Rule::MajorityVotes, "self_appointed", "過半数の票で当選"),
        (Rule::OneVote, "two_votes", "1 タームに 1 票"),
        (Rule::UpToDate, "stale_candidate", "ログの古い候補者を拒否"),
        (Rule::RefuseOld, "old_request", "古いタームのリクエストを拒否"),
        (Rule::IgnoreOld, "old_reply", "古いタームの応答を無視"),
        (Rule::MatchPrevious, "unmatched", "直前のエントリを照合"),
        (Rule::OwnTerm, "older_term", "数えるのは現在のタームだけ"),
        (Rule::DurableVote, "forgotten_vote", "投票をディスクに書く"),
        (Rule::DurableLog, "forgotten_log", "ログをディスクに書く"),
        (Rule::Recount, "uncounted", "当選したらリースを数え直す"),
    ];

    let mut table = Table::of(["省いた規則", "有効な持ち主"], []);
    let mut runs = Vec::new();
    let mut found = Vec::new();
    for (rule, name, heading) in removals {
        let cluster = explored::without(rule);
        let record = raft_record(cluster)?;
        let title = format!("「{heading}」を省く");
        let Some(run) = ModelRun::found(name, &title, cluster, &record) else {
            table.rows.push(vec![heading.to_owned(), record.cell("1 人まで")]);
            continue;
        };
        runs.push((name.to_owned(), run.draw()?));
        let words = format!("{} 手で 2 人", run.actions()?.len());
        table.rows.push(vec![heading.to_owned(), harmful_cell(&words, name)]);
        found.push(run);
    }
    table.rows.push(intact_row()?);
    pin_figure!(Figure::table("removals", Provenance::Search, table).with_runs(runs));
    for run in found {
        assert_eq!(harmful_steps(&run.draw()?), harm::in_raft(&run)?, "{}", run.name);
    }
    Ok(())
}

#[test]
fn a_new_leader_counts_the_lease_from_the_start() -> Result<()> {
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
    let title = "リースの途中でリーダーが替わる";
    let timeline = raft().draw_leases(title, [N1, N3], &actions.concat())?;
    pin_figure!(Figure::timeline("recounted", Provenance::Model, timeline));
    Ok(())
}

/// 害を `words` で述べ、図 `name` へリンクするセル。
fn harmful_cell(words: &str, name: &str) -> String {
    Status::Harmful.cell(words).linked(&format!("::{name}")).to_string()
}

/// 持ち主の重なり、トークン、故障のあとの取得の順に調べ、最初の問題を書いたセル。
/// 反例の図は、`runs` に加える。
fn pair_cell(pair: Pair, runs: &mut Vec<(String, Timeline)>) -> Result<String> {
    let harms = [(OneValid, "持ち主が 2 人"), (TokensIncrease, "トークンが増えない")];
    let mut unbroken = String::new();
    for (property, words) in harms {
        let record = search(pair, property)?;
        if !record.is_broken() {
            unbroken = record.cell("安全に続く");
            continue;
        }
        let Some((name, title)) = pair_figure(pair) else {
            return Ok(Status::Harmful.cell(words).to_string());
        };
        let run = ModelRun::found(name, title, pair, &record).context("反例がない")?;
        runs.push((name.to_owned(), run.draw()?));
        return Ok(harmful_cell(words, name));
    }
    Ok(unbroken)
}

/// 2 ノードの反例の図の、名前と題。
fn pair_figure(pair: Pair) -> Option<(&'static str, &'static str)> {
    Some(match (pair.design, pair.fault) {
        (Design::Async, Fault::Crash(_)) => ("failover", "レプリカに届く前に、プライマリが落ちる"),
        (Design::Wait, Fault::Crash(_)) => ("waited", "昇格してから待つ"),
        (Design::Async, Fault::Partition) => ("split_async", "非同期のまま、分断が起きる"),
        (Design::Wait, Fault::Partition) => ("split_waited", "昇格してから待つが、分断が起きる"),
        (Design::Epoch, Fault::Partition) => ("split_epoch", "エポックを足しても、分断が起きる"),
        (Design::SemiSync, Fault::Partition) => ("split_brain", "互いに、相手が落ちたと思う"),
        // ほかの組み合わせは、図にしない。
        _ => return None,
    })
}

/// 規則をすべて守った 2 つの範囲の結果を、合わせた行。
fn intact_row() -> Result<Vec<String>> {
    let [delayed, longer] = explored::ranges();
    let delayed = raft_record(delayed)?;
    let longer = raft_record(longer)?;
    let heading = format!("何も省かない({} 状態)", grouped(delayed.states + longer.states));
    // 悪いほうの結果を述べる。
    let worse = if delayed.is_broken() || delayed.doubt().is_some() { delayed } else { longer };
    let words = match worse.counterexamples.keys().next() {
        None => return Ok(vec![heading, worse.cell("1 人まで")]),
        Some(property) if *property == OneValid as usize => "2 人になる",
        Some(_) => "トークンが増えない",
    };
    Ok(vec![heading, Status::Harmful.cell(words).to_string()])
}
