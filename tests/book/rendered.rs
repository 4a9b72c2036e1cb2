//! ビルドしたページの検査。図・表・コマンドが記録と 1 語も違わないことと、
//! リンク、外部からの読み込み、予想の選択の並びが、本の決まりに従うことを確かめる。
//!
//! ページと記録を読む関数、図や表ごとのテスト、すべてのページにかける検査の順に並ぶ。

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::LazyLock;

use anyhow::{Context as _, Result, anyhow};
use chart::{Frame, Timeline};
use scraper::{ElementRef, Html, Selector};
use serde_json::{Value, json};
use snapshot_format::ContentKind;
use tests::{crate_dir, read, root};
use workbook::library::{Item, Library, chapters};
use workbook::preprocess::commands;
use workbook::preprocess::directives::{self, Directive};
use workbook::site::build;

/// ビルドしたページの置き場所。テストごとにビルドし直さない。
fn built() -> Result<&'static PathBuf> {
    static BUILT: LazyLock<Result<PathBuf>> = LazyLock::new(|| build::build(&root()));
    BUILT.as_ref().map_err(|error| anyhow!("{error:#}"))
}

/// ビルドしたページの HTML。`name` は、拡張子を除いたパスである。
fn source(name: &str) -> Result<String> {
    let path = built()?.join(format!("{name}.html"));
    std::fs::read_to_string(&path).with_context(|| path.display().to_string())
}

/// 絵を除いたページ。要素の大半は絵の中にあり、それは [`figure`] で 1 枚ずつ読む。
fn page(name: &str) -> Result<Html> {
    let source = source(name)?;
    // `<svg` で区切った断片のそれぞれから、`</svg>` までを捨てる。
    let pieces = source.split("<svg");
    let outside = pieces.map(|piece| piece.split_once("</svg>").map_or(piece, |(_, after)| after));
    Ok(Html::parse_document(&outside.collect::<String>()))
}

/// 表のセルだけが指す実行を載せたページの、拡張子を除いたパス。
fn run_pages() -> Result<Vec<String>> {
    // そのような実行が 1 つもなければ、ディレクトリもない。
    let files = std::fs::read_dir(built()?.join("runs")).into_iter().flatten().flatten();
    let names = files.map(|file| file.file_name().to_string_lossy().into_owned());
    Ok(names.filter_map(|name| Some(format!("runs/{}", name.strip_suffix(".html")?))).collect())
}

/// 本文のページと、実行を載せたページの、拡張子を除いたパス。
fn all_pages() -> Result<Vec<String>> {
    let written = tests::pages()?.into_iter().map(|(name, _)| name.replace(".md", ""));
    Ok(written.filter(|name| name != "SUMMARY").chain(run_pages()?).collect())
}

/// `source` から、`tag` の要素を文字列のまま切り出す。同じ要素の入れ子は扱わない。
fn cut_out(source: &str, tag: &str) -> Result<Vec<String>> {
    let close = format!("</{tag}>");
    let element = |rest: &str| {
        let (inside, _) = rest.split_once(&close).context("閉じていない要素がある")?;
        Ok(format!("<{tag}{inside}{close}"))
    };
    source.split(&format!("<{tag}")).skip(1).map(element).collect()
}

/// すべての図と表の、id と HTML。
fn figures() -> Result<BTreeMap<String, String>> {
    let mut figures = BTreeMap::new();
    for name in all_pages()? {
        for html in cut_out(&source(&name)?, "figure")? {
            // 最初の id は、`<figure>` 自身のものである。
            let id = html.split(" id=\"").nth(1).and_then(|it| it.split('"').next());
            figures.insert(id.unwrap_or_default().to_owned(), html);
        }
    }
    Ok(figures)
}

/// `all` のうち、`id` の図か表。
/// ほかのページにだけ置いたものは、id のあとにそのページの名前がついている。
fn placed<'a, T>(all: &'a BTreeMap<String, T>, id: &str) -> Result<&'a T> {
    let prefix = format!("{id}-");
    let visiting = || all.iter().find(|(own, _)| own.starts_with(&prefix)).map(|(_, it)| it);
    all.get(id).or_else(visiting).with_context(|| format!("{id} がない"))
}

