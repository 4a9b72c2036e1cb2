//! 検査: 判定が、無実のロックを責めず、言い切れる誤りを見逃さないか。
//!
//! 期待する判定は、区間の式からではなく、サーバーが実行した時刻をすべて試して求める。

use anyhow::{Result, bail};

use crate::{call, feedback};

/// 成功した取得の記録。時刻の単位はミリ秒。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grant {
    /// 取得を送った時刻
    pub sent: u64,
    /// 成功の応答が届いた時刻
    pub answered: u64,
    /// 解放を送った時刻。送っていなければ `None`
    pub released: Option<u64>,
}

/// 読者が書く判定。正しいロックではありえない記録なら `true`。
pub type Answer = fn(a: Grant, b: Grant, ttl: u64) -> bool;

/// 試す記録の、最後の時刻。
const LAST: u64 = 6;
/// 時刻に掛ける数と、足す数。読みやすい秒単位のほかに、1 ミリ秒の差と、大きい時刻を試す。
const SCALES: [(u64, u64); 3] = [(1_000, 0), (1, 0), (1 << 33, (1 << 61) + 1)];

const ACCUSES: &str =
    "正しいロックでも起きる記録を誤りと判定するので、応答や処理が遅れただけで CI が落ちる。";
const MISSES: &str =
    "正しいロックでは起きない記録を見逃すので、2 人に同時に渡すロックが検査を通ってしまう。";

/// 答えを確かめる。
///
/// # Errors
/// 判定の違う記録があれば、その理由と記録を返す。
pub fn check(answer: Answer) -> Result<()> {
    for scale in SCALES {
        for ttl in [3, 1, 4] {
            let grants = grants(ttl);
            for &a in &grants {
                grants.iter().try_for_each(|&b| judge(answer, [a, b], ttl, scale))?;
            }
        }
    }
    Ok(())
}

fn grants(ttl: u64) -> Vec<Grant> {
    let mut all = Vec::new();
    for sent in 0..LAST {
        for answered in sent..LAST.min(sent + ttl) {
            let releases = [None].into_iter().chain((answered + 1..=LAST).map(Some));
            all.extend(releases.map(|released| Grant { sent, answered, released }));
        }
    }
    all
}

/// `first` のキーが消えてから `second` を実行したと、説明できるか。
fn can_precede(first: Grant, second: Grant, ttl: u64) -> bool {
    (first.sent..=first.answered).any(|written| {
        let is_free = |now| written + ttl <= now || first.released.is_some_and(|at| at <= now);
        (second.sent..=second.answered).any(is_free)
    })
}

fn judge(answer: Answer, [a, b]: [Grant; 2], ttl: u64, (unit, from): (u64, u64)) -> Result<()> {
    let expected = !can_precede(a, b, ttl) && !can_precede(b, a, ttl);
    let at = |time: u64| from + time * unit;
    let [a, b] = [a, b].map(|Grant { sent, answered, released }| Grant {
        sent: at(sent),
        answered: at(answered),
        released: released.map(at),
    });
    let ttl = ttl * unit;
    let given = call!(answer(a, b, ttl));
    if given == expected {
        return Ok(());
    }
    let mut events = Vec::new();
    for (name, grant) in [("A", a), ("B", b)] {
        events.push((grant.sent, format!("{name} が取得を送る")));
        events.push((grant.answered, format!("{name} に成功の応答が届く")));
        events.extend(grant.released.map(|at| (at, format!("{name} が解放を送る"))));
    }
    events.sort_by_key(|(at, _)| *at);
    let word =
        |is_broken| if is_broken { "判定: 誤り" } else { "判定: 誤りとは言えない" };
    let mut rows: Vec<_> = events.into_iter().map(|(at, what)| [at.to_string(), what]).collect();
    rows.push(["-".to_owned(), word(given).to_owned()]);
    let tables = feedback::compare_last("判定", ["時刻", "記録"], rows, word(expected).to_owned());
    bail!("{}\n\nTTL は {ttl} である。\n\n{tables}", if given { ACCUSES } else { MISSES });
}
