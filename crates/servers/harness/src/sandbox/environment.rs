//! サンドボックスの本体。どの製品のサーバーにも使う、起動、監視、待機を受け持つ。

use std::fs::{self, File};
use std::net::{TcpListener, UdpSocket};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use super::cleanup::Cleanup;
use super::error::{Error, Result};
use super::process::Process;

/// 待っている間に、中断とサーバーの終了を確かめる間隔。
pub(super) const INTERVAL: Duration = Duration::from_millis(20);
/// サーバーの出力から引用する長さの上限(文字)。
const QUOTED: usize = 200;
/// 自分で選ぶポートの範囲。OS が接続元に割り当てる範囲より下なので、再起動の間に取られにくい。
const PORTS: std::ops::Range<u32> = 20_000..30_000;
/// 落とした PostgreSQL の子プロセスがまだ残っているときに、次の PostgreSQL が出力する言葉。
const POSTGRES_LINGERS: &str = "pre-existing shared memory block";

/// サンドボックスの設定。
#[derive(Clone, Debug)]
pub struct Options {
    /// サーバーの実行ファイルを、このディレクトリだけから探す。
    /// `None` なら、PATH と Debian の置き場所から探す。
    pub from: Option<PathBuf>,
    /// 1 つの応答や起動を待つ上限で、既定は 60 秒
    pub patience: Duration,
    /// `true` にすると、待っている操作が [`Error::Interrupted`] で終わる
    pub interrupt: Arc<AtomicBool>,
    /// SQL のサーバーを、スーパーユーザーでは接続できないようにして起動する。
    /// プロキシのポートには同じマシンの誰でも接続でき、スーパーユーザーは OS のコマンドを実行できる。
    pub denies_superuser: bool,
}

impl Default for Options {
    fn default() -> Options {
        let patience = Duration::from_secs(60);
        Options { from: None, patience, interrupt: Arc::default(), denies_superuser: false }
    }
}

/// サーバーが接続を受け付けているか。引数は、起動してからの出力である。
pub(super) type ReadinessProbe = Box<dyn Fn(&str) -> bool + Send>;

/// 起動した 1 つのノード。起動し直せるよう、コマンドも持つ。
struct Server {
    /// エラーメッセージでの呼び名。出力を書くファイルの名前にもなる
    name: String,
    command: Command,
    probe: ReadinessProbe,
    /// [`Sandbox::kill`] で落としてあれば `None`
    process: Option<Process>,
    /// 最後に起動してから、`probe` が成り立ったか
    is_ready: bool,
}

/// 一時ディレクトリと、その中で動くプロセス。
/// drop しても、このプロセスが SIGKILL で死んでも、何も残さない。
///
/// サーバーは、起動した順に 0 から数えたノード番号で指す。
pub struct Sandbox {
    pub(super) options: Options,
    /// `servers` より先に drop する。
    /// 逆にすると、PostgreSQL が共有メモリを片づける前に SIGKILL を受ける。
    cleanup: Cleanup,
    servers: Vec<Server>,
    /// 使うポートと同じ番号の UDP ソケット。
    /// ノードを落としている間も、ほかのサンドボックスに番号を取らせない。
    ports: Vec<UdpSocket>,
}

impl std::fmt::Debug for Sandbox {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Sandbox").field(&self.directory()).finish()
    }
}

impl Sandbox {
    /// `TMPDIR` の下に、空のサンドボックスを作る。
    ///
    /// # Errors
    /// 一時ディレクトリを作れないとき。
    pub fn open(options: &Options) -> Result<Sandbox> {
        let cleanup = Cleanup::start()?;
        Ok(Sandbox { options: options.clone(), cleanup, servers: Vec::new(), ports: Vec::new() })
    }

    /// 一時ディレクトリの絶対パス。起動するプロセスのカレントディレクトリでもある。
    #[must_use]
    pub fn directory(&self) -> &Path {
        &self.cleanup.directory
    }

    /// [`Options::patience`] の値。
    #[must_use]
    pub fn patience(&self) -> Duration {
        self.options.patience
    }

