//! 探索の上限より多くの故障を入れる。
//! すべては試せないので、同じ故障を繰り返す実行と、ランダムな実行を試す。

use crate::api::io::{Order, Verb};
use crate::api::protocol::{INITIAL_STOCK, Ms, Request};
use crate::engine::{Client, Fault, Harm, Job, Move, Property, Run, Setup, Subject, Trace, World};
use crate::judge::exam::orders;
use crate::judge::explore::exhaustive::{describe, fitted};
use crate::judge::explore::random::Random;
use crate::judge::explore::server_walk::TTLS;
use crate::judge::spec::rule::Rule;
use crate::judge::step::Step;
use crate::judge::verdict::{Judged, Verdict};

/// 同じ故障を繰り返す回数。やり直しの回数に上限のあるワーカーを見つける。
/// B の注文の数でもあるので、在庫より少なくする。
const REPEATS: u64 = 90;
/// 故障を繰り返す実行の期限。間隔を延ばしながらやり直すワーカーも、間に合う。
const DAY: Ms = 24 * 60 * 60 * 1_000;
/// 故障を繰り返す実行の設定。
const PATIENT: Setup = Setup { skips_polls: true, limit: DAY, ..Setup::STORY };
/// 1 回の実行の手の数の上限。終わらないワーカーに、メモリを使い切らせない。
const MOST_MOVES: usize = 200_000;
/// ランダムな実行を縮める間の、1 回の実行の手の数の上限。
const SHRUNK_MOVES: usize = 5_000;
/// ランダムな実行を縮める間に実行してよい、手の数の合計。
const SHRINKING: usize = 150_000;
/// 縮めた実行の 1 つにつき、試す乱数の数。
const RESEEDS: u64 = 100;
/// ランダムな実行のうち、シードがこれより小さいものは、通っても、繰り返せることを確かめる。
const CONFIRMED: u64 = 24;
/// 管理者が延長を繰り返して、A を待たせる回数。
const RENEWALS: u64 = 40;
/// 故障を入れる呼び出しの種類。
pub(crate) const VERBS: [Verb; 7] =
    [Verb::Acquire, Verb::Renew, Verb::Read, Verb::Inspect, Verb::Write, Verb::Ship, Verb::Release];

/// `choose` の選ぶ手を挟みながら、最後までか、`most_moves` 手まで実行する。
/// `choose` は、世界と、ふつうなら次に起きる手を受け取る。
fn drive(run: &mut Run, most_moves: usize, mut choose: impl FnMut(&World, Move) -> Move) {
    for _ in 0..most_moves {
        let Some(next) = run.world().next_move() else {
            run.play(Move::Audit);
            return;
        };
        run.play(choose(run.world(), next));
    }
    // 期限まで飛んで打ち切る。飛んだあとも動かすと、判定の進めた時間をワーカーのせいにしてしまう。
    let mut clients = run.events().iter().map(|event| event.client);
    let busy = clients.rfind(|client| run.world().next_call(*client).is_some());
    let give_up = run.world().give_up(busy.unwrap_or(Client::A));
    run.play(Move::WaitUntil(run.setup().limit));
    run.play(give_up);
}

impl Step {
    /// 故障の種類と呼び出しの種類のすべての組を、A に繰り返し起こす。試した実行の数を返す。
    ///
    /// # Errors
    ///
    /// 初めに見つかった、害か仕様違反のある実行。
    pub fn repeat_each_fault(&self, subject: &dyn Subject) -> Judged<usize> {
        let mut runs = 0;
        for fault in self.faults {
            for verb in VERBS {
                let injected = self.repeat_shrinking(subject, *fault, verb)?;
                // 一度も入らなかった組は、故障のない実行と同じなので数えない。
                if injected > 0 {
                    runs += 1;
                }
                if self.runs_short {
                    let jobs = orders::short_then_restocked(PATIENT);
                    let sequel = "あとで管理者が補充し、同じ注文が B にも届く。";
                    runs += usize::from(self.repeat(subject, *fault, verb, &jobs, sequel)? > 0);
                }
            }
        }
        Ok(runs)
    }

    /// [`Step::repeat`] を試し、破れたら、B の注文を減らして見せる。
    fn repeat_shrinking(&self, subject: &dyn Subject, fault: Fault, verb: Verb) -> Judged<u64> {
        let repeat = |rivals| {
            let sequel = format!("B には、1 個の注文が {rivals} 件届く。");
            let sequel = if rivals > 0 { &sequel } else { "" };
            self.repeat(subject, fault, verb, &steady_jobs(PATIENT, verb, rivals), sequel)
        };
        let result = repeat(REPEATS);
        // 応答しないプロセスは、試すたびに待たされるので、減らさない。
        if result.as_ref().is_err_and(|verdict| !(verdict.has_aborted() && subject.is_remote())) {
            // より少ない注文でも破れれば、`?` がそちらを返す。
            for rivals in [0, 1, 2, 4, 8, 16, 32] {
                repeat(rivals)?;
            }
        }
        result
    }

