//! 結末の種類と、それを探索の中で見つけるモニター。

use model_check::{Monitor, Violations};
use model_types::HarmKind;

/// 実行の結末。大きいほど悪い。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// 書き込みは拒否されず、どの注文も 1 回ずつ処理される
    Fine,
    /// 古い書き込みが拒否される。リトライすれば、どの注文も 1 回ずつ処理される
    Refused,
    /// 未処理の注文が残ったまま、誰も先へ進めない
    Stuck,
    /// 成功と応答したコミットが消える。在庫の数と処理済みのフラグは、食い違わない
    Rewound,
    /// 倉庫が、同じ注文を 2 回出荷する
    Doubled,
    /// 未処理に戻った注文の分が、在庫から引かれている。その注文をやり直すと、2 回引く
    Overdrawn,
    /// 処理済みの注文の分が、在庫から引かれていない
    Lost,
}

impl Outcome {
    /// すべての結末。悪い順。
    pub const ALL: [Outcome; 7] = [
        Outcome::Lost,
        Outcome::Overdrawn,
        Outcome::Doubled,
        Outcome::Rewound,
        Outcome::Stuck,
        Outcome::Refused,
        Outcome::Fine,
    ];

    /// 表に書く言葉。
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Lost => HarmKind::LostUpdate.word(),
            Outcome::Overdrawn => "引きすぎ",
            Outcome::Doubled => "二重出荷",
            Outcome::Rewound => "巻き戻り",
            Outcome::Stuck => "人手で復旧",
            Outcome::Refused => "やり直し",
            Outcome::Fine => "問題なし",
        }
    }

    /// 人が手を出さなければ直らない結末か。
    #[must_use]
    pub fn is_harmful(self) -> bool {
        self >= Outcome::Stuck
    }

    /// この結末に至る実行を見つける、[`Judge`] の性質の番号。
    #[must_use]
    pub fn property(self) -> usize {
        self as usize
    }
}

/// 1 手で起きたことのうち、結末の判定に使うもの。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// 2 人が、同時に持っているつもりになった
    Overlapped,
    /// ロックを失った持ち主の書き込みが、あとの持ち主の更新を消した
    Overwrote,
    /// この結末に当たることが起きた
    Reached(Outcome),
}

/// 二重取得を見つける、[`Judge`] の性質の番号。結末の番号と重ならないように、その次を使う。
pub(crate) const OVERLAP: usize = Outcome::ALL.len();
/// 古い持ち主の上書きを見つける、[`Judge`] の性質の番号。
pub(crate) const OVERWRITE: usize = OVERLAP + 1;

/// 結末ごとに、そこへ至る実行を見つける。どれも見つからなければ [`Outcome::Fine`] である。
#[derive(Clone, Copy, Debug)]
pub struct Judge;

impl Monitor<Event> for Judge {
    type Memory = ();

    fn start(&self) {}

    fn observe(&self, (): &mut (), event: &Event, broken: &mut Violations) {
        broken.add(match event {
            Event::Reached(outcome) => outcome.property(),
            Event::Overlapped => OVERLAP,
            Event::Overwrote => OVERWRITE,
        });
    }
}
