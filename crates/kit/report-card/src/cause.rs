//! 証拠の行から読み取れる原因と、同じ原因の違反を 1 つにまとめる規則。

use self::Scope::*;
use crate::finding::Finding;
use crate::finding::Problem::{self, *};
use crate::protocol::Answer;
use crate::protocol::Op::*;
use crate::run::Fault::*;
use crate::run::Operation;

/// 原因が表に出る範囲。広い欠陥は、狭い条件でも同じ破れ方をするので、後ろのものの説明になる。
///
/// [`Finding::explains`] が大小を比べるので、並びの順には意味がある。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    /// 同じ破れ方をするほかの原因とは、別の欠陥
    Apart,
    /// リクエストを狙わなくても出る
    Broad,
    /// リクエストを狙うと出る
    Aimed,
    /// 特定の順序でだけ出る
    Narrow,
    /// 証拠からは分からない
    Unclear,
    /// 時計やサーバーの、特別な故障で出る
    Special,
}

/// 範囲と、原因を述べる文。
type Cause = (Scope, &'static str);

/// `findings` のうち、ほかの違反では説明できないもの。同じ原因なら、先にあるものを残す。
pub(crate) fn distinct(mut findings: Vec<&Finding>) -> Vec<&Finding> {
    // 広い原因が狭い原因を説明するので、広いものから調べる。
    findings.sort_by_key(|it| (it.problem.guarantee(), it.scope()));
    let mut kept: Vec<&Finding> = Vec::new();
    for finding in findings {
        if !kept.iter().any(|it| it.explains(finding)) {
            kept.push(finding);
        }
    }
    kept
}

/// 誰が先に気づいたかだけが違う破れ方を、同じものとする。
fn symptom(problem: Problem) -> Problem {
    match problem {
        // 左は持ち主の側に、右はロックを引き継いだ側に現れた破れ方である。
        Erased => Robbed,
        Dropped => Unrenewed,
        // 通知に現れたか、問い合わせの答えに現れたかの違いである。
        ToldLate | Untold => StillSure,
        other => other,
    }
}

/// `culprit` が `victim` のロックを消した原因。操作の種類と、持ち主自身のものかで分ける。
/// `is_late` は、`culprit` のリクエストが遅れて届いたかである。
fn blame(culprit: &Operation, victim: &Operation, is_late: bool) -> Option<Cause> {
    let is_own = culprit.client() == victim.client();
    Some(match (culprit.op()?, is_own) {
        (Acquire { .. }, _) => (
            Aimed,
            "取得の途中で送ったリクエスト(失敗した回の後始末など)が、\
             成功した別の取得のロックを消している",
        ),
        // 取得のあとで呼んだ解放は再入した分で、前に呼んだ解放は遅れて届いたものである。
        (Release, true) if culprit.called > victim.called => (
            Apart,
            "再入した分の解放が、外側の取得のロックまで消している。\
             回数を数えていないか、再送で二重に減らしている",
        ),
        (Release, true) => (
            Narrow,
            "遅れて届いた解放が、同じクライアントの次の取得を消している。\
             削除のときに、取得ごとに違う値を照合していない",
        ),
        (Release, false) if is_late => (
            Aimed,
            "遅れて届いた解放が、ほかのクライアントのロックを消している。\
             持ち主の照合と削除が、1 つのリクエストになっていない",
        ),
        (Release, false) => (Broad, "解放が、持ち主を照合せずにロックを消している"),
        _ => return None,
    })
}

impl Finding {
    /// 証拠が示している原因。
    #[must_use]
    pub fn cause(&self) -> Option<&'static str> {
        self.diagnosis().map(|(_, words)| words)
    }

    /// 原因が表に出る範囲。
    fn scope(&self) -> Scope {
        self.diagnosis().map_or(Unclear, |(scope, _)| scope)
    }

    /// `other` は、同じ破れ方で、同じ原因を読み取れるか。
    pub(crate) fn shares_cause(&self, other: &Finding) -> bool {
        self.cause().is_some() && self.cause() == other.cause() && self.explains(other)
    }

    /// この違反の原因で、`other` も起きるか。
    pub(crate) fn explains(&self, other: &Finding) -> bool {
        let own = self.scope();
        let theirs = other.scope();
        // `Apart` は別の欠陥なので、特別な故障で出たもののほかは説明しない。
        let is_broader = own < theirs && (own != Apart || theirs == Special);
        let is_same = self.cause() == other.cause();
        symptom(self.problem) == symptom(other.problem) && (is_same || is_broader)
    }

    /// 証拠の行から、原因を読み取る。読み取れなければ `None`。
    fn diagnosis(&self) -> Option<Cause> {
        let ordinary = match symptom(self.problem) {
            Robbed => self.robbery(),
            StillSure => self.unawareness(),
            NeverFree => self.leftover(),
            _ => self.remaining_cause(),
        };
        // 特別な故障のもとでは、破れ方から読み取れる原因より、その故障を優先する。
        self.special_cause().or(ordinary)
    }

    /// `is_wanted` に当てはまる行が、証拠にあるか。
    fn has(&self, is_wanted: impl Fn(&Operation) -> bool) -> bool {
        self.witness.iter().any(is_wanted)
    }

    /// プロキシが最後に捕まえたリクエスト。
    fn last_trap(&self) -> Option<&Operation> {
        self.witness
            .iter()
            .rfind(|it| it.is_delay() || it.is_failure() || it.fault() == Some(HoldReply))
    }

    /// [`Finding::last_trap`] のリクエストを送った操作。ライブラリが自分で送ったなら `None`。
    fn trapped_operation(&self) -> Option<&Operation> {
        let trap = self.last_trap()?;
        self.witness.iter().find(|it| it.op().is_some() && it.is_hit_by(trap))
    }

    /// 違反の前の、最後の取得。
    fn last_grant(&self) -> Option<&Operation> {
        let grants = self.witness.iter().filter(|it| it.is_grant() && it.completed < self.at);
        grants.max_by_key(|it| it.completed)
    }

    /// ほかのクライアントが取得し、解放まで済ませていたか。
    fn has_rival_come_and_gone(&self) -> bool {
        let Some(grant) = self.last_grant() else { return false };
        let is_later_by_holder =
            |row: &Operation| row.client() == grant.client() && row.called > grant.called;
        !grant.is_by(self.client) && self.has(|row| row.is(Release) && is_later_by_holder(row))
    }

    /// 捕まえたリクエストが届いていないかエラーになったのに、それを送った操作は成功したか。
    fn has_succeeded_unheard(&self) -> bool {
        self.last_trap().zip(self.trapped_operation()).is_some_and(|(trap, row)| {
            let is_still_held = trap.is_delay() && trap.is_going(row.completed);
            row.answered(Answer::Yes) && (is_still_held || trap.is_failure())
        })
    }

    /// 特別な故障のもとでの原因。ほかの場面でも同じ破れ方をするなら、[`distinct`] が除く。
    fn special_cause(&self) -> Option<Cause> {
        // `case` は、`restart/empty` のように、筋書きの名前で始まる。
        let words = match self.case.split('/').collect::<Vec<_>>()[..] {
            ["threads", ..] => {
                "持ち主の状態(値、再入の回数、ウォッチドッグ)を、スレッドの間で共有している"
            }
            // ここから下は、証拠に故障の行があるときだけ当てはまる。
            _ if !self.has(Operation::is_fault) => return None,
            ["clock", ..] => "期限かトークンを、クライアントの壁時計から求めている",
            ["split", ..] | ["restart", "empty", ..] => {
                "過半数のノードの同意を確かめず、一部のノードの応答で決めている"
            }
            ["restart", ..] => {
                "サーバーが再起動の前のリースやトークンを忘れたか、\
                 クライアントが接続とスクリプトを用意し直していない"
            }
            ["amnesia" | "failover", ..] => {
                "サーバーが記録を失った。\
                 永続化と同期のレプリケーションがなければ、クライアントでは防ぎきれない"
            }
            _ => return None,
        };
        Some((Special, words))
    }

    /// 持ち主のロックを消したもの。
    fn robbery(&self) -> Option<Cause> {
        // 消されたロックを得た取得
        let victim = self.last_grant()?;
        // 持ち主が取得を呼んだあとに、遅れて届いたリクエスト
        let late = self.last_trap().filter(|it| it.is_delay() && it.completed > victim.called);
        if self.case.starts_with("renew/") {
            // 延長を狙った場合は、遅れて届いたリクエストがなければ、原因は分からない。
            let sender = late?.client();
            // 持ち主自身の延長が遅れただけなら、ほかの筋書きと同じく、下で調べる。
            if sender != victim.client() {
                return Some((
                    Aimed,
                    "遅れて届いた延長が、持ち主を照合せずに、次の持ち主の記録を書き換えている",
                ));
            }
        }

        // 遅れて届いたリクエストがあれば、それを送った操作を疑う。
        // なければ、持ち主の取得のあとの解放を疑う。
        let culprit = match late {
            Some(_) => self.trapped_operation()?,
            None => self.witness.iter().rfind(|it| it.is(Release) && it.called > victim.called)?,
        };
        blame(culprit, victim, late.is_some())
    }

    /// 失ったことに気づかないわけ。先に当てはまったものを選ぶ。
    fn unawareness(&self) -> Option<Cause> {
        let has_released = self.has(|it| it.is(Release) && it.is_by(self.client));
        let has_fault = |fault| self.has(|it| it.fault() == Some(fault));
        Some(match self.problem {
            StillSure if has_released && !self.has(Operation::is_fault) => {
                (Apart, "解放のあとも、持っているという状態を残している")
            }
            StillSure | Untold if self.has_rival_come_and_gone() => (
                Apart,
                "ほかのクライアントが取得して解放したあと、失ったことを知らせずに、\
                 ロックを取り直しているか持っていることにしている",
            ),
            _ if has_fault(HoldReply) => {
                (Aimed, "期限を、リクエストの送信ではなく、応答の到着から数えている")
            }
            // 応答の遅れのほかの、リクエストを狙った故障からは、原因を絞れない。
            _ if self.last_trap().is_some() => return None,
            Untold if has_fault(Pause) => (Broad, "失効や延長の拒否が、通知につながっていない"),
            // 止められてもいないのに通知がないわけは、証拠からは分からない。
            Untold => return None,
            // 残るのは、持っていると答えた場合(`StillSure`)と、通知が遅れた場合である。
            _ => (
                Broad,
                "期限を、自分の時計で見張っていない。\
                 延長の応答やエラーが返るまで、持っていることにしている",
            ),
        })
    }

    /// 空かないわけ。
    fn leftover(&self) -> Option<Cause> {
        // 故障のあとでほかのクライアントが取得できたなら、原因はサーバーではなく本人の側にある。
        let fault = self.witness.iter().find(|it| it.is_fault())?;
        let was_taken_since = self.last_grant().is_some_and(|it| it.called > fault.called);
        if fault.is_by(self.client) && self.has_rival_come_and_gone() && was_taken_since {
            return Some((
                Apart,
                "ほかのクライアントは取得できている。\
                 故障にあったロックのオブジェクトか接続が、使えない状態のまま残っている",
            ));
        }

        // そうでなければ、記録を残したのは、故障にあった操作か、落ちたか黙った持ち主である。
        let is_gone = self.has(|it| it.is_death() || (it.is_silence() && it.is_going(self.at)));
        Some(match self.trapped_operation().and_then(Operation::op) {
            Some(Acquire { .. }) => (
                Aimed,
                "途中で終わった取得の記録が、期限のないまま残っているか、延長され続けている",
            ),
            Some(Release) => {
                (Aimed, "途中で終わった解放のあとも、延長かセッションが続き、記録が残っている")
            }
            None if is_gone && self.last_trap().is_none() => (
                Broad,
                "持ち主が落ちても止まっても、記録が失効しない。期限がないか、TTL よりずっと長い",
            ),
            _ => return None,
        })
    }

    /// 専用の関数がない破れ方の原因。同じ破れ方の中では、先に当てはまったものを選ぶ。
    fn remaining_cause(&self) -> Option<Cause> {
        let is_faultless = !self.has(Operation::is_fault);
        let trap = self.last_trap();
        // 止めてあったリクエストが、違反より前にサーバーに届いた。
        let is_delayed = trap.is_some_and(|it| it.is_delay() && it.completed < self.at);
        let acquires = self.witness.iter().filter(|it| it.is_by(self.client) && it.is_acquire());

        Some(match symptom(self.problem) {
            // `contend` は、故障を起こさずに取得を競わせる筋書きである。
            Overlap if is_delayed || self.case == "contend" => {
                (Aimed, "空いていることの確認と書き込みが、1 つのリクエストになっていない")
            }
            Overlap if is_faultless => {
                (Broad, "取得が、ほかのクライアントの記録を見ていないか、拒否を成功とみなしている")
            }
            Overlap | Early | Revived if self.has_succeeded_unheard() => (
                Aimed,
                "届いていないかエラーになったリクエストを、応答を確かめずに成功とみなしている",
            ),
            Early if trap.is_none() => {
                (Broad, "取得か延長でサーバーに置く期限が、宣言した TTL より短い")
            }
            Unrenewed if is_faultless && acquires.count() > 1 => (
                Narrow,
                "持ち主の二度目の取得が、持っているロックの状態(値やタイマー)を上書きしている",
            ),
            Unrenewed if is_faultless => (Broad, "延長が効いていないか、途中で止まっている"),
            Unrenewed => (Aimed, "故障のあと、自動の延長が止まったままになっている"),
            Revived if self.has_rival_come_and_gone() => {
                (Aimed, "延長が、消えた記録を書き直している")
            }
            Revived if is_delayed => {
                (Aimed, "持ち主の照合と延長が、1 つのリクエストになっていない")
            }
            Revived if trap.is_none() => (Broad, "延長が、持ち主を照合していない"),
            Reentered => (Broad, "再入を、期限もサーバーも確かめずに認めている"),
            LateToken => (Broad, "トークンの発行が、取得と別のリクエストになっている"),
            TokenOrder => (
                Broad,
                "トークンを、取得と別のリクエストか、解放や失効で消えるカウンターから発行している",
            ),
            LostUpdate if is_delayed => {
                (Aimed, "トークンの比較と書き込みが、1 つのリクエストになっていない")
            }
            LostUpdate => (
                Broad,
                "資源が、古い持ち主を拒否していない。\
                 トークンの比較と登録は、読み取りと書き込みの両方に要る",
            ),
            Unreleased => {
                (Broad, "解放が記録を消していない。わざと遅らせているなら、late_ms で宣言する")
            }
            Unwoken if is_faultless => (Broad, "待機が、解放を見落としている"),
            Unwoken if trap.is_none() => {
                (Aimed, "待機が、解放の通知だけを待ち、失効を調べ直していない")
            }
            _ => return None,
        })
    }
}
