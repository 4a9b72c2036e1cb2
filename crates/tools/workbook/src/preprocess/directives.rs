//! 原稿の中の書き方。コードブロック・インラインコード・HTML コメントの中では働かない。
//! ただし、1 つの値だけを一重の `` ` `` で囲んだものは、コードの体裁の値になる。
//! 書き方そのものを見せるときは、二重の `` `` `` で囲む。
//!
//! | 書き方 | 置かれるもの |
//! |---|---|
//! | `{{#timeline 章::名前 キャプション}}` | 図 |
//! | `{{#demo 章::名前 章::名前 キャプション \| 結び \| 結び}}` | 2 つの筋書きを見比べるデモ |
//! | `{{#table 章::名前 キャプション}}` | 表 |
//! | `{{#drawing 章::名前 キャプション}}` | 絵 |
//! | `{{#diagram 章::名前 キャプション}}` | 概念図 |
//! | `{{#command cargo test -p lease}}` | コマンドと、その出力の記録 |
//! | `{{#about 前提の文}}` | この章を読む時間と作る時間。章の題の次に書く |
//! | `{{#minutes 章 章+}}` | 章を読む時間の合計。`+` をつけた章は、作る時間も足す |
//! | `{{#transcript 名前}}` | 読者が打つコマンドと、その出力の記録(`tests/track`) |
//! | `{{#code 2 lock.rs acquire grant}}` | 挙げた関数の解答。`state` は、型の宣言と初期化を指す |
//! | `{{#change 4 worker.rs run process}}` | 挙げた関数の解答の、前のステップからの変更 |
//! | `{{#exercise 章/名前}}` | 演習の、コマンド、畳んだヒント、解答へのリンク |
//! | `{{#level 名前}}` | プレイグラウンドのパズル |
//! | `{{#levels}}` | 章に置いたパズルの一覧 |
//! | `{{#slider 名前}}` | つまみで動かす図 |
//! | `{{#part 章 問い}}` | その章から始まる部の題と、問いと、章の一覧 |
//! | `{{#ref 章::名前}}` | 「図 4-1」「表 4-1」というリンク。ページのデモは `{{#ref 章::demo}}` |
//! | `{{#ref 章::名前 手}}` | 「図 4-1 の 5 手目」というリンク。同じページの図なら、その手へ動かす |
//! | `{{=章::名前 手 項目}}` | 筋書きの、その手の値 |
//! | `{{=章::名前 行 列}}` | 表のセル。1 から数えた番号か、見出しの言葉で指す |
//!
//! `#ref`、`#minutes`、`=` のほかは、1 行に単独で書く。
//!
//! 概念図は、`book/diagrams/章/名前.svg` か、章が固定したものである。値の項目には、時刻と判定の
//! ほか、持ち主、期限、トークンなどの事実を書ける。
//!
//! 筋書きの値は、その図が同じページにあれば、図をその手へ動かすリンクになる。見出しとリンクの
//! 中ではならない。ほかのところでも、`{{=!章::名前 手 項目}}` と書けば、ただの文字になる。
//!
//! `章::` を省くと、ページと同じ名前の章になる。mdBook 自身の `{{#include}}` などは、この前に
//! mdBook が置き換える。

use std::ops::Range;

use anyhow::{Context as _, Result, bail, ensure};
use mdbook_markdown::pulldown_cmark::{Event, Tag};
use regex::Regex;

use crate::html::typography;

