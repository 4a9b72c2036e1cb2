//! ワークスペースのほかのバイナリを、要るときにだけビルドする。

use std::env::consts::EXE_EXTENSION;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result};
use serde_json::Value;
use track::terminal::ProgressLine;

/// バイナリ `name` をビルドし、そのパスを返す。
///
/// # Errors
/// ビルドできないとき。
pub(crate) fn build(root: &Path, name: &str) -> Result<PathBuf> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = Command::new(&cargo);
    // 依存の機能は、一緒にビルドするものによって変わる。
    // このツールも挙げると、cargo run のビルドした依存をそのまま使える。
    command.args(["build", "--package", "workbook", "--package", name, "--bin", name]);
    command.arg("--message-format=json-render-diagnostics");
    // 今のディレクトリを変えると、相対の CARGO_TARGET_DIR が別の場所を指す。
    command.arg("--manifest-path").arg(root.join("Cargo.toml"));
    // このツールの隣にまだバイナリがなければ、初めてのビルドである。長いので、進みを見せる。
    let beside = |own: PathBuf| own.with_file_name(name).with_extension(EXE_EXTENSION);
    let is_built = std::env::current_exe().is_ok_and(|own| beside(own).exists());
    let _notice = is_built.then(|| ProgressLine::new("変わったところをビルドしている。"));
    if !is_built {
        command.stderr(Stdio::inherit());
    }
    let output = command.output().with_context(|| {
        format!("{} を動かせない。cargo が使えるかを確かめる", cargo.to_string_lossy())
    })?;
    executable(&output.stdout, name).with_context(|| {
        format!("{name} をビルドできない。{}", String::from_utf8_lossy(&output.stderr).trim_end())
    })
}

/// cargo が JSON で出した `messages` から、バイナリ `name` のパスを読む。
fn executable(messages: &[u8], name: &str) -> Option<PathBuf> {
    serde_json::Deserializer::from_slice(messages)
        .into_iter::<Value>()
        .map_while(Result::ok)
        .filter(|message| message["target"]["name"] == name)
        .find_map(|message| message["executable"].as_str().map(PathBuf::from))
}
