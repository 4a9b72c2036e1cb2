//! 文を 1 つずつ送るだけの MySQL のクライアント。
//!
//! 付属のコマンドは切れた接続をつなぎ直すうえ、起動が重い。ドライバーは、ビルドする依存が多い。
//! 形式は、MySQL のソースコードのドキュメント「Client/Server Protocol」による。

use std::io::{self, Read as _, Write as _};
use std::net::TcpStream;

use super::connection::{Failure, Reply};

/// `CLIENT_` に続く名前で、`CONNECT_WITH_DB`、`PROTOCOL_41`、`SECURE_CONNECTION`、`PLUGIN_AUTH`。
const CAPABILITIES: u32 = 0x8 | 0x200 | 0x8000 | 0x8_0000;
const LONGEST_PACKET: u32 = 0xff_ffff;
const UTF8MB4: u8 = 45;
const COM_QUERY: u8 = 3;

// 応答のパケットの種類は、先頭のバイトで決まる。
const OK: u8 = 0;
const NULL: u8 = 0xfb;
const EOF: u8 = 0xfe;
const ERR: u8 = 0xff;

pub struct Client(TcpStream);

impl Client {
    /// パスワードのない root として、データベース `test` に接続する。
    pub fn log_in(stream: TcpStream) -> Result<Client, Failure> {
        let mut client = Client(stream);
        client.receive()?;
        let mut hello = [CAPABILITIES.to_le_bytes(), LONGEST_PACKET.to_le_bytes()].concat();
        hello.push(UTF8MB4);
        hello.resize(32, 0);
        hello.extend(b"root\0\0test\0caching_sha2_password\0");
        client.send(1, &hello)?;
        match client.receive()?[0] {
            OK => Ok(client),
            other => Err(Failure::Unexpected(format!("認証の応答が {other:#x} で始まる"))),
        }
    }

    pub fn execute(&mut self, sql: &str) -> Result<Reply, Failure> {
        self.send(0, &[&[COM_QUERY], sql.as_bytes()].concat())?;
        let first = self.receive()?;
        if first[0] == OK {
            return Ok(Reply { rows: Vec::new(), affected: short(first[1])? });
        }
        let _columns = self.receive_until_eof()?;
        let rows =
            self.receive_until_eof()?.iter().map(|row| fields(row)).collect::<Result<_, _>>();
        Ok(Reply { rows: rows?, affected: 0 })
    }

    fn send(&mut self, sequence: u8, payload: &[u8]) -> io::Result<()> {
        let length = payload.len().to_le_bytes();
        self.0.write_all(&[&length[..3], &[sequence], payload].concat())
    }

    fn receive(&mut self) -> Result<Vec<u8>, Failure> {
        let mut header = [0; 4];
        self.0.read_exact(&mut header)?;
        let mut payload =
            vec![0; u32::from_le_bytes([header[0], header[1], header[2], 0]) as usize];
        self.0.read_exact(&mut payload)?;
        let [ERR, low, high, message @ ..] = &payload[..] else { return Ok(payload) };
        let code = u16::from_le_bytes([*low, *high]).to_string();
        Err(Failure::of(&code, &String::from_utf8_lossy(message)))
    }

    fn receive_until_eof(&mut self) -> Result<Vec<Vec<u8>>, Failure> {
        let is_eof = |packet: &Result<Vec<u8>, _>| matches!(packet.as_deref(), Ok([EOF, ..]));
        std::iter::repeat_with(|| self.receive()).take_while(|it| !is_eof(it)).collect()
    }
}

/// 1 バイトで表された行数か長さ。テストでは、それより大きいものを扱わない。
fn short(byte: u8) -> Result<usize, Failure> {
    (byte < NULL).then_some(byte.into()).ok_or(Failure::Unexpected("応答が長すぎる".to_owned()))
}

/// 結果の 1 行。NULL は空文字列にする。
fn fields(mut row: &[u8]) -> Result<Vec<String>, Failure> {
    let mut all = Vec::new();
    while let [first, rest @ ..] = row {
        let field;
        (field, row) = rest.split_at(if *first == NULL { 0 } else { short(*first)? });
        all.push(String::from_utf8_lossy(field).into_owned());
    }
    Ok(all)
}
