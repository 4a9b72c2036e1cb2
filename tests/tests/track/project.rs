//! 読者のプロジェクトを作り、読者が打つコマンドを動かす。本に載せる出力も、ここで固定する。

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{fs, thread};

use anyhow::{Context as _, Result, ensure};
use regex::Regex;
use tempfile::TempDir;
use tests::root;

const FRESH_NAME: &str = "loop {
        // 取得ごとに名前を変える。前の取得やほかのプロセスと、取り違えない。
        let name = io.unique(name);";
/// 誤った解答。ステップ、ファイル、書き換える前とあとで、そのステップで初めて外れなければならない。
const WRONG: &[(u8, &str, &str, &str)] = &[
    (1, "lock", "self.holder != Some(name)", "self.holder.is_none() && name.as_str() != \"\""),
    (2, "lock", "now < lease.expiry", "now <= lease.expiry"),
    (2, "lock", "now + self.ttl", "now + 10_000"),
    (3, "worker", "0..order.boxes", "0..1"),
    (4, "store", "token < self.max", "token <= self.max"),
    (4, "worker", "if is_done {", "if is_done || true {"),
    (5, "store", "self.max = token;\n        Reply::Value", "Reply::Value"),
    (6, "worker", "io.unique(name)", "name"),
    (6, "worker", "if holder == name", "if holder == name && false"),
    (7, "lock", "(token, old_ttl),", "(token, old_ttl.min(ttl)),"),
    (7, "store", "self.save();\n        Reply::Value", "Reply::Value"),
    (8, "worker", "left * 8 / 10", "left"),
    (8, "worker", "    io.now() + needed <=", "    asked + needed <="),
    (9, "store", "applied.extend(orders);", "applied = orders.iter().copied().collect();"),
    (9, "worker", FRESH_NAME, "let name = io.unique(name);\nloop {"),
    (9, "worker", "Some(order.id))", "Some(token))"),
];

struct Project(TempDir);

impl Project {
    /// 本のフォルダーから離れた場所に作り、本のプログラムの場所も忘れさせる。
    fn new() -> Result<Project> {
        let project = Project::beside_the_book()?;
        fs::remove_file(project.0.path().join(".cargo/book"))?;
        Ok(project)
    }

    fn beside_the_book() -> Result<Project> {
        let directory = TempDir::new()?;
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(["run", "-q", "--", "track", "new"]).arg(directory.path()).current_dir(root());
        ensure!(cargo.output()?.status.success(), "プロジェクトを作れない");
        Ok(Project(directory))
    }

    fn solve(&self, step: u8) -> Result<()> {
        for step in 0..=step {
            for file in self.0.path().join(format!("track/solutions/{step}")).read_dir()?.flatten()
            {
                fs::write(
                    self.0.path().join("src").join(file.file_name()),
                    fs::read(file.path())?,
                )?;
            }
        }
        Ok(())
    }

    fn read(&self, path: &str) -> Result<String> {
        Ok(fs::read_to_string(self.0.path().join(path))?)
    }

    fn edit(&self, file: &str, before: &str, after: &str) -> Result<()> {
        let path = format!("src/{file}.rs");
        let text = self.read(&path)?;
        ensure!(text.contains(before), "{path} に {before} がない");
        Ok(fs::write(self.0.path().join(path), text.replacen(before, after, 1))?)
    }

    fn command(&self, line: &str) -> Command {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(line.split(' ')).current_dir(&self.0).env("TMPDIR", self.0.path());
        // lockcheck は、cargo test --workspace がビルドしてある。
        let path = std::env::var("PATH").unwrap_or_default();
        let (own, built) = (self.0.path(), root().join("target/debug"));
        cargo.env("PATH", format!("{}:{}:{path}", own.display(), built.display()));
        cargo.env_remove("CARGO_TARGET_DIR").env_remove("RUST_BACKTRACE");
        cargo
    }

    /// 標準出力と標準エラー出力をつないで返す。成功したかどうかは、`is_ok` と合わなければならない。
    fn cargo(&self, line: &str, is_ok: bool) -> Result<String> {
        let output = self.command(line).output()?;
        let text = String::from_utf8([output.stdout, output.stderr].concat())?;
        ensure!(output.status.success() == is_ok, "cargo {line}:\n{text}");
        Ok(text)
    }

