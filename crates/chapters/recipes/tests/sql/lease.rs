//! `run_job` の保証と、その下の `with_lease`、`read`、`write`。
//!
//! ジョブは 1 回だけ起動し、残った注文をテストがやり直すことはしない。

use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail, ensure};
use chart::Status;
use harness::sandbox::Trap;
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

/// 事故を起こし、A のジョブの応答を返す。
type Accident = fn(&mut Scene) -> Result<Reply>;

/// 表の行の見出しと、その事故。在庫は 100 個から始まり、A は 3 個、B は 5 個を出荷する。
const ACCIDENTS: [(&str, Accident); 12] = [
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
/// A の計算を止めておく文。テストの接続が先に実行して、行ロックを持っておく。
/// `item-1` は `Scene::open` が作る行で、事故と保証の場面の商品とは重ならない。
const GATE: &str = "UPDATE items SET stock = 0 WHERE sku = 'item-1'";
/// B の注文を、処理済みとして記録する文。
const RECORD_B: &str = "INSERT INTO inbox (id) VALUES ('{name}-5')";

/// レシピの保証を 1 つ確かめる。
type Rule = fn(&mut Scene) -> Result<()>;

/// 失敗したときに示す名前と、その検査。
/// 「誤った設定」はテーブルを削除するので、最後に置く。
const RULES: [(&str, Rule); 14] = [
    ("保持の上限", a_hung_job_fails_in_time_and_frees_the_lease),
    ("入れ子", only_another_name_can_be_nested),
    ("記録のない処理", an_unrecorded_order_is_not_repeated),
    ("遅れたリクエスト", a_stale_holder_neither_registers_nor_writes),
    ("複合キー", a_row_is_written_once_for_each_read),
    ("通信の途絶", a_silent_network_is_reported_before_the_expiry),
    ("処理の失敗", a_failed_work_releases_and_stops_renewing),
    ("あきらめた取得", an_abandoned_acquire_leaves_no_lease),
    ("延長の拒否", a_stale_holder_neither_renews_nor_releases),
    ("ロック待ち", no_lock_is_waited_for_without_end),
    ("手で外す", an_operator_releases_only_the_lease_inspected),
    ("マイグレーション", reads_outlive_a_migration),
    ("誤った引数", a_wrong_argument_is_named),
    ("誤った設定", a_wrong_setup_says_what_to_do),
];

/// すべての事故と保証を 1 つのサーバーで試し、事故の結果を記録と比べる。
fn survives(language: &'static str, database: Database) -> Result<()> {
    let mut scene = Scene::open(language, database)?;
    let mut rows = Vec::new();
    for (title, accident) in ACCIDENTS {
        scene.begin()?;
        let reply = accident(&mut scene).context(title)?;
        let ended = if reply.is_ok() { "完了" } else { reply.kind() };
        rows.push(vec![title.to_owned(), ended.to_owned(), scene.audit(&reply).context(title)?]);
    }
    for (title, rule) in RULES {
        scene.begin()?;
        rule(&mut scene).context(title)?;
    }
    crate::pin("lease", &["事故", "A のジョブ", "在庫"], rows)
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
        self.a.forget_events();
        self.server.begin()
    }

    /// A のジョブが黙って注文を残していないことを確かめ、在庫のセルを返す。
    /// 注文の記録と合わない在庫は害である。
    fn audit(&mut self, reply: &Reply) -> Result<String> {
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
        let database = self.server.database;
        let waiting =
            database.choose("pg_locks WHERE NOT granted", "performance_schema.data_lock_waits");
        self.server.wait_for(&format!("SELECT count(*) FROM {waiting}"), 1)?;
        Ok(id)
    }

    /// `a_computes` で止めた計算を続けさせ、ジョブ `id` の応答を待つ。
    fn a_goes_on(&mut self, id: u64) -> Result<Reply> {
        self.other.execute("ROLLBACK")?;
        self.a.reply(id)
    }
}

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
    for nth in 1..200 {
        scene.server.begin()?;
        scene.a.arm(0, nth, trap);
        let id = scene.a.send(and(scene.job(3), json!({"ttl": SHORT * 4})))?;
        let is_trapped = scene.a.is_trapped_before(id)?;
        scene.server.expire()?;
        scene.b_ships()?;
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
    scene.other.execute("ROLLBACK")?;
    sleep(Duration::from_secs(8));
    scene
        .server
        .execute("UPDATE items SET stock = 95, version = version + 1 WHERE sku = '{name}'")?;
    scene.server.execute(&format!("{RECORD_B}; COMMIT"))?;
    scene.a.reply(id)
}

