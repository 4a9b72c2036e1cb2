//! ORM で書いた `ship`。本文が落とし穴として挙げる書き方も、ソースコードを置き換えて動かす。
//!
//! アプリケーションが受け付ける操作は、`token` を添えた `job` だけである。注文に `pause` があれば、
//! 在庫を読んだあとで `{"ev":"paused"}` と書き、次の 1 行が届くまで待つ。

use std::fs;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use chart::Status;
use harness::sandbox::Trap;
use serde_json::json;

use crate::Row;
use crate::client::{App, Client, JAVA, Reply, and, install, job, order};
use crate::server::{Database, Server};
use crate::sweep::{sweep, until_done};

/// 古い持ち主のトークン。
const OLDER: u64 = 33;
/// 引き継いだ持ち主のトークン。
const NEWER: u64 = 34;

/// 本文に載せた、1 つの ORM のコード。
struct Orm {
    /// 表の行の見出し
    title: &'static str,
    /// `apps/` の下のディレクトリの名前。Ruby と PHP では、実行するコマンドの名前でもある
    language: &'static str,
    /// `ship` のあるソースファイル
    file: &'static str,
    /// 本文のコードの一部
    printed: &'static str,
    /// `printed` を置き換える、誤った書き方
    pitfall: &'static str,
}

/// 表に並べる順。
const ORMS: [Orm; 3] = [
    Orm {
        title: "ActiveRecord",
        language: "ruby",
        file: "ship.rb",
        printed: "item.stock_will_change!",
        pitfall: "",
    },
    Orm {
        title: "Laravel",
        language: "php",
        file: "ship.php",
        printed: "$row()->where('version', $item->version)
            ->increment('version', 1, ['stock' => $stock])",
        pitfall: "(int) $item->update(['stock' => $stock, 'version' => $item->version + 1])",
    },
    Orm {
        title: "Spring",
        language: "java",
        file: "Jpa.java",
        printed: "items.save(item);",
        pitfall: "items.findById(order.sku()).orElseThrow().stock = item.stock;",
    },
];

/// `orm` のアプリケーション。
/// `has_pitfall` なら、落とし穴の書き方に置き換えてからビルドする。
fn app(orm: &Orm, server: &Server, has_pitfall: bool) -> Result<App> {
    let out = install(orm.language)?;
    let mut source = fs::read_to_string(format!("{out}/{}", orm.file))?;
    if has_pitfall {
        // 本文のコードが変わって置き換えが起きなければ、表が記録と合わなくなる。
        source = source.replace(orm.printed, orm.pitfall);
    }

    // インストールしたソースは変えず、書き方ごとのディレクトリにコピーする。
    let folder = format!("{}/{}-{has_pitfall}", server.sandbox.directory().display(), orm.language);
    let file = format!("{folder}/{}", orm.file);
    let classes = format!("{folder}:{out}/lib/*");
    fs::create_dir(&folder)?;
    fs::write(&file, source)?;

    // コンパイルが要るのは、Java だけである。
    if orm.language != "java" {
        return App::new(&[orm.language, &file], server.database);
    }
    let options = ["-J-XX:-UsePerfData", "-proc:none", "-encoding", "UTF-8", "-cp", &classes];
    let javac = Command::new("javac").args(options).args(["-d", &folder, &file]).status()?;
    ensure!(javac.success());
    App::new(&[&JAVA[..], &["-cp", &classes, "shop.Jpa"]].concat(), server.database)
}

/// `count` 個の注文をトークン `token` で処理させ、在庫を読んだところで止める。
/// リクエストの番号を返す。
fn pause(server: &Server, client: &mut Client, count: u64, token: u64) -> Result<u64> {
    let id = client.send(job(server, and(order(server, count), json!({"pause": true})), token))?;
    client.event("paused")?;
    Ok(id)
}

/// [`pause`] で止めた処理を続けさせ、応答を待つ。再開の合図は 1 行であればよく、内容は問わない。
fn resume(client: &mut Client, id: u64) -> Result<Reply> {
    client.send(json!({}))?;
    client.reply(id)
}

