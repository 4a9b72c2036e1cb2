//! 筋書きの規則。

use sim::Action::{Acquire, Resume, Tick, Write};
use sim::Client::A;
use sim::{
    ActionError, Client, Event, Holder, Lock, Playable as _, Resource, Scenario, ScenarioError,
    Setup, Time, Token, Value, World,
};

/// 誰にでも、いつでも渡すロック。
#[derive(Clone, Copy)]
struct Open;

impl Lock for Open {
    fn acquire(&mut self, client: Client) -> Result<Event, ActionError> {
        Ok(Event::Acquired { client, token: Token(1), expiry: Some(1) })
    }

    fn release(&mut self, client: Client) -> Event {
        Event::Released { client }
    }

    fn tick(&mut self, _: Time) -> Result<Option<Event>, ActionError> {
        Ok(None)
    }

    fn now(&self) -> Time {
        0
    }

    fn holder(&self) -> Option<Holder> {
        None
    }
}

/// 何でも受け取る資源。
#[derive(Clone, Copy)]
struct Page(Option<Value>);

impl Resource for Page {
    fn write(&mut self, token: Token, value: Value) -> Event {
        self.0 = Some(value);
        Event::Accepted { value, token, compared: None }
    }

    fn value(&self) -> Option<Value> {
        self.0
    }

    fn max_token(&self) -> Token {
        Token::NONE
    }
}

fn scenario() -> Scenario {
    let world = World::with_resource(Open, Page(None));
    Scenario::new("write", "題", world, &[Acquire(A), Write(A, 1)])
}

fn impossible() -> Scenario {
    Scenario::new("impossible", "題", World::new(Open), &[Resume(A)])
}

#[test]
fn a_scenario_is_played_from_its_start_every_time() {
    let scenario = scenario();
    assert_eq!(scenario.run(), scenario.run());
    assert_eq!(scenario.run().unwrap().steps.len(), 2);
    assert_eq!(scenario.actions, [Acquire(A), Write(A, 1)]);
}

#[test]
fn a_scenario_under_another_name_does_the_same() {
    let renamed = scenario().renamed("again", "別の題");
    assert_eq!((renamed.name, renamed.title), ("again", "別の題"));
    let (one, other) = (scenario().run().unwrap(), renamed.run().unwrap());
    assert_eq!((other.title.as_str(), other.steps), ("別の題", one.steps));
}

#[test]
fn an_impossible_action_is_reported_with_its_place() {
    let error = impossible().run().unwrap_err();
    let reason = ActionError::NotPaused(A);
    assert_eq!(error, ScenarioError { number: 1, action: Resume(A), reason });
}

#[test]
fn a_world_tells_its_setup_and_another_can_be_built_from_it() {
    let two = Setup { clients: 2, watches_clocks: false, has_resource: true };
    assert_eq!(World::with_resource(Open, Page(None)).setup(), two);
    let bare = Setup { has_resource: false, ..two };
    assert_eq!(World::new(Open).setup(), bare);
    let three = Setup { clients: 3, watches_clocks: true, ..two };
    assert_eq!(World::with_resource(Open, Page(None)).and_c().watching_clocks().setup(), three);
    for setup in [two, bare, three] {
        assert_eq!(World::of(setup, Open, Page(None)).setup(), setup);
    }
}

#[test]
fn a_trace_tells_each_action_and_goes_on_after_an_impossible_one() {
    let world = World::new(Open);
    let trace = world.trace(&[Acquire(A), Resume(A), Tick(1), Acquire(A)]);
    let granted = Event::Acquired { client: A, token: Token(1), expiry: Some(1) };
    assert_eq!(trace[0].as_ref().unwrap()[..], [granted]);
    assert_eq!(trace[1], Err(ActionError::NotPaused(A)));
    assert!(trace[2].as_ref().unwrap().is_empty());
    assert_eq!(trace[3].as_ref().unwrap()[..], [granted]);
}

#[test]
fn a_witness_numbers_its_events_as_the_figure_does_without_counting_a_quiet_tick() {
    let world = World::new(Open);
    let witness = world.witness(&[Acquire(A), Tick(1), Acquire(A)]).unwrap();
    let steps: Vec<_> = witness.iter().map(|(step, observed)| (*step, observed.event)).collect();
    let granted = Some(Event::Acquired { client: A, token: Token(1), expiry: Some(1) });
    assert_eq!(steps, [(1, granted), (1, None), (2, granted)]);
    // 誤りの番号は、何も起きない手も数える。
    assert_eq!(world.witness(&[Tick(1), Resume(A)]).unwrap_err().number, 2);
}
