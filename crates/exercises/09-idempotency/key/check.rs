//! 送り方だけを変えてもキーが変わらず、違う処理のキーが重ならないことを確かめる。

use std::collections::{HashMap, HashSet};
use std::fmt;
use std::iter::successors;

use crate::Verdict;
use crate::judge::{Case, tuples};

/// 操作の種類。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// 請求
    Charge,
    /// 返金
    Refund,
}

// 答えで、ほかのフィールドと同じく `{}` で文字列に入れられるようにする。
impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

/// 決済サービスに送る、1 回のリクエスト。
#[derive(Clone, Debug)]
pub struct Attempt {
    /// リクエストを送るサーバーの名前
    pub server: String,
    /// ロックを取得したときのトークン
    pub token: u64,
    /// 何回目のリトライか
    pub tries: u64,
    /// 注文番号
    pub order: u64,
    /// 何回目の支払いか
    pub part: u64,
    /// 請求か返金か
    pub kind: Kind,
    /// 金額
    pub yen: u64,
}

const RETRIED: &str =
    "リトライが別の処理として扱われるので、応答が遅れるたびに二重の請求が増える。";
const TAKEN_OVER: &str =
    "引き継いだサーバーの請求が別の処理として扱われ、明細に同じ注文が 2 行並ぶ。";
const REPRICED: &str = "金額を計算し直した請求が別の処理として扱われ、購入者は両方の金額を払う。";
const SHARED: &str = "違う処理に前の結果が返るので、成功に見えるのに、請求も返金も行われない。";

/// 答えを確かめる。
pub fn check(key: fn(&Attempt) -> String) -> Verdict {
    let send = |case: &mut Case, attempt: &Attempt| {
        case.note(format!("{attempt:?}"));
        case.ask(|| key(attempt))
    };
    // キーごとの、それを最初に返した場合。重なったら、不合格の文に両方を載せる。
    let mut seen: HashMap<String, Case> = HashMap::new();
    // 区切らずにつなぐと重なる組(1 と 11、11 と 1)と、型の端を含める。
    let numbers = [1, 11, 2, 0, 10, 101, 1_001, (1 << 32) + 1, u64::MAX - 1, u64::MAX];
    let mut pairs = tuples(&numbers);
    // 0 で埋めた幅を超える数は、隣の欄へはみ出す。1 だけの並びを、どの桁でも分けてみる。
    for radix in [10, 16] {
        let ones = successors(Some(1_u64), |it| it.checked_mul(radix)?.checked_add(1));
        pairs.extend(tuples::<_, 2>(&Vec::from_iter(ones)));
    }
    let mut tried = HashSet::new();
    for [order, part] in pairs.into_iter().filter(|pair| tried.insert(*pair)) {
        for kind in [Kind::Charge, Kind::Refund] {
            let first =
                Attempt { server: "A".into(), token: 1, tries: 0, order, part, kind, yen: 3_000 };
            let mut case = Case::default();
            let given = send(&mut case, &first)?;

            // 同じ処理なら、送り方を変えても同じキーになる。
            for (again, harm) in [
                (Attempt { tries: 9, ..first.clone() }, RETRIED),
                (Attempt { server: "B".into(), token: 2, ..first.clone() }, TAKEN_OVER),
                (Attempt { yen: 2_700, ..first.clone() }, REPRICED),
            ] {
                let mut resent = case.clone();
                if send(&mut resent, &again)? != given {
                    return resent.fail(harm);
                }
            }

            // 違う処理とは、キーが重ならない。
            if let Some(mut earlier) = seen.insert(given, case) {
                send(&mut earlier, &first)?;
                return earlier.fail(SHARED);
            }
        }
    }
    Ok(())
}
