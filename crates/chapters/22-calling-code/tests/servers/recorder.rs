//! プログラムを A と B の 2 つのプロセスで起動し、1 手ずつ進めて記録する。
//!
//! プログラムは、何かが起きるたびに [`Action`] を 1 行の JSON で知らせ、次の指示まで止まる。
//! 指示は実行の名前で、止まっていた処理があれば続け、なければその名前の処理を始める。
//! ロックを待つ間のほかは 1 つしか動かないので、順序は負荷によらない。

use std::path::Path;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail, ensure};
use calling_code::{Action, CLIENTS, Event, Operation};
use harness::sandbox::{
    Address, Options, POSTGRES_PORT, POSTGRES_SOCKETS, POSTGRES_USER, Product, Proxy, Sandbox,
    Worker,
};

/// [`CLIENTS`] の添字。
pub(crate) const A: usize = 0;
pub(crate) const B: usize = 1;
/// どのプロセスのものでもない出来事の [`Event::by`]。記録の形が値を求めるので、A で埋める。
const NOBODY: usize = A;
/// 記録する出来事の上限。壊れたプログラムが繰り返しに入っても、テストを終わらせる。
const MOST_EVENTS: usize = 1_000;

/// サーバーと、A と B のプロセスと、ここまでの記録。
pub(crate) struct Recorder {
    /// A と B のプロセス
    workers: Vec<Worker>,
    /// ロックが空くのを待っていて、指示を送らなくても次の出来事を知らせるか
    is_waiting: [bool; 2],
    /// プログラムとサーバーの間のプロキシ。下の 2 つの接続は、これを通らない
    pub proxy: Proxy,
    redis: redis::Connection,
    database: postgres::Client,
    operations: Vec<Operation>,
    /// いまの実行の名前。最初の実行の前は空で、その間にバージョンの行を記録する
    run: String,
    /// いまの実行を始めた時刻
    since: Instant,
    sandbox: Sandbox,
}

impl Recorder {
    /// サーバーと A と B を起動し、記録の先頭にバージョンを書く。
    /// `program` は、[`CLIENTS`] の添字を受け取って、起動するコマンドを返す。
    pub(crate) fn open(program: impl Fn(usize) -> Command) -> Result<Recorder> {
        let mut sandbox = Sandbox::open(&Options::default())?;
        let port = sandbox.start_redis(&[])?;
        let redis = redis::Client::open(("127.0.0.1", port))?.get_connection()?;
        sandbox.start_postgres()?;
        let versions = [sandbox.version(Product::Redis)?, sandbox.version(Product::Postgres)?];

        // テストはサーバーに直接つなぎ、プログラムはプロキシを通してつなぐ。
        let sockets = sandbox.directory().join(POSTGRES_SOCKETS);
        let database = create_items(&sockets)?;
        let socket = sockets.join(format!(".s.PGSQL.{POSTGRES_PORT}"));
        let proxy = Proxy::open(&[Address::local(port), Address::Unix(socket)])?;
        let workers = spawn_clients(&sandbox, &proxy, program)?;

        let mut recorder = Recorder {
            workers,
            is_waiting: [false; 2],
            proxy,
            redis,
            database,
            operations: Vec::new(),
            run: String::new(),
            since: Instant::now(),
            sandbox,
        };
        // どちらのプロセスも、初めに同じライブラリのバージョンを知らせる。
        let libraries = recorder.receive(A)?;
        recorder.receive(B)?;
        recorder.record(NOBODY, libraries)?;
        recorder.record(NOBODY, Action::Servers(versions.join("、")))?;
        Ok(recorder)
    }

    /// Redis を空に、在庫を 100 個に戻して、実行 `run` の記録を始める。
    pub(crate) fn begin(&mut self, run: &str) -> Result<()> {
        // 前の実行がレプリカにしていたら、プライマリに戻す。
        redis::cmd("REPLICAOF").arg(&["NO", "ONE"]).exec(&mut self.redis)?;
        self.lose_keys()?;
        self.begin_with_the_keys_left(run)
    }

