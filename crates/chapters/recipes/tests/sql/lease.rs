//! `run_job` の保証と、その下の `with_lease`、`read`、`write`。
//!
//! 本文の表になる事故([`accidents`])と、個々の保証([`rules`])を、言語ごとに試す。
//! ジョブは 1 回だけ起動し、残った注文をテストがやり直すことはしない。

mod accidents;
mod rules;

use std::process::Command;

use anyhow::{Context as _, Result, bail, ensure};
use chart::Status;
use serde_json::{Value, json};

use crate::client::{App, Client, JAVA, PATIENCE, Reply, SHORT, and, install, job, on, order};
use crate::printed;
use crate::server::Database::{self, Mysql, Postgres};
use crate::server::{Connection, PRINTED, Server};

/// `language` のアプリケーションをビルドする。
fn app(language: &str, database: Database) -> Result<App> {
    let out = install(language)?;
    let path = |name: &str| format!("{out}/{name}");
    match language {
        "python" => App::new(&[&path(".venv/bin/python"), &path("adapter.py")], database),
        "typescript" => App::new(&["node", &path("adapter.js")], database),
        "go" => App::new(&[&path("adapter")], database),
        "java" => {
            let classes = format!("{out}:{out}/lib/*");
            App::new(&[&JAVA[..], &["-cp", &classes, "Adapter"]].concat(), database)
        }
        _ => bail!("{language} のアプリケーションはない"),
    }
}

/// 最後に読んだ行に、在庫 `value` を書かせるリクエスト。
fn write(value: u64) -> Value {
    json!({"op": "write", "value": value})
}

/// A の計算を止めておく文。テストの接続が先に実行して、行ロックを持っておく。
/// `item-1` は `Scene::open` が作る行で、事故と保証の場面の商品とは重ならない。
const GATE: &str = "UPDATE items SET stock = 0 WHERE sku = 'item-1'";

/// 同じアプリケーションの 2 つのプロセスと、サーバー。
struct Scene {
    a: Client,
    b: Client,
    app: App,
    language: &'static str,
    /// ロックを持ち続けるための接続
    other: Connection,
    server: Server,
}

impl Scene {
    /// サーバーと、A と B のプロセスを起動する。
    fn open(language: &'static str, database: Database) -> Result<Scene> {
        let app = app(language, database)?;
        let mut server = Server::start(database)?;
        server.begin()?;
        let a = app.start(&server)?;
        let b = app.start(&server)?;
        let other = server.connect()?;
        Ok(Scene { a, b, app, language, other, server })
    }

    /// 新しい商品で、次の場面を始める。
    fn begin(&mut self) -> Result<()> {
        // 接続とクラスの読み込みを、短い TTL の場面の前に済ませる。
        self.server.begin()?;
        self.b_ships()?;
        self.a.call(self.job(3))?.ok()?;

        // ここまでのイベントと在庫を、次の場面に持ち込まない。
        self.a.forget_events();
        self.server.begin()
    }

    /// A のジョブが黙って注文を残していないことを確かめ、在庫のセルを返す。
    /// 注文の記録と合わない在庫は害である。
    fn audit(&mut self, reply: &Reply) -> Result<String> {
        // `count` 個の注文が記録されていれば `count` を、なければ 0 を返す。
        let mut shipped = |count| {
            self.server.number(&format!(
                "SELECT count(*) * {count} FROM inbox WHERE id = '{{name}}-{count}'"
            ))
        };
        let a = shipped(3)?;
        let b = shipped(5)?;
        ensure!(reply.is_ok() == (a == 3), "応答が、注文の記録と合わない: {reply:?}");
        let stock = self.server.stock()?;
        Ok(Status::of(stock != 100 - a - b).cell(&stock.to_string()).to_string())
    }

    /// `count` 個の注文を処理させるリクエスト。リースは自分で取るので、トークンは使われない。
    fn job(&self, count: u64) -> Value {
        job(&self.server, order(&self.server, count), 0)
    }

    /// いまの場面のリースと商品への操作 `op` を、A に実行させる。
    fn ask_a(&mut self, op: &str) -> Result<Reply> {
        self.a.call(on(&self.server, op))
    }

    /// 同じく、B に実行させる。
    fn ask_b(&mut self, op: &str) -> Result<Reply> {
        self.b.call(on(&self.server, op))
    }

    /// A に、TTL の短いリースを取得させる。
    fn a_acquires_briefly(&mut self) -> Result<()> {
        self.a.call(and(on(&self.server, "acquire"), json!({"ttl": SHORT})))?.ok().map(drop)
    }

    /// B に 5 個の注文を処理させ、成功を確かめる。
    fn b_ships(&mut self) -> Result<()> {
        self.b.call(self.job(5))?.ok().map(drop)
    }

