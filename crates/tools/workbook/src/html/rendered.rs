//! ビルドした HTML から、検査に要るものを取り出す。

use std::collections::BTreeSet;

use html5ever::tokenizer::{Tag, TagKind, Token};

use crate::html::tokens::tokenize;

/// 文字をそのまま見せる要素。この中の `**` は誤りではない。
const VERBATIM: [&str; 4] = ["code", "pre", "script", "style"];

/// 1 つのページから取り出したもの。
#[derive(Default)]
pub(crate) struct Rendered {
    /// 飛び先になる id
    pub ids: BTreeSet<String>,
    /// `href` と `src`
    pub links: Vec<String>,
    /// コードの外の文
    pub texts: Vec<String>,
    /// `<strong>` の中の `<strong>` にある文。強調の組み合わせが取り違えられた印
    pub doubly_strong: Vec<String>,
    /// リンクの起点を変える `<base>` があるか
    pub has_base: bool,
}

/// HTML を読む。
#[must_use]
pub(crate) fn read(html: &str) -> Rendered {
    let mut state = State::default();
    for (token, _) in tokenize(html) {
        match token {
            Token::TagToken(tag) => state.tag(&tag),
            Token::CharacterTokens(text) => state.text.push_str(&text),
            _ => {}
        }
    }
    state.end_text();
    state.rendered
}

/// ページを読んでいる途中の状態。
#[derive(Default)]
struct State {
    rendered: Rendered,
    /// 開いている [`VERBATIM`] の要素の数
    verbatim: usize,
    /// 開いている `<strong>` の数
    strong: usize,
    /// 直前のタグから続く文字
    text: String,
}

impl State {
    /// タグを 1 つ読み、開いている要素の数を更新する。
    fn tag(&mut self, tag: &Tag) {
        // ここまでの文字はこのタグの手前にあるので、数を更新する前に片付ける。
        self.end_text();
        let name: &str = &tag.name;
        let opens = tag.kind == TagKind::StartTag;
        // 対のない終わりのタグがあっても、0 より減らさない。
        let step = |count: usize| if opens { count + 1 } else { count.saturating_sub(1) };
        if VERBATIM.contains(&name) {
            self.verbatim = step(self.verbatim);
        }
        if name == "strong" {
            self.strong = step(self.strong);
        }
        if opens {
            self.attributes(name, tag);
        }
    }

    /// 要素 `name` の属性から、飛び先とリンクを集める。
    fn attributes(&mut self, name: &str, tag: &Tag) {
        for attribute in &tag.attrs {
            let value = attribute.value.to_string();
            match (name, &*attribute.name.local) {
                (_, "id") => {
                    self.rendered.ids.insert(value);
                }
                ("base", "href") => self.rendered.has_base = true,
                (_, "href" | "src") => self.rendered.links.push(value),
                _ => {}
            }
        }
    }

    /// たまった文字を、コードの外の文なら記録する。
    fn end_text(&mut self) {
        let text = std::mem::take(&mut self.text);
        if self.verbatim > 0 || text.trim().is_empty() {
            return;
        }
        if self.strong > 1 {
            self.rendered.doubly_strong.push(text.trim().to_owned());
        }
        self.rendered.texts.push(text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_checks_need_is_extracted() {
        let rendered = read(
            r##"<title>題</title><h1 id="題">題</h1><a href="a.html#%E9%A1%8C">次</a>
            <script>"<a href='x'>**</a>"</script><code>**</code><p>**残り</p>"##,
        );
        assert_eq!(rendered.ids.iter().collect::<Vec<_>>(), ["題"]);
        assert_eq!(rendered.links, ["a.html#%E9%A1%8C"]);
        assert_eq!(rendered.texts, ["題", "題", "次", "**残り"]);
    }
}
