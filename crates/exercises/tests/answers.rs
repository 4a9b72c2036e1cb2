//! どの検査も、解答と別の正解を通し、問題と誤答を落とす。読者の答えには触れない。

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// 検査にかける答え。
struct Sample {
    /// 判定が違ったときに示す名前
    name: String,
    /// `main` を含む、答えのソースコード
    source: String,
    /// 判定の 1 行目に含まれるはずの文字列
    expected: String,
}

/// このクレートの中のファイル `path` を読む。
fn read(path: &str) -> Result<String> {
    std::fs::read_to_string(Path::new(ROOT).join(path))
        .with_context(|| format!("{path} を読めない"))
}

/// 演習 `key` の問題、2 つの正解、`wrong.txt` の誤答。
fn samples(key: &str) -> Result<Vec<Sample>> {
    let starter = read(&format!("{key}/starter.rs"))?;
    let solution = read(&format!("{key}/solution.rs"))?;
    // 読者がするように、問題の関数だけを書き換える。
    let (head, _) = starter.split_once("::*;\n\n").context("問題に use がない")?;
    let (_, main) = starter.split_once("pub fn main").context("問題に main がない")?;
    let answer = |body: &str| format!("{head}::*;\n{body}pub fn main{main}");
    let sample = |name, source, expected: &str| Sample {
        name: format!("{key} の{name}"),
        source,
        expected: expected.to_owned(),
    };
    let mut all = vec![
        sample("問題", starter.clone(), "failed"),
        sample("解答", answer(&solution), "passed"),
        sample("別の正解", answer(&read(&format!("{key}/right.rs"))?), "passed"),
    ];

    let wrong = read(&format!("{key}/wrong.txt"))?;
    // 誤答は空行で区切ってある。`-` と `+` の行の対が解答の書き換えで、
    // `!` の行が、不合格の文に含まれるはずの言葉である。
    for change in wrong.split("\n\n") {
        let body = patched(&solution, change).with_context(|| key.to_owned())?;
        let expected =
            marked(change, "! ").next().with_context(|| format!("{key}: ! の行がない"))?;
        // 書き換えで使われなくなる変数があっても、警告でコンパイルを止めない。
        all.push(sample(change, format!("#![allow(unused)]\n{}", answer(&body)), expected));
    }
    Ok(all)
}

/// `solution` の中の、`change` の `-` の行の文字列を、対になる `+` の行の文字列に置き換えたもの。
fn patched(solution: &str, change: &str) -> Result<String> {
    let mut body = solution.to_owned();
    // 消すだけの置き換えも書けるように、`+` のあとには空白を求めない。
    let mut replacements = marked(change, "+");
    for old in marked(change, "- ") {
        let new = replacements.next().context("対になる + の行がない")?;
        ensure!(body.contains(old), "解答に「{old}」がない");
        body = body.replacen(old, new, 1);
    }
    Ok(body)
}

/// `mark` で始まる行の、そのあとの部分。
fn marked<'a>(change: &'a str, mark: &'a str) -> impl Iterator<Item = &'a str> {
    change.lines().filter_map(move |line| line.strip_prefix(mark))
}

/// すべての答えを順に判定して出力する、1 つのプログラムのソースコード。
/// 1 つずつコンパイルすると、10 倍かかる。
fn judging_program(samples: &[Sample]) -> String {
    let mut modules = String::new();
    let mut calls = String::new();
    for (number, sample) in samples.iter().enumerate() {
        modules += &format!("mod answer{number} {{\n{}}}\n", sample.source);
        calls += &format!("answer{number}::main(),");
    }
    let library = Path::new(ROOT).join("src/lib.rs");
    // パスは、`{:?}` で Rust の文字列リテラルにする。判定は改行を含むので、NUL で区切る。
    format!(
        r#"extern crate self as exercises;
        #[allow(unused)] #[path = {library:?}] mod library;
        use library::*;
        {modules}
        fn main() {{
            for verdict in [{calls}] {{
                match verdict {{
                    Ok(()) => print!("passed\0"),
                    Err(failure) => print!("failed {{failure:?}}\0"),
                }}
            }}
        }}"#
    )
}

