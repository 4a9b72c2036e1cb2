//! 筋書きの名前。手順は、`lockcheck` の `scripts` にある。

use serde::{Deserialize, Serialize};

/// 1 行に 1 つずつ並べた「型の中の名前、`--scenario` に書く名前、説明」から、
/// [`Scenario`] を定義する。既定の筋書きには、`#[default]` をつける。
macro_rules! scenarios {
    ($($(#[$default:meta])? $variant:ident $name:literal $title:literal,)*) => {
        /// 故障を起こす場面。単純なものから順に並ぶ。
        #[derive(
            Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize,
        )]
        pub enum Scenario {
            $(#[doc = $title] #[serde(rename = $name)] $(#[$default])? $variant,)*
        }

        impl Scenario {
            /// すべての筋書き。
            pub const ALL: &[Scenario] = &[$(Scenario::$variant),*];

            /// `--scenario` に書く名前。
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Scenario::$variant => $name,)* }
            }

            /// 何をする場面か。
            #[must_use]
            pub fn title(self) -> &'static str {
                match self { $(Scenario::$variant => $title,)* }
            }
        }
    };
}

scenarios! {
    #[default]
    Basic "basic" "順に使う。持っていない解放や、二度目の取得も送る",
    Contend "contend" "3 つのクライアントが、同時の取得を繰り返す",
    Queue "queue" "2 つのクライアントが、TTL より長く待つ",
    Long "long" "TTL の 12 倍以上、持ち続ける",
    Hold "hold" "持ち主を止める、切り離す、落とす",
    Try "try" "空いたロックの取得",
    Busy "busy" "使用中のロックの取得",
    Takeover "takeover" "失効したロックの取得",
    Wait "wait" "待機の始まり",
    Wake "wake" "待っていたロックが空いたとき",
    Giveup "giveup" "待機のタイムアウト",
    Reenter "reenter" "再入",
    Unwind "unwind" "再入した分の解放",
    Renew "renew" "延長とハートビート",
    Release "release" "解放",
    Read "read" "資源の読み取り",
    Write "write" "資源への書き込み",
    Ttl "ttl" "1 秒未満の TTL と、秒で割り切れない TTL",
    Clock "clock" "持ち主の壁時計を、1 時間ずらす",
    Threads "threads" "A と B を、同じプロセスのスレッドにする",
    Split "split" "一部のノードとの通信を切る",
    Restart "restart" "サーバーを強制終了し、起動し直す",
    Amnesia "amnesia" "サーバーを、記録のない状態で起動し直す",
    Failover "failover" "遅れていたレプリカを昇格させる",
}

impl Scenario {
    /// 故障を起こさずに、すぐに終わる筋書きか。ここで破れるロックには、あとの筋書きを試さない。
    #[must_use]
    pub fn is_plain(self) -> bool {
        self <= Scenario::Queue
    }
}
