//! 第 19 章に載せた CQL と、Cassandra について述べたことを、本物のノードで確かめる。

use std::fs::{self, File};
use std::process::Command;
use std::sync::OnceLock;
use std::thread;

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use harness::sandbox::{Process, Sandbox, Worker};
use serde_json::{Value, json};

const SHIP: &str = include_str!("../../../../../book/files/cassandra/ship.cql");
const REWRITE: &str = include_str!("../../../../../book/files/cassandra/rewrite.cql");
const JARS: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/labs-cassandra");
/// Cassandra が、リフレクションで触れるパッケージ。
const OPENED: &str = "java.io java.lang java.lang.reflect java.math java.net java.nio java.util \
    java.util.concurrent java.util.concurrent.atomic jdk.internal.misc jdk.internal.ref sun.nio.ch";
const LOGBACK: &str = r#"<configuration>
    <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
      <encoder><pattern>%level %msg%n</pattern></encoder>
    </appender>
    <root level="INFO"><appender-ref ref="out"/></root>
  </configuration>"#;

/// Maven Central から取った jar で動く JVM。
fn java() -> Result<Command> {
    static IS_FETCHED: OnceLock<bool> = OnceLock::new();
    let script = r#"rm -rf "$OUT"
        mvn --batch-mode --quiet dependency:copy-dependencies -DoutputDirectory="$OUT""#;
    let is_fetched = IS_FETCHED.get_or_init(|| super::build("cassandra", script, JARS));
    ensure!(is_fetched, "Cassandra を取得できない(JDK 17 と Maven が要る)。");
    let mut java = Command::new("java");
    java.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx700m"]);
    java.args(["-Djava.io.tmpdir=.", "-Djna.tmpdir=.", "-cp", &format!("{JARS}/*")]);
    Ok(java)
}

/// 起動したノード。drop すると止まる。
struct Node {
    _process: Process,
    port: u16,
}

/// `index` 番目のノードを起動する。`peers` は、それぞれのノードの、ノード間の通信のポートである。
fn start_node(sandbox: &mut Sandbox, peers: &[u16], index: usize) -> Result<Node> {
    let port = sandbox.reserve_port()?;
    let home = sandbox.directory().join(format!("cassandra-{index}"));
    fs::create_dir_all(home.join("triggers"))?;
    // JSON は、YAML としても読める。
    let config = json!({
        "num_tokens": 1, "initial_token": format!("{index}000"), "auto_bootstrap": false,
        "partitioner": "Murmur3Partitioner", "endpoint_snitch": "SimpleSnitch",
        "commitlog_sync": "periodic", "commitlog_sync_period": "10s",
        "listen_address": "127.0.0.1", "storage_port": peers[index],
        "rpc_address": "127.0.0.1", "native_transport_port": port,
        "seed_provider": [{
            "class_name": "org.apache.cassandra.locator.SimpleSeedProvider",
            "parameters": [{ "seeds": format!("127.0.0.1:{}", peers[0]) }],
        }],
    });
    fs::write(home.join("cassandra.yaml"), serde_json::to_string_pretty(&config)?)?;
    fs::write(home.join("logback.xml"), LOGBACK)?;

    let mut java = java()?;
    java.args(OPENED.split(' ').map(|it| format!("--add-opens=java.base/{it}=ALL-UNNAMED")));
    java.arg(format!("-javaagent:{JARS}/jamm-0.4.0.jar"));
    for (name, value) in [
        ("logback.configurationFile", format!("{}/logback.xml", home.display())),
        ("cassandra.config", format!("file://{}/cassandra.yaml", home.display())),
        ("cassandra.storagedir", home.display().to_string()),
        ("cassandra.triggers_dir", format!("{}/triggers", home.display())),
        ("cassandra.skip_wait_for_gossip_to_settle", "0".to_owned()),
        ("cassandra.ring_delay_ms", "1000".to_owned()),
        ("cassandra-foreground", "yes".to_owned()),
    ] {
        java.arg(format!("-D{name}={value}"));
    }
    let log = File::create(home.join("log"))?;
    java.arg("org.apache.cassandra.service.CassandraDaemon").stdout(log.try_clone()?).stderr(log);
    let mut process = sandbox.spawn(&mut java)?;
    sandbox.wait_until("Cassandra の起動", |_| {
        let log = fs::read_to_string(home.join("log"))?;
        ensure!(!process.has_exited(), "Cassandra が起動しない:\n{log}");
        Ok(log.contains("Startup complete"))
    })?;
    Ok(Node { _process: process, port })
}

