//! 成績表 1 枚分の実行。筋書きを並行に動かし、判定できなかったものはやり直し、失敗は単独で確かめる。

use std::io::{IsTerminal as _, Write as _};
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Sender, channel};
use std::time::SystemTime;

use harness::sandbox::Options;
use report_card::{Ending, History, Outcome, Run, Scenario, Subject, Variant, Verdict};

use crate::error::{Error, Result};
use crate::scenarios;
use crate::server::Server;
use crate::survey::{Survey, survey};
use crate::trial::{Setup, Stop, Trial};

/// 判定できなかった筋書きを、TTL を倍にしながら動かす回数の上限。
const ATTEMPTS: u32 = 3;
/// 1 つの筋書きの失敗を、単独で再現しようとする回数の上限。
const CONFIRMATIONS: usize = 3;
/// `--port` から数えて、1 つのサーバーに割り当てるポートの数。
const PORTS: u16 = 8;

/// 何を何回動かすか。
pub(crate) struct Plan {
    pub(crate) scenarios: Vec<Scenario>,
    pub(crate) seeds: Vec<u64>,
    pub(crate) repeat: usize,
    pub(crate) ttl_ms: u64,
    /// 同時に動かす筋書きの数の上限
    pub(crate) jobs: usize,
    pub(crate) confirms: bool,
    /// 再現するコマンドの、サブコマンドと残りの引数
    pub(crate) invocation: (String, String),
}

#[derive(Clone, Copy)]
struct Job {
    scenario: Scenario,
    variant: Variant,
}

enum Report {
    /// 最初のクライアントがそろった
    Started,
    Finished(Result<Run>),
}

struct Campaign<'a> {
    setup: &'a Setup,
    plan: &'a Plan,
}

pub(crate) fn run(setup: &Setup, plan: &Plan) -> Result<History> {
    let campaign = Campaign { setup, plan };
    say("サーバーとアダプターを起動している。");
    let server = campaign.server(0, false)?;
    let survey = campaign.survey(&server)?;
    let (subcommand, arguments) = plan.invocation.clone();
    let subject = Subject {
        ready: survey.ready.clone(),
        server: server.software(&setup.server)?,
        persistence: setup.server.persistence().to_owned(),
        date: humantime::format_rfc3339(SystemTime::now()).to_string().chars().take(10).collect(),
        subcommand,
        arguments,
    };
    if survey.has_failed() {
        say("故障を起こす前から失敗しているので、ほかの筋書きは、これを直してから動かす。");
        drop(server);
        let mut runs = vec![survey.run];
        if plan.confirms {
            // 下調べは `basic` にない操作も送るので、同じ下調べで確かめる。
            let again = campaign.survey(&campaign.server(0, false)?)?;
            runs.push(Run { is_confirmation: true, ..again.run });
        }
        return Ok(History { subject, runs });
    }
    let mut runs = campaign.play_all(&server, &survey)?;
    drop(server);
    if plan.confirms {
        runs.extend(campaign.confirm(&runs)?);
    }
    Ok(History { subject, runs })
}

