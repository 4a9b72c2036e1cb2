//! モニターの見つけたことを、図の害と保護の印と、結末の文にする。

use std::mem::discriminant;

use chart::{Effect, Timeline};
use track::Verb;
use track::engine::{Defence, Finding, Harm, Properties, Property, Story, What};

use crate::sketch::{LOCK, MACHINE, STOCK, Sketch, WAREHOUSE};

impl Sketch {
    /// 描いている手に、`findings` の印をつける。同じ種類の害は、初めの 1 回だけにつける。
    pub(crate) fn mark_findings(&mut self, findings: Vec<Finding>) {
        // 1 つの手に害が重なったら、あとに見つかる、より具体的なほうを示す。
        for finding in findings.into_iter().rev() {
            match finding {
                Finding::Harm(harm) if self.view.properties.has(harm.property()) => {
                    let is_told =
                        self.harms.iter().any(|it| discriminant(it) == discriminant(&harm));
                    let effect = self.effect_of(&harm);
                    if !is_told && self.can_show(&effect) {
                        self.pen.effect(effect);
                        self.harms.push(harm);
                        // 害の印は 1 つの手に 1 つなので、残りは見ない。
                        return;
                    }
                }
                Finding::Defence(defence) => {
                    if let Some(effect) = self.protection(defence)
                        && self.can_show(&effect)
                    {
                        self.pen.effect(effect);
                    }
                }
                // 図の問わない害と、仕様からの逸脱には、印をつけない。
                _ => {}
            }
        }
    }

    /// `effect` を置く手とレーンが、図にあるか。
    fn can_show(&self, effect: &Effect) -> bool {
        self.pen.has_words() && self.pen.has_lane(&effect.lane)
    }

    /// `harm` の印。害の出たレーンに置く。
    fn effect_of(&self, harm: &Harm) -> Effect {
        let (lane, label) = match harm {
            Harm::LostUpdate { .. } => {
                // 消されたのは、直前に在庫を書いた手である。
                return Effect { erases: self.written, ..Effect::harm(STOCK, "更新の消失") };
            }
            Harm::AppliedTwice { .. } => (STOCK, "二重の反映"),
            Harm::Stock { .. } => (STOCK, "在庫の誤り"),
            Harm::Overwritten => (STOCK, "古い書き込み"),
            Harm::HolderRejected(_) => (STOCK, "持ち主を拒否"),
            Harm::ShippedTwice { .. } => (WAREHOUSE, "二重の出荷"),
            Harm::Shipment { .. } => (WAREHOUSE, "出荷の誤り"),
            Harm::Overlap { .. } => (MACHINE, "同時に検品"),
            Harm::TwoHolders { .. } => (LOCK, "早すぎる取得"),
            Harm::TokenReused { .. } => (LOCK, "トークンが増えない"),
            Harm::Orphaned { .. } => (LOCK, "解放されない"),
            Harm::Unfinished { .. } | Harm::Failed(_) => (LOCK, "進まない"),
        };
        Effect::harm(lane, label)
    }

    /// `defence` の印。取得を待たせただけなら、印はつけない。
    fn protection(&self, defence: Defence) -> Option<Effect> {
        let (lane, label) = match defence {
            Defence::Fenced => (STOCK, format!("{} を保護", self.monitor.stock())),
            Defence::Registered => (STOCK, "消失を防止".to_owned()),
            Defence::AppliedOnce => (STOCK, "重複を防止".to_owned()),
            Defence::ShippedOnce => (WAREHOUSE, "重複を防止".to_owned()),
            Defence::Recovering => return None,
        };
        Some(Effect::protection(lane, &label))
    }

    /// 害のない実行の結末。安全だとは言わず、起きたことだけを述べる。
    fn plain_outcome(&self, story: &Story) -> String {
        // 帳簿、在庫、ロックの順に、述べられるものを探す。
        if let Some(&What::Audited(stock)) = story.events.last().map(|event| &event.what) {
            return format!("在庫は {stock} で、出荷も注文と合っている");
        }
        if self.view.shows(Verb::Write) && self.written.is_some() {
            let ending = if self.is_last_accepted { "になった" } else { "のまま" };
            return format!("{}在庫は {} {ending}", self.rejected.concat(), self.monitor.stock());
        }
        match self.grants[..] {
            _ if self.had_double => "二重取得は起きたが、害には至らなかった".to_owned(),
            [] => "誰もロックを取得しなかった".to_owned(),
            [.., (_, former), (at, last)] if former != last => {
                format!("{}に {last} が引き継ぎ、持ち主は重ならなかった", self.when(at))
            }
            [.., (_, only)] => format!("最後にロックを取得したのは {only} だった"),
        }
    }

    /// 結末で述べる害。印をつけた害のうち、在庫に出たものを優先し、なければ最初のものにする。
    /// どの害にも印をつけていなければ、実行の全体から探す。
    fn harm_to_tell(&self, story: &Story) -> Option<Harm> {
        if self.harms.is_empty() {
            return story.harm(self.view.properties).map(|(_, harm)| harm);
        }
        let at_store = Properties::of(&[Property::RunningBooks, Property::NewestServed]);
        let harm_at_store = self.harms.iter().find(|harm| at_store.has(harm.property()));
        harm_at_store.or(self.harms.first()).cloned()
    }

    /// 最後の手に示す `harm` の印。
    fn closing_effect(&self, harm: &Harm) -> Effect {
        let mut effect = self.effect_of(harm);
        // 害の出たレーンが図になければ、どの図にもある「ロック」のレーンに置く。
        if !self.pen.has_lane(&effect.lane) {
            effect.lane = LOCK.to_owned();
        }
        effect
    }
}

/// 結末の文を添えて、図を仕上げる。害があれば、それを述べる。
pub(crate) fn conclude(sketch: Sketch, story: &Story) -> Timeline {
    let harm = sketch.harm_to_tell(story);

    // 帳簿の誤りや終わらない注文は、どの手で起きたとも言えないので、最後の手に示す。
    // その手はもう終えてあるので、印は、図を仕上げてから足す。
    let unmarked = harm.as_ref().filter(|_| sketch.harms.is_empty());
    let last_effect = unmarked.map(|harm| sketch.closing_effect(harm));

    // 結末の文には、句点をつけない。
    let outcome = match harm {
        Some(harm) => harm.to_string().trim_end_matches('。').to_owned(),
        None => sketch.plain_outcome(story),
    };
    let mut timeline = Timeline {
        unit: sketch.unit.name.to_owned(),
        outcome,
        to_scale: sketch.view.to_scale,
        ..sketch.pen.finish()
    };

    // 手 0 には、印を置けない。
    if let Some(effect) = last_effect
        && let [_, .., last] = &mut timeline.steps[..]
    {
        last.effects.push(effect);
    }
    timeline
}