/// [`judging_program`] をコンパイルして動かし、`samples` と同じ順の判定を返す。
fn verdicts(samples: &[Sample]) -> Result<Vec<String>> {
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("all.rs");
    let program = folder.path().join("all.exe");
    std::fs::write(&file, judging_program(samples))?;
    let mut rustc = Command::new("rustc");
    rustc.args(["--edition=2024", "-o"]).args([&program, &file]);
    // 新しいコンパイラの警告で読者のテストが落ちないよう、警告は `.ci/run` でだけエラーにする。
    if std::env::var_os("DENY_WARNINGS").is_some() {
        rustc.arg("--deny=warnings");
    }
    output(&mut rustc)?;

    let printed = output(&mut Command::new(program))?;
    Ok(printed.split_terminator('\0').map(str::to_owned).collect())
}

/// `command` を実行し、標準出力を返す。失敗したら、標準エラー出力をエラーにする。
fn output(command: &mut Command) -> Result<String> {
    let output = command.output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?)
}

#[test]
fn every_sample_answer_gets_its_verdict() -> Result<()> {
    let mut all = Vec::new();
    let lists = read("exercises.toml")?;
    let (exercises, _) = lists.split_once(']').context("演習の配列がない")?;
    // 引用符の中にあるのは演習の名前だけなので、引用符で区切って 1 つおきに取る。
    for key in exercises.split('"').skip(1).step_by(2) {
        // 筋書きを書く演習は、`scenario-exercises` が試す。
        if !Path::new(ROOT).join(key).join("starter.txt").exists() {
            all.extend(samples(key)?);
        }
    }

    let mut surprises = Vec::new();
    for (Sample { name, expected, .. }, verdict) in all.iter().zip(verdicts(&all)?) {
        println!("== {name}\n{verdict}\n");
        // 2 行目からは入力や時系列なので、照合しない。
        if !verdict.lines().next().unwrap_or_default().contains(expected) {
            surprises.push(name);
        }
    }
    ensure!(surprises.is_empty(), "判定が思ったものと違う: {surprises:#?}");
    Ok(())
}

/// Rust を知らない読者が、問題のファイルに、ほかの言語の癖のまま書き足す。
#[test]
fn a_newcomers_edits_to_a_starter_pass() -> Result<()> {
    let edits = [
        (
            "01-plain-lock/stale-file",
            "- -> Finding {\n+ -> Finding { if (owner.host != machine.host) { return Unknown }\n\
             - machine.is_running(owner.pid)\n\
             + owner.boot == machine.boot && machine.start_time(owner.pid) == owner.started\n\
             - None => Gone\n+ None => Unknown",
        ),
        // 短いリースでは、途中の値も戻り値も負になる。
        (
            "08-clocks/margin",
            "- let margin = length * ppm / 1_000_000;\n\
             + length -= 1; let margin = 2 * length * ppm / (1000000 + ppm) + 1;",
        ),
        (
            "14-lease-length/choose",
            "- let length =\n+ pauses.sort(); pauses.reverse(); let length =\n\
             - 2 * mean\n+ 1 + pauses.get(plan.tolerated).unwrap_or(&0)\n\
             - Some(length.min(plan.limit))\n\
             + if length > plan.limit { return None } return Some(length)",
        ),
        ("09-idempotency/key", "- {token}{order}{part}\n+{order}:{part}:{kind}"),
        (
            "09-idempotency/key",
            "- \"{token}{order}{part}\"\n+ \"{} {} {}\", attempt.order, attempt.part, attempt.kind",
        ),
    ];
    let mut all = Vec::new();
    for (key, change) in edits {
        let edited = patched(&read(&format!("{key}/starter.rs"))?, change)?;
        let source = format!("#![allow(unused)]\n{edited}");
        all.push(Sample { name: key.to_owned(), source, expected: "passed".to_owned() });
    }
    for (sample, verdict) in all.iter().zip(verdicts(&all)?) {
        ensure!(verdict == sample.expected, "{}: {verdict}", sample.name);
    }
    Ok(())
}

#[test]
fn cargo_run_in_an_exercises_folder_says_where_to_go() -> Result<()> {
    let book = tempfile::tempdir()?;
    let root = book.path().canonicalize()?;
    std::fs::write(root.join("book.toml"), "")?;
    std::fs::create_dir(root.join("answers"))?;
    let mut command = Command::new(env!("CARGO_BIN_EXE_exercises"));
    let output = command.current_dir(root.join("answers")).args(["exercise", "4-1"]).output()?;
    let told = String::from_utf8(output.stderr)?;
    let remedy = format!("  cd '{}' && cargo run -- exercise 4-1\n", root.display());
    ensure!(!output.status.success() && told.ends_with(&remedy), "{told}");
    Ok(())
}