impl Campaign<'_> {
    /// `slot` は、同時に動くサーバーごとに違う番号である。
    fn server(&self, slot: usize, has_replica: bool) -> Result<Server> {
        let offset = u16::try_from(slot).unwrap_or(u16::MAX).saturating_mul(PORTS);
        let port = self.setup.options.port.map(|first| first.saturating_add(offset));
        Server::start(
            &self.setup.server,
            &Options { port, ..self.setup.options.clone() },
            has_replica,
        )
    }

    fn survey(&self, server: &Server) -> Result<Survey> {
        let survey = survey(self.setup, server, self.plan.ttl_ms);
        self.blame(server, survey.as_ref().ok().map(|it| &it.run))?;
        survey
    }

    /// サーバーが終了していたなら、それが本当の理由である。`run` は、エラーで終わった実行では `None` になる。
    fn blame(&self, server: &Server, run: Option<&Run>) -> Result<()> {
        server.sandbox().check()?;
        let is_settled = run.is_some_and(|it| Outcome::of(it).verdict < Verdict::Undecided);
        if is_settled { Ok(()) } else { self.setup.server.check() }
    }

    fn play_all(&self, shared: &Server, survey: &Survey) -> Result<Vec<Run>> {
        let (mut runs, mut jobs) = (Vec::new(), Vec::new());
        for &scenario in &self.plan.scenarios {
            if let Some(reason) = scenarios::obstacle(scenario, survey, &self.setup.server) {
                runs.push(Run {
                    ending: Ending::NotApplicable(reason),
                    ..Run::new(scenario, survey.ready.clone())
                });
                continue;
            }
            let variants =
                scenarios::variants(scenario, survey, &self.plan.seeds).repeat(self.plan.repeat);
            jobs.extend(variants.into_iter().map(|variant| Job { scenario, variant }));
        }
        jobs.sort_by_key(|job| !scenarios::is_long(job.scenario));
        runs.extend(self.dispatch(shared, &jobs)?);
        Ok(runs)
    }

    /// 起動の CPU がほかの筋書きの時間を狂わせないよう、起動の途中にある筋書きは、コアの数までにする。
    fn dispatch(&self, shared: &Server, jobs: &[Job]) -> Result<Vec<Run>> {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let (sender, reports) = channel();
        show_progress(0, jobs.len());
        std::thread::scope(|scope| {
            let (mut runs, mut launched, mut starting) = (Vec::new(), 0, 0);
            while runs.len() < jobs.len() {
                if launched < jobs.len()
                    && starting < cores
                    && launched - runs.len() < self.plan.jobs
                {
                    let (job, sender) = (jobs[launched], sender.clone());
                    (launched, starting) = (launched + 1, starting + 1);
                    let work = move || {
                        drop(sender.send(Report::Finished(self.settle(
                            job,
                            Some(shared),
                            launched,
                            &sender,
                        ))))
                    };
                    std::thread::Builder::new()
                        .spawn_scoped(scope, work)
                        .map_err(|it| self.abort(it.into()))?;
                    continue;
                }
                match reports.recv() {
                    Ok(Report::Started) => starting -= 1,
                    Ok(Report::Finished(run)) => {
                        runs.push(run.map_err(|it| self.abort(it))?);
                        show_progress(runs.len(), jobs.len());
                    }
                    Err(_) => break,
                }
            }
            Ok(runs)
        })
    }

    /// 動いているほかの筋書きを終わらせる。
    fn abort(&self, error: Error) -> Error {
        self.setup.options.interrupt.store(true, Ordering::Relaxed);
        if std::io::stderr().is_terminal() {
            // 進み具合の行は、まだ改行していない。
            say("");
        }
        error
    }

    /// 判定がつくまで、TTL を倍にしながら動かす。`shared` がなければ、新しいサーバーを使う。
    fn settle(
        &self,
        job: Job,
        shared: Option<&Server>,
        slot: usize,
        reports: &Sender<Report>,
    ) -> Result<Run> {
        let shared =
            shared.filter(|_| !scenarios::needs_own_server(job.scenario, &self.setup.server));
        let mut attempt = 0;
        loop {
            let own;
            let server = match shared {
                Some(shared) => shared,
                None => {
                    own = self.server(slot, scenarios::has_replica(job.scenario))?;
                    &own
                }
            };
            let ttl_ms = (self.plan.ttl_ms * scenarios::ttl_factor(job.scenario)) << attempt;
            let on_started = || {
                if attempt == 0 {
                    let _ = reports.send(Report::Started);
                }
            };
            let run =
                self.play(job, Trial::new(self.setup, server, job.scenario, ttl_ms, on_started));
            self.blame(server, run.as_ref().ok())?;
            let run = run?;
            attempt += 1;
            if attempt == ATTEMPTS || Outcome::of(&run).verdict != Verdict::Undecided {
                return Ok(run);
            }
        }
    }

    fn play(&self, job: Job, mut trial: Trial<'_>) -> Result<Run> {
        let ending = match scenarios::play(&mut trial, job.scenario, job.variant) {
            Ok(()) => Ending::Finished,
            Err(Stop::Ended(ending)) => ending,
            Err(Stop::Failed(error)) => return Err(error),
        };
        Ok(Run { variant: job.variant, ending, ..trial.history() })
    }

    /// 失敗した筋書きを 1 つずつ、ほかに何も動かさずに、新しいサーバーで動かし直す。
    fn confirm(&self, runs: &[Run]) -> Result<Vec<Run>> {
        let mut failures: Vec<Outcome> =
            runs.iter().map(Outcome::of).filter(|it| it.verdict.is_failure()).collect();
        failures.sort_by_key(|it| (it.scenario, std::cmp::Reverse(it.verdict), it.variant));
        let mut confirmations = Vec::new();
        for same in failures.chunk_by(|a, b| a.scenario == b.scenario) {
            say(&format!("{} の失敗を、単独で確かめている。", same[0].scenario.name()));
            for Outcome { scenario, variant, .. } in same.iter().cycle().take(CONFIRMATIONS) {
                let run = self.settle(
                    Job { scenario: *scenario, variant: *variant },
                    None,
                    0,
                    &channel().0,
                )?;
                let is_confirmed = Outcome::of(&run).verdict.is_failure();
                confirmations.push(Run { is_confirmation: true, ..run });
                if is_confirmed {
                    break;
                }
            }
        }
        Ok(confirmations)
    }
}

/// 端末なら同じ行を書き換え、ログなら 10 回ごとに 1 行を足す。
fn show_progress(finished: usize, total: usize) {
    let line = format!("筋書きを、条件を変えながら動かしている: {finished}/{total} 回");
    if std::io::stderr().is_terminal() {
        let _ = write!(std::io::stderr(), "\r{line}{}", if finished == total { "\n" } else { "" });
    } else if finished > 0 && finished.is_multiple_of(10) || finished == total {
        say(&line);
    }
}

pub(crate) fn say(line: &str) {
    let _ = writeln!(std::io::stderr(), "{line}");
}
