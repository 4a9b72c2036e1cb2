//! 取得と解放にかかる時間。`src/main.rs` で測った記録を読む。

use chart::Table;
use golden::ChapterError;
use serde::{Deserialize, Serialize};

/// 1 種類のロックの記録。
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Timing {
    /// 測ったロックの名前
    pub lock: String,
    /// 製品の名前、バージョン、結果を左右する設定
    pub server: String,
    /// ラウンドごとの、取得と解放の 1 組にかかった時間の中央値。単位はマイクロ秒
    pub rounds: Vec<u32>,
}

/// すべての記録。先頭が、比の基準にする Redis である。
fn timings() -> Result<Vec<Timing>, ChapterError> {
    golden::read("measured/costs.json", include_str!("../measured/costs.json"))
}

/// 小さいほうから 4 分の 1、半分、4 分の 3 の位置にある値。
fn quartiles(mut values: Vec<f64>) -> [f64; 3] {
    values.sort_by(f64::total_cmp);
    [1, 2, 3].map(|it| values[values.len() * it / 4])
}

/// Redis との比の [`quartiles`]。同じラウンドどうしで割り、マシンの混み具合の変化を打ち消す。
pub(crate) fn ratios(lock: &str) -> Result<[f64; 3], ChapterError> {
    let all = timings()?;
    let own = all.iter().find(|it| it.lock == lock);
    let own = own.ok_or_else(|| ChapterError::NotFound(format!("「{lock}」の記録")))?;
    let pairs = own.rounds.iter().zip(&all[0].rounds);
    Ok(quartiles(pairs.map(|(own, base)| f64::from(*own) / f64::from(*base)).collect()))
}

/// ロックごとの、時間の中央値と、Redis との比の範囲。
pub(crate) fn costs() -> Result<Table, ChapterError> {
    let mut rows = Vec::new();
    for Timing { lock, server, rounds } in timings()? {
        let [low, _, high] = ratios(&lock)?;
        let [_, time, _] = quartiles(rounds.into_iter().map(f64::from).collect());
        let range =
            if rows.is_empty() { "基準".to_owned() } else { format!("{low:.0}〜{high:.0} 倍") };
        rows.push([lock, server, format!("{:.2} ms", time / 1000.0), range]);
    }
    Ok(Table::of(["ロック", "サーバー", "中央値", "比の範囲"], rows))
}
