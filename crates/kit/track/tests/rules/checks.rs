//! ステップの判定が、何を試すか。誤ったプログラムが、それをねらう実行で落ちることを確かめる。

use std::sync::atomic::{AtomicU64, Ordering};

use track::engine::{
    Client, Delivery, EventKind, Fault, Harm, Input, Job, Loss, Move, Operation, Output, Run,
    Setup, Subject,
};
use track::judge::{Pace, STEPS, Verdict, explore};
use track::{Call, Name, Program, Reply, Request, Role, Verb};

use crate::programs::{Part, RIGHT, Wrong, reply};

/// サーバーだけを試す実行の題。
const SERVER_ALONE: &str = "サーバーに、リクエストを順に送る。";

/// `subject` がステップ `number` に落ち、その表示に `expected` のすべてがある。
#[track_caller]
fn assert_rejected(number: usize, subject: &dyn Subject, expected: &[&str]) -> Verdict {
    let verdict = *STEPS[number - 1].check(subject).unwrap_err();
    let printed = verdict.to_string();
    assert!(expected.iter().all(|part| printed.contains(part)), "{printed}");
    verdict
}

/// 解答がステップ `number` に通るまでに試された、サーバーだけの列、探索、そのほかの実行の数。
/// 故障の種類や注文が表から抜けると、数が変わる。表を広げたら、ここも書き換える。
fn tried(number: usize) -> [usize; 3] {
    let coverage = STEPS[number - 1].check(&RIGHT).unwrap();
    assert!(!coverage.is_cut_short);
    [coverage.sequences, coverage.runs, coverage.walks]
}

#[test]
fn steps_1_to_7_try_all_that_the_table_lists() {
    assert_eq!(tried(1), [600, 0, 0]);
    assert_eq!(tried(2), [600, 0, 0]);
    assert_eq!(tried(3), [600, 2, 400]);
    assert_eq!(tried(4), [600, 42, 408]);
    assert_eq!(tried(5), [600, 2092, 408]);
    assert_eq!(tried(6), [600, 298, 414]);
    assert_eq!(tried(7), [1200, 414, 419]);
}

#[test]
fn steps_8_and_9_try_all_that_the_table_lists() {
    assert_eq!(tried(8), [0, 1938, 429]);
    assert_eq!(tried(9), [600, 31774, 457]);
}

#[test]
fn a_step_opens_with_its_accident() {
    let frozen_clock = Wrong(|part, input| match *input {
        Input::Request { request, .. } => Some(part.serve(0, request)),
        _ => None,
    });
    assert_rejected(
        2,
        &frozen_clock,
        &["ロックを持ったまま、A が落ちる。", "10 秒の B の取得は拒否"],
    );
}

#[test]
fn an_accident_is_not_mended_by_granting_nobody() {
    let refusing = Program { lock: |_, _| Box::new(|_, _| Reply::Refused), ..RIGHT };
    let harm = STEPS[1].accident(&refusing, Pace::Virtual).harm;
    assert_eq!(harm, Some(Harm::Failed("B は、ロックを取得できなかった。".to_owned().into())));
    assert!(STEPS[1].accident(&RIGHT, Pace::Virtual).is_sound());
}

#[test]
fn a_server_is_tried_alone_and_the_sequence_is_shrunk() {
    let anyone_releases = Wrong(|part, input| match *input {
        Input::Request { now, request: Request::Release { token, .. } } => {
            Some(part.serve(now, Request::Release { name: Name::new("A"), token }))
        }
        _ => None,
    });
    let verdict =
        assert_rejected(1, &anyone_releases, &[SERVER_ALONE, "B は、いまの持ち主ではない"]);
    assert_eq!(verdict.trace.events.len(), 2);
}

#[test]
fn a_server_is_tried_with_other_ttls() {
    let fixed_ttl = Program { lock: |_, disk| (RIGHT.lock)(10_000, disk), ..RIGHT };
    assert_rejected(2, &fixed_ttl, &[SERVER_ALONE, "残りは、リース期間と同じである"]);
}

#[test]
fn a_server_is_tried_until_it_is_old() {
    let tiring = Wrong(|part, _| (part.age > 100).then(|| reply(Reply::Error)));
    assert_rejected(1, &tiring, &[SERVER_ALONE, "処理が、まだない"]);
}

