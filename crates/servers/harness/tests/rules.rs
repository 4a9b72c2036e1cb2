//! ワーカー、プロセスグループ、プロキシの規則。
#![cfg(unix)]

use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::Options;

/// 終わるはずの子を待つ上限。混んだマシンでも届かない長さにする。
const TIMEOUT: Duration = Duration::from_secs(120);

/// [`TIMEOUT`] まで待つ設定。
fn patient() -> Options {
    Options { patience: TIMEOUT, ..Options::default() }
}

/// `has_happened` が成り立つまで待つ。`what` は、タイムアウトのメッセージに入る。
fn eventually(what: &str, mut has_happened: impl FnMut() -> bool) -> Result<()> {
    let begun = Instant::now();
    while !has_happened() {
        ensure!(begun.elapsed() < TIMEOUT, "{what}を待ったが、起きない");
        std::thread::sleep(Duration::from_millis(10));
    }
    Ok(())
}

/// その番号のプロセスが消えるのを待つ。
fn gone(pid: &str) -> Result<()> {
    // シグナル 0 は何も送らず、プロセスがあるかどうかだけを調べる。
    let probe = || Command::new("kill").args(["-0", pid]).output();
    eventually(&format!("{pid} の終了"), || probe().is_ok_and(|it| !it.status.success()))
}

/// ワーカーとのやりとりと、待っている操作の中断。
mod sandbox {
    use std::sync::atomic::Ordering;

    use harness::sandbox::{Error, Parent, Sandbox, Worker};

    use super::*;

    /// `script` の標準出力をソケットにつないだワーカー。
    fn shell(sandbox: &Sandbox, script: &str) -> Result<Worker> {
        let mut command = Command::new("sh");
        command.args(["-c", &format!("exec >&0; {script}")]);
        Ok(Worker::spawn(sandbox, "シェル", command, &())?)
    }

    #[test]
    fn a_paused_worker_answers_only_after_it_is_resumed() -> Result<()> {
        // このテストは、自分自身をワーカーとして起動する。ワーカーの側は、この分岐だけを実行する。
        if let Some((addend, mut parent)) = Parent::connect::<u32>()? {
            parent.send(&"ready");
            let number: u32 = parent.receive();
            parent.send(&(number + addend));
            return Ok(());
        }

        let open = |patience| Sandbox::open(&Options { patience, ..Options::default() });
        let mut sandbox = open(TIMEOUT)?;
        // 応答がないことは、すぐにタイムアウトする別のサンドボックスで待って確かめる。
        let mut impatient = open(Duration::from_millis(200))?;
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["sandbox::a_paused_worker_answers_only_after_it_is_resumed", "--exact"]);
        // ワーカーは、タスクの 40 に、あとで送る 2 を足して返す。
        let mut worker = Worker::spawn(&sandbox, "A", command, &40)?;
        assert_eq!(worker.receive(&mut sandbox)?, Some("ready".to_owned()));

        worker.process.pause()?;
        worker.send(&2)?;
        assert!(matches!(worker.receive::<u32>(&mut impatient), Err(Error::TimedOut { .. })));

        // 再開すると、止まっている間に届いたメッセージに答えて、終了する。
        worker.process.resume()?;
        assert_eq!(worker.receive(&mut sandbox)?, Some(42));
        assert_eq!(worker.receive::<u32>(&mut sandbox)?, None);
        Ok(())
    }

    #[test]
    fn a_slow_line_arrives_whole_and_a_torn_one_not_at_all() -> Result<()> {
        let mut sandbox = Sandbox::open(&patient())?;
        // 「12」の行を 2 回に分けて書き、「3」は改行を書かずに終了する。
        let mut worker = shell(&sandbox, "printf 1; sleep 0.1; echo 2; printf 3")?;
        assert_eq!(worker.receive(&mut sandbox)?, Some(12));
        assert_eq!(worker.receive::<u32>(&mut sandbox)?, None);

        // 終了したワーカーには、もう送れない。
        worker.process.wait()?;
        assert!(matches!(worker.send(&()), Err(Error::Died(_))));
        Ok(())
    }

    #[test]
    fn what_a_worker_started_ends_with_the_sandbox() -> Result<()> {
        let mut sandbox = Sandbox::open(&patient())?;
        let mut worker = shell(&sandbox, "sleep 600 & echo $!")?;
        let pid: u32 = worker.receive(&mut sandbox)?.context("プロセス ID が届かない")?;
        drop(sandbox);
        gone(&pid.to_string())
    }

    #[test]
    fn a_call_that_never_returns_can_be_interrupted() -> Result<()> {
        let options = patient();
        let mut sandbox = Sandbox::open(&options)?;
        // 送信側を持ったままにするので、`recv` は戻らない。
        let (_open, never) = std::sync::mpsc::channel::<()>();
        let called = sandbox.call("応答", move || {
            options.interrupt.store(true, Ordering::Relaxed);
            Ok(never.recv())
        });
        assert!(matches!(called, Err(Error::Interrupted)));
        Ok(())
    }
}

