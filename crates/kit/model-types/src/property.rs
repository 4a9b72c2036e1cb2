//! 性質の名前と集まり。

use model_check::Violations;

/// 確かめる性質。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Property {
    /// 同時に有効な持ち主は、1 人まで。有効なのは、自分の時計で期限を過ぎたと知るまでである
    OneValid,
    /// 発行するトークンは、前に発行したものより大きい
    TokensIncrease,
    /// 新しい保持の書き込みを受理したあとで、古い保持の書き込みを受理しない
    AcceptedNeverGoBack,
    /// もとにした値が今の値でない書き込みを受理しない
    NoLostUpdate,
    /// いちばん新しい保持を、古いものとして拒否しない
    NewestServed,
}

impl Property {
    /// 探索の記録の名前に書く言葉。変えると、その性質の探索をやり直すことになる。
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            Property::OneValid => "one-valid",
            Property::TokensIncrease => "tokens-increase",
            Property::AcceptedNeverGoBack => "accepted-never-go-back",
            Property::NoLostUpdate => "no-lost-update",
            Property::NewestServed => "newest-served",
        }
    }
}

/// [`Property`] の宣言の順を、[`Violations`] の中の番号にする。
impl FromIterator<Property> for Violations {
    fn from_iter<I: IntoIterator<Item = Property>>(properties: I) -> Violations {
        properties.into_iter().map(|property| property as usize).collect()
    }
}