#[test]
fn a_store_gets_the_requests_of_its_step() {
    let unregistering = Wrong(|part, input| match *input {
        Input::Request { now, request: Request::Register { token } } if part.age == 1 => {
            Some(part.serve(now, Request::Register { token: token.min(1) }))
        }
        _ => None,
    });
    assert_rejected(5, &unregistering, &[SERVER_ALONE, "REGISTER"]);
    // 記録から、注文の ID を除く。
    let forgetful = Wrong(|part, input| {
        with_operations(part, input, Role::Store, |all| {
            if let Some(Operation::Append(record)) = all.first_mut() {
                record.truncate(2);
            }
        })
    });
    assert_rejected(9, &forgetful, &[SERVER_ALONE, "もう反映してあるのに"]);
}

/// `role` のサーバーのディスクの操作を、`change` で書き換える。
fn with_operations(
    part: &mut Part,
    input: &Input,
    role: Role,
    change: fn(&mut Vec<Operation>),
) -> Option<Output> {
    if input.recipient() != role.label() {
        return None;
    }
    let mut output = part.feed(input);
    if let Output::Reply { operations, .. } = &mut output {
        change(operations);
    }
    Some(output)
}

#[test]
fn a_power_cut_loses_what_was_not_synced() {
    let unsynced = Wrong(|part, input| {
        with_operations(part, input, Role::Lock, |all| all.retain(|it| *it != Operation::Sync))
    });
    assert_rejected(7, &unsynced, &[SERVER_ALONE, "ロックサーバーが電源断で落ち"]);
}

#[test]
fn a_server_dies_between_two_disk_operations() {
    // 在庫を先に、トークンをあとに記録する。
    let in_two_records = Wrong(|part, input| {
        with_operations(part, input, Role::Store, |all| {
            if let Some(Operation::Append(record)) = all.first() {
                all.insert(0, Operation::Append(vec![record[0], 0]));
            }
        })
    });
    let verdict = assert_rejected(7, &in_two_records, &[SERVER_ALONE, "1 回まで操作したところで"]);
    let is_killed =
        |what: &EventKind| matches!(what, EventKind::Restarted(it) if it.loss == Loss::Nothing);
    assert!(verdict.trace.events.iter().any(|event| is_killed(&event.what)));
}

/// ワーカーが、`verb` の呼び出しのタイムアウトを受けるところか。
fn times_out(part: &Part, input: &Input, verb: Verb) -> bool {
    *input == Input::Answer(None) && part.call.is_some_and(|call| call.verb() == verb)
}

/// タイムアウトした書き込みを、成功とみなす。
const HOPEFUL: Wrong =
    Wrong(|part, input| times_out(part, input, Verb::Write).then(|| part.hear(Reply::Ok)));

#[test]
fn faults_are_searched_and_the_fewest_are_shown() {
    let verdict = assert_rejected(4, &HOPEFUL, &["A の注文 41 は 3 個", "在庫から引いていない"]);
    assert_eq!(verdict.to_string().matches("タイムアウトする").count(), 1);
}

#[test]
fn explore_judges_by_the_last_step() {
    let same_name =
        Wrong(|part, _| (part.call == Some(Call::Random)).then(|| part.hear(Reply::Value(0))));
    let verdict = explore(&same_name, 1, &|| true).unwrap_err();
    assert!(verdict.to_string().contains("取得したトークンではない"), "{verdict}");
}

#[test]
fn a_worker_does_not_wait_for_its_own_lease() {
    let blind = Wrong(|part, input| {
        matches!(input, Input::Answer(Some(Reply::Busy { .. }))).then(|| part.hear(Reply::Refused))
    });
    assert_rejected(6, &blind, &["9.999 秒たっても、A の注文が終わらない"]);
}

#[test]
fn a_worker_gets_a_slow_clock() {
    // 残りを多く聞かせて、2 割のマージンをなくす。
    let no_margin = Wrong(|part, input| match *input {
        Input::Answer(Some(Reply::Granted { token, left })) => {
            Some(part.hear(Reply::Granted { token, left: left * 10 / 8 }))
        }
        _ => None,
    });
    assert_rejected(8, &no_margin, &["20% 遅れて進む", "VALUE 7272", "時刻 10 秒に切れる"]);
}

