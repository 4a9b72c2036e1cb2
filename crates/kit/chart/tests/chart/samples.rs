//! 固定した見本。規則のテストでは決まらない、座標のすべてを押さえる。変わったら、絵を見て確かめる。

use chart::Timeline;

use crate::examples::shapes;

fn pin(name: &str, timeline: &Timeline) {
    insta::assert_snapshot!(format!("{name}.horizontal"), timeline.horizontal());
    insta::assert_snapshot!(format!("{name}.vertical"), timeline.vertical());
}

#[test]
fn each_small_shape_is_pinned() {
    for (name, timeline) in shapes() {
        insta::assert_snapshot!(format!("{name}.text"), timeline.text());
        pin(name, &timeline);
    }
    pin("kitchen", &crate::invented::kitchen());
}

/// 章の筋書きにはない組み合わせ。
/// でたらめに作った二万の図から、描くところを 1 か所変えると絵の変わるものを選んだ。
#[test]
fn odd_combinations_are_pinned() {
    for (name, json) in [
        ("crossings", include_str!("odd/crossings.json")),
        ("delays", include_str!("odd/delays.json")),
        ("long_words", include_str!("odd/long_words.json")),
        ("band_without_room", include_str!("odd/band_without_room.json")),
    ] {
        pin(name, &Timeline::from_json(json).unwrap());
    }
}
