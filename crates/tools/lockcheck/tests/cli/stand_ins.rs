//! テストの実行ファイルの中で動く、ロックのサーバーとクライアント。
//!
//! 通信は 1 行ずつで、`操作 名前 持ち主 数` に数を返す。0 は拒否である。

use std::collections::HashMap;
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{TcpListener, TcpStream};
use std::os::unix::process::CommandExt as _;
use std::process::{Command, exit};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{env, thread};

use anyhow::{Result, bail, ensure};
use report_card::protocol::{Op, Request};
use serde_json::{Value, json};

use super::run::Place;

/// [`play_if_cast`] を最初に呼ぶテスト。
const HOST: &str = "cli::cards::a_right_lock_passes_every_scenario";
/// 持ち主を確かめない操作が、持ち主の代わりに送る語。
const ANYONE: &str = "*";

/// テストの実行ファイルを `role` として起動する、シェルのコマンド。
pub fn cast(role: &str) -> Result<String> {
    let executable = env::current_exe()?.display().to_string();
    let executable = shlex::try_quote(&executable)?;
    Ok(format!("LOCKCHECK_ROLE={role} exec {executable} --exact {HOST} --quiet"))
}

/// [`cast`] のコマンドから起動されていれば、指定された処理を実行して終了する。
pub fn play_if_cast() -> Result<()> {
    match env::var("LOCKCHECK_ROLE").as_deref() {
        Err(_) => return Ok(()),
        Ok("server") => {
            let listener = TcpListener::bind(("127.0.0.1", env::var("PORT")?.parse()?))?;
            writeln!(io::stdout(), "Ready to accept connections")?;
            serve(&listener, &Arc::default());
        }
        // setsid のように、`SCRIPT` を別のプロセスグループで動かす。
        Ok("fugitive") => {
            Command::new("/bin/sh").args(["-c", &env::var("SCRIPT")?]).process_group(0).status()?;
        }
        Ok(flaw) => adapt(flaw)?,
    }
    exit(0)
}

/// `--from bin` で見つかる `redis-server` を、`script` にする。プロセス ID は `server.pid` に書く。
pub fn install_server(place: &Place, script: &str) -> Result<()> {
    let text = format!(
        "#!/bin/sh\ntest \"$1\" = --version && echo v=0.1 && exit\necho $$ >server.pid\nexport PORT=$4\n{script}\n"
    );
    // 自分で開いて書くと、同時に起きたほかのテストの子が、書きかけとして抱えてしまう。
    let write = r#"mkdir bin && printf %s "$0" >bin/redis-server && chmod +x bin/redis-server"#;
    ensure!(
        Command::new("/bin/sh")
            .args(["-c", write, &text])
            .current_dir(place.path(""))
            .status()?
            .success()
    );
    Ok(())
}

/// このプロセスの中でサーバーを起動し、`--target` に書くアドレスと、その中身を返す。
pub fn target() -> Result<(String, Arc<Locks>)> {
    let (listener, locks) = (TcpListener::bind("127.0.0.1:0")?, Arc::default());
    let found = (listener.local_addr()?.to_string(), Arc::clone(&locks));
    thread::spawn(move || serve(&listener, &locks));
    Ok(found)
}

pub type Locks = Mutex<HashMap<String, Lock>>;

#[derive(Default)]
pub struct Lock {
    owner: Option<String>,
    expiry: Option<Instant>,
    token: u64,
    counter: u64,
}

pub fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn serve(listener: &TcpListener, locks: &Arc<Locks>) {
    for stream in listener.incoming().flatten() {
        let locks = Arc::clone(locks);
        thread::spawn(move || {
            BufReader::new(&stream).lines().try_for_each(|line| {
                let answer = execute(&locks, &line?)?;
                anyhow::Ok((&stream).write_all(format!("{answer}\n").as_bytes())?)
            })
        });
    }
}

fn execute(locks: &Locks, line: &str) -> Result<u64> {
    let [op, name, owner, number] = line.split(' ').collect::<Vec<_>>()[..] else {
        bail!("{line}")
    };
    let (number, mut locks, now) = (number.parse()?, locked(locks), Instant::now());
    let lock = locks.entry(name.to_owned()).or_default();
    lock.owner.take_if(|_| lock.expiry.is_some_and(|it| it <= now));
    let expiry = (number > 0).then(|| now + Duration::from_millis(number));
    let is_owner = lock.owner.as_ref().is_some_and(|it| it == owner || owner == ANYONE);
    match op {
        "take" if lock.owner.is_none() => {
            (lock.owner, lock.expiry, lock.token) =
                (Some(owner.to_owned()), expiry, lock.token + 1);
            return Ok(lock.token);
        }
        "read" => return Ok(lock.counter + 1),
        "extend" if is_owner => lock.expiry = expiry,
        "drop" if is_owner => lock.owner = None,
        "write" if is_owner => lock.counter = number,
        "holds" if is_owner => {}
        _ => return Ok(0),
    }
    Ok(1)
}

