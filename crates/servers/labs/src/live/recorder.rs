//! 筋書きを本物のプロセスで実行し、履歴に記録する。時計は、このプロセスの 1 つだけを読む。

use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use harness::sandbox::{self, Options, Process, Sandbox, Worker};
use history::scenario::{self, Driver};
use history::{Event, Fault, LockState, Observation, Operation};
use sim::{Client, Nodes};

use super::error::{Error, Result};
use super::setup::Setup;
use super::worker::{self, Request};
use super::{backends, etcd, redis, redlock, zookeeper};
use crate::lab::{LONGEST_WAIT, Lab, Product, Scenario};

/// ロックが空いたかを見る間隔。
const POLLING: Duration = Duration::from_millis(100);
/// 接続が切れてから、サーバーの終了が OS に見えるまでの猶予。
const SETTLING: Duration = Duration::from_millis(500);
/// 外からは 1 ノードに見えるサービス。
const SERVICE: Nodes = Nodes::only(0);

/// 実験の途中経過。
#[derive(Clone, Copy, Debug)]
pub enum Progress<'a> {
    /// 操作が 1 つ終わった。そこまでの履歴を持つ
    Recorded(&'a [Operation]),
    /// これから、数秒かかることを待つ。待つものと、待つ上限を持つ
    Waiting(&'static str, Duration),
}

/// `lab` を動かして記録する。戻るときには、起動したプロセスもファイルも残っていない。
///
/// `program` は、ワーカーとして起動する `labs` の実行ファイルである。
/// 操作が 1 つ終わるたびと、長く待つ前に、`progress` を呼ぶ。
///
/// # Errors
/// サーバーがないとき、起動しないとき、途中で終了したとき、応答しないとき、中断されたとき。
pub fn record(
    lab: &'static Lab,
    program: &Path,
    options: &Options,
    progress: &mut dyn FnMut(Progress<'_>),
) -> Result<Vec<Operation>> {
    // 作っている最中の Ctrl-C は、後片づけのシェルにも届くことがある。
    let is_interrupted = || options.interrupt.load(Ordering::Relaxed);
    let mut sandbox = Sandbox::open(options)
        .map_err(|error| if is_interrupted() { sandbox::Error::Interrupted } else { error })?;
    progress(Progress::Waiting("サーバーの起動", options.patience));
    let history = Recorder::run(&mut sandbox, lab, program, options.patience, progress);
    // 想定外の応答は、サーバーの終了が原因のことがある。終了が見えるまで待ってから調べる。
    if let Err(Error::Unexpected(_)) = history {
        std::thread::sleep(SETTLING);
    }
    // サーバーが終了していたなら、それが本当の理由である。
    sandbox.check()?;
    history
}

/// 起動したサーバーとワーカーと、ここまでの履歴。
struct Recorder<'a> {
    sandbox: &'a mut Sandbox,
    setup: Setup,
    /// A、B の順。`Client` を添字にする
    workers: [Worker; 2],
    /// 履歴の時刻の起点
    clock: Instant,
    /// 1 つの応答を待つ上限
    patience: Duration,
    history: Vec<Operation>,
    progress: &'a mut dyn FnMut(Progress<'_>),
}

