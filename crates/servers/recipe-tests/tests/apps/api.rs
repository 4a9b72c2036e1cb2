//! 倉庫の API。べき等キーごとに 1 回だけ出荷し、2 回目には同じ応答を返す。
//!
//! 本文は `{"order": 注文の番号}` である。
//! 番号が負なら 500 を返す。ほかは、[`Ledger::reply`] を決めていなければ成功を返す。

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::Address;
use serde_json::Value;

/// API の覚えていること。
#[derive(Default)]
pub(crate) struct Ledger {
    pub keys: BTreeSet<String>,
    /// 出荷した注文の番号。届いた順に並ぶ
    pub shipped: Vec<i64>,
    /// 成功の代わりに返す、ステータスと本文
    pub reply: Option<(i64, &'static str)>,
    /// 重複も含めた、届いたリクエストの数
    pub deliveries: usize,
}

/// 127.0.0.1 で動いている API。drop すると、待ち受けをやめる。
pub(crate) struct Api {
    pub address: Address,
    ledger: Arc<Mutex<Ledger>>,
}

impl Api {
    pub(crate) fn start() -> Result<Api> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let api = Api { address: Address::Tcp(listener.local_addr()?), ledger: Arc::default() };
        let ledger = Arc::downgrade(&api.ledger);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let Some(ledger) = ledger.upgrade() else { return };
                // 途中で切れたリクエストは、何もせずに捨てる。
                std::thread::spawn(move || serve(&stream, &ledger));
            }
        });
        Ok(api)
    }

    pub(crate) fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Api {
    fn drop(&mut self) {
        // accept で待っているスレッドは、接続しないと起きない。
        self.ledger = Arc::default();
        let _ = self.address.connect();
    }
}

/// 1 つのリクエストに応答する。
fn serve(mut stream: &TcpStream, ledger: &Mutex<Ledger>) -> Result<()> {
    let (key, body) = read_request(stream)?;
    let order = body["order"].as_i64().context("注文の番号がない")?;
    let mut ledger = ledger.lock().unwrap_or_else(PoisonError::into_inner);
    let usual = ledger.reply.unwrap_or((201, r#"{"status": "accepted"}"#));
    let (status, text) = if order < 0 { (500, "") } else { usual };
    ledger.deliveries += 1;
    if status < 300 && key.is_none_or(|key| ledger.keys.insert(key)) {
        ledger.shipped.push(order);
    }
    let headers = format!("Content-Length: {}\r\nConnection: close", text.len());
    let reply = format!("HTTP/1.1 {status} -\r\n{headers}\r\n\r\n{text}");
    Ok(stream.write_all(reply.as_bytes())?)
}

/// べき等キーと本文。
fn read_request(stream: &TcpStream) -> Result<(Option<String>, Value)> {
    let mut reader = BufReader::new(stream);
    let (mut key, mut length) = (None, 0);
    loop {
        let mut line = String::new();
        ensure!(reader.read_line(&mut line)? > 0, "ヘッダーの途中で切れた");
        match line.trim_end().to_lowercase().split_once(": ") {
            Some(("idempotency-key", value)) => key = Some(value.to_owned()),
            Some(("content-length", value)) => length = value.parse()?,
            _ if line == "\r\n" => break,
            _ => {}
        }
    }
    let mut body = vec![0; length];
    reader.read_exact(&mut body)?;
    Ok((key, serde_json::from_slice(&body)?))
}
