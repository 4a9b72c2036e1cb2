//! 故障の入れ方を、決めた数まですべて試す。
//!
//! ふつうの実行をたどりながら、故障を入れられるところで世界をコピーして枝分かれする。
//! 呼び出す側は、故障の数の上限を少ないほうから増やしていく。
//! これは、Musuvathi と Qadeer の CHESS(2007)と同じ考え方である。

use super::event::{Client, Event, EventKind, Job, Move, Setup};
use super::fault::Fault;
use super::finding::{Harm, Properties};
use super::fingerprint;
use super::instance::Subject;
use super::instance_cache::InstanceCache;
use super::trace::Trace;
use super::world::World;

/// 破れた実行をこの数だけ見つけたら、もっと分かりやすい例を探すのをやめる。
const ENOUGH_FAILURES: usize = 200;
/// 覚えておく状態の数。超えたら忘れる。同じ状態を調べ直すだけで、見落としはしない。
const MOST_SEEN: usize = 4_000_000;

/// 何を探索するか。
#[derive(Clone, Copy, Debug)]
pub struct Search<'a> {
    /// 設定
    pub setup: Setup,
    /// 届く注文
    pub jobs: &'a [Job],
    /// 入れる故障の種類
    pub faults: &'a [Fault],
    /// 1 回の実行に入れる故障の数の上限
    pub bound: usize,
    /// 成り立つべき性質
    pub properties: Properties,
}

/// 探索の結果。
#[derive(Clone, Debug)]
pub struct SearchResult {
    /// 試した実行の数。調べ済みの状態に合流したものも、1 つと数える
    pub runs: usize,
    /// 範囲のすべてを試し終えたか
    pub is_complete: bool,
    /// 性質の破れた実行。題は空である
    pub failure: Option<Trace>,
}

impl Search<'_> {
    /// `subject` を探索する。`may_go_on` は実行を 1 つ終えるたびに呼び、`false` なら打ち切る。
    pub fn run(&self, subject: &dyn Subject, may_go_on: &dyn Fn() -> bool) -> SearchResult {
        let mut instances = InstanceCache::remembering(subject);
        let world = World::new(&mut instances, self.setup, self.jobs);
        let mut explorer = Explorer {
            search: self,
            may_go_on,
            instances,
            seen: fingerprint::Set::default(),
            moves: Vec::new(),
            events: Vec::new(),
            failures: Vec::new(),
            runs: 0,
            is_stopped: false,
        };
        explorer.visit(world, self.bound);
        let failure = explorer.failures.into_iter().min_by_key(|trace| self.obscurity(trace));
        SearchResult { runs: explorer.runs, is_complete: !explorer.is_stopped, failure }
    }

    /// 小さいほど、読者に分かりやすい。
    /// 在庫か A の出荷に出る害、ほかの害、仕様から外れただけの例の順で、その中では短い順である。
    ///
    /// 同点なら先に見つけたもの、つまり A に故障の入るものが残る。
    fn obscurity(&self, trace: &Trace) -> (u8, usize) {
        let kind = match trace.harm(self.properties) {
            Some((_, Harm::Stock { .. } | Harm::Shipment { client: Client::A, .. })) => 0,
            Some(_) => 1,
            None => 2,
        };
        (kind, trace.events.len())
    }
}

/// 深さ優先で進めている途中の探索。
struct Explorer<'a> {
    search: &'a Search<'a>,
    may_go_on: &'a dyn Fn() -> bool,
    instances: InstanceCache<'a>,
    /// 調べた世界と、そのときに残っていた故障の数
    seen: fingerprint::Set,
    /// 初めから、いま調べている世界までの手
    moves: Vec<Move>,
    /// それらの手で起きたこと
    events: Vec<Event>,
    /// 性質の破れた実行。見つけた順に並ぶ
    failures: Vec<Trace>,
    runs: usize,
    /// 探索を打ち切ったか
    is_stopped: bool,
}

impl Explorer<'_> {
    /// `world` から先の、故障をあと `left` 個まで入れる実行をすべて試す。
    fn visit(&mut self, mut world: World, left: usize) {
        // 毎手の終わりに空になるので、同じ `Vec` を使い回す。
        let mut branches = Vec::new();
        while let Some(next) = world.next_move() {
            // `next` の代わりに起こせる手を集める。
            world.push_recoveries(self.search.faults, next, &mut branches);
            // ここまでの枝は、もう入れた故障を終わらせるだけなので、故障の数を使わない。
            let free_branches = branches.len();
            if left > 0 {
                for fault in self.search.faults {
                    world.inject(*fault, next, &mut branches);
                }
            }

            // 毎手調べると遅い。合流を見つけて得をするのは、枝分かれの前である。
            if !branches.is_empty() {
                let is_new = self.insert_seen(&world, left);
                if !is_new {
                    self.count_run();
                    return;
                }
            }

            // 枝をすべて試してから、ふつうの手で先へ進む。
            for (index, branch) in branches.drain(..).enumerate() {
                let left_after = if index < free_branches { left } else { left - 1 };
                self.branch(&world, branch, left_after);
                if self.is_stopped {
                    return;
                }
            }
            self.play(&mut world, next);
        }

        // することがなくなった。帳簿を突き合わせて、1 つの実行を終える。
        self.play(&mut world, Move::Audit);
        if world.broken().meets(self.search.properties) {
            self.keep_failure();
        }
        self.count_run();
    }

    /// `world` のコピーで `chosen` から先を試し、手と出来事の列を元に戻す。
    fn branch(&mut self, world: &World, chosen: Move, left: usize) {
        let move_count = self.moves.len();
        let event_count = self.events.len();
        let mut world = world.clone();
        self.play(&mut world, chosen);
        self.visit(world, left);
        self.moves.truncate(move_count);
        self.events.truncate(event_count);
    }

    /// `world` を 1 手進め、その手と出来事を列に足す。
    fn play(&mut self, world: &mut World, chosen: Move) {
        self.moves.push(chosen);
        world.play(&mut self.instances, chosen, &mut self.events);
    }

    /// 故障をあと `left` 個入れられる `world` を、調べ済みにする。初めてなら `true` を返す。
    fn insert_seen(&mut self, world: &World, left: usize) -> bool {
        if self.seen.len() >= MOST_SEEN {
            self.seen.clear();
        }
        self.seen.insert(fingerprint::of(&(world, left)))
    }

    /// 実行を 1 つ数え、続けてよいかを呼び出し元に尋ねる。
    fn count_run(&mut self) {
        self.runs += 1;
        self.is_stopped |= !(self.may_go_on)();
    }

    /// いま終えた実行を、反例として控える。
    fn keep_failure(&mut self) {
        self.failures.push(Trace {
            title: String::new(),
            setup: self.search.setup,
            jobs: self.search.jobs.to_vec(),
            moves: self.moves.clone(),
            events: self.events.clone(),
        });
        // 応答しない実行と終わらない実行は時間がかかるので、ほかの例を探さない。
        let has_ended =
            matches!(self.events.last(), Some(Event { what: EventKind::Audited(_), .. }));
        self.is_stopped |= !has_ended || self.failures.len() >= ENOUGH_FAILURES;
    }
}
