//! `programs/` のコードを本物の Redis と PostgreSQL につないで動かし、
//! 結果を `recorded/` の記録と比べる。
//!
//! 誤ったコードと正しいコードは、同じ手順で動かす。
//! 在庫は 100 個から始まり、A は 3 個、B は 5 個を引く。どちらも反映されれば 92 個になる。

mod recorder;

use std::os::unix::process::CommandExt as _;
use std::process::Command;

use anyhow::{Result, ensure};
use calling_code::Action::{
    Acquired, Cancelled, Committed, Logged, Read, ReleaseFailed, Released, Started,
};
use recorder::{A, B, Recorder};

/// `programs/<folder>` で `script` を実行し、出力先 `$OUT` のパスを返す。
/// `needs` は、失敗したときに案内する、必要なツールである。
fn build(folder: &str, script: &str, needs: &str) -> Result<String> {
    let source = format!("{}/programs/{folder}", env!("CARGO_MANIFEST_DIR"));
    let out = format!("{}/calling-code-{folder}", env!("CARGO_TARGET_TMPDIR"));
    let mut shell = Command::new("sh");
    shell.args(["-ec", script]).env("OUT", &out).current_dir(source);
    ensure!(shell.status()?.success(), "programs/{folder} をビルドできない({needs}が要る)。");
    Ok(out)
}

#[test]
#[ignore = "JDK と Maven を入れる必要がある"]
fn weekly_spring_callers_run_as_recorded() -> Result<()> {
    let script = r#"rm -rf "$OUT"
        mvn --batch-mode --quiet dependency:copy-dependencies -DoutputDirectory="$OUT/lib"
        javac -proc:none -encoding UTF-8 -cp "$OUT/lib/*" -d "$OUT" *.java"#;
    let out = build("spring", script, "JDK 17 以上と Maven ")?;
    let mut recorder = Recorder::open(|_| {
        let mut java = Command::new("java");
        // 短い実行なので、起動の速さを優先する。
        java.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"]);
        java.args(["-Dfile.encoding=UTF-8", "-cp", &format!("{out}:{out}/lib/*"), "Driver"]);
        java
    })?;

    // 初めの実行にはクラスを読み込む時間が入るので、図にしないものから始める。
    a_failed_release_does_not_fail_the_order(&mut recorder)?;
    an_outer_transaction_is_refused(&mut recorder)?;
    an_interrupted_acquire_leaves_no_lock(&mut recorder)?;
    recorder.forget_runs();

    // ここからの実行が、図になる。
    releasing_before_the_commit_loses_an_update(&mut recorder)?;
    reading_before_the_lock_loses_an_update(&mut recorder)?;
    outliving_the_ttl_loses_an_update(&mut recorder)?;
    locking_in_opposite_orders_deadlocks(&mut recorder)?;
    recorder.pin("spring")
}

/// コミットのあとでキーが消えても、注文は成功し、A の 3 個は引かれる。
fn a_failed_release_does_not_fail_the_order(recorder: &mut Recorder) -> Result<()> {
    recorder.begin("ship")?;
    recorder.advance(A, |it| *it == Committed)?;
    recorder.lose_keys()?;
    let release = recorder.step(A)?;
    assert!(matches!(release, ReleaseFailed(..)));
    recorder.succeed(A)?;
    assert_eq!(recorder.stock()?, 97);
    Ok(())
}

/// トランザクションの中から呼ぶとエラーになり、在庫は変わらない。
fn an_outer_transaction_is_refused(recorder: &mut Recorder) -> Result<()> {
    recorder.begin("nested")?;
    let error = recorder.finish(A)?;
    assert!(error.is_some_and(|it| it.ends_with("lock in a transaction")));
    assert_eq!(recorder.stock()?, 100);
    Ok(())
}

