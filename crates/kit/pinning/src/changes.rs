//! 固定した図のデータと今のデータを比べ、変わった値を挙げる。

use std::collections::BTreeSet;

use serde_json::{Value, json};
use snapshot_format::{Content, Entry};

/// 挙げる値の数の上限。insta の出力と合わせて、端末の 1 画面に収める。
const MOST: usize = 12;

/// `old` から `new` への変化を、1 行に 1 つずつ述べる文。変化がなければ空である。
pub(crate) fn describe(old: Vec<(Entry, Content)>, new: Vec<(Entry, Content)>) -> String {
    let mut lines = Vec::new();
    compare("", &tree(old), &tree(new), &mut lines);
    if lines.is_empty() {
        return String::new();
    }
    let count = lines.len();
    lines.truncate(MOST);
    format!("ページを描くデータが、{count} か所で変わった(前 → 今)。\n{}\n", lines.join("\n"))
}

/// 図の名前から、その中の値を引ける形にする。
fn tree(items: Vec<(Entry, Content)>) -> Value {
    let branch = |(entry, content): (Entry, Content)| {
        let mut value = match content {
            Content::Timeline(timeline) => json!(timeline),
            Content::Table(table) => json!(table),
            Content::Drawing(it) => json!({ "svg": Vec::from_iter(it.svg.split('<')) }),
        };
        value["entry"] = json!(entry);
        (entry.name, value)
    };
    items.into_iter().map(branch).collect()
}

/// `place` にある値が違えば、違う葉を `lines` に足す。片方にない値は、`null` と書く。
fn compare(place: &str, old: &Value, new: &Value, lines: &mut Vec<String>) {
    match (old, new) {
        _ if old == new => {}
        (Value::Object(before), Value::Object(after)) => {
            for key in BTreeSet::from_iter(before.keys().chain(after.keys())) {
                compare(&format!("{place} {key}"), &old[key], &new[key], lines);
            }
        }
        (Value::Array(before), Value::Array(after)) => {
            for at in 0..before.len().max(after.len()) {
                compare(&format!("{place}[{at}]"), &old[at], &new[at], lines);
            }
        }
        // セルの実行がまるごと増減すると、1 行が何画面にもなる。
        _ => lines.push(format!(" {place}: {:.200} → {:.200}", old.to_string(), new.to_string())),
    }
}
