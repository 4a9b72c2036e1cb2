//! 期待する保証と、そのモニター。起きた出来事だけから判定し、レプリカの中は見ない。

use model_check::{Monitor, Violations};

use crate::cluster::{Event, Writer};

/// レプリカ全体に期待する保証。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// 成功した書き込みより古い値は、そのあとの読み取りに返らない
    DoneIsRead,
    /// 新しい持ち主の書き込みが成功したあとは、古い持ち主に成功が返らない
    ZombieNeverSucceeds,
}

impl Guarantee {
    /// すべて。番号の順。
    pub const ALL: [Guarantee; 2] = [Guarantee::DoneIsRead, Guarantee::ZombieNeverSucceeds];

    /// 表の見出し。
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Guarantee::DoneIsRead => "成功した値は読める",
            Guarantee::ZombieNeverSucceeds => "ゾンビは成功しない",
        }
    }
}

/// すべての保証を判定する。
#[derive(Clone, Copy, Debug)]
pub struct GuaranteeMonitor;

impl Monitor<Event> for GuaranteeMonitor {
    /// 書き込みに成功したうちで、いちばん新しい持ち主
    type Memory = Option<Writer>;

    fn start(&self) -> Self::Memory {
        None
    }

    fn observe(&self, done: &mut Self::Memory, event: &Event, broken: &mut Violations) {
        match *event {
            Event::Done(writer) if Some(writer) < *done => {
                broken.add(Guarantee::ZombieNeverSucceeds as usize);
            }
            Event::Done(writer) => *done = Some(writer),
            Event::Read(stock) if Writer::of(stock) < *done => {
                broken.add(Guarantee::DoneIsRead as usize);
            }
            Event::Read(_) | Event::Landed { .. } => {}
        }
    }
}
