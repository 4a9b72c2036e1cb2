//! 3 つのファイルを、1 つの実行ファイルにまとめる。このファイルは、書き換えなくてよい。

mod lock;
mod store;
mod worker;

fn main() -> std::process::ExitCode {
    track::shell::main(track::program!(lock::Lock, store::Store, worker::run))
}
