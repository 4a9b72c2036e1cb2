//! README の端末の出力は、固定した実行の記録と同じである。

use anyhow::{Result, ensure};
use tests::{read, root};
use workbook::preprocess::commands::transcript;

#[test]
fn the_terminals_are_the_pinned_runs() -> Result<()> {
    for name in ["accident_3", "accident_4"] {
        let block = format!("```text\n$ {}\n```", transcript(&root(), name)?.trim_end());
        ensure!(
            read("README.md")?.contains(&block),
            "README の出力を、次のものに替える。\n{block}"
        );
    }
    Ok(())
}
