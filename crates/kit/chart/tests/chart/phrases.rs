//! 行を折ってよいところ。

use chart::{mark_phrases, phrases};

/// `|` で切れ目を示した `wanted` が、そのとおりに分かれることを確かめる。
fn assert_breaks(wanted: &[&str]) {
    for wanted in wanted {
        assert_eq!(&phrases(&wanted.replace('|', "")).join("|"), wanted);
    }
}

#[test]
fn a_number_stays_with_its_unit_and_its_particle() {
    assert_breaks(&[
        "B の|更新が|消え、|92 のはずの|在庫が |97 になった",
        "3598 秒の|停止",
        "700 ミリ秒の|遅延",
        "残り |0 秒",
        "第 3 章の |2 か所",
        "再起動で |A を|忘れる",
    ]);
}

#[test]
fn a_number_without_a_unit_stays_with_its_noun_and_its_comparison() {
    assert_breaks(&[
        "トークン 1 は |2 より|古い",
        "A |トークン 1 |期限 10",
        "576 >= 143 |なので|受理",
        "83 ≠ 27 |なので|拒否",
    ]);
}

#[test]
fn a_word_is_not_broken_at_its_okurigana() {
    assert_breaks(&[
        "巻き戻りで|記録を|失う",
        "持ち主が|読んでやり直す",
        "古い|エポック",
        "",
        " ",
        "あ",
    ]);
}

#[test]
fn marked_text_can_break_between_phrases_only() {
    let marked = mark_phrases("消失: 97 になった。正しくは 92 で");
    assert_eq!(marked, "消失: 97\u{a0}になった。\u{200b}正しくは 92\u{a0}で");
}
