//! シードから作った筋書きを、正しいプログラムと誤ったプログラムで実行する。
//! 結末の数と被害者は、モニターを通さずに、実行の出来事と突き合わせる。
#![cfg(test)]

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use scenario::*;
use track::engine::{Action, CallName, Delivery, Event, EventKind, Loss, Script};
use track::{Call, INITIAL_STOCK, Ms, Order, Program, Reply, Request};

/// エンジンや結末の文を変えたら、一度は数千まで広げて動かす。
const SEEDS: Range<u64> = 0..100;

const RIGHT: Program = idempotency::PROGRAM;

/// 反映済みの注文を見分けず、もう一度書く。
const REAPPLYING: Program = Program {
    name: "reapplying",
    store: |disk| {
        let mut store = (RIGHT.store)(disk);
        Box::new(move |now, request| match request {
            Request::Apply { token, value, .. } => store(now, Request::Write { token, value }),
            _ => store(now, request),
        })
    },
    ..RIGHT
};

/// 成功と答えるが、何も書かない。
const IDLE: Program = Program {
    name: "idle",
    store: |_| {
        Box::new(|_, request| request.value().map_or(Reply::Value(INITIAL_STOCK), |_| Reply::Ok))
    },
    ..RIGHT
};

/// プログラムと、そのワーカーが在庫を読む呼び出しと、書く呼び出し。
const PROGRAMS: [(Program, CallName, CallName); 9] = [
    (RIGHT, Register, Apply),
    (RIGHT, Register, Apply),
    (REAPPLYING, Register, Apply),
    (IDLE, Register, Apply),
    (double_acquisition::PROGRAM, Read, Write),
    (double_acquisition::PROGRAM, Read, Write),
    (fencing::PROGRAM, Read, Write),
    (read_modify_write::PROGRAM, Register, Write),
    (clocks::PROGRAM, Register, Write),
];

/// どの注文を何回引いたかが、在庫の数だけから分かる個数。5 進数の桁になっている。
const DIGITS: [u64; 3] = [1, 5, 25];
/// 和や個数が重なって、数だけでは見分けられない個数。
const ALIKE: [u64; 4] = [3, 5, 2, 3];

#[test]
fn random_scripts_are_told_truly() {
    let mut seen = BTreeMap::new();
    for seed in SEEDS {
        let case = Case::new(seed);
        let run = case.play();
        let text = run.timeline();
        let (table, ending) = text.split_once("結末: ").unwrap();
        let books = Books::of(&case.events);
        let verdicts = [
            ("在庫と出荷", (run.stock(), run.shipped()) == (books.stock, books.shipped())),
            ("害の有無", ending.starts_with("【害】") == run.harm().is_some()),
            ("済んでいない注文", case.owns_up(&books, ending)),
            ("結末の数", case.counts_truly(&books, ending)),
            ("済んでいないワーカー", case.names_the_undone(&books, ending)),
            ("被害者", case.blames_truly(&books, ending)),
            ("故障の印", case.draws_every_fault(table)),
            ("正しいプログラム", !case.is_survivable() || run.harm().is_none()),
        ];
        for (name, holds) in verdicts {
            assert!(holds, "{name}、シード {seed}\n{:#?}\n{text}", case.moves());
        }
        for words in ["が消えた", "個と ", "途中で", "合っている", "済んでいない", "再配信"]
        {
            *seen.entry(words).or_insert(0) += usize::from(text.contains(words));
        }
        // 通った時系列まで表示すると、落ちたものが埋もれる。
        std::mem::forget(run);
    }
    println!("{seen:?}");
    assert!(seen.values().all(|count| *count > 0), "一度も起きない結末がある: {seen:?}");
}

/// 線形合同法の乱数。
struct Dice(u64);

