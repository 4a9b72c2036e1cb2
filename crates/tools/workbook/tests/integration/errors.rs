//! 原稿や設定に誤りがあるときのビルド。エラーメッセージは、何が起きたかと、どう直すかを述べる。

use anyhow::Result;

use crate::fixture::{BOOK_TOML, Fixture, THEME_FILES};

#[test]
fn a_name_that_leads_nowhere_comes_with_its_remedy() -> Result<()> {
    let book = Fixture::demo()?;
    assert_eq!(
        book.refusal("{{#timeline demo::gc_pouse 図}}\n")?,
        "本をビルドできない: book/demo.md: demo::gc_pouse という筋書きはない。\
         近い名前は demo::gc_pause \
         である。足したばかりなら、先に章のテストで固定する。"
    );
    assert_eq!(
        book.refusal("{{#table demo::gc_pause 表}}\n")?,
        "本をビルドできない: book/demo.md: demo::gc_pause は表ではなく筋書きである。\
         {{#timeline}} で置く。"
    );
    assert_eq!(
        book.refusal("{{#ref demo::gc_pause}}\n")?,
        "本をビルドできない: book/demo.md: {{#ref demo::gc_pause}}: demo::gc_pause \
         は本のどこにも置かれていない。どこかに {{#timeline demo::gc_pause キャプション}} を書く。"
    );
    Ok(())
}

#[test]
fn a_figure_twice_away_from_home_names_both_places() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/SUMMARY.md", "- [見本](demo.md)\n- [次](other.md)\n- [三](third.md)\n")?;
    book.write("book/other.md", "{{#timeline demo::gc_pause 図}}\n")?;
    book.write("book/third.md", "{{#timeline demo::gc_pause 図}}\n")?;
    assert_eq!(
        book.failure()?,
        "本をビルドできない: book/third.md: 図 demo::gc_pause が book/other.md と book/third.md \
         の 2 か所にある。片方を消して {{#ref demo::gc_pause}} で指す。"
    );
    Ok(())
}

#[test]
fn an_unknown_step_or_field_lists_what_exists() -> Result<()> {
    let book = Fixture::demo()?;
    let told = book.refusal("{{=gc_pause 99 時刻}}\n")?;
    assert!(told.contains("{{=gc_pause 99 時刻}}: 手 99 はない。手は 0 から "), "{told}");
    let told = book.refusal("{{=gc_pause 1 色}}\n")?;
    assert!(told.contains("色 という項目はない。使えるのは 時刻、判定、つもり、"), "{told}");
    let told = book.refusal("{{=gc_pause 1 判定}}\n")?;
    assert!(told.ends_with("手 1 に判定はない。ほかの手か項目を指す"), "{told}");
    Ok(())
}

#[test]
fn a_damaged_or_missing_snapshot_is_reported() -> Result<()> {
    let book = Fixture::demo()?;
    let remedy = "。git restore で戻すか、INSTA_UPDATE=always cargo test -p demo で固定し直す。";
    let path = "crates/chapters/demo/tests/snapshots/gc_pause.snap.data";
    let whole = std::fs::read_to_string(book.path(path))?;
    // マージの衝突で、見出しかデータが壊れた時系列。
    for damaged in [format!("<<<<<<< HEAD\n{whole}"), format!("{whole}>>>>>>> main\n")] {
        book.write(path, &damaged)?;
        let told = book.refusal("{{#timeline gc_pause 図}}\n")?;
        assert!(
            told.contains("gc_pause.snap.data が壊れている") && told.ends_with(remedy),
            "{told}"
        );
    }

    // 消えた時系列。
    std::fs::remove_file(book.path(path))?;
    let told = book.failure()?;
    assert!(told.ends_with("先に章のテストで固定する。"), "{told}");
    Ok(())
}

#[test]
fn a_missing_output_is_reported() -> Result<()> {
    let book = Fixture::demo()?;
    let told = book.refusal("{{#command cargo test -p x}}\n")?;
    assert!(
        told.contains("cargo test -p x の出力の記録 tests/snapshots/commands__cargo-test-p-x.snap"),
        "{told}"
    );
    assert!(told.contains("cargo test -p tests --test commands"), "{told}");
    Ok(())
}