    /// `command` を起動する。それが起動したプロセスも、サンドボックスと一緒に終了する。
    ///
    /// # Errors
    /// 起動できないとき。
    pub fn spawn(&self, command: &mut Command) -> Result<Process> {
        let group = self.cleanup.group().as_raw_nonzero().get();
        let child = command.current_dir(self.directory()).process_group(group).spawn()?;
        Ok(Process { child, group_marker: None, is_reaped: false })
    }

    /// `command` を、カレントディレクトリは変えずに、新しいプロセスグループで起動する。
    ///
    /// 止めるときも落とすときも、それが起動したプロセスを含める。
    /// グループを抜けたプロセスも、Linux ならサンドボックスと一緒に終了する。
    ///
    /// # Errors
    /// 起動できないとき。
    pub fn spawn_group(&self, command: &mut Command) -> std::io::Result<Process> {
        let groups = self.cleanup.adopt(command)?;
        let child = command.process_group(0).spawn()?;
        let marker = groups.join(child.id().to_string());
        // 書けなかったときも子を終了させるよう、先に `Process` にする。
        let process = Process { child, group_marker: Some(marker.clone()), is_reaped: false };
        fs::write(marker, "")?;
        Ok(process)
    }

    /// ノードのプロセス。落としてあれば `None`。
    #[must_use]
    pub fn process(&self, node: usize) -> Option<&Process> {
        self.servers.get(node)?.process.as_ref()
    }

    /// ノードを SIGKILL で落とす。落としたノードは、[`Sandbox::check`] のエラーにならない。
    pub fn kill(&mut self, node: usize) {
        if let Some(server) = self.servers.get_mut(node) {
            // `Process` は、drop すると SIGKILL を送り、終了を待つ。
            server.process = None;
        }
    }

    /// ノードを SIGKILL で落とし、同じコマンドとデータで起動し直して、接続を受け付けるまで待つ。
    ///
    /// # Errors
    /// 起動できないとき、[`Sandbox::wait_until`] が失敗するとき。
    ///
    /// # Panics
    /// その番号のノードを起動していないとき。
    pub fn restart(&mut self, node: usize) -> Result<()> {
        self.wait_until("残った子プロセスの終了", |sandbox| {
            match sandbox.relaunch(node) {
                // PostgreSQL の子プロセスは、親の死に気づいてから終了する。
                // それまでは、次の親が起動を拒む。
                Err(Error::StartFailed { reason, .. }) if reason.contains(POSTGRES_LINGERS) => {
                    sandbox.kill(node);
                    Ok(false)
                }
                other => other.map(|()| true),
            }
        })
    }

    /// [`Sandbox::restart`] の 1 回の試み。
    fn relaunch(&mut self, node: usize) -> Result<()> {
        self.kill(node);
        // コマンドを可変で借りる間だけ、一覧から外す。ノード番号がずれないよう、失敗しても戻す。
        let mut server = self.servers.remove(node);
        let spawned = self.spawn_logged(&server.name, &mut server.command);
        self.servers.insert(node, Server { is_ready: false, ..server });
        self.servers[node].process = Some(spawned?);
        self.wait_until_ready()
    }

    /// 実験を続けてよいかを確かめる。
    ///
    /// # Errors
    /// 中断されたとき、落としていないサーバーが終了しているとき。
    pub fn check(&mut self) -> Result<()> {
        if self.options.interrupt.load(Ordering::Relaxed) {
            return Err(Error::Interrupted);
        }

        let has_exited = |it: &mut Server| it.process.as_mut().is_some_and(Process::has_exited);
        let Some(node) = self.servers.iter_mut().position(has_exited) else { return Ok(()) };
        let server = &self.servers[node];
        // 接続を受け付ける前の終了は、起動の失敗として、出力から理由を探す。
        if server.is_ready {
            return Err(Error::Died(server.name.clone()));
        }
        Err(self.start_failure(&server.name))
    }