    /// 本に載せる出力。本物の時計で変わる数だけの違いなら、前の記録を残す。
    fn pin(&self, name: &str, line: &str, is_ok: bool) -> Result<()> {
        let printed = format!("cargo {line}\n{}", self.cargo(line, is_ok)?);
        let varying = Regex::new(r"(?m)^.*ACQUIRE.*(BUSY|REFUSED).*\n|^ *[0-9.]+ 秒|[0-9]+ 回")?;
        let saved =
            snapshots::read(&root().join(format!("tests/tests/snapshots/track__{name}.snap")))?;
        let steady = |text: &str| varying.replace_all(text.trim(), "").into_owned();
        let is_real = line.starts_with("accident") || line == "finish";
        pin(
            name,
            &saved.filter(|saved| is_real && steady(saved) == steady(&printed)).unwrap_or(printed),
        );
        Ok(())
    }
}

fn pin(name: &str, transcript: &str) {
    insta::with_settings!({snapshot_path => "../snapshots", prepend_module_to_snapshot => false}, {
        insta::assert_snapshot!(format!("track__{name}"), transcript);
    });
}

#[test]
#[ignore = "読者のプロジェクトをビルドする。.ci/run が動かす"]
fn the_commands_print_what_the_book_shows() -> Result<()> {
    let project = Project::new()?;
    project.pin("start", "judge", false)?;
    project.solve(3)?;
    project.pin("accident_3", "accident 3", false)?;
    project.solve(4)?;
    project.pin("accident_4", "accident 4", true)?;
    project.solve(7)?;
    project.edit("lock", "self.disk.sync();", "")?;
    project.pin("no_sync", "judge", false)?;
    project.solve(9)?;
    project.pin("explore", "explore", true)?;
    project.pin("finish", "finish", true)?;
    project.edit("worker", "Request::Register { token }", "Request::Read")?;
    project.pin("counterexample", "explore", false)
}

#[test]
#[ignore = "読者のプロジェクトをビルドする。.ci/run が動かす"]
fn every_accident_happens_on_real_processes_until_its_step_is_solved() -> Result<()> {
    let project = Project::beside_the_book()?;
    for step in [2, 5, 6, 7, 8, 9] {
        for solved in [step - 1, step] {
            project.solve(solved)?;
            project.cargo(&format!("accident {step}"), solved == step)?;
            assert_eq!(project.read("accident.html")?.contains("outcome tl-harm"), solved < step);
        }
    }
    Ok(())
}

/// 解答の成績表に不合格がないことは、`.ci/cards` が確かめる。
#[test]
#[ignore = "読者のプロジェクトをビルドし、Redis を使う。.ci/run が動かす"]
fn the_same_worker_runs_on_redis_and_the_script_gets_a_card() -> Result<()> {
    let project = Project::new()?;
    project.solve(9)?;
    project.pin("accident_10", "accident 10", false)?;
    let printed = project.cargo("judge 10", false)?;
    assert!(printed.contains("✗ 不合格") && printed.contains("「BUSY A 0」で始まる"), "{printed}");
    project.solve(10)?;
    project.cargo("accident 10", true)?;
    // 成績表が合格でも、応答が仕様と違えば通さない。
    fs::copy("/usr/bin/true", project.0.path().join("lockcheck"))?;
    project.cargo("judge 10", true)?;
    let script = project.read("src/redis.lua")?.replace("'BUSY '", "'TAKEN '");
    fs::write(project.0.path().join("src/redis.lua"), script)?;
    project.cargo("judge 10", false).map(drop)
}

#[test]
#[ignore = "読者のプロジェクトをビルドする。.ci/run が動かす"]
fn wrong_and_broken_code_gets_its_step_and_a_sentence() -> Result<()> {
    let project = Project::new()?;
    for &(step, file, before, after) in WRONG {
        project.solve(step)?;
        project.edit(file, before, after)?;
        let printed = project.cargo(&format!("judge {step}"), false)?;
        assert!(printed.contains(&format!("✗ ステップ {step}")), "{after}:\n{printed}");
    }
    for (file, code, sentence) in [
        ("store", "panic!()", "ストアがパニックした"),
        ("store", "loop {}", "ストアが、3 秒待っても応答しない"),
        ("store", "std::process::exit(0)", "ストアが、途中で接続を閉じた"),
        ("worker", "panic!()", "ワーカーがパニックした"),
        ("worker", "loop {}", "ワーカーが、3 秒待っても応答しない"),
    ] {
        project.solve(3)?;
        let line = if file == "store" { "self.stock = value;" } else { "io.inspect();" };
        project.edit(file, line, &format!("if line!() > 0 {{ {code} }} {line}"))?;
        let printed = project.cargo("judge", false)?;
        assert!(
            ["✗ ステップ 3", sentence, " 秒  "].iter().all(|it| printed.contains(it)),
            "{printed}"
        );
    }
    project.edit("lock", "fn acquire", "fn acqiure")?;
    assert!(!project.cargo("judge", false)?.contains("ステップ"));
    assert!(project.cargo("judge -- true", false)?.contains("待ち受けない"));
    Ok(())
}

