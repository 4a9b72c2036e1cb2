//! SQLite の在庫の行。本に載せた文をそのまま送り、返ってきたとおりに時系列にする。

use anyhow::Result;
use chart::{Effect, Lane, LaneKind, Pen, State, Stop, TimeUnit, Timeline};
use model_types::{Deduction, Discrepancy, Ledger};
use pinning::{Judged, Progress};
use rusqlite::Connection;

const LANE: &str = "在庫";
/// 初めの在庫の数。
const FULL: i64 = 100;
/// リース期間。単位は秒。
const LEASE: u64 = 10;
/// 数は合うがゾンビが書けたときの、セルの言葉。
const ZOMBIE_WRITES: &str = "ゾンビが書ける";
/// 読む前に、トークンを登録する文。
const REGISTER: &str = include_str!("../../../../../book/files/conditional-write/register.sql");

/// 書き込みにつける条件。トークンを比べるときは、読む前に登録する。
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Guard {
    Version,
    Token,
    Both,
}

impl Guard {
    /// 表の列の見出し。
    pub(crate) fn name(self) -> &'static str {
        match self {
            Guard::Version => "バージョン",
            Guard::Token => "トークン",
            Guard::Both => "両方",
        }
    }

    /// この条件をつけた `UPDATE` 文。
    fn sql(self) -> &'static str {
        match self {
            Guard::Version => {
                include_str!("../../../../../book/files/conditional-write/version.sql")
            }
            Guard::Token => include_str!("../../../../../book/files/conditional-write/token.sql"),
            Guard::Both => include_str!("../../../../../book/files/conditional-write/both.sql"),
        }
    }
}

/// 1 つの注文を在庫から引くクライアント。
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Writer {
    pub name: &'static str,
    /// フェンシングトークン。ロックを取らない書き手では 0
    pub token: i64,
    /// 引く個数
    pub count: i64,
}

/// 読んだ行。
#[derive(Clone, Copy)]
pub(crate) struct Row {
    value: i64,
    version: i64,
    token: i64,
}

/// 在庫が 100 個の行を 1 つ持つデータベース。
/// 行の `id` は 1 で、バージョンは 1 から、トークンは未登録を表す 0 から始まる。
pub(crate) fn open() -> Result<Connection> {
    let db = Connection::open_in_memory()?;
    db.execute_batch(&format!(
        "CREATE TABLE items (id INTEGER PRIMARY KEY, stock INTEGER, version INTEGER, token INTEGER);
         INSERT INTO items VALUES (1, {FULL}, 1, 0);"
    ))?;
    Ok(db)
}

/// 在庫の行と、書きかけの図。
pub(crate) struct Stock {
    db: Connection,
    guard: Guard,
    /// いまの時刻。リースが失効するときにだけ進む
    now: u64,
    /// 発行済みの、最大のトークン
    issued: i64,
    /// 注文に取りかかったクライアント
    started: Vec<Writer>,
    /// 持ち主なのに、登録を拒否されたクライアント
    shut_out: Option<Writer>,
    /// 書き込みに成功したクライアント。在庫は、その注文の分だけ減っているはずである
    shipped: Vec<Writer>,
    ledger: Ledger,
    pen: Pen,
    /// 最後の保護を、結末として述べる文
    protection: Option<&'static str>,
    /// 起きた害を、表のセルに書く言葉
    harm: Option<&'static str>,
}

impl Stock {
    /// 新しいデータベースを開き、`writers` と在庫のレーンに、初めの状態を描く。
    pub(crate) fn new(title: &str, guard: Guard, writers: [Writer; 2]) -> Result<Stock> {
        let actors =
            writers.iter().zip(1..).map(|(it, n)| Lane::new(it.name, LaneKind::Actor).tone(n));
        let pen = Pen::new(title, actors.chain([Lane::new(LANE, LaneKind::Store)]).collect());
        let mut stock = Stock {
            db: open()?,
            guard,
            now: 0,
            issued: 0,
            started: Vec::new(),
            shut_out: None,
            shipped: Vec::new(),
            ledger: Ledger::default(),
            pen,
            protection: None,
            harm: None,
        };
        stock.end()?;
        Ok(stock)
    }

