//! ワーカーのソースのうち、読者に見せる関数と、その中での位置。

/// 章のクレートのファイルの中身。空なら、コードを見せない。
#[derive(Clone, Copy, Default)]
pub(crate) struct Source(pub(crate) &'static str);

/// `crates/chapters` の中のファイルを、[`Source`] にする。
macro_rules! source {
    ($path:literal) => {
        Source(include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../chapters/", $path)))
    };
}
pub(crate) use source;

impl Source {
    /// 関数 `run` と `process` の、行の番号と中身。コメントの行は除く。
    pub(super) fn shown(self) -> Vec<(u32, &'static str)> {
        let mut shown = Vec::new();
        let mut is_inside = false;
        for (number, line) in (1..).zip(self.0.lines()) {
            if matches!(defined(line), Some("run" | "process")) {
                is_inside = true;
            }
            if is_inside && !line.trim_start().starts_with("//") {
                shown.push((number, line));
            }
            // rustfmt で整えたソースでは、字下げのない `}` が関数の終わりである。
            if line == "}" {
                is_inside = false;
            }
        }
        shown
    }

    /// ファイルの `number` 行目の、[`Source::shown`] の中での位置。
    /// 見せない関数の中なら、それを呼ぶ行を指す。
    pub(super) fn position(self, number: u32) -> Option<usize> {
        let shown = self.shown();
        let function = self.0.lines().take(number as usize).filter_map(defined).last()?;
        // ワーカーの関数は、どれも最初の引数に `io` を取る。
        let call = format!("{function}(io,");
        let own = shown.iter().position(|(it, _)| *it == number);
        own.or_else(|| shown.iter().position(|(_, line)| line.contains(&call)))
    }
}

/// `line` が定義する関数の名前。
fn defined(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once("async fn ")?;
    rest.split('(').next()
}
