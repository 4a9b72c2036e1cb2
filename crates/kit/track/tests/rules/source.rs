//! 判定の仮想の時計では動かないものを、読者のソースから見つける規則。

use std::path::Path;

use track::language::Language;

/// `template` のひな型の言語で、ワーカーの `line` をとがめる文。テストは、クレートの直下で動く。
fn objection(template: &str, line: &str) -> Option<String> {
    Language::of(Path::new(template)).unwrap().objection(line, false)
}

const RUST: &str = "languages/rust/project";
const GO: &str = "languages/go/project";
const PYTHON: &str = "languages/python/project";
const TYPESCRIPT: &str = "languages/typescript/project";

#[test]
fn real_sleeps_threads_clocks_and_randomness_get_a_remedy() {
    for (template, line, remedy) in [
        (RUST, "std::thread::sleep(pause);", "io の sleep"),
        (RUST, "thread::spawn(renew);", "スレッド"),
        (RUST, "let now = Instant::now();", "io の now"),
        (GO, "time.Sleep(pause)", "io の sleep"),
        (GO, "\tgo renew()", "スレッド"),
        (GO, "now := time.Now()", "io の now"),
        (GO, "import \"math/rand\"", "io の unique"),
        (PYTHON, "time.sleep(1)", "io の sleep"),
        (PYTHON, "Thread(target=renew)", "スレッド"),
        (PYTHON, "now = time.monotonic()", "io の now"),
        (PYTHON, "import random", "io の unique"),
        (TYPESCRIPT, "setTimeout(retry, 100);", "io の sleep"),
        (TYPESCRIPT, "const now = Date.now();", "io の now"),
        (TYPESCRIPT, "const jitter = Math.random();", "io の unique"),
    ] {
        assert!(objection(template, line).is_some_and(|it| it.contains(remedy)), "{line}");
    }
}

#[test]
fn comments_and_longer_words_are_left_alone() {
    assert_eq!(objection(RUST, "io.sleep(100).await; // thread::sleep は使えない"), None);
    assert_eq!(objection(PYTHON, "pause = datetime.timedelta()"), None);
}

#[test]
fn a_server_is_not_sent_to_the_workers_io() {
    for (template, line, remedy) in [
        (TYPESCRIPT, "setTimeout(expire, ttl);", "now を期限と比べる"),
        (GO, "time.AfterFunc(ttl, expire)", "now を期限と比べる"),
        (PYTHON, "Timer(ttl, expire)", "now と期限の比較"),
        (PYTHON, "async def handle(self):", "応答をそのまま返す"),
        (RUST, "let now = Instant::now();", "引数の now"),
        (TYPESCRIPT, "const token = Math.random();", "カウンター"),
    ] {
        let sentence = Language::of(Path::new(template)).unwrap().objection(line, true).unwrap();
        assert!(sentence.contains(remedy) && !sentence.contains("io の"), "{sentence}");
    }
}
