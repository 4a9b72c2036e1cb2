//! プロキシと故障を通して、正しいロックは合格し、仕込んだ不具合は見つかる。

use std::fs;

use anyhow::{Context as _, Result, bail, ensure};
use report_card::{Card, History, Problem, Reason, Scenario, Variant, Verdict};
use roxmltree::Document;

use super::run::{Place, each};
use super::stand_ins::{cast, install_server, locked, play_if_cast, target};

/// 成績表を作り、終了コードと一緒に返す。混んだマシンでは「判定できず」も正しい答えなので、lockcheck の勧めに従って
/// TTL を延ばす。
fn card(place: &Place, arguments: &str, script: &str) -> Result<(i32, Card)> {
    for ttl in [500, 2000] {
        let arguments =
            format!("run --ttl {ttl} --json card.json --history history.json {arguments}");
        let ended = place.shell(&arguments, script)?.end()?;
        let code = ended
            .code
            .filter(|it| matches!(it, 0 | 1 | 3))
            .with_context(|| format!("{ended:?}"))?;
        let card = Card::from_json(&place.read("card.json")?)?;
        assert_eq!(ended.shown.trim(), card.text().trim());
        if code != 3 {
            return Ok((code, card));
        }
    }
    bail!("判定できない:\n{}", place.read("stdout")?)
}

#[test]
fn a_right_lock_passes_every_scenario() -> Result<()> {
    play_if_cast()?;
    let (place, (address, locks)) = (Place::new()?, target()?);
    let (code, card) = card(&place, &format!("--target {address}"), &cast("right")?)?;
    assert_eq!((code, card.results.len()), (0, Scenario::ALL.len()), "{}", card.text());
    let skipped = card.results.iter().filter(|it| it.verdict == Verdict::NotApplicable);
    let skipped: Vec<_> = skipped.map(|it| it.scenario.name()).collect();
    let other_kinds = "blip pause_alone cancel_wait cancel_acquire reorder_renew";
    assert_eq!(
        skipped.join(" "),
        format!("{other_kinds} restart restart_token failover failover_token")
    );
    assert_eq!(card.result(Scenario::Restart).and_then(|it| it.reason), Some(Reason::NotOurServer));
    assert!(locked(&locks).keys().all(|name| name.starts_with("lockcheck_")));
    Ok(())
}

#[test]
fn a_right_watchdog_passes() -> Result<()> {
    let scenarios =
        "long_hold,told_pause,told_hole,told_cut,blip,pause_alone,sweep_renew,reorder_renew";
    let arguments = format!("--target {} --scenario {scenarios}", target()?.0);
    let (code, card) = card(&Place::new()?, &arguments, &cast("watchdog")?)?;
    assert_eq!(code, 0, "{}", card.text());
    assert!(card.results.iter().all(|it| it.verdict != Verdict::NotApplicable), "{}", card.text());
    Ok(())
}

#[test]
fn planted_bugs_are_found_and_confirmed() -> Result<()> {
    let bugs = [
        ("ownerless_release", Scenario::ZombieRelease, Verdict::Broken),
        ("two_step_acquire", Scenario::SweepAcquire, Verdict::Stuck),
        ("bare_renewal", Scenario::ZombieRenew, Verdict::Broken),
        ("mute_watchdog", Scenario::ToldCut, Verdict::Silent),
    ];
    // 同じサーバーを同時に使っても、互いに邪魔をしない。
    let (address, _) = target()?;
    each(&bugs, |place, &(flaw, scenario, verdict)| {
        let arguments = format!("--target {address} --scenario basic,{}", scenario.name());
        let (code, card) = card(place, &arguments, &cast(flaw)?)?;
        let found = card.result(scenario).context("結果がない")?;
        let is_found = found.verdict == verdict && found.is_confirmed;
        ensure!(code == 1 && is_found && card.results[0].verdict == Verdict::Ok, "{}", card.text());
        Ok(())
    })
}

#[test]
fn a_server_that_forgets_is_a_setting_and_no_failure() -> Result<()> {
    let place = Place::new()?;
    install_server(&place, &cast("server")?)?;
    let arguments = "--server redis --from bin --scenario restart,restart_token";
    let (code, card) = card(&place, arguments, &cast("right")?)?;
    let problems: Vec<_> =
        card.results.iter().flat_map(|it| &it.finding).map(|it| it.problem).collect();
    assert_eq!((code, &problems[..]), (0, &[Problem::Forgotten, Problem::TokenReset][..]));
    assert_eq!((&*card.subject.server, &*card.subject.persistence), ("Redis 0.1", "永続化なし"));
    Ok(())
}