/// 1 つの書き方。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Directive<'a> {
    /// 図
    Timeline {
        /// 筋書きの名前
        name: &'a str,
        /// キャプション
        caption: &'a str,
    },
    /// デモ
    Demo {
        /// 初めに見せる筋書きの名前
        off: &'a str,
        /// 見比べる筋書きの名前
        on: &'a str,
        /// キャプション
        caption: &'a str,
        /// 持ち帰る文の 2 つの半分。それぞれの筋書きの、最後の手で見せる
        lessons: [&'a str; 2],
    },
    /// 表
    Table {
        /// 表の名前
        name: &'a str,
        /// キャプション
        caption: &'a str,
    },
    /// 絵
    Drawing {
        /// 絵の名前
        name: &'a str,
        /// キャプション
        caption: &'a str,
    },
    /// 概念図
    Diagram {
        /// 概念図の名前
        name: &'a str,
        /// キャプション
        caption: &'a str,
    },
    /// コマンド
    Command {
        /// 端末に打つ文字列
        line: &'a str,
    },
    /// 章にかかる時間と前提
    About {
        /// 前提を述べる文
        needs: &'a str,
    },
    /// 章を読む時間の合計
    Minutes {
        /// 空白で区切った章の名前
        chapters: &'a str,
    },
    /// 読者のプロジェクトで打つコマンド
    Transcript {
        /// 記録の名前
        name: &'a str,
    },
    /// ステップの解答
    Change {
        /// ステップの番号
        step: &'a str,
        /// ファイルの名前
        file: &'a str,
        /// 空白で区切った、関数の名前
        names: &'a str,
        /// 前のステップからの変更に、印をつけるか
        is_diff: bool,
    },
    /// 演習
    Exercise {
        /// `章/名前`
        key: &'a str,
    },
    /// プレイグラウンドのパズル
    Level {
        /// パズルの名前
        id: &'a str,
    },
    /// 章に置いたパズルの一覧
    Levels,
    /// つまみで動かす図
    Slider {
        /// 図の名前
        id: &'a str,
    },
    /// 部の案内
    Part {
        /// 部の先頭の章の名前
        first: &'a str,
        /// その部が答える問い
        question: &'a str,
    },
    /// 図や表へのリンク
    Ref {
        /// 筋書きか表の名前
        name: &'a str,
    },
    /// 図の 1 手へのリンク
    Step {
        /// 筋書きの名前
        name: &'a str,
        /// 手の番号
        step: usize,
    },
    /// 文の中の値
    Value {
        /// 筋書きか表の名前
        name: &'a str,
        /// 手と項目、または行と列
        position: &'a str,
    },
}

impl Directive<'_> {
    /// 1 行に単独で書くものか。
    pub(super) fn is_block(&self) -> bool {
        use Directive::{Minutes, Ref, Step, Value};
        !matches!(self, Ref { .. } | Step { .. } | Value { .. } | Minutes { .. })
    }
}

/// 原稿の中で見つけた書き方。
#[derive(Debug)]
pub struct Found<'a> {
    /// 原稿の中の範囲。インラインコードの値では、それを囲む `` ` `` も含む
    pub range: Range<usize>,
    /// 書かれたままの文字列
    pub text: &'a str,
    /// 意味
    pub directive: Directive<'a>,
    /// インラインコードの中か。そこでは文字参照が効かない
    pub in_code: bool,
    /// リンクにしないか。見出しやリンクの中にあるときと、`{{=!…}}` と書かれたときである
    pub is_bare: bool,
}

/// 原稿から、書き方を出てくる順に取り出す。
///
/// # Errors
/// 知らない書き方、足りない引数、行の途中に置かれた図や表。
pub fn scan(markdown: &str) -> Result<Vec<Found<'_>>> {
    let pattern = Regex::new(r"\{\{(#|=)[^\n]*?\}\}")?;
    let ranges = Ranges::of(markdown);
    let mut found = Vec::new();
    for hit in pattern.find_iter(markdown) {
        // `all` のうち、この書き方を含む範囲。
        let enclosing =
            |all: &[Range<usize>]| all.iter().find(|range| range.contains(&hit.start())).cloned();
        if enclosing(&ranges.inert).is_some() {
            continue;
        }

        let text = hit.as_str();
        let parsed = parse(text).with_context(|| format!("{text} を読めない"))?;
        // mdBook が置き換える書き方には、触らない。
        let Some(directive) = parsed else { continue };
        if directive.is_block() && !stands_alone(markdown, &hit.range()) {
            bail!("{text} が行の途中にある。1 行に単独で書く。");
        }

        let is_bare = enclosing(&ranges.bare).is_some() || text.starts_with("{{=!");
        // インラインコードの値は、囲んでいる `` ` `` ごと置き換える。
        let code = enclosing(&ranges.values);
        let in_code = code.is_some();
        let range = code.unwrap_or(hit.range());
        found.push(Found { range, text, directive, in_code, is_bare });
    }
    Ok(found)
}

