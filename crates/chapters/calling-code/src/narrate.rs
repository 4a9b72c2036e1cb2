//! 記録した出来事を、図の手にする。害と結末は、実行の名前ではなく、出来事と観測から決める。

use std::collections::{BTreeMap, BTreeSet};

use chart::{Effect, Kind, Lane, Pen, State, Timeline};
use sim::Client::{A, B};
use sim::Ledger;

use crate::record::{Action, CLIENTS, Event, Operation};

const STOCK: &str = "在庫";

/// 記録 `all` のうち、実行 `run` の図。その実行がなければ `None`。
pub(crate) fn timeline(title: &str, all: &[Operation], run: &str) -> Option<Timeline> {
    let operations: Vec<&Operation> = all.iter().filter(|it| it.event.run == run).collect();
    let actions = || operations.iter().map(|it| &it.event.action);
    let locks: BTreeSet<&str> = actions().filter_map(Action::lock).collect();

    let clients = CLIENTS.into_iter().zip(1..);
    let mut lanes: Vec<_> = clients.map(|(it, n)| Lane::new(it, Kind::Actor).tone(n)).collect();
    lanes.extend(locks.iter().map(|name| Lane::new(name, Kind::Service)));
    let first = operations.first()?;
    let mut stock = None;
    if actions().any(|it| matches!(it, Action::Read(_))) {
        lanes.push(Lane::new(STOCK, Kind::Store));
        stock = Some(first.observed);
    }
    let mut narrator = Narrator {
        pen: Pen::new(title, lanes),
        holders: locks.into_iter().map(|name| (name, None)).collect(),
        clients: Default::default(),
        stock,
        ledger: Ledger::default(),
        harm: None,
        outcome: String::new(),
    };
    for operation in all {
        match &operation.event.action {
            Action::Libraries(text) => narrator.pen.fact("ライブラリ", text),
            Action::Servers(text) => narrator.pen.fact("サーバー", text),
            _ => {}
        }
    }
    narrator.show(0);
    for Operation { completed, event, observed, .. } in operations {
        narrator.tell(event);
        narrator.follow(event);
        narrator.observe(event.by, *observed);
        // 手と手の間の数十ミリ秒は、テストの都合でしかない。
        narrator.show((completed + 500) / 1000);
    }
    Some(narrator.finish())
}

/// 1 つのプロセスについて、出来事から分かること。
#[derive(Default)]
struct Client<'a> {
    /// 持っているつもりのロック
    believed: BTreeSet<&'a str>,
    /// 最後の取得の状況
    attempt: Option<&'a Action>,
    is_in_job: bool,
}

/// 書きかけの図と、そこまでの出来事から分かること。
struct Narrator<'a> {
    pen: Pen,
    /// ロックごとの持ち主
    holders: BTreeMap<&'a str, Option<usize>>,
    clients: [Client<'a>; 2],
    /// コミット済みの在庫。在庫を使わない実行では `None`
    stock: Option<i32>,
    ledger: Ledger,
    harm: Option<&'static str>,
    /// 害がなかったときの結末
    outcome: String,
}

impl<'a> Narrator<'a> {
    /// 出来事の印と文を書く。
    fn tell(&mut self, Event { by, action, .. }: &Event) {
        let who = CLIENTS[*by];
        let attempt = self.clients[*by].attempt;
        let (label, words): (&str, &str) = match action {
            Action::Libraries(_) | Action::Servers(_) => return,
            Action::Expired(name) => {
                return self.pen.mark(name, "失効", "処理の途中で、ロックが失効した。");
            }
            Action::Demoted => {
                let lane = self.holders.keys().next().unwrap_or(&who);
                return self.pen.mark(lane, "降格", "Redis が、書き込めないレプリカになった。");
            }
            Action::Waiting(name) => ("待つ", &format!("が {name} の空くのを待ち始めた")),
            Action::Acquired(name) => ("取得", &format!("が {name} を取得した")),
            Action::Refused(name) => ("取得 失敗", &format!("は {name} を取得できなかった")),
            Action::AcquireFailed(..) => ("取得 エラー", "の取得は、エラーになった"),
            Action::Released(name) => ("解放", &format!("が {name} を解放した")),
            Action::ReleaseFailed(..) => ("解放 失敗", "の解放は、失敗した"),
            Action::Read(n) => (&format!("読取 {n}"), &format!("が読んだ。在庫は {n} 個")),
            Action::Wrote(n) => (&format!("UPDATE {n}"), &format!("が在庫を {n} 個に更新した")),
            Action::Committed => ("COMMIT", "がコミットした"),
            Action::Started => ("開始", "がジョブを始めた"),
            Action::Finished => ("完了", "がジョブを終えた"),
            Action::Cancelled => ("キャンセル", "のリクエストがキャンセルされ、ジョブが中断した"),
            Action::Logged(_) => ("ログ", "がログを出した"),
            // 取得がエラーでなければ、戻り値は前の手から分かる。
            Action::Returned(_) if !matches!(attempt, Some(Action::AcquireFailed(..))) => return,
            Action::Returned(Some(_)) => ("エラー", "の呼び出し元に、エラーが返った"),
            Action::Returned(None) => ("成功", "はジョブを実行せず、呼び出し元に成功を返した"),
        };
        self.pen.mark(who, label, &format!("{who} {words}。"));
        match action {
            Action::Waiting(name) => self.pen.arrow([who, name], false, "使用中"),
            Action::AcquireFailed(_, text) | Action::ReleaseFailed(_, text) => {
                self.pen.fact("メッセージ", text);
            }
            _ => {}
        }
    }