/// A の取得が割り込まれてもロックは残らず、続く B の 5 個だけが引かれる。
fn an_interrupted_acquire_leaves_no_lock(recorder: &mut Recorder) -> Result<()> {
    recorder.begin("interrupted")?;
    // `Driver.java` は 700 ミリ秒後に割り込む。それより長く、取得の応答を待たせる。
    recorder.stall(1_500)?;
    recorder.finish(A)?;

    // A のロックが残っていれば、B は取得できない。
    recorder.begin_with_the_keys_left("ship")?;
    recorder.succeed(B)?;
    assert_eq!(recorder.stock()?, 95);
    Ok(())
}

/// A の解放の直後に B が読む。A のコミットがまだなら、A の更新が消える。
fn releasing_before_the_commit_loses_an_update(recorder: &mut Recorder) -> Result<()> {
    for (run, left) in [("commit_wrong", 95), ("commit_right", 92)] {
        recorder.begin(run)?;
        recorder.advance(A, |it| matches!(it, Released(_)))?;
        recorder.advance(B, |it| matches!(it, Read(_)))?;
        recorder.succeed(A)?;
        recorder.succeed(B)?;
        assert_eq!(recorder.stock()?, left, "{run}");
    }
    Ok(())
}

/// A が持っている間に、B が取得を待つ。B が待つ前に読んでいれば、A の更新が消える。
fn reading_before_the_lock_loses_an_update(recorder: &mut Recorder) -> Result<()> {
    for (run, left) in [("read_wrong", 95), ("read_right", 92)] {
        recorder.begin(run)?;
        recorder.advance(A, |it| matches!(it, Acquired(_)))?;
        recorder.advance(B, |it| matches!(it, Acquired(_)))?;
        recorder.succeed(A)?;
        recorder.succeed(B)?;
        assert_eq!(recorder.stock()?, left, "{run}");
    }
    Ok(())
}

/// A が読んだあとで長く止まる。その間に失効すれば、B も同じ在庫を読む。
fn outliving_the_ttl_loses_an_update(recorder: &mut Recorder) -> Result<()> {
    for (run, left, is_expired) in [("ttl_wrong", 95, true), ("ttl_right", 92, false)] {
        recorder.begin(run)?;
        recorder.advance(A, |it| matches!(it, Read(_)))?;
        // 誤ったコードの TTL は 5 秒なので、それより長く待つ。
        recorder.linger(6, "stock:X")?;
        recorder.advance(B, |it| matches!(it, Read(_)))?;
        let error = recorder.finish(A)?;
        assert_eq!(error.is_some(), is_expired, "{run}");
        recorder.succeed(B)?;
        assert_eq!(recorder.stock()?, left, "{run}");
    }
    Ok(())
}

/// 2 つのロックを逆の順に取得すると互いを待ち、A がタイムアウトする。
fn locking_in_opposite_orders_deadlocks(recorder: &mut Recorder) -> Result<()> {
    for (run, gives_up) in [("order_wrong", true), ("order_right", false)] {
        recorder.begin(run)?;
        // A と B が 1 つ目を、続けて A が 2 つ目を、取得するか待ち始める。
        for who in [A, B, A] {
            recorder.advance(who, |it| matches!(it, Acquired(_)))?;
        }
        // 待ち始める時刻をずらして、A の待ち時間が先に切れるようにする。
        recorder.linger(2, "stock:X")?;
        recorder.advance(B, |it| matches!(it, Acquired(_)))?;
        let error = recorder.finish(A)?;
        assert_eq!(error.is_some(), gives_up, "{run}");
        recorder.succeed(B)?;
    }
    Ok(())
}