#[test]
#[ignore = "読者のプロジェクトをビルドする。.ci/run が動かす"]
fn catching_up_replaces_only_what_fails_and_keeps_the_original() -> Result<()> {
    let project = Project::new()?;
    project.solve(4)?;
    project.edit("lock", "pub struct Lock", "// 自分で書いた\npub struct Lock")?;
    project.edit("worker", "pub fn run", "書きかけ")?;
    project.cargo("catch-up 5", true)?;
    assert!(project.read("src/lock.rs")?.contains("自分で書いた"));
    assert!(project.read("attic/1/worker.rs")?.contains("書きかけ"));
    project.cargo("judge 5", true).map(drop)
}

#[test]
#[ignore = "読者のプロジェクトをビルドする。.ci/run が動かす"]
fn a_program_in_another_language_is_judged_over_tcp() -> Result<()> {
    let project = Project::new()?;
    fs::write(project.0.path().join("command.txt"), "python3 python/main.py\n")?;
    assert!(project.cargo("judge", false)?.contains("✗ ステップ 1"));
    for file in root().join("crates/kit/track/tests/python").read_dir()?.flatten() {
        fs::copy(file.path(), project.0.path().join("python").join(file.file_name()))?;
    }
    // バージョンを切り替えるラッパーは、起動のたびに遅いので、その先の実行ファイルを使う。
    let python =
        Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output()?;
    let python = String::from_utf8(python.stdout)?;
    project.cargo(&format!("judge -- {} -S python/main.py", python.trim()), true).map(drop)
}

#[test]
#[ignore = "読者のプロジェクトをビルドする。.ci/run が動かす"]
fn a_server_outlives_bad_lines_and_nothing_outlives_ctrl_c() -> Result<()> {
    let project = Project::new()?;
    project.solve(1)?;
    let mut server = project.command("run -q -- lockd").stdout(Stdio::piped()).spawn()?;
    let address = BufReader::new(server.stdout.take().context("出力がない")?).lines().next();
    let address = address.context("アドレスがない")??;
    let talk = |lines: &[&str]| -> Result<String> {
        let mut socket = BufReader::new(TcpStream::connect(&address)?);
        lines.iter().try_fold(String::new(), |mut transcript, line| {
            socket.get_mut().write_all(format!("{line}\n").as_bytes())?;
            transcript += &format!("{line:.20}\n");
            Ok(socket.read_line(&mut transcript).map(|_| transcript)?)
        })
    };
    let bad = talk(&["@99999 READ", "\u{0}\u{ff}", &"x".repeat(100_000)]);
    let good = talk(&["ACQUIRE A", "ACQUIRE B", "RELEASE A 0", "ACQUIRE B"]);
    let second = project.cargo("run -q -- lockd", false);
    server.kill().and_then(|()| server.wait())?;
    assert!(second?.contains("もう動いている"));
    assert_eq!(bad?.matches("ERROR").count(), 3);
    pin("nc", &format!("nc 127.0.0.1 7001\n{}", good?));

    project.solve(3)?;
    let ours = |state: &str| -> Result<usize> {
        let all = String::from_utf8(
            Command::new("ps").args(["-eww", "-o", "stat=,args="]).output()?.stdout,
        )?;
        let path = project.0.path().display().to_string();
        Ok(all.lines().filter(|line| line.contains(&path) && line.starts_with(state)).count())
    };
    let wait_until = |is_so: &dyn Fn() -> bool| {
        (0..3_000).any(|_| {
            is_so() || {
                thread::sleep(Duration::from_millis(20));
                false
            }
        })
    };
    let mut accident = project.command("accident 3").process_group(0).spawn()?;
    assert!(wait_until(&|| ours("T").is_ok_and(|count| count == 1)), "ワーカーが止まらない");
    Command::new("sh").args(["-c", &format!("kill -s INT -- -{}", accident.id())]).status()?;
    assert!(!accident.wait()?.success());
    assert!(wait_until(&|| ours("").is_ok_and(|count| count == 0)), "プロセスが残った");
    Ok(())
}