/// あきらめた注文があっても、そのあとの注文は処理する。
fn busy_row(scene: &mut Scene) -> Result<Reply> {
    let sql = format!("UPDATE items SET version = version + 1 WHERE sku = '{}'", scene.server.name);
    let orders = [and(order(&scene.server, 3), json!({"sql": sql})), order(&scene.server, 5)];
    let reply = scene.a.call(and(scene.job(3), json!({"orders": orders})))?;
    reply.says("1 件の注文をあきらめた")?;
    // あきらめるまでの 5 回の計算と、次の注文の書き込みが、バージョンを進める。
    ensure!(scene.server.number("SELECT version FROM items WHERE sku = '{name}'")? == 5 + 1);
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
    let sql = printed(PRINTED, "writer")?.replace(COMPARES, condition).replace(":sku", "'{name}'");
    scene.server.execute(&sql.replace(":stock", "95").replace(":version", "0"))?;
    if scene.server.stock()? != 95 {
        // 0 行だったので、B は読み直す。
        scene.server.execute(&sql.replace(":stock", "92").replace(":version", "1"))?;
    }
    scene.server.execute(RECORD_B)?;
    reply
}

/// 終わらない処理は、within を過ぎると失敗になり、リースを手放す。
fn a_hung_job_fails_in_time_and_frees_the_lease(scene: &mut Scene) -> Result<()> {
    let id = scene.a_computes(json!({"within": 4_000}))?;
    scene.b.call(and(scene.job(5), json!({"within": 1_000})))?.says("Failed")?;
    let words = format!("最後に始めた処理: 注文 {}-3", scene.server.name);
    let reply = scene.a.reply(id)?;
    reply.says("時間内に終わらない")?;
    reply.says(&words)?;
    scene.other.execute("ROLLBACK")?;
    scene.b_ships()?;
    ensure!(scene.server.stock()? == 95, "失敗を知らせたあとで、書き込んだ");

    // `with_lease` を直接使っても、within を過ぎるとリースを失う。
    scene.a.call(and(on(&scene.server, "acquire"), json!({"within": SHORT})))?.ok()?;
    scene.a.event("lost")?;
    scene.ask_a("release")?.says("保持できる時間")
}

/// 同じ名前のリースは入れ子にできず、別の名前ならできる。
fn only_another_name_can_be_nested(scene: &mut Scene) -> Result<()> {
    scene.a.call(and(scene.job(3), json!({"inner": scene.server.name})))?.says("入れ子")?;
    scene.a.call(and(scene.job(3), json!({"inner": "inner"})))?.ok().map(drop)
}

/// 処理済みの記録が残らない注文は、繰り返さずにエラーにする。
/// INSERT を黙って捨てさせるのに RULE を使うので、PostgreSQL でだけ確かめる。
fn an_unrecorded_order_is_not_repeated(scene: &mut Scene) -> Result<()> {
    if scene.server.database == Postgres {
        scene.server.execute("CREATE RULE forget AS ON INSERT TO inbox DO INSTEAD NOTHING")?;
        scene.a.call(scene.job(3))?.says("pending に残っている")?;
        ensure!(scene.server.stock()? == 97, "同じ注文を繰り返した");
        scene.server.execute("DROP RULE forget ON inbox")?;
    }
    Ok(())
}

/// B がトークン 2 を登録したあとでは、失効に気づいていない A は、書くことも読むこともできない。
fn a_stale_holder_neither_registers_nor_writes(scene: &mut Scene) -> Result<()> {
    scene.ask_a("acquire")?.ok()?;
    scene.ask_a("read")?.ok()?;
    scene.server.expire()?;
    scene.ask_b("acquire")?.ok()?;
    scene.ask_b("read")?.ok()?;
    scene.a.call(write(97))?.says("Conflict")?;
    scene.ask_a("read")?.says("行のトークン 2")?;
    // A の解放は後始末なので、成否は問わない。
    scene.ask_a("release")?;
    scene.b.call(write(95))?.ok()?;
    scene.ask_b("release")?.ok().map(drop)
}

