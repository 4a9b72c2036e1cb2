//! 記録した出来事を、図の手にする。害と結末は、実行の名前ではなく、出来事と観測から決める。

use std::collections::{BTreeMap, BTreeSet};

use chart::{Effect, Lane, LaneKind, Pen, State, TimeUnit, Timeline};
use model_types::Client::{A, B};
use model_types::{HarmKind, Ledger, RESOURCE, belief_bar};

use crate::record::{Action, CLIENTS, Event, Operation};

/// 記録 `all` のうち、実行 `run` の図。その実行がなければ `None`。
#[must_use]
pub fn timeline(title: &str, all: &[Operation], run: &str) -> Option<Timeline> {
    let operations: Vec<&Operation> = all.iter().filter(|it| it.event.run == run).collect();
    let mut narrator = Narrator::new(title, &operations)?;
    narrator.tell_versions(all);

    // 初めの状態を描いてから、出来事を 1 つずつ手にする。
    narrator.show(0);
    for Operation { completed, event, observed, .. } in operations {
        // 出来事を文と印にし、害と結末を判定する。
        // 判定には出来事の前の状態を使うので、`follow` より先に行う。
        narrator.tell_client(event);
        narrator.tell_server(event);
        narrator.assess(event);
        narrator.summarize(event);

        // 出来事と観測を状態に反映してから、レーンの様子を書く。
        narrator.follow(event);
        narrator.observe(event.by, *observed);
        // 手と手の間の数十ミリ秒は、テストの都合でしかないので、秒に丸める。
        narrator.show((completed + 500) / 1000);
    }
    Some(narrator.finish())
}

/// 2 つのプロセスと、`locks` のロックと、使うなら在庫のレーン。
fn lanes(locks: &BTreeSet<&str>, uses_stock: bool) -> Vec<Lane> {
    let mut lanes = vec![A.lane(), B.lane()];
    lanes.extend(locks.iter().map(|name| Lane::new(name, LaneKind::Service)));
    if uses_stock {
        lanes.push(Lane::new(RESOURCE, LaneKind::Store));
    }
    lanes
}

/// 1 つのプロセスについて、出来事から分かること。
#[derive(Default)]
struct Client<'a> {
    /// 持っているつもりのロック
    believed: BTreeSet<&'a str>,
    /// 最後の取得の状況
    attempt: Option<&'a Action>,
    /// ジョブを始めて、まだ終えていないか
    is_in_job: bool,
    /// 在庫の更新を、まだコミットしていないか
    is_uncommitted: bool,
}

impl Client<'_> {
    /// 最後の取得が、エラーになったか。
    fn has_failed(&self) -> bool {
        matches!(self.attempt, Some(Action::AcquireFailed(..)))
    }
}

/// 書きかけの図と、そこまでの出来事から分かること。
struct Narrator<'a> {
    pen: Pen,
    /// ロックごとの持ち主。[`CLIENTS`] の添字で、空いていれば `None`
    holders: BTreeMap<&'a str, Option<usize>>,
    clients: [Client<'a>; 2],
    /// コミット済みの在庫。在庫を使わない実行では `None`
    stock: Option<i32>,
    /// 受理された在庫の更新。更新の消失を見つけるのに使う
    ledger: Ledger,
    /// 最後に起きた害の言葉
    harm: Option<&'static str>,
    /// 害がなかったときの結末
    outcome: String,
}