    /// A が `verb` を呼ぶたびに `fault` を起こし、その回数を返す。
    /// `jobs` の先頭は A の注文で、`sequel` は、残りを述べる文である。
    fn repeat(
        &self,
        subject: &dyn Subject,
        fault: Fault,
        verb: Verb,
        jobs: &[Job],
        sequel: &str,
    ) -> Judged<u64> {
        let mut injected = 0;
        // 停止のように呼び出しの前に入る故障は、その呼び出しが済むまで入れ直さない。
        let mut is_armed = true;
        let mut run = Run::new(subject, fitted(PATIENT, self.properties), jobs);
        drive(&mut run, MOST_MOVES, |world, next| {
            let is_target = matches!(next, Move::Call(Client::A, _))
                && world.next_call(Client::A).is_some_and(|call| call.verb() == verb);
            let mut moves = Vec::new();
            if is_target && is_armed && injected < REPEATS {
                world.inject(fault, next, &mut moves);
            }

            // 入れ方が複数あれば最初のものを使い、なければ、ふつうの手のままにする。
            let chosen = moves.first().copied().unwrap_or(next);
            if chosen != next {
                injected += 1;
            }
            if is_target {
                // 呼び出しが済むか、ワーカーが落ちたら、次の `verb` にまた入れられる。
                is_armed = matches!(chosen, Move::Call(..) | Move::Crash(..));
            }
            chosen
        });
        let quantity = jobs[0].order.quantity;
        let title = format!("A の {quantity} 個の注文に、同じ故障が {injected} 回続く。{sequel}");
        self.judge(run.trace(&title)).into_result()?;
        Ok(injected)
    }

    /// 管理者がロックを延長し続け、A を長く待たせる。待つのをあきらめるワーカーを見つける。
    pub(crate) fn keep_waiting(&self, subject: &dyn Subject) -> Judged {
        let setup = fitted(Setup { limit: DAY, ..Setup::STORY }, self.properties);
        let name = Client::Admin.name();
        let mut run = Run::new(subject, setup, &[]);
        run.send(Client::Admin, Request::Acquire { name });
        // 取得できないサーバーなら、トークンは何でもよい。その応答が、下で仕様違反になる。
        let token = run.world().monitor().last_token().unwrap_or(0);
        run.start(Client::A);
        for nth in 1..=RENEWALS {
            // リースが切れないように、リース期間の 9 割ごとに延長する。
            run.until(nth * setup.ttl * 9 / 10);
            run.send(Client::Admin, Request::Renew { name, token });
        }
        drive(&mut run, MOST_MOVES, |_, next| next);
        let trace = run.trace("管理者がロックを持ち続けている間に、A に 3 個の注文が届く。");
        self.judge(trace).into_result()
    }

    /// `seed` で決まる注文と故障を試す。破れたら、注文と箱と故障を減らして見せる。
    pub(crate) fn walk(&self, subject: &dyn Subject, seed: u64) -> Judged {
        let plan = self.draw_plan(seed);
        let mut verdict = self.judge(plan.play(subject, MOST_MOVES));
        // 待ち時間の揺らぎは、問い合わせを省かない実行にだけ現れる。
        if verdict.is_sound() && seed < CONFIRMED && !plan.setup.skips_polls {
            verdict.confirm(subject);
            return verdict.into_result();
        }
        // 応答しないプロセスは、試すたびに待たされるので、減らさない。
        if verdict.is_sound() || (verdict.has_aborted() && subject.is_remote()) {
            return verdict.into_result();
        }
        let smallest = self.shrink(subject, plan, &verdict);
        // 縮める間は実行を早く打ち切るので、最後まで実行して確かめる。
        self.judge(smallest.play(subject, MOST_MOVES)).into_result()?;
        verdict.into_result()
    }

    /// `original` のように破れる範囲で、`plan` を小さくする。
    fn shrink(&self, subject: &dyn Subject, mut plan: Plan, original: &Verdict) -> Plan {
        let is_unfinished = |it: &Verdict| matches!(it.harm, Some(Harm::Unfinished { .. }));
        let mut budget = SHRINKING;
        let mut fails = |plan: &Plan| {
            if budget == 0 {
                return false;
            }
            let trace = plan.play(subject, SHRUNK_MOVES);
            budget = budget.saturating_sub(trace.moves.len());
            let verdict = self.judge(trace);
            !verdict.is_sound() && is_unfinished(&verdict) == is_unfinished(original)
        };
        while let Some(smaller) = plan.smaller().into_iter().find(&mut fails) {
            plan = smaller;
        }
        plan
    }

