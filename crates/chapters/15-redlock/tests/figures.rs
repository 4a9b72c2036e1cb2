//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。
//!
//! 大きい探索(`src/explored.rs` の一覧)だけは記録から読む。設定を変えれば、上限まで探索する。

use anyhow::Result;
use chart::{Status, Table, Timeline, grouped};
use model_check::Narrate;
use model_types::Client::{A, B};
use model_types::{Nodes, Property, Time};
use pinning::{Figure, ModelRun, NoCounterexample as _, Provenance, pin_figure};
use redlock::Action::{self, Acquire, Count, Land, Pause, Read, Restart, Resume, Tick, Write};
use redlock::counters::Counters;
use redlock::{Cluster, Fault, Guard, Recovery, counters_record, record};

/// 記録を取り直すコマンド。数分かかる。
const RENEW: &str = "INSTA_UPDATE=always cargo test -p redlock -- --ignored";

/// キーの TTL。単位は秒。
const TTL: Time = 6;
/// キーが失効するまで待つ。
const WAIT: &[Action] = &[Tick; TTL as usize];

/// N3 の添字。
const N3: usize = 2;

// N1 から数えて、その数だけのノード。
const TWO: Nodes = Nodes::first(2);
const THREE: Nodes = Nodes::first(3);
const FIVE: Nodes = Nodes::first(5);

/// N4 と N5 には何も届かない。A は残りの 3 ノードで取得し、あとから来た B は失敗する。
#[test]
fn three_of_five_nodes_are_enough() -> Result<()> {
    let cluster = Cluster::new(5, TTL);
    let actions = vec![
        // A の `SET` は、N3 にだけ遅れて届く。
        Acquire(A, TWO),
        Tick,
        Land(A, N3),
        Tick,
        Count(A, THREE),
        Tick,
        // B の `SET` は、届いたどのノードでも拒否される。
        Acquire(B, THREE),
        Count(B, THREE),
    ];
    let run = ModelRun::written("majority", "2 ノードが落ちたまま取得する", cluster, actions);
    pin_figure!(run.figure()?);
    Ok(())
}

/// A のキーを N3 が失うので、B も N3〜N5 で過半数を取る。
#[test]
fn a_restarted_node_joins_two_majorities() -> Result<()> {
    let cluster = Cluster {
        guard: Some(Guard::Unguarded),
        recovery: Recovery::Forget,
        ..Cluster::new(5, TTL)
    };
    let a_reads = [Acquire(A, THREE), Count(A, THREE), Read(A)];
    // B の `SET` は 5 ノードに届くが、A のキーが残る N1 と N2 では拒否される。
    let b_ships = [Acquire(B, FIVE), Count(B, FIVE), Read(B), Write(B)];
    let actions = [&a_reads[..], &[Tick, Restart(N3)], &b_ships, &[Write(A)]].concat();
    let run = ModelRun::written("restart", "N3 が再起動してキーを失う", cluster, actions);
    pin_figure!(run.figure()?);
    Ok(())
}

/// 行が何も比べないので、再開した A の書き込みが B の更新を消す。
#[test]
fn a_paused_holder_erases_an_update() -> Result<()> {
    let cluster = Cluster { guard: Some(Guard::Unguarded), ..Cluster::new(3, TTL) };
    let a_reads = [Acquire(A, THREE), Count(A, THREE), Read(A), Pause(A)];
    let b_ships = [Acquire(B, THREE), Count(B, THREE), Read(B), Write(B)];
    let actions = [&a_reads, WAIT, &b_ships, &[Resume(A), Write(A)]].concat();
    let run = ModelRun::written("zombie", "取得したあとで止まる", cluster, actions);
    pin_figure!(run.figure()?);
    Ok(())
}

#[test]
fn no_node_setting_survives_a_clock_jump_or_a_pause() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let base = Cluster { guard: Some(Guard::Unguarded), ..Cluster::new(3, 3) };
    // 行も列も、図の名前に使う語、見出し、設定の順に書く。
    let rows = [
        ("none", "SET の遅れと消失だけ", None),
        ("restart", "ノードの再起動", Some(Fault::Restart)),
        ("replace", "ディスクごと作り直し", Some(Fault::Replace)),
        ("jump", "ノードの時計が飛ぶ", Some(Fault::Jump)),
        ("pause", "持ち主の停止", Some(Fault::Pause)),
    ];
    let columns = [
        ("forget", "対策なし", Recovery::Forget),
        ("fsync", "毎回 fsync", Recovery::Fsync),
        ("wait", "待ってから復帰", Recovery::Wait),
    ];

    let mut table = Table::of(["故障"], []);
    table.header.extend(columns.map(|(_, heading, _)| heading.to_owned()));
    let mut runs = Vec::new();
    for (prefix, row, fault) in rows {
        let mut cells = vec![row.to_owned()];
        for (suffix, column, recovery) in columns {
            let cluster = Cluster { fault, recovery, ..base };
            let record = record(cluster, Property::NoLostUpdate)?;
            let name = format!("{prefix}_{suffix}");
            let found = ModelRun::found(&name, &format!("{row}: {column}"), cluster, &record);
            cells.push(verdict(found, record.cell("無事"), "消える", &mut runs)?);
        }
        table.rows.push(cells);
    }
    pin_figure!(Figure::table("faults", Provenance::Search, table).with_runs(runs));
    Ok(())
}

