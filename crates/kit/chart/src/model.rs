//! 時系列のデータ。レーンと、手ごとに変わったことだけを持つ。

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::unit::TimeUnit;

/// このクレートが読み書きする、時系列の JSON の形式のバージョン。
pub const VERSION: u32 = 1;

/// 時系列。手 0 は始まる前で、レーンの初めの様子だけを持つ。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Timeline {
    /// 形式のバージョン。読めるのは [`VERSION`] だけ
    pub version: u32,
    /// 何が起きる図かを 1 行で述べる言葉
    pub title: String,
    /// 時間の単位
    pub unit: TimeUnit,
    /// 結末を述べる 1 行の文。結末を判定しない時系列では空
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub outcome: String,
    /// レーン。上から下へ
    pub lanes: Vec<Lane>,
    /// 手。先頭は手 0
    pub steps: Vec<TimelineStep>,
}

/// レーン。名前は、1 つの時系列の中で 1 つしかない。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lane {
    /// 名前。手や矢印は、この名前でレーンを指す
    pub name: String,
    /// 文字の図と縦の図で使う、短い名前
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub short: Option<String>,
    /// 棒、箱、帯のどれで様子を示すか
    pub kind: LaneKind,
    /// 色の番号。1 から [`Lane::TONES`] まで
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tone: Option<u8>,
}

/// レーンの描き方。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LaneKind {
    /// [`LaneKind::Actor`] のレーンすべてに敷く、注意の帯
    Band,
    /// 手を打つもの
    Actor,
    /// リクエストを処理するもの。棒の上に言葉を書く
    Service,
    /// 値をもつもの。箱に値を書く
    Store,
    /// いくつも並ぶノード。棒は低く、届いたものの判定を丸で書く
    Node,
}

/// 1 手。変わったことだけを書く。書かないレーンと事実は、前の手のまま続く。
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TimelineStep {
    /// 起きた時刻。前の手より小さくならない
    pub time: u64,
    /// 起きたことを述べる文。手 0 では空
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub words: String,
    /// したことの短い言葉。なければ空
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub action: String,
    /// レーンに置く印
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub marks: Vec<Mark>,
    /// この手で届いたもの
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub arrows: Vec<Arrow>,
    /// この手で起きた害と、この手が防いだ害
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub effects: Vec<Effect>,
    /// 様子の変わったレーン
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub changes: BTreeMap<String, State>,
    /// 変わった事実。名前と、読ませる言葉。なくなったことは「—」などの言葉で書く
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub facts: BTreeMap<String, String>,
}

/// ある手からあとの、1 つのレーンの様子。
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct State {
    /// 引いておく棒
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bar: Option<Bar>,
    /// 棒の色を借りるレーン。なければ自分の色
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// 今の様子の言葉
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub label: String,
    /// 前の手の棒の続きか。続きなら、新しい棒は始まらない
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub continues: bool,
    /// 棒の途中で様子が変わったとき、変わったところに書く言葉。箱では、値の下に添える言葉
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub note: String,
    /// 動いていない理由
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stop: Option<Stop>,
}

/// 棒の引き方。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Bar {
    /// 塗った棒
    Solid,
    /// 枠線だけの棒
    Hollow,
}

/// 動いていない理由。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Stop {
    /// 止まっている。続きがある
    Paused,
    /// 落ちている
    Dead,
}

/// レーンの上の印。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mark {
    /// 置くレーン
    pub lane: String,
    /// 添える言葉
    pub label: String,
    /// よいか悪いか。どちらでもなければ `None`
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// 故障か。停止と遅延の長さは、図が時刻から求めて添える
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_fault: bool,
}

/// ある手で起きた害か、その手が防いだ害。図の中で赤と緑になるのは、これだけである。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Effect {
    /// 起きたのか、防いだのか
    pub impact: Impact,
    /// 害を受けた、または守られたレーン
    pub lane: String,
    /// 「更新の消失」「B1 を保護」のような短い言葉
    pub label: String,
    /// 失われた値をこのレーンに置いた手の番号。その値に取り消し線を引く
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub erases: Option<usize>,
    /// 値はまだ壊れておらず、あとの保護で食い止められる害か
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_containable: bool,
}

/// [`Effect`] の向き。[`Impact::Harm`] のほうが大きい。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Impact {
    /// 害を防いだ
    Protection,
    /// 害が起きた
    Harm,
}

impl Impact {
    /// 色や記号の代わりに読ませる言葉。
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Impact::Protection => "保護",
            Impact::Harm => "害",
        }
    }

    /// 色と記号を決める、スタイルシートのクラス。
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Impact::Protection => "tl-safe",
            Impact::Harm => "tl-harm",
        }
    }
}

impl Effect {
    /// `lane` に起きた害。
    #[must_use]
    pub fn harm(lane: &str, label: &str) -> Effect {
        Effect { impact: Impact::Harm, ..Effect::protection(lane, label) }
    }

