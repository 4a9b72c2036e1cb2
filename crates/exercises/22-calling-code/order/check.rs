//! 2 台の呼び出しを、すべての順序で入れ替える。
//!
//! 答えは途中で止められないので、1 手ごとに初めから動かし直し、
//! 済んだ呼び出しには前と同じ応答を返す。

use crate::Verdict;
use crate::judge::Case;

/// 答えが [`App`] に対して行う、1 回の呼び出し。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Call {
    Acquire,
    Release,
    Begin,
    Commit,
    ReadOrder,
    ReadStock,
    ReadStockForUpdate,
    WriteStock(u64),
}

/// 初めの在庫。
const STOCK: u64 = 100;
/// サーバーの名前。
const NAMES: [&str; 2] = ["A", "B"];
/// サーバーごとの、注文の個数。
const QUANTITIES: [u64; 2] = [3, 5];

/// サーバーから見た、ロックサービスとデータベース。
#[derive(Debug)]
pub struct App {
    /// 済んだ呼び出しに、前と同じ順で返す応答
    replies: std::vec::IntoIter<u64>,
    /// 応答がまだない、最初の呼び出し
    next: Option<Call>,
}

impl App {
    /// ロックが空くのを待って、取得する。
    pub fn acquire(&mut self) {
        self.call(Call::Acquire);
    }

    /// ロックを解放する。
    pub fn release(&mut self) {
        self.call(Call::Release);
    }

    /// トランザクションを始め、`body` を抜けたらコミットする。
    pub fn transaction(&mut self, body: impl FnOnce(&mut App)) {
        self.call(Call::Begin);
        body(self);
        self.call(Call::Commit);
    }

    /// 注文の個数を読む。
    pub fn read_order(&mut self) -> u64 {
        self.call(Call::ReadOrder).unwrap_or(0)
    }

    /// 在庫を読む。
    pub fn read_stock(&mut self) -> u64 {
        self.call(Call::ReadStock).unwrap_or(STOCK)
    }

    /// 行をロックして、最新の在庫を読む(`SELECT … FOR UPDATE`)。
    pub fn read_stock_for_update(&mut self) -> u64 {
        self.call(Call::ReadStockForUpdate).unwrap_or(STOCK)
    }

    /// 在庫を書く。行は、コミットまでロックされる。
    pub fn write_stock(&mut self, stock: u64) {
        self.call(Call::WriteStock(stock));
    }

    /// 済んだ呼び出しなら、その応答を返す。まだなら `None` を返し、最初の 1 つを `next` に控える。
    ///
    /// `None` のとき、読み取りのメソッドは仮の値を返す。答えを最後まで動かすための値で、
    /// そのあとの呼び出しは実行しないので、判定には影響しない。
    fn call(&mut self, call: Call) -> Option<u64> {
        let reply = self.replies.next();
        if reply.is_none() {
            self.next.get_or_insert(call);
        }
        reply
    }
}

/// 開いているトランザクション。
#[derive(Clone, Default)]
struct Transaction {
    /// 最初のふつうの読み取りの時点の在庫
    snapshot: Option<u64>,
    /// このトランザクションで、注文を読んだか
    has_order: bool,
    /// 書いたが、まだコミットしていない在庫
    written: Option<u64>,
}

/// ロックサービスとデータベース。サーバーは、[`NAMES`] の添字で表す。
#[derive(Clone, Default)]
struct World {
    /// コミット済みの在庫
    stock: u64,
    /// ロックの持ち主
    lock: Option<usize>,
    /// 在庫の行ロックの持ち主
    row_lock: Option<usize>,
    /// サーバーごとの、開いているトランザクション
    transactions: [Option<Transaction>; 2],
    /// サーバーごとの、済んだ呼び出しへの応答
    replies: [Vec<u64>; 2],
    /// 不合格のときに示す、ここまでの経過
    case: Case,
}

// 不合格の文。誤った答えを本番で使うと起きることを述べる。
const LOST: &str = "古い在庫から計算した数で上書きするので、売れた商品が在庫に残ったままになる。";
const STUCK: &str = "空かないロックを待ち続けるので、注文が処理されない。";
const APART: &str = "注文の読み取りと在庫の書き込みが、同じトランザクションにない。";

