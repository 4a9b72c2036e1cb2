//! 本をビルドする。すべての検査を通ったときだけ、今ある本と入れ替える。

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Component, Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, ensure};
use mdbook_driver::MDBook;
use mdbook_driver::book::Book;
use mdbook_driver::config::{Config, HtmlConfig};

use crate::assets::summaries;
use crate::library;
use crate::preprocess::Workbook;
use crate::preprocess::numbering::Page;
use crate::site::output::{self, Output, Work};
use crate::site::turn::Turn;
use crate::site::watch::Watch;
use crate::site::{links, warnings};
use crate::system::interrupt::{self, Interrupt};
use crate::system::terminal::{note, say};

/// 本を配信するパスと、公開するところを渡す環境変数。mdBook も同じ名前で読む。
const SITE_URL: &str = "MDBOOK_OUTPUT__HTML__SITE_URL";
const ORIGIN: &str = "MDBOOK_PREPROCESSOR__WORKBOOK__ORIGIN";

/// `index.html` に当たる原稿の名前。この名前の原稿がない本では、mdBook が初めのページから作る。
pub const ENTRANCE: &str = "book/index.md";

/// 本をビルドするのに要るもの。
#[derive(Clone, Debug)]
pub struct Builder {
    root: PathBuf,
    workbook: Workbook,
    turn: Turn,
}

impl Builder {
    /// `root` にある本をビルドする。
    #[must_use]
    pub fn new(root: PathBuf) -> Builder {
        Builder { root, workbook: Workbook::default(), turn: Turn::default() }
    }

    /// ワークスペースのルート。
    #[must_use]
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// 本をビルドし、その場所を返す。失敗したら、前にビルドした本は元のまま残る。
    ///
    /// # Errors
    /// book.toml や原稿の誤り、mdBook の警告、切れたリンクがあるとき。本の置き場所に、本をビルドして
    /// 作ったのでないファイルがあるとき。
    pub fn build(&self) -> Result<PathBuf> {
        self.compose()?.place()
    }

    /// 前にビルドした本の場所。そのあとで材料が 1 つでも変わったか、本が欠けていれば `None`。
    pub(crate) fn up_to_date(&self, watch: &Watch) -> Option<PathBuf> {
        self.output(&config(&self.root).ok()?).built_from(&inputs(watch))
    }

    /// 本をビルドし、置く前の検査まで済ませる。
    fn compose(&self) -> Result<Composed> {
        // ビルドの途中で変わった材料を、本に入ったとみなさないように、先に記録する。
        let inputs = inputs(&Watch::start(&self.root));
        let mut config = config(&self.root)?;
        let output = self.output(&config);
        let work = output.work()?;
        config.build.build_dir = work.fresh();
        self.render(config, None)?;
        let (checked, _) = warnings::during(&self.turn, || links::check(&work.fresh()));
        checked.context("ビルドしたページに誤りがある")?;
        Ok(Composed { output, work, inputs })
    }

    /// 原稿 `sources` のページだけをビルドし、`folder` に置く。[`ENTRANCE`] は、初めのページを指す。
    ///
    /// 1 枚にまとめたページはビルドせず、リンクも確かめない。どちらも、次に本の全体をビルドするときに済む。
    ///
    /// # Errors
    /// book.toml や原稿の誤り、mdBook の警告があるとき。
    pub fn preview(&self, sources: &BTreeSet<String>, folder: &Path) -> Result<()> {
        self.turn.take();
        let mut config = config(&self.root)?;
        let (src, work) = (config.book.src.clone(), self.work()?);
        let fresh = work.fresh();
        config.build.build_dir = fresh.clone();
        config.set("output.html.print.enable", false)?;
        let book = self.render(config, Some(sources))?;
        let pages = book.chapters().filter_map(|chapter| Page::of(chapter, &src));
        for (number, page) in pages.enumerate() {
            let blank = fresh.join(page.path.with_extension("html"));
            if is_wanted(sources, number, &page) || !blank.exists() {
                continue;
            }
            std::fs::remove_file(blank)?;
            if number == 0 && page.source != ENTRANCE {
                std::fs::remove_file(fresh.join("index.html"))?;
            }
        }
        output::swap(&work, folder)
            .with_context(|| format!("ビルドしたページを {} に置けない", folder.display()))
    }

    /// ビルドした本の隣に、ビルド途中のファイルを置くディレクトリを作る。
    ///
    /// # Errors
    /// book.toml を読めないとき、作れないとき。
    pub(crate) fn work(&self) -> Result<Work> {
        self.output(&config(&self.root)?).work()
    }

    fn output(&self, config: &Config) -> Output {
        Output::new(real(&self.root.join(&config.build.build_dir)))
    }