impl Dice {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        choices[(self.0 >> 33) as usize % choices.len()]
    }

    fn order(&mut self, quantity: u64) -> Action {
        let (boxes, inspection) = self.pick(&[(1, 2_000), (1, 2_000), (1, 2_000), (2, 2_000)]);
        Action::Order(self.pick(&[A, B, C, Twin]), Order { id: 0, quantity, boxes, inspection })
    }

    /// 注文のほかの手。止めるのは、事故になりやすい書き込みの前を多くする。
    fn moves(&mut self, worker: Worker, read: CallName, write: CallName) -> Vec<Action> {
        let call = self.pick(&[Acquire, read, Inspect, Renew, write, write, Ship, Release]);
        let other = self.pick(&[A, B, C, Twin]);
        let server = self.pick(&[Server::Lock, Server::Store, Server::Store]);
        let loss = self.pick(&[Loss::Nothing, Loss::Unsynced, Loss::Latest(1), Loss::Latest(3)]);
        let late = self.pick(&[Delivery::ReplyLate(3_000), Delivery::ReplyTooLate(60_000)]);
        let choices: [&[Action]; 15] = [
            &[Action::Before(worker, write), Action::Pause(worker)],
            &[Action::Before(worker, call), Action::Pause(worker)],
            &[Action::Call(worker, write, Delivery::Held)],
            &[Action::Call(worker, call, Delivery::Held)],
            &[Action::Call(worker, call, Delivery::ReplyLost)],
            &[Action::Call(worker, call, late)],
            &[Action::Call(worker, Release, Delivery::Prompt)],
            &[Action::Before(worker, call), Action::Crash(worker)],
            &[Action::Before(worker, call), Action::Restart(server, loss)],
            &[Action::Redeliver(worker, other)],
            &[Action::Resume(other)],
            &[Action::Land],
            &[Action::Wait(self.pick(&[1_000, 4_000, 11_000]))],
            &[Action::StepClock(worker, self.pick(&[-2_000, 5_000]))],
            &[Action::Send(other, Request::Read)],
        ];
        self.pick(&choices).to_vec()
    }
}

/// 起こせる手だけからなる筋書きと、その出来事。
struct Case {
    program: &'static Program,
    ttl: Ms,
    view: View,
    quantities: &'static [u64],
    actions: Vec<Action>,
    is_finished: bool,
    events: Vec<Event>,
}

