//! どのコマンドも使う、端末、シグナル、ファイルの扱い。

pub(crate) mod files;
pub mod interrupt;
pub mod names;
pub(crate) mod paths;
pub(crate) mod program;
pub(crate) mod root;
pub mod terminal;
