//! 実験のクライアントを、lockcheck のアダプターとして動かす。サーバーの起動と故障は、lockcheck が受け持つ。

use std::io::{self, Write as _};
use std::net::SocketAddr;
use std::time::Duration;

use history::{STOCK, WriteResult};
use report_card::protocol::{Answer, Capability, Kind, Op, Ready, Reply, Request};
use serde_json::{Value, json};
use uuid::Uuid;

use super::backends::{self, Clients};
use super::client::{self, Grant};
use super::error::{Error, Result};
use super::setup::Setup;
use crate::lab::{LONG_LEASE, Lab, Server};

/// `lab` のロックと在庫を、標準入力が閉じるまで、lockcheck のリクエストのとおりに操作する。
///
/// # Errors
/// lockcheck から起動されていないとき、サーバーに接続できないとき。
pub fn adapt(lab: &'static Lab) -> Result<()> {
    let mut setup = setup(lab).ok_or(Error::NotUnderLockcheck)?;
    let ready = ready(&setup);
    if ready.kind == Kind::Session {
        // セッションのロックは、故障がなければ続くものとして判定される。アイドル状態のタイムアウトは、筋書きより長くする。
        setup.lease = LONG_LEASE;
    }
    backends::prepare(&setup)?;
    let mut adapter = Adapter { clients: backends::connect(&setup)?, grant: Grant::default() };
    send(json!(ready), "ev", json!("ready"))?;
    for line in io::stdin().lines() {
        let Request { id, op } = serde_json::from_str(&line?).map_err(io::Error::from)?;
        let unknown = |error: Error| Reply { msg: error.to_string(), ..Answer::Unknown.into() };
        send(json!(adapter.execute(op).unwrap_or_else(unknown)), "id", json!(id))?;
    }
    Ok(())
}

fn setup(lab: &'static Lab) -> Option<Setup> {
    let variable = |name| std::env::var(name).ok();
    let addresses = variable("LOCK_ADDRS").unwrap_or_default();
    let ports = addresses.split(',').filter_map(|it| Some(it.parse::<SocketAddr>().ok()?.port()));
    let mut setup = Setup::new(lab, variable("LOCK_DIR")?.into(), ports.collect());
    // etcd のリースは、秒単位でしか指定できない。
    setup.lease = Duration::from_secs(variable("LOCK_TTL_MS")?.parse::<u64>().ok()?.div_ceil(1000));
    setup.scope = variable("LOCK_NAME")?;
    (lab.server() == Server::Sqlite || !setup.ports.is_empty()).then_some(setup)
}

fn ready(Setup { lab, lease, .. }: &Setup) -> Ready {
    let kind = match lab.server() {
        Server::Sqlite | Server::Redis | Server::Redlock => Kind::Lease,
        Server::Etcd | Server::Zookeeper => Kind::Auto,
        // タイムアウトをつけても、接続が切れればすぐに外れるので、リースではない。
        Server::Postgres | Server::Pgbouncer => Kind::Session,
    };
    Ready {
        can: vec![Capability::Read, Capability::Write],
        library: format!("labs {}", lab.name),
        ..Ready::new(kind, lease.as_millis() as u64)
    }
}

fn send(mut line: Value, key: &str, value: Value) -> Result<()> {
    line[key] = value;
    Ok(writeln!(io::stdout(), "{line}")?)
}

struct Adapter {
    clients: Clients,
    /// 最後に成功した取得のもの。失ったあとも、そのまま使う
    grant: Grant,
}

impl Adapter {
    /// lockcheck のカウンターは 0 から始まるので、在庫の数とは [`STOCK`] だけずらす。
    fn execute(&mut self, op: Op) -> Result<Reply> {
        let (Clients { lock, stock }, yes) = (&mut self.clients, Reply::from(Answer::Yes));
        match (op, lock) {
            (Op::Acquire { .. }, Some(lock)) => {
                let random = Uuid::new_v4().to_string();
                let client::Reply::Granted(token, _) = lock.acquire(&random)? else {
                    return Ok(Answer::No.into());
                };
                self.grant = Grant { random, token: token.unwrap_or_default() };
                Ok(Reply { token: token.map(|it| it.to_string()).unwrap_or_default(), ..yes })
            }
            (Op::Release, Some(lock)) => lock.release(&self.grant.random).map(|()| yes),
            (Op::Read, _) => Ok(Reply { value: Some(stock.read(&self.grant)? - STOCK), ..yes }),
            (Op::Write { value }, _) => Ok(match stock.write(&self.grant, value + STOCK)? {
                WriteResult::Accepted => yes,
                WriteResult::Rejected => Answer::No.into(),
                WriteResult::AckLost | WriteResult::Disconnected => Answer::Unknown.into(),
            }),
            _ => Err(Error::Unexpected(format!("{op:?} を送るロックがない"))),
        }
    }
}
