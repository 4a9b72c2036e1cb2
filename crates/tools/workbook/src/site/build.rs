//! 本をビルドする。すべての検査を通ったときだけ、今ある本と入れ替える。

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use mdbook_driver::MDBook;
use mdbook_driver::config::{Config, HtmlConfig};

use crate::assets::summaries;
use crate::preprocess::Workbook;
use crate::site::sources::{ORIGIN, SETTINGS, SITE_URL, Sources};
use crate::site::{links, warnings};
use crate::system::terminal::say;

/// ビルドした本の置き場所。
/// 丸ごと消して置き直すので、book.toml の `build-dir` では変えられないようにしてある。
pub(crate) const FOLDER: &str = "target/book";
/// ビルド途中の本。途中で止められて残っても、次のビルドで mdBook が空にする。
const FRESH: &str = "target/book.new";
/// ビルドを 1 つずつ行うためのロックファイル。
const LOCK: &str = "target/book.lock";
/// 本の中の、材料のバージョンを書いたファイル。
const VERSION: &str = ".workbook";

/// コマンド `build`。
///
/// # Errors
/// [`build`] と同じ。
pub fn run(root: &Path) -> Result<()> {
    let folder = build(root)?;
    say(&format!("本をビルドした。{} を開く。", folder.join("index.html").display()));
    Ok(())
}

/// `root` にある本をビルドし、その場所を返す。
/// 入れ替える前に失敗したら、前にビルドした本は元のまま残る。
///
/// # Errors
/// book.toml や原稿の誤り、mdBook の警告、切れたリンクがあるとき。本を書けないとき。
pub fn build(root: &Path) -> Result<PathBuf> {
    // 配っている間に別の端末でビルドしても、互いのビルド途中の本を壊さないように、順番を待つ。
    let _lock = lock(root)?;
    // ビルドの途中で変わった材料を、本に入ったとみなさないように、先に調べる。
    let version = Sources::read(root).version();
    render(root, Workbook::default())?;
    links::check(&root.join(FRESH)).context("ビルドしたページに誤りがある")?;
    place(root, &version).with_context(|| format!("ビルドした本を {FOLDER} に置けない"))?;
    Ok(root.join(FOLDER))
}

/// `file` が今ある本のページの原稿なら、そのページだけをビルドし直して `true` を返す。
/// リンクは確かめない。
pub(crate) fn rebuild_page(root: &Path, file: &Path) -> Result<bool> {
    let Ok(source) = file.strip_prefix(root.join("book")) else { return Ok(false) };
    let page = source.with_extension("html");
    let built = root.join(FOLDER).join(&page);
    // Markdown でないファイルと、まだ本にないページは、全体のビルドに任せる。
    if page.with_extension("md") != source || !built.exists() {
        return Ok(false);
    }
    let _lock = lock(root)?;
    // できたものから、そのページだけを今ある本へ移す。
    render(root, Workbook { only: Some(source.to_owned()) })?;
    std::fs::rename(root.join(FRESH).join(&page), &built)
        .with_context(|| format!("{} を置けない", built.display()))?;
    Ok(true)
}

/// 今ある本は、バージョンが `version` の材料からビルドしたものか。
pub(crate) fn is_built_from(root: &Path, version: &str) -> bool {
    std::fs::read_to_string(root.join(FOLDER).join(VERSION)).is_ok_and(|built| built == version)
}

/// ほかのビルドが終わるのを待つ。返したファイルを閉じるまで、次のビルドは待たされる。
fn lock(root: &Path) -> Result<File> {
    let failed = || format!("{LOCK} を作れない");
    std::fs::create_dir_all(root.join("target")).with_context(failed)?;
    let file = File::create(root.join(LOCK)).with_context(failed)?;
    file.lock().with_context(failed)?;
    Ok(file)
}

/// mdBook で、本を [`FRESH`] にビルドする。警告も失敗として扱う。
fn render(root: &Path, workbook: Workbook) -> Result<()> {
    let mut config = config(root)?;
    config.build.build_dir = root.join(FRESH);
    let (result, messages) = warnings::during(|| {
        MDBook::load_with_config(root, config)?.with_preprocessor(workbook).build()
    });
    result.context("本をビルドできない")?;
    ensure!(
        messages.is_empty(),
        "mdBook が警告を出したので、本をビルドしない。次のメッセージが示す原稿を直す。\n{}",
        messages.join("\n")
    );
    Ok(())
}

/// [`FRESH`] の本を、今ある本と入れ替える。
fn place(root: &Path, version: &str) -> io::Result<()> {
    let folder = root.join(FOLDER);
    if folder.exists() {
        std::fs::remove_dir_all(&folder)?;
    }
    std::fs::rename(root.join(FRESH), &folder)?;
    // バージョンは最後に書く。途中で止められた本を、ビルド済みとみなさないためである。
    std::fs::write(folder.join(VERSION), version)
}

/// book.toml を読み、公開する場所を環境変数で上書きする。
fn config(root: &Path) -> Result<Config> {
    let mut config = Config::from_disk(root.join("book.toml"))
        .context("book.toml を読めない。次のメッセージが示す箇所を直す")?;
    for (name, item) in SETTINGS {
        let Some(value) = std::env::var_os(name) else { continue };
        config.set(item, value.to_str().with_context(|| format!("{name} が文字でない"))?)?;
    }
    check_config(&config)?;
    Ok(config)
}

/// `[output.html]` の項目と、公開する場所の書き方を確かめる。
fn check_config(config: &Config) -> Result<()> {
    // mdBook は、知らない項目があると表ごと黙って捨てるので、先に読んでみる。
    let html = config
        .get::<HtmlConfig>("output.html")
        .context("book.toml の [output.html] に誤りがある。次のメッセージが示す項目を直す")?;
    if let Some(site_url) = html.and_then(|html| html.site_url) {
        ensure!(
            site_url.starts_with('/') && site_url.ends_with('/'),
            "本を配信するパス site-url({site_url})は、/ で始め、/ で終える。\
             book.toml か {SITE_URL} を直す。"
        );
    }
    if let Some(origin) = config.get::<String>(summaries::ORIGIN)? {
        let has_scheme = ["https://", "http://"].iter().any(|scheme| origin.starts_with(scheme));
        ensure!(
            has_scheme && !origin.ends_with('/'),
            "本を公開するオリジン origin({origin})は、https://example.com のように書く。\
             book.toml か {ORIGIN} を直す。"
        );
    }
    Ok(())
}
