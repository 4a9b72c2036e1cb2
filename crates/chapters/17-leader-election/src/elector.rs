//! 選出の規則。API サーバーはバージョンを比べるだけで、時間は Pod が自分の時計で数える。

use model_types::{Client, Time};

/// client-go の `LeaderElectionConfig` にある 3 つの時間。
/// 単位は秒である。client-go も、Lease には時間を秒単位で書く。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timing {
    /// Lease がこの間変わらなければ、候補は取得してよい
    pub lease_duration: Time,
    /// 延長を試み始めてからこの間に成功しなければ、リーダーは降りる
    pub renew_deadline: Time,
    /// 延長を試みる間隔
    pub retry_period: Time,
}

impl Timing {
    /// Kubernetes 本体のコントローラーの既定値。
    pub const KUBERNETES: Timing =
        Timing { lease_duration: 15, renew_deadline: 10, retry_period: 2 };

    /// 最後の延長の成功を知ってから、降りるまでの秒数。
    #[must_use]
    pub fn give_up_after(&self) -> Time {
        // 次の延長は `retry_period` のあとに始まり、`renew_deadline` はそこから数える。
        self.retry_period.saturating_add(self.renew_deadline)
    }
}

/// Kubernetes の Lease オブジェクトのうち、選出に使うフィールド。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Lease {
    /// リーダーの名前。解放されていれば `None`
    pub holder_identity: Option<Client>,
    /// 書き込みのたびに変わる
    pub resource_version: u64,
    /// リーダーが替わった回数
    pub lease_transitions: u64,
}

impl Lease {
    /// バージョンが `seen` のままなら、リーダーを `holder` にして `true` を返す。
    /// 取得、延長、解放のどれにも使う。
    pub fn update(&mut self, seen: u64, holder: Option<Client>) -> bool {
        if self.resource_version != seen {
            return false;
        }
        // 延長と解放は、リーダーの交代に数えない。
        if holder.is_some() && holder != self.holder_identity {
            self.lease_transitions += 1;
        }
        self.holder_identity = holder;
        self.resource_version = seen + 1;
        true
    }
}

/// 候補が最後に読んだ Lease と、その内容を初めて見た時刻。
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Candidate {
    seen: Lease,
    seen_at: Time,
}

impl Candidate {
    // ANCHOR: observe
    /// Lease を読むたびに呼ぶ。now は自分の時計の値。
    pub(crate) fn observe(&mut self, lease: Lease, now: Time) {
        if lease != self.seen {
            self.seen = lease;
            self.seen_at = now;
        }
    }

    /// 取得を試みてよいか。
    pub(crate) fn may_take(&self, timing: Timing, now: Time) -> bool {
        let is_free = self.seen.holder_identity.is_none();
        is_free || now - self.seen_at >= timing.lease_duration
    }
    // ANCHOR_END: observe
}
