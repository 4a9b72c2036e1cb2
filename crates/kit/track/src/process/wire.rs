//! 入力と出力を、ソケットに流す行にする。形は、プロジェクトの README.md にある。

use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::time::Duration;

use crate::api::disk::{Operation, encode, parse_record};
use crate::api::io::Order;
use crate::api::protocol::{Malformed, Request, Role, parse};
use crate::engine::{Input, Output};

/// 応答を待つ、本物の時間。
pub const TIMEOUT: Duration = Duration::from_secs(3);
/// 動かしているものを捨てさせる行。
pub(super) const KILL: &str = "KILL";
/// 1 行の長さの上限(バイト)。
const LONGEST_LINE: u64 = 65_536;

/// 1 行を読む。長すぎる行は空の行にする。
/// 途中で切れた行は別の意味になりうるので、捨てて `None` を返す。
pub(crate) fn read_line(reader: &mut BufReader<impl io::Read>) -> io::Result<Option<String>> {
    let mut line = Vec::new();
    reader.take(LONGEST_LINE).read_until(b'\n', &mut line)?;
    if line.ends_with(b"\n") {
        return Ok(Some(String::from_utf8_lossy(line.trim_ascii_end()).into_owned()));
    }
    // 改行がないのは、接続が閉じたか、行が長すぎるときである。続きがあるかで見分ける。
    if reader.skip_until(b'\n')? == 0 {
        return Ok(None);
    }
    Ok(Some(String::new()))
}

/// 手で起動した `address` のサーバーに `request` を送り、応答の行を返す。
///
/// リクエストごとに接続する。使い回すと、遅れて届いた応答を、次のリクエストの応答と取り違える。
///
/// # Errors
///
/// 接続できないか、[`TIMEOUT`] までに応答がない。
pub fn ask(address: &str, request: Request) -> io::Result<String> {
    let mut socket = TcpStream::connect(address)?;
    socket.set_read_timeout(Some(TIMEOUT))?;
    socket.write_all(format!("{request}\n").as_bytes())?;
    read_line(&mut BufReader::new(socket))?.ok_or(io::ErrorKind::UnexpectedEof.into())
}

/// `input` を表す行。
pub(crate) fn encode_input(input: &Input) -> String {
    match input {
        Input::Boot { role, ttl, records } => {
            let mut lines = String::new();
            for record in records {
                lines += &format!("RECORD {}\n", encode(record));
            }
            match role {
                Role::Lock => lines + &format!("LOCK {ttl}\n"),
                Role::Store => lines + "STORE\n",
            }
        }
        Input::Request { now, request } => format!("AT {now} {request}\n"),
        Input::Start { name, order: Order { id, quantity, boxes, inspection } } => {
            format!("WORKER {name} {id} {quantity} {boxes} {inspection}\n")
        }
        Input::Answer(Some(reply)) => format!("{reply}\n"),
        Input::Answer(None) => "TIMEOUT\n".to_owned(),
    }
}

/// [`encode_input`] の逆。`lines` から、1 つの入力のぶんだけ読む。
pub(crate) fn parse_input(lines: &mut impl Iterator<Item = String>) -> Result<Input, Malformed> {
    let mut records = Vec::new();
    let mut line = lines.next().ok_or(Malformed)?;
    // サーバーの起動の前には、ディスクに残っている記録が並ぶ。
    while let ("RECORD", record) = split_head(&line) {
        records.push(parse_record(record)?);
        line = lines.next().ok_or(Malformed)?;
    }
    Ok(match split_head(&line) {
        ("LOCK", ttl) => Input::Boot { role: Role::Lock, ttl: parse(ttl)?, records },
        // ストアはリース期間を使わないので、行にも載っていない。
        ("STORE", _) => Input::Boot { role: Role::Store, ttl: 0, records },
        ("AT", rest) => {
            let (now, request) = split_head(rest);
            Input::Request { now: parse(now)?, request: request.parse()? }
        }
        ("WORKER", rest) => {
            let (name, numbers) = split_head(rest);
            let [id, quantity, boxes, inspection] = parse_record(numbers)?[..] else {
                return Err(Malformed);
            };
            let order = Order { id, quantity, boxes, inspection };
            Input::Start { name: name.parse()?, order }
        }
        ("TIMEOUT", _) => Input::Answer(None),
        _ => Input::Answer(Some(line.parse()?)),
    })
}

/// 初めの語と、残り。
fn split_head(line: &str) -> (&str, &str) {
    line.split_once(' ').unwrap_or((line, ""))
}

/// `output` を表す行。続けられなくなったことは、接続を閉じて伝えるので `None`。
pub(super) fn encode_output(output: &Output) -> Option<String> {
    match output {
        Output::Reply { reply, operations } => {
            let mut lines = String::new();
            for operation in operations {
                match operation {
                    Operation::Append(record) => lines += &format!("APPEND {}\n", encode(record)),
                    Operation::Sync => lines += "SYNC\n",
                }
            }
            Some(lines + &format!("{reply}\n"))
        }
        Output::Call(call) => Some(format!("{call}\n")),
        Output::Done => Some("DONE\n".to_owned()),
        Output::Failed(_) => None,
    }
}

/// `input` に対して届いた 1 行を読む。ディスクの操作なら、`operations` に足して `None` を返す。
pub(super) fn parse_output(
    input: &Input,
    line: &str,
    operations: &mut Vec<Operation>,
) -> Result<Option<Output>, Malformed> {
    let is_server = matches!(input, Input::Boot { .. } | Input::Request { .. });
    match split_head(line) {
        // サーバーは、ディスクの操作を並べてから、応答を返す。
        ("APPEND", record) if is_server => {
            operations.push(Operation::Append(parse_record(record)?));
            Ok(None)
        }
        ("SYNC", "") if is_server => {
            operations.push(Operation::Sync);
            Ok(None)
        }
        _ if is_server => {
            let operations = std::mem::take(operations);
            Ok(Some(Output::Reply { reply: line.parse()?, operations }))
        }
        // ワーカーは、注文を終えるか、次の呼び出しをする。
        ("DONE", "") => Ok(Some(Output::Done)),
        _ => Ok(Some(Output::Call(line.parse()?))),
    }
}
