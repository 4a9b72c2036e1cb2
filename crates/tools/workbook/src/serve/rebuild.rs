//! 材料の変更に応じて、本をビルドし直す。
//!
//! 全体のビルドには数秒かかる。そこで、変えたページと開かれているページだけを先にビルドして見せ、全体は別の
//! スレッドでビルドする。その最中に保存されても、先のビルドは全体を待たず、全体のほうが休む。

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::path::PathBuf;
use std::sync::Weak;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result};
use tokio::sync::watch::Sender;
use tokio::task::{JoinHandle, spawn_blocking};
use tokio::time::sleep;

use crate::library::changed_source_notice;
use crate::serve::http::State;
use crate::site::build::{Builder, ENTRANCE};
use crate::site::output::Work;
use crate::site::watch::{Change, Watch};
use crate::system::terminal::{complain, say};

/// これだけ保存がなければ、本の全体をビルドする。
const IDLE: Duration = Duration::from_secs(3);
const CRASHED: &str = "本のビルドの途中で止まった";

/// ビルドした本の場所と、次にページを先にビルドする場所。
type Built = (PathBuf, Work);

/// 進んでいる、全体のビルド。
struct FullBuild {
    task: JoinHandle<Result<Built>>,
    started: Instant,
    /// 始めたあとで材料が変わったか。変わったなら、できた本よりも、先にビルドしたページのほうが新しい
    is_outdated: bool,
}

pub(super) struct Rebuilder<'a> {
    builder: &'a Builder,
    watch: Watch,
    state: Sender<State>,
    previews: Work,
    /// `previews` にあるページの原稿。全体のビルドが追いつくと空になる
    ahead: BTreeSet<String>,
    /// 全体のビルドを始めるまでに、変更を待つ時間。全体のビルドが要らなければ `None`
    due: Option<Duration>,
    running: Option<FullBuild>,
}

impl<'a> Rebuilder<'a> {
    /// 配る本を用意する。前にビルドしたときから何も変わっていなければ、その本を使う。
    pub(super) async fn start(builder: &'a Builder) -> Result<Rebuilder<'a>> {
        // 初めのビルドの間の変更も見落とさないように、先に見張り始める。
        let mut watch = Watch::start(builder.root());
        let (book, previews) = match builder.up_to_date(&watch) {
            Some(book) => {
                say("前にビルドした本から、何も変わっていない。");
                (book, builder.work()?)
            }
            None => {
                let FullBuild { task, started, .. } = build_all(builder);
                let built = task.await.context(CRASHED)??;
                say(&timed("本をビルドした", started));
                built
            }
        };
        watch.guard(&book);
        let state = Sender::new(State { previews: previews.fresh(), book, ..State::default() });
        let ahead = BTreeSet::new();
        Ok(Rebuilder { builder, watch, state, previews, ahead, due: None, running: None })
    }

    pub(super) fn state(&self) -> Sender<State> {
        self.state.clone()
    }

    /// 変更に応じてビルドし直し、ページに知らせ続ける。
    pub(super) async fn follow(&mut self) -> Infallible {
        self.compare_sources();
        loop {
            let due = self.due.filter(|_| self.running.is_none());
            tokio::select! {
                changes = self.watch.changed() => self.react(changes).await,
                Some(built) = finished(&mut self.running) => self.adopt(built),
                () = sleep(due.unwrap_or_default()), if due.is_some() => {
                    (self.due, self.running) = (None, Some(build_all(self.builder)));
                }
            }
        }
    }

    async fn react(&mut self, changes: BTreeSet<Change>) {
        if let Some(running) = &mut self.running {
            running.is_outdated = true;
        }
        self.due = Some(if changes.contains(&Change::Book) { Duration::ZERO } else { IDLE });
        let mut pages = BTreeSet::new();
        for change in changes {
            match change {
                Change::Page(source) => pages.extend([source]),
                Change::Book => pages.extend(self.open_pages()),
                Change::Code => self.compare_sources(),
            }
        }
        if !pages.is_empty() {
            self.ahead.append(&mut pages);
            self.preview().await;
        }
    }

    fn open_pages(&self) -> Vec<String> {
        let open = self.state.borrow().open.clone();
        open.iter().filter_map(Weak::upgrade).map(|address| source_of(&address)).collect()
    }

    fn compare_sources(&self) {
        let notice = changed_source_notice(self.builder.root());
        if notice == self.state.borrow().changed_source {
            return;
        }
        if let Some(notice) = &notice {
            say(notice);
        }
        self.state.send_modify(|state| state.changed_source = notice);
    }

    async fn preview(&mut self) {
        let started = Instant::now();
        let built = self.build_ahead().await;
        if built.is_err() {
            // 全体をビルドしても、同じ誤りをもう一度知らせるだけである。
            self.due = None;
        }
        self.tell("ビルドし直した", started, built);
    }

    async fn build_ahead(&mut self) -> Result<()> {
        // 同じ名前で作り直すとロックがかからず、全体のビルドに、残骸として片づけられてしまう。
        if self.previews.is_lost() {
            self.previews = self.builder.work()?;
            self.state.send_modify(|state| state.previews = self.previews.fresh());
        }
        let (builder, pages) = (self.builder.clone(), self.ahead.clone());
        let previews = self.previews.fresh();
        spawn_blocking(move || builder.preview(&pages, &previews)).await.context(CRASHED)?
    }

    fn adopt(&mut self, built: Result<Built>) {
        let Some(FullBuild { started, is_outdated: false, .. }) = self.running.take() else {
            return;
        };
        let built = built.map(|(book, previews)| self.turn_to(book, previews));
        self.tell("本の全体をビルドし直した", started, built);
    }

    /// 新しい本を配る。置き場所を変えても、前の置き場所が消えていても、ここからは新しいほうを使う。
    fn turn_to(&mut self, book: PathBuf, previews: Work) {
        self.ahead.clear();
        self.watch.guard(&book);
        self.state.send_modify(|state| (state.book, state.previews) = (book, previews.fresh()));
        self.previews = previews;
    }

    fn tell(&self, done: &str, started: Instant, built: Result<()>) {
        let failed = built.is_err();
        match built {
            Ok(()) => say(&timed(done, started)),
            Err(error) => {
                complain(&error.context("ビルドし直せなかったので、前の本を配信し続ける"))
            }
        }
        self.state.send_modify(|state| state.failed = failed);
    }
}

fn build_all(builder: &Builder) -> FullBuild {
    let builder = builder.clone();
    let task = spawn_blocking(move || Ok((builder.build()?, builder.work()?)));
    FullBuild { task, started: Instant::now(), is_outdated: false }
}

/// 全体のビルドが終わるのを待つ。進んでいるものがなければ、すぐに `None` を返す。
async fn finished(running: &mut Option<FullBuild>) -> Option<Result<Built>> {
    let task = &mut running.as_mut()?.task;
    Some(task.await.context(CRASHED).and_then(|built| built))
}

/// URL のパスが `address` であるページの原稿。
fn source_of(address: &str) -> String {
    match address.strip_suffix(".html") {
        Some(stem) => format!("book{stem}.md"),
        None => ENTRANCE.to_owned(),
    }
}

fn timed(done: &str, started: Instant) -> String {
    format!("{done}({:.1} 秒)。", started.elapsed().as_secs_f64())
}
