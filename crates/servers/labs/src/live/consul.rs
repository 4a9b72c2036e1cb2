//! Consul。セッションを作り、その ID でキーを取得する。lock-delay は、既定の 15 秒のままにする。

use harness::sandbox::{Product, Sandbox};
use history::LockState;
use serde_json::{Value, json};

use super::client::{Lock, Reply};
use super::error::{Error, Result};
use super::http;
use super::renewal::Renewal;
use super::setup::Setup;
use crate::lab::{self, Scenario};

/// ロックのキー。
const KEY: &str = "stock";
/// トランザクションの条件が成り立たなかったときの、HTTP のステータス。
const CONFLICT: u16 = 409;

/// サーバーを起動し、その名前とバージョンを返す。
pub(super) fn start(sandbox: &mut Sandbox, setup: &mut Setup) -> Result<String> {
    let software = sandbox.version(Product::Consul)?;
    setup.ports.push(sandbox.start_consul()?);
    Ok(software)
}

/// ロックのクライアント。
#[derive(Clone)]
pub(super) struct Consul {
    setup: Setup,
    /// キーを取得したセッションの ID と、その延長
    session: Option<(String, Renewal)>,
}

impl Consul {
    pub(super) fn new(setup: Setup) -> Consul {
        Consul { setup, session: None }
    }

    /// HTTP API の `path` に `body` を送り、応答の JSON を返す。
    fn put(&self, path: &str, body: &Value) -> Result<Value, ureq::Error> {
        let url = format!("http://127.0.0.1:{}/v1/{path}", self.setup.ports[0]);
        http::send(ureq::put(url), body)
    }

    /// キーへの操作 `verb` を実行し、その直後のキーを返す。操作できなければ `None`。
    ///
    /// `PUT /v1/kv/キー?acquire` は成否しか返さないので、トランザクションの API を使う。
    fn on_key(&self, verb: &str, session: &str) -> Result<Option<Value>> {
        let operation = json!([{ "KV": { "Verb": verb, "Key": KEY, "Session": session } }]);
        match self.put("txn", &operation) {
            Err(ureq::Error::StatusCode(CONFLICT)) => Ok(None),
            reply => Ok(Some(reply?["Results"][0]["KV"].take())),
        }
    }
}

impl Lock for Consul {
    fn acquire(&mut self, _: &str) -> Result<Reply> {
        let lab = self.setup.lab;
        // セッションが失効したとき、キーを消すか、手放すだけにするか。
        let behavior = if lab.scenario == Scenario::PauseAndReap { "delete" } else { "release" };
        let ttl = format!("{}s", lab.lease().as_secs());
        let created = self.put("session/create", &json!({ "TTL": ttl, "Behavior": behavior }))?;
        let id = created["ID"].as_str().ok_or_else(|| Error::Unexpected(created.to_string()))?;
        let session = id.to_owned();

        // キーを取得できなければ、作ったセッションは要らない。
        let Some(key) = self.on_key("lock", &session)? else {
            self.put(&format!("session/destroy/{session}"), &Value::Null)?;
            return Ok(Reply::of(None));
        };

        // 解放するまで、セッションを延長し続ける。延長に失敗しても、ワーカーには知らせない。
        // 前のセッションは解放してあるので、このクローンは `Renewal` を持たない。
        let consul = self.clone();
        let path = format!("session/renew/{session}");
        let renew = move || drop(consul.put(&path, &Value::Null));
        self.session = Some((session, Renewal::start(lab.lease(), renew)));

        // トークンは、取得した直後のキーから読む。
        let field = if lab.lock == lab::Lock::LockIndex { "LockIndex" } else { "ModifyIndex" };
        let token = key[field].as_i64().ok_or_else(|| Error::Unexpected(key.to_string()))?;
        Ok(Reply::of(Some(token)))
    }

    /// キーを持ったままセッションを破棄すると lock-delay がかかるので、先にキーを手放す。
    fn release(&mut self, _: &str) -> Result<()> {
        // `Renewal` を捨てると、延長も止まる。
        let Some((session, _)) = self.session.take() else { return Ok(()) };
        self.on_key("unlock", &session)?;
        self.put(&format!("session/destroy/{session}"), &Value::Null)?;
        Ok(())
    }

    fn lock_states(&mut self) -> Result<Vec<LockState>> {
        let is_held = |key: Value| key["Session"].as_str().is_some_and(|it| !it.is_empty());
        // 読むだけなら、セッションは要らない。キーがないのは、空いているのと同じである。
        Ok(vec![LockState::of(self.on_key("get", "")?.is_some_and(is_held))])
    }
}
