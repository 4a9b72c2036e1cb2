//! 何を試すか。宣言とサーバーから筋書きごとの場合を並べ、スイープは、
//! 数えたリクエストの数だけ広げる。
//!
//! 筋書きを足すには、`report-card` の `Scenario` に名前を、`case` の `Plot` に手順の種類を、
//! `scripts` に手順を足す。
//! それを [`Planner::cases`] に並べる。

use harness::sandbox::Heard;
use report_card::Fault;
use report_card::Scenario::{self, *};
use report_card::protocol::{Capability, Kind, Ready};

use crate::case::{Case, Nemesis, Plot, Sequel, Strike, Sweep, contains};
use crate::server::{self, Choice};
use crate::{cli, clock, wire};

/// `--all` がないときに、1 つの操作で試す場合の、基本の数。
const BUDGET: usize = 18;
/// エラーのあとのリクエストを狙うスイープでの、基本の数。[`BUDGET`] とは別に数える。
const RETRY_BUDGET: usize = 4;
/// 1 つの操作で狙うリクエストの上限。
const POINTS: usize = 12;
/// 壁時計をずらす秒数。
const HOUR: i64 = 3600;

/// 試す場合を決めるもの。
pub(crate) struct Planner<'a> {
    pub ready: &'a Ready,
    pub server: &'a Choice,
    /// サーバーのノードの数
    pub nodes: usize,
    pub check: &'a cli::Check,
}

/// 試す場合と、`--all` がないので省く場合。
#[derive(Default)]
pub(crate) struct Cases {
    pub chosen: Vec<Case>,
    pub omitted: Vec<Case>,
}

