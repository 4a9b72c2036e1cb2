//! ビルドしたページの検査。リンクの飛び先と、置き換えられずに残った記号を見る。
//!
//! 外のサイトへのリンクは、読むときにもビルドするときにも取りに行かない。

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use percent_encoding::percent_decode_str;

use crate::html::rendered::{self, Rendered};
use crate::preprocess::numbering::PLAY_ANCHOR;
use crate::system::files;
use crate::system::paths::{resolve, slashed};

/// 全ページをまとめた、印刷用のページ。文は元のページで検査する。
const PRINT: &str = "print.html";
/// メッセージに添える、前後の字の数。
const AROUND: usize = 15;
/// 文に残っていてはいけない記号と、それを知らせる文の続き。
const STRAY_MARKS: [(&str, &str); 3] = [
    ("**", "に ** が残っている。閉じ忘れなら閉じ、括弧や句点の隣なら <strong>…</strong> で囲む。"),
    ("{{#", "の {{# が置き換えられていない。}} までを 1 行に書く。"),
    ("{{=", "の {{= が置き換えられていない。}} までを 1 行に書く。"),
];

/// `folder` にビルドされた本を検査する。
///
/// # Errors
/// 切れたリンクや、残った記号があるとき。見つけたものすべてを、1 行に 1 つずつ書く。
pub(super) fn check(folder: &Path) -> Result<()> {
    let site = Site::read(folder).context("ビルドした本を読めない")?;
    let mut problems = Vec::new();
    for (path, page) in &site.pages {
        let source = source_name(path);
        for link in page.links.iter().filter(|link| is_internal(link)) {
            let Some(reason) = site.why_broken(path, page, link) else { continue };
            problems.push(format!("{source}: リンク「{}」が切れている。{reason}。", decode(link)));
        }
        if path != Path::new(PRINT) {
            for problem in leftovers(page) {
                problems.push(format!("{source}: {problem}"));
            }
        }
    }
    ensure!(problems.is_empty(), "{}", problems.join("\n"));
    Ok(())
}

/// 読み手が直す原稿の名前。
fn source_name(path: &Path) -> String {
    slashed(&path.with_extension("md"))
}

/// ビルドした本の、すべてのページ。
struct Site {
    folder: PathBuf,
    /// 本のルートからの相対パスで引く
    pages: BTreeMap<PathBuf, Rendered>,
}

impl Site {
    /// `folder` の下のページを、すべて読む。
    fn read(folder: &Path) -> Result<Site> {
        let mut pages = BTreeMap::new();
        for path in files::below(folder, "html")? {
            let page = rendered::read(&files::read(&path)?);
            pages.insert(path.strip_prefix(folder)?.to_owned(), page);
        }
        Ok(Site { folder: folder.to_owned(), pages })
    }

    /// パスが `from` のページ `page` にある `link` が切れていれば、その理由。
    fn why_broken(&self, from: &Path, page: &Rendered, link: &str) -> Option<String> {
        // リンクは「パス#フラグメント」の形である。
        let (target, fragment) = link.split_once('#').unwrap_or((link, ""));
        let target = decode(target);
        if target.starts_with('/') {
            return Some("/ で始めず、ファイルとして開いても届くように、相対パスで書く".into());
        }

        // 本のルートからのパスに直す。パスのないリンクは、同じページの中を指す。
        let path = match target.as_str() {
            "" => Some(from.to_owned()),
            target => resolve(base_folder(from, page), target),
        };
        let Some(path) = path else {
            return Some("本の外を指しているので、本の中のページを指す".into());
        };

        if !self.folder.join(&path).is_file() {
            return Some("飛び先のページがないので、名前を直すか、SUMMARY.md に足す".into());
        }
        self.missing_fragment(&path, &decode(fragment))
    }

    /// ページ `path` に `fragment` の行き先がなければ、その直し方。
    fn missing_fragment(&self, path: &Path, fragment: &str) -> Option<String> {
        if fragment.starts_with(PLAY_ANCHOR) {
            // 設定と手は実行しないと分からない。ほかのページのパズルへは、スクリプトが案内する。
            // パズルの id は、設定(`~`)や手(`/`)より前の部分である。
            let level = fragment.split(['~', '/']).next().unwrap_or_default();
            if self.pages.values().any(|page| page.ids.contains(level)) {
                return None;
            }
            return Some("そのパズルがどのページにもないので、名前を直す".into());
        }
        // 画像など、HTML でないファイルのフラグメントは確かめない。
        let page = self.pages.get(path)?;
        if fragment.is_empty() || page.ids.contains(fragment) {
            return None;
        }
        Some(format!("{} に #{fragment} がないので、# のあとを直す", source_name(path)))
    }
}

