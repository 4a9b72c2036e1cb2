//! シードで決まる乱数。

use std::ops::Range;

use rand_pcg::Pcg32;
use rand_pcg::rand_core::{RngCore as _, SeedableRng as _};

pub struct Dice(Pcg32);

/// `count` 個のシード。`FULL=1` なら、その 20 倍である。
pub fn seeds(count: u64) -> Range<u64> {
    0..if std::env::var("FULL").is_ok_and(|it| it == "1") { 20 * count } else { count }
}

impl Dice {
    pub fn new(seed: u64) -> Dice {
        Dice(Pcg32::seed_from_u64(seed))
    }

    pub fn below(&mut self, limit: u64) -> u64 {
        u64::from(self.0.next_u32()) % limit
    }

    pub fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    pub fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize]
    }
}
