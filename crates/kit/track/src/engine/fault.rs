//! 故障の種類と、それをいまの世界に入れる手。

use super::event::{Client, Delivery, Loss, Move, Restart};
use super::world::World;
use crate::api::io::{Call, Verb};
use crate::api::protocol::{Ms, Role};

/// ワーカーの次の呼び出しに入れる故障。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// 呼び出しの前で止まり、ほかのワーカーが注文を終えてから動き出す
    LongPause,
    /// 呼び出しの前で止まり、いつ動き出すか分からない
    Pause,
    /// 呼び出しの前で落ちる。注文は、起動し直した同じワーカーか、別のワーカーに届く
    Crash,
    /// まだ処理している注文が、別のワーカーにも届く
    Redeliver,
    /// リクエストが失われる
    Drop(Target),
    /// リクエストが滞り、タイムアウトのあとで届く
    Hold(Target),
    /// 応答が失われる
    LoseReply(Target),
    /// 応答が、リース期間のこの割合(%)だけ遅れる
    SlowReply(u64),
    /// しばらく、ロックサーバーに届かなくなる
    Cut,
    /// 呼び出しの前に、宛先のサーバーの電源が落ちる
    PowerCut,
    /// 宛先のサーバーが、ディスクの操作の途中で落ちる
    Interrupt,
    /// ロックサーバーが、リース期間を半分にして再起動する
    ShortenLease,
}

/// 通信の故障を入れる呼び出し。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// ロックサーバーへのリクエスト
    Lock,
    /// ストアへの書き込み
    Write,
    /// ネットワークを通る、すべての呼び出し
    Any,
}

impl Target {
    /// `call` が、故障を入れる呼び出しに当たるか。
    fn includes(self, call: Call) -> bool {
        match self {
            Target::Lock => server_of(call) == Some(Role::Lock),
            Target::Write => call.verb() == Verb::Write,
            Target::Any => call.is_message(),
        }
    }
}

/// 呼び出しの宛先が、ロックサーバーかストアなら、そのどちらか。
fn server_of(call: Call) -> Option<Role> {
    match call {
        Call::Ask(request) => Some(request.role()),
        _ => None,
    }
}

impl Fault {
    /// 判定の結果に書く名前。
    pub fn label(self) -> &'static str {
        match self {
            Fault::LongPause | Fault::Pause => "停止",
            Fault::Crash => "クラッシュ",
            Fault::Redeliver => "再配信",
            Fault::Drop(_) | Fault::LoseReply(_) | Fault::Cut => "通信の消失",
            Fault::Hold(_) | Fault::SlowReply(_) => "通信の遅れ",
            Fault::PowerCut | Fault::Interrupt | Fault::ShortenLease => "再起動",
        }
    }
}

impl World {
    /// `next` の代わりに起こせる、`fault` の手を `moves` に足す。
    pub fn inject(&self, fault: Fault, next: Move, moves: &mut Vec<Move>) {
        let Move::Call(client, _) = next else { return };
        let Some(call) = self.next_call(client) else { return };
        // 結果の分からない補充は、やり直すと二重になる。管理者は、書く直前に止めるだけにする。
        if client == Client::Admin && (fault, call.verb()) != (Fault::Pause, Verb::Write) {
            return;
        }

        // ワーカーと通信に入れる故障。この呼び出しに入れられない故障は、何も足さない。
        let sent = |delivery| Move::Call(client, delivery);
        match fault {
            Fault::LongPause | Fault::Pause => moves.push(Move::Pause(client)),
            // 外から見えない呼び出しの前で落ちるのは、次の通信の前で落ちるのと同じである。
            Fault::Crash if call.is_message() => {
                // 注文が同じワーカーに届き直す場合と、空いているワーカーに届く場合を試す。
                moves.push(Move::Crash(client, Some(client)));
                if let Some(spare) = self.spare_client() {
                    moves.push(Move::Crash(client, Some(spare)));
                }
            }
            Fault::Redeliver if call.is_message() => {
                if let Some(spare) = self.spare_client()
                    && let Some(worker) = &self.workers[client as usize]
                {
                    moves.push(Move::Start(spare, worker.order));
                }
            }
            Fault::Drop(target) if target.includes(call) => moves.push(sent(Delivery::Dropped)),
            Fault::Hold(target) if target.includes(call) => moves.push(sent(Delivery::Held)),
            Fault::LoseReply(target) if target.includes(call) => {
                moves.push(sent(Delivery::ReplyLost));
            }
            _ => {}
        }

        // 残りの種類の故障は、宛先がサーバーのときだけ入れられる。
        if let Some(role) = server_of(call) {
            self.inject_at_server(fault, client, role, moves);
        }
    }

