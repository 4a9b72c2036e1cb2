//! ロックの保証と、その破れ方。

use model_types::{Client, HarmKind};
use serde::{Deserialize, Serialize};

use self::Guarantee::*;
use crate::protocol::{Capability, Ready};
use crate::run::{Operation, Sent};

/// 成績表の行。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Guarantee {
    /// 有効な持ち主は 1 人だけ
    Exclusion,
    /// 期限より早くは空かない
    Term,
    /// トークンは取得の順に増える
    Tokens,
    /// 資源は古い書き込みだけを拒否する
    Resource,
    /// 次の取得より先に、失ったと気づく
    Notice,
    /// 故障のあとも、また取得できる
    Recovery,
    /// 待てば順番が回る
    Waiting,
}

impl Guarantee {
    /// 成績表に並べる順。
    pub const ALL: [Guarantee; 7] = [Exclusion, Term, Tokens, Resource, Notice, Recovery, Waiting];

    /// 行の見出し。
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Exclusion => "有効な持ち主は 1 人だけ",
            Term => "期限より早くは空かない",
            Tokens => "トークンは取得の順に増える",
            Resource => "資源は古い書き込みを拒否する",
            Notice => "次の取得より先に、失ったと気づく",
            Recovery => "故障のあとも、また取得できる",
            Waiting => "待てば順番が回る",
        }
    }

    /// 破れると、ロックそのものが壊れるか。
    #[must_use]
    pub fn is_vital(self) -> bool {
        !matches!(self, Tokens | Resource | Notice)
    }

    /// 試すのに要るのに、アダプターの宣言 `ready` にないもの。トークンは、宣言ではなく応答にある。
    pub(crate) fn needs(self, ready: &Ready) -> Option<&'static str> {
        match self {
            Tokens => Some("取得の応答に token が要る"),
            Resource if !ready.can(Capability::Write) => Some("can に read と write が要る"),
            Notice if !ready.can_notice() => Some("can に lost か check が要る"),
            Waiting if !ready.can(Capability::Wait) => Some("can に wait が要る"),
            _ => None,
        }
    }
}

/// 保証の破れ方。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Problem {
    /// 有効な持ち主がいるのに、取得が成功した
    Overlap,
    /// 持ち主のロックが別の操作で消え、次の取得が成功した
    Robbed,
    /// ほかのクライアントの解放で、ロックが消えた
    Erased,
    /// ロックがほかに渡ったあとで、再入が成功した
    Reentered,
    /// ロックがほかに渡ったあとで、延長が成功した
    Revived,
    /// 持ち主の期限より前に、ロックが空いた
    Early,
    /// 最初の期限のあとで、持ち主の知らないうちにロックが空いた
    Unrenewed,
    /// 故障がないのに、ロックを失った
    Dropped,
    /// トークンが、前の取得のものより大きくない
    TokenOrder,
    /// 失効した取得のトークンが、今の持ち主のものより大きい
    LateToken,
    /// 受理された書き込みが消えた
    LostUpdate,
    /// 故障がないのに、持ち主の読み書きが失敗した
    Refused,
    /// ロックがほかに渡ったあとも、持っていると答えた
    StillSure,
    /// 失ったという通知が、次の取得より遅れた
    ToldLate,
    /// ロックがほかに渡っても、通知がなかった
    Untold,
    /// 誰も持っていないはずのロックを、取得できなかった
    NeverFree,
    /// 解放されたロックを、すぐには取得できなかった
    Unreleased,
    /// 故障がなくなっても、操作が戻らなかった
    Hang,
    /// 故障も失効もないのに、クライアントが終了した
    Died,
    /// ロックが空いても、待機が続いた
    Unwoken,
    /// 待機が、指定した時間よりずっと早く失敗した
    Impatient,
    /// 待機が、指定した時間を大きく過ぎても戻らなかった
    Overstay,
}

impl Problem {
    /// 破れた保証。
    #[must_use]
    pub fn guarantee(self) -> Guarantee {
        let (guarantee, ..) = self.description();
        guarantee
    }