/// `spawn_group` で起動したプロセスの子にも、シグナルと後片づけが届く。
#[cfg(target_os = "linux")]
mod group {
    use std::io::{BufRead as _, BufReader};

    use harness::sandbox::{Process, Sandbox};

    use super::*;

    /// `prefix` をつけて子を動かすシェルと、その子のプロセス ID。
    fn spawn_with_child(sandbox: &Sandbox, prefix: &str) -> Result<(Process, String)> {
        let (reader, writer) = std::io::pipe()?;
        // 子は、自分の ID を出力してから `exec` するので、`sleep` も同じ ID で動く。
        let script = format!("{prefix} sh -c 'echo $$; exec sleep 600' & wait");
        let parent =
            sandbox.spawn_group(Command::new("sh").args(["-c", &script]).stdout(writer))?;
        Ok((parent, BufReader::new(reader).lines().next().context("番号がない")??))
    }

    /// `/proc` の示す状態が、シグナルによる停止(`T`)か。
    fn is_stopped(pid: &str) -> bool {
        std::fs::read_to_string(format!("/proc/{pid}/stat")).is_ok_and(|it| it.contains(") T "))
    }

    #[test]
    fn signals_reach_the_children() -> Result<()> {
        let sandbox = Sandbox::open(&patient())?;
        let (mut parent, child) = spawn_with_child(&sandbox, "")?;
        parent.pause()?;
        eventually("子の停止", || is_stopped(&child))?;
        parent.resume()?;
        eventually("子の再開", || !is_stopped(&child))?;
        parent.kill();
        gone(&child)
    }

    #[test]
    fn a_child_that_left_the_group_ends_with_the_sandbox() -> Result<()> {
        let sandbox = Sandbox::open(&patient())?;
        let (mut parent, child) = spawn_with_child(&sandbox, "setsid")?;
        parent.kill();
        // `setsid` でグループを抜けた子には、グループへのシグナルは届かない。
        assert!(std::fs::exists(format!("/proc/{child}"))?);
        drop(sandbox);
        gone(&child)
    }
}

/// テストがクライアントとサーバーの両端を持ち、片方に書いたものがもう片方に届くかを見る。
mod proxy {
    use std::io::{ErrorKind, Read as _, Write as _};
    use std::net::{Shutdown, TcpListener, TcpStream};
    use std::os::fd::OwnedFd;
    use std::os::unix::net::UnixListener;

    use harness::sandbox::{Address, Proxy, Rejection, Trap};

    use super::*;

