//! `flock ファイル コマンド` のような、ロックを取って別のコマンドを動かすコマンドを、
//! アダプターにする。
//!
//! 動かすコマンドには、lockcheck 自身([`hold`])を渡す。
//! それがソケットにつないできたら取得できており、こちらから切れば終了するので解放になり、
//! 向こうから切れたらロックを失っている。

use std::io::{self, Read as _};
use std::net::{Ipv4Addr, Shutdown, TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::time::{Duration, Instant};
use std::{env, thread};

use anyhow::{Context as _, Result, anyhow};
use report_card::protocol::{Answer, Op, Request, VERSION};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::json;

use crate::cli::Terms;
use crate::error::cause;

/// コマンドの様子を見る間隔。
const INTERVAL: Duration = Duration::from_millis(5);

/// `command` を包んだアダプターのコマンド。
pub(crate) fn adapter(terms: &Terms, command: &[String]) -> Result<Vec<String>> {
    let kind = format!("--kind={}", terms.kind);
    let late = format!("--late={}", terms.late);
    Ok([&[own_path()?, "wrap-adapter".into(), kind, late, "--".into()], command].concat())
}

/// lockcheck 自身の実行ファイルのパス。
fn own_path() -> Result<String> {
    let path = env::current_exe().ok().and_then(|it| it.into_os_string().into_string().ok());
    path.context("lockcheck の実行ファイルが分からないので、インストールし直す。")
}

/// ロックを持つ間に動くコマンド。アダプターが切るか死ぬまで待つ。
pub(crate) fn hold(port: u16) {
    // アダプターは何も送らないので、読み取りは切断まで戻らない。つなげなければ、すぐに終わる。
    let _ = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).and_then(|mut it| it.read(&mut [0]));
}

/// 標準入力が閉じるまで、アダプターとして働く。
pub(crate) fn serve(terms: &Terms, template: &[String]) -> Result<()> {
    // コマンドは TTL を秒で受け取ることが多いので、切り上げて申告する。
    let seconds = variable("LOCK_TTL_MS")?.parse::<u64>()?.div_ceil(1000);
    let mut wrapper = Wrapper {
        words: template.iter().map(|word| fill(word, seconds)).collect::<Result<_>>()?,
        ttl: Duration::from_secs(seconds),
        refusals: 0,
        holding: None,
    };
    let ready = json!({
        "ev": "ready",
        "v": VERSION,
        "kind": terms.kind,
        "can": ["wait", "lost"],
        "ttl_ms": seconds * 1000,
        "late_ms": terms.late,
        // 包んだコマンドの名前を、ディレクトリを除いて使う。
        "library": template[0].rsplit('/').next(),
    });
    println!("{ready}");

    for line in io::stdin().lines() {
        let Request { id, op } = serde_json::from_str(&line?)?;
        let reply = match wrapper.execute(op) {
            Ok(answer) => json!({"id": id, "r": answer}),
            Err(error) => json!({"id": id, "r": "unknown", "msg": error.to_string()}),
        };
        println!("{reply}");
    }
    Ok(())
}

/// lockcheck がアダプターに渡す環境変数。
fn variable(name: &str) -> Result<String> {
    env::var(name).context("wrap-adapter は直接は使わず、lockcheck wrap から動かす。")
}

/// `word` の中の、`{command}` のほかの語を置き換える。
fn fill(word: &str, ttl_seconds: u64) -> Result<String> {
    let addresses = variable("LOCK_ADDRS")?;
    // `{host}` と `{port}` は、最初のノードを指す。サーバーがなければ、どちらも空になる。
    let first = addresses.split(',').next().unwrap_or_default();
    let (host, port) = first.split_once(':').unwrap_or_default();
    Ok(word
        .replace("{addr}", &addresses)
        .replace("{host}", host)
        .replace("{port}", port)
        .replace("{name}", &variable("LOCK_NAME")?)
        .replace("{dir}", &variable("LOCK_DIR")?)
        .replace("{ttl}", &ttl_seconds.to_string())
        .replace("{ttl_ms}", &(ttl_seconds * 1000).to_string()))
}

/// `{command}` を `holder` にする。どこにもなければ、末尾に足す。
/// ほかの文字と同じ引数の中にあれば、シェルに渡る文字列として埋める。
fn with_holder(mut words: Vec<String>, holder: [String; 3]) -> Vec<String> {
    if !words.iter().any(|word| word.contains("{command}")) {
        words.push("{command}".to_owned());
    }
    // パスにもポートにも NUL は入らないので、失敗しない。
    let line = shlex::try_join(holder.iter().map(String::as_str)).unwrap_or_default();
    let expand = |word: String| {
        if word == "{command}" { holder.to_vec() } else { vec![word.replace("{command}", &line)] }
    };
    words.into_iter().flat_map(expand).collect()
}

/// 包んだコマンドを、取得のたびに起動するロック。
struct Wrapper {
    /// 包んだコマンドと引数
    words: Vec<String>,
    ttl: Duration,
    /// 続けて取得をあきらめた回数
    refusals: usize,
    holding: Option<Holding>,
}

