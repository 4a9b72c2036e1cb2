//! 探索の範囲、手の決まり。

use std::hash::Hash;

use explore::{Bounds, ClientProtocol, Used, WorldModel, readable, variant};
use fencing::FencedResource;
use lease::LockService;
use model_check::{Label, Limits, Model as _, Narrate as _, NotEnabled};
use read_modify_write::RegisteringResource;
use sim::Action::{self, *};
use sim::Client::{A, B};
use sim::{Lock, Property, PropertyMonitor, Resource, Time, World};

/// 手を選ばないための、いちばん狭い範囲。
const NARROW: Bounds = Bounds {
    grants: 2,
    writes: 1,
    copies: 0,
    horizon: 2,
    pauses: false,
    crashes: false,
    renews: false,
    slow_releases: false,
};

const ANY: ClientProtocol = ClientProtocol { registers: false, checks: false };

fn fenced(length: Time) -> World<LockService, FencedResource> {
    World::with_resource(LockService::new(length), FencedResource::new())
}

/// `actions` のあとで起こりうる手。
fn after<L, R>(
    world: World<L, R>,
    protocol: ClientProtocol,
    bounds: Bounds,
    actions: &[Action],
) -> Vec<Action>
where
    L: Lock + Eq + Hash + 'static,
    R: Resource + Eq + Hash + 'static,
{
    let model = WorldModel { world, protocol, bounds };
    let mut run = model.start();
    for &action in actions {
        assert!(model.step(&mut run, action, &mut Vec::new()), "{action:?}");
    }
    let mut out = Vec::new();
    model.actions(&run, &mut out);
    out
}

#[test]
fn searches_are_pinned() -> anyhow::Result<()> {
    Ok(explore::searches().pin(env!("CARGO_MANIFEST_DIR"))?)
}

#[test]
fn the_first_to_acquire_is_called_a() {
    assert_eq!(after(fenced(2), ANY, NARROW, &[]), [Acquire(A), Tick(1)]);
    let both = [Acquire(A), Acquire(B), Tick(1)];
    assert_eq!(after(fenced(2), ANY, NARROW, &[Acquire(A), Release(A)]), both);
    let spent = [Acquire(A), Release(A), Acquire(B), Release(B)];
    assert_eq!(after(fenced(2), ANY, NARROW, &spent), [Tick(1)]);
}

#[test]
fn a_holder_reads_then_writes_then_only_releases() {
    let with_b = |rest: &[Action]| [rest, &[Acquire(B), Tick(1)]].concat();
    let next = |actions: &[Action]| after(fenced(2), ANY, NARROW, actions);
    assert_eq!(next(&[Acquire(A)]), with_b(&[Read(A), Release(A)]));
    assert_eq!(next(&[Acquire(A), Read(A)]), with_b(&[Release(A), Send(A, 1)]));
    let sent = [Acquire(A), Read(A), Send(A, 1)];
    assert_eq!(next(&sent), [Release(A), Acquire(B), Deliver(A, 1), Tick(1)]);
    let again = [&sent[..], &[Release(A), Acquire(A), Read(A)]].concat();
    let values = [Release(A), Send(A, 2), Deliver(A, 1), Tick(1)];
    assert_eq!(next(&again), values, "番号は、前の保持の書き込みと重ならない");
    let second = [Acquire(A), Release(A), Acquire(B), Read(B)];
    assert_eq!(next(&second), [Release(B), Send(B, 2), Tick(1)]);
}

#[test]
fn a_registering_holder_registers_before_it_reads() {
    let row = || World::with_resource(LockService::new(2), RegisteringResource::new());
    let protocol = ClientProtocol { registers: true, ..ANY };
    let next = |actions: &[Action]| after(row(), protocol, NARROW, actions);
    assert_eq!(next(&[Acquire(A)]), [Register(A), Release(A), Acquire(B), Tick(1)]);
    assert_eq!(next(&[Acquire(A), Register(A)]), [Read(A), Release(A), Acquire(B), Tick(1)]);
}

