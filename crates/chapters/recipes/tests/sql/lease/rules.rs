//! レシピの個々の保証。1 つの関数が、1 つの保証を確かめる。

use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail, ensure};
use harness::sandbox::Trap;
use serde_json::json;

use super::{Scene, write};
use crate::client::{DATABASE, SHORT, and, on};
use crate::server::Database::{Mysql, Postgres};

/// レシピの保証を 1 つ確かめる。
type Rule = fn(&mut Scene) -> Result<()>;

/// 失敗したときに示す名前と、その検査。
/// 「誤った設定」はテーブルを削除するので、最後に置く。
pub const RULES: [(&str, Rule); 14] = [
    ("保持の上限", a_hung_job_fails_in_time_and_frees_the_lease),
    ("入れ子", only_another_name_can_be_nested),
    ("記録のない処理", an_unrecorded_order_is_not_repeated),
    ("遅れたリクエスト", a_stale_holder_neither_registers_nor_writes),
    ("複合キー", only_the_row_read_is_written_and_only_once),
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

/// 終わらない処理は、within を過ぎると失敗になり、リースを手放す。
fn a_hung_job_fails_in_time_and_frees_the_lease(scene: &mut Scene) -> Result<()> {
    let id = scene.a_computes(json!({"within": 4_000}))?;
    // B の within は A より短いので、B はリースを取れないまま失敗する。
    scene.b.call(and(scene.job(5), json!({"within": 1_000})))?.says("Failed")?;

    // A のエラーは、どの注文で止まったかを述べる。
    let reply = scene.a.reply(id)?;
    reply.says("時間内に終わらない")?;
    reply.says(&format!("最後に始めた処理: 注文 {}-3", scene.server.name))?;

    // 計算が再開しても A は書かず、B の 5 個だけが引かれる。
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

/// 複合キーのテーブルでも、書けるのは読んだ 1 行だけで、1 回の読み取りにつき 1 回である。
fn only_the_row_read_is_written_and_only_once(scene: &mut Scene) -> Result<()> {
    // `sku` だけでは 2 行に当たる、複合キーのテーブル。
    scene.server.execute(
        "CREATE TABLE bins
             (site CHAR(1), sku CHAR(1), stock INT, fence_token BIGINT, version BIGINT);
         INSERT INTO bins
             VALUES ('a', 'X', 100, 0, 0), ('b', 'X', 100, 0, 0), ('a', 'Y', 100, 0, 0)",
    )?;

    // 2 行に当たるキーでは読めず、1 行に決まるキーなら読める。
    scene.ask_a("acquire")?.ok()?;
    scene
        .a
        .call(json!({"op": "read", "table": "bins", "key": {"sku": "X"}}))?
        .says("一意でない")?;
    scene.a.call(json!({"op": "read", "table": "bins", "key": {"site": "a", "sku": "X"}}))?.ok()?;

    // 2 回書いたトランザクションをロールバックすると、1 回目の `write` も消え、リースは残る。
    // そのため、次の書き込みは 1 回だけ通る。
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
        // 600 は、既定の TTL(`LONG`)の秒数である。
        ensure!((1..=600).contains(&held[3].parse::<i64>()?), "残りの秒数が違う: {held:?}");

        // 調べたトークンを指定して外すと、リースが空く。
        let release = database.incident("release")?.replace(":name", &format!("'{name}'"));
        let release = release.replace(":token", &held[2]);
        operator.execute(&release)?;
        ensure!(!operator.execute(inspect)?.concat().contains(&name), "外しても、空かない");

        // 同じ文をもう一度実行しても、次の持ち主の B のリースは外れない。
        scene.ask_b("acquire")?.ok()?;
        operator.execute(&release)?;
        // A のリースはもう外れているので、解放の成否は問わない。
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
    // 解放されているので、B はすぐに取得できる。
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
        scene.a.arm(DATABASE, nth, Trap::Hold);
        let id = scene.a.send(on(&scene.server, "acquire"))?;
        // 止まるか、応答が届くまで待つ。狙った位置で止まったかは、あとで応答から判断する。
        scene.a.is_trapped_before(id)?;
        // まだ持ち主がいなければ、止めるのが早すぎた。そのまま通して、次の番号を試す。
        if scene.server.number("SELECT count(holder) FROM leases WHERE name = '{name}'")? == 0 {
            scene.a.proxy.heal();
        }
        let reply = scene.a.reply(id)?;
        scene.a.proxy.heal();
        // A があきらめたなら、狙った位置で止められた。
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
    // A は書き込みを、B は読み取りを控えた状態にしてから、テストの接続がロックを取る。
    for lock in [&row, table] {
        scene.ask_a("acquire")?.ok()?;
        scene.ask_a("read")?.ok()?;
        scene.server.expire()?;
        scene.ask_b("acquire")?.ok()?;
        scene.other.execute(lock)?;

        // どちらも、ロックの解除を待たずに失敗する。
        let since = Instant::now();
        let read = scene.b.send(on(&scene.server, "read"))?;
        scene.a.call(write(97))?.says("行のロックが空かない")?;
        scene.b.reply(read)?.says("ロック")?;
        ensure!(since.elapsed() < Duration::from_secs(10), "待ちすぎた");

        // 次の回のために片づける。A のリースは失効しているので、解放の成否は問わない。
        scene.other.execute(database.choose("ROLLBACK", "ROLLBACK; UNLOCK TABLES"))?;
        scene.ask_a("release")?;
        scene.ask_b("release")?.ok()?;
    }
    Ok(())
}

/// カラムを足したり消したりしたあとも、読み取りは成功する。
/// ドライバーは、繰り返す文をプリペアする。`SELECT *` の結果の形が変わると、それが使えなくなる。
fn reads_outlive_a_migration(scene: &mut Scene) -> Result<()> {
    scene.ask_a("acquire")?.ok()?;
    for change in ["ADD note TEXT", "DROP note"] {
        scene.server.execute(&format!("ALTER TABLE items {change}"))?;
        // プリペアされるように、同じ読み取りを繰り返す。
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

    // レシピのカラムがないテーブル。下の一覧で使う。
    scene.server.execute("CREATE TABLE bare (sku VARCHAR(200) PRIMARY KEY)")?;
    // SQL で意味を持つ文字も、値としてなら使える。
    scene.a.call(json!({"op": "acquire", "name": "出荷 '%s' :name $1 ?; --"}))?.ok()?;
    scene.ask_a("read")?.ok()?;
    if scene.language != "go" {
        // Go では、型が *sql.Tx に限る。
        scene.ask_a("bare")?.says("トランザクションを始めた")?;
        // MySQL は型を合わせてしまい、Go の pgx は送る前に自分でエラーにする。
        if scene.server.database == Postgres {
            scene.a.call(json!({"op": "read", "key": {"stock": "x"}}))?.says("値の型")?;
        }
    }

    // どの言語とデータベースでも誤りになるリクエストと、エラーに含まれる言葉。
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
    // 接続はできるが、リースのテーブルを更新できないユーザー。
    scene.server.execute("CREATE USER stranger")?;
    if scene.server.database == Mysql {
        scene.server.execute("GRANT SELECT ON test.* TO stranger")?;
    }
    acquire_fails_with(scene, "DB_USER", "stranger", "GRANT")?;
    // ポート 1 では、何も待ち受けていない。
    acquire_fails_with(scene, "LOCK_ADDRS", "127.0.0.1:1", "サーバーが動いているか")?;
    // database/sql は、トランザクションの中の PostgreSQL の接続を貸さない。
    if scene.language != "go" || scene.server.database == Mysql {
        acquire_fails_with(scene, "VARIANT", "manual", "自動コミット")?;
    }

    // テーブルがなければ、作り方を知らせる。
    scene.server.execute("DROP TABLE job_runs")?;
    scene.a.call(scene.job(3))?.says("レシピの SQL で作る")
}

/// 環境変数 `name` を `value` にして起動し、取得のエラーが `words` を含むことを確かめる。
fn acquire_fails_with(scene: &Scene, name: &'static str, value: &str, words: &str) -> Result<()> {
    let mut client = scene.app.with(name, value).start(&scene.server)?;
    let mut attempt = || client.call(on(&scene.server, "acquire"))?.says(words);
    // 起動した直後は、ドライバーの読み込みだけでタイムアウトすることがある。
    for _ in 0..5 {
        if attempt().is_ok() {
            return Ok(());
        }
    }
    // 最後の 1 回の失敗だけを、エラーとして返す。
    attempt()
}
