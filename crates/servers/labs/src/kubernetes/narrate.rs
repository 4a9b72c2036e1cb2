//! 記録した出来事を、図の手にする。

use chart::{Effect, Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline};
use model_types::Client::{A, B};
use model_types::{DOUBLE_ACQUISITION, HarmKind, Ledger};

use super::{Action, Event, Observation, Operation, PODS, Scenario};

// Pod 以外のレーンの名前。
const LEASE: &str = "Lease";
const STOCK: &str = "在庫";

/// `event` を起こした Pod の名前。
fn name(event: &Event) -> &'static str {
    PODS[event.pod]
}

impl Scenario {
    /// `operations` のうち、この実験のものの図。結末は、表のセルに入る短い言葉になる。
    #[must_use]
    pub fn timeline(&self, operations: &[Operation]) -> Timeline {
        let lanes = vec![
            Lane::new(DOUBLE_ACQUISITION, LaneKind::Band).short("二重"),
            Lane::new(PODS[0], LaneKind::Actor).tone(1),
            Lane::new(PODS[1], LaneKind::Actor).tone(2),
            Lane::new(LEASE, LaneKind::Service),
            Lane::new(STOCK, LaneKind::Store),
        ];
        let mut pen = Pen::new(self.title, lanes);

        // 記録にはすべての実験が入っている。この実験の出来事だけを、1 つずつ手にする。
        let mut state = RunState::default();
        let own = operations.iter().filter(|it| it.event.scenario == self.name);
        for Operation { completed, event, observed, .. } in own {
            let (stock, _) = observed.row;
            // 最初の出来事の前に、初期状態の手を置く。
            if pen.number() == 0 {
                pen.set_state(LEASE, State::idle("(空き)"));
                pen.set_state(STOCK, State::idle(&stock.to_string()));
                pen.end(0);
            }
            tell(&mut pen, event);
            state.follow(event);
            // `assess` は書き込みの前の在庫を使うので、`stock` はそのあとで更新する。
            state.assess(&mut pen, event);
            state.stock = stock;
            show(&mut pen, observed, &state);
            // 図の時刻は、秒に四捨五入する。
            pen.end((completed + 500) / 1000);
        }

        // 害も拒否もなかった実行には、結末の言葉がない。
        let outcome = state.verdict.unwrap_or_default();
        Timeline { unit: TimeUnit::Seconds, outcome, ..pen.finish() }
    }
}

/// 出来事の印と文を置く。書き込みと、拒否された登録には、在庫への矢印も引く。
fn tell(pen: &mut Pen, event: &Event) {
    // `label` は印に添える言葉で、`words` は Pod の名前を除いた文である。
    let (label, words) = match (event.action, event.is_refused) {
        (Action::Started, _) => ("起動".into(), "を起動した".into()),
        (Action::Elected, _) => ("取得".into(), "が Lease を取得し、リーダーになった".into()),
        (Action::Epoch(n), false) => (format!("エポック {n}"), format!("がエポック {n} を得た")),
        (Action::Epoch(n), true) => (
            "終了".into(),
            format!("がエポック {n} を得たが、Lease を読み直すと持ち主ではないので、終了した"),
        ),
        (Action::Read(n), false) => (format!("読取 {n}"), format!("が在庫の {n} を読んだ")),
        (Action::Read(_), true) => ("登録".into(), "は、登録を拒否されて終了した".into()),
        (Action::Wrote(n), false) => (format!("書込 {n}"), format!("が在庫に {n} を書いた")),
        (Action::Wrote(n), true) => {
            (format!("書込 {n}"), "は、書き込みを拒否されて終了した".into())
        }
        (Action::Paused, _) => ("停止".into(), "を SIGSTOP で止めた".into()),
        (Action::Resumed, _) => ("再開".into(), "を SIGCONT で再開した".into()),
        (Action::GaveUp, _) => ("降りる".into(), "が延長をあきらめて終了した".into()),
        (Action::Deleted, _) => ("削除".into(), "Lease を削除した。".into()),
    };
    // 削除するのは運用者なので、Pod の名前は添えず、Lease のレーンに印を置く。
    if event.action == Action::Deleted {
        pen.fault(LEASE, &label, &words);
        return;
    }
    let who = name(event);
    let put = if event.action == Action::Paused { Pen::fault } else { Pen::mark };
    put(pen, who, &label, &format!("{who} {words}。"));

    // 読み取りはエポックの登録を兼ねるので、拒否された読み取りは、拒否された登録である。
    let has_arrow = matches!(event.action, Action::Wrote(_))
        || (matches!(event.action, Action::Read(_)) && event.is_refused);
    if has_arrow {
        let verdict = if event.is_refused { "拒否 古いエポック" } else { "受理" };
        pen.arrow([who, STOCK], !event.is_refused, verdict);
    }
}

