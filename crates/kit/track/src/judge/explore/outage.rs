//! 長い実行を進めながら、応答のたびに分岐して、そちらでサーバーの電源を落とす。
//!
//! 本当に落とすと、サーバーはいつも起動したばかりになり、
//! 「100 回ごとに予約する」「1000 件ごとに記録をまとめる」といった処理に届かない。
//! 分岐なら、元のサーバーは動き続ける。
//!
//! 起動には記録の数だけ時間がかかるので、同じ形の処理が続けば間引く。
//! 区切りの処理は形が違うので、いつ起きても、その前と途中とあとを試す。

use std::collections::HashMap;
use std::mem::{Discriminant, discriminant};

use crate::api::io::Call;
use crate::api::protocol::{Ms, Reply, Request, Role};
use crate::engine::{
    Checkpoint, Client, Delivery, Event, EventKind, Exchange, Loss, Move, Operation, Properties,
    Restart, Run, Setup, Subject,
};
use crate::judge::spec::rule::Rule;
use crate::judge::verdict::{Judged, Specs, Verdict};

/// 同じ形の処理は、この回数までは、その途中でも落とす。
const THOROUGH: usize = 12;
/// 形を見分けるときに見る、操作の数と記録の長さの上限。
/// 毎回すべての状態を書き出すサーバーでも、形の数が増え続けないようにする。
const DETAIL: usize = 8;
/// 記録した数の合計がこれを超えたら、[`Probe::every`] を待たずに間引く。
const SMALL_DISK: usize = 2_500;

/// 1 つのリクエストの処理の形。ときどきしか起きない処理は、ディスクの使い方がふだんと違う。
#[derive(PartialEq, Eq, Hash)]
struct DiskPattern {
    request: Discriminant<Request>,
    reply: Discriminant<Reply>,
    /// 追記なら記録の長さ、`fsync` なら `None`
    operations: Vec<Option<usize>>,
}

/// 落として起動し直したサーバーを、どう調べるか。
#[derive(Clone, Copy)]
pub(crate) struct Probe {
    /// 落とすサーバー
    pub(crate) roles: &'static [Role],
    /// 同じ形の応答のあとで、毎回落とす回数。その先は、2 の累乗の回だけにする
    pub(crate) every: usize,
    /// 元の実行を見ながら、そのサーバーを落としたあとの分岐を進める
    pub(crate) script: fn(&Run, &mut Run, Role),
    /// 元の実行でも分岐でも、成り立つべき性質
    pub(crate) properties: Properties,
}

/// 分岐しながら進める実行。
pub(crate) struct BranchingRun<'a> {
    run: Run<'a>,
    /// 不合格のときに見せる、実行の題
    title: String,
    rules: &'static [Rule],
    probe: Probe,
    specs: Specs,
    /// 形ごとの、ここまでに現れた回数
    seen: HashMap<DiskPattern, usize>,
    /// ここまでに記録した数の合計
    written: usize,
    outages: usize,
}

/// `role` のサーバーの電源を落とし、起動し直す。
pub(crate) fn cut_power(run: &mut Run, role: Role) {
    run.play(Move::Restart(Restart::of(role, Loss::Unsynced)));
}