#[test]
fn a_worker_reads_the_clock_for_each_box() {
    // 2 箱目の前では、時計を読まずに、1 箱目の前に読んだ時刻から求める。
    let reckoning = Wrong(|part, input| {
        if let (Some(Call::Now), Input::Answer(Some(Reply::Value(now)))) = (part.call, input) {
            part.memo = *now;
        }
        if part.call != Some(Call::Inspect) || part.memo > 0 {
            return None;
        }
        part.memo = part.order?.inspection;
        match part.feed(input) {
            Output::Call(Call::Now) => Some(part.hear(Reply::Value(part.memo))),
            output => Some(output),
        }
    });
    assert_rejected(8, &reckoning, &["(止まる)", "前の箱のあと、時計を読んでいない"]);
}

#[test]
fn random_runs_go_beyond_the_search_and_are_shrunk() {
    // 探索の注文の ID は、どれも 32 ビットに収まる。
    let narrow_ids = Wrong(|part, input| match *input {
        Input::Request { now, request: Request::Apply { token, value, order } } => {
            Some(part.serve(now, Request::Apply { token, value, order: order % (1 << 32) }))
        }
        _ => None,
    });
    let verdict = assert_rejected(4, &narrow_ids, &["OK と答えたのに"]);
    let boxes: Vec<u64> = verdict.trace.jobs.iter().map(|job| job.order.boxes).collect();
    assert_eq!(boxes, [1, 1], "{verdict}");
    let printed = verdict.to_string();
    assert!(!printed.contains("止まる") && !printed.contains("タイムアウト"), "{printed}");
}

#[test]
fn random_runs_have_more_faults_than_the_search() {
    let four_tries = Wrong(|part, input| {
        let is_stale = matches!(input, Input::Answer(Some(Reply::Stale { .. })));
        part.memo += u64::from(is_stale || times_out(part, input, Verb::Write));
        (part.memo == 4).then_some(Output::Done)
    });
    assert_rejected(5, &four_tries, &["在庫は 100 個", "在庫から引いていない"]);
}

#[test]
fn random_runs_have_long_leases_on_slow_clocks() {
    let no_margin_if_long = Wrong(|part, input| match *input {
        Input::Answer(Some(Reply::Granted { token, left })) if left > 10_000 => {
            Some(part.hear(Reply::Granted { token, left: left * 10 / 8 }))
        }
        _ => None,
    });
    assert_rejected(8, &no_margin_if_long, &["90 秒である", "20% 遅れて進む", "検品が終わる前に"]);
}

#[test]
fn a_worker_is_kept_waiting() {
    let impatient = Wrong(|part, input| {
        part.memo += u64::from(matches!(input, Input::Answer(Some(Reply::Busy { .. }))));
        (part.memo > 1_000).then_some(Output::Done)
    });
    assert_rejected(3, &impatient, &["管理者がロックを持ち続けている", "A  (注文を終える)"]);
}

#[test]
fn the_same_fault_is_repeated_and_needless_orders_are_dropped() {
    let twenty_tries = Wrong(|part, input| {
        part.memo += u64::from(times_out(part, input, Verb::Write));
        (part.memo == 20).then_some(Output::Done)
    });
    let verdict = assert_rejected(4, &twenty_tries, &["同じ故障が 20 回続く"]);
    assert_eq!(verdict.trace.jobs.len(), 1);
}

#[test]
fn a_worker_that_never_ends_is_given_up() {
    let sleeper = Program {
        worker: |mut io, _, _| {
            Box::pin(async move {
                loop {
                    io.sleep(0).await;
                }
            })
        },
        ..RIGHT
    };
    assert_rejected(3, &sleeper, &["600 秒たっても、A の注文が終わらない"]);
}

#[test]
fn a_holder_that_only_renews_is_blamed_and_not_the_one_who_waits() {
    let hasty = Wrong(|part, _| part.call.filter(|it| it.verb() == Verb::Renew).map(Output::Call));
    assert_rejected(8, &hasty, &["延長できたのに", "500 回繰り返し、A の注文"]);

    let patient = Wrong(|part, _| match part.call?.verb() {
        Verb::Renew => Some(Output::Call(Call::Sleep(7_000))),
        Verb::Sleep if part.order?.quantity == 3 => {
            Some(Output::Call(Call::Ask(Request::Renew { name: Name::new("A-1"), token: 1 })))
        }
        _ => None,
    });
    assert_rejected(8, &patient, &["延長できたのに", "600 秒たっても、A の注文"]);
}

