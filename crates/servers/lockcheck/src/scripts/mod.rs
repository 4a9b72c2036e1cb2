//! 実行の手順。どれも、故障を起こして奪い合わせ、最後に全員が取得し直す。
//!
//! 判定は、手順の外で 1 か所で行う。持ち主のいるロックを TTL より長く(4 分の 5 や 2 分の 3)
//! 試すところは、期限をまたいでも奪われないかを、履歴に残している。

mod contest;
mod moves;
mod sweep;

use report_card::Client::{self, A, B, C};
use report_card::Fault::{self, *};
use report_card::protocol::Op;

use crate::case::Sequel::{self, *};
use crate::case::{Case, Plot};
use crate::trial::{DELIVERY, Trial, TrialResult};
pub(crate) use moves::{TRY, waiting};

/// `contend` で取得を繰り返す回数。トークンが、10 進数の 3 桁と、1 バイトを超える。
const ROUNDS: usize = 270;
/// `--all` で延ばす、持ち続ける長さの上限(マイクロ秒)。
const MINUTE: u64 = 60_000_000;

impl Trial<'_> {
    /// 準備、`case` の手順、全員の取得し直しの順に動かす。
    pub(crate) fn play(&mut self, case: &Case) -> TrialResult {
        self.targets.clear();
        self.begin(case.scenario, &case.name, &Client::ALL)?;
        // ふだんと違う TTL は、ライブラリが受け付けないこともある。
        if matches!(case.plot, Plot::Ttl(_)) && !self.probe(A, self.lapse())? {
            self.miss("その TTL では取得できなかった");
            return Ok(());
        }
        // 初回だけのリクエストを先に送らせ、狙うリクエストの番号をそろえる。
        // `Basic` と `Contend` は、番号で狙わないので、初回のリクエストから試す。
        let is_cold = !self.is_warm && !matches!(case.plot, Plot::Basic | Plot::Contend);
        if is_cold && self.should_run(A, format_args!("warmup")) {
            // 全体を 1 手と数え、中の操作には名前をつけない。
            let step_log = std::mem::take(&mut self.step_log);
            let warmed = self.warm_up();
            self.step_log = step_log;
            warmed?;
        }

        self.run_plot(case.plot)?;
        self.wind_down()?;

        // A が先に取得すると、A の残したものを、A 自身が片づけてしまう。
        for client in [C, B, A] {
            self.cycle(client)?;
        }
        self.is_warm = true;
        self.wind_down()
    }

    /// A に、ひととおりの操作をさせる。
    fn warm_up(&mut self) -> TrialResult {
        self.obtain(A)?;
        self.call(A, Op::Renew)?;
        self.update(A)?;
        self.release(A)
    }

    /// `plot` の手順を動かす。
    fn run_plot(&mut self, plot: Plot) -> TrialResult {
        use Plot::*;
        match plot {
            Basic => self.basic(),
            Contend => self.contend(),
            Queue => self.queue(),
            Long => self.outlast(),
            Hold(fault, sequel) => self.hold(fault, sequel),
            Sweep(sweep) => self.sweep(sweep),
            // TTL は組を作るときに変えてあるので、ここでは、失効とそのあとの保持を試す。
            Ttl(_) => {
                self.strand_holder()?;
                self.contest(Check)?;
                self.linger()
            }
            Jump(_) | Skew(_) => self.shift(plot),
            Sibling(sequel) => self.sibling(sequel),
            Minority(node) => self.minority(node),
            Outage { fault, node, is_held } => self.outage(fault, node, is_held),
        }
    }

    /// 回数の上限や、記録につけた長めの期限が来る長さ。
    ///
    /// ふだんは TTL の 12 倍である。`--all` では、[`MINUTE`] を超えない範囲で 40 倍まで延ばす。
    fn long(&self) -> u64 {
        let usual = 12 * self.ttl();
        if self.setup.is_thorough { MINUTE.clamp(usual, 40 * self.ttl()) } else { usual }
    }

    /// A に取得して読ませてから、黙らせる。
    fn strand_holder(&mut self) -> TrialResult {
        self.obtain(A)?;
        self.read(A)?;
        self.silence()
    }

    /// 故障なしで、順に使う。
    fn basic(&mut self) -> TrialResult {
        self.obtain(A)?;
        self.update(A)?;
        self.cycle(A)?;
        self.cycle(B)?;

        // 取得できなかった B の操作も、A の二度目の取得も、A のロックを壊してはならない。
        self.obtain(A)?;
        for op in [TRY, Op::Check, Op::Renew, Op::Release, TRY] {
            self.call(B, op)?;
        }
        self.release(B)?;
        self.call(A, TRY)?;
        // 再入できたなら、1 回だけ解放しても、まだ A のものである。
        if self.caller(A).grants > 1 {
            self.probe(B, 0)?;
            self.call(A, Op::Release)?;
        }
        self.probe(B, self.ttl() * 3 / 2)?;
        self.read(A)?;
        self.release(A)?;

        // 解放を終えた A の操作も、B のロックを壊してはならない。
        self.obtain(B)?;
        self.update(B)?;
        self.write(A)?;
        for op in [Op::Check, Op::Renew, Op::Release] {
            self.call(A, op)?;
        }
        self.read(B)?;
        self.probe(C, self.ttl() * 3 / 2).map(drop)
    }

    /// 3 つのクライアントが、送る順を替えながら、同時に取得する。
    fn contend(&mut self) -> TrialResult {
        // 遅いロックでは、回数に届かなくても、TTL の 4 倍で打ち切る。
        let deadline = self.now() + 4 * self.ttl();
        let mut order = Client::ALL;
        for _ in 0..ROUNDS {
            if self.now() > deadline {
                break;
            }
            // 全員に送ってから応答を待つことで、取得を重ねる。
            self.start(&order)?;
            for client in order {
                self.send(client, TRY);
            }
            for client in order {
                self.settle(client)?;
            }
            // 複数のノードでは、票が割れて、誰も取得できないことがある。
            if !order.iter().any(|it| self.holds(*it)) {
                self.probe(order[0], self.lapse())?;
            }
            // 持ち主が 2 人いれば履歴で重なるよう、全員に読み書きさせてから解放する。
            for client in order {
                self.update(client)?;
            }
            for client in order {
                self.release(client)?;
            }
            order.rotate_left(1);
        }
        Ok(())
    }

    /// B と C を、TTL より長く待たせる。順に取得させるのは、[`Trial::wind_down`] である。
    fn queue(&mut self) -> TrialResult {
        self.obtain(A)?;
        // 待つ上限は、前の 2 人が終わるまで足りる長さにする。送る時刻をずらして、並ぶ順を決める。
        for client in [B, C] {
            self.send(client, waiting(6 * self.ttl() + 2 * self.bound()));
            self.sleep(self.ttl() / 10)?;
        }
        self.sleep(3 * self.ttl())
    }

    /// A が長く持ち続けてから、ロックを奪われる。
    fn outlast(&mut self) -> TrialResult {
        self.obtain(A)?;
        let deadline = self.now() + self.long();
        // B に取得を試させながら持ち続ける。途中で奪われたら、そこでやめる。
        while self.now() < deadline && self.holds(A) {
            if self.probe(B, self.ttl())? {
                break;
            }
            self.call(A, Op::Check)?;
        }
        self.silence()?;
        self.contest(Check)
    }

    /// 故障のあとで取得し直した A が、もう一度持ち続ける。
    fn linger(&mut self) -> TrialResult {
        self.wind_down()?;
        self.sleep(self.past_ttl())?;
        self.obtain(A)?;
        self.probe(B, self.ttl() * 5 / 4)?;
        self.release(B)
    }

    /// 持ち主の A に `fault` を起こす。`None` なら、延長をやめるだけにする。
    fn hold(&mut self, fault: Option<Fault>, sequel: Sequel) -> TrialResult {
        self.obtain(A)?;
        self.read(A)?;
        self.stop_renewing(A)?;
        if let Some(fault) = fault {
            self.inject_client_fault(A, fault, None)?;
        }
        self.contest(sequel)?;
        if sequel == Again {
            // 2 回目の続きは `Check` なので、再帰は 1 段で終わる。
            self.linger()?;
            self.hold(fault, Check)?;
        }
        Ok(())
    }

    /// A の壁時計をずらす。`plot` が `Skew` なら取得の前に、`Jump` なら取得のあとにずらす。
    fn shift(&mut self, plot: Plot) -> TrialResult {
        if !self.reads_wall_clock()? {
            self.miss("アダプターが libc の時計を読まないので、ずらせない");
            return Ok(());
        }

        if let Plot::Skew(seconds) = plot {
            // 正しい時計のトークンを、比べる相手として残す。
            self.cycle(C)?;
            self.inject_client_fault(A, Clock(seconds), None)?;
        }
        let is_held = self.probe(A, self.lapse())?;
        self.read(A)?;
        if let Plot::Jump(seconds) = plot {
            self.inject_client_fault(A, Clock(seconds), None)?;
        }

        // ずらしただけでは B に奪われなかったら、A を黙らせる。
        if is_held && !self.probe(B, self.ttl() * 5 / 4)? {
            self.stop_renewing(A)?;
            // ずれは正しい時刻から数えるので、もう一度同じだけ飛ばすには 2 倍を渡す。
            if let Plot::Jump(seconds) = plot {
                self.inject_client_fault(A, Clock(2 * seconds), None)?;
            }
            self.silence()?;
        }
        self.contest(Check)
    }

    /// A にひととおり操作させ、その間に壁時計を読んだかを返す。
    fn reads_wall_clock(&mut self) -> TrialResult<bool> {
        // 起動するときに読んだ分は数えない。
        self.take_clock_read()?;
        self.obtain(A)?;
        self.call(A, Op::Check)?;
        self.release(A)?;
        self.take_clock_read()
    }

    /// 前に呼んでから、A が壁時計を読んだか。呼ぶたびに、読んだという印を消す。
    fn take_clock_read(&self) -> TrialResult<bool> {
        let Some(clock) = &self.wall_clock else { return Ok(false) };
        Ok(clock.was_read()?)
    }

    /// A の失ったロックを、同じプロセスの B が取得する。
    fn sibling(&mut self, sequel: Sequel) -> TrialResult {
        // B は A と一緒に故障を受けるので、別のプロセスの C に奪わせて、ロックを空ける。
        self.strand_holder()?;
        if !self.probe(C, 2 * self.lapse())? {
            self.miss("A からロックを奪えなかった");
            return Ok(());
        }
        self.release(C)?;
        self.heal(A)?;
        self.sleep(self.past_ttl())?;
        self.contest(sequel)?;
        self.probe(C, self.ttl()).map(drop)
    }

    /// A は `node` だけに、B はほかのノードだけに届く。空いている間と、A が持っている間に試す。
    fn minority(&mut self, node: usize) -> TrialResult {
        // 空いているロックを、少数派の A と、残りのノードに届く B に争わせる。
        let others: Vec<_> = (0..self.server.nodes().len()).filter(|it| *it != node).collect();
        self.cut_off(&others)?;
        self.inject_client_fault(B, Cut, Some(node))?;
        self.probe(A, 0)?;
        self.contest(Check)?;
        self.wind_down()?;

        // 失敗した取得は、一部のノードに記録を残す。
        // それが次の取得を妨げないよう、失効を待ってから取得させる。
        self.sleep(self.lapse())?;
        // ちょうど過半数にしか届かないまま取得できれば、`node` も A のものである。
        // `others` の半分(`spare`)を切ると、`node` と `rest` で過半数になる。
        let (spare, rest) = others.split_at(others.len() / 2);
        self.cut_off(spare)?;
        let is_held = self.probe(A, self.lapse())?;
        // A を `node` だけに孤立させ、リースが失効したころに B に奪わせる。
        self.cut_off(rest)?;
        self.inject_client_fault(B, Cut, Some(node))?;
        self.sleep(self.lapse())?;
        self.contest(Check)?;
        self.premise(is_held && self.holds(B), "ちょうど過半数のノードでは、取得できなかった");
        Ok(())
    }

    /// A と `nodes` の間を切る。
    fn cut_off(&mut self, nodes: &[usize]) -> TrialResult {
        nodes.iter().try_for_each(|&node| self.inject_client_fault(A, Cut, Some(node)))
    }

    /// サーバーに `fault` を起こす。
    /// `while_held` なら A が持っている間に、そうでなければ解放したあとに起こす。
    fn outage(&mut self, fault: Fault, node: Option<usize>, while_held: bool) -> TrialResult {
        // レプリケーションを止め、これからの取得をレプリカに届かなくする。
        if let Some(pair) = &self.server.pair {
            pair.link.cut();
        }
        // レプリカの応答を待つロックは、ここで取得できない。
        let is_granted = self.probe(A, self.lapse())?;
        if is_granted && !while_held {
            self.update(A)?;
            self.release(A)?;
        }
        // 故障を起こす前に、ここまでのリクエストをサーバーに実行し終えさせる。
        self.sleep(DELIVERY)?;

        // 1 つのノードが記録を失っても耐えられるのは、すべてのノードに書くロックだけである。
        let has_heard = |node| self.heard.iter().any(|it| it.node == node);
        if node.is_some() && !(0..self.server.nodes().len()).all(has_heard) {
            self.miss("取得が、一部のノードにしか書かない");
            return Ok(());
        }

        // 動いていれば A のウォッチドッグが先に気づくこともあるが、それは運でしかない。
        self.inject_client_fault(A, Pause, None)?;
        let since = self.now();
        if !self.inject_server_fault(fault, node)? {
            return Ok(());
        }
        // `Restart` は記録を消す故障ではないので、長くかかってもよい。
        if fault != Restart && self.now() - since > self.ttl() / 2 {
            // A のリースが先に失効しては、記録を失った影響が見えない。実行の遅れとして記録する。
            self.run.lag = self.now() - since;
        }

        // A のリースが残っているうちに、B に取得を試させる。
        self.probe(B, self.ttl() / 4)?;
        self.heal(A)?;
        self.contest(Check)?;
        if fault == Restart { self.write_after_restart() } else { Ok(()) }
    }

    /// 資源は、再起動のあとも、古い持ち主を拒否しなければならない。
    fn write_after_restart(&mut self) -> TrialResult {
        self.wind_down()?;
        self.strand_holder()?;
        if self.probe(B, self.lapse())? {
            self.update(B)?;
            self.release(B)?;
        }
        if !self.inject_server_fault(Restart, None)? {
            return Ok(());
        }
        // B が奪って解放したあと(`Vacant`)として A を戻し、古いトークンで書かせる。
        self.act_as_stale_holder(Vacant, true)
    }
}
