//! クライアントとサーバーの間に入り、通信を切ったり遅らせたりする TCP のプロキシ。
//! 着想は Toxiproxy による。
//!
//! 中継するプロトコルは知らない。接続の最初と、サーバーから何かが届いたあとにクライアントが
//! 送るバイト列を、1 つのリクエストの始まりとみなす。中身を見るのは、[`Rejection`] だけである。

use std::collections::BTreeMap;
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, Weak};
use std::thread;
use std::time::{Duration, Instant};

use super::rejection::Rejection;

/// 1 回に読む長さ(バイト)。ロックのリクエストと応答は、ふつう 1 回に収まる。
const CHUNK: usize = 8192;
/// 取り出されないまま、覚えておくリクエストの数。
const BACKLOG: usize = 256;
/// 応答しないホストへの接続を見切る時間。
const CONNECTING: Duration = Duration::from_secs(5);
/// 止めてあったリクエストを届けてから、その続きを届けるまでの間隔。続きがキャンセルや切断のとき、
/// 同時に届けると、サーバーがリクエストを実行するかどうかが動かすたびに変わる。
const HEAD_START: Duration = Duration::from_millis(30);
/// 捕まえたリクエストの残りを待つ上限。
const REMAINDER_WAIT: Duration = Duration::from_millis(30);

/// サーバーの待ち受ける場所。
#[derive(Clone, Debug, PartialEq)]
pub enum Address {
    /// TCP のアドレス
    Tcp(SocketAddr),
    /// Unix ソケットのパス
    Unix(PathBuf),
}

impl Address {
    /// 127.0.0.1 の `port`。
    #[must_use]
    pub fn local(port: u16) -> Address {
        Address::Tcp((Ipv4Addr::LOCALHOST, port).into())
    }

    /// 接続する。Unix ドメインソケットも `TcpStream` として返すので、読み書きと切断だけに使う。
    ///
    /// # Errors
    /// 誰も待ち受けていないとき、5 秒たっても応答がないとき。
    pub fn connect(&self) -> io::Result<TcpStream> {
        match self {
            Address::Tcp(address) => {
                let stream = TcpStream::connect_timeout(address, CONNECTING)?;
                stream.set_nodelay(true)?;
                Ok(stream)
            }
            // 読み書きと切断は同じシステムコールなので、型を 1 つにそろえる。
            Address::Unix(path) => Ok(OwnedFd::from(UnixStream::connect(path)?).into()),
        }
    }
}

/// 捕まえたリクエストに起こすこと。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Trap {
    /// [`Proxy::heal`] までサーバーに届けない。同じ接続の続きも止まるが、ほかの接続は通る
    Hold,
    /// [`Trap::Hold`] と同じく止め、クライアントの側の接続だけをすぐに切る
    Strand,
    /// サーバーには届け、[`Proxy::heal`] まで応答を届けない
    HoldReply,
    /// サーバーには届け、応答の代わりに接続を切る
    LoseReply,
    /// サーバーがこのエラーを返すリクエストに、置き換えて届ける
    Reject(Rejection),
    /// [`Trap::Reject`] と同じく置き換え、そのノードへのあとの書き込みも、[`Proxy::heal`] まで置き換える
    Refuse(Rejection),
}

impl Trap {
    /// `request` を捕まえられるか。エラーにできるのは、知っている製品への書き込みだけである。
    #[must_use]
    pub fn can_catch(self, request: &[u8]) -> bool {
        self.rejection().is_none_or(|it| it.substitute(request).is_some())
    }

    /// サーバーに返させるエラー。
    #[must_use]
    pub fn rejection(self) -> Option<Rejection> {
        let (Trap::Reject(rejection) | Trap::Refuse(rejection)) = self else { return None };
        Some(rejection)
    }
}

/// プロキシに届いたリクエスト。
#[derive(Clone, Debug)]
pub struct Heard {
    /// 届いた時刻
    pub at: Instant,
    /// 宛先のノード
    pub node: usize,
    /// 通ってきた接続の、1 から数えた通し番号
    pub connection: usize,
    /// 最初に読めた分
    pub bytes: Vec<u8>,
    /// 捕まえたなら、起こしたこと
    pub trap: Option<Trap>,
}

