//! lockcheck とアダプターが、標準入出力で 1 行ずつやりとりする JSON。着想は Maelstrom による。
//!
//! 行を見分けるキー(`ev`、`id`、`thread`)は、ここの型に含めない。

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

/// プロトコルのバージョン。
pub const VERSION: u64 = 1;
/// アダプターが申告できる時間の上限(ミリ秒)。
const LONGEST_MS: u64 = 3_600_000;

/// ロックがいつまで続くか。
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// 取得か延長から、TTL の間だけ続く
    #[default]
    Lease,
    /// リースを、ライブラリのウォッチドッグが延長し続ける
    Auto,
    /// 接続かセッションが生きている間だけ続く
    Session,
}

/// 取得と解放のほかに、アダプターにできること。
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Capability {
    /// 空くまで待つ取得
    Wait,
    /// 延長
    Renew,
    /// まだ持っているかの問い合わせ
    Check,
    /// 失ったことの通知
    Lost,
    /// ロックで守るカウンターの読み取り
    Read,
    /// 同じカウンターへの書き込み
    Write,
    /// 途中の取得のキャンセル
    Cancel,
    /// 回数を数える再入。取得と同じ回数だけ解放するまで、持ち続ける
    Reenter,
    /// 1 つのプロセスの中の、`thread` で区別する 2 つの呼び出し元
    Threads,
}

/// アダプターが、接続を終えてから最初に書く行。判定は、ここでの申告を基準にする。
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ready {
    /// プロトコルのバージョン
    pub v: u64,
    /// ロックの種類
    pub kind: Kind,
    /// できること
    #[serde(default)]
    pub can: Vec<Capability>,
    /// 実際の TTL かセッションのタイムアウト(ミリ秒)。
    /// 省かれていれば 0 で、lockcheck が渡した値で埋める。
    #[serde(default, deserialize_with = "milliseconds")]
    pub ttl_ms: u64,
    /// TTL より早く失効してよい長さ(ミリ秒)
    #[serde(default, deserialize_with = "milliseconds")]
    pub early_ms: u64,
    /// TTL より遅れて空いてよい長さ(ミリ秒)
    #[serde(default, deserialize_with = "milliseconds")]
    pub late_ms: u64,
    /// リトライや再接続の間隔と、タイムアウトのうち、TTL に合わせて縮まないものの最長(ミリ秒)
    #[serde(default, deserialize_with = "milliseconds")]
    pub backoff_ms: u64,
    /// `redis-py 6.4.0` のような、ライブラリの名前とバージョン
    #[serde(default, deserialize_with = "text", skip_serializing_if = "String::is_empty")]
    pub library: String,
}

impl Ready {
    /// 取得と解放だけができるロック。
    #[must_use]
    pub fn new(kind: Kind, ttl_ms: u64) -> Ready {
        Ready { v: VERSION, kind, ttl_ms, ..Ready::default() }
    }

    /// `capability` を申告しているか。
    #[must_use]
    pub fn can(&self, capability: Capability) -> bool {
        self.can.contains(&capability)
    }

    /// 失ったと伝える手段があるか。
    #[must_use]
    pub fn can_notice(&self) -> bool {
        self.can(Capability::Lost) || self.can(Capability::Check)
    }

    /// TTL(マイクロ秒)。
    #[must_use]
    pub fn ttl(&self) -> u64 {
        self.ttl_ms * 1000
    }

    /// 空くのが遅れてよい長さ(マイクロ秒)。
    #[must_use]
    pub fn late(&self) -> u64 {
        self.late_ms * 1000
    }

    /// TTL に合わせて縮まない待ち時間の最長(マイクロ秒)。
    pub(crate) fn backoff(&self) -> u64 {
        self.backoff_ms * 1000
    }

    /// リクエストを送ってから、リースが確実に続く長さ(マイクロ秒)。
    ///
    /// サーバーは別の時計をミリ秒単位で読むので、Redlock と同じく TTL の 1% と 2 ミリ秒を引く。
    #[must_use]
    pub fn validity(&self) -> u64 {
        self.ttl().saturating_sub(self.early_ms * 1000 + self.ttl() / 100 + 2000)
    }

    /// ロックが空くことと、応答を待つ上限(マイクロ秒)。
    /// 落ちた持ち主のあとに、落ちた待機者がいても足りる。
    #[must_use]
    pub fn bound(&self) -> u64 {
        // 2 つの失効を続けて待ち、マシンの遅れのために 1 秒を足す。
        2 * (self.ttl() + self.late()) + self.backoff() + 1_000_000
    }
}

/// アダプターに送る操作。
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "op", rename_all = "snake_case")]
pub enum Op {
    /// 取得する
    Acquire {
        /// 空くのを待つ上限(ミリ秒)。0 なら待たない
        wait_ms: u64,
    },
    /// 解放する
    Release,
    /// 期限を、今から TTL のあとにする
    Renew,
    /// まだ持っているかを答える
    Check,
    /// カウンターを読む
    Read,
    /// カウンターに書く
    Write {
        /// 最後に読んだ値に、クライアントごとに違う数を足した値
        value: i64,
    },
    /// 途中の操作をやめる
    Cancel {
        /// やめる操作の ID
        of: u64,
    },
}

/// lockcheck が書く行。
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Request {
    /// 応答に同じ値を入れる
    pub id: u64,
    /// 操作
    #[serde(flatten)]
    pub op: Op,
}

/// 操作の結果。
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// 成功した
    Yes,
    /// 拒否された
    No,
    /// 例外が起きて、どちらか分からない
    Unknown,
}

/// アダプターの応答。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Reply {
    /// 結果
    pub r: Answer,
    /// 取得で得たフェンシングトークン。桁数に上限のない 10 進数で、なければ空
    #[serde(default, deserialize_with = "token", skip_serializing_if = "String::is_empty")]
    pub token: String,
    /// 読んだ値
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<i64>,
    /// 例外のメッセージなど。なければ空
    #[serde(default, deserialize_with = "text", skip_serializing_if = "String::is_empty")]
    pub msg: String,
}

impl From<Answer> for Reply {
    fn from(r: Answer) -> Reply {
        Reply { r, token: String::new(), value: None, msg: String::new() }
    }
}

/// 秒から換算すると `2000.0` になる言語もあるので、小数も読む。
fn milliseconds<'de, D: Deserializer<'de>>(from: D) -> Result<u64, D::Error> {
    // `null` は、省かれたときと同じく 0 とする。
    let number = Option::<f64>::deserialize(from)?.unwrap_or_default();
    if !(0.0..=LONGEST_MS as f64).contains(&number) {
        return Err(D::Error::custom("out of range"));
    }
    Ok(number as u64)
}

/// どんな JSON の値も、文字列として読む。`null` は空にする。
fn text<'de, D: Deserializer<'de>>(from: D) -> Result<String, D::Error> {
    Ok(match Value::deserialize(from)? {
        Value::Null => String::new(),
        Value::String(text) => text,
        other => other.to_string(),
    })
}

/// 数か文字列で書かれたトークンを、10 進数の数字の列として読む。
/// 64 ビットに収まらないトークンは、文字列で書かれたときだけ読める。
fn token<'de, D: Deserializer<'de>>(from: D) -> Result<String, D::Error> {
    let digits = text(from)?;
    if !digits.bytes().all(|it| it.is_ascii_digit()) {
        return Err(D::Error::custom("not decimal"));
    }
    Ok(digits)
}