#[test]
fn repeat_and_seed_choose_the_runs() -> Result<()> {
    let place = Place::new()?;
    card(&place, "--server none --scenario random,basic --repeat 2 --seed 7", "serve")?;
    let runs = History::from_json(&place.read("history.json")?)?.runs;
    let mut variants: Vec<_> = runs.iter().map(|it| it.variant).collect();
    variants.sort();
    assert_eq!(variants, [Variant::Plain, Variant::Plain, Variant::Seed(7), Variant::Seed(7)]);
    Ok(())
}

#[test]
fn saved_files_are_well_formed_and_tell_the_same() -> Result<()> {
    let (place, (address, _)) = (Place::new()?, target()?);
    let arguments = format!(
        "--target {address} --scenario basic,stranger_release,restart --no-confirm --html card.html --junit card.xml"
    );
    let (code, card) = card(&place, &arguments, &cast("ownerless_release")?)?;
    assert!(code == 1 && !card.results[1].is_confirmed, "{}", card.text());

    let xml = place.read("card.xml")?;
    let xml = Document::parse(&xml)?;
    let counts =
        ["tests", "failures", "errors", "skipped"].map(|it| xml.root_element().attribute(it));
    assert_eq!(counts, ["3", "1", "0", "1"].map(Some));
    let failure =
        xml.descendants().find(|it| it.has_tag_name("failure")).and_then(|it| it.parent());
    assert_eq!(failure.and_then(|it| it.attribute("name")), Some("stranger_release"));

    let html = place.read("card.html")?;
    let body = html.split_once("</head>").context("head がない")?.1;
    let body = format!("<html>{}", body.replace("<br>", "<br/>"));
    let body = Document::parse(&body)?;
    let count = |name| body.descendants().filter(|it| it.has_tag_name(name)).count();
    assert_eq!(["svg", "b", "script", "img"].map(count), [1, 0, 0, 0]);

    let shown = place.run("judge history.json --json again.json")?.exits(1)?;
    assert_eq!(
        (shown.trim(), place.read("again.json")?),
        (card.text().trim(), place.read("card.json")?)
    );
    assert!(
        place.run("judge history.json --expect card.json")?.exits(0)?.contains("変わっていない")
    );
    for results in ["", r#"{"scenario":"stranger_release","verdict":"ok"}"#] {
        fs::write(place.path("old.json"), format!(r#"{{"results":[{results}]}}"#))?;
        assert!(place.run("judge history.json --expect old.json")?.exits(1)?.contains(" → 破れた"));
    }
    Ok(())
}

#[test]
fn the_printed_command_repeats_the_failure() -> Result<()> {
    let place = Place::new()?;
    let script = r#"release() { rm -f "$lock"; reply yes; }; serve"#;
    let (_, card) = card(&place, "--server none --scenario basic,stranger_release", script)?;
    let words = shlex::split(&card.command(&card.results[1])).context("シェルが読めない")?;
    let words: Vec<_> = words[1..].iter().map(String::as_str).collect();
    let shown = place.start(place.command("", &words))?.end()?.exits(1)?;
    assert!(shown.contains("破れた  stranger_release"), "{shown}");
    Ok(())
}

#[test]
fn a_failure_that_is_not_reproduced_is_undecided() -> Result<()> {
    let place = Place::new()?;
    let script = r#"grep -q 確かめている stderr || release() { rm -f "$lock"; reply yes; }; serve"#;
    let arguments = "run --server none --scenario stranger_release --history history.json";
    assert!(place.shell(arguments, script)?.end()?.exits(3)?.contains("再現しなかった"));
    fs::write(place.path("old.json"), r#"{"results":[]}"#)?;
    place.run("judge history.json --expect old.json")?.exits(3).map(drop)
}

#[test]
fn wrap_tells_a_command_that_locks_from_one_that_does_not() -> Result<()> {
    let locks = r#"mkdir {dir}/{name} || exit; trap '' TERM; {command}; rmdir {dir}/{name}"#;
    each(&[(&["/bin/sh", "-c", locks][..], 0), (&["env"], 1)], |place, (command, code)| {
        let command = place.command("wrap --server none --scenario basic --ttl 10000 --", command);
        place.start(command)?.end()?.exits(*code).map(drop)
    })
}
