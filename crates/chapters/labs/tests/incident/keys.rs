//! Redis と etcd のキーに残ったロックを、ページのコマンドで見つけて外す。
//!
//! `holder` は持ち主を表示し、`release` はキーを消し、`probe` は書き込めるかを調べる。

use anyhow::{Context as _, Result};

use super::Terminal;

/// データベース 1 を使うアプリケーション。`app` は、その接続でコマンドを送る。
fn redis() -> Result<Terminal> {
    Terminal::open("redis", |sandbox| {
        let port = sandbox.start_redis(&[])?;
        Ok(format!(r#"URL=redis://127.0.0.1:{port}/1; app() {{ redis-cli -p {port} -n 1 "$@"; }}"#))
    })
}

/// 読者と同じように、`holder` の表示の終わりのハッシュ値を控える。
fn noted(terminal: &Terminal) -> Result<String> {
    let told = terminal.ask("holder")?;
    // ハッシュ値は、最後の二重引用符の組の中にある。
    Ok(told.rsplit('"').nth(1).context(told.clone())?.to_owned())
}

#[test]
fn a_binary_value_without_expiry_is_released_on_redis() -> Result<()> {
    let mut terminal = redis()?;
    // 文字列として読めない値を、期限なしで置く。
    terminal.run(r"printf '\x80\x04\x00dead\n' | app -x SET $LOCK")?;
    // 値はエスケープして表示される。残り時間の -1 は、期限がないことを表す。
    assert!(terminal.ask("holder")?.starts_with("1) \"\\x80\\x04\\x00dead\\n\"\n2) (integer) -1"));
    // データベースの番号とキーの全体を知らなくても、見つけられる。
    assert_eq!(terminal.ask_with("URL=${URL%/1} LOCK=worker", "find")?, "db1 stock-worker");
    terminal.frees(&noted(&terminal)?, "app SET $LOCK next NX", "OK")
}

#[test]
fn the_next_holder_with_the_same_value_is_spared_on_redis() -> Result<()> {
    let terminal = redis()?;
    terminal.run("app SET $LOCK 1 NX EX 600")?;
    let stale = format!("HOLDER={}", noted(&terminal)?);
    // 控えたあとで失効し、次の持ち主が同じ値で取得する。
    terminal.run("app PEXPIRE $LOCK 0; app SET $LOCK 1 NX EX 600")?;
    // 解放のコマンドは、消したキーの数を表示する。
    assert_eq!(terminal.ask_with(&stale, "release")?, "0", "次の持ち主のキーを消した");

    // PEXPIRETIME のない Redis 6 でも、読んで外せる。
    terminal.run("app ACL SETUSER default -pexpiretime")?;
    let current = format!("HOLDER={}", noted(&terminal)?);
    assert_eq!(terminal.ask_with(&current, "release")?, "1");
    Ok(())
}

#[test]
fn the_probe_needs_only_the_keys_of_the_application_on_redis() -> Result<()> {
    let terminal = redis()?;
    // `job:` で始まるキーしか使えないユーザーでも、確かめられる。
    terminal.run("app ACL SETUSER job on '>secret' '~job:*' +@all")?;
    let restricted = "URL=redis://job:secret@${URL#*//} LOCK=job:1";
    assert!(terminal.ask_with(restricted, "probe")?.ends_with("OK"));
    // 存在しないプライマリのレプリカにして、読み取り専用にする。
    terminal.run("app REPLICAOF 127.0.0.1 1")?;
    assert!(terminal.ask("probe")?.starts_with("READONLY"));
    Ok(())
}

#[test]
fn the_watch_tells_how_a_key_was_lost_on_redis() -> Result<()> {
    let mut terminal = redis()?;
    let _watching = terminal.watch()?;
    // メモリの上限を 1 バイトにして、期限つきのキーを追い出させる。
    let evict = "app CONFIG SET maxmemory-policy volatile-ttl maxmemory 1; app PING";
    // キーへの操作と、そのあとで見張りの最後の行に一致する正規表現。
    // 順に、保持、失効、全消去、追い出しである。残り時間の -2 は、キーがないことを表す。
    for (event, line) in [
        ("app SET $LOCK A EX 600; app SET $LOCK B NX", r#""A" [0-9]{6} evicted_keys:0"#),
        ("app PEXPIRE $LOCK 1", "nil. -2 evicted_keys:0"),
        ("app SET $LOCK A EX 600; app FLUSHDB", "-2 evicted_keys:0 flushdb:calls=1"),
        (&format!("app SET $LOCK A EX 600; {evict}"), "-2 evicted_keys:1 flushdb:calls=1"),
    ] {
        terminal.run(event)?;
        terminal.until(&format!("tail -1 watched | grep -E -- '{line}' && echo seen"), "seen")?;
    }
    Ok(())
}

/// 1 ノードの etcd に、`etcdctl` で接続する端末。
fn etcd() -> Result<Terminal> {
    Terminal::open("etcd", |sandbox| {
        Ok(format!("export ETCDCTL_ENDPOINTS=127.0.0.1:{}", sandbox.start_etcd(1)?[0]))
    })
}

/// 記録を読み、`meanwhile` が起きたあとで、読んだ `ModRevision` を使って解放する。
fn release_after(terminal: &Terminal, meanwhile: &str) -> Result<String> {
    // `holder` の表示をファイル told に取り、`"ModRevision" : 値` の行から値を控える。
    let holder = terminal.printed("holder")?;
    let note = "HOLDER=$(awk '/ModRevision/ { print $3 }' told)";
    terminal.ask_with(&format!("{{ {holder} }} >told; {note}; {meanwhile}"), "release")
}

#[test]
fn a_key_made_by_hand_is_read_and_released_on_etcd() -> Result<()> {
    let mut terminal = etcd()?;
    // 書き込めれば、put の OK と、消したキーの数が表示される。
    assert_eq!(terminal.ask("probe")?, "OK\n1");

    // 名前の前半が同じだけのキーは、持ち主とみなさない。
    terminal.run("etcdctl put $LOCK-2 neighbor")?;
    assert_eq!(terminal.ask("holder")?, r#""Count" : 0"#);

    // 見張りが動き出して表示するまで、キーを置き直す。
    let _watching = terminal.watch()?;
    terminal.until("etcdctl put $LOCK host-a; cat watched", "host-a")?;
    assert!(terminal.ask("holder")?.contains("host-a"));

    // 読んだあとで書き直されていれば解放せず、何も起きなければ(`:`)解放する。
    assert!(release_after(&terminal, "etcdctl put $LOCK host-a")?.contains("FAILURE"));
    assert!(release_after(&terminal, ":")?.contains("SUCCESS"));
    assert_eq!(terminal.run("etcdctl get --prefix $LOCK --print-value-only")?, "neighbor");

    // ただ 1 つのノード(0 番)が落ちていれば、probe がエラーを表示する。
    terminal.sandbox.kill(0);
    assert!(terminal.ask("probe")?.contains("Error"));
    Ok(())
}

#[test]
fn the_job_under_etcdctl_ends_before_the_next_one_starts() -> Result<()> {
    let mut terminal = etcd()?;
    // 処理は、生きている間ファイル job をロックしている。
    let job = "flock job sh -c 'touch started; sleep 600; touch continued'";
    let holder = terminal.background(&format!("exec etcdctl lock --ttl 600 $LOCK -- {job}"))?;
    terminal.until("ls", "started")?;
    assert!(terminal.ask("holder")?.contains("remaining"));

    // プロセスを止めてから解放すれば、次の持ち主は前の処理と重ならない。
    terminal.ask_with(&format!("PID={}", holder.pid().as_raw_nonzero()), "process:stop")?;
    assert!(release_after(&terminal, ":")?.contains("SUCCESS"));
    let next = terminal.run("etcdctl lock $LOCK -- flock -w 30 job echo alone")?;
    assert_eq!(next, "alone", "前の処理が動いたまま、次の持ち主が始まった");
    assert!(!terminal.run("ls")?.contains("continued"));
    Ok(())
}

#[test]
fn a_full_etcd_accepts_locks_again() -> Result<()> {
    let mut terminal = Terminal::open("etcd", |sandbox| {
        let client = sandbox.reserve_port()?;
        let peer = sandbox.reserve_port()?;
        Ok(format!("export ETCDCTL_ENDPOINTS=http://127.0.0.1:{client} PEER={peer}"))
    })?;
    // 容量の上限を 2 MB に下げて起動し、履歴で埋める。
    // arm64 の etcd 3.4 は、`ETCD_UNSUPPORTED_ARCH` がないと起動しない。
    let _server = terminal.background(
        "ETCD_UNSUPPORTED_ARCH=arm64 etcd --quota-backend-bytes 2000000 \
         --listen-peer-urls http://127.0.0.1:$PEER \
         --listen-client-urls $ETCDCTL_ENDPOINTS --advertise-client-urls $ETCDCTL_ENDPOINTS",
    )?;
    terminal.until("etcdctl put $LOCK host-a", "OK")?;
    terminal.until("seq 30000 | etcdctl put history 2>&1", "space exceeded")?;
    terminal.shows("probe", "NOSPACE")?;

    // 容量を取り戻すと書き込めるようになり、ロックのキーも残っている。
    terminal.ask("reclaim")?;
    assert_eq!(terminal.ask("probe")?, "OK\n1");
    assert!(terminal.ask("holder")?.contains("host-a"));
    Ok(())
}