/// 1 つのクライアントから、サーバーのすべてのノードへの通信路。drop すると、接続もポートも閉じる。
#[derive(Debug)]
pub struct Proxy {
    link: Arc<Link>,
    ports: Vec<u16>,
}

/// 1 つのノードとの通信の状態。
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Mode {
    /// 中継する
    #[default]
    Open,
    /// 今ある接続も、新しい接続も切る
    Cut,
    /// 接続は保ったまま、何も届けない
    Blackhole,
    /// [`Proxy`] が drop された。待ち受けもやめる
    Closed,
}

/// [`Link`] のロックで守る、プロキシ全体の状態。
#[derive(Debug, Default)]
struct State {
    /// ノード番号の順に並ぶ
    nodes: Vec<Node>,
    /// 故障を起こす相手。中継を終えた接続を閉じられるよう、弱い参照で持つ
    connections: Vec<Weak<Connection>>,
    /// これまでに中継を始めた接続の数
    opened: usize,
    /// [`Proxy::take_heard`] がまだ取り出していないリクエスト
    heard: Vec<Heard>,
}

/// 中継先の 1 つのノード。
#[derive(Debug, Default)]
struct Node {
    mode: Mode,
    /// 新しい接続をつなぐ先。`None` なら、接続をすぐに切る
    server: Option<Address>,
    /// これまでに届いたリクエストの数
    requests: usize,
    /// リクエストの最初からの通し番号ごとの、起こすこと
    armed: BTreeMap<usize, Trap>,
    /// どの書き込みにも返させているエラー
    refusal: Option<Rejection>,
}

/// [`Proxy`] と、中継するスレッドが共有するもの。
#[derive(Debug, Default)]
struct Link {
    state: Mutex<State>,
    /// [`Proxy::switch`] が、止めてあるスレッドを起こすのに使う
    changed: Condvar,
}

/// 中継している 1 本の接続。
///
/// フラグと `trap` の変化は、[`Link::state`] のロックを通して、ほかのスレッドに伝わる。
/// 両方のロックを取るときは、デッドロックを避けるため、`state`、`trap` の順に取る。
#[derive(Debug)]
struct Connection {
    /// 宛先のノードの番号
    node: usize,
    /// [`Heard::connection`] になる番号
    serial: usize,
    client: TcpStream,
    server: TcpStream,
    /// リクエストが始まってから、まだ応答が届いていない
    is_mid_request: AtomicBool,
    /// この接続で捕まえたリクエストに、起こしていること
    trap: Mutex<Option<Trap>>,
    /// 切ってある。止めてあったリクエストも、もう届けない
    is_cut: AtomicBool,
    /// 止めたリクエストを、まだ届けていないか。故障をやめてから届けるまでの間も、立っている
    owes_request: AtomicBool,
}

impl Proxy {
    /// `servers` の 1 つにつき 1 つ、127.0.0.1 のポートを開く。
    ///
    /// # Errors
    /// ポートを開けないとき、スレッドを作れないとき。
    pub fn open(servers: &[Address]) -> io::Result<Proxy> {
        // 途中で失敗しても、起動済みのスレッドを `Drop` が止めるよう、先に `Proxy` を作る。
        let mut proxy = Proxy { link: Arc::default(), ports: Vec::new() };
        proxy.link.lock().nodes.resize_with(servers.len(), Node::default);
        proxy.redirect(servers);
        for node in 0..servers.len() {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
            proxy.ports.push(listener.local_addr()?.port());
            let link = Arc::clone(&proxy.link);
            thread::Builder::new().spawn(move || link.accept(&listener, node))?;
        }
        Ok(proxy)
    }

    /// クライアントが接続するポート。ノードの順に並ぶ。
    #[must_use]
    pub fn ports(&self) -> &[u16] {
        &self.ports
    }

    /// これからの接続を `servers` につなぐ。足りないノードへの接続は、すぐに切る。
    pub fn redirect(&self, servers: &[Address]) {
        for (index, node) in self.link.lock().nodes.iter_mut().enumerate() {
            node.server = servers.get(index).cloned();
        }
    }