/// `id` の図か表の HTML。
fn figure_source(id: &str) -> Result<&'static String> {
    static ALL: LazyLock<Result<BTreeMap<String, String>>> = LazyLock::new(figures);
    placed(ALL.as_ref().map_err(|error| anyhow!("{error:#}"))?, id)
}

/// 図や表として置いたか。デモにだけ出る筋書きは、デモのテストが確かめる。
/// どこにもないものは、`agreement.rs` が見つける。
fn is_placed(id: &str) -> bool {
    figure_source(id).is_ok()
}

/// `id` の図か表を、絵も含めて解析したもの。
fn figure(id: &str) -> Result<Html> {
    Ok(Html::parse_fragment(figure_source(id)?))
}

/// すべての章の図と表。読むのは 1 回だけである。
fn library() -> Result<&'static Library> {
    static LIBRARY: LazyLock<Result<Library>> = LazyLock::new(|| Library::read(&root()));
    LIBRARY.as_ref().map_err(|error| anyhow!("{error:#}"))
}

/// 種類が `kind` の、すべての図や表。
fn items(kind: ContentKind) -> Result<impl Iterator<Item = &'static Item>> {
    Ok(library()?.items().filter(move |item| item.entry.kind == kind))
}

/// CSS のセレクターを解析する。
fn select(selector: &str) -> Result<Selector> {
    Selector::parse(selector).map_err(|error| anyhow!("{error}"))
}

/// `within` の中で、`selector` に合う初めの要素。
fn first_in<'a>(within: ElementRef<'a>, selector: &str) -> Result<ElementRef<'a>> {
    within.select(&select(selector)?).next().with_context(|| format!("{selector} がない"))
}

/// 要素の名前と属性と文字を、空白によらない形に並べる。
fn shape(element: ElementRef<'_>) -> Vec<String> {
    let mut shape = Vec::new();
    for node in element.descendants() {
        if let Some(element) = node.value().as_element() {
            let mut attributes: Vec<String> =
                element.attrs().map(|(name, value)| format!("{name}={value}")).collect();
            attributes.sort();
            shape.push(format!("<{} {}>", element.name(), attributes.join(" ")));
        }
        if let Some(text) = node.value().as_text() {
            shape.extend(text.split_whitespace().map(str::to_owned));
        }
    }
    shape
}

/// `within` の中で `selector` に合う要素の、それぞれの [`shape`]。
fn shapes_in(within: ElementRef<'_>, selector: &str) -> Result<Vec<Vec<String>>> {
    Ok(within.select(&select(selector)?).map(shape).collect())
}

/// 文字列の `source` を解析して、[`shapes_in`] にかける。
fn shapes_of(source: &str, selector: &str) -> Result<Vec<Vec<String>>> {
    shapes_in(Html::parse_fragment(source).root_element(), selector)
}

/// 要素の中の文字を、隠れたものも含めてつないだもの。
fn words(element: ElementRef<'_>) -> String {
    element.text().collect()
}

/// 文節で折る文の文字。文節の中の折れない空白は、ふつうの空白に戻す。
fn phrased_words(element: ElementRef<'_>) -> String {
    words(element).replace('\u{a0}', " ")
}

/// `hidden` の要素を除いた文字。セルでは、狭いところでだけ見せる列の見出しが除かれる。
fn shown_words(element: ElementRef<'_>) -> String {
    let texts = element.descendants().filter_map(|node| Some((node, node.value().as_text()?)));
    let shown = texts.filter(|(node, _)| {
        let mut above = node.ancestors().filter_map(|above| above.value().as_element());
        !above.any(|element| element.attr("hidden").is_some())
    });
    shown.map(|(_, text)| text.to_string()).collect()
}

