//! 言語の書き損じの、場所と直し方。不合格に添えるだけで、合否は変えない。

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use track::Role;
use track::engine::Cause;
use track::terminal::ProgressLine;

use crate::failure_report::ReplayNotes;
use crate::sources::{FILES, Sources};

/// リクエストと応答の種類。
const KINDS: &str =
    "ACQUIRE RENEW RELEASE READ WRITE REGISTER APPLY GRANTED BUSY OK REFUSED VALUE STALE ERROR";
/// ソースの拡張子と、その言語でのリクエストと応答の書き方。
const SPELLING: [(&str, &str); 3] = [
    (
        "go",
        "リクエストと応答は、switch r := x.(type) の case track.Granted: か、x == track.OK で見分ける。\
         switch の中の break は、for を抜けない。",
    ),
    (
        "py",
        "リクエストと応答は、Ok() のようにかっこをつけて作り、\
         case Granted(token, left): か isinstance で見分ける。handle は、応答を return する。",
    ),
    (
        "ts",
        "リクエストと応答は、{ kind: \"OK\" } のようなオブジェクトで、x?.kind === \"OK\" で見分ける。",
    ),
];
const NO_RECORDS: &str = "disk の記録は、初めて起動したときには 1 件もない。";

/// ソースの拡張子、処理系のエラーの一部、そのどれかがあれば添える文。
const ADVICE: &[(&str, &[&str], &str)] = &[
    (
        "rs",
        &["Future", "future", "`async`"],
        ".await か async を忘れていないか。io の操作には .await をつける。\
         それを使う関数は async fn にして、呼ぶ側にも .await をつける。",
    ),
    (
        "go",
        &["interface conversion"],
        "応答は、BUSY や nil(タイムアウト)のこともある。r, ok := x.(track.Granted) の形で確かめる。",
    ),
    ("go", &["out of range"], NO_RECORDS),
    ("py", &["IndexError"], NO_RECORDS),
    ("ts", &["undefined is not iterable"], NO_RECORDS),
    ("go", &["nil map"], "map は、newLock や newStore の中で make しておく。"),
    (
        "py",
        &["'NoneType' object"],
        "None でないことを、先に確かめる。io.ask は、タイムアウトすると None を返す。",
    ),
    (
        "py",
        &["NameError", "UnboundLocalError"],
        "定義が残っているかを確かめる。属性かメソッドなら、self. をつける。",
    ),
    ("py", &["name capture"], "case には、case Ok(): のようにかっこをつける。"),
    (
        "ts",
        &["properties of null"],
        "null でないことを、先に確かめる。io.ask は、タイムアウトすると null を返す。",
    ),
    ("ts", &["is not defined"], "フィールドかメソッドなら、this. をつける。"),
    ("ts", &["record is not iterable"], "記録は、disk.append([a, b]) のように配列で渡す。"),
    (
        "ts",
        &["ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX"],
        "Node.js は、型を消すだけで実行する。コンストラクターの引数の private などは、\
         フィールドの宣言と代入に分け、enum は文字列の型にする。",
    ),
    ("ts", &["ERR_MODULE_NOT_FOUND"], "import には、\"./track.ts\" のように .ts まで書く。"),
    (
        "ts",
        &["does not provide an export"],
        "Reply のような型は、import type で読み込む。関数とクラスには、export をつける。",
    ),
];

/// 動くが、思ったとおりには動かない書き方。
struct Lint {
    /// ソースの拡張子。空なら、どの言語でも疑う
    extension: &'static str,
    /// あれば、この原因のときだけ疑う
    cause: Option<Cause>,
    /// ソースの 1 行が、その書き方か
    matches: fn(&str) -> bool,
    sentence: &'static str,
}

const SHARED: &str = "この変数は、判定が起動し直しても残る。書き換えるなら、フィールドにする。";