/// 原稿のうち、書き方の扱いが変わる範囲。
#[derive(Default)]
struct Ranges {
    /// コードとコメント。ここに書かれたものは、書き方の説明とみなして触らない
    inert: Vec<Range<usize>>,
    /// 1 つの値だけのインラインコード
    values: Vec<Range<usize>>,
    /// 見出しとリンク。中にリンクを置けない
    bare: Vec<Range<usize>>,
}

impl Ranges {
    /// 原稿を Markdown として読み、範囲を集める。
    fn of(markdown: &str) -> Ranges {
        let mut ranges = Ranges::default();
        for (event, range) in typography::parser(markdown).into_offset_iter() {
            let source = &markdown[range.clone()];
            match event {
                Event::Code(_) if is_value(source) => ranges.values.push(range),
                Event::Start(Tag::Heading { .. } | Tag::Link { .. }) => ranges.bare.push(range),
                Event::Code(_) | Event::Start(Tag::CodeBlock(_)) => ranges.inert.push(range),
                Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_)
                    if source.trim_start().starts_with("<!--") =>
                {
                    ranges.inert.push(range);
                }
                _ => {}
            }
        }
        ranges
    }
}

/// インラインコード `source` の中身が、1 つの値だけか。
fn is_value(source: &str) -> bool {
    let inner = source.strip_prefix("`{{=").and_then(|rest| rest.strip_suffix("}}`"));
    inner.is_some_and(|inner| !inner.contains("}}"))
}

/// `range` のある行に、ほかには空白しかないか。
fn stands_alone(markdown: &str, range: &Range<usize>) -> bool {
    let before = markdown[..range.start].rsplit('\n').next().unwrap_or_default();
    let after = markdown[range.end..].split('\n').next().unwrap_or_default();
    before.trim().is_empty() && after.trim().is_empty()
}

/// 1 つの書き方を読む。mdBook のものなら `None`。
fn parse(text: &str) -> Result<Option<Directive<'_>>> {
    let inner = text.trim_start_matches("{{").trim_end_matches("}}");
    if let Some(value) = inner.strip_prefix('=') {
        // `!` は、リンクにしない印である。`scan` が読むので、ここでは捨てる。
        let (name, position) = split(value.trim_start_matches('!'));
        ensure!(
            position.contains(char::is_whitespace),
            "名前・手・項目の 3 つを空白で区切って書く"
        );
        return Ok(Some(Directive::Value { name, position }));
    }
    let (word, rest) = split(inner.strip_prefix('#').unwrap_or(inner));
    let directive = match word {
        "timeline" => {
            captioned(rest).map(|(name, caption)| Directive::Timeline { name, caption })?
        }
        "demo" => demo(rest)?,
        "table" => captioned(rest).map(|(name, caption)| Directive::Table { name, caption })?,
        "drawing" => captioned(rest).map(|(name, caption)| Directive::Drawing { name, caption })?,
        "diagram" => captioned(rest).map(|(name, caption)| Directive::Diagram { name, caption })?,
        "exercise" => Directive::Exercise { key: single(rest)? },
        "level" => Directive::Level { id: single(rest)? },
        "levels" => Directive::Levels,
        "slider" => Directive::Slider { id: single(rest)? },
        "part" => part(rest)?,
        "ref" => reference(rest)?,
        "about" => Directive::About { needs: required(rest, "前提の文")? },
        "minutes" => Directive::Minutes { chapters: required(rest, "章の名前")? },
        "transcript" => Directive::Transcript { name: single(rest)? },
        "code" | "change" => change(rest, word == "change"),
        "command" => Directive::Command { line: required(rest, "コマンド")? },
        // mdBook が自分で置き換える。
        "include" | "title" => return Ok(None),
        word => bail!("#{word} という書き方はない。一覧は {} の先頭にある", file!()),
    };
    Ok(Some(directive))
}

