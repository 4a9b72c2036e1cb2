//! 成績表をファイルにする形式と、前の成績表との比較。

use std::fmt::Write as _;

use chart::Status;
use report_card::{Card, Outcome, ReadError, Scenario, Verdict};
use serde::{Deserialize, Serialize};

/// 図の色と線は、本と同じものを使う。
const STYLE: &str =
    concat!(include_str!("../../../../theme/timeline.css"), include_str!("report.css"));

/// 差分を読めるよう、結果、実行、操作の 1 つごとに行を改めた JSON。
pub(crate) fn json(value: &impl Serialize) -> serde_json::Result<String> {
    // 文字列の中の引用符はエスケープされているので、この並びは文字列の中には現れない。
    let compact = serde_json::to_string(value)?;
    Ok(compact
        .replace(r#"{"scenario":"#, "\n{\"scenario\":")
        .replace(r#"{"called":"#, "\n  {\"called\":")
        + "\n")
}

fn escape(text: &str) -> String {
    let mut escaped = String::new();
    let _ = pulldown_cmark_escape::escape_html(&mut escaped, text);
    escaped
}

/// 外のファイルもスクリプトも使わない、1 つのページ。
pub(crate) fn html(card: &Card) -> String {
    let title = escape(&card.title());
    let paragraphs =
        |lines: &[String]| format!("<p>{}</p>", escape(&lines.join("\n")).replace('\n', "<br>"));
    let rows: String = card
        .rows()
        .into_iter()
        .map(|(guarantee, outcome)| {
            html_row(guarantee.title(), outcome, &card.remarks(guarantee, outcome))
        })
        .collect();
    let mut detailed: Vec<&Outcome> = card.results.iter().filter(|it| it.needs_detail()).collect();
    detailed.sort_by_key(|it| std::cmp::Reverse(it.verdict));
    let details: String = detailed.into_iter().map(|it| html_detail(card, it)).collect();
    format!(
        r#"<!DOCTYPE html>
<html lang="ja"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<link rel="icon" href="data:,"><title>{title}</title><style>{STYLE}</style></head>
<body><main><h1>{title}</h1>{}
<table><thead><tr><th>保証</th><th>判定</th><th>見つけたこと</th></tr></thead><tbody>
{rows}</tbody></table>{}
<p class="dim">図の破線の帯は持っているつもりの間を、しま模様は停止を、⊘ は拒否を表す。波線は、そこに添えたミリ秒の数だけ時間を省いている。</p>
{details}</main></body></html>
"#,
        paragraphs(&card.conditions()),
        paragraphs(&card.conclusion()),
    )
}

fn html_row(title: &str, outcome: &Outcome, remark: &str) -> String {
    let (verdict, mut remark) = (outcome.verdict, escape(remark));
    let class = match verdict.status() {
        Some(Status::Harmful) => "harmful",
        Some(Status::Safe) => "safe",
        Some(_) => "dim",
        None => "",
    };
    if outcome.needs_detail() {
        remark = format!(r##"<a href="#{}">{remark}</a>"##, outcome.scenario.name());
    }
    let (sign, word) = (verdict.sign(), verdict.word());
    format!(
        "<tr><th scope=\"row\">{title}</th><td class=\"{class}\">{sign} {word}</td><td>{remark}</td></tr>\n"
    )
}

fn html_detail(card: &Card, outcome: &Outcome) -> String {
    let (name, heading) = (outcome.scenario.name(), escape(&outcome.heading()));
    let words = escape(&(outcome.sentence() + &outcome.circumstances() + &outcome.hint()));
    let mut html = format!("<h2 id=\"{name}\">{heading}</h2><p>{words}</p>");
    if let Some(timeline) = outcome.timeline() {
        let steps = timeline.steps.iter().skip(1);
        let steps: String = steps
            .map(|it| format!("<li>{}: {}</li>", timeline.when(it.time), escape(&it.words)))
            .collect();
        let drawing = timeline.horizontal();
        let _ = write!(
            html,
            r#"<div class="drawing" tabindex="0" role="group" aria-label="{name} の時系列">{drawing}</div><ol>{steps}</ol>"#
        );
    }
    let (page, command) = (outcome.page(), escape(&card.command(outcome)));
    format!(
        "{html}<p>解説は、本の「{}」({})にある。次のコマンドで再現できる。</p><pre>{command}</pre>\n",
        page.title, page.path
    )
}

/// 筋書き 1 つを、テスト 1 つにする。判定できなかったものは error、対象外は skipped になる。
pub(crate) fn junit(card: &Card) -> String {
    let count = |is: fn(Verdict) -> bool| card.results.iter().filter(|it| is(it.verdict)).count();
    let (name, tests, failures) =
        (escape(&card.title()), card.results.len(), count(Verdict::is_failure));
    let (errors, skipped) =
        (count(|it| it == Verdict::Undecided), count(|it| it == Verdict::NotApplicable));
    let cases: String = card.results.iter().map(|it| junit_case(card, it)).collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="{name}" tests="{tests}" failures="{failures}" errors="{errors}" skipped="{skipped}">
{cases}</testsuite>
"#
    )
}

fn junit_case(card: &Card, outcome: &Outcome) -> String {
    let (message, detail) = (escape(&outcome.sentence()), escape(&card.detail(outcome)));
    let body = match outcome.verdict {
        Verdict::Ok => String::new(),
        Verdict::NotApplicable => format!(r#"<skipped message="{message}"/>"#),
        Verdict::Undecided => format!(r#"<error message="{message}">{detail}</error>"#),
        verdict if verdict.is_failure() => {
            format!(r#"<failure message="{message}">{detail}</failure>"#)
        }
        _ => format!("<system-out>{detail}</system-out>"),
    };
    let (class, name) = (outcome.guarantee().title(), outcome.scenario.name());
    format!("<testcase classname=\"{class}\" name=\"{name}\">{body}</testcase>\n")
}

/// `--expect` のファイル。成績表の JSON のうち、判定だけを読む。
#[derive(Deserialize)]
pub(crate) struct Expectation {
    results: Vec<Expected>,
}

#[derive(Deserialize)]
struct Expected {
    scenario: Scenario,
    verdict: Verdict,
}

/// 判定の変わった筋書き。
pub(crate) struct Change {
    scenario: Scenario,
    /// 前の成績表になければ `None`
    before: Option<Verdict>,
    pub(crate) now: Verdict,
}

impl Expectation {
    pub(crate) fn read(json: &str) -> Result<Expectation, ReadError> {
        ReadError::parse(json)
    }

    /// 通知が次の取得の前になるか後になるかは僅差で決まるので、問題なしとリースの限界は区別しない。
    /// 前の成績表にない筋書きは、失敗したか判定できなかったときだけ、変わったとみなす。
    pub(crate) fn changes(&self, card: &Card) -> Vec<Change> {
        let level = |verdict| if verdict == Verdict::Late { Verdict::Ok } else { verdict };
        // 不具合の分かっているロックが random で失敗するかどうかは、応答の時機で決まる。
        let has_failure = self.results.iter().any(|it| it.verdict.is_failure());
        let is_compared = |it: &&Outcome| !(it.scenario == Scenario::Random && has_failure);
        let change = |outcome: &Outcome| {
            let (scenario, now) = (outcome.scenario, outcome.verdict);
            let before =
                self.results.iter().find(|it| it.scenario == scenario).map(|it| it.verdict);
            let is_changed = before.map_or(now >= Verdict::Undecided, |it| level(it) != level(now));
            is_changed.then_some(Change { scenario, before, now })
        };
        card.results.iter().filter(is_compared).filter_map(change).collect()
    }
}

pub(crate) fn describe(changes: &[Change]) -> String {
    if changes.is_empty() {
        return "\n--expect の成績表から、判定は変わっていない。\n".to_owned();
    }
    let line = |it: &Change| {
        format!(
            "  {}: {} → {}\n",
            it.scenario.name(),
            it.before.map_or("記録なし", Verdict::word),
            it.now.word()
        )
    };
    let lines: String = changes.iter().map(line).collect();
    format!(
        "\n--expect の成績表から判定が変わったので、原因を調べ、意図した変化なら --json で保存し直す。\n{lines}"
    )
}
