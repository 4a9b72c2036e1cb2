//! 検査: 何番目のコマンドに、どの故障を起こすかを、すべて試す。

use anyhow::{Result, bail};

use crate::trying::sequences;
use crate::{call, feedback};

/// キーにつける TTL。単位は論理時刻。
pub const TTL: u64 = 10;

/// コマンドの応答が来なかったこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timeout;

/// 読者が書く取得。取得できたら、使ってよい期限を返す。
pub type Answer = fn(redis: &mut Redis, value: u64) -> Option<u64>;

/// タイムアウトを待つ長さ。
const WAIT: u64 = 3;
/// 1 回の取得で起こす故障の数の上限。
const FAULTS: usize = 2;
/// 故障を起こすコマンドの範囲と、答えが送ってよいコマンドの数。
const SWEPT: usize = 5;
const CALLS: usize = 100;
/// 答えに渡す乱数と、別のクライアントの乱数。
const MINE: u64 = 73;
const THEIRS: u64 = 18;

/// 1 つのコマンドに起こす故障。
#[derive(Clone, Copy, Debug)]
struct Fault {
    /// サーバーは実行し、応答だけが失われる
    executes: bool,
    /// 待っている間に、別のクライアントが取得を試みる
    rival: bool,
}

const FATES: [Option<Fault>; 4] = [
    None,
    Some(Fault { executes: true, rival: false }),
    Some(Fault { executes: false, rival: false }),
    Some(Fault { executes: false, rival: true }),
];

#[derive(Clone, Copy, Debug)]
struct Key {
    value: u64,
    expiry: u64,
}

/// キーを 1 つ置ける Redis への接続。
#[derive(Debug)]
pub struct Redis {
    now: u64,
    key: Option<Key>,
    fates: std::vec::IntoIter<Option<Fault>>,
    rows: Vec<Vec<String>>,
}

impl Redis {
    /// いまの時刻。
    #[must_use]
    pub fn now(&self) -> u64 {
        self.now
    }

    /// キーがなければ書き込み、`true` を返す。
    ///
    /// # Errors
    /// 応答が来なかったとき。
    pub fn set_nx(&mut self, value: u64, ttl: u64) -> Result<bool, Timeout> {
        let expiry = self.now.saturating_add(ttl);
        self.send("set_nx", |key| {
            let is_free = key.is_none();
            key.get_or_insert(Key { value, expiry });
            is_free
        })
    }

    /// キーの値。
    ///
    /// # Errors
    /// 応答が来なかったとき。
    pub fn get(&mut self) -> Result<Option<u64>, Timeout> {
        self.send("get", |key| key.map(|key| key.value))
    }

    /// 値が同じなら、期限を今から `ttl` だけ先にして、`true` を返す。
    ///
    /// # Errors
    /// 応答が来なかったとき。
    pub fn expire_if(&mut self, value: u64, ttl: u64) -> Result<bool, Timeout> {
        let expiry = self.now.saturating_add(ttl);
        self.send("expire_if", |key| {
            key.as_mut().filter(|key| key.value == value).map(|key| key.expiry = expiry).is_some()
        })
    }

    fn send<T: std::fmt::Debug>(
        &mut self,
        name: &str,
        execute: impl FnOnce(&mut Option<Key>) -> T,
    ) -> Result<T, Timeout> {
        assert!(self.rows.len() < CALLS, "コマンドを送り続けて、関数が終わらない。");
        let Some(Fault { executes, rival }) = self.fates.next().flatten() else {
            let reply = execute(&mut self.key);
            self.log(&format!("{name} が {reply:?} を返す"));
            return Ok(reply);
        };
        if executes {
            execute(&mut self.key);
            self.log(&format!("{name} は実行されるが、応答が失われる"));
        } else {
            self.log(&format!("{name} が届かない"));
        }
        self.now += WAIT;
        self.key.take_if(|key| key.expiry <= self.now);
        if rival {
            self.let_rival_in();
        }
        Err(Timeout)
    }

    fn let_rival_in(&mut self) {
        if self.key.is_none() {
            self.key = Some(Key { value: THEIRS, expiry: self.now + TTL });
            self.log("別のクライアントが取得する");
        }
    }

    fn log(&mut self, what: &str) {
        let key = self.key.map_or("なし".to_owned(), |Key { value, expiry }| {
            format!("{}(期限 {expiry})", if value == MINE { "自分" } else { "他人" })
        });
        self.rows.push(vec![self.now.to_string(), key, what.to_owned()]);
    }
}

const ORPHAN: &str =
    "自分の書いたキーを残して「使用中」と答えるので、TTL が過ぎるまで誰もバッチを始められない。";
const GIVES_UP: &str = "空いているロックをあきらめるので、夜間バッチが始まらない。";
const NOT_MINE: &str =
    "自分のキーがないのに取得できたと答えるので、2 つの夜間バッチが同時に在庫を書く。";
const TOO_LATE: &str =
    "キーが失効したあとまで使えると答えるので、次の持ち主と同時に在庫を書いてしまう。";
const TOO_EARLY: &str = "期限を短く見積もりすぎるので、夜間バッチが処理の途中でやめてしまう。";

/// 答えを確かめる。
///
/// # Errors
/// 戻り値がキーの状態と合わなければ、その理由と時系列を返す。
pub fn check(answer: Answer) -> Result<()> {
    sequences(&FATES, 0..=SWEPT, |fates| {
        if fates.iter().flatten().count() > FAULTS {
            return Ok(());
        }
        play(answer, fates.to_vec(), 0, false)?;
        play(answer, fates.to_vec(), 0, true)?;
        play(answer, fates.to_vec(), 100, false)
    })
}

fn play(answer: Answer, fates: Vec<Option<Fault>>, start: u64, is_taken: bool) -> Result<()> {
    let rows = vec![["時刻", "キー", "起きたこと"].map(str::to_owned).to_vec()];
    let mut redis = Redis { now: start, key: None, fates: fates.into_iter(), rows };
    if is_taken {
        redis.let_rival_in();
    }
    let given = call!(answer(&mut redis, MINE); redis.rows);
    let (symptom, expected) = match (given, redis.key) {
        (None, Some(Key { value: THEIRS, .. })) => return Ok(()),
        (None, Some(_)) => (ORPHAN, "自分のキーがあれば、期限を返す。"),
        (None, None) => (GIVES_UP, "ロックが空いていれば、取得する。"),
        (Some(deadline), Some(Key { value: MINE, expiry })) => match deadline {
            _ if deadline > expiry => (TOO_LATE, "期限は、キーが失効する時刻より遅くならない。"),
            _ if deadline < start + TTL => (TOO_EARLY, "呼ばれた時刻から TTL の間は使える。"),
            _ => return Ok(()),
        },
        (Some(_), _) => (NOT_MINE, "期限を返すのは、自分のキーがあるときだけである。"),
    };
    redis.log(&format!("答えが {given:?} を返す"));
    bail!("{symptom}\n\n{}", feedback::point_harm(expected, &redis.rows, redis.rows.len() - 1));
}