impl Case {
    fn new(seed: u64) -> Case {
        let mut dice = Dice(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15));
        let (program, read, write) = dice.pick(&PROGRAMS.each_ref());
        let mut case = Case {
            program,
            ttl: dice.pick(&[6_000, 10_000]),
            view: dice.pick(&[
                View::DETAILED,
                View::DETAILED,
                View::PLAIN,
                View::LOCK,
                View::MACHINE,
            ]),
            quantities: dice.pick(&[&DIGITS[..], &ALIKE[..]]),
            actions: Vec::new(),
            is_finished: dice.pick(&[true, true, true, false]),
            events: Vec::new(),
        };
        let mut script = case.script();
        for &quantity in case.quantities {
            let order @ Action::Order(worker, _) = dice.order(quantity) else { continue };
            let mut actions = vec![order];
            for _ in 0..dice.pick(&[1, 1, 2, 4]) {
                actions.extend(dice.moves(worker, *read, *write));
            }
            for action in actions {
                let before = script.run().events().len();
                if script.play(action).is_ok() {
                    case.actions.push(action);
                } else if script.run().events().len() > before {
                    // 来なかった呼び出しを待った分だけ進んでいるので、戻す。
                    script = case.script();
                }
            }
        }
        let mut script = case.script();
        if case.is_finished {
            script.finish();
        } else {
            // 結末と比べる在庫を読む。
            script.play(Action::Send(Worker::Admin, Request::Read)).unwrap();
        }
        case.events = script.run().events().to_vec();
        case
    }

    fn script(&self) -> Script<'static> {
        let mut script = Script::new(self.program, self.ttl);
        for action in &self.actions {
            script.play(*action).unwrap();
        }
        script
    }

    fn moves(&self) -> Vec<String> {
        self.actions.iter().map(|it| format!("{it:?}")).collect()
    }

    /// 同じ手を、`Scenario` のメソッドで書く。
    fn play(&self) -> Scenario<'static> {
        let mut run = Scenario::new(self.program).ttl(self.ttl).view(self.view);
        for action in &self.actions {
            match *action {
                Action::Order(worker, it) => {
                    run.long_order(worker, it.quantity, it.boxes, it.inspection);
                }
                Action::Redeliver(from, to) => run.redeliver(from, to),
                Action::Before(worker, call) => run.before(worker, call),
                Action::Call(worker, call, Delivery::Held) => run.hold(worker, call),
                Action::Call(worker, call, Delivery::ReplyLost) => run.lose(worker, call),
                Action::Call(
                    worker,
                    call,
                    Delivery::ReplyLate(by) | Delivery::ReplyTooLate(by),
                ) => {
                    run.delay(worker, call, by);
                }
                Action::Call(worker, call, _) => run.after(worker, call),
                Action::Land => run.land(),
                Action::Pause(worker) => run.pause(worker),
                Action::Resume(worker) => run.resume(worker),
                Action::Crash(worker) => run.crash(worker),
                Action::Wait(duration) => run.wait(duration),
                Action::Send(worker, request) => run.send(worker, &request.to_string()),
                Action::Restart(server, Loss::Nothing) => run.restart(server),
                Action::Restart(server, Loss::Unsynced) => run.cut_power(server),
                Action::Restart(server, Loss::Latest(count)) => run.roll_back(server, count),
                Action::StepClock(worker, by) => run.step_clock(worker, by),
            }
        }
        if self.is_finished {
            run.finish();
        }
        run
    }

    /// 正しいプログラムに、それが耐えるはずの故障だけを起こしたか。
    fn is_survivable(&self) -> bool {
        let is_fatal = |it: &Action| {
            matches!(it, Action::Restart(_, Loss::Latest(_)) | Action::StepClock(_, ..0))
        };
        self.program.name == RIGHT.name && !self.actions.iter().any(is_fatal)
    }

    /// 済んでいない注文があれば、うまくいったとは言わない。読者の見せ方なら、済んでいないと言う。
    fn owns_up(&self, books: &Books, ending: &str) -> bool {
        let is_done = books.stock + books.ordered() == INITIAL_STOCK
            && books.orders.values().all(|it| it.shipped == it.quantity);
        let is_harmed = ending.starts_with("【害】");
        if is_done {
            return is_harmed || !ending.contains("済んでいない");
        }
        if self.is_finished {
            return is_harmed;
        }
        let is_owned = is_harmed || ending.contains("済んでいない") || !self.view.tells_every_harm;
        is_owned && !ending.contains("合っている")
    }

    /// 済んでいないと挙げるのは、在庫から引かれていないか、出荷していない注文である。
    fn names_the_undone(&self, books: &Books, ending: &str) -> bool {
        let Some((sentence, _)) = ending.split_once(" の注文は、済んでいない") else {
            return true;
        };
        let names = sentence.rsplit_once('。').unwrap().1.split(" と ");
        let is_undone =
            |it: &&Entry| it.shipped < it.quantity || !is_taken(it.quantity, books.stock);
        let undone = books.orders.values().filter(is_undone).map(|it| it.recipient);
        self.quantities != DIGITS || names.eq(undone)
    }

    /// 結末が最後に述べる在庫は本当の在庫で、正しい在庫は、注文を 1 回ずつ引いたものである。
    fn counts_truly(&self, books: &Books, ending: &str) -> bool {
        let ending = ending.replace("在庫は正しく ", "在庫は ");
        let Some((_, last)) = ending.rsplit_once("在庫は ") else { return true };
        let taken = if books.is_audited { books.ordered() } else { books.accepted() };
        let right = last.split_once("正しくは ").map(|(_, rest)| number(rest));
        number(last) == books.stock
            && right.is_none_or(|right| right + taken == INITIAL_STOCK && right != books.stock)
    }

    /// 消えたと述べる個数は、そのワーカーが引いたもので、合わせると在庫の差になる。
    fn blames_truly(&self, books: &Books, ending: &str) -> bool {
        let Some((sentence, _)) = ending.split_once(" 個が消えた") else { return true };
        let (_, sentence) = sentence.rsplit_once("在庫は ").unwrap();
        let (numbers, victims) = sentence.split_once("で、").unwrap();
        let stock = number(numbers);
        let right = number(numbers.split_once("正しくは ").unwrap().1);
        let victims = victims.split(" 個と ").map(|it| it.split_once(" の ").unwrap());
        let victims: Vec<_> = victims.map(|(name, count)| (name, number(count))).collect();
        let is_absent = |count| self.quantities != DIGITS || !is_taken(count, stock);
        let is_victim = |&(name, count): &(&str, u64)| {
            books.orders.values().any(|it| it.quantity == count && it.writers.contains(name))
                && is_absent(count)
        };
        victims.iter().all(is_victim) && right + victims.iter().map(|it| it.1).sum::<u64>() == stock
    }

    /// 筋書きの起こした故障は、どれも表にある。長くて省いた表は、問わない。
    fn draws_every_fault(&self, table: &str) -> bool {
        let is_fault = |action: &&Action| match action {
            Action::Call(_, _, delivery) => *delivery != Delivery::Prompt,
            Action::Redeliver(..) | Action::Pause(_) | Action::Crash(_) => true,
            Action::Restart(..) | Action::StepClock(..) => true,
            _ => false,
        };
        let faults = self.actions.iter().filter(is_fault).count();
        table.contains("手を省いた") || table.matches("【故障】").count() == faults
    }
}