    /// 前の実行が Redis に残したキーは消さずに、実行 `run` の記録を始める。
    pub(crate) fn begin_with_the_keys_left(&mut self, run: &str) -> Result<()> {
        self.database.batch_execute("UPDATE items SET stock = 100")?;
        self.run = run.to_owned();
        self.since = Instant::now();
        Ok(())
    }

    /// `who` を 1 手進める。ロックを待ち始めたら、止めずに待たせておく。
    pub(crate) fn step(&mut self, who: usize) -> Result<Action> {
        ensure!(
            self.operations.len() < MOST_EVENTS,
            "{} の {} が終わらない",
            self.run,
            CLIENTS[who]
        );
        // ロックを待っているプロセスには、前の手の終わりに指示を送ってある。
        if !self.is_waiting[who] {
            self.workers[who].send(&self.run)?;
        }
        let action = self.receive(who)?;
        self.record(who, action.clone())?;
        self.is_waiting[who] = matches!(action, Action::Waiting(_));

        // `Waiting` は、取得を呼ぶ前に届く。すぐに指示を送り、実際に待ち始めさせる。
        if self.is_waiting[who] {
            self.workers[who].send(&self.run)?;
        }
        Ok(action)
    }

    /// `who` を、`stops` に合う出来事の直後か、ロックを待ち始めるところまで進める。
    pub(crate) fn advance(&mut self, who: usize, stops: fn(&Action) -> bool) -> Result<()> {
        while !self.is_waiting[who] {
            let action = self.step(who)?;
            if stops(&action) {
                break;
            }
            // 続けて進めると、同じ処理をまた初めから動かしてしまう。
            if let Action::Returned(error) = action {
                let (run, name) = (&self.run, CLIENTS[who]);
                let error = error.as_deref().unwrap_or("エラーはない");
                bail!("{run} の {name} が、止めるはずの場所を通らずに終わった({error})");
            }
        }
        Ok(())
    }

    /// `who` を処理の終わりまで進め、呼び出し元に返ったエラーを返す。
    pub(crate) fn finish(&mut self, who: usize) -> Result<Option<String>> {
        loop {
            if let Action::Returned(error) = self.step(who)? {
                return Ok(error);
            }
        }
    }

    /// `who` を処理の終わりまで進め、エラーが返らなかったことを確かめる。
    pub(crate) fn succeed(&mut self, who: usize) -> Result<()> {
        let error = self.finish(who)?;
        assert_eq!(error, None, "{} の {}", self.run, CLIENTS[who]);
        Ok(())
    }

    /// 誰も進めずに、最長で `seconds` 秒待つ。ロック `name` が失効したら、記録してすぐに戻る。
    pub(crate) fn linger(&mut self, seconds: u64, name: &str) -> Result<()> {
        let until = Instant::now() + Duration::from_secs(seconds);
        while Instant::now() < until {
            if !self.is_locked(name)? {
                return self.record(NOBODY, Action::Expired(name.to_owned()));
            }
            sleep(Duration::from_millis(50));
        }
        Ok(())
    }

    /// フェイルオーバーのあとの古いプライマリのように、Redis をレプリカにする。
    pub(crate) fn demote(&mut self) -> Result<()> {
        // 誰も待ち受けていないポートを指すので、同期は始まらず、キーはそのまま残る。
        let nowhere = self.sandbox.reserve_port()?;
        redis::cmd("REPLICAOF").arg("127.0.0.1").arg(nowhere).exec(&mut self.redis)?;
        self.record(NOBODY, Action::Demoted)
    }

    /// Redis に、`millis` ミリ秒の間、スクリプトと書き込みに応答させない。
    pub(crate) fn stall(&mut self, millis: u64) -> Result<()> {
        Ok(redis::cmd("CLIENT").arg("PAUSE").arg(millis).arg("WRITE").exec(&mut self.redis)?)
    }

    /// Redis のキーをすべて消す。持ち主は、それを知らない。
    pub(crate) fn lose_keys(&mut self) -> Result<()> {
        Ok(redis::cmd("FLUSHALL").exec(&mut self.redis)?)
    }

