//! 成績表 1 枚分の実行。時間のほとんどは失効を待つ間なので、いくつもの組を並べて動かす。
//!
//! 組とは、1 つのロックを争う 3 つのクライアント([`Trial`])のことである。

mod shrink;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{IsTerminal as _, Write as _, stderr, stdout};
use std::mem::take;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::Ordering::SeqCst;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant, SystemTime};

use report_card::{Card, Ending, Guarantee, Problem, Results, Run, Scenario, Subject};

use crate::case::{Case, Plot, contains};
use crate::cli::{self, Check};
use crate::error::{Error, Result, printable};
use crate::mutex::locked;
use crate::plan::{Cases, Planner};
use crate::server::{Choice, Mode, Server};
use crate::trial::{Setup, Stop, Trial};

/// 次のジョブを探す間隔。
const INTERVAL: Duration = Duration::from_millis(30);
/// 動かし直すときに並べる組の上限。混んだマシンのせいでないことを確かめるので、少なくする。
const CAREFUL: usize = 10;
/// 1 枚の成績表で、違反を縮めるのに使う時間。
const SHRINKING: Duration = Duration::from_secs(60);

/// 予定した 1 回の実行。
#[derive(Clone)]
struct Job {
    case: Case,
    /// 動かし直しなら、TTL に掛ける数。初めての実行では `None`
    stretch: Option<u64>,
}

/// すべての組が共有する、予定と結果。
#[derive(Default)]
struct Board {
    /// まだ始めていないジョブ
    queue: Vec<Job>,
    /// 実行中のジョブの数
    running: usize,
    /// 予定したすべての場合
    cases: BTreeMap<String, Case>,
    /// `--all` がないので省いた場合
    omitted: BTreeMap<String, Scenario>,
    /// 場合ごとの判定
    results: Results,
    /// 確かめたと知らせた破れ方
    announced: BTreeSet<Problem>,
    /// 終えた実行の履歴
    runs: Vec<Run>,
    /// 成績表を作れなくした、最初のエラー
    error: Option<Error>,
}

/// 下調べを終えたアダプターの、成績表ができるまでの状態。
struct Campaign<'a> {
    setup: &'a Setup,
    planner: Planner<'a>,
    /// サーバーには故障を起こさない場合が、共有するサーバー
    shared: Arc<Server>,
    board: Mutex<Board>,
}

/// 違反を標準出力に示し、成績表と、すべての実行の履歴を返す。中断されたら、そこまでの分を返す。
pub(crate) fn run(
    setup: &Setup,
    check: &Check,
    expected: Option<&Card>,
) -> Result<(Card, Vec<Run>)> {
    say("サーバーとアダプターを起動している。");
    let shared = Arc::new(Server::start(&setup.server, &setup.options, Mode::Volatile, check.ttl)?);
    let trial = Trial::new(setup, Arc::clone(&shared), check.ttl)?;
    let subject = survey(trial, check)?;

    // 下調べで得た宣言から、試す場合を決めて動かす。
    let nodes = shared.nodes().len();
    let planner = Planner { ready: &subject.ready, server: &setup.server, nodes, check };
    let campaign = Campaign { setup, planner, shared, board: Mutex::default() };
    campaign.conduct()?;

    // 結果を取り出して、成績表にする。
    let mut board = take(&mut *campaign.board());
    if setup.is_interrupted() {
        let unstarted = board.queue.iter().filter(|it| it.stretch.is_none());
        board.results.interrupt(unstarted.map(|it| it.case.scenario));
    } else if board.results.plain_failure().is_none() {
        board.close(check)?;
    }
    let mut card = board.results.card(subject.clone());
    campaign.present(&mut card, &board.cases, expected);
    Ok((card, board.runs))
}

/// アダプターを下調べし、何を試すのかを返す。
fn survey(mut trial: Trial, check: &Check) -> Result<Subject> {
    let mut surveyed = trial.examine();
    // wrap の宣言は lockcheck が書くので、守られなければ、包んだコマンドの欠陥である。
    if surveyed.is_ok() && !check.is_wrapped {
        surveyed = trial.audit();
    }
    // 途中で終了するアダプターは、エラーにせず、成績表で知らせる。
    if let Err(Stop::Failed(error)) = surveyed {
        return Err(blame(&trial, error));
    }
    Ok(Subject {
        ready: trial.ready().clone(),
        server: trial.server.software(&trial.setup.server)?,
        settings: trial.setup.server.settings().to_owned(),
        // 先頭の 10 文字が、年月日である。
        date: format!("{:.10}", humantime::format_rfc3339(SystemTime::now()).to_string()),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        subcommand: if check.is_wrapped { "wrap" } else { "run" }.to_owned(),
        arguments: cli::arguments(),
    })
}

