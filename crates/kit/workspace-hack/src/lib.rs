//! cargo がビルドし直す範囲を整えるクレート。依存クレートの機能(features)を、`Cargo.toml` でそろえる。
//!
//! cargo は、選んだパッケージが求める機能だけを有効にして依存クレートをビルドする。
//! たとえば `syn` の機能は `cargo test` と `cargo test -p lease` で違う。
//! そのままでは `syn` と、その上の `serde`、`model-types`、`lease` までが 2 回ビルドされる。
//! このクレートは、ワークスペース全体で有効になる機能を初めから求めておく。
//! どの章も `pinning` を通してここに依存するので、どれを選んでも同じビルドの結果を使える。
//! これがないと、`cargo run` のあとの `cargo test -p lease` は、約 4 倍かかる。
//!
//! 足りない機能があれば、`.ci/run test` が「ビルドし直した」と知らせる。
//! どの機能かは、`cargo tree -e features` を `--workspace` と `-p lease` で比べれば分かる。
//! cargo の設定 `resolver.feature-unification` が安定版に入れば、このクレートは要らなくなる。

// cargo は、フォルダーを移してもビルドし直さないので、テストと insta に埋め込まれたパスが古いまま残る。
// 場所の入った環境変数に依存させて、ここに依存するクレートをビルドし直させる。
const _: Option<&str> = option_env!("BOOK_FOLDER");
