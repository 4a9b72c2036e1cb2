//! コマンド `epub` と `pdf`。本をビルドし、その先はクレート `publish` に任せる。

use std::path::Path;
use std::process::{Command, ExitCode};

use anyhow::{Context as _, Result};

use crate::site::build;
use crate::site::sources::Sources;
use crate::system::program;
use crate::system::terminal::say;

/// 拡張子が `extension` のファイルを、ビルドした本の隣に作る。
pub(super) fn run(root: &Path, extension: &str) -> Result<ExitCode> {
    let program = program::build(root, "publish")?;
    if !build::is_built_from(root, &Sources::read(root).version()) {
        build::build(root)?;
    }
    let folder = root.join(build::FOLDER);
    let file = folder.with_file_name("distributed-locks").with_extension(extension);
    let status = Command::new(&program)
        .args([&folder, &file])
        .status()
        .with_context(|| format!("{} を動かせない", program.display()))?;
    // 失敗した理由は、`publish` がもう端末に出している。
    if !status.success() {
        return Ok(ExitCode::FAILURE);
    }
    say(&format!("{} を作った。", file.display()));
    Ok(ExitCode::SUCCESS)
}