const SUSPECTS: [Lint; 8] = [
    Lint {
        extension: "",
        cause: None,
        matches: |line| {
            let line = line.trim_end().trim_end_matches(';');
            ["disk.sync", "io.inspect", "io.now"].iter().any(|it| line.ends_with(it))
        },
        sentence: "かっこがないので、呼び出していない。",
    },
    Lint {
        extension: "go",
        cause: None,
        matches: |line| line.contains(" Lock) handle") || line.contains(" Store) handle"),
        sentence: "レシーバーに * がないと、フィールドの変更は捨てられる。",
    },
    Lint {
        extension: "go",
        cause: None,
        matches: |line| line.contains("case *track.") || line.contains(".(*track."),
        sentence: "届くのはポインターでなく値なので、* をつけると一致しない。",
    },
    Lint {
        extension: "go",
        cause: Some(Cause::Unrepeatable),
        matches: |line| line.starts_with("var "),
        sentence: SHARED,
    },
    Lint {
        extension: "py",
        cause: None,
        matches: miscompares_in_python,
        sentence: "この比べ方では、応答を見分けられない。== Ok() か、case Ok(): と書く。",
    },
    Lint {
        extension: "py",
        cause: Some(Cause::Unrepeatable),
        matches: is_shared_in_python,
        sentence: "この変数は、判定が起動し直しても残る。__init__ の中で、self の属性にする。",
    },
    Lint {
        extension: "ts",
        cause: None,
        matches: |line| !line.contains("kind") && operands(line, "= ").any(is_quoted_kind),
        sentence: "応答は文字列ではない。x?.kind === \"OK\" のように、kind を比べる。",
    },
    Lint {
        extension: "ts",
        cause: Some(Cause::Unrepeatable),
        matches: |line| {
            let is_container = line.starts_with("const ") && line.contains(['[', '{', '(']);
            line.starts_with("let ") || line.contains(" static ") || is_container
        },
        sentence: SHARED,
    },
];

/// `line` の中の、`sign` の直後の語。
fn operands<'a>(line: &'a str, sign: &'a str) -> impl Iterator<Item = &'a str> {
    line.split(sign).skip(1).filter_map(|rest| rest.split(' ').next())
}

/// `word` の初めの英字の並びが、リクエストか応答の種類か。変数の `value` などは除く。
fn is_kind(word: &str) -> bool {
    let name = names(word).next().unwrap_or_default();
    name.starts_with(char::is_uppercase) && KINDS.split(' ').any(|it| it.eq_ignore_ascii_case(name))
}

fn is_quoted_kind(word: &str) -> bool {
    word.starts_with(['"', '\'']) && is_kind(word)
}

/// `line` が、応答を `is` で比べるか、クラスそのものや文字列と比べるか。
fn miscompares_in_python(line: &str) -> bool {
    let after = |signs: &'static [&str]| signs.iter().flat_map(|sign| operands(line, sign));
    let is_bare = after(&["== ", "!= ", "case "]).any(|it| is_kind(it) && !it.contains('('));
    !line.contains("type(") && (is_bare || after(&[" is ", " is not "]).any(is_kind))
}

/// `line` が、モジュールかクラスの変数を作るか。大文字の名前は、定数とみなす。
fn is_shared_in_python(line: &str) -> bool {
    let statement = line.strip_prefix("    ").unwrap_or(line);
    let is_container = [" = set(", " = [", " = {"].iter().any(|it| line.contains(it));
    line.contains("global ") || (statement.starts_with(char::is_lowercase) && is_container)
}

/// `line` が、リースの残りを使って計算するか。
fn computes_deadline(line: &str) -> bool {
    names(line).any(|it| it.eq_ignore_ascii_case("left")) && line.contains(['+', '*', '/'])
}

/// `line` が、時刻の前後を比べるか。
fn compares_times(line: &str) -> bool {
    let line = line.to_lowercase();
    let has = |words: &[&str]| words.iter().any(|it| line.contains(it));
    has(&["now", "deadline", "until", "expir", "inspection"]) && has(&[" < ", "<=", " > ", ">="])
}

/// `line` が、引数 `parameter` を受け取る関数の宣言なら、その関数の名前。
fn function_taking<'a>(line: &'a str, parameter: &str) -> Option<&'a str> {
    names(line).find(|it| ["fn", "func", "def", "function"].contains(it))?;
    let (before, _) = line.split_once(parameter)?;
    let (head, _) = before.rsplit_once('(')?;
    head.split_whitespace().last()
}

/// ワーカーのうち、`matches` に合う行と、引数 `parameter` を受け取る関数を呼ぶ行。
fn candidates(sources: &Sources, matches: fn(&str) -> bool, parameter: &str) -> String {
    let source = fs::read_to_string(sources.file("worker")).unwrap_or_default();
    let functions: Vec<_> =
        source.lines().filter_map(|line| function_taking(line, parameter)).collect();
    let places = sources.search("worker", |line| {
        let is_call = functions.iter().any(|name| line.contains(&format!("{name}(")));
        (matches(line) || is_call) && function_taking(line, parameter).is_none()
    });
    places.iter().map(|it| format!("  {it}: {}\n", code_at(it).unwrap_or_default())).collect()
}