    /// すべての接続を切り、[`Proxy::heal`] までは新しい接続もすぐに切る。
    /// 止めてあったバイト列は捨てる。
    pub fn cut(&self) {
        self.switch(None, Mode::Cut);
    }

    /// `node` との間だけを、[`Proxy::cut`] と同じにする。
    pub fn cut_node(&self, node: usize) {
        self.switch(Some(node), Mode::Cut);
    }

    /// [`Proxy::heal`] まで、どちらの向きにも何も届けない。接続が閉じたことも届けない。
    pub fn blackhole(&self) {
        self.switch(None, Mode::Blackhole);
    }

    /// 通信を元に戻し、止めてあったバイト列を届ける。[`Proxy::arm`] も取り消す。
    pub fn heal(&self) {
        self.switch(None, Mode::Open);
    }

    /// どのノードでも、そのノードへの今から `nth` 番目(1 から数える)のリクエストを捕まえる。
    pub fn arm(&self, nth: usize, trap: Trap) {
        for node in 0..self.ports.len() {
            self.arm_node(node, nth, trap);
        }
    }

    /// `node` へのリクエストだけを、[`Proxy::arm`] と同じく捕まえる。
    /// 同じリクエストを重ねて指定したときは、先の指定が残る。
    pub fn arm_node(&self, node: usize, nth: usize, trap: Trap) {
        if let Some(target) = self.link.lock().nodes.get_mut(node) {
            target.armed.entry(target.requests + nth).or_insert(trap);
        }
        // 応答のなかったバイト列の続きとみなして、次のリクエストを数え損ねないようにする。
        self.start_request();
    }

    /// どの接続でも、次のバイト列をリクエストの始まりとみなす。
    ///
    /// HTTP/2 の PING への応答のように、サーバーが何も返さないバイト列が最後だったときに要る。
    pub fn start_request(&self) {
        for connection in self.link.lock().connections.iter().filter_map(Weak::upgrade) {
            connection.is_mid_request.store(false, Ordering::Relaxed);
        }
    }

    /// 前に呼んでから届いたリクエストを、初めの 256 個まで取り出す。
    #[must_use]
    pub fn take_heard(&self) -> Vec<Heard> {
        std::mem::take(&mut self.link.lock().heard)
    }

    /// これまでにクライアントが送ったリクエストの数。
    #[must_use]
    pub fn requests(&self) -> usize {
        self.link.lock().nodes.iter().map(|it| it.requests).sum()
    }

    /// `only` のノード(`None` ならすべて)との通信を、`mode` にする。
    /// そのノードのリクエストを捕まえる指定と、捕まえたリクエストへの故障は、どちらも取り消す。
    fn switch(&self, only: Option<usize>, mode: Mode) {
        let is_chosen = |node| only.is_none_or(|it| it == node);
        let mut state = self.link.lock();
        for (index, node) in state.nodes.iter_mut().enumerate() {
            if is_chosen(index) {
                node.mode = mode;
                node.armed.clear();
                node.refusal = None;
            }
        }

        let connections = state.connections.iter().filter_map(Weak::upgrade);
        for connection in connections.filter(|it| is_chosen(it.node)) {
            if matches!(mode, Mode::Cut | Mode::Closed) {
                connection.cut();
            }
            *connection.trap() = None;
        }

        // `wait_until_passable` で待っているスレッドに、状態を調べ直させる。
        self.link.changed.notify_all();
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.switch(None, Mode::Closed);
        // accept で待っているスレッドは、接続しないと起きない。
        for &port in &self.ports {
            let _ = Address::local(port).connect();
        }
    }
}

