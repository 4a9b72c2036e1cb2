//! 故障がないときに、次に起きる手。
//!
//! 動いているワーカーは、検品や待ちで時間がかかるまで動き続ける。
//! 誰も動けなければ、次に何かが起きる時刻まで飛ぶ。

use super::event::{Client, Delivery, Move};
use super::world::{ProcessState, World};
use crate::api::protocol::Ms;

impl World {
    /// 故障を入れなければ、次に起きる手。することが残っていなければ `None`。
    pub fn next_move(&self) -> Option<Move> {
        if self.is_over {
            return None;
        }
        // 止まっている間に追い越されたプロセスは、何よりも先に動き出す。
        if let Some(client) = self.first_client(ProcessState::Overtaken) {
            return Some(Move::Resume(client));
        }
        self.next_ordinary_move()
    }

    /// 追い越されたプロセスを止めたままにしたときの、次の手。実行が終わったかは見ない。
    pub(super) fn next_ordinary_move(&self) -> Option<Move> {
        // 最後に動いたワーカーが、続けられる限り続ける。
        if let Some(client) = self.turn
            && self.can_call(client)
        {
            return Some(Move::Call(client, Delivery::Prompt));
        }

        // そうでなければ、いちばん早い手を起こす。まだその時刻でなければ、期限の範囲で待つ。
        let Some((at, client, next)) = self.earliest() else {
            return self.when_nobody_can_move();
        };
        if at <= self.now {
            return Some(next);
        }
        if at > self.setup.limit {
            return Some(self.give_up(client));
        }
        Some(Move::WaitUntil(at))
    }

    /// `client` の注文が終わらないので、実行を打ち切る手。
    /// ほかのワーカーのロックを待っているだけなら、責めるのは持ち主のほうである。
    pub(crate) fn give_up(&self, client: Client) -> Move {
        let is_waiting = self.workers[client as usize].as_ref().is_some_and(|it| it.is_waiting);
        let holder = self.monitor.lease(self.now).map(|lease| lease.client);
        let blocker = holder.filter(|it| is_waiting && self.ready_at(*it).is_some());
        Move::GiveUp(blocker.unwrap_or(client))
    }

    /// `client` のワーカーが、いますぐ次の呼び出しに進めるか。
    pub fn can_call(&self, client: Client) -> bool {
        self.ready_at(client).is_some_and(|at| at <= self.now)
    }

    /// `client` のワーカーが、次の呼び出しに進める時刻。止まっているか、いなければ `None`。
    pub fn ready_at(&self, client: Client) -> Option<Ms> {
        let worker = self.workers[client as usize].as_ref()?;
        if self.is_paused(client) {
            return None;
        }
        if worker.is_waiting && self.setup.skips_polls {
            // `io.sleep` は長引いてよいので、ロックが空くまで眠っていたことにする。
            return Some(worker.wake.max(self.monitor.next_vacancy()));
        }
        Some(worker.wake)
    }

    /// 呼び出しと注文の到着のうち、いちばん早く起こせるものの、時刻とクライアントと手。
    /// 同じ時刻なら、呼び出し(クライアントの順)が先で、注文の到着(`queue` の順)があとである。
    fn earliest(&self) -> Option<(Ms, Client, Move)> {
        let call =
            |client| Some((self.ready_at(client)?, client, Move::Call(client, Delivery::Prompt)));
        let calls = Client::ALL.into_iter().filter_map(call);
        // 前の注文を処理しているワーカーには、それを終えるまで次の注文を渡さない。
        let startable = self.queue.iter().filter(|job| self.workers[job.client as usize].is_none());
        let starts = startable.map(|job| (job.at, job.client, Move::Start(job.client, job.order)));
        // `min_by_key` は、同じ時刻なら先にあるものを選ぶ。
        calls.chain(starts).min_by_key(|(at, ..)| *at)
    }

    /// 止まっているプロセスは、リースが切れてから動き出す。滞っているリクエストは、最後に届く。
    fn when_nobody_can_move(&self) -> Option<Move> {
        if let Some(client) = self.first_client(ProcessState::Paused) {
            return Some(match self.monitor.expiry(client) {
                Some(expiry) if self.now < expiry && expiry <= self.setup.limit => {
                    Move::WaitUntil(expiry)
                }
                _ => Move::Resume(client),
            });
        }
        if self.held().len() > 0 {
            // いちばん古いものから届ける。
            return Some(Move::Land(0));
        }
        None
    }

    /// 様子が `process_state` である、最初のクライアント。
    fn first_client(&self, process_state: ProcessState) -> Option<Client> {
        Client::ALL
            .into_iter()
            .find(|client| self.process_states[*client as usize] == process_state)
    }
}
