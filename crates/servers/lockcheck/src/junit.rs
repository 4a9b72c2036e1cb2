//! 合否の一覧を、JUnit の XML にする。

use report_card::Mark::*;
use report_card::{Card, Check};

/// 判定できなかったものは error、未実施と既知の不合格は skipped になる。
/// failure には、成績表の全文を添える。
pub(crate) fn render(card: &Card, checks: &[Check]) -> String {
    let count = |mark| checks.iter().filter(|it| it.mark == mark).count();
    let [failures, errors, skipped] = [Failed, Undecided, NotTried].map(count);
    let name = escape(&card.title());
    let tests = checks.len();
    let text = escape(&card.text());
    let cases: String = checks.iter().map(|it| case(it, &text)).collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="{name}" tests="{tests}" failures="{failures}" errors="{errors}" skipped="{skipped}">
{cases}</testsuite>
"#
    )
}

fn case(check: &Check, detail: &str) -> String {
    let message = escape(&check.message);
    let body = match check.mark {
        Passed => String::new(),
        NotTried => format!(r#"<skipped message="{message}"/>"#),
        Undecided => format!(r#"<error message="{message}"/>"#),
        Failed => format!(r#"<failure message="{message}">{detail}</failure>"#),
    };
    format!("<testcase classname=\"lockcheck\" name=\"{}\">{body}</testcase>\n", check.name)
}

fn escape(text: &str) -> String {
    let mut escaped = String::new();
    // `String` への書き込みは失敗しない。
    let _ = pulldown_cmark_escape::escape_html(&mut escaped, text);
    escaped
}
