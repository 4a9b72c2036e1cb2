//! コマンド `lockcheck` を外から動かす。サーバーもアダプターも、`/bin/sh` と、このテストの実行ファイルが演じる。

#![cfg(target_os = "linux")]

mod cli {
    mod adapters;
    mod arguments;
    mod cards;
    mod endings;
    mod run;
    mod schema;
    mod stand_ins;
}
