//! 修了課題 2 で届ける、注文と補充と再配信。
//!
//! キャンセルを忘れた誤りは、補充のあとで同じ注文が届くまで、帳簿に出ない。
//! そこで、どの実行も、十分な補充と再配信で終える。

use crate::api::io::Order;
use crate::api::protocol::{INITIAL_STOCK, Ms};
use crate::engine::{Client, Job, Setup};
use crate::judge::explore::random::Random;

/// どの注文にも足りる補充の個数。
pub(super) const PLENTY: u64 = 100_000;
/// 注文の ID の上限。補充には、これより先の ID をつける。
const ID_LIMIT: u64 = 1 << 53;

/// 時刻 `at` の、`quantity` 個の補充。
pub(super) const fn restock(at: Ms, quantity: u64) -> Job {
    let order = Order { id: ID_LIMIT + at, quantity, boxes: 0, inspection: 0 };
    Job { client: Client::Admin, at, order }
}

/// 在庫の足りない A の注文。ずっとあとで、補充してから B にも届く。
pub(in crate::judge) fn short_then_restocked(setup: Setup) -> Vec<Job> {
    let order = Order { quantity: INITIAL_STOCK + 1, ..setup.order(Client::A) };
    let later = setup.limit / 2;
    vec![
        Job { client: Client::A, at: 0, order },
        restock(later, PLENTY),
        Job { client: Client::B, at: later + setup.ttl, order },
    ]
}

/// 2〜4 件の注文と、その合間の補充と再配信。リース期間は `ttl` である。
pub(in crate::judge) fn draw(random: &mut Random, ttl: Ms) -> Vec<Job> {
    let mut plan = Plan { random, ttl, at: 0, stock: INITIAL_STOCK, orders: vec![], jobs: vec![] };
    for _ in 0..2 + plan.random.below(3) {
        plan.order();
        if plan.random.one_in(3) {
            let quantity = plan.random.pick(&[1, 30, 100, 1_000]);
            plan.restock(quantity);
        }
        if plan.random.one_in(3) {
            let order = plan.random.pick(&plan.orders);
            plan.deliver(order);
        }
    }

    // ここまでの注文が片づいたころに補充し、すべてをもう一度届ける。
    plan.at += 30 * ttl;
    plan.restock(PLENTY);
    for order in plan.orders.clone() {
        plan.deliver(order);
    }
    // キャンセルや補充のあとでも、新しい注文は正しく決める。
    plan.order();
    plan.jobs
}

/// 作っている途中の、届くものの列。
struct Plan<'a> {
    random: &'a mut Random,
    ttl: Ms,
    /// 次のものが届く時刻
    at: Ms,
    /// 届いた順に処理した場合の在庫
    stock: u64,
    orders: Vec<Order>,
    jobs: Vec<Job>,
}

impl Plan<'_> {
    /// 新しい注文を届ける。個数は、足りるかどうかの境目を主にする。
    fn order(&mut self) {
        let Plan { stock, ttl, .. } = *self;
        let any = self.random.below(INITIAL_STOCK);
        let near = [stock.saturating_sub(1), stock, stock + 1, stock + 1, stock * 6 / 10];
        let quantity = if self.random.one_in(3) { any } else { self.random.pick(&near) }.max(1);
        self.stock = stock.checked_sub(quantity).unwrap_or(stock);

        // ID は、ごく小さいもの、ふつうのもの、下位の 32 ビットが同じもの、上限に近いものを混ぜる。
        let nth = self.orders.len() as u64;
        let ordinary = 10 * (1 + self.random.below(9)) + nth;
        let id =
            self.random.pick(&[1 + nth, ordinary, ordinary, 7 + (nth << 32), ID_LIMIT - 1 - nth]);
        let boxes = self.random.pick(&[1, 1, 1, 2, 5]);
        let inspection = ttl * self.random.pick(&[5, 20, 20, 40]) / 100;

        let order = Order { id, quantity, boxes, inspection };
        self.orders.push(order);
        self.deliver(order);
    }

    /// `order` を、どれかのワーカーに届ける。C は、故障による再配信のために空けておく。
    fn deliver(&mut self, order: Order) {
        let client = self.random.pick(&[Client::A, Client::A, Client::B, Client::B, Client::Twin]);
        self.push(Job { client, at: self.at, order });
    }

    /// `quantity` 個を補充する。
    fn restock(&mut self, quantity: u64) {
        self.stock += quantity;
        self.push(restock(self.at, quantity));
    }

    /// `job` を足す。次のものは、その処理の最中か、終わったあとに届く。
    fn push(&mut self, job: Job) {
        self.jobs.push(job);
        self.at += self.ttl * self.random.pick(&[1, 10, 30, 150]) / 100;
    }
}