    /// [`World::inject`] のうち、宛先がサーバー `role` の呼び出しにだけ入る故障。
    fn inject_at_server(&self, fault: Fault, client: Client, role: Role, moves: &mut Vec<Move>) {
        match (fault, role) {
            (Fault::SlowReply(percent), _) => {
                let delay = self.setup.ttl * percent / 100;
                moves.push(Move::Call(client, Delivery::ReplyLate(delay)));
            }
            (Fault::Cut, Role::Lock) => moves.push(Move::Cut(client)),
            (Fault::PowerCut, _) => {
                moves.push(Move::Restart(Restart::of(role, Loss::Unsynced)));
            }
            // 縮めたリースでも検品を終えられるように、1 箱の検品が、
            // 半分にしたリース期間の 4 割(元の 5 分の 1)に収まるときだけ入れる。
            (Fault::ShortenLease, Role::Lock) if self.longest_box() <= self.setup.ttl / 5 => {
                let restart =
                    Restart { ttl: Some(self.setup.ttl / 2), ..Restart::of(role, Loss::Nothing) };
                moves.push(Move::Restart(restart));
            }
            (Fault::Interrupt, _) => {
                // 最初の追記だけが残る場合と、最初の fsync まで済む場合。
                for operations in [Some(1), Some(2)] {
                    let restart = Restart { operations, ..Restart::of(role, Loss::Nothing) };
                    moves.push(Move::Call(client, Delivery::Interrupted(restart)));
                }
            }
            _ => {}
        }
    }

    /// もう入れた故障を、`next` より先に終わらせる手を `moves` に足す。
    /// 止まったプロセスの再開と、滞ったリクエストの到着である。
    ///
    /// いつ終わるかも故障のうちなので、故障の数には数えない。
    pub fn push_recoveries(&self, faults: &[Fault], next: Move, moves: &mut Vec<Move>) {
        // 時計を読む前に終わらせても、その次の呼び出しの前に終わらせても、ほかからは同じに見える。
        let is_noticeable = match next {
            Move::Call(client, _) => self.next_call(client).is_some_and(|call| call != Call::Now),
            Move::WaitUntil(_) => true,
            _ => false,
        };
        if !is_noticeable {
            return;
        }
        for client in Client::ALL {
            // 止まってから何も起きていなければ、止まらなかったのと同じである。
            // 早く再開しうるのは `Pause` だけで、`LongPause` は、ほかの注文が終わるまで続く。
            if self.is_paused(client) && self.turn != Some(client) && faults.contains(&Fault::Pause)
            {
                moves.push(Move::Resume(client));
            }
        }
        // 滞っているリクエストは、どの順でも届きうる。
        moves.extend((0..self.held().len()).map(Move::Land));
    }

    /// まだ終わっていない注文の、いちばん長い 1 箱の検品。注文がなければ 0。
    fn longest_box(&self) -> Ms {
        let started = self.workers.iter().flatten().map(|worker| worker.order);
        let orders = started.chain(self.queue.iter().map(|job| job.order));
        orders.map(|order| order.inspection).max().unwrap_or(0)
    }

    /// 注文を処理しておらず、届く予定もないワーカー。
    fn spare_client(&self) -> Option<Client> {
        [Client::C, Client::B, Client::A].into_iter().find(|client| {
            self.workers[*client as usize].is_none()
                && self.queue.iter().all(|job| job.client != *client)
        })
    }
}