/// 出来事の直後の状態を、各レーンに描く。
fn show(pen: &mut Pen, observed: &Observation, state: &RunState) {
    let holder = observed.lease.as_ref().map(|(holder, _)| holder.as_str());
    for (pod, who) in PODS.into_iter().enumerate() {
        // リーダーのつもりでも Lease の持ち主でない Pod は、白抜きにする。
        let mut look = match (state.leads[pod], holder == Some(who)) {
            (false, _) => State::default(),
            (true, true) => State::solid(""),
            (true, false) => State::hollow(""),
        };
        if state.paused == Some(pod) {
            look = look.stopped(Some(Stop::Paused));
        }
        pen.set_state(who, look);
    }

    // 2 つの Pod がどちらもリーダーのつもりなら、二重取得である。
    pen.set_state(
        DOUBLE_ACQUISITION,
        if state.leads == [true; 2] { State::solid("") } else { State::default() },
    );
    pen.set_state(LEASE, holder.map_or(State::idle("(なし)"), |it| State::solid(it).by(it)));
    // トークンの 0 は、まだ誰も登録していないことを表す。
    let (stock, epoch) = observed.row;
    let note = if epoch == 0 { String::new() } else { format!("エポック {epoch}") };
    pen.set_state(STOCK, State { note, ..State::idle(&stock.to_string()) });
}

/// 出来事を順にたどって分かること。
#[derive(Default)]
struct RunState {
    /// Pod ごとの、リーダーのつもりかどうか
    leads: [bool; 2],
    /// SIGSTOP で止まっている Pod
    paused: Option<usize>,
    /// 最後に取得した Pod
    newest: usize,
    /// 前の手のあとの在庫
    stock: i64,
    /// 受理された書き込みの台帳。更新の消失を見つける
    ledger: Ledger,
    /// 最後に分かった結末
    verdict: Option<String>,
}

impl RunState {
    /// `event` を、Pod の状態に反映する。
    fn follow(&mut self, event: &Event) {
        let pod = event.pod;
        // 拒否された Pod は、そこで終了する。
        if event.is_refused {
            self.leads[pod] = false;
        }
        match event.action {
            Action::Elected => {
                self.leads[pod] = true;
                self.newest = pod;
            }
            Action::Paused => self.paused = Some(pod),
            Action::Resumed => self.paused = None,
            Action::GaveUp => self.leads[pod] = false,
            _ => {}
        }
    }

    /// `event` から分かる結末を控える。害か保護なら、印も置く。
    fn assess(&mut self, pen: &mut Pen, event: &Event) {
        let pod = event.pod;
        let who = name(event);
        match (event.action, event.is_refused) {
            // エポックを拒否された Pod は在庫の行に触れていないので、害にも保護にも数えない。
            (Action::Epoch(_), true) => self.verdict = Some(format!("{who} が書かずに終了")),
            // 在庫の行による拒否は、相手が最新のリーダーなら害で、古いリーダーなら保護である。
            (_, true) if pod == self.newest => {
                pen.effect(HarmKind::HolderRejected.on(STOCK));
                self.verdict = Some(format!("新しい {who} を拒否"));
            }
            (_, true) => {
                // Pod は 2 つなので、守られたのは、もう一方(`1 - pod`)の更新である。
                pen.effect(Effect::protection(STOCK, &format!("{} の更新を保護", PODS[1 - pod])));
                self.verdict = Some(format!("{who} を拒否"));
            }
            (Action::Wrote(stock), false) => {
                // 台帳は書き手を `model_types::Client` で表すので、Pod の番号から読み替える。
                let write = history::deduction([A, B][pod], self.stock, stock);
                if let Some(found) = self.ledger.accept(write, pen.number()) {
                    pen.effect(found.effect(STOCK));
                    self.verdict = Some(found.word().to_owned());
                }
            }
            (_, false) => {}
        }
    }
}
