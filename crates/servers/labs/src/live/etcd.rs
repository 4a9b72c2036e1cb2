//! etcd。サーバーに組み込まれた、HTTP と JSON のゲートウェイを使う。
//!
//! キーと値は Base64 で、64 ビットの数は文字列で運ぶ。偽と 0 のフィールドは、応答から省かれる。

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use harness::sandbox::{Product, Sandbox};
use history::{LockState, STOCK, WriteResult};
use serde_json::{Value, json};

use super::client::{Grant, Lock, Reply, Stock};
use super::error::{Error, Result};
use super::http;
use super::renewal::Renewal;
use super::setup::Setup;
use crate::lab::Guard;

// ロックと在庫のキー。
const LOCK: &str = "lock";
const AMOUNT: &str = "stock";

/// 起動のときにリーダーにするノード。
pub(super) const FIRST_LEADER: usize = 0;
/// 次の選挙に勝ったノードに、あとからつける番号。
pub(super) const NEXT_LEADER: usize = 1;

/// サーバーを起動して在庫を置き、サーバーの名前とバージョンを返す。
pub(super) fn start(sandbox: &mut Sandbox, setup: &mut Setup) -> Result<String> {
    let software = sandbox.version(Product::Etcd)?;
    let count = if setup.lab.lock == crate::lab::Lock::EtcdCluster { 3 } else { 1 };
    setup.ports = sandbox.start_etcd(count)?;
    sandbox.wait_until("etcd の起動", |sandbox| setup.call(sandbox, put_the_stock))?;
    sandbox.wait_until("etcd のリーダーの移動", |sandbox| {
        setup.call(sandbox, move_the_leader)
    })?;
    Ok(software)
}

/// 在庫を置き、すべてのノードが応答するかを返す。
/// 起動した直後は、ゲートウェイがエラーを返すことがある。
fn put_the_stock(setup: &Setup) -> Result<bool> {
    let etcd = Etcd::new(setup.clone());
    let is_stocked = etcd.post("kv/put", &put(AMOUNT, &STOCK.to_string())).is_ok();
    let serves = |port: &u16| post_to(*port, "kv/range", &key(LOCK)).is_ok();
    Ok(is_stocked && setup.ports.iter().all(serves))
}

/// どの実行も同じ図になるように、リーダーを [`FIRST_LEADER`] に移す。もう移っていれば `true`。
fn move_the_leader(setup: &Setup) -> Result<bool> {
    let Some(leader) = leader(setup)? else { return Ok(false) };
    if leader != FIRST_LEADER {
        let status = status(setup.ports[FIRST_LEADER])?;
        let target = json!({ "targetID": status["header"]["member_id"] });
        // 失敗しても、呼び出し元がリトライする。
        let _ = post_to(setup.ports[leader], "maintenance/transfer-leadership", &target);
    }
    Ok(leader == FIRST_LEADER)
}

/// [`FIRST_LEADER`] がまだリーダーであることを確かめて、SIGKILL で落とす。
pub(super) fn kill_the_leader(sandbox: &mut Sandbox, setup: &mut Setup) -> Result<()> {
    if setup.call(sandbox, leader)? != Some(FIRST_LEADER) {
        return Err(Error::Unexpected("落とす前に、リーダーが替わった".to_owned()));
    }
    sandbox.kill(FIRST_LEADER);
    Ok(())
}

/// 新しいリーダーが決まるまで待つ。
/// どちらが勝つかは毎回違うので、勝ったほうを [`NEXT_LEADER`] に並べ替える。
pub(super) fn until_elected(sandbox: &mut Sandbox, setup: &mut Setup) -> Result<()> {
    let mut winner = None;
    sandbox.wait_until("etcd の選挙", |sandbox| {
        winner = setup.call(sandbox, leader)?;
        Ok::<_, Error>(winner.is_some())
    })?;
    // 待ち終えたので、`winner` は必ず `Some` である。
    setup.ports.swap(NEXT_LEADER, winner.unwrap_or(NEXT_LEADER));
    Ok(())
}

/// 動いているすべてのノードがリーダーだと答える、動いているノード。
fn leader(setup: &Setup) -> Result<Option<usize>> {
    // 落ちているノードは `None` として残し、位置をノードの番号に合わせる。
    let statuses: Vec<_> = setup.ports.iter().map(|port| status(*port).ok()).collect();
    let leads = |node: &Value| {
        statuses.iter().flatten().all(|other| other["leader"] == node["header"]["member_id"])
    };
    Ok(statuses.iter().position(|status| status.as_ref().is_some_and(leads)))
}

/// `port` のノードに `body` を送り、応答の JSON を返す。
fn post_to(port: u16, path: &str, body: &Value) -> Result<Value, ureq::Error> {
    http::send(ureq::post(format!("http://127.0.0.1:{port}/v3/{path}")), body)
}

/// `port` のノードの状態。自分の ID と、リーダーの ID を含む。
fn status(port: u16) -> Result<Value> {
    Ok(post_to(port, "maintenance/status", &json!({}))?)
}