    fn render(&self, config: Config, only: Option<&BTreeSet<String>>) -> Result<Book> {
        let turn = if only.is_some() { &Turn::default() } else { &self.turn };
        let (result, messages) = warnings::during(turn, || {
            let mut book = MDBook::load_with_config(&self.root, config)?;
            let src = &book.config.book.src;
            let workbook = match only {
                Some(sources) => self.workbook.only(wanted(sources, &book.book, src)),
                None => self.workbook.clone(),
            };
            workbook.clear_others(&mut book.book, src);
            book.with_preprocessor(workbook);
            book.build()?;
            anyhow::Ok(book.book)
        });
        let book = result.context("本をビルドできない")?;
        ensure!(
            messages.is_empty(),
            "mdBook が警告を出したので、本をビルドしない。次のメッセージが示す原稿を直す。\n{}",
            messages.join("\n")
        );
        Ok(book)
    }
}

/// `book` のうち、`sources` の指す原稿。
fn wanted(sources: &BTreeSet<String>, book: &Book, src: &Path) -> BTreeSet<String> {
    let pages = book.chapters().filter_map(|chapter| Page::of(chapter, src)).enumerate();
    let pages = pages.filter(|(number, page)| is_wanted(sources, *number, page));
    pages.map(|(_, page)| page.source).collect()
}

fn is_wanted(sources: &BTreeSet<String>, number: usize, page: &Page) -> bool {
    sources.contains(&page.source) || (number == 0 && sources.contains(ENTRANCE))
}

/// 本の中身を決めるもの(材料のファイル、このツール、環境変数)のハッシュ値。
fn inputs(watch: &Watch) -> String {
    let tool = std::env::current_exe().and_then(|path| path.metadata()?.modified()).ok();
    let mut hasher = DefaultHasher::new();
    (watch.files(), tool, [SITE_URL, ORIGIN].map(std::env::var_os)).hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// ビルドし終えて、まだ置いていない本。
struct Composed {
    output: Output,
    work: Work,
    inputs: String,
}

impl Composed {
    fn place(self) -> Result<PathBuf> {
        self.output.receive(&self.work, &self.inputs)
    }
}

/// コマンド `build`。途中で止めるように言われたら、前の本を残し、ビルド途中のファイルを片付けて終わる。
///
/// # Errors
/// [`Builder::build`] と同じ。
pub fn run(builder: &Builder) -> Result<ExitCode> {
    let interrupt = Interrupt::listen()?;
    let composed = builder.compose()?;
    if interrupt.has_come() {
        note("途中でやめた。前にビルドした本は、元のままである。");
        return Ok(ExitCode::from(interrupt::CODE));
    }
    say(&format!("本をビルドした。{} を開く。", composed.place()?.join("index.html").display()));
    if let Some(notice) = library::changed_source_notice(builder.root()) {
        note(&notice);
    }
    Ok(ExitCode::SUCCESS)
}

/// book.toml を読む。mdBook は `[output.html]` に知らない項目があると、表ごと黙って捨てる。
fn config(root: &Path) -> Result<Config> {
    let mut config = Config::from_disk(root.join("book.toml"))
        .context("book.toml を読めない。次のメッセージが示す箇所を直す")?;
    for (name, item) in [(SITE_URL, "output.html.site-url"), (ORIGIN, summaries::ORIGIN)] {
        let Some(value) = std::env::var_os(name) else { continue };
        config.set(item, value.to_str().with_context(|| format!("{name} が文字でない"))?)?;
    }
    let html = config
        .get::<HtmlConfig>("output.html")
        .context("book.toml の [output.html] に誤りがある。次のメッセージが示す項目を直す")?;
    if let Some(site_url) = html.and_then(|html| html.site_url) {
        ensure!(
            site_url.starts_with('/') && site_url.ends_with('/'),
            "本を配信するパス site-url({site_url})は、/ で始め、/ で終える。book.toml か {SITE_URL} を直す。"
        );
    }
    if let Some(origin) = config.get::<String>(summaries::ORIGIN)? {
        let is_whole = ["https://", "http://"].iter().any(|scheme| origin.starts_with(scheme));
        ensure!(
            is_whole && !origin.ends_with('/'),
            "本を公開するオリジン origin({origin})は、https://example.com のように書く。book.toml か {ORIGIN} を直す。"
        );
    }
    refuse_overlap(root, &config.book.src, &config.build.build_dir)?;
    Ok(config)
}

/// 原稿や見た目のディレクトリと重なる置き場所を拒否する。
fn refuse_overlap(root: &Path, src: &Path, out: &Path) -> Result<()> {
    let folder = real(&root.join(out));
    let [root, src, theme] =
        [Path::new(""), src, Path::new("theme")].map(|path| real(&root.join(path)));
    let out = out.display();
    ensure!(
        ![&root, &src].iter().any(|path| path.starts_with(&folder)),
        "book.toml の build-dir({out})に原稿がある。ビルドすると原稿が消えるので、target/book などにする。"
    );
    ensure!(
        ![&src, &theme].iter().any(|path| folder.starts_with(path)),
        "book.toml の build-dir({out})が、原稿か見た目のディレクトリの中にある。次にビルドするときに混じるので、target/book などにする。"
    );
    Ok(())
}

/// `..` とリンクを解いたパス。まだないディレクトリは、名前のまま残す。
fn real(path: &Path) -> PathBuf {
    let mut found = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir => {
                found.pop();
            }
            part => found.push(part),
        }
        found = found.canonicalize().unwrap_or(found);
    }
    found
}
