//! `apps/` のアプリケーションを起動し、専用のプロキシを通してサーバーにつなぐ。
//!
//! プロトコルは lockcheck のアダプターのもので、`acquire` は `with_lease` の処理に入り、
//! `release` はそこから戻る。
//! リクエストには `name`、`ttl`、`within` も書ける。
//! エラーは、`msg` に「種類: メッセージ」の形で返る。次の操作を足してある。
//!
//! | `op` | アプリケーションがすること |
//! |---|---|
//! | `job` | 本文の `run` で、注文 `orders` を処理する |
//! | `again` をつけた `write` | 1 つのトランザクションで、同じ行を 2 回書く |
//! | `bare` | トランザクションでないものを順に渡して `write` を呼び、最後のエラーを返す |
//! | `uncounted` | 更新した行の数を返さない接続で `write` を呼ぶ(TypeScript だけ) |
//! | `fork` | 子プロセスからリースを使う(Python だけ) |
//! | `fail` をつけた `release` | 処理を例外で終える |
//!
//! `job` は、計算の代わりに注文の `sql` を実行する。
//! `inner` があれば、その名前のリースを入れ子に取る。

use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::process::Command;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail, ensure};
use harness::sandbox::{Address, Heard, Process, Proxy, Trap};
use serde_json::{Value, json};

use crate::printed;
use crate::server::{Database, PRINTED, Server};

/// 場面の途中では、延長も失効もしない TTL(ミリ秒)。
const LONG: u64 = 600_000;
/// 場面の途中で、延長や失効が起きる TTL(ミリ秒)。
pub const SHORT: u64 = 1_500;
/// サーバーやアプリケーションを待つ時間の上限。
pub const PATIENCE: Duration = Duration::from_secs(180);
/// プロキシの宛先のうち、データベースの番号。
pub const DATABASE: usize = 0;
/// プロキシの宛先のうち、倉庫の番号。
pub const WAREHOUSE: usize = 1;
/// JVM を起動するコマンド。起動の速さを優先する。
pub const JAVA: [&str; 5] = [
    "java",
    "-XX:TieredStopAtLevel=1",
    "-XX:+UseSerialGC",
    "-XX:-UsePerfData",
    "-Dfile.encoding=UTF-8",
];

/// `apps/<language>` をビルドし、そのディレクトリを返す。
pub fn install(language: &str) -> Result<String> {
    let out = format!("{}/recipes-{language}", env!("CARGO_TARGET_TMPDIR"));
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/apps/install");
    let built = Command::new(script).args([language, &out]).output()?;
    let said = String::from_utf8_lossy(&[built.stdout, built.stderr].concat()).into_owned();
    ensure!(built.status.success(), "apps/{language} をビルドできない。\n{said}");
    Ok(out)
}

/// アプリケーションを起動するコマンドと、環境変数。
#[derive(Clone)]
pub struct App {
    /// プログラムと、その引数
    pub command: Vec<String>,
    pub env: Vec<(&'static str, String)>,
}

impl App {
    /// `database` につなぐアプリケーション。トランザクションの前後には、本文に載せた文を送らせる。
    pub fn new(command: &[&str], database: Database) -> Result<App> {
        let restore = printed(PRINTED, "restore")?.trim();
        let app = App { command: command.iter().map(ToString::to_string).collect(), env: vec![] };
        Ok(app
            .with("DB", database.name())
            .with("DB_USER", database.choose("postgres", "root"))
            .with("TX_BEGIN", printed(PRINTED, database.name())?.trim())
            .with("TX_END", database.choose("", restore))
            .with("SETUP", ""))
    }

    /// 環境変数を 1 つ足したコピー。同じ名前があれば、あとから足した値が使われる。
    pub fn with(&self, name: &'static str, value: &str) -> App {
        let mut app = self.clone();
        app.env.push((name, value.to_owned()));
        app
    }

    /// 起動し、準備ができるまで待つ。
    pub fn start(&self, server: &Server) -> Result<Client> {
        self.start_with(server, &[])
    }

