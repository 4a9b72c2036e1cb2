//! `cargo finish`。3 人のワーカーに 30 件の注文を処理させ、帳簿を突き合わせる。
//!
//! でたらめな時点の故障は、書き込みの直前のような短い隙間にめったに当たらず、
//! 対策のないプログラムも通してしまう。
//! そこで、どの対策も必ず試されるように急所をねらい、その順序と相手と、
//! 間に挟む故障をシードで決める。

use self::Attack::{CrashBefore, LateWrite, LoseReply, PowerCut, WriteAfterRead};
use crate::api::io::{Order, Verb};
use crate::api::protocol::Role;
use crate::engine::{
    Client, Defence, Delivery, EventKind, Fault, Finding, Move, Properties, Property, Run, Subject,
    Trace,
};
use crate::judge::accidents::{pause_before, until_inspecting};
use crate::judge::explore::nemesis::VERBS;
use crate::judge::explore::outage::cut_power;
use crate::judge::explore::random::Random;
use crate::judge::step::Pace;
use crate::judge::step_table::{LAST_PROGRAM_STEP, STEPS};
use crate::judge::verdict::Verdict;
use crate::process::Backend;

/// 2 人のワーカーに起こす故障。
#[derive(Clone, Copy)]
enum Attack {
    /// 1 人目を書く直前で止め、2 人目が書き終えてから動かす
    LateWrite,
    /// 1 人目を書く直前で止め、2 人目が読んだあとで動かす。
    /// サーバーの指定があれば、その間に電源を落とす。
    WriteAfterRead(Option<Role>),
    /// 1 人目を、この呼び出しの直前で落とす。
    /// サーバーの指定があれば、注文がもう一度届く前に電源を落とす。
    CrashBefore(Verb, Option<Role>),
    /// 1 人目が書き終えたところで、ストアの電源を落とす。注文は、もう届かない
    PowerCut,
    /// 1 人目の、この呼び出しの応答を捨てる
    LoseReply(Verb),
}

/// 1 つにつき、3 人が 1 件ずつ注文を処理する。
const ATTACKS: [Attack; 10] = [
    LateWrite,
    WriteAfterRead(None),
    WriteAfterRead(Some(Role::Lock)),
    WriteAfterRead(Some(Role::Store)),
    CrashBefore(Verb::Ship, None),
    CrashBefore(Verb::Release, Some(Role::Store)),
    PowerCut,
    LoseReply(Verb::Acquire),
    LoseReply(Verb::Write),
    LoseReply(Verb::Ship),
];

/// ワーカーと、それに渡す注文。
#[derive(Clone, Copy)]
struct Assignment {
    client: Client,
    order: Order,
}

/// 故障の中で 30 件の注文を処理する。同じ `seed` なら、同じ注文に同じ故障を入れる。
pub fn finish(subject: &dyn Subject, seed: u64, pace: Pace) -> Verdict {
    let mut random = Random(seed);
    let mut run = pace.begin(subject);
    let mut attacks = ATTACKS;
    random.shuffle(&mut attacks);
    let mut last_id = 0;
    for attack in attacks {
        // 3 人の順番を決め、それぞれに新しい ID の注文を用意する。
        let mut clients = [Client::A, Client::B, Client::C];
        random.shuffle(&mut clients);
        let [first, second, third] = clients.map(|client| {
            last_id += 1;
            // 1〜3 個にする。30 件を合わせても、在庫は足りる。
            let quantity = 1 + random.below(3);
            Assignment {
                client,
                order: Order { id: last_id, quantity, ..run.setup().order(client) },
            }
        });

        // 1 人目と 2 人目には、急所をねらう故障を入れる。
        attack.carry_out(&mut run, first, second, third.client);
        run.settle();

        // 3 人目には、ねらいのない故障を入れる。
        let verb = random.pick(&VERBS);
        let fault = random.pick(STEPS[LAST_PROGRAM_STEP - 1].faults);
        run.start_with(third.client, third.order);
        inject_fault(&mut run, third.client, verb, fault);
        run.settle();
    }
    run.finish();
    let trace = run.trace("3 人のワーカーが、故障の中で 30 件の注文を処理する。");
    // 本物の時計では、判定の側の遅れでも検品が重なりうるので、帳簿だけを問う。
    Verdict::of_harm(trace, Properties::of(&[Property::Books, Property::Progress]))
}