impl Planner<'_> {
    /// 包んだコマンドが、TTL を受け取らないか。
    pub(crate) fn has_fixed_ttl(&self) -> bool {
        self.check.is_wrapped && !self.check.command.iter().any(|it| it.contains("{ttl"))
    }

    /// `scenario` を試せない理由。いくつもあれば、先に書いたものを返す。試せるなら `None`。
    pub(crate) fn obstacle(&self, scenario: Scenario) -> Option<&'static str> {
        use server::Kind::{Memcached, Redis, Redlock};
        let can = |it| self.ready.can(it);
        let product = self.server.private();
        let is_named = self.check.scenario.iter().any(|it| contains(scenario.name(), it));
        let is_lease = self.ready.kind == Kind::Lease;
        Some(match scenario {
            _ if !is_named && !self.check.scenario.is_empty() => "--scenario で選んでいない",
            Queue | Wait | Wake | Giveup if !can(Capability::Wait) => "can に wait がない",
            Long | Renew if is_lease && !can(Capability::Renew) => "can に renew がない",
            Reenter | Unwind if !can(Capability::Reenter) => "can に reenter がない",
            Read | Write if !can(Capability::Write) => "can に read と write がない",
            Threads if !can(Capability::Threads) => "can に threads がない",
            Ttl if self.has_fixed_ttl() => "コマンドに {ttl} がない",
            Clock if self.check.is_wrapped => "wrap では時計をずらせない",
            Clock if !clock::IS_AVAILABLE => "この環境では時計をずらせない",
            Split if self.nodes < 2 => "ノードが複数ない",
            Restart | Amnesia | Failover if self.nodes == 0 || !self.check.target.is_empty() => {
                "起動したサーバーがない"
            }
            Restart if product == Some(Memcached) => "サーバーが記録を残さない",
            Amnesia if !matches!(product, Some(Redis | Redlock | Memcached)) => {
                "このサーバーでは起こせない"
            }
            Failover if product != Some(Redis) => "このサーバーでは起こせない",
            Amnesia | Failover if !is_named => "--scenario で名指ししていない",
            _ => return None,
        })
    }

    /// `scenario` の、初めから決まっている場合。
    pub(crate) fn cases(&self, scenario: Scenario) -> Cases {
        // サーバーの故障は、A が持っている間(`held`)か、解放したあと(`free`)に起こす。
        let held = |fault, node| Plot::Outage { fault, node, is_held: true };
        let free = |fault| Plot::Outage { fault, node: None, is_held: false };
        let plots = match scenario {
            Basic => vec![Plot::Basic],
            Contend => vec![Plot::Contend],
            Queue => vec![Plot::Queue],
            Long => vec![Plot::Long],
            Hold => return self.holds(),
            // 秒に切り捨てるロックは 900 ミリ秒を失い、1 秒未満では期限がなくなる。
            // 2 つ目は、ふだんの TTL より長く、端数が 900 ミリ秒の値である。
            Ttl => vec![Plot::Ttl(900), Plot::Ttl(self.check.ttl / 1000 * 1000 + 1900)],
            Clock => vec![Plot::Jump(-HOUR), Plot::Jump(HOUR), Plot::Skew(-HOUR), Plot::Skew(HOUR)],
            Threads => vec![
                Plot::Basic,
                Plot::Contend,
                Plot::Sibling(Sequel::Check),
                Plot::Sibling(Sequel::Release),
            ],
            Split => (0..self.nodes).map(Plot::Minority).collect(),
            // Redlock では、全体の再起動のほかに、1 ノードずつ記録を失わせる。
            Restart if self.server.private() == Some(server::Kind::Redlock) => {
                let wipes = (0..self.nodes).map(|node| held(Fault::Wipe, Some(node)));
                wipes.chain([held(Fault::Restart, None)]).collect()
            }
            Restart => vec![held(Fault::Restart, None)],
            Amnesia => vec![held(Fault::Wipe, None), free(Fault::Wipe)],
            Failover => vec![held(Fault::Failover, None), free(Fault::Failover)],
            // スイープは、故障なしでリクエストを数えるところから始める。
            _ => vec![Plot::Sweep(Sweep::default())],
        };
        self.choose(scenario, plots, vec![])
    }

    /// 持ち主の故障と、そのあとにすることの、すべての組み合わせ。
    fn holds(&self) -> Cases {
        use Fault::{Cut, Isolate, Kill, Pause};
        // この関数の `Renew` や `Write` は、筋書きではなく続きを指す。
        use Sequel::*;
        // ロックを奪いやすい故障から並べる。期限のないセッションは、止めても奪えない。
        // サーバーがなければ通信もないので、止めることしかできない。
        let mut faults = match self.ready.kind {
            _ if self.nodes == 0 => vec![Some(Pause)],
            Kind::Session => vec![Some(Cut), Some(Isolate), Some(Pause)],
            _ => vec![Some(Pause), Some(Isolate), Some(Cut)],
        };
        // 呼び出す側が延長するリースは、故障がなくても、延長をやめれば失効する。
        if self.ready.kind == Kind::Lease {
            faults.push(None);
        }

        // 続きは、宣言にある操作でできるものに限る。
        let mut sequels =
            vec![Check, Vacant, Again, Release, Renew, Write, Reenter, Early, Idle, Orphan, Waiter];
        sequels.retain(|sequel| match sequel {
            Renew => self.ready.can(Capability::Renew),
            Write | Early => self.ready.can(Capability::Write),
            Waiter => self.ready.can(Capability::Wait),
            _ => true,
        });

        // 落ちた A は戻らないので、変えられるのは B の奪い方だけである。
        let mut usual = vec![Plot::Hold(Some(Kill), Check)];
        let mut rest = Vec::new();
        if sequels.contains(&Waiter) {
            usual.push(Plot::Hold(Some(Kill), Waiter));
        }
        for &fault in &faults {
            for &sequel in &sequels {
                // ふだんは、いちばん奪いやすい故障ですべての続きを試し、
                // ほかの故障では主なものだけを試す。
                let is_usual = fault == faults[0]
                    || matches!(sequel, Check | Vacant | Again)
                    || (fault.is_none() && sequel == Release);
                let plots = if is_usual { &mut usual } else { &mut rest };
                plots.push(Plot::Hold(fault, sequel));
            }
        }
        self.choose(Hold, usual, rest)
    }

    /// `counted` の実行で数えた `targets` の、1 つずつに故障を起こす場合。
    ///
    /// `counted` がスイープでなければ、空である。
    pub(crate) fn strikes(&self, counted: &Case, targets: &[Heard]) -> Cases {
        let Plot::Sweep(Sweep { stumble, .. }) = counted.plot else { return Cases::default() };
        let scenario = counted.scenario;
        let count = targets.len().min(POINTS);
        let mut usual = self.ranked(scenario, stumble, &targets[..count]);
        // ロックの状態を変える基本の操作に、多くを割り当てる。
        let budget = match scenario {
            _ if stumble > 0 => RETRY_BUDGET,
            Try | Wake | Renew | Release => BUDGET,
            _ => BUDGET / 2,
        };
        // リクエストの多い操作ほど多く試せるように、リクエストの数の半分を足す。
        let quota = usual.len().min(budget + count / 2);
        // 割り当てに収まらなかった下位の場合は、`--all` のときに回す。
        let mut rest = usual.split_off(quota);

        // 狙う範囲の最後の応答を捨てて数え直すと、エラーのあとのリクエストも狙える。
        if stumble == 0 && count > 0 {
            let retry = Plot::Sweep(Sweep { strike: None, stumble: count });
            match scenario {
                Try | Renew | Release => usual.push(retry),
                Busy | Write => rest.push(retry),
                _ => {}
            }
        }
        self.choose(scenario, usual, rest)
    }

    /// `targets` に起こせるすべての故障を、省きたくないものから並べる。
    fn ranked(&self, scenario: Scenario, stumble: usize, targets: &[Heard]) -> Vec<Plot> {
        // `None` は、すべてのノードに起こす故障である。
        let mut nodes = vec![None];
        if self.nodes > 1 && stumble == 0 {
            nodes.extend((0..self.nodes).rev().map(Some));
        }

        // 故障、ノード、リクエストのすべての組み合わせに、順位をつける。
        let mut ranked = Vec::new();
        for (order, (nemesis, sequel)) in self.nemeses(scenario, stumble).into_iter().enumerate() {
            for (node_order, &node) in nodes.iter().enumerate() {
                // リクエストの番号 `nth` は、1 から数える。
                for (nth, target) in (1..).zip(targets) {
                    if nemesis.trap(scenario).can_catch(&target.bytes) {
                        let strike = Some(Strike { nemesis, nth, node, sequel });
                        let rank = rank(order, node_order, nth, targets);
                        ranked.push((rank, Sweep { strike, stumble }));
                    }
                }
            }
        }
        ranked.sort_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, sweep)| Plot::Sweep(sweep)).collect()
    }

    /// `scenario` の操作に起こす故障と、その続き。効きやすいものから並ぶ。
    fn nemeses(&self, scenario: Scenario, stumble: usize) -> Vec<(Nemesis, Sequel)> {
        use Nemesis::*;
        // この筋書きと宣言では、起こせないか、結果を見られない故障を除く。
        let mut possible = candidates(scenario, stumble);
        possible.retain(|nemesis| match nemesis {
            Leftover => scenario == Try,
            Repeat => matches!(scenario, Try | Renew | Release),
            Slow | Slower => self.ready.can_notice(),
            // 延長の途中で解放させられるのは、ライブラリが自分で延長するときだけである。
            Abandon if scenario == Renew => !self.ready.can(Capability::Renew),
            Abandon => self.ready.can(Capability::Cancel),
            _ => true,
        });

        // 続きは `Check` を基本とし、筋書きによっては、別の続きの場合も足す。
        let mut nemeses: Vec<_> = possible.into_iter().map(|it| (it, Sequel::Check)).collect();
        match scenario {
            // 割り当てから漏れないよう、2 番目に入れる。
            Read | Write => nemeses.insert(1, (PauseBefore, Sequel::Early)),
            Try | Renew if stumble == 0 => nemeses.push((PauseBefore, Sequel::Vacant)),
            _ => {}
        }
        // クライアントは、エラーの種類で扱いを変える。
        // 読み取り専用なら、つなぎ直すものも、あきらめるものもある。
        if stumble == 0 {
            nemeses.extend([(ReadOnly, Sequel::Check), (NoPrivilege, Sequel::Check)]);
        }
        // エラーが続けばロックを失ってよいが、1 回だけなら、自動の延長は続かなければならない。
        if stumble == 0 && scenario == Renew && self.ready.kind == Kind::Auto {
            nemeses.push((Reject, Sequel::Check));
        }
        nemeses
    }

    /// `--scenario` で選ばれた場合。`rest` は、`--all` があるか、名指しされたときだけ試す。
    fn choose(&self, scenario: Scenario, usual: Vec<Plot>, rest: Vec<Plot>) -> Cases {
        let selection = &self.check.scenario;
        let mut cases = Cases::default();
        for (plots, is_wanted) in [(usual, true), (rest, self.check.all)] {
            for plot in plots {
                let case = Case::new(scenario, plot);
                if !selection.is_empty() && !selection.iter().any(|it| selects(it, &case)) {
                    continue;
                }
                // `/` のない指定は筋書き全体を選ぶだけで、場合の名指しには数えない。
                let is_named = selection.iter().any(|it| it.contains('/') && selects(it, &case));
                if is_wanted || is_named {
                    cases.chosen.push(case);
                } else {
                    cases.omitted.push(case);
                }
            }
        }
        cases
    }
}

