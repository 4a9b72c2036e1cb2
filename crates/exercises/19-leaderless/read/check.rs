//! 3 つまでのレプリカの応答を、すべての順で試す。

use crate::Verdict;
use crate::judge::{case, sequences};

/// レプリカの応答か、書き戻す行。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// 応答したレプリカか、書き込み先のレプリカの番号
    pub replica: u64,
    /// 書いた持ち主のトークン
    pub token: u64,
    /// そのトークンでの、書き込みのシーケンス番号
    pub counter: u64,
    /// 在庫数
    pub stock: u64,
}

/// 読者の答え。レプリカの応答から、在庫数と、書き戻す行を返す。
type Answer = fn(&[Row]) -> (u64, Vec<Row>);

/// (トークン, シーケンス番号, 在庫数)。古い順に並ぶ。在庫数だけが同じ行も入れる。
const WRITES: [(u64, u64, u64); 6] =
    [(0, 0, 100), (1, 9, 97), (2, 1, 95), (2, 2, 95), (2, 900_000, 98), (3, 1, 95)];

const STALE: &str = "最新ではない在庫数を返すので、売り切れた商品がページでは買えてしまう。";
const UNREPAIRED: &str =
    "古い行を持つレプリカを修復しないので、次の読み取りで在庫数が古い値に戻ることがある。";
const FORGED: &str =
    "最新の行とは違う行を書き戻すので、修復が効かないか、その間に成功した書き込みを消す。";
const NEEDLESS: &str = "要らない修復まで送るので、ページが開かれるたびに余計な書き込みが発生する。";

/// 答えを確かめる。
pub fn check(read: Answer) -> Verdict {
    let row = |replica, (token, counter, stock)| Row { replica, token, counter, stock };
    for writes in sequences(&WRITES, 3) {
        // 組はトークン、シーケンス番号の順で比べるので、最大のものが最新である。空の列は試さない。
        let Some(&newest) = writes.iter().max() else { continue };
        // レプリカの番号を添字と取り違えた答えを見つけるために、番号は不規則にする。
        let answers: Vec<Row> =
            [3, 1, 7].into_iter().zip(writes).map(|(replica, write)| row(replica, write)).collect();
        let stale: Vec<&Row> =
            answers.iter().filter(|&&it| it != row(it.replica, newest)).collect();

        let mut case = case!(answers);
        let (stock, repairs) = case.ask(|| read(&answers))?;
        let (.., newest_stock) = newest;
        if stock != newest_stock {
            return case.fail(STALE);
        }
        // 修復は、古いレプリカのすべてに、最新の行を、1 回ずつ送らなければならない。
        if stale.iter().any(|old| repairs.iter().all(|it| it.replica != old.replica)) {
            return case.fail(UNREPAIRED);
        }
        if repairs.iter().any(|&it| it != row(it.replica, newest)) {
            return case.fail(FORGED);
        }
        if repairs.len() > stale.len() {
            return case.fail(NEEDLESS);
        }
    }
    Ok(())
}