    /// `who` がロックを取得し、ほかの持ち主 `expired` のリースが失効する。
    pub(crate) fn acquire(&mut self, who: Writer, expired: Option<Writer>) -> Result<()> {
        if let Some(old) = expired {
            self.now += LEASE;
            self.pen.say(&format!("{} のリースが失効した。", old.name));
            self.pen.set_state(old.name, State::hollow("").stopped(Some(Stop::Paused)));
        }
        let Writer { name, token, .. } = who;
        self.issued = token;
        let words = format!("{name} がロックを取得した。トークンは {token} である。");
        self.pen.mark(name, "取得", &words);
        if self.guard != Guard::Version {
            self.pen.mark(name, &format!("トークン {token}"), "");
        }
        if let Some(old) = expired {
            self.pen.mark(old.name, "失効", "");
        }
        self.pen.set_state(name, State::solid(""));
        self.end()
    }

    /// `who` が、ロックを持ったまま止まる。
    pub(crate) fn pause(&mut self, who: Writer) -> Result<()> {
        self.pen.set_state(who.name, State::solid("").stopped(Some(Stop::Paused)));
        self.fail(who, "停止", &format!("{} が止まった。", who.name))
    }

    /// `who` に故障が起きる。
    pub(crate) fn fail(&mut self, who: Writer, label: &str, words: &str) -> Result<()> {
        self.pen.fault(who.name, label, words);
        self.end()
    }

    /// 止まっていた `who` が再開する。続く手と、同じ手に描く。
    pub(crate) fn resume(&mut self, who: Writer) {
        self.pen.say(&format!("{} が再開した。", who.name));
        self.pen.set_state(who.name, State::hollow(""));
    }

    /// データベースに文を送らない手。
    fn say(&mut self, who: Writer, label: &str, words: &str) -> Result<()> {
        self.pen.mark(who.name, label, words);
        self.end()
    }

    /// 行を読む。トークンの登録を拒否されたら、読まずに `None` を返す。
    pub(crate) fn read(&mut self, who: Writer) -> Result<Option<Row>> {
        let Writer { name, token, .. } = who;
        self.started.push(who);
        // トークンを比べる条件では、読む前に登録する。登録は、それだけで 1 手になる。
        if self.guard != Guard::Version {
            let sent = Row { token, ..self.row()? };
            let words = format!("{name} がトークン {token} の登録を送った。");
            let is_accepted = self.send(who, REGISTER, sent, "登録", &words)?;
            if !is_accepted {
                self.note_protection(who, None)?;
                if !self.is_zombie(who) {
                    self.shut_out = Some(who);
                }
            }
            self.end()?;
            if !is_accepted {
                return Ok(None);
            }
        }

        let row = self.row()?;
        let words = format!("{name} が在庫の {} を読んだ。", row.value);
        self.say(who, &format!("読取 {}", row.value), &words)?;
        Ok(Some(row))
    }

    /// 読んだ行 `seen` から注文の分を引いて書く。書けたかを返す。
    /// 登録を拒否されて読めなかった(`seen` が `None`)なら、何も送らない。
    pub(crate) fn write(&mut self, who: Writer, seen: Option<Row>) -> Result<bool> {
        let Some(seen) = seen else { return Ok(false) };
        let value = seen.value - who.count;
        let sent = Row { value, version: seen.version, token: who.token };
        let words = format!("{} が {value} を書く文を送った。", who.name);
        let is_accepted =
            self.send(who, self.guard.sql(), sent, &format!("書込 {value}"), &words)?;
        if self.guard != Guard::Token {
            self.pen.mark(who.name, &format!("バージョン {}", seen.version), "");
        }
        if is_accepted {
            self.audit(who)?;
        } else {
            self.note_protection(who, Some(seen))?;
        }
        self.end()?;
        Ok(is_accepted)
    }

    /// 読んで、続けて書く。書けたかを返す。
    pub(crate) fn take(&mut self, who: Writer) -> Result<bool> {
        let seen = self.read(who)?;
        self.write(who, seen)
    }

