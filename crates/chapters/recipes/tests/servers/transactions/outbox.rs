//! アウトボックス、インボックス、べき等キーのレシピ(`book/recipes_outbox.md`)。

use std::sync::atomic::{AtomicI64, Ordering::SeqCst};
use std::sync::{Mutex, MutexGuard, PoisonError};

use anyhow::Result;
use recipes::record::Outcome;

use super::client::{Client, Values, exactly};
use super::connection::Failure;
use super::faults::{Fault, ORDER, Order, Recipe, STOCK, Server, Who, common_faults};

const OUTBOXES: [&str; 2] = [
    include_str!("../../../sql/outbox/postgres/schema.sql"),
    include_str!("../../../sql/outbox/mysql/schema.sql"),
];
const CONSUME: &str = include_str!("../../../sql/outbox/consume.sql");
const RELAY: &str = include_str!("../../../sql/outbox/relay.sql");
const WATCH: &str = include_str!("../../../sql/outbox/watch.sql");
const KEY_TABLES: [&str; 2] = [
    include_str!("../../../sql/keys/postgres/schema.sql"),
    include_str!("../../../sql/keys/mysql/schema.sql"),
];
const SERVE: &str = include_str!("../../../sql/keys/serve.sql");
const REPLAY: &str = include_str!("../../../sql/keys/replay.sql");
const PURGE: &str = include_str!("../../../sql/keys/purge.sql");

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// ワーカーとリレーの書き方。
#[derive(Clone, Copy)]
struct Worker {
    has_inbox: bool,
    /// 偽なら、コミットのあとで宛先に直接送る
    has_outbox: bool,
    sends_key: bool,
    /// 送った行を削除せず、最後に送った連番の続きを読む
    has_cursor: bool,
}

const PRINTED: Worker =
    Worker { has_inbox: true, has_outbox: true, sends_key: true, has_cursor: false };

#[derive(Default)]
struct Warehouse {
    keys: Vec<String>,
    /// キーの重複を除いて、実行した依頼
    accepted: Vec<String>,
}

struct Shop {
    workers: [Worker; 2],
    /// 旧コードは在庫を守らないので、入れ替えの途中では出荷だけを調べる
    checks_stock: bool,
    warehouse: Mutex<Warehouse>,
    cursor: AtomicI64,
}

impl Shop {
    fn new(workers: [Worker; 2], checks_stock: bool) -> Shop {
        Shop { workers, checks_stock, warehouse: Mutex::default(), cursor: AtomicI64::new(0) }
    }

    fn send(
        &self,
        worker: Worker,
        client: &mut Client,
        key: &str,
        body: &str,
    ) -> Result<(), Failure> {
        client.step("送信")?;
        let mut warehouse = lock(&self.warehouse);
        if worker.sends_key {
            if warehouse.keys.iter().any(|it| it == key) {
                return Ok(());
            }
            warehouse.keys.push(key.to_owned());
        }
        warehouse.accepted.push(body.to_owned());
        Ok(())
    }

    fn relay(&self, worker: Worker, client: &mut Client) -> Result<(), Failure> {
        if worker.has_cursor {
            let read = "SELECT id, payload, seq FROM outbox WHERE seq > :last ORDER BY seq";
            for row in client.execute(read, &[("last", &self.cursor.load(SeqCst))])?.rows {
                self.send(worker, client, &row[0], &row[1])?;
                self.cursor.fetch_max(row[2].parse().unwrap_or_default(), SeqCst);
            }
            return Ok(());
        }
        let [read, postpone, delete] = exactly(RELAY)?;
        for row in client.execute(&read, &[])?.rows {
            let values: &Values = &[("key", &row[0]), ("attempts", &row[2])];
            if client.execute(&postpone, values)?.affected == 1 {
                self.send(worker, client, &row[0], &row[1])?;
                client.execute(&delete, values)?;
            }
        }
        Ok(())
    }
}

fn payload(order: Order, is_in_stock: bool) -> String {
    format!("{} {}", if is_in_stock { "ship" } else { "shortage" }, order.id)
}

