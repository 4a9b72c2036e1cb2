//! ZooKeeper。親の下に、連番つきのエフェメラル znode を作り、先頭になれたら持ち主とする。
//!
//! 出典: ZooKeeper Recipes and Solutions の Locks。
//! 前の znode が消えるのを待つところは省き、先頭でなければ引き返す。

use std::time::Duration;

use harness::sandbox::{Product, Sandbox};
use history::LockState;
use tokio::runtime::{Builder, Runtime};
use zookeeper_client::{Acls, Client, CreateMode, CreateSequence, Error as ZkError, Stat};

use super::client::{Lock, Reply};
use super::error::Result;
use super::setup::Setup;
use crate::lab::Scenario;

/// ロックを表す znode。取得を試みるクライアントは、この下に子を作る。
const PARENT: &str = "/lock";
/// 子の名前の、連番より前の部分。
const CHILD: &str = "n-";
/// 様子を見るだけのセッションの長さ。サーバーが認めるセッションの長さの上限も、この値にする。
const OBSERVER_SESSION: Duration = Duration::from_secs(10);

/// サーバーを起動し、その名前とバージョンを返す。
pub(super) fn start(sandbox: &mut Sandbox, setup: &mut Setup) -> Result<String> {
    let software = sandbox.version(Product::Zookeeper)?;
    let jvm: &[&str] = match setup.lab.scenario {
        // 空のコンテナーを探す間隔は、既定では 1 分である。
        Scenario::PauseAndReap => &["-Dznode.container.checkIntervalMs=100"],
        _ => &[],
    };
    setup.ports.push(sandbox.start_zookeeper(OBSERVER_SESSION, jvm)?);
    Ok(software)
}

/// 空になった親を、サーバーが消すまで待つ。
pub(super) fn until_reaped(sandbox: &mut Sandbox, setup: &mut Setup) -> Result<()> {
    sandbox.wait_until("親の znode の削除", |sandbox| {
        setup.call(sandbox, children).map(|it| it.is_none())
    })
}

/// 親の下の znode。親がなければ `None`。
fn children(setup: &Setup) -> Result<Option<Vec<String>>> {
    runtime()?.block_on(async {
        match connect(setup, OBSERVER_SESSION).await?.list_children(PARENT).await {
            Err(ZkError::NoNode) => Ok(None),
            listed => Ok(Some(listed?)),
        }
    })
}

/// `block_on` の外でもハートビートを送れるように、スレッドを 1 つ持つランタイム。
fn runtime() -> Result<Runtime> {
    Ok(Builder::new_multi_thread().worker_threads(1).enable_all().build()?)
}

/// タイムアウトが `session` の、新しいセッションを開く。
async fn connect(setup: &Setup, session: Duration) -> Result<Client> {
    let address = format!("127.0.0.1:{}", setup.ports[0]);
    Ok(Client::connector().with_session_timeout(session).connect(&address).await?)
}

/// ロックのクライアント。
pub(super) struct Zookeeper {
    setup: Setup,
    /// セッションと、自分の znode
    held: Option<(Client, String)>,
    /// ハートビートは、この中のスレッドが送る。SIGSTOP は、それも止める
    runtime: Runtime,
}

impl Zookeeper {
    pub(super) fn new(setup: Setup) -> Result<Zookeeper> {
        Ok(Zookeeper { setup, held: None, runtime: runtime()? })
    }
}

/// 先頭になれた znode。
struct FirstChild {
    path: String,
    /// この znode を作ったトランザクションの ID
    czxid: i64,
    /// 名前の連番。0 から始まる
    sequence: i64,
}

/// 連番つきのエフェメラルな子を作る。親がなければ、コンテナーとして作ってリトライする。
async fn create_child(client: &Client) -> Result<(Stat, CreateSequence)> {
    let prefix = format!("{PARENT}/{CHILD}");
    let ephemeral = CreateMode::EphemeralSequential.with_acls(Acls::anyone_all());
    let container = CreateMode::Container.with_acls(Acls::anyone_all());
    loop {
        match client.create(&prefix, &[], &ephemeral).await {
            Err(ZkError::NoNode) => {}
            created => return Ok(created?),
        }
        // 記録する側はリクエストを 1 つずつ送るので、親の作成がほかのワーカーと重なることはない。
        client.create(PARENT, &[], &container).await?;
    }
}

/// 子を作り、先頭でなければ消して `None` を返す。
async fn try_lock(client: &Client) -> Result<Option<FirstChild>> {
    let (stat, sequence) = create_child(client).await?;
    let name = format!("{CHILD}{sequence}");
    let path = format!("{PARENT}/{name}");
    // 連番は桁をそろえてあるので、名前の順が作った順になる。
    if client.list_children(PARENT).await?.iter().min() != Some(&name) {
        client.delete(&path, None).await?;
        return Ok(None);
    }
    Ok(Some(FirstChild { path, czxid: stat.czxid, sequence: sequence.into_i64() }))
}

impl Lock for Zookeeper {
    fn acquire(&mut self, _: &str) -> Result<Reply> {
        let client = self.runtime.block_on(connect(&self.setup, self.setup.lab.lease()))?;
        let Some(first) = self.runtime.block_on(try_lock(&client))? else {
            return Ok(Reply::of(None));
        };
        self.held = Some((client, first.path));
        let is_by_name = self.setup.lab.lock == crate::lab::Lock::Sequence;
        // 0 は「トークンなし」を表すので、連番には 1 を足す。
        let token = if is_by_name { first.sequence + 1 } else { first.czxid };
        Ok(Reply::of(Some(token)))
    }

    fn release(&mut self, _: &str) -> Result<()> {
        let Some((client, path)) = self.held.take() else { return Ok(()) };
        Ok(self.runtime.block_on(client.delete(&path, None))?)
    }

    fn lock_states(&mut self) -> Result<Vec<LockState>> {
        Ok(vec![LockState::of(children(&self.setup)?.is_some_and(|all| !all.is_empty()))])
    }
}
