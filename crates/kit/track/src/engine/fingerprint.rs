//! 状態を 64 ビットに縮めたもの。
//! 探索は、これが等しい状態を同じとみなす(モデル検査器 TLC と同じやり方である)。
//!
//! 標準のハッシュは攻撃に備えるぶん遅く、探索の時間の大半を占めてしまう。

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasherDefault, Hash, Hasher};

/// 入力が 0 でも積が 0 にならないように重ねる数。円周率の小数部である。
const SALT: u64 = 0x243F_6A88_85A3_08D3;
/// ビットを散らすために掛ける奇数。黄金比の小数部である。
const MULTIPLIER: u128 = 0x9E37_79B9_7F4A_7C15;

/// フィンガープリントをキーにする表と、フィンガープリントの集合。
pub(crate) type Map<V> = HashMap<u64, V, BuildHasherDefault<FingerprintHasher>>;
pub(crate) type Set = HashSet<u64, BuildHasherDefault<FingerprintHasher>>;

/// `value` のフィンガープリント。
pub(crate) fn of(value: &impl Hash) -> u64 {
    let mut hasher = FingerprintHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

/// 8 バイトずつ、掛け算の上位と下位の桁を重ねてかき混ぜる。
#[derive(Default)]
pub(crate) struct FingerprintHasher(u64);

impl Hasher for FingerprintHasher {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let word = chunk.iter().fold(0, |word, byte| word << 8 | u64::from(*byte));
            self.write_u64(word);
        }
    }

    fn write_u64(&mut self, word: u64) {
        let product = u128::from(self.0 ^ word ^ SALT) * MULTIPLIER;
        self.0 = product as u64 ^ (product >> 64) as u64;
    }

    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }

    fn finish(&self) -> u64 {
        self.0
    }
}