    /// バージョンもトークンも使わずに引く。
    pub(crate) fn bypass(&mut self, who: Writer) -> Result<()> {
        let sql = format!("UPDATE items SET stock = stock - {}", who.count);
        let words = format!("{}が、バージョンを進めずに {} 個を引いた。", who.name, who.count);
        if self.send(who, &sql, self.row()?, &format!("{} を引く", who.count), &words)? {
            self.audit(who)?;
        }
        self.end()
    }

    /// 起きた害の言葉と、判定した図。結末には、最後の在庫を使う。
    pub(crate) fn finish(self) -> Result<(Option<&'static str>, Judged)> {
        let left = self.row()?.value;
        let outcome = match self.harm {
            _ if left != self.due() => format!("{} のはずの在庫が、{left} になった", self.due()),
            Some(ZOMBIE_WRITES) => "在庫の数は合うが、もう持ち主でないゾンビが書けた".to_owned(),
            Some(_) => format!("在庫は {left} で数は合うが、途中では食い違った"),
            None => self.protection.unwrap_or("どの更新も失われなかった").to_owned(),
        };
        // 何でも拒否する SQL を、防いだことにしない。残ってよいのは、ゾンビの注文だけである。
        let is_left = |it: &&Writer| !self.is_zombie(**it) && !self.shipped.contains(it);
        let stalled = |what: String| {
            Progress::stalled("持ち主も書けない", format!("{what}、在庫は {left} で終わった"))
        };
        let progress = match (self.shut_out, self.started.iter().find(is_left)) {
            (Some(it), _) => stalled(format!("持ち主({})の登録が拒否され", it.name)),
            (_, Some(it)) => {
                stalled(format!("持ち主({})の {} 個の注文を引けず", it.name, it.count))
            }
            (None, None) => Progress::Done,
        };
        let timeline = Timeline { unit: TimeUnit::Seconds, outcome, ..self.pen.finish() };
        timeline.check()?;
        Ok((self.harm, Judged::new(timeline, &progress)))
    }

    /// `sent` の値を渡して `sql` を実行し、更新された行数を返す。
    fn update(&self, sql: &str, sent: Row) -> Result<usize> {
        let Row { value, version, token } = sent;
        let mut statement = self.db.prepare(sql)?;
        // 文によって使う名前が違うので、その文にあるものだけを渡す。
        for (name, value) in
            [(":id", 1), (":stock", value), (":version", version), (":token", token)]
        {
            if let Some(index) = statement.parameter_index(name)? {
                statement.raw_bind_parameter(index, value)?;
            }
        }
        Ok(statement.raw_execute()?)
    }

    /// `who` のあとに、誰かが取得したか。ロックを取らない書き手(トークン 0)は含めない。
    fn is_zombie(&self, who: Writer) -> bool {
        (1..self.issued).contains(&who.token)
    }

    /// `sql` が `sent` を受理するか。試すだけで、行は変えない。
    fn would_accept(&self, sql: &str, sent: Row) -> Result<bool> {
        // コミットしないトランザクションは、捨てるときにロールバックされる。
        let _trial = self.db.unchecked_transaction()?;
        Ok(self.update(sql, sent)? > 0)
    }

    /// `sql` が `sent` を拒否したわけ。SQL は行数しか答えないので、同じ文に聞き直す。
    /// いまの行と同じ値なら通り、トークンかバージョンだけを `sent` の値にすると通らないなら、それがわけである。
    fn refusal(&self, sql: &str, sent: Row) -> Result<String> {
        let row = Row { value: sent.value, ..self.row()? };
        let is_cause = |changed| -> Result<bool> {
            Ok(self.would_accept(sql, row)? && !self.would_accept(sql, changed)?)
        };
        Ok(if is_cause(Row { token: sent.token, ..row })? {
            let sign = if sent.token < row.token { '<' } else { '>' };
            format!("{} {sign} {} なので拒否", sent.token, row.token)
        } else if is_cause(Row { version: sent.version, ..row })? {
            format!("{} ≠ {} なので拒否", sent.version, row.version)
        } else {
            "拒否".to_owned()
        })
    }

