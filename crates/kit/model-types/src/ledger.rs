//! 実物の記録の、在庫の害。実物からは、どの値をもとに書いたかが見えないので、
//! 注文の個数と突き合わせる。

use std::cmp::Ordering;

use chart::Effect;

use crate::harm::HarmKind;

/// 注文を在庫から引く、1 回の書き込み。数の単位は、どれも個である。
#[derive(Clone, Copy, Debug)]
pub struct Deduction {
    /// 注文を見分ける番号。同じ注文のやり直しでは変わらない
    pub order: usize,
    /// 注文の個数
    pub quantity: i64,
    /// 書く直前の在庫
    pub before: i64,
    /// 書いたあとの在庫
    pub after: i64,
}

/// 在庫が、注文と合わなくなったわけ。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Discrepancy {
    /// この番号の手で書いた更新を、上書きして消した
    Lost(usize),
    /// 同じ注文を、もう一度引いた
    Twice,
}

impl Discrepancy {
    /// 図と表に書く言葉。
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Discrepancy::Lost(_) => HarmKind::LostUpdate.word(),
            Discrepancy::Twice => "二重の適用",
        }
    }

    /// レーン `lane` に置く、害の印。
    #[must_use]
    pub fn effect(self, lane: &str) -> Effect {
        match self {
            Discrepancy::Lost(step) => Effect::harm(lane, self.word()).erasing(step),
            Discrepancy::Twice => Effect::harm(lane, self.word()),
        }
    }
}

/// 受理された書き込みの帳簿。
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// もう引いた注文
    orders: Vec<usize>,
    /// 最後に受理された手の番号
    written: usize,
}

impl Ledger {
    /// `write` を受理すると起きる害。拒否された書き込みなら、拒否が防いだ害である。
    #[must_use]
    pub fn check(&self, write: Deduction) -> Option<Discrepancy> {
        // もう引いた注文のやり直しなら、在庫は変わらないのが正しい。
        let due = if self.orders.contains(&write.order) { 0 } else { write.quantity };
        // あるはずの在庫より多ければ前の更新が消えており、少なければ二重に引いている。
        match write.after.cmp(&(write.before - due)) {
            Ordering::Greater => Some(Discrepancy::Lost(self.written)),
            Ordering::Less => Some(Discrepancy::Twice),
            Ordering::Equal => None,
        }
    }

    /// `step` 番の手で受理された `write` を記帳し、起きた害を返す。
    pub fn accept(&mut self, write: Deduction, step: usize) -> Option<Discrepancy> {
        let found = self.check(write);
        self.orders.push(write.order);
        self.written = step;
        found
    }
}