    /// A のジョブを始め、`read` のあとの計算で、`a_goes_on` まで止めておく。
    fn a_computes(&mut self, options: Value) -> Result<u64> {
        self.other.execute(&format!("BEGIN; {GATE}"))?;
        let mut request = and(self.job(3), options);
        request["orders"][0]["sql"] = json!(GATE);
        let id = self.a.send(request)?;

        // A が行ロックを待ち始めたら、計算に入っている。
        let waiting = self
            .server
            .database
            .choose("pg_locks WHERE NOT granted", "performance_schema.data_lock_waits");
        self.server.wait_for(&format!("SELECT count(*) FROM {waiting}"), 1)?;
        Ok(id)
    }

    /// `a_computes` で止めた計算を続けさせる。
    fn resume_a(&mut self) -> Result<()> {
        self.other.execute("ROLLBACK")?;
        Ok(())
    }

    /// 計算を続けさせ、ジョブ `id` の応答を待つ。
    fn a_goes_on(&mut self, id: u64) -> Result<Reply> {
        self.resume_a()?;
        self.a.reply(id)
    }
}

/// すべての事故と保証を 1 つのサーバーで試し、事故の結果を記録と比べる。
fn survives(language: &'static str, database: Database) -> Result<()> {
    let mut scene = Scene::open(language, database)?;
    let mut rows = Vec::new();
    for (title, accident) in accidents::ACCIDENTS {
        scene.begin()?;
        let reply = accident(&mut scene).context(title)?;
        let ended = if reply.is_ok() { "完了" } else { reply.kind() };
        let stock = scene.audit(&reply).context(title)?;
        rows.push(vec![title.to_owned(), ended.to_owned(), stock]);
    }
    for (title, rule) in rules::RULES {
        scene.begin()?;
        rule(&mut scene).context(title)?;
    }
    crate::pin("lease", &["事故", "A のジョブ", "在庫"], rows)
}

/// lockcheck の筋書きのどれでも、保証が破れないこと。
/// SQL はどのファイルも同じなので、データベースは言語ごとに片方にする。
fn passes_lockcheck(language: &str, database: Database) -> Result<()> {
    // アダプターは起動のたびにこれを送る。
    // ALTER TABLE を含めると、そのロック待ちが、並べて動くほかの実行を止める。
    let setup = format!(
        "{}CREATE TABLE items (sku VARCHAR(200) PRIMARY KEY, stock BIGINT,
           fence_token BIGINT, version BIGINT);
         INSERT INTO items VALUES ('{{name}}', 0, 0, 0);",
        database.leases()
    );
    let app = app(language, database)?.with("SETUP", &setup);
    let mut lockcheck = Command::new(env!("CARGO"));
    lockcheck.args(["run", "-q", "-p", "lockcheck", "--", "run", "--server", database.name()]);
    // JVM は起動が重い。並べすぎると、混んだマシンでは延長が遅れて、判定できない実行が残る。
    if language == "java" {
        lockcheck.args(["--jobs", "8"]);
    }
    lockcheck.args(["--patience", &PATIENCE.as_secs().to_string(), "--"]);
    let output = lockcheck.args(&app.command).envs(app.env).output()?;
    let report = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    println!("{report}");
    ensure!(output.status.success(), "lockcheck に合格しない");
    Ok(())
}

#[test]
fn python_on_postgres() -> Result<()> {
    survives("python", Postgres)
}

/// 配る `batch.py` を、2 台で同時に起動する。
#[test]
fn the_whole_batch_runs_as_downloaded() -> Result<()> {
    let out = install("python")?;
    let mut server = Server::start(Postgres)?;
    server.execute("DROP TABLE items")?;
    server.execute(include_str!("../../../../../book/files/batch.sql"))?;

    let mut batch = Command::new(format!("{out}/.venv/bin/python"));
    batch.arg(format!("{out}/batch.py")).env("DATABASE_URL", server.postgres_url());
    for mut host in [server.sandbox.spawn(&mut batch)?, server.sandbox.spawn(&mut batch)?] {
        assert!(host.wait()?.success());
    }

    assert_eq!(server.number("SELECT stock FROM items")?, 92);
    let allocated = server.db.execute("SELECT quantity FROM allocations ORDER BY order_id")?;
    assert_eq!(allocated.concat(), ["3", "5", "0"]);
    Ok(())
}

#[test]
fn django_and_sqlalchemy_lend_their_transactions() -> Result<()> {
    let app = app("python", Postgres)?;
    let mut server = Server::start(Postgres)?;
    for framework in ["django", "sqlalchemy"] {
        let mut client = app.with("VARIANT", framework).start(&server)?;
        server.begin()?;
        client.call(on(&server, "acquire"))?.ok()?;
        client.call(on(&server, "read"))?.ok()?;

        // フレームワークのトランザクションを渡しても、誤った書き込みは拒否される。
        client.call(json!({"op": "write", "column": "x", "value": 0}))?.says("カラムがない")?;
        client.call(json!({"op": "bare"}))?.says("トランザクションを始めた")?;
        client.call(json!({"op": "write", "value": 0, "again": 1}))?.says("同じ行を 2 回")?;

        // 正しい書き込みは、1 回の読み取りにつき 1 回だけ通る。
        client.call(write(97))?.ok()?;
        client.call(write(95))?.says("Conflict")?;
        assert_eq!(server.stock()?, 97);
    }
    Ok(())
}

