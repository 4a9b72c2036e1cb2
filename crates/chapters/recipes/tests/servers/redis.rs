//! `book/recipes_redis.md` のスクリプトを、3 ノードの Redis Cluster で実行する。

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result, ensure};
use harness::sandbox::{Options, Product, Sandbox};
use recipes::record::Outcome;
use redis::{Cmd, Connection, FromRedisValue, RedisResult, ToRedisArgs, cmd};

const ACQUIRE: &str = include_str!("../../../labs/src/live/lua/acquire.lua");
const EXTEND: &str = include_str!("../../../redlock/scripts/extend.lua");
const RELEASE: &str = include_str!("../../../labs/src/live/lua/release.lua");
const REGISTER: &str = include_str!("../../../labs/src/live/lua/register.lua");
const WRITE: &str = include_str!("../../../labs/src/live/lua/write.lua");

/// ノードごとのスロットの範囲。
const SLOTS: [(u16, u16); 3] = [(0, 5460), (5461, 10922), (10923, 16383)];
/// テストの間には失効しない TTL。単位はミリ秒。
const LONG: i64 = 3_600_000;

struct Cluster {
    /// ポートごとの接続
    nodes: BTreeMap<u16, Connection>,
    /// 最後のコマンドを実行したノードのポート
    last: u16,
    /// コマンドを実行したことのあるノードのポート
    used: BTreeSet<u16>,
    sandbox: Sandbox,
}

impl Cluster {
    fn start() -> Result<Cluster> {
        let mut sandbox = Sandbox::open(&Options::default())?;
        let (mut nodes, mut last) = (BTreeMap::<u16, Connection>::new(), 0);
        for (epoch, slots) in (1..).zip(SLOTS) {
            let bus = sandbox.reserve_port()?.to_string();
            last = sandbox.start_redis(&["--cluster-enabled", "yes", "--cluster-port", &bus])?;
            let mut node = redis::Client::open(("127.0.0.1", last))?.get_connection()?;
            cmd("CLUSTER").arg(("ADDSLOTSRANGE", slots)).exec(&mut node)?;
            cmd("CLUSTER").arg(("SET-CONFIG-EPOCH", epoch)).exec(&mut node)?;
            for other in nodes.values_mut() {
                cmd("CLUSTER").arg(("MEET", "127.0.0.1", last, &bus)).exec(other)?;
            }
            nodes.insert(last, node);
        }
        for node in nodes.values_mut() {
            sandbox.wait_until("クラスターの起動", |_| {
                let info: String = cmd("CLUSTER").arg("INFO").query(node)?;
                anyhow::Ok(info.contains("cluster_state:ok"))
            })?;
        }
        Ok(Cluster { nodes, last, used: BTreeSet::new(), sandbox })
    }

    fn on<T: FromRedisValue>(&mut self, port: u16, command: &Cmd) -> RedisResult<T> {
        let node = self.nodes.get_mut(&port).ok_or(std::io::Error::other("知らないノード"))?;
        command.query(node)
    }

    /// Cluster 用のクライアントと同じように、`MOVED` の指すノードへ再送する。
    fn send<T: FromRedisValue>(&mut self, command: &Cmd) -> RedisResult<T> {
        let mut reply = self.on(self.last, command);
        let moved = reply.as_ref().err().filter(|it| it.code() == Some("MOVED"));
        if let Some(port) =
            moved.and_then(|it| it.redirect_node()?.0.rsplit(':').next()?.parse().ok())
        {
            (self.last, reply) = (port, self.on(port, command));
        }
        self.used.insert(self.last);
        reply
    }

    fn eval<T: FromRedisValue>(
        &mut self,
        script: &str,
        keys: &[&str],
        arguments: impl ToRedisArgs,
    ) -> RedisResult<T> {
        self.send(cmd("EVAL").arg((script, keys.len(), keys, arguments)))
    }

    /// `key` のスロットを、中のキーごと別のノードへ移す。
    fn migrate(&mut self, key: &str) -> Result<()> {
        self.send::<bool>(cmd("EXISTS").arg(key))?;
        let from = self.last;
        let to = *self.nodes.keys().find(|it| **it != from).context("移す先がない")?;
        let slot: u16 = self.on(from, cmd("CLUSTER").arg(("KEYSLOT", key)))?;
        let mut id = |port| self.on::<String>(port, cmd("CLUSTER").arg("MYID"));
        let (source, target) = (id(from)?, id(to)?);
        self.on::<()>(to, cmd("CLUSTER").arg(("SETSLOT", slot, "IMPORTING", source)))?;
        self.on::<()>(from, cmd("CLUSTER").arg(("SETSLOT", slot, "MIGRATING", &target)))?;
        let keys: Vec<String> = self.on(from, cmd("CLUSTER").arg(("GETKEYSINSLOT", slot, 10)))?;
        self.on::<()>(from, cmd("MIGRATE").arg(("127.0.0.1", to, "", 0, 60_000, "KEYS", keys)))?;
        let others: Vec<u16> = self.nodes.keys().copied().filter(|it| *it != to).collect();
        for port in [vec![to], others].concat() {
            self.on::<()>(port, cmd("CLUSTER").arg(("SETSLOT", slot, "NODE", &target)))?;
        }
        Ok(())
    }