impl Recipe for Shop {
    /// ワーカーが注文を処理し、続けてリレーが 1 周する。
    fn process(&self, who: Who, client: &mut Client, order: Order) -> Result<(), Failure> {
        let (worker, key) = (self.workers[who as usize], format!("ship-{}", order.id));
        let [record, take, enqueue] = exactly(CONSUME)?;
        let result = client.transaction(|tx| {
            if worker.has_inbox {
                tx.execute(&record, &[("order", &order.id)])?;
            }
            let taken = tx.execute(&take, &[("item", &order.item), ("count", &order.count)])?;
            let payload = payload(order, taken.affected == 1);
            if worker.has_outbox {
                tx.execute(&enqueue, &[("key", &key), ("payload", &payload)])?;
            }
            Ok(payload)
        });
        match result {
            Ok(payload) if !worker.has_outbox => self.send(worker, client, &key, &payload)?,
            Ok(_) | Err(Failure::Duplicate) => {}
            Err(failure) => return Err(failure),
        }
        client.step("ack")?;
        if !worker.has_outbox {
            return Ok(());
        }
        match self.relay(worker, client) {
            Err(Failure::Conflict | Failure::Disconnected) => Ok(()),
            result => result,
        }
    }

    /// 1 分待つ代わりに送る時刻を早め、リレーを 1 周させる。
    fn settle(&self, client: &mut Client) -> Result<(), Failure> {
        client.execute("UPDATE outbox SET due_at = due_at - INTERVAL '1' MINUTE", &[])?;
        let relay = self.workers.into_iter().find(|it| it.has_outbox).unwrap_or(PRINTED);
        self.relay(relay, client)?;
        match client.execute(WATCH, &[])?.number(0)? {
            left if left == 0 || relay.has_cursor => Ok(()),
            left => Err(Failure::Unexpected(format!("アウトボックスに {left} 行残っている"))),
        }
    }

    fn harm(&self, orders: &[Order], excess: i64) -> Option<&'static str> {
        let accepted = &lock(&self.warehouse).accepted;
        if orders.iter().any(|it| !accepted.contains(&payload(*it, it.count <= STOCK))) {
            return Some("出荷が漏れる");
        }
        if accepted.len() > orders.len() {
            return Some("二重に出荷する");
        }
        let words = if excess > 0 { "在庫が減らない" } else { "在庫を 2 回引く" };
        (self.checks_stock && excess != 0).then_some(words)
    }
}

pub fn outbox(server: &mut Server) -> Result<Vec<Outcome>> {
    let faults = common_faults();
    let both = |worker| move || Shop::new([worker; 2], true);
    let schema = server.database.choose(OUTBOXES[0], OUTBOXES[1]);
    server.create(schema)?;
    let mut outcomes = vec![server.prove(&faults, both(PRINTED))?];
    for (row, twin) in [
        ("インボックスなし", Worker { has_inbox: false, ..PRINTED }),
        ("アウトボックスなし", Worker { has_outbox: false, ..PRINTED }),
        ("べき等キーなし", Worker { sends_key: false, ..PRINTED }),
    ] {
        outcomes.push(server.judge(row, &faults, &[both(twin)])?);
    }
    server.create(&schema.replacen('(', "(seq SERIAL,", 1))?;
    let cursor = both(Worker { has_cursor: true, ..PRINTED });
    outcomes.push(server.judge("連番の続きを読む", &faults, &[cursor])?);
    Ok(outcomes)
}

/// 宛先に直接送る旧コードとレシピが、同じ注文を受け取る。
pub fn outbox_rollout(server: &mut Server) -> Result<Vec<Outcome>> {
    server.create(server.database.choose(OUTBOXES[0], OUTBOXES[1]))?;
    let keyed = Worker { has_inbox: false, has_outbox: false, ..PRINTED };
    let unkeyed = Worker { sends_key: false, ..keyed };
    let pairs = [
        ("段階 2 と段階 3", keyed),
        ("段階 2 を省く", unkeyed),
        ("インボックスを先に入れる", Worker { has_inbox: true, ..keyed }),
    ];
    let judge = |(row, old)| {
        let shops = [[old, PRINTED], [PRINTED, old]].map(|pair| move || Shop::new(pair, false));
        server.judge(row, &[Fault::Crash, Fault::Race(ORDER)], &shops)
    };
    pairs.into_iter().map(judge).collect()
}

/// API のサーバーの書き方。
#[derive(Clone, Copy, PartialEq, Eq)]
enum Handler {
    Printed,
    /// キーの有無を `SELECT` で調べる。テーブルに一意制約はない
    LooksFirst,
    /// キーを、処理より先にコミットする
    CommitsKeyFirst,
    IgnoresKey,
}

const REJECTED: &str = "422";

struct Api {
    handlers: [Handler; 2],
    executions: AtomicI64,
    responses: Mutex<Vec<(Order, String)>>,
}

