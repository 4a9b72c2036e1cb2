//! 筋書きを動かす前の下調べ。アダプターの書き誤りを、ロックの不具合と取り違える前に知らせる。

use report_card::Client::{self, A, B};
use report_card::protocol::{Answer, Capability, Op, Ready, Reply};
use report_card::{Run, Scenario};

use crate::adapter::printable;
use crate::error::{Error, Result};
use crate::scenarios::TRY;
use crate::server::Server;
use crate::trial::{Setup, Step, Stop, Trial};

/// 故障のないときの、アダプターの様子。
pub(crate) struct Survey {
    pub(crate) ready: Ready,
    pub(crate) has_token: bool,
    /// 取得が送るリクエストの数
    pub(crate) acquire: usize,
    /// 延長が送るリクエストの数。延長できなければ 0
    pub(crate) renew: usize,
    /// 解放が送るリクエストの数
    pub(crate) release: usize,
    /// 故障を起こすまでもなく失敗したなら、その履歴
    pub(crate) failure: Option<Run>,
}

pub(crate) fn survey(setup: &Setup, server: &Server, ttl_ms: u64) -> Result<Survey> {
    let mut trial = Trial::new(setup, server, Scenario::Basic, ttl_ms, || ());
    let ready = trial.ready().clone();
    let mut survey =
        Survey { ready, has_token: false, acquire: 0, renew: 0, release: 0, failure: None };
    if let Err(Stop::Failed(error)) = examine(&mut trial, &mut survey) {
        return Err(error);
    }
    let failure =
        Some(trial.history()).filter(|run| report_card::Outcome::of(run).verdict.is_failure());
    Ok(Survey { ready: trial.ready().clone(), failure, ..survey })
}

fn examine(trial: &mut Trial<'_>, survey: &mut Survey) -> Step {
    trial.start(&[A, B])?;
    let first = retry(trial, A, "取得", |reply| reply.r == Answer::Yes)?;
    if first.r != Answer::Yes {
        return Err(Error::CannotAcquire(quote(&first)).into());
    }
    survey.has_token = !first.token.is_empty();
    let second =
        retry(trial, B, "使用中のロックの取得", |reply| reply.r != Answer::Unknown)?;
    match second.r {
        Answer::Unknown => return Err(Error::NoRefusal(quote(&second)).into()),
        Answer::Yes if report_card::judge(&trial.history()).is_some() => return Ok(()),
        Answer::Yes => drop(call(trial, B, Op::Release, "解放")?),
        Answer::No => {}
    }
    call(trial, A, Op::Release, "解放")?;
    count_requests(trial, survey)?;
    let has_network = !trial.server.nodes.is_empty();
    if has_network && survey.acquire == 0 { Err(Error::Bypass.into()) } else { Ok(()) }
}

/// 初めだけのリクエストやハートビートを数えないよう、3 回のうちの少ないほうを取る。
fn count_requests(trial: &mut Trial<'_>, survey: &mut Survey) -> Step {
    let mut least = [usize::MAX; 3];
    for _ in 0..3 {
        for (count, (op, name)) in
            least.iter_mut().zip([(TRY, "取得"), (Op::Renew, "延長"), (Op::Release, "解放")])
        {
            let before = trial.proxy(A).requests();
            if op != Op::Renew || trial.can(Capability::Renew) {
                call(trial, A, op, name)?;
            }
            *count = (trial.proxy(A).requests() - before).min(*count);
        }
    }
    [survey.acquire, survey.renew, survey.release] = least;
    Ok(())
}

/// `is_expected` な応答が返るまで、取得を 3 回まで試し、最後の応答を返す。
fn retry(
    trial: &mut Trial<'_>,
    client: Client,
    name: &'static str,
    is_expected: fn(&Reply) -> bool,
) -> Step<Reply> {
    for _ in 0..2 {
        let reply = call(trial, client, TRY, name)?;
        if is_expected(&reply) {
            return Ok(reply);
        }
        trial.sleep(trial.ttl() / 10)?;
    }
    call(trial, client, TRY, name)
}

fn call(trial: &mut Trial<'_>, client: Client, op: Op, name: &'static str) -> Step<Reply> {
    trial.send(client, op);
    Ok(trial.reply(client)?.ok_or(Error::NoReply(name))?)
}

fn quote(reply: &Reply) -> String {
    let answer = if reply.r == Answer::No { "no" } else { "unknown" };
    if reply.msg.is_empty() { answer.to_owned() } else { printable(&reply.msg) }
}
