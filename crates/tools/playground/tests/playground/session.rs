//! アドレスの読み方、ヒント、判定。

use anyhow::{Context as _, Result};
use playground::{Advice, Error, Session, View, answer};

/// パズル `zombie` を、あと 2 手で壊せる局面。
const ALMOST: &str = "zombie/acquire-A.read-A.pause-A.wait.acquire-B.read-B.write-B";

/// `address` の局面。
fn view(address: &str) -> Result<View> {
    Ok(Session::open(address)?.view()?)
}

/// `address` の局面から先を探索したヒント。
fn advise(address: &str) -> Result<Advice> {
    Ok(Session::open(address)?.advise())
}

#[test]
fn an_address_that_is_cut_off_opens_its_longest_valid_beginning() -> Result<()> {
    // パズルの名前より後ろの、すべての位置で切ってみる。
    for end in "zombie".len()..=ALMOST.len() {
        let (kept, dropped) = ALMOST.split_at(end);
        let opened = view(kept)?;
        // 手の境目で切れたなら、すべて開ける。名前の途中なら、その手を捨てて知らせる。
        let whole = kept.trim_end_matches(['/', '.']);
        let is_between_moves =
            kept != whole || dropped.is_empty() || dropped.starts_with(['/', '.']);
        let before = kept.rsplit_once(['/', '.']).map_or(kept, |(before, _)| before);
        assert_eq!(opened.address, if is_between_moves { whole } else { before }, "{kept}");
        assert_eq!(opened.notice.is_none(), is_between_moves, "{kept}");
    }
    Ok(())
}

#[test]
fn a_run_ends_after_sixty_moves_however_long_its_address_is() -> Result<()> {
    // この手は、何度でも続けて打てる。
    let repeated = |count| format!("raft-stale-log/{}", "send-N1-N2-0-answered.".repeat(count));
    let opened = view(&repeated(10_000))?;
    assert_eq!((opened.position.played.len(), opened.position.moves.len()), (60, 0));
    assert!(opened.notice.is_some_and(|it| it.contains("61 手目からあと")));
    assert!(opened.stuck.is_some_and(|it| it.contains("60 手まで")));

    // あと 1 手では壊せないので、ヒントは手順ではなく上限を伝える。
    let advice = advise(&repeated(59))?;
    assert!(advice.hints[0].contains("60 手まで") && advice.next.is_none(), "{advice:?}");
    Ok(())
}

#[test]
fn an_unknown_setting_falls_back_to_the_default_and_says_so() -> Result<()> {
    let default = view("release-check")?;
    assert_eq!(default.notice, None);
    for address in ["release-check~release=gone", "release-check~gone=token", "release-check~"] {
        let opened = view(address)?;
        assert_eq!(opened.address, default.address);
        assert!(opened.notice.is_some_and(|it| it.contains("既定に戻した")), "{address}");
    }
    Ok(())
}

#[test]
fn a_notice_tells_both_an_unknown_setting_and_an_impossible_move() -> Result<()> {
    // 止まっていない A は再開できないので、2 手目は打てない。
    let opened = view("release-check~gone=1/acquire-A.resume-A.pause-A")?;
    assert_eq!(opened.position.played.len(), 1, "打てない手のあとは、打てる手も捨てる");
    let both = opened.notice.unwrap_or_default();
    assert!(both.contains("既定に戻した") && both.contains("2 手目からあと"), "{both}");
    Ok(())
}

#[test]
fn no_answer_quotes_what_it_could_not_read() {
    const MARKUP: &str = "<img src=x onerror=alert(1)>\u{1b}";
    // @ のところに、`MARKUP` を入れる。
    let places = ["@", "zombie/@", "zombie~@", "zombie~@=@/acquire-A.@", "release-check~release=@"];
    for verb in ["view", "advise", "judge", "slide", "@"] {
        for place in places {
            let reply = answer(&format!("{verb} {place}").replace('@', MARKUP));
            assert!(
                reply.starts_with("{\"") && !reply.contains("onerror"),
                "{verb} {place}: {reply}"
            );
        }
    }
    assert_eq!(Session::open(MARKUP).err(), Some(Error::UnknownLevel));
}