    /// ロックを取得して在庫を読み、トークンと在庫の数を返す。旧コードは、トークンを持たない。
    fn begin(&mut self, keys: [&str; 3], who: &str, is_old: bool) -> Result<(Option<i64>, i64)> {
        let [lock, tokens, data] = keys;
        if is_old {
            ensure!(self.send::<bool>(cmd("SET").arg((lock, who, "NX", "PX", LONG)))?);
            return Ok((None, self.send(cmd("HGET").arg((data, "amount")))?));
        }
        let token: i64 = self.eval(ACQUIRE, &[lock, tokens], (who, LONG))?;
        Ok((Some(token), self.eval(REGISTER, &[data], token)?))
    }

    fn write(&mut self, data: &str, token: Option<i64>, left: i64) -> RedisResult<bool> {
        match token {
            Some(token) => self.eval(WRITE, &[data], (token, left)),
            None => self.send::<()>(cmd("HSET").arg((data, "amount", left))).map(|()| true),
        }
    }

    /// A が読んだあとで失効し、B が 2 個を引いてから、A が 3 個を引こうとする。更新が消えたかを返す。
    fn loses(&mut self, name: &str, [old_a, old_b]: [bool; 2], migrates: bool) -> Result<bool> {
        let keys = ["lock", "tokens", "data"].map(|it| format!("{{{name}}}:{it}"));
        let keys @ [lock, tokens, data] = keys.each_ref().map(String::as_str);
        self.send::<()>(cmd("HSETNX").arg((data, "amount", 10)))?;
        let (a, read_by_a) = self.begin(keys, "A", old_a)?;
        if migrates {
            self.migrate(lock)?;
        }
        let early: Option<i64> = self.eval(ACQUIRE, &[lock, tokens], ("B", LONG))?;
        ensure!(early.is_none(), "A のロックが残っているのに、B が取得した");
        // 期限を 1 ミリ秒後に縮めて、失効させる。
        ensure!(self.eval::<bool>(EXTEND, &[lock], ("A", 1))?, "持ち主が延長できない");
        while self.send(cmd("EXISTS").arg(lock))? {}
        let (b, read_by_b) = self.begin(keys, "B", old_b)?;
        ensure!(self.write(data, b, read_by_b - 2)?, "持ち主の書き込みが拒否された");
        let is_accepted = self.write(data, a, read_by_a - 3)?;
        ensure!(!self.eval::<bool>(EXTEND, &[lock], ("A", LONG))?, "B のロックを A が延長した");
        ensure!(!self.eval::<bool>(RELEASE, &[lock], "A")?, "B のロックを A が解放した");
        ensure!(self.eval::<bool>(RELEASE, &[lock], "B")?, "持ち主が解放できない");
        let left: i64 = self.send(cmd("HGET").arg((data, "amount")))?;
        Ok(left != if is_accepted { 5 } else { 8 })
    }
}

#[test]
fn the_scripts_need_one_slot_and_outlive_its_migration() -> Result<()> {
    let mut cluster = Cluster::start()?;
    let server = cluster.sandbox.version(Product::Redis)?;
    let outcome = |row: &str, column: &str, is_harmful, words: &str| Outcome {
        server: server.clone(),
        row: row.to_owned(),
        column: column.to_owned(),
        is_harmful,
        words: words.to_owned(),
    };

    let mut outcomes = Vec::new();
    for keys in [
        ["{stock}:lock", "{stock}:tokens"],
        ["stock:lock", "stock:tokens"],
        ["stock:lock", "{stock}:tokens"],
        ["stock:lock", "{stock:lock}:tokens"],
    ] {
        let error = cluster.eval::<i64>(ACQUIRE, &keys, ("A", LONG)).err();
        let words = error.as_ref().map_or(Some("取得できる"), |it| it.code()).context("切断")?;
        outcomes.push(outcome(&keys.join(" と "), "取得", error.is_some(), words));
    }
    crate::pin("redis_keys", &outcomes)?;

    let mut outcomes = Vec::new();
    cluster.used.clear();
    for (row, is_old) in [
        ("2 人ともレシピ", [false, false]),
        ("2 人とも旧コード", [true, true]),
        ("A だけ旧コード", [true, false]),
        ("B だけ旧コード", [false, true]),
    ] {
        for (column, migrates) in [("そのまま", false), ("スロットを移す", true)] {
            let is_lost = cluster.loses(&format!("stock-{}", outcomes.len()), is_old, migrates)?;
            let words = if is_lost { "更新の消失" } else { "A を拒否" };
            outcomes.push(outcome(row, column, is_lost, words));
        }
    }
    assert_eq!(cluster.used.len(), SLOTS.len(), "どのノードでも実行した");
    crate::pin("redis_cluster", &outcomes)
}
