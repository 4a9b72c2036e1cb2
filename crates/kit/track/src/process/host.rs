//! Rust のプログラムを、判定から接続して動かせるようにする。

use std::io::{self, BufReader, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::{iter, thread};

use super::wire::{KILL, encode_output, parse_input, read_line};
use crate::api::program::Program;
use crate::engine::Subject as _;

/// 127.0.0.1 の `port` で待ち受け、そのアドレスを表示する。
/// `port` が 0 か使用中なら、OS に選ばせる。
pub(crate) fn announce(port: u16) -> io::Result<TcpListener> {
    let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    let listener = bind(port).or_else(|_| bind(0))?;
    println!("{}", listener.local_addr()?);
    Ok(listener)
}

/// 接続ごとに、`program` のサーバーかワーカーを 1 つずつ動かす。
pub(crate) fn host(program: Program) -> io::Result<()> {
    for socket in announce(0)?.incoming().flatten() {
        thread::spawn(move || serve_connection(program, &socket));
    }
    Ok(())
}

/// 判定が接続を閉じるか、読者のコードが続けられなくなるまで、入力に答える。
fn serve_connection(program: Program, mut socket: &TcpStream) -> io::Result<()> {
    // 短い行を往復させるので、まとめて送るのを待たない。
    socket.set_nodelay(true)?;
    let mut reader = BufReader::new(socket);
    // 読めなくなった接続は、閉じたものとして扱う。
    let next_line = || read_line(&mut reader).unwrap_or(None);
    let mut lines = iter::from_fn(next_line).peekable();
    let mut running = None;
    loop {
        // 判定は接続を使い回す。前のものを捨てて、次の入力で新しく起動する。
        let kill = lines.next_if_eq(KILL);
        if kill.is_some() {
            running = None;
        }
        let Ok(input) = parse_input(&mut lines) else { return Ok(()) };
        let instance = match &mut running {
            Some(instance) => instance,
            None => running.insert(program.instance(&input).map_err(io::Error::other)?),
        };
        let output = instance.feed(&input);
        let Some(text) = encode_output(&output) else { return Ok(()) };
        socket.write_all(text.as_bytes())?;
    }
}
