//! 1 つのステップを表すデータの形と、その事故を起こすときの時間の進め方。

use crate::api::protocol::{Reply, Role};
use crate::engine::{EventKind, Fault, Harm, Properties, Run, Setup, Subject, Trace};
use crate::judge::accidents::Accident;
use crate::judge::explore::exhaustive::SearchScope;
use crate::judge::spec::rule::Rule;
use crate::judge::verdict::Verdict;
use crate::process::Backend;

/// 1 つのステップ。判定のコードはステップの番号を知らず、ここに書かれたことだけを試す。
#[derive(Debug)]
pub struct Step {
    /// 題
    pub title: &'static str,
    /// 説明する章のページ。章のクレートの名前でもある
    pub page: &'static str,
    /// その章の番号
    pub chapter: usize,
    /// 問い、考え方、コードの形の、3 つのヒント
    pub hints: [&'static str; 3],
    /// サーバーを何で動かすか
    pub backend: Backend,
    /// どの実行でも成り立つべき性質
    pub properties: Properties,
    /// `cargo accident` が起こす事故
    pub(super) accident: Accident,
    /// 事故を直すのが、このステップか。そうでなければ、次のステップで直す
    pub mends_accident: bool,
    /// サーバーに求める規則
    pub(super) rules: &'static [Rule],
    /// このステップで変わるので、単独でも試すサーバー
    pub(super) servers: &'static [Role],
    /// 故障の入れ方をすべて試す範囲。ワーカーのないステップでは空
    pub(super) scopes: &'static [SearchScope],
    /// ここまでのステップで耐えられるようになった故障。ランダムな実行に入れる
    pub(super) faults: &'static [Fault],
    /// ランダムな実行の 1 回に入れる、故障の数の上限
    pub(super) depth: usize,
    /// 在庫の足りなくなる注文と補充を、ランダムな実行と、故障を繰り返す実行に入れるか
    pub(super) runs_short: bool,
}

/// 時間の進め方。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// 判定が時刻を決める。待たずに済み、何度実行しても同じ結果になる
    Virtual,
    /// 本物の時計で待つ。読者を待たせないように、リース期間は 1 秒にする
    Real,
}

impl Pace {
    /// この進め方で、注文のまだない実行を始める。
    pub(super) fn begin(self, subject: &dyn Subject) -> Run<'_> {
        match self {
            Pace::Virtual => Run::new(subject, Setup::STORY, &[]),
            Pace::Real => Run::new(subject, Setup::leasing(1_000), &[]).in_real_time(),
        }
    }
}

impl Step {
    /// 終わった実行 `trace` を、このステップの規則と性質に照らす。
    pub fn judge(&self, trace: Trace) -> Verdict {
        Verdict::of(trace, self.rules, self.properties)
    }

    /// このステップの事故を起こす。直す前のプログラムでは、害が出る。
    pub fn accident(&self, subject: &dyn Subject, pace: Pace) -> Verdict {
        let mut run = pace.begin(subject);
        (self.accident.script)(&mut run);
        let mut verdict = Verdict::of_harm(run.trace(self.accident.title), self.properties);
        // ワーカーのない事故は、B の取得で終わる。害がなくても、取得できていなければ ✓ にしない。
        // ワーカーのある事故は、呼び出しではなく帳簿の突き合わせで終わるので、ここには当たらない。
        if let Some(last) = verdict.trace.events.last()
            && let EventKind::Exchanged(exchange) = last.what
            && !matches!(exchange.reply, Some(Reply::Granted { .. }))
        {
            verdict
                .harm
                .get_or_insert(Harm::Failed("B は、ロックを取得できなかった。".to_owned().into()));
        }
        verdict
    }
}
