//! `cargo exam`。どの課題も別の実行ファイルにするので、ステップ 9 のプログラムには触れない。

use std::fs;
use std::path::Path;

use track::engine::Property;
use track::judge::exam::cost::{self, BASELINE, ORDERS, REFERENCE, TARGET};
use track::judge::exam::review;
use track::judge::{LAST_PROGRAM_STEP, STEPS};
use track::language::RUST;
use track::process::SharedProcess;
use track::terminal::say;

use crate::project::{FailedStep, Project, Result, read_text, show};
use crate::sources::{Sources, go_module, is_test, with_own_module};
use crate::{cache, catch_up, next_action};

/// 課題 1 のひな型。ステップ 9 までの解答を含むので、課題を始めるまでは見えないところに置く。
const COLLEAGUE: &str = ".judge/exam1";

/// `number` 番の課題を判定し、合格したかを返す。
pub(crate) fn run(project: &Project, number: &str) -> Result<bool> {
    let is_passed = match number {
        "1" => break_the_books(project)?,
        // 課題 2 は、在庫の足りない注文を探索して、害がなければ合格である。
        "2" => build_copy(project, "exam2")?.search(&["shortage"])?,
        "3" => sync_less(&build_copy(project, "exam3")?)?,
        _ => return Err("修了課題は、1 から 3 で指定する。".into()),
    };
    let name = format!("exam{number}");
    if !is_passed {
        cache::set_task(Some(&name))?;
        say(&format!("✗ 修了課題 {number}: ヒントは cargo hint {name} にある。"));
        return Ok(false);
    }
    cache::set_task(None)?;
    cache::complete(&name)?;
    say(&format!("✓ 修了課題 {number} は合格。{}", next_action::after_finish()));
    Ok(true)
}

/// 同僚のワーカーを書き換えたか。
fn is_rewritten(colleague: &Sources) -> bool {
    let original = Sources { directory: COLLEAGUE.into(), ..*colleague };
    let code = |sources: &Sources| fs::read_to_string(sources.file("worker")).ok();
    code(colleague) != code(&original).map(with_own_module)
}

/// 課題 1。読者の書いた筋書きで、同僚のワーカーが帳簿を壊せば合格である。
/// そのあとでワーカーを直したのなら、壊れなければ合格である。
fn break_the_books(project: &Project) -> Result<bool> {
    // 同僚のプログラムはひな型の言語で書いてあるので、読者の起動コマンドは使わない。
    let colleague = Project { custom: Vec::new(), ..beside(project, "exam1") };
    let directory = &colleague.sources.directory;
    if !Path::new(directory).exists() {
        let files = Path::new(COLLEAGUE).read_dir()?.map(|entry| {
            let entry = entry?;
            Ok((
                entry.file_name().into(),
                with_own_module(fs::read_to_string(entry.path())?).into(),
            ))
        });
        catch_up::create(directory.as_ref(), files)?;
        say(&format!(
            "同僚のプログラムを {directory} に置いた。筋書きは、そこの moves.txt に書く。"
        ));
    }
    colleague.build()?;
    let script = read_text(format!("{directory}/moves.txt"))?;
    let verdict = review::play(&SharedProcess::new(colleague.command()), &script)?;
    cache::forget_failed_run();
    say(&verdict.trace.transcript(None));
    let is_rewritten = is_rewritten(&colleague.sources);
    if is_rewritten && cache::has_passed("exam1") {
        match &verdict.harm {
            Some(harm) => say(&format!("{harm}\n書き換えたワーカーも、この筋書きで壊れる。")),
            None => say("✓ 直したワーカーは、この筋書きに耐えた。在庫も出荷も、注文と合っている。"),
        }
        return Ok(verdict.harm.is_none());
    }
    let Some(harm) = verdict.harm else {
        say("在庫も出荷も、注文と合っている。帳簿は、まだ壊れていない。");
        if is_rewritten {
            say(&format!("ワーカーが書き換えてある。壊す相手は、{COLLEAGUE} の元のものである。"));
        }
        return Ok(false);
    };
    say(&harm.to_string());
    // 帳簿に出ない害では、合格にしない。
    Ok(harm.property() == Property::Books)
}