    /// ロック `name` のキーが、Redis にあるか。
    pub(crate) fn is_locked(&mut self, name: &str) -> Result<bool> {
        Ok(redis::cmd("EXISTS").arg(name).query(&mut self.redis)?)
    }

    /// コミット済みの在庫の数。
    pub(crate) fn stock(&mut self) -> Result<i32> {
        Ok(self.database.query_one("SELECT stock FROM items", &[])?.get(0))
    }

    /// `who` が次の出来事を知らせるまで待つ。
    fn receive(&mut self, who: usize) -> Result<Action> {
        self.workers[who].receive(&mut self.sandbox)?.context("プログラムが途中で終了した")
    }

    /// 出来事を、いまの時刻と在庫とともに記録する。
    fn record(&mut self, by: usize, action: Action) -> Result<()> {
        let now = self.since.elapsed().as_millis().try_into()?;
        let event = Event { run: self.run.clone(), by, action };
        let observed = self.stock()?;
        self.operations.push(Operation { called: now, completed: now, event, observed });
        Ok(())
    }

    /// ここまでの実行を、記録から除く。実行の名前が空である、バージョンの行は残す。
    pub(crate) fn forget_runs(&mut self) {
        self.operations.retain(|it| it.event.run.is_empty());
    }

    /// 記録が `recorded/<name>.json` と同じであることを確かめる。
    /// 時刻とサーバーのバージョンは比べない。
    pub(crate) fn pin(&self, name: &str) -> Result<()> {
        let folder = env!("CARGO_MANIFEST_DIR");
        let file = format!("recorded/{name}.json");
        let saved = std::fs::read_to_string(format!("{folder}/{file}"))?;
        // 記録の形を変えたあとも取り直せるように、読めない記録は空として扱う。
        let saved: Vec<Operation> = pinning::read("recorded", &saved).unwrap_or_default();
        // 違いがあれば `pinning::pin` に渡し、失敗させるか、記録を取り直させる。
        if stable(&saved) != stable(&self.operations) {
            let json = pinning::lines(&self.operations)?;
            pinning::pin(folder, &file, &json).with_context(|| format!("今の結果: {json}"))?;
        }
        let list = format!("crates/chapters/22-calling-code/recorded/{name}.sources");
        Ok(pinning::renew_sources(&list)?)
    }
}

/// 記録から、実行のたびに変わりうる時刻と、サーバーのバージョンを除く。
fn stable(all: &[Operation]) -> Vec<Operation> {
    let kept = all.iter().filter(|it| !matches!(it.event.action, Action::Servers(_)));
    kept.map(|it| Operation { called: 0, completed: 0, ..it.clone() }).collect()
}

/// `sockets` で待つ PostgreSQL に在庫のテーブルを作り、その接続を返す。
fn create_items(sockets: &Path) -> Result<postgres::Client> {
    let mut database =
        postgres::Config::new().host_path(sockets).user(POSTGRES_USER).connect(postgres::NoTls)?;
    database.batch_execute("CREATE TABLE items AS SELECT 'X' AS sku, 0 AS stock")?;
    Ok(database)
}

/// A と B を起動する。どちらも、`proxy` を通して Redis と PostgreSQL につなぐ。
fn spawn_clients(
    sandbox: &Sandbox,
    proxy: &Proxy,
    program: impl Fn(usize) -> Command,
) -> Result<Vec<Worker>> {
    // ポートは、`Proxy::open` に渡したサーバーの順に並ぶ。
    let [redis_port, postgres_port] = proxy.ports() else {
        bail!("プロキシのポートが 2 つでない");
    };
    let mut workers = Vec::new();
    for (who, name) in CLIENTS.into_iter().enumerate() {
        let mut command = program(who);
        command.env("WHO", name);
        command.env("REDIS", format!("127.0.0.1:{redis_port}"));
        command.env("POSTGRES", format!("127.0.0.1:{postgres_port}"));
        workers.push(Worker::spawn(sandbox, name, command, &())?);
    }
    Ok(workers)
}