/// 応答を数える前に止まった A は、再開後に経過時間を見て、取得をあきらめる。
#[test]
fn a_pause_before_counting_replies_is_noticed() -> Result<()> {
    let cluster = Cluster::new(3, TTL);
    let late = [Acquire(B, THREE), Count(B, THREE), Resume(A), Count(A, THREE)];
    let actions = [&[Acquire(A, THREE), Pause(A)], WAIT, &late].concat();
    let run = ModelRun::written("late_replies", "応答を読む前に止まる", cluster, actions);
    pin_figure!(run.figure()?);
    Ok(())
}

#[test]
fn tokens_grow_only_if_a_majority_keeps_the_count() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let right = Counters { clients: 3, copies: 2, max_losses: 0 };
    // 反例の図の名前、見出し、トークンの作り方。
    let ways = [
        ("written_back", "過半数に書き戻す", right),
        ("one_copy", "1 ノードに書けたら使う", Counters { copies: 1, ..right }),
        ("lost_counter", "1 ノードがカウンターを失う", Counters { max_losses: 1, ..right }),
    ];

    let mut table = Table::of(["条件", "あとから作ったトークン"], []);
    let mut runs = Vec::new();
    for (name, heading, model) in ways {
        let record = counters_record(model)?;
        let found = ModelRun::found(name, heading, model, &record);
        let kept = format!("必ず大きい({} 状態)", grouped(record.states));
        let cell = verdict(found, record.cell(&kept), "小さくなりうる", &mut runs)?;
        table.rows.push(vec![heading.to_owned(), cell]);
    }
    pin_figure!(Figure::table("counters", Provenance::Search, table).with_runs(runs));
    Ok(())
}

/// 更新が消えたときと同じ順序でも、B が乱数を登録し直しているので、A の書き込みは拒否される。
#[test]
fn a_registered_random_value_stops_a_zombie() -> Result<()> {
    let cluster = Cluster { guard: Some(Guard::Random), ..Cluster::new(3, TTL) };
    let a_reads = [Acquire(A, THREE), Count(A, THREE), Read(A), Pause(A)];
    let b_ships = [Acquire(B, THREE), Count(B, THREE), Read(B), Write(B)];
    let actions = [&a_reads, WAIT, &b_ships, &[Resume(A), Write(A)]].concat();
    let run = ModelRun::written("marked", "登録した乱数が残っているときだけ書く", cluster, actions);
    pin_figure!(run.figure()?);
    Ok(())
}

#[test]
fn only_a_token_tells_which_holder_is_newer() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let base = Cluster { fault: Some(Fault::Pause), ..Cluster::new(3, 3) };
    // 行も列も、図の名前に使う語、見出し、設定の順に書く。
    let rows = [
        ("lost", "更新が消える", Property::NoLostUpdate),
        ("stale", "古い持ち主があとから書く", Property::AcceptedNeverGoBack),
        ("refused", "いまの持ち主が拒否される", Property::NewestServed),
    ];
    let columns = [("random", "乱数の照合", Guard::Random), ("token", "トークン", Guard::Token)];

    let mut table = Table::of(["事故"], []);
    table.header.extend(columns.map(|(_, heading, _)| heading.to_owned()));
    let mut runs = Vec::new();
    for (prefix, row, property) in rows {
        let mut cells = vec![row.to_owned()];
        for (suffix, column, guard) in columns {
            let cluster = Cluster { guard: Some(guard), ..base };
            let record = record(cluster, property)?;
            let name = format!("{prefix}_{suffix}");
            let found = ModelRun::found(&name, &format!("{row}: {column}"), cluster, &record);
            cells.push(verdict(found, record.cell("起きない"), "起きる", &mut runs)?);
        }
        table.rows.push(cells);
    }
    pin_figure!(Figure::table("guards", Provenance::Search, table).with_runs(runs));
    Ok(())
}

/// 反例がなければ、セル `unbroken`。あれば `broken` と書き、`runs` に加えた図へリンクする。
fn verdict<M: Narrate + 'static>(
    found: Option<ModelRun<M>>,
    unbroken: String,
    broken: &str,
    runs: &mut Vec<(String, Timeline)>,
) -> Result<String> {
    let Some(run) = found else { return Ok(unbroken) };
    runs.push((run.name.clone(), run.draw()?));
    Ok(Status::Harmful.cell(broken).linked(&format!("::{}", run.name)).to_string())
}