impl<'a> Narrator<'a> {
    /// `operations` に現れるロックと在庫に、レーンを用意する。`operations` が空なら `None`。
    fn new(title: &str, operations: &[&'a Operation]) -> Option<Self> {
        let first = operations.first()?;
        let locks: BTreeSet<&str> =
            operations.iter().filter_map(|&it| it.event.action.lock()).collect();
        let uses_stock = operations.iter().any(|it| matches!(it.event.action, Action::Read(_)));
        Some(Narrator {
            pen: Pen::new(title, lanes(&locks, uses_stock)),
            holders: locks.into_iter().map(|name| (name, None)).collect(),
            clients: Default::default(),
            stock: uses_stock.then_some(first.observed),
            ledger: Ledger::default(),
            harm: None,
            outcome: String::new(),
        })
    }

    /// バージョンの行はどの実行にも属さないので、記録の全体 `all` から探す。
    fn tell_versions(&mut self, all: &[Operation]) {
        for operation in all {
            match &operation.event.action {
                Action::Libraries(text) => self.pen.fact("ライブラリ", text),
                Action::Servers(text) => self.pen.fact("サーバー", text),
                _ => {}
            }
        }
    }

    /// プロセスのしたことを、そのレーンの印と文にする。
    fn tell_client(&mut self, Event { by, action, .. }: &Event) {
        let who = CLIENTS[*by];
        let (label, words): (&str, &str) = match action {
            Action::Waiting(name) => ("待つ", &format!("が {name} の空くのを待ち始めた")),
            Action::Acquired(name) => ("取得", &format!("が {name} を取得した")),
            Action::Refused(name) => ("取得 失敗", &format!("は {name} を取得できなかった")),
            Action::AcquireFailed(..) => ("取得 エラー", "の取得は、エラーになった"),
            Action::Released(name) if self.clients[*by].is_uncommitted => {
                ("未コミットで解放", &format!("が、コミットしないまま {name} を解放した"))
            }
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
            Action::Returned(_) if !self.clients[*by].has_failed() => return,
            Action::Returned(Some(_)) => ("エラー", "の呼び出し元に、エラーが返った"),
            Action::Returned(None) => ("成功", "はジョブを実行せず、呼び出し元に成功を返した"),
            // これらは、プロセスのしたことではない。
            Action::Libraries(_) | Action::Servers(_) | Action::Expired(_) | Action::Demoted => {
                return;
            }
        };
        self.pen.mark(who, label, &format!("{who} {words}。"));
    }

    /// サーバーで起きたことと、サーバーの応答を書く。
    fn tell_server(&mut self, Event { by, action, .. }: &Event) {
        match action {
            Action::Expired(name) => {
                self.pen.mark(name, "失効", "処理の途中で、ロックが失効した。")
            }
            Action::Demoted => {
                // Redis そのもののレーンはないので、Redis にあるロックのレーンに印を置く。
                if let Some(lock) = self.holders.keys().next() {
                    self.pen.fault(
                        lock,
                        "レプリカに降格",
                        "Redis が、書き込めないレプリカになった。",
                    );
                }
            }
            Action::Waiting(name) => self.pen.arrow([CLIENTS[*by], name], false, "使用中"),
            Action::AcquireFailed(_, text) | Action::ReleaseFailed(_, text) => {
                self.pen.fact("メッセージ", text);
            }
            _ => {}
        }
    }

    /// 出来事がロックかジョブの害なら、印をつける。在庫の害は、[`Self::observe`] が見つける。
    fn assess(&mut self, Event { by, action, .. }: &Event) {
        let who = CLIENTS[*by];
        // プロセスは 2 つなので、もう一方の添字は `1 - by` である。
        let other = &self.clients[1 - by];
        let is_other_waiting = matches!(other.attempt, Some(Action::Waiting(_)));
        let (lane, harm) = match action {
            Action::Waiting(name) if is_other_waiting => (name.as_str(), "デッドロック"),
            // 相手も持っているつもりでないなら、解放されずに残ったロックである。
            Action::Refused(name) if !other.believed.contains(name.as_str()) => {
                (name.as_str(), "ロックが残る")
            }
            Action::Started if other.is_in_job => (who, HarmKind::RanTwice.word()),
            Action::Returned(None) if self.clients[*by].has_failed() => (who, "実行せずに成功"),
            _ => return,
        };
        self.pen.effect(Effect::harm(lane, harm));
        self.harm = Some(harm);
    }

    /// 害がなかったときの結末を、最後の取得の結果に合わせる。
    fn summarize(&mut self, Event { by, action, .. }: &Event) {
        self.outcome = match action {
            Action::Acquired(_) => "順に取得できる".to_owned(),
            Action::Refused(_) => format!("{} が見送る", CLIENTS[*by]),
            Action::Returned(Some(_)) if self.clients[*by].has_failed() => {
                "エラーが返る".to_owned()
            }
            _ => return,
        };
    }

    /// 誰が何を持ち、誰がジョブの途中にいるかを追う。
    fn follow(&mut self, Event { by, action, .. }: &'a Event) {
        let client = &mut self.clients[*by];
        match action {
            Action::Waiting(_) | Action::Refused(_) | Action::AcquireFailed(..) => {
                client.attempt = Some(action);
            }
            Action::Acquired(name) => {
                client.attempt = Some(action);
                client.believed.insert(name);
                self.holders.insert(name, Some(*by));
            }
            Action::Released(name) => {
                client.believed.remove(name.as_str());
                self.holders.insert(name, None);
            }
            // 解放に失敗しても持っているつもりではなくなるが、サーバーの記録は変わらない。
            Action::ReleaseFailed(name, _) => {
                client.believed.remove(name.as_str());
            }
            Action::Expired(name) => {
                self.holders.insert(name, None);
            }
            Action::Wrote(_) => client.is_uncommitted = true,
            Action::Started => client.is_in_job = true,
            Action::Finished | Action::Cancelled => client.is_in_job = false,
            _ => {}
        }
    }

    /// 在庫が変わっていたら、`by` の更新がコミットされている。
    fn observe(&mut self, by: usize, stock: i32) {
        let Some(before) = self.stock else { return };
        if before == stock {
            return;
        }

        self.stock = Some(stock);
        self.clients[by].is_uncommitted = false;
        self.pen.arrow([CLIENTS[by], RESOURCE], true, "");

        // この更新を、それまでに受理された更新と照らし合わせる。
        let write = history::deduction([A, B][by], before.into(), stock.into());
        if let Some(found) = self.ledger.accept(write, self.pen.number()) {
            self.pen.effect(found.effect(RESOURCE));
            self.harm = Some(found.word());
        }
    }

    /// すべてのレーンの様子を書いて、手を終える。
    fn show(&mut self, seconds: u64) {
        for (by, Client { believed, .. }) in self.clients.iter().enumerate() {
            // 持っているつもりのロックを 1 つでも失っていれば、白抜きにする。
            let holds = believed.iter().all(|name| self.holders[name] == Some(by));
            self.pen.set_state(CLIENTS[by], belief_bar(!believed.is_empty(), holds));
        }

        // ロックのレーンには、サーバーから見た持ち主を書く。
        for (name, holder) in &self.holders {
            let holder = holder.map(|it| CLIENTS[it]);
            self.pen.set_state(name, holder.map_or(State::default(), |it| State::solid(it).by(it)));
        }
        if let Some(stock) = self.stock {
            self.pen.set_state(RESOURCE, State::idle(&stock.to_string()));
            self.pen.fact(RESOURCE, &stock.to_string());
        }
        self.pen.end(seconds);
    }

    /// 結末を添えて、図を仕上げる。
    fn finish(self) -> Timeline {
        let outcome = match (self.harm, self.stock) {
            (Some(harm), Some(stock)) => format!("{harm}(在庫 {stock})"),
            (Some(harm), None) => harm.to_owned(),
            (None, Some(stock)) => format!("在庫 {stock}"),
            (None, None) => self.outcome,
        };
        Timeline { unit: TimeUnit::Seconds, outcome, ..self.pen.finish() }
    }
}
