//! 読者のプログラムの `main`。手で起動したときの、ソケット、ファイル、時計を受け持つ。

use std::error::Error;
use std::fs::{self, File, TryLockError};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, BufReader, Read as _, Seek as _, SeekFrom, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::ExitCode;
use std::str::FromStr;
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::{Duration, Instant};
use std::{env, thread};

use crate::api::disk::{Operation, Record, encode, parse_record};
use crate::api::io::{Call, Order};
use crate::api::program::Program;
use crate::api::protocol::{Ms, Name, Reply, Request, Role};
use crate::engine::{Input, Instance, Output, Setup, Subject};
use crate::process::{self, read_line};
use crate::runtime::supervisor;
use crate::{folders, terminal};

const USAGE: &str = "使い方:
  cargo lockd        ロックサーバーを起動する(リース期間は 10 秒)
  cargo store        ストアを起動する
  cargo worker A 3   ワーカー A として、3 個の注文を処理する
判定などのコマンドは、README.md にある。";
/// 手で起動したサーバーが、記録とアドレスを置くディレクトリ。
const DATA: &str = "data";
/// 手で起動したサーバーが、使用中でなければ待ち受けるポート。
const LOCK_PORT: u16 = 7001;
const STORE_PORT: u16 = 7002;
/// 手で起動したワーカーの、検品の時間。その間に、読者がプロセスを止められる長さにする。
const INSPECTION: Ms = 4_000;

/// エラーは、そのまま読者に見せる文である。
type Result<T = (), E = Box<dyn Error>> = std::result::Result<T, E>;
/// 処理を待っているリクエストと、その応答の送り先。
type Pending = (Request, Sender<Reply>);

