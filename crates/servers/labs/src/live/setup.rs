//! どの実験を、どこで動かしているか。

use std::path::PathBuf;
use std::sync::Arc;

use harness::sandbox::{Proxy, Sandbox};

use super::error::Result;
use crate::lab::Lab;

/// 起動したサーバーに接続するのに要る情報。記録する側とワーカーが、同じものを持つ。
#[derive(Clone, Debug)]
pub(super) struct Setup {
    pub(super) lab: &'static Lab,
    /// サンドボックスのディレクトリ。SQLite のファイルと、データベースのソケットがある
    pub(super) directory: PathBuf,
    /// ノードごとのポート。TCP を使わない製品では空である
    pub(super) ports: Vec<u16>,
    /// 実験の途中で切る、ノードの間の通信路。記録する側だけが持つ
    pub(super) link: Option<Arc<Proxy>>,
}

impl Setup {
    pub(super) fn lease_millis(&self) -> u64 {
        self.lab.lease().as_millis() as u64
    }

    /// 記録する側からサーバーにリクエストを送る。応答がなくても、中断とタイムアウトは効く。
    pub(super) fn call<T: Send + 'static>(
        &self,
        sandbox: &mut Sandbox,
        request: fn(&Setup) -> Result<T>,
    ) -> Result<T> {
        let setup = self.clone();
        sandbox.call("サーバーの応答", move || request(&setup))
    }
}
