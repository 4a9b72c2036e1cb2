//! どの項目も害を起こし、部品を 1 つ直せば、同じ筋書きでも害は起きない。

use track::engine::Properties;
use wrong_locks::CATALOG;

#[test]
fn every_wrong_program_does_its_harm() {
    for entry in CATALOG {
        let story = (entry.story)(&entry.wrong, entry.title);
        let harm = story.harm(Properties::of(&[entry.property]));
        assert!(harm.is_some(), "{}", story.transcript(None));
    }
}

#[test]
fn every_right_program_does_no_harm_in_the_same_story() {
    for entry in CATALOG {
        let story = (entry.story)(&entry.right, entry.title);
        assert_eq!(story.harm(entry.view.properties), None, "{}", story.transcript(None));
    }
}
