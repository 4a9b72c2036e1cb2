//! `exercise` が動いている間に、答えを保存したり、シグナルを送ったりする。

use std::fs::File;
use std::process::{Child, Command};
use std::time::{Duration, Instant};

use super::book::{Book, FIRST, SECOND, THIRD};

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
    command.stderr(log.try_clone().unwrap()).stdout(log);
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
fn a_save_is_judged_and_a_pass_leads_on() {
    let book = Book::new();
    let _watching = start(&book, &["--watch"]);
    // この案内は、判定を終えて保存を待ち始めるたびに出る。
    let wait_for_prompts = |times| {
        eventually(&book, || book.read("log").matches("保存すると判定する").count() == times)
    };
    wait_for_prompts(1);

    // 合格すると、次の演習の問題がコピーされる。
    book.solve(FIRST);
    wait_for_prompts(2);
    assert!(book.read("log").contains("合格。"));
    assert!(book.path("answers/clocks/margin.rs").exists());

    // 終わらない答えは、次の保存で止まる。
    book.misbehave(ENDLESS);
    let pid = endless_answer(&book);
    book.solve(SECOND);
    wait_for_prompts(3);
    assert!(book.read("log").contains(&format!("== {THIRD}")));
    eventually(&book, || !is_running(&pid));
}

/// コピーした直後の保存は、見張る側からは、書き換え済みのファイルが現れたように見える。
#[test]
fn an_answer_first_seen_already_edited_is_judged() {
    let book = Book::new();
    let _watching = start(&book, &["--watch"]);
    eventually(&book, || book.read("log").contains("保存すると判定する"));
    book.solve(SECOND);
    // 解答を見るコマンドの案内は、合格したときに出る。
    eventually(&book, || book.read("log").contains(&format!("solution {SECOND}")));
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