impl<'a> BranchingRun<'a> {
    /// `subject` のサーバーを起動する。
    pub(crate) fn new(
        subject: &'a dyn Subject,
        setup: Setup,
        rules: &'static [Rule],
        probe: Probe,
        title: String,
    ) -> BranchingRun<'a> {
        let run = Run::new(subject, setup, &[]);
        let specs = Specs::new(rules, setup);
        BranchingRun {
            run,
            title,
            rules,
            probe,
            specs,
            seen: HashMap::new(),
            written: 0,
            outages: 0,
        }
    }

    /// 元の実行。
    pub(crate) fn run(&self) -> &Run<'a> {
        &self.run
    }

    /// ここまでに試した分岐の数。
    pub(crate) fn outages(&self) -> usize {
        self.outages
    }

    /// `chosen` を実行する。サーバーが応答したら、その途中と直後で落とす分岐も試す。
    pub(crate) fn play(&mut self, chosen: Move) -> Judged {
        let before = (self.run.mark(), self.specs.clone());
        let known = self.run.events().len();
        self.run.play(chosen);
        let events = &self.run.events()[known..];
        if !is_sound(&self.run, events, &mut self.specs, self.probe.properties) {
            let end = self.run.mark();
            return self.reject(&end, &self.run.branch(&end));
        }

        let Some((request, reply)) = events.first().and_then(answered) else { return Ok(()) };
        let role = request.role();
        if !self.probe.roles.contains(&role) {
            return Ok(());
        }
        let nth = self.count(request, reply);
        // 管理者の補充は、やり直すと二重になるので、途中では落とさない。
        if nth <= THOROUGH && !matches!(chosen, Move::Call(Client::Admin, _)) {
            for restart in interruptions(role, self.run.world().last_operations(role).len()) {
                self.try_branch(&before.0, before.1.clone(), role, interrupted(chosen, restart))?;
            }
        }
        let every = if self.written <= SMALL_DISK { self.probe.every } else { THOROUGH };
        if nth <= every || nth.is_power_of_two() {
            self.try_outage(role)?;
        }
        Ok(())
    }

    /// いま `role` のサーバーの電源が落ちる分岐を試す。
    pub(crate) fn try_outage(&mut self, role: Role) -> Judged {
        let outage = Move::Restart(shortening(role, Loss::Unsynced));
        self.try_branch(&self.run.mark(), self.specs.clone(), role, outage)
    }

    /// ここから先は、分岐しない。
    pub(crate) fn stop_branching(&mut self) {
        self.probe.roles = &[];
    }

    /// 元の実行で、`role` のサーバーの電源を落とす。
    pub(crate) fn cut_power(&mut self, role: Role) -> Judged {
        self.play(Move::Restart(Restart::of(role, Loss::Unsynced)))
    }

    /// ワーカーが注文を終えるまで進める。
    pub(crate) fn settle(&mut self) -> Judged {
        let started = self.run.world().now();
        while let Some(next) = next_move_since(&self.run, started) {
            self.play(next)?;
        }
        Ok(())
    }

    /// いまの応答の形を数え、それが何回目かを返す。
    fn count(&mut self, request: Request, reply: Reply) -> usize {
        let length = |operation: &Operation| match operation {
            Operation::Append(record) => Some(record.len()),
            Operation::Sync => None,
        };
        let lengths = self.run.world().last_operations(request.role()).iter().map(length);
        self.written += lengths.clone().flatten().sum::<usize>();
        // 長い処理は、終わりのほうを見る。`fsync` で終わるかどうかが分かる。
        let operations = lengths.rev().take(DETAIL).map(|it| Some(it?.min(DETAIL))).collect();
        let shape = DiskPattern {
            request: discriminant(&request),
            reply: discriminant(&reply),
            operations,
        };
        let count = self.seen.entry(shape).or_default();
        *count += 1;
        *count
    }

    /// `from` から分岐し、`outage` で `role` のサーバーを落として調べる。
    /// `specs` は、`from` の時点のものである。
    fn try_branch(
        &mut self,
        from: &Checkpoint,
        mut specs: Specs,
        role: Role,
        outage: Move,
    ) -> Judged {
        self.outages += 1;
        let mut branch = self.run.branch(from);
        branch.play(outage);
        (self.probe.script)(&self.run, &mut branch, role);
        if is_sound(&branch, branch.events(), &mut specs, self.probe.properties) {
            return Ok(());
        }
        self.reject(from, &branch)
    }

    /// 初めから `from` を通って `branch` に至る実行を、不合格として返す。
    fn reject(&self, from: &Checkpoint, branch: &Run) -> Judged {
        let trace = self.run.story_along(from, branch, &self.title);
        Err(Box::new(Verdict::of(trace, self.rules, self.probe.properties)))
    }
}

/// 長い実行の中の、時刻 `started` に始めた注文の次の手。
/// 期限は遠いので、注文に 10 分かかったら期限まで飛び、終わらなかったことにする。
pub(crate) fn next_move_since(run: &Run, started: Ms) -> Option<Move> {
    match run.world().next_move()? {
        Move::WaitUntil(at) if at > started + 600_000 => Some(Move::WaitUntil(run.setup().limit)),
        next => Some(next),
    }
}

/// `run` が `properties` を守り、新しい出来事 `events` が `specs` に合っているか。
fn is_sound(run: &Run, events: &[Event], specs: &mut Specs, properties: Properties) -> bool {
    !run.world().broken().meets(properties) && events.iter().all(|it| specs.observe(it).is_ok())
}

/// `event` がサーバーの応答なら、そのリクエストと応答。
pub(crate) fn answered(event: &Event) -> Option<(Request, Reply)> {
    match event.what {
        EventKind::Exchanged(Exchange { call: Call::Ask(request), reply, .. }) => {
            Some((request, reply?))
        }
        _ => None,
    }
}

/// 分岐での再起動。ロックサーバーはリース期間を縮めるので、前の期間は記録からしか分からない。
fn shortening(role: Role, loss: Loss) -> Restart {
    Restart { ttl: (role == Role::Lock).then_some(3_000), ..Restart::of(role, loss) }
}

/// `count` 回のディスクの操作の、途中での落ち方。操作が多ければ、[`DETAIL`] 通りほどに間引く。
fn interruptions(role: Role, count: usize) -> impl Iterator<Item = Restart> {
    let count = u8::try_from(count).unwrap_or(u8::MAX);
    (0..count).step_by(usize::from(count) / DETAIL + 1).map(move |done| {
        // 操作の前の電源断では、前の応答までに届けた記録だけが残る。
        // 操作の途中の kill -9 では、書きかけの記録の並びが残る。
        let loss = if done == 0 { Loss::Unsynced } else { Loss::Nothing };
        Restart { operations: Some(done), ..shortening(role, loss) }
    })
}

/// リクエストを送る手 `chosen` を、その途中でサーバーが `restart` のように落ちる手にする。
fn interrupted(chosen: Move, restart: Restart) -> Move {
    let delivery = Delivery::Interrupted(restart);
    match chosen {
        Move::Send(client, request, _) => Move::Send(client, request, delivery),
        Move::Call(client, _) => Move::Call(client, delivery),
        other => other,
    }
}
