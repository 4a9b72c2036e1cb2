//! 取得や延長に成功したクライアントが、ロックを持っていると言い切れる区間。迷うところは、短いほうに倒す。

use sim::Client;

use crate::protocol::Kind;
use crate::run::{Event, Fault, Operation, Run};

/// 1 回の取得か延長が保証する、半開区間 `[start, end)`(マイクロ秒)。
#[derive(Clone, Copy, Debug)]
pub struct Promise<'a> {
    /// 持ち主
    pub client: Client,
    /// 成功した取得か延長
    pub source: &'a Operation,
    /// 応答を受け取った時刻
    pub start: u64,
    /// 期限、故障、解放、通知、終了のうち、保証を最初に終わらせるものの時刻。どれもなければ `u64::MAX`
    pub end: u64,
}

impl Promise<'_> {
    /// 時刻 `at` を含むか。
    #[must_use]
    pub fn contains(&self, at: u64) -> bool {
        (self.start..self.end).contains(&at)
    }
}

/// `run` のすべての保証。空の区間は除く。
#[must_use]
pub fn promises(run: &Run) -> Vec<Promise<'_>> {
    let promise = |(client, source)| {
        let end = limit(run, client, source).min(given_up(run, client, source));
        Promise { client, source, start: source.completed, end }
    };
    let sources = run.each(|event| event.is_grant() || event.is_renewal());
    sources.map(promise).filter(|it| it.start < it.end).collect()
}

/// クライアントが手放さなかった場合の、保証の終わり。
fn limit(run: &Run, client: Client, source: &Operation) -> u64 {
    let expiry = source.called + run.ready.validity();
    match run.ready.kind {
        Kind::Lease => expiry,
        Kind::Auto => expiry.max(disturbed(run, client, source)),
        Kind::Session => disturbed(run, client, source),
    }
}

fn given_up(run: &Run, client: Client, source: &Operation) -> u64 {
    let ends = |event: &Event| event.is_release() || event.is_death() || event.is_notice();
    run.next(client, source.called, ends).map_or(u64::MAX, |it| it.called)
}

/// `source` のロックを揺るがしうる、最初の故障が始まった時刻。なければ `u64::MAX`。
///
/// 直ったばかりの故障はセッションを弱らせているので、取得の前の TTL の間にあったものも数える。
/// TTL の 10 分の 1 より短い遅れは、どのネットワークにもあるので数えない。
pub(super) fn disturbed(run: &Run, client: Client, source: &Operation) -> u64 {
    let (ttl, since) = (run.ready.ttl(), first_grant(run, client, source).called);
    let is_slight = |it: &Operation| {
        it.event.fault() == Some(Fault::Delay) && it.completed - it.called < ttl / 10
    };
    let mut faults = run.all(|event| event.disturbs(client)).filter(|it| !is_slight(it));
    faults.find(|it| it.completed.saturating_add(ttl) > since).map_or(u64::MAX, |it| it.called)
}

/// `source` が再入か延長なら、解放を挟まずに続いている最初の取得。そうでなければ `source`。
fn first_grant<'a>(run: &'a Run, client: Client, source: &'a Operation) -> &'a Operation {
    let released = run.last(client, source.called, Event::is_release).map_or(0, |it| it.completed);
    let first = run.next(client, released, Event::is_grant);
    first.filter(|it| it.called < source.called).unwrap_or(source)
}
