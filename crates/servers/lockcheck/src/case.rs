//! 1 回の実行で試す場合と、その名前。どの場合を試すかは `plan` が決め、`scripts` が動かす。

use harness::sandbox::{Rejection, Trap};
use report_card::{Fault, Scenario};
use serde::Serialize;

use crate::server::Mode;

/// 狙ったリクエストに起こすこと。
#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Nemesis {
    /// 届く前に止め、クライアントも止める
    PauseBefore,
    /// 届けて応答を止め、クライアントも止める
    PauseAfter,
    /// 届けて、応答の前にクライアントを落とす
    Kill,
    /// ロックがほかに渡るまで、届けない
    DelayRequest,
    /// ロックがほかに渡るまで、応答を届けない
    DelayReply,
    /// 捨てて、しばらく接続させない
    DropRequest,
    /// 届けて、応答を捨てる
    DropReply,
    /// サーバーに、やり直せば通るエラーを 1 回だけ返させる
    Reject,
    /// ロックがほかに渡るまで、サーバーに、メモリ不足のエラーを返させる
    #[serde(rename = "oom")]
    OutOfMemory,
    /// 同じく、読み取り専用だというエラーを返させる
    ReadOnly,
    /// 同じく、権限がないというエラーを返させる
    NoPrivilege,
    /// 操作をやり直させ、そのたびに応答を捨てる
    Repeat,
    /// 応答を捨て、残った記録が失効する少し前に、取得し直させる
    Leftover,
    /// エラーにしておき、同じクライアントの次の取得のあとで届ける
    Overtake,
    /// 応答を TTL の 6 分の 1 だけ遅らせ、そのあと通信を止める
    Slow,
    /// 同じく、TTL の半分だけ遅らせる
    Slower,
    /// 止めている間に、取得ならキャンセルし、延長なら解放する
    Abandon,
}

impl Nemesis {
    /// `scenario` のリクエストを、プロキシでどう捕まえるか。
    pub(crate) fn trap(self, scenario: Scenario) -> Trap {
        use Nemesis::*;
        match self {
            // 待つ取得は、サーバーに届いたあとでキャンセルする。
            Abandon if scenario == Scenario::Wait => Trap::HoldReply,
            PauseBefore | DelayRequest | DropRequest | Abandon => Trap::Hold,
            PauseAfter | Kill | DelayReply | Slow | Slower => Trap::HoldReply,
            DropReply | Leftover | Repeat => Trap::LoseReply,
            Reject => Trap::Reject(Rejection::Transient),
            OutOfMemory => Trap::Refuse(Rejection::OutOfMemory),
            ReadOnly => Trap::Refuse(Rejection::ReadOnly),
            NoPrivilege => Trap::Refuse(Rejection::NoPrivilege),
            Overtake => Trap::Strand,
        }
    }
}

/// 故障している A からロックを奪う間と、そのあとにすること。
#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Sequel {
    /// A は、まず問い合わせる
    Check,
    /// A は、まず解放する
    Release,
    /// A は、まず延長する
    Renew,
    /// A は、まず書く
    Write,
    /// A は、解放せずに取得する
    Reenter,
    /// A は、B が読んでから書くまでの間に書く
    Early,
    /// A が戻る前に、B は解放する
    Vacant,
    /// B の解放から長くたって、A が戻る
    Idle,
    /// A が解放しないうちに、B が落ちる
    Orphan,
    /// B は、待つ取得で奪う
    Waiter,
    /// A は取得し直し、もう一度同じ故障にあう
    Again,
}

/// スイープの 1 つの場合。
#[derive(Clone, Copy, Default)]
pub(crate) struct Sweep {
    /// `None` なら、故障は起こさず、リクエストを数える
    pub strike: Option<Strike>,
    /// 狙う範囲より前に送らせるリクエストの数。その最後の応答を捨てて、エラーのあとを狙う。
    /// 0 なら、捨てる応答はなく、最初のリクエストから狙う。
    pub stumble: usize,
}

impl Sweep {
    /// 場合の名前の、筋書きに続く部分。
    fn suffix(self) -> String {
        let mut suffix = String::from(if self.stumble > 0 { "/retry" } else { "" });
        let Some(Strike { nemesis, nth, node, sequel }) = self.strike else { return suffix };
        suffix += &format!("/{}/{nth}", word(nemesis));
        if let Some(node) = node {
            suffix += &format!("/node{}", node + 1);
        }
        // `Check` は既定の続きなので、名前に入れない。
        if sequel != Sequel::Check {
            suffix += &format!("/{}", word(sequel));
        }
        suffix
    }
}

/// どのリクエストに、どの故障を起こすか。
#[derive(Clone, Copy)]
pub(crate) struct Strike {
    pub nemesis: Nemesis,
    /// ノードごとに、1 から数える
    pub nth: usize,
    /// `None` なら、すべてのノード
    pub node: Option<usize>,
    pub sequel: Sequel,
}

