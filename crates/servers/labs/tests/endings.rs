//! コマンドがどう終わっても、1 つの文を言い、プロセスもポートもファイルも残さない。

#![cfg(target_os = "linux")]

use std::fs::{self, Permissions};
use std::io::{BufRead as _, BufReader, Lines};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use rustix::process::{Pid, Signal, kill_process, kill_process_group};
use tempfile::TempDir;

/// Ctrl-C で中断したときの終了コード。
const INTERRUPTED: i32 = 130;
/// ほかの理由で失敗したときの終了コード。
const FAILED: i32 = 1;

/// 実験と、その途中で動いているプロセスの名前。`labs` は、サーバーではなくワーカーである。
const LABS_AND_PROCESSES: [(&str, &str); 5] = [
    ("etcd_fenced", "etcd"),
    ("redis_fenced", "redis-server"),
    ("redlock_unfenced", "redis-server"),
    ("postgres_fenced", "postgres"),
    ("postgres_advisory", "labs"),
];

/// 動かしているコマンド。一時ディレクトリは、ほかのテストと分ける。
struct Run {
    child: Child,
    lines: Lines<BufReader<ChildStdout>>,
    temporary: TempDir,
}

/// コマンドの終わり方。
#[derive(Debug)]
struct Ending {
    /// シグナルで終わったなら `None`
    code: Option<i32>,
    /// 標準エラー出力
    stderr: String,
    /// 標準出力のうち、まだ読んでいなかった部分
    stdout: String,
}

impl Run {
    /// 引数 `args` でコマンドを起動する。
    fn start(args: &[&str]) -> Result<Run> {
        Run::start_with(args, &[])
    }

    /// PATH の先頭に `folder` を足して起動する。
    fn start_from(folder: &TempDir, args: &[&str]) -> Result<Run> {
        let path = format!("{}:{}", folder.path().display(), std::env::var("PATH")?);
        Run::start_with(args, &[("PATH", &path)])
    }

    /// 環境変数 `variables` を足して起動する。
    fn start_with(args: &[&str], variables: &[(&str, &str)]) -> Result<Run> {
        let temporary = tempfile::tempdir()?;
        // root で動かすと PostgreSQL は別のユーザーで起動するので、誰でも入れるようにする。
        fs::set_permissions(temporary.path(), Permissions::from_mode(0o755))?;
        let mut command = Command::new(env!("CARGO_BIN_EXE_labs"));
        // Ctrl-C と同じようにグループへシグナルを送るので、テストとはプロセスグループを分ける。
        command.args(args).env("TMPDIR", temporary.path()).process_group(0);
        command.envs(variables.iter().copied());
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let lines = BufReader::new(child.stdout.take().context("出力がない")?).lines();
        Ok(Run { child, lines, temporary })
    }

    /// A を止めたところまで進める。
    fn paused(args: &[&str]) -> Result<Run> {
        let mut run = Run::start(args)?;
        let is_paused = run.read_until("A が止まった");
        ensure!(is_paused, "A が止まる前に終わった: {:?}", run.end()?);
        Ok(run)
    }

    /// `words` を含む行まで、標準出力を読み進める。現れないまま終われば `false`。
    fn read_until(&mut self, words: &str) -> bool {
        self.lines.any(|line| line.is_ok_and(|line| line.contains(words)))
    }

    /// 一時ディレクトリの中で動く、`name` という名前のプロセス。
    fn processes(&self, name: &str) -> Result<Vec<Pid>> {
        let all = processes_in(self.temporary.path())?.into_iter();
        let named: Vec<Pid> = all.filter(|(_, it)| it == name).map(|(pid, _)| pid).collect();
        ensure!(!named.is_empty(), "{name} が動いていない");
        Ok(named)
    }

    /// 終わるのを待ち、何も残っていないことを確かめる。
    fn end(self) -> Result<Ending> {
        let stdout: Vec<String> = self.lines.collect::<Result<_, _>>()?;
        let output = self.child.wait_with_output()?;
        let code = output.status.code();
        left_nothing(self.temporary.path(), code.is_none())?;
        Ok(Ending { code, stderr: String::from_utf8(output.stderr)?, stdout: stdout.join("\n") })
    }

    /// `code` で終わり、`words` を含む 1 つの文だけを知らせること。
    fn fails(self, code: i32, words: &str) -> Result<()> {
        let Ending { code: ended, stderr, .. } = self.end()?;
        ensure!(ended == Some(code) && stderr.contains(words), "{ended:?}: {stderr}");
        ensure!(
            stderr.matches('。').count() == 1 && stderr.ends_with("。\n"),
            "1 文でない: {stderr}"
        );
        Ok(())
    }
}

