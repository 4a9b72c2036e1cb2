//! 筋書きをリースの規則で実行し、1 手ごとの結果を予想と比べる。

// 答えで、`Acquire(A)` のように型の名前を省いて書けるようにする。
pub use Action::*;
pub use Client::*;
pub use Outcome::*;

use crate::Verdict;
use crate::judge::Case;

/// クライアント。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Client {
    /// 先に取得するクライアント
    A,
    /// もう 1 人のクライアント
    B,
}

/// 筋書きの 1 手。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// 取得する
    Acquire(Client),
    /// 延長する
    Renew(Client),
    /// 解放する
    Release(Client),
    /// この長さだけ時刻が進む
    Tick(u64),
}

/// 1 手の結果の予想。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// まだ予想していない
    Unknown,
    /// 取得が成功し、このトークンが発行される
    Granted(u64),
    /// 延長が成功する
    Renewed,
    /// 解放が成功する
    Released,
    /// リクエストが拒否される
    Refused,
    /// 時刻が進む間に、リースが失効する
    Expired,
    /// 時刻が進むだけで、何も起きない
    Nothing,
}

/// 問題と同じリースの長さ。
const LENGTH: u64 = 10;
/// 問題と同じ手の数。
const STEPS: usize = 15;

/// 答えを確かめる。
pub fn check(predictions: fn() -> Vec<(Action, Outcome)>) -> Verdict {
    let mut case = Case::default();
    let steps = case.run(predictions)?;
    if steps.len() < STEPS {
        return case.fail("筋書きの手が、問題より少ない。手は変えずに、結果だけを書く。");
    }
    let mut service = Service::default();
    for (number, (action, predicted)) in (1..).zip(steps) {
        case.note(format!("時刻 {:>2}  {action:?} → {predicted:?}", service.now));
        let outcome = service.apply(action);
        if predicted != outcome {
            return case.fail(&format!("{number} 手目{}", harm(action, predicted, outcome)));
        }
    }
    Ok(())
}

/// リースの規則に従うロックサービス。
#[derive(Default)]
struct Service {
    now: u64,
    /// 最後に発行したトークン
    token: u64,
    /// 持ち主と、その期限
    lease: Option<(Client, u64)>,
}

impl Service {
    /// 1 手を実行し、その結果を返す。
    fn apply(&mut self, action: Action) -> Outcome {
        // 手は読者が書き換えられるので、どんな時刻でも桁あふれさせない。
        if let Tick(length) = action {
            self.now = self.now.saturating_add(length);
        }
        let next_expiry = self.now.saturating_add(LENGTH);
        match (action, self.lease) {
            (Acquire(client), None) => {
                self.lease = Some((client, next_expiry));
                self.token += 1;
                Granted(self.token)
            }
            (Renew(client), Some((holder, _))) if client == holder => {
                self.lease = Some((client, next_expiry));
                Renewed
            }
            (Release(client), Some((holder, _))) if client == holder => {
                self.lease = None;
                Released
            }
            // 失効したリースはここで消すので、ほかの手では期限を調べなくてよい。
            (Tick(_), Some((_, expiry))) if self.now >= expiry => {
                self.lease = None;
                Expired
            }
            (Tick(_), _) => Nothing,
            // 使用中の取得と、持ち主でないクライアントの延長と解放。
            _ => Refused,
        }
    }
}

/// 予想 `predicted` が結果 `outcome` と違ったときの、不合格の文。「3 手目」などに続ける。
fn harm(action: Action, predicted: Outcome, outcome: Outcome) -> &'static str {
    match (action, predicted, outcome) {
        (_, Unknown, _) => "を、まだ予想していない。",
        (_, Granted(_), Granted(_)) => "のトークンが、取得の成功した回数と合わない。",
        (Tick(_), Expired | Nothing, _) => {
            "で、期限を数え違えている。最後の取得か延長から、ちょうど 10 たつと失効する。"
        }
        (Tick(_), ..) => "は時刻が進むだけなので、結果は Expired か Nothing である。",
        (_, Expired | Nothing, _) => "はリクエストなので、結果は成功か、拒否(Refused)である。",
        (_, Refused, _) => "の予想どおりなら、正当なリクエストが通らず、処理が進まない。",
        (Acquire(_), _, Refused) => {
            "では、リースが残っている。その間は、持ち主を含めて誰も取得できない。"
        }
        (.., Refused) => "のクライアントは、リースが失効して、もう持ち主ではない。",
        _ => "は成功する。取得なら Granted、延長なら Renewed、解放なら Released と書く。",
    }
}
