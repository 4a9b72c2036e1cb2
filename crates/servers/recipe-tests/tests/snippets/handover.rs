//! etcd、Consul、ZooKeeper のレシピを、`drivers/` のプログラムから呼ぶ。
//! どのプログラムも、取得したらトークンを、終えたらロックを失っていたかを送る。

use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::{Options, Sandbox, Worker};

const TTL: Duration = Duration::from_secs(5);
/// テストの間には失効しない TTL。
const LONG: Duration = Duration::from_secs(3600);

/// `drivers/<language>` で `script` を実行し、`$OUT` にビルドさせる。そのパスを返す。
fn build(product: &str, language: &str, script: &str) -> Result<String> {
    let output = format!("{}/handover-{product}", env!("CARGO_TARGET_TMPDIR"));
    let mut shell = Command::new("sh");
    shell.current_dir(format!("{}/drivers/{language}", env!("CARGO_MANIFEST_DIR")));
    let status = shell.env("OUT", &output).args(["-ec", script]).status()?;
    ensure!(status.success(), "ビルドできない(Go 1.26 以上、JDK 17 以上、Maven が要る)。");
    Ok(output)
}

/// Go のレシピをビルドし、それを動かすコマンドを作る関数を返す。
fn go(product: &str) -> Result<impl Fn() -> Command> {
    let program = build(product, "go", r#"go build -o "$OUT""#)?;
    Ok(move || {
        let mut go = Command::new(&program);
        // 読者の環境変数には、本番のサーバーの設定が入っていることもある。
        go.env_clear().arg(product);
        go
    })
}

/// Java のレシピをビルドし、それを動かすコマンドを作る関数を返す。
fn java() -> Result<impl Fn() -> Command> {
    let script = r#"rm -rf "$OUT"
        mvn --batch-mode --quiet dependency:copy-dependencies -DoutputDirectory="$OUT/lib"
        javac -proc:none -encoding UTF-8 -cp "$OUT/lib/*" -d "$OUT" \
            Driver.java ../../../../../book/files/zookeeper/ZooKeeperLock.java"#;
    let classes = build("zookeeper", "java", script)?;
    Ok(move || {
        let mut java = Command::new("java");
        java.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"]);
        java.arg("-Dorg.slf4j.simpleLogger.defaultLogLevel=off");
        java.args(["-Djava.io.tmpdir=.", "-cp", &format!("{classes}:{classes}/lib/*"), "Driver"]);
        java
    })
}

/// 止まった持ち主から次の持ち主へ、トークンを増やしながら引き継がれること。
///
/// `start` はサーバーを起動してポートを返し、`program` はレシピを動かすコマンドを作る。
fn hands_over(program: impl Fn() -> Command, start: fn(&mut Sandbox) -> Result<u16>) -> Result<()> {
    let options = Options { patience: Duration::from_secs(300), ..Options::default() };
    let sandbox = &mut Sandbox::open(&options)?;
    let address = format!("127.0.0.1:{}", start(sandbox)?);
    let spawn = |sandbox: &Sandbox, name, ttl: Duration| {
        let mut command = program();
        command.args([&address, &ttl.as_secs().to_string()]);
        anyhow::Ok(Worker::spawn(sandbox, name, command, &())?)
    };
    let receive_token = |worker: &mut Worker, sandbox: &mut Sandbox| -> Result<i64> {
        worker.receive(sandbox)?.context("取得する前に終了した")
    };

    let mut a = spawn(sandbox, "A", TTL)?;
    let first = receive_token(&mut a, sandbox)?;
    // B は、取得できればすぐに処理を終えて終了する。A が延長している間は、そうならない。
    let mut b = spawn(sandbox, "B", LONG)?;
    b.send(&"終える")?;
    // 延長が効いていなければ必ず失効するように、TTL の何倍も待つ。
    std::thread::sleep(6 * TTL);
    assert!(!b.process.has_exited(), "A が動いているのに、B が取得した");

    // A を止めると延長も止まり、B に引き継がれる。
    a.process.pause()?;
    let second = receive_token(&mut b, sandbox)?;
    let b_lost = b.receive(sandbox)?;
    assert_eq!(b_lost, Some(false), "B が、ロックを失ったと知らされた");
    a.process.resume()?;
    let a_lost = a.receive(sandbox)?;
    assert_eq!(a_lost, Some(true), "A が、ロックを失ったと知らされない");

    // B が解放していなければ、C は取得できない。
    let mut c = spawn(sandbox, "C", TTL)?;
    let third = receive_token(&mut c, sandbox)?;
    assert!(first < second && second < third, "{first}, {second}, {third}");
    Ok(())
}

#[test]
#[ignore = "Go を入れる必要がある"]
fn weekly_the_etcd_recipe_hands_over() -> Result<()> {
    hands_over(go("etcd")?, |sandbox| Ok(sandbox.start_etcd(1)?[0]))
}

#[test]
#[ignore = "Consul と Go を入れる必要がある"]
fn weekly_the_consul_recipe_hands_over() -> Result<()> {
    hands_over(go("consul")?, |sandbox| Ok(sandbox.start_consul()?))
}

#[test]
#[ignore = "ZooKeeper、JDK、Maven を入れる必要がある"]
fn weekly_the_zookeeper_recipe_hands_over() -> Result<()> {
    hands_over(java()?, |sandbox| Ok(sandbox.start_zookeeper(LONG, &[])?))
}