    /// `lane` を守った拒否。
    #[must_use]
    pub fn protection(lane: &str, label: &str) -> Effect {
        Effect {
            impact: Impact::Protection,
            lane: lane.to_owned(),
            label: label.to_owned(),
            erases: None,
            is_containable: false,
        }
    }

    /// 手 `written` が置いた値を失わせた害にする。
    #[must_use]
    pub fn erasing(self, written: usize) -> Effect {
        Effect { erases: Some(written), ..self }
    }

    /// あとの保護で食い止められる害にする。
    #[must_use]
    pub fn containable(self) -> Effect {
        Effect { is_containable: true, ..self }
    }
}

/// レーンからレーンへ届いたもの。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Arrow {
    /// 送ったレーン
    pub from: String,
    /// 届いたレーン
    pub to: String,
    /// 送った手の番号。届いた手より後にはならない
    pub sent: usize,
    /// 届いてどうなったか
    pub verdict: Verdict,
    /// 添える言葉
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub label: String,
}

/// 届いてどうなったか。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    /// 成功した
    Yes,
    /// 拒否された
    No,
    /// 届かなかった
    Lost,
    /// まだ届いておらず、これから届きうる。終わっていない実行の図で、送った手に置く
    Pending,
}

impl Verdict {
    /// 図で言葉に添える記号。
    /// 受理はふつうのことなので記号がなく、拒否は害ではないので ✗ を使わない。
    #[must_use]
    pub fn sign(self) -> &'static str {
        match self {
            Verdict::Yes => "",
            Verdict::No => "⊘",
            Verdict::Lost => "?",
            Verdict::Pending => "~",
        }
    }

    /// 言葉のない矢印に、文字の図で添える言葉。
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Verdict::Yes => "可",
            Verdict::No => "否",
            Verdict::Lost => "不着",
            Verdict::Pending => "未着",
        }
    }

    /// 宛先に届いたか。
    pub(crate) fn has_arrived(self) -> bool {
        matches!(self, Verdict::Yes | Verdict::No)
    }
}

impl Timeline {
    /// 手 0 だけの時系列。
    #[must_use]
    pub fn new(title: &str, unit: TimeUnit, lanes: Vec<Lane>) -> Timeline {
        Timeline {
            version: VERSION,
            title: title.to_owned(),
            unit,
            outcome: String::new(),
            lanes,
            steps: vec![TimelineStep::default()],
        }
    }

    /// 手の数。手 0 は数えない。
    #[must_use]
    pub fn len(&self) -> usize {
        self.steps.len().saturating_sub(1)
    }

    /// 手が 1 つもないか。
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// 結末の向き。
    /// 害があれば害だが、[食い止められる害](Effect::containable)と保護だけなら保護になる。
    /// どちらもなければ `None`。
    #[must_use]
    pub fn impact(&self) -> Option<Impact> {
        let effects = self.steps.iter().flat_map(|step| &step.effects);
        // キーは「食い止められる害 < 保護 < ほかの害」の順になる。
        effects.max_by_key(|it| (!it.is_containable, it.impact)).map(|it| it.impact)
    }

    /// 単位をつけた時刻。「時刻 10」や「10 秒」になる。順序しかない実行では空。
    #[must_use]
    pub fn when(&self, time: u64) -> String {
        let unit = self.unit;
        match unit {
            TimeUnit::Untimed => String::new(),
            TimeUnit::Logical => format!("{unit} {time}"),
            TimeUnit::Seconds | TimeUnit::Milliseconds => format!("{time} {unit}"),
        }
    }

    /// 時間が 0 から進まない実行なら、単位を外して順序だけの図にする。
    #[must_use]
    pub fn without_idle_time(mut self) -> Timeline {
        if self.steps.iter().all(|step| step.time == 0) {
            self.unit = TimeUnit::Untimed;
        }
        self
    }

    /// 時刻を描くか。
    pub(crate) fn is_timed(&self) -> bool {
        self.unit != TimeUnit::Untimed
    }

    /// `step` の文。時刻があれば、前に添える。
    pub(crate) fn sentence(&self, step: &TimelineStep) -> String {
        if !self.is_timed() {
            return step.words.clone();
        }
        format!("{}: {}", self.when(step.time), step.words)
    }

    /// 手 `number` の故障 `mark` の言葉。終わりのある停止と遅延には、その長さを添える。
    pub(crate) fn fault_words(&self, number: usize, mark: &Mark) -> String {
        let Mark { lane, label, .. } = mark;
        let stop = |step: &TimelineStep| step.changes.get(lane).map(|state| state.stop);
        let is_pause = stop(&self.steps[number]) == Some(Some(Stop::Paused));
        let is_end = |step: &&TimelineStep| {
            if is_pause {
                return stop(step).is_some_and(|it| it != Some(Stop::Paused));
            }
            step.arrows.iter().any(|arrow| arrow.from == *lane && arrow.sent == number)
        };
        // 故障が重なった手では、続いているのは最後に置いたものである。
        let is_last = self.steps[number].marks.iter().rfind(|it| it.is_fault && it.lane == *lane)
            == Some(mark);
        let end = self.steps[number + 1..].iter().find(is_end).filter(|_| is_last);
        let length = end.map_or(0, |end| end.time.saturating_sub(self.steps[number].time));
        match (length, self.unit) {
            (0, _) | (_, TimeUnit::Logical) => label.clone(),
            (1_000.., TimeUnit::Milliseconds) => {
                let tenths = length.saturating_add(50) / 100;
                format!("{}.{} {}の{label}", tenths / 10, tenths % 10, TimeUnit::Seconds)
            }
            (_, unit) => format!("{length} {unit}の{label}"),
        }
    }