/// 2 回書いたトランザクションをロールバックすると、1 回目の `write` も消え、リースは残る。
fn a_row_is_written_once_for_each_read(scene: &mut Scene) -> Result<()> {
    // `sku` だけでは 2 行に当たる、複合キーのテーブル。
    scene.server.execute(
        "CREATE TABLE bins (site CHAR(1), sku CHAR(1), stock INT, fence_token BIGINT, version BIGINT);
         INSERT INTO bins VALUES ('a', 'X', 100, 0, 0), ('b', 'X', 100, 0, 0), ('a', 'Y', 100, 0, 0)",
    )?;
    scene.ask_a("acquire")?.ok()?;
    scene
        .a
        .call(json!({"op": "read", "table": "bins", "key": {"sku": "X"}}))?
        .says("一意でない")?;
    scene.a.call(json!({"op": "read", "table": "bins", "key": {"site": "a", "sku": "X"}}))?.ok()?;
    scene.a.call(json!({"op": "write", "value": 1, "again": 1}))?.says("同じ行を 2 回")?;
    scene.a.call(write(97))?.ok()?;
    scene.a.call(write(95))?.says("Conflict")?;
    // 3 行のうち、変わったのは 97 を書いた 1 行だけである。
    ensure!(scene.server.number("SELECT sum(stock) FROM bins")? == 297);
    scene.ask_a("release")?.ok().map(drop)
}

/// 延長の応答が途絶えたら、サーバーで失効するより先に、A に喪失を知らせる。
fn a_silent_network_is_reported_before_the_expiry(scene: &mut Scene) -> Result<()> {
    scene.a_acquires_briefly()?;
    scene.a.proxy.blackhole();
    scene.a.event("lost")?;
    scene.ask_b("acquire")?.says("Busy").context("失効する前に、A に知らせる")?;
    scene.ask_a("release")?.says("成否は分からない").context("延長できなかった理由を伝える")?;
    scene.a.proxy.heal();
    Ok(())
}

/// 運用者の SQL は、セッションのタイムゾーンによらず、調べたときのリースだけを外す。
fn an_operator_releases_only_the_lease_inspected(scene: &mut Scene) -> Result<()> {
    let database = scene.server.database;
    let name = scene.server.name.clone();
    let inspect = database.incident("inspect")?;
    let mut operator = scene.server.connect()?;
    for offset in ["+09:00", "-09:00"] {
        operator.execute(&database.time_zone(offset))?;
        scene.ask_a("acquire")?.ok()?;
        // カラムは、名前、持ち主、トークン、残りの秒数の順である。
        let held = operator.execute(inspect)?.into_iter().find(|row| row[0] == name);
        let held = held.context("持ち主がいるのに、空いて見える")?;
        ensure!((1..=600).contains(&held[3].parse::<i64>()?), "残りの秒数が違う: {held:?}");

        // 調べたトークンを指定して外すと、リースが空く。
        let release = database.incident("release")?.replace(":name", &format!("'{name}'"));
        let release = release.replace(":token", &held[2]);
        operator.execute(&release)?;
        ensure!(!operator.execute(inspect)?.concat().contains(&name), "外しても、空かない");

        // 同じ文をもう一度実行しても、次の持ち主の B のリースは外れない。
        scene.ask_b("acquire")?.ok()?;
        operator.execute(&release)?;
        scene.ask_a("release")?;
        scene.ask_a("acquire")?.says("Busy").context("次の持ち主のリースを外した")?;
        scene.ask_b("release")?.ok()?;
    }
    Ok(())
}

/// 処理が例外で終わっても、リースを解放し、延長をやめる。
fn a_failed_work_releases_and_stops_renewing(scene: &mut Scene) -> Result<()> {
    scene.a_acquires_briefly()?;
    scene.ask_a("read")?.ok()?;
    scene.a.call(json!({"op": "release", "fail": true}))?.says("わざと失敗")?;
    scene.ask_b("acquire")?.ok()?;
    scene.ask_b("release")?.ok()?;
    // 送信中のリクエストが届くのを待ってから数える。
    sleep(Duration::from_millis(200));
    let requests = scene.a.proxy.requests();
    sleep(Duration::from_millis(SHORT));
    ensure!(scene.a.proxy.requests() == requests, "延長が続いている");
    scene.a.call(write(97))?.says("Lost")
}

