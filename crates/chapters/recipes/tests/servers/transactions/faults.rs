//! SQL のレシピに、手順の合間のすべてで故障を起こす。
//!
//! A が注文 [`ORDER`] を処理する。故障は 1 回の実行に 1 つで、起こす場所を先頭から 1 つずつずらす。

use std::thread;
use std::time::Duration;

use anyhow::{Result, ensure};
use harness::sandbox::{
    Address, MYSQL_SOCKET, Options, POSTGRES_PORT, POSTGRES_SOCKETS, Product, Proxy, Sandbox, Trap,
};
use recipes::record::Outcome;

use super::client::Client;
use super::connection::{Database, Failure};

const ITEMS: &str = include_str!("../../../sql/transaction/items.sql");
const INBOXES: [&str; 2] = [
    include_str!("../../../sql/transaction/postgres/inbox.sql"),
    include_str!("../../../sql/transaction/mysql/inbox.sql"),
];

/// 商品 1 と 2 の、初めの在庫。
pub const STOCK: i64 = 10;

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Order {
    pub user: i64,
    pub id: &'static str,
    pub item: i64,
    pub count: i64,
}

pub const ORDER: Order = Order { user: 1, id: "order-a", item: 1, count: 3 };
const SAME_ITEM: Order = Order { id: "order-b", count: 2, ..ORDER };

#[derive(Clone, Copy)]
pub enum Fault {
    /// B がこの注文を、終わるかロックを待つところまで処理する
    Race(Order),
    /// A が落ち、B が同じ注文をやり直す
    Crash,
    /// 文は実行されるが、応答の代わりに接続が切れる
    LostReply,
    /// B が終わるまで、A が `COMMIT` の直前で止まる
    Stop,
    /// A が終わってから、B がこの注文を処理する。文字列は、その状況を述べる言葉
    Then(Order, &'static str),
}

pub const RACES: [Fault; 3] =
    [Fault::Race(SAME_ITEM), Fault::Race(Order { item: 2, ..SAME_ITEM }), Fault::Race(ORDER)];

/// どのレシピにも起こす故障。表には、この順で最初に見つかった害が載る。
pub fn common_faults() -> Vec<Fault> {
    let afterwards = [
        Fault::Then(ORDER, "2 回実行すると"),
        Fault::Then(Order { id: "ORDER-A", ..ORDER }, "大文字にした別の ID が"),
        Fault::Then(Order { count: STOCK + 1, ..SAME_ITEM }, "欠品のとき"),
    ];
    [&[Fault::LostReply, Fault::Crash], &RACES[..], &afterwards].concat()
}

#[derive(Clone, Copy)]
pub enum Who {
    A,
    B,
}

/// 試す書き方。実行のたびに作り直す。
pub trait Recipe: Sync {
    fn process(&self, who: Who, client: &mut Client, order: Order) -> Result<(), Failure>;

    /// A が落ちたあとと、最後に呼ばれる。時間がたてば済むことを済ませる。
    fn settle(&self, _: &mut Client) -> Result<(), Failure> {
        Ok(())
    }

    /// 重複を除いた注文 `orders` を処理し終えたあとの害。`excess` は、在庫が正しい数より多い分である。
    fn harm(&self, orders: &[Order], excess: i64) -> Option<&'static str>;
}

pub struct Server {
    pub database: Database,
    pub admin: Client<'static>,
    address: Address,
    version: String,
    level: Option<&'static str>,
    /// 実行のたびに空にするテーブル
    tables: Vec<String>,
    _sandbox: Sandbox,
}

impl Server {
    pub fn start(database: Database) -> Result<Server> {
        let mut sandbox = Sandbox::open(&Options::default())?;
        let socket = match database {
            Database::Postgres => {
                sandbox.start_postgres()?;
                format!("{POSTGRES_SOCKETS}/.s.PGSQL.{POSTGRES_PORT}")
            }
            Database::Mysql => {
                sandbox.start_mysql()?;
                MYSQL_SOCKET.to_owned()
            }
        };
        let address = Address::Unix(sandbox.directory().join(socket));
        let version = sandbox.version(database.choose(Product::Postgres, Product::Mysql))?;
        let (admin, tables) = (Client::new(database, &address, None)?, Vec::new());
        Ok(Server { database, admin, address, version, level: None, tables, _sandbox: sandbox })
    }

