//! 章の図と表を、名前で引く。

use chart::Timeline;
use golden::{Chapter, TimelineSource};

#[test]
fn an_unknown_name_comes_with_the_names_of_the_chapter() {
    let source = |name| TimelineSource::model(name, || Timeline::new("題", "秒", Vec::new()));
    let timelines = ["crash", "ways_1_2", "pause"].map(source).into();
    let chapter = Chapter { timelines, ..Chapter::default() };
    assert_eq!(
        chapter.show("\u{1b}").unwrap_err().to_string(),
        r"\u{1b} という図や表はない。この章にあるのは、crash、pause である。"
    );
}
