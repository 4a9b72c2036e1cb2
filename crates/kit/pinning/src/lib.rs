//! 章の図と表、探索の結果、実物の記録を固定する。
//!
//! 図と表は、1 つのテストが 1 つずつ、[`pin_figure`] で固定する。
//! 筋書きを実行した図とセルは、[`Judged`] が、処理も済んだときだけ安全とする。
//!
//! 長い探索の結果や、実物の部品を動かした記録は、本をビルドするたびには作り直せない。
//! 章のクレートに JSON で固定し、ページには、それを読んだものを載せる。
//! 今も同じ結果になることは、その章のテストが作り直して [`pin`] で確かめる。
//! テストの中の探索は [`explore`] で行い、大きい探索は [`Searches`] で記録する。

mod bounded;
mod changes;
mod error;
mod figure;
mod model_run;
mod progress;
mod run_table;
mod search;
mod search_records;
mod searches;
mod sources;

pub use bounded::{NoCounterexample, SMALL_SEARCH, SearchError, explore};
pub use error::ChapterError;
pub use figure::{Figure, enclosing_function, harmful_steps};
pub use model_run::ModelRun;
pub use progress::{Judged, Progress};
pub use run_table::{RunCell, RunTable};
pub use search::{RerunPolicy, Search};
pub use search_records::{SearchRecord, SearchRecords};
pub use searches::Searches;
pub use snapshot_format::{Provenance, lines};
pub use sources::{check_sources, renew_sources};

use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::Path;
use std::sync::Mutex;

use serde::Deserialize;

/// このテストが見せるのは記録だと知らせる。`renewal` は、記録を取り直すコマンドである。
/// テストの結果が埋もれないように、同じコマンドは 1 回だけ知らせる。
pub fn shows_a_record(renewal: &str) {
    static TOLD: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    if TOLD.lock().is_ok_and(|mut told| !told.insert(renewal.to_owned())) {
        return;
    }
    let thread = std::thread::current();
    announce(&format!(
        "{} のように保存した記録を使うテストでは、規則を変えた結果は、取り直すまで分からない:\n  {renewal}",
        thread.name().unwrap_or("このテスト")
    ));
}

/// 通ったテストの `println!` は cargo が隠すので、直接書く。書けなくても、テストの結果は変わらない。
pub fn announce(text: &str) {
    let _ = writeln!(std::io::stdout(), "{text}");
}

/// 記録を作り直すか。insta と同じく、環境変数 `INSTA_UPDATE=always` で選ぶ。
fn is_updating() -> bool {
    std::env::var("INSTA_UPDATE").is_ok_and(|how| how == "always")
}

/// `path` に固定したデータ `json` を読む。
///
/// # Errors
/// データが、今の形と違うとき。
pub fn read<T: for<'de> Deserialize<'de>>(
    path: &'static str,
    json: &str,
) -> Result<T, ChapterError> {
    // 形がどう違っても直し方は同じなので、JSON のエラーの代わりに直し方を伝える。
    let remedy = "git restore で戻すか、記録を取るテストに INSTA_UPDATE=always をつけて作り直す。";
    serde_json::from_str(json).map_err(|_| ChapterError::Record { path, remedy })
}

/// `crate_folder` の中の `name` に固定したデータが、今の結果 `now` と同じかを確かめる。
///
/// `INSTA_UPDATE=always` のときは、今の結果を保存する。
/// もう一度ビルドするまで、ページには前のデータが載る。
///
/// # Errors
/// データが違うとき、読み書きできないとき。
pub fn pin(crate_folder: &str, name: &str, now: &str) -> Result<(), PinError> {
    let path = Path::new(crate_folder).join(name);
    let failed = |error| PinError::Io(path.display().to_string(), error);
    if is_updating() {
        std::fs::write(&path, now).map_err(failed)?;
    }
    let saved = std::fs::read_to_string(&path).map_err(failed)?;
    // Windows の Git は、改行を CRLF にして取り出すことがある。
    if saved.replace('\r', "") != now {
        return Err(PinError::Different(path.display().to_string()));
    }
    Ok(())
}

/// 固定したデータが、今の結果と合わない理由。
#[derive(Debug, thiserror::Error)]
pub enum PinError {
    /// 読み書きできない
    #[error("{0} を読み書きできない")]
    Io(String, #[source] std::io::Error),
    /// 中身が違う
    #[error("{0} が、作り直した結果と違う。意図した変化なら、INSTA_UPDATE=always をつけて動かす。")]
    Different(String),
    /// 記録を取ったあとで、コードが変わった
    #[error(
        "{path} は、記録を取ったときのコードと違う。git restore で戻すか、次のコマンドで取り直す:\n  {renewal}"
    )]
    Source {
        /// 変わったファイル
        path: String,
        /// 記録を取り直すコマンド
        renewal: String,
    },
    /// 探索の記録が古いか、探索できない
    #[error(transparent)]
    Search(#[from] SearchError),
}