/// `folder` に、ファイルもプロセスも残っていないこと。
fn left_nothing(folder: &Path, was_killed: bool) -> Result<()> {
    let is_empty = || anyhow::Ok(fs::read_dir(folder)?.next().is_none());
    // 強制終了されたのでなければ、ディレクトリは、終わる前に消してある。
    ensure!(was_killed || is_empty()?, "ディレクトリが残っている");

    // 強制終了された場合は、後片づけのシェルがあとから消すので、30 秒まで待つ。
    let begun = Instant::now();
    while !processes_in(folder)?.is_empty() || !is_empty()? {
        ensure!(begun.elapsed().as_secs() < 30, "残っている: {:?}", processes_in(folder)?);
        std::thread::sleep(Duration::from_millis(20));
    }
    Ok(())
}

/// `folder` の中を作業ディレクトリにしているプロセスと、その名前。
fn processes_in(folder: &Path) -> Result<Vec<(Pid, String)>> {
    // プロセスでない項目と、読んでいる間に終わったプロセスは飛ばす。
    let process_of = |entry: fs::DirEntry| {
        let pid = entry.file_name().to_str()?.parse().ok().and_then(Pid::from_raw)?;
        let name = fs::read_to_string(entry.path().join("comm")).ok()?.trim_end().to_owned();
        let directory = fs::read_link(entry.path().join("cwd")).ok()?;
        directory.starts_with(folder).then_some((pid, name))
    };
    Ok(fs::read_dir("/proc")?.flatten().filter_map(process_of).collect())
}

/// `pids` のプロセスが作った System V の共有メモリが、残っていないこと。
fn left_no_shared_memory(pids: &[Pid]) -> Result<()> {
    // 5 つ目のフィールドは、その共有メモリを作ったプロセスである。
    let shared = fs::read_to_string("/proc/sysvipc/shm")?;
    let mut makers = shared.lines().filter_map(|line| line.split_whitespace().nth(4));
    ensure!(!makers.any(|pid| pids.iter().any(|it| it.to_string() == pid)), "{shared}");
    Ok(())
}

/// `script` を `redis-server` の代わりに置いたディレクトリ。
/// バージョンを聞かれたときだけは、正しく答える。
fn impostor(script: &str) -> Result<TempDir> {
    let folder = tempfile::tempdir()?;
    let text = format!("#!/bin/sh\ntest \"$1\" = --version && echo v=7.0 && exit\n{script}\n");
    // 自分で開いて書くと、同時に起きたほかのテストの子が、書きかけとして抱えてしまう。
    let write = r#"printf %s "$1" > redis-server && chmod +x redis-server"#;
    let status =
        Command::new("sh").args(["-c", write, "sh", &text]).current_dir(&folder).status()?;
    ensure!(status.success());
    Ok(folder)
}

