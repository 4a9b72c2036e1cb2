//! 出来事を順に受け取り、破られた性質を報告するモニター。

use model_check::{Monitor, Violations};

use crate::event::{Event, ObservedEvent};
use crate::property::Property;
use crate::types::{Client, Token};

/// [`Property`] を判定する。ロックや資源の中は見ないので、どのモデルにも使える。
#[derive(Clone, Copy, Debug)]
pub struct PropertyMonitor {
    /// 判定する性質
    pub asked: Violations,
}

/// 起きたことのうち、先の判定に要るもの。探索では、これも状態の一部になる。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct MonitorMemory {
    /// 配られたうちで最大のトークン
    granted: Token,
    /// 受理された書き込みのうちで、いちばん大きい [`ObservedEvent::grant`]
    accepted: u64,
    /// 最後に受理された値を書いた人
    current: Option<Client>,
    /// いちばん大きい [`ObservedEvent::grant`]。[`Property::NewestServed`] を問うときだけ覚える
    newest: u64,
}

impl PropertyMonitor {
    /// `property` だけを判定する。
    #[must_use]
    pub fn only(property: Property) -> PropertyMonitor {
        PropertyMonitor { asked: [property].into_iter().collect() }
    }
}

impl Monitor<ObservedEvent> for PropertyMonitor {
    type Memory = MonitorMemory;

    fn start(&self) -> MonitorMemory {
        Default::default()
    }

    fn observe(
        &self,
        memory: &mut MonitorMemory,
        observed: &ObservedEvent,
        broken: &mut Violations,
    ) {
        let found = memory.observe(observed);
        // 問わない性質のために覚えると、探索の状態が増える。
        if self.asked.has(Property::NewestServed as usize) {
            memory.newest = memory.newest.max(observed.grant);
        }
        // 問われた性質だけを、これまでに破れたものに足す。
        *broken = broken.and(found.within(self.asked));
    }
}

impl MonitorMemory {
    /// `observed` を覚え、それが破った性質を返す。
    fn observe(&mut self, observed: &ObservedEvent) -> Violations {
        let ObservedEvent { event, grant, valid } = *observed;
        let mut found = Violations::NONE;
        if valid.is_many() {
            found.add(Property::OneValid as usize);
        }

        // `OneValid` のほかは、出来事の種類ごとに、覚えてあることと比べる。
        match event {
            Some(Event::Acquired { token, .. }) => {
                if token <= self.granted {
                    found.add(Property::TokensIncrease as usize);
                }
                self.granted = self.granted.max(token);
            }
            Some(Event::Accepted { by, base }) => {
                if grant < self.accepted {
                    found.add(Property::AcceptedNeverGoBack as usize);
                }
                if base != self.current {
                    found.add(Property::NoLostUpdate as usize);
                }
                self.accepted = self.accepted.max(grant);
                self.current = Some(by);
            }
            // `newest` を覚えていないときの誤った報告は、呼び出し元が `asked` で除く。
            Some(Event::Rejected) if grant == self.newest => {
                found.add(Property::NewestServed as usize);
            }
            _ => {}
        }
        found
    }
}