/// `--scenario` に渡された `name` が、`case` を選ぶか。
fn selects(name: &str, case: &Case) -> bool {
    // スイープの 1 通りを動かすには、先にリクエストを数えなければならない。
    // そのため、数える場合は、その下の場合の名前でも選ばれる。
    let is_counting = matches!(case.plot, Plot::Sweep(Sweep { strike: None, .. }));
    contains(name, &case.name) || (is_counting && contains(&case.name, name))
}

/// `targets` の `nth` 番目に起こす故障の順位。小さいほど先に試す。
///
/// `order` は故障の、`node_order` はノードの並びの中での位置である。
/// `node_order` の 0 は、すべてのノードを表す。
fn rank(order: usize, node_order: usize, nth: usize, targets: &[Heard]) -> usize {
    // 省くときも、どの種類のリクエストにも最初の故障を起こす。
    if order == 0 && node_order == 0 && !wire::is_repeated(targets, nth - 1) {
        return 0;
    }
    // 残りは、状態を変えることの多い最後のリクエストと、すべてのノードへの故障から埋める。
    // 1 つ前のリクエストは故障 5 つ分、次のノードは 6 つ分、順位を下げる。
    order + 5 * (targets.len() - nth) + 6 * node_order
}

/// `scenario` の操作に起こす故障の候補。この並びが、[`Planner::ranked`] での順位になる。
///
/// `stumble` が 0 でなければ、狙うのはエラーのあとのリクエストで、候補は筋書きによらない。
fn candidates(scenario: Scenario, stumble: usize) -> Vec<Nemesis> {
    use Nemesis::*;
    match scenario {
        _ if stumble > 0 => vec![PauseBefore, PauseAfter, DropRequest, Overtake],
        Try | Wake | Renew => vec![
            PauseAfter,
            DelayRequest,
            Kill,
            PauseBefore,
            DropReply,
            Leftover,
            Overtake,
            OutOfMemory,
            Repeat,
            DelayReply,
            DropRequest,
            Slow,
            Slower,
            Abandon,
        ],
        Release => vec![
            PauseBefore,
            DelayRequest,
            Kill,
            Overtake,
            DropReply,
            OutOfMemory,
            Repeat,
            DropRequest,
            PauseAfter,
            DelayReply,
        ],
        Wait => vec![
            Kill,
            Overtake,
            PauseAfter,
            PauseBefore,
            DropReply,
            DelayRequest,
            OutOfMemory,
            DropRequest,
            Abandon,
        ],
        Busy => vec![DelayRequest, DropReply, Overtake, Kill, OutOfMemory, DropRequest, Abandon],
        Takeover | Giveup => vec![DelayRequest, Kill, DropReply, OutOfMemory],
        Reenter | Unwind => vec![DropReply, DropRequest, Overtake, PauseBefore, OutOfMemory],
        _ => vec![PauseBefore, Overtake, DelayRequest, DropReply, OutOfMemory],
    }
}