/// 期限を求める行と比べる行を、確かめることと合わせて引く。
/// 期限の誤りは離れたところで表に出るので、実行からは 1 行に絞れない。
fn explain_deadline(sources: &Sources, cause: Cause) -> String {
    let comparing = candidates(sources, compares_times, "now");
    if cause == Cause::StaleClock {
        return format!(
            "\n遅れた応答のあと、時計を読まずに検品している。読み直して、期限と比べる。\n{comparing}"
        );
    }
    let computing = candidates(sources, computes_deadline, "left");
    format!(
        "\n期限は、リクエストを送る前の時刻から数え、時計の遅れの分だけ縮めているか。\n{computing}\
         \n期限と比べるのは、いま読んだ時刻に、1 箱の検品の時間を足したものか。\n{comparing}"
    )
}

/// `text` の中の、英字の並び。
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_ascii_alphabetic()).filter(|it| !it.is_empty())
}

/// 不合格の報告 `report` に、場所と直し方を添える。
pub(crate) fn explain(
    sources: &Sources,
    report: String,
    cause: Cause,
    replay_notes: ReplayNotes,
) -> String {
    let mut notes = replay_notes.notes;
    if let Some((server, line)) = replay_notes.broken {
        let places = makers(sources, &server, &line).into_iter();
        notes
            .extend(places.map(|place| (Some(place), "その応答を作っていそうなところ".to_owned())));
    }
    for suspect in &SUSPECTS {
        if sources.language.extension.contains(suspect.extension)
            && suspect.cause.is_none_or(|it| it == cause)
        {
            let places = FILES.iter().flat_map(|stem| sources.search(stem, suspect.matches));
            notes.extend(places.map(|place| (Some(place), suspect.sentence.to_owned())));
        }
    }

    if sources.language.extension == "py" {
        let places = FILES.iter().flat_map(|stem| lost_assignments(&sources.file(stem)));
        notes.extend(
            places.map(|place| (Some(place), "self. がないので、この値は残らない。".into())),
        );
    }

    let mut added: String = notes.iter().map(|(at, text)| quote(at.as_deref(), text)).collect();
    if matches!(cause, Cause::Deadline | Cause::StaleClock) {
        added += &explain_deadline(sources, cause);
    }
    for (extension, sentence) in SPELLING {
        if cause == Cause::Spelling && extension == sources.language.extension {
            added += &format!("{sentence}\n");
        }
    }
    added += &advice(sources, &report);
    if added.is_empty() { report } else { format!("{report}\n{added}") }
}

/// Python のファイル `path` で、属性と同じ名前のローカル変数に代入したきり、使っていない場所。
fn lost_assignments(path: &str) -> Vec<String> {
    let source = fs::read_to_string(path).unwrap_or_default();
    let lines: Vec<&str> = source.lines().collect();
    let is_lost = |index: &usize| {
        let Some((name, _)) = lines[*index].trim().split_once(" = ") else { return false };
        let rest = lines[index + 1..].iter().take_while(|line| !line.contains("def "));
        let is_part = |it: char| it.is_alphanumeric() || it == '_' || it == '.';
        let mut words = rest.flat_map(|line| line.split(move |it| !is_part(it)));
        lines[*index].starts_with("        ")
            && source.contains(&format!("self.{name} "))
            && !words.any(|word| word.split('.').next() == Some(name))
    };
    (0..lines.len()).filter(is_lost).map(|index| format!("{path}:{}", index + 1)).collect()
}

/// `server` が、行 `line` を作っていそうな場所。
/// 応答を返した場所は実行しても分からないので、その種類の名前をソースから探す。
fn makers(sources: &Sources, server: &str, line: &str) -> Vec<String> {
    let stem = if server == Role::Lock.label() { "lock" } else { "store" };
    let kind = names(line).find(|it| is_kind(&it.to_uppercase()));
    let kind = kind.filter(|_| !line.starts_with("Promise"));
    sources.search(stem, |code| match kind {
        Some(kind) => names(code).any(|it| it == kind || is_kind(it) && it.to_uppercase() == kind),
        None if line.starts_with("APPEND") => code.to_lowercase().contains("disk.append"),
        None => code.contains("handle("),
    })
}

