//! ワーカー、2 つのリレー、倉庫を別々のプロセスで動かし、リクエストの 1 つずつで落とす。

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use chart::Status;
use harness::sandbox::{Address, Trap};
use serde_json::{Value, json};

use crate::client::{App, Client, DATABASE, WAREHOUSE, install, order};
use crate::printed;
use crate::server::{Database, PRINTED, Server};

/// プロセスの役割。
#[derive(Clone, Copy, Debug, PartialEq)]
enum Role {
    Worker,
    Relay,
    Warehouse,
}

/// 1 つのリクエストに起こす故障。
#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    /// リクエストを送る直前に、SIGKILL で落とす
    KillBefore,
    /// リクエストは届くが、応答を受け取る前に SIGKILL で落とす
    KillAfter,
    /// ほかのプロセスが注文を片づけるまで止め、それから続けさせる
    Stall,
}

/// 注文を処理し終えたあとの、在庫と出荷の件数。
#[derive(Clone, Copy, PartialEq)]
struct Totals {
    stock: i64,
    shipments: i64,
}

/// アウトボックスに残っている行の数。
const PENDING: &str = "SELECT count(*) FROM outbox";
/// いまの場面の商品を、倉庫が出荷した件数。
const SHIPPED: &str = "SELECT count(*) FROM shipments WHERE sku = '{name}'";
/// 5 個の注文の行が、アウトボックスに残っていれば 1。
const WAITING: &str = "SELECT count(*) FROM outbox WHERE id = 'ship-{name}-5'";
/// 倉庫がキーを忘れるまでの時間を、過ぎたことにする。
const A_DAY_LATER: &str = "DELETE FROM inbox;
    UPDATE outbox SET retry_until = retry_until - INTERVAL '24' HOUR, due_at = '2000-01-01'";
/// 3 個と 5 個の注文を 1 回ずつ処理したあとの、在庫と出荷の件数。
const RIGHT: Totals = Totals { stock: 92, shipments: 2 };
/// プロセスを落とす故障のすべて。
const KILLS: &[Fault] = &[Fault::KillBefore, Fault::KillAfter];
/// 表の行。見出しと、故障を起こすプロセスと、故障の種類。
const ROWS: [(&str, Role, &[Fault]); 4] = [
    ("ワーカーを落とす", Role::Worker, KILLS),
    ("リレーを落とす", Role::Relay, KILLS),
    ("リレーを止めておく", Role::Relay, &[Fault::Stall]),
    ("倉庫を落とす", Role::Warehouse, KILLS),
];

/// 3 つのプロセスと、それらが使うデータベース。
struct Shop {
    worker: Client,
    relay: Client,
    warehouse: Client,
    /// 倉庫が待ち受けるポート
    port: u16,
    app: App,
    server: Server,
}

/// `role` のプロセスを起動する。倉庫は `port` で待ち受け、ほかはプロキシを通してそこへ送る。
fn start_process(app: &App, server: &Server, port: u16, role: Role) -> Result<Client> {
    if role != Role::Warehouse {
        return app.start_with(server, &[Address::local(port)]);
    }
    let mut app = app.with("WAREHOUSE", &format!("127.0.0.1:{port}"));
    app.command.push("warehouse".to_owned());
    app.start(server)
}

impl Shop {
    /// サーバーと 3 つのプロセスを起動する。
    /// `variant` は誤った書き方の名前で、空ならレシピのままになる。
    fn open(database: Database, variant: &str) -> Result<Shop> {
        let out = install("python")?;
        let mut server = Server::start(database)?;
        let python = format!("{out}/.venv/bin/python");
        let script = format!("{out}/shop.py");
        let app = App::new(&[&python, &script], database)?.with("VARIANT", variant);
        server.execute("CREATE TABLE shipments (sku VARCHAR(200), order_id VARCHAR(200))")?;
        let port = server.sandbox.reserve_port()?;
        let worker = start_process(&app, &server, port, Role::Worker)?;
        let mut relay = start_process(&app, &server, port, Role::Relay)?;
        let warehouse = start_process(&app, &server, port, Role::Warehouse)?;
        // リレーは動き続けるので、応答は待たない。
        relay.send(json!({"op": "relay"}))?;
        Ok(Shop { worker, relay, warehouse, port, app, server })
    }

