//! 本をビルドする。

use anyhow::Result;

use crate::fixture::Fixture;

/// 図、表、コマンド、値を `demo.md` に置き、`other.md` から参照する。
#[test]
fn every_directive_becomes_a_page() -> Result<()> {
    let book = Fixture::demo()?;
    // `{{#command}}` は、コマンドを実行せずに、この記録から出力を読む。
    book.write(
        "tests/snapshots/commands__cargo-test-p-demo.snap",
        "---\nsource: a\nexpression: b\n---\nテスト 1 件\n\nok\n",
    )?;
    book.write(
        "book/demo.md",
        "# 見本\n\n\
         {{#timeline demo::gc_pause A の \"書き込み\" は 1 < 2 で拒否}}\n\n\
         {{#timeline again 2 つ目の図}}\n\n\
         {{#table ways 方法を比べる}}\n\n\
         {{#command cargo test -p demo}}\n\n\
         時刻 {{=gc_pause 3 時刻}} に失効し、判定は「{{=demo::gc_pause 7 判定}}」、\
         値は `{{=gc_pause 7 値}}` である。\n\n\
         | 結果 |\n|---|\n| {{=ways フェンシング 有 結果}} |\n| {{=ways 2 2}} |\n",
    )?;
    book.write("book/other.md", "# 次\n\n{{#ref demo::again}}と{{#ref demo::ways}}を見る。\n")?;
    book.build()?;

    let page = book.page("demo.html")?;
    for expected in [
        // 時系列の図
        r#"<figure class="timeline" id="fig-demo-gc_pause" aria-label="図 1-1">"#,
        r#"<div class="tl-scroll" tabindex="0" role="group" aria-label="#,
        "<a class=\"fig-no\" href=\"#fig-demo-gc_pause\">図 1-1</a> A の \"書き込み\" \
         は 1 &lt; 2 で拒否<span class=\"provenance\" data-unsearched=\"\">(モデル)</span>\
         </figcaption><details class=\"its-test\" data-unsearched=\"\"><summary>テスト</summary>\
         <code>cargo test -p demo a_stale_write_is_refused -- --nocapture</code></details>\
         <details class=\"in-words\"><summary data-unsearched=\"\">図を言葉で読む</summary>",
        r#"<li><span class="t">0 秒</span> A がロックを取得した。"#,
        r##"<a class="fig-no" href="#fig-demo-again">図 1-2</a>"##,
        "</a> 2 つ目の図<",
        // 表
        r##"<a class="fig-no" href="#tbl-demo-ways">表 1-1</a>"##,
        "</a> 方法を比べる<",
        r#"<th scope="row">フェンシング 有</th><td>1 &lt; 2 で拒否</td>"#,
        // コマンドの出力
        "<pre class=\"command\" tabindex=\"0\"><code>$ cargo test -p demo\n\
         <span class=\"w\">テスト</span> 1 <span class=\"w\">件</span>\n\nok</code></pre>",
        // 文の中の値と、原稿の表の中の値
        r##"時刻 <a class="at tl-1" href="#fig-demo-gc_pause" data-at="3">10</a> に失効し、"##,
        "判定は「<a class=\"at tl-1\" href=\"#fig-demo-gc_pause\" data-at=\"7\">\
         拒否</a>」、",
        "値は <a class=\"at tl-1\" href=\"#fig-demo-gc_pause\" data-at=\"7\">\
         <code>95</code></a> である。",
        "<td>1 &lt; 2 で拒否</td>",
        "<td>受理</td>",
    ] {
        assert!(page.contains(expected), "{expected} がない:\n{page}");
    }

    let other = book.page("other.html")?;
    let links = "<a href=\"demo.html#fig-demo-again\">図 1-2</a>と<a \
                 href=\"demo.html#tbl-demo-ways\">表 1-1</a>を見る。";
    assert!(other.contains(links), "{other}");
    Ok(())
}

#[test]
fn a_figure_may_stand_at_home_and_on_one_other_page() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/demo.md", "{{#timeline gc_pause 図}}\n")?;
    book.write("book/other.md", "{{#timeline demo::gc_pause 図}}\n\n{{#ref demo::gc_pause}}\n")?;
    book.build()?;
    assert!(book.page("demo.html")?.contains(r#"id="fig-demo-gc_pause""#));

    // 2 つ目の図の id にはページの名前がつき、参照は同じページの図を指す。
    let other = book.page("other.html")?;
    assert!(other.contains(r#"id="fig-demo-gc_pause-other""#), "{other}");
    assert!(other.contains(r##"<a href="#fig-demo-gc_pause-other">図 2-1</a>"##), "{other}");
    Ok(())
}

#[test]
fn a_run_that_only_a_cell_points_to_gets_a_page_outside_the_chapters() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/demo.md", "# 見本\n\n{{#table linked 表}}\n\n{{#timeline gc_pause 図}}\n")?;
    book.build()?;

    // セルは、原稿にある図にはページの中で、ない図には実行のページへリンクする。
    let page = book.page("demo.html")?;
    assert!(page.contains(r##"href="#fig-demo-gc_pause"><span class="sign""##), "{page}");
    assert!(page.contains(r#"href="runs/demo-linked-1.html#fig-demo-again""#), "{page}");

    // 原稿にない `again` だけが実行のページに載る。そのページは、印刷にも目次にも入らない。
    let runs = book.page("runs/demo-linked-1.html")?;
    for expected in [
        "<title>表 1-1 のもとになった実行 - 小さな本</title>",
        "<h2>リース / 遅延</h2>",
        r#"<a href="../demo.html#tbl-demo-linked">表 1-1 に戻る</a>"#,
        r#"id="fig-demo-again""#,
    ] {
        assert!(runs.contains(expected), "{expected} がない:\n{runs}");
    }
    assert!(!runs.contains("fig-demo-gc_pause"), "原稿に置いた図が、もう一度載っている");
    assert!(!book.page("print.html")?.contains(r#"id="fig-demo-again""#));
    assert!(!book.page("toc.html")?.contains("runs/"));

    // 表を消すと、実行のページも消える。
    book.write("book/demo.md", "# 見本\n")?;
    book.build()?;
    assert!(book.page("runs/demo-linked-1.html").is_err(), "要らなくなったページが残っている");
    Ok(())
}

#[test]
fn the_same_sources_give_the_same_book() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/demo.md", "# 見本\n\n{{#timeline gc_pause 図}}\n")?;
    book.build()?;
    let first = book.page("print.html")?;
    book.build()?;
    assert_eq!(first, book.page("print.html")?);
    assert!(!first.contains("__workbook"), "再読み込みのスクリプトが本に入っている");
    Ok(())
}

#[test]
fn a_failed_build_keeps_the_last_book() -> Result<()> {
    let book = Fixture::demo()?;
    book.build()?;
    let good = book.page("demo.html")?;
    // 原稿を読む前・ビルドする途中・ビルドしたあとの検査で失敗させる。
    for broken in ["{{#timeline demo::nothing 図}}\n", "{{#include no.rs}}\n", "[x](no.md)\n"] {
        book.refusal(broken)?;
        assert_eq!(good, book.page("demo.html")?);
    }

    // 失敗のあとでも、原稿を直せばビルドできる。
    book.write("book/demo.md", "# 直した\n")?;
    book.build()?;
    assert!(book.page("demo.html")?.contains("直した"));
    Ok(())
}

#[test]
fn a_folder_left_behind_by_renumbering_hides_no_chapter() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("crates/chapters/01-demo/tests/.DS_Store", "")?;
    book.write("book/demo.md", "# 見本\n\n{{#timeline gc_pause 図}}\n")?;
    book.build()
}
