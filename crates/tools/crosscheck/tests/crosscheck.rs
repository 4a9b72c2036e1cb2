//! 本の探索と stateright が、同じモデルについて、同じ状態の数と最短の手数を答える。

use crosscheck::{Compared, count};
use explore::model::{Design, Properties, Property, Shop};
use model_check::{StopReason, check};

#[test]
#[ignore = "2 つの検査器で探索する"]
fn weekly_both_count_the_same_states_and_find_counterexamples_of_the_same_length() {
    let both = |design| [1, 2].map(|writes| Shop { design, grants: 2, orders: 3, writes });
    for model in Design::ALL.into_iter().flat_map(both) {
        let compared = |property| count(Compared { model, monitor: Properties, property });
        let ours = check(&model, &Properties, 1_000_000, |_| false);
        assert_eq!(ours.end, StopReason::Complete, "{model:?}");
        let theirs = compared(None);
        assert_eq!((ours.states, ours.depth), (theirs.states, theirs.depth), "{model:?}");
        for property in [Property::OneBeliever, Property::NeverGoBack, Property::NoLostUpdate] {
            let shortest = ours.path(property as usize).map(<[_]>::len);
            assert_eq!(
                shortest,
                compared(Some(property as usize)).shortest,
                "{model:?} {property:?}"
            );
        }
    }
}
