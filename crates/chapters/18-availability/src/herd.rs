//! リトライストーム。別々のロックを持つ多数のクライアントが、
//! ロックサービスの停止と復旧を一緒に迎える。
//!
//! 時間は 0.1 秒ずつ進める。延長と、失効したあとの取得は、どちらも 1 件のリクエストとして扱う。
//! サービスは、etcd や ZooKeeper と同じく、停止の前のセッションを覚えていて、
//! 復旧したときに数え直す。

use std::collections::VecDeque;

use model_types::Time;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng as _;

/// クライアントの数。
pub(crate) const CLIENTS: usize = 1000;
/// 1 秒あたりのステップ数。以下の時間の定数は、ステップ数で表す。
pub(crate) const SECOND: Time = 10;
/// リース期間。
const LEASE: Time = 15 * SECOND;
/// 延長の間隔。
const RENEW_INTERVAL: Time = 5 * SECOND;
/// リクエストのタイムアウト。
const TIMEOUT: Time = SECOND;
/// サービスが止まる時刻。
pub(crate) const ONSET: Time = 10 * SECOND;
/// 復旧のあと、実行を続ける長さ。古いセッションの失効と、戻ったことの確認に、1 リースずつ要る。
const WATCH: Time = 150 * SECOND + 2 * LEASE;
/// サービスが 1 ステップで処理できるリクエストの数。毎秒 300 件に当たる。
const CAPACITY: usize = 30;

/// タイムアウトしたクライアントの、リトライの仕方。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retry {
    /// 間を置かない
    AtOnce,
    /// 指数バックオフとジッターで待つ
    Backoff,
}

/// 自分で数えた期限が切れたクライアントが、ロックを取り戻すのに使うセッション。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Session {
    /// 同じセッションの延長を試し続ける。サービスの側でも失効していたら、取得し直す
    Same,
    /// 古いセッションを放置し、新しいセッションで取得の順番を待つ
    New,
}

/// [`run`] の結果。
#[derive(Clone, Debug)]
pub struct Recovery {
    /// 1 秒ごとの、有効な持ち主の数
    pub valid: Vec<usize>,
    /// 自分で数えた期限が、一度でも切れたクライアントの数
    pub expired: usize,
    /// 復旧の何秒後から、実行の終わりまで全員が有効な持ち主だったか。終わりまでに戻らなければ `None`
    pub seconds: Option<usize>,
    /// 持ち主が残らず、処理を待つリクエストも減っていないか。そうでなければ、待てば戻りうる
    pub is_stuck: bool,
}

// ANCHOR: backoff
/// 続けて failures 回失敗したあと、リトライするまでの待ち時間。
fn backoff(failures: u32, random: u64) -> Time {
    let range = match failures {
        0 | 1 => SECOND,
        2 => 2 * SECOND,
        3 => 4 * SECOND,
        _ => 8 * SECOND, // 上限
    };
    random % range // ジッター
}
// ANCHOR_END: backoff

/// 1 台のクライアントと、サービスが持つそのセッション。
#[derive(Clone, Copy, Default)]
struct Member {
    /// 次にリクエストを送る時刻
    send_at: Time,
    /// 最後の成功のあとに送ったリクエストの数
    attempts: u32,
    /// 自分で数えた期限
    deadline: Time,
    /// 自分で数えた期限が、一度でも切れたか
    has_expired: bool,
    /// サービスが数えている、最新のセッションの期限
    kept_until: Time,
    /// 放置したセッションのキーが消えて、順番が来る時刻。放置したことがなければ 0
    turn_at: Time,
}

impl Member {
    /// 順番が来ていて、自分で数えた期限の前であるか。
    fn is_valid(&self, now: Time) -> bool {
        (self.turn_at..self.deadline).contains(&now)
    }

    /// いま送ったリクエストが失敗した場合の予定を入れておく。
    /// 応答が間に合えば、`succeed` が延長の予定に替える。
    fn plan_retry(&mut self, retry: Retry, now: Time, random: u64) {
        self.attempts += 1;
        self.send_at = now + TIMEOUT;
        if retry == Retry::Backoff {
            self.send_at += backoff(self.attempts, random);
        }
    }