/// `count` 個のノードを起動し、すべてのノードにレプリカを置くキースペースを作る。
fn start(sandbox: &mut Sandbox, count: usize) -> Result<Vec<Node>> {
    let peers = (0..count).map(|_| sandbox.reserve_port()).collect::<Result<Vec<_>, _>>()?;
    let nodes = (0..count).map(|it| start_node(sandbox, &peers, it)).collect::<Result<Vec<_>>>()?;
    let replication = format!("{{'class': 'SimpleStrategy', 'replication_factor': {count}}}");
    let mut session = Session::open(&nodes[0], "system")?;
    session.run(&format!("CREATE KEYSPACE shop WITH replication = {replication}"))?;
    session.run("USE shop")?;
    session.run(statements(SHIP)[0])?;
    Ok(nodes)
}

/// 空の行で区切った文。
fn statements(file: &str) -> Vec<&str> {
    file.split("\n\n").collect()
}

/// 1 つのノードへの接続。
struct Session {
    driver: Worker,
    sandbox: Sandbox,
}

impl Session {
    fn open(node: &Node, keyspace: &str) -> Result<Session> {
        let sandbox = Sandbox::open(&crate::options())?;
        let mut java = java()?;
        java.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/Cql.java"));
        java.arg(node.port.to_string());
        let mut session = Session { driver: Worker::spawn(&sandbox, "CQL", java, &())?, sandbox };
        session.run(&format!("USE {keyspace}"))?;
        Ok(session)
    }

    /// 文を送る。内側のエラーは、Cassandra が返したものである。
    fn send(&mut self, level: &str, cql: &str) -> Result<Result<Vec<Value>, String>> {
        self.driver.send(&[level, cql])?;
        self.driver.receive(&mut self.sandbox)?.context("途中で終了した")
    }

    fn run(&mut self, cql: &str) -> Result<Vec<Value>> {
        self.send("QUORUM", cql)?.map_err(|error| anyhow!("{cql}: {error}"))
    }

    /// `item` の在庫を `amount` 個で始める。
    fn stock(&mut self, item: &str, amount: u64) -> Result<Vec<Value>> {
        let row = format!("(item, amount, version) VALUES ('{item}', {amount}, 1)");
        self.run(&format!("INSERT INTO stock {row} IF NOT EXISTS"))
    }

    /// `item` の在庫とバージョン。読めなければ、読み直す。
    fn read(&mut self, item: &str) -> Result<[u64; 2]> {
        let cql = format!("SELECT amount, version FROM stock WHERE item = '{item}' LIMIT 1");
        for _ in 0..100 {
            if let Ok(rows) = self.send("SERIAL", &cql)? {
                return Ok(["amount", "version"].map(|it| rows[0][it].as_u64().unwrap_or(0)));
            }
        }
        bail!("在庫を読めない")
    }

