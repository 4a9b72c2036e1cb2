//! Redis のプライマリとレプリカ。
//! レプリケーションはプロキシを通るので、途切れさせてからフェイルオーバーできる。

use std::io::{self, BufRead as _, BufReader, Write as _};

use super::environment::Sandbox;
use super::error::{Error, Result};
use super::proxy::{Address, Proxy};

/// 最初の同期を終えた、Redis の 2 ノード。
#[derive(Debug)]
pub struct RedisPair {
    /// プライマリのポート
    pub primary: u16,
    /// レプリカのポート
    pub replica: u16,
    /// レプリカからプライマリへの通信路
    pub link: Proxy,
}

impl Sandbox {
    /// Redis のプライマリとレプリカを、この順に、どちらも `arguments` をつけて起動する。
    ///
    /// # Errors
    /// [`Sandbox::start_redis`] と同じ。
    pub fn start_redis_pair(&mut self, arguments: &[&str]) -> Result<RedisPair> {
        // 既定では、ほかのレプリカを 5 秒待ってから同期を始める。
        let primary =
            self.start_redis(&[arguments, &["--repl-diskless-sync-delay", "0"]].concat())?;
        let link = Proxy::open(&[Address::local(primary)])?;
        let port = link.ports()[0].to_string();
        let replica =
            self.start_redis(&[arguments, &["--replicaof", "127.0.0.1", &port]].concat())?;
        self.wait_until("レプリカの同期", |sandbox| {
            let log = sandbox.log(&format!("redis-{replica}"));
            Ok::<_, Error>(log.contains("Finished with success"))
        })?;
        Ok(RedisPair { primary, replica, link })
    }

    /// ポート `replica` のレプリカを、プライマリに昇格させる。
    ///
    /// # Errors
    /// レプリカが応答しないとき。
    pub fn promote_redis(&mut self, replica: u16) -> Result<()> {
        self.call("レプリカの昇格", move || {
            let mut stream = Address::local(replica).connect()?;
            stream.write_all(b"REPLICAOF NO ONE\r\n")?;
            let mut reply = String::new();
            BufReader::new(stream).read_line(&mut reply)?;
            if reply.starts_with("+OK") { Ok(()) } else { Err(io::Error::other(reply).into()) }
        })
    }
}
