//! 文から、図の 1 手へのリンク。
//!
//! 押すと、スクリプト(`theme/player.js`)が、図を `data-at` の手へ動かす。
//! スクリプトがなければ、図へのリンクとして働く。

use std::iter::zip;

use anyhow::Result;
use chart::Timeline;

use crate::library::Library;
use crate::preprocess::directives::{Directive, Found};
use crate::preprocess::numbering::{DEMO, Page, Places};
use crate::preprocess::player;

/// 1 つのページの、1 手ずつ動かせる図。
pub(super) struct Figures<'a>(Vec<Figure<'a>>);

/// 図に載る 1 つの筋書き。デモは、同じ `id` の 2 つになる。
struct Figure<'a> {
    /// 原稿の中の位置
    at: usize,
    /// `章::名前`
    key: String,
    timeline: &'a Timeline,
    /// 図の HTML の id
    id: &'a str,
    /// デモなら、切り替えの名前。ふつうの図では空
    side: &'static str,
}

impl<'a> Figures<'a> {
    /// ページの書き方から集める。
    ///
    /// # Errors
    /// 知らない筋書きがあるとき。
    pub(super) fn of(
        page: &Page,
        all: &[Found<'_>],
        places: &'a Places,
        library: &'a Library,
    ) -> Result<Figures<'a>> {
        let mut figures = Vec::new();
        for found in all {
            // 図の場所を引く名前と、図に載る (切り替えの名前, 筋書きの名前)。
            let (placed, stories) = match found.directive {
                Directive::Timeline { name, .. } => (name, vec![("", name)]),
                Directive::Demo { off, on, .. } => (DEMO, zip(player::SIDES, [off, on]).collect()),
                _ => continue,
            };
            let at = found.range.start;
            let id = &places.get(&page.key(placed), page, library)?.id;
            for (side, name) in stories {
                let key = page.key(name);
                let timeline = library.find(&key)?.timeline()?;
                figures.push(Figure { at, key, timeline, id, side });
            }
        }
        // 手の少ない図には、1 手ずつ動かすしかけがない。
        figures.retain(|figure| player::is_long(figure.timeline));
        Ok(Figures(figures))
    }

    /// 原稿の `at` のところにある `words` を、
    /// 筋書き `key` のいちばん近い図を手 `step` へ動かすリンクにする。
    /// 動かせる図がページになければ `None`。
    ///
    /// 下線は、その手で動いたクライアントの色になる。
    #[must_use]
    pub(super) fn link(&self, at: usize, key: &str, step: usize, words: &str) -> Option<String> {
        let own = self.0.iter().filter(|figure| figure.key == key);
        let Figure { timeline, id, side, .. } = own.min_by_key(|figure| figure.at.abs_diff(at))?;
        let tone = timeline.mover(step).and_then(|lane| lane.tone);
        let tone = tone.map(|tone| format!(" tl-{tone}")).unwrap_or_default();
        // `data-at` は、ふつうの図では `5`、デモでは `5:on` の形になる。
        let side = if side.is_empty() { String::new() } else { format!(":{side}") };
        Some(format!(r##"<a class="at{tone}" href="#{id}" data-at="{step}{side}">{words}</a>"##))
    }
}
