//! どんなモデルでも、起こりうる順序を近いほうからすべて調べ、性質を破るいちばん短い
//! 手の列を見つける。
//!
//! モデルが何を表すかは知らない。
//! 見つけた手の列を記録したり図にしたりするモデルは、[`Narrate`] も実装する。
//!
//! ```
//! use model_check::{Violations, StopReason, Milestone, Model, Monitor, check};
//!
//! /// 3 リットルと 5 リットルの容器。
//! struct Jugs;
//!
//! #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
//! enum Action {
//!     Fill(usize),
//!     Empty(usize),
//!     PourFrom(usize),
//! }
//!
//! impl Model for Jugs {
//!     type State = [u8; 2];
//!     type Action = Action;
//!     type Event = u8;
//!
//!     fn start(&self) -> Self::State {
//!         [0, 0]
//!     }
//!
//!     fn actions(&self, _: &Self::State, out: &mut Vec<Action>) {
//!         out.extend([0, 1].map(Action::Fill));
//!         out.extend([0, 1].map(Action::Empty));
//!         out.extend([0, 1].map(Action::PourFrom));
//!     }
//!
//!     fn step(&self, jugs: &mut Self::State, action: Action, events: &mut Vec<u8>) -> bool {
//!         let size = [3, 5];
//!         match action {
//!             Action::Fill(jug) => jugs[jug] = size[jug],
//!             Action::Empty(jug) => jugs[jug] = 0,
//!             Action::PourFrom(jug) => {
//!                 let other = 1 - jug;
//!                 let poured = jugs[jug].min(size[other] - jugs[other]);
//!                 jugs[jug] -= poured;
//!                 jugs[other] += poured;
//!             }
//!         }
//!         events.push(jugs[1]);
//!         true
//!     }
//!
//!     fn progress(&self, _: &[u8; 2], _: Action, jugs: &[u8; 2], _: &[u8]) -> Vec<Milestone> {
//!         vec![("両方を満たせない", *jugs == [3, 5])]
//!     }
//! }
//!
//! /// 性質 0: 大きい容器は 4 リットルにならない。
//! struct NeverFour;
//!
//! impl Monitor<u8> for NeverFour {
//!     type Memory = ();
//!
//!     fn start(&self) {}
//!
//!     fn observe(&self, (): &mut (), litres: &u8, broken: &mut Violations) {
//!         if *litres == 4 {
//!             broken.add(0);
//!         }
//!     }
//! }
//!
//! // 止めずにすべて調べると、状態は 16 個あり、最短の 6 手で 4 リットルを量れる。
//! let report = check(&Jugs, &NeverFour, 100, |_| false);
//! assert_eq!((report.end, report.states), (StopReason::Complete, 16));
//! assert_eq!(report.path(0).map(<[Action]>::len), Some(6));
//! assert_eq!(report.stalled(), None);
//!
//! // 反例が見つかったところや、状態の数の上限でも止められる。
//! assert_eq!(check(&Jugs, &NeverFour, 100, |broken| broken.has(0)).end, StopReason::Stopped);
//! assert_eq!(check(&Jugs, &NeverFour, 15, |_| false).end, StopReason::StateLimit);
//! assert_eq!(check(&Jugs, &NeverFour, 16, |_| false).end, StopReason::Complete);
//! ```

mod model;
mod narrate;
mod report;
mod search;
mod seen;

pub use model::{Milestone, Model, Monitor, Violations, judge};
pub use narrate::{Narrate, NotEnabled, Transition};
pub use report::{Edge, Graph, Report, StopReason};
pub use search::{check, graph};
