//! 検査: 読者のテストを、正しいロックと、不具合を 1 つずつ入れたロックにかける。

use anyhow::{Result, bail};
use sim::Client;

use crate::{call, feedback};

/// リースの長さ。単位は論理時刻。
pub const TTL: u64 = 10;

/// 読者が書くテスト。不具合を見つけたら `true`。
pub type Answer = fn(lock: &mut Lock) -> bool;

/// 答えがしてよい操作の数。
const CALLS: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Flaw {
    NeverExpires,
    ZombieReleases,
    ZombieRenews,
    RenewsNothing,
    ExpiresEarly,
}

/// 不具合と、それを見逃したときの文。
const FLAWS: [(Flaw, &str); 5] = [
    (
        Flaw::NeverExpires,
        "失効しないロックを見逃すので、持ち主が落ちると夜間バッチが止まったままになる。",
    ),
    (
        Flaw::ZombieReleases,
        "ゾンビの解放で空くロックを見逃すので、次の持ち主の処理中に 3 人目が入る。",
    ),
    (
        Flaw::ZombieRenews,
        "ゾンビの延長が成功するロックを見逃すので、ゾンビが持ち主のつもりで書き続ける。",
    ),
    (Flaw::RenewsNothing, "延長の効かないロックを見逃すので、長い処理の途中で次の持ち主が現れる。"),
    (
        Flaw::ExpiresEarly,
        "期限より早く失効するロックを見逃すので、期限の間際の書き込みが次の持ち主と重なる。",
    ),
];
const ACCUSES: &str = "正しいロックを誤りと判定するので、直すところのない不具合を探すことになる。";

/// テストされるロック。
#[derive(Debug)]
pub struct Lock {
    flaw: Option<Flaw>,
    /// 取得や延長から、失効するまでの長さ
    lasts: u64,
    now: u64,
    /// 持ち主と、最後に期限を決めた時刻
    holder: Option<(Client, u64)>,
    /// 取得したリースが、解放しないうちに失効したクライアント
    zombies: Vec<Client>,
    rows: Vec<[String; 3]>,
}

impl Lock {
    /// 取得する。成功したら `true`。
    pub fn acquire(&mut self, client: Client) -> bool {
        let is_free = self.holder.is_none();
        if is_free {
            self.holder = Some((client, self.now));
            self.zombies.retain(|zombie| *zombie != client);
        }
        self.log(format!("{client} の取得"), feedback::accepted(is_free));
        is_free
    }

    /// 延長する。成功したら `true`。
    pub fn renew(&mut self, client: Client) -> bool {
        let passes = self.passes(client, Flaw::ZombieRenews);
        if passes && self.flaw != Some(Flaw::RenewsNothing) {
            self.holder = self.holder.map(|(holder, _)| (holder, self.now));
        }
        self.log(format!("{client} の延長"), feedback::accepted(passes));
        passes
    }

    /// 解放する。
    pub fn release(&mut self, client: Client) {
        if self.passes(client, Flaw::ZombieReleases) {
            self.holder = None;
        }
        self.log(format!("{client} の解放"), "-".to_owned());
    }

    /// 時刻を `ticks` だけ進める。
    pub fn wait(&mut self, ticks: u64) {
        self.now = self.now.saturating_add(ticks);
        if self.flaw != Some(Flaw::NeverExpires) {
            let expired = self.holder.take_if(|(_, since)| self.now - *since >= self.lasts);
            self.zombies.extend(expired.map(|(client, _)| client));
        }
        self.log(format!("{ticks} だけ待った"), "-".to_owned());
    }

    /// `client` を持ち主として扱うか。不具合 `flaw` があれば、ゾンビもそう扱う。
    fn passes(&self, client: Client, flaw: Flaw) -> bool {
        let is_confused = self.flaw == Some(flaw) && self.zombies.contains(&client);
        self.holder.is_some_and(|(holder, _)| holder == client || is_confused)
    }

    fn log(&mut self, what: String, reply: String) {
        assert!(self.rows.len() < CALLS, "操作を続けて、テストが終わらない。");
        self.rows.push([self.now.to_string(), what, reply]);
    }
}

/// 答えを確かめる。
///
/// # Errors
/// 正しいロックを誤りとするか、不具合を見逃せば、その理由と時系列を返す。
pub fn check(answer: Answer) -> Result<()> {
    for lasts in TTL..=2 * TTL {
        play(answer, None, lasts, ACCUSES)?;
    }
    FLAWS.into_iter().try_for_each(|(flaw, symptom)| {
        play(answer, Some(flaw), TTL - u64::from(flaw == Flaw::ExpiresEarly), symptom)
    })
}

fn play(answer: Answer, flaw: Option<Flaw>, lasts: u64, symptom: &str) -> Result<()> {
    let mut lock =
        Lock { flaw, lasts, now: 0, holder: None, zombies: Vec::new(), rows: Vec::new() };
    let given = call!(answer(&mut lock); lock.rows);
    if given == flaw.is_some() {
        return Ok(());
    }
    let word = |is_broken| if is_broken { "不具合あり" } else { "不具合なし" }.to_owned();
    lock.rows.push([lock.now.to_string(), "判定".to_owned(), word(given)]);
    let tables = feedback::compare_last("判定", ["時刻", "操作", "結果"], lock.rows, word(!given));
    if flaw.is_some() {
        bail!("{symptom}\n\n{tables}");
    }
    bail!("{symptom}\n\nこのロックは、取得か延長から {lasts} で失効する。\n\n{tables}");
}