/// 切れたら、次のリクエストでつなぎ直す接続。
struct Connection {
    stream: Option<BufReader<TcpStream>>,
    ttl: u64,
}

impl Connection {
    fn ask(&mut self, op: &str, owner: &str, number: u64) -> Result<u64> {
        let mut stream = match self.stream.take() {
            Some(stream) => stream,
            None => BufReader::new(TcpStream::connect(env::var("LOCK_ADDRS")?)?),
        };
        let (request, mut answer) =
            (format!("{op} {} {owner} {number}\n", env::var("LOCK_NAME")?), String::new());
        stream.get_ref().set_read_timeout(Some(Duration::from_millis(2 * self.ttl)))?;
        stream.get_ref().write_all(request.as_bytes())?;
        stream.read_line(&mut answer)?;
        let answer = answer.trim().parse()?;
        self.stream = Some(stream);
        Ok(answer)
    }
}

struct Client<'a> {
    /// 仕込む不具合の名前。ほかの名前なら正しく動く
    flaw: &'a str,
    connection: Connection,
    /// 最後に成功した取得の値。解放したら空にする
    owner: Arc<Mutex<String>>,
}

fn adapt(flaw: &str) -> Result<()> {
    let (ttl, is_auto) = (env::var("LOCK_TTL_MS")?.parse()?, flaw.ends_with("watchdog"));
    let mut client =
        Client { flaw, connection: Connection { stream: None, ttl }, owner: Arc::default() };
    let (kind, can) = match is_auto {
        true => ("auto", json!(["lost"])),
        false => ("lease", json!(["wait", "renew", "check", "read", "write"])),
    };
    if is_auto {
        let (owner, tells) = (Arc::clone(&client.owner), flaw != "mute_watchdog");
        thread::spawn(move || watch(&owner, ttl, tells));
    }
    // 成績表の HTML と XML が、この名前で壊れないことも試す。
    say(&json!({"ev": "ready", "v": 1, "kind": kind, "can": can, "library": "<b>&\"\u{1b}\u{0}"}))?;
    for line in io::stdin().lines() {
        let Request { id, op } = serde_json::from_str(&line?)?;
        say(&match (op, client.execute(id, op)) {
            (_, Err(error)) => json!({"id": id, "r": "unknown", "msg": error.to_string()}),
            (_, Ok(0)) => json!({"id": id, "r": "no"}),
            (Op::Acquire { .. }, Ok(token)) => {
                json!({"id": id, "r": "yes", "token": token.to_string()})
            }
            (Op::Read, Ok(next)) => json!({"id": id, "r": "yes", "value": next - 1}),
            _ => json!({"id": id, "r": "yes"}),
        })?;
    }
    Ok(())
}

fn say(line: &Value) -> io::Result<()> {
    writeln!(io::stdout(), "{line}")
}

fn watch(owner: &Mutex<String>, ttl: u64, tells: bool) -> io::Result<()> {
    let mut connection = Connection { stream: None, ttl };
    loop {
        thread::sleep(Duration::from_millis(ttl / 5));
        let renewed = locked(owner).clone();
        if renewed.is_empty() || connection.ask("extend", &renewed, ttl).is_ok_and(|it| it > 0) {
            continue;
        }
        let mut current = locked(owner);
        if tells && *current == renewed {
            current.clear();
            say(&json!({"ev": "lost"}))?;
        }
    }
}

impl Client<'_> {
    fn execute(&mut self, id: u64, op: Op) -> Result<u64> {
        let (owner, ttl) = (locked(&self.owner).clone(), self.connection.ttl);
        let unless = |flaw| if self.flaw == flaw { ANYONE } else { &owner };
        match op {
            Op::Acquire { wait_ms } => self.acquire(id.to_string(), Duration::from_millis(wait_ms)),
            Op::Release => {
                locked(&self.owner).clear();
                self.connection.ask("drop", unless("ownerless_release"), 0)
            }
            Op::Renew => self.connection.ask("extend", unless("bare_renewal"), ttl),
            Op::Check => self.connection.ask("holds", &owner, 0),
            Op::Read => self.connection.ask("read", &owner, 0),
            Op::Write { value } => self.connection.ask("write", &owner, value.try_into()?),
            Op::Cancel { .. } => bail!("申告していない"),
        }
    }

    fn acquire(&mut self, owner: String, wait: Duration) -> Result<u64> {
        let (ttl, is_split, since) =
            (self.connection.ttl, self.flaw == "two_step_acquire", Instant::now());
        loop {
            let token = self.connection.ask("take", &owner, if is_split { 0 } else { ttl })?;
            if token > 0 {
                if is_split {
                    self.connection.ask("extend", &owner, ttl)?;
                }
                locked(&self.owner).clone_from(&owner);
            }
            if token > 0 || since.elapsed() >= wait {
                return Ok(token);
            }
            thread::sleep(Duration::from_millis(ttl / 20));
        }
    }
}