/// 古いトークンの A が読んだあとで、新しいトークンの B が出荷する。結果を表のセルにして返す。
/// A の出荷は、在庫が変わる 3 個の場合と、変わらない 0 個の場合を試す。
fn zombie(server: &mut Server, a: &mut Client, b: &mut Client) -> Result<String> {
    for count in [3, 0] {
        server.begin()?;
        let id = pause(server, a, count, OLDER)?;
        until_done(server, b, 5, NEWER)?;
        let reply = resume(a, id)?;
        // 正しければ A は拒否され、在庫は B の 5 個だけを引いた 95 になる。
        let harm = match (reply.is_ok(), server.stock()?) {
            (false, 95) => {
                // `{name}` は、`number` が場面の名前に置き換える。残るのは B の 1 件である。
                let recorded =
                    server.number("SELECT count(*) FROM inbox WHERE id LIKE '{name}-%'")?;
                ensure!(recorded == 1, "拒否された A の記録が残っている");
                continue;
            }
            (_, 95) => "A の記録が残る".to_owned(),
            (_, stock) => format!("在庫が {stock} になる"),
        };
        return Ok(Status::Harmful.cell(&harm).to_string());
    }
    Ok(Status::Safe.cell("A を拒否する").to_string())
}

/// 新しいトークンの B が読んでから書くまでの間に、古いトークンの A の書き込みと登録が届く。
fn refuses_an_older_token(server: &mut Server, a: &mut Client, b: &mut Client) -> Result<()> {
    server.begin()?;
    let first = pause(server, a, 3, OLDER)?;
    let second = pause(server, b, 5, NEWER)?;
    let reply = resume(a, first)?;
    ensure!(!reply.is_ok(), "B が登録したあとで、A が書けた");
    a.call(job(server, order(server, 3), OLDER))?.says("LeaseLost")?;
    resume(b, second)?.ok()?;
    Ok(())
}

/// 同じトークンの 2 つの処理が、同じ値を読む。あとから書くほうは、バージョンの比較で拒否される。
fn refuses_an_older_version(server: &mut Server, a: &mut Client, b: &mut Client) -> Result<()> {
    server.begin()?;
    let first = pause(server, a, 3, OLDER)?;
    b.call(job(server, order(server, 5), OLDER))?.ok()?;
    let reply = resume(a, first)?;
    ensure!(!reply.is_ok(), "同じトークンなら、上書きできた");
    Ok(())
}

/// 前の注文で使ったタイムアウト(5 秒)より長く計算する。
fn outlasts_the_timeout(server: &mut Server, a: &mut Client) -> Result<()> {
    server.begin()?;
    until_done(server, a, 5, OLDER)?;
    let slow = pause(server, a, 3, OLDER)?;
    std::thread::sleep(Duration::from_secs(7));
    resume(a, slow)?.ok().context("長い計算")?;
    Ok(())
}

/// 載せたコードをすべての場面で試し、落とし穴の書き方と比べる表の行を返す。
fn row(orm: &Orm, server: &mut Server) -> Result<Row> {
    let right = app(orm, server, false)?;
    let a = &mut right.start(server)?;
    let b = &mut right.start(server)?;
    let as_printed = zombie(server, a, b)?;
    refuses_an_older_token(server, a, b)?;
    refuses_an_older_version(server, a, b)?;
    outlasts_the_timeout(server, a)?;
    sweep(server, a, b, Trap::Hold)?;
    sweep(server, a, b, Trap::LoseReply)?;

    // 落とし穴の書き方にするのは A だけで、B は載せたコードのままにする。
    let mut wrong = app(orm, server, true)?.start(server)?;
    let with_pitfall = zombie(server, &mut wrong, b)?;
    Ok(vec![orm.title.to_owned(), as_printed, with_pitfall])
}

/// すべての ORM を `database` で試し、表を記録と比べる。
fn fences(database: Database) -> Result<()> {
    let mut server = Server::start(database)?;
    let rows = ORMS.iter().map(|orm| row(orm, &mut server).context(orm.title));
    crate::pin("orms", &["ORM", "載せたコード", "落とし穴の書き方"], rows.collect::<Result<_>>()?)
}

#[test]
#[ignore = "Ruby、PHP、JDK が要る"]
fn on_postgres() -> Result<()> {
    fences(Database::Postgres)
}

#[test]
#[ignore = "Ruby、PHP、JDK が要る"]
fn on_mysql() -> Result<()> {
    fences(Database::Mysql)
}