    /// 図と表に書く、短い言葉。
    #[must_use]
    pub fn label(self) -> &'static str {
        let (_, label, _) = self.description();
        label
    }

    /// 破れた保証、短い言葉、起きたことを述べる文の組。文の中の `@` は、クライアントである。
    fn description(self) -> (Guarantee, &'static str, &'static str) {
        use Problem::*;
        match self {
            Overlap => (Exclusion, "持ち主が 2 人", "有効な持ち主がいるのに、@ の取得も成功した"),
            Robbed => {
                (Exclusion, "持ち主が 2 人", "別の操作のあと、持ち主がいるのに @ の取得も成功した")
            }
            Erased => (
                Exclusion,
                "ロックが消える",
                "ほかのクライアントの解放のあとで、@ がロックを失った",
            ),
            Reentered => {
                (Exclusion, "失って再入", "ロックがほかに渡ったあとで、@ の再入が成功した")
            }
            Revived => (Exclusion, "失って延長", "ほかに持ち主がいるのに、@ の延長が成功した"),
            Early => (Term, "期限の前に取得", "持ち主の期限より前に、@ の取得が成功した"),
            Unrenewed => (
                Term,
                "知らずに失う",
                "持ち主が何も知らされないうちにロックが空き、@ の取得が成功した",
            ),
            Dropped => (Term, "故障なく失う", "故障がないのに、@ がロックを失った"),
            TokenOrder => (Tokens, "トークン逆転", "@ のトークンが、前の取得のものより大きくない"),
            LateToken => {
                (Tokens, "トークン逆転", "失効した @ のトークンが、今の持ち主のものより大きい")
            }
            LostUpdate => (
                Resource,
                HarmKind::LostUpdate.word(),
                "受理された書き込みが、別の書き込みで消えた",
            ),
            Refused => (
                Resource,
                HarmKind::HolderRejected.word(),
                "故障がないのに、持ち主の @ の読み書きが失敗した",
            ),
            StillSure => {
                (Notice, "気づかない", "ロックがほかに渡ったあとも、@ は持っていると答えた")
            }
            ToldLate => (Notice, "通知が遅い", "@ の lost が、次の持ち主の取得より遅れた"),
            Untold => (Notice, "通知がない", "ロックがほかに渡っても、@ は lost を書かなかった"),
            NeverFree => (
                Recovery,
                "空かない",
                "誰も持っていないはずのロックを、@ は上限まで試しても取得できなかった",
            ),
            Unreleased => {
                (Recovery, "解放が効かない", "解放されたロックを、@ はすぐには取得できなかった")
            }
            Hang => (Recovery, "戻らない", "故障がなくなっても、@ の操作が戻らなかった"),
            Died => (Recovery, "異常終了", "故障も失効もないのに、@ が終了した"),
            Unwoken => (Waiting, "起きない", "ロックが空いても、待っている @ は取得しなかった"),
            Impatient => (Waiting, "待たない", "@ の待機が、wait_ms の半分より前に失敗した"),
            Overstay => (Waiting, "待ちすぎる", "@ の待機が、wait_ms を大きく過ぎても戻らなかった"),
        }
    }
}

/// 1 回の実行で見つけた違反。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    /// 破れ方
    pub problem: Problem,
    /// 見つけた実行の名前。`--scenario` に書ける
    pub case: String,
    /// その実行の TTL(ミリ秒)
    pub ttl_ms: u64,
    /// 害の現れたクライアント
    pub client: Client,
    /// 違反が確定した時刻(マイクロ秒)
    pub at: u64,
    /// マシンがどれだけ混んでいても、正しいロックでは起こりえないか
    pub is_firm: bool,
    /// 履歴のうち、違反を示すのに要る行
    pub witness: Vec<Operation>,
    /// 示す行の間に、プロキシが見たリクエスト
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub requests: Vec<Sent>,
    /// 実行を縮めた結果
    #[serde(default)]
    pub shrunk: Shrunk,
}

/// 違反の起きた実行から、なくても同じ違反が起きる手(操作と故障)を省いた結果。
/// 縮めていなければ、どれも空である。
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Shrunk {
    /// 省いた手の名前。`--without` に書ける
    pub without: Vec<String>,
    /// 残った手の名前
    pub steps: Vec<String>,
    /// 残った手のどれを省いても、同じ違反は起きなかったか
    pub is_minimal: bool,
    /// 違反までの履歴のすべて。同じ結果の繰り返しは除く
    pub history: Vec<Operation>,
}

impl Finding {
    /// 起きたこと。句点はつけない。
    #[must_use]
    pub fn sentence(&self) -> String {
        let (.., template) = self.problem.description();
        template.replace('@', &self.client.to_string())
    }
}
