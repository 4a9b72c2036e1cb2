//! Cassandra、etcd、Kafka、Kubernetes、S3 の実験。ページに載せたコードを `programs/` のドライバーで操作し、記録を取る。

mod cassandra;
mod election;
mod kafka;
mod kubernetes;
mod objects;
mod silent;

use std::process::Command;
use std::sync::OnceLock;

use anyhow::{Result, ensure};

const FILES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../book/files");
const JAVA: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/labs-java");

/// `programs/<folder>` で `script` を実行し、成功したかを返す。`output` は `$OUT` で渡す。
fn build(folder: &str, script: &str, output: &str) -> bool {
    let mut shell = Command::new("sh");
    shell.current_dir(format!("{}/programs/{folder}", env!("CARGO_MANIFEST_DIR")));
    shell.env("FILES", FILES).env("OUT", output);
    shell.args(["-ec", script]).status().is_ok_and(|it| it.success())
}

/// クラス `main` を動かすコマンド。Kafka のブローカーも、Maven Central から取った jar で動く。
fn java(main: &str) -> Result<Command> {
    static IS_BUILT: OnceLock<bool> = OnceLock::new();
    let script = r#"rm -rf "$OUT"
        mvn --batch-mode --quiet dependency:copy-dependencies -DoutputDirectory="$OUT/lib"
        javac -proc:none -encoding UTF-8 -cp "$OUT/lib/*" -d "$OUT" Driver.java "$FILES"/kafka/*.java"#;
    let is_built = IS_BUILT.get_or_init(|| build("java", script, JAVA));
    ensure!(is_built, "レシピをビルドできない(JDK 17 以上と Maven が要る)。");
    let mut java = Command::new("java");
    java.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx512m"]);
    if main == "Driver" {
        java.arg("-Dorg.slf4j.simpleLogger.defaultLogLevel=off");
    }
    java.args(["-Djava.io.tmpdir=.", "-cp", &format!("{JAVA}:{JAVA}/lib/*"), main]);
    Ok(java)
}