/// 取得の途中で通信が止まって A があきらめても、B は取得できる。
fn an_abandoned_acquire_leaves_no_lease(scene: &mut Scene) -> Result<()> {
    // 取得の UPDATE に続くリクエストを探して、止める。
    // 前の接続を閉じる通知で番号がずれるので、何周か試す。
    for nth in (1..10).cycle().take(90) {
        scene.a.arm(0, nth, Trap::Hold);
        let id = scene.a.send(on(&scene.server, "acquire"))?;
        scene.a.is_trapped_before(id)?;
        // まだ持ち主がいなければ、止めるのが早すぎた。そのまま通して、次の番号を試す。
        if scene.server.number("SELECT count(holder) FROM leases WHERE name = '{name}'")? == 0 {
            scene.a.proxy.heal();
        }
        let reply = scene.a.reply(id)?;
        scene.a.proxy.heal();
        if !reply.is_ok() {
            reply.says("成否は分からない")?;
            return scene.b_ships();
        }
        scene.ask_a("release")?;
    }
    bail!("取得の途中で止められない")
}

/// リースを失った持ち主の延長と解放は、どちらもリースを変えない。
fn a_stale_holder_neither_renews_nor_releases(scene: &mut Scene) -> Result<()> {
    // 誰も取得していなくても、失効したリースは延長できない。
    scene.a_acquires_briefly()?;
    scene.server.expire()?;
    scene.a.event("lost")?;
    scene.ask_a("release")?.says("延長を拒否された")?;

    // A が止まっている間に B が取得したリースは、A が解放しても残る。
    scene.a_acquires_briefly()?;
    scene.a.process.pause()?;
    scene.server.expire()?;
    scene.ask_b("acquire")?.ok()?;
    scene.a.process.resume()?;
    scene.a.event("lost")?;
    scene.ask_a("release")?.says("Lost")?;
    scene.ask_a("acquire")?.says("Busy")?;
    scene.ask_b("release")?.ok().map(drop)
}

/// 行やテーブルがロックされたままでも、A の書き込みと B の読み取りは、待ち続けずに失敗する。
fn no_lock_is_waited_for_without_end(scene: &mut Scene) -> Result<()> {
    let database = scene.server.database;
    let row = format!("BEGIN; SELECT 1 FROM items WHERE sku = '{}' FOR UPDATE", scene.server.name);
    let table = database.choose("BEGIN; LOCK TABLE items", "LOCK TABLES items WRITE");
    for lock in [&row, table] {
        scene.ask_a("acquire")?.ok()?;
        scene.ask_a("read")?.ok()?;
        scene.server.expire()?;
        scene.ask_b("acquire")?.ok()?;
        scene.other.execute(lock)?;
        let since = Instant::now();
        let read = scene.b.send(on(&scene.server, "read"))?;
        scene.a.call(write(97))?.says("行のロックが空かない")?;
        scene.b.reply(read)?.says("ロック")?;
        ensure!(since.elapsed() < Duration::from_secs(10), "待ちすぎた");
        scene.other.execute(database.choose("ROLLBACK", "ROLLBACK; UNLOCK TABLES"))?;
        scene.ask_a("release")?;
        scene.ask_b("release")?.ok()?;
    }
    Ok(())
}

/// ドライバーは、繰り返す文をプリペアする。`SELECT *` の結果の形が変わると、それが使えなくなる。
fn reads_outlive_a_migration(scene: &mut Scene) -> Result<()> {
    scene.ask_a("acquire")?.ok()?;
    for change in ["ADD note TEXT", "DROP note"] {
        scene.server.execute(&format!("ALTER TABLE items {change}"))?;
        // 重ねて送ると、別々のスレッドが 1 つのリースを使う。
        let mut ids = Vec::new();
        for _ in 0..12 {
            ids.push(scene.a.send(on(&scene.server, "read"))?);
        }
        for id in ids {
            scene.a.reply(id)?.ok()?;
        }
    }
    scene.ask_a("release")?.ok().map(drop)
}

