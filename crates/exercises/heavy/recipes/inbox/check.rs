//! 検査: 本物の PostgreSQL で、答えに同じ注文を 2 回届ける。同時に届く場合と、途中で接続が切れる場合も試す。

use anyhow::Result;
use postgres::Client;

use crate::database::{Database, describe, join};

/// キューから届く注文。
#[derive(Clone, Copy, Debug)]
pub struct Order {
    /// 注文の番号。再配信されても変わらない
    pub id: i64,
    /// 在庫から引く数
    pub quantity: i64,
}

/// 読者が書く関数。`Ok` なら確認応答が送られ、`Err` なら同じ注文がもう一度届く。
pub type Answer = fn(&mut Client, &Order) -> Result<(), postgres::Error>;

const STOCK: i64 = 10;
const SCHEMA: &str = "
    CREATE TABLE inbox (order_id BIGINT PRIMARY KEY);
    CREATE TABLE stock (amount BIGINT NOT NULL);
    CREATE FUNCTION cut() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(60); RETURN NULL; END';";
const FIRST: Order = Order { id: 7, quantity: 3 };
const SECOND: Order = Order { id: 8, quantity: 2 };

const DOUBLE: &str =
    "同じ注文を 2 回引いている。キューが再配信するたびに、記録上の在庫が実際より少なくなる。";
const LOST: &str = "確認応答を返した注文が、在庫から引かれていない。その注文は二度と届かず、ない在庫を売ってしまう。";
const ENDLESS: &str =
    "故障も競合もないのに、エラーを返している。確認応答が送られず、同じ注文がいつまでも届く。";

/// 答えを確かめる。
///
/// # Errors
/// 注文が 1 回ずつ引かれなければ、その理由と時系列を返す。PostgreSQL を起動できないときも、そう知らせる。
pub fn check(answer: Answer) -> Result<()> {
    let db = Database::start(("在庫", "SELECT amount::text FROM stock"))?;
    let mut queue = Queue { db, answer };
    queue.reset()?;
    for (order, taken) in [(FIRST, &[FIRST][..]), (FIRST, &[FIRST]), (SECOND, &[FIRST, SECOND])] {
        queue.deliver(order)?;
        queue.require_taken(taken)?;
    }
    queue.together([FIRST, FIRST])?;
    queue.require_taken(&[FIRST])?;
    queue.together([FIRST, SECOND])?;
    queue.require_taken(&[FIRST, SECOND])?;
    for table in ["stock", "inbox"] {
        queue.cut_before_writing(table)?;
        queue.require_taken(&[FIRST])?;
    }
    Ok(())
}

struct Queue {
    db: Database,
    answer: Answer,
}

impl Queue {
    fn reset(&mut self) -> Result<()> {
        self.db.reset(&format!("{SCHEMA} INSERT INTO stock VALUES ({STOCK})"))
    }

    fn require_taken(&mut self, orders: &[Order]) -> Result<()> {
        let stock: i64 = self.db.own.query_one("SELECT amount FROM stock", &[])?.get(0);
        let right = STOCK - orders.iter().map(|it| it.quantity).sum::<i64>();
        self.db.require(stock == right, if stock < right { DOUBLE } else { LOST })
    }

    /// 故障も競合もないときに届ける。
    fn deliver(&mut self, order: Order) -> Result<()> {
        let result = (self.answer)(&mut self.db.connect()?, &order);
        let words = result.as_ref().map_or_else(describe, |()| "Ok".to_owned());
        self.db.note(&format!("注文 {}({} 個)が届く: {words}", order.id, order.quantity))?;
        self.db.require(result.is_ok(), ENDLESS)
    }

    /// 在庫の行をロックしておき、どちらのワーカーも待たされるところまで進めてから、ロックを外す。
    fn together(&mut self, orders: [Order; 2]) -> Result<()> {
        self.reset()?;
        let (mut gate, answer) = (self.db.connect()?, self.answer);
        let [a, b] = [(self.db.connect()?, orders[0]), (self.db.connect()?, orders[1])];
        gate.batch_execute("BEGIN; SELECT FROM stock FOR UPDATE")?;
        let results = std::thread::scope(|scope| {
            let (gate, mut threads) = (gate, Vec::new());
            for (name, (mut client, order)) in [("A", a), ("B", b)] {
                threads.push(scope.spawn(move || answer(&mut client, &order)));
                self.db.settle(&threads)?;
                let Order { id, quantity } = order;
                self.db.note(&format!(
                    "{name} に注文 {id}({quantity} 個)が届き、在庫を書く手前まで進む"
                ))?;
            }
            drop(gate);
            anyhow::Ok(threads.into_iter().map(join).collect::<Vec<_>>())
        })?;
        for ((name, order), result) in ["A", "B"].into_iter().zip(orders).zip(results) {
            self.finish(name, order, result.is_ok())?;
        }
        Ok(())
    }

    /// `table` に書く文の直前で、サーバーに接続を切らせる。
    fn cut_before_writing(&mut self, table: &str) -> Result<()> {
        self.reset()?;
        let trigger =
            format!("CREATE TRIGGER cut BEFORE INSERT OR UPDATE ON {table} EXECUTE FUNCTION cut()");
        self.db.own.batch_execute(&trigger)?;
        let result = (self.answer)(&mut self.db.connect()?, &FIRST);
        self.db.own.batch_execute(&format!("DROP TRIGGER cut ON {table}"))?;
        let Order { id, quantity } = FIRST;
        self.db.note(&format!(
            "A に注文 {id}({quantity} 個)が届き、{table} に書く直前で接続が切れる"
        ))?;
        self.finish("A", FIRST, result.is_ok())
    }

    /// 確認応答のなかった注文を、再配信する。
    fn finish(&mut self, name: &str, order: Order, is_acknowledged: bool) -> Result<()> {
        self.db
            .note(&format!("{name} の戻り値: {}", if is_acknowledged { "Ok" } else { "Err" }))?;
        if is_acknowledged { Ok(()) } else { self.deliver(order) }
    }
}
