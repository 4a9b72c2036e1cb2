//! ステップ 11 の判定。読者の SQL を本物の PostgreSQL で実行し、
//! ステップ 9 と同じサーバーの仕様に照らす。
//!
//! いくつかの初めの状態(`Start`)のそれぞれで、リクエストを 1 つずつ処理させる。
//! 次に、`Released` 以外の状態で、すべての文の切れ目にほかのリクエストを割り込ませる。
//! ストアへのリクエストでは、同じ切れ目で接続も切る。
//! 最後に、取得と延長の途中で本当に時間を過ぎさせ(`clock`)、サーバーをクラッシュさせる。

mod clock;
mod driver;
pub mod history;

use std::path::Path;

use self::driver::{Driver, Result, TTL};
use crate::api::protocol::{Name, Reply, Request, Role, Token};

/// 実行の初めの状態。
#[derive(Clone, Copy, PartialEq)]
enum Start {
    /// まだ誰も取得していない
    Unused,
    /// A のリースが、半分残っている
    Held,
    /// A のリースが、ちょうど切れた
    Expired,
    /// A が解放した
    Released,
    /// トークン 2 で注文 40 を反映し、トークン 3 を登録してある
    Registered,
}

/// `script` を判定し、試したことを述べる文を返す。
///
/// # Errors
///
/// 仕様から外れた実行の時系列か、PostgreSQL を動かせないわけ。
pub fn check(script: &Path) -> Result<String, String> {
    use Start::{Expired, Held, Registered, Released, Unused};
    let driver = &mut Driver::launch(script)?;
    let mut alone = 0;
    for start in [Unused, Held, Expired, Released, Registered] {
        alone += one_at_a_time(driver, start)?;
    }
    let mut overlapping = 0;
    for start in [Unused, Held, Expired, Registered] {
        overlapping += interrupt(driver, start)?;
    }
    clock::check(driver)?;
    crash(driver)?;
    Ok(format!(
        "1 つずつの {alone} 通り、文の切れ目での割り込みと切断の {overlapping} 通り、\
         途中の停止、行ロックの待ち、クラッシュを試した。"
    ))
}

impl Start {
    /// この状態から実行を始め、A の得たトークンを返す。A が取得していなければ、0 を返す。
    fn reach(self, driver: &mut Driver) -> Result<Token> {
        driver.reset()?;
        if self == Start::Registered {
            driver.ask(apply(2, 99, 40))?;
            driver.ask(register(3))?;
        }
        if matches!(self, Start::Unused | Start::Registered) {
            return Ok(0);
        }
        // 取得できないのは仕様違反だが、応答は控えてあるので、あとの `probe` が報告する。
        let Reply::Granted { token, .. } = driver.ask(acquire("A"))? else { return Ok(0) };
        match self {
            Start::Held => driver.wait(TTL / 2)?,
            Start::Expired => driver.wait(TTL)?,
            // 残るのは、`Start::Released` である。
            _ => {
                driver.ask(release("A", token))?;
            }
        }
        Ok(token)
    }

    /// この状態で重ねる、リクエストの列。どの列も空ではない。`token` は、A の得たトークンである。
    fn rivals(self, token: Token) -> Vec<Vec<Request>> {
        match self {
            Start::Unused | Start::Released => vec![vec![acquire("A")], vec![acquire("B")]],
            Start::Held | Start::Expired => vec![
                vec![acquire("B")],
                vec![acquire("A")],
                vec![renew("A", token)],
                vec![release("A", token), acquire("B")],
            ],
            Start::Registered => vec![
                // いまの持ち主が、2 件の注文を続けて書く。
                vec![apply(3, 96, 41), apply(3, 91, 42)],
                // 次の持ち主が、登録してから書く。
                vec![register(4), apply(4, 94, 42)],
                // さらに新しい持ち主が、登録だけをする。
                vec![register(5)],
                // 次の持ち主が、いまの持ち主と同じ注文を書く。
                vec![apply(4, 93, 41)],
            ],
        }
    }

    /// この状態で試すリクエスト。拒否されるはずのものも含める。
    fn requests(self, token: Token) -> Vec<Request> {
        let mut requests = self.rivals(token).concat();
        if self == Start::Registered {
            requests.extend([
                apply(2, 96, 41),     // 古いトークン
                apply(3, 96, 40),     // 反映済みの注文
                apply(3, 0, 1 << 32), // 32 ビットに収まらない ID
                apply(3, 99, 42),     // 在庫を変えない値
                register(2),          // 古いトークン
                register(3),          // 登録済みのトークン
            ]);
            return requests;
        }
        // 持ち主自身と、持ち主とは名前かトークンだけが違うもの。
        let senders =
            [("A", token), ("B", token), ("A", token + 1), ("A", token.saturating_sub(1))];
        for (name, token) in senders {
            requests.extend([renew(name, token), release(name, token)]);
        }
        requests
    }
}

