//! `recorded/` の記録の形。

use serde::{Deserialize, Serialize};

/// 同じプログラムを動かす、2 つのプロセスの名前。
pub const CLIENTS: [&str; 2] = ["A", "B"];

/// 履歴の 1 行。時刻は実行を始めてからのミリ秒で、観測は、直後に別の接続から見た在庫である。
///
/// プログラムは起きたことをあとから知らせるので、呼び出しと完了は、
/// どちらもテストがそれを知った時刻になる。
pub type Operation = history::Operation<Event, i32>;

/// どの実行で、誰に何が起きたか。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// 実行の名前。バージョンの行では空
    pub run: String,
    /// [`CLIENTS`] の添字。サーバーの出来事では使わない
    pub by: usize,
    /// 起きたこと
    pub action: Action,
}

/// プログラムが知らせた出来事か、テストがサーバーで起こした出来事。
///
/// ロックの出来事はロックの名前を持ち、失敗なら、続けて実物の返したエラーか値を持つ。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    /// 記録の先頭にある、ライブラリの名前とバージョン
    Libraries(String),
    /// その次にある、サーバーの名前とバージョン
    Servers(String),
    /// ロックが空くのを待ち始めた
    Waiting(String),
    /// ロックを取得した
    Acquired(String),
    /// ほかに持ち主がいて、取得できなかった
    Refused(String),
    /// 取得がエラーになった
    AcquireFailed(String, String),
    /// ロックを解放した
    Released(String),
    /// 解放に失敗した
    ReleaseFailed(String, String),
    /// ロックのキーが失効した
    Expired(String),
    /// 在庫を読み、この数を得た
    Read(i32),
    /// 在庫をこの数にした。トランザクションの外なら、同時にコミットされる
    Wrote(i32),
    /// コミットした
    Committed,
    /// ジョブを始めた
    Started,
    /// ジョブを終えた
    Finished,
    /// リクエストの context がキャンセルされ、ジョブが中断した
    Cancelled,
    /// ログを 1 行出した
    Logged(String),
    /// 呼び出し元に戻った。成功なら `None`
    Returned(Option<String>),
    /// Redis が、書き込めないレプリカになった
    Demoted,
}

impl Action {
    /// ロックの出来事なら、そのロックの名前。
    pub(crate) fn lock(&self) -> Option<&str> {
        match self {
            Action::Waiting(name)
            | Action::Acquired(name)
            | Action::Refused(name)
            | Action::AcquireFailed(name, _)
            | Action::Released(name)
            | Action::ReleaseFailed(name, _)
            | Action::Expired(name) => Some(name),
            _ => None,
        }
    }
}
