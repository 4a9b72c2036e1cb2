//! 言語ごとに違うこと。

use std::path::Path;
use std::process::Command;

/// ひな型のある言語の、見分け方と動かし方。
#[derive(Debug, PartialEq)]
pub struct Language {
    /// 名前。小文字にすると、`--lang` の値とひな型のディレクトリになる
    pub name: &'static str,
    /// プロジェクトの直下にあれば、この言語だと分かるファイル
    marker: &'static str,
    /// ソースのファイルの拡張子
    pub extension: &'static str,
    /// コメントと文字列の、始まりと終わりの記号。先に書いたものを先に試す
    quotes: &'static [(&'static str, &'static str)],
    /// 読者が書くファイルのあるディレクトリ
    pub source: &'static str,
    /// ソースをそのまま実行するコマンド。コンパイルする言語では空
    pub interpreter: &'static [&'static str],
    toolchain: Toolchain,
    /// 本物の時間で待つものの、よくある名前。判定が待ちに気づいたあとで、場所を探すのに使う
    pub sleeps: &'static [&'static str],
    /// 本物の時計を読むものの、よくある名前。不合格に添える助言を選ぶのに使う
    pub clocks: &'static [&'static str],
    /// スレッドを作る書き方。動かしても見つけられない言語でだけ、ソースから探す
    pub threads: &'static [&'static str],
}

/// 言語の処理系。
#[derive(Debug, PartialEq)]
struct Toolchain {
    name: &'static str,
    /// バージョンを表示するコマンド
    command: [&'static str; 2],
    /// 動かせる、いちばん古いバージョン(メジャー、マイナー)
    oldest: [u32; 2],
}

const LINE_COMMENT: (&str, &str) = ("//", "\n");
const BLOCK_COMMENT: (&str, &str) = ("/*", "*/");
const DOUBLE_QUOTES: (&str, &str) = ("\"", "\"");
const SINGLE_QUOTES: (&str, &str) = ("'", "'");
/// Go と TypeScript のコメントと文字列。
const C_LIKE: &[(&str, &str)] =
    &[LINE_COMMENT, BLOCK_COMMENT, DOUBLE_QUOTES, SINGLE_QUOTES, ("`", "`")];

/// Rust だけは判定とリンクするなど扱いが違うので、ほかのモジュールも見分けられるようにする。
pub const RUST: Language = Language {
    name: "Rust",
    marker: "Cargo.toml",
    extension: "rs",
    // `'` はライフタイムも始めるので、文字は、引用符や波かっこと見誤るものだけを挙げる。
    quotes: &[
        LINE_COMMENT,
        BLOCK_COMMENT,
        DOUBLE_QUOTES,
        ("#\"", "\"#"),
        ("'\"", "'"),
        ("'\\\"", "'"),
        ("'{", "'"),
        ("'}", "'"),
    ],
    source: "src",
    interpreter: &[],
    toolchain: Toolchain { name: "Rust", command: ["cargo", "--version"], oldest: [1, 89] },
    sleeps: &["thread::sleep"],
    clocks: &["Instant::now", "SystemTime::now"],
    threads: &["thread::spawn", "thread::scope", "thread::Builder"],
};

/// Go は、判定の前にビルドする。
pub const GO: Language = Language {
    name: "Go",
    marker: "go.mod",
    extension: "go",
    quotes: C_LIKE,
    source: ".",
    interpreter: &[],
    toolchain: Toolchain { name: "Go", command: ["go", "version"], oldest: [1, 22] },
    // `time.NewTi` は、`NewTimer` と `NewTicker` の両方に当たる。
    sleeps: &["time.Sleep", "time.After", "time.Tick(", "time.NewTi"],
    clocks: &["time.Now"],
    // `go` は予約語なので、読者のつけた名前には当たらない。
    threads: &["go "],
};

const PYTHON: Language = Language {
    name: "Python",
    marker: "pyproject.toml",
    extension: "py",
    quotes: &[("#", "\n"), ("\"\"\"", "\"\"\""), ("'''", "'''"), DOUBLE_QUOTES, SINGLE_QUOTES],
    source: "src",
    // キャッシュは秒の単位でしか保存を見分けないので、作らせない。
    interpreter: &["python3", "-B"],
    toolchain: Toolchain { name: "Python", command: ["python3", "--version"], oldest: [3, 10] },
    sleeps: &["time.sleep", "time import sleep", "asyncio.sleep"],
    clocks: &[
        "time.time(",
        "time.time_ns",
        "time.monotonic",
        "time.perf_counter",
        "datetime.now",
        "time import",
    ],
    // スレッドの起動は、`track.py` が実行の中で見つける。
    threads: &[],
};

const TYPESCRIPT: Language = Language {
    name: "TypeScript",
    marker: "package.json",
    extension: "ts",
    quotes: C_LIKE,
    source: "src",
    interpreter: &["node", "--no-warnings"],
    toolchain: Toolchain { name: "Node.js", command: ["node", "--version"], oldest: [22, 18] },
    sleeps: &["setTimeout", "setInterval", "Atomics.wait"],
    clocks: &["Date.now", "new Date", "performance.now", "hrtime"],
    threads: &[],
};

impl Language {
    /// ひな型のあるすべての言語。
    pub const ALL: [&Language; 4] = [&RUST, &GO, &PYTHON, &TYPESCRIPT];

