//! PostgreSQL と MySQL の接続に残ったロックを、ページのコマンドで見つけて外す。
//!
//! `holder` は持ち主を表示し、`release` と `abort` は接続を切り、`probe` は書き込めるかを調べる。
//! PostgreSQL の `release` は、切れば `t` を表示し、条件に合う接続がなければ何も表示しない。

use anyhow::{Context as _, Result};
use harness::sandbox::{MYSQL_SOCKET, PGBOUNCER_PORT, POSTGRES_SOCKETS, POSTGRES_USER, Process};

use super::Terminal;

const TABLES: &str = "CREATE TABLE stock (id int PRIMARY KEY, amount int);
    INSERT INTO stock VALUES (1, 100); CREATE TABLE invoices (order_id int)";
/// 在庫の行をロックし、トランザクションを開いたままにする文。
const LOCK_ROW: &str = "BEGIN; SELECT * FROM stock FOR UPDATE SKIP LOCKED;";

/// PostgreSQL の端末。どちらの製品でも、シェル関数 `sql` は標準入力の文を実行する。
fn postgres() -> Result<Terminal> {
    let terminal = Terminal::open("postgres", |sandbox| {
        sandbox.start_postgres()?;
        let sockets = sandbox.directory().join(POSTGRES_SOCKETS);
        let target = format!("PGHOST={} PGUSER={POSTGRES_USER}", sockets.display());
        Ok(format!(r#"export {target}; sql() {{ psql -Atq "$@"; }}"#))
    })?;
    terminal.query(TABLES)?;
    Ok(terminal)
}

/// [`postgres`] と同じテーブルを持つ、MySQL の端末。
fn mysql() -> Result<Terminal> {
    let terminal = Terminal::open("mysql", |sandbox| {
        sandbox.start_mysql()?;
        let client = format!(r#"command mysql --no-defaults -uroot -S {MYSQL_SOCKET} "$@""#);
        Ok(format!("mysql() {{ {client}; }}; sql() {{ mysql -Nn test; }}"))
    })?;
    terminal.query(TABLES)?;
    Ok(terminal)
}

impl Terminal {
    /// `sql` を新しい接続で実行し、表示を返す。
    fn query(&self, sql: &str) -> Result<String> {
        self.run(&format!("echo \"{sql}\" | sql"))
    }

    /// `sql` を送り、接続を開いたままにする。`options` は、psql に渡す引数である。
    fn session(&self, options: &str, sql: &str) -> Result<Process> {
        self.background(&format!("(echo \"{sql}\"; sleep 600) | sql {options}"))
    }

    /// `holder` のコマンドの表示に、`words` をすべて含む接続が現れるのを待つ。
    ///
    /// 読者と同じように、その接続の値を控え、シェルの変数への代入として返す。
    fn wait_and_note(&mut self, words: &[&str]) -> Result<String> {
        // MySQL の innodb_trx は、0.1 秒より短い間隔で読み続けると更新されない。
        let mut script = format!("sleep 0.2; {{ {} }}", self.printed("holder")?);
        // 1 つの接続を 1 行にする。区切りは、psql では「RECORD」、mysql では「. row」である。
        script += r" | tr -s ' \n' ' ' | sed -E 's/RECORD|\. row/\n/g'";
        for word in words {
            script += &format!(" | grep -F -- '{word}'");
        }
        // 残った行はどの語も含むので、最初の語が現れるのを待てば足りる。
        self.until(&format!("{script} | tee noted"), words[0])?;
        assignments(&self.run("cat noted")?)
    }
}

/// 接続の表示 `record` から ID とトランザクションの開始時刻を読み、シェルの変数への代入にする。
fn assignments(record: &str) -> Result<String> {
    // 見出しは、psql のものと mysql のものの順に探す。
    let after = |labels: [&str; 2]| labels.iter().find_map(|label| record.split(label).nth(1));
    let holder = after([" pid | ", " id: "]).and_then(|it| it.split(' ').next());
    let holder = holder.context(record.to_owned())?;
    let started = after(["xact_start | ", "trx_started: "]).context(record.to_owned())?;
    // 開始時刻は、日付と時刻の 2 語である。
    let started = started.split(' ').take(2).collect::<Vec<_>>().join(" ");
    Ok(format!("HOLDER={holder} STARTED='{started}'"))
}

#[test]
fn the_holder_of_any_key_in_this_database_is_found_on_postgres() -> Result<()> {
    let mut terminal = postgres()?;
    // 32 ビットに収まらないキー、負のキー、2 つの整数からなるキー。
    let keys = ["77431133147203", "-1735858704", "-1/2"];
    let locks = keys.map(|key| format!("SELECT pg_advisory_lock({});", key.replace('/', ",")));
    // 別のデータベースで同じキーを持つ接続は、持ち主として表示されてはならない。
    let _neighbor = terminal.session("template1", &locks.concat())?;
    let _watching = terminal.watch()?;
    for (key, lock) in keys.iter().zip(&locks) {
        let _holder = terminal.session("", lock)?;
        // 見張りには別のデータベースのロックも出るが、`holder` には 1 つしか出ない。
        terminal.until("grep template1 watched", &format!("|{key}"))?;
        let noted = terminal.wait_and_note(&[&format!("{{{key}}}"), "idle"])?;
        assert_eq!(terminal.ask("holder")?.matches(&format!("{{{key}}}")).count(), 1);

        // 別の接続からの解放と文のキャンセルは効かない。効けば、あとの `release` が空振りする。
        let unlock = lock.replace("_lock", "_unlock");
        terminal.run(&format!("{noted}; sql -c \"{unlock} SELECT pg_cancel_backend($HOLDER)\""))?;

        // キーが違えば切らず、合っていれば切る。
        assert_eq!(terminal.ask_with(&format!("{noted} LOCK=7"), "release")?, "");
        assert_eq!(terminal.ask_with(&format!("{noted} LOCK={key}"), "release")?, "t");
    }
    Ok(())
}

#[test]
fn a_bystander_behind_pgbouncer_is_spared() -> Result<()> {
    let mut terminal = postgres()?;
    terminal.sandbox.start_pgbouncer()?;
    let pooled = format!("sql -p {PGBOUNCER_PORT}");
    terminal.run(&format!("{pooled} -c 'SELECT pg_advisory_lock(9)'"))?;
    // ロックの残った接続を、無関係の注文が借りる。FIFO の go に書くまで、コミットしない。
    let order = "echo 'BEGIN; UPDATE stock SET amount = 97;'; cat go; echo 'COMMIT;'";
    let mut bystander = terminal.background(&format!("mkfifo go; ({order}) | {pooled}"))?;
    // `holds` の列には、残ったロックのキー 9 と、注文が更新しているテーブルが並ぶ。
    let mut noted = terminal.wait_and_note(&["{9,stock", "idle in transaction"])?;
    noted += " LOCK=9";
    terminal.ask_with(&noted, "release")?;

    // 注文のトランザクションの間は切られないので、コミットできる。
    terminal.run("echo >go")?;
    bystander.wait()?;
    assert_eq!(terminal.query("SELECT amount FROM stock")?, "97", "無関係の注文をロールバックした");

    // 接続がアイドル状態に戻れば、同じコマンドで切れて、ロックが空く。
    let release = terminal.printed("release")?;
    terminal.until(&format!("{noted}\n{release}"), "t")?;
    terminal.until("sql -c 'SELECT pg_try_advisory_lock(9)'", "t")
}

/// `SKIP LOCKED` の持ち主は、待つ接続がなくても列ができても見つかり、
/// そのトランザクションだけを切れる。
///
/// `holder_words` は、持ち主の接続だけに表示される文字列である。
fn a_row_lock_is_released(terminal: &mut Terminal, holder_words: &str) -> Result<()> {
    let _holder = terminal.session("", LOCK_ROW)?;
    let noted = terminal.wait_and_note(&["stock", holder_words])?;

    // 持ち主の後ろに 2 つの注文を並べても、同じ持ち主が見つかる。
    let mut waiters = Vec::new();
    for amount in [3, 5] {
        let order = format!("UPDATE stock SET amount = amount - {amount}");
        waiters.push(terminal.session("", &format!("{order};"))?);
        terminal.wait_and_note(&[&order])?;
    }
    assert_eq!(terminal.wait_and_note(&["stock", holder_words])?, noted);

    // 開始時刻が違えば、同じ接続でも切らない。
    assert_eq!(terminal.ask_with(&format!("{noted} STARTED=2026-01-01"), "abort")?, "");
    terminal.ask_with(&noted, "abort")?;
    // 持ち主を切ると、待っていた 2 つの注文が通り、100 個から 3 個と 5 個が引かれる。
    terminal.until("echo 'SELECT amount FROM stock' | sql", "92")
}

/// 落ちた持ち主の `INSERT` は動き続ける。手順 3 で切れば、次の持ち主の請求だけが残る。
#[test]
fn a_dead_holder_does_not_bill_twice_on_postgres() -> Result<()> {
    let mut terminal = postgres()?;
    let bill =
        "INSERT INTO invoices SELECT id FROM stock WHERE NOT EXISTS (SELECT 1 FROM invoices)";
    // 時間に頼らずに遅い文を作るため、gate の持つロックを文の中で待たせる。
    let mut gate = terminal.session("", "SELECT pg_advisory_lock(1);")?;
    terminal.wait_and_note(&["{1}"])?;
    let mut holder =
        terminal.session("", &format!("{bill} AND pg_advisory_lock(1) IS NOT NULL;"))?;
    terminal.wait_and_note(&["INSERT"])?;

    // クライアントが落ちても文はサーバーに残るので、見つけて切る。
    holder.kill();
    let statement = terminal.wait_and_note(&["INSERT"])?;
    terminal.ask_with(&statement, "abort")?;

    // 次の持ち主が請求する。そのあとで gate を外しても、切った文は請求しない。
    terminal.query(bill)?;
    gate.kill();
    let list_holders = terminal.printed("holder")?;
    terminal.until(&format!("{{ {list_holders} }} | grep -c INSERT"), "0")?;
    assert_eq!(terminal.query("SELECT count(*) FROM invoices")?, "1", "二重に請求した");
    Ok(())
}

#[test]
fn a_row_lock_is_released_on_postgres() -> Result<()> {
    let mut terminal = postgres()?;
    let mut holder = terminal.session("", LOCK_ROW)?;
    terminal.wait_and_note(&["stock", "idle in transaction"])?;
    // 行の xmax と同じ backend_xid を持つ接続が、持ち主である。
    let xmax = terminal.query("SELECT xmax FROM stock")?;
    terminal.wait_and_note(&[&format!("backend_xid | {xmax} ")])?;
    holder.kill();
    terminal.shows("holder", "(0 rows)")?;

    // 持ち主は、誰も待たず、トランザクションの中でアイドル状態になっている接続である。
    a_row_lock_is_released(&mut terminal, "waits_for | {} client_addr | state | idle in")
}

#[test]
fn the_probe_waits_for_an_absent_standby_on_postgres() -> Result<()> {
    let mut terminal = postgres()?;
    assert_eq!(terminal.ask("probe")?, "CREATE TABLE");

    // 読み取り専用の接続では、すぐにエラーになる。
    let replica = "export PGOPTIONS=--default_transaction_read_only=on";
    assert!(terminal.ask_with(replica, "probe")?.contains("read-only"));

    // 存在しない同期スタンバイを指定すると、コミットが待たされる。
    terminal
        .query("ALTER SYSTEM SET synchronous_standby_names = absent; SELECT pg_reload_conf()")?;
    // 設定が行き渡るまでは成功するので、繰り返す。キャンセルは、Ctrl-C の代わりである。
    let probe = terminal.printed("probe")?;
    let _probing = terminal.background(&format!("for _ in $(seq 600); do {probe} done 2>told"))?;
    let cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    terminal.until(&format!("sql -c \"{cancel}\"; cat told"), "synchronous replication")
}

/// 行ロック、`GET_LOCK` のロック、書き込めない原因を、1 つのサーバーで順に調べる。
#[test]
#[ignore = "MySQL を入れる必要がある"]
fn locks_are_released_and_stalls_are_told_on_mysql() -> Result<()> {
    let mut terminal = mysql()?;
    // probe は、読み取り専用の設定と、書き込みを待たされている接続の数を表示する。
    assert_eq!(terminal.ask("probe")?, "0\t0");
    a_row_lock_is_released(
        &mut terminal,
        "tables: stock waits_for: NULL host: localhost command: Sleep",
    )?;
    a_bystander_on_mysql_is_spared(&mut terminal)?;
    // サーバーを読み取り専用にしたまま終わるので、最後に調べる。
    the_probe_tells_why_mysql_cannot_write(&mut terminal)
}

/// ロックの残った接続を、無関係のトランザクションが借りている間は、その接続を切らない。
fn a_bystander_on_mysql_is_spared(terminal: &mut Terminal) -> Result<()> {
    let order = format!("echo \"DO GET_LOCK('$LOCK', 0); {LOCK_ROW}\"; cat go; echo 'COMMIT;'");
    let _pooled = terminal.background(&format!("mkfifo go; ({order}; sleep 600) | sql"))?;
    // トランザクションの途中では、解放のコマンドは接続を切らない。
    let noted = terminal.wait_and_note(&["holds: 1 tables: stock", "Sleep"])?;
    terminal.ask_with(&noted, "release")?;
    assert!(terminal.ask("holder")?.contains("holds: 1"), "無関係のトランザクションを切った");

    // コミットさせると、ロックだけを持つ接続が残る。
    terminal.run("echo >go")?;
    terminal.wait_and_note(&["holds: 1", "trx_started: NULL"])?;
    let id = terminal.query("SELECT IS_USED_LOCK('$LOCK')")?;
    let _watching = terminal.watch()?;
    terminal.until("cat watched", &format!(" {id} |"))?;

    // 文の中止と、別の接続からの解放では空かない。接続を切れば空く。
    terminal.query(&format!("KILL QUERY {id}; DO RELEASE_LOCK('$LOCK')"))?;
    terminal.frees(&id, r#"mysql -Ne "SELECT IF(GET_LOCK('$LOCK', 0), 'granted', '')""#, "granted")
}

/// 準同期レプリケーションの応答待ちと、読み取り専用とを見分けられる。
fn the_probe_tells_why_mysql_cannot_write(terminal: &mut Terminal) -> Result<()> {
    terminal.query(
        "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so';
        SET GLOBAL rpl_semi_sync_source_timeout = 600000, GLOBAL rpl_semi_sync_source_enabled = 1",
    )?;
    // レプリカがないので、この書き込みは応答を待ち続ける。
    let _write = terminal.session("", "UPDATE stock SET amount = 0;")?;
    terminal.shows("probe", "0\t1")?;
    terminal.query("SET GLOBAL rpl_semi_sync_source_enabled = 0; SET GLOBAL read_only = 1")?;
    terminal.shows("probe", "1\t0")
}
