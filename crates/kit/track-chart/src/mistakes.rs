//! ワーカーの思い違いと、抜けている確認を、印にする。
//! ワーカーの中は見えないので、時計をいつ読んだかと、何を聞いて何をしたかから決める。

use track::engine::Event;
use track::{Call, Ms, Reply, Request};

use crate::draft::Draft;

impl Draft {
    /// `event` の呼び出しに誤りが現れていれば、その手に印を足す。
    pub(crate) fn mark_mistake(&mut self, event: &Event, call: Call) {
        let has_lock = self.actor(event.client).belief.is_some();
        match call {
            Call::Now => self.mark_late_count(event),
            Call::Inspect => self.mark_overrun(event),
            Call::Ask(Request::Read) if !has_lock && self.pen.has_words() => {
                self.pen.mark(event.client.label(), "ロックなしで進む", "ロックは持っていない。");
            }
            _ => {}
        }
    }

    /// 取得の応答のあとで初めて時計を読んだワーカーは、そこからしか期限を数えられない。
    fn mark_late_count(&mut self, &Event { at, client, .. }: &Event) {
        let actor = self.actor(client);
        let has_read_before = std::mem::replace(&mut actor.has_read_clock, true);
        let Some(Reply::Granted { left, .. }) = actor.late_reply else { return };
        if has_read_before {
            return;
        }
        let label = format!("期限 {} のつもり", self.time(at + left));
        let predicate = format!("はここから数え、期限を {}だと思った。", self.when(at + left));
        self.mark(client, &label, &predicate);
    }

    /// リースをはみ出す検品に、終わる時刻と、ワーカーがそれに気づかないわけを添える。
    fn mark_overrun(&mut self, &Event { at, client, .. }: &Event) {
        let actor = *self.actor(client);
        let is_overrun = |expiry: Ms| expiry < actor.inspecting_until;
        if !self.monitor.expiry(client).is_some_and(is_overrun) {
            return;
        }
        let lane = client.label();
        self.pen.mark(lane, &format!("{}まで", self.when(actor.inspecting_until)), "");
        if !actor.has_read_clock {
            self.pen.mark(lane, "期限を見ない", "期限は確かめていない。");
        } else if actor.clock_step != 0 {
            let believed = self.when(at.saturating_add_signed(actor.clock_step));
            let words = format!("{client} の時計では、まだ {believed}である。");
            self.pen.mark(lane, &format!("今は {believed}のつもり"), &words);
        }
    }
}