    /// `root` のプロジェクトの言語。
    pub fn of(root: &Path) -> Option<&'static Language> {
        Language::ALL.into_iter().find(|it| root.join(it.marker).exists())
    }

    /// 処理系がないか古ければ、そう述べる文。
    pub fn toolchain_problem(&self) -> Option<String> {
        let Toolchain { name, command: [program, argument], oldest: [major, minor] } =
            self.toolchain;
        let remedy = format!("{name} {major}.{minor} 以上を入れて、{program} を PATH に加える。");
        let Ok(output) = Command::new(program).arg(argument).output() else {
            return Some(format!("{program} がない。{remedy}"));
        };
        let printed = String::from_utf8_lossy(&output.stdout);
        // 表示の形は処理系ごとに違うが、どれも初めの 2 つの数がバージョンである。
        // 数字でない文字が続くと空の断片ができるが、数として読めないので除かれる。
        let numbers = printed.split(|it: char| !it.is_ascii_digit()).flat_map(str::parse::<u32>);
        // 辞書式に比べるので、3 つ目からの数は結果を変えない。
        if numbers.ge([major, minor]) {
            return None;
        }
        Some(format!("{program} が古い({})。{remedy}", printed.trim()))
    }

    /// `source` から、コメント、文字列、Rust のテストを除いた行。行の番号は変わらない。
    /// コメントと文字列のあったところには、初めの 1 文字だけが残る。
    pub fn code(&self, mut source: &str) -> Vec<String> {
        let mut code = String::new();
        while let Some(first) = source.chars().next() {
            let Some((open, close)) = self.quotes.iter().find(|it| source.starts_with(it.0)) else {
                code.push(first);
                source = &source[first.len_utf8()..];
                continue;
            };
            let (quoted, rest) = split_after(&source[open.len()..], close);
            code.push(first);
            code.extend(quoted.matches('\n'));
            source = rest;
        }
        without_tests(&code)
    }
}

/// `text` を、初めの `close` の直後で分ける。
fn split_after<'a>(text: &'a str, close: &str) -> (&'a str, &'a str) {
    // バックスラッシュでエスケープできるのは、引用符だけである。
    let has_escapes = close.ends_with(['"', '\'']);
    let mut characters = text.char_indices();
    while let Some((at, character)) = characters.next() {
        if text[at..].starts_with(close) {
            return text.split_at(at + close.len());
        }
        if has_escapes && character == '\\' {
            characters.next();
        }
    }
    (text, "")
}

/// `code` の行。`#[cfg(test)]` か `#[test]` のついた項目は、空の行にする。
fn without_tests(code: &str) -> Vec<String> {
    let mut lines = Vec::new();
    let mut is_test = false;
    let mut depth = 0;
    for line in code.lines() {
        is_test |= line.contains("#[") && mentions(line, &["test"]) && !line.contains("not(");
        lines.push(if is_test { String::new() } else { line.to_owned() });
        if is_test {
            depth += line.matches('{').count();
            depth = depth.saturating_sub(line.matches('}').count());
            is_test = depth > 0 || !line.contains([';', '}']);
        }
    }
    lines
}

/// `code` に、`names` のどれかがあるか。
/// `runtime.sleep` の `time.sleep` のような、語の途中からの一致は除く。
pub fn mentions(code: &str, names: &[&str]) -> bool {
    let mut found = names.iter().flat_map(|name| code.match_indices(name));
    found.any(|(at, _)| !code[..at].ends_with(|it: char| it.is_alphanumeric() || it == '_'))
}