    /// `role` のプロセスを、もう 1 つ起動する。
    fn start(&self, role: Role) -> Result<Client> {
        start_process(&self.app, &self.server, self.port, role)
    }

    /// `count` 個の注文を処理させるリクエスト。
    fn consume(&self, count: u64) -> Value {
        json!({"op": "consume", "order": order(&self.server, count)})
    }

    /// ワーカーに、`count` 個の注文を処理させる。
    fn place_order(&mut self, count: u64) -> Result<Value> {
        self.worker.call(self.consume(count))?.ok()
    }

    /// 5 個の注文が、リレーを通って倉庫に届くのを待つ。
    fn deliver(&mut self) -> Result<()> {
        self.place_order(5)?;
        self.server.wait_for(WAITING, 0)
    }

    /// 再送の予定を繰り上げながら、アウトボックスが空になるのを待つ。
    fn drain(&mut self) -> Result<()> {
        // 50 ミリ秒ごとに、30 秒ほど試す。
        for _ in 0..600 {
            if self.server.number(PENDING)? == 0 {
                return Ok(());
            }
            self.server.execute("UPDATE outbox SET due_at = '2000-01-01'")?;
            std::thread::sleep(Duration::from_millis(50));
        }
        anyhow::bail!("アウトボックスが空にならない")
    }

    /// 3 個の注文の途中で、`role` から `node` への `nth` 番目のリクエストに故障を起こす。
    /// そのリクエストがなければ偽を返す。
    fn break_at(&mut self, role: Role, fault: Fault, node: usize, nth: usize) -> Result<bool> {
        match role {
            Role::Worker => self.break_worker(fault, nth),
            Role::Relay => self.break_relay(fault, node, nth),
            Role::Warehouse => self.break_warehouse(fault, nth),
        }
    }

    /// ワーカーを落とし、起動し直したワーカーに同じ注文を処理させる。
    fn break_worker(&mut self, fault: Fault, nth: usize) -> Result<bool> {
        self.worker.arm(DATABASE, nth, Trap::Hold);
        let id = self.worker.send(self.consume(3))?;
        let is_trapped = self.worker.is_trapped_before(id)?;
        kill(&mut self.worker, fault);
        self.worker = self.start(Role::Worker)?;
        // ack がないので、キューは再配信する。先の行が送られたあとのほうが、害が出やすい。
        self.drain()?;
        self.place_order(3)?;
        Ok(is_trapped)
    }

    /// 2 つ目のリレーを落とすか止め、元のリレーに残りを送らせる。
    fn break_relay(&mut self, fault: Fault, node: usize, nth: usize) -> Result<bool> {
        // 故障を起こす 2 つ目のリレーに、行を取らせる。
        self.relay.process.pause()?;
        self.place_order(3)?;
        let mut other = self.start(Role::Relay)?;
        other.arm(node, nth, Trap::Hold);
        other.send(json!({"op": "relay"}))?;
        let is_trapped = is_trapped_before_delivery(&mut self.server, &mut other)?;

        // 2 つ目のリレーが落ちたか止まっている間に、元のリレーが残りを送る。
        if fault != Fault::Stall {
            kill(&mut other, fault);
        }
        self.relay.process.resume()?;
        self.drain()?;
        if fault == Fault::Stall {
            // 続きを実行し終えたリレーは、1 秒おきに行を探すだけになる。
            let requests = other.proxy.requests();
            other.proxy.heal();
            let is_done = |_: &mut _| anyhow::Ok(other.proxy.requests() >= requests + 2);
            self.server.sandbox.wait_until("止めていたリレー", is_done)?;
        }
        Ok(is_trapped)
    }

    /// 倉庫を落とし、同じポートで起動し直す。
    fn break_warehouse(&mut self, fault: Fault, nth: usize) -> Result<bool> {
        self.warehouse.arm(DATABASE, nth, Trap::Hold);
        self.place_order(3)?;
        let is_trapped = is_trapped_before_delivery(&mut self.server, &mut self.warehouse)?;
        kill(&mut self.warehouse, fault);
        self.warehouse = self.start(Role::Warehouse)?;
        Ok(is_trapped)
    }

