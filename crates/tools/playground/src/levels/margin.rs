//! 時計の章の課題。

use clocks::Case;
use lease::LockService;
use properties::Property::OneValid;
use sim::{
    Call, Client, ClientPolicy, DeadlineBasis, Faults, Instruction, Mode, Owner, Plan, Program,
    Time,
};
use snapshots::Role;

use super::part1::{ACQUIRE, WATCHFUL};
use crate::game::Game;
use crate::level::{Level, Switch};
use crate::models::scripted::{Scripted, both};
use crate::models::world::{named, puzzle, world};

/// 本文の例とはリース期間を変えて、式を使わせる。
const CASE: Case = Case { length: 5, ..Case::PAGE };

pub(super) fn levels() -> Vec<Level> {
    let choices = [("0", "なし"), ("1", "1 秒"), ("2", "2 秒"), ("3", "3 秒"), ("4", "4 秒")];
    let (length, percent) = (CASE.length, CASE.ppm() / 10_000);
    vec![Level {
        id: "margin".into(),
        title: "マージンを選ぶ".into(),
        role: Role::Defend,
        goal: format!(
            "{length} 秒のリースで、A の時計が {percent}% 遅く、サービスの時計が {percent}% 速くても、有効な持ち主を 1 人までに保つ。"
        ),
        lesson: format!(
            "式で求めたマージンは {} 秒で、それ以上なら A は失効までにやめる。\
             ただし、マージンを増やした分だけ 1 回の取得で使える時間が減り、延長を送る回数が増える。\
             応答が少し遅れただけで、取得したロックを使えずに捨てることにもなる。",
            CASE.margin()
        ),
        switches: vec![Switch::new("margin", "マージン", &choices)],
        game: Box::new(|settings| drifting(settings.index("margin") as u8)),
    }]
}

fn drifting(margin: u8) -> Box<dyn Game> {
    const ASKS: Program = Program::of(&[Instruction::Ask(Call::Acquire(Mode::Exclusive))]);
    const TAKES: Program = Program::of(&[ACQUIRE]);
    let policy = ClientPolicy { counts: DeadlineBasis::FromAsking(margin), ..WATCHFUL };
    let [slow, fast] = CASE.extremes();
    // 時計の 1 秒未満の端数が元に戻るまでの、どの時刻に取得しても、失効までを調べられる。
    let mut plan = both(&TAKES, policy, CASE.length + Time::from(CASE.one_in));
    plan.clients[0] = Some((&ASKS, policy));
    let plan = Plan { clock: Some((Owner::Client(Client::A), slow)), faults: Faults::NONE, ..plan };
    let model = Scripted::new(world(LockService::new(CASE.length), None), plan);
    puzzle(model.with_service_clock(fast), CASE.length, &[named(OneValid)]).boxed()
}
