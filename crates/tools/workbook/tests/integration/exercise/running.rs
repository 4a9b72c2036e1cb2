//! `exercise` が動いている間に、答えを保存したり、シグナルを送ったりする。

use std::fs::File;
use std::io::Write as _;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use super::book::{Book, FIRST, SECOND};

/// これより待たされたら、止まっているとみなす。
const PATIENCE: Duration = Duration::from_secs(600);

/// 自分のプロセス ID を書いて、眠り続ける答え。
const ENDLESS: &str = r#"
    std::fs::write("crates/exercises/pid", std::process::id().to_string()).unwrap();
    loop { std::thread::park() }"#;

/// 動いているコマンド。捨てると終わらせる。
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// コマンドを起動する。出力は、ファイル `log` に書かせる。
fn start(book: &Book, arguments: &[&str]) -> Running {
    let log = File::create(book.path("log")).unwrap();
    let mut command = book.command(arguments);
    // 終わらない答えが制限時間で止められないように、`PATIENCE` より長い秒数を渡す。
    command.args(["--limit", "3600"]);
    command.stdin(Stdio::null()).stderr(log.try_clone().unwrap()).stdout(log);
    Running(command.spawn().unwrap())
}

/// `has_happened` が成り立つまで待つ。待ちきれなければ、出力を添えて失敗する。
#[track_caller]
fn eventually(book: &Book, has_happened: impl Fn() -> bool) {
    let begun = Instant::now();
    while !has_happened() {
        assert!(begun.elapsed() < PATIENCE, "{}", book.read("log"));
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// 終わらない答えが動き始めるのを待ち、そのプロセス ID を返す。
fn endless_answer(book: &Book) -> String {
    // ファイルは作られた直後には空なので、中身が書かれるまで待つ。
    eventually(book, || book.path("pid").metadata().is_ok_and(|file| file.len() > 0));
    book.read("pid")
}

/// プロセス `pid` は動いているか。終わったが回収されていないもの(状態 Z)は、数えない。
fn is_running(pid: &str) -> bool {
    let state = Command::new("ps").args(["-o", "stat=", "-p", pid]).output().unwrap().stdout;
    state.trim_ascii().first().is_some_and(|&letter| letter != b'Z')
}

#[test]
fn without_a_terminal_saves_are_judged_and_no_key_is_asked_for() {
    let book = Book::new();
    let _watching = start(&book, &["--watch"]);
    // この案内は、判定を終えて保存を待ち始めるたびに出る。
    let wait_for_prompts = |times| {
        eventually(&book, || book.read("log").matches("保存すると判定する").count() == times)
    };
    wait_for_prompts(1);

    // 合格しても、次の演習の不合格で押し流さない。
    book.solve(FIRST);
    wait_for_prompts(2);
    assert!(book.read("log").contains("合格。"));
    assert!(!book.read("log").contains('\x1b'));
    assert!(!book.path("answers/clocks/margin.rs").exists());

    // 終わらない答えは、次の保存で止まる。
    book.misbehave(ENDLESS);
    let pid = endless_answer(&book);
    book.solve(SECOND);
    wait_for_prompts(3);
    assert!(book.read("log").contains("exercise 9-1"));
    eventually(&book, || !is_running(&pid));
}

#[test]
#[ignore = "擬似端末を作るのに python3 を使う"]
fn on_a_terminal_a_pass_stays_until_the_reader_moves_on() {
    let book = Book::new();
    book.solve(FIRST);
    let mut command = Command::new("python3");
    command.args(["-c", "import pty, sys; pty.spawn(sys.argv[1:])"]);
    command.args([env!("CARGO_BIN_EXE_workbook"), "exercise", "--watch"]);
    command.current_dir(book.path("../..")).env("TERM", "xterm").env_remove("NO_COLOR");
    command.stdin(Stdio::piped()).stdout(File::create(book.path("log")).unwrap());
    let mut watching = Running(command.spawn().unwrap());
    let mut keyboard = watching.0.stdin.take().unwrap();
    for (shown, typed) in [
        ("\x1b[1;32m✓ 演習 1-1 は合格。", ""),
        ("n: 次へ", "Ｎ"),
        ("[#--] 1/3  演習 8-1", "h"),
        ("演習 8-1 のヒント 1", "q"),
    ] {
        eventually(&book, || {
            let log = std::fs::read(book.path("log")).unwrap();
            String::from_utf8_lossy(&log).rsplit("\x1b[2J").next().unwrap().contains(shown)
        });
        writeln!(keyboard, "{typed}").unwrap();
    }
    watching.0.wait().unwrap();
}

/// コピーした直後の保存は、見張る側からは、書き換え済みのファイルが現れたように見える。
#[test]
fn an_answer_first_seen_already_edited_is_judged() {
    let book = Book::new();
    let _watching = start(&book, &["--watch"]);
    eventually(&book, || book.read("log").contains("保存すると判定する"));
    book.solve(SECOND);
    // 解答を見るコマンドの案内は、合格したときに出る。
    eventually(&book, || book.read("log").contains("solution 8-1"));
}

#[test]
fn no_signal_leaves_the_answer_running() {
    // SIGINT なら自分で 130 を返して終わる。SIGKILL では、終了コードがない。
    for (signal, code) in [("-INT", Some(130)), ("-KILL", None)] {
        let book = Book::new();
        book.misbehave(ENDLESS);
        let mut tool = start(&book, &[SECOND]);
        let pid = endless_answer(&book);
        Command::new("kill").args([signal, &tool.0.id().to_string()]).status().unwrap();
        assert_eq!(tool.0.wait().unwrap().code(), code);
        // 答えは別のプロセスなので、コマンドより遅れて終わることがある。
        eventually(&book, || !is_running(&pid));
    }
}
