//! 故障を起こす前の下調べ。アダプターの書き誤りを、ロックの不具合と取り違える前に知らせる。

use report_card::Client::{self, A, B};
use report_card::protocol::Capability::{self, *};
use report_card::protocol::{Answer, Op, Reply};
use report_card::{Fault, Scenario};

use crate::adapter::Adapter;
use crate::case::word;
use crate::error::{Error, printable};
use crate::scripts::{TRY, waiting};
use crate::trial::{DELIVERY, Stop, Trial, TrialResult};

impl Trial<'_> {
    /// どのアダプターにも要ること(取得できる、プロキシを通る、拒否を返す、止められる)を確かめる。
    pub(crate) fn examine(&mut self) -> TrialResult {
        // 場合の名前を空にした実行は、途中で判定されない(`Trial::stop_if_over`)。
        self.begin(Scenario::Basic, "", &[A, B])?;

        // 空いているロックを A に取得させ、その間にプロキシを通ったリクエストがあるかも見る。
        let before = self.proxy(A).requests();
        let first = self.acquire_until(A, |it| it == Answer::Yes)?;
        if first.r != Answer::Yes {
            return Err(Error::CannotAcquire(word(first.r), self.quote(A, &first)).into());
        }
        if !self.server.nodes().is_empty() && self.proxy(A).requests() == before {
            return Err(Error::Bypass.into());
        }

        // 使用中のロックの取得が、待ち続けることも、エラーで終わることもないかを見る。
        // 二重に取得できるのはロックの不具合なので、ここではエラーにせず、あとの判定に任せる。
        if self.challenge(B, |it| it != Answer::Unknown)? == Answer::Yes {
            // B のエラーが、A の失効まで続いたのかもしれない。役を替えて、接続済みの A で確かめる。
            self.call(A, Op::Release)?;
            // 接続済みの A にはやり直させず、最初の応答で決める。
            self.challenge(A, |_| true)?;
        }
        self.require_stoppable()
    }

    /// 宣言したことを 1 つずつさせる。書き忘れを、ライブラリの不合格にしないためである。
    pub(crate) fn audit(&mut self) -> TrialResult {
        // ロックを失うと使えなくなるライブラリもあるので、`lost` は最後にする。
        for capability in [Renew, Check, Read, Write, Reenter, Wait, Cancel, Threads, Lost] {
            if !self.can(capability) {
                continue;
            }
            let mut has_performed = self.performs(capability)?;
            // 混んだマシンでは、タイムアウトや失効も起きる。
            // B の応答が途絶えたのでなければ、もう一度試す。
            if !has_performed && self.is_idle(B) {
                has_performed = self.performs(capability)?;
            }
            if !has_performed {
                return Err(Error::Undone(word(capability)).into());
            }
        }
        Ok(())
    }

    /// A に取得し直させてから、`capability` を試す。
    /// ロックの正しさではなく、実行した形跡だけを見る。
    fn performs(&mut self, capability: Capability) -> TrialResult<bool> {
        self.wind_down()?;
        self.obtain(A)?;
        match capability {
            Renew => self.answers(Op::Renew),
            Check => self.answers(Op::Check),
            Read => self.answers(Op::Read),
            Write => {
                self.update(A)?;
                self.read(A)?;
                // 資源は 0 から始まるので、書けていれば値が変わっている。
                Ok(self.caller(A).read != Some(0))
            }
            Reenter => Ok(self.answers(TRY)? && self.caller(A).grants > 1),
            Wait => self.waits(),
            Cancel => self.cancels(),
            // 待たせられなければ、2 つの操作を同時に実行できるかは、外から分からない。
            Threads if !self.can(Wait) => Ok(true),
            Threads => self.overtakes(),
            Lost => self.tells(),
        }
    }

    /// A の `op` が、エラーにならないか。
    fn answers(&mut self, op: Op) -> TrialResult<bool> {
        self.call(A, op)?;
        Ok(!self.has_failed(A))
    }

    /// 使用中のロックを待つ取得が、すぐには失敗しないか。
    fn waits(&mut self) -> TrialResult<bool> {
        // TTL の 1 割より早く失敗した取得は、待たなかったとみなす。
        let soon = self.now() + self.ttl() / 10;
        self.send(B, waiting(self.ttl()));
        self.await_reply(B, self.ttl() / 10)?;
        // 応答があったかではなく、時刻で決める。
        // マシンが止まっていれば、タイムアウトした応答が、もう届いている。
        let has_waited = self.now() >= soon || self.holds(B);
        self.release(A)?;
        self.settle(B)?;
        Ok(has_waited)
    }

    /// キャンセルと、その相手の取得が、待つ時間の終わりより前に戻るか。
    fn cancels(&mut self) -> TrialResult<bool> {
        // 待つ時間を応答の上限の 2 倍にして、タイムアウトをキャンセルと取り違えないようにする。
        let acquire = if self.can(Wait) { waiting(2 * self.bound()) } else { TRY };
        let of = self.send(B, acquire);
        self.sleep(DELIVERY)?;
        self.send(B, Op::Cancel { of });
        self.await_reply(B, self.bound())
    }

    /// 別のスレッドの B が待っている間に、A の解放が実行されるか。
    fn overtakes(&mut self) -> TrialResult<bool> {
        // この筋書きの間だけ、B の操作は A のプロセスに届く。
        self.run.scenario = Scenario::Threads;
        self.send(B, waiting(self.bound()));
        self.send(A, Op::Release);
        self.wait(self.longest_wait(), |trial| trial.is_idle(A) || trial.is_idle(B))?;
        // B の取得が成功していれば、A の応答がまだでも、解放は実行されている。
        let has_overtaken = self.is_idle(A) || self.holds(B);
        self.settle(B)?;
        self.wind_down()?;
        self.run.scenario = Scenario::Basic;
        Ok(has_overtaken)
    }

    /// B にロックを奪われた A が、失ったと知らせるか。
    fn tells(&mut self) -> TrialResult<bool> {
        self.silence()?;
        let is_taken = self.probe(B, 2 * self.lapse())?;
        self.heal(A)?;
        // 呼び出す側が延長するリースは、延長を拒否されて初めて気づくことがある。
        self.call(A, Op::Renew)?;
        // 奪えなかったときは通知の有無を確かめられないので、宣言を信じる。
        self.wait(self.bound(), |trial| !is_taken || trial.has_noticed(A))
    }

    /// 使用中のロックの取得を、`is_final` な応答が返るまで `client` に試させる。
    /// 待ち続けることと、エラーで終わることは認めない。
    fn challenge(&mut self, client: Client, is_final: fn(Answer) -> bool) -> TrialResult<Answer> {
        match self.acquire_until(client, is_final) {
            Err(Stop::Failed(Error::NoReply(_))) => Err(Error::Blocks.into()),
            Ok(reply) if reply.r == Answer::Unknown => {
                Err(Error::NoRefusal(self.quote(client, &reply)).into())
            }
            other => Ok(other?.r),
        }
    }

    /// A を止め、応答しなくなることを確かめる。
    ///
    /// プロセスグループを抜けたアダプターは、止めても落としても動き続けるので、
    /// 正しいロックも空かないように見える。
    fn require_stoppable(&mut self) -> TrialResult {
        self.inject_client_fault(A, Fault::Pause, None)?;
        // 孫のプロセスのスレッドは少し遅れて止まることがあるので、応答があれば、
        // 間を置いてもう一度確かめる。
        for op in [Op::Release, TRY] {
            // 前の応答を、この操作への応答と取り違えないようにする。
            self.caller_mut(A).reply = None;
            self.send(A, op);
            if !self.wait(self.ttl() / 20, |trial| trial.caller(A).reply.is_some())? {
                return Ok(());
            }
            self.sleep(self.ttl() / 4)?;
        }
        Err(Error::Escaped.into())
    }

    /// `is_expected` な応答が返るまで、上限まで取得を試し、最後の応答を返す。
    /// 起動の直後は取得させないサーバーもある。
    fn acquire_until(
        &mut self,
        client: Client,
        is_expected: fn(Answer) -> bool,
    ) -> TrialResult<Reply> {
        let deadline = self.now() + self.bound();
        loop {
            // 送った時刻で決める。応答の時刻では、1 回の遅れだけで、やり直さずにあきらめてしまう。
            let is_last = self.now() > deadline;
            self.send(client, TRY);
            if !self.await_reply(client, 2 * self.bound())? {
                return Err(Error::NoReply(self.last_output(client)).into());
            }
            // 待ちが終わったのに応答がないのは、アダプターが終了したときである。
            let reply = self.caller(client).reply.clone().ok_or(Stop::Aborted)?;
            if is_expected(reply.r) || is_last {
                return Ok(reply);
            }
            self.sleep(self.ttl() / 10)?;
        }
    }

    /// 失敗した応答の理由。`msg` がなければ、ログから引く。
    fn quote(&self, client: Client, reply: &Reply) -> String {
        if reply.msg.is_empty() { self.last_output(client) } else { printable(&reply.msg) }
    }

    /// `client` のログの 1 行。終了していれば空。
    fn last_output(&self, client: Client) -> String {
        self.adapter(client).map(Adapter::last_output).unwrap_or_default()
    }
}