/// `key` を読むリクエスト。
fn key(key: &str) -> Value {
    json!({ "key": STANDARD.encode(key) })
}

/// `key` に `value` を書くリクエスト。
fn put(key: &str, value: &str) -> Value {
    json!({ "key": STANDARD.encode(key), "value": STANDARD.encode(value) })
}

/// ロックのキーの `create_revision` が `revision` のときだけ、`request` を書くトランザクション。
fn put_if_lock_is(revision: i64, request: &Value) -> Value {
    json!({
        "compare": [{
            "key": STANDARD.encode(LOCK),
            "target": "CREATE",
            "result": "EQUAL",
            "create_revision": revision.to_string(),
        }],
        "success": [{ "request_put": request }],
    })
}

/// 文字列で運ばれた数を読む。
fn number(text: Option<&str>) -> Result<i64> {
    let number = text.and_then(|text| text.parse().ok());
    number.ok_or_else(|| Error::Unexpected(format!("数でない {text:?}")))
}

/// ロックと在庫のクライアント。
#[derive(Clone)]
pub(super) struct Etcd {
    setup: Setup,
    /// ロックのキーを結びつけたリースを指すリクエストと、その延長
    lease: Option<(Value, Renewal)>,
}

impl Etcd {
    pub(super) fn new(setup: Setup) -> Etcd {
        Etcd { setup, lease: None }
    }

    /// 落ちているノードは飛ばして送る。
    /// ノードを落とすのはリクエストの合間なので、二重に実行されることはない。
    fn post(&self, path: &str, body: &Value) -> Result<Value> {
        for &port in &self.setup.ports {
            match post_to(port, path, body) {
                Err(ureq::Error::Io(_)) => continue,
                reply => return Ok(reply?),
            }
        }
        Err(ureq::Error::ConnectionFailed.into())
    }
}

impl Lock for Etcd {
    /// リースを作り、ロックのキーがなければ結びつけて置く。トークンは、そのリビジョンである。
    fn acquire(&mut self, random: &str) -> Result<Reply> {
        let ttl = self.setup.lab.lease();
        let granted = self.post("lease/grant", &json!({ "TTL": ttl.as_secs() }))?;
        let lease = json!({ "ID": granted["ID"] });

        // キーがないことの確認と書き込みを、1 つのトランザクションで行う。
        let mut request = put(LOCK, random);
        request["lease"] = granted["ID"].clone();
        // 存在しないキーの create_revision は、0 である。
        let reply = self.post("kv/txn", &put_if_lock_is(0, &request))?;
        if reply["succeeded"] != true {
            // キーを置けなかったので、作ったリースは要らない。
            self.post("lease/revoke", &lease)?;
            return Ok(Reply::of(None));
        }

        // 解放するまで、リースを延長し続ける。延長に失敗しても、ワーカーには知らせない。
        let etcd = self.clone();
        let renewed = lease.clone();
        let renew = move || drop(etcd.post("lease/keepalive", &renewed));
        self.lease = Some((lease, Renewal::start(ttl, renew)));
        let token = number(reply["header"]["revision"].as_str())?;
        Ok(Reply::of(Some(token)))
    }

    fn release(&mut self, _: &str) -> Result<()> {
        // `Renewal` を捨てると延長が止まり、リースを破棄するとキーも消える。
        let Some((lease, _)) = self.lease.take() else { return Ok(()) };
        self.post("lease/revoke", &lease).map(drop)
    }

    fn lock_states(&mut self) -> Result<Vec<LockState>> {
        // 既定の読み取りは、ノードが最新のコミットに追いつくのを待つ。
        // リーダーがいない間は、手元の状態だけを読ませる。
        let mut range = key(LOCK);
        range["serializable"] = leader(&self.setup)?.is_none().into();
        let state = |port: &u16| match post_to(*port, "kv/range", &range) {
            Err(ureq::Error::Io(_)) => Ok(LockState::Down),
            reply => Ok(LockState::of(!reply?["kvs"].is_null())),
        };
        self.setup.ports.iter().map(state).collect()
    }
}

impl Stock for Etcd {
    fn read(&mut self, _: &Grant) -> Result<i64> {
        let reply = self.post("kv/range", &key(AMOUNT))?;
        // キーがないときも、Base64 や UTF-8 として読めないときも、`number` がエラーにする。
        let value = reply["kvs"][0]["value"].as_str().and_then(|it| STANDARD.decode(it).ok());
        number(value.as_deref().and_then(|value| str::from_utf8(value).ok()))
    }

    fn write(&mut self, grant: &Grant, left: i64) -> Result<WriteResult> {
        let request = put(AMOUNT, &left.to_string());
        if self.setup.lab.guard != Guard::Key {
            self.post("kv/put", &request)?;
            return Ok(WriteResult::Accepted);
        }
        // 自分の作ったロックのキーが残っているときだけ書く。
        let reply = self.post("kv/txn", &put_if_lock_is(grant.token, &request))?;
        Ok(WriteResult::of(reply["succeeded"] == true))
    }
}
