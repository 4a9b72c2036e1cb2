//! 正しいロックは通し、誤ったロックは、一般の故障で、その欠陥の破れ方で見つける。

use anyhow::{Result, ensure};
use harness::sandbox::{Options, Sandbox};
use report_card::Problem::{self, *};
use report_card::{Card, Guarantee, Mark};
use rustix::process::Signal;

use super::run::{Ended, Place, each, until, with_script};
use super::stand_ins::{cast, play_if_cast, server};

/// `role` のロックを試し、成績表を `card.json` に保存する。`quorum` なら 3 ノードで試す。
///
/// `role` に書ける名前は、`stand_ins` の冒頭にある。`forgetful` だけは、サーバーの欠陥である。
fn run(place: &Place, role: &str, options: &str) -> Result<Ended> {
    // forgetful のサーバーは、起動のたびに空のディレクトリを使うので、再起動で記録を失う。
    let directory = if role == "forgetful" { "$(mktemp -d {dir}/XXXXXX)" } else { "{dir}" };
    let nodes = if role.contains("quorum") { 3 } else { 1 };
    let servers = format!(" --start {}", server(directory)?).repeat(nodes);
    place.shell(&format!("run --json card.json {options} {servers}"), &cast(role)?)
}

/// `tests/locks/名前.py` をアダプターにする引数。
fn python(name: &str) -> Result<String> {
    let path = format!("{}/tests/locks/{name}.py", env!("CARGO_MANIFEST_DIR"));
    Ok(format!("-- python3 -B -S {}", shlex::try_quote(&path)?))
}

