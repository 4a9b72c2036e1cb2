//! 打ち間違えた名前に、近い名前を添える。

use chart::escape_for_display;
use strsim::jaro_winkler;

/// 名前の近さの下限。これより遠い名前は、書き間違いの候補に挙げない。
const NEAR: f64 = 0.8;
/// 近い名前を挙げる数。
const CANDIDATES: usize = 3;

/// 知らない名前だということと、`names` のうち近いもの。直し方は、呼ぶ側が続ける。
#[must_use]
pub(crate) fn no_such(kind: &str, key: &str, names: &[String]) -> String {
    let key = escape_for_display(key);
    format!("{key} という{kind}はない。{}", near(&key, names))
}

/// `names` のうち、`key` に近いものを知らせる文。なければ空である。
pub(crate) fn near(key: &str, names: &[String]) -> String {
    let candidates = candidates(key, names);
    if candidates.is_empty() {
        return String::new();
    }
    format!("近い名前は {} である。", candidates.join("、"))
}

/// 近い順に並べた候補。章の名前は長く、どれも似て見えるので、後ろの名前の近さで選び、
/// 全体の近さで並べる。
fn candidates<'a>(key: &str, names: &'a [String]) -> Vec<&'a str> {
    let last_part = |name: &str| jaro_winkler(without_chapter(key), without_chapter(name));
    let whole = |name: &str| jaro_winkler(key, name);
    let mut found: Vec<&str> = names.iter().map(String::as_str).collect();
    found.retain(|name| last_part(name) >= NEAR);
    found.sort_by(|a, b| {
        let by_last_part = last_part(b).total_cmp(&last_part(a));
        by_last_part.then(whole(b).total_cmp(&whole(a))).then(a.cmp(b))
    });
    found.truncate(CANDIDATES);
    found
}

/// `章::名前` か `章/名前` の、後ろの名前。
fn without_chapter(name: &str) -> &str {
    name.rsplit([':', '/']).next().unwrap_or_default()
}
