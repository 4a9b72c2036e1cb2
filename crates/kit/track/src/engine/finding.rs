//! モニターが見つけるもの。起きた害と、害を防いだ働きである。

use std::fmt;

use super::cause::Failure;
use super::event::Client;
use crate::api::protocol::{Ms, Token};

/// どの実行でも成り立ってほしいこと。`Frees` と `Progress` は活性で、ほかは安全性である。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Property {
    /// 最後の在庫と出荷が、注文と合う
    Books,
    /// どの書き込みと出荷のあとでも、そこまでの注文と合う
    RunningBooks,
    /// 新しい保持の書き込みのあとで、古い保持の書き込みを受理しない
    NoOverwrite,
    /// いちばん新しい保持を、古いものとして拒否しない
    NewestServed,
    /// 前の保持が終わるまで、次の取得は成功しない
    OneHolder,
    /// トークンは、前に渡したどれよりも大きい
    TokensIncrease,
    /// リースに守られた検品どうしは、重ならない
    OneInspector,
    /// 止められないかぎり、検品はリースのうちに終わる
    WithinLease,
    /// ワーカーは、自分のロックの下で検品して書き、終わったら解放する
    Conduct,
    /// どの注文も、在庫を引いて 1 回出荷するか、足りないのでキャンセルしたままにする
    Settled,
    /// いなくなった持ち主のロックは、いずれ空く
    Frees,
    /// 故障がやめば、どの注文も終わる
    Progress,
}

/// [`Property`] の集合。1 つの性質を、1 ビットで表す。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Properties(u16);

impl Properties {
    /// `properties` からなる集合。
    pub const fn of(properties: &[Property]) -> Properties {
        // `const fn` では `for` を使えないので、再帰で書く。
        match properties {
            [] => Properties(0),
            [first, rest @ ..] => Properties::of(rest).with(*first),
        }
    }

    /// `property` を加えた集合。
    #[must_use]
    pub const fn with(self, property: Property) -> Properties {
        Properties(self.0 | (1 << property as u16))
    }

    /// `property` が入っているか。
    pub fn has(self, property: Property) -> bool {
        self.meets(Properties::of(&[property]))
    }

    /// `other` と共通のものがあるか。
    pub fn meets(self, other: Properties) -> bool {
        self.0 & other.0 != 0
    }
}

/// 1 つの出来事について、モニターが見つけたこと。
#[derive(Clone, Debug, PartialEq)]
pub enum Finding {
    /// 害が起きた
    Harm(Harm),
    /// ワーカーが仕様から外れた。まだ害にはなっていないこともある。どう外れたかを述べる文を持つ
    Flaw(Property, String),
    /// 対策が働いた
    Defence(Defence),
}

impl Finding {
    /// これによって破れる性質。
    pub fn property(&self) -> Option<Property> {
        match self {
            Finding::Harm(harm) => Some(harm.property()),
            Finding::Flaw(property, _) => Some(*property),
            Finding::Defence(_) => None,
        }
    }
}

/// プログラムを使う側から見える害。在庫と出荷の単位は個である。
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum Harm {
    /// 最後の在庫が、注文の合計と合わない
    Stock { actual: u64, expected: u64 },
    /// 最後の出荷が、`client` の注文と合わない
    Shipment { client: Client, actual: u64, expected: u64 },
    /// 書き込みが、引いてあった分を消した。`lost` はそのワーカーと個数で、分からなければ空である
    LostUpdate { actual: u64, expected: u64, lost: Vec<(Client, u64)> },
    /// 注文によらない `client` の書き込みが、`victim` の書いた値を読まずに消した
    BlindWrite { client: Client, victim: Client },
    /// 書き込みが、注文より多く引いた
    AppliedTwice { actual: u64, expected: u64 },
    /// 注文より多く出荷した
    ShippedTwice { actual: u64, expected: u64 },
    /// 古い保持の書き込みが、新しい保持の書き込みを上書きした
    Overwritten,
    /// いちばん新しい保持が、ストアに拒否された
    HolderRejected(Client),
    /// `first` の保持が終わる前に、`second` が取得した
    TwoHolders { first: Client, second: Client },
    /// 前に渡した `before` より大きくないトークンを渡した
    TokenReused { token: Token, before: Token },
    /// 2 人が同時に検品機を使った。`is_overrun` は、どちらかの検品がリースをはみ出したか
    Overlap { first: Client, second: Client, is_overrun: bool },
    /// もういない `holder` の、期限のないロックが空かない
    Orphaned { holder: Client },
    /// もういない持ち主のリースが期限を迎えたのに、時刻 `at` に `client` の取得を拒否した
    RefusedAfterExpiry { client: Client, at: Ms },
    /// `limit` までに注文が終わらない
    Unfinished { client: Client, limit: Ms },
    /// `client` が、検品せずに取得か延長を `times` 回続けた
    Spinning { client: Client, times: u16 },
    /// プログラムがパニックしたか、応答しないか、プロトコルにない行を返した
    Failed(Failure),
}

