//! 1 つの筋書きを 1 回動かした履歴。時刻は、動かし始めてからのマイクロ秒で、lockcheck の単調時計だけで読む。

use serde::{Deserialize, Serialize};
use sim::Client;

use crate::protocol::{Answer, Op, Ready, Reply};
use crate::scenario::Scenario;

/// 履歴の 1 行。リクエストなら送る直前から応答を読んだ直後までを、故障なら起こす直前から直した直後までを持つ。
pub type Operation = history::Operation<Event, ()>;

/// 履歴に残る出来事。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
pub enum Event {
    /// アダプターに操作を送った
    Request {
        /// 送り先
        client: Client,
        /// 操作
        #[serde(flatten)]
        op: Op,
        /// 落としたか待つのをやめたときは `None` で、完了の時刻はそのときである
        reply: Option<Reply>,
    },
    /// アダプターが、ロックを失ったと知らせた
    Lost {
        /// 知らせたクライアント
        client: Client,
    },
    /// アダプターが、落としていないのに終了した
    Exited {
        /// 終了したクライアント
        client: Client,
        /// 最後の出力
        output: String,
    },
    /// クライアントに故障を起こした
    Fault {
        /// 故障したクライアント
        client: Client,
        /// 故障
        fault: Fault,
        /// プロキシが捕まえたリクエストの先頭。リクエストを狙わない故障では空
        #[serde(default, skip_serializing_if = "String::is_empty")]
        request: String,
    },
    /// サーバーのすべてのノードを SIGKILL で落とし、起動し直した
    Restart,
    /// プライマリを落とし、レプリケーションの遅れていたレプリカを昇格させた
    Failover,
    /// lockcheck 自身が、TTL の 4 分の 1 より長く動けなかった
    Stall,
}

/// クライアントに起こす故障。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// SIGSTOP で止める
    Pause,
    /// SIGKILL で落とす
    Kill,
    /// 接続を切り、つなぎ直させない
    Cut,
    /// 接続は切らず、何も届けない
    Blackhole,
    /// 1 つのリクエストを遅らせる
    Delay,
    /// 1 つのリクエストをサーバーに届け、応答の代わりに接続を切る
    LoseReply,
}

/// 同じ筋書きの中での、条件の違い。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Variant {
    /// 条件のない筋書き
    Plain,
    /// 操作の何番目(1 から数える)のリクエストに、どの故障を起こすか
    At(usize, Fault),
    /// 乱数のシード
    Seed(u64),
}

/// 筋書きの終わり方。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// 試したいことを、最後まで試せた
    Finished,
    /// 試したい状況を作れなかった
    Undecided(Reason),
    /// このロックかサーバーには、試す対象がない
    NotApplicable(Reason),
}

/// 試せなかった理由。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// 要る操作を、アダプターが申告していない
    Unsupported,
    /// この種類のロックには当てはまらない
    OtherKind,
    /// トークンを返さない
    NoToken,
    /// サーバーを使わない
    NoServer,
    /// `--target` のサーバーは落とさない
    NotOurServer,
    /// レプリカを用意できない製品である
    NoReplica,
    /// 狙った番号のリクエストが送られなかった
    NoSuchRequest,
    /// 止めた持ち主からロックを奪えない
    CannotDepose,
    /// 確かめる前に、持ち主の保証が切れた
    Expired,
    /// 成功するはずの操作が、成功しなかった
    Failed,
    /// lockcheck 自身が止まっていた
    Stalled,
    /// 一度は失敗したが、単独で動かすと再現しなかった
    NotReproduced,
}

impl Reason {
    /// 成績表に書く 1 文。
    #[must_use]
    pub fn sentence(self) -> &'static str {
        match self {
            Reason::Unsupported => "要る操作が、アダプターの can にない。",
            Reason::OtherKind => "この種類のロックには当てはまらない。",
            Reason::NoToken => "取得がトークンを返さない。",
            Reason::NoServer => "サーバーを使わないロックである。",
            Reason::NotOurServer => "--target のサーバーは落とさない。",
            Reason::NoReplica => "フェイルオーバーを試せるのは、--server redis だけである。",
            Reason::NoSuchRequest => "狙ったリクエストを、クライアントが送らなかった。",
            Reason::CannotDepose => "止まった持ち主から、ロックを奪う方法がない。",
            Reason::Expired => "確かめる前にリースが切れたので、--ttl を長くして動かし直す。",
            Reason::Failed => {
                "成功するはずの操作が成功しなかったので、--history で保存した履歴の msg を読む。"
            }
            Reason::Stalled => "マシンが混んでいたので、--jobs を減らすか --ttl を長くする。",
            Reason::NotReproduced => {
                "一度は失敗したが、単独では再現しなかったので、--repeat で繰り返す。"
            }
        }
    }
}