/// ロックを持っているコマンド。
struct Holding {
    command: Child,
    /// そのコマンドが動かしている [`hold`] との接続
    holder: TcpStream,
    /// 解放したか、失ったと知らせた
    is_over: Arc<AtomicBool>,
}

impl Wrapper {
    /// 宣言していない操作は届かないので、取得でなければ解放である。
    fn execute(&mut self, op: Op) -> Result<Answer> {
        let Op::Acquire { wait_ms } = op else { return self.release() };
        // 混んだマシンでは、空いたロックでも TTL の 4 分の 1 では取れないことがある。
        // あきらめたコマンドの跡が失効するまで待てるよう、あきらめるたびに最短の待ち時間を延ばす。
        let quarters = match self.refusals {
            0 => 1,
            1 => 2,
            _ => 6,
        };
        let shortest = self.ttl / 4 * quarters;
        let answer = self.acquire(Duration::from_millis(wait_ms).max(shortest))?;
        self.refusals = if answer == Answer::Yes { 0 } else { self.refusals + 1 };
        Ok(answer)
    }

    /// コマンドを起動し、[`hold`] がつないでくるのを `wait` まで待つ。
    fn acquire(&mut self, wait: Duration) -> Result<Answer> {
        // 再入はできない。
        if self.holding.as_ref().is_some_and(|it| !it.is_over.load(SeqCst)) {
            return Ok(Answer::No);
        }
        // 失ったロックのコマンドが、まだ残っていることがある。
        self.release()?;

        // あきらめたあとでつないできた前のコマンドと取り違えないよう、毎回作り直す。
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        listener.set_nonblocking(true)?;
        let mut command = self.spawn(listener.local_addr()?.port())?;

        // つないできたら、取得できている。コマンドが先に終了したら、取得できなかった。
        let deadline = Instant::now() + wait;
        while Instant::now() < deadline && command.try_wait()?.is_none() {
            if let Ok((holder, _)) = listener.accept() {
                self.holding = Some(Holding::watch(command, holder)?);
                return Ok(Answer::Yes);
            }
            thread::sleep(INTERVAL);
        }

        // あきらめる。遅れて取得しても `hold` がすぐ終わるよう、先に待ち受けを閉じる。
        drop(listener);
        // すぐには落とさず、SIGTERM で、列から抜ける機会を与える。
        signal(&mut command, Signal::TERM)?;
        self.finish(command)?;
        Ok(Answer::No)
    }

    /// ロックを取れたら `port` につないでくるように、包んだコマンドを起動する。
    fn spawn(&self, port: u16) -> Result<Child> {
        let holder = [own_path()?, "wrap-holder".to_owned(), port.to_string()];
        let words = with_holder(self.words.clone(), holder);
        // 標準入出力は lockcheck との通信に使っているので、コマンドには渡さない。
        Command::new(&words[0])
            .args(&words[1..])
            .stdin(Stdio::null())
            .stdout(io::stderr())
            .spawn()
            .map_err(|error| anyhow!("{} を起動できない({})", words[0], cause(&error)))
    }

    /// [`hold`] を終わらせる。持っていないか、すでに失っていれば `No` を返す。
    fn release(&mut self) -> Result<Answer> {
        let Some(Holding { command, holder, is_over }) = self.holding.take() else {
            return Ok(Answer::No);
        };
        // 切断を見張るスレッドが `lost` を書かないように、切る前に印をつける。
        let was_over = is_over.swap(true, SeqCst);
        // 向こうから切れたあとなら失敗するが、それでよい。
        let _ = holder.shutdown(Shutdown::Both);
        self.finish(command)?;
        Ok(if was_over { Answer::No } else { Answer::Yes })
    }

    /// `command` の終了を TTL まで待ち、終わらなければ落とす。
    fn finish(&self, mut command: Child) -> io::Result<()> {
        let deadline = Instant::now() + self.ttl;
        while Instant::now() < deadline && command.try_wait()?.is_none() {
            thread::sleep(INTERVAL);
        }
        signal(&mut command, Signal::KILL)?;
        command.wait().map(drop)
    }
}

impl Holding {
    /// `holder` が向こうから切れたら、`lost` を書くようにする。
    fn watch(command: Child, holder: TcpStream) -> io::Result<Holding> {
        // macOS では、待ち受けたソケットの設定を引き継ぐ。
        holder.set_nonblocking(false)?;
        let is_over = Arc::<AtomicBool>::default();
        let flag = Arc::clone(&is_over);
        let mut watched = holder.try_clone()?;
        thread::Builder::new().spawn(move || {
            // 切断まで待つ。`read_to_end` は、SIGSTOP からの再開で中断されても読み直す。
            let _ = watched.read_to_end(&mut Vec::new());
            if !flag.swap(true, SeqCst) {
                println!("{}", json!({"ev": "lost"}));
            }
        })?;
        Ok(Holding { command, holder, is_over })
    }
}

/// `command` がまだ動いていれば、`signal` を送る。
fn signal(command: &mut Child, signal: Signal) -> io::Result<()> {
    if command.try_wait()?.is_none() {
        kill_process(Pid::from_child(command), signal)?;
    }
    Ok(())
}
