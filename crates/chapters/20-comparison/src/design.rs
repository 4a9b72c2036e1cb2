//! 比較表の行になる方式と、列になる故障。

/// ロックの記録をどこに置くか。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Service {
    /// ロックを取らない
    None,
    /// 在庫と同じデータベースに置く、期限のないロック
    Plain,
    /// メモリに置くリース。レプリカが 1 つある
    Redis,
    /// 在庫と同じデータベースに置く、リースか行ロック
    Database,
    /// 過半数のディスクに書いてから応答するリース
    Consensus,
}

impl Service {
    /// 延長しなければ、ロックが期限で外れるか。
    pub(crate) fn expires(self) -> bool {
        !matches!(self, Service::None | Service::Plain)
    }
}

/// 在庫のデータベースが、書き込みを受理する前に確かめるもの。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guard {
    /// 何も確かめない
    Unguarded,
    /// フェンシングトークン。読む前に登録する。登録も書き込みも、登録済みの値以上なら受理する
    Token,
    /// 登録を省いたフェンシングトークン。書き込みでだけ比べる
    UnregisteredToken,
    /// 読んだときのバージョン(楽観ロック)
    Version,
    /// 行ロックを取ったトランザクションが、まだ続いているか。ロックはタイムアウトで外れる
    Transaction,
}

/// 比べる方式。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Design {
    /// 持ち主を決める側
    pub service: Service,
    /// 書き込みを受ける側
    pub guard: Guard,
    /// 倉庫が、注文番号をべき等キーとして 2 回目の依頼を無視するか
    pub has_key: bool,
}

impl Design {
    pub(crate) const NO_LOCK: Design = Design::keyed(Service::None, Guard::Version);
    pub(crate) const ROW_LOCK: Design = Design::keyed(Service::Database, Guard::Transaction);
    /// Redis のリースだけを使う。
    pub const REDIS: Design = Design::keyed(Service::Redis, Guard::Unguarded);
    /// 期限のないロックだけを使う。
    pub const PLAIN: Design = Design::keyed(Service::Plain, Guard::Unguarded);
    pub(crate) const REDIS_VERSION: Design = Design::keyed(Service::Redis, Guard::Version);
    /// 合意で複製したリースに、トークンとべき等キーを組み合わせる。
    pub const CONSENSUS: Design = Design::keyed(Service::Consensus, Guard::Token);
    /// 在庫のデータベースに置いたリースに、トークンとべき等キーを組み合わせる。
    pub const DATABASE: Design = Design::keyed(Service::Database, Guard::Token);

    /// べき等キーを使い、書き込みを `guard` で確かめる方式。
    const fn keyed(service: Service, guard: Guard) -> Design {
        Design { service, guard, has_key: true }
    }
}

/// 表の行の名前と方式。
pub const ROWS: [(&str, Design); 7] = [
    ("楽観ロック", Design::NO_LOCK),
    ("悲観ロック", Design::ROW_LOCK),
    ("Redis のロックだけ", Design::REDIS),
    ("期限のないロック", Design::PLAIN),
    ("Redis のロック + 楽観ロック", Design::REDIS_VERSION),
    ("リースとトークン(etcd)", Design::CONSENSUS),
    ("リースとトークン(DB)", Design::DATABASE),
];

/// 故障。1 回の実行で 1 回まで、どの時点にも起きる。
///
/// 2 つのワーカーは対称なので、ワーカーの故障は A にだけ起こす。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A が落ちて、戻らない
    Crash,
    /// A が止まり、あとで続きを実行する
    Pause,
    /// A の書き込みがタイムアウトし、あとで届く。A は解放せずに、取得からやり直す
    Delay,
    /// ロックを置いたサーバーの時計が進みすぎて、延長より先に期限が来る
    Clock,
    /// A とロックサービスのプライマリが、残りのノードと B から切り離される。
    /// Redis では [`Fault::Failover`] と同じ結末になるので、表には載せない。
    Partition,
    /// ロックサービスのプライマリが落ちて、残りのノードで続ける。
    /// Redis のレプリケーションは非同期である。
    Failover,
    /// Redis のプライマリが落ちて、`WAIT` で取得と延長の到着を確かめてあったレプリカが昇格する
    SyncFailover,
    /// 在庫のデータベースが落ちて、何も届いていない非同期のレプリカが昇格する
    StockFailover,
    /// 在庫のデータベースが落ちて、同期のレプリカが昇格する
    StockSyncFailover,
}

impl Fault {
    /// レプリケーションによらない故障。1 つ目の表の列の順。
    pub const BASIC: [Fault; 4] = [Fault::Crash, Fault::Pause, Fault::Delay, Fault::Clock];
    /// レプリカの昇格。2 つ目の表の列の順。
    pub const FAILOVERS: [Fault; 4] =
        [Fault::Failover, Fault::SyncFailover, Fault::StockFailover, Fault::StockSyncFailover];

    /// `design` が、この故障の起きるサーバーを使うか。
    pub(crate) fn strikes(self, design: Design) -> bool {
        // この 2 つは Redis の故障なので、Redis を使わない方式には起きない。
        design.service == Service::Redis || !matches!(self, Fault::Failover | Fault::SyncFailover)
    }

    /// 表の列の見出し。
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Fault::Crash => "クラッシュ",
            Fault::Pause => "停止",
            Fault::Delay => "遅延",
            Fault::Clock => "時計の狂い",
            Fault::Partition => "分断",
            Fault::Failover => "Redis 非同期",
            Fault::SyncFailover => "Redis 同期",
            Fault::StockFailover => "DB 非同期",
            Fault::StockSyncFailover => "DB 同期",
        }
    }
}
