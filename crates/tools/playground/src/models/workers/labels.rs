//! 手の名前とボタンの言葉、局面の情報、図。

use chart::Timeline;
use model_check::{Narrate, NotEnabled};
use track::engine::{Client, Delivery, Move, Trace, World, seconds};
use track::{Call, Role, Verb};

use super::{Action, Fault, NAP, State, Workers};
use crate::game::{Cursor, Field, Interactive, Label, Listing};

/// 1 種類の呼び出しの呼び名。
struct Names {
    /// アドレスに書く名前
    key: &'static str,
    /// 文の中での名前
    noun: &'static str,
    /// ボタンの言葉
    button: &'static str,
}

/// `verb` の呼び出しの呼び名。
fn names(verb: Verb) -> Names {
    let [key, noun, button] = match verb {
        Verb::Acquire => ["acquire", "取得", "取得する"],
        Verb::Renew => ["renew", "延長", "延長する"],
        Verb::Release => ["release", "解放", "解放する"],
        Verb::Read => ["read", "読み取り", "在庫を読む"],
        Verb::Write => ["write", "書き込み", "書く"],
        Verb::Inspect => ["inspect", "検品", "1 箱を検品する"],
        Verb::Ship => ["ship", "出荷の依頼", "出荷する"],
        // `Sleep` と `Random` は、どのパズルでも読者の手にならない。
        Verb::Now | Verb::Sleep | Verb::Random => ["check", "時計", "時計を見る"],
    };
    Names { key, noun, button }
}

/// 書き込みなら、書く在庫。
fn written_stock(call: Call) -> Option<u64> {
    let Call::Ask(request) = call else { return None };
    request.value()
}

/// 「A の 97」のような、滞っているものの名前。
fn held_name((client, call): (Client, Call)) -> String {
    match written_stock(call) {
        Some(value) => format!("{client} の {value}"),
        None => format!("{client} の{}", names(call.verb()).noun),
    }
}

impl Fault {
    /// 範囲の文に書く名前。故障に数えないものには、ない。
    fn name(self) -> Option<String> {
        Some(match self {
            Fault::Pause => "停止".to_owned(),
            Fault::Crash => "クラッシュ".to_owned(),
            Fault::Redeliver => return None,
            Fault::Hold(verb) => format!("{}の遅れ", names(verb).noun),
            Fault::LoseReply(verb) => format!("{}の応答の消失", names(verb).noun),
            Fault::Restart(role) => format!("{}の再起動", role.label()),
        })
    }
}

impl Narrate for Workers {
    fn key(&self, action: Action) -> String {
        let (head, client) = match action {
            Action::Call(client, verb, Delivery::Prompt) => (names(verb).key, client),
            Action::Call(client, _, Delivery::Held) => ("hold", client),
            // パズルで選べる届き方は、あとは `ReplyLost` だけである。
            Action::Call(client, ..) => ("lose", client),
            Action::Engine(Move::Pause(client)) => ("pause", client),
            Action::Engine(Move::Resume(client)) => ("resume", client),
            Action::Engine(Move::Crash(client, _)) => ("crash", client),
            Action::Engine(Move::Start(client, _)) => ("start", client),
            Action::Engine(Move::Land(index)) => return format!("land-{}", index + 1),
            Action::Engine(Move::Restart(it)) if it.role == Role::Lock => {
                return "restart-lock".into();
            }
            Action::Engine(Move::Restart(_)) => return "restart-store".into(),
            // パズルで選べる手は、あとは `WaitUntil` だけである。
            Action::Engine(_) => return "wait".into(),
        };
        // A' の `'` は、URL にそのまま書けない。
        format!("{head}-{}", client.label().replace('\'', "2"))
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let mut events = Vec::new();
        let mut world = self.opening(&mut events).world;
        // それぞれの手を終えたときの、(出来事の数, 時刻)。
        let mut turns = Vec::new();
        for action in actions {
            self.play(&mut world, *action, &mut events);
            turns.push((events.len(), world.now()));
        }
        // 図は出来事から描くので、注文と手の列は空でよい。
        let trace = Trace {
            title: title.into(),
            setup: self.scene.setup,
            jobs: vec![],
            moves: vec![],
            events,
        };
        Ok(track_chart::draw_live(&trace, &turns, self.scene.view))
    }
}

/// 呼び出しでない手の、ボタンの言葉。
fn engine_move_label(State { world, .. }: &State, chosen: Move) -> Label {
    let environment = |verb| Label::new(Label::ENVIRONMENT, verb);
    match chosen {
        Move::Pause(client) => Label::new(client, "止まる"),
        Move::Resume(client) => Label::new(client, "再開する"),
        Move::Crash(client, _) => Label::new(client, "クラッシュする"),
        Move::Restart(restart) => environment(format!("{}を再起動する", restart.role.label())),
        Move::WaitUntil(at) => environment(format!("{} 秒まで進める", at / 1_000)),
        Move::Land(index) => {
            let held: Vec<_> = world.held().map(held_name).collect();
            let label = environment(format!("「{}」が届く", held[index]));
            // 同じものが 2 つ滞っていても、選び分けられるようにする。
            label.with_detail(if held[..index].contains(&held[index]) { "2 つ目" } else { "" })
        }
        Move::Start(client, _) => Label::new(client, "起動し直す"),
        // ほかの手は、`Workers::actions` が挙げない。
        _ => environment(String::new()),
    }
}