impl Attack {
    /// 初めの 2 人に注文を渡し、故障を起こす。落ちたワーカーの注文は、`spare` に届く。
    ///
    /// `LateWrite` の 1 人目は、止めたままで戻る。続く [`Run::settle`] が、
    /// 2 人目が注文を終えたところで再開させる。
    fn carry_out(self, run: &mut Run, first: Assignment, second: Assignment, spare: Client) {
        // どの故障も、1 人目がねらいの呼び出しをする直前に起こす。
        run.start_with(first.client, first.order);
        match self {
            LateWrite | WriteAfterRead(_) => pause_before(run, first.client, Verb::Write),
            CrashBefore(verb, server) => {
                run.until_before(first.client, verb);
                run.play(Move::Crash(first.client, Some(spare)));
                if let Some(role) = server {
                    cut_power(run, role);
                }
            }
            PowerCut => {
                run.until_before(first.client, Verb::Release);
                cut_power(run, Role::Store);
            }
            LoseReply(verb) => {
                run.until_before(first.client, verb);
                run.play(Move::Call(first.client, Delivery::ReplyLost));
            }
        }

        // ロックサーバーは、1 人目のリースが残っている間に落とす。
        if let WriteAfterRead(Some(Role::Lock)) = self {
            cut_power(run, Role::Lock);
        }

        // `WriteAfterRead` だけは、2 人目が読み終えて検品している間に、1 人目を再開させる。
        // ほかの故障では、2 人目に注文を渡すだけで、あとは成り行きに任せる。
        run.start_with(second.client, second.order);
        if let WriteAfterRead(server) = self {
            until_inspecting(run, second.client);
            // ストアは、2 人目が読んでから、1 人目の古い書き込みが届くまでの間に落とす。
            if server == Some(Role::Store) {
                cut_power(run, Role::Store);
            }
            run.play(Move::Resume(first.client));
        }
    }
}

/// `client` の `verb` の呼び出しに、`fault` を入れる。入れられない組み合わせなら、何も起きない。
fn inject_fault(run: &mut Run, client: Client, verb: Verb, fault: Fault) {
    run.until_before(client, verb);
    let mut moves = Vec::new();
    run.world().inject(fault, Move::Call(client, Delivery::Prompt), &mut moves);
    // 入れ方が複数あれば、最後のものを使う。クラッシュなら、注文は空いているワーカーに届く。
    if let Some(chosen) = moves.last() {
        run.play(*chosen);
    }
}

/// [`finish`] の結果の要約。入れた故障の数と、対策が働いた回数と、試していないことと、結末を述べる。
pub fn summary(verdict: &Verdict, backend: Backend) -> String {
    let trace = &verdict.trace;
    let (restart, untried) = match backend {
        Backend::Postgres => (
            "PostgreSQL のクラッシュ",
            "SQL の文と文の間への割り込みは、ステップ 11 の判定で試した。",
        ),
        _ => (
            "サーバーの再起動",
            "ステップ 6 と 8 と、ステップ 7 の再起動後の待ちは、cargo judge が試す。",
        ),
    };
    let mut text = describe_faults(trace, restart);
    for (defence, sentence) in [
        (Defence::Fenced, "ストアが、新しい書き込みのあとの古い書き込みを拒否した"),
        (Defence::Registered, "ストアが、登録のあとの古い書き込みを拒否した"),
        (Defence::Recovering, "再起動したロックサーバーが、前のリースが切れるまで貸さなかった"),
        (Defence::AppliedOnce, "ストアが、反映済みの注文を見分けた"),
        (Defence::ShippedOnce, "倉庫が、出荷済みの注文を見分けた"),
    ] {
        // PostgreSQL はリースを忘れないので、再起動のあとの拒否は、ふつうの順番待ちである。
        if backend == Backend::Postgres && defence == Defence::Recovering {
            continue;
        }
        text += &format!("{:>3} 回  {sentence}\n", count_defences(trace, defence));
    }
    text += &format!("\n見るのは帳簿だけで、検品の重なりは見ない。\n{untried}\n");
    // `finish` は害だけを問うので、結末の行は必ずある。
    text + &format!("\n{}\n", verdict.ending().unwrap_or_default())
}

/// 実行の題と、入れた故障の数を述べる段落。`restart` は、サーバーを落とす故障の呼び名である。
fn describe_faults(trace: &Trace, restart: &str) -> String {
    let mut stops = 0;
    let mut kills = 0;
    let mut restarts = 0;
    let mut network_faults = 0;
    for event in &trace.events {
        match event.what {
            EventKind::Paused => stops += 1,
            EventKind::Crashed => kills += 1,
            EventKind::Restarted(_) => restarts += 1,
            // 滞っていたリクエストは、送ったときに数えてあるので、届いたときには数えない。
            EventKind::Exchanged(exchange)
                if !matches!(exchange.delivery, Delivery::Prompt | Delivery::Landed) =>
            {
                network_faults += 1;
            }
            _ => {}
        }
    }

    format!(
        "{}\nワーカーの SIGSTOP が {stops} 回、kill -9 が {kills} 回あった。\n\
         {restart}は {restarts} 回、通信の消失と遅れは {network_faults} 回だった。\n\n",
        trace.title
    )
}

/// `defence` が働いた回数。取得は何度も拒否されるので、1 回の再起動につき 1 回と数える。
fn count_defences(trace: &Trace, defence: Defence) -> usize {
    let mut occasions = Vec::new();
    for (index, finding) in trace.findings() {
        if finding != Finding::Defence(defence) {
            continue;
        }
        // 同じ 1 回かどうかを、出来事の添字で見分ける。取得の拒否には、直前の再起動の添字を使う。
        let occasion = if defence == Defence::Recovering {
            trace.events[..index]
                .iter()
                .rposition(|event| matches!(event.what, EventKind::Restarted(_)))
        } else {
            Some(index)
        };
        occasions.push(occasion);
    }
    occasions.dedup();
    occasions.len()
}
