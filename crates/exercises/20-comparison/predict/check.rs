//! 予想を、最悪の結末の表と比べる。表が章の探索の結果と同じことは、テストが確かめる。

pub use Fault::*;

use crate::Verdict;
use crate::judge::case;

/// 故障。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// クラッシュ
    Crash,
    /// 停止
    Pause,
    /// 遅延
    Delay,
    /// 時計の狂い
    Clock,
    /// 分断
    Partition,
    /// フェイルオーバー
    Failover,
}

/// 結末。悪い順に並ぶ。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// 更新の消失
    Lost,
    /// 二重出荷
    Doubled,
    /// 人手で復旧
    Stuck,
    /// やり直し
    Refused,
    /// 問題なし
    Fine,
}

/// 故障と、「トークンのないリース(etcd)」と「リースとトークン(Redis)」の最悪の結末。
const WORST: [(Fault, [Outcome; 2]); 6] = [
    (Crash, [Outcome::Fine, Outcome::Fine]),
    (Pause, [Outcome::Lost, Outcome::Refused]),
    (Delay, [Outcome::Lost, Outcome::Refused]),
    (Clock, [Outcome::Lost, Outcome::Refused]),
    (Partition, [Outcome::Fine, Outcome::Lost]),
    (Failover, [Outcome::Fine, Outcome::Lost]),
];

// 不合格の文。予想が楽観的すぎるときと、悲観的すぎるときに使う。
const HOPEFUL: &str =
    "予想より悪い結末になる順序があるので、その故障の日に、想定していないことが起きる。";
const FEARFUL: &str =
    "どの順序でも予想ほど悪くはならないので、起きないことへの対策に費用をかけてしまう。";

/// 読者の答え。故障ごとの最悪の結末を返し、まだ予想していなければ `None` を返す。
type Answer = fn(Fault) -> Option<Outcome>;

/// 答えを確かめる。
pub fn check(etcd: Answer, redis: Answer) -> Verdict {
    // `column` は、`WORST` の結末の添字である。
    for (column, design, predict) in [(0, "etcd", etcd), (1, "redis", redis)] {
        for (fault, worst) in WORST {
            let mut case = case!(design, fault);
            // 結末は悪い順に並ぶので、大きいほうが楽観的である。
            match case.ask(|| predict(fault))? {
                None => return case.fail("次の場合を、まだ予想していない。"),
                Some(given) if given > worst[column] => return case.fail(HOPEFUL),
                Some(given) if given < worst[column] => return case.fail(FEARFUL),
                Some(_) => {}
            }
        }
    }
    Ok(())
}

#[test]
fn the_table_is_what_the_chapter_finds() {
    use comparison::Fault::{Clock, Crash, Delay, Failover, Partition, Pause};
    use comparison::{Batch, Design, Guard, Service};

    // `WORST` と同じ順の設計と故障で、章の探索を実行する。
    let parts = [(Service::Consensus, Guard::Unguarded), (Service::Redis, Guard::Token)];
    let designs = parts.map(|(service, guard)| Design { service, guard, has_key: true });
    let worst = |fault| designs.map(|design| Batch::new(design, fault).search().unwrap().outcome);
    let found =
        [Crash, Pause, Delay, Clock, Partition, Failover].map(|fault| (fault, worst(fault)));
    // この演習の型は章の型と別なので、`Debug` の表示で比べる。
    assert_eq!(format!("{WORST:?}"), format!("{found:?}"));
}