/// 図に埋め込まれたデータ。
fn embedded(figure: ElementRef<'_>) -> Result<Vec<Value>> {
    Ok(serde_json::from_str(&words(first_in(figure, "script.frames")?))?)
}

/// 固定した図のデータ。ページの図と数は、ここから描いたものと同じでなければならない。
struct Pinned {
    item: &'static Item,
    timeline: Timeline,
    frames: Vec<Frame>,
}

impl Pinned {
    fn read(item: &'static Item) -> Result<Pinned> {
        let timeline = item.timeline()?.clone();
        Ok(Pinned { item, frames: timeline.frames(), timeline })
    }

    fn id(&self) -> String {
        self.item.id()
    }

    /// 横の図と縦の図。
    fn drawn(&self) -> [String; 2] {
        [self.timeline.horizontal(), self.timeline.vertical()]
    }
}

/// `item` を固定したファイルの中身。
fn snapshot(item: &Item) -> Result<String> {
    let file = format!("tests/snapshots/{}.snap.data", item.entry.name);
    Ok(std::fs::read_to_string(crate_dir(&item.chapter)?.join(file))?)
}

/// すべての章の、すべての時系列。
fn all_pinned() -> Result<&'static Vec<Pinned>> {
    static ALL: LazyLock<Result<Vec<Pinned>>> =
        LazyLock::new(|| items(ContentKind::Timeline)?.map(Pinned::read).collect());
    ALL.as_ref().map_err(|error| anyhow!("{error:#}"))
}

#[test]
fn every_figure_is_drawn_from_its_pinned_data() -> Result<()> {
    // 図を拾い損ねて、何も確かめずに通るのを防ぐ。
    assert!(all_pinned()?.iter().any(|it| is_placed(&it.id())));
    for pinned in all_pinned()?.iter().filter(|it| is_placed(&it.id())) {
        let id = pinned.id();
        let drawn = pinned.drawn();
        assert!(drawn.iter().all(|svg| svg.starts_with("<svg")), "{id}");

        let source = figure_source(&id)?;
        let shown = cut_out(source, "svg")?.into_iter().map(|svg| respelled(&svg));
        // HTML の解析は重いので、つづりが違うときにだけ、要素に分けて比べる。
        if !shown.eq(drawn.iter().map(|svg| respelled(svg))) {
            assert_eq!(shapes_of(source, "svg")?, shapes_of(&drawn.concat(), "svg")?, "{id}");
        }
    }
    Ok(())
}

/// mdBook が書き直すときに変わるつづりを、そろえたもの。
fn respelled(svg: &str) -> String {
    svg.trim().replace('\n', " ").replace(" />", "/>").replacen("viewBox", "viewbox", 1)
}

#[test]
fn every_demo_is_the_snapshots_of_its_two_stories() -> Result<()> {
    let mut seen = 0;
    for (name, text) in tests::pages()? {
        let stem = name.trim_end_matches(".md");
        for found in directives::scan(&text)? {
            let Directive::Demo { off, on, lessons, .. } = found.directive else { continue };
            seen += 1;
            let id = format!("demo-{stem}");
            let html = figure(&id)?;

            // データも絵も、筋書きごとに 1 つずつ、`off`、`on` の順に並ぶ。
            let data = embedded(html.root_element())?;
            let drawings: Vec<ElementRef<'_>> = html.select(&select(".tl-forms")?).collect();
            assert_eq!([data.len(), drawings.len()], [2, 2], "{id}");
            for (index, (story, other)) in [(off, on), (on, off)].into_iter().enumerate() {
                let pinned = story_of(story)?;
                assert_eq!(data[index]["frames"], json!(pinned.frames), "{story}");
                let down = pinned.timeline.vertical_beside(&story_of(other)?.timeline);
                let drawn = pinned.timeline.horizontal() + &down;
                let shown = shapes_in(drawings[index], "svg")?;
                assert_eq!(shown, shapes_of(&drawn, "svg")?, "{story}");
            }
            let takeaway = first_in(html.root_element(), ".takeaway")?;
            assert_eq!(phrased_words(takeaway), lessons.concat());
        }
    }
    assert!(seen > 0, "デモがない");
    Ok(())
}