/// リンクの起点。`<base>` のあるページ(404)は、本のルートから数える。
fn base_folder<'a>(from: &'a Path, page: &Rendered) -> &'a Path {
    if page.has_base { Path::new("") } else { from.parent().unwrap_or(Path::new("")) }
}

/// スキーム(`https:` など)のないリンクか。
fn is_internal(link: &str) -> bool {
    // パスやフラグメントの中の `:` は、スキームの区切りではない。
    let head = link.split(['/', '?', '#']).next().unwrap_or_default();
    !head.contains(':')
}

/// パーセントエンコードを元に戻す。
fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// 読まれなかった強調と、置き換えられなかった書き方。
fn leftovers(page: &Rendered) -> Vec<String> {
    let mut problems = Vec::new();
    for (mark, problem) in STRAY_MARKS {
        for text in page.texts.iter().filter(|text| text.contains(mark)) {
            problems.push(format!("「{}」{problem}", excerpt(text, mark)));
        }
    }
    for text in &page.doubly_strong {
        problems.push(format!(
            "「{text}」が二重の強調になっている。<strong>…</strong> で、強調する範囲を囲む。"
        ));
    }
    problems
}

/// 記号の前後だけを抜き出す。
fn excerpt(text: &str, mark: &str) -> String {
    let (before, after) = text.split_once(mark).unwrap_or_default();
    let skipped = before.chars().count().saturating_sub(AROUND);
    let before: String = before.chars().skip(skipped).collect();
    let after: String = after.chars().take(AROUND).collect();
    format!("{before}{mark}{after}").replace('\n', " ").trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// (パス, HTML) のページを並べた本の、検査のエラーメッセージ。誤りがなければ「なし」。
    fn problems(pages: &[(&str, &str)]) -> String {
        let folder = tempfile::tempdir().unwrap();
        for (path, html) in pages {
            let path = folder.path().join(path);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, html).unwrap();
        }
        check(folder.path()).map_or_else(|error| error.to_string(), |()| "なし".to_owned())
    }

    #[test]
    fn good_links_pass() {
        let a = r##"<h1 id="題">x</h1><a href="#題">1</a><a href="sub/b.html#%E9%A1%8C">2</a>
            <a href="https://example.com/x">3</a>
            <a href="mailto:a@example.com">4</a><a href="#">5</a>"##;
        let b = r#"<h1 id="題">x</h1><a href="../a.html">1</a>"#;
        assert_eq!(problems(&[("a.html", a), ("sub/b.html", b)]), "なし");
    }

    #[test]
    fn broken_links_are_reported() {
        assert_eq!(
            problems(&[("a.html", r#"<a href="b.html">x</a>"#)]),
            "a.md: リンク「b.html」が切れている。飛び先のページがないので、名前を直すか、\
             SUMMARY.md に足す。"
        );
        assert_eq!(
            problems(&[("a.html", r##"<a href="#%E9%A1%8C">x</a>"##)]),
            "a.md: リンク「#題」が切れている。a.md に #題 がないので、# のあとを直す。"
        );
        assert!(problems(&[("a.html", r#"<a href="../b">x</a>"#)]).contains("本の外を指している"));
        assert!(problems(&[("a.html", r#"<a href="/b">x</a>"#)]).contains("/ で始めず"));
    }

    #[test]
    fn an_address_of_the_playground_needs_its_level_on_some_page() {
        let of = |level: &str| {
            let link = format!(r##"<a href="#play={level}~a=b/c.d">x</a>"##);
            problems(&[("a.html", &link), ("b.html", r#"<div id="play=zombie"></div>"#)])
        };
        assert_eq!(of("zombie"), "なし");
        assert!(of("zombi").contains("そのパズルがどのページにもない"));
    }

    #[test]
    fn stray_marks_are_reported() {
        assert_eq!(
            problems(&[("a.html", "<p>要は**「持つ」**こと</p><code>**</code>")]),
            "a.md: 「要は**「持つ」**こと」に ** が残っている。閉じ忘れなら閉じ、括弧や句点の隣なら \
             <strong>…</strong> で囲む。"
        );
        assert!(problems(&[("a.html", "<p>{{#timeline a</p>")]).contains("置き換えられていない"));
        let nested = problems(&[("a.html", "<strong>a<strong>b</strong>c</strong>")]);
        assert!(nested.starts_with("a.md: 「b」が二重の強調") && !nested.contains('\n'));
    }
}
