//! 不合格の原因。添える助言や引くソースの行は、文の言い回しではなく、これで選ぶ。

/// 助言の変わる原因。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// 応答しない
    Silent,
    /// 同じ入力に、違う出力を返した
    Unrepeatable,
    /// 空いているはずのロックを、貸さなかった
    Expiry,
    /// リクエストや応答を、その言語で書けていないか、見分けられていない
    Spelling,
    /// 期限の求め方か、比べ方が違う
    Deadline,
    /// 遅れた応答のあとで、時計を読み直していない
    StaleClock,
    /// 判定の文のほかに、言うことはない
    #[default]
    Other,
}

impl Cause {
    /// `Debug` で書いた名前を読む。
    pub(crate) fn named(name: &str) -> Cause {
        use Cause::{Deadline, Expiry, Silent, Spelling, StaleClock, Unrepeatable};
        let all = [Silent, Unrepeatable, Expiry, Spelling, Deadline, StaleClock];
        all.into_iter().find(|it| format!("{it:?}") == name).unwrap_or_default()
    }
}

/// プログラムが続けられなくなったわけ。
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// 原因
    pub cause: Cause,
    /// 読者に見せる文
    pub sentence: String,
}

impl From<String> for Failure {
    fn from(sentence: String) -> Failure {
        Failure { cause: Cause::Other, sentence }
    }
}
