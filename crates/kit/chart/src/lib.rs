//! 時系列を、素のデータから文字と図にする。
//!
//! ```text
//! JSON ⇄ Timeline ──▶ 文字(端末とスナップショット)
//!                 ├─▶ 横の図 ／ 縦の図(SVG)
//!                 └─▶ 1 手ずつのコマ
//! ```
//!
//! [`Timeline`] は、レーンと、手ごとに変わったことだけを持つ。
//! このクレートは、それが何の記録かを知らない。
//! 記録のし方を決めるのは、使う側である。
//!
//! ```
//! use chart::{LaneKind, Lane, State, TimelineStep, TimeUnit, Timeline};
//!
//! let lamp = Lane::new("灯", LaneKind::Service).tone(1);
//! let mut timeline = Timeline::new("1 つの灯", TimeUnit::Seconds, vec![lamp]);
//! timeline.steps[0].change("灯", State::idle("(消灯)"));
//! let mut on = TimelineStep::at(3, "灯がついた。");
//! on.change("灯", State::solid("点灯"));
//! timeline.steps.push(on);
//!
//! let json = timeline.to_json()?;
//! let read = Timeline::from_json(&json)?;
//! assert_eq!(read, timeline);
//! assert!(read.text().contains("1   3   点灯"));
//! # Ok::<(), chart::ReadError>(())
//! ```

mod callout;
mod drawing;
mod escape;
mod frames;
mod horizontal;
mod json;
mod layout;
mod model;
mod pen;
mod phrases;
mod plot;
mod svg;
mod table;
mod text;
mod unit;
mod vertical;

pub use drawing::Drawing;
pub use escape::escape_for_display;
pub use frames::Frame;
pub use json::ReadError;
pub use layout::{Badge, Layout, PlacedArrow, PlacedMark, Shape, Span};
pub use model::{
    Arrow, Bar, Effect, Impact, Lane, LaneKind, Mark, State, Stop, Timeline, TimelineStep, VERSION,
    Verdict,
};
pub use pen::Pen;
pub use phrases::{PHRASE_BREAK, UNITS, mark_phrases, phrases};
pub use plot::{Axis, Plot};
pub use table::{Cell, Status, Table, grouped};
pub use text::wrap;
pub use unit::TimeUnit;
