//! どの検査も、解答と別の正解を通し、問題と誤答を落とす。読者の答えには触れない。

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// 検査にかける答え。
struct Sample {
    name: String,
    source: String,
    /// 判定の 1 行目に含まれるはずの文字列
    told: String,
}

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
    let sample = |name, source, told: &str| Sample {
        name: format!("{key} の{name}"),
        source,
        told: told.to_owned(),
    };
    let mut all = vec![
        sample("問題", starter.clone(), "failed"),
        sample("解答", answer(&solution), "passed"),
        sample("別の正解", answer(&read(&format!("{key}/right.rs"))?), "passed"),
    ];
    let wrong = read(&format!("{key}/wrong.txt"))?;
    for change in wrong.split("\n\n") {
        let marked = |mark| change.lines().filter_map(move |line| line.strip_prefix(mark));
        let mut body = solution.clone();
        for (old, new) in marked("- ").zip(marked("+")) {
            ensure!(body.contains(old), "{key} の解答に「{old}」がない");
            body = body.replacen(old, new, 1);
        }
        let told = marked("! ").next().with_context(|| format!("{key}: ! の行がない"))?;
        all.push(sample(change, format!("#![allow(unused)]\n{}", answer(&body)), told));
    }
    Ok(all)
}

/// すべての答えを 1 つのプログラムにして動かし、答えごとの判定を返す。1 つずつコンパイルすると、10 倍かかる。
fn verdicts(samples: &[Sample]) -> Result<Vec<String>> {
    let mut modules = String::new();
    let mut calls = String::new();
    for (number, sample) in samples.iter().enumerate() {
        modules += &format!("mod answer{number} {{\n{}}}\n", sample.source);
        calls += &format!("answer{number}::main(),");
    }
    let library = Path::new(ROOT).join("src/lib.rs");
    let source = format!(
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
    );
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("all.rs");
    let program = folder.path().join("all.exe");
    std::fs::write(&file, source)?;
    let mut rustc = Command::new("rustc");
    rustc.args(["--edition=2024", "--deny=warnings", "-o"]).args([&program, &file]);
    output(&mut rustc)?;
    Ok(output(&mut Command::new(program))?.split('\0').map(str::to_owned).collect())
}

fn output(command: &mut Command) -> Result<String> {
    let output = command.output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?)
}

#[test]
fn every_sample_answer_gets_its_verdict() -> Result<()> {
    let mut all = Vec::new();
    // 引用符の中にあるのは、演習の名前だけである。
    for key in read("exercises.toml")?.split('"').skip(1).step_by(2) {
        all.extend(samples(key)?);
    }
    let mut surprises = Vec::new();
    for (Sample { name, told, .. }, verdict) in all.iter().zip(verdicts(&all)?) {
        println!("== {name}\n{verdict}\n");
        if !verdict.lines().next().unwrap_or_default().contains(told) {
            surprises.push(name);
        }
    }
    ensure!(surprises.is_empty(), "判定が思ったものと違う: {surprises:#?}");
    Ok(())
}