#[test]
fn a_checking_holder_checks_before_every_write_and_may_write_after_its_deadline() {
    let protocol = ClientProtocol { checks: true, ..ANY };
    let bounds = Bounds { writes: 2, ..NARROW };
    let next = |actions: &[Action]| after(fenced(1).watching_clocks(), protocol, bounds, actions);
    let read = [Acquire(A), Read(A)];
    assert_eq!(next(&read[..1]), [Read(A), Release(A), Acquire(B), Tick(1)]);
    assert_eq!(next(&read), [Check(A), Release(A), Acquire(B), Tick(1)]);
    let checked = [&read[..], &[Check(A)]].concat();
    assert_eq!(next(&checked), [Release(A), Send(A, 1), Acquire(B), Tick(1)]);
    let late = [&checked[..], &[Tick(1)]].concat();
    assert_eq!(next(&late), [Acquire(A), Send(A, 1), Acquire(B), Tick(1)]);
    let sent = [&checked[..], &[Send(A, 1)]].concat();
    assert_eq!(next(&sent), [Check(A), Release(A), Acquire(B), Deliver(A, 1), Tick(1)]);
}

#[test]
fn only_one_holder_stops_at_a_time_and_the_stopped_one_does_nothing_else() {
    let bounds = Bounds { pauses: true, crashes: true, horizon: 2, ..NARROW };
    let next = |actions: &[Action]| after(fenced(1), ANY, bounds, actions);
    assert_eq!(next(&[]), [Acquire(A), Tick(1)], "持っていないクライアントは止まらない");
    let held = [Read(A), Release(A), Pause(A), Crash(A), Acquire(B), Tick(1)];
    assert_eq!(next(&[Acquire(A)]), held);
    let paused = [Acquire(A), Pause(A), Tick(1), Acquire(B)];
    let only_b = [Resume(A), Restart(A), Read(B), Release(B), Tick(1)];
    assert_eq!(next(&paused), only_b);
    let crashed = [Acquire(A), Crash(A), Tick(1), Acquire(B)];
    assert_eq!(next(&crashed), only_b);
    let pauses = Bounds { pauses: true, ..NARROW };
    let alone = [Read(A), Release(A), Pause(A), Acquire(B), Tick(1)];
    assert_eq!(after(fenced(1), ANY, pauses, &[Acquire(A)]), alone);
}

#[test]
fn renewals_slow_releases_and_copies_are_tried_when_asked() {
    let bounds = Bounds { renews: true, slow_releases: true, copies: 1, ..NARROW };
    let next = |actions: &[Action]| after(fenced(2), ANY, bounds, actions);
    let tick = [Tick(1)];
    let held = [Renew(A), Release(A), SendRelease(A)];
    let read = [&held[..], &[Send(A, 1), Acquire(B)], &tick].concat();
    assert_eq!(next(&[Acquire(A), Read(A)]), read);
    let sent = [Acquire(A), Read(A), Send(A, 1)];
    let travelling = [&held[..], &[Acquire(B), Deliver(A, 1), DeliverCopy(A, 1)], &tick].concat();
    assert_eq!(next(&sent), travelling);
    let copied = [&sent[..], &[DeliverCopy(A, 1)]].concat();
    assert_eq!(next(&copied), [&held[..], &[Acquire(B), Deliver(A, 1)], &tick].concat());
    let asked = [Acquire(A), SendRelease(A)];
    let rest = [&[Acquire(A), Acquire(B), DeliverRelease(A)], &tick[..]].concat();
    assert_eq!(next(&asked), rest);
}

#[test]
fn the_clock_stops_at_the_horizon() {
    assert_eq!(after(fenced(2), ANY, NARROW, &[Tick(1)]), [Acquire(A), Tick(1)]);
    assert_eq!(after(fenced(2), ANY, NARROW, &[Tick(2)]), [Acquire(A)]);
}

