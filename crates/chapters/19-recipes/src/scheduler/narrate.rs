//! 定期実行ジョブの実行を、図と表にする。

use chart::{Effect, Kind, Lane, Pen, State as Look, Status, Stop, Timeline};
use model_types::Client::{A, B};
use model_types::{Clients, SERVICE, belief_bar, holder_bar, rival_lanes, show_believers};
use pinning::{Findings, RunCell, RunTable};

use super::{Fault, Happened, Recording, Run, SHIPPED, STOCK, State, Step};

const DATABASE: &str = "DB";
/// ジョブが 1 回だけ反映されたときの在庫。
const RIGHT: i64 = STOCK - SHIPPED;

/// 実行記録を書く時点と、故障ごとの結果。落ちる時点と止まる時点は、すべて試す。
pub fn table() -> RunTable {
    let header = ["実行記録を書く時点", "B が遅れて起動", "A が落ちる", "A が止まって再開"];
    let ways = [
        ("書かない", Recording::Never),
        ("在庫を引く前", Recording::Before),
        ("在庫を引いたあと", Recording::After),
        ("同じトランザクション", Recording::Together),
    ];
    let row = |(name, way): (&str, Recording)| {
        // `header` の 2 列目からと、同じ順に並べる。
        let faults_by_column =
            [vec![Fault::Late], way.at_every_step(Fault::Crash), way.at_every_step(Fault::Pause)];
        let mut cells = vec![RunCell::text(name)];
        for (faults, column) in faults_by_column.iter().zip(&header[1..]) {
            cells.push(cell(&format!("{name}: {column}"), way, faults));
        }
        cells
    };
    RunTable { header: header.map(str::to_owned).to_vec(), rows: ways.map(row).to_vec() }
}

/// `faults` のうち、在庫が合わなくなる最初の実行。
fn cell(title: &str, recording: Recording, faults: &[Fault]) -> RunCell {
    for &fault in faults {
        let run = Run::play(recording, fault);
        if run.stock() != RIGHT {
            let words = if run.stock() < RIGHT { "二重実行" } else { "実行漏れ" };
            return RunCell::run(true, words, timeline(title, &run));
        }
    }
    RunCell::text(Status::Safe.cell("1 回だけ"))
}

/// `run` の図。
pub fn timeline(title: &str, run: &Run) -> Timeline {
    let mut lanes = rival_lanes();
    lanes.extend([Lane::new(SERVICE, Kind::Service), Lane::new(DATABASE, Kind::Store)]);
    let mut pen = Pen::new(title, lanes);
    let mut findings = Findings::default();
    let mut believers = Clients::default();
    let mut stop = None;
    show(&mut pen, &State::new(), believers, stop);
    for (happened, after) in &run.history {
        // 持っているつもりのクライアントと A の止まり方は、状態にないので、出来事から追う。
        match *happened {
            Happened::Did(who, Step::Acquire) => believers.add(who),
            Happened::Did(who, Step::Release) | Happened::Refused(who, Step::Release) => {
                believers.remove(who);
            }
            Happened::Crashed => {
                // 落ちるのは A で、そのとき B はまだ起動していない。
                believers = Clients::default();
                stop = Some(Stop::Dead);
            }
            Happened::Paused => stop = Some(Stop::Paused),
            Happened::Resumed => stop = None,
            Happened::Did(..) | Happened::Refused(..) | Happened::Expired => {}
        }

        // `show` が手を終えると番号が進むので、害と保護はその前に控える。
        if let Some((effect, outcome)) = effect(*happened, after.stock) {
            findings.add(pen.number(), effect, outcome);
        }
        tell(&mut pen, *happened, after.stock);
        show(&mut pen, after, believers, stop);
    }
    let timeline = Timeline { unit: "秒".to_owned(), ..pen.finish() };
    findings.mark(timeline, &format!("在庫は {} になった", run.stock()))
}

/// 在庫が `stock` になった手の害か保護と、結末の文。
fn effect(happened: Happened, stock: i64) -> Option<(Effect, String)> {
    let wrong = format!("在庫は {stock} になった。正しくは {RIGHT} である");
    match happened {
        Happened::Did(_, Step::Take | Step::RecordAndTake) if stock < RIGHT => {
            Some((Effect::harm(DATABASE, "二重実行"), wrong))
        }
        // 記録はあるのに在庫が元のままなら、この回は誰も実行しない。
        Happened::Refused(_, Step::Record) if stock == STOCK => {
            Some((Effect::harm(DATABASE, "実行漏れ"), wrong))
        }
        Happened::Refused(_, Step::RecordAndTake) => {
            let outcome = format!("2 台とも実行したが、在庫は正しく {stock} になった");
            Some((Effect::protection(DATABASE, "重複を防止"), outcome))
        }
        _ => None,
    }
}

/// 1 手の印と文を書く。`stock` は、その直後の在庫である。
fn tell(pen: &mut Pen, happened: Happened, stock: i64) {
    // 失効と故障は、印を 1 つ置くだけである。
    let (who, step, is_done) = match happened {
        Happened::Did(who, step) => (who.to_string(), step, true),
        Happened::Refused(who, step) => (who.to_string(), step, false),
        Happened::Expired => return pen.mark(SERVICE, "失効", "A のリースが失効した。"),
        Happened::Crashed => return pen.fault("A", "クラッシュ", "A が落ちた。"),
        Happened::Paused => return pen.fault("A", "停止", "A が止まった。"),
        Happened::Resumed => return pen.mark("A", "再開", "A が、失効を知らずに再開した。"),
    };
    let (label, words) = match (step, is_done) {
        (Step::Acquire, _) => ("取得", "起動して、ロックを取得した"),
        (Step::Look, true) => ("記録なし", "実行記録を調べた。この回の記録はない"),
        (Step::Look, false) => ("記録あり", "この回の実行記録を見つけ、スキップした"),
        (Step::Record, true) => ("記録", "この回の実行記録を書いた"),
        (Step::Take, _) => ("在庫を引く", "在庫を引いた"),
        (Step::RecordAndTake, true) => ("コミット", "実行記録と在庫を一緒にコミットした"),
        (Step::Record | Step::RecordAndTake, false) => {
            ("記録", "実行記録を書こうとしたが、主キーが重複した")
        }
        (Step::Release, true) => ("解放", "ロックを解放した"),
        (Step::Release, false) => ("解放 拒否", "解放しようとしたが、もう持ち主ではなかった"),
    };
    pen.mark(&who, label, &format!("{who} が{words}。"));
    // データベースに書く手には、在庫と矢印を添える。
    if let Step::Record | Step::Take | Step::RecordAndTake = step {
        pen.say(&format!("在庫は {stock}。"));
        pen.arrow([&who, DATABASE], is_done, if is_done { "" } else { "主キーが重複" });
    }
}

/// 各レーンの状態を書いて、手を終える。`stop` は、A の止まり方である。
fn show(pen: &mut Pen, state: &State, believers: Clients, stop: Option<Stop>) {
    let look = |client| belief_bar(believers.has(client), state.holder == Some(client));
    show_believers(pen, believers);
    pen.look(&A.to_string(), look(A).stopped(stop));
    pen.look(&B.to_string(), look(B));

    // ロックサービスには持ち主を、データベースには在庫と実行記録を書く。
    pen.look(SERVICE, holder_bar(state.holder));
    let record = if state.is_recorded { " 記録あり" } else { "" };
    pen.look(DATABASE, Look::idle(&format!("在庫 {}{record}", state.stock)));
    pen.fact("在庫", &state.stock.to_string());
    pen.end(state.now);
}
