//! HTML を読み書きする小さな関数。

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use anyhow::{Context as _, Result};
use scraper::ElementRef;

/// 仕上げる前のリンクにつける、紙ではページ番号を添えるという印。
pub(crate) const PAGED: &str = "paged";

/// 名前 `anchor` へのリンク。
/// 行き先が本に載るかはまだ分からないので、`Book::linked` があとで `<a>` に仕上げる。
pub(crate) fn reference(anchor: &str, words: &str) -> String {
    format!("<ref {anchor} plain>{words}</ref>")
}

/// [`reference()`] と同じで、紙ではページ番号を添える。
pub(crate) fn paged_reference(anchor: &str, words: &str) -> String {
    format!("<ref {anchor} {PAGED}>{words}</ref>")
}

/// `text` を、XML の本文にも属性にも書けるようにする。
pub(crate) fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// `element` の中の文字。
pub(crate) fn text(element: ElementRef) -> String {
    element.text().collect::<String>().trim().to_owned()
}

/// `element` にクラス `class` があるか。
pub(crate) fn has_class(element: ElementRef, class: &str) -> bool {
    element.attr("class").is_some_and(|all| all.split(' ').any(|it| it == class))
}

/// `element` の中の、タグかクラスが `name` の要素。
pub(crate) fn all<'a>(element: ElementRef<'a>, name: &str) -> impl Iterator<Item = ElementRef<'a>> {
    element
        .descendent_elements()
        .filter(move |it| it.value().name() == name || has_class(*it, name))
}

/// `within` の中で、タグかクラスが `name` の、初めの要素。
pub(crate) fn first<'a>(within: ElementRef<'a>, name: &str) -> Result<ElementRef<'a>> {
    all(within, name).next().with_context(|| format!("ビルドしたページに {name} がない"))
}

/// ページ `page` の `id` に、本の全体で重ならない ASCII の名前をつける。
/// `id` が空なら、ページの先頭を指す。
pub(crate) fn anchor(page: &str, id: &str) -> String {
    let mut hasher = DefaultHasher::new();
    (page, id).hash(&mut hasher);
    format!("x{:x}", hasher.finish())
}