/// 名前が `key`(`章::名前`)の筋書き。
fn story_of(key: &str) -> Result<&'static Pinned> {
    let pinned = all_pinned()?.iter().find(|it| it.item.key() == key);
    pinned.with_context(|| format!("{key} がない"))
}

/// セルを、記録と同じ形で書いたもの。リンクの行き先は、アドレス `#fig-章-名前` から読み戻す。
fn cell_words(cell: ElementRef<'_>) -> Result<String> {
    let mut text = shown_words(cell);
    // 記録では、結果の記号の後ろに空白がある。
    if let Some(sign) = cell.select(&select(".result > .sign")?).next().map(shown_words) {
        text = text.replacen(&sign, &format!("{sign} "), 1);
    }
    let Some(link) = cell.select(&select("a")?).next() else { return Ok(text) };

    let (_, id) = link.attr("href").and_then(|it| it.split_once('#')).context("行き先がない")?;
    // 先頭の `fig-` か `tbl-` を除く。
    let (_, id) = id.split_once('-').context("図か表のアドレスでない")?;
    // 章の名前にも `-` が入るので、いちばん長く一致する章を選ぶ。
    let chapters = chapters(&root())?;
    let owners = chapters.keys().filter(|chapter| id.starts_with(&format!("{chapter}-")));
    let chapter = owners.max_by_key(|chapter| chapter.len()).context("行き先の章がない")?;
    // 名前のあとには、置いたページの名前が `-` で続くことがある。
    let name = id[chapter.len() + 1..].split('-').next().unwrap_or_default();
    Ok(format!("{text} [{chapter}::{name}]"))
}

#[test]
fn every_table_is_its_snapshot() -> Result<()> {
    let cell = select("th, td")?;
    for item in items(ContentKind::Table)? {
        let chart::Table { header, rows } = item.table()?.clone();
        let rows = [vec![header], rows].concat();
        let html = figure(&item.id())?;
        let table = first_in(html.root_element(), "table")?;
        let shown = table.select(&cell).map(cell_words).collect::<Result<Vec<_>>>()?;
        assert_eq!(split_words(&shown), split_words(&rows.concat()), "{}", item.id());
    }
    Ok(())
}

/// 空白の違いを無視して比べられるよう、`cells` をセルごとに語に分ける。
fn split_words(cells: &[String]) -> Vec<Vec<&str>> {
    cells.iter().map(|cell| cell.split_whitespace().collect()).collect()
}

#[test]
fn every_drawing_is_its_snapshot() -> Result<()> {
    for item in items(ContentKind::Drawing)?.filter(|item| item.directive() != "diagram") {
        let id = item.id();
        let html = figure(&id)?;
        let drawing = html.root_element();
        let shown = shapes_in(drawing, "svg")?;

        // 絵は、広いところ用と狭いところ用が、この順に並ぶ。
        // 狭いところ(幅 324)に収まる絵は、1 つで両方を兼ねる。
        let narrow = shapes_in(drawing, "svg[width='324']:not(.gr-wide)")?;
        let wide = shapes_in(drawing, "svg.gr-wide:has(+ .gr-narrow)")?;
        let hidden = shapes_in(drawing, "svg.gr-narrow")?;
        assert_eq!(narrow.len(), 1, "{id}: 狭いところに収まる絵");
        assert_eq!(wide.len(), hidden.len(), "{id}: 広いところで、代わりに見せる絵");
        assert_eq!(shown, [wide, narrow].concat(), "{id}");

        // 絵も、添えた説明も、記録と同じである。
        let saved = snapshot(item)?;
        assert_eq!(shown, shapes_of(&saved, "svg")?, "{id}");
        for line in html.select(&select("li")?).map(words) {
            assert!(saved.contains(&line), "{id}: 「{line}」が記録にない");
        }
    }
    Ok(())
}

