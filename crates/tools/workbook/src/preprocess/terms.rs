//! 用語集から、用語を説明したところへのリンク。
//!
//! 章は、用語を初めて説明するところを `<dfn>リース</dfn>` と書く。用語集の行は、次のように書く。
//! 漢字の用語には、`data-yomi="…"` で読みを添える。
//!
//! ```text
//! | <dfn id="lease">リース</dfn> | … | [リース](lease.md) |
//! ```
//!
//! 章へのリンクが説明のところまで届くように、ここで両方をつなぐ。

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use regex::Regex;

use crate::html::splicer::Splicer;
use crate::preprocess::numbering::Page;
use crate::system::paths::slashed;

/// 用語集の用語と、それを説明したページ。
pub(super) struct Terms {
    /// `<dfn>` に合う正規表現
    pattern: Regex,
    /// 用語から、用語集での id を引く
    ids: BTreeMap<String, String>,
    /// (ページ, そこで説明している用語)
    explained: BTreeSet<(String, String)>,
}

impl Terms {
    /// すべてのページから集める。
    ///
    /// # Errors
    /// 正規表現の書き方が誤っているとき。
    pub(super) fn collect(pages: &[(Page, String)]) -> Result<Terms> {
        let pattern = Regex::new(
            r#"<dfn(?: id="(?<id>[^"]*)")?(?: data-yomi="[^"]*")?>(?<word>[^<]*)</dfn>"#,
        )?;
        let mut ids = BTreeMap::new();
        let mut explained = BTreeSet::new();
        for (page, markdown) in pages {
            for found in pattern.captures_iter(markdown) {
                let word = found["word"].to_owned();
                // id を持つのは、用語集の行だけである。
                if let Some(id) = found.name("id") {
                    ids.insert(word, id.as_str().to_owned());
                } else {
                    explained.insert((slashed(&page.path), word));
                }
            }
        }
        Ok(Terms { pattern, ids, explained })
    }

    /// 説明したところに id をつけ、用語集のリンクをそこへ向ける。
    pub(super) fn link(&self, markdown: &str) -> String {
        // id が重ならないように、ページで初めての説明にだけつける。
        let mut seen = BTreeSet::new();
        markdown.split_inclusive('\n').map(|line| self.link_line(line, &mut seen)).collect()
    }

    /// 1 行分の [`Terms::link`]。`seen` は、このページでもう id をつけた用語である。
    fn link_line(&self, line: &str, seen: &mut BTreeSet<String>) -> String {
        let mut marked = Splicer::new(line);
        // この行が用語集の行なら、その用語と id。
        let mut glossary_entry = None;
        for found in self.pattern.captures_iter(line) {
            // 用語集にない用語は、そのままにする。
            let Some((word, id)) = self.ids.get_key_value(&found["word"]) else { continue };
            if found.name("id").is_some() {
                glossary_entry = Some((word, id));
            } else if seen.insert(word.clone()) {
                let dfn = format!("<dfn id=\"dfn-{id}\">{word}</dfn>");
                marked.replace(found.get_match().range(), &dfn);
            }
        }
        let line = marked.finish();
        let Some((word, id)) = glossary_entry else { return line };
        self.towards(line, word, id)
    }

    /// 用語集の行 `line` のリンクのうち、説明のあるページを指すものを、説明のところまで延ばす。
    fn towards(&self, mut line: String, word: &str, id: &str) -> String {
        for (page, _) in self.explained.iter().filter(|(_, explained)| explained == word) {
            line = line.replace(&format!("]({page})"), &format!("]({page}#dfn-{id})"));
        }
        line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_glossary_points_to_the_place_of_the_explanation() {
        let chapter = "期限つきの<dfn>リース</dfn>と<dfn>別</dfn>。\n\n<dfn>リース</dfn>\n";
        let row = "| <dfn id=\"lease\" data-yomi=\"りーす\">リース</dfn> | lease | \
                   [章](lease.md)と[別](b.md) |\n";
        let pages = [("lease", chapter), ("glossary", row)]
            .map(|(name, text)| (Page::sample(name, "0"), text.to_owned()));
        let terms = Terms::collect(&pages).unwrap();
        assert_eq!(
            terms.link(chapter),
            "期限つきの<dfn id=\"dfn-lease\">リース</dfn>と<dfn>別</dfn>。\n\n<dfn>リース</dfn>\n"
        );
        assert_eq!(terms.link(row), row.replace("(lease.md)", "(lease.md#dfn-lease)"));
    }
}
