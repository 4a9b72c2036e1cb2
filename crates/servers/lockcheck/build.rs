//! 壁時計をずらす共有ライブラリ(`src/clock.c`)を作る。
//! 作れない環境では空のファイルを置き、その故障は未実施になる。

use std::path::PathBuf;
use std::process::Command;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=src/clock.c");
    let output = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default()).join("clock.so");
    let is_native = cfg!(target_os = "linux") && env::var_os("HOST") == env::var_os("TARGET");
    let mut compiler = Command::new("cc");
    compiler.args(["-shared", "-fPIC", "-O1", "src/clock.c", "-ldl", "-o"]).arg(&output);
    if is_native && compiler.status().is_ok_and(|it| it.success()) {
        return Ok(());
    }
    fs::write(output, "")
}
