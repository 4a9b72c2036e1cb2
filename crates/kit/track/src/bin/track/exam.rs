//! `cargo exam`。どの課題も別の実行ファイルにするので、ステップ 9 のプログラムには触れない。

use std::fs;
use std::path::Path;

use track::engine::Property;
use track::judge::exam::cost::{self, BASELINE, ORDERS, REFERENCE, TARGET};
use track::judge::exam::review;
use track::judge::{LAST, STEPS};
use track::process::Resident;

use crate::language::RUST;
use crate::project::{Failure, Outcome, Project, read_text, say};

/// `number` 番の課題を判定し、合格したかを返す。
pub fn run(project: &Project, number: &str) -> Outcome<bool> {
    let is_passed = match number {
        "1" => break_the_books(project)?,
        // 課題 2 は、在庫の足りない注文を探索して、害がなければ合格である。
        "2" => build_copy(project, "exam2")?.search(&["shortage"])?,
        "3" => sync_less(&build_copy(project, "exam3")?)?,
        _ => return Err("修了課題は、1 から 3 で指定する。".into()),
    };
    if is_passed {
        println!("✓ 修了課題 {number}");
    } else {
        println!("✗ 修了課題 {number}: ヒントは cargo hint exam{number} にある。");
    }
    Ok(is_passed)
}

/// 課題 1。読者の書いた筋書きで、同僚のワーカーが帳簿を壊せば合格である。
fn break_the_books(project: &Project) -> Outcome<bool> {
    // 同僚のプログラムはひな型の言語で書いてあるので、読者の起動コマンドは使わない。
    let source = "exam1".to_owned();
    let colleague = Project { binary: "exam1", source, custom: Vec::new(), ..project.clone() };
    colleague.build()?;
    let script = read_text("exam1/moves.txt")?;
    let verdict = review::play(&Resident::new(colleague.command()), &script)?;
    println!("{}", verdict.story.transcript(None));
    let Some(harm) = verdict.harm else {
        println!("在庫も出荷も、注文と合っている。帳簿は、まだ壊れていない。");
        return Ok(false);
    };
    println!("{harm}");
    // 帳簿に出ない害では、合格にしない。
    Ok(harm.property() == Property::Books)
}

/// 課題 3。`fsync` を目標まで減らし、それでもすべてのステップと電源断に耐えれば合格である。
fn sync_less(project: &Project) -> Outcome<bool> {
    let syncs = cost::syncs(&Resident::new(project.command()));
    println!("{ORDERS} 件の注文で、fsync は {syncs} 回だった。目標は {TARGET} 回以下である。");
    println!("ステップ 9 の解答は {BASELINE} 回、この課題の解答は {REFERENCE} 回で済ませる。");
    if syncs > TARGET {
        return Ok(false);
    }
    let Some(Failure { step, report }) = project.judge(LAST, LAST, say)? else {
        return project.search(&["cost"]);
    };
    println!("✗ ステップ {step}: {}\n{report}", STEPS[step - 1].title);
    Ok(false)
}

/// 読者のプログラムのコピーを `binary` としてビルドする。コピーするのは、初めの 1 回だけである。
fn build_copy(project: &Project, binary: &'static str) -> Outcome<Project> {
    // Cargo は、src/bin の下のディレクトリを、それぞれ別の実行ファイルにする。
    let parent = if *project.language == RUST { "src/bin/" } else { "" };
    let copy = Project { binary, source: format!("{parent}{binary}"), ..project.clone() };
    // ひな型のない言語では、コピーせず、読者の起動コマンドをそのまま使う。
    if copy.custom.is_empty() && !Path::new(&copy.source).exists() {
        copy_sources(project, &copy.source)?;
    }
    copy.build()?;
    Ok(copy)
}

/// ステップ 9 に通ったプログラムのソースを、`directory` にコピーする。
fn copy_sources(project: &Project, directory: &str) -> Outcome<()> {
    if project.passed() < LAST {
        return Err("先に、cargo judge か cargo catch-up 9 で、ステップ 9 までを通す。".into());
    }
    fs::create_dir_all(directory)?;
    for file in fs::read_dir(&project.source)?.flatten() {
        let path = file.path();
        if path.extension() == Some(project.language.extension.as_ref()) {
            fs::copy(path, Path::new(directory).join(file.file_name()))?;
        }
    }
    println!("いまのプログラムを {directory} にコピーした。この課題では、そちらを書き換える。");
    Ok(())
}
