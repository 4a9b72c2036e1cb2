//! 1 つのロックを争う、3 つのクライアント。
//! 操作を送り、故障を起こし、すべてを 1 つの時計で履歴に記録する。
//!
//! プロセスの起動は重いので、何も起きなかった実行のあとは、同じ組を次の実行に使う。
//! 時間は、どれもマイクロ秒である。

mod caller;
mod faults;
mod processes;
mod step_log;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant, SystemTime};

use harness::sandbox::{self, Heard, Options, Proxy};
use report_card::Client::{self, A, B};
use report_card::protocol::{Kind, Op, Ready, Reply, Request};
use report_card::{Ending, Event, Guarantee, Operation, Run, Scenario, judge};

use crate::adapter::{Adapter, Line, Message};
use crate::clock::WallClock;
use crate::error::{Error, Result};
use crate::mutex::locked;
use crate::server::{Choice, Server};
use caller::Caller;
use step_log::StepLog;

/// 待つ間に、プロキシ、中断、アダプターの終了を確かめる間隔。
const TICK: u64 = 15_000;
/// 止めてあったものを届けてから、サーバーが実行し終えるまでに見込む長さ。
pub(crate) const DELIVERY: u64 = 50_000;

/// どの実行にも共通の設定。
pub(crate) struct Setup {
    /// アダプターのコマンドと引数
    pub command: Vec<String>,
    pub server: Choice,
    pub options: Options,
    /// `--all`
    pub is_thorough: bool,
    /// アダプターを起動している途中の組の数
    pub starting: AtomicUsize,
    /// その上限。起動の CPU がほかの実行の時間を狂わせないよう、コアの数にする
    pub cores: usize,
    /// 故障なしで違反の見えた筋書き。それを確かめる間、あとの筋書きは見合わせる
    pub suspect: Mutex<Option<Scenario>>,
}

impl Setup {
    /// シグナルかエラーで、中断したか。
    pub(crate) fn is_interrupted(&self) -> bool {
        self.options.interrupt.load(Relaxed)
    }

    /// いま、`scenario` を動かしてよいか。
    pub(crate) fn allows(&self, scenario: Scenario) -> bool {
        !self.is_interrupted() && locked(&self.suspect).is_none_or(|it| scenario <= it)
    }
}

/// 手順を途中でやめる理由。
pub(crate) enum Stop {
    /// ここまでの履歴を判定する
    Aborted,
    /// 成績表を作れない
    Failed(Error),
}

impl<E: Into<Error>> From<E> for Stop {
    fn from(error: E) -> Stop {
        Stop::Failed(error.into())
    }
}

/// 手順の 1 歩。
pub(crate) type TrialResult<T = ()> = std::result::Result<T, Stop>;

/// 1 組のクライアントと、その実行の途中の状態。配列は、A、B、C の順に並ぶ。
pub(crate) struct Trial<'a> {
    pub setup: &'a Setup,
    pub server: Arc<Server>,
    /// アダプターに渡す TTL(ミリ秒)
    ttl_ms: u64,
    /// 初回だけのリクエスト(スクリプトの登録など)を、A がもう送ったか
    pub is_warm: bool,
    /// A のプロキシに届いたリクエスト
    pub heard: Vec<Heard>,
    /// この実行で数えた、スイープの狙うリクエスト
    pub targets: Vec<Heard>,
    /// 完了した操作だけを持つ
    pub run: Run,
    pub step_log: StepLog,
    /// A の壁時計。筋書き `clock` で起動したときだけある
    pub wall_clock: Option<WallClock>,
    /// この実行で、すべてのプロキシに届いたリクエスト
    traffic: Vec<(Client, Heard)>,
    /// ロックの名前
    name: String,
    /// 起動の前と、終了のあとは `None`
    adapters: [Option<Adapter>; 3],
    /// クライアントごとの、サーバーとの間のプロキシ
    proxies: Vec<Proxy>,
    callers: [Caller; 3],
    /// ID ごとの、応答を待っているリクエスト。`completed` は仮の値で、記録するときに決める
    pending: BTreeMap<u64, Operation>,
    /// 続いている故障。`completed` は、同じく仮の値である
    faults: Vec<Operation>,
    /// アダプターの書いた行の通り道
    sender: Sender<Message>,
    receiver: Receiver<Message>,
    /// 履歴の時刻 0
    clock: Instant,
    /// 次に、途中の履歴を判定する時刻
    next_judgement: u64,
    /// リクエストとプロセスに振った、最後の番号
    last_id: u64,
}

