//! 本文の表になる事故。A のジョブの前後や途中で起こし、その応答を返す。

use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use harness::sandbox::Trap;
use serde_json::json;

use super::Scene;
use crate::client::{DATABASE, Reply, SHORT, and, order};
use crate::printed;
use crate::server::PRINTED;

/// 事故を起こし、A のジョブの応答を返す。
type Accident = fn(&mut Scene) -> Result<Reply>;

/// 表の行の見出しと、その事故。在庫は 100 個から始まり、A は 3 個、B は 5 個を出荷する。
pub const ACCIDENTS: [(&str, Accident); 12] = [
    ("処理が TTL より長くかかる", long_work),
    ("A が止まり、リースが失効する", paused),
    ("A の接続が 8 秒切れる", outage),
    ("A のリクエストが 1 つ止まる", |scene| swept(scene, Trap::Hold)),
    ("A への応答が 1 つ失われる", |scene| swept(scene, Trap::LoseReply)),
    ("B が別の名前のリースで書く", two_names),
    ("B が行ロックを 8 秒持つ", locked_row),
    ("A の通信が within を過ぎても戻らない", endless_outage),
    ("A が計算するたびに、行が変わる", busy_row),
    ("B が version を進めずに書く", careless_writer),
    ("先に読んだ B が、version を進めるだけで書く", |scene| {
        late_writer(scene, "TRUE")
    }),
    ("先に読んだ B が、version を比べて書く", |scene| late_writer(scene, COMPARES)),
];

/// 本文の `writer` の文にある、バージョンを比べる条件。
const COMPARES: &str = "version = :version";
/// B の注文を、処理済みとして記録する文。
const RECORD_B: &str = "INSERT INTO inbox (id) VALUES ('{name}-5')";

/// A の計算が TTL の 1.5 倍かかる。延長が続くので、B は A が終わるまで待つ。
fn long_work(scene: &mut Scene) -> Result<Reply> {
    let id = scene.a_computes(json!({"ttl": SHORT * 2}))?;
    let waiting = scene.b.send(scene.job(5))?;
    sleep(Duration::from_millis(SHORT * 3));
    ensure!(scene.server.stock()? == 100, "B が、A のリースを待たなかった");
    let reply = scene.a_goes_on(id);
    scene.b.reply(waiting)?.ok()?;
    // A と B の実行が、どちらも成功として記録される。
    scene.server.wait_for(
        "SELECT count(finished_at) - count(error) FROM job_runs WHERE name = '{name}'",
        2,
    )?;
    reply
}

/// 計算の途中で A を止める。リースの失効を待って取得した B は、A の注文も引き継ぐ。
fn paused(scene: &mut Scene) -> Result<Reply> {
    let id = scene.a_computes(json!({"ttl": SHORT}))?;
    scene.a.process.pause()?;
    scene.b_ships()?;
    // A が処理しかけていた、3 個の注文である。
    scene.b.call(scene.job(3))?.ok()?;
    scene.a.process.resume()?;
    scene.a_goes_on(id)
}

/// 計算の途中で、A の接続を 8 秒間切る。
/// TTL は within より長いので、解放できなかった自分のリースの失効を待つと、間に合わない。
fn outage(scene: &mut Scene) -> Result<Reply> {
    let id = scene.a_computes(json!({}))?;
    scene.a.proxy.cut();
    sleep(Duration::from_secs(8));
    scene.a.proxy.heal();
    let reply = scene.a_goes_on(id);
    scene.b_ships()?;
    reply
}

/// 計算の途中から、A の通信を捨て続ける。ジョブは、within を過ぎたら失敗を知らせる。
fn endless_outage(scene: &mut Scene) -> Result<Reply> {
    scene.b_ships()?;
    let id = scene.a_computes(json!({"within": 5_000}))?;
    let since = Instant::now();
    scene.a.proxy.blackhole();
    let reply = scene.a_goes_on(id);
    // within の 5 秒に、1 つの操作をあきらめるまでの 3 秒と、余裕の 2 秒を足す。
    ensure!(since.elapsed() < Duration::from_secs(5 + 3 + 2), "失敗を知らせるのが遅い");
    scene.a.proxy.heal();
    reply
}

