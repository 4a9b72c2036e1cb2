//! 故障の印。

use chart::{Lane, LaneKind, Pen, State, Stop, TimeUnit};

use crate::element::extent;
use crate::parsed::{Form, no_faults};

#[test]
fn a_pause_and_a_delay_tell_their_length_once_they_end() {
    let mut pen =
        Pen::new("題", vec![Lane::new("A", LaneKind::Actor), Lane::new("棚", LaneKind::Store)]);
    pen.end(0);
    pen.fault("A", "遅延", "遅れる。");
    pen.end(100);
    for (time, stop) in [(200, Some(Stop::Paused)), (900, None), (1_000, Some(Stop::Paused))] {
        pen.set_state("A", State::default().stopped(stop));
        if stop.is_some() {
            pen.fault("A", "停止", "止まる。")
        } else {
            pen.say("動く。")
        }
        pen.end(time);
    }
    pen.arrow_since(1, ["A", "棚"], true, "受理");
    pen.say("届く。");
    pen.end(2_560);
    let mut timeline = pen.finish();
    timeline.unit = TimeUnit::Milliseconds;
    let labels = Vec::from_iter(chart::Layout::of(&timeline).faults.into_iter().map(|it| it.label));
    assert_eq!(labels, ["2.5 秒の遅延", "700 ミリ秒の停止", "停止"]);
}

#[test]
fn every_fault_has_a_plate_that_covers_nothing() {
    no_faults(&Form::BOTH, |parsed, found| {
        let shapes =
            parsed.of_classes(&["tl-holds", "tl-believes", "tl-node", "tl-arrow", "tl-badge"]);
        let words = parsed.texts().iter().filter(|it| !it.is("tl-fault-word"));
        let others = Vec::from_iter(shapes.iter().map(extent).chain(words.map(|it| it.area)));
        for fault in &parsed.layout.faults {
            let mut plates = parsed.of_step_and_class(fault.step, "tl-fault");
            plates.retain(|it| it.has_tag_name("rect"));
            let covers = plates.iter().any(|it| others.iter().any(|other| other.meets(extent(it))));
            if plates.is_empty() || covers {
                found.push(fault.label.clone());
            }
        }
    });
}