    /// 在庫とインボックスのテーブルを作り直し、続けて `schema` を実行する。
    pub fn create(&mut self, schema: &str) -> Result<()> {
        for table in &self.tables {
            self.admin.execute(&format!("DROP TABLE {table}"), &[])?;
        }
        let schema = [ITEMS, self.database.choose(INBOXES[0], INBOXES[1]), schema].concat();
        let names = schema.split("CREATE TABLE ").skip(1).filter_map(|it| it.split(' ').next());
        self.tables = names.map(str::to_owned).collect();
        Ok(self.admin.execute_file(&schema)?)
    }

    /// 既定の分離レベルで `faults` を起こした、表の行 `row` の結果。
    pub fn judge<R: Recipe>(
        &mut self,
        row: &str,
        faults: &[Fault],
        recipes: &[impl Fn() -> R],
    ) -> Result<Outcome> {
        let mut harms = Vec::new();
        for fault in faults {
            for recipe in recipes {
                harms.extend(self.sweep(*fault, recipe).map_err(|it| it.context(row.to_owned()))?);
            }
            if !harms.is_empty() {
                break;
            }
        }
        Ok(Outcome {
            server: self.version.clone(),
            row: row.to_owned(),
            column: self.database.choose("PostgreSQL", "MySQL").to_owned(),
            is_harmful: !harms.is_empty(),
            words: harms.into_iter().next().unwrap_or("害なし".to_owned()),
        })
    }

    /// 載せたとおりのレシピに、害がないことを確かめる。`FULL=1` なら、ほかの分離レベルでも確かめる。
    pub fn prove<R: Recipe>(
        &mut self,
        faults: &[Fault],
        recipe: impl Fn() -> R,
    ) -> Result<Outcome> {
        let others = [self.database.choose("REPEATABLE READ", "READ COMMITTED"), "SERIALIZABLE"];
        let mut judge = |level: Option<&'static str>| {
            self.level = level;
            let outcome = self.judge("レシピ", faults, &[&recipe])?;
            ensure!(!outcome.is_harmful, "{} {level:?}: {}", outcome.server, outcome.words);
            Ok(outcome)
        };
        for level in others.into_iter().filter(|_| golden::is_full()) {
            judge(Some(level))?;
        }
        judge(None)
    }

    /// 場所をずらしながら `fault` を起こし、最初の害を述べる。
    fn sweep<R: Recipe>(&mut self, fault: Fault, recipe: impl Fn() -> R) -> Result<Option<String>> {
        for position in 0.. {
            let (step, harm) = self.run(fault, position, &recipe())?;
            let situation = match (fault, &step) {
                (Fault::Then(_, words), _) => words.to_owned(),
                (_, None) => {
                    ensure!(position > 0 && harm.is_none(), "故障が起きていない: {harm:?}");
                    break;
                }
                (Fault::Race(_), _) => "同時に動くと".to_owned(),
                (Fault::Stop, _) => "止まると".to_owned(),
                (Fault::Crash, Some(step)) => format!("{}の前に落ちると", spaced(step)),
                (Fault::LostReply, Some(step)) => format!("{}の応答が失われると", spaced(step)),
            };
            if harm.is_some() || matches!(fault, Fault::Then(..) | Fault::Stop) {
                return Ok(harm.map(|harm| situation + harm));
            }
        }
        Ok(None)
    }