#[test]
#[ignore = "サーバーが要る"]
fn a_product_runs_all_its_labs_and_leaves_nothing() -> Result<()> {
    let Ending { code, stderr, stdout } = Run::start(&["Redis"])?.end()?;
    assert_eq!((code, stderr.as_str()), (Some(0), ""));
    let matched = stdout.matches("本の記録と同じである。").count();
    assert_eq!(matched, labs::Product::Redis.labs().count());
    let parts =
        ["の用意ができた。", "ミリ秒  A が読んだ。", "消えた。在庫は 97 個", "book/redis.md"];
    for part in parts {
        assert!(stdout.contains(part), "{part} がない:\n{stdout}");
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_long_wait_is_announced_before_it_begins() -> Result<()> {
    let mut run = Run::paused(&["postgres_advisory"])?;
    let is_announced = run.read_until("ロックが空くのを待っている(最長 20 秒)");
    assert!(is_announced);
    kill_process_group(Pid::from_child(&run.child), Signal::INT)?;
    // 知らせたのが待つ前なら、中断するまでに、ほかの行は出ていない。
    let Ending { code, stdout, .. } = run.end()?;
    assert_eq!((code, stdout.as_str()), (Some(INTERRUPTED), ""), "待ち終えてから知らせている");
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn ctrl_c_leaves_nothing() -> Result<()> {
    for (lab, _) in LABS_AND_PROCESSES {
        let run = Run::paused(&[lab])?;
        kill_process_group(Pid::from_child(&run.child), Signal::INT)?;
        run.fails(INTERRUPTED, "中断した")?;
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn even_sigkill_leaves_nothing() -> Result<()> {
    for (lab, name) in LABS_AND_PROCESSES {
        let mut run = Run::paused(&[lab])?;
        let pids = run.processes(name)?;
        run.child.kill()?;
        let ending = run.end()?;
        assert_eq!(ending.code, None);
        left_no_shared_memory(&pids)?;
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_server_killed_in_the_middle_is_named() -> Result<()> {
    for (lab, name) in LABS_AND_PROCESSES {
        let run = Run::paused(&[lab])?;
        let pids = run.processes(name)?;
        // 先に終わったプロセスの子は、もういないことがある。
        for pid in &pids {
            let _ = kill_process(*pid, Signal::KILL);
        }
        run.fails(FAILED, "が実験の途中で終わった")?;
        left_no_shared_memory(&pids)?;
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_frozen_server_is_given_up() -> Result<()> {
    let run = Run::paused(&["redis_fenced", "--patience", "3"])?;
    kill_process(run.processes("redis-server")?[0], Signal::STOP)?;
    run.fails(FAILED, "の応答を 3 秒待ってやめた")
}

#[test]
#[ignore = "サーバーが要る"]
fn a_missing_server_names_its_package() -> Result<()> {
    for (server, packages) in [
        ("etcd", "etcd-server"),
        ("zookeeper", "zookeeper default-jre-headless"),
        ("redis", "redis-server"),
    ] {
        let remedy = format!("apt-get install {packages} で、macOS なら Homebrew");
        Run::start_with(&[server], &[("PATH", "/nonexistent")])?.fails(FAILED, &remedy)?;
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_port_taken_at_the_last_moment_is_never_written_to() -> Result<()> {
    // ファイル go ができるまでサーバーの起動を遅らせ、その間にポートを奪う。
    // ポートの番号は、`--bind 127.0.0.1 --port` に続く、4 つ目の引数である。
    let folder = impostor(
        r#"echo "$4" > ../port; until test -e ../go; do sleep 0.1; done
        rm ../go ../port; PATH=${PATH#*:} exec redis-server "$@""#,
    )?;
    let run = Run::start_from(&folder, &["redis"])?;
    // 代わりのスクリプトが `go` を待ち始めるまで待つ。このとき、ポートの確認は済んでいる。
    let begun = Instant::now();
    while run.processes("redis-server").is_err() || run.processes("sleep").is_err() {
        ensure!(begun.elapsed().as_secs() < 30, "代わりのスクリプトが始まらない");
        std::thread::sleep(Duration::from_millis(10));
    }
    let port: u16 = fs::read_to_string(run.temporary.path().join("port"))?.trim().parse()?;
    let taken = TcpListener::bind(("127.0.0.1", port))?;
    // 実験が誤って接続しにくるなら、そのための時間を与える。
    std::thread::sleep(Duration::from_millis(300));
    fs::write(run.temporary.path().join("go"), "")?;
    run.fails(FAILED, "先に取られた")?;
    taken.set_nonblocking(true)?;
    assert!(taken.accept().is_err(), "ほかの人のサーバーに、つなぎにいった");
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_server_that_does_not_come_up_is_quoted() -> Result<()> {
    let folder = impostor("echo first; echo 'FATAL bad config' >&2; echo bye; exit 1")?;
    Run::start_from(&folder, &["redis"])?.fails(FAILED, "出力「FATAL bad config」")
}

#[test]
#[ignore = "サーバーが要る"]
fn a_server_that_hangs_while_starting_is_given_up() -> Result<()> {
    let folder = impostor("sleep 600")?;
    Run::start_from(&folder, &["redis", "--patience", "2"])?.fails(FAILED, "の起動を 2 秒待って")
}

#[test]
#[ignore = "サーバーが要る"]
fn bad_arguments_get_a_remedy() -> Result<()> {
    Run::start(&["chubby"])?.fails(FAILED, "chubby という実験はないので、redis、postgresql")?;
    Run::start(&["etcd", "--patience", "0"])?.fails(FAILED, "引数 --patience を読めない")?;
    Run::start(&["etcd", "redis"])?.fails(FAILED, "--help")
}

#[test]
#[ignore = "サーバーが要る"]
fn the_help_lists_every_lab() -> Result<()> {
    for args in [&[][..], &["--help"]] {
        let Ending { code, stdout, .. } = Run::start(args)?.end()?;
        assert_eq!(code, Some(0));
        assert!(labs::ALL.iter().all(|lab| stdout.contains(lab.name)), "{stdout}");
    }
    Ok(())
}

#[test]
#[ignore = "サーバーが要る"]
fn a_folder_that_cannot_be_made_gets_a_remedy() -> Result<()> {
    Run::start_with(&["redis"], &[("TMPDIR", "/nonexistent")])?.fails(FAILED, "TMPDIR を")
}

#[test]
#[ignore = "サーバーが要る"]
fn a_folder_with_a_comma_in_its_name_gets_a_remedy() -> Result<()> {
    let odd = tempfile::Builder::new().prefix("a,b").tempdir()?;
    Run::start_with(&["postgresql"], &[("TMPDIR", &odd.path().to_string_lossy())])?
        .fails(FAILED, "TMPDIR を")?;
    assert!(fs::read_dir(&odd)?.next().is_none());
    Ok(())
}
