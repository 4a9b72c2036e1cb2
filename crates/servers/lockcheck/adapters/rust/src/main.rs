//! rslock の `LockManager`。`LOCK_ADDRS` のすべての Redis で Redlock を行う。
//! 取り消しは、Future を捨てることである。

use std::env::var;
use std::time::Duration;

use rslock::{Lock, LockError, LockManager};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader, stdin};
use tokio::time::timeout;

/// 1 つのクライアント。`lock` は最後に取得したロックで、解放のあとの操作にも使う。
struct Adapter {
    manager: LockManager,
    name: String,
    ttl: Duration,
    lock: Option<Lock>,
}

impl Adapter {
    /// `request` を実行し、成功したかを返す。
    async fn run(&mut self, request: &Value) -> Result<bool, LockError> {
        match (request["op"].as_str(), &self.lock) {
            (Some("acquire"), _) => {
                // `wait_ms` が 0 か、書かれていなければ、待たない取得である。
                let wait_ms = request["wait_ms"].as_u64().unwrap_or(0);
                self.lock = Some(self.acquire(wait_ms).await?);
            }
            (Some("renew"), Some(lock)) => {
                self.lock = Some(self.manager.extend(lock, self.ttl).await?)
            }
            (Some("check"), Some(lock)) => return Ok(!self.manager.is_freed(lock).await?),
            // 解放できたかどうかは、返ってこない。
            (Some("release"), Some(lock)) => self.manager.unlock(lock).await,
            // まだ一度も取得していなければ、延長も問い合わせも解放も失敗である。
            // 操作が終わってから届いた cancel も、ここで失敗にする。
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// ロックを取得する。使用中なら、`wait_ms` ミリ秒まで待つ。
    async fn acquire(&self, wait_ms: u64) -> Result<Lock, LockError> {
        let name = self.name.as_str();
        if wait_ms == 0 {
            return self.manager.lock(name, self.ttl).await;
        }

        // 既定の 3 回では、同じ値のリトライが続く長さが乱数で決まり、判定が実行ごとに変わる。
        // 回数の上限だけをなくし、間隔は既定と同じ 200 ミリ秒にする。
        let mut patient = self.manager.clone();
        patient.set_retry(u32::MAX, Duration::from_millis(200));
        let attempt = patient.acquire_no_guard(name, self.ttl);
        let timed = timeout(Duration::from_millis(wait_ms), attempt).await;
        // タイムアウトは、使用中として扱う。
        timed.unwrap_or(Err(LockError::Unavailable))
    }
}

/// 応答の行。使用中と、持ち主でないことを表すエラーは、no にする。
fn answer(id: &Value, result: Result<bool, LockError>) -> Value {
    match result {
        Ok(true) => json!({"id": id, "r": "yes"}),
        Ok(false)
        | Err(LockError::Unavailable | LockError::RedisKeyMismatch | LockError::RedisKeyNotFound) =>
        {
            json!({"id": id, "r": "no"})
        }
        Err(error) => json!({"id": id, "r": "unknown", "msg": error.to_string()}),
    }
}

/// ビルドに使った rslock のバージョン。
fn version() -> Option<&'static str> {
    let (_, rest) = include_str!("../Cargo.lock").split_once("name = \"rslock\"")?;
    // 次の行は `version = "…"` なので、最初の引用符の中を取り出す。
    rest.split('"').nth(1)
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let name = var("LOCK_NAME")?;
    let ttl_ms = var("LOCK_TTL_MS")?.parse()?;
    let manager = LockManager::new(
        var("LOCK_ADDRS")?.split(',').map(|addr| format!("redis://{addr}")).collect(),
    );
    // 初めのコマンドまで接続しないので、ready の前に 1 つ送る。
    manager.query_redis_for_key_value(name.as_bytes()).await?;
    let mut adapter = Adapter { manager, name, ttl: Duration::from_millis(ttl_ms), lock: None };

    // rslock は、時計のずれに備えて期間の 1% と 2 ミリ秒を引く。
    let ready = json!({
        "ev": "ready", "v": 1, "kind": "lease", "can": ["wait", "renew", "check", "cancel"],
        "early_ms": ttl_ms / 100 + 2,
        "library": format!("rslock {}", version().ok_or("Cargo.lock に rslock がない")?),
    });
    println!("{ready}");

    // 標準入力が閉じるまで、リクエストを 1 つずつ実行する。
    let mut lines = BufReader::new(stdin()).lines();
    while let Some(line) = lines.next_line().await? {
        let request: Value = serde_json::from_str(&line)?;
        tokio::select! {
            // 操作が終わっていれば、次の行を cancel と取り違えないよう、先に応答する。
            biased;
            result = adapter.run(&request) => println!("{}", answer(&request["id"], result)),
            // 操作の最中に届くのは、cancel だけである。
            line = lines.next_line() => {
                let Some(line) = line? else { break };
                let cancel: Value = serde_json::from_str(&line)?;
                // 操作の Future はもう捨ててある。cancel には yes を、元の操作には no を返す。
                println!("{}", answer(&cancel["id"], Ok(true)));
                println!("{}", answer(&request["id"], Ok(false)));
            }
        }
    }
    Ok(())
}