/// 初めの語と、残り。
fn split(text: &str) -> (&str, &str) {
    let text = text.trim();
    let (first, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (first, rest.trim())
}

/// 省けない引数。`what` は、省かれたときの文で使う、引数の呼び名である。
fn required<'a>(rest: &'a str, what: &str) -> Result<&'a str> {
    ensure!(!rest.is_empty(), "{what}を書く");
    Ok(rest)
}

/// 名前と、キャプション。
fn captioned(rest: &str) -> Result<(&str, &str)> {
    let (name, caption) = split(rest);
    ensure!(!caption.is_empty(), "名前のあとに、何を見る図や表かを述べるキャプションを書く");
    Ok((name, caption))
}

/// `{{#demo 名前 名前 キャプション | 結び | 結び}}` の引数を読む。
fn demo(rest: &str) -> Result<Directive<'_>> {
    let (off, rest) = split(rest);
    let (on, rest) = split(rest);
    let parts: Vec<&str> = rest.split('|').map(str::trim).collect();
    match parts.as_slice() {
        [caption, first, second] if parts.iter().all(|part| !part.is_empty()) => {
            Ok(Directive::Demo { off, on, caption, lessons: [first, second] })
        }
        _ => bail!(
            "2 つの名前のあとに、キャプションと、\
             それぞれの最後の手で見せる結びの文を | で区切って書く"
        ),
    }
}

/// `{{#part 章 問い}}` の引数を読む。
fn part(rest: &str) -> Result<Directive<'_>> {
    let (first, question) = split(rest);
    ensure!(!question.is_empty(), "部の先頭の章の名前のあとに、その部が答える問いを書く");
    Ok(Directive::Part { first, question })
}

/// `{{#change ステップ ファイル 名前…}}` の引数を読む。足りない引数は、置き換えるときに分かる。
fn change(rest: &str, is_diff: bool) -> Directive<'_> {
    let (step, rest) = split(rest);
    let (file, names) = split(rest);
    Directive::Change { step, file, names, is_diff }
}

/// 図や表へのリンク。手の番号を添えると、図の 1 手へのリンクになる。
fn reference(rest: &str) -> Result<Directive<'_>> {
    let (name, step) = split(rest);
    match step.parse() {
        Ok(step) => Ok(Directive::Step { name, step }),
        // 名前がないか、番号でないものが続いていれば、`single` がエラーにする。
        Err(_) => Ok(Directive::Ref { name: single(rest)? }),
    }
}

