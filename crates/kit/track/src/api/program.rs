//! 読者の 3 つのファイルを、型を隠して 1 つの値にまとめる。

use std::pin::Pin;

use crate::api::disk::Disk;
use crate::api::io::{Io, Order};
use crate::api::protocol::{Ms, Name, Reply, Request, Role};

/// 起動したサーバー。時刻とリクエストを受け取り、応答を返す。
pub type Handler = Box<dyn FnMut(Ms, Request) -> Reply + Send>;

/// 注文を 1 件処理しているワーカー。
pub type Task = Pin<Box<dyn Future<Output = ()>>>;

/// 読者のプログラム。[`program!`](crate::program!) で作る。
#[derive(Clone, Copy, Debug)]
pub struct Program {
    /// 組み立てたモジュールの名前。章のテストが、どのプログラムを動かしたかを示す
    pub name: &'static str,
    /// リース期間とディスクから、ロックサーバーを起動する
    pub lock: fn(Ms, Disk) -> Handler,
    /// ディスクから、ストアを起動する
    pub store: fn(Disk) -> Handler,
    /// 注文を 1 件処理し始める
    pub worker: fn(Io, Name, Order) -> Task,
}

impl Program {
    /// `role` のサーバーを起動する。`ttl` はリース期間で、ストアは使わない。
    pub fn start(&self, role: Role, ttl: Ms, disk: Disk) -> Handler {
        match role {
            Role::Lock => (self.lock)(ttl, disk),
            Role::Store => (self.store)(disk),
        }
    }
}

/// ロックサーバーの型、ストアの型、ワーカーの関数から、[`Program`] を作る。
#[macro_export]
macro_rules! program {
    // ステップ 2 までは、ロックサーバーしかない。
    ($lock:ty) => {
        $crate::Program {
            name: module_path!(),
            lock: |ttl, disk| {
                let mut lock = <$lock>::new(ttl, disk);
                Box::new(move |now, request| lock.handle(now, request))
            },
            store: |_| Box::new(|_, _| $crate::Reply::Error),
            worker: |_, _, _| Box::pin(async {}),
        }
    };
    // ストアとワーカーを足す。ロックサーバーは、上の規則で作る。
    ($lock:ty, $store:ty, $worker:path) => {{
        // Cargo は更新時刻しか見ないので、古いファイルを `mv` で戻しても、ビルドし直さない。
        // 判定がソースのハッシュ値を入れる環境変数に依存させて、中身の変化に気づかせる。
        const _: Option<&str> = option_env!("MY_LOCK_SOURCES");
        $crate::Program {
            store: |disk| {
                let mut store = <$store>::new(disk);
                Box::new(move |_, request| store.handle(request))
            },
            worker: |mut io, name, order| {
                Box::pin(async move { $worker(&mut io, name, order).await })
            },
            ..$crate::program!($lock)
        }
    }};
}