/// `src/lock.ts:12` のような場所 `place` にある、コードの 1 行。
fn code_at(place: &str) -> Option<String> {
    let (path, number) = place.rsplit_once(':')?;
    let index = number.parse::<usize>().ok()?.checked_sub(1)?;
    let source = fs::read_to_string(path).ok()?;
    Some(source.lines().nth(index)?.trim().to_owned())
}

/// 場所 `place` の行を引き、`sentence` を添える。
fn quote(place: Option<&str>, sentence: &str) -> String {
    match place.filter(|it| it.contains(':')) {
        Some(place) => format!("{place}: {sentence}\n    {}\n", code_at(place).unwrap_or_default()),
        None => format!("{sentence}\n"),
    }
}

/// `message` に合う、この言語での直し方。
fn advice(sources: &Sources, message: &str) -> String {
    let mut text = String::new();
    for (extension, symptoms, sentence) in ADVICE {
        if *extension == sources.language.extension
            && symptoms.iter().any(|it| message.contains(it))
        {
            text += &format!("{sentence}\n");
        }
    }
    text
}

/// ビルドか読み込みのエラー `messages` から、Node.js の内部の行を除き、直し方を添える。
pub(crate) fn explain_build(sources: &Sources, messages: &str) -> String {
    let root = format!("{}/", env::current_dir().unwrap_or_default().display());
    let lines = messages.split_inclusive('\n').map(decode_file_url);
    let mut text = lines.collect::<String>().replace(&root, "");
    if sources.language.extension == "ts" {
        // 場所とエラーの文のあとは、スタックトレースである。
        text.truncate(text.find("\n    at ").unwrap_or(text.len()));
        // 読者のファイルに場所がなければ、Node.js は、自分のソースの行を引く。
        let paragraphs = text.trim().split("\n\n").filter(|it| !it.starts_with("node:"));
        text = paragraphs.collect::<Vec<_>>().join("\n");
    }
    if let Some(path) =
        text.split("Cannot find module '").nth(1).and_then(|it| it.split('\'').next())
    {
        let name = format!("/{}", path.rsplit('/').next().unwrap_or(path));
        let is_import = |line: &str| line.split(['"', '\'']).any(|it| it.ends_with(&name));
        let places = FILES.iter().flat_map(|stem| sources.search(stem, is_import));
        let quoted: String = places.map(|it| quote(Some(&it), "見つからないファイル")).collect();
        text += &format!("\n{quoted}");
    }
    format!("{}\n\n{}", text.trim_end(), advice(sources, messages)).trim_end().to_owned()
}

/// `line` の `file://` の URL を、パスに戻す。Node.js は、空白や日本語を `%20` の形で書く。
fn decode_file_url(line: &str) -> String {
    let Some((before, url)) = line.split_once("file://") else { return line.to_owned() };
    let mut pieces = url.split('%');
    let mut bytes = Vec::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        let Some(Ok(byte)) = piece.get(..2).map(|it| u8::from_str_radix(it, 16)) else {
            return line.to_owned();
        };
        bytes.push(byte);
        bytes.extend(piece[2..].bytes());
    }
    format!("{before}{}", String::from_utf8_lossy(&bytes))
}

/// TypeScript のコンパイラ。`npm install` で入る。
const TSC: &str = "node_modules/.bin/tsc";

/// 型を検査できるのに、していないなら、そう知らせる文。
pub(crate) fn unchecked_types(sources: &Sources) -> Option<&'static str> {
    let is_unchecked = sources.language.extension == "ts" && !Path::new(TSC).exists();
    is_unchecked.then_some("npm install しておくと、判定は、型の誤りも知らせる。")
}

/// `tsc` が入っていれば、型の誤りを返す。入れたかどうかで合否が変わらないように、警告にとどめる。
pub(crate) fn check_types(sources: &Sources) -> String {
    if !Path::new(TSC).exists() {
        return String::new();
    }
    let _notice = ProgressLine::new("tsc で、型を検査している。");
    let printed = Command::new(TSC).output().map(|it| it.stdout).unwrap_or_default();
    let printed = String::from_utf8_lossy(&printed);
    // 修了課題のコピーを判定するときに、元のプログラムの誤りは見せない。
    if !printed.contains(&format!("{}/", sources.directory)) {
        return String::new();
    }
    format!("tsc が、型の誤りを見つけた。判定は続けるが、不合格なら、先にこれを直す。\n{printed}\n")
}
