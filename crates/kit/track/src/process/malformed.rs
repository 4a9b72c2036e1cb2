//! プロトコルにない行の、どのフィールドがどう誤っているかを述べる。

use crate::api::protocol::Name;
use crate::engine::{Cause, Failure};

/// 行の初めの語と、そのあとに並ぶものの、ひな型での名前。
const FIELDS: [(&str, &[&str]); 12] = [
    ("ACQUIRE", &["name"]),
    ("RENEW", &["name", "token"]),
    ("RELEASE", &["name", "token"]),
    ("WRITE", &["token", "value"]),
    ("REGISTER", &["token"]),
    ("APPLY", &["token", "value", "order"]),
    ("GRANTED", &["token", "left"]),
    ("BUSY", &["holder", "token", "left"]),
    ("VALUE", &["value"]),
    ("STALE", &["max"]),
    ("SHIP", &["quantity", "key"]),
    ("SLEEP", &["duration"]),
];
/// 値がないことを、それぞれの言語が文字列にしたもの。
const ABSENT: [&str; 5] = ["", "undefined", "null", "None", "nil"];

/// `who` の送ってきた `line` を読めないわけ。
pub(super) fn describe(who: &str, line: &str) -> Failure {
    let mut cause = Cause::Other;
    let reason = if line.contains("Promise") {
        "Promise が混じっている。io の操作には await をつけ、handle は async にしない。".to_owned()
    } else if ABSENT.contains(&line) {
        "値がない。handle は、どの分岐でも応答を return する。".to_owned()
    } else if line.starts_with("APPEND") {
        "ディスクの記録には、0 以上の整数しか書けない。".to_owned()
    } else if let Some(reason) = wrong_field(line) {
        reason
    } else {
        cause = Cause::Spelling;
        "リクエストと応答の書き方を確かめる。".to_owned()
    };
    // 長い行は、先頭の 100 文字だけを引く。
    let sentence = format!("{who}が、プロトコルにない行 `{line:.100}` を送ってきた。{reason}");
    Failure { cause, sentence }
}

/// `line` の、初めに誤っているフィールドを述べる文。
fn wrong_field(line: &str) -> Option<String> {
    // 空の名前も 1 語に数えるので、空白の 1 つごとに分ける。
    let mut words = line.split(' ');
    let kind = words.next()?;
    let (_, fields) = FIELDS.iter().find(|(it, _)| *it == kind)?;
    let mut words: Vec<&str> = words.collect();
    if words.len() > fields.len() {
        let fields = fields.join("、");
        return Some(format!("{fields} のどれかに、空白を含む文字列かオブジェクトが入っている。"));
    }
    // 行の終わりの空の名前は、改行と一緒に除かれている。
    words.resize(words.len().max(1), "");
    fields
        .iter()
        .zip(words)
        .find_map(|(field, word)| Some(format!("{kind} の {field} {}", complaint(field, word)?)))
}

/// `field` が `word` であってはならないなら、そのわけ。
fn complaint(field: &str, word: &str) -> Option<&'static str> {
    if matches!(field, "name" | "holder") {
        if word.is_empty() {
            return Some("が空である。");
        }
        let too_long =
            "は、32 バイトまでである。重ならない名前は、UUID でなく io の unique で作る。";
        return word.parse::<Name>().is_err().then_some(too_long);
    }
    if word.parse::<u64>().is_ok() {
        return None;
    }
    Some(match word.parse::<f64>() {
        _ if ABSENT.contains(&word) => "に、値が入っていない。まだ使わない数には、0 を入れる。",
        Ok(number) if number.is_nan() => {
            "が NaN である。undefined を計算に使っていないか、フィールドの名前と初期値を確かめる。"
        }
        Ok(..0.0) => "が負である。送れるのは、0 以上の数だけである。",
        Ok(_) if matches!(field, "left" | "duration") => {
            "は、ミリ秒の整数で書く。0.1 秒なら 100 で、割り算や掛け算の端数は切り捨てる。"
        }
        _ => "には、0 以上の整数しか書けない。",
    })
}
