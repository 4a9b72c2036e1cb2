//! 自分で図を描く章が共有する、クライアントのレーンと二重取得の帯。

use chart::{Kind, Lane, Pen, State};

use crate::types::{Client, Clients};

/// 二重取得の帯のレーン。
const DOUBLE: &str = "二重取得";
/// 資源のレーンの名前。
pub const RESOURCE: &str = "在庫";
/// ロックサービスのレーンの名前。
pub const SERVICE: &str = "ロック";

impl Client {
    /// このクライアントのレーン。
    #[must_use]
    pub fn lane(self) -> Lane {
        Lane::new(&self.to_string(), Kind::Actor).tone(self as u8 + 1)
    }
}

/// 二重取得の帯と、A と B のレーン。
#[must_use]
pub fn rival_lanes() -> Vec<Lane> {
    vec![Lane::new(DOUBLE, Kind::Band).short("二重"), Client::A.lane(), Client::B.lane()]
}

/// 持っているつもりのクライアントを、帯と、事実「つもり」に書く。
pub fn show_believers(pen: &mut Pen, believers: Clients) {
    pen.look(DOUBLE, if believers.is_many() { State::solid("") } else { State::default() });
    let names = Client::ALL.iter().filter(|it| believers.has(**it)).map(Client::to_string);
    let names = names.collect::<Vec<_>>().join(" と ");
    pen.fact("つもり", if names.is_empty() { "なし" } else { &names });
}
