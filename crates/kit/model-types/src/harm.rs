//! いくつもの章と実物の記録に出てくる害の、図と表での呼び名。
//! 1 つの章にしか出てこない害は、その章で名づける。

use chart::Effect;

/// 害の種類。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HarmKind {
    /// 受理された書き込みが、別の書き込みで消えた
    LostUpdate,
    /// 発行したトークンが、前のものより大きくない
    TokenReused,
    /// コミット済みの記録が、ログから消えた
    LostCommit,
    /// 2 人が、同時に有効な持ち主になった
    TwoHolders,
    /// いまの持ち主を、資源が拒否した
    HolderRejected,
    /// 1 回だけ実行するはずのジョブを、2 回実行した
    RanTwice,
}

impl HarmKind {
    /// 図と表に書く言葉。
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            HarmKind::LostUpdate => "更新の消失",
            HarmKind::TokenReused => "トークンが増えない",
            HarmKind::LostCommit => "コミットの消失",
            HarmKind::TwoHolders => "有効な持ち主が 2 人",
            HarmKind::HolderRejected => "持ち主を拒否",
            HarmKind::RanTwice => "二重実行",
        }
    }

    /// レーン `lane` に置く、害の印。
    #[must_use]
    pub fn on(self, lane: &str) -> Effect {
        Effect::harm(lane, self.word())
    }

    /// `effect` は、この害の印か。
    #[must_use]
    pub fn matches(self, effect: &Effect) -> bool {
        effect.label == self.word()
    }
}
