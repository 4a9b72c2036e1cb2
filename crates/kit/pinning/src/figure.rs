//! 1 つのテストが、本に載せる 1 つの図か表を固定する。

use std::path::Path;

use chart::{Cell, Drawing, Impact, Status, Table, Timeline};
use snapshot_format::{Content, Entry, Pinned, Provenance};

use crate::changes;

/// [`Figure`] を、ページを描くデータとして固定する。
///
/// ページがテストの名前を載せるので、テストの関数から直接呼ぶ。
/// マクロなのは、insta が、呼び出したファイルの隣にスナップショットを置くからである。
#[macro_export]
macro_rules! pin_figure {
    ($figure:expr) => {{
        let figure: $crate::Figure = $figure;
        let name = figure.name();
        let mut settings = insta::Settings::clone_current();
        settings.set_prepend_module_to_snapshot(false);
        settings.set_omit_expression(true);
        if let Some(text) = figure.text() {
            settings.bind(|| insta::assert_snapshot!(format!("{name}.text"), text));
            println!("\n{text}");
        }

        // データはテキストだが、バイナリとして渡す。insta が長い行の差分を表示しなくなる。
        // 文字の図に現れない値もあるので、代わりに、変わった値だけを示す。
        let test = $crate::enclosing_function(|| ());
        let data = figure.data(env!("CARGO_PKG_NAME"), test).into_bytes();
        print!("{}", figure.changes(env!("CARGO_MANIFEST_DIR"), env!("CARGO_PKG_NAME"), test));
        settings.set_description(
            "ページを描くデータ。図、題、テストの名前のどれかを変えたのなら、そのまま受け入れる。",
        );
        settings.bind(|| insta::assert_binary_snapshot!(&format!("{name}.data"), data));
    }};
}

/// `closure` を書いた関数の名前。
#[doc(hidden)]
pub fn enclosing_function(closure: impl Fn()) -> &'static str {
    let path = std::any::type_name_of_val(&closure);
    path.rsplit("::").find(|part| !part.starts_with('{')).unwrap_or(path)
}

/// 本に載せる図か表。原稿は、`クレート::名前` で指す。
pub struct Figure {
    name: String,
    provenance: Provenance,
    content: Content,
    /// 表のセルが指す実行と、その名前
    runs: Vec<(String, Timeline)>,
    /// 文字にしたものを、テストが自分で固定しているか
    is_inline: bool,
}

impl Figure {
    /// 時系列の図。時間の進まない実行は、順序だけの図にする。
    pub fn timeline(name: &str, provenance: Provenance, timeline: Timeline) -> Figure {
        Figure::new(name, provenance, Content::Timeline(timeline.without_idle_time()))
    }

    /// 結果の表。セルごとに実行があるなら、[`Figure::run_table`] を使う。
    pub fn table(name: &str, provenance: Provenance, table: Table) -> Figure {
        Figure::new(name, provenance, Content::Table(table))
    }

    /// グラフのような、時系列でない絵。
    pub fn drawing(name: &str, provenance: Provenance, drawing: Drawing) -> Figure {
        Figure::new(name, provenance, Content::Drawing(drawing))
    }

    fn new(name: &str, provenance: Provenance, content: Content) -> Figure {
        Figure { name: name.to_owned(), provenance, content, runs: Vec::new(), is_inline: false }
    }

    /// 表のセルが名前で指す実行 `runs` も、一緒に固定する。出どころは、表と同じである。
    #[must_use]
    pub fn with_runs(mut self, runs: impl IntoIterator<Item = (String, Timeline)>) -> Figure {
        self.runs.extend(runs);
        self
    }

    /// 文字にしたものはテストの中に書いてあるので、ファイルには固定しない。
    #[must_use]
    pub fn inline(self) -> Figure {
        Figure { is_inline: true, ..self }
    }

    /// `クレート::名前` の後ろの部分。
    pub fn name(&self) -> &str {
        &self.name
    }

    /// 差分を読む人のために、ファイルに固定する文字。
    pub fn text(&self) -> Option<String> {
        (!self.is_inline).then(|| self.content.text())
    }

    /// クレート `chapter` のテスト `test` が固定するデータ。
    ///
    /// # Panics
    /// セルの結果が、その実行の害の印と食い違うとき。同じものを読み戻せないとき。
    #[allow(clippy::panic, reason = "テストのアサーションである")]
    #[track_caller]
    pub fn data(&self, chapter: &str, test: &str) -> String {
        snapshot_format::write(&self.items(chapter, test)).unwrap_or_else(|error| panic!("{error}"))
    }

    /// `crate_folder` に固定してあるデータから変わった値を述べる文。
    /// 変わっていないときと、比べるデータがないときは空である。
    pub fn changes(&self, crate_folder: &str, chapter: &str, test: &str) -> String {
        let path = format!("{crate_folder}/tests/snapshots/{}.snap.data", self.name);
        let Ok(pinned) = Pinned::in_file(Path::new(&path)) else { return String::new() };
        let old = pinned.iter().filter_map(|it| Some((it.entry.clone(), it.content().ok()?)));
        changes::describe(old.collect(), self.items(chapter, test))
    }

    /// この図と、セルの指す実行。
    #[track_caller]
    fn items(&self, chapter: &str, test: &str) -> Vec<(Entry, Content)> {
        let item = |name: &String, content: Content| {
            let entry = Entry {
                name: name.clone(),
                kind: content.kind(),
                provenance: self.provenance,
                test: Some(test.to_owned()),
            };
            (entry, content)
        };
        let mut content = self.content.clone();
        if let Content::Table(table) = &mut content {
            qualify_links(table, chapter);
            for (name, run) in &self.runs {
                assert_cells_agree(table, &format!("{chapter}::{name}"), run);
            }
        }

        let mut items = vec![item(&self.name, content)];
        for (name, run) in &self.runs {
            items.push(item(name, Content::Timeline(run.clone().without_idle_time())));
        }
        items
    }
}

/// クレートを省いたリンク(`::名前`)に、`chapter` を補う。
fn qualify_links(table: &mut Table, chapter: &str) {
    for cell in table.rows.iter_mut().flatten() {
        *cell = cell.replace(" [::", &format!(" [{chapter}::"));
    }
}

/// `key` を指すセルの結果が、`run` の害の印と合うことを確かめる。
#[track_caller]
fn assert_cells_agree(table: &Table, key: &str, run: &Timeline) {
    let cells = table.rows.iter().flatten().map(|text| Cell::read(text));
    let claims: Vec<_> = cells.filter(|it| it.run == Some(key)).flat_map(|it| it.status).collect();
    let agrees = if claims.contains(&Status::Harmful) {
        !harmful_steps(run).is_empty()
    } else {
        // 判定のないセルは、何も主張しない。あとで食い止められた害は、害に数えない。
        claims.is_empty() || run.impact() != Some(Impact::Harm)
    };
    assert!(agrees, "{key} の印が、表のセルの結果と食い違う\n{}", run.text());
}

/// 害の印がある手の番号。テストは、印を見ずに求めた答えと比べる。
pub fn harmful_steps(run: &Timeline) -> Vec<usize> {
    let is_marked = |at: &usize| run.steps[*at].effects.iter().any(|it| it.impact == Impact::Harm);
    (0..run.steps.len()).filter(is_marked).collect()
}