    /// プロキシを通して起動する。`warehouse` には、倉庫も同じプロキシを通すときにアドレスを渡す。
    pub fn start_with(&self, server: &Server, warehouse: &[Address]) -> Result<Client> {
        let proxy = Proxy::open(&[std::slice::from_ref(&server.address), warehouse].concat())?;
        // プロキシのポートはプロセスごとに違うので、ログの名前に使う。
        let log = server.sandbox.directory().join(format!("{}.log", proxy.ports()[DATABASE]));

        // 1 組のソケットを、子の標準入力と標準出力の両方に使う。
        let (input, theirs) = UnixStream::pair()?;
        let mut command = self.command_through(&proxy);
        command.stderr(File::create(&log)?);
        command.stdin(OwnedFd::from(theirs.try_clone()?)).stdout(OwnedFd::from(theirs));
        let process = server.sandbox.spawn(&mut command)?;
        // 子に渡した端を閉じないと、子が終わっても読み取りが終わらない。
        drop(command);

        let lines = json_lines(input.try_clone()?);
        let mut client =
            Client { process, proxy, input, lines, unread: vec![], sent: 0, trapped: None, log };
        client.event("ready")?;
        Ok(client)
    }

    /// `proxy` の最初のポートをデータベース、最後のポートを倉庫とするコマンド。
    fn command_through(&self, proxy: &Proxy) -> Command {
        let address = |port: &u16| format!("127.0.0.1:{port}");
        let mut command = Command::new(&self.command[0]);
        command.args(&self.command[1..]).env("LOCK_ADDRS", address(&proxy.ports()[DATABASE]));
        // 倉庫がなければデータベースのポートになるが、そのときのプログラムは倉庫につながない。
        command.env("WAREHOUSE", address(&proxy.ports()[proxy.ports().len() - 1]));
        // リクエストが `name` と `ttl` を省いたときの既定値。
        command.env("LOCK_NAME", "unused").env("LOCK_TTL_MS", LONG.to_string());
        // `with` で足した値が優先されるように、あとから設定する。
        command.envs(self.env.clone()).env("LC_ALL", "C.UTF-8");
        command
    }
}

/// `stream` に届く JSON の行を、別のスレッドで読み続ける。
/// ライブラリのログのような、ほかの行は捨てる。
fn json_lines(stream: UnixStream) -> Receiver<Value> {
    let (sender, receiver) = channel();
    std::thread::spawn(move || {
        for line in BufReader::new(stream).lines().map_while(Result::ok) {
            let Ok(value) = serde_json::from_str(&line) else { continue };
            if sender.send(value).is_err() {
                break;
            }
        }
    });
    receiver
}

/// アプリケーションの応答。
#[derive(Debug)]
pub struct Reply(pub Value);

impl Reply {
    /// 操作が成功したか。
    pub fn is_ok(&self) -> bool {
        self.0["r"] == "yes"
    }

    /// `msg` の内容。項目がなければ空である。
    pub fn message(&self) -> &str {
        self.0["msg"].as_str().unwrap_or_default()
    }

    /// エラーの種類。「種類: メッセージ」の形でなければ「なし」を返す。
    pub fn kind(&self) -> &str {
        self.message().split_once(':').map_or("なし", |it| it.0)
    }

    /// 成功したことを確かめ、応答の JSON を返す。
    pub fn ok(self) -> Result<Value> {
        ensure!(self.is_ok(), "成功するはずの操作が失敗した: {}", self.0);
        Ok(self.0)
    }

    /// `words` を含むエラーであることを確かめる。
    pub fn says(&self, words: &str) -> Result<()> {
        ensure!(!self.is_ok() && self.message().contains(words), "「{words}」がない: {}", self.0);
        Ok(())
    }
}

/// 動いているアプリケーション。
pub struct Client {
    pub process: Process,
    /// このプロセスの通信だけを中継する。故障は、ここで起こす
    pub proxy: Proxy,
    /// リクエストを書くソケット
    input: UnixStream,
    /// アプリケーションが書いた応答とイベント
    lines: Receiver<Value>,
    /// 届いたが、まだ誰も待っていない応答とイベント
    unread: Vec<Value>,
    /// 最後に送ったリクエストの番号
    sent: u64,
    /// 最後の `arm` のあとで、プロキシが捕まえたリクエスト
    trapped: Option<Heard>,
    /// 標準エラー出力の保存先
    log: PathBuf,
}

impl Client {
    /// 応答を待たずに送り、リクエストの番号を返す。
    pub fn send(&mut self, mut request: Value) -> Result<u64> {
        self.sent += 1;
        request["id"] = json!(self.sent);
        self.input.write_all(format!("{request}\n").as_bytes())?;
        Ok(self.sent)
    }

