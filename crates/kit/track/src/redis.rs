//! ステップ 10。ロックサーバーの代わりに、Redis で `src/redis.lua` を実行する。

use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::process::{self, Child, Command, Stdio};
use std::time::Duration;
use std::{fs, thread};

use track::{Disk, Handler, Ms, Name, Reply, Request};

use crate::project::{Outcome, Project};

const MISSING: &str = "redis-server を起動できない。先に入れる。";

/// ロック `key` への `request` を、`address` の Redis で `script` に処理させる。エラーの応答も、そのまま返す。
pub fn eval(address: &str, script: &Path, key: &str, ttl: Ms, request: Request) -> Outcome<String> {
    let script = fs::read_to_string(script)?;
    let rest = format!("2 {{{key}}}:lock {{{key}}}:tokens {ttl} {request}");
    let words: Vec<&str> = ["EVAL", &script].into_iter().chain(rest.split(' ')).collect();
    let body: String = words.iter().map(|word| format!("${}\r\n{word}\r\n", word.len())).collect();
    let mut socket = TcpStream::connect(address)?;
    socket.set_read_timeout(Some(track::shell::TIMEOUT))?;
    socket.write_all(format!("*{}\r\n{body}", words.len()).as_bytes())?;
    // 文字列の応答は、`$長さ` の行と、中身の行からなる。
    let mut lines = BufReader::new(socket).lines();
    let mut next = || lines.next().unwrap_or(Err(io::ErrorKind::UnexpectedEof.into()));
    Ok(match next()? {
        head if head == "$-1" => "nil".to_owned(),
        head if head.starts_with('$') => next()?,
        other => other,
    })
}

/// 使い捨ての Redis を起動し、ロックサーバーとして使う。Redis は、判定がプロセスグループごと終わらせる。
pub fn start(ttl: Ms, _: Disk) -> Handler {
    let (_, address) = launch().unwrap_or_else(|_| give_up(MISSING));
    Box::new(move |_, request| -> Reply {
        let line = Project::here(Vec::new())
            .and_then(|project| eval(&address, &project.script(), "stock", ttl, request))
            .unwrap_or_else(|error| error.to_string());
        line.parse().unwrap_or_else(|_| give_up(&format!("redis.lua の応答を読めない: {line}")))
    })
}

/// `lockcheck` には見えない、応答の中身を確かめる。仕様と違う最初の応答を、文にして返す。
pub fn wrong_reply(script: &Path) -> Outcome<Option<String>> {
    let (mut server, address) = launch().map_err(|_| MISSING)?;
    let ask = |it| eval(&address, script, "stock", 60_000, it).unwrap_or_else(|it| it.to_string());
    let (a, b) = (Name::new("A"), Name::new("B"));
    let granted = ask(Request::Acquire { name: a });
    let token = if let Ok(Reply::Granted { token, .. }) = granted.parse() { token } else { 0 };
    let mut rules = vec![(Request::Acquire { name: b }, format!("BUSY A {token}"))];
    for (name, token) in [(b, token), (a, token.wrapping_add(1))] {
        rules.push((Request::Renew { name, token }, "REFUSED".into()));
        rules.push((Request::Release { name, token }, "REFUSED".into()));
    }
    rules.push((Request::Renew { name: a, token }, format!("GRANTED {token}")));
    rules.push((Request::Release { name: a, token }, "OK".into()));
    let mut replies = rules.into_iter().map(|(request, right)| (request, ask(request), right));
    let wrong = replies.find(|(_, reply, right)| !reply.starts_with(right));
    server.kill().and_then(|()| server.wait())?;
    Ok(wrong.map(|(request, reply, right)| {
        format!("A に「{granted}」を返したあと、「{request}」に「{reply}」を返した。正しい応答は「{right}」で始まる。")
    }))
}

fn launch() -> io::Result<(Child, String)> {
    let address = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
    let settings = ["--bind", "127.0.0.1", "--save", "", "--port", &address.port().to_string()];
    let server = Command::new("redis-server").args(settings).stdout(Stdio::null()).spawn()?;
    for _ in 0..500 {
        if TcpStream::connect(address).is_ok() {
            return Ok((server, address.to_string()));
        }
        thread::sleep(Duration::from_millis(10));
    }
    Err(io::ErrorKind::TimedOut.into())
}

fn give_up(sentence: &str) -> ! {
    eprintln!("{sentence}");
    process::exit(1)
}
