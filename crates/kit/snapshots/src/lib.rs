//! 章と本の境目。章のテストがここの形式で図と表を固定し、本はそれだけからビルドする。
//!
//! 書く側(`golden`)と読む側(`workbook`)のどちらにも置かないのは、本をビルドするツールに
//! 章もシミュレーターもリンクさせないためである。章の `tests/snapshots` には次のファイルが並ぶ。
//!
//! | ファイル | 中身 | 読むのは |
//! |---|---|---|
//! | `stories__index.snap` | 章にある図と表の一覧([`Entry`]) | 本 |
//! | `stories__名前.timeline.snap` | 時系列のデータ | 本 |
//! | `stories__名前.cells.snap` | 表のデータ | 本 |
//! | `stories__名前.drawing.snap` | 絵の題、説明、SVG | 本 |
//! | `stories__名前.text.snap` | 時系列を文字にしたもの。表のセルごとの実行にはない | 差分を見る人 |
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
pub use format::{Content, Entry, Kind, Pinned, is_cell_run, lines, read, records};
pub use level::{Design, Level, PLAYGROUND, Role};
pub use provenance::Provenance;
pub use slider::{Knob, Slide, Slider};

/// 章のクレートが並ぶディレクトリ。ワークスペースのルートからのパス。
pub const CHAPTERS: &str = "crates/chapters";