#[test]
fn every_diagram_shows_the_shapes_of_its_source() -> Result<()> {
    let parts = "svg > :not(title, desc)";
    for item in library()?.items().filter(|item| item.directive() == "diagram") {
        // 手で描いたファイルがなければ、章のコードが描いて固定したものである。
        let hand_drawn = read(&format!("book/diagrams/{}/{}.svg", item.chapter, item.entry.name));
        let source = hand_drawn.or_else(|_| snapshot(item))?;
        let shown = shapes_of(figure_source(&item.id())?, parts)?;
        assert!(!shown.is_empty(), "{}", item.key());
        assert_eq!(shown, shapes_of(&source, parts)?, "{}", item.key());
    }
    Ok(())
}

#[test]
fn no_directive_is_left_in_a_page() -> Result<()> {
    for name in all_pages()? {
        assert!(!source(&name)?.contains("{{"), "{name} に差し込みの指示が残っている");
    }
    Ok(())
}

/// 拡張子を除いたパスと、絵を除いたページ。
type Pages = BTreeMap<String, Html>;

/// ページの解析は重く、その結果はスレッドの間で渡せない。
/// そこで、すべてのページを読む検査は、1 つのテストで続けて行う。
#[test]
fn every_page_agrees_with_the_records_and_keeps_the_rules() -> Result<()> {
    let parse = |name: String| Ok((name.clone(), page(&name)?));
    let pages: Pages = all_pages()?.into_iter().map(parse).collect::<Result<_>>()?;

    // 図ごとの検査。
    let selector = select("figure")?;
    let elements = pages.values().flat_map(|html| html.select(&selector));
    let figures = elements.map(|it| (it.attr("id").unwrap_or_default().to_owned(), it)).collect();
    for pinned in all_pinned()?.iter().filter(|it| is_placed(&it.id())) {
        let figure = *placed(&figures, &pinned.id())?;
        the_figure_tells_its_pinned_data(figure, pinned)?;
        a_longer_figure_carries_its_pinned_frames(figure, pinned)?;
    }

    // ページごとの検査。出どころのほかは、原稿のあるページだけを見る。
    every_figure_and_table_shows_its_pinned_provenance(&pages)?;
    let written: Pages = pages.into_iter().filter(|(name, _)| !name.starts_with("runs/")).collect();
    every_linked_value_is_found_at_the_step_it_moves_its_figure_to(&written)?;
    no_value_is_linked_where_a_link_cannot_stand(&written)?;
    every_quoted_command_is_followed_by_its_saved_output(&written)?;
    a_solution_is_named_as_each_language_has_it(&written)?;
    no_page_asks_another_host_for_anything(&written)?;
    the_place_of_a_choice_does_not_tell_whether_it_is_right(&written)
}

/// 図に添えた言葉での説明と結末が、記録と同じである。
fn the_figure_tells_its_pinned_data(figure: ElementRef<'_>, pinned: &Pinned) -> Result<()> {
    let id = pinned.id();
    let timeline = &pinned.timeline;
    let told: Vec<String> = figure.select(&select("li")?).map(words).collect();
    let line = |frame: &Frame| {
        let effect = frame.impact.map(|it| format!("【{}: {}】", it.word(), frame.effect));
        format!("{} {}{}", timeline.when(frame.time), effect.unwrap_or_default(), frame.words)
    };
    // 最初のコマは初期状態なので、説明に並ばない。
    assert_eq!(told, pinned.frames.iter().skip(1).map(line).collect::<Vec<_>>(), "{id}");

    let outcome = first_in(figure, ".outcome")?;
    assert!(phrased_words(outcome).ends_with(&format!(": {}", timeline.outcome)), "{id}");
    // `outcome` でないほうのクラスは、害の有無を表す。
    let class = outcome.value().classes().find(|class| *class != "outcome");
    assert_eq!(class, timeline.impact().map(chart::Impact::class), "{id}");
    Ok(())
}

