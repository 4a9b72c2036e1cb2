//! 定期実行ジョブの実行を、図と表のセルにする。

use chart::{Effect, Lane, LaneKind, Pen, State as Look, Stop, TimeUnit, Timeline};
use model_types::Client::{self, A, B};
use model_types::{
    Clients, HarmKind, SERVICE, Time, belief_bar, holder_bar, rival_lanes, show_believers,
};
use pinning::{Judged, Progress, RunCell};

use super::{Fault, Happened, Recording, Run, SHIPPED, STOCK, State, Step};

const DATABASE: &str = "DB";
/// ジョブが 1 回だけ反映されたときの在庫。
const RIGHT: i64 = STOCK - SHIPPED;
/// ジョブを誰も実行しなかったことを、印とセルに書く言葉。
const MISSED: &str = "実行漏れ";

/// `faults` のうち、在庫が合わなくなる最初の実行。
pub fn cell(title: &str, recording: Recording, faults: &[Fault]) -> RunCell {
    let mut runs = faults.iter().map(|fault| Run::play(recording, *fault));
    match runs.find(|run| run.stock() != RIGHT) {
        Some(run) => judge(title, &run).cell(if run.stock() < RIGHT {
            HarmKind::RanTwice.word()
        } else {
            MISSED
        }),
        // 故障を置く時点のない手順にも、故障のない日のジョブは求める。
        None => progress(&Run::play(recording, Fault::Late)).cell("1 回だけ"),
    }
}

/// その日のジョブは、在庫に反映されたか。
fn progress(run: &Run) -> Progress {
    if run.stock() > RIGHT { Progress::stalled(MISSED, outcome(run)) } else { Progress::Done }
}

/// 最後の在庫を述べる、結末の文。
fn outcome(run: &Run) -> String {
    let stock = run.stock();
    let is_stopped = |it: &(_, _, _)| matches!(it.1, Happened::Refused(_, Step::RecordAndTake));
    match stock {
        RIGHT if run.history.iter().any(is_stopped) => {
            format!("2 台とも実行したが、在庫は正しく {stock} になった")
        }
        RIGHT => format!("在庫は {stock} になった"),
        ..RIGHT => {
            format!("実行済みの回だと知らずに繰り返し、{RIGHT} のはずの在庫が {stock} になった")
        }
        _ => format!("在庫は {stock} になった。正しくは {RIGHT} である"),
    }
}

/// 図に描くが状態にはないので、出来事から追うもの。
#[derive(Default)]
struct Scene {
    /// ロックが貸している相手
    holder: Option<Client>,
    /// 持っているつもりのクライアント
    believers: Clients,
    /// A の止まり方
    stop: Option<Stop>,
}

/// `run` を図にして、判定する。
pub fn judge(title: &str, run: &Run) -> Judged {
    let mut lanes = rival_lanes();
    lanes.extend([Lane::new(SERVICE, LaneKind::Service), Lane::new(DATABASE, LaneKind::Store)]);
    let mut pen = Pen::new(title, lanes);
    let mut scene = Scene::default();
    show(&mut pen, 0, &State::new(), &scene);
    for &(now, happened, after) in &run.history {
        match happened {
            Happened::Did(who, Step::Acquire) => {
                scene.holder = Some(who);
                scene.believers.add(who);
            }
            Happened::Did(who, Step::Release) => {
                scene.holder = None;
                scene.believers.remove(who);
            }
            Happened::Refused(who, Step::Release) => scene.believers.remove(who),
            Happened::Expired => scene.holder = None,
            Happened::Crashed => {
                scene.believers.remove(A);
                scene.stop = Some(Stop::Dead);
            }
            Happened::Paused => scene.stop = Some(Stop::Paused),
            Happened::Resumed => scene.stop = None,
            Happened::Did(..) | Happened::Refused(..) => {}
        }
        if let Some(effect) = effect(happened, after.stock, run.stock()) {
            pen.effect(effect);
        }
        tell(&mut pen, happened, &after);
        show(&mut pen, now, &after, &scene);
    }
    let timeline = Timeline { unit: TimeUnit::Seconds, outcome: outcome(run), ..pen.finish() };
    Judged::new(timeline, &progress(run))
}

/// 在庫が `stock` になった手の、害か保護。`last` は、その日の最後の在庫である。
fn effect(happened: Happened, stock: i64, last: i64) -> Option<Effect> {
    match happened {
        Happened::Did(_, Step::Take | Step::RecordAndTake) if stock < RIGHT => {
            Some(HarmKind::RanTwice.on(DATABASE))
        }
        // 記録を拒否されてスキップしたのに、在庫が最後まで元のままなら、この回は誰も実行しない。
        Happened::Refused(_, Step::Record) if last == STOCK => Some(Effect::harm(DATABASE, MISSED)),
        Happened::Refused(_, Step::RecordAndTake) if stock == RIGHT => {
            Some(Effect::protection(DATABASE, "重複を防止"))
        }
        _ => None,
    }
}

/// 1 手の印と文を書く。`after` は、その直後の状態である。
fn tell(pen: &mut Pen, happened: Happened, after: &State) {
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
        (Step::Acquire, true) => ("取得", "起動して、ロックを取得した"),
        (Step::Acquire, false) => ("取得 拒否", "起動したが、ロックを取得できなかった"),
        (Step::Release, true) => ("解放", "ロックを解放した"),
        (Step::Release, false) => ("解放 拒否", "解放しようとしたが、もう持ち主ではなかった"),
        // 記録がないのに拒否されたなら、わけは分からない。
        (_, false) if !after.is_recorded => {
            return pen.mark(&who, "スキップ", &format!("{who} がスキップした。"));
        }
        (Step::Look, true) if after.is_recorded => ("続行", "実行記録を調べ、先へ進んだ"),
        (Step::Look, true) => ("記録なし", "実行記録を調べた。この回の記録はない"),
        (Step::Look, false) => ("記録あり", "この回の実行記録を見つけ、スキップした"),
        (Step::Record, true) => ("記録", "この回の実行記録を書いた"),
        (Step::Take, _) => ("在庫を引く", "在庫を引いた"),
        (Step::RecordAndTake, true) => ("コミット", "実行記録と在庫を一緒にコミットした"),
        (Step::Record | Step::RecordAndTake, false) => {
            ("記録", "実行記録を書こうとしたが、主キーが重複した")
        }
    };
    pen.mark(&who, label, &format!("{who} が{words}。"));
    // データベースに書く手には、在庫と矢印を添える。
    if let Step::Record | Step::Take | Step::RecordAndTake = step {
        pen.say(&format!("在庫は {}。", after.stock));
        pen.arrow([&who, DATABASE], is_done, if is_done { "" } else { "主キーが重複" });
    }
}

/// 各レーンの状態を書いて、時刻 `now` の手を終える。
fn show(pen: &mut Pen, now: Time, state: &State, scene: &Scene) {
    let look = |client| belief_bar(scene.believers.has(client), scene.holder == Some(client));
    show_believers(pen, scene.believers);
    pen.set_state(&A.to_string(), look(A).stopped(scene.stop));
    pen.set_state(&B.to_string(), look(B));

    // ロックサービスには持ち主を、データベースには在庫と実行記録を書く。
    pen.set_state(SERVICE, holder_bar(scene.holder));
    let record = if state.is_recorded { " 記録あり" } else { "" };
    pen.set_state(DATABASE, Look::idle(&format!("在庫 {}{record}", state.stock)));
    pen.fact("在庫", &state.stock.to_string());
    pen.end(now);
}
