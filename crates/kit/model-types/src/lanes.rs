//! 自分で図を描く章が共有する、レーンと帯。

use chart::{Lane, LaneKind, Pen, State};

use crate::types::{Client, Clients};

/// 二重取得の帯のレーン。
pub const DOUBLE_ACQUISITION: &str = "二重取得";
/// 資源のレーンの名前。
pub const RESOURCE: &str = "在庫";
/// ロックサービスのレーンの名前。
pub const SERVICE: &str = "ロック";

impl Client {
    /// このクライアントのレーン。
    #[must_use]
    pub fn lane(self) -> Lane {
        Lane::new(&self.to_string(), LaneKind::Actor).tone(self as u8 + 1)
    }
}

/// 二重取得の帯と、A と B のレーン。
#[must_use]
pub fn rival_lanes() -> Vec<Lane> {
    vec![
        Lane::new(DOUBLE_ACQUISITION, LaneKind::Band).short("二重"),
        Client::A.lane(),
        Client::B.lane(),
    ]
}

/// 持っているつもりのクライアントを、帯と、事実「つもり」に書く。
pub fn show_believers(pen: &mut Pen, believers: Clients) {
    pen.set_state(
        DOUBLE_ACQUISITION,
        if believers.is_many() { State::solid("") } else { State::default() },
    );
    let names = Client::ALL.iter().filter(|it| believers.has(**it)).map(Client::to_string);
    let names = names.collect::<Vec<_>>().join(" と ");
    pen.fact("つもり", if names.is_empty() { "なし" } else { &names });
}

/// クライアントの棒。持っているつもりの間は引き、本当に持っている間だけ塗る。
#[must_use]
pub fn belief_bar(believes: bool, holds: bool) -> State {
    match (believes, holds) {
        (false, _) => State::default(),
        (true, true) => State::solid(""),
        (true, false) => State::hollow(""),
    }
}

/// ロックサービスの棒。持ち主の名前を、その色で描く。
#[must_use]
pub fn holder_bar(holder: Option<Client>) -> State {
    let Some(holder) = holder else { return State::idle("(空き)") };
    let name = holder.to_string();
    State::solid(&name).by(&name)
}