#[test]
fn a_job_timeout_raised_by_a_signal_is_not_swallowed() -> Result<()> {
    let mut scene = Scene::open("python", Postgres)?;
    scene.begin()?;
    // 計算で止まっている A に、4 秒後に SIGALRM が届く。
    let id = scene.a_computes(json!({"alarm": 4}))?;
    scene.a.reply(id)?.says("JobTimeout")?;
    scene.resume_a()?;
    scene.b_ships()?;
    assert_eq!(scene.server.stock()?, 95);
    Ok(())
}

#[test]
fn a_forked_child_is_refused_and_the_parent_goes_on() -> Result<()> {
    let mut scene = Scene::open("python", Postgres)?;
    scene.ask_a("acquire")?.ok()?;
    scene.ask_a("fork")?.says("子プロセス")?;
    scene.ask_a("read")?.ok().map(drop)
}

#[test]
#[ignore = "Node.js が要る"]
fn typescript_refuses_a_driver_it_cannot_check() -> Result<()> {
    let app = app("typescript", Postgres)?;
    let mut server = Server::start(Postgres)?;
    server.begin()?;
    let mut client = app.start(&server)?;
    client.call(on(&server, "acquire"))?.ok()?;
    client.call(on(&server, "read"))?.ok()?;
    client.call(on(&server, "uncounted"))?.says("行の数が分からない")?;
    // トランザクションの状態を調べられない古い pg には、必要なバージョンを知らせる。
    app.with("VARIANT", "old").start(&server)?.call(json!({"op": "acquire"}))?.says("8.21")
}

#[test]
#[ignore = "Go が要る"]
fn a_panic_in_go_fails_the_job_and_frees_the_lease() -> Result<()> {
    let mut scene = Scene::open("go", Postgres)?;
    // ship の型アサーションが panic する。
    scene.server.execute("ALTER TABLE items ALTER stock TYPE TEXT")?;
    scene.a.call(scene.job(3))?.says("panic")?;
    scene.ask_b("acquire")?.ok().map(drop)
}

/// 導入の手順が、カラムを足す前に旧コードを直させる理由。
fn only_named_columns_outlive_the_alter(database: Database) -> Result<()> {
    let mut server = Server::start(database)?;
    server.execute("ALTER TABLE items DROP fence_token, DROP version")?;
    // カラムを列挙しない文と列挙する文を、カラムを足す前にプリペアしておく。
    let prepare = database.choose("PREPARE {id} AS {sql}", "PREPARE {id} FROM '{sql}'");
    let unnamed = database.choose("SELECT * FROM items", "INSERT INTO items VALUES (1, 0)");
    let named = database.choose("SELECT sku FROM items", "INSERT items (sku, stock) VALUES (2, 0)");
    for (id, sql) in [("unnamed", unnamed), ("named", named)] {
        server.execute(&prepare.replace("{id}", id).replace("{sql}", sql))?;
    }

    // カラムを足すと、列挙しない文だけが失敗する。
    server.execute(printed(PRINTED, "columns")?)?;
    let error = format!("{:?}", server.execute("EXECUTE unnamed"));
    ensure!(error.contains(database.choose("cached plan must not", "Column count")), "{error}");
    server.execute("EXECUTE named")
}

#[test]
fn old_code_on_postgres() -> Result<()> {
    only_named_columns_outlive_the_alter(Postgres)
}

#[test]
#[ignore = "MySQL の起動に時間がかかる"]
fn old_code_on_mysql() -> Result<()> {
    only_named_columns_outlive_the_alter(Mysql)
}

/// 1 行を、`--ignored` をつけたときだけ動くテストにする。
macro_rules! weekly {
    ($($name:ident: $test:ident($language:literal, $database:expr),)*) => {$(
        #[test]
        #[ignore = "時間がかかり、その言語の処理系が要る"]
        fn $name() -> Result<()> {
            $test($language, $database)
        }
    )*};
}

weekly! {
    python_on_mysql: survives("python", Mysql),
    typescript_on_postgres: survives("typescript", Postgres),
    typescript_on_mysql: survives("typescript", Mysql),
    go_on_postgres: survives("go", Postgres),
    go_on_mysql: survives("go", Mysql),
    java_on_postgres: survives("java", Postgres),
    java_on_mysql: survives("java", Mysql),
    lockcheck_python_postgres: passes_lockcheck("python", Postgres),
    lockcheck_typescript_mysql: passes_lockcheck("typescript", Mysql),
    lockcheck_go_mysql: passes_lockcheck("go", Mysql),
    lockcheck_java_postgres: passes_lockcheck("java", Postgres),
}