    /// 手 `number` で動いた、手を打つもの。時刻が進んだだけの手では `None`。
    #[must_use]
    pub fn mover(&self, number: usize) -> Option<&Lane> {
        let step = self.steps.get(number)?;
        let marked = step.marks.iter().map(|mark| &mark.lane);
        let names = marked.chain(step.arrows.iter().map(|arrow| &arrow.from));
        let mut lanes = names.filter_map(|name| self.lanes.get(self.lane(name)?));
        lanes.find(|lane| lane.kind == LaneKind::Actor)
    }

    /// 名前の指すレーンの番号。
    #[must_use]
    pub fn lane(&self, name: &str) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.name == name)
    }
}

impl Lane {
    /// レーンにつけられる色の数。色の番号は 1 から数える。
    pub const TONES: u8 = 5;

    /// 色のないレーン。
    #[must_use]
    pub fn new(name: &str, kind: LaneKind) -> Lane {
        Lane { name: name.to_owned(), short: None, kind, tone: None }
    }

    /// `tone` 番の色をつける。番号は 1 から [`Lane::TONES`] までである。
    #[must_use]
    pub fn tone(self, tone: u8) -> Lane {
        Lane { tone: Some(tone), ..self }
    }

    /// 幅の狭い文字の図と縦の図で、名前の代わりに書く言葉を決める。
    #[must_use]
    pub fn short(self, short: &str) -> Lane {
        Lane { short: Some(short.to_owned()), ..self }
    }

    /// 狭いところに書く名前。
    #[must_use]
    pub fn brief(&self) -> &str {
        self.short.as_deref().unwrap_or(&self.name)
    }
}

impl TimelineStep {
    /// 時刻と文だけの手。
    #[must_use]
    pub fn at(time: u64, words: &str) -> TimelineStep {
        TimelineStep { time, words: words.to_owned(), ..TimelineStep::default() }
    }

    /// レーンの様子を変える。
    pub fn change(&mut self, lane: &str, state: State) {
        self.changes.insert(lane.to_owned(), state);
    }

    /// 印を置く。
    pub fn mark(&mut self, lane: &str, label: &str) {
        let lane = lane.to_owned();
        let label = label.to_owned();
        self.marks.push(Mark { lane, label, verdict: None, is_fault: false });
    }

    /// 故障の印を置く。
    pub fn fault(&mut self, lane: &str, label: &str) {
        let lane = lane.to_owned();
        let label = label.to_owned();
        self.marks.push(Mark { lane, label, verdict: None, is_fault: true });
    }

    /// 事実を書き換える。
    pub fn fact(&mut self, name: &str, text: impl Into<String>) {
        self.facts.insert(name.to_owned(), text.into());
    }

    /// この手の判定の言葉。判定のない手では `None`。
    ///
    /// 届いたものの言葉が先、印の言葉があと。届かなかったものは、判定ではない。
    #[must_use]
    pub fn verdict(&self) -> Option<&str> {
        let arrows = self.arrows.iter().map(|arrow| (arrow.label.as_str(), Some(arrow.verdict)));
        let marks = self.marks.iter().map(|mark| (mark.label.as_str(), mark.verdict));
        let mut worded = arrows.chain(marks).filter(|(label, _)| !label.is_empty());
        let (label, _) = worded.find(|(_, verdict)| verdict.is_some_and(Verdict::has_arrived))?;
        Some(label)
    }
}

impl State {
    /// 棒のない様子。
    #[must_use]
    pub fn idle(label: &str) -> State {
        State { label: label.to_owned(), ..State::default() }
    }

    /// 塗った棒の始まり。
    #[must_use]
    pub fn solid(label: &str) -> State {
        State { bar: Some(Bar::Solid), ..State::idle(label) }
    }

    /// 枠線だけの棒の始まり。
    #[must_use]
    pub fn hollow(label: &str) -> State {
        State { bar: Some(Bar::Hollow), ..State::idle(label) }
    }

    /// 前の棒の続きにして、変わったところに言葉を書く。
    #[must_use]
    pub fn continued(self, note: &str) -> State {
        State { continues: true, note: note.to_owned(), ..self }
    }

    /// 色を借りるレーンを決める。
    #[must_use]
    pub fn by(self, lane: &str) -> State {
        State { by: Some(lane.to_owned()), ..self }
    }

    /// 動いていない理由をつける。
    #[must_use]
    pub fn stopped(self, stop: Option<Stop>) -> State {
        State { stop, ..self }
    }
}