    /// `sent` に送ったリクエストの応答が、タイムアウトの前に届いた。
    fn succeed(&mut self, session: Session, sent: Time, now: Time) {
        // 新しいセッションの順番は、放置したセッションが失効してから来る。
        if session == Session::New && now >= self.deadline {
            self.turn_at = self.kept_until;
        }
        // サービスは処理した時刻から、クライアントは送った時刻から、リースを数える。
        self.kept_until = now + LEASE;
        self.deadline = sent + LEASE;
        self.send_at = now + RENEW_INTERVAL;
        self.attempts = 0;
    }
}

/// サービスの処理を待つリクエスト。
struct Request {
    /// 送ったクライアントの番号
    id: usize,
    /// 送った時刻
    sent: Time,
}

/// サービスを `outage` 秒止め、クライアントが有効な持ち主に戻る様子を調べる。
#[must_use]
pub fn run(outage: Time, retry: Retry, session: Session) -> Recovery {
    // 全員が時刻 0 に取得したところから始める。最初の延長の時刻は、均等に散らばらせる。
    let member =
        |send_at| Member { send_at, deadline: LEASE, kept_until: LEASE, ..Member::default() };
    let mut members: Vec<Member> = (0..RENEW_INTERVAL).cycle().take(CLIENTS).map(member).collect();

    let mut queue = VecDeque::new();
    let mut halfway_backlog = 0;
    let mut valid = Vec::new();
    // どのマシンでも同じ図になるように、乱数の種は固定する。
    let mut random = Pcg32::new(1, 0);
    let restart = ONSET + outage * SECOND;

    for now in 0..=restart + WATCH {
        for (id, member) in members.iter_mut().enumerate() {
            // このステップの応答で期限が延びる前に、切れていたかを記録する。
            member.has_expired |= now >= member.deadline;

            // 復旧したサービスは、覚えているセッションを最初から数え直す。
            if now == restart {
                member.kept_until = now + LEASE;
            }

            // 予定の時刻が来たクライアントが、リクエストを送る。
            if member.send_at == now {
                queue.push_back(Request { id, sent: now });
                member.plan_retry(retry, now, random.next_u64());
            }
        }

        // サービスが処理する。停止中に届いたものは失われる。
        if (ONSET..restart).contains(&now) {
            queue.clear();
        }
        serve(&mut queue, &mut members, session, now);
        if now == restart + WATCH / 2 {
            halfway_backlog = queue.len();
        }

        // 1 秒ごとに、有効な持ち主を数える。
        if now.is_multiple_of(SECOND) {
            valid.push(members.iter().filter(|member| member.is_valid(now)).count());
        }
    }

    // 戻るまでの秒数は、サービスが復旧した時点から数える。
    let seconds = settled_at(&valid[(restart / SECOND) as usize..]);
    let expired = members.iter().filter(|member| member.has_expired).count();
    let is_stuck = valid.last() == Some(&0) && queue.len() >= halfway_backlog;
    Recovery { valid, expired, seconds, is_stuck }
}

/// 1 秒ごとの有効な持ち主の数 `valid` が、何秒目から終わりまで全員のままか。
fn settled_at(valid: &[usize]) -> Option<usize> {
    // 誰かが欠けていた最後の秒の、次の秒。一度も欠けていなければ 0 である。
    let settled = valid.iter().rposition(|count| *count < CLIENTS).map_or(0, |at| at + 1);
    // 1 リースの間も続かないうちに実行が終わったなら、たまたまそろっただけかもしれない。
    valid.get(settled + (LEASE / SECOND) as usize).map(|_| settled)
}

/// 届いた順に処理する。タイムアウト済みのリクエストも処理能力を使うが、応答は受け取られない。
fn serve(queue: &mut VecDeque<Request>, members: &mut [Member], session: Session, now: Time) {
    let count = queue.len().min(CAPACITY);
    for Request { id, sent } in queue.drain(..count) {
        if now < sent + TIMEOUT {
            members[id].succeed(session, sent, now);
        }
    }
}
