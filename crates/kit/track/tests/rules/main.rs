//! 判定の規則を、1 つずつ確かめる。規則を外すと、どれかのテストが落ちる。
//!
//! 規則には、それだけを破る時系列(`timeline.rs`)を見せる。
//! 何を試すかを決めるコードには、誤りを 1 つだけ入れたプログラム(`programs.rs`)をかける。
//! このディレクトリは、読者のプロジェクトにはコピーされない。

#![cfg(test)]

mod checks;
mod evidence;
mod exams;
mod finish;
mod history;
mod ledger;
mod lock_spec;
mod long_run;
mod monitor;
mod programs;
mod source;
mod store_spec;
mod timeline;
