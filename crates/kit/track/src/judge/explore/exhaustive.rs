//! 故障の入れ方をすべて試す範囲と、そこで処理させる注文。

use crate::api::io::Order;
use crate::api::protocol::{INITIAL_STOCK, Ms};
use crate::engine::{
    Client, Fault, Job, Properties, Property, Search, SearchResult, Setup, Subject, seconds,
};
use crate::judge::spec::rule::Rule;
use crate::judge::verdict::{Judged, Verdict};

/// 1 つの探索の範囲。
#[derive(Clone, Copy, Debug)]
pub(crate) struct SearchScope {
    pub(crate) workload: Workload,
    /// 入れる故障の種類
    pub(crate) faults: &'static [Fault],
    /// 1 回の実行に入れる故障の数の上限
    pub(crate) bound: usize,
}

/// A の注文と、A が検品している間に届く、もう 1 件の注文。
#[derive(Clone, Copy, Debug)]
pub(crate) struct Workload {
    setup: Setup,
    /// A の注文
    order: Order,
    /// もう 1 件を受け持つワーカーと、その個数
    rival: Option<(Client, u64)>,
    /// そのあとに届く注文と補充
    later: &'static [Job],
}

impl Workload {
    /// 本の話の注文。A が 3 個、B が 5 個を引く。
    pub(crate) const PAIR: Workload = Workload::leasing(Setup::STORY.ttl);

    /// リース期間を `ttl` にした、[`Workload::PAIR`]。
    pub(crate) const fn leasing(ttl: Ms) -> Workload {
        // 故障でやり直す時間を見込み、リース期間によらず、期限は 10 分にする。
        let setup = Setup { skips_polls: true, limit: 600_000, ..Setup::leasing(ttl) };
        Workload { setup, order: setup.order(Client::A), rival: Some((Client::B, 5)), later: &[] }
    }

    /// A の注文だけにする。
    pub(crate) const fn solo(self) -> Workload {
        Workload { rival: None, ..self }
    }

    /// もう 1 件を、`client` の `quantity` 個の注文にする。
    pub(crate) const fn against(self, client: Client, quantity: u64) -> Workload {
        Workload { rival: Some((client, quantity)), ..self }
    }

    /// 2 件の注文で、在庫をちょうど使い切る。
    pub(crate) const fn selling_out(self) -> Workload {
        self.ordering(60).against(Client::B, INITIAL_STOCK - 60)
    }

    /// A の注文を、`quantity` 個にする。
    pub(crate) const fn ordering(self, quantity: u64) -> Workload {
        Workload { order: Order { quantity, ..self.order }, ..self }
    }

    /// あとから、`later` も届ける。
    pub(crate) const fn followed_by(self, later: &'static [Job]) -> Workload {
        Workload { later, ..self }
    }

    /// A の注文を、1 箱に `inspection` かかる `boxes` 箱にする。
    pub(crate) const fn inspecting(self, boxes: u64, inspection: Ms) -> Workload {
        Workload { order: Order { boxes, inspection, ..self.order }, ..self }
    }

    /// ワーカーの時計を、2 割遅らせる。
    pub(crate) const fn on_slow_clocks(self) -> Workload {
        Workload { setup: Setup { worker_clock: 80, ..self.setup }, ..self }
    }

    /// 最初のリースが切れる前に、注文を終えなければならないことにする。
    pub(crate) const fn in_one_lease(self) -> Workload {
        self.within(self.setup.ttl - 1)
    }

    /// 時刻 `limit` までに、注文を終えなければならないことにする。
    pub(crate) const fn within(self, limit: Ms) -> Workload {
        Workload { setup: Setup { limit, ..self.setup }, ..self }
    }

    /// 届く注文。もう 1 件は、A の注文からリース期間の 1 割だけ遅れて届く。
    fn jobs(self) -> Vec<Job> {
        let mut jobs = vec![Job { client: Client::A, at: 0, order: self.order }];
        if let Some((client, quantity)) = self.rival {
            let order = Order { quantity, ..self.setup.order(client) };
            jobs.push(Job { client, at: self.setup.ttl / 10, order });
        }
        jobs.extend(self.later);
        jobs
    }
}

/// `properties` を問える設定。キャンセルの正しさを問うなら、その帳簿をつける。
pub(crate) fn fitted(setup: Setup, properties: Properties) -> Setup {
    Setup { may_refuse: properties.has(Property::Settled), ..setup }
}

/// 実行の題。本の話と違う設定と、注文を述べる。時系列だけでは分からないからである。
pub(crate) fn describe(setup: Setup, jobs: &[Job]) -> String {
    let mut title =
        format!("在庫は {INITIAL_STOCK} 個、リース期間は {} 秒である。", seconds(setup.ttl));
    if setup.worker_clock < 100 {
        title += &format!("ワーカーの時計は、{}% 遅れて進む。", 100 - setup.worker_clock);
    }
    if jobs.iter().any(|job| job.client == Client::Twin) {
        title += "A と A' は、名前が同じである。";
    }
    for (index, Job { client, order, .. }) in jobs.iter().enumerate() {
        // もう一度届く注文は、時系列に出る。
        if jobs[..index].iter().any(|job| job.order == *order) {
            continue;
        }
        let Order { id, quantity, boxes, inspection } = *order;
        if *client == Client::Admin {
            title += &format!("\n管理者が、{quantity} 個を補充する。");
            continue;
        }
        let each = seconds(inspection);
        title += &format!(
            "\n{client} の注文 {id} は {quantity} 個で、検品は {each} 秒ずつ {boxes} 箱。"
        );
    }
    // 期限がリース期間より短いのは、`Workload::in_one_lease` の実行である。
    if setup.limit < setup.ttl {
        title += "\n応答を失っても、自分のリースが切れるのは待たずに注文を終える。";
    }
    title
}

impl SearchScope {
    /// 故障を `bound` 個まで入れる実行を、`rules` と `properties` に照らす。
    /// `may_go_on` が `false` を返したら、途中でやめる。
    /// 呼び出し元は、`self.bound` 以下の `bound` を選ぶ。
    pub(crate) fn search(
        &self,
        subject: &dyn Subject,
        rules: &'static [Rule],
        properties: Properties,
        bound: usize,
        may_go_on: &dyn Fn() -> bool,
    ) -> Judged<SearchResult> {
        let setup = fitted(self.workload.setup, properties);
        let jobs = self.workload.jobs();
        let search = Search { setup, jobs: &jobs, faults: self.faults, bound, properties };
        let mut outcome = search.run(subject, may_go_on);
        let Some(mut trace) = outcome.failure.take() else {
            return Ok(outcome);
        };
        trace.title = describe(setup, &jobs);
        Err(Box::new(Verdict::of(trace, rules, properties)))
    }
}