impl Workers {
    /// 次に `call` をするワーカー `client` のいる、擬似コードの行。
    fn line_of(&self, world: &World, client: Client, call: Call) -> usize {
        // 取得の前に時計を読むことは、先頭の、取得の行に含める。
        if call == Call::Now && world.monitor().expiry(client).is_none() {
            return 0;
        }
        self.scene.code.iter().position(|(verb, _)| *verb == call.verb()).unwrap_or(0)
    }
}

impl Interactive for Workers {
    fn bounds(&self) -> String {
        let scene = self.scene;
        let mut text = scene.cast.to_owned();
        // 拒否される取得を選べるのは、ロックに期限のないパズルだけなので、そこでは時間を述べない。
        let has_time = !scene.offers_refusals;
        if has_time {
            text += &format!("リース期間は {} 秒である。", seconds(scene.setup.ttl));
        }
        let faults: Vec<_> = scene.faults.iter().filter_map(|fault| fault.name()).collect();
        if !faults.is_empty() {
            text += &format!("故障({})は {} 回まで起こせる。", faults.join("、"), scene.budget);
        }
        if has_time && scene.faults.contains(&Fault::Pause) {
            text += "時間を進めるには、処理中のワーカーを止める。";
        }
        text
    }

    fn now(&self, state: &State) -> Option<u64> {
        // エンジンの時刻はミリ秒で、読者に見せる時刻は秒である。
        Some(state.world.now() / 1_000)
    }

    fn facts(&self, state: &State) -> Vec<Field> {
        let scene = self.scene;
        let world = &state.world;
        let mut facts = Vec::new();
        // 狭い画面では、図の中の在庫の数が、見える範囲の外へ出てしまう。
        if scene.view.verbs.contains(&Verb::Write) {
            facts.push(Field::new("在庫", world.monitor().stock()));
        }
        // 時計の速さは百分率である。ずれている時計だけを見せる。
        let clocks = [("ワーカー", scene.setup.worker_clock), ("サーバー", scene.setup.lock_clock)];
        for (owner, rate) in clocks.into_iter().filter(|(_, rate)| *rate != 100) {
            let reading = seconds(world.now() * rate / 100);
            facts.push(Field::new(format!("{owner}の時計"), format!("{reading} 秒")));
        }
        let held: Vec<_> = world.held().map(held_name).collect();
        if !held.is_empty() {
            facts.push(Field::new("送信中", held.join("、")));
        }
        if scene.budget > 0 {
            facts.push(Field::new("故障の残り", format!("{} 回", state.budget)));
        }
        facts
    }

    fn listing(&self, state: &State) -> Listing {
        let code = self.scene.code;
        let world = &state.world;
        let cursor = |&client: &Client| {
            let condition = match world.ready_at(client) {
                _ if world.is_paused(client) => "停止中",
                _ if state.crashed.contains(&client) => "クラッシュ",
                None => "終了",
                // すぐに動けるワーカーには、何も書かない。
                Some(at) if at <= world.now() + NAP => "",
                Some(_) if self.scene.inspection > 0 => "検品中",
                Some(_) => "応答待ち",
            };
            let line = world.next_call(client).map(|call| self.line_of(world, client, call));
            Cursor { who: client.to_string(), line, is_paused: world.is_paused(client), condition }
        };
        let lines = code.iter().map(|(_, text)| *text).collect();
        Listing { lines, cursors: self.scene.view.live.iter().map(cursor).collect() }
    }

    /// 動けるのに選べる手がないワーカーは、取得を拒否されている。
    fn idle(&self, state: &State) -> Vec<Field> {
        let mut idle = Vec::new();
        for (client, _) in self.ready(&state.world) {
            idle.push(Field::new(client, "ロックが空くのを待っている"));
        }
        if !self.working(&state.world).is_empty() && self.next_time(state).is_some() {
            let can_pause = state.budget > 0 && self.scene.faults.contains(&Fault::Pause);
            let until =
                if can_pause { "ワーカーを止めると" } else { "処理が終わると" };
            idle.push(Field::new(Label::ENVIRONMENT, format!("{until}、時間を進められる")));
        }
        idle
    }

    fn button(&self, state: &State, action: Action) -> Label {
        let (client, verb, delivery) = match action {
            Action::Call(client, verb, delivery) => (client, verb, delivery),
            Action::Engine(chosen) => return engine_move_label(state, chosen),
        };
        let Names { noun, button, .. } = names(verb);
        let stock = state.world.next_call(client).and_then(written_stock);
        match (delivery, stock) {
            (Delivery::Prompt, Some(value)) => Label::new(client, format!("{value} を書く")),
            (Delivery::Prompt, None) => Label::new(client, button),
            (Delivery::Held, _) => Label::new(client, format!("{noun}が滞る")),
            _ => Label::new(client, format!("{noun}の応答が消える")),
        }
    }
}
