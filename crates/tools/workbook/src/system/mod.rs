//! どのコマンドも使う、端末、シグナル、ファイルの扱い。

pub(crate) mod files;
pub(crate) mod interrupt;
pub(crate) mod paths;
pub(crate) mod program;
pub(crate) mod root;
pub(crate) mod suggest;
pub(crate) mod terminal;
