//! 読者がプログラムを書くときに使う型。どれも、クレートの直下の名前で使える。

pub(crate) mod disk;
pub(crate) mod io;
pub(crate) mod program;
pub(crate) mod protocol;