impl Link {
    /// 状態をロックする。[`Proxy`] の `Drop` からも呼ぶので、ポイズニングではパニックしない。
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// ブラックホールでなくなり、`is_held` も成り立たなくなるまで待つ。
    /// 待ち終えたときの状態を続けて読めるよう、ロックを持ったまま戻る。
    fn wait_until_passable(
        &self,
        node: usize,
        is_held: impl Fn() -> bool,
    ) -> MutexGuard<'_, State> {
        let is_blocked = |state: &mut State| state.nodes[node].mode == Mode::Blackhole || is_held();
        self.changed.wait_while(self.lock(), is_blocked).unwrap_or_else(PoisonError::into_inner)
    }

    /// [`Proxy`] が drop されるまで、`node` への接続を受け付け、接続ごとのスレッドで中継する。
    fn accept(self: Arc<Link>, listener: &TcpListener, node: usize) {
        for client in listener.incoming() {
            if self.lock().nodes[node].mode == Mode::Closed {
                return;
            }
            // 1 回の失敗でポートを閉じると、実験が起こしていない障害になる。
            let Ok(client) = client else { continue };
            let link = Arc::clone(&self);
            // 中継できなかった接続は閉じるので、クライアントがエラーとして受け取る。
            let _ = thread::Builder::new().spawn(move || link.relay(client, node));
        }
    }

    /// `client` とサーバーの間を、どちらかが閉じるまで中継する。
    /// 中継を始められなければ、`client` を閉じるだけである。
    fn relay(&self, client: TcpStream, node: usize) {
        let Some(connection) = self.connect(client, node) else { return };
        // 応答は新しいスレッドで、リクエストはこのスレッドで中継する。
        thread::scope(|scope| {
            let replies = || self.pass_replies(&connection);
            if thread::Builder::new().spawn_scoped(scope, replies).is_ok() {
                self.pass_requests(&connection);
            }
        });
    }

    /// `client` のために `node` のサーバーへ接続し、故障を起こす相手に加える。
    /// 通信を切ってあるときと、サーバーに接続できないときは `None`。
    fn connect(&self, client: TcpStream, node: usize) -> Option<Arc<Connection>> {
        // ブラックホールの間は、サーバーに接続もしない。捕まえたリクエストは、まだない。
        let mut state = self.wait_until_passable(node, || false);
        if state.nodes[node].mode != Mode::Open {
            return None;
        }
        let address = state.nodes[node].server.clone()?;
        state.opened += 1;
        let serial = state.opened;
        // 接続には時間がかかりうるので、その前にロックを手放す。
        drop(state);

        client.set_nodelay(true).ok()?;
        let connection = Arc::new(Connection {
            node,
            serial,
            client,
            server: address.connect().ok()?,
            is_mid_request: false.into(),
            trap: None.into(),
            is_cut: false.into(),
            owes_request: false.into(),
        });

        // 中継を終えた接続は、この機会に一覧から除く。
        let mut state = self.lock();
        state.connections.retain(|it| it.strong_count() > 0);
        state.connections.push(Arc::downgrade(&connection));
        // ロックを手放している間に通信を切られていたら、この接続も中継しない。
        matches!(state.nodes[node].mode, Mode::Open | Mode::Blackhole).then_some(connection)
    }

    /// クライアントの送るものを、故障を起こしながら、サーバーに届ける。
    fn pass_requests(&self, connection: &Connection) {
        let mut buffer = [0; CHUNK];
        loop {
            // 読み取りのエラーは、閉じられたのと同じに扱う。
            let length = (&connection.client).read(&mut buffer).unwrap_or(0);
            let trap = self.note_request(connection, &buffer[..length]);
            let is_withheld = matches!(trap, Some(Trap::Hold | Trap::Strand));
            connection.owes_request.store(is_withheld, Ordering::SeqCst);
            let bytes = connection.intercept(trap, &mut buffer, length);

            // 切断も止めておくので、閉じられたかどうかは、待ったあとで調べる。
            drop(self.wait_until_passable(connection.node, || connection.is_held()));
            if bytes.is_empty() || connection.is_cut.load(Ordering::Relaxed) {
                break;
            }

            let Ok(()) = (&connection.server).write_all(&bytes) else { break };
            connection.owes_request.store(false, Ordering::SeqCst);
            if is_withheld {
                thread::sleep(HEAD_START);
            }
        }
        // 残りの応答を `pass_replies` が届けられるよう、送る向きだけを閉じる。
        let _ = connection.server.shutdown(Shutdown::Write);
    }

    /// `bytes` がリクエストの始まりなら数え、捕まえたなら、起こすことを返す。
    fn note_request(&self, connection: &Connection, bytes: &[u8]) -> Option<Trap> {
        // `is_mid_request` は `pass_replies` も書き換えるので、調べる前にロックを取る。
        let mut state = self.lock();
        // 空のバイト列は切断であり、リクエストには数えない。
        if bytes.is_empty() {
            return None;
        }
        let is_continuation = connection.is_mid_request.swap(true, Ordering::Relaxed);
        if is_continuation {
            return None;
        }

        let node = &mut state.nodes[connection.node];
        node.requests += 1;
        // 捕まえられないリクエストだったときも、指定は次へ持ち越さない。
        let armed = node.armed.remove(&node.requests);
        let trap = armed.or(node.refusal.map(Trap::Refuse)).filter(|it| it.can_catch(bytes));
        if let Some(Trap::Refuse(rejection)) = trap {
            node.refusal = Some(rejection);
        }
        if state.heard.len() < BACKLOG {
            state.heard.push(Heard {
                at: Instant::now(),
                node: connection.node,
                connection: connection.serial,
                bytes: bytes.to_vec(),
                trap,
            });
        }
        // 捕まえなかったときは、前のリクエストに起こしている故障を残す。
        if trap.is_some() {
            *connection.trap() = trap;
        }
        trap
    }

    /// サーバーの返すものを、故障を起こしながら、クライアントに届ける。
    fn pass_replies(&self, connection: &Connection) {
        let mut buffer = [0; CHUNK];
        loop {
            // 読み取りのエラーは、閉じられたのと同じに扱う。
            let length = (&connection.server).read(&mut buffer).unwrap_or(0);
            let is_held = || *connection.trap() == Some(Trap::HoldReply);
            let state = self.wait_until_passable(connection.node, is_held);
            // 応答を届ける前に下ろす。あとでは、次のリクエストを続きと見誤ることがある。
            connection.is_mid_request.store(false, Ordering::Relaxed);
            let is_over = length == 0 || *connection.trap() == Some(Trap::LoseReply);
            drop(state);
            if is_over {
                break;
            }

            // クライアントが先に切っても、止めてあるリクエストは届ける。
            let has_left = (&connection.client).write_all(&buffer[..length]).is_err();
            if has_left && !connection.owes_request.load(Ordering::SeqCst) {
                break;
            }
        }
        // クライアントの側も切るので、読み取りで待っている `pass_requests` も終わる。
        connection.cut();
    }
}