    /// どのリクエストで故障を起こしても害がなければ最後の結果を、あれば最初の害を、セルにする。
    fn sweep(&mut self, role: Role, faults: &[Fault]) -> Result<String> {
        // 倉庫にもリクエストを送るのは、リレーだけである。
        let nodes: &[_] = if role == Role::Relay { &[DATABASE, WAREHOUSE] } else { &[DATABASE] };
        for &node in nodes {
            for &fault in faults {
                let totals = self.break_each_request(role, fault, node)?;
                if totals != RIGHT {
                    return Ok(cell(totals));
                }
            }
        }
        Ok(cell(RIGHT))
    }

    /// `node` へのリクエストに、1 番目から順に故障を起こす。
    /// 合わなかった最初の在庫と出荷の件数か、[`RIGHT`] を返す。
    fn break_each_request(&mut self, role: Role, fault: Fault, node: usize) -> Result<Totals> {
        for nth in 1.. {
            // 先に 5 個の注文を故障なしで届け、続く 3 個の注文で故障を起こす。
            self.server.begin()?;
            self.place_order(5)?;
            self.drain()?;
            let is_trapped = self
                .break_at(role, fault, node, nth)
                .with_context(|| format!("{nth} 番目の {fault:?}"))?;
            self.drain()?;
            let totals =
                Totals { stock: self.server.stock()?, shipments: self.server.number(SHIPPED)? };
            if totals != RIGHT {
                return Ok(totals);
            }
            if !is_trapped {
                // データベースへは 4 つ以上、倉庫へは 1 つ以上のリクエストがあるはずである。
                let fewest = if node == DATABASE { 4 } else { 1 };
                ensure!(nth > fewest, "故障を起こせていない");
                break;
            }
        }
        Ok(RIGHT)
    }
}

/// 在庫と出荷の件数のセル。[`RIGHT`] と違えば害とする。
fn cell(totals: Totals) -> String {
    let Totals { stock, shipments } = totals;
    Status::of(totals != RIGHT).cell(&format!("在庫 {stock}、出荷 {shipments} 件")).to_string()
}

/// `client` のリクエストが捕まるか、アウトボックスが空になるまで待ち、行が残っているかを返す。
fn is_trapped_before_delivery(server: &mut Server, client: &mut Client) -> Result<bool> {
    server.sandbox.wait_until("行の送信", |_| {
        anyhow::Ok(client.trapped().is_some() || server.db.number(PENDING)? == 0)
    })?;
    Ok(server.number(PENDING)? > 0)
}

/// `client` を落とす。プロキシが止めていたリクエストは、`KillBefore` なら捨て、ほかは届ける。
fn kill(client: &mut Client, fault: Fault) {
    client.process.kill();
    if fault == Fault::KillBefore {
        client.proxy.cut();
    }
    client.proxy.heal();
    // 届けたリクエストが処理されるのを待つ。
    std::thread::sleep(Duration::from_millis(50));
}

/// レシピと、`once` を外した書き方のそれぞれで [`ROWS`] の故障を試し、記録と比べる。
fn survives_kills(database: Database) -> Result<()> {
    let column = |variant| -> Result<Vec<String>> {
        let mut shop = Shop::open(database, variant)?;
        ROWS.iter().map(|&(title, role, faults)| shop.sweep(role, faults).context(title)).collect()
    };
    // 列ごとに別のサーバーを使い、同時に動かす。
    std::thread::scope(|scope| {
        let other = scope.spawn(|| column("unrecorded"));
        let recipe = column("")?;
        let unrecorded = other.join().ok().context("スレッドがパニックした")??;
        let mut rows = Vec::new();
        for (at, (title, ..)) in ROWS.into_iter().enumerate() {
            rows.push(vec![title.to_owned(), recipe[at].clone(), unrecorded[at].clone()]);
        }
        crate::pin("outbox", &["故障", "レシピ", "once を外す"], rows)
    })
}