    /// 在庫を読み、注文 `order` の 3 個を引く。`has_order` でなければ、注文の行は書かない。
    fn attempt(&mut self, item: &str, order: u64, has_order: bool) -> Result<Outcome> {
        let [amount, version] = self.read(item)?;
        let lines = statements(SHIP)[1].lines().filter(|it| has_order || it.contains("UPDATE"));
        let cql = Vec::from_iter(lines)
            .join("\n")
            .replace("'tea', 41", &format!("'tea', {order}"))
            .replace("'tea'", &format!("'{item}'"))
            .replace("97, version = 2", &format!("{}, version = {}", amount - 3, version + 1))
            .replace("IF version = 1;", &format!("IF version = {version};"));
        Ok(match self.send("QUORUM", &cql)? {
            Ok(rows) if rows[0]["[applied]"] == true => Outcome::Applied,
            Ok(rows) if rows.iter().any(|it| it["order_id"] == order) => Outcome::AlreadyApplied,
            Ok(_) => Outcome::Conflict,
            Err(error) if error.contains("Timeout") || error.contains("Unknown") => {
                Outcome::Unknown
            }
            Err(error) => bail!("{cql}: {error}"),
        })
    }

    /// `day` の売上。
    fn sales(&mut self, day: &str) -> Result<Vec<Value>> {
        self.run(&format!("SELECT item, total FROM sales WHERE day = '{day}'"))
    }
}

#[derive(Debug, PartialEq)]
enum Outcome {
    Applied,
    AlreadyApplied,
    Conflict,
    Unknown,
}

/// 結果の分からなかった書き込みを、読み直してから、もう一度送る。
fn only_the_order_row_makes_a_retry_safe(session: &mut Session) -> Result<()> {
    session.stock("tea", 100)?;
    assert_eq!(session.run(statements(SHIP)[1])?, [json!({ "[applied]": true })]);
    assert_eq!(session.attempt("tea", 41, true)?, Outcome::AlreadyApplied);
    assert_eq!(session.read("tea")?, [97, 2]);
    // 別の注文は、古いバージョンでは拒否され、読み直せば通る。
    let refusal = session.run(&statements(SHIP)[1].replace("41", "42"))?;
    assert!(refusal.iter().all(|it| it["[applied]"] == false && it["order_id"] != 42));
    assert_eq!(session.attempt("tea", 42, true)?, Outcome::Applied);

    session.stock("milk", 100)?;
    session.attempt("milk", 41, false)?;
    session.attempt("milk", 41, false)?;
    assert_eq!(session.read("milk")?, [94, 3]);

    let stamped = "UPDATE stock USING TIMESTAMP 1 SET amount = 0 WHERE item = 'tea' IF version = 3";
    assert!(session.send("QUORUM", stamped)?.is_err_and(|it| it.contains("custom timestamp")));
    Ok(())
}

/// トークン 2 の持ち主が 1 日の売上を書き直し、その前後に、ほかの書き込みが届く。
fn a_rewrite_survives_only_under_the_three_rules(session: &mut Session) -> Result<()> {
    session.run(statements(REWRITE)[0])?;
    let rewrite = |day: &str| statements(REWRITE)[1].replace("2026-04-01", day);
    let check = |day: &str| statements(REWRITE)[2].replace("2026-04-01", day);
    let insert = |day: &str, item: &str, stamp: &str| {
        format!("INSERT INTO sales (day, item, total) VALUES ('{day}', '{item}', 3) {stamp}")
    };
    // トークン 1 の、最後のシーケンス番号。
    let zombie = "USING TIMESTAMP 2097151";
    let tea = [json!({ "item": "tea", "total": 8 })];
    let kept = [json!({ "writetime(total)": 2_097_154 })];

    // ゾンビは成功と答えられるが、同じ行も、持ち主の書かなかった行も残らない。
    session.run(&insert("2026-04-01", "milk", zombie))?;
    session.run(statements(REWRITE)[1])?;
    session.run(&insert("2026-04-01", "tea", zombie))?;
    session.run(&insert("2026-04-01", "rice", zombie))?;
    assert_eq!(session.sales("2026-04-01")?, tea);
    assert_eq!(session.run(statements(REWRITE)[2])?, kept);

    // 削除しなければ、ゾンビの行が残る。
    session.run(
        &Vec::from_iter(rewrite("a").lines().filter(|it| !it.contains("DELETE"))).join("\n"),
    )?;
    session.run(&insert("a", "rice", zombie))?;
    assert_eq!(session.sales("a")?.len(), 2);

    // 削除と同じタイムスタンプの行は、消える。
    session.run(&rewrite("b").replace("2097154", "2097153"))?;
    assert!(session.run(&check("b"))?.is_empty());

    // ふつうに書いた行と、ふつうに削除した行には、もう書けない。どちらも、確かめる文で分かる。
    session.run(&insert("c", "tea", ""))?;
    session.run("DELETE FROM sales WHERE day = 'd'")?;
    // 再起動の前に、同じトークンで、もっと大きいシーケンス番号を使っていた場合も同じである。
    session.run(&insert("e", "tea", "USING TIMESTAMP 2097160"))?;
    for day in ["c", "d", "e"] {
        session.run(&rewrite(day))?;
        assert_ne!(session.sales(day)?, tea);
        assert_ne!(session.run(&check(day))?, kept);
    }
    Ok(())
}