/// 手順と、その引数。
#[derive(Clone, Copy)]
pub(crate) enum Plot {
    /// 故障なしで、順に使う
    Basic,
    /// 3 つのクライアントが、同時に取得する
    Contend,
    /// B と C を、TTL より長く待たせる
    Queue,
    /// A が長く持ち続けてから、ロックを奪われる
    Long,
    /// 持ち主に故障を起こす。`None` なら、失効するまで何もしない
    Hold(Option<Fault>, Sequel),
    /// 1 つの操作のリクエストを数えるか、その 1 つに故障を起こす
    Sweep(Sweep),
    /// TTL を、このミリ秒数にして動かす
    Ttl(u64),
    /// A の壁時計を、この秒数だけ、取得のあとでずらす
    Jump(i64),
    /// A の壁時計を、この秒数だけ、取得の前からずらしておく
    Skew(i64),
    /// A の失ったロックを、同じプロセスの B が取得する
    Sibling(Sequel),
    /// A はこのノードだけに、B はほかのノードだけに届く
    Minority(usize),
    /// サーバーに故障を起こす。持ち主がいる間か、取得と取得の間である
    Outage { fault: Fault, node: Option<usize>, is_held: bool },
}

/// 1 回の実行で試す場合。
#[derive(Clone)]
pub(crate) struct Case {
    pub scenario: Scenario,
    /// `release/kill/2` のように、筋書きの名前で始まる
    pub name: String,
    pub plot: Plot,
}

impl Case {
    /// `scenario` を `plot` の手順で試す場合。名前は、この 2 つから決まる。
    pub(crate) fn new(scenario: Scenario, plot: Plot) -> Case {
        use Plot::*;
        // ノードの番号は、内部では 0 から、名前の中では 1 から数える。
        let suffix = match plot {
            Basic if scenario == Scenario::Threads => "/basic",
            Contend if scenario == Scenario::Threads => "/contend",
            Basic | Contend | Queue | Long => "",
            Hold(Some(fault), sequel) => &format!("/{}/{}", word(fault), word(sequel)),
            Hold(None, sequel) => &format!("/expire/{}", word(sequel)),
            Sweep(sweep) => &sweep.suffix(),
            Ttl(ttl_ms) => &format!("/{ttl_ms}"),
            Jump(..0) => "/jump_back",
            Jump(_) => "/jump_ahead",
            Skew(..0) => "/behind",
            Skew(_) => "/ahead",
            Sibling(sequel) => &format!("/{}", word(sequel)),
            Minority(node) => &format!("/minority/node{}", node + 1),
            // 1 つのノードに起こす故障は `Wipe` だけで、そのノードは記録が空になる。
            Outage { node: Some(node), .. } => &format!("/empty/node{}", node + 1),
            Outage { is_held: true, .. } => "/held",
            Outage { .. } => "/free",
        };
        Case { scenario, name: format!("{}{suffix}", scenario.name()), plot }
    }

    /// ふだんの TTL とサーバーで動かし、ほかの場合と同じ組を使い回せるか。
    pub(crate) fn is_ordinary(&self) -> bool {
        !matches!(self.plot, Plot::Ttl(_) | Plot::Outage { .. })
    }

    /// ほかの実行と共有できないサーバーが要るなら、その動かし方。
    pub(crate) fn own_server(&self) -> Option<Mode> {
        let Plot::Outage { fault, .. } = self.plot else { return None };
        Some(match fault {
            Fault::Restart => Mode::Durable,
            Fault::Failover => Mode::Replicated,
            _ => Mode::Volatile,
        })
    }

    /// 先に始めるものほど小さい。長い実行と、スイープを広げる実行を先にする。
    pub(crate) fn urgency(&self) -> u8 {
        match self.plot {
            // `Basic` で破れれば、ほかは要らない。あとの 2 つは、最も時間がかかる。
            Plot::Basic | Plot::Long | Plot::Hold(_, Sequel::Idle) => 0,
            // 自動の延長に故障を繰り返すには、そのたびに延長を待つ。
            Plot::Sweep(Sweep {
                strike: Some(Strike { nemesis: Nemesis::Repeat, .. }), ..
            }) => 0,
            // 順番待ちや取得の繰り返し、組の起動に時間がかかる。
            Plot::Queue | Plot::Ttl(_) | Plot::Outage { .. } | Plot::Contend => 1,
            // リクエストを数え終えるまで、故障を起こす場合を予定に加えられない。
            Plot::Sweep(Sweep { strike: None, .. }) => 2,
            // 失効や取得を待つ分だけ、残りの場合より長い。
            Plot::Jump(_) | Plot::Hold(_, Sequel::Again) | Plot::Sibling(_) => 3,
            _ if self.scenario == Scenario::Wait => 3,
            // 残りは数が多く、1 つずつは短いので、最後に回す。
            _ => 4,
        }
    }
}

/// `name` が、`group` そのものか、その中の場合か。
pub(crate) fn contains(group: &str, name: &str) -> bool {
    name.strip_prefix(group).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// `PauseBefore` に対する `pause_before` のような、値の名前。
///
/// `Fault::Clock` のようにフィールドのある列挙子は、JSON の表記をそのまま返す。
pub(crate) fn word(value: impl Serialize) -> String {
    match serde_json::json!(value) {
        serde_json::Value::String(name) => name,
        other => other.to_string(),
    }
}