/// レシピの規則を、1 つのサーバーで順に確かめる。
fn keeps_its_rules(database: Database) -> Result<()> {
    let mut shop = Shop::open(database, "")?;
    poison_rows_step_aside(&mut shop)?;
    a_forgotten_key_is_not_sent_again(&mut shop)?;
    a_key_is_applied_once(&mut shop)?;
    a_missing_key_is_refused(&mut shop)?;
    // テーブルを削除するので、最後に確かめる。
    a_wrong_setup_says_what_to_do(&mut shop)
}

/// 接続の設定、権限、テーブルの誤りには、直し方を述べるエラーを返す。
fn a_wrong_setup_says_what_to_do(shop: &mut Shop) -> Result<()> {
    // 接続はできるが、アウトボックスを使う権限のないユーザー。
    shop.server.execute("CREATE USER stranger")?;
    if shop.server.database == Database::Mysql {
        shop.server.execute("GRANT SELECT ON test.items TO stranger")?;
    }

    // 環境変数を 1 つずつ、誤った値に変えて起動する。
    let consume = shop.consume(3);
    let relay = json!({"op": "relay"});
    let start = |name, value| shop.app.with(name, value).start(&shop.server);
    start("VARIANT", "autocommit")?.call(consume.clone())?.says("トランザクションの中で")?;
    if shop.server.database == Database::Postgres {
        start("VARIANT", "pipeline")?.call(consume.clone())?.says("パイプライン")?;
    }
    start("VARIANT", "manual")?.call(relay.clone())?.says("autocommit=True")?;
    start("DB_USER", "stranger")?.call(relay)?.says("GRANT")?;

    // テーブルがなければ作り方を知らせ、在庫の更新もロールバックする。
    shop.server.execute("DROP TABLE outbox")?;
    shop.worker.call(consume)?.says("CREATE TABLE outbox")?;
    ensure!(shop.server.stock()? == 100, "失敗した注文の在庫を引いた");
    Ok(())
}

/// 1 回に読む数より多い、倉庫が必ず拒否する行の後ろにある注文も届く。
fn poison_rows_step_aside(shop: &mut Shop) -> Result<()> {
    let rows: Vec<_> = (0..101).map(|it| format!("('poison-{it}', '壊れた内容')")).collect();
    shop.server.execute(&format!("INSERT INTO outbox (id, payload) VALUES {}", rows.join(",")))?;
    shop.server.begin()?;
    shop.place_order(3)?;

    // 注文が届き、どの行も 1 回は試されるまで待つ。
    let Server { sandbox, db, .. } = &mut shop.server;
    let pending = "SELECT count(*) FROM outbox WHERE attempts = 0 OR id LIKE 'ship%'";
    sandbox.wait_until("行の送信", |_| anyhow::Ok(db.number(pending)? == 0))?;
    let watched = db.execute(printed(PRINTED, "watch")?)?.concat();
    // 1 つ目のカラムは残っている行の数、3 つ目は試行回数の最大である。
    ensure!(watched[0] == "101" && watched[2] == "1", "拒否された行は残し、間を置く: {watched:?}");
    ensure!(db.number("SELECT count(*) FROM shipments")? == 1, "注文が届いていない");
    // 再送をやめた行も、先頭をふさがない。
    db.execute(A_DAY_LATER)?;
    shop.deliver()?;
    shop.server.execute("DELETE FROM outbox")
}