/// 課題 3。`fsync` を目標まで減らし、それでもすべてのステップと電源断に耐えれば合格である。
fn sync_less(project: &Project) -> Result<bool> {
    let syncs = cost::syncs(&SharedProcess::new(project.command()));
    say(&format!("{ORDERS} 件の注文で、fsync は {syncs} 回だった。目標は {TARGET} 回以下である。"));
    say(&format!("ステップ 9 の解答は {BASELINE} 回、この課題の解答は {REFERENCE} 回で済ませる。"));
    // この課題で壊しやすいのは永続化なので、電源断、ステップ 7、残りの順に試す。
    if syncs > TARGET || !project.search(&["cost"])? {
        return Ok(false);
    }
    let Some(FailedStep { step, report }) = project.judge(7, LAST_PROGRAM_STEP, &show)? else {
        return Ok(true);
    };
    say(&format!("✗ ステップ {step}: {}\n{report}", STEPS[step - 1].title));
    Ok(false)
}

/// `project` の隣に置く、`binary` という名前の課題のプログラム。
pub(crate) fn beside(project: &Project, binary: &'static str) -> Project {
    // Cargo は、src/bin の下のディレクトリを、それぞれ別の実行ファイルにする。
    let parent = if *project.sources.language == RUST { "src/bin/" } else { "" };
    let sources = Sources { directory: format!("{parent}{binary}"), ..project.sources };
    Project { binary, sources, ..project.clone() }
}

/// 読者のプログラムのコピーを `binary` としてビルドする。コピーするのは、初めの 1 回だけである。
fn build_copy(project: &Project, binary: &'static str) -> Result<Project> {
    let copy = beside(project, binary);
    // ひな型のない言語では、コピーせず、読者の起動コマンドをそのまま使う。
    if copy.custom.is_empty() && !Path::new(&copy.sources.directory).exists() {
        copy_sources(project, &copy.sources.directory)?;
    }
    copy.build()?;
    Ok(copy)
}

/// ステップ 9 に通ったプログラムのソースを、`directory` にコピーする。
fn copy_sources(project: &Project, directory: &str) -> Result<()> {
    cache::require_program()?;
    let Sources { language, directory: from } = &project.sources;
    let mut names = project.sources.names();
    // Go では、ソースの隣に go.mod と、どのコピーも共有する `track` がある。
    names.retain(|it| {
        *from != "." || it.extension() == Some("go".as_ref()) && !it.starts_with("track")
    });
    // 同じ名前のテストが 2 つあると、pytest は止まる。Rust のテストは、`mod` が名指ししている。
    names.retain(|it| **language == RUST || !is_test(it));
    let files = names.into_iter().map(|name| {
        let bytes = fs::read(Path::new(from).join(&name))?;
        Ok((name, with_own_packages(bytes, directory)))
    });
    // Node.js は、`#lib/*` のような別名を、いちばん近い package.json で解決する。
    let aliases = fs::read_to_string("package.json").ok().filter(|it| it.contains("\"imports\""));
    let manifest = aliases.map(|it| Ok(("package.json".into(), it.replace("./src/", "./").into())));
    catch_up::create(directory.as_ref(), files.chain(manifest))?;
    say(&format!(
        "いまのプログラムを {directory} にコピーした。この課題では、そちらを書き換える。"
    ));
    Ok(())
}

/// Go のソース `bytes` が、自分のパッケージを、`directory` のコピーから読み込むようにする。
fn with_own_packages(bytes: Vec<u8>, directory: &str) -> Vec<u8> {
    let Some(module) = go_module() else { return bytes };
    let (original, copy) = (format!("\"{module}/"), format!("\"{module}/{directory}/"));
    let source = String::from_utf8_lossy(&bytes).replace(&original, &copy);
    source.replace(&format!("{copy}track\""), &format!("{original}track\"")).into()
}