#[test]
#[ignore = "Go を入れる必要がある"]
fn weekly_go_callers_run_as_recorded() -> Result<()> {
    let out = build("go", r#"go build -buildvcs=false -o "$OUT" ."#, "Go 1.26 以上")?;
    let mut recorder = Recorder::open(|who| {
        let mut program = Command::new(&out);
        // 誤ったコードは、起動したパスをロックの名前にする。A と B で、パスを変えておく。
        program.arg0(["v1/report", "v2/report"][who]);
        program
    })?;

    // この実行は、図にしない。
    a_failed_release_is_logged(&mut recorder)?;
    recorder.forget_runs();

    // ここからの実行が、図になる。
    a_cancelled_context_sends_no_release(&mut recorder)?;
    a_swallowed_error_looks_like_success(&mut recorder)?;
    different_names_let_jobs_overlap(&mut recorder)?;
    // 誤ったコードは A のプールにロックを残すので、最後に動かす。
    a_pooled_connection_keeps_the_lock(&mut recorder)?;
    recorder.pin("go")
}

/// キャンセル済みの context で解放すると、リクエストは送られず、B は取得できない。
fn a_cancelled_context_sends_no_release(recorder: &mut Recorder) -> Result<()> {
    for (run, is_sent) in [("cancel_wrong", false), ("cancel_right", true)] {
        recorder.begin(run)?;
        recorder.advance(A, |it| *it == Cancelled)?;
        let before = recorder.proxy.requests();
        recorder.finish(A)?;
        assert_eq!(recorder.proxy.requests() > before, is_sent, "{run}");
        let is_acquired = takes_over(recorder)?;
        assert_eq!(is_acquired, is_sent, "{run}");
    }
    Ok(())
}

/// 取得のエラーを「使用中」とみなすと、呼び出し元にエラーが返らない。
fn a_swallowed_error_looks_like_success(recorder: &mut Recorder) -> Result<()> {
    for (run, is_reported) in [("error_wrong", false), ("error_right", true)] {
        recorder.begin(run)?;
        recorder.demote()?;
        let error = recorder.finish(A)?;
        assert_eq!(error.is_some(), is_reported, "{run}");
    }
    Ok(())
}

/// ロックの名前が違うと、A のジョブの途中でも B が取得できる。
fn different_names_let_jobs_overlap(recorder: &mut Recorder) -> Result<()> {
    for (run, overlaps) in [("name_wrong", true), ("name_right", false)] {
        recorder.begin(run)?;
        recorder.advance(A, |it| *it == Started)?;
        let attempt = recorder.step(B)?;
        assert_eq!(matches!(attempt, Acquired(_)), overlaps, "{run}");
        // A をジョブの途中に止めたまま、B を先に終わらせる。B が取得していれば、ジョブが重なる。
        recorder.succeed(B)?;
        recorder.succeed(A)?;
    }
    Ok(())
}

/// 取得と別の接続で解放すると、ロックが残り、B は取得できない。
fn a_pooled_connection_keeps_the_lock(recorder: &mut Recorder) -> Result<()> {
    // 残ったロックが次の実行を妨げないように、正しいコードを先に動かす。
    for (run, is_released) in [("pool_right", true), ("pool_wrong", false)] {
        recorder.begin(run)?;
        recorder.succeed(A)?;
        let is_acquired = takes_over(recorder)?;
        assert_eq!(is_acquired, is_released, "{run}");
    }
    Ok(())
}

/// 正しいコードは、解放の失敗をログに出す。ロックは残る。
fn a_failed_release_is_logged(recorder: &mut Recorder) -> Result<()> {
    recorder.begin("cancel_right")?;
    recorder.advance(A, |it| *it == Cancelled)?;

    // 解放の直前に Redis を書き込めなくして、解放を失敗させる。
    recorder.demote()?;
    let release = recorder.step(A)?;
    assert!(matches!(release, ReleaseFailed(..)));
    let log = recorder.step(A)?;
    assert!(matches!(log, Logged(line) if line.contains("READONLY")));
    recorder.finish(A)?;
    assert!(recorder.is_locked("report")?);
    Ok(())
}

/// B を終わりまで進め、取得できたかを返す。
fn takes_over(recorder: &mut Recorder) -> Result<bool> {
    let attempt = recorder.step(B)?;
    recorder.finish(B)?;
    Ok(matches!(attempt, Acquired(_)))
}