    /// `seed` で決まる注文と故障を、このステップの仕様の範囲で選ぶ。
    fn draw_plan(&self, seed: u64) -> Plan {
        let mut random = Random(seed);
        let setup = self.draw_setup(&mut random);
        let jobs = self.draw_jobs(&mut random, setup.ttl);

        // 故障の種類は、1〜4 種類に絞る。実行ごとに絞ると、
        // 同じ種類が重なる順序が現れやすい(Groce らの swarm testing)。
        let mut faults = self.faults.to_vec();
        random.shuffle(&mut faults);
        faults.truncate(1 + random.below(4) as usize);
        // 故障の頻度も、実行ごとに変える。新しい故障を試すのは、`rarity` 回に 1 回である。
        let rarity = random.pick(&[2, 4, 12]);
        Plan { setup, jobs, nemesis: Nemesis { random, faults, rarity, left: self.depth } }
    }

    /// リース期間と時計の速さを、このステップの仕様の範囲で選ぶ。
    fn draw_setup(&self, random: &mut Random) -> Setup {
        let ttl = random.pick(&TTLS);
        let mut setup = fitted(Setup { limit: DAY, ..Setup::leasing(ttl) }, self.properties);
        // 長いリースを待つ問い合わせは数千回になるが、長く待たせることは `keep_waiting` が試す。
        // そこで、8 回に 7 回は問い合わせを省き、リースが長ければ必ず省く。
        setup.skips_polls = !random.one_in(8) || ttl > Setup::STORY.ttl;
        // リースの残りを自分で測るワーカーには、3 回に 2 回、2 割遅れる時計を渡す。
        if self.properties.has(Property::WithinLease) {
            setup.worker_clock = random.pick(&[80, 80, 100]);
        }
        setup
    }

    /// 2 件か 3 件の注文を、このステップの仕様の範囲で選ぶ。
    fn draw_jobs(&self, random: &mut Random, ttl: Ms) -> Vec<Job> {
        if self.runs_short {
            return orders::draw(random, ttl);
        }
        // 同じ名前の A' は、持ち主をトークンで見分けるステップから加える。
        let mut clients = vec![Client::A, Client::B];
        if self.rules.contains(&Rule::Ownership) {
            clients.push(Client::Twin);
        }
        let mut jobs = Vec::new();
        let mut stock = INITIAL_STOCK;
        for nth in 0..between(random, 2, 3) {
            let order = self.draw_order(random, nth, stock, ttl);
            stock -= order.quantity;
            // 時刻 0 に届く最初の注文は、いつも A に渡す。
            let client = if nth == 0 { Client::A } else { random.pick(&clients) };
            // 注文 1 件あたりの間隔は、リース期間の 3 割までにする。
            // 3 件目も最初のリース期間のうちに届くので、ロックの奪い合いになる。
            let gap_percent = random.pick(&[0, 10, 20, 30]);
            jobs.push(Job { client, at: nth * gap_percent * ttl / 100, order });
        }
        jobs
    }

    /// 在庫が `stock` 個残っているときの、`nth` 番目(0 から数える)の注文を選ぶ。
    /// 重ねて書いた候補ほど出やすい。
    fn draw_order(&self, random: &mut Random, nth: u64, stock: u64, ttl: Ms) -> Order {
        let can_renew = self.properties.has(Property::WithinLease);
        let boxes =
            if can_renew { random.pick(&[1, 1, 3, 6, 12, 30]) } else { between(random, 1, 3) };
        // 1 箱の検品は、延長できるならリース期間の 4 割まで、できなければ 2 割までにする。
        let percent = if can_renew { between(random, 2, 40) } else { between(random, 5, 20) };

        // ID は、届く順に増えるとは限らない。10 の位は乱数で決め、1 の位で重複を避ける。
        let small_id = 10 * between(random, 1, 9) + nth;
        // 下位の 32 ビットは同じなので、ID を切り詰めるプログラムは、注文を取り違える。
        let wide_id = 7 + (nth << 32);
        let id = random.pick(&[small_id, small_id, small_id, wide_id]);

        // 大きい注文も混ぜるが、残りの在庫の 6 割までにする。
        let quantity = random.pick(&[3, 3, 5, 1, stock * 6 / 10]);
        Order { id, quantity, boxes, inspection: ttl * percent / 100 }
    }
}

/// `least` 以上 `most` 以下の数。
fn between(random: &mut Random, least: u64, most: u64) -> u64 {
    least + random.below(most - least + 1)
}