    /// 誰が何を持っているかを追い、ロックとジョブの害を見つける。
    fn follow(&mut self, Event { by, action, .. }: &'a Event) {
        let by = *by;
        let who = CLIENTS[by];
        let [a, b] = &mut self.clients;
        let (client, other) = if by == 0 { (a, &*b) } else { (b, &*a) };
        let has_failed = matches!(client.attempt, Some(Action::AcquireFailed(..)));
        let mut harm = None;
        match action {
            Action::Waiting(name) => {
                client.attempt = Some(action);
                if let Some(Action::Waiting(_)) = other.attempt {
                    harm = Some((name.as_str(), "デッドロック"));
                }
            }
            Action::Acquired(name) => {
                client.attempt = Some(action);
                client.believed.insert(name);
                self.holders.insert(name, Some(by));
                self.outcome = "順に取得できる".to_owned();
            }
            Action::Refused(name) => {
                client.attempt = Some(action);
                // 相手も持っているつもりでないなら、解放されずに残ったロックである。
                if !other.believed.contains(name.as_str()) {
                    harm = Some((name.as_str(), "ロックが残る"));
                }
                self.outcome = format!("{who} が見送る");
            }
            Action::AcquireFailed(..) => client.attempt = Some(action),
            Action::Released(name) => {
                client.believed.remove(name.as_str());
                self.holders.insert(name, None);
            }
            Action::ReleaseFailed(name, _) => {
                client.believed.remove(name.as_str());
            }
            Action::Expired(name) => {
                self.holders.insert(name, None);
            }
            Action::Started => {
                client.is_in_job = true;
                if other.is_in_job {
                    harm = Some((who, "二重実行"));
                }
            }
            Action::Finished | Action::Cancelled => client.is_in_job = false,
            Action::Returned(None) if has_failed => harm = Some((who, "実行せずに成功")),
            Action::Returned(Some(_)) if has_failed => self.outcome = "エラーが返る".to_owned(),
            _ => {}
        }
        if let Some((lane, words)) = harm {
            self.pen.effect(Effect::harm(lane, words));
            self.harm = Some(words);
        }
    }

    /// 在庫が変わっていたら、`by` の更新がコミットされている。
    fn observe(&mut self, by: usize, stock: i32) {
        let Some(before) = self.stock else { return };
        if before == stock {
            return;
        }
        self.stock = Some(stock);
        self.pen.arrow([CLIENTS[by], STOCK], true, "");
        let write = history::deduction([A, B][by], before.into(), stock.into());
        if let Some(found) = self.ledger.accept(write, self.pen.number()) {
            self.pen.effect(found.effect(STOCK));
            self.harm = Some(found.word());
        }
    }

    /// すべてのレーンの様子を書いて、手を終える。
    fn show(&mut self, seconds: u64) {
        for (by, Client { believed, .. }) in self.clients.iter().enumerate() {
            let look = if believed.is_empty() {
                State::default()
            } else if believed.iter().all(|name| self.holders[name] == Some(by)) {
                State::solid("")
            } else {
                State::hollow("")
            };
            self.pen.look(CLIENTS[by], look);
        }
        for (name, holder) in &self.holders {
            let holder = holder.map(|it| CLIENTS[it]);
            self.pen.look(name, holder.map_or(State::default(), |it| State::solid(it).by(it)));
        }
        if let Some(stock) = self.stock {
            self.pen.look(STOCK, State::idle(&stock.to_string()));
            self.pen.fact(STOCK, &stock.to_string());
        }
        self.pen.end(seconds);
    }

    fn finish(self) -> Timeline {
        let outcome = match (self.harm, self.stock) {
            (Some(harm), Some(stock)) => format!("{harm}(在庫 {stock})"),
            (Some(harm), None) => harm.to_owned(),
            (None, Some(stock)) => format!("在庫 {stock}"),
            (None, None) => self.outcome,
        };
        Timeline { unit: "秒".to_owned(), outcome, ..self.pen.finish() }
    }
}
