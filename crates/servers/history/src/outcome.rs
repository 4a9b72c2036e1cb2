//! 履歴の判定。書き込みの結果と、最後の在庫だけから決める。

use chart::Status;
use model_types::{Client, HarmKind};

use crate::operation::{Event, Operation, STOCK, WriteResult, order_size};

/// A が 1 回だけ書き込みを送る、実行の結末。複数に当てはまるときは、先に挙げたものになる。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    /// 受理された書き込みの分が、在庫から引かれていない
    Lost,
    /// B が、最後まで在庫を引けない
    Stuck,
    /// A の書き込みが通らず、B の分が残った
    Refused,
    /// A が書き終えてから、B が引いた
    Waited,
}

impl Outcome {
    /// 記録から判定する。どの方式の記録かは見ない。
    #[must_use]
    pub fn of(operations: &[Operation]) -> Outcome {
        let writes_by_a = accepted(operations, Client::A);
        let writes_by_b = accepted(operations, Client::B);
        let expected =
            STOCK - writes_by_a * order_size(Client::A) - writes_by_b * order_size(Client::B);
        // 操作が 1 つもなければ、在庫は初めのままである。
        let stock = operations.last().map_or(STOCK, |operation| operation.observed.stock);

        match (writes_by_a, writes_by_b) {
            _ if stock != expected => Outcome::Lost,
            (_, 0) => Outcome::Stuck,
            (0, _) => Outcome::Refused,
            _ => Outcome::Waited,
        }
    }

    /// 表に書く言葉。
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Lost => HarmKind::LostUpdate.word(),
            Outcome::Stuck => "処理が止まる",
            Outcome::Refused => "A を拒否",
            Outcome::Waited => "順に実行",
        }
    }

    /// この結末を述べ、実行 `run`(`章::名前`)の図へリンクする、表のセル。
    #[must_use]
    pub fn cell(self, run: &str) -> String {
        Status::of(self.is_harmful()).cell(self.word()).linked(run).to_string()
    }

    /// 起きたことを述べる文。
    #[must_use]
    pub fn sentence(self) -> &'static str {
        match self {
            Outcome::Lost => "受理された更新が、上書きされて消えた。",
            Outcome::Stuck => "ロックが空かず、B は在庫を引けない。",
            Outcome::Refused => "A の書き込みは通らず、B の更新が残った。",
            Outcome::Waited => "B は A のあとで書き、どちらの更新も残った。",
        }
    }

    /// 人が手を出さなければ、直らない結末か。
    #[must_use]
    pub fn is_harmful(self) -> bool {
        matches!(self, Outcome::Lost | Outcome::Stuck)
    }
}

/// `client` の、受理された書き込みの数。
fn accepted(operations: &[Operation], client: Client) -> i64 {
    let is_accepted = |operation: &&Operation| match operation.event {
        Event::Wrote { client: writer, result: WriteResult::Accepted, .. } => writer == client,
        _ => false,
    };
    operations.iter().filter(is_accepted).count() as i64
}