/// A の 1 件の注文と、B に次々に届く `rivals` 件の注文。
/// A の注文は、`verb` の呼び出しが必ず現れるものにする。
fn steady_jobs(setup: Setup, verb: Verb, rivals: u64) -> Vec<Job> {
    let mut order = setup.order(Client::A);
    if verb == Verb::Renew {
        // 検品の合計がリース期間を超えるので、延長しないと終えられない。
        order = Order { boxes: 4, inspection: 4_000, ..order };
    }
    let mut jobs = vec![Job { client: Client::A, at: setup.ttl / 10, order }];
    // A がやり直している間もロックを取り合うように、リース期間の 3 倍ごとに届ける。
    for nth in 0..rivals {
        // ID は、A の注文と重ならない範囲にする。
        let order = Order { id: 100 + nth, quantity: 1, ..setup.order(Client::B) };
        jobs.push(Job { client: Client::B, at: nth * 3 * setup.ttl, order });
    }
    jobs
}

/// ランダムな実行の 1 回を決める、すべてのもの。
#[derive(Clone)]
struct Plan {
    setup: Setup,
    jobs: Vec<Job>,
    nemesis: Nemesis,
}

impl Plan {
    /// `most_moves` 手まで実行する。
    fn play(&self, subject: &dyn Subject, most_moves: usize) -> Trace {
        let mut nemesis = self.nemesis.clone();
        let mut run = Run::new(subject, self.setup, &self.jobs);
        drive(&mut run, most_moves, |world, next| nemesis.choose(world, next));
        run.trace(&describe(self.setup, &self.jobs))
    }

    /// 故障か注文か箱を減らした実行。
    /// 減らすと故障の入る場所がずれるので、乱数を変えたものも、あとに並べる。
    fn smaller(&self) -> Vec<Plan> {
        let mut plans = Vec::new();
        let mut add = |change: &dyn Fn(&mut Plan)| {
            let mut plan = self.clone();
            change(&mut plan);
            plans.push(plan);
        };
        for left in 0..self.nemesis.left {
            add(&|plan| plan.nemesis.left = left);
        }
        for nth in (0..self.jobs.len()).filter(|_| self.jobs.len() > 1) {
            add(&|plan| _ = plan.jobs.remove(nth));
        }
        for Job { order, .. } in self.jobs.iter().filter(|job| job.order.boxes > 1) {
            let mut counts = vec![1, order.boxes / 2, order.boxes - 1];
            counts.dedup();
            for boxes in counts.into_iter().filter(|boxes| (1..order.boxes).contains(boxes)) {
                add(&|plan| plan.repack(order.id, boxes));
            }
        }
        (0..RESEEDS).flat_map(|shift| plans.iter().map(move |plan| plan.reseeded(shift))).collect()
    }

    /// 注文 `id` の箱の数を変える。同じ注文は、何度届いても同じ中身である。
    fn repack(&mut self, id: u64, boxes: u64) {
        for job in self.jobs.iter_mut().filter(|job| job.order.id == id) {
            job.order.boxes = boxes;
        }
    }

    /// 乱数の状態を `shift` だけずらした実行。
    fn reseeded(&self, shift: u64) -> Plan {
        let mut plan = self.clone();
        plan.nemesis.random = Random(self.nemesis.random.0.wrapping_add(shift));
        plan
    }
}

/// ランダムに故障を入れるもの。
#[derive(Clone)]
struct Nemesis {
    random: Random,
    /// この実行に入れる故障の種類
    faults: Vec<Fault>,
    /// 呼び出しの何回に 1 回、故障を入れようとするか
    rarity: u64,
    /// あといくつ入れてよいか
    left: usize,
}

impl Nemesis {
    /// ふつうなら `next` が起きるところで、実際に起こす手。
    fn choose(&mut self, world: &World, next: Move) -> Move {
        let mut moves = Vec::new();
        world.push_recoveries(&self.faults, next, &mut moves);
        // もう入れた故障があれば、4 回に 1 回、そのどれかを終わらせる。
        if !moves.is_empty() && self.random.one_in(4) {
            // 待ち時間の途中でも、再開と到着を起こせるようにする。
            if let Move::WaitUntil(at) = next {
                let early = self.random.below(at - world.now());
                moves.push(Move::WaitUntil(at - early));
            }
            return self.random.pick(&moves);
        }

        // そうでなければ、`rarity` 回に 1 回、新しい故障を試す。ここに入らない故障は、数えない。
        if self.left == 0 || self.faults.is_empty() || !self.random.one_in(self.rarity) {
            return next;
        }
        moves.clear();
        world.inject(self.random.pick(&self.faults), next, &mut moves);
        if moves.is_empty() {
            return next;
        }
        self.left -= 1;
        self.random.pick(&moves)
    }
}