impl Connection {
    /// この接続で起こしている故障を、ロックして返す。
    fn trap(&self) -> MutexGuard<'_, Option<Trap>> {
        self.trap.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// この接続のリクエストを、サーバーに届けずに止めてあるか。
    fn is_held(&self) -> bool {
        matches!(*self.trap(), Some(Trap::Hold | Trap::Strand))
    }

    /// `buffer` に `length` バイトまで読んだリクエストに `trap` を起こし、
    /// サーバーに届けるバイト列を返す。
    fn intercept(&self, trap: Option<Trap>, buffer: &mut [u8], mut length: usize) -> Vec<u8> {
        // リクエストの全体を止めたり置き換えたりするので、残りも読む。届かなければ、そのまま進む。
        if matches!(trap, Some(Trap::Hold | Trap::Strand | Trap::Reject(_) | Trap::Refuse(_))) {
            length += self.read_remainder(&mut buffer[length..]).unwrap_or(0);
        }
        if trap == Some(Trap::Strand) {
            let _ = self.client.shutdown(Shutdown::Both);
        }
        let bytes = buffer[..length].to_vec();
        let Some(rejection) = trap.and_then(Trap::rejection) else { return bytes };
        // 残りを足した結果、置き換えられない形になったリクエストは、そのまま届ける。
        rejection.substitute(&bytes).unwrap_or(bytes)
    }

    /// HTTP/2 のヘッダーと本文のように、分けて書かれたリクエストの残りを、少しだけ待って読む。
    fn read_remainder(&self, buffer: &mut [u8]) -> io::Result<usize> {
        self.client.set_read_timeout(Some(REMAINDER_WAIT))?;
        let length = (&self.client).read(buffer);
        self.client.set_read_timeout(None)?;
        length
    }

    /// 両側の接続を切る。もう閉じている側での失敗は、無視する。
    fn cut(&self) {
        self.is_cut.store(true, Ordering::Relaxed);
        let _ = self.client.shutdown(Shutdown::Both);
        let _ = self.server.shutdown(Shutdown::Both);
    }
}