/// 一目で追える 3 手までの図には、1 手ずつ見せるコマを付けない。
fn a_longer_figure_carries_its_pinned_frames(
    figure: ElementRef<'_>,
    pinned: &Pinned,
) -> Result<()> {
    // コマは、初期状態の分だけ手より 1 つ多い。
    if pinned.frames.len() <= 4 {
        assert!(first_in(figure, ".frames").is_err(), "{}", pinned.id());
        return Ok(());
    }
    // 時刻と文は、図に添えた言葉での説明から取るので、埋め込まない。空の項目も省く。
    let pick = |frame: &Frame| -> Value {
        let all = [
            ("verdict", json!(frame.verdict)),
            ("effect", json!(frame.effect)),
            ("impact", json!(frame.impact)),
        ];
        all.into_iter()
            .filter(|(_, value)| value.as_str().is_some_and(|it| !it.is_empty()))
            .collect()
    };
    let expected: Value = pinned.frames.iter().map(pick).collect();
    assert_eq!(embedded(figure)?, [json!({ "frames": expected })], "{}", pinned.id());
    Ok(())
}

/// どの図と表も、記録と同じ出どころを示し、「使い方」のページにその説明がある。
fn every_figure_and_table_shows_its_pinned_provenance(pages: &Pages) -> Result<()> {
    let usage = pages.get("usage").context("usage がない")?.root_element();
    let explained = words(first_in(usage, "#provenance + p + ul")?);
    let figures = select("main figure")?;
    // 図の id から、ページが示す出どころを引く。
    let mut shown = BTreeMap::new();
    for (name, html) in pages {
        for figure in html.select(&figures) {
            let id = figure.attr("id").unwrap_or_default();
            let label = first_in(figure, "figcaption > .provenance");
            let label = words(label.with_context(|| format!("{name}: {id} に出どころがない"))?);
            let label = label.trim_matches(['(', ')']);
            assert!(explained.contains(&format!("「{label}」")), "{name}: {id}");
            shown.insert(id.to_owned(), label.to_owned());
        }
    }

    for item in library()?.items().filter(|it| is_placed(&it.id())) {
        assert_eq!(placed(&shown, &item.id())?, item.entry.provenance.label(), "{}", item.key());
    }
    Ok(())
}

/// 文の中の値のリンクは、その値を持つ手へ図を動かす。
fn every_linked_value_is_found_at_the_step_it_moves_its_figure_to(pages: &Pages) -> Result<()> {
    // 図のアドレスから、そのコマを引く。
    let frames: BTreeMap<_, _> =
        all_pinned()?.iter().map(|it| (format!("#{}", it.id()), &it.frames)).collect();
    let mut seen = 0;
    for (name, html) in pages {
        let mut checked_figures = BTreeSet::new();
        for link in html.select(&select("a.at")?) {
            let text = words(link);
            let figure = link.attr("href").unwrap_or_default();
            let at = link.attr("data-at").unwrap_or_default();
            // 動かす図にコマがあることを、図ごとに 1 回だけ確かめる。
            if checked_figures.insert(figure) {
                first_in(html.root_element(), &format!("figure{figure} script.frames"))?;
            }
            // デモと、ほかの章に置いた図は、id が記録のものと違うので、値を比べない。
            let Some(frames) = frames.get(figure) else { continue };
            let frame = frames.get(at.parse::<usize>()?);
            let frame = frame.with_context(|| format!("{name}: {figure} に手 {at} がない"))?;
            // リンクの言葉は、その手の値か、「図 1-1 の 3 手目」のような参照である。
            let told = [frame.time.to_string(), frame.words.clone(), frame.verdict.clone()];
            let is_told = told.contains(&text) || frame.facts.values().any(|fact| *fact == text);
            let is_reference = text.starts_with("図 ") && text.ends_with(&format!(" の {at} 手目"));
            assert!(is_told || is_reference, "{name}: {figure} の手 {at} に「{text}」がない");
            seen += 1;
        }
    }
    // リンクを拾い損ねて、何も確かめずに通るのを防ぐ。
    assert!(seen > 50, "値のリンクが {seen} 個しかない");
    Ok(())
}