/// [`DIGITS`] のうち `quantity` 個の注文が、在庫 `stock` から引いてあるか。
fn is_taken(quantity: u64, stock: u64) -> bool {
    !((INITIAL_STOCK - stock) / quantity).is_multiple_of(5)
}

/// `text` の先頭の数。
fn number(text: &str) -> u64 {
    text.split(' ').next().unwrap().parse().unwrap()
}

/// 出来事から数え直した帳簿。
#[derive(Default)]
struct Books {
    /// 最後にストアが答えた在庫
    stock: u64,
    is_audited: bool,
    orders: BTreeMap<u64, Entry>,
}

#[derive(Default)]
struct Entry {
    /// 最初に受け取ったワーカー
    recipient: &'static str,
    quantity: u64,
    /// 書き込みに `OK` と答えられたワーカー
    writers: BTreeSet<&'static str>,
    shipped: u64,
}

impl Books {
    fn of(events: &[Event]) -> Books {
        let mut books = Books::default();
        let mut keys = BTreeSet::new();
        for event in events {
            let reply = event.exchange().and_then(|it| Some((it.call, it.reply?)));
            if let (EventKind::Audited(stock), _) | (_, Some((Call::Ask(_), Reply::Value(stock)))) =
                (&event.what, &reply)
            {
                books.stock = *stock;
            }
            books.is_audited = matches!(event.what, EventKind::Audited(_));
            let Some(order) = event.order else { continue };
            let (recipient, quantity) = (event.client.label(), order.quantity);
            let entry = Entry { recipient, quantity, ..Entry::default() };
            let entry = books.orders.entry(order.id).or_insert(entry);
            match reply {
                Some((Call::Ask(request), Reply::Ok)) if request.value().is_some() => {
                    entry.writers.insert(event.client.label());
                }
                Some((Call::Ship { quantity, key }, _)) if key.is_none_or(|it| keys.insert(it)) => {
                    entry.shipped += quantity;
                }
                _ => {}
            }
        }
        books
    }

    fn ordered(&self) -> u64 {
        self.orders.values().map(|it| it.quantity).sum()
    }

    fn accepted(&self) -> u64 {
        self.orders.values().filter(|it| !it.writers.is_empty()).map(|it| it.quantity).sum()
    }

    fn shipped(&self) -> u64 {
        self.orders.values().map(|it| it.shipped).sum()
    }
}