/// サーバーが終了していたなら、それが本当の理由である。
fn blame(trial: &Trial, error: Error) -> Error {
    trial.server.try_check().and(trial.setup.server.check()).err().unwrap_or(error)
}

impl<'a> Campaign<'a> {
    /// 予定と結果をロックして返す。持っている間は、ほかの組を待たせる。
    fn board(&self) -> MutexGuard<'_, Board> {
        locked(&self.board)
    }

    /// すべての場合を動かし、決まらなかったものを、決まるまで動かし直す。
    fn conduct(&self) -> Result<()> {
        for &scenario in Scenario::ALL {
            match self.planner.obstacle(scenario) {
                Some(reason) => self.board().results.skip(scenario, reason),
                None => self.board().schedule(self.planner.cases(scenario)),
            }
        }
        loop {
            self.drain(self.planner.check.jobs.into())?;
            while self.board().schedule_reruns(self.setup) {
                say("違反のあった実行と、決まらなかった実行を、確かめている。");
                self.drain(self.careful_jobs())?;
            }
            // 故障なしの違反が再現しなかったら、見合わせていた筋書きに戻る。
            let suspect = locked(&self.setup.suspect).take();
            if suspect.is_none() || self.board().results.plain_failure().is_some() {
                return Ok(());
            }
        }
    }

    /// 動かし直すときに並べる組の数。
    fn careful_jobs(&self) -> usize {
        CAREFUL.min(self.planner.check.jobs.into())
    }

    /// 別々の違反を、単純なものから縮め、縮め終えるたびに示す。
    fn present(&self, card: &mut Card, cases: &BTreeMap<String, Case>, expected: Option<&Card>) {
        let deadline = Instant::now() + SHRINKING;
        // `card` の違反を書き換えていくので、一覧は先に複製しておく。
        let causes: Vec<_> = card.causes().into_iter().cloned().collect();
        // 示さない違反のリクエストは、保存する成績表を大きくするだけである。
        for finding in card.outcomes.iter_mut().flat_map(|it| &mut it.findings) {
            if !causes.contains(finding) {
                finding.requests.clear();
            }
        }
        for original in causes {
            let case = &cases[&original.case];
            let mut finding = original.clone();
            // CI を待たせないよう、既知のものは縮めない。縮めた実行を再現しているときも同じである。
            let is_known = expected.is_some_and(|it| it.knows(case.scenario, &finding));
            if !is_known && self.planner.check.without.is_empty() && !self.setup.is_interrupted() {
                say(&format!("{} の実行を縮めている。", case.name));
                self.shrink(case, &mut finding, deadline);
            }
            // 書けないことは、最後の表を書くときに知らせる。
            let _ = stdout().write_all(format!("\n{}", card.detail(&finding)).as_bytes());

            let mut all = card.outcomes.iter_mut().flat_map(|it| &mut it.findings);
            if let Some(slot) = all.find(|it| **it == original) {
                *slot = finding;
            }
        }
    }

    /// 予定がなくなるまで、`most` 組までを並べて動かす。
    fn drain(&self, most: usize) -> Result<()> {
        std::thread::scope(|scope| {
            let mut workers = 0;
            while !self.board().is_over(self.setup) {
                // 組を増やすのは、起動中の組がコアの数より少なく、任せるジョブがある間だけである。
                let has_room = self.setup.starting.load(SeqCst) < self.setup.cores;
                if has_room && workers < most.min(self.board().left(self.setup)) {
                    scope.spawn(|| self.work());
                    workers += 1;
                }
                std::thread::sleep(INTERVAL);
            }
        });
        self.board().error.take().map_or(Ok(()), Err)
    }

    /// 1 つの組で、ジョブを順に動かす。
    fn work(&self) {
        // 前のジョブを終えて、次に使い回せる組。
        let mut idle = None;
        while !self.board().is_over(self.setup) {
            // ほかの組が数え終えれば、スイープの場合が増える。
            let Some(job) = self.board().claim(self.setup) else {
                std::thread::sleep(INTERVAL);
                continue;
            };
            // パニックしたジョブも実行中の数から引かないと、ほかの組と `drain` が待ち続ける。
            let outcome = catch_unwind(AssertUnwindSafe(|| self.perform(&job, &mut idle)));

            // `perform` が予定を足し終えてから減らす。逆では、ほかの組が終わりと見誤る。
            let mut board = self.board();
            board.running -= 1;
            match outcome {
                Ok(Ok(())) => {}
                Ok(Err(error)) => {
                    board.error.get_or_insert(error);
                    // 成績表はもう作れないので、中断のフラグで、実行中のほかの組も止める。
                    self.setup.options.interrupt.store(true, SeqCst);
                }
                Err(payload) => {
                    // 残りのジョブを動かす組がなくなることもあるので、予定を捨ててから終わる。
                    board.queue.clear();
                    drop(board);
                    resume_unwind(payload);
                }
            }

            // 端末では、行頭に戻って、進み具合を同じ行に上書きする。
            if stderr().is_terminal() {
                let done = board.runs.len();
                let total = done + board.left(self.setup);
                let _ = write!(stderr(), "故障を起こしている: {done}/{total} 回\r");
            }
        }
    }

    /// `job` を動かして記録する。使い回せる組は、`idle` に残す。
    fn perform(&self, job: &Job, idle: &mut Option<Trial<'a>>) -> Result<()> {
        let Job { case, stretch } = job;
        // 動かし直す実行と、手を省く実行は、前の実行の跡がないプロセスで動かす。
        let may_share =
            case.is_ordinary() && stretch.is_none() && self.planner.check.without.is_empty();
        let reused = if may_share { idle.take() } else { None };
        let mut trial = match self.prepare(job, reused) {
            Ok(trial) => trial,
            Err(error) => {
                self.mark_undecided(job, &error);
                return Ok(());
            }
        };

        // 実行には時間がかかるので、`board` のロックは、終えてから取る。
        let run = Self::play(&mut trial, case);
        let mut board = self.board();
        if !self.setup.allows(case.scenario) {
            // 途中でやめた実行は、判定せずに予定へ戻す。
            board.queue.push(job.clone());
            return Ok(());
        }
        let run = run?;
        let problems = board.results.add(&run);
        if !problems.is_empty() || run.ending == Ending::Aborted {
            // 途中で止まったサーバーを、ロックの不具合と取り違えない。
            self.setup.server.check()?;
        }
        if !problems.is_empty() {
            board.announce(case.scenario);
            if case.scenario.is_plain() && stretch.is_none() {
                *locked(&self.setup.suspect) = Some(case.scenario);
            }
        }

        // 気づくのが遅いだけのロックは、壊れてはいない。
        let is_sound = problems.iter().all(|it| it.guarantee() == Guarantee::Notice);
        let is_reusable = may_share && is_sound && run.ending != Ending::Aborted;
        board.runs.push(run);
        // リクエストを数えた実行なら、その 1 つずつを狙う場合が増える。
        board.schedule(self.planner.strikes(case, &trial.targets));
        if is_reusable {
            *idle = Some(trial);
        }
        Ok(())
    }

    /// ジョブを動かす組を用意する。`reused` がなければ、新しく作る。
    fn prepare(&self, Job { case, stretch }: &Job, reused: Option<Trial<'a>>) -> Result<Trial<'a>> {
        let mut trial = match reused {
            Some(trial) => trial,
            // 初めての実行では、TTL を延ばさない。
            None => self.fresh_trial(case, stretch.unwrap_or(1))?,
        };
        // `--without` は、名指しされた場合だけのものである。リクエストを数える実行では省かない。
        let check = self.planner.check;
        if check.scenario.contains(&case.name) {
            trial.step_log.without = check.without.clone();
        }
        Ok(trial)
    }

    /// `case` を、TTL を `stretch` 倍にして動かす、新しい組。
    fn fresh_trial(&self, case: &Case, stretch: u64) -> Result<Trial<'a>> {
        let usual = self.planner.check.ttl;
        let ttl_ms = match case.plot {
            _ if self.planner.has_fixed_ttl() => usual,
            // 試したいのは端数なので、秒の単位で延ばす。
            Plot::Ttl(ttl_ms) => ttl_ms + (stretch - 1) * 1000,
            // サーバーが起動し直す間に、リースを失効させない。
            Plot::Outage { .. } => usual * stretch * 2,
            _ => usual * stretch,
        };

        let Setup { server, options, .. } = self.setup;
        let server = match (case.own_server(), server) {
            (Some(mode), _) => Arc::new(Server::start(server, options, mode, ttl_ms)?),
            // 自作のサーバーは、起動するときに TTL を受け取り、
            // ロックを 1 つしか持たないこともある。
            (_, Choice::Commands(_)) => {
                Arc::new(Server::start(server, options, Mode::Volatile, ttl_ms)?)
            }
            _ => Arc::clone(&self.shared),
        };
        Trial::new(self.setup, server, ttl_ms)
    }

    /// `trial` で `case` を動かし、その履歴を返す。
    fn play(trial: &mut Trial, case: &Case) -> Result<Run> {
        match trial.play(case) {
            Ok(()) => {}
            Err(Stop::Failed(Error::ExitedEarly(_))) if matches!(case.plot, Plot::Ttl(_)) => {
                trial.miss("その TTL では起動しなかった");
            }
            // 下調べでは起動できたので、早く終了したのは、
            // 混んだマシンで接続がタイムアウトしたからだろう。
            Err(Stop::Failed(Error::ExitedEarly(_))) if trial.server.try_check().is_ok() => {
                trial.run.ending = Ending::Aborted;
            }
            Err(Stop::Aborted) => trial.run.ending = Ending::Aborted,
            Err(Stop::Failed(error)) => return Err(blame(trial, error)),
        }
        Ok(Run { requests: trial.requests(), ..trial.history() })
    }

    /// 下調べでは起動できたサーバーが起動しなかった。`job` だけを、決まらなかったものとする。
    fn mark_undecided(&self, job: &Job, error: &Error) {
        // 中断のせいで起きたエラーは、知らせない。
        if self.setup.is_interrupted() {
            self.board().queue.push(job.clone());
            return;
        }
        say(&error.to_string());
        let case = &job.case;
        let run = Run::new(case.scenario, &case.name, self.planner.ready.clone());
        self.board().results.add(&Run { ending: Ending::Aborted, ..run });
    }
}