impl<'a> Trial<'a> {
    /// 通信路を開く。アダプターは、[`Trial::begin`] で起動する。
    pub(crate) fn new(setup: &'a Setup, server: Arc<Server>, ttl_ms: u64) -> Result<Trial<'a>> {
        let mut proxies = Vec::new();
        for _ in Client::ALL {
            proxies.push(Proxy::open(&server.nodes())?);
        }
        let (sender, receiver) = channel();
        Ok(Trial {
            setup,
            server,
            ttl_ms,
            is_warm: false,
            heard: vec![],
            targets: vec![],
            // 仮の値である。筋書きは `begin` が、宣言はアダプターの ready の行が置き換える。
            run: Run::new(Scenario::Basic, "", Ready::new(Kind::Lease, ttl_ms)),
            step_log: StepLog::default(),
            wall_clock: None,
            traffic: vec![],
            name: fresh_name(),
            adapters: Default::default(),
            proxies,
            callers: Default::default(),
            pending: BTreeMap::new(),
            faults: vec![],
            sender,
            receiver,
            clock: Instant::now(),
            // `begin` が履歴を始めるまでは、判定しない。
            next_judgement: u64::MAX,
            last_id: 0,
        })
    }

    /// `clients` を起動し、新しい履歴を始める。
    pub(crate) fn begin(
        &mut self,
        scenario: Scenario,
        case: &str,
        clients: &[Client],
    ) -> TrialResult {
        // 縮めた実行の期限には、起動にかかる時間を含めない。
        let limit = self.step_log.limit.take();
        // 起動の仕方は筋書きで変わるので、起動の前に筋書きを替える。
        self.run = Run::new(scenario, case, self.ready().clone());
        // 壁時計をずらす用意は、起動するときにしかできない。
        if scenario == Scenario::Clock && self.wall_clock.is_none() {
            self.adapters[A as usize] = None;
            self.is_warm = false;
        }
        self.start(clients)?;

        // 起動の間の遅れを履歴に含めないよう、履歴と時計を始め直す。
        self.run = Run::new(scenario, case, self.ready().clone());
        self.clock = Instant::now();
        self.step_log.limit = limit;
        self.next_judgement = 0;
        self.callers = Default::default();
        self.traffic.clear();
        for adapter in self.adapters.iter_mut().flatten() {
            // 動いていると最後に確かめた時刻も、新しい時計に合わせる。
            adapter.seen = 0;
        }
        Ok(())
    }

    /// アダプターの宣言。[`Trial::begin`] のあとで使える。
    pub(crate) fn ready(&self) -> &Ready {
        &self.run.ready
    }

    /// 実行している筋書き。
    pub(crate) fn scenario(&self) -> Scenario {
        self.run.scenario
    }

    /// 下調べの途中か。下調べの実行には名前がなく、判定もしない。
    fn is_survey(&self) -> bool {
        self.run.case.is_empty()
    }

    /// 履歴の時刻 0 からの経過時間。
    pub(crate) fn now(&self) -> u64 {
        self.stamp(Instant::now())
    }

    /// `at` を、履歴の時刻に直す。時刻 0 より前なら 0 になる。
    fn stamp(&self, at: Instant) -> u64 {
        at.saturating_duration_since(self.clock).as_micros() as u64
    }

    /// ここまでの履歴。続いている操作と故障は、今の時刻で区切る。
    pub(crate) fn history(&self) -> Run {
        let mut run = Run { ended: self.now(), ..self.run.clone() };
        for row in self.pending.values().chain(&self.faults) {
            run.record(row.called, run.ended, row.event.clone());
        }
        run
    }

    /// 狙った故障を起こせなかったことを記録する。違反がなくても、合格とは数えない。
    pub(crate) fn miss(&mut self, reason: &'static str) {
        self.run.ending = Ending::Missed(reason);
    }

    /// `client` の操作と応答から分かっている状態。
    pub(crate) fn caller(&self, client: Client) -> &Caller {
        &self.callers[client as usize]
    }

    /// [`Trial::caller`] の、書き換えられる参照。
    pub(crate) fn caller_mut(&mut self, client: Client) -> &mut Caller {
        &mut self.callers[client as usize]
    }

    /// `client` の操作を受け持つプロセス。`threads` の B は、A のプロセスのスレッド 1 である。
    fn host(&self, client: Client) -> Client {
        if client == B && self.scenario() == Scenario::Threads { A } else { client }
    }

    /// `client` を受け持つアダプター。動いていなければ `None`。
    pub(crate) fn adapter(&self, client: Client) -> Option<&Adapter> {
        self.adapters[self.host(client) as usize].as_ref()
    }

    /// `client` の通信が通るプロキシ。
    pub(crate) fn proxy(&self, client: Client) -> &Proxy {
        &self.proxies[self.host(client) as usize]
    }

    /// `client` のプロセスを起動してあり、終了をまだ記録していないか。
    pub(crate) fn is_alive(&self, client: Client) -> bool {
        self.adapter(client).is_some()
    }

    /// 応答を待っている操作がないか。
    pub(crate) fn is_idle(&self, client: Client) -> bool {
        !self.pending.values().any(|it| it.is_by(client))
    }

    /// この組のアダプターに、`LOCK_DIR` として渡すディレクトリ。
    fn directory(&self) -> PathBuf {
        self.server.directory.join(&self.name)
    }

    /// 手順の 1 手として、`client` の `action` を実行するか。縮めた実行では、一部の手を省く。
    pub(crate) fn should_run(&mut self, client: Client, action: impl std::fmt::Debug) -> bool {
        self.step_log.admits(client, action, self.now())
    }

    /// 手順の 1 手として `op` を送り、応答は待たない。リクエストの ID を返す。
    ///
    /// 手を省いたときは、最後に振った番号をそのまま返す。
    pub(crate) fn send(&mut self, client: Client, op: Op) -> u64 {
        if self.should_run(client, op) {
            self.transmit(client, op);
        }
        self.last_id
    }

    /// 手には数えずに、`op` を送る。終了したクライアントには、何も送らない。
    pub(crate) fn transmit(&mut self, client: Client, op: Op) {
        self.last_id += 1;
        let called = self.now();
        let mut request = serde_json::json!(Request { id: self.last_id, op });
        // ほかのクライアントのプロセスで動くなら、そのスレッド 1 に宛てる。
        if self.host(client) != client {
            request["thread"] = 1.into();
        }
        let Some(adapter) = self.adapter(client) else { return };
        adapter.send(&request);
        let event = Event::Request { client, op, reply: None };
        self.pending.insert(self.last_id, Operation { called, completed: called, event });
        self.caller_mut(client).sent(op);
    }

    /// `is_done` が成り立つまで、`longest` を上限に待ち、成り立ったかを返す。
    /// その間に起きたことを記録する。
    pub(crate) fn wait(
        &mut self,
        longest: u64,
        is_done: impl Fn(&Trial) -> bool,
    ) -> TrialResult<bool> {
        let mut deadline = self.now().saturating_add(longest);
        while !is_done(self) {
            let before = self.now();
            if before >= deadline {
                return Ok(false);
            }
            let nap = TICK.min(deadline - before);
            let message = self.receiver.recv_timeout(Duration::from_micros(nap));
            // 寝過ごした長さで、マシンの混み具合を測る。
            let overslept = self.now().saturating_sub(before + nap);
            self.run.lag = self.run.lag.max(overslept);
            // 下調べは動かし直さないので、マシンが止まっていた間は、待った時間に数えない。
            if self.is_survey() {
                deadline = deadline.saturating_add(overslept);
            }
            self.listen();
            match message {
                Ok(message) => self.receive(message)?,
                // 届いた行をすべて記録し終えたときだけ、プロセスの終了を調べる。
                Err(_) => self.inspect()?,
            }
            self.renew();
            self.stop_if_over()?;
        }
        Ok(true)
    }

    /// `duration` だけ待つ。その間に起きたことも記録する。
    pub(crate) fn sleep(&mut self, duration: u64) -> TrialResult {
        self.wait(duration, |_| false).map(drop)
    }

    /// 持ち続けることにしたリースを、アプリケーションの代わりに延長する。
    fn renew(&mut self) {
        let now = self.now();
        for client in Client::ALL {
            let is_due = self.caller(client).renews_at.is_some_and(|at| at <= now);
            if is_due && self.is_idle_holder(client) {
                // 1 回失敗しても次が間に合うよう、有効な期間の 3 分の 1 ごとに送る。
                self.caller_mut(client).renews_at = Some(now + self.ready().validity() / 3);
                self.transmit(client, Op::Renew);
            }
        }
    }

    /// 中断されたか、違反が確定したか、縮めた実行の期限を過ぎていれば、実行をやめる。
    /// 途中で判定するのは、壊れたロックを上限まで待ち続けないためである。
    fn stop_if_over(&mut self) -> TrialResult {
        if self.setup.is_interrupted() {
            return Err(sandbox::Error::Interrupted.into());
        }
        let now = self.now();
        if !self.setup.allows(self.scenario()) || self.step_log.limit.is_some_and(|it| it < now) {
            return Err(Stop::Aborted);
        }
        if now < self.next_judgement || self.is_survey() {
            return Ok(());
        }
        let is_broken = judge(&self.history()).iter().any(|it| match it.problem.guarantee() {
            // 止まったままの操作の違反は、いつも今の時刻になる。
            Guarantee::Recovery | Guarantee::Waiting => true,
            // 起きたばかりの違反は、遅れて届く通知で取り消されることがある。
            other => other.is_vital() && it.at + self.ttl() / 4 < now,
        });
        // 履歴が長くなっても、判定に使う時間を、全体の 20 分の 1 に抑える。
        let interval = self.ttl() / if self.scenario().is_plain() { 10 } else { 2 };
        self.next_judgement = now + interval + 20 * (self.now() - now);
        if is_broken { Err(Stop::Aborted) } else { Ok(()) }
    }

    /// アダプターの書いた 1 行を、履歴に記録する。
    fn receive(&mut self, Message { serial, at, line }: Message) -> TrialResult {
        let at = self.stamp(at);
        // 行を書いたプロセスを探す。落としたプロセスの行は、どれにも当たらないので捨てる。
        let writer = Client::ALL
            .into_iter()
            .zip(&mut self.adapters)
            .find(|(_, slot)| slot.as_ref().is_some_and(|it| it.serial == serial));
        let Some((host, Some(adapter))) = writer else { return Ok(()) };

        match line? {
            Line::Ready(ready) => {
                adapter.is_ready = true;
                // 宣言に TTL がなければ、渡した値を使っているものとする。
                let ttl_ms = if ready.ttl_ms == 0 { self.ttl_ms } else { ready.ttl_ms };
                self.run.ready = Ready { ttl_ms, ..ready };
            }
            Line::Lost(thread) => {
                // B を受け持つプロセスでは、スレッド 1 が B である。
                let client = if thread == 1 && self.host(B) == host { B } else { host };
                self.caller_mut(client).is_told = true;
                self.run.record(at, at, Event::Lost { client });
            }
            Line::Reply(id, reply) => self.complete(id, at, reply)?,
        }
        Ok(())
    }

    /// リクエスト `id` が、時刻 `at` に `reply` で終わった。
    fn complete(&mut self, id: u64, at: u64, reply: Reply) -> Result<()> {
        // 送るより前に読んだ行は、そのリクエストへの応答ではありえない。
        let request = self.pending.remove(&id).filter(|it| it.called <= at);
        let Some(Operation { called, event: Event::Request { client, op, .. }, .. }) = request
        else {
            return Err(Error::WrongId(id));
        };
        // 延長を切れ目なく送ると、ほかの操作の番が来ない。
        let rested = self.now() + DELIVERY;
        let caller = self.caller_mut(client);
        if op == Op::Renew {
            caller.renews_at = caller.renews_at.map(|next| next.max(rested));
        }
        caller.received(op, &reply);
        self.run.record(called, at, Event::Request { client, op, reply: Some(reply) });
        Ok(())
    }
}

impl Drop for Trial<'_> {
    fn drop(&mut self) {
        // ディレクトリは、そこに書くプロセスを終了させてから消す。
        self.adapters = Default::default();
        let _ = std::fs::remove_dir_all(self.directory());
    }
}

/// まだ誰も使っていないロックの名前。キー、パス、SQL の識別子のどれにも使える文字だけからなる。
fn fresh_name() -> String {
    static COUNT: AtomicU64 = AtomicU64::new(0);
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_micros();
    format!("lockcheck_{now:x}_{}_{}", std::process::id(), COUNT.fetch_add(1, Relaxed))
}
