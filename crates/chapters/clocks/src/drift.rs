//! ドリフトの上限からマージンを求める。

use std::time::Duration;

use chart::Table;

/// 期間 `lease` のリースから引くマージン。`ppm` はドリフトの上限で、1% なら 10,000。
#[must_use]
pub fn margin(lease: Duration, ppm: u32) -> Duration {
    // サービスの時計が速く、自分の時計が遅い場合の差。
    // ドリフトの上限を ρ として、期間 × (1 − (1 − ρ) / (1 + ρ)) を整理した式である。
    lease * 2 * ppm / (1_000_000 + ppm)
}

/// 調べるリースと、ドリフトの上限。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Case {
    /// リース期間。単位は秒
    pub length: u64,
    /// 時計は、この秒数につき最大で 1 秒進むか遅れる
    pub one_in: u8,
}

impl Case {
    /// 本文で式を導く例。
    pub const PAGE: Case = Case { length: 10, one_in: 4 };

    /// ドリフトの上限。単位は ppm。
    #[must_use]
    pub fn ppm(self) -> u32 {
        1_000_000 / u32::from(self.one_in)
    }

    /// 式で求めたマージン。単位は秒で、端数は切り捨てる。
    #[must_use]
    pub fn margin(self) -> u64 {
        margin(Duration::from_secs(self.length), self.ppm()).as_secs()
    }
}

/// 水晶発振器の誤差。単位は ppm。出典: Microsoft の "Acquiring high-resolution time stamps"。
const CRYSTAL: u32 = 50;
/// Linux で時計の速さを変えられる上限。単位は ppm。出典: chrony 4.8 の chrony.conf(5)。
const LINUX_LIMIT: u32 = 100_000;

/// chrony を動かす Linux の、ドリフトの上限。引数は同じ名前の設定で、単位はどれも ppm。
fn under_chrony(maxslewrate: u32, maxdrift: u32) -> u32 {
    (maxslewrate + maxdrift).min(LINUX_LIMIT) + CRYSTAL
}

/// 時刻同期の設定ごとの、10 秒のリースのマージン。ミリ秒に切り上げる。
pub(crate) fn real_margins() -> Table {
    // 時刻を補正する速さを、既定より小さく抑えた設定。
    let maxslewrate = 1_000;
    let maxdrift = 500;
    let bounds = [
        ("時刻同期なし(水晶の誤差だけ)".to_owned(), CRYSTAL),
        (
            format!("chrony(maxslewrate {maxslewrate}、maxdrift {maxdrift})"),
            under_chrony(maxslewrate, maxdrift),
        ),
        // 2 つの数は、chrony.conf(5) にある既定値である。
        ("chrony(既定の設定)".to_owned(), under_chrony(83_333, 500_000)),
    ];
    let lease = Duration::from_secs(10);
    let rows = bounds.map(|(name, ppm)| {
        let millis = margin(lease, ppm).as_nanos().div_ceil(1_000_000);
        let [ppm, millis] = [ppm as usize, millis as usize].map(chart::grouped);
        [name, format!("{ppm} ppm"), format!("{millis} ミリ秒")]
    });
    let heading = format!("{} 秒のリースのマージン", lease.as_secs());
    Table::of(["時刻同期の設定", "ドリフトの上限", &heading], rows)
}