    /// サーバーの役をするソケット。接続が来ないことも確かめられるよう、ブロックさせない。
    fn listen() -> Result<(TcpListener, Address)> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        listener.set_nonblocking(true)?;
        let address = Address::Tcp(listener.local_addr()?);
        Ok((listener, address))
    }

    /// 1 ノードのサーバーと、その前に置いたプロキシ。
    fn open() -> Result<(TcpListener, Proxy)> {
        let (listener, address) = listen()?;
        Ok((listener, Proxy::open(&[address])?))
    }

    /// クライアントとして、プロキシの `node` のポートに接続する。
    fn dial(proxy: &Proxy, node: usize) -> Result<TcpStream> {
        Ok(Address::local(proxy.ports()[node]).connect()?)
    }

    /// プロキシからの接続を待ち、サーバーの側を返す。
    fn accept(listener: &TcpListener) -> Result<TcpStream> {
        let mut accepted = None;
        eventually("接続", || {
            accepted = listener.accept().ok();
            accepted.is_some()
        })?;
        let (stream, _) = accepted.context("接続がない")?;
        stream.set_nonblocking(false)?;
        Ok(stream)
    }

    /// 中継の始まった接続の、クライアントの側とサーバーの側。リクエストを 1 つ使う。
    fn connect(proxy: &Proxy, listener: &TcpListener) -> Result<(TcpStream, TcpStream)> {
        let client = dial(proxy, 0)?;
        let server = accept(listener)?;
        exchange(&client, &server)?;
        Ok((client, server))
    }

    /// `text` を、そのまま書く。
    fn send(mut stream: &TcpStream, text: &str) -> Result<()> {
        Ok(stream.write_all(text.as_bytes())?)
    }

    /// 次に届くバイト列が、`text` である。
    fn receives(mut stream: &TcpStream, text: &str) -> Result<()> {
        stream.set_read_timeout(Some(TIMEOUT))?;
        let mut bytes = vec![0; text.len()];
        stream.read_exact(&mut bytes)?;
        ensure!(bytes == text.as_bytes(), "{text} の代わりに {bytes:?} が届いた");
        Ok(())
    }

    /// リクエストと応答が、1 往復する。
    fn exchange(client: &TcpStream, server: &TcpStream) -> Result<()> {
        send(client, "ping")?;
        receives(server, "ping")?;
        send(server, "pong")?;
        receives(client, "pong")
    }

    /// 1 バイトを `patience` まで待つ。内側の `Result` が、読み取りの結果である。
    fn read(mut stream: &TcpStream, patience: Duration) -> Result<Result<usize, ErrorKind>> {
        stream.set_read_timeout(Some(patience))?;
        Ok(stream.read(&mut [0]).map_err(|error| error.kind()))
    }

    /// `proxy` が、リクエスト `text` を捕まえるまで待つ。
    fn catches(proxy: &Proxy, text: &str) -> Result<()> {
        eventually("リクエストの到着", || {
            proxy.take_heard().iter().any(|it| it.trap.is_some() && it.bytes == text.as_bytes())
        })
    }

    /// 何も届かないまま、接続が閉じる。
    fn closes(stream: &TcpStream) -> Result<()> {
        let got = read(stream, TIMEOUT)?;
        ensure!(
            matches!(got, Ok(0) | Err(ErrorKind::ConnectionReset)),
            "閉じずに {got:?} になった"
        );
        Ok(())
    }

    /// しばらく待っても、バイト列も切断も届かない。
    /// 混んだマシンでは見逃すことがあるが、誤って落ちることはない。
    fn stays_quiet(stream: &TcpStream) -> Result<()> {
        let got = read(stream, Duration::from_millis(100))?;
        ensure!(got == Err(ErrorKind::WouldBlock), "{got:?} が届いた");
        Ok(())
    }

    #[test]
    fn a_request_is_what_the_client_sends_after_a_reply() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        assert_eq!(proxy.requests(), 1);

        // 応答を挟まずに分けて送ったものは、1 つのリクエストである。
        for half in ["GET ", "key"] {
            send(&client, half)?;
            receives(&server, half)?;
            assert_eq!(proxy.requests(), 2);
        }

        // 別の接続のリクエストも数えるが、切断は数えない。
        let (other, other_server) = connect(&proxy, &listener)?;
        drop(other);
        closes(&other_server)?;
        assert_eq!(proxy.requests(), 3);
        Ok(())
    }

    #[test]
    fn a_cut_closes_both_ends_and_new_connections_until_healed() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        proxy.cut();
        closes(&client)?;
        closes(&server)?;

        // 新しい接続は、サーバーに届かないまま閉じる。
        closes(&dial(&proxy, 0)?)?;
        assert!(listener.accept().is_err());

        proxy.heal();
        connect(&proxy, &listener).map(drop)
    }

    #[test]
    fn a_black_hole_keeps_bytes_and_connections_until_healed() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;

        // どちらの向きのバイト列も、新しい接続も、相手に届かない。
        proxy.blackhole();
        send(&client, "up")?;
        send(&server, "down")?;
        let newcomer = dial(&proxy, 0)?;
        stays_quiet(&client)?;
        stays_quiet(&server)?;
        stays_quiet(&newcomer)?;
        assert!(listener.accept().is_err());

        // 通信を戻すと、どれも失われずに届く。
        proxy.heal();
        receives(&server, "up")?;
        receives(&client, "down")?;
        exchange(&newcomer, &accept(&listener)?)
    }

    #[test]
    fn a_black_hole_keeps_a_close_from_either_end() -> Result<()> {
        let (listener, proxy) = open()?;
        let (leaving_client, server) = connect(&proxy, &listener)?;
        let (client, leaving_server) = connect(&proxy, &listener)?;
        proxy.blackhole();
        leaving_client.shutdown(Shutdown::Both)?;
        leaving_server.shutdown(Shutdown::Both)?;
        stays_quiet(&server)?;
        stays_quiet(&client)?;
        proxy.heal();
        closes(&server)?;
        closes(&client)
    }

    #[test]
    fn a_held_request_is_overtaken_and_arrives_even_after_its_sender_left() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        // 2 番目を捕まえるので、次の 1 往復は通る。
        proxy.arm(2, Trap::Hold);
        exchange(&client, &server)?;
        assert!(proxy.take_heard().iter().all(|it| it.trap.is_none()));
        send(&client, "DEL")?;
        catches(&proxy, "DEL")?;

        // 送り主が切断し、別の接続が追い越しても、まだ届かない。
        drop(client);
        connect(&proxy, &listener)?;
        stays_quiet(&server)?;

        // 通信を戻すと、リクエスト、切断の順に届く。
        proxy.heal();
        receives(&server, "DEL")?;
        closes(&server)
    }

    #[test]
    fn a_stranded_request_fails_at_once_and_arrives_later() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        proxy.arm(1, Trap::Strand);
        send(&client, "DEL")?;
        closes(&client)?;
        // 切れたクライアントへの書き込みが失敗しても、止めてあるリクエストは捨てない。
        send(&server, "push")?;
        stays_quiet(&server)?;
        proxy.heal();
        receives(&server, "DEL")
    }

    #[test]
    fn a_held_reply_waits_for_the_healing() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        proxy.arm(1, Trap::HoldReply);
        send(&client, "SET")?;
        receives(&server, "SET")?;
        send(&server, "OK")?;
        stays_quiet(&client)?;
        proxy.heal();
        receives(&client, "OK")
    }

    #[test]
    fn a_fault_of_one_node_spares_the_other() -> Result<()> {
        let (first, first_address) = listen()?;
        let (second, second_address) = listen()?;
        let proxy = Proxy::open(&[first_address, second_address])?;
        let (client, server) = connect(&proxy, &first)?;
        let cut_off = dial(&proxy, 1)?;
        let its_server = accept(&second)?;

        // ノード 1 への次のリクエストを捕まえても、ノード 0 には届く。
        proxy.arm_node(1, 1, Trap::Hold);
        exchange(&client, &server)?;
        send(&cut_off, "DEL")?;
        catches(&proxy, "DEL")?;

        // ノード 1 との間を切っても、ノード 0 の接続は残る。
        proxy.cut_node(1);
        closes(&its_server)?;
        exchange(&client, &server)
    }

    #[test]
    fn a_cut_drops_a_held_request() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        proxy.arm(1, Trap::Hold);
        send(&client, "DEL")?;
        catches(&proxy, "DEL")?;
        proxy.cut();
        proxy.heal();
        closes(&server)
    }

    #[test]
    fn a_request_whose_reply_is_lost_reaches_the_server() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        proxy.arm(1, Trap::LoseReply);
        send(&client, "SET")?;
        receives(&server, "SET")?;
        send(&server, "OK")?;
        closes(&client)?;
        // 切れるのは捕まえた接続だけなので、新しい接続は通る。
        connect(&proxy, &listener).map(drop)
    }

    #[test]
    fn a_rejected_write_reaches_the_server_as_an_error() -> Result<()> {
        // Redis、PostgreSQL、MySQL の順に、書き込みと、代わりに届くリクエストの先頭。
        // PostgreSQL では `Q` に続く 4 バイトが、MySQL では先頭の 3 バイトが、長さである。
        for (write, substitute) in [
            ("*1\r\n$3\r\nDEL\r\n", "EVAL \"return {err=[[READONLY"),
            ("Q\0\0\0\x0cUPDATE \0", "Q\0\0\0\x36DO $$BEGIN RAISE read_only"),
            (
                "\x08\0\0\0\x03UPDATE ",
                "\x68\0\0\0\x03SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290",
            ),
        ] {
            let (listener, proxy) = open()?;
            let (client, server) = connect(&proxy, &listener)?;
            proxy.arm(1, Trap::Reject(Rejection::ReadOnly));
            send(&client, write)?;
            receives(&server, substitute)?;
        }
        Ok(())
    }

    #[test]
    fn a_refusal_lasts_on_every_connection_until_healed() -> Result<()> {
        let write = "*1\r\n$3\r\nDEL\r\n";
        let (listener, proxy) = open()?;
        let arrives_as = |expected| {
            let (client, server) = (dial(&proxy, 0)?, accept(&listener)?);
            send(&client, write)?;
            receives(&server, expected)
        };
        proxy.arm(1, Trap::Refuse(Rejection::NoPrivilege));
        for _ in 0..3 {
            arrives_as("EVAL \"return {err=[[NOPERM")?;
        }
        proxy.heal();
        arrives_as(write)
    }

    #[test]
    fn arming_counts_the_next_bytes_even_if_the_last_got_no_reply() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        send(&client, "ack")?;
        receives(&server, "ack")?;
        proxy.arm(1, Trap::Hold);
        send(&client, "Txn")?;
        catches(&proxy, "Txn")
    }

    #[test]
    fn healing_disarms() -> Result<()> {
        let (listener, proxy) = open()?;
        proxy.arm(1, Trap::LoseReply);
        proxy.heal();
        connect(&proxy, &listener).map(drop)
    }

    #[test]
    fn each_port_leads_to_its_node_and_a_redirect_moves_only_new_connections() -> Result<()> {
        let (first, first_address) = listen()?;
        let (second, second_address) = listen()?;
        let proxy = Proxy::open(&[first_address.clone(), second_address.clone()])?;
        let (client, server) = connect(&proxy, &first)?;
        exchange(&dial(&proxy, 1)?, &accept(&second)?)?;

        // 入れ替えると、ノード 0 への新しい接続だけが、2 つ目のサーバーに届く。
        proxy.redirect(&[second_address, first_address]);
        connect(&proxy, &second)?;
        exchange(&client, &server)
    }

    #[test]
    fn a_unix_socket_is_reached_only_once_it_exists() -> Result<()> {
        let directory = tempfile::tempdir()?;
        let path = directory.path().join("socket");
        let proxy = Proxy::open(&[Address::Unix(path.clone())])?;
        // ソケットがまだないので、接続は閉じる。
        closes(&dial(&proxy, 0)?)?;

        let listener = UnixListener::bind(path)?;
        let client = dial(&proxy, 0)?;
        let (server, _) = listener.accept()?;
        // `exchange` は TCP に固有の操作をしないので、Unix ソケットも `TcpStream` として渡せる。
        let server = TcpStream::from(OwnedFd::from(server));
        exchange(&client, &server)
    }

    #[test]
    fn dropping_closes_the_connections_and_the_port() -> Result<()> {
        let (listener, proxy) = open()?;
        let (client, server) = connect(&proxy, &listener)?;
        let port = proxy.ports()[0];
        // 127.0.0.1 だけで待ち受けていれば、ほかのアドレスでは同じポートを開ける。
        #[cfg(target_os = "linux")]
        TcpListener::bind(("127.0.0.2", port))?;

        // ブラックホールの間でも、drop すれば閉じる。
        proxy.blackhole();
        drop(proxy);
        closes(&client)?;
        closes(&server)?;
        // 接続して確かめると、accept で待つスレッドをテストが起こしてしまう。
        eventually("ポートの解放", || TcpListener::bind(("127.0.0.1", port)).is_ok())
    }
}
