//! 夜間バッチのプロセス。リクエストを 1 つずつ実行し、結果を返す。
//!
//! 自分の時計は見ない。期限を確かめても、そのあとで止められれば同じだからである。

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use harness::sandbox::{self, Parent, Sandbox, Worker};
use history::{Event, order_size};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sim::Client;
use uuid::Uuid;

use super::backends::{self, Clients};
use super::client::{Grant, Reply};
use super::error::{Error, Result};
use super::setup::Setup;
use crate::catalog;

/// 記録する側がワーカーに指示する、1 つの操作。
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) enum Request {
    Acquire,
    Read,
    Write,
    Release,
}

/// 起動するワーカーに渡す、自分の名前と、[`Setup`] を作り直すための値。
#[derive(Serialize, Deserialize)]
struct Task {
    by: Client,
    lab: String,
    directory: PathBuf,
    ports: Vec<u16>,
}

/// ワーカーの応答。失敗なら、その理由を文字列で持つ。
type Response<T> = Result<T, String>;

/// 実行ファイル `program` をワーカー `by` として起動し、リクエストを受け付けるまで待つ。
pub(super) fn spawn(
    sandbox: &mut Sandbox,
    program: &Path,
    setup: &Setup,
    by: Client,
) -> Result<Worker> {
    let Setup { lab, directory, ports, .. } = setup.clone();
    let task = Task { by, lab: lab.name.to_owned(), directory, ports };
    let mut command = Command::new(program);
    command.stderr(Stdio::null());
    let mut worker = Worker::spawn(sandbox, &format!("ワーカー {by}"), command, &task)?;
    // ワーカーは、用意ができると中身のない応答を返し、接続に失敗するとその理由を返す。
    response::<()>(sandbox, &mut worker)?;
    Ok(worker)
}

/// ワーカーに `request` を実行させ、結果を待つ。
pub(super) fn call(sandbox: &mut Sandbox, worker: &mut Worker, request: Request) -> Result<Event> {
    worker.send(&request)?;
    response(sandbox, worker)
}

/// ワーカーの次の応答を待つ。応答せずに終了していれば、エラーにする。
fn response<T: DeserializeOwned>(sandbox: &mut Sandbox, worker: &mut Worker) -> Result<T> {
    let response: Option<Response<T>> = worker.receive(sandbox)?;
    let response = response.ok_or_else(|| sandbox::Error::Died(worker.name.clone()))?;
    response.map_err(Error::Unexpected)
}

/// ワーカーとして起動されたプロセスなら、記録する側がいなくなるまでリクエストを実行して終了する。
/// そうでなければ、すぐに戻る。
///
/// # Errors
/// タスクを読めないとき、サーバーに接続できないとき。
pub fn work_if_spawned() -> Result<()> {
    let Some((Task { by, lab, directory, ports }, mut parent)) = Parent::connect()? else {
        return Ok(());
    };
    let lab = catalog::find(&lab).ok_or(Error::Unexpected(lab))?;
    // レプリケーションを切るのは記録する側なので、ワーカーは `replication` を持たない。
    let setup = Setup { lab, directory, ports, replication: None };
    // 標準エラー出力は捨てられるので、接続できない理由は応答で伝える。
    let clients = backends::connect(&setup)
        .inspect_err(|error| parent.send(&Response::<()>::Err(reason(error))))?;
    let mut batch = Batch { by, clients, grant: Grant::default(), amount: 0 };

    // `spawn` が待っているので、用意ができたと知らせる。
    parent.send(&Response::Ok(()));
    loop {
        // 記録する側がいなくなると、`receive` がプロセスを終える。
        let request = parent.receive();
        parent.send(&batch.execute(request).map_err(|error| reason(&error)));
    }
}

/// 応答に載せる、失敗の理由。
fn reason(error: &Error) -> String {
    match error {
        // 記録する側が `Error::Unexpected` に包み直すので、中身だけを送る。
        Error::Unexpected(why) => why.clone(),
        Error::Sandbox(_) => error.to_string(),
    }
}

/// ワーカーが、リクエストの間で覚えているもの。
struct Batch {
    by: Client,
    clients: Clients,
    /// 最後の取得の乱数とトークン
    grant: Grant,
    /// 最後に読んだ在庫の数
    amount: i64,
}

impl Batch {
    /// `request` を実行し、履歴に残す出来事を返す。
    fn execute(&mut self, request: Request) -> Result<Event> {
        let by = self.by;
        let Clients { lock, stock } = &mut self.clients;
        match request {
            Request::Read => {
                self.amount = stock.read(&self.grant)?;
                Ok(Event::Read(by, self.amount))
            }
            Request::Write => {
                let left = self.amount - order_size(by);
                let result = stock.write(&self.grant, left)?;
                Ok(Event::Wrote { by, left, result })
            }
            Request::Acquire => {
                self.grant.random = Uuid::new_v4().to_string();
                Ok(match lock.acquire(&self.grant.random)? {
                    Reply::Busy(votes) => Event::Busy(by, votes),
                    Reply::Granted(token, votes) => {
                        // トークンを配らないロックでは、0 にしておく。
                        self.grant.token = token.unwrap_or_default();
                        Event::Acquired { by, token, votes }
                    }
                })
            }
            Request::Release => {
                lock.release(&self.grant.random)?;
                Ok(Event::Released(by))
            }
        }
    }
}
