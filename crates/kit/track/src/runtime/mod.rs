//! 読者のプログラムとリンクされ、その実行ファイルの中で動くもの。入り口は [`shell::main`] である。

pub mod call_site;
pub mod replay;
pub mod shell;
pub mod supervisor;