/// 誤った引数には、何が誤りかを述べるエラーを返し、何も書き込まない。
fn a_wrong_argument_is_named(scene: &mut Scene) -> Result<()> {
    // 1 文字が 3 バイトなので、201 バイトになる。
    scene.a.call(json!({"op": "acquire", "name": "長".repeat(67)}))?.says("200 バイト")?;
    scene.a.call(json!({"op": "acquire", "ttl": 30}))?.says("1 秒から")?;
    scene.server.execute("CREATE TABLE bare (sku VARCHAR(200) PRIMARY KEY)")?;
    // SQL で意味を持つ文字も、値としてなら使える。
    scene.a.call(json!({"op": "acquire", "name": "出荷 '%s' :name $1 ?; --"}))?.ok()?;
    scene.ask_a("read")?.ok()?;
    if scene.language != "go" {
        // Go では、型が *sql.Tx に限る。
        scene.ask_a("bare")?.says("トランザクションを始めた")?;
    }
    if scene.server.database == Postgres && scene.language != "go" {
        // MySQL は型を合わせてしまい、pgx は送る前に自分でエラーにする。
        scene.a.call(json!({"op": "read", "key": {"stock": "x"}}))?.says("値の型")?;
    }
    for (request, words) in [
        (json!({"op": "read", "name": "unknown"}), "行がない"),
        (json!({"op": "read", "key": {}}), "主キーのカラム"),
        (json!({"op": "read", "table": "bare"}), "fence_token と version を"),
        (json!({"op": "read", "table": "items; DROP TABLE items"}), "名前に使えない"),
        (json!({"op": "write", "column": "version", "value": 0}), "指定しない"),
        (json!({"op": "write", "column": "stock = 0, stock", "value": 0}), "名前に使えない"),
    ] {
        scene.a.call(request)?.says(words)?;
        ensure!(scene.server.stock()? == 100, "エラーを返したのに、書き込んでいる");
    }
    scene.ask_a("release")?.ok().map(drop)
}

/// 権限、接続の設定、テーブルの誤りには、直し方を述べるエラーを返す。
fn a_wrong_setup_says_what_to_do(scene: &mut Scene) -> Result<()> {
    scene.server.execute("CREATE USER stranger")?;
    if scene.server.database == Mysql {
        scene.server.execute("GRANT SELECT ON test.* TO stranger")?;
    }
    // 環境変数を 1 つ変えて起動し、取得のエラーが `words` を含むことを確かめる。
    let says = |name, value, words| {
        let mut client = scene.app.with(name, value).start(&scene.server)?;
        // 起動した直後は、ドライバーの読み込みだけでタイムアウトすることがある。
        let mut attempt = || client.call(on(&scene.server, "acquire"))?.says(words);
        for _ in 0..5 {
            if attempt().is_ok() {
                return Ok(());
            }
        }
        attempt()
    };
    says("DB_USER", "stranger", "GRANT")?;
    says("LOCK_ADDRS", "127.0.0.1:1", "サーバーが動いているか")?;
    // database/sql は、トランザクションの中の PostgreSQL の接続を貸さない。
    if scene.language != "go" || scene.server.database == Mysql {
        says("VARIANT", "manual", "自動コミット")?;
    }
    scene.server.execute("DROP TABLE job_runs")?;
    scene.a.call(scene.job(3))?.says("レシピの SQL で作る")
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

#[test]
fn django_and_sqlalchemy_lend_their_transactions() -> Result<()> {
    let app = app("python", Postgres)?;
    let mut server = Server::start(Postgres)?;
    for framework in ["django", "sqlalchemy"] {
        let mut client = app.with("VARIANT", framework).start(&server)?;
        server.begin()?;
        client.call(on(&server, "acquire"))?.ok()?;
        client.call(on(&server, "read"))?.ok()?;
        client.call(json!({"op": "write", "column": "x", "value": 0}))?.says("カラムがない")?;
        client.call(json!({"op": "bare"}))?.says("トランザクションを始めた")?;
        client.call(json!({"op": "write", "value": 0, "again": 1}))?.says("同じ行を 2 回")?;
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
    scene.other.execute("ROLLBACK")?;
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
