//! 調べるモデルと、性質を見張るもの。

use std::hash::Hash;

/// 探索できる状態機械。同じ状態に同じ手を与えたら、いつも同じ結果を返すこと。
pub trait Model {
    /// 状態。探索は `Hash` の書き出す値で状態を見分けるので、`Hash` は derive する
    type State: Clone + Eq + Hash;
    /// 1 手
    type Action: Copy + Eq + Hash;
    /// 1 手で起きたこと。性質は、これだけから判定する
    type Event;

    /// 初期状態。1 つだけなので、初期値がいくつもあるなら、最初の手で選ばせる。
    fn start(&self) -> Self::State;

    /// `state` で起こりうる手を、`out` の後ろに並べる。並びの順は、同じ長さの反例のうちどれを
    /// 選ぶかも決める。
    fn actions(&self, state: &Self::State, out: &mut Vec<Self::Action>);

    /// 1 手を実行して、起きたことを `events` の後ろに並べる。起こりえない手なら `false`。
    /// そのときの状態は捨てられる。
    fn step(
        &self,
        state: &mut Self::State,
        action: Self::Action,
        events: &mut Vec<Self::Event>,
    ) -> bool;

    /// この範囲で済むはずの処理のそれぞれが、`before` から `after` への 1 手で済んだか。
    ///
    /// 何もしない設計は、どの性質も破らない。そこで探索は、ここに挙げた処理ごとに、それが済む順序を
    /// 1 つ探す。どの順序でもいつかは済むこと(活性)までは確かめない。
    /// 1 人だけが動ける設計を通さないように、全員の処理と、すべてを終えることを挙げる。
    /// どの手でも、同じ処理を同じ順に返す。済まない処理がいくつもあれば、先のものを知らせる。
    fn progress(
        &self,
        before: &Self::State,
        action: Self::Action,
        after: &Self::State,
        events: &[Self::Event],
    ) -> Vec<Milestone>;
}

/// 1 つの処理の、(どの順序でも済まないときに述べる言葉, この手で済んだか)。
/// 言葉は、「B が書けない」のように書く。
pub type Milestone = (&'static str, bool);

/// 性質を見張るもの。起きたことを順に聞き、破られた性質を数え上げる。
///
/// 覚えていることは、状態の一部になる。先の判定に効かないことまで覚えると、
/// 同じ状態が違う状態に見えて、状態が増える。
pub trait Monitor<E> {
    /// 覚えていること
    type Memory: Clone + Eq + Hash;

    /// まだ何も起きていないときの、覚えていること。
    fn start(&self) -> Self::Memory;

    /// `event` を聞き、破られた性質を `broken` に加える。
    fn observe(&self, memory: &mut Self::Memory, event: &E, broken: &mut Violations);
}

/// 破られた性質の集まり。性質は番号で指し、番号 n を n 番目のビットで表す。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Violations(u32);

impl Violations {
    /// 何も破られていない。
    pub const NONE: Violations = Violations(0);
    /// 見分けられる性質の数。
    pub const CAPACITY: usize = u32::BITS as usize;

    /// 番号 `property` の性質が破られた。
    ///
    /// # Panics
    /// 番号が [`Violations::CAPACITY`] 以上のとき。
    pub fn add(&mut self, property: usize) {
        assert!(property < Violations::CAPACITY, "性質の番号 {property} は大きすぎる");
        self.0 |= 1 << property;
    }

    /// 番号 `property` の性質が破られたか。
    #[must_use]
    pub fn has(self, property: usize) -> bool {
        property < Violations::CAPACITY && self.0 & (1 << property) != 0
    }

    /// 何も破られていないか。
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// どちらかで破られた性質(和集合)。
    #[must_use]
    pub fn and(self, other: Violations) -> Violations {
        Violations(self.0 | other.0)
    }

    /// `other` にもあるもの(積集合)。
    #[must_use]
    pub fn within(self, other: Violations) -> Violations {
        Violations(self.0 & other.0)
    }

    /// `other` にあるものを除いたもの(差集合)。
    #[must_use]
    pub fn without(self, other: Violations) -> Violations {
        Violations(self.0 & !other.0)
    }

    /// 破られた性質の番号。小さい順。
    pub fn iter(self) -> impl Iterator<Item = usize> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            if rest == 0 {
                return None;
            }
            let next = rest.trailing_zeros() as usize;
            // いちばん下の、立っているビットを消す。
            rest &= rest - 1;
            Some(next)
        })
    }
}

impl FromIterator<usize> for Violations {
    fn from_iter<I: IntoIterator<Item = usize>>(properties: I) -> Violations {
        let mut broken = Violations::NONE;
        for property in properties {
            broken.add(property);
        }
        broken
    }
}

/// 起きたことの記録を、探索と同じ見張りで判定する。
///
/// 性質ごとに、初めて破った出来事の添字と、性質の番号の組を返す。破られた順に並ぶ。
pub fn judge<E, M: Monitor<E>>(monitor: &M, history: &[E]) -> Vec<(usize, usize)> {
    let mut memory = monitor.start();
    let mut known = Violations::NONE;
    let mut found = Vec::new();
    for (at, event) in history.iter().enumerate() {
        let mut broken = Violations::NONE;
        monitor.observe(&mut memory, event, &mut broken);
        found.extend(broken.without(known).iter().map(|property| (at, property)));
        known = known.and(broken);
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broken(properties: &[usize]) -> Violations {
        properties.iter().copied().collect()
    }

    #[test]
    fn what_is_broken_is_a_set() {
        // 31 は最大の番号で、32 は範囲の外である。
        let one = broken(&[0, 3]);
        let other = broken(&[3, 31]);
        assert!(one.has(0) && one.has(3) && !one.has(1) && !one.has(32));
        assert_eq!(one.and(other), broken(&[0, 3, 31]));
        assert_eq!(one.within(other), broken(&[3]));
        assert_eq!(one.without(other), broken(&[0]));
        assert_eq!(one.and(other).iter().collect::<Vec<_>>(), [0, 3, 31]);
        assert!(Violations::NONE.is_empty() && !one.is_empty() && broken(&[]).is_empty());
    }
}