impl Board {
    /// まだ予定にない場合を加える。
    fn schedule(&mut self, Cases { chosen, omitted }: Cases) {
        for case in chosen {
            if self.cases.insert(case.name.clone(), case.clone()).is_none() {
                self.queue.push(Job { case, stretch: None });
            }
        }
        self.omitted.extend(omitted.into_iter().map(|it| (it.name, it.scenario)));
    }

    /// 動かし直す場合を予定に加え、あったかを返す。
    fn schedule_reruns(&mut self, setup: &Setup) -> bool {
        for (name, stretch) in self.results.reruns() {
            let case = self.cases[&name].clone();
            if setup.allows(case.scenario) {
                self.queue.push(Job { case, stretch: Some(stretch) });
            }
        }
        self.left(setup) > 0
    }

    /// `scenario` で新しく確かめた違反を、縮めるのを待たずに知らせる。
    fn announce(&mut self, scenario: Scenario) {
        for finding in self.results.confirmed(scenario) {
            if self.announced.insert(finding.problem) {
                say(&format!("違反を確かめた: {}({})。", finding.sentence(), finding.case));
            }
        }
    }

    /// 動かしてよいジョブのうち、いちばん急ぐものを取り出し、実行中と数える。
    fn claim(&mut self, setup: &Setup) -> Option<Job> {
        let allowed =
            self.queue.iter().enumerate().filter(|(_, it)| setup.allows(it.case.scenario));
        let (next, _) = allowed.min_by_key(|(_, job)| job.case.urgency())?;
        self.running += 1;
        Some(self.queue.remove(next))
    }

    /// 終わっていないジョブの数。見合わせているものは除く。
    fn left(&self, setup: &Setup) -> usize {
        self.queue.iter().filter(|it| setup.allows(it.case.scenario)).count() + self.running
    }

    /// エラーで打ち切られたか、すべてのジョブを終えたか。
    fn is_over(&self, setup: &Setup) -> bool {
        self.error.is_some() || self.left(setup) == 0
    }

    /// 名指しされた場合があったことを確かめ、最後まで省いた場合を数える。
    /// どちらも、リクエストを数えるまでは分からない。
    fn close(&mut self, check: &Check) -> Result<()> {
        // `/` のない名前は筋書きそのもので、引数を読むときに確かめてある。
        for name in &check.scenario {
            if name.contains('/') && !self.cases.keys().any(|case| contains(name, case)) {
                return Err(Error::NoSuchCase(printable(name)));
            }
        }
        for (name, &scenario) in &self.omitted {
            if !self.cases.contains_key(name) {
                self.results.omit(scenario);
            }
        }
        Ok(())
    }
}

/// 進み具合やエラーを、標準エラー出力に書く。閉じられていても続ける。
pub(crate) fn say(line: &str) {
    let _ = writeln!(stderr(), "{line}");
}
