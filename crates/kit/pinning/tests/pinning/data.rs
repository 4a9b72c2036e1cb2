//! 固定したデータの読み書き。

use chart::{Lane, LaneKind, TimeUnit, Timeline};
use pinning::{Figure, Provenance, check_sources, lines, pin, read};

#[test]
fn only_the_same_data_is_accepted() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("a.json"), "[1]\r\n").unwrap();
    let root = folder.path().to_string_lossy().into_owned();
    assert!(pin(&root, "a.json", "[1]\n").is_ok());
    assert!(pin(&root, "none/b.json", "[1]\n").is_err());
    // データを作り直すときは、違うものも受け入れる。
    let is_updating = std::env::var("INSTA_UPDATE").is_ok_and(|how| how == "always");
    assert_eq!(pin(&root, "a.json", "[2]\n").is_ok(), is_updating);
}

/// 一覧のチェックサムは、`printf 'INCR\n' | cksum` の出力である。
#[test]
fn a_changed_source_is_named_with_the_renewing_command() {
    let folder = tempfile::tempdir().unwrap();
    let [code, list] =
        ["a.lua", "a.sources"].map(|it| folder.path().join(it).display().to_string());
    std::fs::write(&list, format!("4241811079 5 {code}\n")).unwrap();
    std::fs::write(&code, "INCR\r\n").unwrap();
    assert!(check_sources(&list, "renew").is_ok());
    std::fs::write(&code, "DECR\n").unwrap();
    let error = check_sources(&list, "renew").unwrap_err().to_string();
    assert!(error.starts_with(&code) && error.ends_with("\n  renew"), "{error}");
}

#[test]
fn a_changed_value_is_named_even_if_the_text_does_not_show_it() {
    let figure = |left: &str| {
        let mut timeline =
            Timeline::new("題", TimeUnit::Seconds, vec![Lane::new("A", LaneKind::Actor)]);
        timeline.steps[0].fact("残り", left);
        Figure::timeline("lease", Provenance::Model, timeline)
    };
    let folder = tempfile::tempdir().unwrap();
    let changes = |left| figure(left).changes(&folder.path().to_string_lossy(), "demo", "a_test");
    assert_eq!(changes("3"), "", "初めて固定する図には、比べるデータがない");

    let snapshots = folder.path().join("tests/snapshots");
    std::fs::create_dir_all(&snapshots).unwrap();
    std::fs::write(snapshots.join("lease.snap.data"), figure("3").data("demo", "a_test")).unwrap();
    assert_eq!(figure("3").text(), figure("5").text());
    assert_eq!(changes("3"), "");
    assert_eq!(
        changes("5"),
        "ページを描くデータが、1 か所で変わった(前 → 今)。\n  lease steps[0] facts 残り: \"3\" → \"5\"\n"
    );
}

#[test]
fn one_item_takes_one_line_and_is_read_back() {
    let text = lines(&[1, 2]).unwrap();
    assert_eq!(text, "[\n  1,\n  2\n]\n");
    assert_eq!(read::<Vec<u8>>("a.json", &text).unwrap(), [1, 2]);
    let error = read::<Vec<u8>>("a.json", "[-1]").unwrap_err().to_string();
    assert_eq!(
        error,
        "a.json を読み戻せない。\
         git restore で戻すか、記録を取るテストに INSTA_UPDATE=always をつけて作り直す。"
    );
}

/// 知らせは cargo を通さずに書かれるので、このテストを子プロセスで動かして読む。
#[test]
fn a_renewing_command_is_announced_once() {
    if std::env::var_os("ANNOUNCING").is_some() {
        return ["renew-a", "renew-b", "renew-a"].into_iter().for_each(pinning::shows_a_record);
    }
    let mut child = std::process::Command::new(std::env::current_exe().unwrap());
    child.arg("a_renewing_command_is_announced_once").env("ANNOUNCING", "1");
    let text = String::from_utf8(child.output().unwrap().stdout).unwrap();
    assert_eq!(["renew-a", "renew-b"].map(|it| text.matches(it).count()), [1, 1], "{text}");
}
