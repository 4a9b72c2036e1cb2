//! トークンとシーケンス番号からなるタイムスタンプ。

use model_types::Token;

/// 書き込みの新しさ。トークンで比べ、等しいときだけシーケンス番号で比べる。
///
/// 導出した `Ord` はフィールドを宣言の順に比べるので、`token` を先に置く。
///
/// 出典: トークンを上の桁に置く考えは、DDIA 第 2 版の第 9 章。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp {
    /// 書いた持ち主のトークン
    pub token: Token,
    /// シーケンス番号。そのトークンでの何回目の書き込みかを表す
    pub counter: u64,
}

impl Timestamp {
    /// 整数に詰めるとき、シーケンス番号に使うビットの数。
    pub const COUNTER_BITS: u32 = 20;
    /// 整数に詰めるとき、トークンに使うビットの数。最上位の 1 ビットは、符号のために空けておく。
    pub const TOKEN_BITS: u32 = i64::BITS - 1 - Timestamp::COUNTER_BITS;

    /// 1 つの整数に詰める。整数の大小は、タイムスタンプの新旧と同じになる。
    ///
    /// # Errors
    /// どちらかが、決めたビットに収まらないとき。そのまま詰めると、
    /// シーケンス番号のあふれた分がトークンに足され、次の持ち主の書き込みと見分けられなくなる。
    // ANCHOR: pack
    pub fn pack(self) -> Result<u64, TooLarge> {
        let Timestamp { token: Token(token), counter } = self;
        if counter >> Timestamp::COUNTER_BITS != 0 {
            return Err(TooLarge::Counter(counter));
        }
        if token >> Timestamp::TOKEN_BITS != 0 {
            return Err(TooLarge::Token(token));
        }
        Ok(token << Timestamp::COUNTER_BITS | counter)
    }
    // ANCHOR_END: pack
}

/// 詰められない理由。
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TooLarge {
    /// シーケンス番号が収まらない。取得し直して、新しいトークンで 1 から数える
    #[error("シーケンス番号 {0} が桁に収まらない。ロックを取得し直す。")]
    Counter(u64),
    /// トークンが収まらない
    #[error("トークン {0} が桁に収まらない。")]
    Token(u64),
}