#[test]
fn a_panic_is_a_failure_that_names_the_part() {
    let store = Program { store: |_| Box::new(|_, _| panic!()), ..RIGHT };
    assert_rejected(3, &store, &["✗ ストアがパニックした。"]);
    let lock = Program { lock: |_, _| panic!(), ..RIGHT };
    assert_rejected(1, &lock, &["✗ ロックサーバーがパニックした。"]);
    let worker = Program { worker: |_, _, _| Box::pin(async { panic!() }), ..RIGHT };
    assert_rejected(4, &worker, &["✗ ワーカーがパニックした。"]);
}

#[test]
fn a_worker_awaits_only_its_io() {
    let stuck = Program { worker: |_, _, _| Box::pin(std::future::pending()), ..RIGHT };
    assert_rejected(4, &stuck, &["io の操作ではないものを .await している"]);
}

#[test]
fn the_audit_needs_a_stock() {
    let mute = Program { store: |_| Box::new(|_, _| Reply::Ok), ..RIGHT };
    let mut run = Run::new(&mute, Setup::STORY, &[]);
    run.finish();
    let failure = EventKind::Failed("ストアが、READ に OK を返した。".to_owned().into());
    assert_eq!((run.events()[0].client, &run.events()[0].what), (Client::Admin, &failure));
}

#[test]
fn a_program_must_repeat_itself() {
    static TOKENS: AtomicU64 = AtomicU64::new(1);
    // トークンをグローバル変数から作る。
    let counting = Wrong(|part, input| match part.feed(input) {
        Output::Reply { reply: Reply::Granted { left, .. }, .. } => {
            Some(reply(Reply::Granted { token: TOKENS.fetch_add(1, Ordering::Relaxed), left }))
        }
        output => Some(output),
    });
    // 通った事故も、不合格になった実行も、もう一度動かして確かめる。
    let unrepeatable = "プログラムが、同じ入力に対して前と違う動きをした";
    assert_rejected(2, &counting, &["ロックを持ったまま", unrepeatable]);
    assert_rejected(1, &counting, &[SERVER_ALONE, unrepeatable]);
}

#[test]
fn a_part_that_the_search_brings_back_must_repeat_itself() {
    static STARTS: AtomicU64 = AtomicU64::new(0);
    // 取得の名前を、グローバル変数から作る。
    let counting = Wrong(|part, _| {
        let name = || Reply::Value(STARTS.fetch_add(1, Ordering::Relaxed));
        (part.call == Some(Call::Random)).then(|| part.hear(name()))
    });
    let verdict = explore(&counting, 1, &|| true).unwrap_err();
    assert!(verdict.to_string().contains("ワーカーが、同じ入力に対して前と違う"), "{verdict}");
}

#[test]
fn a_pass_says_what_was_tried() {
    let coverage = STEPS[3].check(&RIGHT).unwrap().to_string();
    assert!(coverage.contains("故障(停止、通信の消失)が 1 つまで"), "{coverage}");
    let cut_short = explore(&RIGHT, 1, &|| false).unwrap();
    assert!(cut_short.runs > 0 && !cut_short.is_complete);
}

#[test]
fn an_order_is_redelivered_to_an_idle_worker_and_a_restock_is_spared() {
    let setup = Setup::STORY;
    let injected = |client, jobs: &[Job]| {
        let mut run = Run::new(&RIGHT, setup, jobs);
        run.start(Client::C);
        run.start(client);
        run.until_before(client, Verb::Acquire);
        let mut moves = Vec::new();
        run.world().inject(Fault::Redeliver, Move::Call(client, Delivery::Prompt), &mut moves);
        moves
    };
    assert_eq!(injected(Client::A, &[]), [Move::Start(Client::B, setup.order(Client::A))]);
    assert_eq!(
        injected(Client::A, &[Job { client: Client::B, at: 9_000, order: setup.order(Client::B) }]),
        []
    );
    assert_eq!(injected(Client::Admin, &[]), []);
}