impl World {
    /// `who` の `call` が、ロックか行ロックの空くのを待つか。
    fn must_wait(&self, who: usize, call: Call) -> bool {
        match call {
            Call::Acquire => self.lock.is_some(),
            // サーバーは 2 台なので、`1 - who` は相手である。
            Call::ReadStockForUpdate | Call::WriteStock(_) => self.row_lock == Some(1 - who),
            _ => false,
        }
    }

    /// `who` の `call` を実行する。注文を読んでいないトランザクションで書けば、不合格にする。
    fn step(&mut self, who: usize, call: Call) -> Verdict {
        // トランザクションの外の文は、その文だけのトランザクションとして扱う。
        let mut outside = Transaction::default();
        let transaction = self.transactions[who].as_mut().unwrap_or(&mut outside);
        let mut reply = None;
        match call {
            Call::Acquire => self.lock = Some(who),
            // 外せるのは、自分のロックだけである。
            Call::Release => self.lock = self.lock.filter(|&it| it != who),
            Call::Begin => self.transactions[who] = Some(Transaction::default()),
            Call::Commit => {
                // 書いた在庫があれば確定し、自分の行ロックを外す。
                self.stock = transaction.written.unwrap_or(self.stock);
                self.row_lock = self.row_lock.filter(|&it| it != who);
                self.transactions[who] = None;
            }
            Call::ReadOrder => {
                // 注文の読み取りでも、在庫のスナップショットが決まる。
                transaction.snapshot.get_or_insert(self.stock);
                transaction.has_order = true;
                reply = Some(QUANTITIES[who]);
            }
            Call::ReadStock => {
                // 自分が書いた在庫は、コミットの前でも見える。なければ、スナップショットを読む。
                let snapshot = *transaction.snapshot.get_or_insert(self.stock);
                reply = Some(transaction.written.unwrap_or(snapshot));
            }
            Call::ReadStockForUpdate => {
                // 自分が書いていなければ、コミット済みの最新の在庫を読む。
                reply = Some(transaction.written.unwrap_or(self.stock));
                // トランザクションの外で取った行ロックは、その文の終わりで外れる。
                self.row_lock = if self.transactions[who].is_some() { Some(who) } else { None };
            }
            Call::WriteStock(_) if !transaction.has_order => return self.case.fail(APART),
            Call::WriteStock(stock) => {
                transaction.written = Some(stock);
                self.row_lock = Some(who);
            }
        }
        self.answer(who, call, reply);
        Ok(())
    }

    /// 応答を控え、経過に 1 行を足す。
    fn answer(&mut self, who: usize, call: Call, reply: Option<u64>) {
        let name = NAMES[who];
        // 値を返さない呼び出しも、済んだことを示すために 1 つと数える。この 0 は読まれない。
        self.replies[who].push(reply.unwrap_or(0));
        let reply = reply.map(|value| format!(" → {value}")).unwrap_or_default();
        // B の行を字下げして、A と B を左右に分ける。
        self.case.note(format!("{}{name}: {call:?}{reply}", " ".repeat(24 * who)));
    }
}

/// 答えを確かめる。
pub fn check(ship: fn(&mut App)) -> Verdict {
    explore(ship, World { stock: STOCK, ..World::default() })
}

/// `world` から、進めるサーバーを 1 手ずつ進める。どちらも進めなくなったら、在庫を確かめる。
fn explore(ship: fn(&mut App), mut world: World) -> Verdict {
    let mut is_finished = true;
    let mut has_moved = false;
    for who in [0, 1] {
        // 初めから動かし直して、`who` の次の呼び出しを知る。なければ、`who` は終わっている。
        let mut app = App { replies: world.replies[who].clone().into_iter(), next: None };
        world.case.run(|| ship(&mut app))?;
        is_finished &= app.next.is_none();
        if let Some(call) = app.next
            && !world.must_wait(who, call)
        {
            // もう 1 台が先に進む順序も試すので、コピーのほうを進める。
            let mut next = world.clone();
            next.step(who, call)?;
            explore(ship, next)?;
            has_moved = true;
        }
    }
    // 進めたのなら、結末はその先で確かめてある。
    if has_moved {
        return Ok(());
    }

    world.case.note(format!("在庫は {} 個", world.stock));
    if !is_finished {
        return world.case.fail(STUCK);
    }
    if world.stock != STOCK - QUANTITIES[0] - QUANTITIES[1] {
        return world.case.fail(LOST);
    }
    Ok(())
}