    /// `condition` が成り立つまで待つ。`what` は、タイムアウトのメッセージに入る名詞句である。
    ///
    /// # Errors
    /// [`Options::patience`] を過ぎたとき、[`Sandbox::check`] か `condition` が失敗したとき。
    pub fn wait_until<E: From<Error>>(
        &mut self,
        what: &str,
        mut condition: impl FnMut(&mut Sandbox) -> std::result::Result<bool, E>,
    ) -> std::result::Result<(), E> {
        let since = Instant::now();
        while !condition(self)? {
            self.keep_waiting(what, since)?;
            std::thread::sleep(INTERVAL);
        }
        Ok(())
    }

    /// `request` を別のスレッドで実行する。
    /// サーバーが応答しなくなっても、中断やタイムアウトで戻れる。
    ///
    /// # Errors
    /// [`Sandbox::wait_until`] と同じ。
    pub fn call<T: Send + 'static, E: From<Error> + Send + 'static>(
        &mut self,
        what: &str,
        request: impl FnOnce() -> std::result::Result<T, E> + Send + 'static,
    ) -> std::result::Result<T, E> {
        let since = Instant::now();
        // `join` には待つ上限を指定できないので、`request` の終了は、チャネルの切断で知る。
        // `request` がパニックしたときも、`running` は drop される。
        let (running, finished) = channel::<()>();
        let respond = move || {
            let response = request();
            drop(running);
            response
        };
        let thread = std::thread::Builder::new().spawn(respond).map_err(Error::Io)?;

        while finished.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
            self.keep_waiting(what, since)?;
        }
        // `request` のパニックは、呼び出し元で起こし直す。
        thread.join().unwrap_or_else(|payload| std::panic::resume_unwind(payload))
    }

    /// `since` から待っている `what` を、まだ待ってよいかを確かめる。
    pub(super) fn keep_waiting(&mut self, what: &str, since: Instant) -> Result<()> {
        self.check()?;
        let patience = self.options.patience;
        if since.elapsed() >= patience {
            return Err(Error::TimedOut { what: what.to_owned(), seconds: patience.as_secs() });
        }
        Ok(())
    }

    /// 127.0.0.1 の空いているポートを、サンドボックスを drop するまで予約する。
    ///
    /// # Errors
    /// 空きがないとき。
    pub fn reserve_port(&mut self) -> Result<u16> {
        let (port, socket) = reserve_any().ok_or(Error::NoPort)?;
        self.ports.push(socket);
        Ok(port)
    }

    /// UDP も使うサーバーのためのポート。
    /// 予約のソケットは閉じ、サーバー自身のソケットに代わりをさせる。
    pub(super) fn reserve_port_for_udp(&mut self) -> Result<u16> {
        let port = self.reserve_port()?;
        drop(self.ports.pop());
        Ok(port)
    }

    /// サーバーを起動する。クラスターは全ノードがそろうまで応答しないので、ここでは待たない。
    pub(super) fn launch(
        &mut self,
        name: &str,
        mut command: Command,
        probe: ReadinessProbe,
    ) -> Result<()> {
        let process = Some(self.spawn_logged(name, &mut command)?);
        self.servers.push(Server {
            name: name.to_owned(),
            command,
            probe,
            process,
            is_ready: false,
        });
        Ok(())
    }

    /// 起動したばかりのサーバーが、すべて接続を受け付けるまで待つ。
    pub(super) fn wait_until_ready(&mut self) -> Result<()> {
        while let Some(node) = self.servers.iter().position(|server| !server.is_ready) {
            let name = self.servers[node].name.clone();
            self.wait_until(&format!("{name} の起動"), |sandbox| {
                let log = sandbox.log(&name);
                Ok::<_, Error>((sandbox.servers[node].probe)(&log))
            })?;
            self.servers[node].is_ready = true;
        }
        Ok(())
    }

    /// `command` を終わりまで実行し、標準出力と標準エラー出力を合わせて返す。
    /// 終了を待てなかったときは、サンドボックスのすべてのプロセスを終了させる。
    pub(super) fn output(&mut self, name: &str, command: &mut Command) -> Result<String> {
        let mut process = self.spawn_logged(name, command)?;
        let waited: Result<()> =
            self.wait_until(&format!("{name} の用意"), |_| Ok(process.has_exited()));
        if let Err(error) = waited {
            // initdb は子に共有メモリを作らせるので、`process` を drop する前に、
            // 片づける時間を与える。
            self.cleanup.kill_all();
            return Err(error);
        }
        if !process.wait()?.success() {
            return Err(self.start_failure(name));
        }
        Ok(self.log(name))
    }

    /// `command` を起動する。出力は、[`Sandbox::log`] で `name` を指定して読める。
    fn spawn_logged(&self, name: &str, command: &mut Command) -> Result<Process> {
        // 前のファイルを使い回すと、落としたサーバーの子プロセスの出力が混ざる。
        // 初めての起動ではファイルがないので、消せなくても続ける。
        let _ = fs::remove_file(self.log_path(name));
        let log = File::create(self.log_path(name))?;
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        self.spawn(command).map_err(|error| match error {
            Error::Io(io) => Error::StartFailed { name: name.to_owned(), reason: io.to_string() },
            other => other,
        })
    }

    /// `name` の標準出力と標準エラー出力を、合わせて書くファイル。
    fn log_path(&self, name: &str) -> PathBuf {
        self.directory().join(format!("{name}.log"))
    }

    /// `name` のこれまでの出力。読めなければ空である。
    pub(super) fn log(&self, name: &str) -> String {
        String::from_utf8_lossy(&fs::read(self.log_path(name)).unwrap_or_default()).into_owned()
    }

    /// 起動できなかった `name` の出力を、その理由を述べるエラーにする。
    fn start_failure(&self, name: &str) -> Error {
        let log = self.log(name);
        // 予約は UDP のソケットなので、同じ番号の TCP のポートは、無関係のプロセスに取られうる。
        if log.to_lowercase().contains("address already in use") {
            return Error::PortLost(name.to_owned());
        }
        Error::StartFailed { name: name.to_owned(), reason: quote_reason(&log) }
    }
}

