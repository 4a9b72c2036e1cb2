//! 答えの筋書きを、誤ったプログラムと章のプログラムで実行する。

use chart::{Effect, Impact};
use track::engine::{Finding, Line, Script, Setup, Trace};
use track::judge::STEPS;
use track_chart::{Timeline, draw};

use crate::catalog::Exercise;

/// 合否と、読者に見せる時系列と文。
#[derive(Debug)]
pub(crate) enum Verdict {
    Passed(String),
    Failed(String),
}

impl Exercise {
    /// 章のプログラムが、本に載せたとおりに動くか。読者が壊していれば、答えのよしあしは決められない。
    pub(crate) fn is_intact(&self) -> bool {
        matches!(self.judge(self.solution), Verdict::Passed(_))
            && STEPS[..self.step].iter().all(|step| step.check(&self.own).is_ok())
    }

    pub(crate) fn judge(&self, answer: &str) -> Verdict {
        let (trace, written) = match self.play_wrong(answer) {
            Ok(played) => played,
            Err(report) => return Verdict::Failed(report),
        };
        let goal = &self.goal;
        let report = format!("同僚のプログラム\n{}", self.text(&self.draw(&trace), written));
        let is_goal = |(_, it): &_| matches!(it, Finding::Harm(harm) if (goal.is_met_by)(harm));
        if !trace.findings().iter().any(is_goal) {
            return Verdict::Failed(format!(
                "{report}✗ 起こしたい{}は、まだ起きていない。",
                goal.name
            ));
        }
        if !self.is_mended {
            return Verdict::Passed(report.trim_end().to_owned());
        }

        let (own, skipped) = self.play_own(answer);
        let timeline = self.draw(&own);
        if own.harm(goal.view.properties).is_none() {
            return Verdict::Passed(format!(
                "{report}この章のプログラムなら、{}。{skipped}",
                timeline.outcome
            ));
        }
        Verdict::Failed(format!(
            "{report}\nこの章のプログラム\n{}✗ この筋書きは、この章のプログラムにも害を出す。{skipped}\n\
             同僚のプログラムだけを壊す筋書きを探す。",
            self.text(&timeline, 0)
        ))
    }

    /// 端末に出す時系列。合否を決めた手が画面の上へ流れないように、そのあとを省く。
    /// 害がなければ、最後の保護と、読者の書いた `written` 手までを残す。保護もなければ、省かない。
    fn text(&self, timeline: &Timeline, written: usize) -> String {
        let steps_with = |is_wanted: &dyn Fn(&Effect) -> bool| -> Vec<usize> {
            let has = |number: &usize| timeline.steps[*number].effects.iter().any(is_wanted);
            (0..=timeline.len()).filter(has).collect()
        };
        let goal = steps_with(&|it| it.label == self.goal.label).first().copied();
        let harm = steps_with(&|it| it.impact == Impact::Harm).pop();
        let protection = steps_with(&|_| true).pop().map(|last| last.max(written));
        timeline.text_until(goal.or(harm).or(protection).unwrap_or(timeline.len()))
    }

    /// 最後までの実行と、そのうち答えの行が進めた手の数。
    /// エラーは、起こせない手までの時系列と、その行を指す文である。
    fn play_wrong(&self, answer: &str) -> Result<(Trace, usize), String> {
        let mut script = Script::new(&self.wrong, Setup::STORY.ttl);
        for line in Line::all(answer) {
            let played = line.action().and_then(|it| script.play(it).map_err(|it| it.to_string()));
            if let Err(reason) = played {
                let drawn = self.draw(&script.trace(""));
                let so_far = Timeline { outcome: String::new(), ..drawn };
                let so_far = so_far.text_until(so_far.len());
                return Err(format!("ここまでの時系列\n{so_far}✗ {}", line.blame(&reason)));
            }
        }
        let written = self.draw(&script.trace("")).len();
        script.finish();
        Ok((script.trace(""), written))
    }

    /// 筋書きは誤ったプログラムに合わせてあるので、こちらで起こせない手は飛ばし、そう述べる行も返す。
    fn play_own(&self, answer: &str) -> (Trace, String) {
        let mut script = Script::new(&self.own, Setup::STORY.ttl);
        let mut skipped = Vec::new();
        for line in Line::all(answer) {
            if line.action().is_ok_and(|action| script.play(action).is_err()) {
                skipped.push(line.number.to_string());
            }
        }
        script.finish();
        if skipped.is_empty() {
            return (script.trace(""), String::new());
        }
        let lines = skipped.join("、");
        (
            script.trace(""),
            format!("\n{lines} 行目は、この章のプログラムでは起こせないので飛ばした。"),
        )
    }

    fn draw(&self, trace: &Trace) -> Timeline {
        draw(trace, self.goal.view.showing_faults(trace))
    }
}
