//! `book/recipes_kubernetes.md` と `book/labs_kubernetes.md` の図と表。

use chart::{Effect, Impact, Kind, Lane, Pen, State, Status, Stop, Table, Timeline};
use golden::Provenance::Recording;
use golden::{Chapter, ChapterError, TableSource, TimelineSource};
use serde::{Deserialize, Serialize};

const DOUBLE: &str = "二重取得";
const LEASE: &str = "Lease";
const STOCK: &str = "在庫";

/// 書き込みに添えるエポックの作り方。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Guard {
    /// 添えない
    None,
    /// Lease の `leaseTransitions`
    Transitions,
    /// データベースのカウンター。進めたあとで Lease を読み直さない
    Unchecked,
    /// 本文に載せたコードのまま
    Recipe,
}

/// リーダーの A に起こすこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// 在庫を読んだあとで止める
    Stopped,
    /// 止めてしばらくしてから、B を起動する
    Unattended,
    /// 止めて、Lease を削除する
    Deleted,
    /// 止めずに、B に別の Lease を使わせる
    Moved,
    /// エポックを得る前に止める
    Late,
}

/// 1 つの実験の設定。
#[derive(Clone, Copy, Debug)]
pub struct Drill {
    /// 図の名前のうち、`kube_` に続く部分
    pub name: &'static str,
    /// 図の題
    pub title: &'static str,
    /// 起こす故障
    pub fault: Fault,
    /// A と B の書き方
    pub guards: [Guard; 2],
}

const fn drill(name: &'static str, title: &'static str, fault: Fault, guard: Guard) -> Drill {
    Drill { name, title, fault, guards: [guard; 2] }
}

/// すべての実験。
pub const DRILLS: [Drill; 13] = [
    drill("stopped_none", "A を止める: エポックなし", Fault::Stopped, Guard::None),
    drill("stopped_transitions", "A を止める: 交代の回数", Fault::Stopped, Guard::Transitions),
    drill("stopped", "A を止める: レシピ", Fault::Stopped, Guard::Recipe),
    drill("deleted_none", "Lease を削除: エポックなし", Fault::Deleted, Guard::None),
    drill("deleted_transitions", "Lease を削除: 交代の回数", Fault::Deleted, Guard::Transitions),
    drill("deleted", "Lease を削除: レシピ", Fault::Deleted, Guard::Recipe),
    drill("moved_none", "Lease が 2 つ: エポックなし", Fault::Moved, Guard::None),
    drill("moved_transitions", "Lease が 2 つ: 交代の回数", Fault::Moved, Guard::Transitions),
    drill("moved", "Lease が 2 つ: レシピ", Fault::Moved, Guard::Recipe),
    drill("late_unchecked", "取得の直後に止める: 再確認なし", Fault::Late, Guard::Unchecked),
    drill("late", "取得の直後に止める: レシピ", Fault::Late, Guard::Recipe),
    Drill {
        guards: [Guard::None, Guard::Recipe],
        ..drill("mixed", "A を止める: A だけエポックなし", Fault::Stopped, Guard::Recipe)
    },
    drill("unattended", "A を止めたあとで、B を起動する", Fault::Unattended, Guard::Recipe),
];

/// Pod に起きたこと。拒否された Pod は、そこで終了する。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    /// プロセスを起動した
    Started,
    /// `OnStartedLeading` が呼ばれた
    Elected,
    /// このエポックを得た
    Epoch(i64),
    /// この在庫を読んだ
    Read(i64),
    /// この在庫を書いた
    Wrote(i64),
    /// SIGSTOP で止まった
    Paused,
    /// SIGCONT で再開した
    Resumed,
    /// この Pod の名前のある Lease を、運用者が削除した
    Deleted,
    /// 延長をあきらめて終了した
    GaveUp,
}

/// 1 つの出来事と、その直後に別の接続から観測した状態。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// 実験の名前
    pub drill: String,
    /// 最初の出来事からの時間(ミリ秒)
    pub time: u64,
    /// Pod の番号。A が 0、B が 1
    pub pod: usize,
    /// Pod がしたことか、されたこと
    pub action: Action,
    /// `action` が拒否されたか
    pub is_refused: bool,
    /// A の使う Lease の、持ち主と `leaseTransitions`。Lease がなければ `None`
    pub lease: Option<(String, i64)>,
    /// 行の `stock` と `token`
    pub row: (i64, i64),
}

/// `event` を起こした Pod の名前。
fn name(event: &Event) -> &'static str {
    PODS[event.pod]
}

/// Pod の名前。
pub const PODS: [&str; 2] = ["A", "B"];