/// 倉庫がキーを忘れたあとは、二重に出荷しないように再送をやめ、行を残す。
fn a_forgotten_key_is_not_sent_again(shop: &mut Shop) -> Result<()> {
    shop.server.begin()?;
    // 倉庫は出荷するが、その応答が失われるので、行は残る。
    shop.relay.arm(WAREHOUSE, 1, Trap::LoseReply);
    shop.place_order(3)?;
    shop.server.wait_for(SHIPPED, 1)?;

    // リレーが行を読んでから、先の行を送り終えるまでの間に、保存期間が過ぎる。
    shop.relay.arm(WAREHOUSE, 1, Trap::Hold);
    shop.server.execute(
        "BEGIN; UPDATE outbox SET due_at = '2000-01-02';
         INSERT INTO outbox (id, payload, due_at) VALUES ('first', '', '2000-01-01'); COMMIT",
    )?;
    is_trapped_before_delivery(&mut shop.server, &mut shop.relay)?;
    shop.server.execute(A_DAY_LATER)?;
    shop.server.execute("DELETE FROM outbox WHERE id = 'first'")?;
    shop.relay.proxy.heal();

    // あとの注文は届くが、残った行は再送されない。
    shop.deliver()?;
    ensure!(shop.server.number(SHIPPED)? == 2, "倉庫が忘れたキーで再送し、2 回出荷した");
    ensure!(shop.server.number(PENDING)? == 1, "再送をやめた行を捨てた");

    // 運用者の SQL を実行すれば、セッションのタイムゾーンによらず、再送が始まる。
    shop.server.execute(&shop.server.database.time_zone("+09:00"))?;
    shop.server.execute(&printed(PRINTED, "resend")?.replace(":id", "'ship-{name}-3'"))?;
    shop.server.wait_for(PENDING, 0)
}

/// キーのない注文は拒否する。どれも同じキーとして扱うと、2 件目からが消える。
fn a_missing_key_is_refused(shop: &mut Shop) -> Result<()> {
    shop.server.begin()?;
    for key in [json!(null), json!("")] {
        let post = json!({"op": "post", "user": 1, "key": key, "order": order(&shop.server, 3)});
        let response = shop.worker.call(post)?.ok()?;
        ensure!(response["value"] == 400, "キー {key} を受け付けた");
        let mut consume = shop.consume(3);
        consume["order"]["id"] = key;
        shop.worker.call(consume)?.says("ID がない")?;
    }
    Ok(())
}

/// 同じユーザーの同じべき等キーは、1 回だけ処理する。
fn a_key_is_applied_once(shop: &mut Shop) -> Result<()> {
    shop.server.begin()?;
    let post = |user: u64, key: &str, count| {
        let order = order(&shop.server, count);
        json!({"op": "post", "user": user, "key": key, "order": order})
    };
    let mut a = shop.start(Role::Worker)?;
    let mut b = shop.start(Role::Worker)?;

    // 同じリクエストを、2 つのワーカーに同時に送る。
    for round in 0..20 {
        let request = post(1, &format!("key-{round}"), 3);
        let first = a.send(request.clone())?;
        let second = b.send(request)?;
        let first = a.reply(first)?.ok()?;
        let second = b.reply(second)?.ok()?;
        ensure!(first["msg"] == second["msg"], "同時に届いた同じキーに、違う応答を返した");
    }

    // 内容の違う注文でのキーの使い回しと、長すぎるキーは拒否する。
    let reused = a.call(post(1, "key-0", 5))?.ok()?;
    ensure!(reused["value"] == 422, "キーの使い回しを見逃した");
    a.call(post(1, &"長".repeat(85), 3))?.says("255 バイト")?;

    // よく似ていても、別のキーとして扱う。
    for other in [post(1, "KEY-0", 3), post(1, "key-0 ", 3), post(2, "key-0", 3)] {
        a.call(other)?.ok()?;
    }
    let shipments = shop.server.number(SHIPPED)?;
    // 同時に送った 20 個のキーと、大文字、末尾の空白、ユーザーだけが違う 3 個のキーの分である。
    ensure!(shipments == 23, "出荷が {shipments} 件ある");
    Ok(())
}

#[test]
fn rules_on_postgres() -> Result<()> {
    keeps_its_rules(Database::Postgres)
}

#[test]
#[ignore = "時間がかかる"]
fn rules_on_mysql() -> Result<()> {
    keeps_its_rules(Database::Mysql)
}

#[test]
#[ignore = "時間がかかる"]
fn kills_on_postgres() -> Result<()> {
    survives_kills(Database::Postgres)
}

#[test]
#[ignore = "時間がかかる"]
fn kills_on_mysql() -> Result<()> {
    survives_kills(Database::Mysql)
}