/// あとに残った状態を、リクエストだけで確かめる。
fn probe(driver: &mut Driver, role: Role) -> Result {
    // すでに外れていれば、続きを実行する意味がない。
    driver.check()?;
    if role == Role::Lock {
        // 別の名前で取得すると、いまの持ち主が分かる。リースが切れたあとは、また取得できる。
        driver.ask(acquire("C"))?;
        driver.wait(TTL)?;
        driver.ask(acquire("A"))?;
        return driver.check();
    }
    driver.ask(Request::Read)?;
    // 古いトークンへの応答から、覚えている最大のトークンが分かる。
    driver.ask(register(1))?;
    // どれよりも新しいトークン 9 で書いてみると、どの注文が反映済みかが分かる。
    for order in [41, 42] {
        // 書く値は、ほかのどの書き込みとも違うものにする。
        driver.ask(apply(9, order + 30, order))?;
        driver.ask(Request::Read)?;
    }
    driver.check()
}

/// `start` の状態でリクエストを 1 つずつ処理させ、試した数を返す。
fn one_at_a_time(driver: &mut Driver, start: Start) -> Result<usize> {
    // 1 回目は、リクエストに添えるトークンを知るためだけに実行する。
    let token = start.reach(driver)?;
    let requests = start.requests(token);
    for &request in &requests {
        start.reach(driver)?;
        driver.examine(request)?;
        probe(driver, request.role())?;
    }
    Ok(requests.len())
}

/// `start` の状態で、リクエストの途中に割り込みと切断を起こし、試した実行の数を返す。
fn interrupt(driver: &mut Driver, start: Start) -> Result<usize> {
    // ここでは、リクエストに添えるトークンを知るためだけに実行する。
    let token = start.reach(driver)?;
    let all_rivals = start.rivals(token);
    let mut runs = 0;
    // 各列の先頭のリクエストを途中で止め、それぞれに、すべての列を割り込ませる。
    for request in all_rivals.iter().map(|rivals| rivals[0]) {
        // 初めに外れた実行を報告するので、この順を変えると、読者に見せる反例も変わりうる。
        for rivals in all_rivals.iter().rev() {
            let interleave = |driver: &mut Driver| driver.interleave(request, rivals);
            runs += at_every_gap(driver, start, request, interleave)?;
        }
        // 途中で切れたリースの操作は、期限が来れば片づく。
        if request.role() == Role::Store {
            runs += at_every_gap(driver, start, request, |driver| driver.cut(request))?;
        }
    }
    Ok(runs)
}

/// `request` を 1 文、2 文と実行したところで `inject_fault` を起こし、試した実行の数を返す。
fn at_every_gap(
    driver: &mut Driver,
    start: Start,
    request: Request,
    inject_fault: impl Fn(&mut Driver) -> Result,
) -> Result<usize> {
    let mut runs = 0;
    loop {
        start.reach(driver)?;
        // 続きの文がなければ、もう切れ目は残っていない。
        if !driver.stall_after(request, runs + 1)? {
            return Ok(runs);
        }
        inject_fault(driver)?;
        probe(driver, request.role())?;
        runs += 1;
    }
}

/// 応答の直後にクラッシュさせる。
/// あとのコミットは前のものも書き出すので、リクエストの種類ごとに試す。
fn crash(driver: &mut Driver) -> Result {
    // ここでは、延長に添えるトークンを知るためだけに実行する。
    let token = Start::Held.reach(driver)?;
    for (start, request) in [
        (Start::Unused, acquire("A")),
        (Start::Held, renew("A", token)),
        (Start::Registered, register(4)),
        (Start::Registered, apply(3, 96, 41)),
    ] {
        start.reach(driver)?;
        driver.examine(request)?;
        driver.restart()?;
        probe(driver, request.role())?;
    }
    Ok(())
}

// ここから下は、リクエストを短く書くための関数である。

fn acquire(name: &str) -> Request {
    Request::Acquire { name: Name::new(name) }
}

fn renew(name: &str, token: Token) -> Request {
    Request::Renew { name: Name::new(name), token }
}

fn release(name: &str, token: Token) -> Request {
    Request::Release { name: Name::new(name), token }
}

fn register(token: Token) -> Request {
    Request::Register { token }
}

/// `token` を添えて、注文 `order` を反映し、在庫を `value` にするリクエスト。
fn apply(token: Token, value: u64, order: u64) -> Request {
    Request::Apply { token, value, order }
}
