//! 章と本の境目。章のテストがここの形式で図と表を固定し、本はそれだけからビルドする。
//!
//! 書く側(`pinning`)と読む側(`workbook`)のどちらにも置かないのは、本をビルドするツールに
//! 章もシミュレーターもリンクさせないためである。章の `tests/snapshots` には次のファイルが並ぶ。
//!
//! | ファイル | 中身 | 読むのは |
//! |---|---|---|
//! | `名前.snap.data` | ページを描くデータ。表なら、セルの実行も含む | 本 |
//! | `名前.snap` | 上のファイルについての、insta の覚え書き | insta |
//! | `名前.text.snap` | 同じものを文字にしたもの。テストの中に書いてあれば、ない | 差分を見る人 |
//!
//! プレイグラウンド([`PLAYGROUND`])は、同じ場所の `levels__名前.snap` に、
//! パズルを 1 つずつ固定する([`Level`])。
//! つまみで動かす図は、`sliders__名前.snap` に固定する([`Slider`])。

mod error;
mod format;
mod level;
mod provenance;
mod slider;

pub use error::Error;
pub use format::{Content, ContentKind, Entry, Pinned, is_cell_run, lines, read, write};
pub use level::{Design, Level, PLAYGROUND, Role};
pub use provenance::Provenance;
pub use slider::{Knob, Slider, SliderResult};

/// 章のクレートが並ぶディレクトリ。ワークスペースのルートからのパス。
pub const CHAPTERS: &str = "crates/chapters";

/// フォルダーの名前 `04-fencing` から章の番号を除いた、`fencing`。番号がなければ、そのまま返す。
#[must_use]
pub fn without_number(folder: &str) -> &str {
    match folder.split_once('-') {
        Some((number, name)) if number.parse::<u8>().is_ok() => name,
        _ => folder,
    }
}