pub(crate) fn add(mut chapter: Chapter) -> Chapter {
    let timeline = |it: Drill| {
        TimelineSource::new(&format!("kube_{}", it.name), Recording, move || it.recorded())
    };
    chapter.timelines.extend(DRILLS.map(timeline));
    chapter.tables.extend([
        TableSource::new("kube", Recording, faults),
        TableSource::new("kube_mistakes", Recording, mistakes),
        TableSource::new("kube_versions", Recording, versions),
    ]);
    chapter
}

fn faults() -> Result<Table, ChapterError> {
    let row = |(head, fault): (&str, Fault)| {
        let cell = |guard| {
            let found = DRILLS.iter().find(|it| (it.fault, it.guards) == (fault, [guard; 2]));
            found.ok_or_else(|| ChapterError::NotFound(format!("「{head}」の実験")))?.cell()
        };
        Ok([head.to_owned(), cell(Guard::None)?, cell(Guard::Transitions)?, cell(Guard::Recipe)?])
    };
    let heads = [
        ("A を止める", Fault::Stopped),
        ("Lease を削除", Fault::Deleted),
        ("Lease が 2 つ", Fault::Moved),
    ];
    let rows = heads.into_iter().map(row).collect::<Result<Vec<_>, ChapterError>>()?;
    Ok(Table::of(["状況", "エポックなし", "交代の回数", "レシピ"], rows))
}

fn mistakes() -> Result<Table, ChapterError> {
    let drills = DRILLS.iter().filter(|it| it.fault == Fault::Late || it.guards[0] != it.guards[1]);
    let rows = drills.map(|it| Ok([it.title.to_owned(), it.cell()?]));
    Ok(Table::of(["実験", "結末"], rows.collect::<Result<Vec<_>, ChapterError>>()?))
}

fn versions() -> Result<Table, ChapterError> {
    let json = include_str!("../recorded/kubernetes_versions.json");
    let versions: Vec<String> = golden::read("recorded/kubernetes_versions.json", json)?;
    let rows = versions.iter().filter_map(|it| it.split_once(' '));
    Ok(Table::of(["製品", "バージョン"], rows.map(|it| [it.0.to_owned(), it.1.to_owned()])))
}

impl Drill {
    fn recorded(&self) -> Result<Timeline, ChapterError> {
        let json = include_str!("../recorded/kubernetes.json");
        Ok(self.timeline(&golden::read::<Vec<Event>>("recorded/kubernetes.json", json)?))
    }

    fn cell(&self) -> Result<String, ChapterError> {
        let (timeline, run) = (self.recorded()?, format!("recipes::kube_{}", self.name));
        let status = Status::of(timeline.impact() == Some(Impact::Harm));
        Ok(status.cell(&timeline.outcome).linked(&run).to_string())
    }

    /// `events` のうち、この実験のものの図。結末は、表のセルに入る短い言葉になる。
    #[must_use]
    pub fn timeline(&self, events: &[Event]) -> Timeline {
        let lanes = vec![
            Lane::new(DOUBLE, Kind::Band).short("二重"),
            Lane::new(PODS[0], Kind::Actor).tone(1),
            Lane::new(PODS[1], Kind::Actor).tone(2),
            Lane::new(LEASE, Kind::Service),
            Lane::new(STOCK, Kind::Store),
        ];
        let (mut pen, mut story) = (Pen::new(self.title, lanes), Story::default());
        for event in events.iter().filter(|it| it.drill == self.name) {
            if pen.number() == 0 {
                pen.look(LEASE, State::idle("(空き)"));
                pen.look(STOCK, State::idle(&event.row.0.to_string()));
                pen.end(0);
            }
            self.tell(&mut pen, event);
            story.assess(&mut pen, event);
            self.show(&mut pen, event, &story);
            pen.end((event.time + 500) / 1000);
        }
        let refused = format!("{} を拒否", story.refused.join(" と "));
        let outcome = story.verdict.unwrap_or(refused);
        Timeline { unit: "秒".to_owned(), to_scale: true, outcome, ..pen.finish() }
    }

