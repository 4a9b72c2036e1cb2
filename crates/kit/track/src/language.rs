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
    /// 行の残りをコメントにする記号
    comment: &'static str,
    /// 読者が書くファイルのあるディレクトリ
    pub source: &'static str,
    /// ソースをそのまま実行するコマンド。コンパイルする言語では空
    pub interpreter: &'static [&'static str],
    toolchain: Toolchain,
    /// 判定の仮想の時計では動かないものの名前と、代わりに使うものを述べる文
    unsupported: &'static [(&'static [&'static str], Alternative)],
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

/// 使えないものの、わけと代わりを述べる文。サーバーには `io` がないので、代わりが違う。
#[derive(Debug, PartialEq)]
struct Alternative {
    in_worker: &'static str,
    in_server: &'static str,
}

const REAL_SLEEP: Alternative = Alternative {
    in_worker: "判定の時計は進まない。待つには、io の sleep を使う。",
    in_server: "タイマーは動かない。リクエストが届いたときに、引数の now を期限と比べる。",
};
const OWN_THREAD: Alternative = Alternative {
    in_worker: "判定は、自分で作ったスレッドを動かせない。延長も、同じ流れの中で行う。",
    in_server: "スレッドは動かない。保存も、引数の now と期限の比較も、handle の中で行う。",
};
const REAL_CLOCK: Alternative = Alternative {
    in_worker: "判定の時計とは合わない。時刻は、io の now で読む。",
    in_server: "判定の時計とは合わない。時刻は、ロックサーバーに渡される引数の now を使う。",
};
const RANDOM: Alternative = Alternative {
    in_worker: "判定が、同じ実行を繰り返せなくなる。\
        重ならない名前は io の unique で、待ち時間の揺らぎは now から作る。",
    in_server: "判定が、同じ実行を繰り返せなくなる。トークンは、カウンターから作る。",
};
const ASYNC: Alternative = Alternative {
    in_worker: "io の操作は終わるまで戻らないので、async と await は使わない。",
    in_server: "handle は応答をそのまま返すので、async と await は使わない。",
};

/// Rust だけは判定とリンクするなど扱いが違うので、ほかのモジュールも見分けられるようにする。
pub const RUST: Language = Language {
    name: "Rust",
    marker: "Cargo.toml",
    extension: "rs",
    comment: "//",
    source: "src",
    interpreter: &[],
    toolchain: Toolchain { name: "Rust", command: ["cargo", "--version"], oldest: [1, 89] },
    unsupported: &[
        (&["thread::sleep"], REAL_SLEEP),
        (&["thread::spawn", "thread::scope"], OWN_THREAD),
        (&["Instant::now", "SystemTime::now"], REAL_CLOCK),
    ],
};

/// Go は、判定の前にビルドする。
pub const GO: Language = Language {
    name: "Go",
    marker: "go.mod",
    extension: "go",
    comment: "//",
    source: ".",
    interpreter: &[],
    toolchain: Toolchain { name: "Go", command: ["go", "version"], oldest: [1, 22] },
    unsupported: &[
        // `time.NewTi` は、`NewTimer` と `NewTicker` の両方に当たる。
        (&["time.Sleep", "time.After", "time.NewTi"], REAL_SLEEP),
        // 字下げのタブに続く `go` 文を探す。
        (&["\tgo "], OWN_THREAD),
        (&["time.Now", "time.Since"], REAL_CLOCK),
        // `math/rand` や `crypto/rand` の import を探す。
        (&["/rand"], RANDOM),
    ],
};

const PYTHON: Language = Language {
    name: "Python",
    marker: "pyproject.toml",
    extension: "py",
    comment: "#",
    source: "src",
    // キャッシュは秒の単位でしか保存を見分けないので、作らせない。
    interpreter: &["python3", "-B"],
    toolchain: Toolchain { name: "Python", command: ["python3", "--version"], oldest: [3, 10] },
    unsupported: &[
        (&["time.sleep"], REAL_SLEEP),
        (&["async def"], ASYNC),
        // `Thread` を継承したクラスは、基底クラスの名前か import で見つける。
        (&["Thread(", "threading.Thread", "import Thread", "Timer(", "asyncio."], OWN_THREAD),
        (
            &["time.time", "time.monotonic", "time.perf_counter", "datetime.now", "from time "],
            REAL_CLOCK,
        ),
        (&["import random", "from random ", "uuid", "secrets"], RANDOM),
    ],
};

const TYPESCRIPT: Language = Language {
    name: "TypeScript",
    marker: "package.json",
    extension: "ts",
    comment: "//",
    source: "src",
    interpreter: &["node", "--no-warnings"],
    toolchain: Toolchain { name: "Node.js", command: ["node", "--version"], oldest: [22, 18] },
    unsupported: &[
        (&["setTimeout", "setInterval"], REAL_SLEEP),
        (&["Date.now", "new Date", "performance.now", "hrtime"], REAL_CLOCK),
        (&["Math.random", "randomUUID"], RANDOM),
    ],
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

    /// ソースの 1 行 `line` の、コメントより前。
    pub fn code<'a>(&self, line: &'a str) -> &'a str {
        line.split(self.comment).next().unwrap_or(line)
    }

    /// ソースの 1 行 `line` に使えないものがあれば、そう述べる文。
    /// `is_server` は、ワーカーでなく、ロックサーバーかストアの行であることを表す。
    pub fn objection(&self, line: &str, is_server: bool) -> Option<String> {
        let code = self.code(line);
        for (names, alternative) in self.unsupported {
            if let Some(name) = names.iter().find(|name| mentions(code, name)) {
                let remedy = if is_server { alternative.in_server } else { alternative.in_worker };
                return Some(format!("{} がある。\n{remedy}", name.trim()));
            }
        }
        None
    }
}

/// `code` に `name` があるか。
/// `datetime.timedelta` の `time.time` のような、語の途中からの一致は除く。
fn mentions(code: &str, name: &str) -> bool {
    // `/rand` のように記号で始まる名前は、語の直後にあってもよい。
    if !name.starts_with(char::is_alphanumeric) {
        return code.contains(name);
    }
    code.match_indices(name).any(|(at, _)| !code[..at].ends_with(char::is_alphanumeric))
}