impl Api {
    fn serve(
        &self,
        handler: Handler,
        client: &mut Client,
        order: Order,
    ) -> Result<String, Failure> {
        let ([begin, work, finish], [replay]) = (exactly(SERVE)?, exactly(REPLAY)?);
        let request = format!("item={} count={}", order.item, order.count);
        let response = format!("201 {}", self.executions.fetch_add(1, SeqCst));
        let values: &Values = &[
            ("user", &order.user),
            ("key", &order.id),
            ("request", &request),
            ("item", &order.item),
            ("count", &order.count),
            ("response", &response),
        ];
        let early = match handler {
            Handler::CommitsKeyFirst => client.execute(&begin, values).map(drop),
            _ => Ok(()),
        };
        let process = |tx: &mut Client| {
            if handler == Handler::LooksFirst && !tx.execute(&replay, values)?.rows.is_empty() {
                return Err(Failure::Duplicate);
            }
            let statements = match handler {
                Handler::Printed | Handler::LooksFirst => vec![&begin, &work, &finish],
                Handler::CommitsKeyFirst => vec![&work, &finish],
                Handler::IgnoresKey => vec![&work],
            };
            statements.into_iter().try_for_each(|sql| tx.execute(sql, values).map(drop))
        };
        match early.and_then(|()| client.transaction(process)) {
            Err(Failure::Duplicate) => {}
            result => return result.map(|()| response.clone()),
        }
        let row = client.execute(&replay, values)?.rows.pop().ok_or(Failure::Conflict)?;
        Ok(if row[0] == request { row[1].clone() } else { REJECTED.to_owned() })
    }
}

impl Recipe for Api {
    fn process(&self, who: Who, client: &mut Client, order: Order) -> Result<(), Failure> {
        let response = client.retry(|it| self.serve(self.handlers[who as usize], it, order))?;
        lock(&self.responses).push((order, response));
        Ok(())
    }

    fn harm(&self, orders: &[Order], excess: i64) -> Option<&'static str> {
        if excess != 0 {
            return Some(if excess > 0 { "処理されない" } else { "在庫を 2 回引く" });
        }
        // 同じ注文には同じ応答を、別の注文には別の応答を返す。`orders` にないのは、キーを使い回した注文である。
        let responses = lock(&self.responses);
        let is_right = |(order, response): &(Order, String)| {
            (response == REJECTED) != orders.contains(order)
                && responses.iter().all(|it| (it.0 == *order) == (it.1 == *response))
        };
        (!responses.iter().all(is_right)).then_some("応答を誤る")
    }
}

pub fn keys(server: &mut Server) -> Result<Vec<Outcome>> {
    let mut faults = common_faults();
    faults.push(Fault::Then(Order { count: 1, ..ORDER }, "同じキーで内容を変えると"));
    faults.push(Fault::Then(Order { user: 2, ..ORDER }, "別のユーザーの同じキーが"));
    let api = |handlers| {
        move || Api { handlers, executions: AtomicI64::new(0), responses: Mutex::default() }
    };
    let schema = server.database.choose(KEY_TABLES[0], KEY_TABLES[1]);
    server.create(schema)?;
    let mut outcomes = vec![server.prove(&faults, api([Handler::Printed; 2]))?];
    let unconstrained = schema.replace("PRIMARY KEY (user_id, id)", "CHECK (user_id > 0)");
    let varchar =
        schema.replace("VARBINARY", "VARCHAR").replace("TEXT NOT NULL, -- I", "VARCHAR(255), --");
    for (row, schema, handlers) in [
        ("SELECT で有無を調べる", &*unconstrained, [Handler::LooksFirst; 2]),
        ("キーを先にコミット", schema, [Handler::CommitsKeyFirst; 2]),
        ("キーが VARCHAR", &varchar, [Handler::Printed; 2]),
        ("旧コードと混在", schema, [Handler::Printed, Handler::IgnoresKey]),
    ] {
        server.create(schema)?;
        outcomes.push(server.judge(row, &faults, &[api(handlers)])?);
    }
    purges_only_old_rows(server)?;
    Ok(outcomes)
}

fn purges_only_old_rows(server: &mut Server) -> Result<()> {
    server.create(server.database.choose(KEY_TABLES[0], KEY_TABLES[1]))?;
    for days in [29, 31] {
        let then = format!("CURRENT_TIMESTAMP - INTERVAL '{days}' DAY");
        server.admin.execute_file(&format!(
            "INSERT INTO inbox VALUES ('{days}', {then});
             INSERT INTO idempotency_keys VALUES (1, '{days}', '', '', {then})"
        ))?;
    }
    server.admin.execute_file(PURGE)?;
    let left = "SELECT id FROM inbox UNION ALL SELECT id FROM idempotency_keys";
    assert_eq!(server.admin.execute(left, &[])?.rows, [["29"], ["29"]]);
    Ok(())
}
