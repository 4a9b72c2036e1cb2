//! コマンド `lockcheck` を外から動かす。
//! サーバーとアダプターの代わりには、`/bin/sh` と、このテストの実行ファイルを使う。

#![cfg(target_os = "linux")]

mod cli {
    mod adapters;
    mod arguments;
    mod cards;
    mod endings;
    mod run;
    mod stand_ins;
}
