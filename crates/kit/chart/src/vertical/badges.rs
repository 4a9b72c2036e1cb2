//! 害と保護の印の、横の位置。ほかの手を打つものの棒に重ねると、その棒の話に読めてしまう。

use super::columns::{BEFORE, BESIDE, Columns};
use super::words::wrap_evenly;
use crate::layout::{Badge, Layout, Span};
use crate::model::LaneKind;
use crate::svg::{AROUND_BADGE, badge_height, badge_width};

/// 印の下に空ける高さ。
const GAP: usize = 5;

/// 1 段に置く、害か保護の印。続けて並ぶ同じ言葉の印は、レーンをまたぐ 1 つにまとめる。
#[derive(Clone)]
pub(super) struct Strip {
    /// まとめた印。空にはならない
    pub badges: Vec<Badge>,
    /// 折った言葉
    pub lines: Vec<String>,
    pub left: usize,
    pub width: usize,
}

impl Strip {
    /// 起きたレーンの右の端にそろえる。隣の棒にかかるなら右へ寄せ、それでもかかるなら 2 行に折る。
    fn new(layout: &Layout, columns: &Columns, badges: &[Badge]) -> Strip {
        let Badge { lane, step, label, .. } = &badges[0];
        let first = badges.iter().map(|badge| badge.lane).fold(*lane, usize::min);
        let last = badges.iter().map(|badge| badge.lane).fold(*lane, usize::max);
        let neighbour = (0..first).rfind(|other| has_actor_bar(layout, *step, *other));
        let leftmost =
            neighbour.map_or(columns.left, |it| columns.places[it].left + BEFORE + BESIDE);

        let room = columns.right().saturating_sub(leftmost);
        let mut lines = vec![label.clone()];
        let wrapped = wrap_evenly(label, room.saturating_sub(AROUND_BADGE));
        if wrapped.len() == 2 && badge_width(&wrapped) <= room {
            lines = wrapped;
        }

        let right = columns.places[last].right();
        let width = badge_width(&lines).max(right - columns.places[first].left);
        let rightmost = columns.right().saturating_sub(width);
        let left = right.saturating_sub(width).max(leftmost).min(rightmost);
        Strip { badges: badges.to_vec(), lines, left, width }
    }

    /// 値を失わせた害か。
    pub(super) fn is_loss(&self) -> bool {
        self.badges.iter().any(|badge| badge.erased.is_some())
    }

    /// 下の空きを含む高さ。
    pub(super) fn height(&self) -> usize {
        badge_height(&self.lines) + GAP
    }
}

/// 手 `step` の害と保護。
pub(super) fn strips(layout: &Layout, columns: &Columns, step: usize) -> Vec<Strip> {
    let badges: Vec<Badge> = layout.badges_at(step).cloned().collect();
    let alike = badges.chunk_by(|one, next| (one.impact, &one.label) == (next.impact, &next.label));
    alike.map(|badges| Strip::new(layout, columns, badges)).collect()
}

/// `lane` が手を打つもので、手 `step` にその棒があるか。
fn has_actor_bar(layout: &Layout, step: usize, lane: usize) -> bool {
    let is_there = |span: &Span| span.lane == lane && (span.from..span.to).contains(&step);
    layout.lanes[lane].kind == LaneKind::Actor && layout.spans.iter().any(is_there)
}
