//! 見た状態の集まり。
//!
//! 状態の型は、1 つで 1 KB 近くになることがある。
//! 何百万個もそのまま置くとメモリに収まらないので、`Hash` が書き出す値の列を覚える。
//! ハッシュ値に縮めるのではないから、違う状態を同じと見誤ることはない。

use std::collections::HashSet;
use std::hash::{BuildHasher as _, Hash, Hasher};

use rustc_hash::FxBuildHasher;

/// 見た状態を、`Hash` の書き出した値の列で覚える。
#[derive(Default)]
pub(crate) struct Seen {
    states: HashSet<Box<[u8]>, FxBuildHasher>,
    /// いま調べている状態の列。確保し直さないように、使い回す
    written: HashInput,
}

impl Seen {
    /// `state` を覚える。初めて見る状態なら `true`。
    pub(crate) fn insert(&mut self, state: &impl Hash) -> bool {
        state.hash(&mut self.written);
        self.insert_written()
    }

    /// `written` の列を覚え、次の状態のために空にする。初めて見る列なら `true`。
    ///
    /// 型引数のない関数に分けると、最適化しない章から呼んでも、表を引くところは速い。
    fn insert_written(&mut self) -> bool {
        let bytes = self.written.0.as_slice();
        let is_new = !self.states.contains(bytes);
        if is_new {
            self.states.insert(bytes.into());
        }
        self.written.0.clear();
        is_new
    }
}

/// `Hash` が書き出した値の列。
#[derive(Default)]
struct HashInput(Vec<u8>);

impl Hasher for HashInput {
    fn write(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    /// 状態の中の数は、ほとんどが小さい。
    /// 255 未満は 1 バイトで、それ以上は 255 に続く 8 バイトで書く。
    fn write_u64(&mut self, number: u64) {
        let first = u8::try_from(number).unwrap_or(u8::MAX);
        self.0.push(first);
        if first == u8::MAX {
            self.write(&number.to_le_bytes());
        }
    }

    fn write_usize(&mut self, number: usize) {
        self.write_u64(number as u64);
    }

    /// `Hasher` が求めるので実装するが、[`Seen`] は呼ばない。
    fn finish(&self) -> u64 {
        FxBuildHasher.hash_one(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn small_and_large_numbers_are_never_taken_for_each_other() {
        let mut seen = Seen::default();
        // 1 バイトで書ける境目の前後と、下位のバイトが印の 255 と同じ数を組み合わせる。
        for first in [0, 254, 255, 256, 511, u64::MAX] {
            for second in [0, 254, 255, 256, 511, u64::MAX] {
                assert!(seen.insert(&(first, second)), "{first}, {second}");
                assert!(!seen.insert(&(first, second)), "{first}, {second}");
            }
        }
    }
}
