//! 答えの筋書きを、誤ったプログラムと章のプログラムで実行する。

use track::engine::{Finding, Line, Script, Setup, Story};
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
        let story = match self.play_wrong(answer) {
            Ok(story) => story,
            Err(report) => return Verdict::Failed(report),
        };
        let goal = &self.goal;
        let report = format!("同僚のプログラム\n{}", self.draw(&story).text());
        let is_goal = |(_, it): &_| matches!(it, Finding::Harm(harm) if (goal.is_met_by)(harm));
        if !story.findings().iter().any(is_goal) {
            return Verdict::Failed(format!(
                "{report}\n✗ 起こしたい{}は、まだ起きていない。",
                goal.name
            ));
        }
        if !self.is_mended {
            return Verdict::Passed(report);
        }

        let (own, skipped) = self.play_own(answer);
        let timeline = self.draw(&own);
        if own.harm(goal.view.properties).is_none() {
            return Verdict::Passed(format!(
                "{report}\nこの章のプログラムなら、{}。{skipped}",
                timeline.outcome
            ));
        }
        Verdict::Failed(format!(
            "{report}\nこの章のプログラム{skipped}\n{}\n✗ この筋書きは、この章のプログラムにも害を出す。\n\
             同僚のプログラムだけを壊す筋書きを探す。",
            timeline.text()
        ))
    }

    /// エラーは、起こせない手までの時系列と、その行を指す文である。
    fn play_wrong(&self, answer: &str) -> Result<Story, String> {
        let mut script = Script::new(&self.wrong, Setup::STORY.ttl);
        for line in Line::all(answer) {
            let played = line.action().and_then(|it| script.play(it).map_err(|it| it.to_string()));
            if let Err(reason) = played {
                let drawn = self.draw(&script.story(""));
                let so_far = Timeline { outcome: String::new(), ..drawn }.text();
                return Err(format!("ここまでの時系列\n{so_far}\n{}", line.blame(&reason)));
            }
        }
        script.finish();
        Ok(script.story(""))
    }

    /// 筋書きは誤ったプログラムに合わせてあるので、こちらで起こせない手は飛ばし、そう述べる行も返す。
    fn play_own(&self, answer: &str) -> (Story, String) {
        let mut script = Script::new(&self.own, Setup::STORY.ttl);
        let mut skipped = String::new();
        for line in Line::all(answer) {
            if line.action().is_ok_and(|action| script.play(action).is_err()) {
                skipped += &format!(
                    "\n{}",
                    line.blame("この章のプログラムでは起こせないので、飛ばした。")
                );
            }
        }
        script.finish();
        (script.story(""), skipped)
    }

    fn draw(&self, story: &Story) -> Timeline {
        draw(story, self.goal.view.showing_faults(story))
    }
}