    /// `who` が `sql` を送り、その応答を描く。受理されたかを返す。
    fn send(
        &mut self,
        who: Writer,
        sql: &str,
        sent: Row,
        label: &str,
        words: &str,
    ) -> Result<bool> {
        let is_current = sent.version == self.row()?.version;
        let rows = self.update(sql, sent)?;
        let answer = match rows {
            0 => self.refusal(sql, sent)?,
            _ if is_current && self.guard == Guard::Version && self.is_zombie(who) => {
                "一致するので受理".to_owned()
            }
            _ => "受理".to_owned(),
        };
        self.pen.mark(who.name, label, &format!("{words}更新されたのは {rows} 行だった。"));
        self.pen.arrow([who.name, LANE], rows > 0, &answer);
        Ok(rows > 0)
    }

    /// `who` への拒否が何かを守ったなら、保護の印を置く。`seen` は、書く値のもとにした行である。
    fn note_protection(&mut self, who: Writer, seen: Option<Row>) -> Result<()> {
        let stock = self.row()?.value;
        let (label, outcome) = match seen {
            // 害が起きたあとの拒否は、守ったことにならない。
            _ if self.harm.is_some() => return Ok(()),
            _ if self.is_zombie(who) => ("ゾンビを拒否", "ゾンビを拒否し、持ち主の更新が残った"),
            Some(it) if it.value != stock => ("更新を保護", "古い値から計算した書き込みを拒否した"),
            _ => return Ok(()),
        };
        self.pen.effect(Effect::protection(LANE, label));
        self.protection = Some(outcome);
        Ok(())
    }

    /// `who` の書き込みが成功したあとの在庫を、成功した注文の合計と比べる。
    /// 害は書きかけの手につけるので、[`Self::end`] より先に呼ぶ。
    fn audit(&mut self, who: Writer) -> Result<()> {
        // 書き込みの前にあるはずの在庫なので、この注文を `shipped` に足す前に求める。
        let before = self.due();
        // 注文の番号は、`shipped` の添字である。初めての書き込みには、末尾の番号を割り当てる。
        // やり直した書き込みは、前と同じ番号になる。
        let order = self.shipped.iter().position(|it| *it == who).unwrap_or(self.shipped.len());
        if order == self.shipped.len() {
            self.shipped.push(who);
        }

        // 数が合わなければ害である。合っていても、ゾンビが書けたなら害とする。
        let after = self.row()?.value;
        let step = self.pen.number();
        let write = Deduction { order, quantity: who.count, before, after };
        let (cell, effect) = match self.ledger.accept(write, step) {
            Some(it @ Discrepancy::Lost(_)) => ("更新が消える", it.effect(LANE)),
            Some(it @ Discrepancy::Twice) => ("2 回引く", it.effect(LANE)),
            None if self.is_zombie(who) => (ZOMBIE_WRITES, Effect::harm(LANE, "ゾンビを受理")),
            None => return Ok(()),
        };
        self.harm = Some(cell);
        self.pen.effect(effect);
        Ok(())
    }

    /// あるはずの在庫。
    fn due(&self) -> i64 {
        FULL - self.shipped.iter().map(|it| it.count).sum::<i64>()
    }

    /// 行のいまの値。図には描かない。
    fn row(&self) -> Result<Row> {
        Ok(self.db.query_row("SELECT stock, version, token FROM items", (), |row| {
            Ok(Row { value: row.get(0)?, version: row.get(1)?, token: row.get(2)? })
        })?)
    }

    /// 行のいまの状態を描き、手を終える。
    fn end(&mut self) -> Result<()> {
        let Row { value, version, token } = self.row()?;
        let note = match self.guard {
            Guard::Version | Guard::Both => format!("バージョン {version}"),
            Guard::Token => format!("最大のトークン {token}"),
        };
        self.pen.set_state(LANE, State { note, ..State::idle(&value.to_string()) });
        self.pen.fact("値", &value.to_string());
        self.pen.end(self.now);
        Ok(())
    }
}