impl Harm {
    /// 注文が終わらないという害か。
    pub fn is_endless(&self) -> bool {
        matches!(self, Harm::Unfinished { .. } | Harm::Spinning { .. })
    }

    /// 在庫の数が合わないという害なら、そのときの在庫と、正しい在庫。
    pub fn stocks(&self) -> Option<(u64, u64)> {
        match *self {
            Harm::Stock { actual, expected }
            | Harm::LostUpdate { actual, expected, .. }
            | Harm::AppliedTwice { actual, expected } => Some((actual, expected)),
            _ => None,
        }
    }

    /// この害で破れる性質。
    pub fn property(&self) -> Property {
        match self {
            Harm::Stock { .. } | Harm::Shipment { .. } => Property::Books,
            Harm::LostUpdate { .. }
            | Harm::BlindWrite { .. }
            | Harm::AppliedTwice { .. }
            | Harm::ShippedTwice { .. } => Property::RunningBooks,
            Harm::Overwritten => Property::NoOverwrite,
            Harm::HolderRejected(_) => Property::NewestServed,
            Harm::TwoHolders { .. } => Property::OneHolder,
            Harm::TokenReused { .. } => Property::TokensIncrease,
            Harm::Overlap { is_overrun: false, .. } => Property::OneInspector,
            Harm::Overlap { is_overrun: true, .. } => Property::WithinLease,
            Harm::Orphaned { .. } | Harm::RefusedAfterExpiry { .. } => Property::Frees,
            Harm::Unfinished { .. } | Harm::Spinning { .. } | Harm::Failed(_) => Property::Progress,
        }
    }
}

impl fmt::Display for Harm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Harm::LostUpdate { actual, expected, lost } if !lost.is_empty() => {
                let lost = lost.iter().map(|(victim, count)| format!("{victim} の {count} 個"));
                let lost = Vec::from_iter(lost).join("と ");
                write!(f, "在庫は {actual} になった。正しくは {expected} で、{lost}が消えた。")
            }
            Harm::Stock { actual, expected }
            | Harm::LostUpdate { actual, expected, .. }
            | Harm::AppliedTwice { actual, expected } => {
                write!(f, "在庫は {actual} になった。正しくは {expected} である。")
            }
            Harm::Shipment { client, actual, expected } => {
                write!(f, "{client} の注文は {expected} 個なのに、{actual} 個を出荷した。")
            }
            Harm::BlindWrite { client, victim } => {
                write!(f, "{victim} の書いた値を、{client} が読まずに上書きした。")
            }
            Harm::ShippedTwice { actual, expected } => {
                write!(f, "注文は {expected} 個なのに、{actual} 個を出荷した。")
            }
            Harm::Overwritten => {
                write!(f, "新しい持ち主が書いたあとで、古い持ち主の書き込みが受理された。")
            }
            Harm::HolderRejected(client) => {
                write!(f, "最新の持ち主である {client} が、ストアに拒否された。")
            }
            Harm::TwoHolders { first, second } => {
                write!(f, "{first} のリースが終わる前に、{second} が取得した。")
            }
            Harm::TokenReused { token, before } => {
                write!(f, "トークン {before} のあとで、それより大きくない {token} を渡した。")
            }
            Harm::Overlap { first, second, .. } => {
                write!(f, "{first} が検品している最中に、{second} も検品機を使った。")
            }
            Harm::Orphaned { holder } => {
                write!(f, "もういない {holder} のロックが解放されず、誰も取得できない。")
            }
            Harm::RefusedAfterExpiry { client, at } => {
                write!(f, "期限が来ているのに、{} 秒の {client} の取得は拒否された。", seconds(*at))
            }
            Harm::Unfinished { client, limit } => {
                write!(f, "{} 秒たっても、{client} の注文が終わらない。", seconds(*limit))
            }
            Harm::Spinning { client, times } => {
                write!(
                    f,
                    "検品せずに取得や延長を {times} 回繰り返し、{client} の注文が終わらない。"
                )
            }
            Harm::Failed(failure) => f.write_str(&failure.sentence),
        }
    }
}

/// 害を防いだ働き。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Defence {
    /// 新しい持ち主が書いたあとで、古い書き込みを拒否した
    Fenced,
    /// 新しい持ち主が登録したあと、書く前に、古い書き込みを拒否した
    Registered,
    /// 再起動したロックサーバーが、前のリースの残っている間に、取得を拒否した
    Recovering,
    /// ストアが、反映済みの注文を見分けた
    AppliedOnce,
    /// 倉庫が、出荷済みの注文を見分けた
    ShippedOnce,
}

/// ミリ秒を、`10` や `0.3` のような秒の数にする。
pub fn seconds(duration: Ms) -> String {
    let text = format!("{}.{:03}", duration / 1_000, duration % 1_000);
    // 必ず小数点があるので、整数の部分の 0 は削られない。
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