#[test]
fn what_was_used_of_the_bounds_is_counted() {
    let model =
        WorldModel { world: fenced(2), protocol: ANY, bounds: Bounds { copies: 1, ..NARROW } };
    let mut run = model.start();
    let mut used = |action| {
        assert!(model.step(&mut run, action, &mut Vec::new()), "{action:?}");
        *run.used
    };
    assert_eq!(used(Acquire(A)), Used { met: 1, copies: 0 });
    assert_eq!(used(Acquire(B)), Used { met: 1, copies: 0 }, "拒否されたクライアントは、数えない");
    assert_eq!(used(Send(A, 1)), Used { met: 1, copies: 0 });
    assert_eq!(used(DeliverCopy(A, 1)), Used { met: 1, copies: 1 });
    assert_eq!(used(Release(A)), Used { met: 1, copies: 1 });
    assert_eq!(used(AcquireReplyLost(B)), Used { met: 2, copies: 1 });
    assert_eq!(used(Tick(2)), Used { met: 2, copies: 1 });
    assert_eq!(used(Acquire(A)), Used { met: 2, copies: 1 });
}

#[test]
fn the_values_are_renamed_in_the_order_in_which_each_client_sent_them() {
    let found =
        [Send(A, 3), Send(B, 5), Deliver(A, 3), Send(A, 1), DeliverCopy(B, 5), Deliver(A, 1)];
    let told =
        [Send(A, 1), Send(B, 1), Deliver(A, 1), Send(A, 2), DeliverCopy(B, 1), Deliver(A, 2)];
    assert_eq!(readable(&found), told);
    assert_eq!(readable(&[Tick(1), Acquire(A)]), [Tick(1), Acquire(A)]);
}

#[test]
fn the_model_draws_what_it_allows() -> anyhow::Result<()> {
    let model = WorldModel { world: fenced(2), protocol: ANY, bounds: NARROW };
    let actions = [Acquire(A), Release(A), Acquire(B), Read(B), Send(B, 2), Deliver(B, 2)];
    let text = model.draw("題", &actions)?.text();
    assert!(text.contains("B の書き込み(100 − 5 = 95)"), "{text}");
    let refused = NotEnabled { number: 1, key: "acquire-B".to_owned() };
    assert_eq!(model.draw("題", &[Acquire(B)]), Err(refused), "最初に取得するのは A である");
    assert_eq!(model.label(&model.start(), Acquire(A)), Label::new("A", "取得する"));
    assert_eq!(model.label(&model.start(), Tick(1)).who, Label::ENVIRONMENT);
    let label = |action| model.label(&model.start(), action);
    assert_ne!(label(Deliver(A, 1)), label(Deliver(A, 2)));
    Ok(())
}

#[test]
fn bounds_with_more_values_than_numbers_are_refused() {
    let bounds = |grants, writes| Bounds { grants, writes, ..NARROW };
    assert!(bounds(5, 51).validate().is_ok() && bounds(4, 64).validate().is_err());
}

/// リースとフェンシングの構成で、`property` を破る最短の手順。
fn shortest(length: Time, bounds: Bounds, property: Property) -> Option<Vec<Action>> {
    let (model, monitor) =
        (variant("fenced")?.model(length, bounds), PropertyMonitor::only(property, length));
    model_check::shortest(&model, &monitor, Limits::NONE, property as usize)
}

#[test]
fn a_longer_lease_only_adds_ticks_to_the_double_acquisition() {
    for length in 1..=4 {
        let expected =
            [vec![Acquire(A)], vec![Tick(1); length as usize], vec![Acquire(B)]].concat();
        assert_eq!(shortest(length, Bounds::PAGE, Property::OneBeliever), Some(expected));
    }
}

/// 破れようのない性質は、守られていることの証拠にならない。ほかの 3 つは、ページの表の中で破れる。
#[test]
fn grants_overlap_once_a_release_can_be_late() {
    let bounds = Bounds { grants: 3, slow_releases: true, ..NARROW };
    let late = [Acquire(A), SendRelease(A), Tick(1), Acquire(A), DeliverRelease(A), Acquire(B)];
    assert_eq!(shortest(1, bounds, Property::GrantAfterEnd), Some(late.to_vec()));
}
