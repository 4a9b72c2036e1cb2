//! 実行を図にし、ワーカーが重ならなかったかと、処理が済んだかを判定する。

use chart::{Effect, Stop, TimeUnit, Timeline};
use model_types::Client::{self, A, B};
use model_types::{Token, belief_bar, holder_bar, show_believers};
use pinning::{Judged, Progress};

use super::{LEASE, LONGEST, PAUSE, Run, Simulation};

impl Simulation {
    /// いまの 1 秒の、ワーカーの重なりと A の様子を控える。
    pub(super) fn watch(&mut self) {
        if self.is_overlapping() {
            self.overlap += 1;
        }
        if self.now < self.scenario.onset && !self.is_leading() {
            self.faltered_at.get_or_insert(self.now);
        }
    }

    /// A が Lease を持ち、降りておらず、ワーカーを動かしているか。
    fn is_leading(&self) -> bool {
        matches!((self.lease.holder_identity, self.renewed_at), (Some(A), Some(_)))
            && self.workers.has(A)
    }

    /// 2 つのワーカーが、同時に動いているか。一時停止している A は、動いているとはみなさない。
    fn is_overlapping(&self) -> bool {
        self.workers.is_many() && !self.is_paused
    }

    /// `who` の取得を、1 つの手にする。
    pub(super) fn tell_take(&mut self, who: Client, epoch: Option<Token>) {
        self.pen.mark(&who.to_string(), "取得", &format!("{who} が Lease を取得した。"));
        if let Some(epoch) = epoch {
            self.pen.mark(&who.to_string(), &format!("エポック {epoch}"), "");
        }
        self.pen.fact("エポック", &epoch.unwrap_or(Token::NONE).to_string());
        if self.is_overlapping() {
            self.pen.effect(Effect::harm(&who.to_string(), "同時に実行"));
        }
        self.end_step();
    }

    /// A に起きたことを、1 つの手にする。
    pub(super) fn tell(&mut self, label: &str, words: &str) {
        self.pen.mark("A", label, words);
        self.end_step();
    }

    /// A の故障を、1 手として描く。
    pub(super) fn fail(&mut self, label: &str, words: &str) {
        self.pen.fault("A", label, words);
        self.end_step();
    }

    /// いまの状態を各レーンに描き、手を終える。Lease の持ち主でないワーカーの帯は、白抜きにする。
    pub(super) fn end_step(&mut self) {
        show_believers(&mut self.pen, self.workers);
        for who in [A, B] {
            let mut bar =
                belief_bar(self.workers.has(who), self.lease.holder_identity == Some(who));
            if who == A && self.is_paused {
                bar = bar.stopped(Some(Stop::Paused));
            }
            self.pen.set_state(&who.to_string(), bar);
        }

        self.pen.set_state(LEASE, holder_bar(self.lease.holder_identity));
        if self.scenario.pauses() {
            self.stock.show(&mut self.pen);
        }
        self.pen.end(self.now);
    }

    /// 筋書きの途中で、実行が終わったか。長さは多めに見積もるので、上限を超えても済んでいることがある。
    fn is_midway(&self) -> bool {
        let has_successor = !self.scenario.pauses() && self.workers.has(B);
        if has_successor { self.workers.has(A) } else { self.scenario.length() > LONGEST }
    }

    /// A は障害までリーダーとして働き、B は引き継ぎ、どちらも自分の注文を片づけたか。
    fn progress(&self) -> Progress {
        let onset = self.scenario.onset;
        let length = self.scenario.length();
        let is_taken_over = matches!(self.lease.holder_identity, Some(B));
        if self.is_midway() {
            let end = length.min(LONGEST);
            return Progress::CutOff(format!("{end} 秒の時点で、筋書きはまだ途中である"));
        }
        if let Some(at) = self.faltered_at {
            let outcome =
                format!("障害は {onset} 秒に始まるのに、A は {at} 秒にはもう働けなかった");
            return Progress::stalled("A が障害の前に止まる", outcome);
        }
        match (self.scenario.pauses(), is_taken_over) {
            (false, true) => Progress::Done,
            (true, true) => self.stock.progress(&[A, B]),
            // B が数え終える前に再開するなら、A がリーダーのままでよい。
            (true, false) if PAUSE < self.scenario.patience() => self.stock.progress(&[A]),
            (_, false) => Progress::stalled(
                "引き継がない",
                format!("{length} 秒たっても、B は引き継がなかった"),
            ),
        }
    }

    /// 図に結末の文を添えて、結果にまとめる。
    pub(super) fn finish(self) -> Run {
        let overlap = format!("2 つのワーカーが、{} 秒の間、同時に動いた", self.overlap);
        let outcome = match (self.scenario.pauses(), self.overlap) {
            (false, 0) => "A のワーカーが止まってから、B が引き継いだ".to_owned(),
            (false, _) => overlap,
            (true, 0) => self.stock.outcome(),
            (true, _) => format!("{overlap}。{}", self.stock.outcome()),
        };
        let progress = self.progress();
        let timeline = Timeline { unit: TimeUnit::Seconds, outcome, ..self.pen.finish() };
        let judged = Judged::new(timeline, &progress);
        Run { overlap: self.overlap, ending: self.stock.ending(), judged }
    }
}