    fn tell(&self, pen: &mut Pen, event: &Event) {
        let who = name(event);
        let (label, words) = match (event.action, event.is_refused) {
            (Action::Started, _) => ("起動".into(), "を起動した".into()),
            (Action::Elected, _) if self.fault == Fault::Moved && event.pod == 1 => {
                ("別の取得".into(), "が別の Lease を取得し、リーダーになった".into())
            }
            (Action::Elected, _) => ("取得".into(), "が Lease を取得し、リーダーになった".into()),
            (Action::Epoch(n), false) => (format!("#{n}"), format!("がエポック {n} を得た")),
            (Action::Epoch(n), true) => (
                "終了".into(),
                format!("がエポック {n} を得たが、Lease を読み直すと持ち主ではないので、終了した"),
            ),
            (Action::Read(n), false) => (format!("読む {n}"), format!("が在庫の {n} を読んだ")),
            (Action::Read(_), true) => ("登録".into(), "は、登録を拒否されて終了した".into()),
            (Action::Wrote(n), false) => (format!("書込 {n}"), format!("が在庫に {n} を書いた")),
            (Action::Wrote(n), true) => {
                (format!("書込 {n}"), "は、書き込みを拒否されて終了した".into())
            }
            (Action::Paused, _) => ("停止".into(), "を SIGSTOP で止めた".into()),
            (Action::Resumed, _) => ("再開".into(), "を SIGCONT で再開した".into()),
            (Action::GaveUp, _) => ("降りる".into(), "が延長をあきらめて終了した".into()),
            (Action::Deleted, _) => return pen.mark(LEASE, "削除", "Lease を削除した。"),
        };
        pen.mark(who, &label, &format!("{who} {words}。"));
        if let (Action::Wrote(_), _) | (Action::Read(_), true) = (event.action, event.is_refused) {
            let verdict = if event.is_refused { "拒否" } else { "受理" };
            pen.arrow([who, STOCK], !event.is_refused, verdict);
        }
    }

    fn show(&self, pen: &mut Pen, event: &Event, story: &Story) {
        let holder = event.lease.as_ref().map(|it| it.0.as_str());
        for (pod, who) in PODS.into_iter().enumerate() {
            let look = match story.leads[pod] {
                false => State::default(),
                true if holder == Some(who) || self.fault == Fault::Moved => State::solid(""),
                true => State::hollow(""),
            };
            pen.look(who, look.stopped((story.paused == Some(pod)).then_some(Stop::Paused)));
        }
        pen.look(
            DOUBLE,
            if story.leads == [true; 2] { State::solid("") } else { State::default() },
        );
        pen.look(LEASE, holder.map_or(State::idle("(なし)"), |it| State::solid(it).by(it)));
        pen.fact("持ち主", holder.unwrap_or("(なし)"));
        let transitions = event.lease.as_ref().map_or("(なし)".to_owned(), |it| it.1.to_string());
        pen.fact("leaseTransitions", &transitions);
        let label = match event.row {
            (stock, 0) => stock.to_string(),
            (stock, token) => format!("{stock} 最大{token}"),
        };
        pen.look(STOCK, State::idle(&label));
    }
}

/// 出来事を順にたどって分かること。
#[derive(Default)]
struct Story {
    /// Pod ごとの、リーダーのつもりかどうか
    leads: [bool; 2],
    paused: Option<usize>,
    /// 最後に取得した Pod
    newest: usize,
    /// Pod ごとの、読んだあとで相手が書いた手の番号
    missed: [Option<usize>; 2],
    refused: Vec<&'static str>,
    /// 古いリーダーの拒否とは違う結末
    verdict: Option<String>,
}

impl Story {
    fn assess(&mut self, pen: &mut Pen, event: &Event) {
        let (pod, who) = (event.pod, name(event));
        self.leads[pod] &= !event.is_refused;
        match (event.action, event.is_refused) {
            (Action::Elected, _) => (self.leads[pod], self.newest) = (true, pod),
            (Action::Paused, _) => self.paused = Some(pod),
            (Action::Resumed, _) => self.paused = None,
            (Action::GaveUp, _) => self.leads[pod] = false,
            (Action::Epoch(_), true) => self.verdict = Some(format!("{who} が書かずに終了")),
            (_, true) if pod == self.newest => {
                pen.effect(Effect::harm(STOCK, "持ち主を拒否"));
                self.verdict = Some(format!("新しい {who} を拒否"));
            }
            (_, true) => {
                pen.effect(Effect::protection(STOCK, &format!("{} の更新を保護", PODS[1 - pod])));
                self.refused.push(who);
            }
            (Action::Read(_), false) => self.missed[pod] = None,
            (Action::Wrote(_), false) => {
                self.missed[1 - pod] = Some(pen.number());
                if let Some(step) = self.missed[pod] {
                    pen.effect(Effect::harm(STOCK, "更新の消失").erasing(step));
                    self.verdict = Some("更新の消失".to_owned());
                }
            }
            (Action::Started | Action::Deleted | Action::Epoch(_), false) => {}
        }
    }
}
