//! ずれや進み方の違いを持つ時計。クライアントとサービスは、真の時刻をそれぞれの時計を通してしか知らない。

use crate::types::Time;

/// 1 つの時計。真の時刻 `now` に、`(now * rate.0 + phase) / rate.1 + offset` を指す。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Clock {
    /// 進み方。真の時刻が `rate.1` 進む間に、`rate.0` 進む
    pub rate: (u8, u8),
    /// 時刻 0 に、次の目盛りへ向けて進んでいた端数。単位は秒の `1 / rate.1`
    pub phase: u8,
    /// 足すずれ。単位は秒
    pub offset: i32,
}

impl Clock {
    /// ずれも遅れもない時計。
    pub const RIGHT: Clock = Clock { rate: (1, 1), phase: 0, offset: 0 };

    /// `offset` だけずれた時計。
    #[must_use]
    pub const fn off_by(offset: i32) -> Clock {
        Clock { offset, ..Clock::RIGHT }
    }

    /// 真の時刻が `rate.1` 進む間に、`rate.0` 進む時計。
    #[must_use]
    pub const fn with_rate(rate: (u8, u8)) -> Clock {
        Clock { rate, ..Clock::RIGHT }
    }

    /// 真の時刻が `now` のときに指す時刻。零より前と、表せる範囲の先は指さない。
    #[must_use]
    pub fn reads(self, now: Time) -> Time {
        if self == Clock::RIGHT {
            return now;
        }
        let (ticks, per) = self.rate;
        // 掛け算であふれないように、広い型で計算する。
        let parts = u128::from(now) * u128::from(ticks) + u128::from(self.phase);
        let moved = parts / u128::from(per.max(1));
        let moved = Time::try_from(moved).unwrap_or(Time::MAX);
        moved.saturating_add_signed(i64::from(self.offset))
    }
}