#[test]
fn a_missing_theme_file_is_named() -> Result<()> {
    for path in THEME_FILES {
        let book = Fixture::demo()?;
        std::fs::remove_file(book.path(path))?;
        // セルの指す実行のページがあると、再生のスクリプトも読む。
        let told = book.refusal("{{#table linked 表}}\n")?;
        assert!(told.contains(&format!("{path} を読めない")), "{told}");
    }
    Ok(())
}

#[test]
fn a_missing_anchor_is_reported() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/a.rs", "fn f() {}\n")?;
    assert_eq!(
        book.refusal("```rust\n{{#include a.rs:one}}\n```\n")?,
        "本をビルドできない: book/demo.md: a.rs に ANCHOR: one がない。\
         アンカーの名前を直すか、ファイルに足す。"
    );
    Ok(())
}

#[test]
fn a_warning_stops_the_build() -> Result<()> {
    let book = Fixture::demo()?;
    // 差し込むファイルがない。
    let told = book.refusal("```rust\n{{#include no.rs}}\n```\n")?;
    assert!(told.starts_with("mdBook が警告を出したので、本をビルドしない。"), "{told}");
    assert!(told.contains("no.rs"), "{told}");

    // HTML の要素が閉じていない。
    let told = book.refusal("# 見本\n\n<details>\n\n## 次\n")?;
    assert!(told.contains("`<details>` found in `demo.md`"), "{told}");

    // どこからも参照されない脚注がある。
    let told = book.refusal("注[^一]\n\n[^一]: 一\n\n[^二]: 指されない\n")?;
    assert!(told.starts_with("mdBook が警告を出したので、本をビルドしない。"), "{told}");
    Ok(())
}

#[test]
fn what_is_left_open_is_reported_with_its_line() -> Result<()> {
    let book = Fixture::demo()?;
    assert_eq!(
        book.refusal("# 見本\n\n```rust\nf();\n\n## 次\n")?,
        "本をビルドできない: book/demo.md: 3 行目の ``` が閉じていない。\
         コードの終わりに ``` の行を足す。"
    );
    Ok(())
}

#[test]
fn a_broken_link_stops_the_build() -> Result<()> {
    let book = Fixture::demo()?;
    let told = book.refusal("[次](other.md#ない見出し)\n")?;
    assert!(
        told.contains(
            "demo.md: リンク「other.html#ない見出し」が切れている。\
             other.md に #ない見出し がないので"
        ),
        "{told}"
    );
    Ok(())
}

#[test]
fn stray_emphasis_stops_the_build() -> Result<()> {
    let book = Fixture::demo()?;
    // CommonMark は、文字と括弧にはさまれた `**` を、強調の区切りとみなさない。
    let told = book.refusal("要は**「持つ」**ことである。\n")?;
    assert!(
        told.contains("demo.md: 「要は**「持つ」**ことである。」に ** が残っている。"),
        "{told}"
    );
    Ok(())
}

#[test]
fn a_wrong_setting_is_reported() -> Result<()> {
    let book = Fixture::demo()?;
    // mdBook の受け付けないキーがある。
    book.write("book.toml", &BOOK_TOML.replace("smart-punctuation", "curly-quotes"))?;
    let told = book.failure()?;
    assert!(told.starts_with("book.toml の [output.html] に誤りがある。"), "{told}");
    assert!(told.contains("curly-quotes"), "{told}");

    // TOML として読めない。
    book.write("book.toml", "[book\n")?;
    assert!(book.failure()?.starts_with("book.toml を読めない。"));
    Ok(())
}

/// ビルドの出力先は丸ごと消されるので、`build-dir` の設定には従わない。
#[test]
fn a_build_dir_that_names_the_sources_is_ignored() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book.toml", &BOOK_TOML.replace("target/book", "book"))?;
    book.build()?;
    assert!(book.path("book/demo.md").exists());
    Ok(())
}

#[test]
fn a_chapter_without_a_file_is_reported() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/SUMMARY.md", "- [見本](demo.md)\n- [ない](no.md)\n")?;
    let told = book.failure()?;
    assert!(told.starts_with("本をビルドできない: ") && told.contains("no.md"), "{told}");
    Ok(())
}