/// 1 つの筋書きを 1 回動かした記録。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Run {
    /// 筋書き
    pub scenario: Scenario,
    /// 条件
    pub variant: Variant,
    /// ほかの実行で見つかった失敗を、新しいサーバーで単独で確かめた実行か
    pub is_confirmation: bool,
    /// この実行でのアダプターの申告
    pub ready: Ready,
    /// 終わり方
    pub ending: Ending,
    /// 見るのをやめた時刻。どの操作の完了よりも前ではない
    pub ended: u64,
    /// 呼び出しの時刻の順に並ぶ
    pub operations: Vec<Operation>,
}

impl Run {
    /// まだ何も起きていない記録。
    #[must_use]
    pub fn new(scenario: Scenario, ready: Ready) -> Run {
        let (variant, ending, operations) = (Variant::Plain, Ending::Finished, Vec::new());
        Run { scenario, variant, is_confirmation: false, ready, ending, ended: 0, operations }
    }

    /// 終わった操作を、呼び出しの時刻の順になる位置に足す。
    pub fn record(&mut self, called: u64, completed: u64, event: Event) {
        let at = self.operations.partition_point(|it| it.called <= called);
        self.operations.insert(at, Operation { called, completed, event, observed: () });
        self.ended = self.ended.max(completed);
    }
}

impl Event {
    /// この出来事のクライアント。サーバーと lockcheck の出来事では `None`。
    #[must_use]
    pub fn client(&self) -> Option<Client> {
        match *self {
            Event::Request { client, .. }
            | Event::Lost { client }
            | Event::Exited { client, .. }
            | Event::Fault { client, .. } => Some(client),
            Event::Restart | Event::Failover | Event::Stall => None,
        }
    }

    /// 応答のあったリクエストなら、その応答。
    #[must_use]
    pub fn reply(&self) -> Option<&Reply> {
        let Event::Request { reply, .. } = self else { return None };
        reply.as_ref()
    }

    pub(crate) fn op(&self) -> Option<Op> {
        let Event::Request { op, .. } = self else { return None };
        Some(*op)
    }

    pub(crate) fn fault(&self) -> Option<Fault> {
        let Event::Fault { fault, .. } = self else { return None };
        Some(*fault)
    }

    pub(crate) fn is_by(&self, client: Client) -> bool {
        self.client() == Some(client)
    }

    pub(crate) fn answered(&self, answer: Answer) -> bool {
        self.reply().is_some_and(|reply| reply.r == answer)
    }

    pub(crate) fn is_acquire(&self) -> bool {
        matches!(self.op(), Some(Op::Acquire { .. }))
    }

    pub(crate) fn is_grant(&self) -> bool {
        self.is_acquire() && self.answered(Answer::Yes)
    }

    pub(crate) fn is_renewal(&self) -> bool {
        self.op() == Some(Op::Renew) && self.answered(Answer::Yes)
    }

    pub(crate) fn is_release(&self) -> bool {
        self.op() == Some(Op::Release)
    }

    pub(crate) fn is_death(&self) -> bool {
        matches!(self, Event::Exited { .. } | Event::Fault { fault: Fault::Kill, .. })
    }

    /// 持っていないことを、クライアントがはっきり知らされた。
    pub(crate) fn is_notice(&self) -> bool {
        let is_denied =
            matches!(self.op(), Some(Op::Renew | Op::Check)) && self.answered(Answer::No);
        is_denied || matches!(self, Event::Lost { .. })
    }

    pub(crate) fn is_server_fault(&self) -> bool {
        matches!(self, Event::Restart | Event::Failover)
    }

    /// `client` の通信か実行を妨げる。
    pub(crate) fn disturbs(&self, client: Client) -> bool {
        self.is_server_fault() || self.fault().is_some() && self.is_by(client)
    }
}
