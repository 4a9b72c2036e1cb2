//! ロックが空くのを待つ間の、同じやりとりの繰り返しを見つけて、次の出力を予想する。
//!
//! 判定のやりとりの半分ほどは、この繰り返しである。予想は、あとで必ず本物の出力と比べる。

use std::collections::VecDeque;

use crate::api::io::Call;
use crate::api::protocol::{Ms, Name, Reply, Request, Token};
use crate::engine::{Input, Output};

/// ワーカーの 1 周に含まれる、呼び出しの数の上限。
const LONGEST_CYCLE: usize = 6;
/// 同じ周がこれだけ続いたら、次も同じだと予想する。
const CYCLES: usize = 3;

/// 1 つのサーバーかワーカーの直前の動きを覚え、次の出力を予想する。
#[derive(Default)]
pub(super) struct Predictor {
    /// ワーカーの受けた答え([`blur`])と、その次の呼び出し。新しい順に並ぶ
    calls: VecDeque<(Option<Reply>, Call)>,
    /// ロックサーバーが直前の `BUSY` で述べた、持ち主とトークンと期限
    lease: Option<(Name, Token, Ms)>,
    /// その前の応答も、同じリースを述べていたか
    is_lease_steady: bool,
}

impl Predictor {
    /// `input` に `output` が返ったことを控える。
    pub(super) fn observe(&mut self, input: &Input, output: &Output) {
        if let (Input::Answer(answer), Output::Call(call)) = (input, output) {
            self.calls.truncate(LONGEST_CYCLE * CYCLES);
            self.calls.push_front((answer.map(blur), *call));
            return;
        }
        let lease = reported_lease(input, output);
        self.is_lease_steady = lease == self.lease;
        self.lease = lease;
    }

    /// `input` が繰り返しの続きなら、それに返りそうな出力。
    pub(super) fn guess(&self, input: &Input) -> Option<Output> {
        match *input {
            Input::Answer(answer) => {
                let answer = answer.map(blur);
                let call = (1..=LONGEST_CYCLE).find_map(|length| self.next_call(length, answer))?;
                Some(Output::Call(call))
            }
            Input::Request { now, request: Request::Acquire { name } } if self.is_lease_steady => {
                let (holder, token, expiry) = self.lease?;
                let reply = Reply::Busy { holder, token, left: expiry.checked_sub(now)? };
                let is_waiting = now < expiry && name != holder;
                is_waiting.then_some(Output::Reply { reply, operations: Vec::new() })
            }
            _ => None,
        }
    }

    /// ワーカーが `length` 回の呼び出しで 1 周していて、`answer` も前の周と同じなら、次の呼び出し。
    fn next_call(&self, length: usize, answer: Option<Reply>) -> Option<Call> {
        let calls = &self.calls;
        if calls.len() < length * CYCLES {
            return None;
        }
        let (expected, call) = calls[length - 1];
        let repeats = (length..length * CYCLES).all(|at| calls[at] == calls[at - length]);
        // 検品の繰り返しは、箱の数か期限で終わる。答えが変わるまで続くのは、待つ繰り返しだけである。
        let waits = calls.iter().take(length).any(|(_, call)| matches!(call, Call::Sleep(_)));
        (answer == expected && repeats && waits).then_some(call)
    }
}

/// `reply` から、待っている間も変わっていく数(時刻と残り)を除く。
fn blur(reply: Reply) -> Reply {
    match reply {
        Reply::Value(_) => Reply::Value(0),
        Reply::Busy { holder, token, .. } => Reply::Busy { holder, token, left: 0 },
        other => other,
    }
}

/// `output` がディスクを操作しない `BUSY` なら、それの述べる持ち主とトークンと期限。
fn reported_lease(input: &Input, output: &Output) -> Option<(Name, Token, Ms)> {
    let Input::Request { now, .. } = input else { return None };
    let Output::Reply { reply: Reply::Busy { holder, token, left }, operations } = output else {
        return None;
    };
    operations.is_empty().then_some((*holder, *token, now.checked_add(*left)?))
}
