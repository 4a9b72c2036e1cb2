//! 章のコードを動かすコマンドを、読者と同じように端末から動かす。

mod play;
mod show;

use std::process::Command;

use anyhow::Result;

/// コマンドを終わりまで動かした結果。
struct Finished {
    code: Option<i32>,
    stdout: String,
    stderr: String,
}

fn run(command: &mut Command) -> Result<Finished> {
    let output = command.output()?;
    Ok(Finished {
        code: output.status.code(),
        stdout: String::from_utf8(output.stdout)?,
        stderr: String::from_utf8(output.stderr)?,
    })
}