/// `log` から、エラーらしい最後の行を引用する。そのような行がなければ、最後の行を引用する。
fn quote_reason(log: &str) -> String {
    // Error にも error にも合うよう、頭の文字は省く。
    let is_fatal = |line: &&str| ["FATAL", "PANIC", "rror"].iter().any(|it| line.contains(it));
    let mut lines = log.lines().map(str::trim).filter(|line| !line.is_empty());
    let last_fatal = lines.clone().rfind(is_fatal);
    let line = last_fatal.or(lines.next_back()).unwrap_or("(なし)");
    // 端末に表示するので、制御文字は除く。
    line.chars().filter(|it| !it.is_control()).take(QUOTED).collect()
}

/// [`PORTS`] のうち、空いているものを予約する。
fn reserve_any() -> Option<(u16, UdpSocket)> {
    // このプロセスで試した番号の数。サンドボックスの間で共有し、同じ番号を続けて試さない。
    static NEXT: AtomicU32 = AtomicU32::new(0);
    // 同時に動くほかのプロセスと重なりにくいよう、範囲を 100 個ずつの 100 組に分け、
    // プロセス ID で始める組を選ぶ。
    let offset = std::process::id() % 100 * 100;
    for _ in PORTS {
        let nth = offset + NEXT.fetch_add(1, Ordering::Relaxed);
        let port = PORTS.start + nth % (PORTS.end - PORTS.start);
        if let Some(reserved) = reserve(port as u16) {
            return Some(reserved);
        }
    }
    None
}

/// `port` が TCP でも UDP でも空いていれば、予約の印になる UDP ソケットを返す。
fn reserve(port: u16) -> Option<(u16, UdpSocket)> {
    let socket = UdpSocket::bind(("127.0.0.1", port)).ok()?;
    // TCP のポートはサーバーが開くので、空いていることだけを確かめて、すぐに閉じる。
    TcpListener::bind(("127.0.0.1", port)).ok()?;
    Some((port, socket))
}