#[test]
#[ignore = "JDK と Maven を入れる必要がある"]
fn weekly_cassandra_does_what_the_chapter_says() -> Result<()> {
    let mut sandbox = Sandbox::open(&crate::options())?;
    let nodes = start(&mut sandbox, 1)?;
    let mut session = Session::open(&nodes[0], "shop")?;
    only_the_order_row_makes_a_retry_safe(&mut session)?;
    a_rewrite_survives_only_under_the_three_rules(&mut session)
}

/// 1 つのワーカーの注文の数。
const ORDERS: u64 = 200;

/// `first` からの注文を、済むまでやり直す。結果の分からなかった回数を返す。
fn ship_all(session: &mut Session, item: &str, first: u64, has_order: bool) -> Result<u64> {
    let (mut order, mut unknown) = (first, 0);
    for _ in 0..100 * ORDERS {
        match session.attempt(item, order, has_order)? {
            Outcome::Applied | Outcome::AlreadyApplied => order += 1,
            Outcome::Unknown => unknown += 1,
            Outcome::Conflict => {}
        }
        if order == first + ORDERS {
            return Ok(unknown);
        }
    }
    bail!("注文が終わらない")
}

/// 回数は毎回違うので、`.ci/labs` は動かさない。取り直すには、`INSTA_UPDATE=always` をつける。
#[test]
#[ignore = "3 ノードを数分動かす"]
fn by_hand_two_workers_contend_on_three_cassandra_nodes() -> Result<()> {
    let mut sandbox = Sandbox::open(&crate::options())?;
    let nodes = start(&mut sandbox, 3)?;
    let (mut a, mut b) = (Session::open(&nodes[0], "shop")?, Session::open(&nodes[1], "shop")?);
    let version = a.run("SELECT release_version FROM system.local")?[0]["release_version"].clone();
    let product = format!("Cassandra {}", version.as_str().context("バージョンがない")?);

    let header = [&product, "注文", "結果不明", "引いた回数"];
    let mut rows = vec![("cassandra", header.map(str::to_owned))];
    for (name, item, has_order) in [("条件だけ", "milk", false), ("注文の行も書く", "tea", true)]
    {
        a.stock(item, 10_000)?;
        let unknown = thread::scope(|scope| {
            let other = scope.spawn(|| ship_all(&mut b, item, ORDERS, has_order));
            let own = ship_all(&mut a, item, 0, has_order)?;
            anyhow::Ok(own + other.join().map_err(|_| anyhow!("パニックした"))??)
        })?;
        let deducted = (10_000 - a.read(item)?[0]) / 3;
        ensure!((deducted == 2 * ORDERS) == has_order, "{name}: {deducted} 回、不明 {unknown} 回");
        let [orders, unknown, deducted] = [2 * ORDERS, unknown, deducted].map(|it| it.to_string());
        rows.push(("cassandra", [name.to_owned(), orders, unknown, deducted]));
    }
    let table = pinning::lines(&rows)?;
    pinning::pin(env!("CARGO_MANIFEST_DIR"), "recorded/sessions/cassandra.json", &table)
        .context(table)
}
