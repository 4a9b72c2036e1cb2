//! 文を 1 つずつ送るだけの MySQL のクライアント。
//!
//! 付属のコマンドは `CLIENT_FOUND_ROWS` を指定できず、接続のたびにプロセスが要る。
//! `mysql` クレートは、CI でビルドする依存を約 30 個増やす。
//! 形式は、MySQL のソースコードのドキュメント「Client/Server Protocol」による。

use std::io::{self, Read, Write};

/// いつも申告する機能のフラグ。左から順に、次のものである。
///
/// - `CLIENT_CONNECT_WITH_DB`: 接続するときに、データベースを指定する
/// - `CLIENT_PROTOCOL_41`: MySQL 4.1 からのプロトコルを使う
/// - `CLIENT_SECURE_CONNECTION`: 認証のデータに、長さを前置きする
/// - `CLIENT_PLUGIN_AUTH`: 認証の方式を、名前で指定する
const CAPABILITIES: u32 = 0x8 | 0x200 | 0x8000 | 0x8_0000;
/// `UPDATE` の行数を、値の変わった行ではなく、条件に一致した行で数えさせる。
const CLIENT_FOUND_ROWS: u32 = 0x2;
/// 受け取れるパケットの長さとして申告する値。ヘッダーの 3 バイトで表せる最大の数である。
const LONGEST_PACKET: u32 = 0xff_ffff;
/// 照合順序 `utf8mb4_general_ci` の番号。
const UTF8MB4: u8 = 45;
/// 文を実行するコマンドの番号。
const COM_QUERY: u8 = 3;

// 応答のパケットの種類は、先頭のバイトで決まる。
const OK: u8 = 0;
const EOF: u8 = 0xfe;
const ERR: u8 = 0xff;

/// 行の中で、長さの代わりに置かれる NULL の印。これより小さい数は、1 バイトで表される。
const NULL: u8 = 0xfb;

/// アイドル状態の接続を切ったという通知の、エラー番号。
const IDLE_TIMEOUT: u16 = 4031;

/// 文を実行できなかった理由。
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// 切る前の通知を読むか、閉じたソケットに当たるかは順序しだいなので、区別しない
    #[error("MySQL との接続が切れた")]
    Disconnected,
    /// サーバーの返したエラー番号と、メッセージ
    #[error("{0} {1}")]
    Refused(u16, String),
    /// このクライアントの扱わない応答
    #[error("{0}")]
    Unsupported(&'static str),
}

impl From<io::Error> for Error {
    fn from(_: io::Error) -> Error {
        Error::Disconnected
    }
}

type Result<T> = std::result::Result<T, Error>;

/// 1 本の接続。
#[derive(Debug)]
pub struct Client<S>(S);

impl<S: Read + Write> Client<S> {
    /// パスワードのない root として、データベース `test` に接続する。
    /// `found_rows` なら、`UPDATE` の行数として、条件に一致した行の数を受け取る。
    ///
    /// # Errors
    /// 接続を拒否されたとき。
    pub fn log_in(stream: S, found_rows: bool) -> Result<Client<S>> {
        let capabilities = CAPABILITIES | if found_rows { CLIENT_FOUND_ROWS } else { 0 };
        let mut client = Client(stream);
        // サーバーの挨拶は読み捨てる。パスワードがないので、認証用の乱数は要らない。
        client.receive()?;

        let mut hello = [capabilities.to_le_bytes(), LONGEST_PACKET.to_le_bytes()].concat();
        hello.push(UTF8MB4);
        // 32 バイト目までは予約されていて、そのあとに、ユーザー、パスワード、データベース、
        // 認証の方式が続く。
        hello.resize(32, 0);
        hello.extend(b"root\0\0test\0caching_sha2_password\0");

        // サーバーの挨拶が 0 番なので、応答は 1 番である。
        client.send(1, &hello)?;
        match client.receive()?[0] {
            OK => Ok(client),
            _ => Err(Error::Unsupported("認証の続きを求められた")),
        }
    }

    /// `sql` を実行し、結果の行と影響行数を返す。行を返す文では、影響行数は 0 である。
    ///
    /// # Errors
    /// 文が失敗したとき、接続が切れているとき。
    pub fn execute(&mut self, sql: &str) -> Result<(Vec<Vec<String>>, usize)> {
        // 通し番号は、コマンドごとに 0 から数え直す。
        self.send(0, &[&[COM_QUERY], sql.as_bytes()].concat())?;
        let first = self.receive()?;
        if first[0] == OK {
            // OK パケットでは、種類の次に影響行数が来る。
            return Ok((Vec::new(), one_byte_integer(first[1])?));
        }

        // 結果セットは、カラムの数(`first`)、カラムの定義、行の順に届く。
        let _columns = self.receive_until_eof()?;
        let packets = self.receive_until_eof()?;
        let rows = packets.iter().map(|row| fields(row)).collect::<Result<_>>()?;
        Ok((rows, 0))
    }

    /// `payload` に、3 バイトの長さと通し番号 `sequence` を前置きして送る。
    fn send(&mut self, sequence: u8, payload: &[u8]) -> io::Result<()> {
        let length = payload.len().to_le_bytes();
        // リトルエンディアンなので、先頭の 3 バイトが下位の 24 ビットである。
        self.0.write_all(&[&length[..3], &[sequence], payload].concat())
    }

    /// パケットを 1 つ読み、ヘッダーを除いて返す。ERR パケットは、エラーにする。
    fn receive(&mut self) -> Result<Vec<u8>> {
        let mut header = [0; 4];
        self.0.read_exact(&mut header)?;
        // 初めの 3 バイトが長さで、4 バイト目は通し番号である。
        let length = u32::from_le_bytes([header[0], header[1], header[2], 0]);
        let mut payload = vec![0; length as usize];
        self.0.read_exact(&mut payload)?;

        // ERR パケットでは、種類の次に 2 バイトのエラー番号が来る。残りをメッセージとして扱う。
        let [ERR, low, high, message @ ..] = &payload[..] else { return Ok(payload) };
        match u16::from_le_bytes([*low, *high]) {
            IDLE_TIMEOUT => Err(Error::Disconnected),
            code => Err(Error::Refused(code, String::from_utf8_lossy(message).into_owned())),
        }
    }

    /// 次の EOF パケットまでを読む。EOF パケットそのものは返さない。
    fn receive_until_eof(&mut self) -> Result<Vec<Vec<u8>>> {
        let mut packets = Vec::new();
        loop {
            let packet = self.receive()?;
            if packet.first() == Some(&EOF) {
                return Ok(packets);
            }
            packets.push(packet);
        }
    }
}

/// 1 バイトで表された行数か長さ。テストでは、それより大きいものを扱わない。
fn one_byte_integer(byte: u8) -> Result<usize> {
    if byte < NULL { Ok(byte.into()) } else { Err(Error::Unsupported("応答が長すぎる")) }
}

/// 結果の 1 行。NULL は空文字列にする。
fn fields(mut row: &[u8]) -> Result<Vec<String>> {
    let mut values = Vec::new();
    // カラムごとに、1 バイトの長さと値が並ぶ。
    while let [first, rest @ ..] = row {
        let length = if *first == NULL { 0 } else { one_byte_integer(*first)? };
        values.push(String::from_utf8_lossy(&rest[..length]).into_owned());
        row = &rest[length..];
    }
    Ok(values)
}