impl Recorder<'_> {
    /// サーバーとワーカーを起動し、筋書きを実行して、履歴を返す。
    fn run(
        sandbox: &mut Sandbox,
        lab: &'static Lab,
        program: &Path,
        patience: Duration,
        progress: &mut dyn FnMut(Progress<'_>),
    ) -> Result<Vec<Operation>> {
        let (setup, software) = backends::start(sandbox, lab)?;
        let mut spawn = |by| worker::spawn(sandbox, program, &setup, by);
        let workers = [spawn(Client::A)?, spawn(Client::B)?];
        let clock = Instant::now();
        let mut recorder =
            Recorder { sandbox, setup, workers, clock, patience, history: Vec::new(), progress };
        // 履歴の最初の行には、サーバーの名前とバージョンと、初めの状態を残す。
        recorder.step(|_| Ok(Event::Ready(software)))?;
        recorder.play()?;
        Ok(recorder.history)
    }

    /// A に取得させてから、実験の故障を起こし、B と競わせる。
    fn play(&mut self) -> Result<()> {
        let lab = self.setup.lab;
        // A の取得がレプリカに届かないように、先にレプリケーションを切る。
        if lab.scenario == Scenario::Failover {
            self.inject(Fault::Unlinked, Nodes::only(redis::REPLICA), |_, setup| {
                redis::unlink(setup);
                Ok(())
            })?;
        }
        scenario::begin(self)?;
        match lab.scenario {
            Scenario::Pause | Scenario::PauseAndFailover | Scenario::PauseAndReap => {
                scenario::pause(self)
            }
            Scenario::Slow => scenario::slow(self),
            Scenario::Race => scenario::race(self),
            Scenario::Failover => {
                self.fail_over()?;
                scenario::race(self)
            }
            Scenario::Restart => {
                self.restart()?;
                scenario::race(self)
            }
        }
    }

    /// etcd のリーダーを落とし、次のリーダーが決まるまで待つ。
    fn replace_the_etcd_leader(&mut self) -> Result<()> {
        self.inject(Fault::Killed, Nodes::only(etcd::FIRST_LEADER), etcd::kill_the_leader)?;
        (self.progress)(Progress::Waiting("リーダーの選挙", self.patience));
        self.step(|this| {
            etcd::until_elected(this.sandbox, &mut this.setup)?;
            Ok(Event::Fault(Fault::Elected, Nodes::only(etcd::NEXT_LEADER)))
        })?;
        Ok(())
    }

    /// Redis のプライマリを落とし、レプリカを昇格させる。
    fn fail_over(&mut self) -> Result<()> {
        self.inject(Fault::Killed, Nodes::only(redis::PRIMARY), |sandbox, _| {
            sandbox.kill(redis::PRIMARY);
            Ok(())
        })?;
        self.inject(Fault::Promoted, Nodes::only(redis::REPLICA), redis::promote)
    }

    /// 止めてあったノードを起動してから、A のキーのあるノードを再起動する。
    fn restart(&mut self) -> Result<()> {
        self.restart_nodes(Fault::Started, redlock::LATE)?;
        self.restart_nodes(Fault::Restarted, redlock::RESTARTED)
    }

    /// `nodes` を起動し直し、`fault` として記録する。
    fn restart_nodes(&mut self, fault: Fault, nodes: Nodes) -> Result<()> {
        self.inject(fault, nodes, |sandbox, _| {
            for node in nodes.iter() {
                sandbox.restart(node)?;
            }
            Ok(())
        })
    }

    /// lock-delay の長さは計算せず、取得できるまで試して測る。記録するのは、最後の試みだけである。
    fn acquire_after_lock_delay(&mut self, by: Client) -> Result<bool> {
        (self.progress)(Progress::Waiting("lock-delay が過ぎるの", LONGEST_WAIT));
        let deadline = Instant::now() + LONGEST_WAIT;
        let last = self.step(|this| {
            loop {
                let event =
                    worker::call(this.sandbox, &mut this.workers[by as usize], Request::Acquire)?;
                if !matches!(event, Event::Busy(..)) || Instant::now() > deadline {
                    return Ok(event);
                }
                std::thread::sleep(POLLING);
            }
        })?;
        Ok(matches!(last, Event::Acquired { .. }))
    }

    /// `operation` を実行し、前後の時刻と、そのあとの観測を添えて履歴に足す。
    fn step(&mut self, operation: impl FnOnce(&mut Self) -> Result<Event>) -> Result<Event> {
        let called = self.clock.elapsed().as_millis() as u64;
        let event = operation(self)?;
        let completed = self.clock.elapsed().as_millis() as u64;
        let observed = self.observe()?;
        self.sandbox.check()?;
        self.history.push(Operation { called, completed, event: event.clone(), observed });
        (self.progress)(Progress::Recorded(&self.history));
        Ok(event)
    }

    /// いまのロックと在庫を見る。履歴には足さない。
    fn observe(&mut self) -> Result<Observation> {
        self.setup.call(self.sandbox, backends::observe)
    }

    /// ワーカー `by` に `request` を実行させ、結果を記録する。
    fn request(&mut self, by: Client, request: Request) -> Result<Event> {
        self.step(|this| worker::call(this.sandbox, &mut this.workers[by as usize], request))
    }

    /// ワーカー `by` のプロセス。シグナルを送るのに使う。
    fn process(&mut self, by: Client) -> &mut Process {
        &mut self.workers[by as usize].process
    }

    /// `cause` を実行し、`nodes` に `fault` が起きたと記録する。
    fn inject(
        &mut self,
        fault: Fault,
        nodes: Nodes,
        cause: impl FnOnce(&mut Sandbox, &Setup) -> Result<()>,
    ) -> Result<()> {
        self.step(|this| {
            cause(this.sandbox, &this.setup)?;
            Ok(Event::Fault(fault, nodes))
        })?;
        Ok(())
    }
}

