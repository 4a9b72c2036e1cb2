//! 本の材料が変わったかを調べる。
//!
//! ファイルの名前と更新時刻を見に行く。OS の通知と違い、ディレクトリが消えて戻っても途絶えない。

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::assets::summaries;
use crate::preprocess;
use crate::system::files;

/// 本を配信するパス、公開するところ、リポジトリのアドレスを渡す環境変数。mdBook も同じ名前で読む。
pub(super) const SITE_URL: &str = "MDBOOK_OUTPUT__HTML__SITE_URL";
pub(super) const ORIGIN: &str = "MDBOOK_PREPROCESSOR__WORKBOOK__ORIGIN";

const REPOSITORY: &str = "MDBOOK_PREPROCESSOR__WORKBOOK__REPOSITORY";
/// 公開するときの環境変数と、それが上書きする book.toml の項目。
pub(super) const SETTINGS: [(&str, &str); 3] = [
    (SITE_URL, "output.html.site-url"),
    (ORIGIN, summaries::ORIGIN),
    (REPOSITORY, preprocess::REPOSITORY),
];
/// 材料のある、ルートの直下のファイルとディレクトリ。
const WATCHED: [&str; 5] = ["book.toml", "book", "theme", "crates", "tests"];
/// ビルドが書くものと、本に載らないもの。ビルドが書くものを見ると、ビルドが次のビルドを起こす。
const SKIPPED: [&str; 6] =
    ["book/runs", "head.hbs", "header.hbs", "exercises/answers", "node_modules", "target"];

/// ある時点の、材料のファイルの更新時刻と長さ。
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Sources(BTreeMap<PathBuf, (Option<SystemTime>, u64)>);

impl Sources {
    /// `root` にある本の材料の、今の状態。
    pub(crate) fn read(root: &Path) -> Sources {
        let mut sources = Sources::default();
        for name in WATCHED {
            sources.add(root.join(name));
        }
        // ツールが変われば、同じ原稿からできる本も変わる。
        sources.add(std::env::current_exe().unwrap_or_default());
        sources
    }

    /// ファイル `path` か、ディレクトリ `path` の下の材料を加える。
    fn add(&mut self, path: PathBuf) {
        // ないものと、調べている間に消えたものは、材料に数えない。
        let Ok(about) = path.metadata() else { return };
        if !about.is_dir() {
            self.0.insert(path, (about.modified().ok(), about.len()));
            return;
        }
        // 読めないディレクトリがあっても、見張りは続ける。本に要るものなら、ビルドがエラーにする。
        for name in files::names(&path).unwrap_or_default() {
            let inner = path.join(name);
            if !SKIPPED.iter().any(|skipped| inner.ends_with(skipped)) {
                self.add(inner);
            }
        }
    }

    /// 材料のバージョン。ファイルか環境変数が変われば、変わる。
    pub(crate) fn version(&self) -> String {
        let mut hasher = DefaultHasher::new();
        self.0.hash(&mut hasher);
        SETTINGS.map(|(name, _)| std::env::var_os(name)).hash(&mut hasher);
        format!("{:016x}", hasher.finish())
    }

    /// `before` との違いが、1 つのファイルの書き換えだけなら、そのファイル。
    pub(crate) fn only_change(&self, before: &Sources) -> Option<&Path> {
        let mut changed = self.0.iter().filter(|(path, now)| before.0.get(*path) != Some(now));
        let (path, _) = changed.next()?;
        // ほかにも変わったファイルがあるか、ファイルが増減している。
        if changed.next().is_some() || !self.0.keys().eq(before.0.keys()) {
            return None;
        }
        Some(path)
    }
}
