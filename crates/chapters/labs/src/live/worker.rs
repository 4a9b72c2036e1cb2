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

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) enum Request {
    Acquire,
    Read,
    Write,
    Release,
}

/// ワーカーの名前、実験の名前、ディレクトリ、ポート。
type Task = (Client, String, PathBuf, Vec<u16>);
/// 失敗なら、サーバーから受けた筋書きにない応答を持つ。
type Response<T> = std::result::Result<T, String>;

/// 実行ファイル `program` をワーカー `by` として起動し、リクエストを受け付けるまで待つ。
pub(super) fn spawn(
    sandbox: &mut Sandbox,
    program: &Path,
    setup: &Setup,
    by: Client,
) -> Result<Worker> {
    let task: Task = (by, setup.lab.name.to_owned(), setup.directory.clone(), setup.ports.clone());
    let mut command = Command::new(program);
    command.stderr(Stdio::null());
    let mut worker = Worker::spawn(sandbox, &format!("ワーカー {by}"), command, &task)?;
    response::<()>(sandbox, &mut worker)?;
    Ok(worker)
}

/// ワーカーに `request` を実行させ、結果を待つ。
pub(super) fn call(sandbox: &mut Sandbox, worker: &mut Worker, request: Request) -> Result<Event> {
    worker.send(&request)?;
    response(sandbox, worker)
}

fn response<T: DeserializeOwned>(sandbox: &mut Sandbox, worker: &mut Worker) -> Result<T> {
    let response: Option<Response<T>> = worker.receive(sandbox)?;
    let response = response.ok_or_else(|| sandbox::Error::Died(worker.name.clone()))?;
    response.map_err(Error::Unexpected)
}

/// ワーカーとして起動されたプロセスなら、記録する側がいなくなるまでリクエストを実行して終了する。そうでなければ、すぐに戻る。
///
/// # Errors
/// タスクを読めないとき、サーバーに接続できないとき。
pub fn work_if_spawned() -> Result<()> {
    let Some((task, mut parent)) = Parent::connect::<Task>()? else { return Ok(()) };
    let (by, name, directory, ports) = task;
    let lab = catalog::find(&name).ok_or(Error::Unexpected(name))?;
    let clients = backends::connect(&Setup::new(lab, directory, ports))?;
    let mut batch = Batch { by, clients, grant: Grant::default(), stock: 0 };
    parent.send(&Response::Ok(()));
    loop {
        let response = batch.execute(parent.receive()).map_err(|error| match error {
            Error::Unexpected(why) => why,
            other => other.to_string(),
        });
        parent.send(&response);
    }
}

/// ワーカーが、リクエストの間で覚えているもの。
struct Batch {
    by: Client,
    clients: Clients,
    grant: Grant,
    /// 最後に読んだ在庫の数
    stock: i64,
}

impl Batch {
    fn execute(&mut self, request: Request) -> Result<Event> {
        let by = self.by;
        let Clients { lock, stock } = &mut self.clients;
        match request {
            Request::Read => {
                self.stock = stock.read(&self.grant)?;
                Ok(Event::Read(by, self.stock))
            }
            Request::Write => {
                let left = self.stock - order_size(by);
                Ok(Event::Wrote { by, left, result: stock.write(&self.grant, left)? })
            }
            Request::Acquire => {
                self.grant.random = Uuid::new_v4().to_string();
                Ok(match lock.acquire(&self.grant.random)? {
                    Reply::Busy(votes) => Event::Busy(by, votes),
                    Reply::Granted(token, votes) => {
                        self.grant.token = token.unwrap_or_default();
                        Event::Acquired { by, token, votes }
                    }
                })
            }
            Request::Release => lock.release(&self.grant.random).map(|()| Event::Released(by)),
        }
    }
}
