//! 3 ノードの etcd の 1 つを、接続を閉じさせずに黙らせる。持ち主を動かすのは、`silent.go` である。

use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use chart::Status;
use harness::sandbox::{Address, Product, Proxy, Sandbox, Worker};
use serde_json::Value;

const PROGRAM: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/labs-silent");
/// 表の行。クライアントの呼び名、`silent.go` での名前、TTL の秒数。
const GROUPS: [(&str, &str, u64); 4] = [
    ("既定の設定", "default", 30),
    ("レシピ", "recipe", 30),
    ("レシピ", "recipe", 24),
    ("レシピ", "recipe", 15),
];
/// 黙らせてから数えるまでの時間。延長できなかった持ち主は、どの TTL でも失効している。
const SILENCE: Duration = Duration::from_secs(40);

/// `port` のノードが、自分をリーダーだと答えるか。
fn leads(port: u16) -> Result<bool> {
    let request = ureq::post(format!("http://127.0.0.1:{port}/v3/maintenance/status"));
    let mut reply = request.config().proxy(None).build().send("{}")?;
    let status: Value = serde_json::from_str(&reply.body_mut().read_to_string()?)?;
    Ok(status["leader"] == status["header"]["member_id"])
}

/// それぞれの組で、ロックを失った持ち主の数。
fn count_lost(sandbox: &mut Sandbox, groups: &mut [Worker]) -> Result<Vec<u64>> {
    let count = |group: &mut Worker| {
        group.send(&"数える")?;
        group.receive(sandbox)?.context("途中で終了した")
    };
    groups.iter_mut().map(count).collect()
}

/// リーダーかフォロワーを黙らせ、[`GROUPS`] の順に、結末のセルを返す。
fn run(is_leader: bool) -> Result<Vec<String>> {
    let mut sandbox = Sandbox::open(&crate::options())?;
    let ports = sandbox.start_etcd(3)?;
    let proxies = ports.iter().map(|&port| Proxy::open(&[Address::local(port)]));
    let proxies = proxies.collect::<Result<Vec<_>, _>>()?;
    let mut groups = Vec::new();
    for (name, kind, ttl) in GROUPS {
        let mut program = Command::new(PROGRAM);
        program.env_clear().env("ETCD_CLIENT_DEBUG", "fatal").args([kind, &ttl.to_string()]);
        program.args(proxies.iter().map(|it| format!("127.0.0.1:{}", it.ports()[0])));
        groups.push(Worker::spawn(&sandbox, name, program, &())?);
    }
    ensure!(count_lost(&mut sandbox, &mut groups)? == [0; 4], "故障の前に、ロックを失った");

    let roles = ports.iter().map(|&port| leads(port)).collect::<Result<Vec<_>>>()?;
    let node = roles.iter().position(|&it| it == is_leader).context("リーダーがいない")?;
    // クライアントにも、ほかのノードにも、応答しなくする。
    proxies[node].blackhole();
    sandbox.process(node).context("ノードがない")?.pause()?;
    std::thread::sleep(SILENCE);

    let lost = count_lost(&mut sandbox, &mut groups)?;
    println!("リーダーか: {is_leader}、失った数: {lost:?}");
    let cell = |count| match count {
        0 => Status::Safe.cell("失わない").to_string(),
        _ => Status::Harmful.cell("一部が失う").to_string(),
    };
    Ok(lost.into_iter().map(cell).collect())
}

#[test]
#[ignore = "Go を入れる必要がある"]
fn weekly_the_etcd_recipe_outlives_a_silent_node() -> Result<()> {
    // レシピの依存は、recipe-tests のモジュールが固定している。
    let script = r#"go -C ../../../recipe-tests/drivers/go build -o "$OUT" "$PWD/../../tests/programs/silent.go""#;
    ensure!(super::build("etcd", script, PROGRAM), "ビルドできない(Go 1.26 以上が要る)。");
    let version = Sandbox::open(&crate::options())?.version(Product::Etcd)?;
    let header =
        [&format!("クライアント(サーバーは {version})"), "フォロワーが黙る", "リーダーが黙る"];

    let mut rows = vec![("etcd_silent", header.map(str::to_owned))];
    for (((name, _, ttl), follower), leader) in GROUPS.into_iter().zip(run(false)?).zip(run(true)?)
    {
        rows.push(("etcd_silent", [format!("{name}、TTL {ttl} 秒"), follower, leader]));
    }
    let table = pinning::lines(&rows)?;
    pinning::pin(env!("CARGO_MANIFEST_DIR"), "recorded/sessions/silent.json", &table).context(table)
}