/// 見出し、キャプション、予想の問いと答えの中では、値をリンクにしない。
fn no_value_is_linked_where_a_link_cannot_stand(pages: &Pages) -> Result<()> {
    let inside = select(
        "h1 a.at, h2 a.at, h3 a.at, summary a.at, figcaption a.at, \
         .predict > p a.at, .answers a.at",
    )?;
    for (name, html) in pages {
        let misplaced: Vec<String> = html.select(&inside).map(words).collect();
        assert!(misplaced.is_empty(), "{name}: リンクを置けないところにある {misplaced:?}");
    }
    Ok(())
}

/// ページに載るコマンドとその出力は、原稿の指示の順に並び、記録と同じである。
fn every_quoted_command_is_followed_by_its_saved_output(pages: &Pages) -> Result<()> {
    for (name, html) in pages {
        let mut saved = Vec::new();
        for found in directives::scan(&read(&format!("book/{name}.md"))?)? {
            let text = match found.directive {
                Directive::Command { line } => {
                    format!("{line}\n{}", commands::output(&root(), line)?)
                }
                Directive::Transcript { name } => commands::transcript(&root(), name)?,
                _ => continue,
            };
            saved.push(format!("$ {}", text.trim_end()));
        }
        let shown: Vec<String> = html.select(&select("pre.command")?).map(words).collect();
        assert_eq!(shown, saved, "{name}");
    }
    Ok(())
}

/// 解答の上の名前は、そのタブの言語で書く読者の、プロジェクトの中のパスである。
fn a_solution_is_named_as_each_language_has_it(pages: &Pages) -> Result<()> {
    let mut seen = 0;
    for (language, project) in [
        ("Rust", "languages/rust/project"),
        ("Go", "languages/go/project"),
        ("Python", "languages/python/project"),
        ("TypeScript", "languages/typescript/project"),
    ] {
        let project = root().join("crates/kit/track").join(project);
        let names = select(&format!(r#"[data-tab="{language}"] .code:has(.change) > .file"#))?;
        for name in pages.values().flat_map(|html| html.select(&names)).map(words) {
            assert!(project.join(&name).is_file(), "{language} のプロジェクトに {name} はない");
            seen += 1;
        }
    }
    assert!(seen > 0, "解答が見つからない");
    Ok(())
}

/// どのページも、ほかのホストからは何も読み込まない。
fn no_page_asks_another_host_for_anything(pages: &Pages) -> Result<()> {
    let loads = select(
        "script[src], link[href], img[src], iframe[src], source[src], video[src], audio[src]",
    )?;
    for (name, html) in pages {
        for element in html.select(&loads) {
            let target = element.attr("src").or(element.attr("href")).unwrap_or_default();
            assert!(!target.contains("//"), "{name}: {target} を外から取りに行く");
        }
    }
    Ok(())
}

/// 当たりの位置が偏ると、読者は、考えなくても当てられるようになる。
fn the_place_of_a_choice_does_not_tell_whether_it_is_right(pages: &Pages) -> Result<()> {
    let prediction = select(".predict")?;
    let predictions: Vec<_> = pages.values().flat_map(|html| html.select(&prediction)).collect();
    let count = |selector: &str| {
        let selector = select(selector)?;
        anyhow::Ok(predictions.iter().flat_map(|it| it.select(&selector)).count())
    };
    let all = count(".predict > [data-right]")?;
    let first = count(".predict > [data-right]:first-of-type")?;
    let last = count(".predict > [data-right]:last-of-type")?;
    let places = [("初め", first), ("中ほど", all - first - last), ("終わり", last)];
    for (place, right) in places {
        assert!(
            (all.div_ceil(5).max(1)..=all / 2).contains(&right),
            "予想 {all} 問のうち、{place}の選択が当たりのものが {right} 問ある。\
             五分の一から半分の間になるように、選択を並べ替える"
        );
    }
    Ok(())
}