#[test]
fn hints_tell_the_distance_then_the_next_move_then_the_rest() -> Result<()> {
    let advice = advise(ALMOST)?;
    let hints = [
        "ここから、あと 2 手で壊せる。",
        "次の手は「A: 再開する」である。",
        "残りの手順は、「A: 再開する」→「A: 97 を書く」である。",
    ];
    assert_eq!(advice.hints, hints);
    assert_eq!((advice.next.as_deref(), advice.dead_end), (Some("resume-A"), None));
    Ok(())
}

#[test]
fn a_win_names_its_step_and_ends_the_game() -> Result<()> {
    // `ALMOST` の 7 手に 2 手を足すので、9 手目で破れる。
    let address = format!("{ALMOST}.resume-A.write-A");
    let won = view(&address)?;
    assert!(won.breach.is_some_and(|it| it.step == 9 && it.sentence.starts_with("9 手目で")));
    assert_eq!((won.position.moves.len(), won.stuck), (0, None));
    assert_eq!(won.undo, Some(format!("{ALMOST}.resume-A")));
    assert_eq!(advise(&address)?, Advice::default());
    Ok(())
}

#[test]
fn a_harm_that_is_not_the_goal_is_told_and_leads_to_its_chapter() -> Result<()> {
    // (最後の手で害の起きる局面, 文の一部, 扱うページ)
    for (address, told, page) in [
        (
            "forgetful/acquire-A.read-A.pause-A.wait.acquire-B.read-B.restart-store\
             .resume-A.write-A.write-B",
            "正しくは 92 で、A の 3 個が消えた",
            "read-modify-write",
        ),
        (
            "last-token/acquire-A.read-A.pause-A.wait.acquire-B.read-B.resume-A.write-A.write-B",
            "A の 3 個が消えた",
            "read-modify-write",
        ),
        (
            "two-servers~design=wait/acquire-A-N1.fail.promote.tick.tick.tick.acquire-B-N2",
            "トークンが増えなかった",
            "restart",
        ),
    ] {
        let found = view(address)?;
        assert_eq!((found.notice, found.breach), (None, None), "{address}");
        let discovery = found.discovery.context(address)?;
        assert!(discovery.sentence.contains(told), "{discovery:?}");
        assert_eq!(discovery.page, Some(page));
        assert_eq!(view(&found.undo.context(address)?)?.discovery, None, "{address}");
    }
    // 目標の害は、別の壊し方ではない。
    assert_eq!(view(&format!("{ALMOST}.resume-A.write-A"))?.discovery, None);
    Ok(())
}

/// 持ち主が 1 回しかない書き込みを済ませると、あとから届く古い書き込みがなくなる。
#[test]
fn a_dead_end_names_the_move_that_lost_and_rewinds_to_just_before_it() -> Result<()> {
    let lost = "zombie/acquire-A.read-A.write-A";
    for address in [lost.to_owned(), format!("{lost}.pause-A.wait")] {
        let advice = advise(&address)?;
        let end = advice.dead_end.context("行き止まりでない")?;
        assert!(end.sentence.starts_with("もう目標には届かない。3 手目の「"), "{}", end.sentence);
        assert_eq!((end.rewind.as_str(), advice.next), ("zombie/acquire-A.read-A", None));
    }
    // まだ壊せる局面では、ふつうの 3 つのヒントが出る。
    assert_eq!(advise("zombie/acquire-A")?.hints.len(), 3);
    Ok(())
}

#[test]
fn a_design_that_was_never_breakable_tells_no_dead_end() -> Result<()> {
    for address in ["sandbox~step=5", "sandbox~step=5/acquire-A.read-A.write-A"] {
        let advice = advise(address)?;
        assert_eq!((advice.dead_end, advice.next), (None, None));
    }
    Ok(())
}

#[test]
fn a_verdict_is_about_the_design_and_not_about_the_moves_played() -> Result<()> {
    let judge = |address| Session::open(address).map(|it| it.judge());
    // 行き止まりの局面で尋ねても、初期状態からの最短の手数(9 手)を答える。
    let broken = judge("zombie/acquire-A.read-A.write-A")?;
    assert_eq!((broken.holds, broken.par), (false, Some(9)));
    assert_eq!(broken, judge("zombie")?);

    // 設定を変えれば、判定も変わる。
    assert!(judge("release-check~release=name")?.sentence.starts_with("この設計は、最短"));
    let proved = judge("release-check~release=token")?;
    assert_eq!((proved.holds, proved.par, proved.attack), (true, None, None));
    Ok(())
}