    /// A の `position` 番目の手順で故障を起こす。その手順の名前(そこまで進まなければ `None`)と、害を返す。
    fn run(
        &mut self,
        fault: Fault,
        position: usize,
        recipe: &impl Recipe,
    ) -> Result<(Option<String>, Option<&'static str>)> {
        self.reset()?;
        let Server { database, admin, address, level, .. } = self;
        let (database, address, level) = (*database, &*address, *level);
        let other = match fault {
            Fault::Race(order) | Fault::Then(order, _) => order,
            Fault::Stop => SAME_ITEM,
            Fault::Crash | Fault::LostReply => ORDER,
        };
        let run_b = || recipe.process(Who::B, &mut Client::new(database, address, level)?, other);
        let mut struck = None;
        let result = thread::scope(|scope| {
            let (mut b, mut steps) = (None, 0);
            let mut a = Client::new(database, address, level)?;
            a.hook = Some(Box::new(|step: &str, proxy: &Proxy| {
                if !fault.can_strike(step) {
                    return Ok(());
                }
                steps += 1;
                if steps != position + 1 {
                    return Ok(());
                }
                struck = Some(step.to_owned());
                match fault {
                    Fault::Crash => {
                        proxy.cut();
                        return Err(Failure::Killed);
                    }
                    Fault::LostReply => proxy.arm(1, Trap::LoseReply),
                    Fault::Stop => run_b()?,
                    Fault::Race(_) | Fault::Then(..) => {
                        let b = b.insert(scope.spawn(run_b));
                        while !b.is_finished() && !someone_waits(database, admin)? {
                            thread::sleep(Duration::from_millis(2));
                        }
                    }
                }
                Ok(())
            }));
            let result = recipe.process(Who::A, &mut a, ORDER);
            drop(a);
            let panicked = |_| Failure::Unexpected("B がパニックした".to_owned());
            b.map_or(Ok(()), |b| b.join().map_err(panicked)?).and(result)
        });
        let is_killed = matches!(result, Err(Failure::Killed));
        if is_killed {
            recipe.settle(admin)?;
        } else {
            result?;
        }
        let is_followed = is_killed || matches!(fault, Fault::Then(..));
        if is_followed {
            run_b()?;
        }
        recipe.settle(admin)?;
        let is_another = (other.user, other.id) != (ORDER.user, ORDER.id);
        let has_two = is_another && (is_followed || struck.is_some());
        let orders = &[ORDER, other][..if has_two { 2 } else { 1 }];
        let taken: i64 = orders.iter().map(|it| it.count).filter(|it| *it <= STOCK).sum();
        let left = admin.execute("SELECT sum(stock) FROM items", &[])?.number(0)?;
        Ok((struck, recipe.harm(orders, left - (2 * STOCK - taken))))
    }

    fn reset(&mut self) -> Result<(), Failure> {
        let emptied: String = self.tables.iter().map(|it| format!("DELETE FROM {it};")).collect();
        let items = format!("INSERT INTO items (id, stock) VALUES (1, {STOCK}), (2, {STOCK})");
        self.admin.execute_file(&format!("BEGIN; {emptied} {items}; COMMIT"))
    }
}

impl Fault {
    fn can_strike(self, step: &str) -> bool {
        match self {
            // 接続の設定を変える前とあとでは、ほかのクライアントから見えるものが同じである。
            Fault::Race(_) | Fault::Crash => step != "SET",
            // SQL の文の名前は、大文字である。
            Fault::LostReply => step.chars().all(|it| it.is_ascii_uppercase()),
            Fault::Stop => step == "COMMIT",
            Fault::Then(..) => false,
        }
    }
}

fn someone_waits(database: Database, admin: &mut Client) -> Result<bool, Failure> {
    let waiters = database.choose(
        "SELECT count(*) FROM pg_locks WHERE NOT granted",
        "SELECT count FROM information_schema.innodb_metrics WHERE name = 'lock_row_lock_current_waits'",
    );
    Ok(admin.execute(waiters, &[])?.number(0)? > 0)
}

/// 英語の言葉なら、続く日本語との間を空ける。
fn spaced(word: &str) -> String {
    if word.is_ascii() { format!("{word} ") } else { word.to_owned() }
}