impl Driver for Recorder<'_> {
    type Error = Error;

    /// Consul の lock-delay で拒否されたときだけは、1 回で諦めず、それが過ぎるまで試す。
    fn acquire(&mut self, by: Client) -> Result<bool> {
        if matches!(self.request(by, Request::Acquire)?, Event::Acquired { .. }) {
            return Ok(true);
        }
        // Consul は、lock-delay の間、ロックが空いていても拒否する。
        let is_consul = self.setup.lab.product() == Product::Consul;
        if is_consul && self.observe()?.lock_states == [LockState::Free] {
            return self.acquire_after_lock_delay(by);
        }
        Ok(false)
    }

    fn release(&mut self, by: Client) -> Result<()> {
        self.request(by, Request::Release).map(drop)
    }

    fn read(&mut self, by: Client) -> Result<()> {
        self.request(by, Request::Read).map(drop)
    }

    fn write(&mut self, by: Client) -> Result<()> {
        self.request(by, Request::Write).map(drop)
    }

    fn pause(&mut self, by: Client) -> Result<()> {
        self.step(|this| {
            this.process(by).pause()?;
            Ok(Event::Paused(by))
        })?;
        // 筋書きはどの製品にも共通なので、etcd だけの故障は、止めた直後にここで起こす。
        if self.setup.lab.scenario == Scenario::PauseAndFailover {
            self.replace_the_etcd_leader()?;
        }
        Ok(())
    }

    fn resume(&mut self, by: Client) -> Result<()> {
        self.step(|this| {
            this.process(by).resume()?;
            Ok(Event::Resumed(by))
        })?;
        Ok(())
    }

    /// 失効は、期限から計算せず、サーバーを観測して知る。
    fn wait_until_free(&mut self) -> Result<bool> {
        (self.progress)(Progress::Waiting("ロックが空くの", LONGEST_WAIT));
        let deadline = Instant::now() + LONGEST_WAIT;
        let event = self.step(|this| {
            while this.observe()?.lock_states.contains(&LockState::Held) {
                if Instant::now() > deadline {
                    return Ok(Event::StillHeld);
                }
                this.sandbox.check()?;
                std::thread::sleep(POLLING);
            }
            Ok(Event::Expired)
        })?;

        let is_free = event == Event::Expired;
        let lab = self.setup.lab;
        // Consul は失効と同時にキーを消すが、ZooKeeper はあとから親を消す。
        if is_free && lab.scenario == Scenario::PauseAndReap && lab.product() == Product::Zookeeper
        {
            self.inject(Fault::Reaped, SERVICE, zookeeper::until_reaped)?;
        }
        Ok(is_free)
    }
}