/// コマンドラインの引数に従って、`program` を動かす。
pub fn main(program: Program) -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    // 判定のための子プロセスとして起動されたなら、判定だけをして終わる。
    if let Some(code) = supervisor::serve(&program, &words) {
        return code;
    }
    let outcome = match words[..] {
        // 別のプロセスにいるエンジンから、このプログラムを動かす。
        ["host"] => process::host(program).map_err(Into::into),
        // 本のフォルダーで打つはずの `cargo run` は、ここでは、このプログラムを起動してしまう。
        [] => Err(format!("{}\n\n{USAGE}", folders::send_to_book("cargo run")).into()),
        ["exercise" | "serve" | "build" | "epub" | "pdf", ..] => {
            Err(folders::send_to_book(&format!("cargo run -- {}", words.join(" "))).into())
        }
        _ => run(&program, &words),
    };
    if let Err(error) = outcome {
        eprintln!("{}", terminal::with_remedy(&error.to_string()));
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

/// `subject` のサーバーかワーカーを、`words` のとおりに手で動かす。どの言語のプログラムにも使う。
///
/// # Errors
///
/// 引数を読めないか、ディスクに書けないか、プログラムが続けられなくなった。
pub fn run(subject: &dyn Subject, words: &[&str]) -> Result {
    match *words {
        ["lockd"] => serve(subject, Role::Lock, Setup::STORY.ttl, DATA, LOCK_PORT),
        // ストアは、リース期間を使わない。
        ["store"] => serve(subject, Role::Store, 0, DATA, STORE_PORT),
        ["worker", name, quantity] => work(subject, parse(name)?, parse(quantity)?),
        // lockcheck が使う。ポートの 0 は、空いているものを OS に選ばせる。
        ["lockd", directory, ttl] => serve(subject, Role::Lock, parse(ttl)?, directory, 0),
        _ => Err(USAGE.into()),
    }
}

/// 引数の 1 語を読む。読めなければ、使い方をエラーとして返す。
fn parse<T: FromStr>(word: &str) -> Result<T> {
    word.parse().map_err(|_| USAGE.into())
}

/// `directory` に記録を置くサーバーとして、`port` で待ち受ける。
fn serve(subject: &dyn Subject, role: Role, ttl: Ms, directory: &str, port: u16) -> Result {
    fs::create_dir_all(directory)?;
    // ロックサーバーなら、アドレスは `lockd` に、記録は `lockd.log` に置く。
    let address_file = Path::new(directory).join(role.command());
    let (mut file, records) = open_log(&address_file.with_extension("log"))?;

    // 記録から状態を戻し終えてから、待ち受ける。
    let first = Input::Boot { role, ttl, records };
    let mut server = subject.instance(&first)?;
    // 起動への応答は、返す相手がいないので捨てる。
    execute(&mut *server, &first, &mut file)?;

    let requests = listen(port, &address_file)?;
    let boot = Instant::now();
    // 接続がいくつあっても、リクエストはここで 1 つずつ処理する。
    for (request, client) in requests {
        let now = boot.elapsed().as_millis() as Ms;
        let reply = execute(&mut *server, &Input::Request { now, request }, &mut file)?;
        // 応答を待たずに去ったクライアントには、届かなくてよい。
        let _ = client.send(reply);
    }
    Ok(())
}

/// `port` で待ち受け、そのアドレスを `address_file` に書く。届いたリクエストが並ぶ列を返す。
fn listen(port: u16, address_file: &Path) -> Result<Receiver<Pending>> {
    let listener = process::announce(port)?;
    fs::write(address_file, listener.local_addr()?.to_string())?;
    let (queue, requests) = mpsc::channel();
    thread::spawn(move || accept(&listener, &queue));
    Ok(requests)
}

/// `path` の記録のファイルと、その中身。なければ作る。
fn open_log(path: &Path) -> Result<(File, Vec<Record>)> {
    // 追記のモードで開くと、Windows では切り詰められない。
    let mut file =
        File::options().read(true).write(true).create(true).truncate(false).open(path)?;
    // 同じ記録を 2 つのサーバーが使うと、同じトークンを 2 回渡す。落ちれば、OS がこのロックを外す。
    file.try_lock().map_err(|error| match error {
        TryLockError::WouldBlock => "同じサーバーがもう動いている。先に止める。".to_owned(),
        TryLockError::Error(error) => format!("{} をロックできない({error})。", path.display()),
    })?;

    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;
    // 改行のない最後の行は、書いている途中で落ちた跡である。
    bytes.truncate(bytes.iter().rposition(|it| *it == b'\n').map_or(0, |end| end + 1));
    file.set_len(bytes.len() as u64)?;
    file.seek(SeekFrom::End(0))?;

    // 前のプロセスが fsync の前に落ちていても、これから読ませる記録は、もう消えないようにする。
    file.sync_all()?;
    let directory = path.parent().unwrap_or(path);
    // 作ったばかりのファイルは、ディレクトリも fsync しないと、名前ごと消えうる。
    #[cfg(unix)]
    File::open(directory)?.sync_all()?;

    let Ok(records) = String::from_utf8_lossy(&bytes).lines().map(parse_record).collect() else {
        return Err(format!("記録が壊れている。{} を消して始め直す。", directory.display()).into());
    };
    Ok((file, records))
}

/// `server` に `input` を渡し、ディスクの操作を `file` に済ませてから、応答を返す。
fn execute(server: &mut dyn Instance, input: &Input, file: &mut File) -> Result<Reply> {
    let (reply, operations) = match server.feed(input) {
        Output::Reply { reply, operations } => (reply, operations),
        Output::Failed(failure) => return Err(failure.sentence.into()),
        // 残りはワーカーの出力で、サーバーの応答にはならない。
        _ => return Ok(Reply::Error),
    };
    for operation in operations {
        let result = match operation {
            Operation::Append(record) => file.write_all((encode(&record) + "\n").as_bytes()),
            Operation::Sync => file.sync_all(),
        };
        // 失敗した `fsync` は、やり直して成功しても、書けたことにならない。
        result.map_err(|error| format!("ディスクに書けないので、終了する({error})。"))?;
    }
    Ok(reply)
}

/// 開いたままの nc がほかのクライアントを待たせないように、接続ごとにスレッドを作る。
fn accept(listener: &TcpListener, queue: &Sender<Pending>) {
    thread::scope(|scope| {
        // 受け付けに失敗した接続は飛ばして、待ち受けを続ける。
        for socket in listener.incoming().flatten() {
            scope.spawn(move || serve_connection(&socket, queue));
        }
    });
}

/// 接続が閉じるまで、1 行のリクエストに 1 行の応答を返す。
fn serve_connection(mut socket: &TcpStream, queue: &Sender<Pending>) -> io::Result<()> {
    let mut reader = BufReader::new(socket);
    while let Some(line) = read_line(&mut reader)? {
        let reply = submit(&line, queue).unwrap_or(Reply::Error);
        socket.write_all(format!("{reply}\n").as_bytes())?;
    }
    Ok(())
}

/// `line` のリクエストを列に入れて、応答を待つ。行を読めないか、サーバーが終了する途中なら `None`。
fn submit(line: &str, queue: &Sender<Pending>) -> Option<Reply> {
    let request = line.parse().ok()?;
    let (client, reply) = mpsc::channel();
    queue.send((request, client)).ok()?;
    reply.recv().ok()
}

/// `quantity` 個の注文を 1 件、手で起動したサーバーを相手に処理する。
fn work(subject: &dyn Subject, name: Name, quantity: u64) -> Result {
    let order = Order { id: random(), quantity, boxes: 1, inspection: INSPECTION };
    let mut input = Input::Start { name, order };
    let mut worker = subject.instance(&input)?;
    let boot = Instant::now();
    let mut console = Console { last: Progress::Going };

    // ワーカーが注文を終えるまで、呼び出しを 1 つ受け取っては、その答えを次の入力にする。
    loop {
        let call = match worker.feed(&input) {
            Output::Call(call) => call,
            Output::Failed(failure) => return Err(failure.sentence.into()),
            // `Done` なら、注文を終えた。ワーカーは `Reply` を出力しない。
            _ => return Ok(()),
        };
        if call == Call::Inspect {
            println!("検品している…");
        }
        let reply = answer(call, boot);
        if call.is_message() {
            console.show(call, reply);
        }
        input = Input::Answer(reply);
    }
}

/// `boot` に起動したワーカーの呼び出しに答える。検品は待つだけで、出荷はいつも成功する。
///
/// `None` は、サーバーから応答がなかったことを表す。
fn answer(call: Call, boot: Instant) -> Option<Reply> {
    match call {
        Call::Now => Some(Reply::Value(boot.elapsed().as_millis() as Ms)),
        Call::Random => Some(Reply::Value(random())),
        Call::Sleep(duration) => Some(wait(duration)),
        Call::Inspect => Some(wait(INSPECTION)),
        Call::Ship { .. } => Some(Reply::Ok),
        Call::Ask(request) => ask(request),
    }
}

/// 手で起動したサーバーに `request` を送る。読める応答が返らなければ `None`。
fn ask(request: Request) -> Option<Reply> {
    // 起動し直したサーバーはポートが変わることがあるので、アドレスは毎回読む。
    let address = fs::read_to_string(Path::new(DATA).join(request.role().command())).ok()?;
    let line = process::ask(&address, request).ok()?;
    line.parse().ok()
}

/// 手で起動したワーカーの、やりとりの表示。
struct Console {
    /// 前の応答から分かったこと
    last: Progress,
}

/// ワーカーが先へ進めるか。進めないなら、そのわけ。
#[derive(Clone, Copy, PartialEq)]
enum Progress {
    /// 待たされていない
    Going,
    /// ロックが使用中である
    Busy,
    /// サーバーから応答がない
    Unanswered,
}

impl Console {
    /// 待たされたワーカーはリクエストを繰り返すので、同じわけで待つ間は、
    /// 最初の 1 回だけを表示する。
    fn show(&mut self, call: Call, reply: Option<Reply>) {
        let progress = match reply {
            Some(Reply::Busy { .. }) => Progress::Busy,
            Some(_) => Progress::Going,
            None => Progress::Unanswered,
        };
        if progress == self.last && progress != Progress::Going {
            return;
        }
        self.last = progress;
        match reply {
            Some(reply) => println!("{call} → {reply}"),
            None => println!("{call} → 応答なし。サーバーは動いているか"),
        }
    }
}

/// `duration` だけ待ち、ワーカーに渡す答えを返す。
fn wait(duration: Ms) -> Reply {
    thread::sleep(Duration::from_millis(duration));
    Reply::Ok
}

/// 1 以上で、名前に入れても長すぎない乱数。依存を持てないので、`HashMap` のための乱数の種を借りる。
fn random() -> u64 {
    RandomState::new().hash_one(()) % 1_000_000_000_000 + 1
}