/// ほかに何も続かない、1 つの名前。
fn single(rest: &str) -> Result<&str> {
    match split(rest) {
        ("", _) => bail!("名前を書く"),
        (name, "") => Ok(name),
        (_, extra) => bail!("名前のあとの「{extra}」は要らない。消す"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn directives(markdown: &str) -> Vec<Directive<'_>> {
        scan(markdown).unwrap().into_iter().map(|found| found.directive).collect()
    }

    fn refused(markdown: &str) -> String {
        format!("{:#}", scan(markdown).unwrap_err())
    }

    #[test]
    fn directives_are_read_in_order_with_their_arguments() {
        let markdown = "{{#timeline fencing::a 題 と説明}}\n\n{{#table fencing::b 表の題}}\n\n\
            {{#drawing fencing::c 絵の題}}\n\n\
            {{#command cargo test -p fencing}}\n\n\
            {{#exercise fencing/compare}}\n\n\
            次の{{#ref fencing::a}}の{{#ref a 5}}は、時刻 {{=a 5 時刻}}である。\n";
        assert_eq!(
            directives(markdown),
            [
                Directive::Timeline { name: "fencing::a", caption: "題 と説明" },
                Directive::Table { name: "fencing::b", caption: "表の題" },
                Directive::Drawing { name: "fencing::c", caption: "絵の題" },
                Directive::Command { line: "cargo test -p fencing" },
                Directive::Exercise { key: "fencing/compare" },
                Directive::Ref { name: "fencing::a" },
                Directive::Step { name: "a", step: 5 },
                Directive::Value { name: "a", position: "5 時刻" },
            ]
        );
    }

    #[test]
    fn a_demo_names_two_stories_a_caption_and_the_halves_of_a_takeaway() {
        assert_eq!(
            directives("{{#demo a::off on 見る 所 | 壊れる。 | 守る。}}\n"),
            [Directive::Demo {
                off: "a::off",
                on: "on",
                caption: "見る 所",
                lessons: ["壊れる。", "守る。"],
            }]
        );
        for short in ["{{#demo a b}}", "{{#demo a b c | d}}", "{{#demo a b | c | d}}"] {
            let advice = "2 つの名前のあとに、キャプションと、\
            それぞれの最後の手で見せる結びの文を | で区切って書く";
            assert_eq!(refused(short), format!("{short} を読めない: {advice}"));
        }
        assert!(refused("次は {{#demo a b c | d | e}}").contains("1 行に単独で書く"));
    }

    #[test]
    fn a_value_inside_a_table_cell_is_read() {
        let markdown = "| 列 |\n|---|\n| {{=a 5 時刻}} |\n";
        assert_eq!(directives(markdown), [Directive::Value { name: "a", position: "5 時刻" }]);
    }

    #[test]
    fn code_and_comments_are_left_alone() {
        assert_eq!(directives("```text\n{{#level a::b}}\n```\n"), []);
        assert_eq!(directives("    {{#level a::b}}\n"), []);
        assert_eq!(directives("次の `{{#level a::b}}` と `` {{=a 1 値}} `` の書き方"), []);
        assert_eq!(directives("<!--\n{{#level a::b}}\n-->\n"), []);
        assert_eq!(directives("{{#include a.rs:b}} {{#title 題}}"), []);
    }

    #[test]
    fn code_that_is_only_a_value_is_expanded() {
        let markdown = "値は `{{=a 1 値}}` と {{=a 2 値}}";
        let found = scan(markdown).unwrap();
        assert_eq!(found.iter().map(|one| one.in_code).collect::<Vec<_>>(), [true, false]);
        assert_eq!(markdown.get(found[0].range.clone()), Some("`{{=a 1 値}}`"));
    }

    #[test]
    fn a_value_that_cannot_be_a_link_is_known() {
        let markdown = "# {{=a 1 値}}\n\n{{=a 1 値}} [{{=a 1 値}}](x) {{=!a 1 値}}\n";
        let found = scan(markdown).unwrap();
        let value = Directive::Value { name: "a", position: "1 値" };
        assert!(found.iter().all(|one| one.directive == value));
        let bare: Vec<bool> = found.iter().map(|one| one.is_bare).collect();
        assert_eq!(bare, [true, false, true, true]);
    }

    #[test]
    fn wrong_directives_are_refused() {
        assert_eq!(refused("{{#minutes}}"), "{{#minutes}} を読めない: 章の名前を書く");
        assert_eq!(
            refused("{{#timelin a::b c}}"),
            format!(
                "{{{{#timelin a::b c}}}} を読めない: #timelin という書き方はない。\
                 一覧は {} の先頭にある",
                file!()
            )
        );
        assert_eq!(
            refused("{{#timeline a::b}}"),
            "{{#timeline a::b}} を読めない: \
             名前のあとに、何を見る図や表かを述べるキャプションを書く"
        );
        assert_eq!(
            refused("図は {{#level a::b}} である"),
            "{{#level a::b}} が行の途中にある。1 行に単独で書く。"
        );
        assert_eq!(
            refused("{{=a 5}}"),
            "{{=a 5}} を読めない: 名前・手・項目の 3 つを空白で区切って書く"
        );
        assert_eq!(
            refused("{{#ref a::b c}}"),
            "{{#ref a::b c}} を読めない: 名前のあとの「c」は要らない。消す"
        );
        assert_eq!(refused("{{#command}}"), "{{#command}} を読めない: コマンドを書く");
    }
}
