//! ノードの配置と、配置で決まる、耐えられる故障と取得の時間。

use Zone::{America, EastA, EastB, EastC, West};

/// ゾーン。東日本のリージョンに 3 つ、西日本と米国西部のリージョンに 1 つずつある。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zone {
    /// 東日本のゾーン a
    EastA,
    /// 東日本のゾーン b
    EastB,
    /// 東日本のゾーン c
    EastC,
    /// 西日本
    West,
    /// 米国西部
    America,
}

/// 東日本のリージョンのゾーン。
pub const EAST: [Zone; 3] = [EastA, EastB, EastC];
/// リージョンごとのゾーン。
pub const REGIONS: [&[Zone]; 3] = [&EAST, &[West], &[America]];

impl Zone {
    /// すべてのゾーン。
    pub const ALL: [Zone; 5] = [EastA, EastB, EastC, West, America];

    /// 図に出す名前。
    pub(crate) fn name(self) -> &'static str {
        match self {
            EastA => "東 a",
            EastB => "東 b",
            EastC => "東 c",
            West => "西日本",
            America => "米国",
        }
    }

    /// `other` との往復時間。単位はミリ秒。
    ///
    /// 出典: Azure の公表値(2026-07-02 までの 30 日の中央値)の、2 つの向きの大きいほう。
    fn round_trip(self, other: Zone) -> u64 {
        // 同じゾーンの中は、公表値がないので 1 とおく。
        if self == other {
            return 1;
        }
        match (self, other) {
            (West, America) | (America, West) => 120,
            // ここから下では、`_` は東日本のゾーンである。
            (America, _) | (_, America) => 110,
            (West, _) | (_, West) => 11,
            // 同じリージョンのゾーンの間は、目標値を使う。
            _ => 2,
        }
    }
}

/// ノードの配置。
#[derive(Clone, Copy, Debug)]
pub struct Placement {
    /// 図と表に出す名前
    pub name: &'static str,
    /// ノードごとのゾーン
    pub nodes: &'static [Zone],
}

/// 東日本の 1 つのゾーンに、すべてのノード。
pub const ONE_ZONE: Placement =
    Placement { name: "1 ゾーンに 3 ノード", nodes: &[EastA; 3] };
/// 東日本の 3 つのゾーンに、1 ノードずつ。
pub const THREE_ZONES: Placement = Placement { name: "3 ゾーンに 3 ノード", nodes: &EAST };
/// 東日本に 3 ノード、西日本に 2 ノード。
pub const TWO_REGIONS: Placement = Placement {
    name: "2 リージョンに 5 ノード",
    nodes: &[EastA, EastB, EastC, West, West],
};
/// 東日本と西日本に 2 ノードずつ、米国西部に 1 ノード。
pub const THREE_REGIONS: Placement = Placement {
    name: "3 リージョンに 5 ノード",
    nodes: &[EastA, EastB, West, West, America],
};

impl Placement {
    /// `zones` にあるノードの数。
    pub(crate) fn count(&self, zones: &[Zone]) -> usize {
        self.nodes.iter().filter(|zone| zones.contains(zone)).count()
    }

    /// `lost` のゾーンが止まるか届かなくなっても、残りのノードで過半数になるか。
    #[must_use]
    pub fn survives(&self, lost: &[Zone]) -> bool {
        self.nodes.len() - self.count(lost) > self.nodes.len() / 2
    }

    /// 東日本のゾーン a からの取得の通信にかかる時間を、どのノードがリーダーかごとに返す。
    /// 単位はミリ秒。
    ///
    /// リーダーまでの 1 往復と、リーダーが自分を含む過半数にコピーする 1 往復の和である。
    #[must_use]
    pub fn acquire_times(&self) -> Vec<u64> {
        let mut times = Vec::new();
        for leader in self.nodes {
            let mut copies: Vec<u64> = self.nodes.iter().map(|it| leader.round_trip(*it)).collect();
            copies.sort_unstable();
            // リーダー自身も含めて近い順に並べると、中央のノードに届いた時点で過半数になる。
            times.push(EastA.round_trip(*leader) + copies[copies.len() / 2]);
        }
        times
    }
}