/// 直前の [`run`] が保存した成績表。
fn card(place: &Place) -> Result<Card> {
    Ok(serde_json::from_str(&place.read("card.json")?)?)
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_a_right_lock_passes_every_scenario() -> Result<()> {
    // サーバーやアダプターとして起動されたときは、このテストが入口になり、ここから戻らない。
    play_if_cast()?;
    let place = Place::new()?;
    run(&place, "right", "")?.exits(0)?;
    let card = card(&place)?;
    assert!(Guarantee::ALL.iter().all(|it| card.mark(*it) == Mark::Passed));
    let untried = card.outcomes.iter().filter(|it| it.mark() != Mark::Passed);
    let names: Vec<_> = untried.map(|it| it.scenario.name()).collect();
    // このロックの再入は、手元で数えるだけなので、狙えるリクエストがない。
    // 残りの 3 つは、複数のノードか、このサーバーでは起こせない故障が要る。
    assert_eq!(names.join(" "), "reenter unwind split amnesia failover");
    Ok(())
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_right_locks_of_other_designs_pass() -> Result<()> {
    // (設計, その違いが現れる筋書き)
    let designs = [
        ("exits", "hold/isolate,try,threads"),
        ("lease", "basic,renew,wake"),
        ("slow", "basic,queue,contend"),
        ("quorum", "split,release"),
    ];
    each(&designs, |place, (role, scenarios)| {
        run(place, role, &format!("--scenario {scenarios}"))?.exits(0)
    })
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_wrong_locks_are_caught_for_their_real_cause() -> Result<()> {
    // (欠陥, それが現れる場合, 見つかるはずの問題)
    let flaws = [
        ("two_step_wait", "wake/kill", NeverFree),
        ("two_step_release", "release/pause_before", Robbed),
        ("two_step_renew+lease", "renew/delay_request", Revived),
        ("two_step_write", "write/pause_before", LostUpdate),
        ("two_step_token", "try/pause_before", LateToken),
        ("same_owner", "release/overtake", Robbed),
        ("from_reply", "try/delay_reply", StillSure),
        ("no_deadline", "hold/isolate/check", StillSure),
        ("tells_once", "hold/pause/again", Untold),
        ("whole_seconds", "ttl/2900", Early),
        ("tired", "long", Unrenewed),
        ("keeps_renewing", "basic", Unreleased),
        ("uncounted", "unwind/drop_reply", Robbed),
        ("leaky", "try/repeat", NeverFree),
        ("leaky", "renew/repeat", NeverFree),
        ("impatient", "queue", Impatient),
        ("wall_clock", "clock/jump_back", StillSure),
        ("shared_slot", "threads/basic", Overlap),
        ("one_take+quorum", "split/minority/node1", Overlap),
        ("one_extend+quorum", "split/minority/node1", StillSure),
    ];
    // すべてを並べると、互いの遅れで狙いが外れるので、4 つずつ動かす。
    for batch in flaws.chunks(4) {
        each(batch, |place, &(role, scenario, problem)| {
            // `--without` があると縮めないので、実在しない手を指定して、その時間を省く。
            let ended = run(place, role, &format!("--scenario {scenario} --without nothing"))?;
            ended.exits(1)?;
            // 消されたロックは、次の取得より先に、持ち主の延長が見つけることもある。
            let is_same = |it: Problem| it == problem || (it, problem) == (Erased, Robbed);
            let is_found = card(place)?.findings(problem.guarantee()).any(|it| is_same(it.problem));
            ensure!(is_found, "{role}: {}", ended.shown);
            Ok(())
        })?;
    }
    Ok(())
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_a_server_that_forgets_fails_the_restart() -> Result<()> {
    run(&Place::new()?, "forgetful", "--scenario restart")?.shows(1, "(restart/held)")
}

#[test]
#[ignore = "Redis と Python が要る"]
fn weekly_a_lock_that_gives_up_on_a_refusing_server_has_two_holders() -> Result<()> {
    // このロックは 1 回リトライするので、エラーが続かなければ、欠陥は現れない。
    let cases = ["try/oom/1", "try/read_only/1", "release/no_privilege/1"];
    each(&cases, |place, case| {
        let adapter = python("redis_lock")?;
        let ended =
            place.run(&format!("run --server redis --scenario {case} {adapter} fail_open"))?;
        ended.shows(1, "持ち主が 2 人")?;
        ended.shows(1, "原因: A の取得は、どのリクエストもエラーになったのに、成功を返している")
    })
}

#[test]
#[ignore = "Redis と Python が要る"]
fn weekly_twenty_right_locks_of_unusual_shape_get_no_failure() -> Result<()> {
    let shapes = "plain retries backs_off stubborn breaker reconnects error_is_no exits \
        unpooled pooled evalsha watch hash peeks cleans_up tokens waits \
        auto auto+backs_off auto+stubborn";
    let shapes: Vec<_> = shapes.split(' ').collect();
    for batch in shapes.chunks(4) {
        each(batch, |place, shape| {
            let options = "--server redis --scenario basic,try,busy,wait,renew,release";
            let ended = place.run(&format!("run {options} {} {shape}", python("redis_lock")?))?;
            println!("{shape}: {:?}", ended.code);
            // 混んだマシンでは、判定できないことはあってよい。
            ensure!(matches!(ended.code, Some(0 | 3)), "{shape}: {}{}", ended.told, ended.shown);
            Ok(())
        })?;
    }
    Ok(())
}

#[test]
#[ignore = "Redis と Python が要る"]
fn weekly_a_running_server_is_tested_but_not_restarted() -> Result<()> {
    let mut sandbox = Sandbox::open(&Options::default())?;
    let address = format!("127.0.0.1:{}", sandbox.start_redis(&[])?);
    // (サーバーの指定, 成績表に含まれるはずの言葉)
    let servers = [
        (format!("--target {address}"), "restart(起動したサーバーがない)"),
        (format!("--start 'echo {address}; sleep 600'"), "restart(--start のコマンドを落としても"),
        ("--server redis".to_owned(), "restart では appendfsync always"),
    ];
    each(&servers, |place, (server, words)| {
        let adapter = python("redis_lock")?;
        place
            .run(&format!("run {server} --scenario basic,restart {adapter} plain"))?
            .shows(0, words)
    })
}

#[test]
#[ignore = "PostgreSQL が要る"]
fn the_proxy_leads_to_no_superuser() -> Result<()> {
    // アダプターにできることは、ポートを見つけた同じマシンの誰にでもできる。
    let script = r#"sql() { psql -X "postgresql://$1@$LOCK_ADDRS/postgres" -c "$2" >/dev/null 2>&1; }
        sql postgres "CREATE TABLE t$$ ()" && touch usable
        for user in $(psql -XAt "postgresql://postgres@$LOCK_ADDRS" -c "SELECT rolname FROM pg_roles"); do
          sql "$user" "COPY (SELECT 1) TO PROGRAM 'cat'" && touch entered
        done
        serve"#;
    let place = Place::new()?;
    place.shell("run --server postgres --scenario basic --jobs 1 --patience 600", script)?;
    ensure!(place.path("usable").exists(), "アダプターがテーブルを作れない");
    ensure!(!place.path("entered").exists(), "プロキシから OS のコマンドを実行できた");
    Ok(())
}

#[test]
#[ignore = "PostgreSQL と Python が要る"]
fn weekly_a_lock_that_fails_without_faults_gets_that_one_finding() -> Result<()> {
    let place = Place::new()?;
    let ended =
        place.run(&format!("run --server postgres --json card.json {}", python("pool")?))?;
    ended.shows(1, "解放が効かない(basic)")?;
    ensure!(ended.shown.matches("  再現: ").count() == 1, "{}", ended.shown);
    ended.shows(1, "A(接続 1)> SELECT pg_try_advisory_lock")?;
    ended.shows(1, "A(接続 2)> SELECT pg_advisory_unlock")?;
    ensure!(!ended.shown.contains("原因") && !ended.shown.contains("注意"), "{}", ended.shown);
    // 初めの取得は履歴に残るので、省いた手には並ばない。
    ensure!(!ended.shown.contains("A1.acquire"), "{}", ended.shown);
    let tried = card(&place)?.outcomes.into_iter().filter(|it| it.mark() != Mark::NotTried);
    assert!(tried.map(|it| it.scenario.name()).eq(["basic"]));
    Ok(())
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_a_signal_prints_the_card_so_far() -> Result<()> {
    let place = Place::new()?;
    let arguments = format!("run --scenario long,release --all --start {}", server("{dir}")?);
    let run = place.start(place.command(&with_script(&arguments, &cast("two_step_release")?)?))?;
    until("違反の知らせ", || Ok(place.read("stderr")?.contains("違反を確かめた")))?;
    run.signal(Signal::TERM)?;
    let ended = run.end()?;
    ended.shows(130, "  再現: ")?;
    ended.shows(130, "✗ 不合格     release")
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_one_cause_is_one_shrunk_screen_and_its_command_repeats_it() -> Result<()> {
    let place = Place::new()?;
    // 自動で延長するロックでは、奪われた持ち主の通知が次の取得と競い、症状が 2 通りになる。
    let shown = run(&place, "lease+two_step_release", "--scenario release")?.shown;
    let commands: Vec<_> =
        shown.lines().filter_map(|it| it.strip_prefix("  再現: lockcheck ")).collect();
    // 原因が 1 つなら再現のコマンドも 1 つで、全体は 1 画面(45 行未満)に収まる。
    assert!(commands.len() == 1 && shown.lines().count() < 45, "{shown}");
    // 手順には資源の読み書きもあるが、この違反には要らない。
    assert!(shown.contains("縮小: 残った") && !shown.contains("読み取り"), "{shown}");

    // 示されたコマンドで、同じ不合格になる。
    place.run(commands[0])?.exits(1)?;
    // 要る手まで省けば、起きない。
    place.run(&commands[0].replace("--without ", "--without A1.release,"))?.exits(0)
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_the_exit_code_and_junit_agree_with_and_without_expect() -> Result<()> {
    let place = Place::new()?;
    // JUnit の failure は終了コード 1 に、error は 3 に対応する。
    let agree = |role, options: &str, code| {
        run(&place, role, &format!("--junit card.xml --scenario {options}"))?.exits(code)?;
        let xml = place.read("card.xml")?;
        let xml = roxmltree::Document::parse(&xml)?;
        let has = |tag| xml.descendants().any(|it| it.has_tag_name(tag));
        ensure!((has("failure"), has("error")) == (code == 1, code == 3), "{role} {options}");
        Ok(())
    };
    // 直前の成績表を、`--expect` に渡せるように取っておく。
    let keep = |name| std::fs::copy(place.path("card.json"), place.path(name));

    // 合格していたロックが壊れれば、不合格になる。
    agree("right", "queue", 0)?;
    keep("good.json")?;
    agree("impatient", "queue --expect good.json", 1)?;
    keep("bad.json")?;

    // 既知の違反は、残っていても直っていても、合格になる。
    agree("impatient", "queue --expect bad.json", 0)?;
    agree("right", "queue --expect bad.json", 0)?;

    // 1 ノードでは split を試せないので、判定できずになる。
    agree("right", "split", 3)
}

#[test]
#[ignore = "失効を何度も待つ"]
fn weekly_wrap_tells_a_command_that_locks_from_one_that_does_not() -> Result<()> {
    // `env` は、ロックを取らずに、渡されたコマンドを動かす。
    each(&[("flock {dir}/{name}", 0), ("env", 1)], |place, (command, code)| {
        let arguments = format!("wrap --server none --scenario basic,hold/kill -- {command}");
        place.run(&arguments)?.exits(*code)
    })
}