    /// 番号が `id` のリクエストへの応答を待つ。
    pub fn reply(&mut self, id: u64) -> Result<Reply> {
        self.take("id", &json!(id)).map(Reply)
    }

    /// リクエストを送り、その応答を待つ。
    pub fn call(&mut self, request: Value) -> Result<Reply> {
        let id = self.send(request)?;
        self.reply(id)
    }

    /// イベント `name` が届くまで待つ。
    pub fn event(&mut self, name: &str) -> Result<()> {
        self.take("ev", &json!(name)).map(drop)
    }

    /// ここまでに届いたイベントを捨てる。応答は残す。
    pub fn forget_events(&mut self) {
        self.unread.extend(self.lines.try_iter());
        self.unread.retain(|it| it["ev"].is_null());
    }

    /// `node`([`DATABASE`] か [`WAREHOUSE`])への、今から `nth` 番目のリクエストを捕まえる。
    pub fn arm(&mut self, node: usize, nth: usize, trap: Trap) {
        // 前に捕まえたリクエストを、今回のものと取り違えないように捨てる。
        drop(self.proxy.take_heard());
        self.trapped = None;
        self.proxy.arm_node(node, nth, trap);
    }

    /// 最後の `arm` のあとで捕まえたリクエスト。
    pub fn trapped(&mut self) -> Option<&Heard> {
        if self.trapped.is_none() {
            self.trapped = self.proxy.take_heard().into_iter().find(|it| it.trap.is_some());
        }
        self.trapped.as_ref()
    }

    /// プロキシがリクエストを捕まえるか、`id` に応答があるまで待ち、捕まえたかどうかを返す。
    pub fn is_trapped_before(&mut self, id: u64) -> Result<bool> {
        let since = Instant::now();
        while self.trapped().is_none() && !self.unread.iter().any(|it| it["id"] == id) {
            ensure!(since.elapsed() < PATIENCE, "リクエストも応答もない");
            // プロキシの様子も見続けるために、応答は短く区切って待つ。
            match self.lines.recv_timeout(Duration::from_millis(2)) {
                Ok(line) => self.unread.push(line),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => {
                    bail!("アプリケーションが終了した。\n{}", self.read_log());
                }
            }
        }
        Ok(self.trapped().is_some())
    }

    /// 項目 `key` が `value` の行が届くのを待って、取り出す。
    fn take(&mut self, key: &str, value: &Value) -> Result<Value> {
        loop {
            if let Some(at) = self.unread.iter().position(|it| it[key] == *value) {
                return Ok(self.unread.remove(at));
            }
            let line = self.lines.recv_timeout(PATIENCE);
            let line =
                line.with_context(|| format!("{value} を待っていた。\n{}", self.read_log()))?;
            self.unread.push(line);
        }
    }

    /// 標準エラー出力の内容。エラーに添えるだけなので、読めなければ空でよい。
    fn read_log(&self) -> String {
        std::fs::read_to_string(&self.log).unwrap_or_default()
    }
}

/// いまの場面の商品を `count` 個出荷する注文。A は 3 個、B は 5 個を出荷する。
pub fn order(server: &Server, count: u64) -> Value {
    let id = format!("{}-{count}", server.name);
    json!({"id": id, "sku": server.name, "count": count, "sql": "SELECT 1"})
}

/// `order` を処理させるリクエスト。
/// `token` は、自分ではリースを取らない ORM のアプリケーションが使う。
pub fn job(server: &Server, order: Value, token: u64) -> Value {
    json!({"op": "job", "name": server.name, "orders": [order], "token": token, "within": 90_000})
}

/// いまの場面のリースと商品への操作 `op`。
pub fn on(server: &Server, op: &str) -> Value {
    json!({"op": op, "name": server.name})
}

/// `request` に、JSON のオブジェクト `more` の項目を足す。同じ名前の項目は置き換える。
pub fn and(mut request: Value, more: Value) -> Value {
    for (key, value) in more.as_object().into_iter().flatten() {
        request[key] = value.clone();
    }
    request
}