/// A のリクエストの 1 つずつに `trap` を起こし、その間に B が引き継ぐ。
fn swept(scene: &mut Scene, trap: Trap) -> Result<Reply> {
    // 200 は、リクエストが際限なく続く場合に打ち切るための上限である。
    for nth in 1..200 {
        scene.server.begin()?;
        scene.a.arm(DATABASE, nth, trap);
        let id = scene.a.send(and(scene.job(3), json!({"ttl": SHORT * 4})))?;
        let is_trapped = scene.a.is_trapped_before(id)?;

        // A を待たせたままリースを失効させ、B に出荷させる。
        scene.server.expire()?;
        scene.b_ships()?;

        // 通信が戻れば A も完了し、3 個と 5 個が 1 回ずつ引かれている。
        scene.a.proxy.heal();
        let reply = scene.a.reply(id)?;
        ensure!(reply.is_ok(), "{nth} 番目のリクエスト: {reply:?}");
        let stock = scene.server.stock()?;
        ensure!(stock == 92, "{nth} 番目のリクエストのあとの在庫: {stock}");
        // `nth` 番目のリクエストがなければ、すべて試し終えている。
        if !is_trapped {
            return Ok(reply);
        }
    }
    bail!("リクエストが終わらない")
}

/// B のリースは何度も使われていて、トークンが A よりずっと大きい。
fn two_names(scene: &mut Scene) -> Result<Reply> {
    scene.server.execute("INSERT INTO leases (name, token) VALUES ('restock', 100000)")?;
    let id = scene.a_computes(json!({}))?;
    scene.b.call(and(scene.job(5), json!({"name": "restock"})))?.ok()?;
    scene.a_goes_on(id)
}

/// テストの接続が B の役になり、行ロックを 8 秒持ってから 5 個を引く。
fn locked_row(scene: &mut Scene) -> Result<Reply> {
    let id = scene.a_computes(json!({}))?;
    scene.server.execute("BEGIN; SELECT stock FROM items WHERE sku = '{name}' FOR UPDATE")?;
    // 計算を終えた A は、書き込みでこの行ロックに当たる。
    scene.resume_a()?;
    sleep(Duration::from_secs(8));
    scene
        .server
        .execute("UPDATE items SET stock = 95, version = version + 1 WHERE sku = '{name}'")?;
    scene.server.execute(&format!("{RECORD_B}; COMMIT"))?;
    scene.a.reply(id)
}

/// 3 個の注文を計算するたびに、行のバージョンが進む。
/// A はその注文をあきらめるが、あとに続く 5 個の注文は処理する。
fn busy_row(scene: &mut Scene) -> Result<Reply> {
    let sql = format!("UPDATE items SET version = version + 1 WHERE sku = '{}'", scene.server.name);
    let orders = [and(order(&scene.server, 3), json!({"sql": sql})), order(&scene.server, 5)];
    let reply = scene.a.call(and(scene.job(3), json!({"orders": orders})))?;
    reply.says("1 件の注文をあきらめた")?;
    // あきらめるまでの 5 回の計算と、次の注文の書き込みが、バージョンを進める。
    ensure!(scene.server.number("SELECT version FROM items WHERE sku = '{name}'")? == 5 + 1);
    // あきらめた注文と理由が、実行の記録に残る。
    scene
        .server
        .wait_for("SELECT count(*) FROM job_runs WHERE error LIKE '%{name}-3%変わった%'", 1)?;
    Ok(reply)
}

/// A の計算の間に、リースを取らない B が、バージョンを進めずに 5 個を引く。
fn careless_writer(scene: &mut Scene) -> Result<Reply> {
    let id = scene.a_computes(json!({}))?;
    scene.server.execute("UPDATE items SET stock = stock - 5 WHERE sku = '{name}'")?;
    scene.server.execute(RECORD_B)?;
    scene.a_goes_on(id)
}

/// リースを取らない B が 100 を読み、A が 97 を書いたあとで、`condition` をつけて 95 を書く。
fn late_writer(scene: &mut Scene, condition: &str) -> Result<Reply> {
    let reply = scene.a.call(scene.job(3));
    // B は、A より先に、在庫 100 とバージョン 0 を読んでいたものとする。
    let sql = printed(PRINTED, "writer")?.replace(COMPARES, condition).replace(":sku", "'{name}'");
    let write = |stock, version| sql.replace(":stock", stock).replace(":version", version);
    scene.server.execute(&write("95", "0"))?;
    if scene.server.stock()? != 95 {
        // 0 行だったので、B は読み直す。
        scene.server.execute(&write("92", "1"))?;
    }
    scene.server.execute(RECORD_B)?;
    reply
}
