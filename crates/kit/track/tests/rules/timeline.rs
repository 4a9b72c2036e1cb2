//! 手で書いた時系列を、出来事の列にする。
//!
//! 1 行は「時刻(ミリ秒) クライアント 出来事」で、管理者のクライアントは `-` と書く。
//! 出来事は、`呼び出し → 応答 (届き方)` か、[`what`] にある語である。
//! `↑` で始まる行は、その上の出来事で見つかるはずのことを表す。

use track::engine::{
    Client, Clock, Delivery, Event, EventKind, Exchange, Finding, Loss, Restart, Setup, Trace,
};
use track::judge::STEPS;
use track::{Call, Order, Reply, Role};

/// `timeline` の出来事からなる記録。
pub(crate) fn trace(setup: Setup, timeline: &str) -> Trace {
    let mut orders = [None; Client::ALL.len()];
    let mut events = Vec::new();
    for line in event_lines(timeline) {
        let words: Vec<&str> = line.split_whitespace().collect();
        let client = client(words[1]);
        // 「START ID 個数 箱の数」で、注文が届く。1 箱の検品は 2 秒である。
        if let ["START", id, quantity, boxes] = words[2..] {
            let [id, quantity, boxes] = [id, quantity, boxes].map(|it| it.parse().unwrap());
            orders[client as usize] = Some(Order { id, quantity, boxes, inspection: 2_000 });
        }
        let at = words[0].parse().unwrap();
        let order = orders[client as usize];
        events.push(Event { at, client, order, what: what(&words[2..]), stock: None });
    }
    Trace { title: String::new(), setup, jobs: Vec::new(), moves: Vec::new(), events }
}

/// モニターの見つけることが、`timeline` の矢印と過不足なく合う。
#[track_caller]
pub(crate) fn assert_findings(setup: Setup, timeline: &str) {
    let findings = trace(setup, timeline).findings().into_iter().map(|(index, finding)| {
        let text = match finding {
            Finding::Harm(harm) => format!("{:?}: {harm}", harm.property()),
            Finding::Flaw(property, sentence) => format!("{property:?}: {sentence}"),
            Finding::Defence(defence) => format!("{defence:?}"),
        };
        (index, text)
    });
    assert_arrows(timeline, findings.collect());
}

/// ステップ `number` の判定が、`timeline` の矢印の行を指す。矢印がなければ、どこも指さない。
#[track_caller]
pub(crate) fn assert_flaw(number: usize, timeline: &str) {
    let verdict = STEPS[number - 1].judge(trace(Setup::STORY, timeline));
    assert_arrows(timeline, verdict.flaw.into_iter().collect());
}

/// `timeline` の矢印が、`actual` の添字の出来事に、その文でついている。
#[track_caller]
pub(crate) fn assert_arrows(timeline: &str, actual: Vec<(usize, String)>) {
    let mut expected = Vec::new();
    for (position, line) in lines(timeline).enumerate() {
        if let Some(sentence) = line.strip_prefix("↑ ") {
            expected.push((position - expected.len() - 1, sentence.to_owned()));
        }
    }
    assert_eq!(actual, expected, "{timeline}");
}

fn lines(timeline: &str) -> impl Iterator<Item = &str> {
    timeline.lines().map(str::trim).filter(|line| !line.is_empty())
}

fn event_lines(timeline: &str) -> impl Iterator<Item = &str> {
    lines(timeline).filter(|line| !line.starts_with('↑'))
}

fn client(label: &str) -> Client {
    if label == "-" {
        return Client::Admin;
    }
    let found = Client::ALL.into_iter().find(|it| it.label() == label);
    found.unwrap_or_else(|| panic!("{label} というクライアントはいない"))
}

fn what(words: &[&str]) -> EventKind {
    let lock = Restart::of(Role::Lock, Loss::Unsynced);
    match *words {
        ["START", ..] => EventKind::Started,
        ["PAUSE"] => EventKind::Paused,
        ["RESUME"] => EventKind::Resumed,
        ["CRASH"] => EventKind::Crashed,
        ["FINISH"] => EventKind::Finished,
        ["OVERDUE"] => EventKind::Overdue,
        ["FAIL", sentence] => EventKind::Failed(sentence.to_owned().into()),
        ["AUDIT", stock] => EventKind::Audited(stock.parse().unwrap()),
        ["RESTART", "lock"] => EventKind::Restarted(lock),
        ["RESTART", "lock", ttl] => {
            EventKind::Restarted(Restart { ttl: Some(ttl.parse().unwrap()), ..lock })
        }
        ["RESTART", "store"] => EventKind::Restarted(Restart::of(Role::Store, Loss::Unsynced)),
        ["ROLLBACK", "store"] => EventKind::Restarted(Restart::of(Role::Store, Loss::Latest(1))),
        ["STEP", "lock", by] => EventKind::ClockStepped(Clock::Lock, by.parse().unwrap()),
        _ => EventKind::Exchanged(exchange(&words.join(" "))),
    }
}

fn exchange(text: &str) -> Exchange {
    let (text, delivery) = text.split_once(" (").unwrap_or((text, ")"));
    let (call, reply) = text.split_once(" → ").unzip();
    let call: Call = call.unwrap_or(text).parse().unwrap();
    let role = if let Call::Ask(request) = call { request.role() } else { Role::Store };
    let delivery = match delivery.trim_end_matches(')') {
        "" => Delivery::Prompt,
        "lost" => Delivery::ReplyLost,
        "late" => Delivery::ReplyLate(1_000),
        "dropped" => Delivery::Dropped,
        "held" => Delivery::Held,
        "landed" => Delivery::Landed,
        "interrupted" => Delivery::Interrupted(Restart::of(role, Loss::Nothing)),
        other => panic!("{other} という届き方はない"),
    };
    let reply = reply.map(|it| it.parse().unwrap());
    Exchange { call, reply: reply.or((call == Call::Inspect).then_some(Reply::Ok)), delivery }
}
