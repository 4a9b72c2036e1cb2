//! JSON との行き来。読んだものは、描く前に確かめる。

use std::collections::BTreeSet;

use crate::escape::{disturbs, escape_for_display};
use crate::model::{Lane, LaneKind, Timeline, TimelineStep, VERSION};

/// 時系列として読めなかった理由。
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// JSON の書き方か、項目の名前や型が違う
    #[error("時系列の JSON になっていない({0})")]
    Json(#[from] serde_json::Error),
    /// 中身が食い違う
    #[error("{place}: {reason}")]
    Content {
        /// 「手 3」のような場所
        place: String,
        /// 守られていない決まり
        reason: String,
    },
}

impl Timeline {
    /// JSON にする。1 つの手を 1 行に書くので、差が読みやすい。
    ///
    /// # Errors
    /// JSON にできないとき。ふつうの文字と数だけなので、起こらない。
    pub fn to_json(&self) -> Result<String, ReadError> {
        // 項目の名前と省く条件は、`Timeline` の serde の定義に合わせる。
        let mut fields = vec![
            format!("\"version\": {}", self.version),
            format!("\"title\": {}", serde_json::to_string(&self.title)?),
            format!("\"unit\": {}", serde_json::to_string(&self.unit)?),
        ];

        if !self.outcome.is_empty() {
            fields.push(format!("\"outcome\": {}", serde_json::to_string(&self.outcome)?));
        }
        fields.push(format!("\"lanes\": {}", one_per_line(&self.lanes)?));
        fields.push(format!("\"steps\": {}", one_per_line(&self.steps)?));
        Ok(format!("{{\n  {}\n}}\n", fields.join(",\n  ")))
    }

    /// JSON から読み、確かめる。
    ///
    /// # Errors
    /// JSON として読めないとき、[`Timeline::check`] を通らないとき。
    pub fn from_json(json: &str) -> Result<Timeline, ReadError> {
        let timeline: Timeline = serde_json::from_str(json)?;
        timeline.check()?;
        Ok(timeline)
    }

    /// 描けるデータかを確かめる。
    ///
    /// # Errors
    /// ないレーンを指すとき、時刻が戻るときなど。場所を添える。
    pub fn check(&self) -> Result<(), ReadError> {
        self.check_outline()
            .map_err(|reason| ReadError::Content { place: "全体".to_owned(), reason })?;
        for (number, step) in self.steps.iter().enumerate() {
            self.check_step(number, step)
                .map_err(|reason| ReadError::Content { place: format!("手 {number}"), reason })?;
        }
        Ok(())
    }

    /// 題、単位、レーンを確かめる。エラーは、守られていない決まりである。
    fn check_outline(&self) -> Result<(), String> {
        require(self.version == VERSION, "形式のバージョンが違う。")?;
        // 単位を省けるのは、時刻が 0 から進まない時系列だけである。
        let has_unit = self.is_timed() || self.steps.iter().all(|step| step.time == 0);
        require(!self.title.is_empty() && has_unit, "題と単位を書く。")?;
        require(!self.lanes.is_empty() && !self.steps.is_empty(), "レーンと、手 0 を置く。")?;

        let mut names = BTreeSet::new();
        for lane in &self.lanes {
            // 短い名前だけを書く図もあるので、どちらの名前も、ほかのレーンと重ならないようにする。
            // 短い名前のないレーンでは 2 つが同じになるので、集合にして 1 つにまとめる。
            for name in BTreeSet::from([lane.name.as_str(), lane.brief()]) {
                let is_new = names.insert(name);
                require(is_new, "同じ名前のレーンが 2 つある。")?;
            }
            let has_colour = lane.tone.is_none_or(|tone| (1..=Lane::TONES).contains(&tone));
            require(has_colour, "その番号の色はない。")?;
        }

        // レーンの名前と一緒に、題と結末の文字も確かめる。
        names.extend([&*self.title, &*self.outcome]);
        names.into_iter().try_for_each(check_printable)
    }

    /// 手 `number` を、その前の手とレーンに照らして確かめる。
    fn check_step(&self, number: usize, step: &TimelineStep) -> Result<(), String> {
        let TimelineStep { time, words, marks, arrows, effects, changes, .. } = step;
        let earlier = &self.steps[..number];
        require(earlier.last().is_none_or(|last| last.time <= *time), "時刻が戻る。")?;
        let is_quiet = words.is_empty() && marks.is_empty() && effects.is_empty();
        require(number > 0 || is_quiet, "始まる前には、文も印も置けない。")?;

        // 印と矢印は、帯ではないレーンに置く。
        for mark in marks {
            self.check_label(&mark.lane, &mark.label)?;
        }
        for arrow in arrows {
            require(arrow.from != arrow.to, "矢印は、2 つのレーンの間に引く。")?;
            require((1..=number).contains(&arrow.sent), "矢印は、手 1 からこの手までに送る。")?;
            // 言葉は 1 つなので、届いたレーンと一緒に確かめる。
            self.check_label(&arrow.from, "")?;
            self.check_label(&arrow.to, &arrow.label)?;
        }

        // 失われた値は、前の手がそのレーンに置いたものでなければならない。
        for effect in effects {
            self.check_label(&effect.lane, &effect.label)?;
            let Some(written) = effect.erases else { continue };
            let wrote =
                earlier.get(written).is_some_and(|it| it.changes.contains_key(&effect.lane));
            require(wrote, "erases には、そのレーンを変えた前の手を書く。")?;
        }

        // 様子は、帯にも書ける。
        for (lane, state) in changes {
            self.known(lane)?;
            if let Some(by) = &state.by {
                self.known(by)?;
            }
            check_printable(&state.label)?;
            check_printable(&state.note)?;
        }
        check_printable(words)?;
        check_printable(&step.action)
    }

    /// レーン `lane` に、言葉 `label` を置けるかを確かめる。
    fn check_label(&self, lane: &str, label: &str) -> Result<(), String> {
        require(self.known(lane)?.kind != LaneKind::Band, "帯には、印も矢印も置けない。")?;
        check_printable(label)
    }

    /// 名前の指すレーン。なければエラー。
    fn known(&self, name: &str) -> Result<&Lane, String> {
        let known = self.lanes.iter().find(|lane| lane.name == name);
        known.ok_or_else(|| format!("レーン「{}」はない。", escape_for_display(name)))
    }
}

/// 1 つの要素を 1 行に書いた、JSON の配列。
fn one_per_line(items: &[impl serde::Serialize]) -> serde_json::Result<String> {
    let lines: Vec<String> = items.iter().map(serde_json::to_string).collect::<Result<_, _>>()?;
    Ok(format!("[\n    {}\n  ]", lines.join(",\n    ")))
}

/// `holds` でなければ、守られていない決まり `rule` をエラーにする。
fn require(holds: bool, rule: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(rule.to_owned()) }
}

/// `text` を、そのまま端末や図に出せるかを確かめる。
fn check_printable(text: &str) -> Result<(), String> {
    if text.contains(disturbs) {
        return Err(format!("「{}」に、端末や図を乱す文字がある。", escape_for_display(text)));
    }
    Ok(())
}
