//! 解答を書き換えた、誤った解答と、変わった作りの正しい解答。形は、`variants.txt` の先頭にある。

use std::collections::BTreeMap;
use std::fs;

use anyhow::{Context as _, Result, bail, ensure};
use tests::root;
use track::judge::{LAST_PROGRAM_STEP, STEPS};
use track::language::{Language, RUST};

use super::{FAILS, Project, SUCCEEDS};

struct Variant {
    /// 「正か誤 ステップ 説明」に、「 → 判定の文の一部」が続く。正答では省ける
    head: &'static str,
    verdict: &'static str,
    step: &'static str,
    /// ファイル、探す文字列、置き換える文字列
    edits: Vec<[&'static str; 3]>,
}

fn variants() -> impl Iterator<Item = Result<Variant>> {
    let files = [include_str!("../variants.txt"), include_str!("../exams.txt")];
    files.into_iter().flat_map(|text| text.split("\n== ").skip(1)).map(parse)
}

fn parse(text: &'static str) -> Result<Variant> {
    let (head, body) = text.split_once('\n').context("書き換えがない")?;
    let [verdict, step, ..] = head.split(' ').collect::<Vec<_>>()[..] else {
        bail!("{head} を読めない");
    };
    let mut edits = Vec::new();
    for edit in body.split("-- ").skip(1) {
        let (file, change) = edit.split_once('\n').context("ファイルの名前がない")?;
        let (before, after) = change.split_once("\n=>").context("=> がない")?;
        edits.push([file, before, after.trim()]);
    }
    Ok(Variant { head, verdict, step, edits })
}

/// [`Project::prepare`] が `file` に置く解答。プロジェクトを作ると本の控えが変わるので、元を読む。
pub(super) fn solution(language: &Language, step: &str, file: &str) -> Result<String> {
    let name = match file.rsplit_once('/') {
        Some((_, name)) => name.to_owned(),
        None => format!("{file}.{}", language.extension),
    };
    let home = format!("kit/track/languages/{}", language.name.to_lowercase());
    let mut layers = vec![format!("{home}/project/{}", language.source)];
    for (number, solved) in (1..=step.parse().unwrap_or(LAST_PROGRAM_STEP)).zip(STEPS) {
        layers.push(format!("chapters/{:02}-{}/src", solved.chapter, solved.page));
        layers.push(format!("{home}/solutions/{number}"));
    }
    // 修了課題のひな型と、その解答。
    layers.push(format!("{home}/{step}"));
    layers.push(format!("chapters/10-explore/exams/{step}"));

    let mut paths = layers.iter().map(|layer| root().join("crates").join(layer).join(&name));
    let path = paths.rfind(|path| path.exists()).with_context(|| format!("{file} がない"))?;
    let text = fs::read_to_string(path)?;
    Ok(text.split_inclusive('\n').filter(|line| !line.contains(" ANCHOR")).collect())
}

#[test]
fn every_variant_finds_its_text_in_the_solution() -> Result<()> {
    let mut stale = String::new();
    for variant in variants() {
        let Variant { head, step, edits, .. } = variant?;
        let mut edited = BTreeMap::new();
        for [file, before, after] in edits {
            let text = edited.entry(file).or_insert(solution(&RUST, step, file).context(head)?);
            if !text.contains(before) {
                stale += &format!("\n== {head}\n-- {file}\n{before}");
            }
            *text = text.replacen(before, after, 1);
        }
    }
    ensure!(
        stale.is_empty(),
        "次の文字列が解答にない。tests/track の variants.txt か exams.txt を、解答に合わせる。{stale}"
    );
    Ok(())
}

#[test]
#[ignore = "1 つずつビルドして判定する"]
fn weekly_wrong_solutions_fail_and_unusual_right_ones_pass() -> Result<()> {
    let project = Project::new()?;
    // 成績表は、いつも合格にする。
    project.fake("lockcheck", "true")?;
    for variant in variants() {
        let Variant { head, verdict, step, edits } = variant?;
        let line = project.prepare(step)?;
        for [file, before, after] in edits {
            project.edit(file, before, after)?;
        }

        // 読者と同じく、1 つずつステップを進める。誤答は、その誤りを初めて問うステップで落ちる。
        let number = step.parse().ok().filter(|number: &usize| *number <= LAST_PROGRAM_STEP);
        let mut earlier = (1..number.unwrap_or(0)).map(|it| format!("judge {it}"));
        let line = earlier.find(|it| project.cargo(it, SUCCEEDS).is_err()).unwrap_or(line);
        let printed = project.cargo(&line, verdict == "正").context(head)?;
        let named = head.split(" → ").nth(1);
        ensure!(verdict == "正" || named.is_some(), "{head}: 捕まえる規則を書く");
        // ステップの誤答は、矢印の文の規則が捕まえている。結末の文は、その結果にすぎない。
        let arrow = printed.lines().find(|line| number.is_some() && line.contains('↑'));
        ensure!(arrow.unwrap_or(&printed).contains(named.unwrap_or("✓")), "{head}\n{printed}");
    }
    Ok(())
}

#[test]
#[ignore = "PostgreSQL で 1 つずつ判定する"]
fn weekly_step_11_agrees_with_psql_on_mixtures() -> Result<()> {
    let project = Project::in_language("python")?;
    let solution = project.read(".judge/solutions/11/postgres.sql")?;
    let (rest, _) = solution.split_once("\n-- APPLY\n").context("APPLY がない")?;
    for mixture in include_str!("../mixtures.txt").split("\n== ").skip(1) {
        let (head, apply) = mixture.split_once('\n').context("SQL がない")?;
        project.write("src/postgres.sql", &format!("{rest}\n-- APPLY\n{apply}"))?;
        let printed = project.cargo("judge 11", head.starts_with('正')).context(head)?;
        ensure!(!printed.contains("postgres.sql:"), "書き損じで落ちている: {head}\n{printed}");
    }
    Ok(())
}

#[test]
#[ignore = "PostgreSQL を使う"]
fn weekly_advisory_locks_are_told_that_the_other_writer_takes_none() -> Result<()> {
    let project = Project::in_language("python")?;
    let solution = project.read(".judge/solutions/11/postgres.sql")?;
    let (head, rest) = solution.split_once("\n-- RENEW\n").context("RENEW がない")?;
    let (_, rest) = rest.split_once("\n-- RELEASE\n").context("RELEASE がない")?;
    let lock = "SELECT pg_advisory_xact_lock(1);";
    let renew = "SELECT 'REFUSED' FROM leases WHERE holder IS DISTINCT FROM :holder
          OR token <> :token OR expires_at <= clock_timestamp();
        UPDATE leases SET expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
        RETURNING 'GRANTED', token, :ms;";
    let (release, store) = rest.split_once("\n-- READ\n").context("READ がない")?;
    let (schema, acquire) = head.split_once("\n-- ACQUIRE\n").context("ACQUIRE がない")?;
    let mut sql = schema.to_owned();
    for (verb, body) in [("ACQUIRE", acquire), ("RENEW", renew), ("RELEASE", release)] {
        sql += &format!("\n-- {verb}\nBEGIN; {lock}\n{body}\nCOMMIT;");
    }
    project.write("src/postgres.sql", &format!("{sql}\n-- READ\n{store}"))?;
    let printed = project.cargo("judge 11", FAILS)?;
    ensure!(printed.contains("勧告的ロックを取らずに") && !printed.contains("now()"), "{printed}");
    Ok(())
}
